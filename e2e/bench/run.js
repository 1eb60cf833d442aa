// One round of the browser benchmarks. `cargo xtask bench` passes --baseline when the site is the last release's.
import { galleryFigure } from "./gallery.js";
import { load, longRun, toggleInLab, toggleInWidget } from "./lab.js";
import { checker, clusterImport, lesson } from "./pages.js";
import { post } from "./widgets.js";

for (const benchmark of [galleryFigure, load, toggleInLab, toggleInWidget, lesson, longRun, post, checker, clusterImport]) {
  await benchmark();
}
