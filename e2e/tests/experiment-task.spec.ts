// An experiment's task notices a wrong run, and remembers a finished one. The native tests try every experiment's goals.
import type { Locator, Page } from "@playwright/test";
import type { Clock } from "../helpers/clock";
import { box, button } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";

const SPEED = 8;
const MISSED = "As it stands, this run does not reach the goal. Reset and try again";

const experiment = (page: Page) => page.getByRole("region", { name: /^Experiment/ });
const task = (page: Page) => experiment(page).getByRole("status").filter({ hasText: /^(Still to do|As it stands|This is a demonstration|The experiment is done|You have done)/ });

async function scrollToExperiment(page: Page): Promise<Locator> {
  const section = experiment(page);
  await section.evaluate((node) => node.scrollIntoView());
  await expect(button(section, "Play")).toBeVisible();
  return section;
}

async function start(page: Page, slug: string): Promise<void> {
  await open(page, `lessons/en/${slug}/`);
  await page.getByRole("list", { name: "Steps" }).getByRole("link").last().click();
  const section = await scrollToExperiment(page);
  await section.getByLabel("Speed").selectOption(String(SPEED));
  await button(section, "Play").click();
}

/** Plays the cluster for `seconds` of its own time. */
const playFor = (clock: Clock, seconds: number) => clock.advance((seconds * 1000) / SPEED);

async function press(page: Page, clock: Clock, name: string, broker: number): Promise<void> {
  await playFor(clock, 3);
  await button(experiment(page).getByRole("group", { name: `Broker ${broker}`, exact: true }), name).click();
}

test("stalling the wrong broker and crashing the leader suggests Reset, which starts the task over", async ({ page, clock }) => {
  await start(page, "acks-on-one-script");
  await press(page, clock, "Stall", 3);
  await expect(task(page)).toHaveText(/crash the leader$/);
  await press(page, clock, "Crash", 1);
  await expect(task(page)).toHaveText(MISSED);

  await button(task(page), "Reset and try again").click();
  await expect(button(experiment(page), "Play")).toBeFocused();
  await expect(task(page)).toHaveText(/crash the leader$/);
});

test("a run that misses the goal can still be finished by another click", async ({ page, clock }) => {
  await start(page, "first-ten-minutes");
  for (const broker of [2, 1]) await press(page, clock, "Crash", broker);
  await playFor(clock, 15);
  await expect(task(page)).toHaveText(MISSED);
  await expect(task(page)).toBeInViewport({ ratio: 1 });

  await press(page, clock, "Restart", 1);
  await playFor(clock, 20);
  await expect(task(page)).toContainText("The experiment is done.");
});

test("a crash after the traffic has ended does not finish the task", async ({ page, clock }) => {
  await start(page, "first-ten-minutes");
  await button(experiment(page), "Skip to the end").click();
  await press(page, clock, "Crash", 1);
  await playFor(clock, 20);
  await expect(task(page)).toHaveText(MISSED);
  await expect(experiment(page).getByText("The amber gap in the dots is an outage.")).toBeHidden();
});

test("an experiment keeps no rows for the toggles that it lacks", async ({ page }) => {
  await start(page, "acks-on-one-script");
  const rows = experiment(page).locator(".toggle-rows");
  const [all, only] = await Promise.all([rows, rows.locator(".toggle")].map(box));
  expect(all.height).toBe(only.height);
});

test("shutting every broker down does not finish the task of crashing one", async ({ page, clock }) => {
  await start(page, "how-long-is-a-failover");
  for (const broker of [1, 2, 3]) await press(page, clock, "Shut down", broker);
  await playFor(clock, 20);
  await expect(task(page)).toHaveText(MISSED);
});

test("Show me opens the result but is not saved, and the learner's own run after Reset is", async ({ page, clock }) => {
  const saved = () => page.evaluate(() => localStorage.getItem("highwater.lessons"));
  const playToEnd = async () => {
    await experiment(page).getByLabel("Speed").selectOption(String(SPEED));
    await playFor(clock, 25);
  };
  await start(page, "first-ten-minutes");
  await button(experiment(page), "Show me").click();
  await expect(task(page)).toHaveText("This is a demonstration, so it does not count.");
  await playToEnd();
  await expect(task(page)).toContainText("does not count");
  await expect(experiment(page).getByText("The amber gap in the dots is an outage.")).toBeInViewport();
  expect(await saved()).not.toContain("experiment");

  await button(experiment(page), "Reset").click();
  await press(page, clock, "Crash", 1);
  await playToEnd();
  await expect(task(page)).toContainText("The experiment is done.");
  expect(await saved()).toContain('"experiment":true');
});

test("a finished experiment stays finished after a reload, also if a later attempt was given up", async ({ page, clock }) => {
  const expectFinishedAfterReload = async () => {
    await page.reload();
    await ready(page);
    const section = await scrollToExperiment(page);
    await expect(task(page)).toHaveText("You have done this experiment before.");
    await expect(section.getByText("The amber gap in the dots is an outage.")).toBeHidden();
  };
  await start(page, "first-ten-minutes");
  await press(page, clock, "Crash", 1);
  await playFor(clock, 20);
  await expect(task(page)).toContainText("The experiment is done.");
  await expectFinishedAfterReload();

  await press(page, clock, "Crash", 3);
  await expect(task(page)).toHaveText(MISSED);
  await expectFinishedAfterReload();
});
