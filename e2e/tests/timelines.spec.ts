import { readdirSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expectAccessible, expectContrast } from "../helpers/axe";
import { box, button, playhead, scrollToPanel, showTab, timelines, verdict } from "../helpers/lab";
import { labelFaults } from "../helpers/labels";
import { expect, fits, open, ready, test } from "../helpers/page";

const STEPS = "?scenario=four-toggles&view=steps&at=0&v=1";

const row = (page: Page, time: string) =>
  timelines(page).getByRole("row").filter({ has: page.getByRole("rowheader").getByText(time, { exact: true }) });

/** Checks all three views at three widths, and returns the number of labels in Steps. */
async function expectReadable(page: Page, query: string): Promise<number> {
  await open(page, `?${query}&at=0&v=1`);
  let labels = 0;
  for (const [index, view] of [".chart-view", ".story", ".tl-steps"].entries()) {
    await page.getByRole("tab").nth(index).click();
    await expect(page.locator(view)).toBeVisible();
    labels = await page.locator(".tl-label").count();
    for (const width of [390, 700, 1440]) {
      await page.setViewportSize({ width, height: 900 });
      // The charts are redrawn a frame after their width changes.
      await page.waitForFunction(() => [...document.querySelectorAll(".tl-plot")].every((plot) => !plot.checkVisibility() || plot.querySelector("svg")?.width.baseVal.value === plot.clientWidth));
      expect.soft(await labelFaults(page), `${query}, ${view} at ${width} px`).toEqual([]);
    }
  }
  return labels;
}

async function expectReadableInEveryLanguage(page: Page, query: string) {
  const english = await expectReadable(page, `${query}&lang=en`);
  for (const lang of ["ko", "zh"]) {
    expect(await expectReadable(page, `${query}&lang=${lang}`), `labels of ${query} in ${lang}`).toBe(english);
  }
}

test("Steps prints every change", async ({ page }) => {
  await open(page, STEPS);
  for (const [time, fact] of [
    ["0 ms", "m1 sent"],
    ["3 ms", "1 record behind for 11 ms"],
    ["4 ms", "m1 acked in 4 ms"],
    ["15 ms", "m2 readable"],
    ["26 ms", "ISR {1} is below the required 2"],
    ["10.125 s", "Unclean election: broker 2"],
    ["10.126 s", "Broker 2 leads without m2"],
    ["10.128 s", "drops m2"],
  ] as const) {
    await expect(row(page, time)).toContainText(fact);
  }
  await row(page, "4 ms").getByText("m1 acked").hover();
  await expect(page.locator(".tl-consumer .tl-highlighted").first()).toContainText("m1");
  await page.emulateMedia({ colorScheme: "dark" });
  await expectContrast(page);
});

test("a row explains itself, and only its controls edit the script @phone", async ({ page }) => {
  await open(page, STEPS);
  const explanation = page.getByRole("note", { name: "Explanation" });
  await row(page, "30 ms").getByText("Broker 1 crashes").click();
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "30 ms");
  await expect(explanation).toContainText(/broker 1/i);
  await expect(verdict(page)).toContainText("lost");
  await expectAccessible(page);
  await fits(page);

  await button(timelines(page), "Close").click();
  await expect(timelines(page)).toBeFocused();

  for (const key of ["Home", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "1 ms");
  await expect(explanation).toContainText("m1");
  await page.keyboard.press("Escape");
  await expect(explanation).toHaveCount(0);
});

test("traffic opens in Charts, and a link keeps the choice of view", async ({ page }) => {
  await open(page, "?scenario=stalled-follower&b.acks=1&v=1");
  const charts = timelines(page).getByRole("slider");
  await expect(charts).toHaveAccessibleName(/A: acks=all.*Producer acks: stopped for [\d.]+\ss.*B: acks=1/);
  await expect(charts).toHaveAccessibleName(/B: acks=1.*Producer acks: acked in 2\sms.*Consumer visibility: waited up to [\d.]+\ss/);
  await charts.press("Home");
  await charts.press("ArrowRight");
  await expect(charts).toHaveAttribute("aria-valuetext", /A · m\d: ack 4\sms.*B · m\d: ack 2\sms/);
  await charts.click({ position: { x: (await box(charts)).width * 0.7, y: 100 } });
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", /^\d\d[\d.]* s$/);
  await expectAccessible(page);
  await showTab(page, "Steps");
  await expect(page).toHaveURL(/view=steps/);
  await page.reload();
  await ready(page);
  await expect(timelines(page).getByRole("table").first()).toBeVisible();
});

test("paused Charts reveal no later loss, and hold their layout when it happens", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, "?scenario=four-toggles-traffic&at=0&v=1#autoplay");
  await button(page.getByRole("group", { name: "Playback" }), /^Pause/).click();
  const charts = timelines(page).getByRole("slider");
  const lastTitle = charts.getByText("Consumer visibility");
  const before = await box(lastTitle);
  const axis = await box(charts.locator(".chart-grid"));
  const left = axis.x - (await box(charts)).x;
  const at = (fraction: number) => ({ position: { x: left + axis.width * fraction, y: 85 } });

  await charts.click(at(0.5));
  await expect(charts).toContainText(/\d+ waiting/);
  for (const fraction of [0.25, 0.4, 0.9]) {
    await charts.hover(at(fraction));
    await expect(charts).toHaveAttribute("aria-valuetext", fraction < 0.3 ? /ack 4/ : /still waiting/);
    expect(await timelines(page).innerHTML()).not.toMatch(/lost|lacks|unclean|waited/i);
  }

  await charts.click(at(0.9));
  await expect(charts).toContainText("10 acked, then lost");
  await expect(charts).toContainText("lacks 10");
  expect(await box(lastTitle)).toEqual(before);
  const now = Number(await charts.getAttribute("aria-valuenow"));
  await page.keyboard.press("ArrowRight");
  await expect(charts).toHaveAttribute("aria-valuenow", String(now + 500));
});

test("Charts has a ribbon for each broker, and pointing at the plot gives their values", async ({ page }) => {
  await open(page, "?scenario=four-toggles-traffic&v=1");
  for (const name of [/^Leader's HW$/, /^Broker 1$/, /^Broker 2$/, /^Broker 3$/]) await expect(timelines(page).getByText(name)).toBeInViewport();
  const charts = timelines(page).getByRole("slider");
  const lag = await box(charts.getByText("10 not copied"));
  await page.mouse.move(lag.x + lag.width - 2, lag.y);
  await expect(charts).toHaveAttribute("aria-valuetext", /Broker 2: restarted, HW lag 11, LEO lag 10/);
  await expect(charts.locator(".tl-playhead:has(b)")).toHaveCount(1);
});

test("Charts repeats the answer's durations, and marks a playhead beyond its axis", async ({ page }) => {
  await open(page, "?script=set_client=java~0_traffic_every_500ms_for_90s~8.2s_kill_1&at=end&v=1");
  const charts = timelines(page).getByRole("slider");
  for (const duration of [/stopped for 9\.9\ss/, /nothing new for 9\.9\ss/]) {
    await expect(verdict(page)).toContainText(duration);
    await expect(charts).toContainText(duration);
  }

  // The link opens at the end of the run, a minute after the axis ends.
  await expect(charts.locator(".tl-playhead b")).toHaveCount(0);
  await expect(charts.locator(".tl-handle")).toHaveText(/^… 9\d\./);
  await charts.click({ position: { x: (await box(charts)).width / 2, y: 100 } });
  await expect(charts.locator(".tl-playhead b")).not.toHaveCount(0);
  await expect(charts).toContainText("the run ends at 9");
});

test("the Charts of a comparison fill the height of their panel", async ({ page }) => {
  await open(page, "?scenario=rolling-restart-traffic&b.acks=1&v=1");
  const misfit = async () => {
    const [view, charts] = [await box(page.getByRole("tabpanel")), await box(timelines(page).getByRole("slider").last())];
    return Math.abs(view.y + view.height - charts.y - charts.height);
  };
  for (const height of [900, 1300, 760]) {
    await page.setViewportSize({ width: 1440, height });
    await expect.poll(misfit).toBeLessThan(24);
  }
});

test("a long run renders the rows near the viewport and follows the playhead", async ({ page }) => {
  await open(page, `?script=${"-10_produce~".repeat(120)}-10_kill_3&view=steps&at=0&v=1`);
  await scrollToPanel(page);
  await expect(timelines(page)).toContainText("m1 sent");
  expect(await timelines(page).getByRole("row").count()).toBeLessThan(80);
  await timelines(page).evaluate((element) => element.scrollTo(0, element.scrollHeight / 2));
  await expect(timelines(page).getByText(/m6\d acked/).nth(3)).toBeInViewport();
  await playhead(page).press("End");
  await expect(timelines(page).getByText("Broker 3 crashes")).toBeInViewport();
  await expect(timelines(page)).not.toContainText("m1 sent");
});

test("a jump of the playhead in a long run always shows its row", async ({ page }) => {
  await open(page, `?script=${"-10_produce~".repeat(200)}-10_kill_3&view=steps&at=0&v=1`);
  await scrollToPanel(page);
  for (const position of [9000, 2000, 7000, 1000, 5000]) {
    await playhead(page).fill(String(position));
    // The rows must stay after the scroll events of the jump have been handled.
    await page.evaluate(async () => {
      for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
    });
    await expect(timelines(page).locator(".tl-current")).toBeInViewport();
    const view = await box(timelines(page));
    const last = await box(timelines(page).getByRole("row").last());
    expect(last.y + last.height).toBeGreaterThanOrEqual(view.y + view.height - 1);
  }
});

test("a link keeps an expanded pause", async ({ page }) => {
  await open(page, "?scenario=four-toggles&open=5000&v=1");
  const pause = button(timelines(page), /session expires/);
  await expect(pause).toContainText(/\d+ heartbeat/);
  await pause.click();
  await expect(pause).toHaveAttribute("aria-expanded", "false");
  await expect(page).not.toHaveURL(/open=/);
});

test("no label is clipped, covered or missing in a sample", async ({ page }) => {
  await expectReadableInEveryLanguage(page, "scenario=acknowledged-by-one");
  await expectReadable(page, "scenario=four-toggles&b.eligible.leader.replicas=on");
  await expectReadable(page, "scenario=rolling-restart-traffic");
});

test("the label check notices text that leaves its lane", async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 900 });
  await open(page, STEPS);
  await timelines(page).evaluate((element) => {
    for (const label of element.querySelectorAll<HTMLElement>(".tl-label")) label.style.whiteSpace = "nowrap";
  });
  expect((await labelFaults(page)).join()).toMatch(/clipped.*overlap/);
});

test("a rolling restart opens with its rejected write in view", async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 1080 });
  await open(page, "?scenario=rolling-restart&view=steps&v=1");
  await scrollToPanel(page);
  await expect(timelines(page).getByText("m3 rejected")).toBeInViewport();
});

for (const [name, query] of [
  ["six replicas", "scenario=four-toggles&replication.factor=6"],
  ["a batch of 500 records", "script=0_produce_500"],
  ["500 sends @full", "script=repeat_500_after_20ms_produce"],
  ["thousands of retries @full", "script=0_stop_2~10_stop_3~20_produce~300000_start_2&retries=2147483647&delivery.timeout.ms=300000"],
  ["transactions", "script=0_begin-transaction~.produce_2_transactional~.abort-transaction~.begin-transaction~.produce_transactional~.commit-transaction&enable.idempotence=true&retries=3&isolation.level=read_committed"],
  ["an empty run", "script=title_Empty"],
] as const) {
  test(`the timelines stay readable with ${name}`, async ({ page }) => {
    await expectReadable(page, query);
    await expect(page.getByRole("alert").filter({ hasText: /\S/ })).toHaveCount(0);
  });
}

for (const file of readdirSync(new URL("../../scenarios", import.meta.url))) {
  test(`no label is clipped, covered or missing in ${file} @full`, async ({ page }) => {
    await expectReadableInEveryLanguage(page, `scenario=${file.replace(".hw", "")}`);
  });
}
