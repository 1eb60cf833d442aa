// The lab's cluster: one line for each node, whose buttons stay in place.
import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { box, button } from "../helpers/lab";
import { expect, open, test } from "../helpers/page";

const LOSS =
	"?script=set_client=java_acks=1~0_traffic_every_500ms_for_60s~3.2s_pause-fetch_2~7s_kill_1&at=22000&live=on";

const line = (page: Page, name: string) =>
	page.getByRole("group", { name, exact: true });

test("each line says its part in a loss, and Restart leaves its place to Crash @phone", async ({
	page,
	clock,
}) => {
	await open(page, `${LOSS}&v=1`);
	await expect(line(page, "Producer")).toContainText("6 acked, then lost");
	await expect(line(page, "Broker 1")).toContainText("has them, but is down");
	await expect(line(page, "Broker 2")).toContainText("never got them");
	await expect(line(page, "Broker 3")).toContainText("dropped them");

	const restart = button(line(page, "Broker 1"), "Restart");
	const place = await box(restart);
	await restart.click();
	await clock.advance(3000);
	await expect(line(page, "Broker 1")).toContainText("dropped them");
	expect(await box(button(line(page, "Broker 1"), "Crash"))).toEqual(place);
});

test("a comparison has its buttons in the menus", async ({ page }) => {
	await open(page, "?scenario=four-toggles&b.elr=true&at=end&v=1");
	const second = line(page, "Cluster").last();
	await expect(line(page, "Broker 2").first()).toContainText("never got m2");
	await expect(second).not.toContainText("lost");
	await expect(button(page, "Restart")).toHaveCount(0);
	await expectAccessible(page);

	await button(second, "More actions for Producer").click();
	await expect(
		page.getByRole("switch", { name: "Keep sending" }),
	).toBeVisible();
	await expect(button(page, "Send a record")).toBeVisible();
	await page.keyboard.press("Escape");

	await button(second, "More actions for Broker 1").click();
	await button(second, "Restart").click();
	await expect(
		second.getByRole("group", { name: "Broker 1", exact: true }),
	).not.toContainText("crashed");
});

test("what the leader sees is whole beside the offsets, or left out", async ({
	page,
}) => {
	const follower = line(page, "Broker 2").first();
	const label = follower.getByText(/^leader sees LEO/);
	const openStall = (seconds: number, more = "") =>
		open(
			page,
			`?script=0_traffic_every_250ms_for_60s~${seconds}s_pause-fetch_2&acks=1&at=${seconds + 1}000${more}&v=1`,
		);

	await openStall(1);
	await expect(label).toBeInViewport({ ratio: 1 });
	const { x, width } = await box(label);
	expect(x + width).toBeLessThan((await box(button(follower, "Resume"))).x);

	await openStall(31);
	await expect(follower.getByText("LEO 124")).toBeInViewport({ ratio: 0.9 });
	await expect(label).toBeAttached();
	await expect(label).not.toBeInViewport();

	await openStall(31, "&b.acks=all");
	await expect(label).toBeInViewport({ ratio: 1 });
});
