import { expectAccessible } from "../helpers/axe";
import { button, clusters, drop, editor, LAB, paste, playhead, selectedTab, showTab, startNew, story, title, toggle, verdict } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";

test("the address follows edits, and back and forward restore them", async ({ page }) => {
  await open(page, LAB);
  await toggle(page, "acks", "1").check();
  await expect(page).toHaveURL(/scenario=four-toggles&acks=1/);
  await expect(page).toHaveTitle(/^2 acknowledged records were lost/);
  await showTab(page, "Messages");
  await expect(page).toHaveURL(/view=messages/);
  await page.goBack();
  await expect(selectedTab(page)).toHaveText("Story");
  await page.goBack();
  await expect(verdict(page)).toContainText("m2 lost after its ack");
  await page.goForward();
  await expect(toggle(page, "acks", "1")).toBeChecked();
});

test("a copied link restores the view", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "?scenario=state-e&at=600&v=1");
  await toggle(page, "Unclean election", "on").check();
  await page.getByRole("tabpanel").getByRole("button", { expanded: false }).first().click();
  await button(page, "Share").click();
  await expectAccessible(page);
  await button(page, "Copy link").click();
  await expect(button(page, "Copied")).toBeInViewport();
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
  await expect(verdict(page)).toContainText("2 records lost");
  await expect(playhead(page)).toHaveAttribute("aria-valuetext", "600 ms");
  await expect(page.getByRole("tabpanel").getByRole("button", { expanded: true })).toHaveCount(1);
});

test("a link scrolls to the panel that it names, or that has its error @mobile", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, `${LAB}&view=story`);
  await expect(story(page).getByRole("rowheader").first()).toBeInViewport({ ratio: 0.99 });

  await open(page, `${LAB}&view=charts`);
  await expect(verdict(page)).toBeInViewport();

  await showTab(page, "Script");
  await editor(page).fill("produce\nkil 1\n");
  await editor(page).blur();
  await page.evaluate(() => scrollTo(0, 0));
  await page.reload();
  await ready(page);
  await expect(button(page, /^Line 2, column 1/)).toBeInViewport({ ratio: 0.99 });
});

test("tab=cluster is accepted and opens no panel, because the stage has the clusters", async ({ page }) => {
  await open(page, `${LAB}&b.elr=on&tab=cluster`);
  await expect(clusters(page)).toHaveCount(2);
  for (const cluster of await clusters(page).all()) await expect(cluster).toBeInViewport({ ratio: 0.99 });
  await expect(selectedTab(page)).toHaveText("Story");
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("a figure's link says which broker has each of its names", async ({ page }) => {
  await open(page, `${LAB}#caption=F2%20drops%20m2.&broker-names=1:L,2:F1,3:F2`);
  await expect(page.getByText("F2 drops m2. L is broker 1. F1 is broker 2. F2 is broker 3.")).toBeInViewport({ ratio: 0.99 });
});

test("a bad link is explained, and the rest of it applies @phone", async ({ page }) => {
  await open(page, "?scenario=input-elrr&acks=0&v=1");
  await expect(page.getByRole("alert").filter({ hasText: "character 2" })).toBeInViewport();
  await expect(toggle(page, "acks", "0")).toBeChecked();
  await expectAccessible(page);
  await button(page, /^Open “Who can lead/).click();
  await expect(title(page)).toContainText("Who can lead");
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("links to a lesson, an unknown recording or a newer version say what to do", async ({ page, watched }) => {
  watched.expected.push(/404/);
  await open(page, "?lesson=leader-epochs&step=2&v=2");
  await expect(page.getByRole("link", { name: "lessons/en/leader-epochs/?step=2" })).toBeInViewport();
  await expect(page.getByRole("alert")).toContainText("newer Highwater");
  await paste(page, "?recording=acks-1-lost-on-crash.el&v=1");
  await button(page, "Open “acks-1-lost-on-crash.elr”").click();
  await page.getByRole("tab", { name: "Details" }).click();
  await expect(page.getByRole("radio", { name: "Real cluster" })).toBeChecked();
});

test("a comparison saves the run that the user chooses @phone", async ({ page }) => {
  await open(page, "?scenario=four-toggles&b.acks=1&v=1");
  await showTab(page, "Script");
  await expect(button(page, "Save run A")).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save run B").click()]);
  expect(download.suggestedFilename()).toMatch(/-B\.hw$/);

  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles(await download.path());
  await expect(editor(page)).toHaveValue(/acks=1/);
});

test("a script too long for a link is saved and reopened as a file", async ({ page }) => {
  const script = `title Mine\n${"# a comment that takes up room\n".repeat(300)}at 0ms produce\n`;
  await open(page);
  await paste(page, script);
  await expect(page.getByText("too long for a link")).toBeInViewport();
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Save as a file").click()]);
  expect(download.suggestedFilename()).toBe("Mine.hw");
  await startNew(page);
  await showTab(page, "Script");
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Open a file").click()]);
  await chooser.setFiles(await download.path());
  await expect(editor(page)).toHaveValue(script);
});

test("unusable drops and pastes are reported and change nothing", async ({ page }) => {
  await open(page, "?v=1");
  await paste(page, "see you tomorrow");
  await expect(page.getByText("The pasted text could not be opened")).toBeInViewport();
  await drop(page, "long.hw", "after 1ms check\n".repeat(5001));
  await expect(page.getByRole("alert")).toContainText(/long.hw.*5,?000/);
  await expect(verdict(page)).toContainText("m3 lost after its ack");
  await drop(page, "twice.json", '{"settings": {"acks": "1", "acks": "0"}, "steps": []}');
  await expect(page.getByText("occurs more than once")).toBeInViewport();
  await drop(page, "typo.hw", "at 0ms prodcue\n");
  await expect(editor(page)).toHaveValue("at 0ms prodcue\n");
});

test("a lesson's snippet, pasted into the script, links to the lesson and leaves the run alone", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "?script=0_produce_7&v=1#heading=Mine");
  await showTab(page, "Script");
  const script = await editor(page).inputValue();

  await page.evaluate(() => navigator.clipboard.writeText('<highwater-lab lesson="leader-epochs" step="2" lang="en"></highwater-lab>'));
  await editor(page).press("ControlOrMeta+v");
  await expect(page.getByRole("alert")).toContainText("Your run is unchanged");
  await expect(page.getByRole("link", { name: "lessons/en/leader-epochs/?step=2" })).toBeInViewport();
  await expect(editor(page)).toHaveValue(script);
  await expect(title(page)).toHaveText("Mine");
});
