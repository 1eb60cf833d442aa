// The lab's answer: its links, its room, and what stands above a reply.
import { readdirSync } from "node:fs";
import { box, button, hint, LAB, presentCause, toggle, verdict } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const WHOLE = { ratio: 0.99 };
const TRAFFIC = "?script=set_client=java~0_traffic_every_500ms_for_60s&at=2000&live=on&v=1";
const STALLS = "?script=set_client=java_acks=1~0_traffic_every_500ms_for_60s~3s_pause-fetch_2,3~10s_kill_1~14s_resume-fetch_2&at=end&v=1";

for (const [place, path] of [
  ["the lab", TRAFFIC],
  ["a widget", `embed.html${TRAFFIC}&buttons=crash,pause`],
]) {
  test(`a setting in a hint is a link that applies it, in ${place} @phone`, async ({ page }) => {
    await open(page, path);
    await button(hint(page), "acks=1").click();
    await expect(toggle(page, "acks", "1")).toBeChecked();
    await expect(hint(page)).toHaveText("To lose records, start by stalling broker 2.");
    await expect(hint(page)).toBeFocused();
  });
}

test("a phone has the toggles in one row below the answer", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  for (const lang of ["en", "ko", "zh"]) {
    await open(page, `${LAB}&lang=${lang}`);
    const toggles = await Promise.all((await page.getByRole("radiogroup").all()).slice(0, 4).map(box));
    expect(new Set(toggles.map(({ y }) => Math.round(y))).size, lang).toBe(1);
    expect(toggles[0].y).toBeLessThan((await box(page.locator(".lab-stage"))).y);
  }
});

test("a loss that a flip leaves alone keeps its cause on a phone, also through a link", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, STALLS);
  await toggle(page, "min.insync.replicas", "1").check();
  await expect(page).toHaveURL(/was\./);

  for (const path of [undefined, new URL(page.url()).search]) {
    if (path) await open(page, path);
    await expect(verdict(page).getByRole("strong")).toHaveText(/^Still \d+\srecords lost$/);
    await expect(presentCause(page)).toHaveText(/\(acks=1\)\.\s+With min\.insync\.replicas=1, /, { useInnerText: true });
  }
});

test("the results of a comparison name their runs", async ({ page }) => {
  await open(page, "?scenario=two-restarts&version=0.10&b.version=0.11&v=1");
  await expect(verdict(page)).toContainText(/^A Kafka 0\.10 .*lost.*B Kafka 0\.11 Nothing lost/);
});

test("a run that plays has its forecast", async ({ page, clock }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, `${LAB}#autoplay`);
  await clock.advance(500);
  await expect(button(page, "Pause")).toBeVisible();
  await expect(page.getByText("Forecast for the end of the run")).toBeVisible();
  await expect(verdict(page).getByRole("strong")).toBeVisible();
});

test("a figure's caption follows the result, with a line for each bullet", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  const caption = ["One", "Two", "Three"].map((word) => `• ${word} ${"long line ".repeat(12)}`).join("");
  await open(page, `${LAB}#caption=${encodeURIComponent(caption)}`);
  await expect(presentCause(page)).toBeInViewport(WHOLE);
  const [one, two] = await Promise.all([box(page.getByText("• One")), box(page.getByText("• Two"))]);
  expect(one.y).toBeGreaterThan((await box(presentCause(page))).y);
  expect(two.y).toBeGreaterThanOrEqual(one.y + one.height - 1);
});

for (const lang of ["en", "ko", "zh"]) {
  test(`no built-in scenario's answer is cut on a laptop, in ${lang}`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 1366, height: 650 });
    await open(page, `${LAB}&lang=${lang}`);
    const ids = readdirSync("../scenarios").flatMap((name) => name.match(/^(.*)\.hw$/)?.[1] ?? []);
    expect(ids.length).toBeGreaterThan(20);

    const cut = [];
    for (const id of ids) {
      await open(page, `?scenario=${id}&lang=${lang}&v=1`);
      await expect(page.locator(".prevention[aria-busy=true]:not([hidden])")).toHaveCount(0);
      const excess = await page.locator(".lab-answer").evaluate((answer) => answer.scrollHeight - answer.clientHeight);
      if (excess > 1) cut.push(`${id}: ${excess} px`);
    }
    expect(cut).toEqual([]);
  });
}
