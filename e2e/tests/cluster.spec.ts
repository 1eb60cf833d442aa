import { readFile } from "node:fs/promises";
import type { Locator, Page } from "@playwright/test";
import { expectAccessible, expectContrast } from "../helpers/axe";
import { box, editor, showTab, stageSentence, startNew } from "../helpers/lab";
import { coveredClusterText } from "../helpers/labels";
import { expect, fits, open, test } from "../helpers/page";

const LOSS = "?scenario=acknowledged-by-one&v=1";

const group = (within: Page | Locator, name: string) => within.getByRole("group", { name, exact: true });
const button = (within: Page | Locator, name: string) => within.getByRole("button", { name, exact: true });
const card = (page: Page, name: string) => group(group(page, "Cluster"), name);
const log = (page: Page, broker: number) => card(page, `Broker ${broker}`).getByRole("img");
const player = (page: Page) => group(page, "Playback");

/** Clicks a control that must be reachable without scrolling. */
async function press(control: Locator): Promise<void> {
  await expect(control).toBeInViewport({ ratio: 0.99 });
  await control.click();
}

const finished = (page: Page) => expect(button(player(page), "Play")).toBeVisible({ timeout: 30_000 });

test("New, send, crash, restart, send succeeds and gives a script @phone", async ({ page }) => {
  await open(page, LOSS);
  await player(page).getByLabel("Speed").selectOption("8");
  await startNew(page);
  await expect(log(page, 1)).toHaveAccessibleName("HW 0, LEO 0");
  await press(button(page, "Send a record"));
  await finished(page);
  await expect(card(page, "Producer")).toContainText("✓ m1");
  await press(button(card(page, "Broker 1"), "Crash"));
  await finished(page);
  await expect(card(page, "Broker 2").getByText("leader", { exact: true })).toBeInViewport();
  await expect(button(card(page, "Broker 1"), "Restart")).toBeFocused();
  await press(button(card(page, "Broker 1"), "Restart"));
  await finished(page);
  for (const broker of [1, 2, 3]) {
    await expect(log(page, broker)).toHaveAccessibleName(/^HW 1, LEO 1;.*m1/);
    await expect(log(page, broker)).toBeInViewport({ ratio: 0.99 });
  }
  await press(button(page, "Send a record"));
  await finished(page);
  await expect(card(page, "Producer")).toContainText("✓ m1–m2");
  await expect(page).toHaveURL(/produce.*kill_1.*start_1/);
  await fits(page);
});

test("the cluster keeps its height throughout a run @phone", async ({ page }) => {
  await open(page, "?scenario=four-toggles&at=0&v=1");
  const heights = new Set<number>();
  for (let position = 0; position <= 10_000; position += 500) {
    await player(page).getByRole("slider").fill(String(position));
    heights.add(await group(page, "Cluster").evaluate((cluster) => cluster.clientHeight));
  }
  expect([...heights]).toHaveLength(1);
});

test("other faults are one menu away @phone", async ({ page }) => {
  await open(page, "?script=0_produce&v=1");
  await press(button(card(page, "Broker 3"), "More actions for Broker 3"));
  await expectAccessible(page, ["target-size"]); // The open menu covers parts of other buttons.
  await press(button(page, "Freeze (GC pause)"));
  await expect(card(page, "Broker 3").getByText("frozen")).toBeInViewport();
  await press(button(card(page, "Broker 3"), "Thaw"));
  await expect(page).toHaveURL(/freeze_3.*thaw_3/);
});

test("arrow keys move through a broker's menu", async ({ page }) => {
  await open(page, "?script=0_produce&v=1");
  await button(page, "More actions for Broker 2").press("Enter");
  const items = page.locator(":popover-open").getByRole("button");
  await expect(items.first()).toBeVisible();
  for (const [key, item] of [
    ["ArrowDown", items.first()],
    ["ArrowDown", items.nth(1)],
    ["Home", items.first()],
    ["ArrowUp", items.last()],
  ] as const) {
    await page.keyboard.press(key);
    await expect(item).toBeFocused();
  }
});

test("Space repeats a button only if the keyboard chose it", async ({ page }) => {
  await open(page, "?script=0_produce&at=end&v=1");
  const send = button(page, "Send a record");
  await send.click();
  await page.keyboard.press("Space");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Space");
  await showTab(page, "Script");
  await expect.poll(async () => (await editor(page).inputValue()).match(/produce/g)?.length).toBe(3);
});

test("messages stay inside the cluster view @phone", async ({ page }) => {
  await open(page, "embed.html?scenario=state-a&show=cluster&at=1.5&v=1");
  const cluster = await box(group(page, "Cluster"));
  const message = await box(page.getByText(/fetch offset/).first());
  expect(message.x).toBeGreaterThanOrEqual(cluster.x);
});

test("no message covers a name or another message @phone", async ({ page }) => {
  await open(page, "?script=0_produce~600_pause-fetch_3~1s_hold_producer_1~1.2s_produce~2s_release_producer_1&view=steps&at=0&v=1");
  const seen = new Set<string>();
  for (let hop = 0; hop < 14; hop++) {
    await button(player(page), "Step forward").click();
    expect(await coveredClusterText(page)).toEqual([]);
    for (const message of await group(page, "Cluster").locator(".cl-message, .cl-held").allTextContents()) seen.add(message);
  }
  expect([...seen]).toEqual(expect.arrayContaining(["From broker 3 to broker 1: fetch offset 1", "From the producer to broker 1: held: m2"]));
});

test("a challenge's buttons leave the producer's badges free @phone", async ({ page }) => {
  await page.goto("lessons/en/make-a-duplicate/");
  for (const move of ["Send, and lose the response", "Send, and lose the request", "Send a record"]) await button(page, move).click();
  await expect(card(page, "Producer")).toContainText("✓ m3");
  expect(await coveredClusterText(page)).toEqual([]);
});

test("a lesson's cluster grows with the screen", async ({ page }) => {
  const heightAt = async (width: number, height: number) => {
    await page.setViewportSize({ width, height });
    return (await box(log(page, 1).first())).height;
  };
  await page.goto("lessons/en/followers-pull/");
  await expect(page.locator(":root")).toHaveAttribute("data-app", "ready");
  expect((await heightAt(1440, 900)) / (await heightAt(1366, 650))).toBeCloseTo(1.4, 1);
});

test("Play starts at the beginning and messages travel to their receiver", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, LOSS.replace("v=1", "view=steps&v=1"));
  await clock.pause();
  await press(button(player(page), "Play"));
  await expect(log(page, 1)).toHaveAccessibleName("HW 0, LEO 0");
  await clock.advance(500);
  const request = page.getByText("From the producer to broker 1: m1");
  const top = async () => (await request.boundingBox())?.y ?? Number.NaN;
  const start = await top();
  await clock.advance(400);
  expect(await top()).toBeGreaterThan(start);

  await page.emulateMedia({ reducedMotion: "reduce" });
  const still = await top();
  await clock.advance(200);
  expect(await top()).toBe(still);
  await press(button(player(page), "Step forward"));
  await expect(page.getByText("From broker 1 to broker 2: m1, HW 0")).toBeInViewport();
});

test("a crash shows the session timer, the decision and the new leader, and leaves no message", async ({ page }) => {
  await open(page, "?script=0_produce&at=end&v=1");
  await press(button(card(page, "Broker 1"), "Crash"));
  const [controller, successor] = [card(page, "Controller"), card(page, "Broker 2")];
  await expect(card(page, "Broker 1").getByRole("timer")).toContainText(/session expires in [5-9]/);
  // These states last under a second, so they are polled on every frame.
  const shows = async (part: Locator, words: string) =>
    page.waitForFunction(([element, text]) => element?.textContent?.includes(text), [
      await part.elementHandle(),
      words,
    ] as const);
  await shows(card(page, "Broker 1"), "expires in 1.");
  await shows(successor, "elected");
  await expect(controller).toContainText("elected broker 2 from the ISR");
  await finished(page);
  await expect(successor.getByText("leader", { exact: true })).toBeVisible();
  await expect(group(page, "Cluster").getByText(/^From /)).toHaveCount(0);
});

test("stepping by scene leads to the lost record with whole captions @phone", async ({ page }) => {
  await open(page, LOSS);
  await player(page).getByRole("slider").press("Home");
  for (let scene = 1; scene <= 8; scene++) {
    await press(button(player(page), "Step forward"));
    await expect(stageSentence(page)).toBeInViewport({ ratio: 0.99 });
  }
  await expect(stageSentence(page)).toContainText("Broker 1 restarts");
  await expect(log(page, 1)).toHaveAccessibleName(/^HW 3, LEO 3/);
  await expectAccessible(page);
  await page.emulateMedia({ colorScheme: "dark" });
  await expectContrast(page);
});

test("terms explain themselves on hover, tap and focus @phone", async ({ page, hasTouch }) => {
  await open(page, LOSS);
  const isr = card(page, "Broker 3").getByText("in the ISR", { exact: true });
  const tooltip = page.getByRole("tooltip");
  await (hasTouch ? isr.tap() : isr.hover());
  await expect(tooltip).toContainText("In-sync replicas");
  await expect(tooltip).toBeInViewport({ ratio: 0.99 });
  await button(page, "acks").focus();
  await expect(button(page, "acks")).toHaveAccessibleDescription(/waits for the leader/);
  await page.keyboard.press("Escape");
  await expect(tooltip).toBeHidden();
});

test("a comparison shows A beside B @phone", async ({ page }) => {
  await open(page, "embed.html?show=cluster&acks=1&b.acks=all&at=end&v=1");
  const [a, b] = [card(page, "A"), card(page, "B")];
  await expect(a).toContainText("m3 acked, not on leader");
  await expect(b).toContainText("m3 unknown");
  expect((await a.boundingBox())?.y).toBe((await b.boundingBox())?.y);
  await expect(button(page, "Crash")).toHaveCount(0);
  await fits(page);
});

test("the cluster is saved as SVG and PNG with its link", async ({ page }) => {
  await open(page, LOSS.replace("v=1", "at=524&v=1"));
  await press(button(page, "Share"));
  await button(page, "Make a figure for a post").click();
  await page.getByRole("radio", { name: "Cluster at a moment" }).check();
  await page.getByText("More", { exact: true }).click();
  for (const format of ["SVG", "PNG"]) {
    await page.getByLabel("Save the picture as SVG").setChecked(format === "SVG");
    const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save picture").click()]);
    const content = await readFile(await download.path(), "latin1");
    expect(content.slice(1, 4).toUpperCase()).toBe(format);
    expect(content).toContain("scenario=acknowledged-by-one");
    expect(content).toContain("HW 2, LEO 3");
  }
});

test("a zone can be failed and restarted", async ({ page }) => {
  await open(page, "?scenario=zone-loss&at=end&lang=en");
  const zone = page.getByRole("group", { name: "Zone b" });
  await zone.getByRole("button", { name: "Fail the zone" }).click();
  await expect(zone).toContainText("voter unavailable");
  await expect(group(zone, "Broker 2")).toContainText("crashed");
  await expect(page.getByRole("group", { name: "Controller" })).toContainText("2 of 3 voters");
  await zone.getByRole("button", { name: "Restart the zone" }).click();
  await expect(page.getByRole("group", { name: "Controller" })).toContainText("3 of 3 voters");
});

test("neither a ring nor a label can be taken for an HW line @phone", async ({ page }) => {
  await open(page, "lessons/en/truncating-to-the-hw/?step=5");
  const ringed = page.locator(".lesson-played .cl-cell[data-selected]").filter({ visible: true });
  await expect(ringed.first()).toHaveCSS("outline-style", "solid");
  const gaps = await ringed.evaluateAll((cells) =>
    cells.flatMap((cell) => {
      const { left, right } = cell.getBoundingClientRect();
      const { outlineWidth, outlineOffset } = getComputedStyle(cell);
      const ring = Number.parseFloat(outlineWidth) + Number.parseFloat(outlineOffset);
      return Array.from(cell.closest(".cl-row")?.querySelectorAll(".cl-line") ?? [], (line) => {
        const start = line.getBoundingClientRect().left;
        return Math.max(start - right, left - start - line.clientLeft) - ring;
      });
    }),
  );
  expect(gaps).not.toEqual([]);
  expect(Math.min(...gaps)).toBeGreaterThan(0);
  await expect(page.locator(".cl-marks > .cl-hw").first()).toHaveCSS("border-left-width", "0px");
});

test("a lost message's cross goes once its retry arrives", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "lessons/en/seven-exercises/?step=8");
  const dropped = page.getByText(/ack of m1 dropped$/).filter({ visible: true });
  await button(page, "Watch it happen").click();
  await expect(dropped).toHaveCount(1);
  await button(page, "Continue").click();
  await button(page, "Show me").click();
  await expect(log(page, 1)).toHaveAccessibleName(/LEO 2/);
  await expect(dropped).toHaveCount(0);
});
