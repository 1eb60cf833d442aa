// Reports an embedded page's height to its host, and applies the host's theme. An embedded lesson needs both even without wasm.
(() => {
  const PREFIX = "highwater:1?";
  const root = document.documentElement;
  const isWidget = root.dataset.page === "embed";
  /** @type {string[]} Messages that arrived before the widget started. */
  let pending = [];
  let reported = 0;

  /** @param {MessageEvent} event */
  function receive({ source, data }) {
    if (source !== parent || typeof data !== "string" || data.length > 1000 || !data.startsWith(PREFIX)) return;
    if (isWidget && root.dataset.app === "ready") return;
    const parts = new URLSearchParams(data.slice(PREFIX.length));
    const theme = parts.get("theme");
    if (isWidget && [...parts.keys()].join() !== "theme") dispatchEvent(new Event("highwater:start"));
    else if (theme === "light" || theme === "dark") root.dataset.theme = theme;
    else if (theme === "auto") delete root.dataset.theme;
    if (isWidget) pending = [...pending.slice(-19), data];
  }

  /** @returns {void} */
  function update() {
    const state = root.dataset.app;
    // The first height replaces the author's fallback, so a widget sends none until it has something to show.
    if (isWidget && state !== "ready" && state !== "waiting") return;
    const due = state === "ready" ? pending.splice(0) : [];
    for (const data of due) dispatchEvent(new MessageEvent("message", { data, source: parent }));
    const height = Math.ceil(document.body.getBoundingClientRect().height);
    if (height && height !== reported) parent.postMessage(`${PREFIX}height=${height}`, "*");
    reported = height;
  }

  /** Points the placeholder's links at the same figure in the lab. Only the app follows a `lab` parameter, once it has checked it. */
  function completeLinks() {
    const ofFigure = /^(show|controls|buttons|start|end|question|caption|heading|answer|rows|columns|hide|layout|broker-names|scene-titles|fetch-rows)(=|$)/;
    const ofFrame = /^(theme|autoplay|height|load|lab)(=|$)/;
    const parts = location.search.split(/[?&]/).filter((part) => part && !ofFrame.test(part));
    const search = parts.filter((part) => !ofFigure.test(part)).join("&");
    const hash = parts.filter((part) => ofFigure.test(part)).join("&");
    const hasOtherLab = new URLSearchParams(location.search).has("lab");
    for (const link of [...document.links]) {
      if (hasOtherLab) link.remove();
      else Object.assign(link, { search, hash });
    }
  }

  /** Shows the figure's heading, answer and caption in the placeholder. An iframe snippet passes the first two in the fragment. */
  function describeFigure() {
    const words = new URLSearchParams(`${location.search}&${location.hash.slice(1)}`.replace(/&(amp;)+/g, "&"));
    const lines = [...words.getAll("text"), ...words.getAll("caption").slice(0, 1)];
    for (const heading of document.querySelectorAll(".widget-placeholder h1")) {
      heading.textContent = words.get("heading") || heading.textContent;
      heading.after(...lines.map((textContent) => Object.assign(document.createElement("p"), { textContent })));
    }
  }

  if (isWidget) for (const complete of [completeLinks, describeFigure]) addEventListener("DOMContentLoaded", complete);
  if (!root.hasAttribute("data-embed") || parent === window) return;
  addEventListener("message", receive);
  addEventListener("DOMContentLoaded", () => {
    new ResizeObserver(update).observe(document.body);
    // Browsers suspend resize observers in frames that are off screen.
    new MutationObserver(() => setTimeout(update)).observe(root, { attributeFilter: ["data-app"] });
  });
})();
