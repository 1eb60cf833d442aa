// Browser set-up and output for the benchmarks.
import { once } from "node:events";
import { createServer } from "node:http";
import { chromium } from "@playwright/test";

/** @typedef {import("@playwright/test").Page} Page */
/** @typedef {{ mbit?: number, rtt?: number, cpu?: number, phone?: boolean }} Conditions */

/**
 * Runs a measurement in a new browser, so that every cache is cold.
 * @template T
 * @param {Conditions} conditions
 * @param {(page: Page) => Promise<T>} measure
 * @returns {Promise<T>}
 */
export async function withPage({ mbit, rtt = 0, cpu = 1, phone = false }, measure) {
  const browser = await chromium.launch({ executablePath: process.env.HIGHWATER_CHROMIUM, args: ["--disable-gpu"] });
  try {
    const viewport = phone ? { width: 390, height: 844 } : { width: 1440, height: 900 };
    const page = await browser.newPage({ baseURL: process.env.HIGHWATER_URL, viewport, locale: "en-GB" });
    const devtools = await page.context().newCDPSession(page);
    const throughput = mbit ? (mbit * 1e6) / 8 : -1;
    await devtools.send("Network.enable");
    await devtools.send("Network.emulateNetworkConditions", {
      offline: false,
      latency: rtt,
      downloadThroughput: throughput,
      uploadThroughput: throughput,
    });
    await devtools.send("Emulation.setCPUThrottlingRate", { rate: cpu });
    return await measure(page);
  } finally {
    await browser.close();
  }
}

/**
 * Like `withPage`, but first opens a blog post with this content, on a server of its own.
 * @param {string} content
 * @param {Conditions} conditions
 * @param {(page: Page) => Promise<void>} measure
 * @returns {Promise<void>}
 */
export async function withPost(content, conditions, measure) {
  const html = `<!DOCTYPE html><meta charset="utf-8"><main style="width:700px">${content}</main>`;
  const server = createServer((_, response) => response.end(html)).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await withPage(conditions, async (page) => {
    await page.goto(`http://127.0.0.1:${port}/`, { waitUntil: "commit" });
    await measure(page);
  }).finally(() => server.close());
}

/**
 * The page's clock in the first frame that shows an element.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<number>}
 */
export async function timeOf(page, selector) {
  const time = await page.waitForFunction((selector) => document.querySelector(selector)?.checkVisibility() && performance.now(), selector);
  return Number(await time.jsonValue());
}

/**
 * Runs in the page: drags across a range input or across charts and back, and returns the 95th percentile of main-thread time per frame.
 * @param {HTMLElement} slider
 * @returns {Promise<number>}
 */
export function frameTime(slider) {
  const FRAMES = 480;
  const { left, width } = slider.getBoundingClientRect();
  /** @param {number} fraction */
  function dragTo(fraction) {
    if (slider instanceof HTMLInputElement) {
      slider.valueAsNumber = Number(slider.max) * fraction;
      slider.dispatchEvent(new Event("input", { bubbles: true }));
    } else {
      slider.dispatchEvent(new PointerEvent("pointermove", { bubbles: true, buttons: 1, clientX: left + width * fraction }));
    }
  }
  return new Promise((resolve) => {
    /** @type {number[]} */
    const times = [];
    const frame = () => {
      if (times.length >= FRAMES) return resolve(times.sort((a, b) => a - b)[Math.floor(FRAMES * 0.95)]);
      requestAnimationFrame(frame);
      const start = performance.now();
      setTimeout(() => times.push(performance.now() - start));
      dragTo(1 - Math.abs(1 - (2 * times.length) / FRAMES));
    };
    requestAnimationFrame(frame);
  });
}

/**
 * The size in MB of the page's wasm memory. It never shrinks, so this is also its peak.
 * @param {Page} page
 * @returns {Promise<number>}
 */
export function wasmMemory(page) {
  return page.locator("script[data-js]").evaluate(async (script) => {
    const glue = await import(new URL(script.dataset.js ?? "", location.href).href);
    return (await glue.default()).memory.buffer.byteLength / 1e6;
  });
}

/**
 * The performance entries of one type so far.
 * @param {Page} page
 * @param {string} type
 * @returns {Promise<{ startTime: number, duration: number, value: number }[]>}
 */
export function entries(page, type) {
  return page.evaluate((type) => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type, buffered: true });
    return observer.takeRecords().map((entry) => entry.toJSON());
  }, type);
}

/**
 * Prints one sample for `cargo xtask bench`.
 * @param {string} name
 * @param {number} value
 * @returns {void}
 */
export function report(name, value) {
  console.log(`${name}: ${value}`);
}
