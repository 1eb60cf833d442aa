// No kind of page has text or a control that something else covers.
import type { Page } from "@playwright/test";
import { button, LAB } from "../helpers/lab";
import { coveredContent } from "../helpers/overlap";
import { expect, open, test } from "../helpers/page";
import { continueButton, settle } from "../helpers/walkthrough";

const SIZES = [
  { width: 1440, height: 900 },
  { width: 1920, height: 1080 },
  { width: 1366, height: 650 },
  { width: 390, height: 664 },
];
const WORKER = { timeout: 40_000 };
const LESSON = "lessons/en/first-ten-minutes/";

/** Each kind of page, with any steps that bring it to the state to check. */
const PAGES: [name: string, path: string, prepare?: (page: Page) => Promise<unknown>][] = [
  ["the front page", ""],
  ["the lab", LAB],
  ["a running cluster", "?script=set_client=java~0_traffic_every_500ms_for_60s&v=1"],
  ["a widget", "embed.html?scenario=four-toggles&v=1"],
  ["the list of lessons", "lessons/en/"],
  ["a lesson's first step", LESSON],
  ["a lesson's open question", `${LESSON}?step=6`],
  ["a lesson's answered question", `${LESSON}?step=4`, (page) => button(page, "Show me").click()],
  ["a lesson's walkthrough", `${LESSON}?step=9`, (page) => continueButton(page).click()],
  ["a lesson's experiment", "lessons/en/in-sync-by-time/", showExperiment],
  ["a challenge", "lessons/en/rolling-restart/"],
  ["a recap", "lessons/en/core-recap/"],
  ["What if", "check/en/", (page) => page.getByRole("link", { name: "Watch the loss" }).first().waitFor(WORKER)],
  ["My cluster", "import/en/", importExample],
  ["the gallery", "gallery/en/"],
  ["a figure of the gallery", "gallery/en/#acks-all-loses"],
  ["the evidence", "evidence/en/"],
];

async function showExperiment(page: Page): Promise<void> {
  await page.getByRole("list", { name: "Steps" }).getByRole("link").last().click();
  const section = page.getByRole("region", { name: /^Experiment/ });
  await section.getByRole("heading").evaluate((heading) => heading.scrollIntoView());
  await button(section, "Play").waitFor();
}

async function importExample(page: Page): Promise<void> {
  await button(page, /^An outage/).click();
  await page.getByRole("list", { name: "Partitions most at risk" }).waitFor(WORKER);
}

for (const [name, path, prepare] of PAGES) {
  test(`nothing is covered in ${name}`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await open(page, path);
    await prepare?.(page);

    for (const size of SIZES) {
      await page.setViewportSize(size);
      await page.evaluate(() => scrollTo(0, 0));
      await settle(page);
      expect.soft(await coveredContent(page), `${size.width}×${size.height}`).toEqual([]);
    }
  });
}

test("the check finds a cover that stays, and none that scrolling removes", async ({ page }) => {
  const BAR = "position: fixed; inset: auto 0 0; height: 60px; background: white";
  const check = async (body: string) => {
    await page.setContent(`<body style="margin: 0">${body}</body>`);
    return (await coveredContent(page)).map((fault) => fault.replace(/ class=.*?>/g, ">"));
  };
  const foot = (room: number) => `<div style="height: 860px"></div><p style="margin: 0 0 ${room}px">The last line of the page</p>`;

  expect(await check(`${foot(200)}<div style="${BAR}"></div>`)).toEqual([]);
  expect(await check(`${foot(0)}<div style="${BAR}"></div>`)).toEqual(["The last line of the page is under <div>"]);
  expect(await check(`${foot(200)}<div style="${BAR}; width: 60px"></div>`)).toEqual(["The last line of the page is under <div>"]);

  const far = '<div style="height: 2000px"></div>';
  expect(await check(`${far}<div>One</div><div style="margin-top: -1.1em">Two</div>${far}`)).toEqual(["One is under Two"]);
  expect(await check(`Name<br><input><div style="position: absolute; inset: 20px 0; background: red"></div>`)).toEqual(["<input> is under <div>"]);
  expect(await check('<p>Text</p><dialog open style="inset: 0; width: 100%">A menu</dialog>')).toEqual([]);
});
