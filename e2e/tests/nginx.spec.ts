// The site behind nginx with crates/site/hosting/nginx.conf, as docs/hosting.md describes.
import { spawn } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { resolve } from "node:path";
import { test as base, expect, open } from "../helpers/page";
import { freePort } from "../helpers/port";

const test = base.extend({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern here.
  baseURL: async ({}, use, info) => {
    const port = await freePort();
    const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${kind};`);
    await writeFile(
      info.outputPath("nginx.conf"),
      `daemon off; master_process off; pid nginx.pid; events {}
       http { access_log off; ${temporary.join(" ")}
         server { listen 127.0.0.1:${port}; root "${process.env.HIGHWATER_SITE}"; include "${resolve("../crates/site/hosting/nginx.conf")}"; } }`,
    );
    const options = ["-p", info.outputDir, "-c", "nginx.conf", "-e", "stderr"];
    const nginx = spawn(process.env.HIGHWATER_NGINX ?? "nginx", options, { stdio: "inherit" });
    try {
      const url = `http://127.0.0.1:${port}/`;
      await expect(() => fetch(url)).toPass({ timeout: 20_000 });
      await use(url);
    } finally {
      nginx.kill();
    }
  },
});

test("nginx serves the site with the documented headers @full", async ({ page, request }) => {
  for (const path of ["lessons/ko/five-states/", "embed.html?acks=1&v=1", "check/en/", ""]) await open(page, path);
  const wasm = await page.locator("script[data-wasm]").getAttribute("data-wasm");
  expect((await request.get(`./${wasm}`)).headers()).toMatchObject({
    "content-type": "application/wasm",
    "content-encoding": "gzip",
    "cache-control": "public, max-age=31536000, immutable",
    "access-control-allow-origin": "*",
  });
  for (const name of ["worker-js", "worker-wasm", "text-ko"]) {
    const path = await page.locator("#boot").getAttribute(`data-${name}`);
    expect((await request.get(`./${path}`)).headers()["cache-control"], name).toContain("immutable");
  }
  const missing = await request.get("./lab-0123456789abcdef.wasm");
  expect([missing.status(), missing.headers()["cache-control"]]).toEqual([404, "no-cache"]);
  for (const path of ["", "embed.html", "embed.js", "boot.js", "worker_loader.js"]) {
    expect((await request.get(`./${path}`)).headers(), path).toMatchObject({
      "cache-control": "no-cache",
      "content-security-policy": expect.stringContaining("frame-ancestors *"),
    });
  }
});
