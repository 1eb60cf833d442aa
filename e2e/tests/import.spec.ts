import type { Page } from "@playwright/test";
import { expectAccessible } from "../helpers/axe";
import { button } from "../helpers/lab";
import { expect, fits, open, ready, test } from "../helpers/page";

const DESCRIBE = `Topic: parcels PartitionCount: 1 ReplicationFactor: 2 Configs:
Topic: parcels Partition: 0 Leader: 1011 Replicas: 1011,1012 Isr: 1011,1012
`;
const ANALYSIS = { timeout: 40_000 };
const box = (page: Page) => page.getByRole("textbox", { name: "Tool output or config files" });
const answer = (page: Page) => page.getByRole("region", { name: "Findings" }).getByRole("status").first();

function paste(page: Page, text: string): Promise<void> {
  return page.evaluate((content) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", content);
    document.activeElement?.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
  }, text);
}

test("an example is analyzed, and a finding opens in the lab with its broker ids @phone", async ({ page }) => {
  await open(page, "import/en/");
  await page.getByRole("button", { name: "An outage" }).click();
  await expect(answer(page)).toHaveText("audit-0 is offline now (1 of 3 partitions).", ANALYSIS);
  await expect(answer(page)).toBeInViewport();
  await expect(page.getByText("Broker 103 is down")).toBeInViewport();
  await expect(page.getByRole("list", { name: "Partitions most at risk" }).getByRole("link")).toHaveCount(3);
  const crash = page.getByRole("row", { name: /^102/ }).getByRole("cell").last();
  await crash.getByText("1 partition goes offline").click();
  await fits(page);
  await expectAccessible(page);
  const [lab] = await Promise.all([page.waitForEvent("popup"), crash.getByRole("link", { name: "orders-1" }).click()]);
  await ready(lab);
  await expect(lab).toHaveTitle(/orders-1: broker 102 crashes/);
  expect(lab.url()).not.toContain(".example");
});

test("an unknown setting is asked for, survives a reload and can be corrected", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill(DESCRIBE);
  await expect(answer(page)).toContainText("depends on min.insync.replicas", ANALYSIS);
  await expectAccessible(page);
  const question = page.getByRole("group", { name: "What is your min.insync.replicas?" });
  await question.getByRole("button", { name: "1" }).click();
  await expect(answer(page)).toBeFocused();
  await page.reload();
  await expect(answer(page)).toContainText("stays available", ANALYSIS);
  const field = page.getByRole("textbox", { name: "min.insync.replicas" });
  await expect(field).toHaveAccessibleName(/set by you/);
  await field.fill("many");
  await field.press("Enter");
  await expect(page.getByRole("alert")).toContainText("found “many”");
  await field.fill("2");
  await field.press("Enter");
  await expect(answer(page)).toContainText("one failure away", ANALYSIS);
  await expect(field).toBeFocused();
  await page.getByRole("button", { name: "Undo my changes" }).click();
  await expect(field).toHaveValue("", ANALYSIS);
});

test("unrecognized text gets one message and is never lost @phone", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill("<b>hello</b>");
  await expect(page.getByRole("alert")).toContainText("kcat -L", ANALYSIS);
  await expect(page.getByRole("alert")).toBeInViewport();
  await page.getByRole("button", { name: "Spring and Strimzi" }).click();
  await expect(page.getByText("Use acks=all.")).toBeInViewport(ANALYSIS);
  await page.getByRole("button", { name: "Restore my input" }).click();
  await page.reload();
  await expect(box(page)).toHaveValue("<b>hello</b>", ANALYSIS);
});

test("the summary names the shared cause, the next step and the zone that cannot be lost @phone", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill(`Topic: parcels PartitionCount: 2 ReplicationFactor: 3 Configs: min.insync.replicas=2
Topic: parcels Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2
Topic: parcels Partition: 1 Leader: 2 Replicas: 2,3,1 Isr: 2,1
ID HOST PORT RACK
1 b1.example 9092 east
2 b2.example 9092 east
3 b3.example 9092 <b>west
`);
  const findings = page.getByRole("region", { name: "Findings" });
  await expect(findings).toContainText("Cause: Broker 3 is missing from 2 ISRs.", ANALYSIS);
  await expect(findings).toContainText("Next: Check that broker 3 is running");
  await expect(findings).toContainText("If zone east is lost: 2 partitions go offline");
  await expect(findings).toContainText("Nodes without a known rack: 3.");
  await expect(findings).toContainText("rests on the state of a running cluster");
  await expect(page.getByRole("columnheader", { name: "Clean shutdown or crash" })).toBeVisible();
  await fits(page);
});

test("an unknown chart is never safe", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill("kafka:\n  config:\n    default.replication.factor: 3\n    min.insync.replicas: 2\n");
  await expect(answer(page)).toContainText("does not know the chart", ANALYSIS);
  await expect(page.getByText("the output of helm template")).toBeInViewport();
});

test("a client file is judged against a typical topic", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill("spring.kafka.producer.acks=1");
  await expect(answer(page)).toContainText("If a leader crashes", ANALYSIS);
  await expect(page.getByText("At risk", { exact: true })).toBeInViewport();
  await expect(page.getByText("a typical one")).toContainText("replication factor 3");
});

test("files are never called safe, and their settings open in What if @phone", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill("node.id=1\ndefault.replication.factor=4\nmin.insync.replicas=2\n");
  await expect(answer(page)).toHaveText("No risk found in these files.", ANALYSIS);
  await expect(page.getByRole("region", { name: "Findings" })).not.toContainText("Safe");
  await expect(page.getByText("For a real answer")).toBeInViewport();
  await fits(page);
  const link = page.getByRole("link", { name: "replication factor 4" });
  const [whatIf] = await Promise.all([page.waitForEvent("popup"), link.click()]);
  await expect(whatIf.getByRole("table", { name: "Failures" })).toBeVisible(ANALYSIS);
  await expect(whatIf).toHaveURL(/check\/en\/\?.*replicas=1,2,3,4/);
  await expect(whatIf.getByRole("alert")).toHaveCount(0);
});

test("a link to What if says when its ELR is only assumed", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill("Kafka version: 4.1.0\nnode.id=1\ndefault.replication.factor=3\nmin.insync.replicas=2\n");
  const item = page.getByRole("listitem").filter({ has: page.getByRole("link", { name: "replication factor 3" }) });
  await expect(item).toContainText("This assumes that ELR is on", ANALYSIS);
});

test("pasting tool output in the lab leads here", async ({ page }) => {
  await open(page, "?lang=en");
  await paste(page, DESCRIBE);
  await expect(page).toHaveURL(/import\/en\/$/);
  await expect(box(page)).toHaveValue(DESCRIBE, ANALYSIS);
});

test("a large paste and a UTF-16 file are read together", async ({ page }) => {
  await open(page, "import/en/");
  await paste(page, Array.from({ length: 2000 }, (_, n) => DESCRIBE.replaceAll("parcels", `topic${n}`)).join(""));
  const buffer = Buffer.from("\ufeffmin.insync.replicas=2\r\n", "utf16le");
  await page.getByLabel("Add files").setInputFiles({ name: "server.properties", mimeType: "text/plain", buffer });
  await expect(answer(page)).toContainText("2000 of 2000 partitions are one failure away", ANALYSIS);
  const filter = page.getByRole("searchbox", { name: "Filter by topic" });
  await filter.evaluate((element) => element.scrollIntoView({ block: "center" }));
  await filter.fill("topic1999");
  await expect(page.getByRole("link", { name: "topic1999-0" })).toBeInViewport();
  await page.reload();
  await page.getByRole("button", { name: "Remove Pasted text" }).click();
  await expect(answer(page)).toContainText("depends on replication factor", ANALYSIS);
});

const description = (topic: string, isr: string, minIsr = 2) =>
  `Topic: ${topic} PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=${minIsr}
Topic: ${topic} Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: ${isr}
`;

test("a correction survives typing, and ends when the text is replaced", async ({ page }) => {
  await open(page, "import/en/");
  const text = `${description("orders", "1,2")}CurrentVoters: [7,8,9]\n`;
  const field = page.getByRole("textbox", { name: "min.insync.replicas" });
  await box(page).fill(text);
  await expect(answer(page)).toContainText("one failure away", ANALYSIS);
  await field.fill("1");
  await field.press("Enter");
  await expect(answer(page)).toContainText("stays available", ANALYSIS);

  await box(page).press("Control+End");
  await box(page).press("Enter");
  await expect(box(page)).toHaveValue(`${text}\n`);
  await expect(page.getByRole("button", { name: "Undo my changes" })).toBeVisible();

  await box(page).press("Control+a");
  await page.keyboard.insertText(text);
  await expect(answer(page)).toContainText("one failure away", ANALYSIS);
  await page.reload();
  await expect(answer(page)).toContainText("one failure away", ANALYSIS);
  await expect(field).toHaveValue("2");
});

test("a correction does not spread to a topic that is added later", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill(`${description("payments", "1,2,3")}CurrentVoters: [7,8,9]\n`);
  const payments = page.getByRole("textbox", { name: /min.insync.replicas.*payments/ });
  await payments.fill("1", ANALYSIS);
  await payments.press("Enter");
  await expect(payments).toHaveAccessibleName(/set by you/, ANALYSIS);

  await payments.blur();
  await paste(page, description("orders", "1,2"));
  await expect(answer(page)).toContainText("one failure away", ANALYSIS);
  await expect(payments).toHaveValue("1");
  await expect(page.getByRole("textbox", { name: /min.insync.replicas.*orders/ })).toHaveValue("2");
});

test("filtered output names its topics, and leaves a broker's outage unknown @phone", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill(`$ kafka-topics.sh --bootstrap-server a:9092 --describe --topic payments
${description("payments", "1,2,3")}`);
  await expect(answer(page)).toContainText("Every partition of payments stays available", ANALYSIS);
  await expect(page.getByRole("region", { name: "Findings" })).not.toContainText("Safe");
  await expect(page.getByRole("row", { name: /^2/ }).getByRole("cell")).toHaveText("Unknown");
  await fits(page);
});

test("an unchecked quorum does not hide the findings in the table of brokers", async ({ page }) => {
  await open(page, "import/en/");
  await page.getByRole("group", { name: /example/i }).getByRole("button").first().click();
  const cell = page.getByRole("row", { name: /^1/ }).getByRole("cell").last();
  await expect(cell).toHaveText(/^\d partition.*quorum was not checked$/, ANALYSIS);
});

test("the table of brokers says whose loss endangers the quorum @phone", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill(`${description("orders", "1,2,3", 1)}NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status
1 9000 0 700000 700000 Leader
2 9000 0 700000 700000 Follower
3 1000 8000 100000 100000 Follower
`);
  await expect(answer(page)).toContainText("may not keep its majority", ANALYSIS);
  await expect(page.getByRole("row", { name: /^1/ })).toContainText("quorum may be left without a majority");
  await expect(page.getByRole("row", { name: /^3/ })).not.toContainText("quorum");
  await fits(page);
  await expectAccessible(page);
});

test("a second large paste replaces the first, which can be restored", async ({ page }) => {
  await open(page, "import/en/");
  const large = (name: string, isr: string) => Array.from({ length: 900 }, (_, n) => description(`${name}${n}`, isr)).join("");
  await box(page).focus();
  await paste(page, large("old", "1,2"));
  await expect(answer(page)).toContainText("900 of 900 partitions", ANALYSIS);
  await page.reload();
  await expect(answer(page)).toContainText("900 of 900 partitions", ANALYSIS);

  await box(page).press("Control+a");
  await paste(page, large("new", "1,2,3"));
  await expect(answer(page)).toContainText("stays available", ANALYSIS);
  await expect(page.getByRole("button", { name: "Remove Pasted text" })).toHaveCount(1);
  await page.getByRole("button", { name: "Restore my input" }).click();
  await expect(answer(page)).toContainText("900 of 900 partitions", ANALYSIS);
});

test("a small edit keeps the corrections, and replacing the whole text says that they ended", async ({ page }) => {
  await open(page, "import/en/");
  const text = `${description("orders", "1,2,3")}# checked today`;
  const acks = page.getByRole("textbox", { name: "acks" });
  const notice = page.getByRole("status").filter({ hasText: "no longer apply" });
  await box(page).fill(text);
  await expect(answer(page)).toContainText("stays available", ANALYSIS);
  await acks.fill("1");
  await acks.press("Enter");
  await expect(answer(page)).toContainText("acks=1 can lose", ANALYSIS);

  await box(page).press("Control+End");
  await box(page).press("Shift+ArrowLeft");
  await box(page).press("Backspace");
  await box(page).press("Shift+Home");
  await page.keyboard.insertText(description("refunds", "1,2,3"));
  await expect(box(page)).toHaveValue(description("orders", "1,2,3") + description("refunds", "1,2,3"));
  await expect(page.getByRole("region", { name: "Findings" })).toHaveAttribute("aria-busy", "false", ANALYSIS);
  await expect(acks).toHaveValue("1");
  await expect(answer(page)).toContainText("acks=1 can lose");
  await expect(notice).toHaveCount(0);

  await box(page).press("Control+a");
  await page.keyboard.insertText(text);
  await expect(answer(page)).toContainText("stays available", ANALYSIS);
  await expect(notice).toBeInViewport();
  await page.getByRole("button", { name: "Restore my input" }).click();
  await expect(answer(page)).toContainText("acks=1 can lose", ANALYSIS);
  await expect(notice).toHaveCount(0);
});

test("replacing the whole text replaces a large paste too, and adding to it does not", async ({ page }) => {
  await open(page, "import/en/");
  const large = Array.from({ length: 900 }, (_, n) => description(`old${n}`, "1,2")).join("");
  const attachment = page.getByRole("button", { name: "Remove Pasted text" });
  const replaceAll = async () => {
    await box(page).press("Control+a");
    await page.keyboard.insertText(description("orders", "1,2,3"));
    await expect(answer(page)).toContainText("stays available", ANALYSIS);
    await expect(attachment).toHaveCount(0);
    await expect(page.getByText("The earlier large paste was removed.")).toBeInViewport();
  };
  await box(page).focus();
  await paste(page, large);
  await expect(answer(page)).toContainText("900 of 900 partitions", ANALYSIS);
  await replaceAll();

  await page.getByRole("button", { name: "Restore my input" }).click();
  await box(page).click();
  await page.keyboard.insertText("CurrentVoters: [7,8,9]\n");
  await expect(answer(page)).toContainText("900 of 900 partitions", ANALYSIS);
  await expect(attachment).toHaveCount(1);
  await replaceAll();
});

test("the question for the voters has answers for separate controllers and ZooKeeper @phone", async ({ page }) => {
  await open(page, "import/en/");
  await box(page).fill(description("orders", "1,2", 1));
  const question = page.getByRole("group", { name: "What is your controller.quorum.voters?" });
  for (const [name, result] of [
    ["separate controllers", "stays available"],
    ["ZooKeeper", "stays available"],
    ["1,2,3", "Voter 3 may be down"],
  ]) {
    await expect(question).toBeVisible(ANALYSIS);
    await fits(page);
    await question.getByRole("button", { name }).click();
    await expect(answer(page)).toContainText(result, ANALYSIS);
    await page.getByRole("button", { name: "Undo my changes" }).click();
  }
});

test("a verdict is gone as soon as its input changes", async ({ page }) => {
  await open(page, "import/en/");
  const findings = page.getByRole("region", { name: "Findings" });
  const atRisk = description("orders", "1,2");
  // The worker never answers again, so the page stays as it is during a check.
  const holdAnswers = () => page.evaluate(() => Object.assign(Worker.prototype, { postMessage: () => {} }) && null);
  const field = page.getByRole("textbox", { name: "acks" });

  for (const change of [() => box(page).fill(atRisk), () => field.fill("1").then(() => field.press("Enter"))]) {
    await box(page).fill(description("orders", "1,2,3"));
    await expect(findings).toHaveText(/^Safe/, ANALYSIS);
    await holdAnswers();
    await change();
    await expect(findings).toHaveText(/^Checking/);
    await expect(findings.getByRole("table")).toHaveCount(0);
    await button(page, "Clear").click();
    await page.reload();
    await ready(page);
  }
});

test("a paste replaces an example, unless the user has edited it", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "import/en/");
  const healthy = description("orders", "1,2,3");
  await page.evaluate((text) => navigator.clipboard.writeText(text), healthy);

  for (const insert of [() => page.keyboard.press("ControlOrMeta+v"), () => page.keyboard.insertText(healthy)]) {
    await button(page, "Spring and Strimzi").click();
    await expect(answer(page)).toContainText("acks=1 can lose", ANALYSIS);
    await box(page).click();
    await insert();
    await expect(box(page)).toHaveValue(healthy);
    await expect(answer(page)).toContainText("stays available", ANALYSIS);
  }

  await button(page, "Spring and Strimzi").click();
  await box(page).press("Control+End");
  await box(page).press("Enter");
  await page.keyboard.press("ControlOrMeta+v");
  await expect(box(page)).toHaveValue(/acks: 1.*Topic: orders/s);
});

test("an invalid correction ends when the text is replaced", async ({ page }) => {
  await open(page, "import/en/");
  const field = page.getByRole("textbox", { name: "acks" });
  await box(page).fill(description("orders", "1,2,3"));
  for (const replace of [() => box(page).fill(description("refunds", "1,2,3")), () => button(page, /^An outage/).click()]) {
    await field.fill("many", ANALYSIS);
    await field.press("Enter");
    await expect(page.getByRole("alert")).toContainText("found “many”");
    await replace();
    await expect(field).toHaveValue("all", ANALYSIS);
    await expect(page.getByRole("alert")).toHaveCount(0);
  }
});

test("a config that is unread in the box passes as a file of its own", async ({ page }) => {
  await open(page, "import/en/");
  const code = 'props = dict()\nproducer = KafkaProducer(acks="all")\nproducer.flush()\n';
  await box(page).fill(code + description("orders", "1,2,3"));
  await expect(page.getByText("Give configs and code as separate files.")).toBeVisible(ANALYSIS);

  await box(page).fill(description("orders", "1,2,3"));
  await page.getByLabel("Add files").setInputFiles({ name: "producer.py", mimeType: "text/plain", buffer: Buffer.from(code) });
  await expect(button(page, "Remove producer.py")).toBeVisible();
  await expect(answer(page)).toContainText("stays available", ANALYSIS);
});
