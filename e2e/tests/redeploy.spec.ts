// A host that, like GitHub Pages, lets browsers cache every response for ten minutes.
// Request interception would turn the cache off, so these tests use a real server.
import { readdirSync, readFileSync } from "node:fs";
import { once } from "node:events";
import { createServer } from "node:http";
import { button } from "../helpers/lab";
import { test as base, expect, ready } from "../helpers/page";

const HASH = /\b[0-9a-f]{16}\b/g;
const PROMPTLY = { timeout: 10_000 };

const test = base.extend({
  // After a redeploy every hashed file has a new name, the old ones are gone, and the Korean text differs.
  site: async ({ baseURL, watched }, use) => {
    const site = { url: "", redeployed: false, missing: /^$/ };
    const rename = (text) => (site.redeployed ? text.replace(HASH, (hash) => [...hash].reverse().join("")) : text);
    const server = createServer(async (request, response) => {
      const path = new URL(request.url, site.url).pathname.slice(1);
      const built = await fetch(baseURL + (site.missing.test(`/${path}`) ? "missing" : rename(path)));
      const type = built.headers.get("content-type") ?? "text/plain";
      let body = Buffer.from(await built.arrayBuffer());
      if (type.includes("html")) body = rename(body.toString());
      if (site.redeployed && path.endsWith(".txt")) body = body.toString().replaceAll("레코드", "새레코드");
      response.writeHead(built.status, { "Content-Type": type, "Cache-Control": "max-age=600" }).end(body);
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    site.url = `http://127.0.0.1:${server.address().port}`;
    watched.origins.add(site.url);
    watched.expected.push(/404|importScripts|WebAssembly|wasm|preload/i);
    await use(site);
    server.closeAllConnections();
    server.close();
  },
});

test("a tab that outlives a redeploy reports the missing worker, and a reload keeps the settings", async ({ page, site }) => {
  // The invalid value delays the first search until after the redeploy.
  await page.goto(`${site.url}/check/en/?acks=2&replication.factor=2`);
  await ready(page);
  site.redeployed = true;
  await button(page, "Remove acks").click();
  await expect(page.getByRole("alert")).toContainText("could not be loaded", PROMPTLY);
  await button(page, "Reload the page").click();
  await expect(page.getByText("nothing lost").first()).toBeVisible();
  await expect(page).toHaveURL(/\?replication.factor=2$/);
});

test("a reload after a redeploy loads the new language file", async ({ page, site }) => {
  await page.goto(`${site.url}/?scenario=state-e&lang=ko&v=1`);
  await ready(page);
  site.redeployed = true;
  await page.getByRole("button", { name: /한국어/ }).click();
  await page.getByRole("link", { name: "中文" }).click();
  await page.getByRole("alert").getByRole("button", { name: "새로 고침" }).click();
  await expect(page.getByRole("main")).toContainText("새레코드");
  await expect(page).toHaveURL(/scenario=state-e/);
});

for (const file of [/worker_loader/, /worker-.*js/, /worker-.*wasm/]) {
  test(`pasted text survives a cached 404 for ${file.source}`, async ({ page, site }) => {
    site.missing = file;
    await page.goto(`${site.url}/import/en/`);
    await ready(page);
    await page.getByRole("textbox").first().fill("min.insync.replicas=1");
    await button(page, "Reload the page").click(PROMPTLY);
    await ready(page);
    await expect(button(page, "Try again")).toBeInViewport(PROMPTLY);
    site.missing = /^$/;
    await button(page, "Try again").click();
    await expect(page.getByRole("region", { name: "Findings" })).toContainText(/At risk|Unknown/);
    await expect(page.getByRole("textbox").first()).toHaveValue("min.insync.replicas=1");
  });
}

for (const file of [/worker-.*js/, /worker-.*wasm/]) {
  test(`a reload recovers from a cached 404 for ${file.source}`, async ({ page, site }) => {
    site.missing = file;
    await page.goto(`${site.url}/check/en/?replication.factor=2`);
    await expect(page.getByRole("alert")).toContainText("could not be loaded", PROMPTLY);
    await expect(page.getByText("Checking…").filter({ visible: true })).toHaveCount(0);
    site.missing = /^$/;
    await button(page, "Reload the page").click();
    await expect(page.getByText("nothing lost").first()).toBeVisible();
  });
}

test("the app recovers from a cached 404 for its module", async ({ page, site }) => {
  site.missing = /wasm$/;
  await page.goto(`${site.url}/embed.html?scenario=state-e&v=1`);
  await expect(page.getByRole("alert")).toContainText("could not be loaded", PROMPTLY);
  site.missing = /^$/;
  await button(page, "Reload the page").click();
  await ready(page);
});

test("Netlify's headers cache exactly the hashed files, so that a 404 is never kept", () => {
  const site = process.env.HIGHWATER_SITE ?? "";
  const cached = readFileSync(`${site}/_headers`, "utf8").match(/(?<=^\/).*(?=\n {2}Cache-Control)/gm);
  const hashed = readdirSync(site).filter((name) => /-[0-9a-f]{16}\.\w+$/.test(name));
  expect(cached?.sort()).toEqual(hashed.sort());
});
