// Loading, toggling and scrubbing in the lab and the widget.
import { readFile } from "node:fs/promises";
import { frameTime, report, timeOf, withPage } from "./harness.js";

/** @typedef {import("@playwright/test").Page} Page */

const LINK = "./?scenario=state-e&unclean.leader.election.enable=true&lang=en&v=1";
const WIDGET = LINK.replace("?", "embed.html?");

/** @returns {Promise<void>} */
export async function load() {
  for (const [name, url] of Object.entries({ "lab link": LINK, widget: WIDGET })) {
    await withPage({ mbit: 9, rtt: 60 }, async (page) => {
      await page.goto(url, { waitUntil: "commit" });
      report(`${name} to answer (ms)`, await timeOf(page, "html[data-app=ready] .answer"));
    });
  }
}

/**
 * Runs in the page: the time from a click, without a hover before it, until after the next paint.
 * @param {HTMLElement} radio
 * @returns {Promise<number>}
 */
async function timeToPaint(radio) {
  const before = document.body.textContent;
  const start = performance.now();
  radio.focus();
  radio.click();
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  const end = performance.now();
  if (document.body.textContent === before) throw new Error("the toggle changed nothing");
  return end - start;
}

/**
 * Waits until the page is idle, then chooses a value of `acks` that has not run yet.
 * @param {Page} page
 * @param {string} acks
 * @returns {Promise<{ paint: number, mainThread: number }>} The time to paint, and the busy time in the next two seconds.
 */
async function toggle(page, acks) {
  await page.locator("html[data-app=ready]").waitFor();
  const radio = await page.getByRole("radio", { name: acks, exact: true, checked: false }).first().elementHandle();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable");
  const busyTime = async () => {
    const { metrics } = await devtools.send("Performance.getMetrics");
    return 1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN);
  };
  await page.waitForTimeout(1000);
  const before = await busyTime();
  const paint = (await radio?.evaluate(timeToPaint)) ?? Number.NaN;
  await page.waitForTimeout(2000);
  return { paint, mainThread: (await busyTime()) - before };
}

/** @returns {Promise<void>} */
export function toggleInLab() {
  return withPage({}, async (page) => {
    await page.goto(LINK);
    report("first toggle to paint, lab link (ms)", (await toggle(page, "1")).paint);
    const { paint, mainThread } = await toggle(page, "0");
    report("later toggle to paint, lab link (ms)", paint);
    report("main thread after a toggle (ms)", mainThread);
  });
}

/** @returns {Promise<void>} */
export function toggleInWidget() {
  return withPage({}, async (page) => {
    await page.setViewportSize({ width: 700, height: 600 });
    await page.goto(WIDGET);
    await toggle(page, "1");
    report("later toggle to paint, widget (ms)", (await toggle(page, "0")).paint);
  });
}

/** @returns {Promise<void>} */
export function longRun() {
  return withPage({}, async (page) => {
    await page.goto(LINK);
    await page.getByRole("tab", { name: "Script" }).click();
    await page.getByRole("textbox", { name: "Script text" }).fill(await readFile("core/examples/long-run.hw", "utf8"));
    await page.getByRole("heading", { name: "Ten thousand events" }).waitFor();
    await page.getByRole("tab", { name: "Timelines" }).click();
    for (const view of ["Steps", "Charts"]) {
      await page.getByRole("radio", { name: view }).check();
      const slider = page.locator("input[type=range]");
      await slider.fill("0");
      report(`scrubbing ${view}, p95 frame (ms)`, await slider.evaluate(frameTime));
    }
    const bytes = await page.locator("script[data-js]").evaluate(async (script) => {
      const glue = await import(new URL(script.dataset.js ?? "", location.href).href);
      return (await glue.default()).memory.buffer.byteLength;
    });
    report("long run, wasm memory (MB)", bytes / 1e6);
  });
}
