// Share and the gallery, as a blogger uses them.
import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, post, test, verdict, widget } from "../helpers/blog";
import { figureIds, showFigure } from "../helpers/gallery";
import { fits as fitsWindow, open, ready } from "../helpers/page";
import { button, openBuilder, snippetOf } from "../helpers/share";
import { shiftOfLateLoad } from "../helpers/shift";

const STATE_E = "?scenario=state-e&unclean=true&lang=en&v=1";
const LESSON = "lessons/en/the-fetch-is-the-ack/?step=3";

const more = (dialog: Locator) => dialog.getByText("More", { exact: true }).click();

const openShare = (page: Page, path = STATE_E) => openBuilder(page, path);

async function save(page: Page, trigger: Locator): Promise<{ name: string; bytes: Buffer }> {
  const [download] = await Promise.all([page.waitForEvent("download"), trigger.click()]);
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) };
}

/** The width in the header of a PNG file, which has two pixels for each of the picture. */
const pngWidth = (bytes: Buffer) => bytes.readUInt32BE(16) / 2;

test("a copied figure shows on another origin what the preview showed", async ({ page, site, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.setViewportSize({ width: 1366, height: 650 });
  const dialog = await openShare(page);
  const words = `"State E" & <more>`;
  await dialog.getByLabel("Title", { exact: true }).fill(words);
  // The list form retries while the preview still lacks its style sheet, and so has a heading for each language.
  await expect(dialog.locator("iframe").first().contentFrame().getByRole("heading")).toHaveText([words]);
  await snippetOf(dialog);
  await expect(button(dialog, "Copy embed")).toBeInViewport({ ratio: 1 });
  await expectAccessible(page);
  await button(dialog, "Copy embed").click();
  await expect(button(dialog, "Copied")).toBeVisible();
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  await page.keyboard.press("Escape");
  await expect(button(page, "Share")).toBeFocused();

  await page.goto(site.put("/", post(snippet)));
  await fits(page);
  const inside = widget(page);
  await expect(inside.getByRole("heading")).toHaveText(words);
  await expect(verdict(inside)).toContainText("records lost");
  await expect(inside.getByRole("radiogroup", { name: "Unclean election" })).toBeVisible();
  await expect(inside.getByText(/^\d+ scenes?:/)).toHaveCount(0);
});

for (const [kind, platform, path, tags] of [
  ["Story", "HTML", STATE_E, "@phone"],
  ["Cluster at a moment", "HTML", STATE_E, "@mobile"],
  ["Charts", "HTML", "?scenario=stalled-follower&lang=en&v=1", "@mobile"],
  ["Messages", "HTML", "?script=10_produce&lang=en&v=1", "@mobile"],
  ["Table of settings", "HTML", STATE_E, "@mobile"],
  ["Table of settings", "Tistory", STATE_E, "@mobile"],
  ["This step", "HTML", LESSON, "@mobile"],
  ["Its question", "HTML", LESSON, "@phone @full"],
  ["Whole lesson", "HTML", LESSON, "@phone @full"],
] as const) {
  test(`"${kind}" for ${platform} does not move the post when its script is late ${tags}`, async ({ page, site }) => {
    const dialog = await openShare(page, path);
    await dialog.getByRole("radio", { name: kind }).check();
    await dialog.getByLabel("Platform").selectOption(platform);
    const snippet = await snippetOf(dialog);
    await fitsWindow(page);
    expect(snippet).toMatch(/height="?\d+,\d+/);
    expect(await shiftOfLateLoad(page, site, snippet)).toBeLessThan(0.005);
    const content = page.frameLocator("iframe").locator("html");
    expect(await content.evaluate((root) => root.scrollHeight - root.clientHeight)).toBeLessThan(2);
  });
}

test("Markdown gets a picture for phones, and the preview is that file", async ({ page }) => {
  const dialog = await openShare(page);
  await dialog.getByLabel("Platform").selectOption("Markdown (GitHub, velog, CSDN)");
  await expect(dialog.getByRole("img", { name: /lost/ })).toHaveJSProperty("naturalWidth", 780);
  const { name, bytes } = await save(page, button(dialog, "Save picture"));
  expect(pngWidth(bytes)).toBe(390);
  await expect(dialog.getByRole("status")).toContainText(`${Math.ceil(bytes.length / 1000)} KB`);
  expect(await snippetOf(dialog)).toMatch(new RegExp(`^\\[!\\[.*\\]\\(${name}\\)\\]\\(http`));
  await dialog.getByRole("radio", { name: "Blog column" }).check();
  await expect(dialog.getByRole("alert")).toContainText("changed since you saved");
  expect(pngWidth((await save(page, button(dialog, "Save picture"))).bytes)).toBe(700);
  await expect(dialog.getByRole("alert")).toHaveCount(0);
});

test("each platform saves the picture that its snippet names, and a long URL is rejected", async ({ page }) => {
  const dialog = await openShare(page);
  const snippet = dialog.getByRole("textbox", { name: "Snippet" });
  await more(dialog);
  await dialog.getByLabel("Show my own picture").check();
  await dialog.getByLabel("as SVG").check();
  await dialog.getByLabel("Language").selectOption("한국어");
  for (const [platform, extension, signature] of [["Hugo", "svg", "<svg"], ["WordPress", "png", "PNG"]] as const) {
    await dialog.getByLabel("Platform").selectOption(platform);
    await expect(snippet).toHaveValue(new RegExp(`${extension}" alt="[^"]*유실`));
    const { name, bytes } = await save(page, button(dialog, "Save picture"));
    expect(await snippet.inputValue()).toContain(`${name}" alt=`);
    await dialog.getByRole("radio", { name: "Phone" }).check();
    expect(await snippet.inputValue(), "the widget's preview does not rename the picture").toContain(name);
    expect(bytes.toString("latin1", 0, 100)).toContain(signature);
  }
  await dialog.getByLabel("Picture URL").fill("/uploads/e.png");
  await expect(snippet).toHaveValue(/<img src="\/uploads\/e.png"/);
  await dialog.getByLabel("Caption").fill("Changed");
  await expect(dialog.getByRole("alert")).toContainText("earlier version");
  await dialog.getByLabel("Caption").fill("x".repeat(8000));
  await expect(dialog.getByRole("alert")).toContainText(["earlier version", /8000.*Only its picture/]);
  await expect(snippet).toBeHidden();
});

test("a ready figure is five clicks from the front page, and its results open their stories @phone", async ({ page, site, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page);
  await page.getByRole("link", { name: /^Break a running cluster/ }).click();
  await button(page, "Share").click();
  await page.getByRole("link", { name: "Ready figures" }).click();
  await expect(page).toHaveURL(/gallery/);
  await ready(page);
  await page.getByRole("link", { name: "min.insync.replicas 2 or 1, with three replicas and acks=all", exact: true }).click();
  const figure = page.getByRole("region", { name: "min.insync.replicas 2 or 1" });
  await button(figure, "Copy embed").click();
  await expect(button(figure, "Copied")).toBeVisible();
  const snippet = await page.evaluate(() => navigator.clipboard.readText());
  expect(pngWidth((await save(page, button(figure, "Save for phones"))).bytes)).toBe(390);
  await fitsWindow(page);
  await button(figure, "Change this figure").click();
  await expect(page.getByRole("radio", { name: "Table of settings" })).toBeChecked();

  expect(await shiftOfLateLoad(page, site, snippet)).toBeLessThan(0.05);
  const inside = widget(page);
  await expect(inside.getByRole("columnheader").last()).toHaveText("Two brokers down ISR {1, 2, 3} → {1}");
  const cells = (name: string) => inside.getByRole("row", { name }).getByRole("cell");
  await expect(cells("min.insync.replicas=2")).toContainText(["3 of 3", /rejected NOT_.ENOUGH_.REPLICAS/]);
  await expect(cells("min.insync.replicas=1")).toContainText(["3 of 3", /acknowledged.*1 of 3/]);
  const story = inside.getByRole("table", { name: "Story" });
  await cells("min.insync.replicas=2").getByRole("button", { name: "acknowledged" }).click();
  await expect(story).toContainText("m1 acked");
  await inside.getByRole("button", { name: "rejected" }).press("Enter");
  await expect(story).toContainText("1 in sync, 2 required");
  await expect(inside.getByRole("button", { expanded: true })).toHaveText(["Writes: rejected"]);
  await expect(widget(page).getByRole("link", { name: "Open in the lab" })).toHaveAttribute("href", /script=.*stop/);
  await fits(page);
  await expectAccessible(page);
});

test("Share shows the kind that it marks, says when scenes are folded, and keeps the draft for the gallery", async ({ page }) => {
  const dialog = await openShare(page, "?scenario=four-toggles&b.elr=on&view=steps&lang=en&v=1");
  const story = dialog.getByRole("radio", { name: "Story" });
  await expect(story).toBeChecked();
  expect(await snippetOf(dialog)).toContain("view=story");
  await expect(dialog.getByText(/of the figure is hidden/)).toBeVisible();
  await more(dialog);
  await dialog.getByLabel("Height in px").fill("3000");
  await expect(dialog.getByText(/of the figure is hidden/)).toHaveCount(0);
  await dialog.getByRole("combobox").filter({ hasText: "Steps" }).selectOption("Steps");
  await expect(story).not.toBeChecked();
  await story.check();
  expect(await snippetOf(dialog)).toContain("view=story");
  await expect(dialog.getByRole("link", { name: "Ready figures" })).toHaveAttribute("target", "_blank");
});

test("another language translates a ready figure", async ({ page }) => {
  await page.route("**/embed.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await open(page, "gallery/en/#min-isr");
  await button(page.getByRole("region", { name: "min.insync.replicas 2 or 1" }), "Change this figure").click();
  const dialog = page.getByRole("dialog");
  await more(dialog);
  await dialog.getByLabel("Language").selectOption("한국어");
  await expect(dialog.getByLabel("Title", { exact: true })).toHaveValue(/복제본/);
  await expect(dialog.getByLabel("Label of row 1")).toHaveValue("일관성 우선");
  expect(await snippetOf(dialog)).toContain('columns="모두 정상');
});

test("a gallery table is right for five replicas, and keeps the new row", async ({ page }) => {
  await page.route("**/embed.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await open(page, "gallery/en/#min-isr");
  const change = button(page.getByRole("region", { name: "min.insync.replicas 2 or 1" }), "Change this figure");
  const dialog = page.getByRole("dialog");
  await change.click();
  await dialog.getByLabel("A Share link, or acks=1").fill("replication.factor=5 min.insync.replicas=3");
  await button(dialog, "Add").click();
  await expect(dialog.getByLabel("Label of row 3")).toBeVisible();
  await button(dialog, "Close").click();
  await change.click();
  const cells = dialog.locator("iframe").first().contentFrame().getByRole("row", { name: "replication factor 5" }).getByRole("cell");
  await expect(cells).toContainText([/acknowledged.*5 of 5/, /acknowledged.*3 of 5/]);
});

test("the gallery's states A to E end as their caption says", async ({ page }) => {
  await page.goto("gallery/en/#five-states");
  const figure = page.getByRole("region", { name: "States A–E" });
  await expect(figure.frameLocator("iframe").getByRole("row", { name: /^[A-E]\d?\./ })).toContainText([
    /\{L, F1, F2\}.*acknowledged/,
    /→ \{L, F1\}.*acknowledged/,
    /→ \{L\}.*rejected/,
    /→ \{F1\}.*nothing lost.*rejected/,
    /nothing lost.*no replica can be elected/,
    /→ \{F1, F2\}.*m1 lost/,
  ]);
});

test("a row of a table opens and closes its story", async ({ page }) => {
  await open(page, "embed.html?scenario=state-c&rows=min.insync.replicas=1|min.insync.replicas=2&v=1");
  const story = page.getByRole("table", { name: "Story" });
  await page.getByRole("cell", { name: /^rejected/ }).click();
  await expect(story).toContainText("1 in sync, 2 required");
  await page.getByRole("button", { name: "min.insync.replicas=2" }).press("Enter");
  await expect(story).toHaveCount(0);
});

test("More leaves parts out of a figure, and makes a grid of a table @phone", async ({ page }) => {
  const dialog = await openShare(page);
  const preview = dialog.locator("iframe").first().contentFrame();
  await dialog.getByRole("radio", { name: "Cluster at a moment" }).check();
  await expect(preview.getByText("Controller", { exact: true })).toBeVisible();
  await more(dialog);
  await dialog.getByRole("group", { name: "Parts to show" }).getByLabel("Controller").uncheck();
  await expect(dialog.getByRole("textbox", { name: "Snippet" })).toHaveValue(/hide="controller"/);
  await snippetOf(dialog);
  await expect(preview.getByText("Producer", { exact: true })).toBeVisible();
  await expect(preview.getByText("Controller", { exact: true })).toHaveCount(0);

  await dialog.getByLabel("As a tree").check();
  await expect(preview.getByRole("group", { name: "Topic settings" })).toContainText("min ISR 2");

  await dialog.getByRole("radio", { name: "Table of settings" }).check();
  await dialog.getByLabel("Columns for a grid").fill("acks=1 | acks=al");
  await expect(dialog.getByRole("alert")).toContainText("columns[2] acks: found `al`");
  await expect(dialog.getByRole("alert")).toBeInViewport();
  for (const name of ["Copy embed", "Save picture"]) await expect(button(dialog, name)).toBeDisabled();
  await dialog.getByLabel("Columns for a grid").fill("acks=1 | acks=all");
  await expect(preview.getByRole("columnheader")).toHaveText(["Run", /^acks=1/, /^acks=all/]);
  expect(await snippetOf(dialog)).not.toContain("hide=");
});

test("the gallery says that its buttons ignore a figure's toggles", async ({ page }) => {
  await open(page, "gallery/en/");
  for (const [id, count] of [["acks-all-loses", 1], ["truncating-to-the-hw", 0], ["five-states", 0]] as const) {
    await expect((await showFigure(page, id)).getByText("use the original settings")).toHaveCount(count);
  }
});

test("the truncation figure names each log in each scene on a phone @mobile", async ({ page }) => {
  await page.goto("gallery/en/#truncating-to-the-hw");
  const figure = page.getByRole("region", { name: /Truncating to the HW/ });
  const loss = figure.frameLocator("iframe").getByRole("row", { name: /elected leader without m2/ });
  await expect(loss.locator('[data-name="Broker 3"]')).toBeVisible();
  await expect(loss.getByText("down", { exact: true })).toHaveCount(2);
});

test("the gallery's three logs end at 6, 4 and 5", async ({ request }) => {
  const picture = await (await request.get("gallery/en/logs-6-4-5.svg")).text();
  expect(picture.match(/(?<=>LEO )\d(?=<)/g)).toEqual(["6", "4", "5"]);
});

for (const language of ["en", "ko", "zh"]) {
  test(`every figure of gallery/${language}/ is valid and has about its reserved height @phone @full`, async ({ page }) => {
    test.slow();
    await open(page, `gallery/${language}/`);
    const ids = await figureIds(page);
    expect(ids.length).toBeGreaterThanOrEqual(8);
    for (const [nth, id] of ids.entries()) {
      const figure = (await showFigure(page, id)).locator("highwater-lab");
      const reserved = await figure.evaluate((element) => Number(Reflect.get(element, "reserved")));
      await fits(page, nth);
      await expect(widget(page, nth).getByRole("alert")).toHaveCount(0);
      // A story of eight scenes would fill two phone screens, so it folds those that are not causes.
      if (id !== "acks-all-loses") await expect(widget(page, nth).locator(".st-more")).toHaveCount(0);
      expect(await figure.evaluate((element) => element.clientHeight)).toBeLessThan(reserved + 30);
      await expectAccessible(page);
    }
  });
}

test("a height that the previous preview reports late stays out of the snippet", async ({ page }) => {
  const HEIGHTS = /height="\d+,\d+"/;
  const dialog = await openBuilder(page, STATE_E);
  const measured = (await snippetOf(dialog)).match(HEIGHTS)?.[0];
  expect(measured).toBeDefined();
  for (const frame of page.mainFrame().childFrames()) {
    await frame.evaluate(() => setInterval(() => parent.postMessage("highwater:1?height=111", "*"), 20));
  }

  const held = Promise.withResolvers<void>();
  await page.route(/embed\.html/, (route) => held.promise.then(() => route.continue()));
  const request = page.waitForRequest(/embed\.html/);
  await dialog.getByLabel("Title", { exact: true }).fill("A stale replica wins");
  await request;
  await page.waitForTimeout(200);
  await expect(button(dialog, "Copy embed")).toBeDisabled();

  held.resolve();
  expect((await snippetOf(dialog)).match(HEIGHTS)?.[0]).toBe(measured);
});
