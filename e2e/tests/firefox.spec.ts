import { expect, firefox, test } from "@playwright/test";

test("the lab and a lesson run in Firefox @full", async ({ baseURL }) => {
  // This channel drives a stock Firefox over WebDriver BiDi.
  const executablePath = process.env.HIGHWATER_FIREFOX;
  const browser = await firefox.launch({ channel: "moz-firefox", executablePath, args: [] });
  try {
    const page = await browser.newPage();
    await page.goto(`${baseURL}?scenario=acknowledged-by-one&lang=en&v=1`);
    const lost = page.getByText("1 acknowledged record was lost").first();
    await expect(lost).toBeVisible();
    await page.getByRole("radio", { name: "all", exact: true }).check();
    await expect(lost).toBeHidden();
    await page.goto(`${baseURL}lessons/en/first-ten-minutes/`);
    await expect(page.locator("html")).toHaveAttribute("data-app", "ready");
  } finally {
    await browser.close();
  }
});
