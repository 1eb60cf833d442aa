// The lab's buttons hold still, and stay beside their effects, while records flow.
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import type { Clock } from "../helpers/clock";
import { box, button, expectInFullVerdict, LAB, playhead, presentCause, startNew, timelines, verdict } from "../helpers/lab";
import { expect, fits, open, test } from "../helpers/page";

const DESKTOP = { width: 1440, height: 900 };
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };
const HEALTHY = "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1";
const INCIDENTS = `set client=java acks=1 unclean.leader.election.enable=true
at 0ms traffic every 200ms for 60s
at 3s pause-fetch 3
at 6s isolate 1
at 20s heal 1
at 24s kill 2
at 26s kill 1
at 40s start 1 no-wait
at 44s start 2 no-wait`;

const card = (page: Page, name: string) => page.getByRole("group", { name, exact: true });
const keepSending = (page: Page) => page.getByRole("switch", { name: "Keep sending" });
const position = async (page: Page) => Number(await playhead(page).inputValue());

async function centre(control: Locator): Promise<[number, number]> {
  const { x, y, width, height } = await box(control);
  return [x + width / 2, y + height / 2];
}

/** Whether the element is on screen with nothing over its middle. */
const isExposed = (control: Locator) =>
  control.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  });

async function play(page: Page, clock: Clock, query: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, `${query}#autoplay`);
  await playsOn(page, clock);
}

async function playsOn(page: Page, clock: Clock): Promise<void> {
  const before = await position(page);
  await clock.advance(1_000);
  expect(await position(page)).toBeGreaterThan(before + 100);
}

for (const [row, size] of [PHONE, LAPTOP, DESKTOP].entries()) {
  for (const [column, lang] of ["en", "ko", "zh"].entries()) {
    test(`no card or button moves through 300 records, at ${size.width} px in ${lang} ${row === column ? "" : "@full"}`, async ({ page, clock }) => {
      await page.setViewportSize(size);
      await play(page, clock, `?${new URLSearchParams({ script: INCIDENTS, lang, v: "1" })}`);
      await page.locator(".player select").selectOption("8");

      const watching = page.locator(".lab-stage .cluster-view").evaluate(async (cluster) => {
        // The elements are found once, so one that is replaced loses its position.
        const parts = [...cluster.querySelectorAll(".cl-card, [role=switch], .cl-actions > .btn:last-of-type, [popovertarget]")];
        const corner = (part: Element) => [part.getBoundingClientRect().right, part.getBoundingClientRect().top].map(Math.round);
        const [layouts, texts] = [new Set<string>(), new Set<string | null>()];
        while (cluster.matches(".cl-playing")) {
          layouts.add(parts.map(corner).join(" "));
          texts.add(cluster.textContent);
          await new Promise(requestAnimationFrame);
        }
        return { layouts: [...layouts], texts: [...texts] };
      });
      await clock.advance(8_000);
      const { layouts, texts } = await watching;
      expect(texts.length).toBeGreaterThan(10);
      expect(texts.at(-1)).toMatch(/LEO [12]\d\d/);
      expect(layouts).toHaveLength(1);
      await fits(page);
    });
  }

  test(`the brokers' buttons are beside the result and its reason, and one spot crashes and restarts, at ${size.width} px`, async ({ page, clock }) => {
    await page.setViewportSize(size);
    await play(page, clock, HEALTHY);
    const spot = await centre(button(card(page, "Broker 1"), "Crash"));

    for (const next of ["Restart", "Crash"]) {
      await page.mouse.click(...spot, { delay: 250 });
      await playsOn(page, clock);
      await expect(button(card(page, "Broker 1"), next)).toBeFocused();
      for (const broker of [1, 2, 3]) expect(await isExposed(button(card(page, `Broker ${broker}`), /Crash|Restart/))).toBe(true);

      for (const part of [verdict(page).getByRole("strong"), button(page, "Skip to the end")]) expect(await isExposed(part)).toBe(true);
      await expect(presentCause(page)).toBeInViewport({ ratio: 0.99 });
      if (size !== PHONE) {
        for (const part of [...(await page.getByRole("radiogroup").all()), timelines(page)]) await expect(part).toBeInViewport({ ratio: 0.99 });
      }
    }
    await expect(page).toHaveURL(/kill_1.*start_1/);
  });

  test(`a longer answer moves no button, at ${size.width} px`, async ({ page }) => {
    await page.setViewportSize(size);
    await open(page, LAB);
    await startNew(page);
    await expect(verdict(page)).toContainText("Send a record");

    await button(page, "Undo").evaluate((undo) => undo.scrollIntoView({ block: "center" }));
    const before = await box(keepSending(page));
    await page.mouse.click(...(await centre(button(page, "Undo"))));
    await expect(page.locator(".prevention").getByRole("button").first()).toBeAttached();
    await expect.poll(async () => Math.abs((await box(keepSending(page))).y - before.y)).toBeLessThan(1.5);
  });
}

test("a phone shows the result beside a crashed broker's timer, and Skip to the end shows the answer @mobile", async ({ page, clock }) => {
  await page.setViewportSize(PHONE);
  await play(page, clock, HEALTHY.replace("&", "~1s_kill_1&"));
  await button(card(page, "Playback"), "Pause").click();
  await playhead(page).fill("1000");
  for (const control of await card(page, "Cluster").locator("button:visible").all()) expect.soft((await box(control)).height, `${control}`).toBeGreaterThanOrEqual(32);

  const skip = button(page, "Skip to the end");
  for (const part of [card(page, "Broker 1").getByRole("timer"), verdict(page).getByText(/stopped for/).first(), skip]) expect(await isExposed(part)).toBe(true);
  await page.mouse.click(...(await centre(skip)));
  await expect(verdict(page).getByText(/^Writes: stopped for \d+(\.\d)?\ss$/)).toBeInViewport({ ratio: 0.99 });
  await expect(skip).toBeHidden();
  await expectInFullVerdict(page, "nothing lost");
});

test("a long reason leaves room for the fix beside the cluster", async ({ page }) => {
  await page.setViewportSize(LAPTOP);
  await open(page, "?script=set_acks=1~0_pause-fetch_2~0_pause-fetch_3~1s_produce~2s_kill_1&v=1");
  await expect(button(page, "acks=all")).toBeInViewport();
});

test("an open menu keeps its items and focus while the cluster runs", async ({ page, clock }) => {
  await play(page, clock, HEALTHY.replace("&", "~20s_kill_1&"));
  await button(page, "More actions for Broker 1").click();
  const [shutDown, last] = [0, -1].map((index) => page.locator(":popover-open").getByRole("button").nth(index));
  await expect(shutDown).toBeEnabled();
  await page.keyboard.press("End");
  const before = await box(last);

  await page.getByLabel("Speed").selectOption("8");
  await clock.advance(3_000);
  await expect(shutDown).toBeDisabled();
  await expect(last).toBeFocused();
  expect(await box(last)).toEqual(before);
});

test("Keep sending starts and stops the traffic @phone", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, "?script=set_client=java&v=1");
  await expect(keepSending(page)).not.toBeChecked();
  await keepSending(page).press("Enter");
  await expect(keepSending(page)).toBeChecked();
  await clock.advance(2_000);
  await expect(card(page, "Consumer")).toContainText(/[2-9] read/);
  expect(await isExposed(keepSending(page))).toBe(true);
  await page.keyboard.press("Enter");
  await expect(keepSending(page)).not.toBeChecked();
  await expect(verdict(page).getByText("Nothing lost")).toBeInViewport();
  await expectAccessible(page);
});

test("each kind of node has its own icon in a figure, and the logo is the favicon", async ({ page }) => {
  await open(page, `embed.html${HEALTHY}&show=cluster`);
  const icons = ["Producer", "Broker 1", "Consumer", "Controller"].map((name) => card(page, name).locator(".cl-icon path").getAttribute("d"));
  expect(new Set(await Promise.all(icons)).size).toBe(4);
  await open(page, HEALTHY);
  const favicon = await page.locator("link[rel=icon]").evaluate((link: HTMLLinkElement) => link.href);
  await expect(page.getByRole("link", { name: "Highwater" }).locator("img")).toHaveJSProperty("currentSrc", favicon);
});
