// The front page and the lab share a file and their addresses, but not their modules.
import { readFileSync } from "node:fs";
import { runInNewContext } from "node:vm";
import type { Page } from "@playwright/test";
import { button, drop, editor, frontAnswer, LAB, paste, showTab, title, toggle, verdict } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";

const ELR = "Eligible leaders (ELR)";
const SCRIPT = "title 내 스크립트\n# hunter2\nproduce\n";

const source = (path: string): Buffer => readFileSync(`${test.info().project.testDir}/../../${path}`);

/** Collects the names of the modules that the page requests. */
function watchModules(page: Page): Set<string> {
  const names = new Set<string>();
  page.on("request", (request) => {
    const name = /\/(\w+)-[0-9a-f]{16}\.(js|wasm)$/.exec(request.url())?.[1];
    if (name) names.add(name);
  });
  return names;
}

const dropBytes = (page: Page, name: string, bytes: Buffer) =>
  page.evaluate(
    ({ name, base64 }) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0))], name));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
    },
    { name, base64: bytes.toString("base64") },
  );

test("the boot script gives each address the page that the link format gives it", () => {
  const script = source("src/boot/front-or-lab.js").toString();
  const expected = source("crates/lab/src/link/front-page.txt").toString().trimEnd().split("\n");
  expect(expected.length).toBeGreaterThan(100);

  const chosen = expected.map((line) => {
    const query = line.split(" ")[1] ?? "";
    const document = { documentElement: { dataset: { page: "front" } }, currentScript: { dataset: {} } };
    runInNewContext(script, { document, location: new URL(`https://example.org/${query}`), history: { state: null }, TextDecoder });
    return `${document.documentElement.dataset.page} ${query}`.trimEnd();
  });
  expect(chosen).toEqual(expected);
});

test("the front page loads only its own module, also after a flip and a reload", async ({ page }) => {
  const modules = watchModules(page);
  await open(page, "?lang=en&amp;igshid=1");
  await toggle(page, ELR, "on").check();
  await expect(page).toHaveURL(/replicas=on/);
  await page.reload();
  await ready(page);
  await expect(frontAnswer(page)).toContainText("Solved");
  expect([...modules]).toEqual(["front"]);
});

test("a link loads only the lab's module", async ({ page }) => {
  const modules = watchModules(page);
  await open(page, "?lang=en&#038;scenario=state-e&#038;v=1");
  await expect(verdict(page)).toBeVisible();
  expect([...modules]).toEqual(["lab"]);
});

test("Back and Forward go through the flips, past the skip link and a change of language", async ({ page }) => {
  await open(page);
  await toggle(page, "acks", "1").check();
  await expect(page).toHaveURL(/acks=1/);
  await page.getByRole("link", { name: /^Skip/ }).press("Enter");
  await page.reload();
  await expect(frontAnswer(page)).toContainText("20 acknowledged");

  await ready(page);
  await toggle(page, "acks", "0").check();
  await page.getByRole("button", { name: "language and theme" }).click();
  await page.getByRole("link", { name: "한국어" }).click();
  await expect(page).toHaveURL(/acks=0.*lang=ko/);
  await expect(page).toHaveTitle(/^Kafka는/);
  await expect(toggle(page, "acks", "0")).toBeChecked();

  for (const acks of ["1", "1", "all"]) {
    await page.goBack();
    await expect(toggle(page, "acks", acks)).toBeChecked();
  }
  await page.goForward();
  await expect(toggle(page, "acks", "1")).toBeChecked();
});

test("a page that reaches the other's entry, as 0.2.0 wrote them in one document, reloads", async ({ page }) => {
  await open(page);
  await page.evaluate(() => {
    history.replaceState("front", "", "?scenario=four-toggles-traffic&eligible.leader.replicas=on&at=end&lang=en&v=1");
    history.pushState("?script=!h_mine~produce&tab=script&lang=en&v=1", "", "?script=produce&tab=script&lang=en&v=1");
  });
  await page.reload();
  await expect(editor(page)).toHaveValue("# mine\nproduce\n");
  await page.evaluate(() => history.back());
  await expect(frontAnswer(page)).toContainText("Solved");
  await page.evaluate(() => history.forward());
  await expect(editor(page)).toHaveValue("# mine\nproduce\n");
});

for (const [name, give] of [
  ["a pasted script", (page: Page) => paste(page, SCRIPT)],
  ["a dropped UTF-16 file", (page: Page) => dropBytes(page, "mine.hw", Buffer.from(`\ufeff${SCRIPT}`, "utf16le"))],
] as const) {
  test(`${name} opens in the lab, one step from the front page`, async ({ page }) => {
    const requested: string[] = [];
    page.on("request", (request) => requested.push(request.url()));
    await open(page);
    await give(page);
    await expect(title(page)).toHaveText("내 스크립트");
    await expect(page).toHaveURL(/\?script=[^#]*$/);
    await showTab(page, "Script");
    await expect(editor(page)).toHaveValue(SCRIPT);
    expect(requested.join() + (await page.evaluate(() => JSON.stringify(sessionStorage)))).not.toContain("hunter2");

    await page.goBack();
    await expect(frontAnswer(page)).toContainText("Yes: 10");
  });
}

test("a picture that is dropped on the front page opens as it does in the lab", async ({ page }) => {
  const addresses = [];
  for (const start of [LAB, ""]) {
    await open(page, start);
    await dropBytes(page, "story.png", source("crates/lab/tests/released/5091a75d/story.png"));
    await expect(page).toHaveURL(/\?(?!scenario=four-toggles(-traffic&acks=all|&v=1))/);
    await expect(verdict(page)).toBeVisible();
    addresses.push(page.url());
  }
  expect(addresses[1]).toBe(addresses[0]);
});

test("Back from My cluster returns to the front page on which the text was pasted", async ({ page }) => {
  await open(page);
  await paste(page, "node.id=1\nprocess.roles=broker\nmin.insync.replicas=2\ndefault.replication.factor=3\n");
  await expect(page).toHaveURL(/import\/en\/$/);
  await ready(page);
  await page.goBack();
  await expect(frontAnswer(page)).toContainText("Yes: 10");
});

test("an unusable paste is reported beside the reader's run", async ({ page }) => {
  await open(page);
  await toggle(page, "acks", "1").check();
  await paste(page, "see you tomorrow");
  await expect(page.getByText("The pasted text could not be opened")).toBeInViewport();
  await expect(verdict(page)).toContainText("20 records lost");
});

test("the lab asks again for a file that is too large to carry over", async ({ page }) => {
  await open(page);
  await drop(page, "large.hw", "#".repeat(6_000_000));
  await expect(page.getByRole("alert").filter({ hasText: "Paste or drop it here again" })).toBeInViewport();
  await drop(page, "mine.hw", SCRIPT);
  await expect(title(page)).toHaveText("내 스크립트");
  await expect(button(page, "Share")).toBeVisible();
  await expect(page.getByRole("alert")).toHaveCount(0);
});
