// The front page and its puzzle.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, paste, story, toggle, verdict } from "../helpers/lab";
import { expect, fits, open, ready, test } from "../helpers/page";

const ELR = "Eligible leader replicas (ELR)";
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

test("the first screen has at most 300 words", async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await open(page);
  const words = await wordsInView(page);
  expect(words).toBeGreaterThan(100);
  expect(words).toBeLessThanOrEqual(300);
});

test("the first screen has the puzzle and the answer, but no hint @phone", async ({ page, isMobile }) => {
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 650 });
  await open(page, "?utm_source=chat&theme=dark");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Can Kafka lose a record with acks=all?");
  await expect(page.getByText("Change one setting to save m2.")).toBeInViewport({ ratio: 0.99 });
  await expect(verdict(page).getByText("m2 lost after its ack")).toBeInViewport({ ratio: 0.99 });
  await expect(verdict(page)).not.toContainText(/unclean|ELR|copies/i);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await fits(page);
  await expectAccessible(page);
});

test("the puzzle names the price of a change, and ends with the one that has none", async ({ page }) => {
  await open(page);
  const row = await story(page).getByRole("row").filter({ hasText: "declares broker 1 dead" }).elementHandle();
  await toggle(page, "Unclean election", "off").check();
  await expect(page.getByText("The cost: writes and reads stay stopped. Can you keep m2 at no cost?")).toBeVisible();
  expect(await row?.evaluate((element) => element.isConnected && element.textContent)).toContain("No replica can be elected");
  await expect(page).toHaveURL(/scenario=four-toggles&unclean.leader.election.enable=false/);
  await toggle(page, "Unclean election", "on").check();
  await toggle(page, "min.insync.replicas", "3").check();
  await expect(page.getByText(/^m2 is refused, not saved.*Can you keep m2/)).toBeVisible();
  await toggle(page, "min.insync.replicas", "2").check();
  await toggle(page, ELR, "on").check();
  await expect(page.getByText(/^Solved!/)).toBeVisible();
  await expect(lessonLink(page)).toBeInViewport();
  await page.getByRole("link", { name: /^Break it yourself/ }).click();
  await ready(page);
  await expect(verdict(page)).toContainText("nothing sent");
});

for (const screen of ["on a laptop", "@phone"]) {
  test(`Play it shows the cluster in the answer's place, and ends with a next step ${screen}`, async ({ page, isMobile }) => {
    await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 650 });
    await open(page);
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

test("a reload and Back keep the puzzle and its toggles, while its address opens the lab", async ({ page, context }) => {
  const expectSolvedPuzzle = async () => {
    await ready(page);
    await expect(page.getByText(/^Solved!/)).toBeVisible();
    await expect(toggle(page, ELR, "on")).toBeChecked();
  };
  await open(page);
  await toggle(page, ELR, "on").check();
  await expect(page).toHaveURL(/replicas=on/);
  await page.reload();
  await expectSolvedPuzzle();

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
