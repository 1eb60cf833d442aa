// The front page and its puzzle.
import type { Page } from "@playwright/test";
import { expectAccessible, expectContrast } from "../helpers/axe";
import { button, frontAnswer, frontCharts, frontSentence, paste, playhead, story, storyLink, toggle, verdict } from "../helpers/lab";
import { labelFaults } from "../helpers/labels";
import { expect, fits, open, ready, test } from "../helpers/page";

const ELR = "Eligible leaders (ELR)";
const [DESKTOP, LAPTOP, PHONE] = [{ width: 1440, height: 900 }, { width: 1366, height: 650 }, { width: 390, height: 664 }];
const WHOLE = { ratio: 0.99 };
const lessonLink = (page: Page) => page.getByRole("link", { name: "Learn it in ten minutes" });
const row = (page: Page, name: string) => page.getByRole("group", { name, exact: true });
const scenes = (page: Page) => page.getByRole("group", { name: "Playback" });
const currentScene = (page: Page) => scenes(page).locator("[aria-current=step]");
const chartsPlayhead = (page: Page) => page.locator(".front-playhead:visible path").getAttribute("d");

/** Counts the words in the window, without numbers and their units, most of which label the axes. */
const wordsInView = (page: Page) =>
  page.evaluate(() => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    let count = 0;
    while (texts.nextNode()) {
      const element = texts.currentNode.parentElement;
      const { top, bottom, width } = element?.getBoundingClientRect() ?? new DOMRect();
      if (element?.checkVisibility({ visibilityProperty: true }) && width > 1 && bottom > 0 && top < innerHeight) {
        count += texts.currentNode.textContent?.replace(/\d\sm?s\b/g, "").match(/\S*\p{L}\S*/gu)?.length ?? 0;
      }
    }
    return count;
  });

async function expectQuestionAndAnswer(page: Page) {
  await expect(page.getByRole("heading", { level: 1, name: "Can Kafka lose a record with acks=all?" })).toBeInViewport(WHOLE);
  await expect(frontAnswer(page)).toContainText(/^Yes: 10 acknowledged records are lost\.Broker 2 missed ten/);
  for (const part of [page.getByText("Yes: 10"), toggle(page, ELR, "on")]) await expect(part).toBeInViewport(WHOLE);
  for (const [name, label] of [
    ["Producer", "10 acked, then lost"],
    ["Broker 1", "crashedhas them, but is down"],
    ["Broker 2", "leadernever got them"],
    ["Broker 3", "dropped them to match the leader"],
  ]) {
    await expect(row(page, name)).toContainText(label);
    await expect(row(page, name)).toBeInViewport(WHOLE);
  }
  await expect(page.getByRole("link", { name: "What if my cluster fails?" })).not.toBeInViewport();
  await expect(verdict(page)).toHaveCount(0);
  await fits(page);
}

test("the first screen has the answer and the last scene, and if it is tall the charts, in at most 230 words", async ({ page }) => {
  await open(page, "?utm_source=chat");
  for (const size of [LAPTOP, DESKTOP]) {
    await page.setViewportSize(size);
    await expectQuestionAndAnswer(page);
    await expect(frontSentence(page)).toContainText("An unclean election");
    for (const part of [frontSentence(page), scenes(page), lessonLink(page)]) await expect(part).toBeInViewport(WHOLE);
    const words = await wordsInView(page);
    expect(words).toBeGreaterThan(100);
    expect(words, `at ${size.width} px`).toBeLessThanOrEqual(230);
  }
  await expect(frontCharts(page)).toContainText("Consumer visibility");
  await expect(frontCharts(page)).toBeInViewport(WHOLE);
  await expect(page.locator(".btn.main")).toHaveText(["Learn it in ten minutes"]);
  await expectAccessible(page);
  await page.emulateMedia({ colorScheme: "dark" });
  await expectContrast(page);
});

test("a phone's first screen has the answer, the toggles in two rows and the logs @mobile", async ({ page }) => {
  await page.setViewportSize(PHONE);
  await open(page, "?theme=dark");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await expectQuestionAndAnswer(page);

  const tops = await page.getByRole("main").getByRole("radiogroup").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
  expect(new Set(tops).size).toBe(2);
  await expectAccessible(page);
});

for (const lang of ["en", "ko", "zh"]) {
  test(`a phone's first screen has the cost of a flip, in ${lang} @mobile`, async ({ page }) => {
    await page.setViewportSize(PHONE);
    await open(page, `?lang=${lang}`);
    await toggle(page, "min.insync.replicas", "3").check();
    await expect(page.getByText(/28\.5/).first()).toBeInViewport(WHOLE);
    await expect(page.locator(".front-row").last()).toBeInViewport(WHOLE);
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });
}

test("the keyboard flips the toggles, and the answer and the stage give each result", async ({ page }) => {
  await open(page);
  await toggle(page, "min.insync.replicas", "2").press("ArrowRight");
  await expect(frontAnswer(page)).toContainText(/^0 records are lost\.The cost: writes stop for 28.5\ss instead of 15.5\ss/);
  await expect(frontCharts(page)).not.toContainText("lost");
  await expect(frontSentence(page)).toContainText("It has all 8 records");
  await expect(row(page, "Broker 2").getByRole("img")).toHaveAccessibleName("has 8 records");
  await expectAccessible(page);

  await page.keyboard.press("ArrowLeft");
  await expect(frontAnswer(page)).toContainText("Yes: 10");

  await toggle(page, "acks", "all").press("ArrowLeft");
  await expect(frontAnswer(page)).toContainText(/^20 acknowledged records are lost\.The same 10 are lost, and 10 more/);
  await expect(row(page, "Broker 3")).toContainText("dropped 10, never got 10");
  await page.keyboard.press("ArrowRight");

  await toggle(page, ELR, "off").press("ArrowRight");
  await expect(frontAnswer(page)).toContainText(/^0 records are lost\.Solved/);
  await expectContrast(page);

  await storyLink(page).press("Enter");
  await expect(story(page)).toBeVisible();
  await expect(toggle(page, "ELR", "on")).toBeChecked();
  await expect(verdict(page)).toContainText("Writes: stopped for 10.1");
  await expect(playhead(page)).toHaveValue("0");
});

test("the run opens in the lab with the reader's toggles", async ({ page }) => {
  await open(page);
  await toggle(page, "acks", "1").check();
  await expect(page).toHaveURL(/acks=1/);
  await page.getByRole("link", { name: "Open in the lab" }).click();
  await expect(button(page, "Share")).toBeVisible();
  await expect(toggle(page, "acks", "1")).toBeChecked();
  await expect(verdict(page)).toContainText("20 records lost");
});

test("the keyboard opens each scene, and a flip returns to the last", async ({ page }) => {
  await open(page);
  const address = page.url();
  const playheads = new Set();
  await button(scenes(page), "Play").focus();
  for (const [name, sentence] of [
    ["All in sync", "all three replicas are in sync"],
    ["Broker 2 stops", "has missed 10 records"],
    ["Broker 3 stops", "The leader rejects writes"],
    ["Leader crashes", "only broker 3 has all 18 records"],
    ["Election", "An unclean election"],
  ]) {
    await page.keyboard.press("Tab");
    await page.keyboard.press("Space");
    await expect(currentScene(page)).toHaveText(name);
    await expect(frontSentence(page)).toContainText(sentence);
    playheads.add(await chartsPlayhead(page));
  }
  expect(playheads.size).toBe(5);
  expect(page.url()).toBe(address);

  // Space presses a clicked button again, unlike in the lab.
  await button(scenes(page), "Broker 2 stops").click();
  await expect(row(page, "Broker 2")).toContainText("missed 10");
  await expectAccessible(page);
  await button(scenes(page), "Play").click();
  await page.keyboard.press("Space");
  await expect(button(scenes(page), "Play")).toBeVisible();

  await button(scenes(page), "Play").click();
  await toggle(page, ELR, "on").check();
  await expect(currentScene(page)).toHaveText("Election");
  await expect(row(page, "Broker 3")).toContainText("leader");
  await expect(button(scenes(page), "Play")).toBeVisible();
});

for (const [reducedMotion, onTheWay] of [["no-preference", /missed [1-9]$/], ["reduce", /follower$/]] as const) {
  test(`Play goes through the scenes and stops on the last, with reduced motion: ${reducedMotion} @phone`, async ({ page, clock }) => {
    await page.emulateMedia({ reducedMotion });
    await open(page);
    await clock.pause();
    await button(scenes(page), "Play").click();
    await expect(currentScene(page)).toHaveText("All in sync");
    await clock.advance(3_200);
    await expect(row(page, "Broker 2")).toHaveText(onTheWay);
    await clock.advance(1_000);
    await expect(row(page, "Broker 2")).toHaveText(/missed 10$/);

    await button(scenes(page), "Pause").click();
    await clock.advance(10_000);
    await expect(currentScene(page)).toHaveText("Broker 2 stops");

    await button(scenes(page), "Play").click();
    for (const name of ["Broker 3 stops", "Leader crashes", "Election"]) {
      await clock.advance(4_000);
      await expect(currentScene(page)).toHaveText(name);
    }
    await expect(button(scenes(page), "Play")).toBeVisible();
  });
}

test("during Play, the sentence counts what the row shows", async ({ page, clock }) => {
  await open(page);
  await clock.pause();
  await button(scenes(page), "Play").click();
  await clock.advance(2_750);
  await expect(row(page, "Broker 2")).toHaveText(/missed 1$/);
  await expect(frontSentence(page)).toContainText("has missed 1 record.");
  await expect(frontSentence(page)).toHaveAttribute("aria-busy", "true");

  await clock.advance(2_000);
  await expect(frontSentence(page)).toContainText("has missed 10 records.");
  await expect(frontSentence(page)).not.toHaveAttribute("aria-busy");
});

test("#autoplay plays the scenes", async ({ page }) => {
  await open(page, "#autoplay");
  await expect(button(scenes(page), "Pause")).toBeVisible();
  await expect(currentScene(page)).not.toHaveText("Election");
});

test("a reload and Back keep the page and its toggles, while its address opens the lab", async ({ page, context }) => {
  const expectSolvedPuzzle = async () => {
    await ready(page);
    await expect(frontAnswer(page)).toContainText("Solved");
    await expect(toggle(page, ELR, "on")).toBeChecked();
    await expect(frontCharts(page)).toBeVisible();
  };
  await open(page);
  await toggle(page, ELR, "on").check();
  await expect(page).toHaveURL(/replicas=on/);
  await page.reload();
  await expectSolvedPuzzle();
  await expect(page.getByRole("banner").getByRole("link", { name: "Lab" })).not.toHaveAttribute("aria-current");

  for (const [link, address] of [[lessonLink(page), /lessons/], [storyLink(page), /scenario=four-toggles&/]] as const) {
    await link.click();
    await expect(page).toHaveURL(address);
    await ready(page);
    await page.goBack();
    await expectSolvedPuzzle();
  }

  await paste(page, "?scenario=four-toggles-traffic&retries=0&v=1");
  await expect(button(page, "Share")).toBeVisible();
  await expect(page).toHaveURL(/retries=0/);
  await page.goBack();
  await expectSolvedPuzzle();

  const other = await context.newPage();
  await other.goto(page.url());
  await ready(other);
  await expect(button(other, "Share")).toBeVisible();
  await expect(toggle(other, "ELR", "on")).toBeChecked();
});

/** The index of the chosen value of each toggle, in all 36 combinations. */
const COMBINATIONS = [0, 1, 2].flatMap((acks) => [0, 1, 2].flatMap((min) => [0, 1].flatMap((unclean) => [0, 1].map((elr) => [acks, min, unclean, elr]))));

const choose = (page: Page, combination: number[]) =>
  page.locator(".toggle").evaluateAll((toggles, values) => {
    for (const [index, value] of values.entries()) toggles[index].querySelectorAll("input")[value].click();
  }, combination);

/** The place and size of everything that a flip must leave alone. */
const fixedParts = (page: Page) =>
  page
    .locator("h1, .front-headline, .front-reason, .toggle :is(.term, label), .front-actions > *, .front-sentence, .front-row, .front-scenes > *, .front-charts")
    .evaluateAll((parts) => parts.map((part) => JSON.stringify(part.getBoundingClientRect())));

for (const [offset, lang] of ["en", "ko", "zh"].entries()) {
  test(`a flip or another scene moves nothing but the marks and the words, in ${lang}`, async ({ page }) => {
    await open(page, `?lang=${lang}`);
    for (const size of [DESKTOP, LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      await choose(page, [2, 1, 1, 0]);
      const before = await fixedParts(page);
      expect(before.length).toBeGreaterThan(20);
      for (const combination of COMBINATIONS) {
        await choose(page, combination);
        expect(await fixedParts(page), `${combination} at ${size.width} px`).toEqual(before);
      }
      for (const scene of await page.locator(".front-scenes > :not(.btn)").all()) {
        await scene.dispatchEvent("click");
        expect(await fixedParts(page), `${await scene.textContent()} at ${size.width} px`).toEqual(before);
      }
    }
  });

  const sample = COMBINATIONS.filter((_, index) => index % 13 === 4 + offset);
  const rest = COMBINATIONS.filter((combination) => !sample.includes(combination));
  for (const [name, combinations] of [["a sample of the toggles", sample], ["the other toggles @full", rest]] as const) {
    test(`no label of the charts overlaps another in ${lang}, with ${name}`, async ({ page }) => {
      test.slow(combinations === rest);
      await open(page, `?lang=${lang}`);
      for (const combination of combinations) {
        await choose(page, combination);
        for (const size of [DESKTOP, LAPTOP, PHONE]) {
          await page.setViewportSize(size);
          await expect.poll(() => labelFaults(page), `${combination} at ${size.width} px`).toEqual([]);
        }
      }
    });
  }
}
