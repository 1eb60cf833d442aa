// The time until a blog's reader sees a figure from the gallery.
import { once } from "node:events";
import { createServer } from "node:http";
import { report, withPage } from "./harness.js";

/** @returns {Promise<string>} */
function copySnippet() {
  return withPage({}, async (page) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.goto("gallery/en/");
    await page.locator("html[data-app=ready]").waitFor();
    await page.locator("#isr-shrinks-and-grows").getByRole("button", { name: "Copy embed" }).click();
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
  const html = `<!DOCTYPE html><meta charset="utf-8"><main style="width:700px">${await copySnippet()}</main>`;
  const server = createServer((_, response) => response.end(html)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await withPage({ mbit: 1.6, rtt: 150 }, async (page) => {
    await page.goto(`http://127.0.0.1:${port}/`, { waitUntil: "commit" });
    const time = await page.waitForFunction(readableAt, null, { timeout: 60_000 });
    report("gallery figure readable (ms)", Number(await time.jsonValue()));
  }).finally(() => server.close());
}
