// Playwright needs its own patched WebKit, so WebDriver drives the system's WebKitGTK.
import { spawn } from "node:child_process";
import { test as base, expect } from "@playwright/test";
import { host, post } from "../helpers/host";
import { freePort } from "../helpers/port";

const test = base.extend({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern here.
  driver: async ({}, use, info) => {
    const port = await freePort();
    const home = info.outputPath("home");
    const command = [process.env.HIGHWATER_WEBKIT ?? "WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`];
    const server = spawn(process.env.HIGHWATER_XVFB ?? "xvfb-run", ["-a", "-s", "-screen 0 1400x1000x24", ...command], {
      detached: true,
      stdio: "ignore",
      env: { ...process.env, XDG_CACHE_HOME: home, XDG_DATA_HOME: home, XDG_CONFIG_HOME: home },
    });
    const send = async (path, body = {}) => {
      const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method: "POST", body: JSON.stringify(body) });
      const { value } = await response.json();
      if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
      return value;
    };
    try {
      await expect(() => fetch(`http://127.0.0.1:${port}/status`)).toPass({ timeout: 30_000 });
      const { sessionId } = await send("session", { capabilities: {} });
      await use((path, body) => send(`session/${sessionId}/${path}`, body));
    } finally {
      process.kill(-server.pid);
    }
  },
});

test.skip(process.platform !== "linux", "WebKitGTK runs on Linux");

test("the lab, the checker, a lesson and a widget run in WebKit @full", async ({ driver, baseURL }) => {
  const read = (expression) => driver("execute/sync", { script: `return ${expression}`, args: [] });
  const text = () => read("document.body.innerText");
  const ready = () => expect.poll(() => read("document.documentElement.dataset.app"), { timeout: 40_000 }).toBe("ready");
  const open = (path) => driver("url", { url: baseURL + path }).then(ready);
  await driver("window/rect", { width: 1280, height: 940 });

  await open("?scenario=acknowledged-by-one&lang=en&v=1");
  await expect.poll(text).toContain("m3 lost after its ack");
  await expect.poll(text).toContain("Follower HW lag");
  const label = await driver("element", { using: "xpath", value: "//label[normalize-space()='all']" });
  await driver(`element/${Object.values(label)[0]}/click`);
  await expect.poll(text).not.toContain("m3 lost after its ack");
  await open("check/en/");
  await expect.poll(text, { timeout: 40_000 }).toContain("can lose a record");
  await open("lessons/ko/first-ten-minutes/");

  const blog = await host();
  try {
    const widget = `<script src="${baseURL}embed.js"></script><highwater-lab scenario="acknowledged-by-one"></highwater-lab>`;
    await driver("url", { url: blog.put("/", post(widget)) });
    const frame = "((widget) => (widget.shadowRoot ?? widget).querySelector('iframe'))(document.querySelector('highwater-lab'))";
    await expect.poll(() => read(frame)).not.toBeNull();
    await driver("frame", { id: await read(frame) });
    await ready();
    await expect.poll(text).toContain("m3 lost after its ack");
  } finally {
    await blog.close();
  }
});
