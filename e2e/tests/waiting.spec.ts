// The lab waits for the reader: between clicks its clock stands still, and so do its buttons.
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button, toggle, verdict } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const card = (page: Page, name: string) => page.getByRole("group", { name: "Cluster" }).getByRole("group", { name, exact: true });
const letPass = (page: Page) => button(page, /^Let .* pass$/);

/** Clicks without scrolling, and watches until playback stops by itself. */
async function clickAndWatch(page: Page, control: Locator): Promise<void> {
  await expect(control).toBeInViewport({ ratio: 0.99 });
  const [{ x, y, width, height }, address] = [await box(control), page.url()];
  await page.mouse.click(x + width / 2, y + height / 2);
  await expect(page).not.toHaveURL(address);
  await expect(button(page, "Play")).toBeVisible({ timeout: 60_000 });
}

async function openNewCluster(page: Page, isMobile: boolean): Promise<void> {
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 650 });
  await open(page, "?script=set_client=java&v=1");
}

test("a user can pause both followers, send and crash the leader before the ISR shrinks @phone", async ({ page, isMobile }) => {
  await openNewCluster(page, isMobile);
  await toggle(page, "acks", "1").dispatchEvent("click");
  await expect(page).toHaveURL(/acks=1/);
  const controls = [
    button(card(page, "Broker 2"), "Stall"),
    button(card(page, "Broker 3"), "Stall"),
    button(page, "Send a record"),
    button(card(page, "Broker 1"), "Crash"),
  ];
  const menus = page.getByRole("button", { name: /^More actions for (Broker|Producer)/ });
  const places = () => menus.evaluateAll((all) => all.map((menu) => Math.round(menu.getBoundingClientRect().y)));
  const start = await places();
  expect(start).toHaveLength(4);
  for (const control of controls) {
    if (control === controls.at(-1)) {
      await expect(letPass(page)).toBeInViewport({ ratio: 0.99 });
      await expect(card(page, "Controller")).toContainText("ISR {1, 2, 3}");
    }
    await clickAndWatch(page, control);
    expect(await places()).toEqual(start);
  }
  await expect(page).toHaveURL(/2\.7s_produce~3\.6s_kill_1/);
  await expect(card(page, "Broker 2").getByText("leader", { exact: true })).toBeVisible();
  await expect(verdict(page)).toContainText("m1 lost");
});

test("a button lets the timeout pass", async ({ page, isMobile }) => {
  await openNewCluster(page, isMobile);
  await clickAndWatch(page, button(card(page, "Broker 3"), "Stall"));
  await clickAndWatch(page, button(page, "Send a record"));
  await expect(card(page, "Producer")).toContainText("m1 waiting");
  await expect(page.getByText("Forecast for the end of the run")).toBeVisible();
  await expectAccessible(page);
  await page.getByLabel("Speed").selectOption("8");
  // The producer's request times out first, and then the follower.
  await clickAndWatch(page, letPass(page));
  await expect(button(page, "Play")).toBeFocused();
  await expect(card(page, "Controller")).toContainText("ISR {1, 2, 3}");
  await clickAndWatch(page, letPass(page));
  await expect(card(page, "Controller")).toContainText("ISR {1, 2}");
  await expect(letPass(page)).toBeHidden();
});
