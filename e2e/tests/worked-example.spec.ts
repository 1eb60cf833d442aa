// An author publishes a worked example with the names and titles of their post.
import { expect, fits, height, send, test, toggle, verdict, widget } from "../helpers/blog";
import { editor, showTab, startNew, story } from "../helpers/lab";
import { open } from "../helpers/page";
import { button, openBuilder, snippetOf } from "../helpers/share";

const MANUAL = "?script=set_fetch=manual~start_leader=1~broker_1_log=0:6_hw=6~broker_2_log=0:6_hw=6~broker_3_log=0:6_hw=6~.produce~.fetch_2~.fetch_3&v=1";

test("Share starts a worked example as a still Story, which takes the author's words", async ({ page, site }) => {
  const dialog = await openBuilder(page, MANUAL);
  await expect(dialog.getByLabel("LEO, HW and ISR")).toBeChecked();

  await dialog.getByText("Your own names and titles").click();
  const name = dialog.getByLabel("Name of broker 1");
  await name.fill("Leader");
  await expect(name).toHaveAttribute("aria-invalid", "true");
  await expect(name).toHaveAccessibleDescription(/up to four capitals or digits/);
  expect(await snippetOf(dialog)).not.toContain("broker-names");
  await expect(dialog.getByRole("alert")).toHaveCount(0);
  await name.fill("L");
  await expect(name).not.toHaveAttribute("aria-invalid");
  await dialog.getByLabel("Name of broker 2").fill("F1");
  await expect(dialog.getByLabel("Title of row 3")).toHaveAttribute("placeholder", "Broker F1 fetches from offset 6");
  await dialog.getByLabel("Title of row 2").fill("<b>M6</b> arrives");

  await page.goto(site.put("/", `<!DOCTYPE html><html lang="en"><title>A post</title>${await snippetOf(dialog)}`));
  await fits(page);
  const inside = widget(page);
  const titles = [/At the start.*ISR \{L, F1, 3\}/, /<b>M6<\/b> arrives/, /Broker F1 fetches from offset 6/, /Broker 3 fetches from offset 6/];
  await expect(inside.getByRole("rowheader")).toHaveText(titles);
  await expect(inside.getByRole("row").last().getByText(/^leader sees LEO\s6$/)).toHaveCount(2);
  await expect(inside.getByRole("table")).toContainText("#6 waits");
  await expect(inside.getByRole("table")).not.toContainText(/m1|stop|\d\sm?s\b/);
  for (const name of ["Play", "Show all"]) await expect(inside.getByRole("button", { name, exact: true })).toBeHidden();

  await send(page, "highwater:1?lang=ko");
  await expect(inside.getByRole("columnheader", { name: "브로커 F1" })).toBeVisible();
});

test("the lab has a figure's fetch rows, until another script is opened", async ({ page }) => {
  const fetches = story(page).getByRole("rowheader", { name: /fetches from offset 6/ });
  await open(page, `${MANUAL}#fetch-rows=each`);
  await showTab(page, "Story");
  await expect(fetches).toHaveCount(2);
  await expect(page).toHaveURL(/lang=en.*#fetch-rows=each/);
  await page.reload();
  await expect(fetches).toHaveCount(2);

  await startNew(page);
  await showTab(page, "Script");
  await editor(page).fill("set fetch=manual\nproduce\nthen fetch 2\nthen fetch 3");
  await expect(page).toHaveURL(/fetch_3/);
  await showTab(page, "Story");
  await expect(story(page)).toContainText("m1");
  await expect(story(page)).not.toContainText("fetches from offset");
});

test("a title follows its row through an edit, or is dropped with a notice", async ({ page }) => {
  const dialog = await openBuilder(page, "?script=1s_stop_3~2s_stop_2&view=story&v=1");
  await dialog.getByText("Your own names and titles").click();
  await dialog.getByLabel("Title of row 1").fill("First failure");
  await dialog.getByLabel("Title of row 2").fill("Second failure");
  await button(dialog, "Close").click();

  await showTab(page, "Script");
  await editor(page).fill("at 0 produce 3\nat 1s stop 3");
  await expect(page).toHaveURL(/produce_3/);
  await page.getByRole("button", { name: /^Share/ }).click();
  await button(dialog, "Make a figure for a post").click();
  await expect(dialog.getByText("The title “Second failure” was dropped, because its row is gone.")).toBeVisible();

  await dialog.getByText("Your own names and titles").click();
  await expect(dialog.getByPlaceholder("Broker 3 shuts down")).toHaveValue("First failure");
  expect(await snippetOf(dialog)).toContain('scene-titles="|First failure"');
});

test("an opened row and the verdict call a record what the rows call it, also after a flip", async ({ page, site }) => {
  const start = "start_leader=1~broker_1_log=0:7_hw=7~broker_2_log=0:7_hw=7~broker_3_log=0:7_hw=7";
  const link = `?script=${start}~0_pause-fetch_2,3~10_produce_2~20_kill_1&acks=1&view=story&v=1`;
  await site.visit(site.lab(`answer="short" hide="names" data-controls="acks" height="auto"`, link));
  const inside = widget(page);
  await inside.getByRole("button", { name: /Send #7–8/ }).click();
  await expect(inside.getByRole("table", { name: "Steps" })).toContainText("#7–8");
  await inside.getByRole("button", { name: "Full verdict" }).click();
  await expect(inside.getByRole("definition").first()).toContainText("#7–8");
  await expect(inside.getByRole("main")).not.toContainText(/m[12]/);

  await toggle(inside, "acks", "all").check();
  await expect(verdict(inside)).not.toContainText("lost after");
  await expect(inside.getByRole("main")).not.toContainText(/m[12]/);
});

test("a short answer follows a flip, which also brings the generated titles back @phone", async ({ page, site }) => {
  await site.visit(site.lab(`answer="short" data-controls="unclean" scene-titles="My first row" height="900,1500"`));
  await fits(page);
  const inside = widget(page);
  await expect(inside.getByRole("rowheader").first()).toContainText("My first row");
  await expect(inside.getByRole("term")).toHaveCount(0);
  const [before, reserved] = [await verdict(inside).innerText(), await height(page)];

  const flipped = (await toggle(inside, "unclean", "on").isChecked()) ? "off" : "on";
  await toggle(inside, "unclean", flipped).check();
  await expect(verdict(inside)).not.toHaveText(before, { useInnerText: true });
  await expect(inside.getByText("My first row")).toHaveCount(0);
  expect(await height(page)).toBe(reserved);

  await inside.getByRole("button", { name: "Full verdict" }).click();
  await expect(inside.getByRole("term")).toHaveCount(4);
});

test("Play brings the first row of a tall Story into view @mobile", async ({ page, site }) => {
  await site.visit(site.lab(`height="900,1500"`, "?scenario=four-toggles&v=1"));
  await fits(page);
  const first = widget(page).getByRole("rowheader").first();
  const play = widget(page).getByRole("button", { name: "Play", exact: true });
  await play.scrollIntoViewIfNeeded();
  await expect(first).not.toBeInViewport();
  await play.click();
  await expect(first).toBeInViewport();
});
