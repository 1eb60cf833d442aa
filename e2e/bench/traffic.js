// Clicks, frames and memory while a cluster runs under traffic.
import { report, wasmMemory, withPage } from "./harness.js";
import { CLICKS, REST_MS, timeToPaint, toggle } from "./lab.js";

/** @typedef {import("@playwright/test").Page} Page */

const LINK = "./?script=set_client=java~0_traffic_every_500ms_for_60s&lang=en&v=1";
/** The most traffic that the lab's buttons make, with a failover in it. */
const LONG_LINK = "./?script=set_client=java~0_traffic_every_500ms_for_300s~5s_kill_1~20s_start_1&lang=en&v=1";
/** The same at twice the rate, on five brokers. */
const LARGE_LINK = "./?script=set_client=java_rf=5~0_traffic_every_250ms_for_300s~5s_kill_1~20s_start_1&lang=en&v=1";
/** How long frames are timed: about as long as a failover takes. */
const TIMED_MS = 8000;

/**
 * Opens the cluster and waits until the page is idle.
 * @param {Page} page
 * @param {string} [link]
 * @returns {Promise<void>}
 */
async function open(page, link = LINK) {
  await page.goto(link);
  await page.locator("html[data-app=ready]").waitFor();
  await page.locator("input[type=range]").fill("0");
  await page.waitForTimeout(1000);
}

/**
 * Waits until live play has reached a time. Fails if it has ended or stands still.
 * @param {Page} page
 * @param {number} seconds
 * @returns {Promise<unknown>}
 */
function playedTo(page, seconds) {
  return page.waitForFunction((seconds) => Number.parseFloat(document.querySelector(".tl-live .tl-handle")?.textContent ?? "") >= seconds, seconds, {
    polling: 50,
  });
}

/**
 * Crashes or restarts a broker, and returns the time to paint.
 * @param {Page} page
 * @param {number} broker
 * @returns {Promise<number>}
 */
async function crashOrRestart(page, broker) {
  const card = page.getByRole("group", { name: `Broker ${broker}`, exact: true });
  const address = page.url();
  const paint = await card.getByRole("button", { name: /^(Crash|Restart)/ }).evaluate(timeToPaint);
  // A running page changes by itself, so only the script in the address shows that the click worked.
  await page.waitForURL((url) => url.searchParams.get("script") !== new URL(address).searchParams.get("script"));
  return paint;
}

/**
 * Runs in the page: returns a list that grows by the main-thread time of each frame. Call it before Play, so that its callback precedes the app's.
 * @returns {number[]}
 */
function recordFrames() {
  /** @type {number[]} */
  const times = [];
  const frame = () => {
    requestAnimationFrame(frame);
    const start = performance.now();
    setTimeout(() => times.push(performance.now() - start));
  };
  requestAnimationFrame(frame);
  return times;
}

/** @returns {Promise<void>} */
export function runningCluster() {
  return withPage({}, async (page) => {
    await open(page);
    const frames = await page.evaluateHandle(recordFrames);
    await page.getByRole("button", { name: /^Play/ }).click();
    await playedTo(page, 1);

    for (const broker of [3, 3, 2, 2, 1]) {
      report("click to paint, traffic (ms)", await crashOrRestart(page, broker));
      await page.waitForTimeout(REST_MS);
    }

    // The leader has just crashed, so sends pile up and every chart changes.
    await frames.evaluate((times) => times.splice(0));
    await page.waitForTimeout(TIMED_MS);
    const times = (await frames.jsonValue()).sort((a, b) => a - b);
    report("playing traffic, p95 frame (ms)", times[Math.floor(times.length * 0.95)]);

    for (const click of CLICKS) report("toggle to paint, traffic (ms)", (await toggle(page, click)).paint);
    await playedTo(page, 15);
  });
}

/** @returns {Promise<void>} */
export async function toggleInLongTraffic() {
  for (const [sends, link] of [
    ["600", LONG_LINK],
    ["1,200", LARGE_LINK],
  ]) {
    await withPage({}, async (page) => {
      await open(page, link);
      await page.getByRole("button", { name: /^Play/ }).click();
      await playedTo(page, 1);
      for (const click of CLICKS) report(`toggle to paint, ${sends} sends (ms)`, (await toggle(page, click)).paint);
    });
  }
}

/**
 * Runs in the page, where no click comes late: crashes and restarts each broker in turn, 20 clicks in all, until live play ends.
 * @param {Node[]} buttons
 * @returns {Promise<void>}
 */
async function clickForFiveMinutes(buttons) {
  let clicks = 0;
  while (document.querySelector(".tl-live")) {
    const seconds = Number.parseFloat(document.querySelector(".tl-handle")?.textContent ?? "");
    if (clicks < 20 && seconds >= 13 * (clicks + 1)) {
      buttons[Math.floor(clicks / 2) % buttons.length].dispatchEvent(new MouseEvent("click", { bubbles: true }));
      clicks++;
    }
    await new Promise(requestAnimationFrame);
  }
}

/** @returns {Promise<void>} */
export function runningClusterMemory() {
  return withPage({}, async (page) => {
    await open(page);
    await page.getByLabel("Speed").selectOption("8");
    await page.getByRole("button", { name: /^Play/ }).click();
    await playedTo(page, 1);

    const buttons = await page.getByRole("button", { name: /^Crash/ }).elementHandles();
    await page.evaluate(clickForFiveMinutes, buttons);
    await page.waitForURL(/for_(300s|5m)[^~]*(~[^~]*(kill|start)_[^~]*){20}/);
    // The page now searches for fixes, which runs the script again.
    await page.waitForTimeout(5000);
    report("five minutes, wasm memory (MB)", await wasmMemory(page));
  });
}
