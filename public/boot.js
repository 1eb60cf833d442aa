// Loads the wasm app and reports when it cannot run. `<html data-app>` is "waiting", "loading", "ready" or "failed".
// It is an external, classic script: the content security policy forbids inline scripts, and a sandboxed frame
// cannot load modules without CORS.
(() => {
  // These are shown when the app, and so its catalogue, is unavailable.
  const MESSAGES = {
    en: {
      unsupported: "Highwater needs WebAssembly, which is disabled or missing in this browser.",
      failed: "Highwater could not be loaded.",
      crashed: "Highwater hit an internal error.",
      reload: "Reload the page",
    },
    ko: {
      unsupported: "Highwater를 실행하려면 WebAssembly가 필요하지만 이 브라우저에서는 사용할 수 없습니다.",
      failed: "Highwater를 불러오지 못했습니다.",
      crashed: "Highwater에 내부 오류가 발생했습니다.",
      reload: "페이지 새로 고침",
    },
    zh: {
      unsupported: "Highwater 需要 WebAssembly，但此浏览器不支持或已将其禁用。",
      failed: "Highwater 加载失败。",
      crashed: "Highwater 发生内部错误。",
      reload: "重新加载页面",
    },
  };

  const root = document.documentElement;
  const script = /** @type {HTMLScriptElement} */ (document.currentScript);
  const page = root.dataset.page ?? "lab";
  const parsed = new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));

  /**
   * @param {string} key
   * @returns {string | null}
   */
  function stored(key) {
    try {
      return page === "embed" ? null : localStorage.getItem(`highwater.${key}`);
    } catch {
      return null; // A cross-site frame throws.
    }
  }

  /** @returns {keyof typeof MESSAGES} */
  function language() {
    const tags = ["lab", "embed", "redirect"].includes(page)
      ? [new URLSearchParams(location.search).get("lang"), stored("language"), ...navigator.languages]
      : [root.lang];
    const known = tags.find((tag) => /^(en|ko|zh(?!.*(hant|tw|hk|mo)))([-_]|$)/i.test(tag ?? "")) ?? "en";
    return /** @type {keyof typeof MESSAGES} */ (known.slice(0, 2).toLowerCase());
  }

  /**
   * @param {"unsupported" | "failed" | "crashed"} kind
   * @param {unknown} [error]
   * @returns {Promise<void>}
   */
  async function report(kind, error = "") {
    if (root.dataset.app === "failed") return;
    root.dataset.app = "failed";
    // Lessons and the evidence page are complete as static HTML.
    if (kind !== "crashed" && /^(lessons|evidence)/.test(page)) return;
    await parsed;
    const messages = MESSAGES[language()];
    const alert = Object.assign(document.createElement("div"), { className: "app-error", role: "alert" });
    alert.append(
      Object.assign(document.createElement("p"), { textContent: messages[kind] }),
      Object.assign(document.createElement("code"), { textContent: String(error) }),
      Object.assign(document.createElement("button"), {
        className: "btn",
        textContent: messages.reload,
        onclick: () => location.reload(),
      }),
    );
    document.body.prepend(alert);
  }

  /** @returns {Promise<void>} */
  async function start() {
    root.dataset.app = "loading";
    if (typeof WebAssembly !== "object") return report("unsupported");
    addEventListener("error", ({ error }) => error instanceof WebAssembly.RuntimeError && report("crashed", error));
    try {
      // The lab preloads the wasm from its <head>; on the other pages the text gets the bandwidth first.
      await parsed;
      const [glue, module] = await Promise.all([
        import(new URL(script.dataset.js ?? "", script.src).href),
        fetch(new URL(script.dataset.wasm ?? "", script.src)),
      ]);
      await glue.default({ module_or_path: module });
    } catch (error) {
      await report("failed", error);
    }
  }

  /** @param {string | null | undefined} theme */
  function setTheme(theme) {
    if (theme === "light" || theme === "dark") root.dataset.theme = theme;
    else if (theme === "auto") delete root.dataset.theme;
  }

  /**
   * Reports the height to the host page and follows its theme. Lessons need both even where the app cannot run.
   * @returns {Promise<void>}
   */
  async function connectHost() {
    const prefix = "highwater:1?";
    /** @type {string[]} */
    let pending = [];
    let reported = 0;
    addEventListener("message", ({ source, data }) => {
      if (source !== parent || typeof data !== "string" || data.length > 1000 || !data.startsWith(prefix)) return;
      if (page === "embed" && root.dataset.app === "ready") return;
      const parts = new URLSearchParams(data.slice(prefix.length));
      if (page !== "embed" || [...parts.keys()].join() === "theme") setTheme(parts.get("theme"));
      else wake();
      if (page === "embed") pending = [...pending.slice(-19), data];
    });
    const update = () => {
      const state = root.dataset.app;
      // The first height replaces the author's fallback, so a widget sends none until it has something to show.
      if (page === "embed" && state !== "ready" && state !== "waiting") return;
      const due = state === "ready" ? pending.splice(0) : [];
      for (const data of due) dispatchEvent(new MessageEvent("message", { data, source: parent }));
      const height = Math.ceil(document.body.getBoundingClientRect().height);
      if (height && height !== reported) parent.postMessage(`${prefix}height=${height}`, "*");
      reported = height;
    };
    await parsed;
    new ResizeObserver(update).observe(document.body);
    // Browsers suspend resize observers in frames that are off screen.
    new MutationObserver(() => setTimeout(update)).observe(root, { attributeFilter: ["data-app"] });
  }

  /** Shows one step of a static lesson: before the app arrives, and where it cannot run. */
  function showStaticStep() {
    const sheet = new CSSStyleSheet();
    document.adoptedStyleSheets = [sheet];
    const [, kind, only] = /^(step|question)-(\d+)/.exec(query.get("only") ?? "") ?? [];
    const update = () => {
      const requested = only ?? /^#step-(\d+)$/.exec(location.hash)?.[1] ?? root.dataset.step ?? query.get("step");
      const step = Number.parseInt(requested ?? "", 10) || 1;
      root.dataset.step = String(step);
      sheet.replaceSync(`.lesson-static:has(#${kind ?? "step"}-${step}) .lesson-step:not(#step-${step}) { display: none }`);
    };
    if (kind) root.dataset.only = kind;
    parsed.then(() => document.getElementById(`${kind}-${only}`) ?? root.removeAttribute("data-only"));
    addEventListener("hashchange", ({ newURL }) => {
      if (!newURL.includes("#")) root.removeAttribute("data-step");
      update();
      if (!embedded && location.hash.startsWith("#step-")) scrollTo(0, 0);
    });
    update();
  }

  /** Starts a `load=touch` widget. */
  function wake() {
    if (root.dataset.app === "waiting") start();
  }

  // Some blogs write `&` as `&#038;`, which turns the rest of the query into a fragment.
  if (location.search && /^#0*38;/.test(location.hash)) {
    history.replaceState(history.state, "", (location.search + location.hash).replace(/&?#0*38;/g, "&"));
  }
  const query = new URLSearchParams(location.search.replace(/&(amp;)+/g, "&").toLowerCase());
  const embedded = page === "embed" || (page.startsWith("lessons/") && query.has("embed"));
  root.toggleAttribute("data-embed", embedded);
  setTheme(embedded ? query.get("theme") : stored("theme"));
  if (embedded && parent !== window) connectHost();
  if (page.startsWith("lessons/") && document.adoptedStyleSheets) showStaticStep();
  if (page === "embed") {
    root.lang = language();
    const widgetOnly = /^(show|controls|start|end|question|caption|theme|autoplay|height|load)(=|$)/;
    const view = location.search.split(/[?&]/).filter((part) => part && !widgetOnly.test(part));
    parsed.then(() => {
      for (const link of document.links) link.search = view.join("&");
    });
  }

  if (page === "redirect") location.replace(`${language()}/${location.search}${location.hash}`);
  else if (page === "embed" && query.get("load") === "touch") {
    root.dataset.app = "waiting";
    for (const type of ["pointermove", "click", "focusin"]) addEventListener(type, wake);
  } else start();
})();
