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
    const server = spawn(process.env.HIGHWATER_XVFB ?? "xvfb-run", ["-a", "-s", "-screen 0 1600x1200x24", ...command], {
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

test("a click on a lesson's chart selects the time under it in WebKit @full", async ({ driver, baseURL }) => {
  const read = (expression) => driver("execute/sync", { script: `return ${expression}`, args: [] });
  const find = (selector) => `document.querySelector(${JSON.stringify(selector)})`;
  const press = async (selector) => {
    await expect.poll(() => read(`!!${find(selector)}`)).toBe(true);
    await read(`${find(selector)}.click()`);
  };

  // The browser's own bars take some of the window.
  await driver("window/rect", { width: 1440, height: 900 });
  await expect.poll(() => read("outerWidth")).toBe(1440);
  const [extraWidth, extraHeight] = await read("[outerWidth - innerWidth, outerHeight - innerHeight]");
  await driver("window/rect", { width: 1440 + extraWidth, height: 900 + extraHeight });
  await expect.poll(() => read("[innerWidth, innerHeight]")).toEqual([1440, 900]);

  await driver("url", { url: `${baseURL}lessons/en/first-ten-minutes/?step=8` });
  await expect.poll(() => read("document.documentElement.dataset.app"), { timeout: 40_000 }).toBe("ready");
  await press("button.lesson-main");
  await press(".walk-skip:enabled");
  const plot = find(".lesson-lanes [role=slider]");
  await expect.poll(() => read(`!!${plot}`)).toBe(true);

  // WebKit's rectangles ignore CSS `zoom`, so undo that to learn where the axis is on the screen.
  const ticks = await read(`[...${plot}.querySelectorAll("text")].filter((text) => /^[24]\\ss$/.test(text.textContent)).map((text) => {
    const zoom = "currentCSSZoom" in text ? 1 : Number(getComputedStyle(text.closest(".lesson-lanes")).zoom);
    const { x, y, width, height } = text.getBoundingClientRect();
    return { time: parseInt(text.textContent) * 1000, x: (x + width / 2) * zoom, y: (y - height) * zoom };
  })`);
  expect(ticks.map(({ time }) => time)).toEqual([2000, 4000]);

  for (const time of [1300, 5500]) {
    const x = Math.round(ticks[0].x + ((time - 2000) / 2000) * (ticks[1].x - ticks[0].x));
    const actions = [{ type: "pointerMove", x, y: Math.round(ticks[0].y) }, { type: "pointerDown", button: 0 }, { type: "pointerUp", button: 0 }];
    await driver("actions", { actions: [{ type: "pointer", id: "mouse", actions }] });
    await expect.poll(async () => Math.abs((await read(`${plot}.getAttribute("aria-valuenow")`)) - time)).toBeLessThan(50);
  }
});
