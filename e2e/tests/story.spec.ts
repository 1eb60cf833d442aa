// The Story view.
import { expectAccessible, expectContrast } from "../helpers/axe";
import { button, LAB, story, timelines, toggle } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const scene = (page, title: string) => story(page).getByRole("row").filter({ has: page.getByRole("rowheader").filter({ hasText: title }) });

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
