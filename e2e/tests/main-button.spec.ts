// A lesson's main button keeps one place on the screen.
import { expect, open, test } from "../helpers/page";
import { settle } from "../helpers/walkthrough";

for (const viewport of [{ width: 1440, height: 900 }, { width: 1366, height: 650 }, { width: 390, height: 664 }]) {
  test(`one spot of a ${viewport.width}×${viewport.height} screen leads through the first lesson`, async ({ page }) => {
    test.slow();
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await open(page, "lessons/en/first-ten-minutes/");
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
      if (await page.locator(".question-actions .main:visible").count()) {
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
  await page.locator(".lesson-cue").focus();
  await page.keyboard.press("End");
  await expect(page.locator("#next-4")).toBeFocused();
});
