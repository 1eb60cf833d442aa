import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, playhead, timelines } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const FOLDED = "?scenario=four-toggles&view=charts&v=1";
const slider = (page: Page) => timelines(page).getByRole("slider");

test("the keyboard, the pointer and the playhead agree across a fold", async ({ page }) => {
  await open(page, FOLDED);
  const charts = slider(page);
  await expect(charts.getByText(/^10\.1\ss later$/)).toHaveCount(1);
  await charts.scrollIntoViewIfNeeded();
  const line = async () => (await box(charts.locator(".tl-playhead b").first())).x;

  await charts.press("Home");
  const fold = await box(charts.locator(".chart-axis.chart-dashed"));
  for (const ms of [12, 24, 36, 10125]) {
    await charts.press("ArrowRight");
    await expect(charts).toHaveAttribute("aria-valuenow", String(ms));
  }
  expect(Math.abs((await line()) - fold.x - fold.width)).toBeLessThan(3);

  await page.mouse.move(fold.x - 20, fold.y - 30);
  await page.mouse.down();
  await page.mouse.move(fold.x - 10, fold.y - 30);
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", /^3\d ms$/);
  await page.mouse.move(fold.x + fold.width / 2, fold.y - 30);
  await page.mouse.up();
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", /^(4\.9|5\.[012])\d* s$/);
  expect(Math.abs((await line()) - fold.x - fold.width / 2)).toBeLessThan(3);
});

test("the values appear with the pointer or the focus, and move nothing", async ({ page }) => {
  await open(page, FOLDED);
  const values = timelines(page).getByText(/^[\d.]+\sm?s · /);
  await slider(page).scrollIntoViewIfNeeded();
  const before = await box(slider(page));
  await expect(values).toBeHidden();

  await slider(page).hover();
  await expect(values).toBeInViewport();
  expect(await box(slider(page))).toEqual(before);
  await page.mouse.move(0, 0);
  await expect(values).toBeHidden();

  await slider(page).press("Home");
  await expect(values).toHaveText(/^0\sms · m1: ack 4\sms/);
  await expect(values).toBeInViewport();
  await expectAccessible(page);
});
