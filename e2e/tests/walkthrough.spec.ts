// Lesson steps that the reader takes one sentence at a time.
import type { FrameLocator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { post, test } from "../helpers/blog";
import { expect, open, ready } from "../helpers/page";
import { caption, continueButton, runResults, sentence, settle, subjects } from "../helpers/walkthrough";

const [FIRST, LOST, EPOCHS] = ["first-ten-minutes", "unknown-outcome", "leader-epochs"].map((slug) => `lessons/en/${slug}/`);

const button = (scope: Page | FrameLocator, name: string) => scope.getByRole("button", { name, exact: true });
const node = (page: Page, name: string) => page.getByRole("group", { name, exact: true });
const sentences = (page: Page) => page.getByRole("list", { name: "What happens" }).getByRole("paragraph");
const next = (page: Page) => page.getByRole("link", { name: "Next", exact: true });

test("the keyboard alone answers, and then walks forwards and backwards", async ({ page, clock }) => {
  await open(page, LOST);
  await clock.pause();
  const press = async (key: string, wait = 3_000) => {
    await page.keyboard.press(key);
    for (let passed = 0; passed < wait; passed += 100) await clock.advance(100);
  };
  await page.getByRole("radio", { name: "none of them" }).press("Space");
  await press("Enter", 100);
  await expect(page.locator(".question").getByRole("status")).toHaveText(/You chose “none of them”\. Neither write.*The answer is “m2”\./);
  await expect(button(page, "Continue")).toBeFocused();
  await expect(node(page, "Broker 3")).not.toContainText("m2");
  await expect(sentence(page)).toContainText("appends m2");
  await expect(button(page, "Go to moment 2")).toBeDisabled();

  // A press during playback goes on to the next sentence.
  await press("ArrowRight", 1_500);
  await expect(subjects(page)).toHaveText(/ack of m2$/);
  await clock.advance(1_500);
  await expect(subjects(page)).toHaveText(/ack of m2 dropped$/);
  await expect(page.locator(".walk-announcer")).toHaveText(/^The leader sends its ack/);
  await expect(next(page)).toBeHidden();
  await press("Enter");
  await press("Enter", 3_200);
  await press("Enter", 100);
  await expect(next(page)).toBeFocused();
  await expect(page.getByText(/dropped$/).filter({ visible: true })).toHaveText([/ack of m2/, /m3/]);
  await expect(button(page, "Replay")).toHaveCount(0);

  for (const words of ["drops m3", "sends its ack", "appends m2"]) {
    await press("ArrowLeft", 100);
    await expect(sentence(page)).toContainText(words);
  }
  await expect(node(page, "Consumer")).toContainText("m2 not visible yet");
  await button(page, "Go to moment 3").press("Enter");
  await expect(sentence(page)).toContainText("drops m3");
  await expect(sentences(page)).toHaveCount(4);
});

test("with reduced motion the picture jumps, and an answered step reopens whole", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, EPOCHS);
  await button(page, "Watch it happen").click();
  await button(page, "Continue").click();
  expect(await node(page, "Controller").innerText()).toContain("epoch 1");
  await expect(page.getByRole("radio")).toHaveCount(0);
  await expectAccessible(page);
  await button(page, "Skip").click();
  await expect(sentences(page)).toHaveCount(3);
  await expect(page.locator(".question fieldset")).toBeFocused();

  await button(page, "Return to moment 1").click();
  await expect(node(page, "Broker 2")).toContainText("lost power");
  await page.getByRole("radio", { name: "LEO 1" }).check();
  await button(page, "Restart broker 1").click();
  await expect(subjects(page)).toContainText("epoch 0 ends at offset 1");
  await expectAccessible(page);

  await open(page, EPOCHS);
  await expect(page.getByText("Correct.")).toBeVisible();
  await expect(sentences(page)).toHaveCount(5);
  await expect(page.getByText("Common misconception")).toBeVisible();
  await button(page, "Ask me again").click();
  await expect(sentences(page)).toHaveCount(3);
  await expect(node(page, "Broker 1")).toContainText("crashed");
});

test("a comparison's results belong to its last sentence", async ({ page }) => {
  await open(page, `${LOST}?step=3`);
  const results = runResults(page);
  await button(page, "Send m2").click();
  await expect(results).toHaveCount(0);
  await button(page, "Skip").click();
  await expect(results).toHaveText(["m2 is stored twice", "m2 is stored once"]);
  await expect(node(page, "B")).toContainText("ack of m2");
  await sentences(page).first().click();
  await expect(results).toHaveCount(0);
});

test("dragging the lanes marks the last sentence that has passed", async ({ page }) => {
  await open(page, `${FIRST}?step=10`);
  await button(page, "Send m2").click();
  await button(page, "Skip").click();
  await page.getByRole("slider", { name: /^Charts/ }).click();
  await expect(sentence(page)).toContainText("m2 stays hidden");
});

test("a second click at the place of the last Continue keeps the answer @phone", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const step = "lessons/en/client-defaults/?step=4";
  await open(page, step);

  const onward = continueButton(page).or(button(page, "Show me"));
  let place = { x: 0, y: 0 };
  while (await onward.count()) {
    place = await onward.evaluate((node) => node.getBoundingClientRect().toJSON());
    await onward.click();
    await settle(page);
  }
  await expect(button(page, "Ask me again")).toBeVisible();
  await page.mouse.click(place.x + 20, place.y + 20);

  await open(page, step);
  await expect(button(page, "Ask me again")).toBeVisible();
});

test("the sandbox leaves a walkthrough its button", async ({ page }) => {
  await open(page, FIRST);
  await page.getByText("More", { exact: true }).click();
  await button(page, "Try it yourself").click();
  await expect(caption(page)).toHaveCount(0);
  await continueButton(page).click();
  await expect(sentence(page)).toBeVisible();
});

for (const width of [390, 700]) {
  test(`a post ${width} px wide scrolls to the caption and the question of its lesson`, async ({ page, site }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    const fitFrame = `addEventListener("message", ({ data }) => setTimeout(() => { document.querySelector("iframe").height = data.split("=")[1]; }, 100))`;
    await page.goto(site.put("/post", post(`<script>${fitFrame}</script><iframe src="${site.at(`${EPOCHS}?embed`)}" width="100%" style="border:0"></iframe>`)));
    const frame = page.frameLocator("iframe");
    await ready(frame);

    for (let count = 0; count < 3; count++) {
      await continueButton(frame).dispatchEvent("click");
      await expect(caption(frame)).toBeInViewport({ ratio: 0.99 });
      await expect(subjects(frame).first()).toBeInViewport({ ratio: 0.99 });
    }
    await continueButton(frame).dispatchEvent("click");
    await expect(frame.locator(".question")).toBeInViewport({ ratio: 0.9 });
  });
}

test("a post scrolls to the caption even if it applies an outdated height first", async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(site.put("/post", post(`<iframe src="${site.at(`${EPOCHS}?embed`)}" width="100%" height="500" style="border:0"></iframe>`)));
  const frame = page.frameLocator("iframe");
  const body = frame.locator("body");
  const contentHeight = () => body.evaluate((element) => Math.ceil(element.getBoundingClientRect().height));
  await ready(frame);

  const outdated = await contentHeight();
  await continueButton(frame).dispatchEvent("click");
  await expect(caption(frame)).toBeInViewport({ ratio: 0.99 });
  const current = await contentHeight();
  expect(current).toBeGreaterThan(outdated);

  for (const height of [outdated, current]) {
    await page.locator("iframe").evaluate((element, value) => element.setAttribute("height", `${value}`), height);
    await expect.poll(() => body.evaluate(() => innerHeight)).toBe(height);
    await settle(page);
  }
  await expect(caption(frame)).toBeInViewport({ ratio: 0.99 });
});

for (const width of [390, 700, 1000]) {
  test(`a frame ${width} px wide keeps its height from sentence to sentence`, async ({ page, site }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    for (const step of [`${LOST}?only=step-1`, `${LOST}?only=step-3`, `${FIRST}?step=10`]) {
      await page.goto(site.put("/post", post(`<iframe src="${site.at(`${step}&embed`)}" width="${width}" height="1400"></iframe>`)));
      const frame = page.frameLocator("iframe");
      await ready(frame);
      const [onward, heights] = [continueButton(frame).or(button(frame, "Show me")), [] as unknown[]];
      while (await onward.count()) {
        await onward.click();
        heights.push(await frame.getByRole("main").evaluate((main) => main.clientHeight));
      }
      expect(heights.length).toBeGreaterThan(2);
      expect(heights, step).toEqual(heights.map(() => heights[0]));
    }
  });
}

test("a question alone, and a printed step, list the sentences before the question", async ({ page }) => {
  await open(page, `${EPOCHS}?only=question-1`);
  await expect(sentences(page)).toHaveCount(3);
  await expect(button(page, "Restart broker 1")).toBeVisible();

  await open(page, EPOCHS);
  await expect(sentences(page)).toHaveCount(0);
  await page.emulateMedia({ media: "print" });
  await expect(sentences(page)).toHaveCount(3);
});

test("the last step offers its sandbox in the open", async ({ page }) => {
  await open(page, `${LOST}?step=5`);
  await button(page, "Try it yourself").click();
  await button(page, "Back to the lesson's run").click();
  await expect(button(page, "Try it yourself")).toBeFocused();
});

test("the last step's main button leads to the experiment, and the next lesson's follows it", async ({ page }) => {
  const experiment = page.getByRole("region", { name: /^Experiment/ });
  const nextLesson = experiment.getByRole("link", { name: /^Next on the core path/ });
  await open(page, `${FIRST}?step=13&embed`);
  await expect(nextLesson).toHaveAttribute("target", "_blank");

  await open(page, `${FIRST}?step=13`);
  const step = page.locator(".lesson-step");
  await expect(step.getByRole("link", { name: /^(Next|Break a running cluster)/ })).toHaveCount(0);
  await expect(button(page, "Try it yourself")).toHaveCount(0);
  await expect(async () => {
    await step.locator(".btn.main:visible").click();
    await expect(experiment.getByRole("heading")).toBeFocused({ timeout: 1_000 });
  }).toPass();
  await expect(experiment.getByRole("listitem").first()).toBeInViewport();
  await nextLesson.click();
  await expect(page).not.toHaveURL(/first-ten-minutes/);
});

test.describe("without scripts", () => {
  test.use({ javaScriptEnabled: false });

  test("the sentences are a list, and those after a question appear with its answer", async ({ page }) => {
    await page.goto(`./${EPOCHS}`);
    const step = page.getByRole("region").first();
    const listed = step.getByRole("list", { name: "What happens" }).getByRole("listitem");
    const broker = step.getByRole("group", { name: "Broker 1", exact: true });
    await expect(listed).toHaveCount(3);
    await expect(broker).toContainText("crashed");
    await step.getByText("Check answer").click();
    await expect(listed).toHaveCount(5);
    await expect(broker).toContainText("m3");
  });
});
