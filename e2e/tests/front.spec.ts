// The front page and its puzzles.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, frontCharts, paste, presentCause, stepByStep, story, toggle, verdict } from "../helpers/lab";
import { labelFaults } from "../helpers/labels";
import { expect, fits, open, ready, test } from "../helpers/page";

const ELR = "Eligible leader replicas (ELR)";
const [DESKTOP, LAPTOP, PHONE] = [{ width: 1440, height: 900 }, { width: 1366, height: 650 }, { width: 390, height: 664 }];
const lessonLink = (page: Page) => page.getByRole("link", { name: "Learn it in ten minutes" }).first();

/** Counts the words in the window, including numbers and the names of records. */
const wordsInView = (page: Page) =>
  page.evaluate(() => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    let count = 0;
    while (texts.nextNode()) {
      const element = texts.currentNode.parentElement;
      const { top, bottom, width } = element?.getBoundingClientRect() ?? new DOMRect();
      if (element?.checkVisibility({ visibilityProperty: true }) && width > 1 && bottom > 0 && top < innerHeight) {
        count += texts.currentNode.textContent?.match(/\S*[\p{L}\p{N}]\S*/gu)?.length ?? 0;
      }
    }
    return count;
  });

test("the first screen has at most 370 words", async ({ page }) => {
  await page.setViewportSize(DESKTOP);
  await open(page);
  const words = await wordsInView(page);
  expect(words).toBeGreaterThan(100);
  expect(words).toBeLessThanOrEqual(370);
});

for (const screen of ["on a laptop", "@mobile"]) {
  test(`the first screen has the puzzle, the answer and the charts, but no hint ${screen}`, async ({ page, isMobile }) => {
    await page.setViewportSize(isMobile ? PHONE : LAPTOP);
    await open(page, "?utm_source=chat&theme=dark");
    for (const part of [
      page.getByRole("heading", { level: 1, name: "Can Kafka lose a record with acks=all?" }),
      page.getByRole("link", { name: "Break a running cluster" }),
      toggle(page, ELR, "on"),
      page.getByText("Change one setting to save m9–m18."),
      verdict(page).getByText("m9–m18 lost after their acks"),
      // That label is the last row of the strips.
      isMobile ? frontCharts(page).getByText("leads without 10 acked records") : frontCharts(page),
    ]) {
      await expect(part).toBeInViewport({ ratio: 0.99 });
    }
    await expect(verdict(page)).not.toContainText(/unclean|ELR|copies/i);
    await expect(page.getByText(/^m9–m18 were acknowledged without out-of-sync broker 2/)).toBeVisible();
    await expect(page.locator(".front-stage")).not.toContainText(/ELR|election is/);
    await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
    await fits(page);
    await expectAccessible(page);
  });

  test(`Play it shows the present under traffic, and then the answer ${screen}`, async ({ page, isMobile }) => {
    await page.setViewportSize(isMobile ? PHONE : LAPTOP);
    await open(page);
    const player = page.getByRole("group", { name: "Playback" });
    await button(page, "Play it").press("Enter");
    await expect(button(player, "Pause")).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(verdict(page).getByText("no loss")).toBeInViewport();
    await expect(page.getByText("Change one setting")).toBeHidden();
    await expect(presentCause(page)).toBeInViewport();
    await expect(presentCause(page)).not.toContainText("Try crashing");
    const charts = page.getByRole("slider", { name: /^Charts/ });
    for (const size of isMobile ? [PHONE] : [DESKTOP, LAPTOP]) {
      await page.setViewportSize(size);
      await expect(async () => {
        const { y, height } = await box(charts);
        expect(y).toBeGreaterThan(0);
        expect((await box(player)).y - y - height, "the room above the playback bar").toBeGreaterThanOrEqual(0);
        expect(height).toBeGreaterThan(size.height * 0.6);
      }).toPass({ timeout: 15_000 });
    }
    await expectAccessible(page);

    await player.getByRole("slider").press("End");
    await expect(verdict(page)).toContainText("m9–m18 lost");
    await expect(lessonLink(page)).toBeInViewport();
    await toggle(page, ELR, "on").check();
    await expect(player).toBeHidden();
    await expect(frontCharts(page)).toContainText("ELR");
  });
}

test("the charts define the high watermark and the LEO", async ({ page }) => {
  await open(page);
  for (const [term, definition] of [["high watermark", /^High watermark/i], ["LEO", /log end offset/i]] as const) {
    await frontCharts(page).getByText(term, { exact: true }).hover();
    await expect(page.getByRole("tooltip")).toHaveText(definition);
    await page.keyboard.press("Escape");
  }
});

test("the keyboard flips a toggle, whose cost is given in either view", async ({ page }) => {
  await open(page);
  await toggle(page, "min.insync.replicas", "2").press("ArrowRight");
  await expect(page.getByText(/The cost: writes stop for 28.5\ss instead of 15.5\ss/)).toBeVisible();
  await expect(frontCharts(page)).not.toContainText("lost");
  await expect(page.getByText("too few healthy replicas for min.insync.replicas=3")).toBeInViewport();

  await page.getByRole("radio", { name: "Over time" }).press("ArrowRight");
  await expect(stepByStep(page)).toBeFocused();
  await expect(page.getByText("m2 is refused, not saved")).toBeVisible();
  await toggle(page, "min.insync.replicas", "3").press("ArrowLeft");
  await expect(page.getByText("Change one setting to save m2.")).toBeVisible();
  await expectAccessible(page);

  await stepByStep(page).press("ArrowLeft");
  await expect(page.getByText("Change one setting to save m9–m18.")).toBeVisible();
});

test("the puzzle names the price of a change, and ends with the one that has none", async ({ page }) => {
  await open(page);
  await stepByStep(page).check();
  const row = await story(page).getByRole("row").filter({ hasText: "declares broker 1 dead" }).elementHandle();
  await toggle(page, "Unclean election", "off").check();
  await expect(page.getByText("The cost: writes and reads stay stopped. Can you keep m2 at no extra cost?")).toBeVisible();
  expect(await row?.evaluate((element) => element.isConnected && element.textContent)).toContain("No replica can be elected");
  await expect(page).toHaveURL(/scenario=four-toggles&unclean.leader.election.enable=false/);
  await toggle(page, "Unclean election", "on").check();
  await toggle(page, "min.insync.replicas", "3").check();
  await expect(page.getByText(/^m2 is refused, not saved.*Can you keep m2/)).toBeVisible();
  await toggle(page, "min.insync.replicas", "2").check();
  await toggle(page, ELR, "on").check();
  await expect(page.getByText(/^Solved/)).toBeVisible();
  await expect(lessonLink(page)).toBeInViewport();
  await page.getByRole("link", { name: /^Break a running cluster/ }).click();
  await ready(page);
  await expect(page.getByRole("switch", { name: "Keep sending" })).toBeChecked();
});

for (const screen of ["on a laptop", "@phone"]) {
  test(`Play it shows the cluster in the answer's place, and ends with a next step ${screen}`, async ({ page, isMobile }) => {
    await page.setViewportSize(isMobile ? PHONE : LAPTOP);
    await open(page);
    await stepByStep(page).check();
    const [player, before] = [page.getByRole("group", { name: "Playback" }), await box(story(page))];
    await button(page, "Play it").click();
    await expect(page.getByRole("group", { name: "Cluster", exact: true })).toBeInViewport({ ratio: 0.9 });
    await expect(verdict(page)).toBeHidden();
    if (!isMobile) expect(await box(story(page))).toEqual(before);
    await button(player, "Pause").click();
    await player.getByRole("slider").press("Home");
    for (const title of ["Send m1", "Broker 2 shuts down", "Send m2"]) {
      await button(player, "Step forward").click();
      await expect(player).toContainText(title);
    }
    await expect(story(page).locator("[inert]").getByText("m3 rejected")).toBeVisible();
    await expectAccessible(page);
    await player.getByLabel("Speed").selectOption("8");
    await button(player, "Play").click();
    await expect(lessonLink(page)).toBeInViewport({ timeout: 30_000 });
    await expect(player).toContainText("The controller declares broker 1 dead");
    await toggle(page, ELR, "on").check();
    await expect(verdict(page)).toContainText("nothing lost");
  });
}

test("a reload and Back keep the view and the toggles, while its address opens the lab", async ({ page, context }) => {
  const expectSolvedPuzzle = async () => {
    await ready(page);
    await expect(page.getByText(/^Solved/)).toBeVisible();
    await expect(toggle(page, ELR, "on")).toBeChecked();
  };
  await open(page);
  await toggle(page, ELR, "on").check();
  await expect(page).toHaveURL(/replicas=on/);
  await page.reload();
  await expectSolvedPuzzle();
  await expect(frontCharts(page)).toBeVisible();
  await expect(page.getByRole("banner").getByRole("link", { name: "Lab" })).not.toHaveAttribute("aria-current");

  await stepByStep(page).check();
  await expect(page).toHaveURL(/scenario=four-toggles&/);
  await page.reload();
  await expectSolvedPuzzle();
  await expect(stepByStep(page)).toBeChecked();
  await expect(story(page)).toBeVisible();

  await lessonLink(page).click();
  await expect(page).toHaveURL(/lessons/);
  await page.goBack();
  await expectSolvedPuzzle();

  await paste(page, "?scenario=state-e&v=1");
  await expect(page).toHaveURL(/state-e/);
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

for (const [offset, lang] of ["en", "ko", "zh"].entries()) {
  const sample = COMBINATIONS.filter((_, index) => index % 13 === 4 + offset);
  const rest = COMBINATIONS.filter((combination) => !sample.includes(combination));
  for (const [name, combinations] of [["a sample of the toggles", sample], ["the other toggles @full", rest]] as const) {
    test(`no label of the charts overlaps another in ${lang}, with ${name}`, async ({ page }) => {
      test.slow(combinations === rest);
      await open(page, `?lang=${lang}`);
      for (const combination of combinations) {
        await page.locator(".toggle").evaluateAll((toggles, values) => {
          for (const [index, value] of values.entries()) toggles[index].querySelectorAll("input")[value].click();
        }, combination);
        for (const size of [DESKTOP, LAPTOP, PHONE]) {
          await page.setViewportSize(size);
          await expect.poll(() => labelFaults(page), `${combination} at ${size.width} px`).toEqual([]);
        }
      }
    });
  }
}
