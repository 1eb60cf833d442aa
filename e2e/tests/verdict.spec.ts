import { expectAccessible } from "../helpers/axe";
import { button, showTab, verdict } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

test("the verdict is labelled as the end result and unfolds @phone", async ({ page }) => {
  await open(page, "?scenario=silent-outage&v=1");
  await expect(verdict(page)).toContainText("End result Nothing was lost. Writes stopped for 9.1 s.");
  await expect(verdict(page)).not.toContainText("request.timeout.ms");
  await button(page, "Full verdict").click();
  await expect(verdict(page)).toContainText("request.timeout.ms");
  await expect(button(page, "Show less")).toBeFocused();
  await expectAccessible(page);
});

test("a comparison says what B gains and costs", async ({ page }) => {
  await open(page, "?b.acks=all&v=1");
  await expect(verdict(page)).toContainText("Better in B: records lost 1 → 0.");
  await expect(verdict(page)).toContainText("Worse in B: unacknowledged records 0 → 1");
  await showTab(page, "All settings compared");
  await expect(button(page, /1 lost A/)).toContainText("9.6 s outage");
});
