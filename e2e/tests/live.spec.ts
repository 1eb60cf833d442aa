// A script with traffic plays on a linear clock, and shows only the present.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { button, editor, expectInFullVerdict, playhead, seconds, selectedTab, showDetails, showTab, timelines, toggle, verdict, withFullVerdict } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";

const LOSS = "?scenario=four-toggles-traffic&v=1";

const broker = (page: Page, id: number) => page.getByRole("group", { name: `Broker ${id}`, exact: true });
const keepSending = (page: Page) => page.getByRole("switch", { name: "Keep sending" });
const setSpeed = (page: Page, speed: string) => page.getByRole("combobox", { name: "Speed" }).selectOption(speed);

// The other tests of live play control the clock.
test("the running cluster plays in real time", async ({ page }) => {
  await open(page);
  await page.getByRole("link", { name: "Break a running cluster" }).click();
  await expectInFullVerdict(page, "3 of 3");
  await expect.poll(() => seconds(page.getByRole("group", { name: "Playback" }))).toBeGreaterThan(2);
});

test("a visitor crashes a leader under load in two clicks, and shares the incident", async ({ page, clock, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page);
  await page.getByRole("link", { name: "Break a running cluster" }).click();
  await expect(keepSending(page)).toBeChecked();
  await clock.advance(1_000);
  await expectInFullVerdict(page, "3 of 3");
  await button(broker(page, 1), "Crash").click();
  await clock.advance(2_000);
  await expect(verdict(page)).toContainText(/stopped for \d\ss/);
  await expect(page.getByRole("log").getByText("Writes: stopped", { exact: true })).toBeAttached();

  await setSpeed(page, "2");
  await clock.advance(5_000);
  await expectInFullVerdict(page, "earlier: stopped for");
  await button(broker(page, 1), "Restart").click();
  await toggle(page, "acks", "1").check();
  await expectInFullVerdict(page, "1 of 3");
  await expect(button(page.getByRole("group", { name: "Playback" }), "Pause")).toBeVisible();

  await button(page, "Share").click();
  await button(page, "Copy link").click();
  await expect(button(page, "Copied")).toBeVisible();
  await page.keyboard.press("Escape");
  // The closed dialog returns the focus to its button, which could take the next key.
  await expect(page.locator("dialog")).toHaveCount(0);
  await expect(button(page, "Share")).toBeFocused();
  await playhead(page).press("End");
  await expectInFullVerdict(page, "nothing lost");
  const answer = () => withFullVerdict(page, (dialog) => dialog.locator("dd, strong").allTextContents());
  const expected = await answer();

  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await ready(page);
  await playhead(page).press("End");
  expect(await answer()).toEqual(expected);
  await showTab(page, "Script");
  await expect(editor(page)).toHaveValue(/acks=1.*traffic every.*kill 1.*start 1/s);
});

test("with reduced motion it waits for Play, and no view tells of the later loss", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${LOSS}#autoplay`);
  await expectInFullVerdict(page, "no ack yet");
  await expect(button(page, "Play")).toBeVisible();
  await playhead(page).fill("3000");
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "12 s");
  await expectInFullVerdict(page, "no loss up to now");
  await expect(page).not.toHaveTitle(/lost/);
  await expectAccessible(page);

  const expectNoEnding = () => expect(page.getByRole("main")).not.toContainText(/(were|then|records|m18) lost|lost (after|silently)|prevented by|m80/);
  for (const name of ["Story", "Steps", "Charts"]) {
    await showTab(page, name);
    await expectNoEnding();
  }
  for (const name of ["Events", "All settings compared", "Records"]) {
    await showDetails(page, name);
    await expectNoEnding();
  }

  await button(page.getByRole("tabpanel"), "Skip to the end").click();
  await expect(verdict(page)).toContainText("10 records lost");
});

test("Keep sending opens Charts, a hidden tab pauses it, and switching it off gives the answer", async ({ page, clock }) => {
  await open(page, "?script=set_client=java&v=1");
  await expect(selectedTab(page)).toHaveText("Story");
  await keepSending(page).click();
  await expect(selectedTab(page)).toHaveText("Charts");
  await clock.advance(1_000);
  await expectInFullVerdict(page, "3 of 3");

  // Playwright keeps every page visible.
  await page.evaluate(() => {
    Object.defineProperty(document, "hidden", { value: true });
    document.dispatchEvent(new Event("visibilitychange", { bubbles: true }));
  });
  await expect(button(page, "Play")).toBeVisible();
  await expect(verdict(page)).toContainText("No loss up to now");

  await keepSending(page).click();
  await expect(keepSending(page)).not.toBeChecked();
  await expect(verdict(page)).toContainText("Nothing lost");
});

test("switching Keep sending off stays in the incident, and plays on until no record waits", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "?script=set_client=java~0_traffic_every_500ms_for_60s~4s_pause-fetch_3&v=1#autoplay");
  await playhead(page).fill("2000");
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "12 s");

  await keepSending(page).click();
  await expect(keepSending(page)).not.toBeChecked();
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "12 s");
  await expectInFullVerdict(page, "no loss up to now");

  await setSpeed(page, "8");
  await button(page, "Play").click();
  await clock.advance(2_000);
  await expect(verdict(page)).toContainText(/stopped for [23]\d\ss/);
  await clock.advance(3_000);
  await expectInFullVerdict(page, "nothing lost");
});

test("the running cluster outlasts its first minute, without an undo step or a history entry", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page);
  await page.getByRole("link", { name: "Break a running cluster" }).click();
  await expect(keepSending(page)).toBeChecked();
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();

  await playhead(page).fill("9900");
  await button(page, "Play").click();
  await clock.advance(3_000);
  await expect(page.locator(".player-clock")).toHaveText(/^6[1-9]/);
  await expect(keepSending(page)).toBeChecked();
  await expect(page).toHaveURL(/for_120s/);
  await expect(button(page, "Undo")).toBeDisabled();
  expect(await entries()).toBe(before);
});

test("after a reload, Keep sending still extends the traffic", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "?script=set_client=java&v=1");
  await keepSending(page).click();
  await expect(page).toHaveURL(/for_60s/);
  await page.reload();
  await ready(page);
  await expect(keepSending(page)).toBeChecked();

  await playhead(page).fill("9900");
  await button(page, "Play").click();
  await clock.advance(3_000);
  await expect(page).toHaveURL(/for_120s/);
  await expect(keepSending(page)).toBeChecked();
});

test("a linked script with traffic ends as it was written", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "?script=set_client=java~0_traffic_every_500ms_for_20s&v=1#autoplay");
  await playhead(page).fill("9500");
  await button(page, "Play").click();
  await clock.advance(2_000);
  await expect(verdict(page)).toContainText("Nothing lost");
  await showTab(page, "Script");
  await expect(editor(page)).toHaveValue(/for 20s/);
});

test("a widget waits for Play, and then plays both compared runs live", async ({ page, clock }) => {
  await open(page, `embed.html${LOSS}&b.elr=on`);
  await expect(verdict(page)).toContainText("10 records lost m9–m18");
  await button(page, "Play").click();
  await expect(verdict(page)).toContainText("no loss up to now");
  await playhead(page).fill("9000");
  await expect(verdict(page)).toContainText(/A 10 records lost.*B no loss up to now/);

  await setSpeed(page, "8");
  await button(page, "Play").click();
  await clock.advance(2_000);
  await expect(verdict(page)).toContainText("10 records lost m9–m18");
});

test("a rewind shows the clicks that will still fire", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1#autoplay");
  await playhead(page).fill("1000");
  await button(broker(page, 1), "Crash").click();
  await expect(timelines(page).getByText("crashed", { exact: true })).toBeVisible();

  const mark = timelines(page).getByText("crash", { exact: true });
  await expect(mark).toHaveCount(0);
  await playhead(page).press("Home");
  await expect(mark).toBeInViewport();
  await expect(timelines(page)).not.toContainText(/crashed|no leader/);

  await playhead(page).fill("2000");
  await expect(mark).toHaveCount(0);
});
