// What if, a lesson and the import.
import { entries, frameTime, report, timeOf, withPage } from "./harness.js";

/** @returns {Promise<void>} */
export function checker() {
  return withPage({}, async (page) => {
    await page.goto("./check/en/", { waitUntil: "commit" });
    const [durations, search] = await Promise.all([
      timeOf(page, ".what-if[data-durations]"),
      timeOf(page, ".what-if tbody:nth-of-type(2) td:first-of-type[data-severity=good]"),
    ]);
    report("What if, every duration (ms)", durations);
    report("What if, first search (ms)", search);
  });
}

/** @returns {Promise<void>} */
export function lesson() {
  return withPage({ mbit: 1.6, rtt: 150, phone: true }, async (page) => {
    await page.goto("./lessons/en/hw-is-the-lowest-leo/");
    await page.locator("html[data-app=ready]").waitFor();
    await page.waitForTimeout(1000);
    const paint = (await entries(page, "largest-contentful-paint")).at(-1);
    report("lesson LCP (ms)", paint?.startTime ?? Number.NaN);
  });
}

/**
 * Drags across the busiest lanes of the course: two runs under steady traffic.
 * @returns {Promise<void>}
 */
export function lessonLanes() {
  return withPage({}, async (page) => {
    await page.goto("./lessons/en/how-long-is-a-failover/?step=3");
    await page.locator("html[data-app=ready]").waitFor();
    const lanes = page.getByRole("slider", { name: /^Charts:? A/ });
    const opening = await lanes.getAttribute("aria-valuenow");
    const time = await lanes.evaluate(frameTime);
    if ((await lanes.getAttribute("aria-valuenow")) === opening) throw new Error("dragging did not move the playhead");
    report("dragging lanes, p95 frame (ms)", time);
  });
}

/**
 * Plays the sentences of a step with messages, a countdown and lanes.
 * @returns {Promise<void>}
 */
export function walkthrough() {
  return withPage({}, async (page) => {
    await page.goto("./lessons/en/first-ten-minutes/?step=10");
    await page.locator("html[data-app=ready]").waitFor();
    const times = await page.evaluate(async () => {
      /** @returns {HTMLElement | null} */
      const button = () => document.querySelector(".lesson-walk :is([data-action=start], [data-action=continue])");
      /** @type {number[]} */
      const times = [];
      while (button()) {
        if (!document.querySelector(".cl-playing, .walk-travelling")) button()?.click();
        const start = await new Promise(requestAnimationFrame);
        await new Promise((painted) => setTimeout(painted));
        times.push(performance.now() - start);
      }
      return times.sort((a, b) => a - b);
    });
    report("walkthrough, p95 frame (ms)", times[Math.floor(times.length * 0.95)]);
  });
}

/**
 * `--describe` output for 50 brokers, with some partitions under-replicated.
 * @param {number} partitions
 * @returns {string}
 */
function describe(partitions) {
  return Array.from({ length: partitions }, (_, index) => {
    const [topic, partition] = [`topic-${Math.floor(index / 20)}`, index % 20];
    const replicas = [0, 1 + (index % 7), 8 + (index % 11)].map((step) => 1 + ((index + step) % 50));
    const isr = replicas.slice(0, 3 - Number(index % 13 === 0) - Number(index % 91 === 0));
    const header = `Topic: ${topic}\tPartitionCount: 20\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n`;
    const line = `\tTopic: ${topic}\tPartition: ${partition}\tLeader: ${isr[0]}\tReplicas: ${replicas}\tIsr: ${isr}\n`;
    return partition === 0 ? header + line : line;
  }).join("");
}

/** @returns {Promise<void>} */
export function clusterImport() {
  return withPage({}, async (page) => {
    await page.goto("./import/en/");
    await page.locator("html[data-app=ready]").waitFor();
    const start = await page.getByLabel("Add files").evaluate(async (/** @type {HTMLInputElement} */ input, text) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], "describe.txt"));
      input.files = transfer.files;
      await new Promise((idle) => setTimeout(idle));
      const start = performance.now();
      input.dispatchEvent(new Event("change", { bubbles: true }));
      return start;
    }, describe(10_000));
    report("import, 10,000 partitions (ms)", (await timeOf(page, ".import-label")) - start);
    await page.waitForTimeout(1000);
    const memory = "wasm_bindgen().then((wasm) => wasm.memory.buffer.byteLength)";
    const sizes = await Promise.all(page.workers().map((worker) => worker.evaluate(memory)));
    report("import, wasm memory (MB)", sizes.map(Number).reduce((sum, size) => sum + size) / 1e6);
  });
}
