// The page is served by `cargo xtask test`, which also says which browser to use and counts the JSON report.
import { defineConfig } from "@playwright/test";

const url = process.env.HIGHWATER_URL;
if (!url) {
  throw new Error("HIGHWATER_URL is not set; run `cargo xtask test --browser` (arguments for Playwright go after --)");
}

// Chromium refuses its sandbox to root, and must not ask the network for anything of its own.
const root = process.getuid?.() === 0;
const args = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  // The headless shell would round the widths of letters to whole px; no other browser does.
  "--font-render-hinting=none",
  ...(root ? ["--no-sandbox"] : []),
];

const env = { ...process.env, FONTCONFIG_FILE: `${import.meta.dirname}/fonts.conf` };

const skipped = process.env.HIGHWATER_FULL ? [] : [/@full/];
const skippedOnDesktop = process.env.HIGHWATER_FULL ? [] : [/@full/, /@phone/];

// Only the GitHub workflow sets this, so that one slow moment of a shared runner does not block a deployment.
const allowsRetry = Boolean(process.env.HIGHWATER_RETRY);

export default defineConfig({
  testDir: "tests",
  outputDir: "test-results",
  workers: 2,
  fullyParallel: true,
  expect: { timeout: 15_000 },
  retries: allowsRetry ? 1 : 0,
  failOnFlakyTests: !allowsRetry,
  forbidOnly: Boolean(process.env.CI),
  // Long, because axe over a long table takes its time on a busy machine; what a test waits for has its own limit.
  timeout: 120_000,
  // "dot" prints the errors last, where they remain in a log that is cut to its end.
  reporter: [[process.stdout.isTTY ? "line" : "dot"], ["json"]],
  use: {
    baseURL: url,
    actionTimeout: 20_000,
    browserName: "chromium",
    locale: "en-GB",
    timezoneId: "UTC",
    colorScheme: "light",
    screenshot: "only-on-failure",
    launchOptions: { executablePath: process.env.HIGHWATER_CHROMIUM, args, env },
  },
  // Title tags: @phone runs at phone size, and with --full at desktop size too; @mobile only at phone size; @full only with --full.
  projects: [
    { name: "desktop", use: { viewport: { width: 1440, height: 900 } }, grepInvert: [/@mobile/, ...skippedOnDesktop] },
    {
      name: "phone",
      use: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
      grep: /@phone|@mobile/,
      grepInvert: skipped,
    },
  ],
});
