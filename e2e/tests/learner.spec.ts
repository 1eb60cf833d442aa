// A learner keeps their place, sees each result, and gets credit only for their own answers.
import type { Page } from "@playwright/test";
import { button } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";
import { continueButton, expectSentenceOnScreen, settle, submitButton } from "../helpers/walkthrough";

const FIRST = "lessons/en/first-ten-minutes/";
const FIRST_QUESTION = 4;
/** A question with several choices, none of which is right. */
const NONE = "lessons/en/eligible-leader-replicas/?step=2";
const PHONE = { width: 390, height: 664 };

const status = (page: Page) => page.locator(".question").getByRole("status");
const next = (page: Page) => page.getByRole("link", { name: "Next", exact: true });
const steps = (page: Page) => page.getByRole("list", { name: "Steps" }).getByRole("link");

/** Presses the main button until the question's choices appear. */
async function reachQuestion(page: Page): Promise<void> {
  while (await continueButton(page).count()) {
    await continueButton(page).click();
    await settle(page);
  }
}

test.describe("with reduced motion", () => {
  test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

  test("a started lesson's card shows its step and resumes there, and a plain link does not move it", async ({ page }) => {
    await open(page, FIRST);
    for (const index of [1, 2, 3]) await steps(page).nth(index).click();
    await open(page, FIRST);
    await open(page, "lessons/en/");

    const started = page.getByRole("listitem").filter({ hasText: "Continue at step" });
    // The core path lists the lesson too.
    await expect(started).toContainText(["step 4 of 13", "step 4 of 13"]);
    for (const link of [page.getByRole("link", { name: /^Continue:/ }), started.first().getByRole("link")]) {
      await expect(link).toHaveAttribute("href", "first-ten-minutes/?step=4");
    }
    await started.last().getByRole("link").click();
    await expect(page).toHaveURL(/\?step=4$/);
    await ready(page);
    await expect(page.getByRole("link", { name: /^Step 4 of 13/ })).toHaveAttribute("aria-current", "step");
  });

  test("the front page's link opens the first lesson where the learner is", async ({ page }) => {
    const expectLinkToOpen = async (step: number) => {
      await open(page, "");
      await page.getByRole("link", { name: "Learn it in ten minutes" }).click();
      await expect(page).toHaveURL(step === 1 ? /minutes\/$/ : new RegExp(`\\?step=${step}$`));
      await ready(page);
      await expect(steps(page).nth(step - 1)).toHaveAttribute("aria-current", "step");
    };
    await expectLinkToOpen(1);
    await steps(page).nth(6).click();
    await expectLinkToOpen(7);

    // After a jump to the last step, and once every step was opened, it opens the first thing that is left.
    await steps(page).last().click();
    await expectLinkToOpen(2);
    for (const link of await steps(page).all()) await link.click();
    await expectLinkToOpen(FIRST_QUESTION);
    await page.evaluate(() => localStorage.setItem("highwater.lessons", "{"));
    await expectLinkToOpen(1);
  });

  test("a lesson whose steps were only opened has its tick, and its card opens what is left", async ({ page }) => {
    await open(page, FIRST);
    for (const link of await steps(page).all()) await link.click();
    await open(page, "lessons/en/");

    const card = page.getByRole("listitem").filter({ hasText: "Kafka replication in ten minutes" }).last();
    await expect(card).toContainText("✓ Done Left to try: 4 questions and the experiment");
    await expect(card.getByRole("link")).toHaveAttribute("href", `first-ten-minutes/?step=${FIRST_QUESTION}`);
  });

  for (const slug of ["first-ten-minutes", "interview", "no-quorum-no-election"]) {
    test(`"Back to your score" shows the score of ${slug}, and so does the browser's Back @phone`, async ({ page }) => {
      const score = page.getByRole("heading", { name: /^Your score/ });
      await open(page, `lessons/en/${slug}/`);
      await steps(page).last().click();
      await expect(score).toBeHidden();
      await reachQuestion(page);

      await page.getByRole("link", { name: "Answer it" }).first().click();
      await page.goBack();
      await page.getByRole("link", { name: "Answer it" }).first().click();
      await reachQuestion(page);
      await button(page, "Show me").click();
      const back = page.getByRole("link", { name: "Back to your score" });
      await settle(page);
      while (!(await back.count())) {
        await page.locator("button.lesson-main").click();
        await settle(page);
      }
      await back.click();
      await expect(score).toBeInViewport({ ratio: 1 });
    });
  }

  test("a shown solution does not count after more moves or a reload, but after Reset", async ({ page }) => {
    const send = button(page, "Send a record");
    const expectNoCredit = async () => {
      await send.click();
      await expect(status(page)).toContainText("does not count");
      expect(await page.evaluate(() => localStorage.getItem("highwater.lessons") ?? "")).not.toContain("done");
    };
    await open(page, "lessons/en/shrink-the-isr/");
    for (const name of ["Hint", "Another hint"]) await page.getByText(name, { exact: true }).click();
    await button(page, "Show a solution").click();
    await expectNoCredit();
    for (let moves = 0; moves < 2; moves++) await button(page, "Undo").click();
    await expectNoCredit();
    await page.reload();
    await ready(page);
    await expectNoCredit();
    // Neither a reload nor a new visit makes the rest of the solution the learner's own.
    for (const reopen of [() => page.reload(), () => page.goto(`${page.url()}&utm_source=x`)]) {
      while ((await status(page).textContent())?.includes("does not count")) await button(page, "Undo").click();
      await reopen();
      await ready(page);
      await expectNoCredit();
    }

    await button(page, "Reset").click();
    for (const name of ["Broker 2", "Broker 3"]) await button(page.getByRole("group", { name, exact: true }), "Stall").click();
    await send.click();
    await expect(status(page)).toHaveText("Solved!");
  });

  for (const method of ["setItem", "getItem"] as const) {
    test(`the learner's own win stays a win after a reload, although ${method} throws`, async ({ page }) => {
      await page.addInitScript((method) => {
        Storage.prototype[method] = () => {
          throw new DOMException("refused");
        };
      }, method);
      await open(page, "lessons/en/shrink-the-isr/");
      for (const name of ["Broker 2", "Broker 3"]) await button(page.getByRole("group", { name, exact: true }), "Stall").click();
      await button(page, "Send a record").click();
      await expect(status(page)).toHaveText("Solved!");
      await page.reload();
      await ready(page);
      await expect(status(page)).toHaveText("Solved!");
    });
  }

  test("a solution from a link does not count, also after Undo and a reload", async ({ page }) => {
    await open(page, "lessons/en/shrink-the-isr/?do=pause-fetch+2&do=pause-fetch+3&do=produce");
    await expect(status(page)).toContainText("does not count");
    await button(page, "Undo").click();
    await page.reload();
    await ready(page);
    await button(page, "Send a record").click();
    await expect(status(page)).toContainText("does not count");
  });

  test('"none of them" is a choice, and an untouched question is not answered', async ({ page }) => {
    const [none, other] = ["none of them", "broker 1"].map((name) => page.getByRole("checkbox", { name }));
    await open(page, NONE);
    await reachQuestion(page);
    await submitButton(page).click();
    await expect(status(page)).toHaveText("Choose an answer first.");

    await other.check();
    await none.check();
    await expect(other).not.toBeChecked();
    await submitButton(page).click();
    await expect(status(page)).toContainText("Correct.");
    await page.reload();
    await ready(page);
    await expect(none).toBeChecked();
    await expect(status(page)).toContainText("Correct.");
  });

  test("on a phone, a long reply to a wrong answer stays on screen with the first sentence's subject", async ({ page }) => {
    await page.setViewportSize(PHONE);
    await open(page, "lessons/ko/long-pause/?step=4");
    await reachQuestion(page);
    await page.getByRole("radio", { name: "NOT_LEADER_OR_FOLLOWER" }).check();
    await submitButton(page).click();
    await settle(page);
    await expect(status(page)).toBeInViewport({ ratio: 1 });
    await expectSentenceOnScreen(page);
  });

  for (const slug of ["five-states", "hw-is-the-lowest-leo"]) {
    test(`only the last screen of ${slug} has the trademark notice, and the bar stays at the bottom @phone`, async ({ page }) => {
      const notice = page.getByText("Apache Kafka®").filter({ visible: true });
      await open(page, `lessons/en/${slug}/`);
      for (const link of await steps(page).all()) {
        await expect(notice).toHaveCount(0);
        await link.click();
        const gap = () => page.locator(".lesson-bar").evaluate((bar) => Math.abs(innerHeight - bar.getBoundingClientRect().bottom));
        await expect.poll(gap).toBeLessThanOrEqual(1);
      }
      await expect(notice).toHaveCount(1);
    });
  }
});

test("Continue waits for a press after the last sentence, and that press shows the conclusion", async ({ page, clock }) => {
  const conclusion = page.locator(".walk-conclusion");
  await open(page, FIRST);
  await clock.pause();
  const sentences = await page.locator(".walk-dot").count();
  for (let presses = 0; presses < sentences; presses++) {
    await continueButton(page).click();
    for (let second = 0; second < 6; second++) await clock.advance(1_000);
  }
  await expect(conclusion).toBeHidden();
  await expect(next(page)).toHaveCount(0);

  await button(page, "Continue").click();
  await expect(conclusion).toBeVisible();
  await expect(next(page)).toBeVisible();
});

test("a press that was meant for Skip does not leave the step when Next takes its place", async ({ page, clock }) => {
  await open(page, `${FIRST}?step=4`);
  await clock.pause();
  await button(page, "Show me").click();
  await expect(button(page, "Skip to the result")).toBeVisible();
  while (!(await next(page).count())) await clock.advance(100);
  await next(page).press("Enter");
  await expect(page).toHaveURL(/step=4/);

  await clock.advance(1_000);
  await next(page).press("Enter");
  await expect(page).toHaveURL(/step=5/);
});

for (const [width, reserved] of [[700, 730], [358, 760]]) {
  test(`an embedded question with several choices, ${width} px wide, fits the height that its released snippet reserves`, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    await open(page, "lessons/en/interview/?embed&only=question-2&height=730,760");
    await expect(page.getByRole("checkbox", { name: "none of them" })).toBeVisible();
    await expect(page.getByRole("main")).toHaveJSProperty("offsetHeight", reserved);
  });
}

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test('an untouched question has no grade, and "none of them" is graded', async ({ page }) => {
    await page.goto(`./${NONE}`);
    const step = page.getByRole("region").nth(1);
    const grade = step.getByText(/^(Correct|Not quite)\./).filter({ visible: true });
    await step.getByText("Check answer").click();
    await expect(grade).toHaveCount(0);
    await step.getByRole("checkbox", { name: "none of them" }).check();
    await expect(grade).toHaveText("Correct.");
    await step.getByRole("checkbox", { name: "broker 1" }).check();
    await expect(grade).toHaveText("Not quite.");
  });
});
