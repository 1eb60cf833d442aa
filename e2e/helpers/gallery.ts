// The gallery, which shows one figure at a time.
import type { Locator, Page } from "@playwright/test";
import { expect } from "./page";

/** The ids of all figures and walkthroughs, in the order of the page. */
export const figureIds = (page: Page): Promise<string[]> => page.locator(".gallery-figure").evaluateAll((all) => all.map(({ id }) => id));

/** Follows a link to a figure of the open gallery, and returns its section. */
export async function showFigure(page: Page, id: string): Promise<Locator> {
  await page.evaluate((hash) => location.assign(hash), `#${id}`);
  const figure = page.locator(`[id="${id}"]`);
  await expect(figure).toBeVisible();
  return figure;
}
