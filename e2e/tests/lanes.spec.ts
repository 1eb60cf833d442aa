// The lanes under a lesson's cluster.
import type { FrameLocator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { post, test } from "../helpers/blog";
import { expect, open, ready } from "../helpers/page";

const FIRST = "lessons/en/first-ten-minutes/";

const lanes = (scope: Page | FrameLocator) => scope.getByRole("slider", { name: /^Charts/ });
const stillLanes = (page: Page) => page.getByRole("img", { name: /^Charts/ });
const producer = (scope: Page | FrameLocator) => scope.getByRole("group", { name: "Producer", exact: true });

async function openPlayedComparison(page: Page): Promise<void> {
  await open(page, `${FIRST}?step=7`);
  await page.getByRole("button", { name: "Send m2" }).click();
  await page.getByRole("button", { name: "Skip" }).click();
}

test("the lanes keep a duration secret, grow as the step plays, and then give it", async ({ page, clock }) => {
  await open(page, "lessons/en/dead-machine/?step=3");
  await clock.pause();
  await expect(stillLanes(page)).toContainText("Producer acks");
  await expect(stillLanes(page)).not.toContainText(/\d\sm?s/);
  await expect(lanes(page)).toHaveCount(0);
  await expect(page.locator(".tl-handle")).toHaveCount(0);

  await page.getByRole("button", { name: "Show me" }).click();
  const bar = stillLanes(page).locator(".chart-warning:is(.chart-bar, .chart-outlined)");
  const lengths = new Set<number>();
  while (lengths.size < 3) {
    await clock.advance(100);
    await expect(stillLanes(page)).not.toHaveAccessibleName(/m2: 30\ss/);
    if (await bar.count()) lengths.add((await bar.boundingBox())?.width ?? 0);
  }
  expect([...lengths]).toEqual([...lengths].sort((a, b) => a - b));
  await page.getByRole("button", { name: "Skip to the result" }).click();
  await expect(lanes(page)).toHaveAccessibleName(/m2: 30\ss/);
});

test("dragging and the arrow keys move the cluster, and the bars stay", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${FIRST}?step=8`);
  await page.getByRole("button", { name: "Resume follower 3" }).click();
  await page.getByRole("button", { name: "Skip" }).click();
  await expect(producer(page)).not.toContainText("waiting");
  const box = await lanes(page).evaluate((plot) => plot.getBoundingClientRect().toJSON());
  await page.mouse.move(box.x + box.width - 12, box.y + 30);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2, box.y + 30, { steps: 3 });
  await expect(producer(page)).toContainText("m2 waiting");
  await page.mouse.up();
  await expect(lanes(page)).toContainText(/m2: 5\ss/);

  for (const [key, time] of [
    ["ArrowLeft", "2000"],
    ["ArrowLeft", "16"],
    ["End", "7016"],
  ]) {
    await lanes(page).press(key);
    await expect(lanes(page)).toHaveAttribute("aria-valuenow", time);
  }
  await expect(producer(page)).not.toContainText("waiting");
  await expectAccessible(page);
});

test("the handle has the time since the lanes' start, and a fast drag past the edge reaches the end", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPlayedComparison(page);
  const [plot, handle] = [lanes(page).first(), lanes(page).first().locator(".tl-handle")];
  await plot.press("Home");
  await expect(handle).toHaveText(/^0\sms$/);
  await handle.hover();
  await page.mouse.down();
  await page.mouse.move((page.viewportSize()?.width ?? 0) - 1, 1);
  await page.mouse.up();
  await expect(plot).toHaveAttribute("aria-valuenow", String(await plot.getAttribute("aria-valuemax")));
  await expect(handle).toHaveText(/^13\ss$/);
});

test("a comparison has A's lanes beside B's on one scale", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openPlayedComparison(page);
  const [a, b] = [lanes(page).first(), lanes(page).last()];
  await expect(a).toHaveAccessibleName(/^Charts: A.*m2: 13\ss/);
  await expect(b).toHaveAccessibleName(/^Charts: B.*m2: 8\sms/);
  await expect(b).toHaveAttribute("aria-valuemax", String(await a.getAttribute("aria-valuemax")));
  expect((await a.boundingBox())?.y).toBe((await b.boundingBox())?.y);
  await expect(b).toBeInViewport({ ratio: 1 });
});

test("an embedded step has its lanes", async ({ page, site }) => {
  const src = site.at(`${FIRST}?embed&only=step-12`);
  await page.goto(site.put("/post", post(`<iframe src="${src}" width="700" height="900"></iframe>`)));
  const frame = page.frameLocator("iframe");
  await ready(frame);
  await expect(lanes(frame)).toHaveAccessibleName(/Producer acks.*Follower HW lag.*Consumer visibility/);
  await lanes(frame).press("Home");
  await expect(producer(frame)).toContainText("m3 waiting");
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("the lanes are a still picture, which waits for the answer", async ({ page }) => {
    await page.goto(`./${FIRST}`);
    const step = page.getByRole("region").nth(5);
    const picture = step.getByRole("img", { name: /^Charts/ });
    await expect(picture).not.toContainText(/13\ss/);
    await step.getByText("Check answer").click();
    await expect(picture).toContainText(/m2: 13\ss/);
  });
});
