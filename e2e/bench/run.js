// Runs the browser benchmark that the argument names. Without an argument, lists the benchmarks of one round.
import { galleryFigure } from "./gallery.js";
import { frontPage, load, longRun, toggleInLab, toggleInWidget } from "./lab.js";
import { checker, clusterImport, lesson, lessonLanes, walkthrough } from "./pages.js";
import { runningCluster, runningClusterMemory, toggleInLongTraffic } from "./traffic.js";
import { post } from "./widgets.js";

const BENCHMARKS = [galleryFigure, frontPage, load, toggleInLab, toggleInWidget, toggleInLongTraffic, lesson, lessonLanes, walkthrough, longRun, post, checker, clusterImport];
// A page has only one first click or first answer, so these open several pages in a round.
const REPEATED = [toggleInLab, checker, clusterImport, toggleInLab];
// Their budgets need no baseline, so `cargo xtask bench` runs these by name, on this build alone.
const WITHOUT_BASELINE = [runningCluster, runningClusterMemory];

const wanted = process.argv[2];
if (wanted === undefined) {
  for (const { name } of [...BENCHMARKS, ...REPEATED]) console.log(name);
} else {
  const all = [...BENCHMARKS, ...WITHOUT_BASELINE];
  const benchmark = all.find(({ name }) => name === wanted);
  if (!benchmark) throw new Error(`found ${wanted}, expected one of ${all.map(({ name }) => name).join(", ")}`);
  await benchmark();
}
