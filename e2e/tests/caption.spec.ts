// At every sentence of a walkthrough, a small screen shows all that the reader needs.
import type { Page } from "@playwright/test";
import { SLUGS } from "../helpers/course";
import { expect, open, test } from "../helpers/page";
import { caption, continueButton, decisionLines, expectSentenceOnScreen, sentence, settle } from "../helpers/walkthrough";

const DESKTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };

const SAMPLE = ["first-ten-minutes", "min-isr-is-a-threshold", "eligible-leader-replicas", "leader-epochs", "unknown-outcome"];

/** Whether the grade is at the top of the screen, and so keeps the lanes from scrolling up above the caption. */
async function gradeDisplacesLanes(page: Page): Promise<boolean> {
  const grade = page.locator(".question-graded .question-status");
  if (!(await grade.count()) || (await lanesOverflow(page)) <= 0) return false;
  return grade.evaluate((element) => Math.abs(element.getBoundingClientRect().top) < 6);
}

/** How many px of the lanes are below the caption's top. */
const lanesOverflow = (page: Page) =>
  page.evaluate(() => {
    const edge = (selector: string, side: "top" | "bottom") => document.querySelector(selector)?.getBoundingClientRect()[side] ?? 0;
    return edge(".lesson-picture > .lesson-lanes", "bottom") - edge(".walk-caption .walk-text", "top");
  });

/** Takes and checks every sentence of a lesson. Returns the numbers of sentences and of decision lines that it saw. */
async function takeLesson(page: Page, path: string): Promise<{ sentences: number; lines: number }> {
  const seen = { sentences: 0, lines: 0 };
  const showMe = page.locator(".lesson-walk.lesson-asking .question-actions .plain:visible");
  const onward = continueButton(page).or(showMe);
  await open(page, path);

  for (const link of await page.locator(".lesson-steps a").all()) {
    await link.click();
    await settle(page);

    let firstPlace: { box: unknown; scroll: number } | undefined;
    let awaitsLanes = false;
    while (await onward.count()) {
      // A real click would scroll the button into view.
      await onward.dispatchEvent("click");
      await settle(page);
      if (!(await sentence(page).count())) {
        firstPlace = undefined;
        continue;
      }

      await expectSentenceOnScreen(page);
      const place = { box: await caption(page).locator(".walk-text").boundingBox(), scroll: await page.evaluate(() => scrollY) };
      // The page may move once, from the grade to the lanes. The caption stays where it is.
      if (firstPlace && awaitsLanes && (await lanesOverflow(page)) <= 0) firstPlace.scroll = place.scroll;
      awaitsLanes = await gradeDisplacesLanes(page);
      firstPlace ??= place;
      expect.soft(place, page.url()).toEqual(firstPlace);

      seen.sentences++;
      seen.lines += await decisionLines(page).count();
    }
  }
  return seen;
}

for (const viewport of [DESKTOP, PHONE]) {
  test.describe(`on a ${viewport.width}×${viewport.height} screen`, () => {
    test.use({ viewport, isMobile: viewport === PHONE, hasTouch: viewport === PHONE });
    test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

    for (const slug of SAMPLE) {
      test(`the caption of ${slug} keeps its place, beside its subject and its decision line`, async ({ page }) => {
        test.slow();
        const { sentences, lines } = await takeLesson(page, `lessons/en/${slug}/`);
        expect(sentences).toBeGreaterThan(5);
        expect(lines).toBeGreaterThan(0);
      });
    }

    for (const language of ["en", "ko", "zh"]) {
      test(`every caption in ${language} keeps its place, beside its subject and its decision line @full`, async ({ page }) => {
        test.setTimeout(900_000);
        let sentences = 0;
        for (const slug of SLUGS) sentences += (await takeLesson(page, `lessons/${language}/${slug}/`)).sentences;
        expect(sentences).toBeGreaterThan(250);
      });
    }
  });
}
