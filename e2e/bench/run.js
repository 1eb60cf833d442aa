// One round of the browser benchmarks. With --baseline, only those whose budget is relative to the baseline release.
import { load, longRun, toggle } from "./lab.js";
import { checker, clusterImport, lesson } from "./pages.js";

await load();
await toggle(1);
await toggle(4);
if (!process.argv.includes("--baseline")) {
  for (const benchmark of [longRun, checker, lesson, clusterImport]) await benchmark();
}
