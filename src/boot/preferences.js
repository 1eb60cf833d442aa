// Stores the choices in the header's menu, which also works on pages without the app.
(() => {
  const root = document.documentElement;

  /**
   * @param {string} key
   * @param {string} value Empty to remove the key.
   */
  function store(key, value) {
    try {
      if (value) localStorage.setItem(`highwater.${key}`, value);
      else localStorage.removeItem(`highwater.${key}`);
    } catch {
      // Storage is blocked, so the choice holds for this page only.
    }
  }

  addEventListener("change", ({ target }) => {
    if (!(target instanceof HTMLInputElement && target.matches("#preferences [name=theme]"))) return;
    store("theme", target.value);
    if (target.value) root.dataset.theme = target.value;
    else delete root.dataset.theme;
  });

  addEventListener("click", ({ target }) => {
    if (!(target instanceof HTMLElement)) return;
    if (target.matches("[popovertarget=preferences]")) {
      const radio = document.querySelector(`#preferences [value="${root.dataset.theme ?? ""}"]`);
      if (radio instanceof HTMLInputElement) radio.checked = true;
    } else if (target instanceof HTMLAnchorElement && target.matches("#preferences a")) {
      store("language", target.hreflang);
      // Keep the lesson step or the checker's settings.
      if (!["front", "lab"].includes(root.dataset.page ?? "")) Object.assign(target, { search: location.search, hash: location.hash });
    }
  });
})();
