// The Share dialog.
import type { Download, Locator, Page } from "@playwright/test";
import { expect, open } from "./page";

export const button = (within: Page | Locator, name: string): Locator => within.getByRole("button", { name, exact: true });

/** Opens a page and its Share dialog, which shows the link. */
export async function openShare(page: Page, path: string): Promise<Locator> {
  await open(page, path);
  if (path.startsWith("lessons/")) await page.getByText("More", { exact: true }).click();
  await page.getByRole("button", { name: /^Share/ }).click();
  return page.getByRole("dialog", { name: "Share" });
}

/** Opens a page and the figure builder of its Share dialog. */
export async function openBuilder(page: Page, path: string): Promise<Locator> {
  const dialog = await openShare(page, path);
  await button(dialog, "Make a figure for a post").click();
  return dialog;
}

/** The snippet, once the preview has measured the figure. */
export async function snippetOf(dialog: Locator): Promise<string> {
  await expect(button(dialog, "Copy embed")).toBeEnabled({ timeout: 30_000 });
  return dialog.getByRole("textbox", { name: "Snippet" }).inputValue();
}

export async function download(page: Page, trigger: Locator): Promise<Download> {
  const [file] = await Promise.all([page.waitForEvent("download"), trigger.click()]);
  return file;
}
