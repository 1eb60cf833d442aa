// Shows the static front page in the visitor's language, or hides it until the lab has loaded.
(() => {
  const root = document.documentElement;
  const isFront = root.dataset.page === "front";
  if (!isFront && root.dataset.page !== "lab") return;
  if (isFront && root.lang === "en") return;
  root.dataset.static = "hidden";
  addEventListener("DOMContentLoaded", () => {
    const screen = document.querySelector(`template[lang="${root.lang}"]`);
    if (screen instanceof HTMLTemplateElement) {
      for (const part of [...screen.content.children]) document.getElementById(part.id)?.replaceWith(part);
    }
    if (isFront) delete root.dataset.static;
    else document.querySelector(".until-ready")?.remove();
  });
})();
