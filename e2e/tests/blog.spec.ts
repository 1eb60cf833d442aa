// A blog that has no copy of Highwater, and a reader whose widget has not loaded.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { expect, fits, height, post, test, toggle, widget } from "../helpers/blog";
import { figureIds, showFigure } from "../helpers/gallery";
import { open, ready } from "../helpers/page";
import { button, openBuilder, openShare, snippetOf } from "../helpers/share";
import { layoutShift } from "../helpers/shift";
import { continueButton, sentence, walkToEnd } from "../helpers/walkthrough";
import { holdWasm } from "../helpers/wasm";

const PUBLIC = "https://lab.example/kafka/";
const DAY_MS = 86_400_000;
const COLUMN = { filler: 0, style: "body { max-width: 700px }" };
const BELOW = "<p>The post goes on below the figure, and must stay where it is.</p>".repeat(30);

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

/** Opens the gallery without starting its widgets. */
async function openGallery(page: Page, language = "en"): Promise<void> {
  await page.route("**/embed.js", (route) => route.fulfill({ contentType: "text/javascript", body: "" }));
  await open(page, `gallery/${language}/`);
  await page.unroute("**/embed.js");
}

async function copyFigure(page: Page, id: string): Promise<string> {
  const copy = (await showFigure(page, id)).getByRole("button").first();
  const label = (await copy.textContent()) ?? "";
  await copy.click();
  await expect(copy).not.toHaveText(label);
  return page.evaluate(() => navigator.clipboard.readText());
}

async function expectPicture(picture: Locator, width: number): Promise<void> {
  await expect(picture).toBeVisible();
  await expect(picture).toHaveJSProperty("naturalWidth", width);
  expect((await picture.boundingBox())?.width, "the picture is not shrunk much").toBeGreaterThan(0.75 * width);
}

/** The blank px below an element's last line. Unlike the element's height, this does not depend on the font. */
function spaceBelowText(element: Locator): Promise<number> {
  return element.evaluate((root) => {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    let bottom = 0;
    while (texts.nextNode()) {
      range.selectNode(texts.currentNode);
      bottom = Math.max(bottom, range.getBoundingClientRect().bottom);
    }
    return root.getBoundingClientRect().bottom - bottom;
  });
}

test("the widget files work below a sub-path of another site, in three languages", async ({ page, site, watched, baseURL }, info) => {
  await openGallery(page);
  await showFigure(page, "min-isr");
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name: "Download the widget files" }).click()]);
  const folder = info.outputPath("static");
  execFileSync("unzip", ["-q", await download.path(), "-d", folder]);
  for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => name.includes("."))) {
    site.put(`/blog/${file}`, readFileSync(join(folder, file)));
    // rsync and caches recognize an update by its date. A zip has no time zone, hence the margin of a day.
    expect(statSync(join(folder, file)).mtimeMs, file).toBeGreaterThan(statSync(join(process.env.HIGHWATER_SITE ?? "", "embed.html")).mtimeMs - DAY_MS);
  }
  await page.getByLabel("Folder URL").fill("/blog/highwater");
  await expect(page.getByRole("note")).toBeHidden();

  const languages = [["en", "Story", "Cluster"], ["ko", /./, "클러스터"], ["zh", /./, "集群"]] as const;
  for (const [lang] of languages) {
    await openGallery(page, lang);
    let figures = "";
    for (const id of ["acks-all-loses", "logs-6-4-5", "min-isr"]) figures += await copyFigure(page, id);
    site.put(`/blog/${lang}/`, post(figures, { ...COLUMN, lang }));
  }

  // From here on, Highwater's own site is out of reach, and a request to it fails the test.
  const own = new URL(baseURL ?? "").origin;
  watched.origins.delete(own);
  await page.route(`${own}/**`, (route) => route.abort());
  for (const [lang, story, cluster] of languages) {
    await page.goto(`${site.origin}/blog/${lang}/`);
    for (const nth of [0, 1, 2]) {
      const figure = page.locator("highwater-lab").nth(nth);
      await figure.scrollIntoViewIfNeeded();
      await fits(page, nth);
      await expect(figure.locator("img")).toHaveJSProperty("naturalWidth", 700);
      await expect(widget(page, nth).locator("html")).toHaveAttribute("lang", new RegExp(`^${lang}`));
      await expect(widget(page, nth).getByRole("link").or(widget(page, nth).getByRole("alert"))).toHaveCount(0);
    }
    await expect(widget(page, 0).getByRole("table", { name: story })).toContainText("m1");
    await expect(widget(page, 1).getByRole("group", { name: cluster, exact: true })).toContainText(/LEO 6.*LEO 4.*LEO 5/);
    await expect(widget(page, 2).getByRole("row", { name: "min.insync.replicas=2" })).toContainText(/NOT_.ENOUGH_.REPLICAS/);
  }
});

test("a gallery snippet shows its picture until the widget replaces it, and in print @phone", async ({ page, site, isMobile }) => {
  await openGallery(page);
  const snippet = await copyFigure(page, "isr-shrinks-and-grows");
  const release = await holdWasm(page);
  await page.goto(site.put("/", post(snippet + BELOW, COLUMN)), { waitUntil: "commit" });
  const picture = page.locator("highwater-lab > a img");
  await expect(widget(page).locator("html")).toHaveAttribute("data-app", "loading");
  await expectPicture(picture, isMobile ? 390 : 700);
  release();
  await expect(picture).toBeHidden();
  expect(await layoutShift(page)).toBeLessThan(0.05);
  await page.emulateMedia({ media: "print" });
  await expect(picture).toBeVisible();
});

for (const [kind, platform, words, tags] of [
  ["Story", "HTML", /lost after its ack/, "@phone"],
  ["Table of settings", "HTML", /acks=1 .* – .*lost/, ""],
  ["Cluster at a moment", "HTML", /Broker 2/, ""],
  ["Story", "HTML (iframe)", /lost after its ack/, ""],
  ["Charts", "HTML", /lost after its ack/, "@full"],
  ["Messages", "HTML", /\w+/, "@full"],
] as const) {
  test(`"${kind}" for ${platform} can be read without the wasm and without scripts ${tags}`, async ({ page, site, browser }) => {
    const dialog = await openBuilder(page, "?scenario=acknowledged-by-one&acks=1&lang=en&v=1");
    await dialog.getByRole("radio", { name: kind }).check();
    await dialog.getByLabel("Platform").selectOption(platform);
    await dialog.getByLabel("Title", { exact: true }).fill("My {% title %}");
    await dialog.getByText("More", { exact: true }).click();
    await dialog.getByLabel("Caption").fill("My <caption>");
    const url = site.put("/", post((await snippetOf(dialog)) + BELOW, COLUMN));
    const expectText = async (figure: Locator) => {
      for (const text of ["My {% title %}", words, "My <caption>"]) await expect(figure).toContainText(text, { useInnerText: true });
    };

    const release = await holdWasm(page);
    await page.goto(url, { waitUntil: "commit" });
    const frame = page.frameLocator("iframe");
    await expect(frame.locator("html")).toHaveAttribute("data-app", "loading");
    await expectText(platform === "HTML" ? page.locator("highwater-lab > span") : frame.getByRole("main"));
    release();
    await ready(frame);
    await expect(page.getByRole("link", { name: "My {% title %}" })).toBeHidden();
    expect(await layoutShift(page)).toBeLessThan(0.05);

    const plain = await browser.newPage({ javaScriptEnabled: false });
    await plain.goto(url);
    await expectText(plain.getByRole("main"));
    expect(await spaceBelowText(plain.locator("highwater-lab, div:has(> iframe)")), "no room is kept for the widget").toBeLessThan(25);
    await plain.close();
  });
}

test("a walkthrough is copied from the gallery, and plays in a post @phone", async ({ page, site }) => {
  await openGallery(page);
  await page.getByRole("link", { name: "How followers copy the log" }).click();
  await expect(page.getByRole("heading", { name: "How followers copy the log" })).toBeInViewport();
  await expect(page.locator("highwater-lab[lesson][step]")).toHaveCount(6);
  const snippet = await copyFigure(page, "walk-min-isr");
  expect(snippet).toContain('lesson="min-isr-is-a-threshold" step="1"');

  await page.goto(site.put("/", post(snippet + BELOW, COLUMN)));
  const inside = widget(page);
  await ready(inside);
  await page.emulateMedia({ reducedMotion: "reduce" });
  for (const words of [/roker 3/, /m2/, /roker 2/, /m3/]) {
    await continueButton(inside).click();
    await expect(sentence(inside)).toContainText(words);
    await expect(sentence(inside)).toBeInViewport();
  }
});

test("a reader lowers the lag limit of the gallery's stalled follower, and the post stays in place @phone", async ({ page, site, isMobile }) => {
  await openGallery(page);
  await page.goto(site.put("/", post((await copyFigure(page, "stalled-follower")) + BELOW, COLUMN)));
  await fits(page);
  const inside = widget(page);
  const reserved = await height(page);

  for (const [limit, outage] of [["10 s", "10.9"], ["5 s", "5.9"], ["2.5 s", "3.4"]]) {
    await toggle(inside, "replica.lag.time.max.ms", limit).click();
    await expect(inside.getByRole("slider", { name: /^Charts/ })).toContainText(new RegExp(`stopped for ${outage}\\ss`));
    if (!isMobile) await expect(inside.locator("svg text").filter({ hasText: `replica.lag.time.max.ms = ${limit}` })).toBeVisible();
    await fits(page);
    expect(await height(page), limit).toBe(reserved);
  }
});

for (const language of ["en", "ko", "zh"]) {
  test(`no walkthrough of the gallery moves its post, in ${language} @phone`, async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openGallery(page, language);
    const snippets = [];
    for (const id of (await figureIds(page)).filter((it) => it.startsWith("walk-"))) snippets.push({ id, code: await copyFigure(page, id) });

    for (const { id, code } of snippets) {
      await page.goto(site.put("/", post(code + BELOW, COLUMN)));
      const inside = widget(page);
      await ready(inside);
      const reserved = Number(/height="(\d+),(\d+)"/.exec(code)?.[(page.viewportSize()?.width ?? 0) < 660 ? 2 : 1]);
      let tallest = 0;
      await walkToEnd(inside, async () => {
        tallest = Math.max(tallest, await inside.locator("body").evaluate((body) => Math.ceil(body.getBoundingClientRect().height)));
      });
      expect.soft(tallest, `${id} ${language}`).toBe(reserved);
    }
  });

  test(`the ready breakable figure has Play and every broker's buttons on its first screen, in ${language} @mobile`, async ({ page, site }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await openGallery(page, language);
    const snippet = await copyFigure(page, "break-it");
    await page.goto(site.put("/", post(snippet + BELOW, COLUMN)));
    await page.locator("highwater-lab").evaluate((figure) => figure.scrollIntoView());
    await fits(page);

    const controls = await widget(page).locator(".player-toggle, .chart-buttons .btn").all();
    expect(controls).toHaveLength(7);
    for (const control of controls) await expect(control).toBeInViewport({ ratio: 0.99 });
  });
}

test("an embedded lesson step can be read without the wasm", async ({ page, site }) => {
  const dialog = await openBuilder(page, "lessons/en/the-fetch-is-the-ack/?step=1");
  const snippet = await snippetOf(dialog);
  const release = await holdWasm(page);
  await page.goto(site.put("/", post(snippet + BELOW, COLUMN)), { waitUntil: "commit" });
  await expect(page.locator("iframe")).toHaveAttribute("data-ready");
  await expect(widget(page).getByRole("main")).toContainText("fetch", { useInnerText: true });
  release();
  await ready(widget(page));
  expect(await layoutShift(page)).toBeLessThan(0.05);
});

for (const storage of ["works", "throws"]) {
  test(`Share asks for the public address and remembers it with the platform, where storage ${storage}`, async ({ page }) => {
    if (storage === "throws") {
      await page.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => { throw new Error("blocked"); } }));
    }
    const dialog = await openShare(page, "?scenario=state-e&lang=en&v=1");
    const address = dialog.getByLabel("Public address");
    await expect(dialog.getByRole("radio")).toHaveCount(0);
    await expect(dialog.getByRole("note")).toContainText("only on this computer");
    await address.fill("lab.example");
    await expect(dialog.getByRole("alert")).toContainText("“lab.example”, expected an address such as https://");
    await expect(button(dialog, "Copy link")).toBeDisabled();
    await address.fill(PUBLIC);
    await expect(dialog.getByRole("textbox").first()).toHaveValue(`${PUBLIC}?scenario=state-e&lang=en&v=1`);
    await button(dialog, "Make a figure for a post").click();
    await dialog.getByLabel("Platform").selectOption("Hugo");
    await page.keyboard.press("Escape");

    await button(page, "Share").click();
    await button(dialog, "Make a figure for a post").click();
    await expect(dialog.getByRole("textbox", { name: "Snippet" })).toHaveValue(new RegExp(`^\\{\\{< highwater .*href="${PUBLIC}`));
    if (storage === "throws") return;
    await openGallery(page);
    expect(await copyFigure(page, "min-isr")).toMatch(new RegExp(`^\\{\\{< highwater .*src="${PUBLIC}gallery/en/min-isr.svg"`));
  });
}

test("the preview has the link to the lab that readers of the widget files get", async ({ page }) => {
  const dialog = await openBuilder(page, "?scenario=state-e&lang=en&v=1");
  const preview = dialog.locator("iframe").first().contentFrame();
  const link = preview.getByRole("link", { name: "Open in the lab" });
  await dialog.getByLabel("Serve the widget from my own site").check();
  expect(await snippetOf(dialog)).toContain('data-lab="none"');
  await expect(preview.getByRole("button", { name: "Full verdict" })).toBeVisible();
  await expect(link).toHaveCount(0);
  await dialog.getByLabel("Public address").fill(PUBLIC);
  await expect(link).toHaveAttribute("href", new RegExp(`^${PUBLIC}\\?scenario=state-e`));

  await open(page, `embed.html?lab=${PUBLIC}&v=1`);
  await expect(page.getByRole("link", { name: "Open in the lab" }), "outside a frame").toHaveAttribute("href", /^\.\/\?/);
});
