// Accessibility: axe on the state that the page is in. Call it in every state that a reader can reach.
import AxeBuilder from "@axe-core/playwright";
import { expect, type Page } from "@playwright/test";

/** Rules of WCAG 2.2 up to AA, and the best practices that axe knows. */
const TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/** In the other theme nothing but the colours is another. */
export const expectContrast = (page: Page): Promise<void> => expectNone(page, { type: "rule", values: ["color-contrast"] });

/** Fails with one line a fault: the rule, the element and what to do. */
export const expectAccessible = (page: Page, without: string[] = []): Promise<void> =>
  expectNone(page, { type: "tag", values: TAGS }, without);

type Rules = Parameters<AxeBuilder["options"]>[0]["runOnly"];

async function expectNone(page: Page, runOnly: Rules, without: string[] = []): Promise<void> {
  // The bar at the foot of the window covers what is scrolled under it; at the end of the page it covers nothing.
  const from = await page.evaluate(() => {
    const place = window.scrollY;
    window.scrollTo({ top: document.documentElement.scrollHeight, behavior: "instant" });
    return place;
  });
  // Buttons fade to the colours of the other theme: half way is a state of no reader.
  // One that never ends, or that stands still out of sight, is not waited for.
  await page.evaluate(() => {
    const over = Promise.allSettled(document.getAnimations().map((animation) => animation.finished));
    return Promise.race([over, new Promise((done) => setTimeout(done, 1000))]).then(() => undefined);
  });
  // A quarter of the time: nobody reads what passed, and without frames no second page has to put results together.
  const { violations } = await new AxeBuilder({ page })
    .options({ runOnly, resultTypes: ["violations"], rules: Object.fromEntries(without.map((rule) => [rule, { enabled: false }])) })
    .setLegacyMode(page.frames().length === 1)
    .analyze();
  await page.evaluate((top) => window.scrollTo({ top, behavior: "instant" }), from);
  const faults = violations.flatMap(({ id, help, nodes }) =>
    nodes
      .map(({ target }) => target.join(" "))
      .map((target) => `${id}: ${target}: ${help}`),
  );
  expect(faults, "axe").toEqual([]);
}
