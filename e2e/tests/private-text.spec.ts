// The editor's text survives in the tab, and only its valid steps reach the address, a picture or a snippet.
import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { button, drop, editor, LAB, paste, selectedTab, showDetails, showTab, title, verdict } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";
import { download, snippetOf } from "../helpers/share";

const COMMENTED = "title Outage # hunter2\n# INC-4711 customer Acme, db password hunter2\nset acks=1\nproduce\nkill 1\n";
const PROPERTIES = "bootstrap.servers=prod-kafka.corp.example:9093\nacks=1\nssl.keystore.password=hunter2\n";
const LONG_COMMENTS = `title 긴 스크립트\n${"after 1s produce # 전송: 리더가 팔로워의 응답을 기다리는지 확인한다\n".repeat(40)}`;
const MANY_STEPS = `title Many steps\n${"after 1ms check\n".repeat(1000)}`;

const sharedLink = (page: Page) => page.getByRole("textbox", { name: "Link", exact: true });

async function openEditor(page: Page): Promise<string> {
  await open(page, LAB);
  await showTab(page, "Script");
  await expect(page).toHaveURL(/tab=script/);
  return editor(page).inputValue();
}

/** Replaces the script, and waits for its history entry. */
async function replaceScript(page: Page, script: string): Promise<void> {
  const entries = await page.evaluate(() => history.length);
  await editor(page).fill(script);
  await editor(page).blur();
  await page.waitForFunction((before) => history.length > before, entries);
}

async function reload(page: Page): Promise<void> {
  await page.reload();
  await ready(page);
}

for (const [name, script, address] of [
  ["a comment", COMMENTED, /\?script=title_Outage~produce~kill_1&acks=1&/],
  ["long comments", LONG_COMMENTS, /\?script=title_[^~]+(~-1s_produce){40}&/],
  ["a client's config", PROPERTIES, /\?scenario=four-toggles&tab=script&lang=en&v=1$/],
  ["too many steps for a link", MANY_STEPS, /\/\?lang=en#not-in-link$/],
] as const) {
  test(`a text with ${name} survives a reload, Back and Forward outside the address`, async ({ page }) => {
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url() + (request.headers().referer ?? "")));
    const original = await openEditor(page);
    await replaceScript(page, script);
    await expect(page).toHaveURL(address);

    await reload(page);
    await expect(editor(page)).toHaveValue(script);
    await page.goBack();
    await expect(editor(page)).toHaveValue(original);
    await page.goForward();
    await expect(editor(page)).toHaveValue(script);

    await page.getByRole("banner").getByRole("link", { name: "Highwater" }).click();
    await expect(editor(page)).toBeHidden();
    await page.goBack();
    await expect(editor(page)).toHaveValue(script);
    await expect(page).toHaveURL(address);
    expect(requested.filter((url) => url.includes("hunter2"))).toEqual([]);
  });
}

test("the last keys survive a reload and Back, before the history has them", async ({ page }) => {
  // Holds back the timer that writes the history.
  await page.addInitScript(() => {
    const schedule = window.setTimeout;
    const held = (run: TimerHandler, ms?: number) => (Reflect.has(window, "holdsTimers") && ms ? 0 : schedule(run, ms));
    Object.assign(window, { setTimeout: held });
  });
  // A write that is already scheduled runs first, because it would otherwise add an entry during Back.
  const holdTimers = () =>
    page.evaluate(async () => {
      await new Promise((resolve) => setTimeout(resolve, 400));
      Reflect.set(window, "holdsTimers", true);
    });

  const original = await openEditor(page);
  await replaceScript(page, "produce\n");
  await holdTimers();
  await editor(page).fill("produce\nkil");
  await reload(page);
  await expect(editor(page)).toHaveValue("produce\nkil");

  await holdTimers();
  await editor(page).fill("produce\nkill 2");
  await page.goBack();
  await expect(editor(page)).toHaveValue(original);
  await page.goForward();
  await expect(editor(page)).toHaveValue("produce\nkill 2");
});

test("a link with errors keeps its address, and a file with errors gets none", async ({ page }) => {
  await open(page, "?script=produce~kil_1&v=1");
  await showTab(page, "Script");
  await expect(page).toHaveURL(/\?script=produce~kil_1&tab=script&lang=en&v=1$/);

  await drop(page, "typo.hw", "kil 2\n");
  await expect(page).toHaveURL(/\?lang=en#not-in-link$/);
  await reload(page);
  await expect(editor(page)).toHaveValue("kil 2\n");
  await page.goBack();
  await expect(editor(page)).toHaveValue("produce\nkil 1\n");
});

test("the skip link keeps the text, also for a reload", async ({ page }) => {
  await openEditor(page);
  await replaceScript(page, PROPERTIES);
  await page.getByRole("banner").getByRole("link", { name: /^Skip/ }).press("Enter");
  await expect(page).toHaveURL(/#main$/);
  await expect(editor(page)).toHaveValue(PROPERTIES);
  await reload(page);
  await expect(editor(page)).toHaveValue(PROPERTIES);
});

test("a shared link opens the tab that was shown", async ({ page }) => {
  await open(page, "?scenario=four-toggles-traffic&b.elr=on&v=1");
  const follow = async () => {
    await button(page, "Share").click();
    const link = await sharedLink(page).inputValue();
    await open(page, LAB);
    await page.goto(link);
    await ready(page);
  };

  await showTab(page, "Steps");
  await follow();
  await expect(selectedTab(page)).toHaveText("Steps");

  await showDetails(page, "Inspector");
  await follow();
  await expect(selectedTab(page)).toHaveText("Details");
  await expect(page.getByRole("radio", { name: "Inspector", exact: true })).toBeChecked();
});

test("only the link has the comments, and a picture holds the run that it draws", async ({ page }) => {
  await openEditor(page);
  await replaceScript(page, COMMENTED);
  const dialog = page.getByRole("dialog", { name: "Share" });
  await button(page, "Share").click();
  await expect(sharedLink(page)).toHaveValue(/hunter2/);
  await expect(page).toHaveTitle(/ · Outage · Highwater$/);
  await button(dialog, "Close").click();

  await replaceScript(page, "produce 5 # hunter2\nkil 1\n");
  await button(page, "Share").click();
  await expect(dialog.getByRole("alert")).toContainText("The script has errors");
  await button(dialog, "Make a figure for a post").click();
  const snippet = await snippetOf(dialog);
  const picture = await (await download(page, button(dialog, "Save picture"))).path();
  expect(snippet + readFileSync(picture, "latin1")).not.toContain("hunter2");

  await openEditor(page);
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles(picture);
  await expect(editor(page)).toHaveValue("title Outage\nset acks=1\nthen produce\nthen kill 1\n");

  await open(page, LAB);
  await paste(page, snippet);
  await expect(title(page)).toHaveText("Outage");
  await expect(verdict(page)).not.toContainText("the script has errors");
});
