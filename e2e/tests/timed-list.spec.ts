// The timed list, Charts and the stage show one incident.
import type { FrameLocator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, presentCause, seconds, stageSentence, timelines, toggle, verdict } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const WHOLE = { ratio: 0.99 };
const script = (steps: string) => `?script=set_client=java~0_traffic_every_500ms_for_60s~${steps}`;
const LOSS = `${script("3400_pause-fetch_2~12100_kill_1")}&acks=1&v=1`;
const THREE_FAULTS = `${script("1600_stop_3~10600_kill_1~14600_start_1_no-wait")}&v=1`;
const cycle = (index: number) => `${2 + 6 * index}s_kill_${(index % 3) + 1}~${5 + 6 * index}s_start_${(index % 3) + 1}_no-wait`;
const TWENTY_FAULTS = `${script(Array.from({ length: 10 }, (_, index) => cycle(index)).join("~"))}&v=1`;

const entries = (scope: Page | FrameLocator) => presentCause(scope).getByRole("listitem");
const toggles = (page: Page) => page.getByRole("radiogroup").filter({ visible: true }).all();
const places = async (page: Page) => Promise.all((await toggles(page)).slice(0, 4).map(box));

test("a link opens just after the loss, and an entry or a chip moves the playhead", async ({ page }) => {
  await open(page, LOSS);
  await expect(entries(page)).toHaveCount(3);
  await expect(entries(page).last()).toHaveAttribute("aria-current", "time");
  await expect(stageSentence(page)).toContainText("so they are lost");
  expect(page.url()).not.toContain("at=");
  await expectAccessible(page);

  await entries(page).getByText("Leader 1 crashes.").click();
  await expect(stageSentence(page)).toContainText("Broker 1 crashes");
  await expect(entries(page).nth(1)).toHaveAttribute("aria-current", "time");
  expect(await seconds(page.locator("body"))).toBe(12.1);

  await button(timelines(page), "Go to 3.4 s").click();
  await expect(entries(page).first()).toHaveAttribute("aria-current", "time");
  expect(await seconds(page.locator("body"))).toBe(3.4);

  await button(presentCause(page), "21.4 s").press("Enter");
  await expect(entries(page).last()).toHaveAttribute("aria-current", "time");
});

for (const [width, height] of [[1440, 900], [1366, 650], [390, 664]] as const) {
  test(`the result, the key entry, the toggles and Full verdict are in sight at ${width}×${height}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    for (const link of [LOSS, THREE_FAULTS, TWENTY_FAULTS]) {
      await open(page, link);
      const key = page.locator(".lab-answer :is(.entries:not(.unseen) .entry-key .entry-event, .key-alone):visible");
      const parts = [verdict(page).locator(".verdict-result"), key, button(page, "Full verdict"), ...(await toggles(page)).slice(0, 4)];
      for (const part of parts) await expect(part, link).toBeInViewport(WHOLE);
      if (width > 1000) await expect(timelines(page).getByRole("slider"), link).toBeInViewport(WHOLE);
    }
  });

  test(`no toggle moves while the list grows in live play at ${width}×${height}`, async ({ page, clock }) => {
    await page.setViewportSize({ width, height });
    await open(page, THREE_FAULTS.replace("&v=1", "&at=1000&live=on&v=1"));
    const first = await places(page);
    await button(page, "Play").click();
    for (const words of ["shuts down", "crashes", "elects broker 2", "resume"]) {
      await clock.advance(6_500);
      await expect(presentCause(page)).toContainText(words);
      expect(await places(page)).toEqual(first);
      await expect(button(page, "Full verdict")).toBeInViewport(WHOLE);
    }
  });
}

test("a flip's reply stands above the list", async ({ page }) => {
  await open(page, LOSS);
  await toggle(page, "acks", "all").check();
  const reply = presentCause(page).getByText(/^With acks=all, the/);
  expect((await box(reply)).y).toBeLessThan((await box(entries(page).first())).y);
});

test("only a figure with answer=why has the list and its chips", async ({ page }) => {
  await open(page, `embed.html${LOSS}&answer=why&height=content`);
  await expect(entries(page)).toHaveCount(3);
  await button(page, "Go to 12.1 s").click();
  await expect(entries(page).nth(1)).toHaveAttribute("aria-current", "time");
  await expectAccessible(page);

  for (const answer of ["short", "on"]) {
    await open(page, `embed.html${LOSS}&answer=${answer}`);
    await expect(verdict(page)).toContainText("so those records are lost");
    await expect(button(page, /^Go to/)).toHaveCount(0);
  }
});

test("a running cluster's buttons are disabled once its traffic has ended", async ({ page }) => {
  await open(page, "embed.html?script=set_client=java~0_traffic_every_500ms_for_60s&buttons=crash,pause&v=1");
  const crash = button(page.getByRole("group", { name: "Broker 1", exact: true }), "Crash");
  await expect(crash).toBeEnabled();
  await button(page, "Skip to the end").click();
  await expect(crash).toBeDisabled();
});
