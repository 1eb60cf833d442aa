// Playwright needs its own patched Firefox, so Puppeteer drives the system's.
import { expect, test } from "@playwright/test";
import puppeteer from "puppeteer-core";

test("the lab, the checker and a lesson run in Firefox @full", async ({ baseURL }) => {
  const browser = await puppeteer.launch({ browser: "firefox", executablePath: process.env.HIGHWATER_FIREFOX });
  try {
    const page = await browser.newPage();
    const text = () => page.evaluate(() => document.body.textContent);
    await page.goto(`${baseURL}?scenario=acknowledged-by-one&lang=en&v=1`);
    await expect.poll(text).toContain("m3 lost after its ack");
    await page.click("::-p-xpath(//label[normalize-space()='all'])");
    await expect.poll(text).not.toContain("m3 lost after its ack");
    await page.goto(`${baseURL}check/en/`);
    await expect.poll(text).toContain("nothing lost");
    await page.goto(`${baseURL}lessons/en/first-ten-minutes/`);
    await expect.poll(() => page.evaluate(() => document.documentElement.dataset.app)).toBe("ready");
  } finally {
    await browser.close();
  }
});
