import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, post, test, verdict, widget } from "../helpers/blog";
import { open, ready } from "../helpers/page";

async function openDialog(page: Page): Promise<Locator> {
  await open(page, "?scenario=state-e&unclean=true&lang=en&v=1");
  await page.getByRole("button", { name: "Share" }).click();
  await page.getByRole("button", { name: "Embed" }).click();
  await ready(page.frameLocator("iframe"));
  return page.getByRole("dialog", { name: "Embed this view" });
}

test("the copied snippet shows on another origin what the preview showed", async ({ page, site, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 1280, height: 900 });
  const dialog = await openDialog(page);
  const caption = `"State E" & <more>`;
  await expect(dialog.getByRole("textbox", { name: "Snippet" })).toBeInViewport();
  await expect(dialog.getByRole("status")).toContainText("px tall");
  await expect(dialog.locator("iframe")).toBeInViewport({ ratio: 0.99 });
  await expectAccessible(page);
  await dialog.getByRole("checkbox", { name: "Cluster" }).check();
  await dialog.getByLabel("Caption").fill(caption);
  await expect(page.frameLocator("iframe").getByText(caption)).toBeVisible();
  await dialog.getByRole("button", { name: "Copy" }).click();
  await expect(dialog.getByRole("button", { name: "Copied" })).toBeVisible();
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Share" })).toBeFocused();

  await page.goto(site.put("/", post(snippet)));
  await fits(page);
  await expect(verdict(widget(page))).toContainText("lost: m1");
  await expect(widget(page).getByRole("group", { name: "Cluster", exact: true })).toBeVisible();
  await expect(widget(page).getByText(caption)).toBeVisible();
});

test("each platform saves the picture that its snippet names, and a long URL is rejected", async ({ page }) => {
  const dialog = await openDialog(page);
  const snippet = dialog.getByRole("textbox", { name: "Snippet" });
  await dialog.getByLabel("Add a picture").check();
  await dialog.getByLabel("Language").selectOption("한국어");
  for (const [platform, extension, signature] of [["Hugo", "svg", "<svg"], ["WordPress", "png", "PNG"]] as const) {
    await dialog.getByLabel("Platform").selectOption(platform);
    await expect(snippet).toHaveValue(new RegExp(`${extension}" alt="[^"]*유실`));
    const [download] = await Promise.all([page.waitForEvent("download"), dialog.getByRole("button", { name: "Save highwater-" }).click()]);
    expect(await snippet.inputValue()).toContain(`${download.suggestedFilename()}" alt=`);
    expect((await readFile(await download.path(), "latin1")).slice(0, 100)).toContain(signature);
  }
  await dialog.getByLabel("Picture URL").fill("/uploads/e.png");
  await expect(snippet).toHaveValue(/<img src="\/uploads\/e.png"/);
  await dialog.getByLabel("Caption").fill("x".repeat(8000));
  await expect(dialog.getByRole("alert")).toContainText("8000");
  await expect(snippet).toHaveCount(0);
});
