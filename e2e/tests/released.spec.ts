// Links and storage saved by earlier releases. Their files and other links are in crates/lab/tests/released.rs.
import { readFileSync } from "node:fs";
import { expect, fits, height, test, widget } from "../helpers/blog";
import { button, clusters, editor, expectInFullVerdict, openFullVerdict, paste, selectedTab, story, verdict } from "../helpers/lab";
import { open, ready } from "../helpers/page";

const fixture = (path: string): string => readFileSync(`${test.info().project.testDir}/../../crates/${path}`, "utf8");

const LINKS = {
  c0ceb99: ["checker", "embed-question"],
  ddd2747: ["recording", "widget: question", "checker", "lesson step"],
};

for (const [release, names] of Object.entries(LINKS)) {
  for (const name of names) {
    test(`the ${name} link of ${release} shows the same headline`, async ({ page }) => {
      const lines = fixture(`lab/tests/released/${release}/links.txt`).split("\n");
      const [link, headline] = lines.slice(lines.indexOf(name) + 1);
      if (!link || !headline) throw new Error(`links.txt has no entry ${name}`);
      await open(page, link.replace("https://example.org/", ""));
      if (name === "recording") await openFullVerdict(page);
      await expect(page.getByRole("main")).toContainText(headline.replace("= ", ""));
    });
  }
}

test("the challenge link of c0ceb99 meets its goals, as a solution that is not the reader's own", async ({ page }) => {
  const lines = fixture("lab/tests/released/c0ceb99/links.txt").split("\n");
  await open(page, lines[lines.indexOf("challenge") + 1].replace("https://example.org/", ""));
  await expect(page.getByRole("list", { name: "목표" }).getByRole("img", { name: "달성", exact: true })).toHaveCount(2);
  await expect(page.getByRole("main")).toContainText("보여 드린 풀이");
});

test("the What if link of bd2b9009 still loses the quorum with a zone", async ({ page }) => {
  const lines = fixture("lab/tests/released/bd2b9009/links.txt").split("\n");
  await open(page, lines[lines.indexOf("What if, with zones") + 1]);
  await expect(page.getByRole("row", { name: /A zone is lost/ })).toContainText(/stay stopped|until/);
});

test("the What if link of 5091a75d still stops writes with its one voter", async ({ page }) => {
  const lines = fixture("lab/tests/released/5091a75d/links.txt").split("\n");
  await open(page, lines[lines.indexOf("What if, with one voter") + 1]);
  await expect(page.getByRole("row", { name: /A broker crashes/ })).toContainText(/stay stopped|until/);
});

test("storage of ddd2747 restores the language, the theme and the answers", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-ddd2747.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page);
  await expect(page.locator("html")).toHaveAttribute("lang", "ko");
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await open(page, "lessons/en/truncating-to-the-hw/#step-2");
  await expect(page.getByText("Correct.")).toBeVisible();
});

test("storage of c0ceb99 restores the language and the answers", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-c0ceb99.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page);
  await expect(page.locator("html")).toHaveAttribute("lang", "ko");
  await open(page, "lessons/en/the-fetch-is-the-ack/#step-3");
  await expect(page.getByText("Correct.")).toBeVisible();
});

test("storage of 13d9045a opens a half-taken walkthrough as answered", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-13d9045a.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page, "lessons/en/unknown-outcome/#step-1");
  await expect(page.getByText("Correct.")).toBeVisible();
  await expect(page.getByRole("button", { name: "Continue" })).toBeHidden();
});

test("the walkthrough link of 13d9045a shows one step, a sentence at a time", async ({ page }) => {
  const lines = fixture("lab/tests/released/13d9045a/links.txt").split("\n");
  await open(page, lines[lines.indexOf("a walkthrough in a frame") + 1]);
  await page.getByRole("button", { name: "Watch it happen" }).click();
  await expect(page.getByRole("button", { name: "Continue" })).toBeVisible();
  await expect(page.locator("#step-2")).toBeHidden();
});

test("storage of 7b64aeda opens a finished lesson as answered", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-7b64aeda.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page, "lessons/en/hw-is-the-lowest-leo/#step-1");
  await expect(page.getByText("Correct.")).toBeVisible();
});

test("the snippet of 7b64aeda keeps its heading, its buttons and its heights @phone", async ({ page, site, isMobile }) => {
  const snippet = fixture("lab/tests/released/7b64aeda/snippet.html").replaceAll("https://example.org/", site.at("./"));
  await site.visit(snippet, { head: "", filler: 0, style: "body { max-width: 700px }" });
  await fits(page);

  const inside = widget(page);
  await expect(inside.getByText("亲手弄坏一个集群")).toBeVisible();
  await expect(inside.getByRole("radiogroup")).toHaveCount(4);
  await expect(inside.getByRole("button", { name: "崩溃", exact: true })).toHaveCount(3);
  await expect(inside.getByRole("button", { name: "停止拉取", exact: true, disabled: false })).toHaveCount(2);
  expect(await height(page)).toBe(isMobile ? 900 : 640);
});

test("storage of 56e80974 opens the current lesson as answered", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-56e80974.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page, "lessons/en/in-sync-by-time/#step-1");
  await expect(page.getByText("Correct.")).toBeVisible();
});

test("the snippet of 56e80974 keeps its heading, its buttons and its heights @phone", async ({ page, site, isMobile }) => {
  const snippet = fixture("lab/tests/released/56e80974/snippet.html").replaceAll("https://example.org/", site.at("./"));
  await site.visit(snippet, { head: "", filler: 0, style: "body { max-width: 700px }" });
  await fits(page);

  const inside = widget(page);
  await expect(inside.getByText("직접 고장 내 보는 클러스터")).toBeVisible();
  await expect(inside.getByRole("radiogroup")).toHaveCount(4);
  await expect(inside.getByRole("button", { name: "강제 종료", exact: true })).toHaveCount(3);
  expect(await height(page)).toBe(isMobile ? 1040 : 620);
});

test("storage of 425c4bb1 restores the answer and the public address", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-425c4bb1.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page, "lessons/en/losing-a-zone/#step-1");
  await expect(page.getByText("Correct.")).toBeVisible();

  await open(page, "?scenario=state-e&v=1");
  await page.getByRole("button", { name: "Share" }).click();
  await expect(page.getByRole("textbox", { name: "Link", exact: true })).toHaveValue(/^https:\/\/example\.org\/\?scenario=state-e/);
});

test("the paused link of 425c4bb1 shows its outage so far", async ({ page }) => {
  const lines = fixture("lab/tests/released/425c4bb1/links.txt").split("\n");
  await open(page, lines[lines.indexOf("a running cluster, paused, with voters") + 1]);
  await expect(page.getByRole("status", { name: "Verdict" })).toContainText(/stopped for 5(\.0)?\ss/);
});

test("the snippet of 425c4bb1 keeps its run, its toggles and its heights @phone", async ({ page, site, isMobile }) => {
  const snippet = fixture("lab/tests/released/425c4bb1/snippet.html").replaceAll("https://example.org/", site.at("./"));
  await site.visit(snippet, { head: "", filler: 0, style: "body { max-width: 700px }" });
  await fits(page);

  const inside = widget(page);
  await expect(inside.getByRole("heading", { name: "존 a의 장애" })).toBeVisible();
  await expect(inside.getByRole("status", { name: "Verdict" })).toContainText("m8–m12");
  await expect(inside.getByRole("radiogroup")).toHaveCount(2);
  expect(await height(page)).toBe(isMobile ? 730 : 480);
});

const fileOf020 = (name: string): string => fixture(`lab/tests/released/aa7fb9c6/${name}`);

function linkOf020(name: string): string {
  const lines = fileOf020("links.txt").split("\n");
  expect(lines).toContain(name);
  return lines[lines.indexOf(name) + 1];
}

const WORKED_ROWS = [/At the start/, /L appends five records/, /F1 fetches/, /F2 따라잡기: HW = 105/];

test("storage of aa7fb9c6 restores the answers, the public address and the platform", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-aa7fb9c6.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page, "lessons/en/unclean-election/#step-1");
  await expect(page.getByText("Correct.")).toBeVisible();

  await open(page, "?scenario=state-e&v=1");
  await button(page, "Share").click();
  await expect(page.getByRole("textbox", { name: "Link", exact: true })).toHaveValue(/^https:\/\/example\.org\/\?scenario=state-e/);
  await button(page, "Make a figure for a post").click();
  await expect(page.getByLabel("Platform").locator(":checked")).toHaveText("HTML (iframe)");
});

test("the history entry of aa7fb9c6 restores the script with its comments", async ({ page }) => {
  const { address, state } = JSON.parse(fileOf020("history.json"));
  await open(page, address);
  await expect(editor(page)).not.toHaveValue(/#/);

  await page.evaluate((entry) => history.replaceState(entry, ""), state);
  await page.reload();
  await ready(page);
  await expect(editor(page)).toHaveValue(fileOf020("saved.hw"));
});

test("the links of aa7fb9c6 open their tabs", async ({ page }) => {
  await open(page, linkOf020("Share's link, with comments and tab=script"));
  await expect(editor(page)).toHaveValue(fileOf020("saved.hw"));

  await open(page, linkOf020("a view of Details"));
  await expect(selectedTab(page)).toHaveText("Details");
  await expect(page.getByRole("radio", { name: "Inspector", exact: true })).toBeChecked();

  await open(page, linkOf020("the Cluster tab of a comparison"));
  await expect(clusters(page)).toHaveCount(2);
  await expectInFullVerdict(page, /m9–m18.*B ELR on nothing lost/);
});

test("a pasted snippet of aa7fb9c6 fills in Share with its names and titles", async ({ page }) => {
  await open(page, "?scenario=state-e&v=1");
  await paste(page, fileOf020("snippet-worked.html"));
  await button(page, "Share").click();
  await button(page, "Make a figure for a post").click();
  await expect(page.getByLabel("Name of broker 2")).toHaveValue("F1");
  await expect(page.getByLabel("Title of row 2")).toHaveValue("L appends five records");
});

test("the short widget of aa7fb9c6 keeps its names and its title", async ({ page }) => {
  await open(page, linkOf020("a widget with a short answer, names and a title"));
  await expect(verdict(page)).toContainText("m2 lost after its ack");
  await expect(button(page, "Full verdict")).toBeVisible();
  await expect(page.getByRole("radiogroup")).toHaveCount(1);

  await button(page, "Show all").click();
  await expect(story(page).getByRole("rowheader").first()).toContainText("First write");
  await expect(story(page).getByRole("columnheader", { name: "F1" })).toBeVisible();
});

test("the snippets of aa7fb9c6 keep their figures and their heights @phone", async ({ page, site, isMobile }) => {
  const visit = (name: string) =>
    site.visit(fileOf020(name).replaceAll("https://example.org/", site.at("./")), { head: "", filler: 0, style: "body { max-width: 700px }" });

  await visit("snippet.html");
  await fits(page);
  await expect(widget(page).getByRole("status", { name: "Verdict" })).toContainText("m8–m12");
  await expect(widget(page).getByRole("radiogroup")).toHaveCount(2);
  expect(await height(page)).toBe(isMobile ? 510 : 390);

  await visit("snippet-worked.html");
  await fits(page);
  await expect(widget(page).getByRole("rowheader")).toHaveText(WORKED_ROWS);
  expect(await height(page)).toBe(isMobile ? 770 : 510);

  await visit("snippet-iframe.html");
  const frame = page.frameLocator("iframe");
  await ready(frame);
  await expect(frame.getByRole("rowheader")).toHaveText(WORKED_ROWS);
  await expect(frame.getByRole("status", { name: "Verdict" })).toHaveCount(0);
  await expect(frame.getByRole("button", { name: "Play", exact: true })).toHaveCount(0);
});

const fileOf021 = (name: string): string => fixture(`lab/tests/released/8bf89ef6/${name}`);

for (const release of ["8bf89ef6", "688f0d7f"]) {
  test(`storage of ${release} restores the answers, the public address and the platform`, async ({ page }) => {
    const storage = JSON.parse(fixture(`lessons/tests/lessons/released/storage-${release}.json`));
    await page.addInitScript((items) => Object.assign(localStorage, items), storage);
    await open(page, "lessons/en/hw-is-the-lowest-leo/#step-1");
    await expect(page.getByText("Correct.")).toBeVisible();

    await open(page, "?scenario=state-e&v=1");
    await button(page, "Share").click();
    await expect(page.getByRole("textbox", { name: "Link", exact: true })).toHaveValue(/^https:\/\/example\.org\/\?scenario=state-e/);
    await button(page, "Make a figure for a post").click();
    await expect(page.getByLabel("Platform").locator(":checked")).toHaveText("HTML");
  });

  test(`the history entry of ${release} restores the script with its comments`, async ({ page }) => {
    const { address, state } = JSON.parse(fixture(`lab/tests/released/${release}/history.json`));
    await open(page, address);
    await expect(editor(page)).not.toHaveValue(/# /);

    await page.evaluate((entry) => history.replaceState(entry, ""), state);
    await page.reload();
    await ready(page);
    await expect(editor(page)).toHaveValue(fixture(`lab/tests/released/${release}/saved.hw`));
  });
}

test("the snippets of 8bf89ef6 keep their figures and their heights @phone", async ({ page, site, isMobile }) => {
  const visit = (name: string) =>
    site.visit(fileOf021(name).replaceAll("https://example.org/", site.at("./")), { head: "", filler: 0, style: "body { max-width: 700px }" });
  const rows = [/At the start/, /L appends two records/, /F1 fetches/, /F2 fetches/, /F1 fetches/, /F2 보고: HW = 5/];

  await visit("snippet.html");
  await fits(page);
  await expect(widget(page).getByRole("status", { name: "Verdict" })).toContainText("m10–m14");
  expect(await height(page)).toBe(isMobile ? 510 : 390);

  await visit("snippet-comparison.html");
  await fits(page);
  await expect(widget(page).getByRole("status", { name: "Verdict" })).toContainText(/m10–m14.*nothing lost/i);
  expect(await height(page)).toBe(isMobile ? 580 : 530);

  await visit("snippet-worked.html");
  await fits(page);
  await expect(widget(page).getByRole("rowheader")).toHaveText(rows);
  expect(await height(page)).toBe(isMobile ? 1010 : 640);

  await visit("snippet-iframe.html");
  const frame = page.frameLocator("iframe");
  await ready(frame);
  await expect(frame.getByRole("rowheader")).toHaveText(rows);
});

test("the snippets of 688f0d7f keep their figures and their heights @phone", async ({ page, site, isMobile }) => {
  const visit = (name: string) =>
    site.visit(fixture(`lab/tests/released/688f0d7f/${name}`).replaceAll("https://example.org/", site.at("./")), { head: "", filler: 0, style: "body { max-width: 700px }" });
  const rows = [/At the start/, /L appends three records/, /F1 fetches/, /F1 fetches/, /F2 fetches/, /F2 报告：HW = 13/];

  await visit("snippet.html");
  await fits(page);
  await expect(widget(page).getByRole("status", { name: "Verdict" })).toContainText("m8–m13");
  expect(await height(page)).toBe(isMobile ? 630 : 540);

  await visit("snippet-comparison.html");
  await fits(page);
  await expect(widget(page).getByRole("status", { name: "Verdict" })).toContainText(/m8–m13.*nothing lost/i);
  expect(await height(page)).toBe(840);

  await visit("snippet-worked.html");
  await fits(page);
  await expect(widget(page).getByRole("rowheader")).toHaveText(rows);
  expect(await height(page)).toBe(isMobile ? 1000 : 630);

  await visit("snippet-buttons.html");
  await fits(page);
  await expect(widget(page).getByRole("button", { name: /Crash/ })).toHaveCount(3);
  expect(await height(page)).toBe(isMobile ? 690 : 580);

  await visit("snippet-iframe.html");
  const frame = page.frameLocator("iframe");
  await ready(frame);
  await expect(frame.getByRole("rowheader")).toHaveText(rows);
});

test("storage of 688f0d7f resumes the first lesson at its step", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-688f0d7f.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page, "lessons/en/");
  await expect(page.getByText("Continue at step 3 of 13").first()).toBeVisible();
});
