// Locators and actions for the lab page.
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";

export const verdict = (page: Page) => page.getByRole("status", { name: "Verdict" });
export const presentCause = (scope: Page | FrameLocator) => scope.getByRole("status", { name: "Present cause" });
export const hint = (page: Page) => page.getByRole("status", { name: "Hint" });
/** The stage has one for each run. */
export const clusters = (page: Page) => page.getByRole("group", { name: "Cluster", exact: true });
export const stageSentence = (page: Page) => page.locator(".lab-sentence");
export const playhead = (page: Page) => page.getByRole("slider").and(page.locator("input"));
/** The time on the player's clock. */
export const seconds = async (scope: FrameLocator | Locator) => Number.parseFloat(await scope.locator(".player-clock").innerText());
export const editor = (page: Page) => page.getByRole("textbox", { name: "Script text" });
export const title = (page: Page) => page.getByRole("heading", { level: 1 });
export const timelines = (page: Page) => page.getByRole("group", { name: "Timelines", exact: true });
export const story = (scope: Page | FrameLocator) => scope.getByRole("table", { name: "Story" });
export const button = (scope: Page | Locator, name: string | RegExp) => scope.getByRole("button", { name, exact: true });
export const showTab = (page: Page, name: string) => page.getByRole("tab", { name }).click();

export const selectedTab = (page: Page) => page.getByRole("tab", { selected: true });
/** Scrolls the page to the panel below the stage, which leaves the panel's own scrolling alone. */
export const scrollToPanel = (page: Page) => page.getByRole("tabpanel").evaluate((panel) => panel.scrollIntoView({ block: "end" }));

export async function startNew(page: Page) {
  await title(page).getByRole("button").click();
  await button(page.getByRole("dialog"), /^New /).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
}

export async function openFullVerdict(page: Page): Promise<Locator> {
  await button(page, "Full verdict").click();
  const dialog = page.getByRole("dialog", { name: "Full verdict" });
  await expect(dialog).toBeVisible();
  return dialog;
}

/** Opens Full verdict for as long as `read` takes. */
export async function withFullVerdict<T>(page: Page, read: (dialog: Locator) => Promise<T>): Promise<T> {
  const dialog = await openFullVerdict(page);
  const result = await read(dialog);
  await button(dialog, "Close").click();
  await expect(button(page, "Full verdict")).toBeFocused();
  return result;
}

export const expectInFullVerdict = (page: Page, words: string | RegExp) => withFullVerdict(page, (dialog) => expect(dialog).toContainText(words));

export async function showDetails(page: Page, name: string) {
  await showTab(page, "Details");
  await page.getByRole("radio", { name, exact: true }).check();
}

export const frontAnswer = (page: Page) => page.getByRole("status", { name: "Answer" });
export const frontSentence = (page: Page) => page.getByRole("status", { name: "Scene" });
export const frontCharts = (page: Page) => page.getByRole("img", { name: /^Charts/ });
export const storyLink = (page: Page) => page.getByRole("link", { name: "The same with three records, step by step" });

/** The lab with the front page's failures and three records. */
export const LAB = "?scenario=four-toggles&v=1";

export const toggle = (page: Page, name: string, value: string) =>
  page.getByRole("radiogroup", { name, exact: true }).getByRole("radio", { name: value });

export async function box(locator: Locator) {
  const found = await locator.boundingBox();
  if (!found) throw new Error(`${locator} is not visible`);
  return found;
}

export const paste = (page: Page, text: string) =>
  page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, text);

export const drop = (page: Page, name: string, content: string) =>
  page.evaluate(
    ({ name, content }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([content], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    { name, content },
  );
