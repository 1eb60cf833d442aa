// The site as a whole: its routes, header, stored preferences and start-up errors.
import { expectAccessible } from "../helpers/axe";
import { LAB } from "../helpers/lab";
import { expect, fits, open, ready, test } from "../helpers/page";

test("every released route is a file, and there is no fallback page", async ({ request }) => {
  const paths = ["", "embed.html", "embed.js", "embed-examples/", "lessons", "evidence/checked.json"];
  paths.push("evidence/failover.json");
  for (const language of ["en", "ko", "zh"]) {
    paths.push(...["lessons", "check", "evidence", "gallery"].map((folder) => `${folder}/${language}/`));
    paths.push(`lessons/${language}/five-states/`, `lessons/${language}/five-states/step-1.svg`);
  }
  for (const path of paths) expect((await request.get(`./${path}`)).status(), path).toBe(200);
  expect((await request.get("./no-such-page/")).status()).toBe(404);
  const results = await (await request.get("./evidence/checked.json")).json();
  expect(Object.keys(results)).toEqual(["commit", "cases", "checked"]);
});

test("the header leads to every page @phone", async ({ page, isMobile }) => {
  await open(page);
  for (const name of ["Lessons", "What if?", "My cluster", "Figures", "Evidence", "Lab"]) {
    if (isMobile) await page.getByRole("button", { name: "Menu", exact: true }).click();
    const link = page.getByRole("banner").getByRole("link", { name, exact: true, includeHidden: true });
    await expect(link).toBeInViewport();
    await link.click();
    await expect(link).toHaveAttribute("aria-current", "page");
    await ready(page);
    await fits(page);
  }
});

test("language and theme are stored in the released format and apply to every page", async ({ page }) => {
  await open(page);
  await page.getByRole("button", { name: "language and theme" }).click();
  await page.getByRole("radio", { name: "Dark" }).check();
  await page.getByRole("link", { name: "中文" }).click();
  await expect(page.getByRole("link", { name: "课程", exact: true })).toBeVisible();
  expect(await page.evaluate(() => ({ ...localStorage }))).toMatchObject({
    "highwater.language": "zh-Hans",
    "highwater.theme": "dark",
  });
  await page.goto("./evidence/#limits");
  await expect(page).toHaveURL(/evidence\/zh\/#limits$/);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
});

test("every page ends with the trademark line, and no widget does @phone", async ({ page }) => {
  const footer = page.locator("footer:visible");
  for (const path of ["embed.html?v=1", "lessons/en/unknown-outcome/?step=5&embed"]) {
    await open(page, path);
    await expect(page.getByText("Apache Kafka®")).toBeHidden();
  }

  for (const path of ["", "lessons/en/", "lessons/en/unknown-outcome/?step=5", "check/en/", "import/en/", "evidence/en/", "gallery/en/", LAB]) {
    await open(page, path);
    await expect(footer, path).toContainText(/Apache Kafka®.*not affiliated/);
    // A trial click fails if a bar covers the link.
    await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
    await footer.getByRole("link").click({ trial: true });
    expect(await footer.getByRole("link").evaluate((link: HTMLAnchorElement) => link.href)).toBe(`${test.info().project.use.baseURL}notices.txt`);
  }
});

test("the footer's link opens the notices @phone", async ({ page, watched }) => {
  // A text file cannot name an icon, so the browser looks for one at the root of the host.
  watched.expected.push(/404.*\/favicon\.ico\)$/);
  await open(page, LAB);
  await page.getByRole("button", { name: "language and theme" }).click();
  await page.getByRole("link", { name: "한국어" }).click();
  await page.getByRole("contentinfo").getByRole("link", { name: "고지 및 라이선스" }).click();
  await expect(page.locator("body")).toContainText(/not affiliated with.*Apache License/s);
});

test("a failed download is reported, with a way to retry", async ({ page, watched }) => {
  watched.expected.push(/ERR_FAILED|preload/);
  await page.route("**/*.wasm", (route) => route.abort());
  await page.goto("./?lang=ko");
  await expect(page.getByRole("alert")).toContainText("불러오지 못했습니다");
  await page.unrouteAll();
  await page.getByRole("button", { name: "새로 고침" }).click();
  await ready(page);
});

test("the evidence page separates Kafka from self-checks and opens a recording", async ({ page }) => {
  await open(page, "evidence/en/");
  await expect(page.getByText(/the model reproduces \d+ of \d+ recorded runs/)).toBeInViewport();
  const [real, model] = [-2, -1].map((index) => page.getByRole("figure").getByRole("cell").nth(index));
  await expect(real).toContainText("m4");
  await expect(model).toHaveText(await real.textContent());
  const kafka = page.getByRole("region", { name: "Compared with Kafka" });
  await expect(kafka).toContainText("Recorded clusters");
  await expect(kafka).not.toContainText("Random runs");
  await expect(page.getByRole("region", { name: "Internal consistency" })).toContainText("Random runs");
  await expect(page.locator("#failover")).toContainText("when a node fails");
  const failovers = page.getByRole("region", { name: /when a node fails/ });
  await expect(failovers.getByRole("row", { name: /The leader goes silent/ })).toContainText(/approximation.*\d s/);
  const traffic = page.getByRole("region", { name: /under steady traffic/ });
  await expect(traffic.getByRole("row", { name: /The leader crashes/ })).toContainText("7.6 s");
  await expectAccessible(page);
  await page.getByRole("link", { name: "history-truncate-to-hw.kafka-0.10.2.2" }).click();
  await expect(page.getByText(/lost after its ack/).first()).toBeInViewport();
});

test("the style sheet has no text-decoration shorthand that Safari before 26.2 drops", async ({ page, request }) => {
  await page.goto("./");
  const css = await (await request.get(`./${await page.locator("link[rel=stylesheet]").getAttribute("href")}`)).text();
  const values = css.match(/(?<=[{;\s]text-decoration:)[^;}]+/g) ?? [];
  expect(values.length).toBeGreaterThan(0);
  expect(values.filter((value) => value.trim().includes(" "))).toEqual([]);
});
