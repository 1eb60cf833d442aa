// Links and storage saved by release c0ceb99. Its files and its other links are in crates/lab/tests/released.rs.
import { readFileSync } from "node:fs";
import { expect, open, test } from "../helpers/page";

const fixture = (path: string): string => readFileSync(`${test.info().project.testDir}/../../crates/${path}`, "utf8");

for (const name of ["challenge", "checker", "embed-question"]) {
  test(`the released ${name} link shows the same headline`, async ({ page }) => {
    const lines = fixture("lab/tests/released/c0ceb99/links.txt").split("\n");
    const [link, headline] = lines.slice(lines.indexOf(name) + 1);
    if (!link || !headline) throw new Error(`links.txt has no entry ${name}`);
    await open(page, link.replace("https://example.org/", ""));
    await expect(page.getByRole("main")).toContainText(headline.replace("= ", ""));
  });
}

test("released storage restores the language and the answers", async ({ page }) => {
  const storage = JSON.parse(fixture("lessons/tests/lessons/released/storage-c0ceb99.json"));
  await page.addInitScript((items) => Object.assign(localStorage, items), storage);
  await open(page);
  await expect(page.locator("html")).toHaveAttribute("lang", "ko");
  await open(page, "lessons/en/the-fetch-is-the-ack/#step-3");
  await expect(page.getByText("Correct.")).toBeVisible();
});
