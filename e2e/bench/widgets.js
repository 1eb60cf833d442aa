// The memory of a blog post with several widgets.
import { readFile } from "node:fs/promises";
import { report, withPost } from "./harness.js";

const SCENARIOS = ["acknowledged-by-one", "four-toggles", "state-e", "input-elr", "hw-6-4-5", "rolling-restart"];

/**
 * The proportional set size of a process in MB, which counts shared pages once across processes.
 * @param {number} pid
 * @returns {Promise<number>}
 */
async function memory(pid) {
  return Number(/^Pss:\s+(\d+)/m.exec(await readFile(`/proc/${pid}/smaps_rollup`, "utf8"))?.[1]) / 1000;
}

/** @returns {Promise<void>} */
export async function post() {
  if (process.platform !== "linux") return report("six widgets, renderer memory (MB)", Number.NaN);
  const widgets = SCENARIOS.map((name) => `<highwater-lab scenario="${name}">${name}</highwater-lab>`).join("");
  await withPost(`<script src="${process.env.HIGHWATER_URL}embed.js"></script>${widgets}`, {}, async (page) => {
    await page.waitForLoadState();
    for (const widget of await page.locator("highwater-lab").all()) {
      await widget.scrollIntoViewIfNeeded();
      await widget.frameLocator("iframe").locator("html[data-app=ready]").waitFor();
    }
    await page.waitForTimeout(1000);
    const devtools = await page.context().browser()?.newBrowserCDPSession();
    const processes = (await devtools?.send("SystemInfo.getProcessInfo"))?.processInfo ?? [];
    const sizes = await Promise.all(processes.filter(({ type }) => type === "renderer").map(({ id }) => memory(id)));
    report("six widgets, renderer memory (MB)", sizes.reduce((sum, size) => sum + size));
  });
}
