// The time until a blog's reader sees a figure from the gallery.
import { report, withPage, withPost } from "./harness.js";

/** @returns {Promise<string>} */
function copySnippet() {
  return withPage({}, async (page) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.goto("gallery/en/#isr-shrinks-and-grows");
    await page.locator("html[data-app=ready]").waitFor();
    await page.getByRole("button", { name: "Copy embed" }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    return page.evaluate(() => navigator.clipboard.readText());
  });
}

/**
 * Runs in the post: its clock, if the picture has loaded or the live widget has replaced the fallback.
 * @returns {number | false}
 */
function readableAt() {
  const figure = document.querySelector("highwater-lab");
  const hasPicture = figure?.querySelector("img")?.complete && figure.querySelector("img")?.naturalWidth;
  return Boolean(hasPicture || figure?.shadowRoot?.querySelector("iframe[data-ready]")) && performance.now();
}

/** @returns {Promise<void>} */
export async function galleryFigure() {
  await withPost(await copySnippet(), { mbit: 1.6, rtt: 150 }, async (page) => {
    const time = await page.waitForFunction(readableAt, null, { timeout: 60_000 });
    report("gallery figure readable (ms)", Number(await time.jsonValue()));
  });
}
