// Defines <highwater-lab>, which loads a widget when it nears the viewport. The element's content is the fallback: it
// shows until the widget is ready, in print and without scripts. See docs/sharing.md.
(() => {
  // Every snippet includes this script, so a page may load it several times.
  if (customElements.get("highwater-lab")) return;
  const base = new URL(".", document.currentScript?.src ?? document.baseURI);
  const START = "highwater:1?";
  // HTML and this script own these attributes. The widget receives all others, and reports invalid ones.
  const OWN =
    /^(class|id|is|style|title|hidden|inert|slot|part|exportparts|role|dir|translate|tabindex|accesskey|autofocus|autocapitalize|autocorrect|contenteditable|draggable|enterkeyhint|inputmode|popover|spellcheck|writingsuggestions|nonce|item(id|prop|ref|scope|type)|on.+|.*:.*|align|border|width|loading|allow|allowfullscreen|frameborder|scrolling|name|sandbox|autoplay|theme|lang|lesson|step|(aria|data)-.*)$/;
  const CONTENT = ["scenario", "recording", "script"];
  const awake = new Set();
  const shades = {};

  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    ":host{display:block}:host([hidden]){display:none}iframe{display:block;width:100%;border:0;height:100%}" +
      ":host{position:relative}iframe:not([data-ready]){position:absolute;top:0;left:0;opacity:0;pointer-events:none}" +
      // The slot has no box, so this is never painted. It reveals the browser's default background.
      "slot{background:Canvas}" +
      ".on{display:none}" +
      // These override the styles with which a snippet reserves the default height.
      ":host{contain:none!important}" +
      ":host([height]:not([height=auto])){min-height:0!important}" +
      "@media print{:host{min-height:0!important;overflow:visible!important}iframe{display:none}.on{display:contents}" +
      "::slotted(*){min-height:0!important;contain:none!important;overflow:visible!important}}",
  );

  /** The parent of an element, across shadow roots. */
  const around = (element) => element.assignedSlot ?? element.parentElement ?? element.getRootNode().host;

  /** Whether an element's background is "light" or "dark", by the first colour of a gradient. Empty if transparent. */
  function shade(element) {
    const { backgroundColor, backgroundImage } = getComputedStyle(element);
    const known = (colour) => (shades[colour] ??= measured(colour));
    return known(backgroundImage.match(/rgb.*?\)/)?.[0] ?? backgroundColor) || known(backgroundColor);
  }

  function measured(colour) {
    let [r, g, b, a = 1] = colour.match(/[\d.]+/g)?.map(Number) ?? [];
    // A canvas converts the other notations, such as oklch(). It is avoided for rgb(), because browsers that resist
    // fingerprinting falsify its pixels.
    if (!colour.startsWith("rgb")) {
      const canvas = document.createElement("canvas").getContext("2d");
      canvas.fillStyle = colour;
      canvas.fillRect(0, 0, 1, 1);
      [r, g, b, a] = canvas.getImageData(0, 0, 1, 1).data;
      a /= 255;
    }
    if (a <= 0.5) return "";
    return 0.3 * r + 0.6 * g + 0.1 * b < 128 ? "dark" : "light";
  }

  /** The theme of the nearest opaque background around a widget, else of the browser's default one. */
  function theme(lab) {
    for (let at = lab; at; at = around(at)) if (shade(at)) return shade(at);
    return shade(lab.shadowRoot.firstChild);
  }

  // No member may have the name of an attribute, because React would set the member instead.
  class Lab extends HTMLElement {
    connectedCallback() {
      if (!this.shadowRoot) {
        const root = this.attachShadow({ mode: "open" });
        root.append(document.createElement("slot"));
      }
      this.holdHeight();
      near.observe(this);
    }

    /** Gives the element the widget's height until the widget is ready. */
    holdHeight() {
      const reserve = new CSSStyleSheet();
      // The element has its column's width only once `sheet` makes it a block.
      this.shadowRoot.adoptedStyleSheets = [sheet, reserve];
      reserve.replaceSync(`@media screen{:host{height:${this.reserved}px;overflow:auto}}`);
    }

    /** The height that the widget will have. It mirrors `collapsed_heights` in crates/lab. */
    get reserved() {
      const fixed = Number(this.getAttribute("height"));
      if (fixed >= 80) return fixed;
      if (this.fitted) return this.fitted;
      if (this.hasAttribute("buttons") && !this.matches("[rows],[columns]")) return this.offsetWidth < 660 ? 960 : 860;
      const show = this.getAttribute("show") ?? "";
      const twoDiagrams = /cluster/i.test(show) && /acks|lag|visibility|messages/i.test(show);
      return 640 + (this.hasAttribute("question") ? 160 : 0) + (twoDiagrams ? 300 : 0);
    }

    /** The height that `height="WIDE,NARROW"` gives it at its present width, else 0. */
    get fitted() {
      const heights = (this.getAttribute("height") ?? "").split(",").map(Number);
      if (heights.length !== 2 || !heights.every((px) => px >= 80 && px <= 4000)) return 0;
      return this.offsetWidth < 660 ? Math.max(...heights) : heights[0];
    }

    disconnectedCallback() {
      near.unobserve(this);
      awake.delete(this);
      this.frame?.remove();
      this.frame = undefined;
      this.shadowRoot.firstChild.className = "";
    }

    /** Whether the widget plays once by itself. */
    get plays() {
      return (this.getAttribute("autoplay") ?? "off") !== "off";
    }

    /** The inner link that names the run: one to this copy's lab, else one that looks like a Highwater link. */
    get runLink() {
      const links = [...this.querySelectorAll("a[href*='?']")];
      return links.find((link) => link.href.startsWith(`${base}?`)) ?? links.find((link) => /[?&;](v=1\b|scenario=)/.test(link.search));
    }

    /** The folder that serves the frame. The widget files have no lessons or recordings, so those come from the lab. */
    get home() {
      const lab = this.dataset.lab ?? this.getAttribute("lab");
      const needsLab = this.matches("[lesson],[recording]") || /[?&;]recording=/.test(this.runLink?.search);
      return needsLab && /^https?:/i.test(lab) && URL.canParse(lab) ? new URL(lab) : base;
    }

    /** The frame's URL, from the inner link and the attributes. `touched` says that the reader has asked for it. */
    address(touched) {
      const lang = this.lang || this.closest("[lang]")?.lang;
      if (this.hasAttribute("lesson")) return this.lessonAddress(lang);
      // Some blogs write `&` as `&#038;`, which turns the rest of the query into a fragment.
      const { search = "", hash = "" } = this.runLink ?? {};
      const query = new URLSearchParams((search + hash).replace(/&?#0*38;/g, "&").split("#")[0]);
      const set = (name, value) => value && query.set(name, value);
      for (const { name: written, value } of this.attributes) {
        const name = written.replace(/^data-(controls|lab)$/, "$1");
        if (OWN.test(name)) continue;
        // A widget has one run, so an attribute replaces the link's.
        if (CONTENT.includes(name)) for (const one of CONTENT) query.delete(one);
        query.set(name, value);
      }
      // On a page in Traditional Chinese, the link's language applies.
      if (/^(en|ko|zh(?!.*(hant|tw|hk|mo)))\b/i.test(lang)) set("lang", lang);
      else set("lang", this.getAttribute("lang"));
      set("height", this.getAttribute("height") ?? "auto");
      set("theme", this.fixed ?? theme(this));
      if (touched || this.plays) set("load", "near");
      query.delete("v");
      // Some hosts drop the query when they redirect `embed.html` to `embed`. The fragment survives that.
      return new URL(`embed.html?${query}&v=1#${query}&v=1`, this.home);
    }

    /** The URL of a lesson, or of one of its steps or questions. */
    lessonAddress(lang) {
      const query = new URLSearchParams({ embed: "", theme: this.fixed ?? theme(this) });
      for (const part of ["step", "question"]) if (this.hasAttribute(part)) query.set("only", `${part}-${this.getAttribute(part)}`);
      if (this.fitted) query.set("height", this.getAttribute("height"));
      const language = /^(en|ko|zh)\b/i.exec(lang)?.[1].toLowerCase() ?? "en";
      return new URL(`lessons/${language}/${encodeURIComponent(this.getAttribute("lesson"))}/?${query}`, this.home);
    }

    /** Loads the widget now, or with load="touch" once the reader reaches its picture. */
    come() {
      near.unobserve(this);
      // An element that was hidden, as in a closed tab, had no width to choose its height by.
      if (!this.frame) this.holdHeight();
      if (this.getAttribute("load") !== "touch" || !this.querySelector("img")) return this.wake();
      for (const type of ["pointerover", "focusin"]) this.addEventListener(type, () => this.wake(true));
      // The tap that loads the widget must not follow the link around the picture.
      const stay = () => this.addEventListener("click", (event) => event.preventDefault(), { once: true });
      this.addEventListener("pointerdown", (event) => event.pointerType === "touch" && stay(), { once: true });
    }

    wake(touched) {
      if (this.frame) return;
      const asked = this.getAttribute("theme") ?? "auto";
      this.fixed = asked === "auto" ? undefined : asked;
      const frame = document.createElement("iframe");
      this.frame = frame;
      const box = this.getAttribute("sandbox");
      if (box !== null) frame.sandbox = box;
      // The `alt` of an exported picture starts with the scenario's name, which ends at a colon or a question mark.
      const pictured = this.querySelector("img")?.alt.match(/^[^:?？]+[?？]?/)?.[0];
      frame.title = this.title || (this.runLink ?? this.querySelector("a"))?.textContent.trim() || pictured || "Highwater";
      if (!this.fixed) frame.name = "highwater-auto-theme";
      frame.loading = "eager";
      frame.inert = true;
      frame.src = this.address(touched);
      this.origin = box !== null && !/allow-same-origin/.test(box) ? "null" : this.home.origin;
      this.shown = this.fixed ?? theme(this);
      this.shadowRoot.append(frame);
      awake.add(this);
      for (let at = this; (at = around(at)); ) changed.observe(at, { attributes: true });
    }

    tell(text) {
      this.frame.contentWindow?.postMessage(START + text, this.origin === "null" ? "*" : this.origin);
    }

    /** Applies the height that the widget reports. The first report replaces the fallback. */
    fit(height) {
      const fixed = Number(this.getAttribute("height"));
      const before = this.offsetHeight;
      this.frame.style.height = `${fixed >= 80 ? fixed : Math.min(Math.max(height, 80, this.fitted), 20000)}px`;
      // "Show less" at the end of a long run would leave the reader far below the widget.
      const collapsed = this.offsetHeight < before && height === this.reserved;
      if (collapsed && this.shadowRoot.activeElement) this.scrollIntoView({ block: "nearest" });
      if (this.frame.dataset.ready) return;
      this.shadowRoot.adoptedStyleSheets = [sheet];
      this.frame.dataset.ready = "yes";
      this.frame.inert = false;
      // The focus moves from the fallback into the widget.
      if (this.contains(document.activeElement)) this.frame.focus();
      this.shadowRoot.firstChild.className = "on";
      this.recolour();
      if (this.plays) seen.observe(this);
    }

    /** Sends the page's theme to the widget if it has changed. */
    recolour() {
      if (this.fixed || !this.frame.dataset.ready) return;
      const now = theme(this);
      if (now !== this.shown) this.tell(`theme=${now}`);
      this.shown = now;
    }
  }

  const near = new IntersectionObserver(
    (entries) => entries.forEach((entry) => entry.isIntersecting && entry.target.come()),
    { rootMargin: "600px" },
  );
  const seen = new IntersectionObserver(
    (entries) =>
      entries.forEach((entry) => {
        if (!entry.isIntersecting) return;
        seen.unobserve(entry.target);
        if (!matchMedia("(prefers-reduced-motion: reduce)").matches) entry.target.tell("at=0&play=on");
      }),
    { threshold: 0.4 },
  );

  addEventListener("message", (event) => {
    if (typeof event.data !== "string" || !event.data.startsWith(START)) return;
    for (const lab of awake) {
      if (event.source !== lab.frame.contentWindow || event.origin !== lab.origin) continue;
      const height = new URLSearchParams(event.data.slice(START.length)).get("height");
      if (/^\d{1,5}$/.test(height)) lab.fit(Number(height));
    }
  });

  // Pages switch themes by an attribute on one of the widget's ancestors, sometimes with a transition.
  const recolour = () => awake.forEach((lab) => lab.recolour());
  let late;
  const changed = new MutationObserver(() => {
    recolour();
    clearTimeout(late);
    if (awake.size) late = setTimeout(recolour, 500);
  });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", recolour);
  // A theme switch made of a checkbox and CSS changes no attribute.
  addEventListener("change", recolour);

  customElements.define("highwater-lab", Lab);
})();
