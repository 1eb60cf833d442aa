// A running cluster that readers can break, in a post and in a lesson.
import type { FrameLocator, Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, height, post, test, toggle, verdict, widget } from "../helpers/blog";
import { editor, seconds, showTab } from "../helpers/lab";
import { open, fits as pageFits, ready } from "../helpers/page";
import { openBuilder, snippetOf } from "../helpers/share";
import { layoutShift, shiftOfLateLoad } from "../helpers/shift";

const TRAFFIC = "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1";
/** The second at which a widget with that traffic opens. */
const OPENING = 2.4;
const COLUMN = { filler: 0, style: "body { max-width: 700px } main { padding-bottom: 200vh }" };

type Scope = FrameLocator | Locator;
const button = (within: Scope, name: string) => within.getByRole("button", { name, exact: true });
// The logs have a group for each broker too, further down.
const broker = (within: Scope, id: number) => within.getByRole("group", { name: `Broker ${id}`, exact: true }).first();
const player = (within: Scope) => within.getByRole("group", { name: "Playback" });
const cause = (within: Scope) => within.getByRole("status", { name: "Present cause" });
const experiment = (page: Page) => page.getByRole("region", { name: /^Experiment/ });

for (const [column, reserved] of [[700, 860], [358, 960]] as const) {
  test(`a reader breaks the cluster of a post ${column} px wide, which never shifts`, async ({ page, clock, site, context }) => {
    await page.setViewportSize({ width: column + 32, height: 1200 });
    const attributes = `buttons="crash,pause" controls="acks" caption="My words." style="display:block;min-height:${reserved}px"`;
    expect(await shiftOfLateLoad(page, site, site.script + site.lab(attributes, TRAFFIC))).toBeLessThan(0.005);
    const inside = widget(page);
    const place = await broker(inside, 3).boundingBox();
    const expectSteady = async () => {
      await fits(page);
      expect(await height(page)).toBe(reserved);
      expect(await broker(inside, 3).boundingBox()).toEqual(place);
    };
    await expect(inside.getByRole("status", { name: "Hint" })).toContainText("Try crashing the leader");
    expect(await seconds(inside)).toBe(OPENING);
    await expectSteady();

    await button(inside, "Play").click();
    await clock.advance(1_000);
    expect(await seconds(inside)).toBeGreaterThan(OPENING);
    await button(broker(inside, 1), "Crash").click();
    await clock.advance(2_000);
    await expect(cause(inside)).toContainText(/Leader 1 crashes.*writes resume at.*session/);
    await button(player(inside), "Pause").click();
    await expectSteady();
    await expectAccessible(page);

    await toggle(inside, "acks", "1").check();
    await expect(inside.getByText("Written for the original settings")).toHaveCount(0);
    await expect(button(broker(inside, 1), "Restart")).toBeVisible();
    await expectSteady();

    const [lab] = await Promise.all([context.waitForEvent("page"), inside.getByRole("link", { name: "Open in the lab" }).click()]);
    await ready(lab);
    await expect(lab.getByRole("alert")).toHaveCount(0);
    await showTab(lab, "Script");
    await expect(editor(lab)).toHaveValue(/acks=1.*traffic.*kill 1/s);
    await lab.close();

    await button(inside, "Skip to the end").click();
    await expect(verdict(inside)).toContainText("Full verdict");
    await fits(page);
    expect(await height(page)).toBe(reserved);
    expect(await layoutShift(page)).toBeLessThan(0.005);

    await button(inside, "Full verdict").click();
    await expect(inside.getByText("1 of 3 brokers had it", { exact: true })).toBeVisible();
    await button(inside, "Reset").click();
    await expect(toggle(inside, "acks", "all")).toBeChecked();
    await expect(button(broker(inside, 1), "Crash")).toBeVisible();
    expect(await seconds(inside)).toBe(OPENING);
    await expectSteady();
  });
}

test("the keyboard loses records, saves them and repairs the cluster in a plain iframe", async ({ page, clock, site }) => {
  const url = site.at(`embed.html${TRAFFIC.replace("&v=1", "&buttons=crash,pause&v=1")}`);
  await page.goto(site.put("/", post(`<iframe src="${url}" title="Cluster" style="width:100%;height:860px;border:0"></iframe>`, COLUMN)));
  const inside = page.frameLocator("iframe");
  await ready(inside);
  await expect(inside.getByRole("main")).toHaveJSProperty("offsetHeight", 860);
  const press = async (target: Locator, key: string, tab = "Tab") => {
    for (let count = 0; count < 30 && !(await target.evaluate((node) => node.matches(":focus"))); count++) await page.keyboard.press(tab);
    await expect(target).toBeFocused();
    await page.keyboard.press(key);
  };

  await press(toggle(inside, "acks", "all"), "ArrowLeft");
  await press(button(broker(inside, 2), "Stall"), "Enter");
  await expect(button(broker(inside, 2), "Resume")).toBeFocused();
  await clock.advance(3_000);
  await press(button(broker(inside, 1), "Crash"), "Enter", "Shift+Tab");
  await expect(button(broker(inside, 1), "Restart")).toBeFocused();
  await clock.advance(11_000);
  await expect(verdict(inside)).toContainText(/\d+ records lost/);

  await press(toggle(inside, "acks", "1"), "ArrowRight", "Shift+Tab");
  await expect(verdict(inside)).toContainText(/No loss.*With acks=all/);
  await press(button(broker(inside, 1), "Restart"), "Enter");
  await expect(button(broker(inside, 1), "Crash")).toBeFocused();
  await press(button(inside, "Reset"), "Space");
  await expect(button(inside, "Play")).toBeVisible();
});

test("the clock stops while the widget is off screen", async ({ page, clock, site }) => {
  await site.visit(site.lab(`buttons="stop" autoplay`, TRAFFIC), COLUMN);
  await fits(page);
  const inside = widget(page);
  const playedIn = async (ms: number) => {
    const before = await seconds(inside);
    await clock.advance(ms);
    return (await seconds(inside)) - before;
  };
  // The widget learns of each scroll from an observer, which the clock does not control.
  await expect.poll(() => playedIn(500)).toBeGreaterThan(0);

  await page.evaluate(() => scrollTo(0, 1500));
  await expect.poll(() => playedIn(1_000)).toBe(0);
  await page.evaluate(() => scrollTo(0, 0));
  await expect.poll(() => playedIn(500)).toBeGreaterThan(0);
});

test("embed.js reserves the height for buttons before the app loads @phone", async ({ page, site, isMobile }) => {
  await page.route("**/*.wasm", () => {});
  await page.goto(site.put("/", post(site.lab(`buttons="crash"`, TRAFFIC), { head: site.script })), { waitUntil: "commit" });
  await expect(page.locator("highwater-lab")).toHaveJSProperty("offsetHeight", isMobile ? 960 : 860);
});

test("Share makes a figure that readers can break, if its script has traffic", async ({ page, clock, site }) => {
  const dialog = await openBuilder(page, "?scenario=state-e&v=1");
  await expect(dialog.getByLabel("Readers can break it")).toBeDisabled();
  await expect(dialog.getByText("switch on “Keep sending”")).toBeVisible();

  await openBuilder(page, TRAFFIC);
  await dialog.getByLabel("Readers can break it").check();
  await expect(dialog.getByRole("textbox", { name: "Snippet" })).toHaveValue(/buttons="crash,pause"/);
  expect(await snippetOf(dialog)).toContain('height="580,700"');
  expect(await shiftOfLateLoad(page, site, await snippetOf(dialog))).toBeLessThan(0.005);
  await expect(widget(page).getByRole("radiogroup")).toHaveCount(4);
  await expect(widget(page).getByRole("group", { name: "Timelines" }).getByRole("slider")).toHaveAccessibleName(/Producer acks.*Follower HW lag.*Consumer visibility/);
  await button(broker(widget(page), 3), "Stall").click();
  await clock.advance(2_000);
  await expect(cause(widget(page))).toContainText("broker 3");
});

test("Share measures the charts of a figure that readers can break", async ({ page }) => {
  const dialog = await openBuilder(page, TRAFFIC);
  await dialog.getByLabel("Readers can break it").check();
  const snippet = dialog.getByRole("textbox", { name: "Snippet" });
  await expect(snippet).toHaveValue(/height="580,700"/);

  await dialog.getByText("More", { exact: true }).click();
  await dialog.getByLabel("Follower HW lag").uncheck();
  await expect(snippet).toHaveValue(/show="acks,visibility".*height="480,580"/);
  await dialog.getByRole("checkbox", { name: "Cluster", exact: true }).check();
  await expect(snippet).toHaveValue(/show="acks,visibility,cluster".*height="7\d0,[89]\d0"/);
});

test("an experiment loads below the last step, and Show me solves it @phone", async ({ page, clock }) => {
  await open(page, "lessons/en/acks-on-one-script/");
  const section = experiment(page);
  await expect(section).toHaveCount(0);
  await page.setViewportSize({ width: page.viewportSize()?.width ?? 0, height: 600 });
  await page.getByRole("list", { name: "Steps" }).getByRole("link").last().click();
  await expect(section).toContainText("Lose acknowledged records");
  await expect(broker(section, 1)).toHaveCount(0);

  await section.getByRole("heading").evaluate((heading) => heading.scrollIntoView());
  await expect(button(player(section), "Play")).toBeInViewport({ ratio: 1 });
  await button(section, "Show me").click();
  const answer = section.getByRole("status", { name: "Verdict" });
  await expect(answer).toBeInViewport();
  await section.getByLabel("Speed").selectOption("8");
  await clock.advance(5_000);
  await expect(answer).toContainText("records lost");
  await expect(section.getByText("does not count. To see the rest: switch acks to all")).toBeInViewport();
  await section.getByRole("radio", { name: "all" }).check();
  await expect(answer).toContainText("No loss");
  await expect(answer).toContainText(/With acks=all, .* had no ack yet/);

  await button(player(section), "Skip to the end").click();
  await expect(section).toContainText("those records were acknowledged, and are now lost");
  await pageFits(page);
  await expectAccessible(page);

  await button(section, "Full verdict").click();
  await expect(page.getByRole("dialog", { name: "Full verdict" })).toContainText("2 of 3 brokers had it");
  await page.keyboard.press("Escape");
  await expect(button(section, "Full verdict")).toBeFocused();
});

test("an embedded lesson's experiment is the one-screen figure", async ({ page, site }) => {
  await site.visit(`<iframe title="Lesson" width="700" height="860" src="${site.at("lessons/en/acks-on-one-script/?embed=1")}"></iframe>`);
  const lesson = page.frameLocator("iframe");
  await lesson.locator("html[data-app=ready]").waitFor();
  await lesson.getByRole("list", { name: "Steps" }).getByRole("link").last().click();
  const section = lesson.getByRole("region", { name: /^Experiment/ });
  await section.getByRole("heading").evaluate((heading) => heading.scrollIntoView());
  await expect(section.getByRole("status", { name: "Verdict" })).toContainText("No loss");
  await expect(button(section.getByRole("group", { name: "Timelines" }), "Crash")).toHaveCount(3);
  expect((await section.boundingBox())?.height).toBeLessThan(1000);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("an experiment has its task and its explanation", async ({ page }) => {
    await page.goto("lessons/en/first-ten-minutes/");
    await experiment(page).getByText("What it shows").click();
    await expect(experiment(page).getByText("No record is lost")).toBeVisible();
    expect((await experiment(page).boundingBox())?.height).toBeLessThan(400);
  });
});
