// Bundles the current folder's main.jsx, with React and any MDX that it imports, into out/main.js for production.
import { fileURLToPath } from "node:url";
import mdx from "@mdx-js/esbuild";
import { build } from "esbuild";

await build({
  entryPoints: ["main.jsx"],
  outfile: "out/main.js",
  bundle: true,
  minify: true,
  jsx: "automatic",
  nodePaths: [fileURLToPath(new URL("node_modules", import.meta.url))],
  plugins: [mdx()],
});
