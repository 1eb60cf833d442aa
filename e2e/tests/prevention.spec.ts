// "Prevented by": the changes of settings that would have prevented a run's harm.
import type { FrameLocator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { expect, fits, height, test, widget } from "../helpers/blog";
import { button, LAB, openFullVerdict, presentCause, toggle, verdict } from "../helpers/lab";
import { open } from "../helpers/page";

const COLUMN = { filler: 0, style: "body { max-width: 700px }" };
const line = (scope: Page | FrameLocator) => scope.locator(".prevention");

test("a click applies a change, and Undo takes it back @phone", async ({ page }) => {
  await open(page, LAB);
  await expect(line(page).getByRole("button")).toHaveText(["ELR on", "Unclean election off"]);
  await expect(line(page)).toHaveText("Try: ELR on Unclean election off");
  await expectAccessible(page);
  await button(line(page), "ELR on").click();
  await expect(toggle(page, "ELR", "on")).toBeChecked();
  await expect(verdict(page)).toContainText(/With ELR on, .* Nothing is lost\./);
  await expect(line(page)).toContainText("Try: retries");
  await expect(button(verdict(page), "Undo")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(toggle(page, "ELR", "off")).toBeChecked();
  await expect(button(line(page), "ELR on")).toBeVisible();
});

test("Full verdict has every fix, and applying one shows its reply @phone", async ({ page }) => {
  await open(page, LAB);
  const dialog = await openFullVerdict(page);
  await expect(dialog.getByRole("button", { name: /^\D/ })).toHaveText(["Close", "ELR on", "Unclean election off", "min.insync.replicas=3"]);
  await expect(dialog).toContainText("min.insync.replicas=3 (m2 is refused instead, writes stay stopped)");

  await button(dialog, "min.insync.replicas=3").click();
  await expect(dialog).toHaveCount(0);
  await expect(toggle(page, "min.insync.replicas", "3")).toBeChecked();
  await expect(presentCause(page)).toHaveText(/^With min\.insync\.replicas=3, .*too few for an ack\. Nothing is lost, but writes stay stopped\./);
  await expect(presentCause(page)).toBeInViewport({ ratio: 0.99 });
  await button(verdict(page), "Undo").click();
  await expect(toggle(page, "min.insync.replicas", "2")).toBeChecked();
});

test("the line names a fix, however long the answer above it is @phone", async ({ page }) => {
  await open(page, "?script=set_client=java_acks=1~0_traffic_every_500ms_for_60s~5s_pause-fetch_2,3~9s_kill_1&at=end&v=1");
  await toggle(page, "acks", "all").check();
  await expect(presentCause(page)).toHaveText(/^With acks=all, .* Nothing is lost/);
  await expect(line(page)).toHaveAttribute("aria-busy", "false");
  await expect(line(page).getByRole("button").first()).toBeVisible();
});

test("a trade-off is only in Full verdict, and a click also edits the config step that would undo it", async ({ page }) => {
  const script = "set version=3.2 rf=1 min.isr=1\nthen config min.insync.replicas=2\nthen produce";
  await open(page, `?${new URLSearchParams({ script, v: "1" })}`);
  await expect(line(page)).toHaveAttribute("aria-busy", "false");
  await expect(line(page)).not.toContainText("min.insync.replicas=1");
  await button(await openFullVerdict(page), "min.insync.replicas=1, also in the script's config steps").click();
  await expect(presentCause(page)).toHaveText(/^With this change, writes .* The cost: a record may then have one copy/);
  await expect(line(page)).toBeHidden();
});

test("it does not give away a question", async ({ page, site }) => {
  await site.visit(site.lab(`question="lost"`, "?scenario=empty-disk&v=1"), COLUMN);
  await fits(page);
  await expect(line(widget(page))).toBeHidden();
  await expect(line(widget(page)).getByRole("button", { includeHidden: true })).toHaveCount(0);
});

for (const [scenario, lang, change] of [
  ["empty-disk", "ko", "ELR 켬"],
  ["gc-pause", "zh", "acks=all"],
]) {
  test(`the default widget of ${scenario} names ${change}, and nothing moves @mobile`, async ({ page, site }) => {
    await site.visit(site.lab(`lang="${lang}"`, `?scenario=${scenario}&v=1`), COLUMN);
    await fits(page);
    const found = line(widget(page));
    await expect(button(found, change)).toBeInViewport({ ratio: 0.99 });
    expect(await height(page)).toBe(640);
    const [filled, overflow, empty] = await widget(page).locator(".clamp").evaluate((element) => {
      const sizes = [element.clientHeight, element.scrollHeight - element.clientHeight];
      for (const remedies of element.querySelectorAll(".prevention")) remedies.replaceChildren();
      return [...sizes, element.clientHeight];
    });
    expect(overflow).toBeLessThan(2);
    expect(filled).toBe(empty);
  });
}

test("a widget shows its first remedy even if that needs a third line @mobile", async ({ page, site }) => {
  await site.visit(site.lab("", "?scenario=input-lost-response&v=1"), COLUMN);
  await fits(page);
  await expect(button(line(widget(page)), "enable.idempotence=true + retries≥1")).toBeInViewport({ ratio: 0.99 });
  expect(await height(page)).toBe(640);
});

test("a widget keeps the height that its snippet reserves @mobile", async ({ page, site }) => {
  await site.visit(site.lab(`height="460,540"`, "?scenario=four-toggles&v=1"), COLUMN);
  await fits(page);
  await expect(button(line(widget(page)), "ELR on")).toBeVisible();
  expect([460, 540]).toContain(await height(page));
});

test("a narrow widget folds costs before any remedy's name", async ({ page, site }) => {
  await site.visit(site.lab("", "?scenario=four-toggles&v=1"), { filler: 0, style: "body { max-width: 390px }" });
  await fits(page);
  const found = line(widget(page));
  await expect(button(found, "min.insync.replicas=3")).toBeVisible();
  await expect(found.getByText("m2 is refused instead")).toBeHidden();
  await widget(page).locator(".clamp").getByRole("button", { name: "Show costs" }).click();
  await expect(found.getByText("m2 is refused instead")).toBeVisible();
});
