// Finds visible text that other text covers.
import type { Locator } from "@playwright/test";

export const overlappingText = (scope: Locator): Promise<string[]> =>
  scope.evaluate((root) => {
    // A tall picture scrolls under its sticky caption, so measure the caption where it comes to rest.
    const caption = root.querySelector<HTMLElement>(".walk-caption");
    caption?.style.setProperty("position", "static");

    const lines: { text: string; box: DOMRect; node: Node }[] = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const [text, parent] = [node.textContent?.trim(), node.parentElement];
      if (!text || !parent?.checkVisibility({ opacityProperty: true, visibilityProperty: true }) || parent.closest(".unseen")) continue;
      const range = document.createRange();
      range.selectNode(node);
      // A range ignores that SVG narrows a text to its `textLength`.
      const drawn = parent.hasAttribute("textLength") ? [parent.getBoundingClientRect()] : [...range.getClientRects()];
      for (const box of drawn) lines.push({ text, box, node });
    }
    caption?.style.removeProperty("position");

    if (lines.length === 0) return ["nothing is drawn"];
    return lines.flatMap((a, index) =>
      lines.slice(0, index).flatMap((b) => {
        const across = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
        const down = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
        // A line's box is taller than its letters, most of all in Korean and Chinese fonts.
        const isCovered = across > 1 && down > 0.4 * Math.min(a.box.height, b.box.height);
        return a.node !== b.node && isCovered ? [`${a.text} / ${b.text}`] : [];
      }),
    );
  });
