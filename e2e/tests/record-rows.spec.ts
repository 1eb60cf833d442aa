// Under traffic, the cluster shows who has each record.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box } from "../helpers/lab";
import { expect, fits, open, test } from "../helpers/page";

const LOSS = "?script=set_client=java_acks=1~0_traffic_every_500ms_for_30s~3.2s_pause-fetch_2~10.2s_kill_1&at=end&v=1";
const NAMES = ["Producer", "Broker 1", "Broker 2", "Broker 3", "Consumer"];

const row = (page: Page, name: string) => page.getByRole("group", { name, exact: true });
const marks = (page: Page, name: string) => row(page, name).getByRole("img");

test("the rows line up, count a loss, and locate the record that is pointed at @phone", async ({ page, hasTouch }) => {
  await open(page, LOSS);
  await expect(marks(page, "Producer")).toHaveAccessibleName("60 acked, 13 of them lost");
  await expect(marks(page, "Broker 2")).toHaveAccessibleName(/lacks 13 records/);
  await expect(row(page, "Broker 2")).toContainText("never got them");
  await expect(marks(page, "Broker 3")).toHaveAccessibleName(/truncated 13 records/);
  await expect(row(page, "Broker 3")).toContainText("dropped them");

  await marks(page, "Broker 2").evaluate((strip) => strip.scrollIntoView({ block: "center" }));
  const { x, y, width } = await box(marks(page, "Broker 2"));
  for (const name of NAMES) expect(await box(marks(page, name))).toMatchObject({ x, width });

  const point = (x: number, y: number) => (hasTouch ? page.touchscreen.tap(x, y) : page.mouse.move(x, y));
  // 12 of the 20 records before m21 are folded away, so that 60 fit 48 columns.
  await point(x + (width * 8.5) / 48, y + 12);
  await expect(row(page, "Broker 2").getByText("m21: offset 7, epoch 1")).toBeInViewport();
  await expect(row(page, "Broker 1").getByText("m21: not in this log")).toBeInViewport();
  await point(2, y);
  await expect(row(page, "Broker 2")).not.toContainText("m21:");
  await fits(page);
  await expectAccessible(page);
});

for (const [at, lang, name] of [["8000", "en", "Broker 2"], ["end", "ko", "브로커 3"]] as const) {
  test(`a narrow row keeps HW and LEO beside a stall or a truncation, in ${lang} @mobile`, async ({ page }) => {
    await open(page, `${LOSS.replace("at=end", `at=${at}`)}&lang=${lang}`);
    await row(page, name).evaluate((card) => card.scrollIntoView({ block: "center" }));
    await expect(row(page, name).getByText(/^LEO.\d+$/)).toBeInViewport({ ratio: 0.99 });
  });
}
