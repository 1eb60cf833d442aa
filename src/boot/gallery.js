// Tidies up after a figure of the gallery, which CSS shows and hides by the URL's fragment.
(() => {
	if (document.documentElement.dataset.page !== "gallery") return;

	addEventListener("hashchange", ({ oldURL }) => {
		const closed = document.getElementById(new URL(oldURL).hash.slice(1));
		if (!closed?.matches(".gallery-figure:not(:target)")) return;

		// A hidden modal dialog would leave the page inert.
		closed.querySelector("dialog")?.close();
		// A hidden widget would keep playing. Reinserting it unloads its frame until it is shown again.
		const widget = closed.querySelector("highwater-lab");
		widget?.parentElement?.append(widget);
		// Back restores the scroll position, but not the focus.
		const tile = document.getElementById(`tile-${closed.id}`);
		tile?.focus({ preventScroll: true });
	});

	// The skip link's own fragment would close the figure.
	addEventListener("click", (event) => {
		const figure = document.querySelector(".gallery-figure:target");
		const { target } = event;
		const isSkip = target instanceof Element && target.matches(".skip");
		if (!(isSkip && figure instanceof HTMLElement)) return;
		event.preventDefault();
		figure.focus();
	});
})();
