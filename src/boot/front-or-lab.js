// The front page and the lab share `index.html`. This chooses one in `<html data-page>`, with its module.
(() => {
  const root = document.documentElement;
  if (root.dataset.page !== "front") return;

  // From here to `opensFrontPage`, this repeats `opens_front_page` in `crates/lab/src/link.rs`, which has not loaded yet.
  const NEUTRAL_NAMES = [
    /^(|lang|theme)$/i,
    /^(igsh|igshid|mc_cid|mc_eid|mkt_tok|ref|ref_src|ref_url|source|si|spm|from|scene|srsltid|cmpid|trk|isappinstalled)$/i,
    /^(vd_source|nsukey|napm|li_fat_id|mibextid|vero_id|oly_enc_id|oly_anon_id|rcm|s|t)$/i,
    /^(utm|_|gad_|n_|pk_|mtm_|share|hs|at_)/i,
    /(clid|clkid|braid)$/i,
  ];

  /**
   * Removes up to three layers of percent-encoding, and ends at the first invalid character.
   * @param {string} text
   * @returns {string}
   */
  function decode(text) {
    /** @param {string} escapes */
    const characters = (escapes) => new TextDecoder().decode(Uint8Array.from(escapes.slice(1).split("%"), (hex) => Number.parseInt(hex, 16)));
    /** @param {string} encoded */
    const once = (encoded) => encoded.replace(/(%[0-9a-f]{2})+/gi, characters);
    return once(once(once(text))).replaceAll("+", " ").split("\ufffd")[0];
  }

  /**
   * Decodes a query or a parameter whose `=` was percent-encoded too.
   * @param {string} text
   * @returns {string}
   */
  function withSeparators(text) {
    return !text.includes("=") && decode(text).includes("=") ? decode(text) : text;
  }

  /** @returns {boolean} */
  function opensFrontPage() {
    const parameters = withSeparators(location.search.slice(1)).split("#")[0].split("&");
    const names = parameters.map((parameter) => decode(withSeparators(parameter).split("=")[0]).trim().replace(/^(amp;)+/, ""));
    return names.every((name) => NEUTRAL_NAMES.some((pattern) => pattern.test(name)));
  }

  // The two pages share addresses, so only a new entry is judged by its address. See `src/browser/history.rs`.
  const isNew = typeof history.state !== "string";
  if (isNew ? opensFrontPage() && location.hash !== "#not-in-link" : history.state === "front") return;

  root.dataset.page = "lab";
  const files = /** @type {HTMLScriptElement} */ (document.currentScript).dataset;
  Object.assign(files, { js: files.labJs, wasm: files.labWasm });
})();
