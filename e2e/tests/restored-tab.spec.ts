// A long script returns when the browser restores its tab, and the lab says so where it cannot.
import type { Page } from "@playwright/test";
import { drop, editor, LAB, showTab } from "../helpers/lab";
import { expect, open, ready, test } from "../helpers/page";

/** Chromium saves a history entry for a restart only up to about this many bytes. */
const MAX_SAVED_BYTES = 64_000;
/** Firefox saves a tab's `sessionStorage` only up to this many. */
const MAX_SAVED_STORAGE_BYTES = 2048;
const MANY_STEPS = `title Many steps\n${"after 1ms check # 리더가 팔로워의 응답을 기다리는지 확인한다\n".repeat(1000)}`;
const withComments = (lines: number, last = "") => `title Notes\n${"# a comment that takes up room\n".repeat(lines)}produce\n${last}`;

async function openScripts(page: Page, ...scripts: string[]): Promise<void> {
  await open(page, LAB);
  await showTab(page, "Script");
  await expect(page).toHaveURL(/tab=script/);
  for (const script of scripts) {
    const entries = await page.evaluate(() => history.length);
    await drop(page, "long.hw", script);
    await page.waitForFunction((before) => history.length > before, entries);
  }
}

/** Opens a tab with what a restart of `browser` keeps of the address, `sessionStorage` and the entry's state. */
async function restore(page: Page, browser: string): Promise<Page> {
  const [state, items] = await page.evaluate(() => [history.state, { ...sessionStorage }]);
  const hasState = browser === "Firefox" || 2 * (state.length + page.url().length) < MAX_SAVED_BYTES;
  const hasItems = browser === "Chromium" || JSON.stringify(items).length <= MAX_SAVED_STORAGE_BYTES;
  const restored = await page.context().newPage();
  await restored.addInitScript(
    ([state, items]) => {
      history.replaceState(state, "");
      Object.assign(sessionStorage, items);
    },
    [hasState ? state : null, hasItems ? items : {}],
  );
  await restored.goto(page.url());
  await ready(restored);
  return restored;
}

for (const [name, script] of [
  ["about 20,000 characters", withComments(600)],
  ["too many steps for a link", MANY_STEPS],
  ["long comments, which its address lacks,", withComments(3000)],
  ["an error at its end", withComments(3000, "kil 1\n")],
]) {
  test(`a script with ${name} returns after a restart of Chromium or Firefox`, async ({ page }) => {
    await openScripts(page, script);
    for (const browser of ["Chromium", "Firefox"]) await expect(editor(await restore(page, browser)), browser).toHaveValue(script);
  });
}

test("an earlier long script at the same address returns in Chromium, and Firefox says that it is gone", async ({ page }) => {
  await openScripts(page, MANY_STEPS, `${MANY_STEPS}kill 1\n`);
  await page.goBack();
  await expect(editor(page)).toHaveValue(MANY_STEPS);

  await expect(editor(await restore(page, "Chromium"))).toHaveValue(MANY_STEPS);
  await expect((await restore(page, "Firefox")).getByRole("alert")).toContainText("does not include its script");
});

test("a long script that 0.2.1 stored under an id still opens", async ({ page }) => {
  await page.addInitScript(() => {
    history.replaceState("long:7", "");
    Object.assign(sessionStorage, { "highwater.links": "[[7,34]]", "highwater.links.7": "?script=!h_kept~produce&tab=script&v=1" });
  });
  await open(page, "?lang=en#not-in-link");
  await expect(editor(page)).toHaveValue(/^# kept\nproduce/);
});

test("a new tab says why the address has no script @phone", async ({ page }) => {
  const notice = page.getByRole("alert").filter({ hasText: "does not include its script" });
  await open(page, "?lang=en#not-in-link");
  await expect(notice).toBeInViewport();
  await page.reload();
  await expect(notice).toBeInViewport();

  // From the front page, the same address is only a new fragment.
  await page.getByRole("banner").getByRole("link", { name: "Highwater" }).click();
  await expect(page.getByText("Yes: 10")).toBeVisible();
  await ready(page);
  await page.evaluate(() => location.assign("#not-in-link"));
  await expect(notice).toBeInViewport();
});

test("each entry keeps its own long script, until newer ones need the room", async ({ page }) => {
  test.slow();
  const scripts = ["a", "b", "c"].map((letter) => `${`# ${"리".repeat(1000)}\n`.repeat(100)}title ${letter}\nproduce\n`);
  await openScripts(page, ...scripts);
  await page.goBack();
  await expect(editor(page)).toHaveValue(scripts[1]);

  await page.goBack();
  await expect(page.getByRole("alert")).toHaveText([/no longer has the whole text/]);
  await expect(editor(page)).toHaveValue("title a\nproduce\n");
});

test("without storage, a long script still survives a reload", async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await openScripts(page, withComments(3000));
  await page.reload();
  await expect(editor(page)).toHaveValue(withComments(3000));
});
