import { expectAccessible, expectContrast } from "../helpers/axe";
import { box, button, clusters, editor, expectInFullVerdict, LAB, scrollToPanel, selectedTab, showDetails, showTab, startNew, story, title, toggle, verdict } from "../helpers/lab";
import { expect, fits, open, ready, test } from "../helpers/page";

test("the lab opens with the answer, toggles, cluster and playback @phone", async ({ page, isMobile }) => {
  await open(page, LAB);
  await expect(verdict(page)).toContainText("m2 lost after its ack");
  // A phone has the toggles below the stage.
  const toggles = isMobile ? [] : [toggle(page, "acks", "0"), toggle(page, "ELR", "on")];
  for (const part of [verdict(page), ...toggles, button(page, "Play")]) {
    await expect(part).toBeInViewport({ ratio: 0.9 });
  }
  await expect(page.getByText("Broker 1", { exact: true }).first()).toBeInViewport();
  await fits(page);
  await expectAccessible(page);
  if (isMobile) await scrollToPanel(page);
  await expect(story(page)).toBeInViewport();
  // A phone has no room for the column's heading, so each row names the consumer.
  await expect(page.getByRole("tabpanel").getByText(isMobile ? "reads m1" : /visibility$/).first()).toBeInViewport();
});

test("each toggle changes the opening verdict", async ({ page }) => {
  await open(page, LAB);
  for (const [name, value, outcome] of [
    ["acks", "1", "m2 and m3 lost after their acks"],
    ["min.insync.replicas", "3", "Writes: still stopped"],
    ["Unclean election", "off", "Reads: still stopped"],
    ["ELR", "on", "Nothing lost"],
  ] as const) {
    await toggle(page, name, value).check();
    await expect(verdict(page)).toContainText(outcome);
    await page.keyboard.press("Control+z");
    await expect(toggle(page, name, value)).not.toBeChecked();
  }
});

test("a toggle without effect says why and offers a scenario @phone", async ({ page }) => {
  await open(page, "?v=1");
  await toggle(page, "Unclean election", "on").check();
  await expect(page.getByText("Unclean election is a last resort")).toBeInViewport();
  await button(page, "Open a scenario where it matters").click();
  await expect(verdict(page)).toContainText("still stopped");
  await toggle(page, "Unclean election", "on").check();
  await expect(verdict(page)).toContainText("2 records lost");
});

test("the search finds scenarios and lessons, and suggests words when nothing matches @phone", async ({ page }) => {
  await open(page, "?scenario=state-a&v=1");
  await title(page).getByRole("button").click();
  const list = (name: string) => page.getByRole("list", { name });
  await expect(page.getByRole("searchbox")).toBeFocused();
  await page.getByRole("searchbox").fill("xylophone");
  await expect(page.getByText("Nothing matches.")).toBeInViewport();
  await button(page, "slow follower").click();
  await expect(list("Scenarios")).toContainText("Does one slow follower delay writes?");
  await expectAccessible(page);
  await page.getByRole("searchbox").fill("事务");
  await list("Lessons").getByRole("link").first().click();
  await expect(page).toHaveURL(/lessons\/en\/last-stable-offset/);
});

test("the error of a rejected setting can be closed", async ({ page }) => {
  await open(page, "?scenario=state-a&v=1");
  await button(page, "More settings").click();
  await page.getByRole("textbox", { name: /^replica.lag.time.max.ms/ }).fill("soon");
  await page.keyboard.press("Enter");
  await button(page.getByRole("dialog"), "Close").click();
  await button(page.getByRole("alert"), "Close").click();
  await expect(page.getByRole("alert")).toHaveCount(0);
});

test("the header's Lab opens a running cluster, and New an empty one", async ({ page }) => {
  await open(page, "evidence/en/");
  await page.getByRole("link", { name: "Lab", exact: true }).click();
  await ready(page);
  await expect(button(page, "Pause")).toBeVisible();
  await expect(page.getByRole("switch", { name: "Keep sending" })).toBeChecked();
  await startNew(page);
  await expect(verdict(page)).toContainText("Nothing sent");
  await expect(button(page, "Crash")).toHaveCount(3);
  await expect(page.getByRole("tab")).toHaveText(["Charts", "Story", "Steps", "Messages", "Script", "Details"]);
});

test("a link opens the view that it names", async ({ page }) => {
  for (const view of ["Story", "Steps", "Charts", "Messages"]) {
    await open(page, `?scenario=state-a&view=${view.toLowerCase()}&v=1`);
    await expect(selectedTab(page)).toHaveText(view);
  }
});

test("on a short laptop screen the stage is whole and has half of the height, also in A/B", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  for (const link of ["four-toggles", "four-toggles&b.eligible.leader.replicas=on", "acknowledged-by-one&b.acks=all"]) {
    await open(page, `?scenario=${link}&v=1`);
    const stage = page.locator(".lab-stage");
    await expect(stage, link).toBeInViewport({ ratio: 1 });
    expect((await box(stage)).height, link).toBeGreaterThanOrEqual(325);
  }
});

test("the picker leads with questions and finds recordings", async ({ page }) => {
  await open(page, LAB);
  await title(page).getByRole("button").click();
  await expect(page.getByRole("dialog").getByRole("listitem")).toHaveCount(17);
  await expectAccessible(page);
  await page.getByRole("searchbox").fill("acks-1-lost-on-crash.elr");
  await button(page, /acks-1-lost-on-crash.elr/).click();
  await expect(page).toHaveURL(/recording=acks-1-lost-on-crash.elr/);
  await page.reload();
  await showDetails(page, "Real cluster");
  await expect(page.getByText(/matches all \d+ compared values/)).toBeInViewport();
  await toggle(page, "acks", "0").check();
  await expect(page.getByRole("radio", { name: "Real cluster" })).toBeHidden();
});

test("a short screen shows the brokers", async ({ page }) => {
  await open(page, LAB);
  for (const size of [{ width: 1366, height: 650 }, { width: 390, height: 664 }]) {
    await page.setViewportSize(size);
    const log = await box(page.getByRole("group", { name: "Broker 3", exact: true }).getByRole("img"));
    expect(log.y + log.height).toBeLessThan((await box(page.getByRole("group", { name: "Playback" }))).y);
  }
  await scrollToPanel(page);
  await expect(page.getByRole("tabpanel")).toBeInViewport({ ratio: 0.99 });
  expect((await box(page.getByRole("tabpanel"))).height).toBeGreaterThan(450);
});

test("at 200 % zoom a broker is in view, and Tab moves down the page", async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 450 });
  await open(page, LAB);
  const log = await box(page.getByRole("group", { name: "Broker 1", exact: true }).getByRole("img"));
  expect(log.y + log.height).toBeLessThan((await box(button(page, "Play"))).y);
  for (const key of ["Tab", "Enter", "Tab"]) await page.keyboard.press(key);
  await expect(title(page).getByRole("button")).toBeFocused();
});

test("a client's defaults and a crash are added to steady traffic", async ({ page }) => {
  await open(page, "?scenario=stalled-follower&at=1100&v=1");
  await button(page, "More settings").click();
  await expect(page.getByLabel("Client defaults")).toHaveValue("java");
  await page.getByLabel("Client defaults").selectOption("sarama");
  await page.keyboard.press("Escape");
  await expect(toggle(page, "acks", "1")).toBeChecked();
  await button(page.getByRole("group", { name: "Broker 1", exact: true }), "Crash").click();
  await showTab(page, "Script");
  await expect(editor(page)).toHaveValue(/client=sarama\nrepeat 4 .*\nat 1.101s kill 1\n(.*\n)+repeat 56 /);
});

test("settings are validated and lead to the checker", async ({ page }) => {
  await open(page, "?v=1");
  await button(page, "More settings").click();
  const factor = page.getByLabel("replication.factor");
  await factor.fill("many");
  await factor.press("Enter");
  await expect(page.getByRole("alert").filter({ hasText: "many" })).toBeInViewport();
  await expect(factor).toHaveValue("many");
  await expectAccessible(page);
  await factor.fill("4");
  await factor.press("Enter");
  await page.getByLabel("kafka.version").selectOption("3.6");
  const checker = page.getByRole("link", { name: "What if a broker fails with these settings?" });
  await expect(checker).toHaveAttribute("href", /check\/en\/\?kafka.version=3\.6.*replicas=1,2,3,4.*acks=1/);
  await page.keyboard.press("Escape");
  await expect(button(page, "More settings")).toBeFocused();
  await expect(toggle(page, "min.insync.replicas", "4")).toBeInViewport();
});

test("an invalid script keeps its text and the last run @phone", async ({ page }) => {
  await open(page, "?v=1");
  await showTab(page, "Script");
  await editor(page).fill("# mine\nat 0ms prodcue\n");
  await expect(button(page, /^Line 2, column 8/)).toBeInViewport();
  await expect(clusters(page)).toContainText("m3 acked, then lost");
  await expectAccessible(page);
  await showTab(page, "Story");
  await button(page, /^Line 2, column 8/).click();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.type("produce");
  await expect(editor(page)).toHaveValue("# mine\nat 0ms produce\n");
  await expect(verdict(page)).toContainText("Nothing lost");
});

test("records and events explain the run", async ({ page }) => {
  await open(page, "?v=1");
  await showDetails(page, "Records");
  await expect(page.getByRole("row", { name: /^m3/ })).toContainText("lost");
  await button(page, "m1").click();
  await expect(page.getByRole("heading", { name: "What is m1 waiting for?" })).toBeInViewport();
  await expectAccessible(page);
  await page.getByRole("radio", { name: "Records" }).press("ArrowRight");
  await button(page.getByRole("list", { name: "Transcript" }), "530 ms").first().click();
  await expect(page.getByRole("heading", { name: "What happens at 530 ms" })).toBeInViewport();
  await expectAccessible(page);
});

test("A/B lines up the answers and the scenes @phone", async ({ page }) => {
  await open(page, LAB);
  await button(page, "Compare").click();
  await button(page.getByRole("group", { name: "ELR" }), "vs on").click();
  for (const value of ["m2 lost after its ack", "Nothing lost"]) {
    await expect(verdict(page).getByText(value, { exact: true })).toBeInViewport();
  }
  await expect(story(page).getByRole("rowheader")).toHaveText([/^1/, /^2/, /^3/, /^4A/, /^4B/, /^5/, /^6/, /^7A/, /^7B/, /^8A/, /^8B.*from the ELR/]);
  await showDetails(page, "First difference");
  await expect(page.getByText(/^First difference at/)).toBeInViewport();
  await fits(page);
  await expectAccessible(page);
  await button(page, "Swap").click();
  await expect(toggle(page, "ELR", "on")).toBeChecked();
  await toggle(page, "B: ELR", "on").check();
  await expect(page.getByText("A and B have the same outcome")).toBeInViewport();
  await button(page, "Close B").click();
  await showTab(page, "Story");
  await expect(story(page).getByRole("rowheader")).toHaveCount(8);
});

test("Compare offers the timeout that the answer names", async ({ page }) => {
  await open(page, "?scenario=input-leader-crash&v=1");
  await button(page, "Compare").click();
  await button(page.getByRole("group", { name: "broker.session.timeout.ms" }), "vs 4.5 s").click();
  await expectInFullVerdict(page, /Reads differs.*A \S+=9000 stopped for 9.5\ss.*B \S+=4500 stopped for 4/);
});

test("the matrix covers every combination and opens a cell as B", async ({ page }) => {
  await open(page, "?v=1");
  await showDetails(page, "All settings compared");
  await expect(page.getByRole("table").getByRole("button")).toHaveCount(36);
  await scrollToPanel(page);
  await expect(button(page, /lost after its ack A/)).toBeInViewport();
  await expectAccessible(page);
  await page.getByRole("row", { name: /^acks=all min ISR 2/ }).getByRole("button").first().click();
  await expect(toggle(page, "B: acks", "all")).toBeChecked();
  await expect(story(page).getByRole("rowheader").filter({ hasText: /^\dB/ }).last()).toBeInViewport();
});

test("a change of language keeps the work", async ({ page }) => {
  await open(page, LAB);
  await showTab(page, "Script");
  await editor(page).fill("at 0ms unfinished");
  await button(page, /language and theme/).click();
  await page.getByRole("link", { name: "한국어" }).click();
  await expect(page.getByLabel("스크립트 텍스트")).toHaveValue("at 0ms unfinished");
  await expect(page).toHaveURL(/lang=ko/);
});

for (const language of ["ko", "zh"]) {
  test(`every tab fits in dark mode, in ${language} @phone @full`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: "dark" });
    await open(page, `?b.acks=all&lang=${language}&v=1`);
    await expect(page.getByRole("tab")).toHaveCount(6);
    for (const tab of await page.getByRole("tab").all()) {
      await tab.click();
      await fits(page);
      await expectContrast(page);
    }
  });
}
