// Each experiment ends by itself after the reader's own clicks.
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import type { Clock } from "../helpers/clock";
import { button, seconds } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

interface Task {
  /** Each click's button and broker. Words in between are awaited in the answer or the next goal. */
  steps: (string | [string, number])[];
  /** The toggle and the value of the task's flip. */
  flip?: [string, string];
}

const TASKS: Record<string, Task> = {
  "first-ten-minutes": { steps: [["Crash", 1]] },
  "hw-is-the-lowest-leo": { steps: [["Stall", 3]] },
  "acks-on-one-script": { steps: [["Stall", 2], "nothing new for", ["Crash", 1]], flip: ["acks", "all"] },
  "min-isr-is-a-threshold": { steps: [["Shut down", 3], ["Shut down", 2]], flip: ["min.insync.replicas", "1"] },
  "unclean-election": {
    steps: [["Shut down", 2], ["Shut down", 3], "crash broker 1", ["Crash", 1], ["Restart", 2], "records lost", ["Restart", 1]],
    flip: ["Unclean election", "off"],
  },
  "in-sync-by-time": { steps: [["Stall", 3]] },
  "how-long-is-a-failover": { steps: [["Shut down", 1], "crash the new leader", ["Crash", 2]] },
  "eligible-leader-replicas": {
    steps: [["Shut down", 2], ["Shut down", 3], ["Crash", 1], ["Restart", 2], ["Restart", 3]],
    flip: ["ELR", "off"],
  },
};

const SPEED = 8;
/** The time that a reader leaves between clicks, in seconds of the cluster's clock. */
const BETWEEN_CLICKS = 3;

/** Plays the cluster for `duration` seconds of its own time. */
const playFor = (clock: Clock, duration: number) => clock.advance((duration * 1000) / SPEED);

/** Plays second by second until `target` is visible, for a minute at most. */
async function playUntil(clock: Clock, target: Locator): Promise<void> {
  for (let second = 0; second < 60 && !(await target.isVisible()); second++) await playFor(clock, 1);
  await expect(target).toBeVisible();
}

async function openExperiment(page: Page, slug: string): Promise<Locator> {
  await open(page, `lessons/en/${slug}/`);
  await page.getByRole("list", { name: "Steps" }).getByRole("link").last().click();
  const section = page.getByRole("region", { name: /^Experiment/ });
  await section.getByRole("heading").evaluate((heading) => heading.scrollIntoView());
  await expect(button(section, "Play")).toBeVisible();
  return section;
}

/** Whether a tap on the middle of the element reaches it, without scrolling. */
const isReachable = (target: Locator) =>
  target.evaluate((node) => {
    const box = node.getBoundingClientRect();
    return node.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
  });

for (const viewport of [{ width: 1366, height: 650 }, { width: 390, height: 664 }]) {
  test.describe(`on a ${viewport.width}×${viewport.height} screen`, () => {
    const isPhone = viewport.width < 500;
    test.use({ viewport, isMobile: isPhone, hasTouch: isPhone });

    for (const [slug, { steps, flip }] of Object.entries(TASKS)) {
      test(`the experiment of ${slug} ends after its task`, async ({ page, clock }) => {
        test.slow();
        const section = await openExperiment(page, slug);
        const result = section.getByRole("group").filter({ hasText: "What it shows" });
        const play = button(section, "Play");
        expect(await isReachable(play), "Play").toBe(true);
        await expect(section.getByRole("list").first()).toBeInViewport({ ratio: 1 });
        await section.getByLabel("Speed").selectOption(String(SPEED));
        await play.click();
        for (const broker of await section.getByRole("group", { name: /^Broker \d$/ }).all()) {
          await expect(broker).toBeInViewport({ ratio: 1 });
        }
        if (!isPhone) await expect(section.getByRole("list").first()).toBeInViewport({ ratio: 1 });

        for (const step of steps) {
          if (typeof step === "string") {
            await playUntil(clock, section.getByRole("status").filter({ hasText: step }).first());
            continue;
          }
          await playFor(clock, BETWEEN_CLICKS);
          const target = button(section.getByRole("group", { name: `Broker ${step[1]}`, exact: true }), step[0]);
          await expect(target).toBeVisible();
          expect(await isReachable(target), step.join(" ")).toBe(true);
          await target.click();
        }
        await expect(result).not.toHaveAttribute("open");
        await playUntil(clock, play);

        if (flip) {
          await expect(section.getByText(/^Still to do: (switch|try)/)).toBeInViewport();
          await expect(result).not.toHaveAttribute("open");
          const toggle = section.getByRole("radiogroup", { name: flip[0], exact: true });
          expect(await isReachable(toggle), flip[0]).toBe(true);
          await toggle.getByRole("radio", { name: flip[1] }).check();
          const reply = section.getByRole("status", { name: "Verdict" }).getByText(/^With(out)? /);
          await expect(reply).toContainText(new RegExp(flip[0], "i"));
          await expect(reply).toBeInViewport({ ratio: 1 });
          await button(section, "Read the result").click();
        }
        await expect(result.getByRole("paragraph").first()).toBeInViewport();
        await expect(section.getByText("The experiment is done.")).toHaveCount(1);
      });
    }
  });
}

test("Play goes on after the end, and Reset starts the task over", async ({ page, clock }) => {
  const section = await openExperiment(page, "first-ten-minutes");
  const done = section.getByText("The amber gap in the dots is an outage.");
  await button(section, "Show me").click();
  await section.getByLabel("Speed").selectOption("8");
  await playUntil(clock, done);
  await expectAccessible(page);

  const paused = await seconds(section);
  await button(section, "Play").click();
  await playFor(clock, 8);
  expect(await seconds(section)).toBeGreaterThan(paused + 5);

  await button(section, "Reset").click();
  await expect(done).toBeHidden();
  await expect(section.getByText(/The experiment is done|does not count/)).toHaveCount(0);
});

test("crashing a follower does not end the task of crashing the leader, and a double click crashes it once", async ({ page, clock }) => {
  const section = await openExperiment(page, "first-ten-minutes");
  const follower = section.getByRole("group", { name: "Broker 3", exact: true });
  await section.getByLabel("Speed").selectOption(String(SPEED));
  await button(section, "Play").click();
  await button(follower, "Crash").dblclick({ delay: 40 });
  await playFor(clock, 30);
  await expect(button(follower, "Restart")).toBeVisible();
  await expect(section.getByText("this run does not reach the goal")).toBeVisible();
});

test("the focus stays on a broker that is shut down", async ({ page, clock }) => {
  const section = await openExperiment(page, "how-long-is-a-failover");
  const leader = section.getByRole("group", { name: "Broker 1", exact: true });
  await section.getByLabel("Speed").selectOption(String(SPEED));
  await button(section, "Play").click();
  for (const name of ["Shut down", "Restart"]) {
    await playUntil(clock, button(leader, name));
    await button(leader, name).press("Enter");
    await playFor(clock, BETWEEN_CLICKS);
    await expect(leader.locator(":focus")).toHaveCount(1);
  }
});
