// The running cluster says why: the reason under the result, the countdowns and the moving connections.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, height, test, widget } from "../helpers/blog";
import { box, button, expectInFullVerdict, hint, playhead, presentCause, timelines, verdict } from "../helpers/lab";
import { open } from "../helpers/page";

const PAUSED_FOLLOWER = "?script=set_client=java~0_traffic_every_500ms_for_60s~4.3s_pause-fetch_3&v=1";
const LOSS = "?scenario=four-toggles-traffic&v=1";
const COLUMN = { filler: 0, style: "body { max-width: 700px } main { padding-bottom: 200vh }" };

const card = (page: Page, name: string) => page.getByRole("group", { name, exact: true });

/** Opens live play, paused at its start. */
async function cue(page: Page, query: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${query}#autoplay`);
  await expect(verdict(page)).toContainText("No loss up to now");
}

/** Moves the playhead of a run whose traffic lasts a minute. */
async function seek(page: Page, seconds: number): Promise<void> {
  await playhead(page).fill(String(Math.round((seconds / 60) * 10_000)));
}

test("the hint suggests a fault, the reason explains it, and the charts stay in place @phone", async ({ page }) => {
  await cue(page, PAUSED_FOLLOWER);
  await seek(page, 2);
  await expect(hint(page)).toHaveText("Try crashing the leader, or stalling a follower. To lose records, first set acks=1");
  await expect(hint(page)).toBeInViewport({ ratio: 0.99 });
  const distance = async () => (await box(timelines(page))).y - (await box(card(page, "Producer"))).y;
  const before = await distance();

  await seek(page, 20);
  await expect(presentCause(page)).toContainText(/broker 3.*replica\.lag\.time\.max\.ms/i);
  await expect(hint(page)).toBeEmpty();
  expect(await distance()).toBe(before);
  await expectAccessible(page);

  // No cause is this long, but any text must stay readable.
  await presentCause(page).evaluate((line) => line.append("Writes wait for broker 3. ".repeat(40)));
  expect(await distance()).toBe(before);
  await button(page, "Full verdict").focus();
  await expect(button(page, "Full verdict")).toBeInViewport({ ratio: 0.9 });
});

test("the line does not change while its cause lasts, and the card counts down to the next check", async ({ page }) => {
  await cue(page, PAUSED_FOLLOWER);
  await seek(page, 10);
  const timer = card(page, "Broker 3").getByRole("timer");
  await expect(timer).toHaveText(/may leave ISR in 24\.\d\ss/);
  const changes = await presentCause(page).evaluateHandle((line) => {
    const seen: MutationRecord[] = [];
    new MutationObserver((records) => seen.push(...records)).observe(line, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  await seek(page, 20);
  await expect(timer).toHaveText(/may leave ISR in 14\.\d\ss/);
  expect(await changes.evaluate((seen) => seen.length)).toBe(0);

  await seek(page, 40);
  await expect(timer).toHaveText("leaves ISR at next check");
  await seek(page, 55);
  await expect(timer).toHaveCount(0);
  expect(await changes.evaluate((seen) => seen.length)).toBeGreaterThan(0);
});

test("a comparison has one reason until its runs differ, and then says why they do", async ({ page }) => {
  await cue(page, `${LOSS}&b.elr=on`);
  await playhead(page).fill("500");
  await expect(presentCause(page)).toHaveText("With acks=all, the leader acknowledges a write once every in-sync replica has it.");
  await playhead(page).fill("9000");
  await expect(verdict(page)).toContainText(/A ELR off 10\srecords lost.*B ELR on No loss up to now/);
  await expect(presentCause(page)).toContainText("With ELR on, broker 3 stayed eligible");
  await expectInFullVerdict(page, "m9–m18");
});

test("dashes move on the connections that carry records, only while playing and with motion", async ({ page, clock }) => {
  const moving = () => card(page, "Cluster").evaluate((cluster) => cluster.getAnimations({ subtree: true }).filter((it) => it instanceof CSSAnimation && it.animationName === "cl-flow").length);
  await cue(page, "?script=set_client=java_acks=1~0_traffic_every_500ms_for_60s&v=1");
  await button(page, "Play").click();
  await clock.advance(1_000);
  await expect(card(page, "Consumer")).toContainText(/[1-9] read/);
  expect(await moving()).toBe(0);

  await page.emulateMedia({ reducedMotion: "no-preference" });
  await expect.poll(moving).toBe(4);
  // With acks=1, the writes and broker 2's fetches go on.
  await button(card(page, "Broker 3"), "Stall").click();
  await clock.advance(2_000);
  await expect.poll(moving).toBe(2);
  await button(card(page, "Playback"), "Pause").click();
  await expect.poll(moving).toBe(0);
});

test("a widget has the line within its height, beside Play, and suggests no button @phone", async ({ page, clock, site, isMobile }) => {
  await site.visit(site.lab("", LOSS), COLUMN);
  await fits(page);
  const inside = widget(page);
  const play = inside.getByRole("button", { name: "Play", exact: true });
  await play.click();
  await clock.advance(500);
  await inside.getByRole("button", { name: "Pause", exact: true }).click();
  for (const position of ["500", "4000", "9000"]) {
    await inside.getByRole("group", { name: "Playback" }).getByRole("slider").fill(position);
    await expect(presentCause(inside)).toBeInViewport();
    await expect(presentCause(inside)).not.toContainText("Try crashing");
    await fits(page);
    expect(await height(page)).toBe(640);
  }
  const charts = await box(inside.getByRole("slider", { name: /^Charts/ }));
  expect((await box(play)).y < charts.y, "Play is above the charts").toBe(isMobile);
});

for (const attribute of [`answer="off"`, `question="lost"`]) {
  test(`a widget with ${attribute} plays without the line`, async ({ page, clock, site }) => {
    await site.visit(site.lab(attribute, LOSS), COLUMN);
    await fits(page);
    await widget(page).getByRole("button", { name: "Play", exact: true }).click();
    await clock.advance(500);
    await expect(widget(page).getByRole("button", { name: "Pause", exact: true })).toBeVisible();
    await expect(presentCause(widget(page))).toHaveCount(0);
  });
}
