// Journeys through the course. The native tests check every lesson's claims and every challenge's solutions.
import { readFileSync } from "node:fs";
import type { FrameLocator, Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { post, test } from "../helpers/blog";
import { SLUGS } from "../helpers/course";
import { coveredClusterText } from "../helpers/labels";
import { overlappingText } from "../helpers/overlap";
import { expect, fits, open, ready } from "../helpers/page";
import { continueButton, expectSentenceOnScreen, runResults, scrollCue, sentence, settle, submitButton } from "../helpers/walkthrough";
import { holdWasm } from "../helpers/wasm";

const HW = "lessons/en/hw-is-the-lowest-leo/";
const FETCH = "lessons/en/the-fetch-is-the-ack/";

const button = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true });
const radio = (page: Page | FrameLocator, name: string) => page.getByRole("radio", { name, exact: true });
const cluster = (page: Page) => page.locator(".cluster-view:visible:not(.experiment *)");
const status = (page: Page) => page.locator(".question").getByRole("status");

const explanation = (page: Page) => page.locator(".question .lesson-prose");
/** Presses the button that submits the answer, whatever the lesson calls it. */
const submit = (page: Page) => submitButton(page).click();

const next = (page: Page) => page.getByRole("link", { name: "Next", exact: true });

/** Presses "Continue" or "Read on" until the step is finished. */
async function readOn(page: Page): Promise<void> {
  const onward = button(page, /^(Continue|Read on)$/);
  await settle(page);
  while (await onward.isVisible()) {
    await onward.click();
    await settle(page);
  }
}

const more = (page: Page) => page.getByText("More", { exact: true }).click();
const broker = (page: Page, id: number) => page.getByRole("group", { name: `Broker ${id}`, exact: true });

/** Expects the question to overlap no part of the picture, as the step opens and with the picture scrolled to the top. */
async function expectQuestionClearOfPicture(page: Page): Promise<void> {
  for (const scrolled of [false, true]) {
    if (scrolled) await cluster(page).evaluate((element) => element.scrollIntoView({ block: "start" }));
    const covered = await cluster(page)
      .getByRole("group")
      .evaluateAll((nodes) => {
        const covers = [...document.querySelectorAll(".question, .lesson-bar")].map((cover) => cover.getBoundingClientRect());
        const overlaps = (a: DOMRect, b: DOMRect) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
        return nodes.filter((node) => covers.some((cover) => overlaps(cover, node.getBoundingClientRect()))).map((node) => node.ariaLabel);
      });
    expect.soft(covered, page.url()).toEqual([]);
  }
}

/** Expects exactly one main button to be wholly on the screen and uncovered, and every broker to be above it or beside it. */
async function expectActionAndBrokersInView(page: Page): Promise<void> {
  const inView = (nodes: Element[]) =>
    nodes.filter((node) => {
      const { left, right, top, bottom } = node.getBoundingClientRect();
      return [top + 1, bottom - 1].every((y) => node.contains(document.elementFromPoint((left + right) / 2, y)));
    }).length;
  await expect.poll(() => page.locator(".btn.main").evaluateAll(inView), { message: page.url() }).toBe(1);
  const brokers = cluster(page).getByRole("group", { name: /^Broker/ });
  expect.soft(await brokers.evaluateAll(inView), page.url()).toBe(await brokers.count());
}

async function expectBesidePicture(page: Page, element: Locator, picture = cluster(page)): Promise<void> {
  await expect.soft(picture, page.url()).toBeInViewport({ ratio: 0.99 });
  await expect.soft(element, page.url()).toBeInViewport({ ratio: 0.99 });
  const uncovered = await element.evaluate((node) => {
    const { left, top } = node.getBoundingClientRect();
    return node.contains(document.elementFromPoint(left + 4, top + 4));
  });
  expect.soft(uncovered, page.url()).toBe(true);
}

for (const viewport of [
  { width: 390, height: 664 },
  { width: 1366, height: 650 },
]) {
  test(`every step of the core path opens with its action and its brokers uncovered on a ${viewport.width}×${viewport.height} screen`, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    await open(page, "lessons/en/");
    const paths = await page.locator(".course-core li a").evaluateAll((links) => links.map((a) => a.getAttribute("href")));
    let questions = 0;
    for (const path of paths) {
      await open(page, `lessons/en/${path}`);
      for (const link of await page.getByRole("list", { name: "Steps" }).getByRole("link").all()) {
        await link.click();
        await expect(page.getByRole("heading", { level: 2 }).first()).toBeFocused();
        await expectActionAndBrokersInView(page);
        if (!(await page.locator(".question").count())) continue;
        if (await continueButton(page).count()) {
          await continueButton(page).click();
          await button(page, "Skip").click();
          await settle(page);
        }
        await expect(broker(page, 1)).toBeVisible();
        await expectQuestionClearOfPicture(page);
        questions++;
      }
    }
    expect(questions).toBe(14);
  });

  test(`answers and moves show their result on a ${viewport.width}×${viewport.height} screen`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await open(page, "lessons/en/first-ten-minutes/?step=6");
    await page.getByRole("checkbox", { name: "broker 1" }).check();
    await submit(page);
    await expect(cluster(page)).toBeInViewport({ ratio: 0.99 });
    await expect(status(page)).toContainText(/Not quite\. You chose “broker 1”\. The answer is “broker 1 and broker 2”/);
    await expectBesidePicture(page, status(page));
    await readOn(page);
    await expect(next(page)).toBeInViewport({ ratio: 0.99 });

    await open(page, "lessons/en/rolling-restart/");
    await expect(button(page, "Restart")).toHaveCount(0);
    await broker(page, 1).getByRole("button", { name: "Crash" }).click();
    await expect(button(page, "Restart")).toBeFocused();
    await button(page, "Skip to the result").click();
    const reason = page.locator(".challenge-report");
    await expect(reason).toContainText(/Failed: “Every write is acknowledged”\..*Broker 1 crashed.*before action 1/);
    await expect(page.getByText(/^Your turn/)).toHaveCount(0);
    await expect(reason).toBeInViewport({ ratio: 0.99 });
    await button(page, "Undo").click();
    await expect(reason).not.toContainText("Failed");

    await open(page, "lessons/en/hide-a-record/?do=pause-fetch+3&do=produce");
    await radio(page, "1").check();
    await expect(status(page)).toHaveText("Solved!");
    await expect(page.locator(".challenge-explanation")).toBeInViewport({ ratio: 0.99 });
  });
}

test("on a phone a challenge does not scroll, and stays solved when a setting changes", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "lessons/en/make-a-duplicate/?retries=3");
  await button(page, "Send, and lose the response").dispatchEvent("click");
  await expect(status(page)).toHaveText("Solved!");
  await settle(page);
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await radio(page, "on").check();
  await expect(status(page)).toHaveText("Solved! Goals met after your change: 0 of 1");
  await expect(page.locator(".challenge-explanation")).toBeVisible();
  await button(page, "Undo").click();
  await expect(status(page)).toHaveText("Goals met: 0 of 1");
});

test("on a phone the bar leads to a question or to text below the screen", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, "lessons/en/first-ten-minutes/?step=6");
  await button(page, "Answer the question").press("Enter");
  await expect(page.locator(".question fieldset")).toBeFocused();
  await expect(submitButton(page)).toBeInViewport({ ratio: 1 });
  await expect(button(page, "Answer the question")).toBeHidden();

  await open(page, "lessons/en/min-isr-is-a-threshold/?step=4");
  await expect(next(page)).toBeHidden();
  await button(page, "Read on").press("Enter");
  await expect(page.locator(".lesson-text .lesson-prose > *").last()).toBeInViewport({ ratio: 1 });
  await expect(next(page)).toBeFocused();
  await page.getByRole("heading", { level: 1 }).scrollIntoViewIfNeeded();
  await expect(next(page)).toBeInViewport({ ratio: 1 });
});

test("a comparison has a result with the name of each run, and can be played", async ({ page, clock }) => {
  await open(page, "lessons/en/unknown-outcome/?step=5");
  await clock.pause();
  const lines = ["The payment is stored once, as m2", "The payment is stored twice, as m2 and m3"];
  await expect(runResults(page)).toHaveText(lines);
  const still = await cluster(page).innerText();
  await button(page, /^(Play|Replay)$/).click();
  await expect.poll(() => cluster(page).innerText()).not.toBe(still);
  await expect(runResults(page)).toHaveCount(0);
  await clock.advance(30_000);
  await expect.poll(() => cluster(page).innerText()).toBe(still);
  await expect(runResults(page)).toHaveText(lines);
});

test("a wrong choice gets its author's sentence, and an order is corrected in place", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "lessons/en/the-first-fetch/?step=2");
  await page.getByRole("radio").nth(1).check();
  await submit(page);
  await expect(status(page)).toContainText(/You chose “[^”]*1”\. \S.+ The answer is “.*2”\.$/);

  await open(page, "lessons/en/the-first-fetch/?step=3");
  const events = page.locator(".question fieldset").getByRole("listitem");
  await expect(events).toContainText(["deletes m2", "the logs diverge", "copies m3"]);
  await submit(page);
  await expect(events).toContainText(["the logs diverge", "deletes m2", "copies m3"]);
  await expect(events.first()).toContainText("You put it in position 2.");
  await expect(status(page).getByRole("list")).toHaveCount(0);
});

test("the end of a core lesson offers its chapter's next page too", async ({ page }) => {
  await open(page, `${HW}?step=4`);
  await expect(page.getByRole("link", { name: /^Next on the core path/ })).toHaveAttribute("href", /^\.\.\//);
  await page.getByRole("link", { name: /^Next in this chapter/ }).click();
  await page.waitForURL(/committed-but-not-yet-visible/);
});

test("a challenge shows the moment of its missed goal, and reports a conflict of settings", async ({ page }) => {
  await open(page, "lessons/en/survive-the-outage/?acks=all");
  await expect(page.locator(".challenge-report")).toContainText(/only on broker 1, and the ISR is \{1\}/);
  await expect(broker(page, 2)).toContainText("not in ISR");
  await expect(broker(page, 1)).toContainText("m2");

  await open(page, "lessons/en/place-the-replicas/");
  await expect(page.locator(".challenge-settings")).not.toContainText("1:a");
  await page.getByRole("radio").nth(2).check();
  expect(new URL(page.url()).searchParams.get("broker.rack")).toBe("1:a,2:b,3:c,4:c");

  await open(page, "lessons/en/make-a-duplicate/?retries=0&enable.idempotence=true");
  await expect(page.getByRole("alert")).toContainText("ConfigException");
  await radio(page, "3").check();
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("the keyboard reaches the terms on the leader's card", async ({ page }) => {
  await open(page, "lessons/en/first-ten-minutes/?step=6");
  await broker(page, 1).getByText("ISR", { exact: true }).press("Tab");
  await expect(broker(page, 1).getByText("HW 1")).toBeFocused();
  await expect(page.getByRole("tooltip")).toContainText(/high watermark/i);
});

test("nothing gives the answer away until the reader has answered", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, HW);
  await more(page);
  await page.getByText("Timelines", { exact: true }).click();
  await expect(page.getByText("It opens once you answer.")).toBeVisible();
  expect(await page.locator(".lesson-stage").ariaSnapshot()).not.toContain("HW 4");
  await expect(page.getByText("Common misconception")).toHaveCount(0);
  await button(page, "Show me").click();
  await expect(page.getByText("Common misconception")).toBeVisible();
  await expect(page.getByRole("table", { name: "Story", exact: true })).toBeVisible();
  await expect(cluster(page).getByRole("img").first()).toHaveAccessibleName(/HW 4/);
});

test("the reader causes the event, and the explanation arrives with its outcome @phone", async ({ page, clock }) => {
  await open(page, "lessons/en/first-ten-minutes/?step=4");
  await clock.pause();
  const leader = broker(page, 1);
  await expect(leader).not.toContainText("m3");
  await button(page, "Send m3").click();
  await expect(status(page)).toHaveText("Choose an answer first.");
  await radio(page, "LEO 3").check();
  await expect(status(page)).toBeEmpty();
  await button(page, "Send m3").click();
  await expect(status(page)).toHaveText("Watch what happens…");
  await expect(explanation(page)).toHaveCount(0);
  await expect(next(page)).toHaveCount(0);
  await clock.advance(12_000);
  await expect(status(page)).toContainText("Correct.");
  await expect(explanation(page)).toBeVisible();
  await expect(leader).toContainText("m3");

  await button(page, "Replay").click();
  await expect(leader).not.toContainText("m3");
  await expect(status(page)).toContainText("Correct.");
  await clock.advance(12_000);
  await expect(leader).toContainText("m3");

  await button(page, "Ask me again").click();
  await button(page, "Send m3").click();
  await expect(status(page)).toHaveText("Watch what happens…");
  await leader.click({ position: { x: 20, y: 8 } });
  await expect(status(page)).toContainText("Correct.");
});

test("the comparisons of acks name their settings and their results @phone", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "lessons/en/acks-on-one-script/?step=3");
  await continueButton(page).click();
  await readOn(page);
  await expect(runResults(page)).toHaveText(["The producer was told that m3 succeeded", "The producer got an error for m3"]);
  await next(page).click();
  await expect(cluster(page).getByRole("group", { name: "B", exact: true })).toContainText("acks=0");
});

test("a step of an older lesson, without a question or a walkthrough, waits for its button and explains afterwards @phone", async ({ page, clock }) => {
  await page.route("**/first-ten-minutes/", async (route) => {
    const response = await route.fetch();
    const body = (await response.text()).replace(/(id="course-content">)(.*?)(?=<\/script>)/s, (_, tag, json) => {
      const content = JSON.parse(json);
      content.Lesson.steps[0].sentences_html = [];
      content.Lesson.steps[0].clip.walkthrough = null;
      return tag + JSON.stringify(content);
    });
    await route.fulfill({ contentType: "text/html; charset=utf-8", body });
  });
  await open(page, "lessons/en/first-ten-minutes/");
  await clock.pause();
  await clock.advance(3_000);
  await expect(broker(page, 1)).not.toContainText("m1");
  await expect(page.locator(".lesson-afterword")).toBeEmpty();
  await button(page, "Watch it happen").click();
  await clock.advance(5_000);
  await expect(broker(page, 1)).toContainText("m2");
  await expect(page.locator(".lesson-afterword").filter({ hasText: /\S/ })).toBeInViewport();
  await expect(next(page)).toBeFocused();
  await expect(next(page)).toBeInViewport();
});

test("an optional question can be skipped and is not scored", async ({ page }) => {
  await open(page, "lessons/en/min-isr-is-a-threshold/?step=5");
  await expect(page.getByText("Optional, not scored")).toBeVisible();
  await next(page).click();
  await expect(page.getByRole("heading", { name: "Your score: 0 of 2" })).toBeVisible();
});

test("a lesson and the core path end with a score, and a missed question can be retried @phone", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, HW);
  await radio(page, "HW 5").check();
  await submit(page);
  for (const name of [/^Step 2 /, /^Step 4 /]) await page.getByRole("link", { name }).click();
  await expect(page.getByRole("heading", { name: "Your score: 0 of 2" })).toBeVisible();
  await page.getByRole("link", { name: "Try again" }).click();
  await radio(page, "HW 4").check();
  await submit(page);
  await readOn(page);
  await page.getByRole("link", { name: "Back to your score" }).click();
  await expect(page.getByRole("heading", { name: "Your score: 1 of 2" })).toBeVisible();
  await expectAccessible(page);

  await open(page, "lessons/en/unclean-election/?step=6");
  await readOn(page);
  await page.getByRole("link", { name: "Recap of the core path" }).click();
  await page.waitForURL(/core-recap/);
  await ready(page);
  await expect(page.getByText(/^Your score: 1 of/)).toBeVisible();
  await expectAccessible(page);
  await fits(page);
  await page.getByRole("link", { name: "Try again" }).first().click();
  await page.waitForURL(/step=2/);
  await ready(page);
  await radio(page, "HW 5").check();
  await submit(page);
  await readOn(page);
  await page.getByRole("link", { name: "Back to the recap" }).click();
  await expect(page.getByText(/^Your score: 2 of/)).toBeVisible();
  await page.emulateMedia({ media: "print" });
  await expect(page.getByRole("heading", { name: "Producer: acks=all" })).toBeVisible();
  await expect(page.getByRole("heading", { level: 1 })).toBeHidden();
});

test("a challenge ticks a goal when the picture shows it", async ({ page, clock }) => {
  await open(page, "lessons/en/shrink-the-isr/?do=pause-fetch+2&do=pause-fetch+3");
  await clock.pause();
  await button(page, "Send a record").click();
  await expect(status(page)).toHaveText("Watch what happens…");
  await expect(page.getByRole("img", { name: "Not met" })).toBeVisible();
  await clock.advance(12_000);
  await expect(status(page)).toHaveText("Solved!");
});

test("a step opens on its question, waits, then plays the outcome @phone", async ({ page }) => {
  await open(page, `${HW}?step=2`);
  await expect(cluster(page)).not.toContainText("HW 5");
  await radio(page, "HW 6").evaluate((choice) => choice.scrollIntoView({ block: "center" }));
  await submit(page);
  await expect(status(page)).toHaveText("Choose an answer first.");
  await radio(page, "HW 6").check();
  await page.keyboard.press("Enter");
  await expect(status(page)).toContainText(/Not quite\. You chose “HW 6”\. .*The answer is “HW 5”\./);
  await expect(button(page, "Continue")).toBeFocused();
  await expect(status(page)).toBeInViewport();
  await button(page, "Skip").click();
  await expect(cluster(page)).toContainText("HW 5");
  await expectAccessible(page);
  await fits(page);
  await page.reload();
  await ready(page);
  await expect(radio(page, "HW 6")).toBeChecked();
  await button(page, "Ask me again").click();
  await expect(cluster(page)).not.toContainText("HW 5");
  await cluster(page).getByRole("slider").press("ArrowRight");
  await expect(radio(page, "HW 5")).toBeChecked();
});

test("a newcomer starts the course, leaves and continues", async ({ page }) => {
  await open(page, "lessons/en/");
  await expectAccessible(page);
  await page.getByRole("link", { name: /^Start:/ }).click();
  await page.waitForURL(/first-ten-minutes/);
  await ready(page);
  await expect(cluster(page)).not.toContainText(/HW|LEO|ISR|epoch/, { useInnerText: true });
  await page.locator(".lesson-text .term").first().click();
  await expect(page.getByRole("tooltip")).toBeInViewport();
  await page.getByRole("link", { name: /^Step 6 / }).click();
  await expect(page.getByRole("heading", { level: 2 }).first()).toBeFocused();
  for (const name of ["broker 1", "broker 2"]) await page.getByRole("checkbox", { name }).check();
  await submit(page);
  await button(page, "Skip").click();
  await expect(status(page)).toContainText("Correct.");
  await next(page).click();
  await page.goBack();
  await expect(status(page)).toContainText("Correct.");
  await open(page, "lessons/en/");
  await expect(page.getByRole("link", { name: /^Continue:/ })).toHaveAttribute("href", "first-ten-minutes/?step=6");
});

test("released progress is restored, and events can be ordered by keyboard", async ({ page }) => {
  const file = `${test.info().project.testDir}/../../crates/lessons/tests/lessons/released/storage.json`;
  await page.addInitScript((items) => Object.assign(localStorage, items), JSON.parse(readFileSync(file, "utf8")));
  await open(page, "lessons/en/");
  await expect(page.getByText(/^1 of \d+ lessons done/)).toBeVisible();
  await open(page, `${FETCH}#step-2`);
  await expect(status(page)).toContainText("Not quite.");
  await button(page, "Ask me again").click();
  await expect(page.locator(".question fieldset")).toBeFocused();
  for (const moves of [3, 2]) {
    const later = button(page, /^Move later/);
    await later.first().focus();
    for (let position = 1; position <= moves; position++) {
      await page.keyboard.press("ArrowDown");
      await expect(later.nth(position)).toBeFocused();
    }
  }
  await submit(page);
  await expect(status(page)).toContainText("Correct.");
});

test("a first lesson that was finished stays finished, although it has gained a step", async ({ page }) => {
  const file = `${test.info().project.testDir}/../../crates/lessons/tests/lessons/released/storage-56e80974-first-lesson.json`;
  await page.addInitScript((items) => Object.assign(localStorage, items), JSON.parse(readFileSync(file, "utf8")));
  await open(page, "lessons/en/");
  await expect(page.locator(".course-card").first()).toContainText("Done · 4 of 4 right");
  await expect(page.getByRole("link", { name: /^Continue:/ })).toHaveAttribute("href", "hw-is-the-lowest-leo/");
});

test("try it yourself can be reset and does not affect grading", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${HW}?step=2`);
  await more(page);
  await button(page, "Try it yourself").click();
  await radio(page, "3").check();
  await button(page, /^Crash/).first().click();
  await expect(button(page, /^Restart/)).toBeVisible();
  await expectAccessible(page);
  await button(page, "Reset").click();
  await expect(button(page, /^Restart/)).toHaveCount(0);
  await expect(radio(page, "3")).not.toBeChecked();
  await radio(page, "3").check();
  await radio(page, "HW 5").check();
  await submit(page);
  await expect(status(page)).toContainText("Correct.");
  await expect(button(page, "Try it yourself")).toBeVisible();
});

test("a challenge is solved after a near miss, and its link replays the solution @phone", async ({ page }) => {
  await open(page, "lessons/en/hide-a-record/?do=kill+1");
  await expect(page.getByRole("alert")).toContainText("found “kill 1”");
  await broker(page, 3).getByRole("button", { name: "Stall" }).click();
  await button(page, "Send a record").click();
  await expect(status(page)).toHaveText("Goals met: 0 of 1");
  await page.getByText("Hint", { exact: true }).click();
  await expect(page.getByText("Another hint")).toBeVisible();
  await radio(page, "1").check();
  await expect(status(page)).toHaveText("Solved!");
  await expect(status(page)).toBeInViewport();
  await expectAccessible(page);
  await fits(page);
  await page.reload();
  await ready(page);
  await expect(status(page)).toHaveText("Solved!");
  await button(page, "Undo").click();
  await expect(status(page)).toHaveText("Goals met: 0 of 1");
  await open(page, "lessons/en/");
  await expect(page.getByText(/1 of \d+ challenges solved/)).toBeVisible();
});

test("a shown solution does not count and keeps the focus, and a solved challenge says so later", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "lessons/en/hide-a-record/");
  for (const name of ["Hint", "Another hint"]) await page.getByText(name, { exact: true }).click();
  await button(page, "Show a solution").press("Enter");
  await expect(status(page)).toContainText("shown solution");
  await expect(status(page)).toBeFocused();
  await page.reload();
  await ready(page);
  await expect(status(page)).toContainText("shown solution");

  await open(page, "lessons/en/hide-a-record/?do=pause-fetch+3&do=produce");
  await radio(page, "1").check();
  await expect(status(page)).toHaveText("Solved!");
  await open(page, "lessons/en/hide-a-record/");
  await expect(page.getByText("You have solved this challenge before.")).toBeVisible();
});

test("a challenge's button ignores the second click of a double click, and leaves the focus on its card", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "lessons/en/rolling-restart/");
  await broker(page, 3).getByRole("button").last().dblclick({ delay: 40 });
  await expect(page.getByRole("list", { name: "Your moves" }).getByRole("listitem")).toHaveCount(1);

  await open(page, "lessons/en/recover-the-cluster/");
  await broker(page, 1).getByRole("button", { name: "Restart" }).press("Enter");
  await settle(page);
  await expect(broker(page, 1).locator(":focus")).toHaveCount(1);
});

test("two tabs share their progress", async ({ page, context }) => {
  await open(page, "lessons/en/");
  const [stale, other] = [await context.newPage(), await context.newPage()];
  for (const tab of [stale, other]) await open(tab, HW);
  await radio(other, "HW 4").check();
  await submit(other);
  await button(stale, "Show me").click();
  for (const link of await other.getByRole("list", { name: "Steps" }).getByRole("link").all()) await link.click();
  await expect(page.locator(".course-core")).toContainText("1 of 2 right Left to try: 1 question and the experiment");
});

test("an order that was entered before the app arrived is kept, also if its rows were permuted", async ({ page }) => {
  const release = await holdWasm(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("./lessons/en/fetch-from-follower/?step=1");
  const events = [/Broker 2 copies m2/, /producer/, /Broker 2's HW passes m2/, /The consumer reads m2/];
  await expect(page.locator("#question-1").getByRole("combobox").first()).not.toHaveAccessibleName(events[3]);
  for (const [index, name] of events.entries()) await page.getByRole("combobox", { name }).selectOption({ index });

  release();
  await ready(page);
  for (const [row, name] of events.entries()) await expect(button(page, /^Move later/).nth(row)).toHaveAccessibleName(name);
});

test("nothing moves or is forgotten when the app arrives @phone", async ({ page }) => {
  const release = await holdWasm(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(`./${FETCH}?step=3`);
  await radio(page, "HW 1").check();
  const boxes = () => Promise.all([cluster(page), radio(page, "HW 1")].map((element) => element.boundingBox()));
  const before = await boxes();
  release();
  await ready(page);
  await expect(radio(page, "HW 1")).toBeChecked();
  expect(await boxes()).toEqual(before);
});

test("the embed code of a step works on another origin", async ({ page, site }) => {
  await open(page, `${HW}?step=99`);
  await expect(page.getByRole("alert")).toContainText("steps 1 to 4");
  await more(page);
  await page.getByRole("button", { name: "Share or embed this step" }).click();
  await page.getByRole("button", { name: "Make a figure for a post" }).click();
  await page.getByRole("radio", { name: "Its question" }).check();
  await page.goto(site.put("/post", post(await page.getByLabel("Snippet").inputValue())));
  const frame = page.frameLocator("iframe");
  await ready(frame);
  await frame.getByRole("button", { name: "Show me" }).click();
  await expect(frame.getByText("The answer is “HW 4”.")).toBeVisible();
  await expect(frame.getByRole("banner")).toHaveCount(0);
  await expect(frame.getByRole("link", { name: /^From the lesson/ })).toBeVisible();
});

test("a sandboxed question works when the app cannot load", async ({ page, site, watched }) => {
  watched.expected.push(/Failed to load|CORS/);
  await page.route("**/*.wasm", (route) => route.abort());
  await page.addInitScript(() => addEventListener("message", ({ data }) => Object.assign(document, { title: data })));
  const src = site.at(`${HW}?embed&theme=dark&only=question-2`);
  await page.goto(site.put("/post", post(`<iframe sandbox="allow-scripts" src="${src}" width="700" height="900"></iframe>`)));
  const frame = page.frameLocator("iframe");
  await expect(frame.locator("html")).toHaveAttribute("data-app", "failed");
  await expect(frame.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(page).toHaveTitle(/^highwater:1\?height=\d{3,4}$/);
  await radio(frame, "HW 5").check();
  await frame.getByRole("region").getByText("Check answer").click();
  await expect(frame.getByRole("region").getByText("Correct.")).toBeVisible();
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("a step that plays shows its result and its explanation", async ({ page }) => {
    await page.goto("./lessons/en/first-ten-minutes/");
    const step = page.getByRole("region").first();
    await expect(step.getByRole("group", { name: "Broker 1" })).toContainText("m2");
    await expect(step.locator(".walk-conclusion p").first()).toBeVisible();
  });

  test("a lesson is read and answered", async ({ page }) => {
    await page.goto(`./${FETCH}`);
    await expect(page.getByRole("heading", { level: 2 })).toHaveCount(5);
    const [order, offset] = [page.getByRole("region").nth(1), page.getByRole("region").nth(2)];
    await radio(page, "HW 2").check();
    await expect(offset.getByText("The answer is “HW 1”.")).toBeHidden();
    await offset.getByText("Check answer").click();
    await expect(offset.getByText("Not quite.")).toBeVisible();
    await expect(offset.getByText(/^You chose/).filter({ visible: true })).toContainText("“HW 2”");
    await expect(offset.getByText("Correct.")).toBeHidden();
    for (const [index, position] of [..."4312"].entries()) await order.getByRole("combobox").nth(index).selectOption(position);
    await order.getByText("Check answer").click();
    await expect(order.getByText("Correct.")).toBeVisible();
    await expect(order.getByText("Not quite.")).toBeHidden();
  });
});

/** Presses Tab until `target` has the focus. */
async function tabTo(page: Page, target: Locator): Promise<void> {
  const isFocused = () => target.evaluateAll((nodes) => nodes.some((node) => node === document.activeElement));
  for (let presses = 0; presses < 60 && !(await isFocused()); presses++) await page.keyboard.press("Tab");
  await expect(target).toBeFocused();
}

/** Presses the button that stands in for the submit button while a question's choices are below the screen. */
async function scrollToQuestion(page: Page): Promise<void> {
  const cue = scrollCue(page.locator(".lesson-asking"));
  while (await cue.isVisible()) {
    await cue.press("Enter");
    await settle(page);
  }
}

/** Answers the open question, or presses the button that starts or continues the step. Returns whether there was either. */
async function playByKeyboard(page: Page): Promise<boolean> {
  await scrollToQuestion(page);
  const choice = page.locator(".question input:enabled:visible").first();
  const start = page.locator("button.lesson-main:not([data-action=scroll-to-question], [data-action=read-on])");
  if (!(await start.count())) return false;
  if (await choice.count()) {
    await tabTo(page, choice);
    await page.keyboard.press("Space");
  }
  await tabTo(page, start);
  await page.keyboard.press("Enter");
  await settle(page);
  const successors = ".lesson-main, .lesson-walk fieldset";
  await expect(page.locator(successors).and(page.locator(":focus")), page.url()).toHaveText(/\S/);
  return true;
}

/** Expects the page to fit and no label of the picture to cover another. The markup is the same in every language, so axe reads one. */
async function expectSoundScreen(page: Page, language: string): Promise<void> {
  await fits(page);
  expect.soft(await overlappingText(page.locator(".lesson-picture")), page.url()).toEqual([]);
  expect.soft(await coveredClusterText(page), page.url()).toEqual([]);
  if (language === "en") await expectAccessible(page);
}

for (const language of ["en", "ko", "zh"]) {
  for (const slug of SLUGS) {
    test(`every step of ${slug} in ${language} is legible, accessible and played by keyboard @phone @full`, async ({ page, isMobile }) => {
      test.slow();
      // A question and its whole picture need an ordinary phone, but a sentence and its subject must fit a small one.
      const setPhoneHeight = async (height: number) => {
        if (isMobile) await page.setViewportSize({ width: 390, height });
        await settle(page);
      };
      await setPhoneHeight(664);
      await page.emulateMedia({ reducedMotion: "reduce" });
      await open(page, `lessons/${language}/${slug}/`);
      const steps = await page.locator(".lesson-steps a").all();
      // A challenge has no steps.
      if (!steps.length) await expectSoundScreen(page, language);
      for (const link of steps) {
        await link.press("Enter");
        await expect(page.getByRole("heading", { level: 2 }).first()).toBeFocused();
        do {
          if (await page.locator(".lesson-asking").count()) {
            await setPhoneHeight(844);
            await expectQuestionClearOfPicture(page);
            await setPhoneHeight(664);
          }
          if (await sentence(page).count()) await expectSentenceOnScreen(page);
          await expectSoundScreen(page, language);
        } while (await playByKeyboard(page));
        await tabTo(page, page.locator(".lesson-step .btn.main:visible"));
      }
    });
  }
}
