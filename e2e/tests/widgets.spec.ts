// The public interface of widgets, as a page of another origin uses it.
import type { FrameLocator, Locator } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { type Blog, expect, fits, height, post, send, test, toggle, verdict, widget } from "../helpers/blog";
import { box } from "../helpers/lab";
import { open, ready } from "../helpers/page";

const LOSS = "?scenario=acknowledged-by-one&v=1";
const playhead = (inside: FrameLocator): Locator => inside.getByRole("slider", { name: "Playhead" });
const timelines = (inside: FrameLocator): Locator => inside.getByRole("group", { name: "Timelines", exact: true }).or(inside.getByRole("table", { name: "Story" }));
const cluster = (inside: FrameLocator): Locator => inside.getByRole("group", { name: "Cluster", exact: true });
const labLink = (inside: FrameLocator): Locator => inside.getByRole("link", { name: "Open in the lab" });

function withPicture(site: Blog, attributes: string): string {
  const image = `<img src="${site.at("favicon.svg")}" width="200" height="200" alt="Fallback">`;
  return site.lab(attributes).replace("State E in the lab", image);
}

test("a link becomes a widget that fits its content and stores nothing @phone", async ({ page, site }) => {
  await site.visit(site.lab(`caption="Wait + <b>see</b> (100%)." title="Figure 1"`), { filler: 0 });
  const inside = widget(page);
  await fits(page);
  await expect(page.locator("iframe")).toHaveAttribute("title", "Figure 1");
  await expect(inside.getByText("Wait + <b>see</b> (100%).")).toBeVisible();
  await expect(timelines(inside)).toBeInViewport();
  await expect(cluster(inside)).toHaveCount(0);
  await expect(verdict(inside)).toContainText("still stopped");
  await toggle(inside, "unclean", "on").check();
  await expect(verdict(inside)).toContainText("2 records lost");
  await expect(verdict(inside)).toBeInViewport();
  await expect(labLink(inside)).toHaveAttribute("href", /scenario=state-e&unclean.leader.election.enable=true/);
  const closed = await height(page);
  await inside.getByRole("button", { name: "Show all" }).click();
  await expect(inside.getByText("Records", { exact: true })).toBeVisible();
  await expect.poll(() => height(page)).toBeGreaterThan(closed + 40);
  await fits(page);
  const traces = await inside.locator("html").evaluate(() => [localStorage.length, document.cookie, /unclean/.test(location.href)]);
  expect(traces).toEqual([0, "", false]);
  await expectAccessible(page);
  const fallback = page.getByRole("link", { name: "State E in the lab" });
  await expect(fallback).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(fallback).toBeVisible();
});

test("any script at any width shows its diagram on scrolling into view", async ({ page, site }) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  await site.visit(withPicture(site, `script="title_My_own~0_produce" acks="1" style="width:455px"`), { filler: 30 });
  await page.waitForLoadState("networkidle");
  expect(requests.filter((url) => /embed\.html|\.wasm/.test(url))).toEqual([]);
  await page.locator("highwater-lab").scrollIntoViewIfNeeded();
  await fits(page);
  const inside = widget(page);
  await expect(inside.getByRole("heading", { name: "My own" })).toBeVisible();
  await expect(timelines(inside)).toContainText("m1");
  await expect(toggle(inside, "acks", "1")).toBeChecked();
  await expect(page.getByAltText("Fallback")).toBeHidden();
  await expect(page.locator("iframe")).toHaveAttribute("title", "Fallback");
  await page.locator("highwater-lab").evaluate((lab) => lab.style.setProperty("width", "280px"));
  await expect.poll(() => inside.locator("html").evaluate((root) => root.scrollWidth)).toBe(280);
});

test("load=touch waits for the reader, with or without a picture @phone", async ({ page, site, isMobile }) => {
  const requests: string[] = [];
  page.on("request", (request) => requests.push(request.url()));
  // A click has no `pointerType` before Safari 18.2 and Firefox 129.
  await page.addInitScript(() => addEventListener("click", (event) => Object.defineProperty(event, "pointerType", {}), true));
  await site.visit(site.lab(`load="touch"`) + withPicture(site, `load="touch"`), { filler: 0 });
  const button = widget(page).getByRole("button", { name: "Run it" });
  await expect(button).toBeVisible();
  await expect(labLink(widget(page))).toHaveAttribute("href", site.at("?scenario=state-e&lang=en&v=1"));
  await send(page, "highwater:1?theme=dark");
  await expect(widget(page).locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(page.locator("iframe")).toHaveCount(1);
  expect(requests.filter((url) => url.endsWith(".wasm"))).toEqual([]);
  await (isMobile ? page.getByAltText("Fallback").tap() : page.getByRole("link", { name: "Fallback" }).focus());
  await fits(page, 1);
  if (!isMobile) await expect(page.locator("iframe").last()).toBeFocused();
  // A message starts the app, and is applied once it has loaded.
  await (isMobile ? button.tap() : send(page, "highwater:1?unclean=true"));
  await fits(page);
  await expect(verdict(widget(page))).toContainText(isMobile ? "still stopped" : "m1 lost");
});

test("attributes choose the diagrams, toggles, time range, theme and height", async ({ page, site }) => {
  const view = `scenario="acknowledged-by-one" b.acks="all" at="524" record="2"`;
  await site.visit(site.lab(`${view} show="cluster,acks" controls="acks,elr" start="520ms" end="560ms" theme="dark" height="500"`));
  const inside = widget(page);
  await ready(inside);
  await expect.poll(() => height(page)).toBe(500);
  await expect(inside.getByRole("alert")).toHaveCount(0);
  await expect(inside.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(inside.getByRole("radiogroup", { name: /acks|insync|unclean|ELR/i })).toHaveCount(2);
  await expect(cluster(inside)).toBeVisible();
  await expect(timelines(inside)).toContainText("acks=all");
  await expect(timelines(inside)).toContainText("Producer acks");
  await expect(timelines(inside)).not.toContainText("Follower HW lag");
  await expect(labLink(inside)).toHaveAttribute("href", /b.acks=all&at=524&record=2&view=steps/);
  await playhead(inside).press("Home");
  await expect(playhead(inside)).toHaveAttribute("aria-valuetext", "520 ms");
  await playhead(inside).press("End");
  await expect(playhead(inside)).toHaveAttribute("aria-valuetext", "560 ms");
});

test("a wide running figure has its legend below the consumer's line", async ({ page }) => {
  await open(page, "embed.html?script=at_0ms_traffic_every_500ms_for_40s&v=1&buttons=crash");
  const consumer = await box(page.locator('[data-node="consumer"]'));
  const legend = await box(page.locator(".cl-key"));
  expect(legend.y).toBeGreaterThanOrEqual(consumer.y + consumer.height - 1);
});

test("a recording autoplays in the cluster view, in a sandbox, under a strict policy", async ({ page, site }) => {
  const lab = site.lab(`recording="acks-1-lost-on-crash.elr" show="cluster" controls="none" autoplay sandbox="allow-scripts"`);
  const { origin } = new URL(site.at("."));
  const policy = `default-src 'none'; script-src ${origin}; frame-src ${origin}`;
  await page.goto(site.put("/", site.script + lab, { "Content-Security-Policy": policy }));
  const inside = widget(page);
  await fits(page);
  await expect(page.locator("iframe")).toHaveAttribute("sandbox", "allow-scripts");
  await expect(inside.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
  await expect(labLink(inside)).toHaveAttribute("href", /recording=acks-1-lost-on-crash.elr/);
  await expect(cluster(inside)).toBeInViewport();
  await expect(timelines(inside).or(inside.getByRole("radiogroup"))).toHaveCount(0);
});

test("a question hides the outcome until it is answered", async ({ page, site }) => {
  await site.visit(site.lab(`question="lost: Which one disappears?"`, LOSS));
  const inside = widget(page);
  await fits(page);
  await expect(inside.getByRole("main")).not.toContainText(/\blost\b/);
  await expectAccessible(page);
  for (const [pick, feedback] of [["m1", "Not quite."], ["m3", "Correct."]] as const) {
    if (pick === "m3") {
      await inside.getByRole("button", { name: "Ask me again" }).click();
      await inside.getByRole("checkbox", { name: "m1" }).uncheck();
    }
    await expect(verdict(inside)).toBeHidden();
    await inside.getByRole("group", { name: "Which one disappears?" }).getByRole("checkbox", { name: pick }).check();
    await inside.getByRole("button", { name: "Check" }).click();
    await expect(inside.getByText(feedback)).toBeInViewport();
    await expect(verdict(inside)).toContainText("m3 lost");
  }
  await toggle(inside, "acks", "all").check();
  await expect(inside.getByText("Correct.")).toHaveCount(0);
});

test("a question shows the settings that decide its answer", async ({ page }) => {
  for (const unclean of [true, false]) {
    await open(page, `embed.html?scenario=state-e&unclean=${unclean}&show=cluster&controls=none&question=lost&v=1`);
    const settings = page.getByRole("list", { name: "Settings of this run" });
    await expect(settings.getByText(`Unclean election ${unclean ? "on" : "off"}`)).toBeInViewport();
  }
});

test("the fragment stands in for a dropped query, also in a sandbox, but a placeholder's text does not", async ({ page, site }) => {
  const frame = (fragment: string) => `<iframe sandbox="allow-scripts" src="${site.at("embed.html")}#${fragment}" width="700" height="700"></iframe>`;
  await page.goto(site.put("/", post(frame("scenario=state-e&amp;amp;caption=A%23b&amp;v=1&amp;heading=Wait&amp;text=One") + frame("heading=Wait&amp;text=One"))));
  for (const [nth, heading] of [/stale replica/, /Can acks=1 lose/].entries()) {
    const inside = page.locator("iframe").nth(nth).contentFrame();
    await ready(inside);
    await expect(inside.getByRole("heading")).toHaveText(heading);
    await expect(inside.getByRole("alert")).toHaveCount(0);
    await expect(inside.getByText("A#b")).toHaveCount(1 - nth);
  }
});

test("notes on an old release are folded, and a truncated URL is explained", async ({ page }) => {
  await open(page, "embed.html?script=0_produce&version=0.10&controls=acks&show=cluster");
  await expect(page.getByRole("alert")).toContainText("probably cut off");
  await expect(page.getByRole("note")).toHaveCount(0);
  await page.getByText("Notes on the settings").click();
  await expect(page.getByRole("note").filter({ hasText: "Kafka 0.10 defaults to" })).toBeVisible();
});

test("invalid attributes are listed, and the rest works", async ({ page, site }) => {
  const invalid = `acks="7" show="ack,lag" contrls="acks" start="soon" question="why" theme="blue" height="tall"`;
  await site.visit(site.lab(`${invalid} translate="no" width="640" itemprop="video" loading="lazy"`));
  await fits(page);
  const errors = widget(page).getByRole("alert").getByRole("listitem");
  await expect(errors).toHaveCount(7);
  await expect(errors.filter({ hasText: /^show/ })).toContainText("found `ack`, expected acks, lag, visibility, cluster or messages");
  await expect(errors.filter({ hasText: /^contrls/ })).toContainText("`controls`");
  await expect(timelines(widget(page))).toContainText("Follower HW lag");
});

test("host messages are applied whole, and only from the parent", async ({ page, site }) => {
  await site.visit(site.lab(""), { style: "body { background: oklch(20% 0.02 260) } .day { background: #fff }" });
  const inside = widget(page);
  const root = inside.locator("html");
  await fits(page);
  await expect(root).toHaveAttribute("data-theme", "dark");
  await page.getByRole("main").evaluate((main) => main.classList.add("day"));
  await expect(root).toHaveAttribute("data-theme", "light");

  const dark = "highwater:1?theme=dark";
  await root.evaluate((_, message) => postMessage(message, "*"), dark);
  await page.evaluate(() => postMessage("highwater:1?height=5000", "*"));
  await send(page, [dark], null, `${dark}&acks=7`, dark + "&at=1".repeat(12), `${dark}&at=${"0".repeat(1000)}`, "highwater:1?at=10");
  await expect(playhead(inside)).toHaveAttribute("aria-valuetext", "10 ms");
  await expect(root).toHaveAttribute("data-theme", "light");
  await fits(page);

  await send(page, "highwater:1?play=on");
  await expect(inside.getByRole("button", { name: "Pause", exact: true })).toBeVisible();
  await send(page, "highwater:1?play=off");
  await expect(inside.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await send(page, ...Array.from({ length: 200 }, (_, at) => `highwater:1?at=${at}`));
  await expect(playhead(inside)).toHaveAttribute("aria-valuetext", "199 ms");
  await send(page, "highwater:1?unclean=true&at=end&lang=ko&theme=auto");
  await expect(inside.getByRole("link", { name: "실험실에서 열기" })).toHaveAttribute("href", /enable=true/);
  await expect(root).not.toHaveAttribute("data-theme");
});

test("a lesson step and a lesson question can be embedded", async ({ page, site }) => {
  const lesson = `lesson="the-fetch-is-the-ack"`;
  await site.visit(site.lab(`${lesson} question="3" theme="dark"`) + site.script + site.lab(`${lesson} step="1" lang="ko"`));
  await fits(page);
  await expect(widget(page).getByRole("button", { name: "Check" })).toHaveCount(1);
  await expect(widget(page).locator("html")).toHaveAttribute("data-theme", "dark");
  await send(page, "highwater:1?theme=light");
  await expect(widget(page).locator("html")).toHaveAttribute("data-theme", "light");
  await page.locator("highwater-lab").last().scrollIntoViewIfNeeded();
  await fits(page, 1);
  await expect(widget(page, 1).locator("html")).toHaveAttribute("lang", "ko");
  await expect(widget(page, 1).getByRole("radio")).toHaveCount(0);
});

test("the author's fallback stays when the app cannot load", async ({ page, site, watched }) => {
  watched.expected.push(/ERR_FAILED/);
  await page.route("**/*.wasm", (route) => route.abort());
  await site.visit(withPicture(site, ""));
  await expect(widget(page).locator("html")).toHaveAttribute("data-app", "failed");
  await expect(page.getByAltText("Fallback")).toBeVisible();
});

test("a plain frame autoplays unless motion is reduced @full", async ({ page, site }) => {
  const frame = `<iframe src="${site.at("embed.html?autoplay=on&#038;#038;lang=en&v=1")}" width="700" height="700"></iframe>`;
  for (const [reducedMotion, name] of [["no-preference", "Pause"], ["reduce", "Play"]] as const) {
    await page.emulateMedia({ reducedMotion });
    await page.goto(site.put("/", post(frame)));
    await expect(page.frameLocator("iframe").getByRole("button", { name, exact: true })).toBeVisible();
  }
});

test("the view comes from the right link, even after a blog has mangled it @full", async ({ page, site }) => {
  for (const view of [site.at("?lang=zh&#038;#038;scenario=state-e"), "https://lab.example/?scenario=state-e&amp;lang=zh"]) {
    await site.visit(`<highwater-lab><a href="/?p=12">Part 1</a> <a href="${view}">Run</a></highwater-lab>`, { lang: "zh-TW" });
    await expect(widget(page).getByRole("link", { name: "在实验室中打开" })).toHaveAttribute("href", /state-e&lang=zh/);
    await fits(page);
  }
});

test("a widget whose run is mistyped shows that error alone", async ({ page, watched }) => {
  watched.expected.push(/404/);
  for (const [query, found] of [["scenario=split-brian", "`split-brain`"], ["recording=nope", "`nope`"], ["senario=state-e", "`scenario`"]] as const) {
    await open(page, `embed.html?${query}&theme=blue&v=1`);
    const alert = page.getByRole("alert");
    await expect(alert.getByRole("listitem")).toHaveCount(1);
    await expect(alert).toContainText(found);
    await expect(page.getByRole("main")).toHaveText((await alert.textContent()) ?? "");
  }
});

test("a widget with an invalid script shows only the error", async ({ page, site }) => {
  for (const more of ["", `question="lost"`, `answer="short"`]) {
    await site.visit(site.lab(`script="set_acks=1~0_cut_1_2~0_cut_1_3~10_produce~20_kil_1" ${more}`));
    const alert = widget(page).getByRole("alert");
    await expect(alert).toContainText("kil");
    await expect(widget(page).getByRole("main")).toHaveText((await alert.textContent()) ?? "");
  }
});

test("the example post says what its widgets show", async ({ page }) => {
  await page.goto("embed-examples/en/");
  const reach = async (nth: number): Promise<FrameLocator> => {
    await page.locator("highwater-lab").nth(nth).scrollIntoViewIfNeeded();
    await ready(widget(page, nth));
    return widget(page, nth);
  };
  await expect(cluster(await reach(1))).toContainText(/LEO 6.*LEO 4.*LEO 5/);
  const charts = await reach(2);
  const longWaits = timelines(charts).getByText(/^(stopped for|waited up to) 1\d\.\d\ss$/);
  await expect(longWaits).toHaveCount(2);
  await toggle(charts, "acks", "1").check();
  await expect(longWaits).toHaveCount(1);
  const election = await reach(7);
  await election.getByRole("radio", { name: "broker 2" }).check();
  await election.getByRole("button", { name: "Check" }).click();
  await expect(election.getByText("Correct.")).toBeVisible();
  await toggle(election, "ELR", "off").check();
  await expect(verdict(election)).toContainText("still stopped");
  await page.getByLabel("Dark page").check();
  await expect(election.locator("html")).toHaveAttribute("data-theme", "dark");
});

for (const [folder, lang, count] of [["", "en", 4], ["en/", "en", 10], ["ko/", "ko", 10], ["zh/", "zh-Hans", 10]] as const) {
  test(`every widget in embed-examples/${folder} is valid @full`, async ({ page }) => {
    await page.goto(`embed-examples/${folder}`);
    for (let nth = 0; nth < count; nth++) {
      await page.locator("highwater-lab").nth(nth).scrollIntoViewIfNeeded();
      await fits(page, nth);
      await expect(widget(page, nth).locator("html")).toHaveAttribute("lang", lang);
      await expect(widget(page, nth).getByRole("alert")).toHaveCount(0);
    }
  });
}
