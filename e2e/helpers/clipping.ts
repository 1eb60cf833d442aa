// Finds text that a box cuts off, fades out or covers.
import type { FrameLocator, Page } from "@playwright/test";

/**
 * Lists the clipped text of a page or a widget. Only the rows of a diagram may be out of view: in a tall box that scrolls, or
 * in a widget above its "Show the rest" button. So may those of a timed list that has to scroll.
 */
export const clippedText = (scope: Page | FrameLocator): Promise<string[]> =>
  scope.getByRole("main").evaluate((main) => {
    const TALL = 200;
    const hasRestButton = main.querySelector(".widget-rest")?.checkVisibility() ?? false;
    const caption = main.querySelector(".widget .player-caption");
    const mayHideRows = (box: Element) =>
      box.matches("[data-cut]")
        ? hasRestButton && !box.matches(".chart-box")
        : box.matches("[data-fit=scrolls] .cause") ||
          (box.matches(".timelines-scroll, .messages-scroll") && getComputedStyle(box).overflowY === "auto" && box.clientHeight >= TALL);

    const fault = (parent: Element, line: DOMRect): string | undefined => {
      // A line's box is a little taller than its letters.
      const [top, bottom] = [line.top + 3, line.bottom - 3];
      for (let box: Element | null = parent; box && box !== document.body; box = box.parentElement) {
        const [style, edges] = [getComputedStyle(box), box.getBoundingClientRect()];
        if (style.clipPath !== "none" || mayHideRows(box)) return;
        // In a narrow record row, a fault and its countdown displace HW and LEO, but never a part of them.
        if (box.matches(".rec-words") && parent.closest(".rec-offsets") && line.top >= edges.bottom) return;
        // The same holds for what the leader sees, beside a stage's offsets.
        if (box.matches(".cl-offsets") && parent.closest(".cl-badge") && line.top >= edges.bottom - 1) return;
        const name = box.getAttribute("class") ?? box.tagName;
        if (style.overflowY !== "visible" && (top < edges.top || bottom > edges.bottom)) return `cut by ${name}`;
        if (style.overflowX !== "visible" && (line.left < edges.left - 1 || line.right > edges.right + 1)) return `cut by ${name}`;
        if (style.maskImage.includes("to top") && bottom > edges.bottom - 12) return `faded by ${name}`;
      }
      const covers = (control: Element) => {
        const edges = control.getBoundingClientRect();
        const overlaps = edges.left < line.right - 1 && edges.right > line.left + 1 && edges.top < bottom && edges.bottom > top;
        return overlaps && !control.contains(parent) && control.checkVisibility({ visibilityProperty: true });
      };
      const cover = [...(parent.closest(".cl-board")?.querySelectorAll(".btn, .cl-message") ?? [])].find(covers);
      if (cover) return `covered by ${cover.textContent}`;
      if (!caption?.checkVisibility() || !parent.closest(".widget-diagrams")) return;
      return bottom > caption.getBoundingClientRect().top ? "covered by the caption" : undefined;
    };

    const faults = new Set<string>();
    const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const [text, parent] = [node.textContent?.trim(), node.parentElement];
      if (!text || !parent?.checkVisibility({ visibilityProperty: true })) continue;
      const range = document.createRange();
      range.selectNode(node);
      // A range ignores that SVG narrows a text to its `textLength`.
      for (const line of parent.hasAttribute("textLength") ? [parent.getBoundingClientRect()] : [...range.getClientRects()]) {
        const found = line.width > 0 && fault(parent, line);
        if (found) faults.add(`${found}: ${text}`);
      }
    }
    return [...faults];
  });
