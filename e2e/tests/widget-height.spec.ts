// A widget fits on a screen and does not move the post around it.
import type { Locator } from "@playwright/test";
import { expect, fits, height, post, send, test, verdict, widget } from "../helpers/blog";
import { shiftOfLateLoad } from "../helpers/shift";

const LOSS = "?scenario=acknowledged-by-one&v=1";
const COLUMN = { filler: 0, style: "body { max-width: 700px } main { padding-bottom: 200vh }" };

/** The height of the tallest stretch of an element that has neither text nor a drawing. */
function tallestBlank(element: Locator): Promise<number> {
  return element.evaluate((root) => {
    const leaves = [...root.querySelectorAll("*")].filter((part) => part.matches("svg") || (!part.firstElementChild && part.textContent));
    const range = document.createRange();
    const contentBox = (part: Element) => {
      range.selectNodeContents(part);
      return range.getBoundingClientRect();
    };
    const boxes = leaves.map(contentBox).sort((a, b) => a.top - b.top);
    let [bottom, tallest] = [0, 0];
    for (const box of boxes) {
      tallest = Math.max(tallest, box.top - bottom);
      bottom = Math.max(bottom, box.bottom);
    }
    return Math.max(tallest, root.getBoundingClientRect().bottom - bottom);
  });
}

test("the default widget fits in 640 px, leaves scrolling to the page and can show all @phone", async ({ page, site }) => {
  await site.visit(site.lab("", LOSS), COLUMN);
  const inside = widget(page);
  await fits(page);
  for (const [lang, name] of [["ko", "모두 보기"], ["zh", "显示全部"], ["en", "Show all"]]) {
    await send(page, `highwater:1?lang=${lang}`);
    await expect(inside.getByRole("button", { name })).toBeVisible();
    await fits(page);
    expect(await height(page)).toBe(640);
  }
  const timelines = inside.locator(".story");
  const play = inside.getByRole("button", { name: "Play", exact: true });
  for (const part of [inside.getByRole("radiogroup", { name: "ELR" }), verdict(inside), timelines, play]) {
    await expect(part).toBeInViewport({ ratio: 0.95 });
  }
  await timelines.hover();
  await page.mouse.wheel(0, 50);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);

  await inside.getByRole("button", { name: "Show all" }).click();
  await expect.poll(() => height(page)).toBeGreaterThan(800);
  expect(await timelines.evaluate((element) => element.scrollHeight - element.clientHeight)).toBeLessThan(2);
  await inside.getByRole("button", { name: "Show less" }).click();
  await expect.poll(() => height(page)).toBe(640);
  await expect(verdict(inside)).toBeInViewport();
});

test("an opened scene is not clipped, and closing it restores the height @phone", async ({ page, site }) => {
  await site.visit(site.lab(`height="520,520" controls="none" answer="off"`, "?scenario=four-toggles&v=1"), COLUMN);
  await fits(page);
  const before = await height(page);
  const story = widget(page).locator(".story");
  const scene = story.getByRole("button", { name: /declares broker 1 dead/ });
  const top = () => scene.evaluate((element) => element.getBoundingClientRect().top);
  const place = await top();
  await scene.click();
  await expect.poll(() => height(page)).toBeGreaterThan(before);
  await fits(page);
  expect(await top()).toBe(place);
  expect(await story.evaluate((element) => element.scrollHeight - element.clientHeight)).toBeLessThan(2);
  await scene.click();
  await expect.poll(() => height(page)).toBe(before);
});

test("a tree fits the default height with the toggles and the answer @phone", async ({ page, site }) => {
  await site.visit(site.lab(`show="cluster" layout="tree"`, "?scenario=input-late-follower&at=200&v=1"), COLUMN);
  await fits(page);
  expect(await height(page)).toBe(640);
  await expect(widget(page).getByText("stalled", { exact: true }).first()).toBeInViewport({ ratio: 0.99 });
  await expect(widget(page).getByText("End result")).toBeVisible();
});

for (const [attributes, reserved] of [
  ["", 640],
  [`height="520"`, 520],
  [`question="lost" show="cluster"`, 800],
  [`show="cluster,lag"`, 940],
] as const) {
  test(`a snippet with [${attributes}] does not move the post when its script is late @mobile`, async ({ page, site }) => {
    const snippet = site.script + site.lab(`${attributes} style="display:block;min-height:${reserved}px"`, LOSS);
    expect(await shiftOfLateLoad(page, site, snippet)).toBeLessThan(0.005);
    await fits(page);
    await expect(page.locator("highwater-lab")).toHaveJSProperty("offsetHeight", reserved);
  });
}

test("embed.js reserves the height of a widget that has no style, before the app loads @mobile", async ({ page, site }) => {
  await page.route("**/*.wasm", () => {});
  const widgets = ["", `height="520" style="min-height:640px"`, `question="lost" show="cluster"`, `show="cluster,lag"`];
  await page.goto(site.put("/", post(widgets.map((attributes) => site.lab(attributes)).join(""), { head: site.script })), { waitUntil: "commit" });
  const heights = () => page.locator("highwater-lab").evaluateAll((all) => all.map((one) => one.clientHeight));
  await expect.poll(heights).toEqual([640, 520, 800, 940]);
});

test("playback changes neither the height nor the page's position @mobile", async ({ page, site }) => {
  await site.visit(site.lab(`b.unclean="true" show="cluster" lang="ko"`), COLUMN);
  await fits(page);
  const inside = widget(page);
  const slider = inside.getByRole("slider");
  const positions = new Set<number | undefined>();
  for (let position = 0; position <= 10_000; position += 500) {
    await slider.fill(String(position));
    await expect(inside.getByRole("main")).toHaveJSProperty("offsetHeight", 640);
    positions.add((await slider.boundingBox())?.y);
  }
  expect(positions.size).toBe(1);
});

test("a tall picture keeps the reserved height before and after the script arrives", async ({ page, site }) => {
  const picture = `data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' width='700' height='1800'/>`;
  const style = "display:block;min-height:640px;contain:size;overflow:auto";
  const element = `<highwater-lab scenario="state-e" style="${style}"><img src="${picture}" alt="A run"></highwater-lab>`;
  await page.goto(site.put("/", post(element, COLUMN)));
  await expect(page.locator("highwater-lab")).toHaveJSProperty("offsetHeight", 640);
  await page.addScriptTag({ url: /src="(.*?)"/.exec(site.script)?.[1] });
  await fits(page);
  await expect(page.locator("highwater-lab")).toHaveJSProperty("offsetHeight", 640);
  await widget(page).getByRole("button", { name: "Show all" }).click();
  await expect.poll(() => page.locator("highwater-lab").evaluate((lab) => lab.clientHeight)).toBeGreaterThan(800);
});

test("a long run stays short after Show all, and A/B charts can show B @mobile", async ({ page, site }) => {
  await site.visit(site.lab(`b.acks="1"`, "?scenario=stalled-follower&v=1"), COLUMN);
  await fits(page);
  const inside = widget(page);
  await expect(inside.getByText("B: acks=1")).toBeHidden();
  await inside.getByRole("radio", { name: "B", exact: true }).check();
  await expect(inside.getByText("B: acks=1")).toBeInViewport();
  await expect(inside.getByRole("slider", { name: /^Charts/ })).toBeInViewport({ ratio: 0.99 });
  await inside.getByRole("button", { name: "Show all" }).click();
  await inside.getByRole("radio", { name: "Steps" }).check();
  await expect(inside.getByRole("button", { name: "Show less" })).toBeVisible();
  await fits(page);
  expect(await height(page)).toBeLessThan(1500);
  expect((await inside.getByRole("group", { name: "Timelines", exact: true }).boundingBox())?.height).toBeLessThan(500);
});

test("a long run fills a widget that its author made taller", async ({ page, site }) => {
  await site.visit(site.lab(`view="steps" height="1000"`, "?scenario=stalled-follower&v=1"), COLUMN);
  await fits(page);
  const timelines = widget(page).getByRole("group", { name: "Timelines", exact: true });
  expect((await timelines.boundingBox())?.height).toBeGreaterThan(600);
});

test("a story that is one line too tall for its height stays whole @phone", async ({ page, site }) => {
  const visit = async (value: string) => {
    await site.visit(site.lab(`show="acks,lag" controls="none" answer="off" height="${value}"`, "?scenario=split-brain&v=1"), COLUMN);
    await fits(page);
  };
  await visit("content");
  const shorter = (await height(page)) - 15;

  await visit(`${shorter},${shorter}`);
  await expect(widget(page).locator(".st-tight").getByRole("rowheader")).toHaveCount(7);
  expect(await height(page)).toBe(shorter);
});

for (const [column, reserved] of [[700, 420], [358, 610]]) {
  test(`a released cluster figure ${column} px wide keeps its height and shows every broker`, async ({ page, site }) => {
    await page.setViewportSize({ width: column + 32, height: 900 });
    await site.visit(site.lab(`show="cluster" hide="epochs,consumer" height="420,610"`), COLUMN);
    const inside = widget(page);
    await expect(inside.getByText(/prevented by/i)).toBeAttached();
    await fits(page);
    await expect.poll(() => height(page)).toBe(reserved);
    await expect(verdict(inside)).toContainText("until repaired");
    await expect(inside.getByRole("button", { name: "Play", exact: true })).toBeInViewport({ ratio: 0.99 });
    await expect(inside.getByRole("group", { name: "Broker 3", exact: true })).toBeInViewport({ ratio: 0.99 });

    await inside.getByRole("button", { name: "Show all" }).click();
    await expect(inside.getByText(/prevented by/i)).toBeVisible();
  });
}

// One figure of each kind, and the stories that have the most height to spare.
for (const id of ["two-restarts", "kip-279", "logs-6-4-5", "four-toggles", "break-it", "five-states", "lost-ack"]) {
  test(`${id} keeps its published height and fills it, on both sides of 660 px ${id === "two-restarts" ? "" : "@full"}`, async ({ page, site }) => {
    await page.goto("gallery/en/");
    const figure = page.locator(`#${id} highwater-lab`);
    const [wide, narrow] = ((await figure.getAttribute("height")) ?? "").split(",").map(Number);
    const snippet = (await figure.evaluate((element) => element.outerHTML)).replaceAll("../../", site.at("./"));

    for (const column of [600, 640, 659, 660]) {
      await site.visit(snippet, { filler: 0, style: `body { width: ${column}px; max-width: none }` });
      await fits(page);
      await expect(page.locator("highwater-lab")).toHaveJSProperty("offsetWidth", column);
      expect(await height(page), `${column} px`).toBe(column < 660 ? narrow : wide);
      await expect(widget(page).locator(".st-more, [data-cut]")).toHaveCount(0);
      await expect.poll(() => tallestBlank(widget(page).getByRole("main")), `${column} px`).toBeLessThan(200);
    }
  });
}

test("a row that shares a story's spare height stays in place when it is opened", async ({ page, site }) => {
  await site.visit(site.lab(`height="700,1400" controls="none" answer="off"`, "?scenario=two-restarts&v=1"), { filler: 0, style: "body { max-width: 640px }" });
  await fits(page);
  const row = widget(page).getByRole("rowheader").nth(2).getByRole("button");
  const top = () => row.evaluate((element) => element.getBoundingClientRect().top);
  await row.hover();
  const place = await top();
  await row.click();
  await expect.poll(() => height(page)).toBeGreaterThan(1400);
  expect(await top()).toBe(place);
});
