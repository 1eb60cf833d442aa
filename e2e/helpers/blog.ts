// A blog of somebody else with widgets in it.
import type { FrameLocator, Locator, Page } from "@playwright/test";
import { host, post, type Host } from "./host";
import { expect, ready, test as base } from "./page";

export { expect, post };

export interface Blog extends Host {
  /** The address of a file of the embedded page. */
  at(path: string): string;
  /** The script of the widgets. */
  script: string;
  /** A widget with a link in it. */
  lab(attributes: string, query?: string): string;
  /** Opens a post that loads embed.js. */
  visit(content: string, options?: Parameters<typeof post>[1]): Promise<unknown>;
}

export const test = base.extend<{ site: Blog }>({
  site: async ({ page, watched, baseURL }, use) => {
    const site = await host();
    watched.origins.add(site.origin);
    const at = (path: string): string => new URL(path, baseURL).href;
    const lab = (attributes: string, query = "?scenario=state-e&v=1"): string =>
      `<highwater-lab ${attributes}><a href="${at(`./${query.replaceAll("&", "&amp;")}`)}">State E in the lab</a></highwater-lab>`;
    const script = `<script async src="${at("embed.js")}"></script>`;
    const visit: Blog["visit"] = (content, options) => page.goto(site.put("/", post(content, { head: script, ...options })));
    await use({ ...site, at, lab, script, visit });
    await site.close();
  },
});

/** The frame that stands in the widget of that number. */
export const widget = (page: Page, nth = 0): FrameLocator => page.locator("highwater-lab").nth(nth).frameLocator("iframe");

export const height = (page: Page, nth = 0): Promise<number> =>
  page
    .locator("highwater-lab")
    .nth(nth)
    .locator("iframe")
    .evaluate((frame) => frame.getBoundingClientRect().height);

/** The frame is as tall as its content, so nothing scrolls in it. */
export async function fits(page: Page, nth = 0): Promise<void> {
  await ready(widget(page, nth));
  const app = widget(page, nth).locator("body");
  const content = (): Promise<number> => app.evaluate((element) => element.getBoundingClientRect().height);
  await expect.poll(async () => Math.abs((await height(page, nth)) - (await content()))).toBeLessThan(2);
}

export const verdict = (inside: FrameLocator): Locator => inside.getByRole("status", { name: "Verdict" });

/** One value of a toggle. */
export const toggle = (inside: FrameLocator, group: string, value: string): Locator =>
  inside.getByRole("radiogroup", { name: group }).getByRole("radio", { name: value, exact: true });

/** Posts messages from the host page to its first frame. */
export const send = (page: Page, ...messages: unknown[]): Promise<void> =>
  page.locator("iframe").first().evaluate((frame: HTMLIFrameElement, all) => {
    for (const message of all) frame.contentWindow?.postMessage(message, "*");
  }, messages);
