// The words of Charts in typical incidents under traffic, at every size.
import { readFileSync } from "node:fs";
import { clippedText } from "../helpers/clipping";
import { timelines } from "../helpers/lab";
import { crossedWords, labelFaults } from "../helpers/labels";
import { expect, open, test } from "../helpers/page";

/** The worst two facts of the producer, and then of the consumer. */
const FACTS = {
  "follower-shutdown": ["acked in 4 ms", "readable in 3 ms"],
  "leader-crash": ["stopped for 9.9 s", "nothing new for 9.9 s"],
  "leader-cut-off": ["44 acked, then lost", "44 lost, never readable", "nothing new for 22 s"],
  "rejected-sends": ["25 rejected", "stopped for 12.5 s", "25 never readable", "nothing new for 12.5 s"],
  "stall-then-crash-acks-1": ["11 acked, then lost", "stopped for 8 s", "11 lost, never readable", "nothing new for 14 s"],
  "stalled-follower-acks-1": ["acked in 2 ms", "nothing new for 16 s"],
  "stalled-follower-acks-all": ["stopped for 39.8 s", "nothing new for 39.8 s"],
  "unclean-election": ["10 acked, then lost", "stopped for 15.5 s", "10 readable, then lost", "nothing new for 15.5 s"],
};

const PAGES = [
  { path: "", sizes: [[1440, 900], [1366, 650], [390, 664]] },
  { path: "embed.html", sizes: [[700, 700], [358, 664]] },
];

function query(incident: string): string {
  const script = readFileSync(new URL(`../incidents/${incident}.hw`, import.meta.url), "utf8");
  return `?script=${script.trim().replaceAll("\n", "~").replaceAll(" ", "_")}&at=9000&v=1`;
}

for (const [incident, facts] of Object.entries(FACTS)) {
  test(`${incident} has each client's facts once, and no word is covered, cut or crossed`, async ({ page }) => {
    for (const { path, sizes } of PAGES) {
      await open(page, path + query(incident));
      const charts = timelines(page).getByRole("slider");
      for (const [width, height] of sizes) {
        await page.setViewportSize({ width, height });
        // The charts are redrawn a frame after their box changes.
        await expect.poll(() => charts.evaluate((plot) => `0 0 ${plot.clientWidth} ${plot.parentElement?.clientHeight}` === plot.firstElementChild?.getAttribute("viewBox"))).toBe(true);

        const where = `${path} at ${width}×${height}`;
        const words = (await charts.locator("text").allTextContents()).map((text) => text.replaceAll("\u00a0", " "));
        expect.soft(words.filter((word) => facts.includes(word)), where).toEqual(facts);
        expect.soft([...(await labelFaults(page)), ...(await crossedWords(charts))], where).toEqual([]);
        if (path) expect.soft(await clippedText(page), where).toEqual([]);
        else if (width > 1000) await expect(charts).toBeInViewport({ ratio: 1 });
      }
    }
  });
}

test("a line through a word is found", async ({ page }) => {
  await open(page, query("leader-crash"));
  const charts = timelines(page).getByRole("slider");
  await charts.getByText("Brokers").evaluate((title) => title.insertAdjacentHTML("beforebegin", `<path class="chart-turn" d="M20 0V30"/>`));
  expect(await crossedWords(charts)).toEqual(["Brokers"]);
});
