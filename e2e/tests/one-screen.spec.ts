// A result, four toggles and the timelines with their buttons share one screen of a post.
import type { FrameLocator, Locator } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, height, test, toggle, widget } from "../helpers/blog";
import { clippedText } from "../helpers/clipping";
import { layoutShift, shiftOfLateLoad } from "../helpers/shift";

const TRAFFIC = "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1";
const FIGURE = `buttons="crash,pause" show="acks,lag,visibility"`;
const SHOWN = ":is(.entries, .sentence):not(.unseen):visible";
const COLUMN = { filler: 0, style: "body { max-width: 700px }" };

const WORDS = {
  en: {
    broker: "Broker", stall: "Stall", crash: "Crash", pause: "Pause", skip: "Skip to the end", reset: "Reset", full: "Full verdict", logs: "Show the logs",
    verdict: "Verdict", playback: "Playback", hint: "Hint", lost: /^\d+ records lost$/, screen: 664,
  },
  ko: {
    broker: "브로커", stall: "복제 중단", crash: "강제 종료", pause: "일시 중지", skip: "끝으로 건너뛰기", reset: "초기화", full: "판정 전체 보기", logs: "로그 보기",
    verdict: "판정", playback: "재생 제어", hint: "힌트", lost: /^레코드 \d+개 유실$/, screen: 700,
  },
  zh: {
    broker: "broker", stall: "停止拉取", crash: "崩溃", pause: "暂停", skip: "跳到结尾", reset: "重置", full: "完整结论", logs: "显示日志",
    verdict: "结论", playback: "播放控制", hint: "提示", lost: /^\d+ 条消息丢失$/, screen: 700,
  },
};

const button = (within: Locator | FrameLocator, name: string) => within.getByRole("button", { name, exact: true });

for (const [lang, words] of Object.entries(WORDS)) {
  for (const [width, screen, reserved, tag] of [[1366, 650, 580, ""], [390, words.screen, 690, " @mobile"]] as const) {
    test(`a reader follows the hints on a screen ${width} px wide, in ${lang}, and nothing moves${tag}`, async ({ page, clock, site }) => {
      await page.setViewportSize({ width, height: screen });
      const snippet = site.lab(`${FIGURE} height="580,690" lang="${lang}" style="display:block;min-height:${reserved}px"`, TRAFFIC);
      await shiftOfLateLoad(page, site, site.script + snippet);
      await page.locator("highwater-lab").evaluate((figure) => figure.scrollIntoView());
      const scrolled = await page.evaluate(() => scrollY);

      const inside = widget(page);
      const group = (name: string) => inside.getByRole("group", { name, exact: true });
      const broker = (id: number) => group(`${words.broker} ${id}`);
      const player = group(words.playback);
      const answer = inside.getByRole("status", { name: words.verdict, exact: true });
      const hint = inside.getByRole("status", { name: words.hint, exact: true });
      const toggles = await inside.getByRole("radiogroup").all();
      const brokers = await inside.locator(".chart-buttons").getByRole("button").all();
      const charts = inside.getByRole("slider").first();
      expect([toggles.length, brokers.length]).toEqual([4, 6]);

      const parts = [...toggles, ...brokers, charts, player, ...(await player.getByRole("button").all())];
      const places = () => Promise.all(parts.map((part) => part.boundingBox()));
      const firstPlaces = await places();
      const expectOneScreen = async () => {
        for (const part of [answer, ...parts]) await expect(part).toBeInViewport({ ratio: 0.99 });
        expect(await page.evaluate(() => scrollY)).toBe(scrolled);
        expect(await height(page)).toBe(reserved);
        expect(await places()).toEqual(firstPlaces);
        expect(await clippedText(inside)).toEqual([]);
      };
      await expectOneScreen();

      await expect(hint).toContainText(/acks.*1/);
      await toggle(inside, "acks", "1").check();
      await expect(hint).toContainText("2");
      await button(broker(2), words.stall).click();
      await clock.advance(3_000);
      await expect(answer.locator(SHOWN).first()).toContainText("2");
      await expect(hint).toContainText("1");
      await expectOneScreen();

      await button(broker(1), words.crash).click();
      await clock.advance(2_000);
      await expect(answer).toContainText("session.timeout.ms");
      await expectOneScreen();
      await player.getByRole("combobox").selectOption("2");
      await clock.advance(5_000);
      await button(player, words.pause).click();
      await expect(answer.getByText(words.lost)).toBeInViewport({ ratio: 0.99 });
      await expect(answer.locator(SHOWN).first()).toContainText("acks=1");
      await expect(hint).toContainText(/acks.*all/);
      await expectOneScreen();

      const axis = () => charts.locator(".chart-time").allTextContents();
      const axisBefore = await axis();
      await toggle(inside, "acks", "all").check();
      await expect(answer.getByText(words.lost)).toHaveCount(0);
      await expect(answer.locator(SHOWN).first()).toContainText("acks=all");
      await expectOneScreen();
      expect(await axis()).toEqual(axisBefore);

      await toggle(inside, "acks", "1").check();
      await button(player, words.skip).click();
      await expect(button(answer, words.full)).toBeInViewport();
      await expectOneScreen();
      expect(await layoutShift(page)).toBeLessThan(0.005);

      await button(answer, words.full).click();
      await expect(inside.getByRole("button", { name: "acks=all" }).first()).toBeVisible();
      await fits(page);
      expect(await clippedText(inside)).toEqual([]);
      await expectAccessible(page);
      await button(player, words.reset).click();
      await expect.poll(() => height(page)).toBe(reserved);
      await expect(answer).not.toContainText("acks=1");

      await expect(inside.locator(".cluster-view")).toHaveCount(0);
      await button(inside, words.logs).click();
      await expect(inside.locator(".cluster-view")).toBeVisible();
      await expect.poll(() => height(page)).toBeGreaterThan(reserved + 150);
    });
  }
}

// Every broker fails and a stale one is elected, which gives the answer its longest texts.
const LONG_INCIDENT =
  "?script=set_client=java_acks=1_elr=off~0_traffic_every_500ms_for_60s~3000_kill_2~6000_kill_3~18000_kill_1~30000_start_2~45000_start_1&v=1";

for (const lang of Object.keys(WORDS)) {
  for (const [width, reserved, tag] of [[1366, 580, ""], [390, 690, " @mobile"]] as const) {
    test(`no text of a long incident is cut at ${width} px, in ${lang}${tag}`, async ({ page, site }) => {
      await page.setViewportSize({ width, height: 650 });
      await site.visit(site.lab(`${FIGURE} height="580,690"`, LONG_INCIDENT), { lang, ...COLUMN });
      await fits(page);
      const inside = widget(page);
      await inside.getByRole("radiogroup", { name: /unclean/i }).getByRole("radio").last().check();

      for (let position = 0; position <= 10_000; position += 1_000) {
        await inside.getByRole("slider").last().fill(String(position));
        expect.soft(await clippedText(inside), `at ${position}`).toEqual([]);
        await expect.soft(inside.locator(SHOWN).first(), `at ${position}`).toBeVisible();
        await expect(inside.getByRole("main")).toHaveJSProperty("offsetHeight", reserved);
      }
    });
  }
}

/** Runs in the page: the height of the tallest band in which nothing is drawn or written. */
function tallestBlank(main: Element): number {
  const parts = [...main.querySelectorAll("h1, p, button, label, text, path, .cl-card")].filter((part) => part.checkVisibility());
  const boxes = parts.map((part) => part.getBoundingClientRect()).sort((a, b) => a.top - b.top);
  let [reached, tallest] = [0, 0];
  for (const { top, bottom } of boxes) {
    tallest = Math.max(tallest, top - reached);
    reached = Math.max(reached, bottom);
  }
  return Math.max(tallest, main.clientHeight - reached);
}

test("published snippets keep their heights, and spare height shows the logs @phone", async ({ page, site, isMobile }) => {
  const five = TRAFFIC.replace("client=java", "client=java_rf=5");
  for (const [attributes, query, heights, hasLogs] of [
    [`buttons="crash"`, TRAFFIC, [860, 960], [true, true]],
    [`buttons="crash,pause" height="620,1040"`, TRAFFIC, [620, 1040], [false, true]],
    [`${FIGURE} height="640,900"`, TRAFFIC, [640, 900], [false, false]],
    [`${FIGURE} height="640,1080" caption="Stall broker 2, and then crash the leader."`, TRAFFIC, [640, 1080], [false, true]],
    [`buttons="crash,pause,stop"`, five, [860, 960], [true, false]],
    [`${FIGURE} b.acks="1"`, TRAFFIC, [860, 960], [false, false]],
  ] as const) {
    await site.visit(site.lab(attributes, query), COLUMN);
    await fits(page);
    const inside = widget(page);
    await expect.soft(button(inside, "Show the logs"), attributes).toHaveCount(hasLogs[Number(isMobile)] ? 0 : 1);
    await fits(page);
    expect.soft(await height(page), attributes).toBe(heights[Number(isMobile)]);
    expect.soft(await inside.getByRole("main").evaluate(tallestBlank), attributes).toBeLessThanOrEqual(100);
    expect.soft(await clippedText(inside), attributes).toEqual([]);
  }
});
