// Repairs a damaged URL, and sets the language and the theme on <html> before the first paint.
// The lab still has the `data-page` of the front page here, because `front-or-lab.js` needs the repaired URL.
(() => {
  const root = document.documentElement;
  const page = root.dataset.page ?? "";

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

  // Some blogs write `&` as `&#038;`, which turns the rest of the query into a fragment.
  if (location.search && /^#0*38;/.test(location.hash)) {
    history.replaceState(history.state, "", (location.search + location.hash).replace(/&?#0*38;/g, "&"));
  }
  // Some hosts drop the query in a redirect, so a widget's fragment repeats it, followed by the placeholder's heading and text.
  if (page === "embed" && !location.search) {
    const fragment = location.hash.replace(/&?#0*38;|&(amp;)+/g, "&").replace(/^.*#/, "");
    const parts = fragment.split("&").filter((part) => part.includes("="));
    const repeated = parts.slice(0, parts.findLastIndex((part) => !/^(heading|text)=/.test(part)) + 1);
    if (repeated.length) history.replaceState(history.state, "", `?${repeated.join("&")}#${fragment}`);
  }
  const query = new URLSearchParams(location.search.replace(/&(amp;)+/g, "&").toLowerCase());
  const embedded = page === "embed" || (page.startsWith("lessons/") && query.has("embed"));
  root.toggleAttribute("data-embed", embedded);
  const theme = embedded ? query.get("theme") : ((page === "front" && query.get("theme")) || stored("theme"));
  if (theme === "light" || theme === "dark") root.dataset.theme = theme;
  if (page === "embed" && query.get("load") === "touch") root.dataset.app = "waiting";

  // The other pages have one file per language.
  if (["front", "embed", "redirect"].includes(page)) {
    const tags = [query.get("lang"), stored("language"), ...navigator.languages];
    const known = tags.find((tag) => /^(en|ko|zh(?!.*(hant|tw|hk|mo)))([^a-z]|$)/i.test(tag ?? "")) ?? "en";
    const language = known.slice(0, 2).toLowerCase();
    root.lang = language === "zh" ? "zh-Hans" : language;
    if (page === "redirect") location.replace(`${language}/${location.search}${location.hash}`);
  }
})();
