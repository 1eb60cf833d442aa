// Shows one step of a static lesson: before the app starts, and where it cannot run.
(() => {
  const root = document.documentElement;
  if (!root.dataset.page?.startsWith("lessons/")) return;

  // An engine without this property reports unscaled rectangles under CSS `zoom`, which misplaces the playhead and the tooltips.
  root.toggleAttribute("data-zoom", "currentCSSZoom" in root);

  // The app chooses the step at which a started lesson resumes. Until then, the first one must not flash.
  try {
    const isStarted = localStorage.getItem("highwater.lessons")?.includes(`"${root.dataset.page.slice("lessons/".length)}"`);
    root.toggleAttribute("data-resuming", location.search === "?resume" && isStarted === true);
  } catch {
    // Storage is blocked, so the lesson starts at its first step.
  }

  if (!document.adoptedStyleSheets) return;
  const query = new URLSearchParams(location.search.replace(/&(amp;)+/g, "&").toLowerCase());
  const [, kind, only] = /^(step|question)-(\d+)/.exec(query.get("only") ?? "") ?? [];
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets = [sheet];

  /** @returns {void} */
  function update() {
    const requested = only ?? /^#step-(\d+)/.exec(location.hash)?.[1] ?? root.dataset.step ?? query.get("step");
    const step = Number.parseInt(requested ?? "", 10) || 1;
    root.dataset.step = String(step);
    const others = `.lesson-step:not(#step-${step}), :not(#step-${step}) + .experiment`;
    sheet.replaceSync(`.lesson-static:has(#${kind ?? "step"}-${step}) :is(${others}) { display: none }`);
  }

  // An embedded lesson fills the height that its snippet reserves, as a widget does.
  const [wide, narrow] = (query.get("height") ?? "").split(",").map(Number);
  if (wide && narrow) {
    root.style.setProperty("--wide", `${wide}px`);
    root.style.setProperty("--narrow", `${Math.max(wide, narrow)}px`);
  }

  if (kind) root.dataset.only = kind;
  addEventListener("DOMContentLoaded", () => document.getElementById(`${kind}-${only}`) ?? root.removeAttribute("data-only"));
  addEventListener("hashchange", ({ newURL }) => {
    if (!newURL.includes("#")) root.removeAttribute("data-step");
    update();
    if (!root.hasAttribute("data-embed") && location.hash.startsWith("#step-")) scrollTo(0, 0);
  });
  update();
})();
