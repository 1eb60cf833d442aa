// A link made during live play opens what its sender saw.
import type { Browser, FrameLocator, Locator, Page } from "@playwright/test";
import { expect, fits, test, toggle, widget } from "../helpers/blog";
import { Clock } from "../helpers/clock";
import { expectInFullVerdict, hint, playhead, presentCause, withFullVerdict } from "../helpers/lab";
import { open, ready } from "../helpers/page";

const TRAFFIC = "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1";
const INCIDENT = "?script=set_client=java_acks=1~0_traffic_every_500ms_for_60s~3s_pause-fetch_2,3~7s_kill_1";

type Scope = Page | FrameLocator;
const button = (scope: Scope, name: string) => scope.getByRole("button", { name, exact: true });
const row = (scope: Scope, name: string) => scope.getByRole("group", { name, exact: true });
const press = (scope: Scope, broker: number, name: string) => row(scope, `Broker ${broker}`).getByRole("button", { name, exact: true }).click();
const answer = (scope: Scope) => scope.getByRole("status", { name: "Verdict" });
const time = (scope: Scope) => scope.locator(".player-clock");

const NODES = ["Producer", "Broker 1", "Broker 2", "Broker 3", "Consumer"];

/** The clock, the tiles, the reason and the records of each node, which a widget and the lab have alike. */
async function present(scope: Scope) {
  const words = (tiles: Locator) => tiles.locator("dt, dd").allTextContents();
  const behindMore = async () => {
    await button(scope, "More").click();
    const tiles = await words(scope.locator(".running > .verdict"));
    await button(scope, "Show less").click();
    return tiles;
  };
  return {
    time: await time(scope).textContent(),
    tiles: await ("goto" in scope ? withFullVerdict(scope, words) : behindMore()),
    reason: (await presentCause(scope).textContent())?.replace(/\s/g, ""),
    records: await Promise.all(NODES.map((name) => row(scope, name).getByRole("img").getAttribute("aria-label"))),
  };
}

/** The present, with the lab's own result and labels. */
async function presentInLab(page: Page) {
  const labels = await Promise.all(NODES.map((name) => row(page, name).locator(".cl-head, .cl-notes").allTextContents()));
  return { ...(await present(page)), result: await answer(page).getByRole("strong").textContent(), labels };
}

/** Loses records with acks=1, and then flips to acks=all. Leaves the cluster playing. */
async function breakAndFlip(scope: Scope, clock: Clock): Promise<void> {
  const choose = (value: string) => scope.getByRole("radiogroup", { name: "acks", exact: true }).getByRole("radio", { name: value }).check();
  await choose("1");
  await press(scope, 2, "Stall");
  await press(scope, 3, "Stall");
  await clock.advance(3_000);
  await expect(answer(scope)).toContainText(/nothing new for [2-9]\ss/);
  await press(scope, 1, "Crash");
  await scope.getByLabel("Speed").selectOption("4");
  await clock.advance(3_000);
  await expect(answer(scope)).toContainText("records lost");
  await scope.getByLabel("Speed").selectOption("0.5");
  await choose("all");
  await expect(presentCause(scope)).toContainText(/With acks=all, .*Nothing is lost/);
}

/** Opens a link in another browser context, which has its own clock. */
async function openElsewhere(browser: Browser, url: string): Promise<[Page, Clock]> {
  const page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  const clock = await Clock.install(page);
  await page.goto(url);
  await ready(page);
  await expect(page.getByRole("alert")).toHaveCount(0);
  await expect(button(page, "Play")).toBeVisible();
  return [page, clock];
}

test("a shared link opens with the same answer and rows, and plays on", async ({ page, clock, browser }) => {
  test.slow();
  await open(page);
  await page.getByRole("link", { name: "Break a running cluster" }).click();
  await expect(button(page, "Pause")).toBeVisible();
  await clock.advance(1_000);
  await expectInFullVerdict(page, "3 of 3");
  await breakAndFlip(page, clock);

  await button(page, "Share").click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  await expect(dialog).toContainText("Figures and pictures keep the whole run");
  const link = await dialog.getByLabel("Link", { exact: true }).inputValue();
  await page.keyboard.press("Escape");
  await expect(page).toHaveURL(link);

  const [opened, otherClock] = await openElsewhere(browser, link);
  expect(await presentInLab(opened)).toEqual(await presentInLab(page));

  await button(opened, "Play").click();
  await otherClock.advance(1_000);
  await expect(time(opened)).not.toHaveText(await time(page).innerText());
  await button(opened, "Skip to the end").click();
  await expect(button(opened, "Skip to the end")).toBeHidden();
  await expect(opened).toHaveURL(/was\.acks=1&at=end&(?!.*live=)/);
  await opened.context().close();
});

test("Open in the lab takes the present of a widget on another origin along", async ({ page, clock, site, context, browser }) => {
  test.slow();
  await site.visit(site.lab(`buttons="crash,pause" caption="Flip acks."`, TRAFFIC), { filler: 0 });
  await fits(page);
  const inside = widget(page);
  await breakAndFlip(inside, clock);
  await expect(toggle(inside, "acks", "all")).toBeChecked();
  await expect(answer(inside)).toContainText(/With acks=all.*Nothing is lost/);

  // The link must have the instant of its own click, and not that of the flip.
  const flipped = await present(inside);
  await clock.advance(1_000);
  await expect(time(inside)).not.toHaveText(flipped.time ?? "");
  const [tab] = await Promise.all([context.waitForEvent("page"), inside.getByRole("link", { name: "Open in the lab" }).click()]);
  await ready(tab);
  const link = tab.url();
  await tab.close();

  const [opened] = await openElsewhere(browser, link);
  expect(await present(opened)).toEqual(await present(inside));
  await opened.context().close();
});

test("the address bar keeps the instant of the last click while the cluster plays", async ({ page, clock }) => {
  await open(page, TRAFFIC.replace("&v=1", "&at=5000&live=on&v=1"));
  await press(page, 1, "Crash");
  await clock.advance(3_000);
  await expect(answer(page)).toContainText(/stopped for [2-9]/);
  await expect(page).toHaveURL(/kill_1&at=5001(\.\d+)?&live=on/);

  await button(page, "Pause").click();
  await expect(page).not.toHaveURL(/at=5001/);
  const paused = await presentInLab(page);
  await page.reload();
  await ready(page);
  expect(await presentInLab(page)).toEqual(paused);
});

test("a bad value is named, and the rest of the link opens", async ({ page }) => {
  await open(page, `${INCIDENT}&was.acks=2&at=20000&live=on&v=1`);
  await expect(page.getByRole("alert")).toContainText(/was\.acks.*found `2`/);
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "20 s");
  await expect(answer(page)).toContainText("7 records lost");
});

for (const [width, height] of [[1440, 900], [1366, 650], [390, 664]]) {
  test(`a long reason and its hint are never cut at ${width}×${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, `${INCIDENT}&at=20000&live=on&v=1`);
    await expect(presentCause(page)).toContainText("still counts as in sync, but lacks");
    await expect(hint(page)).toContainText("with acks=all");
    for (const part of [answer(page), hint(page)]) await expect(part).toBeInViewport({ ratio: 0.99 });
  });
}
