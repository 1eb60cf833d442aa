// The browser tests' set-up, for `cargo xtask screenshots`.
import { defineConfig } from "@playwright/test";
import tests from "../playwright.config";

export default defineConfig({
  ...tests,
  testDir: ".",
  outputDir: "../test-results",
  projects: [{ name: "manual", use: { contextOptions: { reducedMotion: "reduce" } } }],
});
