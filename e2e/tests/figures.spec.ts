// Figures that the gallery lacks, made in the lab and in Share.
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, post, test, verdict, widget } from "../helpers/blog";
import { editor, LAB, paste, showTab, startNew, title as labTitle, toggle } from "../helpers/lab";
import { fits, open, ready } from "../helpers/page";
import { button, snippetOf } from "../helpers/share";

const preview = (dialog: Locator) => dialog.locator("iframe").first().contentFrame();

async function typeScript(page: Page, script: string): Promise<void> {
  await showTab(page, "Script");
  await editor(page).fill(script);
  await editor(page).blur();
  await expect(page).toHaveURL(/script=/);
}

async function openBuilder(page: Page): Promise<Locator> {
  await page.getByRole("button", { name: /^Share/ }).click();
  const dialog = page.getByRole("dialog", { name: "Share" });
  await button(dialog, "Make a figure for a post").click();
  return dialog;
}

async function openTable(page: Page): Promise<Locator> {
  const dialog = await openBuilder(page);
  await dialog.getByRole("radio", { name: "Table of settings" }).check();
  return dialog;
}

test("three runs become the rows of an ISR 3, 2, 1 table", async ({ page }) => {
  await open(page, LAB);
  const runs = [
    ["ISR 3", "produce"],
    ["ISR 2", "stop 3\nthen produce"],
    ["ISR 1", "stop 3\nthen stop 2\nthen produce"],
  ] as const;
  for (const [index, [label, script]] of runs.entries()) {
    await typeScript(page, script);
    await toggle(page, "min.insync.replicas", "1").check();
    const dialog = await openTable(page);
    await button(dialog, "Add this run as a row").click();
    await dialog.getByLabel(`Label of row ${index + 1}`).fill(label);
    if (index === 0) await dialog.getByRole("textbox", { name: "Title" }).fill("A shrinking ISR");
    await button(dialog, "Close").click();
  }
  const dialog = await openTable(page);
  const table = preview(dialog);
  await expect(table.getByRole("rowheader")).toHaveText([/^ISR 3 ISR \{1, 2, 3\}\s*$/, /^ISR 2 .*\{1, 2\}/, /^ISR 1 .*\{1\}/]);
  await expect(table.getByRole("row", { name: /^ISR 3/ })).toContainText(/3 of 3.*acknowledged/);
  await expect(table.getByRole("row", { name: /^ISR 2/ })).toContainText(/2 of 3.*acknowledged/);
  await expect(table.getByRole("row", { name: /^ISR 1/ })).toContainText(/1 of 3.*one failure can lose them/);
  await expect(table.getByText(/min\.insync\.replicas=1/)).toBeVisible();
  await expect(table.getByRole("heading", { name: "A shrinking ISR" })).toBeVisible();
  expect(await snippetOf(dialog)).toContain('rows="ISR 3: script=');
  await expectAccessible(page);
});

test("a table takes pasted links, explains bad ones and loses removed rows @phone", async ({ page }) => {
  await open(page, "?scenario=state-b&v=1");
  const link = page.url();
  const dialog = await openTable(page);
  const field = dialog.getByLabel("A Share link, or acks=1");
  const add = async (written: string) => {
    await field.fill(written);
    await field.press("Enter");
  };
  await add("?scenario=state-z&v=1");
  await expect(dialog.getByRole("alert")).toContainText("New row scenario: found `state-z`");
  await expect(field).toHaveValue(/state-z/);
  await add(link);
  await add("只剩 leader：scenario=state-c");
  await expect(dialog.getByRole("alert")).toHaveCount(0);
  await expect(dialog.getByLabel("Label of row 2")).toHaveValue("只剩 leader");
  await expect(preview(dialog).getByRole("rowheader")).toHaveText([/ISR \{1, 2\}/, /^只剩 leader/]);
  await fits(page);

  await button(dialog, "Remove row 1").click();
  await expect(preview(dialog).getByRole("rowheader")).toHaveText([/^只剩 leader/]);
  await button(dialog, "Remove row 1").click();
  await expect(dialog.getByRole("alert")).toContainText("The table has no rows yet");
  await expect(button(dialog, "Add this run as a row")).toBeFocused();
});

test("a figure of long polling keeps the idle fetches", async ({ page }) => {
  await open(page, LAB);
  await typeScript(page, "set replication.factor=2\nat 1200ms produce");
  await showTab(page, "Messages");
  await page.getByLabel("Show idle polling").check();
  const dialog = await openBuilder(page);
  expect(await snippetOf(dialog)).toContain("open=all");
  await expect(preview(dialog).getByText(/^500\sms later/).first()).toBeAttached();
  await expect(preview(dialog).getByText(/^1\ss later|Idle polling is left out/)).toHaveCount(0);
});

test("a figure outlives edits of its run without storage, comes back from its picture, and ends with New", async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(window, "localStorage", { get: () => { throw new Error("blocked"); } }));
  await open(page, LAB);
  await typeScript(page, "produce");
  const dialog = await openTable(page);
  const title = dialog.getByRole("textbox", { name: "Title" });
  await title.fill("My title");
  await dialog.getByLabel("Label of row 1").fill("My row");
  await dialog.getByText("More", { exact: true }).click();
  await dialog.getByLabel("Caption").fill("My caption");
  const expectFigure = async (isr: string) => {
    await expect(title).toHaveValue("My title");
    await expect(preview(dialog).getByRole("rowheader").first()).toHaveText(`My row ISR {1, 2, 3} → ${isr} acks=0`);
    await expect(preview(dialog).getByText("My caption")).toBeVisible();
  };
  for (const [script, isr] of [["stop 3\nthen produce", "{1, 2}"], ["stop 2\nthen produce", "{1, 3}"]] as const) {
    await page.keyboard.press("Escape");
    await typeScript(page, script);
    await openBuilder(page);
    await expectFigure(isr);
  }
  const [picture] = await Promise.all([page.waitForEvent("download"), button(dialog, "Save picture").click()]);

  await button(dialog, "Close").click();
  await startNew(page);
  await openBuilder(page);
  await expect(title).toHaveValue("");
  await expect(dialog.getByRole("radio", { name: "Story" })).toBeChecked();

  await open(page, LAB);
  await showTab(page, "Script");
  await page.locator("input[type=file]").setInputFiles(await picture.path());
  await expect(page).toHaveURL(/stop_2/);
  await openBuilder(page);
  await expectFigure("{1, 3}");
});

test("a published figure is reopened from its post in a new profile, changed and published again", async ({ page, site, browser }) => {
  await open(page, "?scenario=state-e&unclean=true&lang=en&v=1");
  const first = await openBuilder(page);
  await first.getByRole("radio", { name: "Cluster at a moment" }).check();
  await first.getByLabel("Title", { exact: true }).fill("Mine & #1");
  await first.getByLabel("Show the answer").check();
  await first.getByText("More", { exact: true }).click();
  await first.getByLabel("Caption").fill("My caption.");
  await first.getByRole("group", { name: "Parts to show" }).getByLabel("Controller").uncheck();
  const snippet = await snippetOf(first);

  const profile = await browser.newContext();
  const reader = await profile.newPage();
  await reader.goto(site.put("/", post(snippet, { filler: 0 })));
  const [lab] = await Promise.all([profile.waitForEvent("page"), widget(reader).getByRole("link", { name: "Open in the lab" }).click()]);
  await ready(lab);
  await expect(labTitle(lab)).toHaveText("Mine & #1");
  await expect(lab.getByText("My caption.")).toBeVisible();
  await button(lab, "Change this figure").click();
  const second = lab.getByRole("dialog");
  await expect(second.getByRole("radio", { name: "Cluster at a moment" })).toBeChecked();
  const withoutHeights = (code: string) => code.replace(/height="[^"]*"|min-height:[^;]*/g, "");
  expect(withoutHeights(await snippetOf(second))).toBe(withoutHeights(snippet));

  await second.getByLabel("Title", { exact: true }).fill("Revised");
  await button(second, "Close").click();
  await toggle(lab, "Unclean election", "off").check();
  await page.goto(site.put("/", post(await snippetOf(await openBuilder(lab)), { filler: 0 })));
  await profile.close();
  await expect(widget(page).getByRole("heading")).toHaveText(["Revised"]);
  await expect(widget(page).getByText("My caption.")).toBeVisible();
  await expect(verdict(widget(page))).toContainText("still stopped");
  await expect(widget(page).getByText("Controller", { exact: true })).toHaveCount(0);
});

test("a table's link wins over the draft and the stored rows, in its own language", async ({ page }) => {
  await open(page, "embed.html?scenario=state-e&rows=acks=0|acks=1|acks=all&heading=Published&lang=ko&v=1");
  const link = await page.getByRole("link", { name: "실험실에서 열기" }).evaluate((anchor: HTMLAnchorElement) => anchor.href);
  await open(page, "?scenario=state-e&lang=en&v=1");
  const dialog = await openTable(page);
  await dialog.getByLabel("Label of row 1").fill("Another table");
  await button(dialog, "Close").click();
  await paste(page, link);
  await openBuilder(page);
  await expect(dialog.getByRole("textbox", { name: "Title" })).toHaveValue("Published");
  await expect(preview(dialog).getByRole("rowheader")).toHaveText([/^acks=0/, /^acks=1/, /^acks=all/]);
  expect(await snippetOf(dialog)).toContain('lang="ko"');

  await dialog.getByLabel("Label of row 1").fill("Edited");
  await open(page, "?scenario=state-e&lang=en&v=1");
  await openTable(page);
  await expect(dialog.getByLabel("Label of row 1")).toHaveValue("Another table");
  await expect(dialog.getByRole("textbox", { name: "Title" })).toHaveValue("");
});

test("a figure of a recording opens once the recording has loaded, and a new fragment replaces it", async ({ page }) => {
  const run = "?recording=acks-1-lost-on-crash.elr&view=charts&lang=en&v=1";
  await open(page, `${run}#heading=Recorded&controls=acks`);
  await expect(labTitle(page)).toHaveText("Recorded");
  const dialog = await openBuilder(page);
  await expect(dialog.getByRole("radio", { name: "Charts" })).toBeChecked();
  expect(await snippetOf(dialog)).toContain('data-controls="acks"');
  await button(dialog, "Close").click();
  await page.evaluate(() => location.assign("#heading=Another"));
  await expect(labTitle(page)).toHaveText("Another");
});

test("a pasted snippet reopens its figure, which outlasts an edit and a reload but not another scenario", async ({ page }) => {
  await open(page, "?scenario=acknowledged-by-one&v=1");
  const dialog = await openTable(page);
  await dialog.getByRole("textbox", { name: "Title" }).fill("Mine & #1");
  await dialog.getByText("More", { exact: true }).click();
  await dialog.getByLabel("Caption").fill("No NotEnoughReplicasException with min.insync.replicas=1");
  await dialog.getByLabel("Serve the widget from my own site").check();
  await button(dialog, "Close").click();
  await toggle(page, "acks", "all").check();
  const snippet = await snippetOf(await openBuilder(page));
  expect(snippet).toContain('rows="acks=0 | acks=1 | acks=all"');
  await expect(preview(dialog).getByText("retries=0")).toBeVisible();

  await open(page, LAB);
  await paste(page, snippet);
  await expect(labTitle(page)).toHaveText("Mine & #1");
  await expect(page.getByRole("alert")).toHaveCount(0);
  await button(page, "Change this figure").click();
  expect(await snippetOf(dialog)).toBe(snippet);
  await dialog.getByRole("textbox", { name: "Title" }).fill("Revised");
  await button(dialog, "Close").click();
  await toggle(page, "min.insync.replicas", "1").check();
  await expect(page).toHaveURL(/replicas=1.*#heading=Revised/);
  await page.reload();
  await expect(labTitle(page)).toHaveText("Revised");
  await expect(page.getByText("No NotEnoughReplicasException")).toBeVisible();

  await button(page, "Revised").click();
  await page.getByRole("button", { name: /^Can acks=1 lose/ }).click();
  await expect(labTitle(page)).toHaveText("Can acks=1 lose a record?");
  await expect(page).not.toHaveURL(/#/);
  await page.goBack();
  await expect(labTitle(page)).toHaveText("Revised");
});

test("a figure of Messages makes room for its retry, and Share warns if it is still cut off", async ({ page }) => {
  await open(page, "?scenario=input-lost-response&view=messages&v=1");
  const dialog = await openBuilder(page);
  await snippetOf(dialog);
  for (const frame of await dialog.locator("iframe").all()) {
    await expect(frame.contentFrame().getByText("duplicate m1")).toBeAttached();
    await expect(frame.contentFrame().getByText("fetch offset 0")).toHaveCount(0);
    await expect(frame.contentFrame().locator("[data-cut]")).toHaveCount(0);
  }
  await dialog.getByText("More", { exact: true }).click();
  await dialog.getByLabel("Height").fill("500");
  await expect(dialog.getByText("Part of the figure is hidden")).toBeVisible();
});

test("a playhead at the end follows a longer script", async ({ page }) => {
  await open(page, "?script=set_client=java&v=1");
  await button(page, "Send a record").click();
  await expect(page).toHaveURL(/produce/);
  await expect(button(page, "Play")).toBeVisible();
  await typeScript(page, "produce\nat 5s produce\nat 9s produce");
  await showTab(page, "Story");
  await expect(page.getByRole("table", { name: "Story" }).locator("[role=cell]:not([inert])").getByText(/m3 acked/)).toBeVisible();
});
