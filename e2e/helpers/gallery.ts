import type { Page } from "@playwright/test";
import { expect, fits, height, widget } from "./blog";
import { ready } from "./page";

/** Share adds 12 px to a measured height, and rounds up to the next ten. A page's width can save a line of text as well. */
const MAX_SPARE_HEIGHT = 50;

/** Expects a gallery item to show whole. A figure fills its frame; a lesson step leaves the spare height of its snippet empty. */
export async function expectItemFits(page: Page, nth: number): Promise<void> {
  if (!(await page.locator("highwater-lab").nth(nth).getAttribute("lesson"))) return fits(page, nth);

  await ready(widget(page, nth));
  const body = widget(page, nth).locator("body");
  await expect(async () => {
    const spare = (await height(page, nth)) - (await body.evaluate((element) => element.getBoundingClientRect().height));
    expect(spare).toBeGreaterThan(-2);
    expect(spare).toBeLessThan(MAX_SPARE_HEIGHT);
  }).toPass({ timeout: 15_000 });
}
