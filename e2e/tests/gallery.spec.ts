// The gallery's grid, and the way to a figure and back.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { figureIds } from "../helpers/gallery";
import { expect, fits, open, ready, test } from "../helpers/page";
import { button } from "../helpers/share";

const GALLERY = "gallery/en/";
const HEADING = "A lost ack, a retry and a duplicate";

const grid = (page: Page) => page.getByRole("navigation", { name: "Contents" });
const tile = (page: Page) => grid(page).getByRole("link", { name: HEADING });
const figure = (page: Page) => page.getByRole("region", { name: HEADING });

test("the gallery opens with a tile for each figure, by subject, and loads no widget @phone", async ({ page }) => {
  const requested: string[] = [];
  page.on("request", (request) => requested.push(request.url()));
  await open(page, GALLERY);
  await expect(grid(page).getByRole("list")).toHaveCount(6);
  await expect(grid(page).getByRole("list", { name: "Truncation and leader epochs" })).toContainText(/KIP-101.*KIP-279/);
  await expect(grid(page).getByRole("list", { name: "Walkthroughs" }).getByRole("link").first()).toContainText("From the lesson");
  await expect(page.getByRole("region").or(page.getByLabel("Platform", { exact: true }).filter({ visible: true }))).toHaveCount(0);

  const linked = await grid(page).getByRole("link").evaluateAll((links) => links.map((link) => link.getAttribute("href")?.slice(1)));
  expect(linked).toEqual(await figureIds(page));
  await fits(page);
  await expectAccessible(page);
  expect(requested.filter((url) => /embed\.html|\/lessons\/|-narrow\.svg/.test(url))).toEqual([]);
});

test("every tile has a readable thumbnail, at most four to a row @phone", async ({ page }) => {
  await open(page, GALLERY);
  const tops: number[] = [];
  for (const link of await grid(page).getByRole("link").all()) {
    await link.scrollIntoViewIfNeeded();
    const picture = link.locator("img");
    await expect(picture).not.toHaveJSProperty("naturalWidth", 0);
    expect(await picture.evaluate((img: HTMLImageElement) => img.width / img.naturalWidth)).toBeGreaterThan(0.75);
    tops.push(await link.evaluate((tile: HTMLElement) => tile.offsetTop));
  }
  expect(tops.length).toBeGreaterThan(4);
  expect(tops.filter((top, index) => top === tops[index + 4])).toEqual([]);
});

test("a tile shows its figure alone, with the form below Copy embed @phone", async ({ page }) => {
  await open(page, GALLERY);
  await tile(page).click();
  await expect(page.getByRole("region")).toHaveCount(1);
  await expect(grid(page)).toBeHidden();
  await expect(page.getByRole("link", { name: "All figures" })).toBeInViewport();
  await ready(figure(page).frameLocator("iframe"));

  await page.getByLabel("Public address").fill("lab.example");
  await expect(button(page, "Copy embed")).toBeDisabled();
  await page.getByRole("alert").scrollIntoViewIfNeeded();
  await expect(button(page, "Copy embed"), "beside the reason why it is disabled").toBeInViewport();
  await fits(page);
  await expectAccessible(page);
});

test("a walkthrough warns that its snippet loads from this computer, even with the widget files @phone", async ({ page }) => {
  await open(page, GALLERY);
  await tile(page).click();
  const warning = page.getByRole("note").filter({ hasText: "only on this computer" });
  await expect(warning).toHaveCount(1);
  await page.getByRole("checkbox", { name: "Serve the widget from my own site" }).check();
  await expect(warning).toHaveCount(0);

  await page.getByRole("link", { name: "All figures" }).click();
  await grid(page).getByRole("link").last().click();
  await button(page, "Copy embed").scrollIntoViewIfNeeded();
  await expect(warning).toBeInViewport();

  await page.getByLabel("Public address").fill("https://lab.example/");
  await expect(warning).toHaveCount(0);
});

for (const way of ["All figures", "Back"]) {
  test(`${way} returns to the figure's tile, and unloads its widget @phone`, async ({ page }) => {
    await open(page, GALLERY);
    await tile(page).press("Enter");
    await expect(figure(page)).toBeFocused();
    await ready(figure(page).frameLocator("iframe"));
    await page.keyboard.press("Tab");
    await expect(page.getByRole("link", { name: "All figures" })).toBeFocused();

    await (way === "Back" ? page.goBack() : page.keyboard.press("Enter"));
    await expect(tile(page)).toBeFocused();
    await expect(tile(page)).toBeInViewport();
    await expect(page.locator("iframe")).toHaveCount(0);

    await tile(page).click();
    await ready(figure(page).frameLocator("iframe"));
  });
}

test("Back from a figure's open dialog leaves the grid usable", async ({ page }) => {
  await open(page, GALLERY);
  await tile(page).click();
  await button(page, "Change this figure").click();
  await expect(page.getByRole("dialog")).toBeVisible();
  await page.evaluate(() => history.back());
  await tile(page).click();
  await expect(figure(page)).toBeVisible();
  await expect(page.getByRole("dialog")).toHaveCount(0);
});

test("the skip link and another language keep the open figure", async ({ page }) => {
  await open(page, `${GALLERY}#lost-ack`);
  await page.getByRole("link", { name: /^Skip/ }).press("Enter");
  await expect(figure(page)).toBeFocused();

  await page.getByRole("button", { name: "language and theme" }).click();
  await page.getByRole("link", { name: "한국어" }).click();
  // Every figure shows until the new page has its style sheet.
  await expect(page.getByRole("region")).toHaveCount(1);
  await expect(page.getByRole("region")).toHaveAccessibleName("ack 유실, 재시도, 그리고 중복");
});

test("a figure that was hidden reserves the height for its column", async ({ page }) => {
  await page.route("**/widget-*.wasm", () => {});
  await open(page, GALLERY);
  await grid(page).getByRole("link", { name: "Break a running cluster" }).click();
  await expect(page.locator("#break-it highwater-lab")).toHaveJSProperty("offsetHeight", 580);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("a tile leads to its picture, and back", async ({ page, watched }) => {
    // The site's own policy refuses the style sheet in a snippet's `<noscript>`, which only frees its reserved height.
    watched.expected.push(/stylesheet 'data:text\/css,highwater-lab/);
    await page.goto(GALLERY);
    await tile(page).click();
    await expect(figure(page).getByRole("img")).toBeInViewport();
    await page.getByRole("link", { name: "All figures" }).click();
    await expect(tile(page)).toBeInViewport();
    await expect(figure(page)).toBeHidden();
  });
});
