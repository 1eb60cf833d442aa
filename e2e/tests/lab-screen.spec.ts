// The lab's first screen, its hints, and its reply to a flip.
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, clusters, hint, LAB, presentCause, stageSentence, timelines, toggle, verdict } from "../helpers/lab";
import { expect, fits, open, test } from "../helpers/page";
import { settle } from "../helpers/walkthrough";

const DESKTOP = { width: 1440, height: 900 };
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };
const WHOLE = { ratio: 0.99 };
const TRAFFIC = "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1";
const ELR_REPLY = "With ELR on, broker 3 stayed eligible after it left the ISR, and was elected. Nothing is lost.";

const WORDS = {
  en: { verdict: "Verdict", cluster: "Cluster", broker: "Broker", player: "Playback", charts: ["Producer acks", "Follower HW lag", "Consumer visibility"] },
  ko: { verdict: "판정", cluster: "클러스터", broker: "브로커", player: "재생 제어", charts: ["프로듀서 acks", "팔로워 HW 지연", "컨슈머 가시성"] },
  zh: { verdict: "结论", cluster: "集群", broker: "broker", player: "播放控制", charts: ["生产者确认", "副本 HW 滞后", "消费者可见性"] },
};

const group = (page: Page, name: string) => page.getByRole("group", { name, exact: true });

for (const [lang, words] of Object.entries(WORDS)) {
  test(`the first screen of a running cluster has the result, the toggles and the stage, and if it is wide the charts, in ${lang}`, async ({ page }) => {
    await open(page, `${TRAFFIC}&at=5000&live=on&lang=${lang}`);
    const result = page.getByRole("status", { name: words.verdict, exact: true }).getByRole("strong");
    const brokers = [1, 2, 3].map((id) => page.getByRole("group", { name: `${words.broker} ${id}` }));
    const toggles = [0, 1, 2, 3].map((index) => page.getByRole("radiogroup").nth(index));
    const charts = page.getByRole("tabpanel").getByRole("slider");
    const wideParts = [stageSentence(page), group(page, words.cluster), charts];

    for (const size of [DESKTOP, LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      const player = group(page, words.player);
      for (const part of [result, ...toggles, ...brokers, player, ...(size === PHONE ? [] : wideParts)]) await expect(part, `${part} at ${size.width} px`).toBeInViewport(WHOLE);
      for (const name of words.charts) await expect(charts.getByText(name, { exact: true })).toBeVisible();

      // The player stays in view by lying over whatever is too tall.
      const last = await box(size === PHONE ? brokers[2] : group(page, words.cluster));
      expect(last.y + last.height, `the player covers the cluster at ${size.width} px`).toBeLessThanOrEqual((await box(player)).y + 1);
      await fits(page);
    }
  });
}

test("the stage's sentence has the scene's worst consequence, and Story its numbers", async ({ page }) => {
  await open(page, "?scenario=four-toggles-traffic&view=story&v=1");
  await expect(stageSentence(page)).toHaveText("Broker 1 restarts. Broker 1 drops 10 records from its log to match the leader's.");
  await expect(page.getByRole("table", { name: "Story" })).toContainText(/Broker 1 truncates to \d+/);
});

test("the hints lead to a loss and to the flip that prevents it, by keyboard alone", async ({ page, clock }) => {
  const tabTo = async (target: Locator, key = "Tab") => {
    for (let count = 0; count < 40 && !(await target.evaluate((node) => node.matches(":focus"))); count++) await page.keyboard.press(key);
    await expect(target).toBeFocused();
  };
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, `${TRAFFIC}#autoplay`);
  await clock.advance(1_000);

  await expect(hint(page)).toContainText("To lose records, first set acks=1");
  await tabTo(toggle(page, "acks", "all"));
  await page.keyboard.press("ArrowLeft");

  await expect(hint(page)).toHaveText("To lose records, start by stalling broker 2.");
  await tabTo(button(group(page, "Broker 2"), "Stall"));
  await page.keyboard.press("Enter");
  await clock.advance(2_000);

  await expect(hint(page)).toHaveText("Now crash the leader, broker 1.");
  await tabTo(button(group(page, "Broker 1"), "Crash"), "Shift+Tab");
  await page.keyboard.press("Enter");
  await clock.advance(12_000);

  await expect(verdict(page).getByRole("strong")).toHaveText(/^\d+\srecords lost$/);
  await expect(hint(page)).toHaveText("Now replay this incident with acks=all");
  await tabTo(toggle(page, "acks", "1"), "Shift+Tab");
  await page.keyboard.press("ArrowRight");

  await expect(presentCause(page)).toHaveText(/^With acks=all, .*had no ack yet, so the producer retried them\. Nothing is lost/);
  await expect(presentCause(page)).toBeInViewport(WHOLE);
  await expect(hint(page)).toBeEmpty();
  await expect(timelines(page)).not.toContainText("then lost");
  await expectAccessible(page);
});

for (const [place, path, name] of [
  ["the lab", LAB, "ELR"],
  ["a widget", `embed.html${LAB}`, "ELR"],
  ["a widget with buttons", `embed.html${LAB}&buttons=crash`, "ELR"],
  ["a comparison", `${LAB}&b.elr=off`, "B: ELR"],
]) {
  test(`switching ELR on in ${place} says why the record is saved, and Undo takes it back`, async ({ page }) => {
    await open(page, path);
    await toggle(page, name, "on").check();
    await expect(verdict(page).getByText(ELR_REPLY)).toBeInViewport(WHOLE);
    // A comparison's reply is about run B rather than an edit, so only the tab bar has Undo.
    await button(name === "ELR" ? verdict(page) : page, "Undo").click();
    await expect(toggle(page, name, "off")).toBeChecked();
    await expect(verdict(page)).not.toContainText("With ELR on");
  });
}

test("a running cluster in a widget has its result above the reply", async ({ page }) => {
  await open(page, "embed.html?scenario=four-toggles-traffic&buttons=crash&v=1");
  await button(page, "Skip to the end").click();
  await toggle(page, "ELR", "on").check();
  await expect(verdict(page)).toContainText(/^Nothing lost/);
  await expect(presentCause(page)).toContainText("With ELR on, broker 3 stayed eligible");
});

/** Each toggle, tab, broker's menu and Crash or Restart, and control of the player, with its place on the page. */
async function places(page: Page): Promise<string[]> {
  // The player is sticky, so its place depends on the scrolling.
  await page.evaluate(() => scrollTo(0, 0));
  await settle(page);
  const brokers = clusters(page).getByRole("group", { name: /^Broker \d$/ });
  const player = group(page, "Playback");
  const controls = page.getByRole("radio").or(page.getByRole("tab")).or(brokers.getByRole("button", { name: /^(More actions|Crash|Restart)/ }));
  return controls
    .or(player.getByRole("button"))
    .or(player.getByRole("slider"))
    .or(player.getByRole("combobox"))
    .evaluateAll((nodes) =>
      nodes.map((node) => {
        const { left, right, top } = node.getBoundingClientRect();
        return `${node.ariaLabel ?? (node.closest("label") ?? node).textContent}: ${[left, right, top].map(Math.round)}`;
      }),
    );
}

for (const [run, path, prefix] of [
  ["one run", LAB, ""],
  ["a comparison", `${LAB}&b.elr=off`, "B: "],
]) {
  test(`no button moves after a flip in ${run}`, async ({ page }) => {
    await open(page, path);
    for (const size of [DESKTOP, LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      const before = await places(page);
      expect(before.length).toBeGreaterThan(25);

      for (const [name, value] of [["ELR", "on"], ["acks", "1"], ["min.insync.replicas", "3"], ["Unclean election", "off"]]) {
        await toggle(page, prefix + name, value).check();
        await expect(presentCause(page)).toContainText(/^With /);
        expect.soft(await places(page), `${name} ${value} at ${size.width} px`).toEqual(before);
        await page.keyboard.press("Control+z");
        await expect(toggle(page, prefix + name, value)).not.toBeChecked();
      }
    }
  });
}

for (const [run, query] of [["one run", ""], ["a comparison", "&b.acks=1"]]) {
  test(`the toggles of six replicas fit and line up in ${run}`, async ({ page }) => {
    await open(page, `?script=set_replicas=1,2,3,4,5,6~0_produce~1s_kill_1${query}&v=1`);
    const name = button(page, "min.insync.replicas");
    for (const size of [DESKTOP, LAPTOP, PHONE]) {
      await page.setViewportSize(size);
      const [last, below, rows] = await Promise.all(
        [toggle(page, "min.insync.replicas", "6"), toggle(page, "ELR", "on"), page.locator(".toggle-rows")].map(box),
      );
      // The toggles of one run are one row.
      if (!query) expect(last.y).toBeCloseTo(below.y, 0);
      else expect(last.x + last.width).toBeCloseTo(below.x + below.width, 0);
      expect(last.x + last.width).toBeLessThanOrEqual(rows.x + rows.width);
      expect((await box(name)).height, "the name takes one line").toBeLessThanOrEqual(24);
      await fits(page);
    }
  });
}
