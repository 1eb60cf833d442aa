// A lesson's main button keeps one place on the screen, and the focus.
import { SLUGS } from "../helpers/course";
import { expect, open, test } from "../helpers/page";
import { scrollCue, settle, submitButton } from "../helpers/walkthrough";

const FIRST = "lessons/en/first-ten-minutes/";

for (const viewport of [{ width: 1440, height: 900 }, { width: 1366, height: 650 }, { width: 390, height: 664 }]) {
  test(`one spot of a ${viewport.width}×${viewport.height} screen leads through the first lesson`, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await open(page, FIRST);
    const main = page.locator(".lesson-step .btn.main:visible");
    const corner = () =>
      main.evaluate((node) => {
        const { right, bottom } = node.getBoundingClientRect();
        return { x: Math.round(right), y: Math.round(bottom) };
      });
    const experiment = page.getByRole("heading", { name: /^Experiment/ }).and(page.locator(":focus"));
    const spot = await corner();

    for (let presses = 0; !(await experiment.count()); presses++) {
      expect(presses).toBeLessThan(90);
      await expect(main).toHaveCount(1);
      expect(await corner(), `${page.url()}: ${await main.innerText()}`).toEqual(spot);
      if (await submitButton(page).count()) {
        await page.locator(".question-choices input").first().check();
      }
      await page.mouse.click(spot.x - 40, spot.y - 20);
      await settle(page);
    }

    // The bar has left with its step.
    expect(await page.evaluate(({ x, y }) => !!document.elementFromPoint(x - 40, y - 20)?.closest(".lesson-step"), spot)).toBe(false);
  });
}

test("Next takes the focus from the scroll cue when the reader scrolls by other means", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 500 });
  await open(page, "lessons/en/hw-is-the-lowest-leo/?step=4");
  await scrollCue(page).focus();
  // One jump passes the whole step, as End does without smooth scrolling.
  await page.evaluate(() => scrollTo({ top: document.body.scrollHeight, behavior: "instant" }));
  await expect(page.getByRole("link", { name: /^Experiment/ })).toBeFocused();
});

for (const reducedMotion of ["reduce", "no-preference"] as const) {
  test(`the keyboard alone finishes the first lesson, and the focus never falls to the page, with motion set to ${reducedMotion}`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.emulateMedia({ reducedMotion });
    await open(page, FIRST);
    const isFocused = (selector: string) => page.evaluate((selector) => document.activeElement?.matches(selector), selector);
    const press = async (key: string) => {
      await page.keyboard.press(key);
      await settle(page);
      expect(await isFocused("body"), `${page.url()}: after ${key}`).toBe(false);
    };

    for (let presses = 0; !(await isFocused("#experiment")); presses++) {
      expect(presses).toBeLessThan(900);
      if (await isFocused(".question:not(:has(:checked)) input")) await press("Space");
      else await press((await isFocused(".lesson-main")) ? "Enter" : "Tab");
    }

    await open(page, "lessons/en/");
    await expect(page.getByText(/^1 of \d+ lessons done/)).toBeVisible();
  });
}

test("a double click on Next or Back moves by one step", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, `${FIRST}?step=11`);
  await page.getByRole("button", { name: "Show me" }).click();
  await page.getByRole("button", { name: "Skip", exact: true }).click();
  await page.getByRole("link", { name: "Next", exact: true }).dblclick({ delay: 40 });
  await expect(page).toHaveURL(/step=12/);
  await page.getByRole("link", { name: "Back", exact: true }).dblclick({ delay: 40 });
  await expect(page).toHaveURL(/step=11/);
});

test("every step opens with its cluster and its main button on a 1440×900 screen @full", async ({ page }) => {
  test.setTimeout(600_000);
  for (const slug of SLUGS) {
    await open(page, `lessons/en/${slug}/`);
    for (const link of await page.getByRole("list", { name: "Steps" }).getByRole("link").all()) {
      await link.click();
      await settle(page);
      const bottom = (selector: string) => page.locator(selector).evaluate((node) => node.getBoundingClientRect().bottom);
      const barTop = await page.locator(".lesson-bar").evaluate((node) => node.getBoundingClientRect().top);
      expect.soft(await bottom(".lesson-picture > :first-child"), page.url()).toBeLessThanOrEqual(barTop);
      expect.soft(await bottom(".lesson-main"), page.url()).toBeLessThanOrEqual(900);
    }
  }
});

test("More opens below the cluster, and scrolls into view", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, `${FIRST}?step=12`);
  await page.getByText("More", { exact: true }).click();
  await expect(page.getByRole("button", { name: "Try it yourself" })).toBeInViewport({ ratio: 1 });
});
