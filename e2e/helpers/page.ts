// The test object of every browser test: it watches the page, and a test fails when the page complained or asked
// another origin, whatever else the test was about.
import { expect, test as base, type FrameLocator, type Page } from "@playwright/test";
import { Clock } from "./clock";

export { expect };

/** What the page did that it must not do. */
export interface Watched {
  /** Console errors and warnings, uncaught exceptions and failed requests. */
  complaints: string[];
  /** Requests to another origin than the page's own. */
  foreign: string[];
  /** Origins of a test that has more than one on purpose. */
  origins: Set<string>;
  /** A test that provokes a complaint on purpose says here that it is expected. */
  expected: RegExp[];
}

export const test = base.extend<{ watched: Watched; clock: Clock }>({
  clock: async ({ page }, use) => use(await Clock.install(page)),
  watched: [
    async ({ page, baseURL, javaScriptEnabled }, use) => {
      const origins = new Set([new URL(baseURL ?? "").origin]);
      const watched: Watched = { complaints: [], foreign: [], origins, expected: [] };
      // Without scripts, Chromium warns of the app's preloads if the page stays open for a few seconds.
      if (!javaScriptEnabled) watched.expected.push(/was preloaded using link preload but not used/);
      page.on("console", (message) => {
        if (message.type() === "error" || message.type() === "warning") {
          watched.complaints.push(`console ${message.type()}: ${message.text()} (${message.location().url})`);
        }
      });
      page.on("pageerror", (error) => watched.complaints.push(`exception: ${error.message}`));
      page.on("request", (request) => {
        const url = new URL(request.url());
        if (url.protocol.startsWith("http") && !origins.has(url.origin)) {
          watched.foreign.push(request.url());
        }
      });
      page.on("response", (response) => {
        if (response.status() >= 400) {
          watched.complaints.push(`${response.status()}: ${response.url()}`);
        }
      });
      await use(watched);
      const unexpected = watched.complaints.filter((text) => !watched.expected.some((pattern) => pattern.test(text)));
      expect(unexpected, "the page complained").toEqual([]);
      expect(watched.foreign, "requests to another origin").toEqual([]);
    },
    { auto: true },
  ],
});

/** Waits until the app has mounted in a page or a frame. */
export async function ready(page: Page | FrameLocator): Promise<void> {
  await expect(page.locator("html")).toHaveAttribute("data-app", "ready", { timeout: 30_000 });
}

/** Opens a URL relative to the site root, such as "?lang=ko" or "check/en/". */
export async function open(page: Page, path = ""): Promise<void> {
  await page.goto(`./${path}`);
  await ready(page);
}

/** Nothing makes the page wider than the window. Not against `innerWidth`: a phone zooms out of a page that is too wide, and both grow. */
export async function fits(page: Page): Promise<void> {
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  expect(width, "nothing widens the page").toBeLessThanOrEqual(page.viewportSize()!.width);
}
