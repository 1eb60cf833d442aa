// Finds text in the timelines and the cluster that is clipped, covered or outside its lane.
import type { Locator, Page } from "@playwright/test";

export const labelFaults = (page: Page): Promise<string[]> =>
  page.locator(".timelines-scroll, .chart-view, .front-charts").first().evaluate((root) => {
    root.scrollTo(0, 0);
    const faults: string[] = [];
    // With many brokers the lanes scroll under the clients' lanes by design.
    const scrolls = root.scrollWidth > root.clientWidth + 1;
    if (scrolls && !root.matches(".tl-many, .st-many")) faults.push("the timelines scroll sideways");

    // Headings for screen readers are clipped away.
    const isClipped = (element: Element | null): boolean => element !== null && (getComputedStyle(element).clipPath !== "none" || isClipped(element.parentElement));
    const lines: { text: string; box: DOMRect; node: Node }[] = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const [text, parent] = [node.textContent?.trim(), node.parentElement];
      if (!text || !parent || isClipped(parent)) continue;
      // The line of values is a tooltip.
      if (parent.closest("[hidden], .unseen, .chart-values")) continue;
      if (parent.closest(".tl-pair .tl-side, .seg")?.checkVisibility() === false) continue;
      const range = document.createRange();
      range.selectNode(node);
      // A range ignores that SVG narrows a text to its `textLength`.
      const drawn = parent.hasAttribute("textLength") ? [parent.getBoundingClientRect()] : [...range.getClientRects()];
      const boxes = drawn.filter((box) => box.width > 0);
      if (boxes.length === 0) faults.push(`not shown: ${text}`);
      const frame = (parent.closest("svg, [role=cell], [role=rowheader], .tl-side") ?? root).getBoundingClientRect();
      for (const box of boxes) {
        if (box.left < frame.left - 1 || box.right > frame.right + 1) faults.push(`clipped: ${text}`);
        if (!(scrolls && parent.closest(".tl-consumer"))) lines.push({ text, box, node });
      }
    }
    for (const [index, a] of lines.entries()) {
      for (const b of lines.slice(0, index)) {
        const across = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
        const down = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
        // A line's box is a little taller than its letters.
        if (a.node !== b.node && across > 1 && down > 3) faults.push(`overlap: ${a.text} / ${b.text}`);
      }
    }
    if (lines.length < 4) faults.push("almost nothing is drawn");
    return faults;
  });

/** Lists the words of a drawing of the charts that a line, a dot or the playhead crosses. */
export const crossedWords = (charts: Locator): Promise<string[]> =>
  charts.evaluate((plot) => {
    const origin = plot.getBoundingClientRect();
    const strokes = ".chart-turn, .chart-line, .chart-grid, .chart-axis, .chart-release, .chart-dots, .chart-crosses";
    const points = [...plot.querySelectorAll<SVGPathElement>(strokes)].flatMap((path) =>
      Array.from({ length: path.getTotalLength() / 2 + 1 }, (_, step) => path.getPointAtLength(2 * step)),
    );
    const playhead = [...plot.querySelectorAll("i b")].map((piece) => piece.getBoundingClientRect());

    const isCrossed = (text: Element) => {
      const box = text.getBoundingClientRect();
      // A line's box is a little taller than its letters.
      const [top, bottom] = [box.top + 2, box.bottom - 2];
      const has = ({ x, y }: DOMPoint) => box.left < origin.x + x && origin.x + x < box.right && top < origin.y + y && origin.y + y < bottom;
      return points.some(has) || playhead.some((piece) => box.left < piece.right && piece.left < box.right && top < piece.bottom && piece.top < bottom);
    };
    return [...plot.querySelectorAll("text")].filter(isCrossed).map((text) => text.textContent);
  });

/** Lists the text of the cluster views on a page that a control, a message or other text covers. */
export const coveredClusterText = (page: Page): Promise<string[]> =>
  page.locator(".cluster-view").evaluateAll((views) => {
    const faults: string[] = [];
    const isShown = (element: Element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest(".unseen");
    const overlap = (a: DOMRect, b: DOMRect, slack: number) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;
    for (const view of views) {
      const covers = [...view.querySelectorAll(".btn, .cl-message, .walk-message")].filter(isShown);
      const lines: { text: string; box: DOMRect; node: Node }[] = [];
      const walker = document.createTreeWalker(view, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const [text, parent] = [node.textContent?.trim(), node.parentElement];
        if (!text || !parent || !isShown(parent)) continue;
        const range = document.createRange();
        range.selectNode(node);
        for (const box of range.getClientRects()) {
          // A line's box is taller than its letters.
          const slack = box.height / 3;
          const cover = covers.find((other) => !other.contains(node) && overlap(other.getBoundingClientRect(), box, slack));
          const line = lines.find((other) => other.node !== node && overlap(other.box, box, slack));
          if (cover || line) faults.push(`${text} / ${cover?.textContent ?? line?.text}`);
          lines.push({ text, box, node });
        }
      }
    }
    return faults;
  });
