import { expectAccessible } from "../helpers/axe";
import { button, editor, openFullVerdict, playhead, presentCause, showDetails, verdict, withFullVerdict } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

test("the answer gives the application's durations, and Full verdict has the rest @phone", async ({ page }) => {
  await open(page, "?scenario=silent-outage&v=1");
  await expect(verdict(page)).toContainText(/Writes: stopped for 31\ss.*Reads: stopped for 29.6\ss/);
  await expect(presentCause(page)).toContainText(/request times out \(request\.timeout\.ms = 30\ss\)/);
  const finding = page.getByText("Nothing was lost. Writes stopped for 31 s.");
  await expect(finding).toBeHidden();
  await withFullVerdict(page, async (dialog) => {
    await expect(dialog.getByRole("definition")).toHaveText([/nothing lost/, /2 of 3/, /stopped for 31\ss/, /stopped for 29.6\ss/]);
    await expect(finding).toBeVisible();
    await expectAccessible(page);
  });
  await expect(page.getByText("Forecast for the end of the run")).toBeHidden();
  await playhead(page).press("Home");
  await expect(page.getByText("Forecast for the end of the run")).toBeVisible();
});

test("a comparison marks the parts that differ, and names no winner", async ({ page }) => {
  await open(page, "?scenario=state-c&b.min.insync.replicas=1&v=1");
  await withFullVerdict(page, async (dialog) => {
    await expect(dialog.getByRole("term")).toHaveText([/alike/, /differs/, /differs/, /differs/]);
    await expect(dialog.getByRole("definition").getByText("1 of 3")).toBeInViewport();
    await expect(dialog).not.toContainText(/better|worse/i);
  });
  await expect(verdict(page)).not.toContainText(/better|worse/i);
  await showDetails(page, "All settings compared");
  await expect(button(page, /^nothing lost B/)).toContainText("Copies: 1 of 3");
});

test("a comparison shows both of two close durations", async ({ page }) => {
  await open(page, "?scenario=four-toggles-traffic&b.elr=on&v=1");
  const dialog = await openFullVerdict(page);
  await expect(dialog.getByRole("definition").filter({ hasText: /^A .*15\.5\ss/ }).last()).toBeVisible();
  await expect(dialog.getByRole("definition").filter({ hasText: /^B .*14\.5\ss/ }).last()).toBeVisible();
});

test("a script with a line left out has no good answer in the lab", async ({ page }) => {
  await open(page, "?script=set_acks=1~produce~kil_1&v=1");
  await expect(page.getByRole("alert")).toContainText("kil");
  await expect(verdict(page)).toHaveText(/^Data: unknown \(the script has errors\)/);
  await expect(page.getByText(/nothing (was )?lost|survived/i).filter({ visible: true })).toHaveCount(0);
  await expect(page).not.toHaveTitle(/survived|lost/);
});

test("an invalid line invents no loss, before or after a reload", async ({ page }) => {
  const script = (hw: string) =>
    `start leader=1 isr=1,2,3\n  broker 1 log=0:6 hw=6\n  broker 2 log=0:6 ${hw}=3\n  broker 3 log=0:6 hw=6\nkill 1\nthen await-fenced 1\n`;
  await open(page, "?script=produce&tab=script&v=1");
  await editor(page).fill(script("hww"));
  await expect(verdict(page)).toHaveText(/^Data: unknown \(the script has errors\)/);

  await expect.poll(() => page.evaluate(() => JSON.stringify(history.state))).toContain("hww");
  await page.reload();
  await expect(editor(page)).toHaveValue(script("hww"));
  await expect(verdict(page)).toHaveText(/^Data: unknown \(the script has errors\)/);
  await expect(verdict(page)).not.toContainText(/lost|because|prevent/i);

  await editor(page).fill(script("hw"));
  await expect(verdict(page)).toHaveText(/^Writes: unavailable/);
});
