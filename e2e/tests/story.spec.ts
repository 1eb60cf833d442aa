// The front page, the Story view and playback by scene.
import { expectAccessible, expectContrast } from "../helpers/axe";
import { button, LAB, story, timelines, toggle, verdict } from "../helpers/lab";
import { expect, fits, open, ready, test } from "../helpers/page";

const scene = (page, title: string) => story(page).getByRole("row").filter({ has: page.getByRole("rowheader").filter({ hasText: title }) });

test("the front page is short, and has the answer on the first screen @phone", async ({ page, isMobile }) => {
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 650 });
  await open(page, "?utm_source=chat&theme=dark");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Can Kafka lose a record with acks=all?");
  for (const words of ["m2 lost after its ack", "2 of 3", /^Unclean election made broker 2/]) {
    await expect(verdict(page).getByText(words).first()).toBeInViewport({ ratio: 0.99 });
  }
  const controls = page.locator("a, button, input, select").filter({ visible: true });
  expect((await controls.count()) - (await story(page).getByRole("button").count())).toBeLessThanOrEqual(30);
  expect((await page.locator("body").innerText()).match(/[A-Za-z]{2,}\S*/g)?.length).toBeLessThan(300);
  await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
  await fits(page);
  await expectAccessible(page);
});

test("a toggle that saves m2 says so with its cost, in the same rows, and writes a link", async ({ page }) => {
  await open(page);
  const row = await scene(page, "declares broker 1 dead").elementHandle();
  await toggle(page, "Unclean election", "off").check();
  await expect(verdict(page).getByText("m2 is no longer lost. The cost: writes and reads stay stopped")).toBeVisible();
  expect(await row?.evaluate((element) => element.isConnected && element.textContent)).toContain("No replica can be elected");
  await expect(page).toHaveURL(/scenario=four-toggles&unclean.leader.election.enable=false/);
  await page.getByRole("link", { name: /^Break it yourself/ }).click();
  await ready(page);
  await expect(button(page, "Compare")).toBeVisible();
  await expect(toggle(page, "Unclean election", "off")).toBeChecked();
});

test("Play brings in the cluster, goes by scene and holds the answer until the end @phone", async ({ page }) => {
  await open(page);
  const [player, loss] = [page.getByRole("group", { name: "Playback" }), verdict(page).getByText("m2 lost after its ack")];
  await button(page, "Play it").click();
  await expect(page.getByRole("group", { name: "Cluster", exact: true })).toBeInViewport();
  await expect(loss).toBeHidden();
  await button(player, "Pause").click();
  await player.getByRole("slider").press("Home");
  for (const title of ["Send m1", "Broker 2 shuts down", "Send m2"]) {
    await button(player, "Step forward").click();
    await expect(player).toContainText(title);
  }
  await expect(scene(page, "Send m3").getByText("m3 rejected")).toBeHidden();
  await expectAccessible(page);
  await player.getByLabel("Speed").selectOption("8");
  await button(player, "Play").click();
  await expect(button(player, "Play")).toBeVisible({ timeout: 30_000 });
  await expect(loss).toBeVisible();
  await expect(player).toContainText("The controller declares broker 1 dead");
});

test("a scene opens to its Steps from the keyboard", async ({ page }) => {
  await open(page, LAB);
  await story(page).getByRole("button", { name: /Send m1/ }).focus();
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await expect(story(page).getByRole("button", { expanded: true })).toContainText("Send m2");
  await expect(timelines(page)).toContainText("m2 sent");
  await expect(timelines(page)).not.toContainText("m1 sent");
  await expectAccessible(page);
  await page.keyboard.press("Enter");
  await expect(timelines(page)).toHaveCount(0);
  await page.emulateMedia({ colorScheme: "dark" });
  await expectContrast(page);
});

test("a collapsed widget folds scenes instead of cutting them, and keeps the ack and the loss", async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 540 });
  await open(page, "embed.html?scenario=four-toggles&height=540&v=1");
  await expect(story(page).getByText(/\d more scenes?/).first()).toBeVisible();
  for (const title of ["Send m2", "declares broker 1 dead"]) await expect(scene(page, title)).toBeInViewport({ ratio: 0.99 });
  await button(page, "Show all").click();
  await expect(story(page).getByRole("rowheader")).toHaveCount(8);
});

test("an old release is named, and a toggle that it lacks is hidden", async ({ page }) => {
  await open(page, "embed.html?scenario=state-a&version=0.10&v=1");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Kafka 0.10");
  await expect(toggle(page, "acks", "all")).toBeVisible();
  await expect(toggle(page, "ELR", "on")).toBeHidden();
});
