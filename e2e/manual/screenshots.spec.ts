// The manual's pictures. Each test follows the manual's instructions, and saves the picture that its title names.
import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { button, editor, frontAnswer, LAB, playhead, scrollToPanel, showDetails, showTab, storyLink, toggle, verdict } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";
import { openBuilder, snippetOf } from "../helpers/share";
import { continueButton, sentence } from "../helpers/walkthrough";

const SLOW = { timeout: 90_000 };

const readDocs = (path: string) => readFileSync(new URL(`../../docs/${path}`, import.meta.url), "utf8");
const group = (page: Page, name: string) => page.getByRole("group", { name, exact: true });

function outputFolder(): string {
  const folder = process.env.HIGHWATER_SCREENSHOTS;
  if (!folder) throw new Error("HIGHWATER_SCREENSHOTS is not set; run `cargo xtask screenshots`");
  return folder;
}

/** Declares a picture. `prepare` returns the page or the element to capture. */
function picture(name: string, height: number, prepare: (page: Page) => Promise<Page | Locator>) {
  test(name, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height });
    const subject = await prepare(page);

    // Leave out hover effects, and let the search for fixes and the layout finish.
    await page.mouse.move(0, 0);
    await page.waitForTimeout(1_000);
    await subject.screenshot({ path: `${outputFolder()}/${name}.png`, animations: "disabled" });
  });
}

async function panel(page: Page): Promise<Locator> {
  await scrollToPanel(page);
  return page.getByRole("tabpanel");
}

async function openExample(page: Page, name: string) {
  await open(page, "?script=0_produce&v=1");
  await showTab(page, "Script");
  await editor(page).fill(readDocs(`examples/${name}`));
  await editor(page).blur();
}

// This is also the site's link preview, which chats crop to about 1.9:1.
picture("front-page", 890, async (page) => {
  await page.setViewportSize({ width: 1590, height: 890 });
  await open(page);
  await expect(frontAnswer(page)).toContainText("Yes: 10 acknowledged records are lost.");
  return page;
});

picture("elr-on", 1200, async (page) => {
  await open(page);
  await storyLink(page).click();
  await toggle(page, "ELR", "on").check();
  await playhead(page).press("End");
  await expect(verdict(page)).toContainText("Nothing lost");
  return page;
});

picture("lesson", 640, async (page) => {
  await open(page, "lessons/en/min-isr-is-a-threshold/");
  await expect(async () => {
    await continueButton(page).click();
    await expect(sentence(page)).toContainText("m3", { timeout: 2_000 });
  }).toPass(SLOW);
  return page;
});

picture("lab", 800, async (page) => {
  await open(page, "?script=set_client=java_acks=1~0_traffic_every_500ms_for_60s~3s_pause-fetch_2~7s_kill_1&at=22000&live=on&v=1");
  await expect(verdict(page)).toContainText("7 records lost");
  return page;
});

picture("comparison", 1100, async (page) => {
  await openExample(page, "restart.hw");
  await button(page, "Compare").click();
  await button(group(page, "min.insync.replicas"), "vs 3").click();
  await showTab(page, "Story");
  return page;
});

picture("cluster", 680, async (page) => {
  await open(page, "?scenario=leo-6-4-5&view=steps&v=1");
  return group(page, "Cluster");
});

picture("record-rows", 640, async (page) => {
  await open(page, "?script=set_client=java_acks=1~0_traffic_every_500ms_for_25s~3.2s_pause-fetch_2~10.2s_kill_1&view=charts&at=end&v=1");
  return group(page, "Cluster");
});

picture("story", 620, async (page) => {
  await openExample(page, "crash.hw");
  await showTab(page, "Story");
  return panel(page);
});

for (const { view, run, height } of [
  { view: "steps", run: "script=0_produce", height: 440 },
  { view: "charts", run: "scenario=stalled-follower", height: 900 },
  { view: "messages", run: "script=0_produce", height: 1080 },
]) {
  picture(view, height, async (page) => {
    await open(page, `?${run}&view=${view}&at=end&v=1`);
    return panel(page);
  });
}

picture("details", 700, async (page) => {
  await open(page, LAB);
  await showDetails(page, "Records");
  return panel(page);
});

picture("what-if", 900, async (page) => {
  await open(page, "check/en/?eligible.leader.replicas=off");
  await expect(button(page, "Try this change")).toBeVisible(SLOW);
  return page;
});

picture("my-cluster", 800, async (page) => {
  await open(page, "import/en/");
  await page.getByRole("textbox", { name: "Tool output or config files" }).fill(readDocs("examples/lagging-follower.txt"));
  await expect(page.getByRole("region", { name: "Findings" })).toContainText("If a broker goes down now", SLOW);
  return page;
});

picture("share", 860, async (page) => {
  const dialog = await openBuilder(page, LAB);
  await dialog.getByLabel("Public address of Highwater").fill("https://lab.example/");
  await dialog.getByLabel("Public address of Highwater").blur();
  await snippetOf(dialog);
  return dialog;
});

picture("worked-example", 900, async (page) => {
  const script = readDocs("sharing.md").split("```text\n")[1].split("```")[0];
  const dialog = await openBuilder(page, `?script=${encodeURIComponent(script)}&v=1`);
  await dialog.getByText("Your own names and titles").click();
  for (const [index, name] of ["L", "F1", "F2"].entries()) await dialog.getByLabel(`Name of broker ${index + 1}`).fill(name);
  await dialog.getByLabel("Title of row 2").fill("L appends five records");

  const post = `<!doctype html><html lang="en"><body style="width:760px">${await snippetOf(dialog)}`;
  await page.route("**/post.html", (route) => route.fulfill({ contentType: "text/html", body: post }));
  await page.goto("./post.html");
  await ready(page.frameLocator("iframe"));
  return page.locator("highwater-lab");
});

/** Opens a post with a snippet of the manual, whose address of Highwater is `placeholder`. */
async function openPost(page: Page, docs: string, placeholder: string) {
  const site = test.info().project.use.baseURL ?? "";
  const snippet = docs.split("```html")[1].split("```")[0].replaceAll(placeholder, site);
  const body = `<!doctype html><html lang="en"><body style="width:760px">${snippet}`;
  await page.route("**/post.html", (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto("./post.html");

  const widget = page.frameLocator("iframe");
  await ready(widget);
  return widget;
}

picture("running-widget", 900, async (page) => {
  const widget = await openPost(page, readDocs("sharing.md").split("### A cluster that")[1], "https://HOST/");
  const playback = widget.getByRole("group", { name: "Playback" });
  await playback.getByRole("slider").fill("2000");
  await widget.getByRole("button", { name: "Crash" }).first().click();
  await expect(widget.getByText(/stopped for [4-6]/).first()).toBeVisible();
  await button(playback, "Pause").click();
  return page.locator("highwater-lab");
});

picture("widget", 800, async (page) => {
  const widget = await openPost(page, readDocs("guide.md"), "https://lab.example/");
  await widget.getByRole("radio", { name: "3" }).check();
  return page.locator("highwater-lab");
});

// A folder of frames becomes an animation. Each frame's name ends with its duration in ms.
test("demo", async ({ page, clock }) => {
  test.slow();
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page);
  await clock.pause();

  let count = 0;
  const frame = (ms: number) => {
    const name = `${String(count++).padStart(3, "0")}-${ms}.png`;
    return page.screenshot({ path: `${outputFolder()}/demo/${name}`, animations: "disabled" });
  };
  // The focus ring shows which control is pressed next.
  const press = async (target: Locator) => {
    await target.press("Shift");
    await frame(1_000);
    await target.blur();
    await target.dispatchEvent("click");
  };

  const playback = group(page, "Playback");
  await frame(2_000);
  await press(button(playback, "Play"));
  while (await button(playback, "Pause").isVisible()) {
    await frame(240);
    await clock.advance(240);
  }
  await frame(3_000);

  await press(toggle(page, "Eligible leaders (ELR)", "on"));
  await clock.advance(240);
  await expect(frontAnswer(page)).not.toContainText("10 acknowledged records are lost");
  await frame(4_000);
});
