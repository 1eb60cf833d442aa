// Comparisons say what A and B are, and offer only what the run's Kafka release has.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, openFullVerdict, scrollToPanel, showTab, stageSentence, story, title, toggle, verdict } from "../helpers/lab";
import { expect, fits, open, test } from "../helpers/page";

const runKey = (page: Page) => page.getByRole("group", { name: "The compared runs" }).first();
/** The names above the stage's two clusters. */
const runNames = (page: Page) => page.locator(".lab-stage .run-key");

test("Compare offers the release, and no ELR before Kafka 4.0 @phone", async ({ page }) => {
  await open(page, "?scenario=two-restarts&v=1");
  await expect(toggle(page, "ELR", "on")).toBeDisabled();
  await expect(toggle(page, "ELR", "off")).toBeChecked();
  await expect(button(page, "ELR needs 4.0")).toBeVisible();

  await button(page, "Compare").click();
  const dialog = page.getByRole("dialog");
  await expect(dialog.getByRole("group", { name: "acks" })).toBeVisible();
  await expect(dialog.getByText("ELR")).toHaveCount(0);
  await expectAccessible(page);
  await button(dialog, "vs 0.11").click();
  await expect(runNames(page)).toHaveText(["A Kafka 0.10", "B Kafka 0.11"]);
  await expect(title(page)).not.toContainText("Kafka 0.10");
  await expect(verdict(page)).toContainText(/A Kafka 0\.10 m2 lost.*B Kafka 0\.11 Nothing lost.*A: .*truncated to a stale HW.*B: Leader 1 crashes/);
  await fits(page);

  await button(page, "Close B").click();
  await button(page, "Compare").click();
  await dialog.getByLabel("Release of run B").selectOption("4.1");
  await button(dialog, "vs 4.1").click();
  await expect(runNames(page).last()).toContainText("B Kafka 4.1, ELR on");
  await expect(toggle(page, "B: ELR", "on")).toBeEnabled();

  await button(page, "Close B").click();
  await button(page, "Compare").click();
  await button(dialog.getByRole("group", { name: "acks" }), "vs 1").click();
  await expect(runNames(page)).toHaveText(["A acks=all", "B acks=1"]);
  await expect(page).not.toHaveURL(/b\.kafka\.version/);
});

test("the lab's Story opens on the last scene of a comparison", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, "?scenario=two-restarts&b.version=0.11&v=1");
  await scrollToPanel(page);
  await expect(story(page).getByRole("rowheader").last()).toBeInViewport({ ratio: 0.9 });
});

test("a disabled ELR stays in the row of a phone's toggles", async ({ page }) => {
  await page.setViewportSize({ width: 358, height: 640 });
  await open(page, "embed.html?scenario=two-restarts&b.version=0.11&v=1");
  await expect(page.getByText("needs 4.0")).toBeVisible();
  expect((await box(toggle(page, "ELR", "on"))).y).toBe((await box(toggle(page, "acks", "all"))).y);
});

test("Compare writes every duration in the language's unit", async ({ page }) => {
  await open(page, "?scenario=input-leader-crash&lang=ko&v=1");
  await button(page, "비교").click();
  await expect(page.getByRole("group", { name: "broker.session.timeout.ms" })).toContainText(/= 9초.*4\.5초.*18초/);
});

for (const view of ["view=story", "view=charts", "view=messages", "show=cluster"]) {
  test(`a widget with ${view} and no answer names both releases @phone`, async ({ page }) => {
    await open(page, `embed.html?scenario=two-restarts&b.version=0.11&${view}&answer=off&v=1`);
    await expect(runKey(page)).toHaveText("A Kafka 0.10 B Kafka 0.11");
    await expect(runKey(page)).toBeInViewport({ ratio: 1 });
    await expect(title(page)).not.toContainText("Kafka 0.10");
    await expect(page.locator(".widget-footer")).not.toContainText("Kafka");
    await expect(page.getByRole("main")).toHaveJSProperty("offsetHeight", 640);
  });
}

test("a table of releases names none of them in its title or footer", async ({ page }) => {
  await open(page, "embed.html?scenario=two-restarts&rows=version=0.10|version=0.11&v=1");
  await expect(page.getByRole("rowheader")).toContainText(["0.10", "0.11"]);
  await expect(title(page)).not.toContainText("Kafka 0.10");
  await expect(page.locator(".widget-footer")).not.toContainText("Kafka");
});

test("view=messages draws Messages in a widget, and view=cluster points to show", async ({ page }) => {
  await open(page, "embed.html?scenario=state-a&view=messages&v=1");
  await expect(page.getByText("fetch offset 1").first()).toBeAttached();
  await expect(story(page)).toHaveCount(0);

  await open(page, "embed.html?scenario=state-a&view=cluster&v=1");
  await expect(page.getByRole("alert")).toContainText("Did you mean `show=cluster`?");
});

test("the stage names the runs whose letters Story's rows have", async ({ page }) => {
  await open(page, "?scenario=four-toggles&b.eligible.leader.replicas=on&view=story&v=1");
  await expect(runNames(page)).toHaveText(["A ELR off", "B ELR on"]);
  for (const part of [...(await runNames(page).all()), story(page)]) await expect(part).toBeInViewport();
});

test("the sentence of a live comparison is whole, above its clusters", async ({ page, clock }) => {
  await page.setViewportSize({ width: 1280, height: 800 });
  await open(page, "?scenario=four-toggles-traffic&b.acks=1&v=1");
  await page.getByLabel("Speed").selectOption("8");
  await page.getByRole("button", { name: /^Play/ }).click();
  for (let seconds = 4; seconds <= 36; seconds += 4) {
    await clock.advance(500);
    const end = await stageSentence(page).evaluate((sentence) => sentence.getBoundingClientRect().top + sentence.scrollHeight);
    expect(end, `at ${seconds} s`).toBeLessThanOrEqual((await box(runNames(page).first())).y + 1);
  }
});

test("Story and Steps name two runs that are alike", async ({ page }) => {
  for (const view of ["story", "steps"]) {
    await open(page, `?script=produce&b.min.isr=1&view=${view}&v=1`);
    await expect(page.getByText("A: min.insync.replicas=2 and B: min.insync.replicas=1 are the same in these rows").first()).toBeVisible();
  }
});

test("every view and Full verdict name the runs @phone", async ({ page }) => {
  await open(page, "?scenario=two-restarts&version=0.10&b.version=0.11&v=1");
  for (const tab of ["Story", "Charts", "Steps", "Messages", "Details"]) {
    await showTab(page, tab);
    await expect(page.getByRole("tabpanel"), tab).toContainText(/A:? Kafka 0\.10.*B:? Kafka 0\.11/);
  }

  const dialog = await openFullVerdict(page);
  await expect(dialog.getByRole("definition").first()).toContainText("A Kafka 0.10 m2 lost");
  await expect(dialog.getByRole("paragraph").filter({ hasText: "B Kafka 0.11" })).toHaveCount(1);
});

for (const lang of ["en", "ko", "zh"]) {
  test(`a phone shows the whole sentence of a live comparison, in ${lang}`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    const script = "set_client=java_acks=1~0_traffic_every_500ms_for_60s~3200_pause-fetch_2~10200_kill_1";
    await open(page, `?script=${script}&b.acks=all&b.min.insync.replicas=3&at=22000&live=on&lang=${lang}&v=1`);
    const sentence = stageSentence(page);
    await expect(sentence).toContainText(/A[:：].*13.*B[:：]/);
    if (lang === "en") await expect(sentence).toContainText(/^At \S+\ss: The controller declares broker 1 dead\. A: Broker 2 is elected without 13 acked records, so they are lost\. B: Broker 2/);
    expect(await sentence.evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThanOrEqual(1);
  });
}
