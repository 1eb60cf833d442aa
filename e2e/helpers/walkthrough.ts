// Finds the parts of a lesson step's walkthrough.
import { expect, type FrameLocator, type Locator, type Page } from "@playwright/test";

/** The text of the sentence that the picture shows. */
export const sentence = (scope: Page | FrameLocator): Locator => scope.locator(".walk-current:not(.walk-played > *):visible");
export const caption = (scope: Page | FrameLocator): Locator => scope.locator(".walk-caption");
export const decisionLines = (scope: Page | FrameLocator): Locator => scope.locator(".decision-line:visible");
export const subjects = (scope: Page | FrameLocator): Locator => scope.locator("[data-subject]:visible");
/** The button that starts or continues a walkthrough, in any language. */
export const continueButton = (scope: Page | FrameLocator): Locator => scope.locator(".lesson-walk :is([data-action=start], [data-action=continue])");
/** The button that submits an answer, in the bar or in the question. */
export const submitButton = (scope: Page | FrameLocator): Locator => scope.locator("[data-action=submit], .question button.main");
/** The button that stands in for the main one while part of the step is below the screen. */
export const scrollCue = (scope: Page | Locator): Locator => scope.locator("[data-action=scroll-to-question], [data-action=read-on]");
export const runResults = (scope: Page | FrameLocator): Locator => scope.locator(".lesson-run-result:visible");

/** Waits for the scrolling and the move of the focus that follow a click. */
export const settle = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });

/** Takes an embedded step to its end, and calls `look` at every stop. A question gets its last choice. */
export async function walkToEnd(inside: FrameLocator, look: () => Promise<void>): Promise<void> {
  const choice = inside.locator(".question input:enabled:visible").last();
  const next = continueButton(inside).or(submitButton(inside)).filter({ visible: true }).first();
  for (;;) {
    await inside.locator("body").evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await look();
    if (!(await next.count())) return;
    if (await choice.count()) await choice.check();
    await next.click();
  }
}

/** Expects the subject, the decision line, the sentence and the main button to be wholly on the screen, and none to cover another. */
export async function expectSentenceOnScreen(page: Page): Promise<void> {
  const place = `${page.url()}: ${await sentence(page).innerText()}`;
  expect.soft(await subjects(page).count(), place).toBeGreaterThan(0);
  const button = page.locator(".lesson-step .btn.main:visible");
  expect.soft(await button.count(), place).toBe(1);

  const parts = subjects(page).or(decisionLines(page)).or(sentence(page)).or(button);
  const unseen = await parts.evaluateAll((nodes) => {
    const bars = [...document.querySelectorAll(".walk-caption, .lesson-bar")];
    const overlaps = (a: DOMRect, b: DOMRect) => a.left < b.right && b.left < a.right && a.top < b.bottom - 1 && b.top < a.bottom - 1;
    const isUnseen = (node: Element) => {
      const box = node.getBoundingClientRect();
      const covers = (bar: Element) => {
        const other = bar.getBoundingClientRect();
        const x = (Math.max(box.left, other.left) + Math.min(box.right, other.right)) / 2;
        const y = (Math.max(box.top, other.top) + Math.min(box.bottom, other.bottom)) / 2;
        return !bar.contains(node) && overlaps(box, other) && bar.contains(document.elementFromPoint(x, y));
      };
      return box.top < -1 || box.bottom > innerHeight + 1 || bars.some(covers);
    };
    return nodes.filter(isUnseen).map((node) => node.textContent);
  });
  expect.soft(unseen, place).toEqual([]);
}
