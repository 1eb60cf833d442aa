// Tiles and record rows are not cramped on a wide screen.
import type { Page } from "@playwright/test";
import { openFullVerdict } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const LOSS = "script=set_client=java_acks=1~0_traffic_every_500ms_for_30s~3.2s_pause-fetch_2~10.2s_kill_1&at=end&v=1";

/** Lists the text that is near the side of its tile or row, and those that have two bold lines below their name. */
const crampedText = (page: Page) =>
  page.locator(".answer > div, .rec-row").evaluateAll((boxes) => {
    const faults = boxes.length < 4 ? ["there are no tiles"] : [];
    for (const box of boxes) {
      const edges = box.getBoundingClientRect();
      const boldLines: DOMRect[] = [];
      const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
      while (texts.nextNode()) {
        const [text, parent] = [texts.currentNode.textContent?.trim(), texts.currentNode.parentElement];
        if (!text || !parent?.checkVisibility() || parent.closest(".unseen, button, .run-letter")) continue;
        const range = document.createRange();
        range.selectNode(texts.currentNode);
        const line = range.getBoundingClientRect();
        if (Math.min(line.left - edges.left, edges.right - line.right) < 7.5) faults.push(`near the edge: ${text}`);

        const isBold = Number(getComputedStyle(parent).fontWeight) > 500 && !parent.closest("dt, .cl-head");
        if (isBold && boldLines.some((other) => Math.abs(other.top - line.top) > 8)) faults.push(`a second bold line: ${text}`);
        if (isBold) boldLines.push(line);
      }
    }
    return faults;
  });

for (const path of [`?${LOSS}`, `?${LOSS}&b.acks=all`, `embed.html?${LOSS}&show=cluster`]) {
  test(`text keeps 8 px from the sides of its tile or row, of which one line is bold, in ${path}`, async ({ page }) => {
    await open(page, path);
    if (path.startsWith("?")) await openFullVerdict(page);
    for (const [width, height] of [[900, 800], [1366, 650], [1440, 900]]) {
      await page.setViewportSize({ width, height });
      await expect.poll(() => crampedText(page), `at ${width} px`).toEqual([]);
    }
  });
}
