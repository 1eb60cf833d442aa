// No sentence, legend or axis is cut off in the lab, on the front page or in a widget.
import { readdirSync } from "node:fs";
import type { FrameLocator, Page } from "@playwright/test";
import { expect, fits, height, test, widget } from "../helpers/blog";
import { clippedText } from "../helpers/clipping";
import { figureIds, showFigure } from "../helpers/gallery";
import { box, button, clusters, LAB, scrollToPanel, story, timelines, title, verdict } from "../helpers/lab";
import { coveredClusterText, labelFaults } from "../helpers/labels";
import { fits as fitsWindow, open } from "../helpers/page";

const LOSS = "script=set_acks=1~set_client=java~900_pause-fetch_2~1.8s_pause-fetch_3~2.7s_produce~45.9s_kill_1";
const [LAPTOP, PHONE] = [{ width: 1366, height: 650 }, { width: 390, height: 664 }];
const COLUMN = { filler: 0, style: "body { max-width: 700px }" };
const LANGUAGES = ["en", "ko", "zh"];
const SCENARIOS = readdirSync(new URL("../../scenarios", import.meta.url)).map((file) => file.replace(".hw", ""));

async function expectWhole(scope: Page | FrameLocator, place: string): Promise<void> {
  await expect(scope.locator(".prevention[aria-busy=true]:not([hidden])")).toHaveCount(0, { timeout: 60_000 });
  await expect.poll(() => clippedText(scope), place).toEqual([]);
}

async function expectWholeLab(page: Page, query: string): Promise<void> {
  await page.setViewportSize(LAPTOP);
  await open(page, `?${query}&v=1`);
  for (const [index, view] of ["Charts", "Story"].entries()) {
    await page.getByRole("tab").nth(index).click();
    for (const size of [PHONE, LAPTOP]) {
      await page.setViewportSize(size);
      await expectWhole(page, `${query}, ${view} at ${size.width} px`);
    }
    await scrollToPanel(page);
    const [panel, player] = [await box(page.getByRole("tabpanel")), await box(page.locator(".player"))];
    expect(player.y + player.height, `${query}: the player covers the view`).toBeLessThanOrEqual(panel.y + 1);
  }
}

for (const query of [LOSS, `${LOSS}&b.acks=all&lang=ko`, "scenario=crash-or-shutdown&lang=zh", "scenario=four-toggles&b.eligible.leader.replicas=on"]) {
  test(`nothing is cut off in the lab with ${query}`, ({ page }) => expectWholeLab(page, query));
}

test("nothing is cut off on the front page", async ({ page }) => {
  for (const lang of LANGUAGES) {
    await open(page, `?lang=${lang}`);
    for (const size of [PHONE, LAPTOP]) {
      await page.setViewportSize(size);
      await expectWhole(page, `${lang} at ${size.width} px`);
    }
  }
});

test("nothing is cut off in DejaVu Sans, the widest font that a system falls back to", async ({ page }) => {
  // Verdana is as wide, and stands in on macOS and Windows.
  await page.addInitScript(() =>
    addEventListener("DOMContentLoaded", () => document.documentElement.style.setProperty("--sans", '"DejaVu Sans", Verdana')),
  );
  await open(page);
  await expect(title(page)).toHaveCSS("font-family", /^"DejaVu Sans"/);
  for (const size of [PHONE, LAPTOP]) {
    await page.setViewportSize(size);
    await expectWhole(page, `the front page at ${size.width} px`);
    await expect.poll(() => labelFaults(page)).toEqual([]);
    await fitsWindow(page);
  }
  await expectWholeLab(page, LOSS);
});

test("the check notices a sentence in a small scroll box", async ({ page }) => {
  await open(page, LAB);
  await verdict(page).evaluate((element) => Object.assign(element.style, { display: "block", height: "30px", overflow: "auto" }));
  expect((await clippedText(page)).join()).toMatch(/cut by verdict.*: Full verdict/);
});

test("the check notices a control over a name", async ({ page }) => {
  await open(page, "?script=0_produce&v=1");
  await button(page, "Send a record").evaluate((send) => {
    const name = send.closest(".cl-card")?.querySelector("b")?.getBoundingClientRect();
    Object.assign(send.style, { position: "fixed", left: `${name?.left}px`, top: `${name?.top}px` });
  });
  expect(await clippedText(page)).toContain("covered by Send a record: Producer");
  expect(await coveredClusterText(page)).toContain("Producer / Send a record");
});

test("on a short screen Charts has the four tracks of A and B on one axis", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await open(page, `?${LOSS}&b.acks=all&view=charts&v=1`);
  await scrollToPanel(page);
  const charts = timelines(page).getByRole("slider");
  await expect(charts).toBeInViewport({ ratio: 0.99 });
  await expect(charts.locator(".chart-title")).toHaveText(["Brokers", "Producer acks", "Follower HW lag", "Consumer visibility"]);
  for (const name of ["A: acks=1", "B: acks=all"]) await expect(charts.getByText(name)).toHaveCount(4);
  await expect(charts.getByText("100 s", { exact: true })).toHaveCount(1);
  await expect(charts.getByText(/^crashed/).first()).toBeInViewport();
});

test("on a short screen Charts has a ribbon for each of six brokers", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 540 });
  await open(page, "?script=set_replicas=1,2,3,4,5,6~0_produce~1s_kill_1,2,3,4,5,6&view=charts&v=1");
  for (const name of [/^Leader's HW$/, /^Broker 1$/, /^Broker 6$/]) {
    await timelines(page).getByText(name).scrollIntoViewIfNeeded();
    await expect(timelines(page).getByText(name)).toBeInViewport({ ratio: 0.99 });
  }
});

test("on a short screen the player leaves the controller and the legend in view", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await open(page, `?${LOSS}&view=charts&at=3000&v=1`);
  const cluster = clusters(page);
  await expect(cluster.getByRole("list", { name: "Legend" })).toBeInViewport({ ratio: 0.99 });
  const [above, player] = [await box(cluster), await box(page.getByRole("group", { name: "Playback" }))];
  expect(above.y + above.height).toBeLessThanOrEqual(player.y + 1);
});

test("on a short screen Story opens at the playhead's row, which has the loss", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await open(page, `?${LOSS}&b.acks=all&v=1`);
  await scrollToPanel(page);
  await expect(story(page).getByText("m1 lost")).toBeInViewport({ ratio: 0.99 });
  await expect(page.getByRole("tabpanel").getByText("Legend")).toBeInViewport({ ratio: 0.99 });
});

for (const [scenario, attributes] of [
  ["input-unclean", ""],
  ["crash-or-shutdown", `lang="ko"`],
  ["stalled-follower", `height="content"`],
  ["zone-loss", `show="cluster" lang="zh"`],
]) {
  test(`nothing is cut off in a widget of ${scenario} with [${attributes}]`, async ({ page, site }) => {
    await site.visit(site.lab(attributes, `?scenario=${scenario}&v=1`), COLUMN);
    await fits(page);
    await expectWhole(widget(page), scenario);
  });
}

test("a diagram that cannot fit its widget ends in a button that shows the rest", async ({ page, site }) => {
  await site.visit(site.lab(`view="steps" at="0"`, LAB), COLUMN);
  await fits(page);
  await expectWhole(widget(page), "collapsed");
  expect(await height(page)).toBe(640);
  const rest = widget(page).getByRole("button", { name: "Show the rest" });
  await rest.click();
  await expect.poll(() => height(page)).toBeGreaterThan(640);
  await expect(rest).toBeHidden();
});

for (const lang of LANGUAGES) {
  test(`the gallery's figures are whole, in ${lang} ${lang === "en" ? "" : "@full"}`, async ({ page }) => {
    test.slow();
    await open(page, `gallery/${lang}/`);
    const ids = await figureIds(page);
    expect(ids.length).toBeGreaterThan(5);
    for (const [index, id] of ids.entries()) {
      const figure = page.locator("highwater-lab").nth(index);
      // The default run takes the figures of the cluster, which have the least room to spare.
      if (!process.env.HIGHWATER_FULL && !(await figure.evaluate((lab) => lab.outerHTML.includes("cluster")))) continue;
      await showFigure(page, id);
      await figure.hover();
      await fits(page, index);
      await expectWhole(widget(page, index), id);
      await expect(widget(page, index).locator("[data-cut]")).toHaveCount(0);
    }
  });
}

for (const [index, scenario] of SCENARIOS.entries()) {
  test(`nothing is cut off in ${scenario} @full`, async ({ page, site }) => {
    const lang = (offset: number) => LANGUAGES[(index + offset) % LANGUAGES.length];
    await expectWholeLab(page, `scenario=${scenario}&lang=${lang(0)}`);
    await site.visit(site.lab(`lang="${lang(1)}"`, `?scenario=${scenario}&v=1`), COLUMN);
    await fits(page);
    await expectWhole(widget(page), "widget");
    expect(await height(page)).toBe(640);
  });
}
