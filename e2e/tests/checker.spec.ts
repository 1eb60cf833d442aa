import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, open, ready, test } from "../helpers/page";

const SEARCH = { timeout: 40_000 };
const row = (page: Page, name: string) => page.getByRole("table", { name: "Failures" }).getByRole("row", { name });
const cells = (page: Page, name: string) => row(page, name).getByRole("cell");
const result = (page: Page) => page.getByRole("status", { name: "Search result" });

test("the table fills by itself, and a loss opens as a story @phone", async ({ page }) => {
  await open(page, "check/en/");
  await expect(cells(page, "A broker crashes")).toContainText(["nothing lost", "stopped for 9", "stopped for 9"], SEARCH);
  await expect(cells(page, "Two brokers crash").nth(1)).toContainText("stay rejected");
  await expect(page.getByText("Yes, when crashes and a power loss come together.")).toBeVisible(SEARCH);
  await expect(page.getByText(/wait for broker\.session\.timeout\.ms = 9 s/).first()).toBeVisible();
  await expect(page.getByRole("link", { name: "with real Kafka" })).toHaveAttribute("href", /evidence\/en\/#failover$/);
  const watch = row(page, "Crashes plus power loss").getByRole("link", { name: "Watch the loss" });
  await expect(watch).toBeVisible(SEARCH);
  await fits(page);
  await expectAccessible(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await watch.click();
  await ready(page);
  await expect(page.getByRole("status", { name: "Verdict" }).getByText(/^m\d.* lost/)).toBeInViewport();
  await expect(page.getByText("hold metadata")).toHaveCount(0);
});

test("zones and voters add rows, and the advice moves to three zones", async ({ page }) => {
  await open(page, "check/en/");
  await row(page, "A zone is lost").getByRole("button", { name: "2 + 1" }).click();
  await page.getByLabel("Controllers").selectOption({ label: "on the brokers" });
  await expect(cells(page, "A zone is lost")).toContainText(["nothing lost", "stay stopped", "stay stopped"], SEARCH);
  await expect(page.getByText("One zone can hold every copy").first()).toBeVisible();
  await expect(page.getByRole("status").getByText("Losing zone a stops writes")).toBeVisible();
  await page.getByRole("button", { name: "Try this change" }).click(SEARCH);
  await expect(page.getByLabel("Replicas per zone")).toHaveValue("1:a,2:c,3:b");
  await expect(cells(page, "A zone is lost").nth(1)).toContainText(/stopped for 1[12]/, SEARCH);
  await row(page, "A zone is lost").getByRole("link", { name: "Watch it" }).click();
  await ready(page);
  await expect(page.getByRole("button", { name: "Pause" }).and(page.locator("#play"))).toBeVisible();
});

test("controllers on the brokers keep a zone each at another replication factor", async ({ page }) => {
  await open(page, "check/en/");
  await page.getByLabel("Replicas per zone").selectOption({ label: "1 + 1 + 1" });
  await page.getByLabel("Controllers").selectOption({ label: "on the brokers" });
  await page.getByRole("radiogroup", { name: "replication factor" }).getByRole("radio", { name: "5" }).check();
  await expect(page.getByLabel("Controllers").locator(":checked")).toHaveText("on the brokers");
  await expect(cells(page, "A zone is lost").nth(1)).toContainText("stopped for 11.8", SEARCH);
});

test("the headline is first, states the loss's condition, and says what a setting changed", async ({ page }) => {
  await open(page, "check/en/?eligible.leader.replicas=off");
  await expect(page.getByText("That happens if both followers have already left the ISR.")).toBeInViewport(SEARCH);
  await expect(page.getByText("before ELR is enabled or an upgrade is finalized")).toBeVisible(SEARCH);
  await page.getByRole("radiogroup", { name: "ELR" }).getByRole("radio", { name: "on" }).check();
  await expect(page.getByText("prevents the loss after “A machine goes silent” and “A machine loses power”")).toBeVisible(SEARCH);
});

test("another client's defaults come with its known differences", async ({ page }) => {
  await open(page, "check/en/");
  await page.getByLabel("Client defaults").selectOption("sarama");
  await expect(page.getByText("uses up a retry on each failed connection")).toBeVisible(SEARCH);
});

test("acks=0 is not called safe, and the suggested change can be applied", async ({ page }) => {
  await open(page, "check/en/?utm_source=chat");
  await page.getByRole("radiogroup", { name: "acks" }).getByRole("radio", { name: "0" }).check();
  await expect(cells(page, "A broker crashes").first()).toContainText("can lose a record", SEARCH);
  await expect(page).toHaveURL(/\?acks=0$/);
  await page.getByRole("button", { name: "Try this change" }).click(SEARCH);
  await expect(page.getByRole("radio", { name: "all" })).toBeChecked();
  await expect(cells(page, "A broker crashes").first()).toContainText("nothing lost", SEARCH);
});

test("a released link opens its search under Advanced @phone", async ({ page }) => {
  await open(page, "check/en/?min.insync.replicas=1&faults=power%3D1&rule.higher.epoch.batches.skipped=false");
  await expect(page.getByText("Also set: the simulator's rule.higher.epoch.batches.skipped=false")).toBeVisible();
  await expect(page.getByLabel("A broker loses power")).toHaveValue("1");
  await expect(page.getByLabel("session expires")).toHaveValue("0");
  await page.getByRole("button", { name: "Search" }).click();
  await expect(result(page)).toContainText("AckedDurable can be violated in 5 events.", SEARCH);
  // The table above the form grows as its rows are computed, which must not push the result out of view.
  await expect(page.locator(".what-if[data-durations] table")).toHaveAttribute("aria-busy", "false", SEARCH);
  await expect(result(page).getByRole("link")).toBeInViewport();
  await fits(page);
  await expectAccessible(page);
  await page.getByLabel("A broker loses power").selectOption("never");
  await expect(result(page)).toBeEmpty();
});

test("a long search shows progress and can be stopped", async ({ page }) => {
  await open(page, "check/en/?faults=crash=unbounded,fence=3,lost_fetch_response=3&records=4");
  await page.getByRole("button", { name: "Search" }).click();
  await expect(page.getByText(/^\d{5,} states, depth/)).toBeInViewport(SEARCH);
  await page.getByRole("button", { name: "Stop" }).click();
  await expect(result(page)).toContainText(/Stopped early. There is no violation within [1-9]/);
});

test("an invalid parameter is named and can be removed", async ({ page }) => {
  await open(page, "check/en/?acks=2&rf=1");
  await expect(page.getByRole("alert")).toContainText("acks: found “2”, expected all, 1 or 0");
  await expect(page.getByRole("table")).toHaveCount(0);
  await page.getByRole("button", { name: "Remove acks" }).click();
  await expect(row(page, "A machine loses power")).toContainText("can lose a record", SEARCH);
});

test("the search runs in the page where workers are forbidden", async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(window, "Worker", { value: undefined }));
  await open(page, "check/ko/?acks=1&rf=2");
  await expect(page.getByRole("link", { name: "유실 과정 보기" })).toHaveCount(7, SEARCH);
});
