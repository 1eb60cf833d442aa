// One round of the browser benchmarks.
import { galleryFigure } from "./gallery.js";
import { load, longRun, toggleInLab, toggleInWidget } from "./lab.js";
import { checker, clusterImport, lesson, lessonLanes, walkthrough } from "./pages.js";
import { post } from "./widgets.js";

for (const benchmark of [galleryFigure, load, toggleInLab, toggleInWidget, lesson, lessonLanes, walkthrough, longRun, post, checker, clusterImport]) {
  await benchmark();
}
