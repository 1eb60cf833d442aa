// The Story view.
import type { Locator } from "@playwright/test";
import { expectAccessible, expectContrast } from "../helpers/axe";
import { box, button, LAB, scrollToPanel, story, timelines, toggle } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const scene = (page, title: string) => story(page).getByRole("row").filter({ has: page.getByRole("rowheader").filter({ hasText: title }) });

test("playback keeps the current scene in view @phone", async ({ page, isMobile }) => {
  await page.setViewportSize(isMobile ? { width: 390, height: 664 } : { width: 1366, height: 650 });
  await open(page, LAB);
  await scrollToPanel(page);
  const player = page.getByRole("group", { name: "Playback" });
  const expectClear = async (row: Locator) => {
    await expect(row).toBeInViewport({ ratio: 0.95 });
    await expect.poll(async () => {
      const { y, height } = await box(player);
      return y + height - (await box(row)).y;
    }).toBeLessThanOrEqual(1);
  };
  await button(page, /^Play/).first().click();
  await button(player, /^Pause/).click();
  await player.getByRole("slider").press("Home");
  const current = story(page).locator("[aria-current]");
  for (let number = 1; number < 8; number++) {
    await button(player, "Step forward").click();
    await expect(current.getByRole("rowheader")).toHaveText(new RegExp(`^${number}`));
    await expectClear(current);
  }
  await button(player, /^Play/).click();
  await expect(story(page).locator("[role=cell]:not([inert])").getByText("m2 lost")).toBeVisible({ timeout: 30_000 });
  await expectClear(scene(page, "declares broker 1 dead"));
});

test("Story's legend is folded, and has only the marks that are drawn", async ({ page }) => {
  await open(page, LAB);
  const legend = page.getByRole("tabpanel").getByRole("list", { name: "Legend" });
  await expect(legend).toBeHidden();
  await page.getByRole("tabpanel").getByText("Legend").click();
  await expect(legend).toBeInViewport({ ratio: 0.99 });
  await expect(legend.getByText("dropped")).toHaveCount(1);
  await expect(legend).not.toContainText("aborted");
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

test("a collapsed widget folds scenes instead of cutting them, and keeps the loss and its cause", async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 620 });
  await open(page, "embed.html?scenario=four-toggles&height=620&v=1");
  await expect(story(page).getByText(/^\d scenes?: .*Broker \d/).first()).toBeVisible();
  for (const title of ["Broker 1 crashes", "declares broker 1 dead"]) await expect(scene(page, title)).toBeInViewport({ ratio: 0.99 });
  await button(page, "Show all").click();
  await expect(story(page).getByRole("rowheader")).toHaveCount(8);
});

test("an old release is named, and a toggle that it lacks is disabled", async ({ page }) => {
  await open(page, "embed.html?scenario=state-a&version=0.10&v=1");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Kafka 0.10");
  await expect(toggle(page, "acks", "all")).toBeVisible();
  await expect(toggle(page, "ELR", "on")).toBeDisabled();
});

const TEN_DIGITS =
  "start_leader=1_epoch=15_isr=1,3~broker_1_log=12:1239742800,15:100_hw=1239742850~broker_2_log=12:1239742800,13:955_hw=1239742800_down" +
  "~broker_3_log=12:1239742800,15:50_hw=1239742850~at_0_pause-fetch_3~1s_start_2";

test("chips with ten-digit offsets stay inside their cells @phone", async ({ page, isMobile }) => {
  await page.setViewportSize({ width: isMobile ? 390 : 700, height: 900 });
  await open(page, `embed.html?script=${TEN_DIGITS}&view=story&hide=lateness&v=1`);
  await expect(story(page).getByText("#1239742850–1239742899 ep 15").filter({ visible: true }).first()).toBeVisible();

  const overflowing = await page.locator(".story, .story .st-row > *").evaluateAll((boxes) =>
    boxes.filter((box) => !box.closest(".st-head") && box.scrollWidth > box.clientWidth + 1).map((box) => box.textContent),
  );
  expect(overflowing).toEqual([]);
});

test("a cluster's cell shows its offsets whole or not at all", async ({ page }) => {
  const labelStates = () =>
    page.locator(".cl-cell.mark small").evaluateAll((labels) =>
      labels.map((label) => {
        const range = document.createRange();
        range.selectNodeContents(label);
        const [text, box] = [range.getBoundingClientRect(), label.getBoundingClientRect()];
        if (text.top >= box.bottom - 2) return "absent";
        return text.left >= box.left - 1 && text.right <= box.right + 1 ? "whole" : "cut";
      }),
    );

  await page.setViewportSize({ width: 700, height: 900 });
  await open(page, `embed.html?script=${TEN_DIGITS}&show=cluster&at=0&v=1`);
  await expect(page.getByText("1239742850– 1239742899").first()).toBeVisible();
  expect(new Set(await labelStates())).toEqual(new Set(["whole"]));
  await page.setViewportSize({ width: 320, height: 900 });
  await expect.poll(async () => [...new Set(await labelStates())]).toEqual(["absent"]);
});

test("Story opens on a whole row", async ({ page }) => {
  for (const size of [{ width: 1440, height: 900 }, { width: 1366, height: 650 }]) {
    await page.setViewportSize(size);
    await open(page, LAB);
    await scrollToPanel(page);
    const cutRows = () =>
      story(page).getByRole("row").evaluateAll(([head, ...rows]) => {
        const edge = head.getBoundingClientRect().bottom;
        return rows.map((row) => row.getBoundingClientRect()).filter((row) => row.top < edge - 1 && row.bottom > edge + 1).length;
      });
    await expect(story(page).getByRole("row").last()).toBeInViewport({ ratio: 0.9 });
    await expect.poll(cutRows).toBe(0);
  }
});
