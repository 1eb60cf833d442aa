import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, editor, LAB, showTab, title, toggle } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

async function openEditor(page: Page) {
  await open(page, LAB);
  await showTab(page, "Script");
}

test("a click on an error scrolls to its numbered line @phone", async ({ page }) => {
  await openEditor(page);
  const comments = (count: number) => "# a note\n".repeat(count);
  await editor(page).fill(`${comments(161)}at 0ms${" ".repeat(300)}kil 1\n${comments(200)}`);
  await button(page, /^Line 162, column 307/).click();
  await expect(editor(page)).toBeFocused();
  await expect(editor(page)).toBeInViewport({ ratio: 0.9 });

  // The character in the middle of the text area is on the line of the error, and near its column.
  const { top, left, height, width } = await editor(page).evaluate((it) => ({ top: it.scrollTop, left: it.scrollLeft, height: it.clientHeight, width: it.clientWidth }));
  expect(Math.round((top + height / 2) / 20)).toBe(162);
  expect(left + width).toBeGreaterThan(310 * 7.8);
  const numbers = page.locator(".script-numbers");
  await expect(numbers).toHaveAttribute("data-numbers", /^1\n2\n[\d\n]*\n363$/);
  await expect.poll(() => numbers.evaluate((it) => getComputedStyle(it, "::before").translate)).toBe(`0px -${Math.round(top)}px`);
  await expectAccessible(page);

  await page.keyboard.type("kill");
  await expect(editor(page)).toHaveValue(/ kill 1\n/);
});

test("an error appears on screen as it is typed, and the text keeps its room", async ({ page }) => {
  for (const size of [{ width: 1440, height: 900 }, { width: 1366, height: 650 }]) {
    await page.setViewportSize(size);
    await openEditor(page);
    const before = await box(editor(page));
    await editor(page).fill("at 0ms prodcue\n");
    await expect(button(page, /^Line 1, column 8/)).toBeInViewport({ ratio: 1 });
    expect(await box(editor(page))).toMatchObject({ width: before.width, height: before.height });
  }
});

test("the text and its first error fit above a keyboard @mobile", async ({ page }) => {
  const KEYBOARD_HEIGHT = 300;
  for (const height of [664, 844]) {
    await page.setViewportSize({ width: 390, height });
    await openEditor(page);
    await editor(page).fill("at 0ms prodcue\n");
    const error = await box(button(page, /^Line 1, column 8/));
    const text = await box(editor(page));
    expect(error.y + error.height - text.y).toBeLessThan(height - KEYBOARD_HEIGHT);
  }
});

test("a pause in typing ends an undo step", async ({ page, clock }) => {
  await openEditor(page);
  await editor(page).fill("produce\n");
  await page.keyboard.type("kill 1");
  await clock.advance(1000);
  await page.keyboard.type("\nstop 2");
  await button(page, "Undo").click();
  await expect(editor(page)).toHaveValue("produce\nkill 1");
  await button(page, "Undo").click();
  await expect(editor(page)).toHaveValue(/^title The leader crashes/);
});

test("a JSON scenario that is pasted into the editor opens", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openEditor(page);
  await page.evaluate((json) => navigator.clipboard.writeText(json), JSON.stringify({ title: "From JSON", steps: [{ do: "produce" }, { do: "kill", broker: 1 }] }, null, 2));
  await editor(page).press("ControlOrMeta+v");
  await expect(title(page)).toContainText("From JSON");
  await expect(editor(page)).toHaveValue(/kill 1/);
  await expect(editor(page)).toHaveAttribute("aria-invalid", "false");
});

test("the editor inserts pasted settings, which elsewhere open My cluster", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openEditor(page);
  await editor(page).fill("produce\n");
  await page.evaluate(() => navigator.clipboard.writeText("acks=all\nlinger.ms=5\n"));
  await editor(page).press("ControlOrMeta+v");
  await expect(editor(page)).toHaveValue("produce\nacks=all\nlinger.ms=5\n");
});

test("Ctrl+Z in the editor is the lab's Undo", async ({ page }) => {
  await openEditor(page);
  const original = await editor(page).inputValue();
  await toggle(page, "ELR", "on").check();
  await expect(editor(page)).not.toHaveValue(original);
  const flipped = await editor(page).inputValue();

  await editor(page).focus();
  await page.keyboard.press("Control+Home");
  await page.keyboard.insertText("# a");
  await page.keyboard.insertText(" note\n");
  await page.keyboard.press("Control+z");
  await expect(editor(page)).toHaveValue(flipped);
  await page.keyboard.press("Control+z");
  await expect(editor(page)).toHaveValue(original);
  await expect(toggle(page, "ELR", "off")).toBeChecked();

  // Typing goes on where the restored edit ends.
  await page.keyboard.press("Control+Shift+z");
  await page.keyboard.press("Control+Shift+z");
  await page.keyboard.insertText("# more\n");
  await expect(editor(page)).toHaveValue(`# a note\n# more\n${flipped}`);
});
