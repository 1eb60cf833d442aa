// Loads the wasm app and reports when it cannot run. `<html data-app>` is "waiting", "loading", "ready" or "failed".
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
  const page = root.dataset.page ?? "";
  const parsed = new Promise((resolve) => addEventListener("DOMContentLoaded", resolve));
  const language = /** @type {keyof typeof MESSAGES} */ (root.lang.slice(0, 2));
  const [js, wasm, catalogue] = ["js", "wasm", `text-${language}`].map((name) => {
    const path = script.getAttribute(`data-${name}`);
    return path ? new URL(path, script.src).href : "";
  });

  /**
   * Reloads the page. A reload alone would reuse a cached error response for the module.
   * @returns {Promise<void>}
   */
  async function retry() {
    await Promise.allSettled([js, wasm].map((url) => fetch(url, { cache: "reload" }).then((file) => file.blob())));
    location.reload();
  }

  /**
   * @param {"unsupported" | "failed" | "crashed"} kind
   * @param {unknown} [error]
   * @returns {Promise<void>}
   */
  async function report(kind, error) {
    if (root.dataset.app === "failed") return;
    root.dataset.app = "failed";
    // Lessons are complete as static HTML.
    if (kind === "unsupported" && page.startsWith("lessons")) return;
    await parsed;
    const messages = MESSAGES[language];
    const alert = Object.assign(document.createElement("div"), { className: "app-error", role: "alert" });
    const message = Object.assign(document.createElement("p"), { textContent: messages[kind] });
    const detail = Object.assign(document.createElement("code"), { textContent: String(error ?? "") });
    const button = Object.assign(document.createElement("button"), { className: "btn", textContent: messages.reload, onclick: retry });
    alert.append(message, detail, button);
    document.body.prepend(alert);
  }

  /** @returns {Promise<void>} */
  async function start() {
    root.dataset.app = "loading";
    if (typeof WebAssembly !== "object") return report("unsupported");
    addEventListener("error", ({ error }) => error instanceof WebAssembly.RuntimeError && report("crashed", error));
    try {
      // On a page with text to read, the text gets the bandwidth first.
      if (!["front", "lab", "embed"].includes(page)) await parsed;
      // `src/i18n.rs` takes this, and requests the file again if it is null.
      const text = catalogue && fetch(catalogue).then((response) => (response.ok ? response.text() : null));
      if (text) Reflect.set(window, `highwater-text-${language}`, text.catch(() => null));
      const [glue, module] = await Promise.all([import(js), fetch(wasm), parsed]);
      await glue.default({ module_or_path: module });
    } catch (error) {
      await report("failed", error);
    }
  }

  if (!wasm) root.dataset.app = "ready";
  else if (root.dataset.app !== "waiting") start();
  else {
    for (const type of ["pointermove", "click", "focusin", "highwater:start"]) {
      addEventListener(type, () => root.dataset.app === "waiting" && start());
    }
  }
})();
