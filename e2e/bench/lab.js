// Loading, toggling and scrubbing in the lab and the widget.
import { readFile } from "node:fs/promises";
import { frameTime, report, timeOf, wasmMemory, withPage } from "./harness.js";

/** @typedef {import("@playwright/test").Page} Page */

const LINK = "./?scenario=state-e&unclean.leader.election.enable=true&lang=en&v=1";
const WIDGET = LINK.replace("?", "embed.html?");
/** Each click reaches settings that have not run yet, so none finds its run in the cache. */
export const CLICKS = [
  ["acks", "1"],
  ["acks", "0"],
  ["min.insync.replicas", "1"],
  ["acks", "1"],
  ["acks", "all"],
  ["min.insync.replicas", "3"],
  ["acks", "1"],
  ["acks", "0"],
];
/** The time between a paint and the next click, in which the page searches for fixes. */
export const REST_MS = 700;

/** @returns {Promise<void>} */
export async function load() {
  for (const [name, url] of Object.entries({ "lab link": LINK, widget: WIDGET })) {
    await withPage({ mbit: 9, rtt: 60 }, async (page) => {
      await page.goto(url, { waitUntil: "commit" });
      report(`${name} to answer (ms)`, await timeOf(page, "html[data-app=ready] :is(.answer, .verdict-brief)"));
    });
  }
}

/**
 * The time until the front page's toggles work. The static page has them too, but disabled.
 * @returns {Promise<void>}
 */
export function frontPage() {
  return withPage({ mbit: 9, rtt: 60 }, async (page) => {
    await page.goto("./", { waitUntil: "commit" });
    report("front page interactive (ms)", await timeOf(page, "html[data-app=ready] .front .toggles input:enabled"));
  });
}

/**
 * Runs in the page: the time from a click, without a hover before it, until after the next paint.
 * @param {HTMLElement} control
 * @returns {Promise<number>}
 */
export async function timeToPaint(control) {
  const before = document.body.textContent;
  const start = performance.now();
  control.focus();
  control.click();
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  const end = performance.now();
  if (document.body.textContent === before) throw new Error("the click changed nothing");
  return end - start;
}

/**
 * Chooses a toggle's value.
 * @param {Page} page
 * @param {string[]} click The toggle's name and the value.
 * @returns {Promise<{ paint: number, mainThread: number }>} The time to paint, and the busy time until the next click.
 */
export async function toggle(page, [name, value]) {
  const group = page.getByRole("radiogroup", { name, exact: true }).first();
  const radio = await group.getByRole("radio", { name: value, exact: true, checked: false }).elementHandle();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const busyTime = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return 1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN);
  };
  const before = await busyTime();
  const paint = (await radio?.evaluate(timeToPaint)) ?? Number.NaN;
  await page.waitForTimeout(REST_MS);
  return { paint, mainThread: (await busyTime()) - before };
}

/**
 * Opens a link, and makes every click of `CLICKS` once the page is idle.
 * @param {Page} page
 * @param {string} link
 * @returns {Promise<{ paint: number, mainThread: number }[]>}
 */
async function toggleAll(page, link) {
  await page.goto(link);
  await page.locator("html[data-app=ready]").waitFor();
  await page.waitForTimeout(1000);
  const times = [];
  for (const click of CLICKS) times.push(await toggle(page, click));
  return times;
}

/** @returns {Promise<void>} */
export function toggleInLab() {
  return withPage({}, async (page) => {
    const [first, ...later] = await toggleAll(page, LINK);
    report("first toggle to paint, lab link (ms)", first.paint);
    for (const { paint, mainThread } of later) {
      report("later toggle to paint, lab link (ms)", paint);
      report("main thread after a toggle (ms)", mainThread);
    }
  });
}

/** @returns {Promise<void>} */
export function toggleInWidget() {
  return withPage({}, async (page) => {
    await page.setViewportSize({ width: 700, height: 600 });
    const [, ...later] = await toggleAll(page, WIDGET);
    for (const { paint } of later) report("later toggle to paint, widget (ms)", paint);
  });
}

/** @returns {Promise<void>} */
export function longRun() {
  return withPage({}, async (page) => {
    await page.goto(LINK);
    await page.getByRole("tab", { name: "Script" }).click();
    await page.getByRole("textbox", { name: "Script text" }).fill(await readFile("core/examples/long-run.hw", "utf8"));
    await page.getByRole("heading", { name: "Ten thousand events" }).waitFor();
    // In 0.2.0, the views are radio buttons in the tab Timelines.
    await page.getByRole("tab", { name: /^(Timelines|Charts)/ }).click();
    for (const view of ["Steps", "Charts"]) {
      await page.getByRole("radio", { name: view }).or(page.getByRole("tab", { name: view })).click();
      const slider = page.locator("input[type=range]");
      await slider.fill("0");
      report(`scrubbing ${view}, p95 frame (ms)`, await slider.evaluate(frameTime));
    }
    report("long run, wasm memory (MB)", await wasmMemory(page));
  });
}
