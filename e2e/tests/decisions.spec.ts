// A lesson's decision lines, and the setting of its last step.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, open, test } from "../helpers/page";
import { continueButton, decisionLines } from "../helpers/walkthrough";

const MIN_ISR = "lessons/en/min-isr-is-a-threshold/";
const REJECTION = /ISR\ssize\s1\s<\smin\sISR\s2\s→\sreject\sm3/;

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const node = (page: Page, name: string) => page.locator(".lesson-step").getByRole("group", { name, exact: true });

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("a decision line fills a reserved row of its node's card, and is announced after its sentence @phone", async ({ page }) => {
  await open(page, MIN_ISR);
  const leader = node(page, "Broker 1");
  const height = () => leader.evaluate((card) => card.clientHeight);
  const opening = await height();
  await expect(decisionLines(page)).toHaveCount(0);

  for (let count = 0; count < 4; count++) await continueButton(page).click();
  await expect(leader).toContainText(REJECTION);
  await expect(decisionLines(page)).toHaveCount(1);
  expect(await height()).toBe(opening);
  await expect(page.locator(".walk-announcer")).toHaveText(/NOT_ENOUGH_REPLICAS.*reject\sm3/s);
  await expectAccessible(page);

  await button(page, "Go to moment 1").click();
  await expect(decisionLines(page)).toHaveCount(0);
});

test("an answer's line waits for the answer, and each compared run has its own", async ({ page }) => {
  await open(page, `${MIN_ISR}?step=2`);
  await expect(node(page, "Broker 1")).not.toContainText("acks=1");
  await button(page, "Show me").click();
  await expect(node(page, "Broker 1")).toContainText("acks=1");

  await page.getByRole("link", { name: /^Step 4 / }).click();
  await expect(node(page, "A")).toContainText(/accept\sm2/);
  await expect(node(page, "B")).toContainText(/reject\sm2/);
});

test("the controller's status does not repeat its decision line", async ({ page }) => {
  await open(page, "lessons/en/eligible-leader-replicas/?step=7");
  await page.getByRole("radio", { name: "off", exact: true }).check();
  await expect(decisionLines(page)).toContainText(/elect\sbroker\s1/);
  await expect(node(page, "Controller")).not.toContainText("elected");
});

for (const viewport of [
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
]) {
  test(`the last step's setting redraws the picture on a ${viewport.width}×${viewport.height} screen`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await open(page, `${MIN_ISR}?step=6`);
    const control = page.locator(".lesson-step").getByRole("radiogroup", { name: "min.insync.replicas" });
    const result = page.locator(".lesson-setting-result");
    await expect(control).toBeInViewport({ ratio: 1 });
    await expect(decisionLines(page)).toHaveText(REJECTION);
    await expect(result).toContainText("m3 is rejected");

    await control.getByRole("radio", { name: "2" }).press("ArrowLeft");
    await expect(control.getByRole("radio", { name: "1" })).toBeFocused();
    await expect(decisionLines(page)).toContainText(/accept\sm3/);
    await expect(node(page, "Producer")).not.toContainText("rejected");
    await expect(result).toContainText("Every write is accepted");
    await expect(page.locator(".lesson-setting [aria-live]")).toContainText(/Every write.*accept\sm3/);
    for (const part of [control, decisionLines(page), result]) await expect(part).toBeInViewport({ ratio: 0.99 });
    await fits(page);
    await expectAccessible(page);

    await page.locator(".lesson-step").getByText("More", { exact: true }).click();
    await button(page, "Try it yourself").click();
    await expect(node(page, "Broker 1")).toContainText("m3");
    await button(page, "Back to the lesson's run").click();
    await expect(result).toContainText("Every write is accepted");
  });
}

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("a decision line follows its sentence, and a setting lists its values", async ({ page }) => {
    await page.goto(`./${MIN_ISR}`);
    const steps = page.getByRole("region", { name: /^(?!Experiment)/ });
    const sentences = steps.first().getByRole("list", { name: "What happens" }).getByRole("listitem");
    await expect(sentences.last().getByText(REJECTION)).toBeVisible();

    const values = steps.last().getByRole("listitem").filter({ hasText: "min.insync.replicas:" });
    await expect(values).toHaveText([/Every write.*accept\sm3/, REJECTION, /m2 and m3 are rejected/]);
  });
});
