// Real site generators, each run with its production settings on a folder of sources, and a real preview server.
import { execFileSync, spawn } from "node:child_process";
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { post } from "./host";
import { freePort } from "./port";

const MODULES = resolve("blog-tools/node_modules");

export interface Generator {
  /** The name in Share's menu of platforms. */
  platform: string;
  /** The URL path under which the site is published. */
  base: string;
  /** Builds a site whose page `post/` has this Markdown. Returns the output folder. */
  build(root: string, markdown: string): string;
}

export function write(root: string, path: string, content: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
}

export const hugo: Generator = {
  platform: "Hugo",
  base: "/blog/",
  build(root, markdown) {
    write(root, "hugo.toml", `baseURL = "/blog/"\ndisableKinds = ["home", "taxonomy", "term"]`);
    write(root, "layouts/_default/single.html", post("{{ .Content }}", { filler: 0 }));
    write(root, "content/post.md", `---\ntitle: A post\n---\n${markdown}`);
    execFileSync(process.env.HIGHWATER_HUGO ?? "hugo", ["--minify", "--config", "hugo.toml"], { cwd: root });
    return join(root, "public");
  },
};

export const eleventy: Generator = {
  platform: "Eleventy",
  base: "/",
  build(root, markdown) {
    write(root, "_includes/post.liquid", post("{{ content }}", { filler: 0 }));
    write(root, "post.md", `---\nlayout: post.liquid\n---\n${markdown}`);
    execFileSync(process.execPath, [join(MODULES, "@11ty/eleventy/cmd.cjs")], { cwd: root });
    return join(root, "_site");
  },
};

/** React renders the post after the layout has loaded `embed.js`, as it does when a reader navigates within a site. */
export const mdx: Generator = {
  platform: "MDX",
  base: "/",
  build(root, markdown) {
    const head = `<script async src="/highwater/embed.js"></script><script type="module" src="/main.js"></script>`;
    write(root, "out/post/index.html", post(`<div id="post"></div>`, { filler: 0, head }));
    write(root, "post.mdx", markdown);
    write(
      root,
      "main.jsx",
      `import { createRoot } from "react-dom/client";
       import Post from "./post.mdx";
       customElements.whenDefined("highwater-lab").then(() => createRoot(document.getElementById("post")).render(<Post />));`,
    );
    cpSync(join(root, "public"), join(root, "out"), { recursive: true });
    execFileSync(process.execPath, [resolve("blog-tools/bundle-mdx.mjs")], { cwd: root });
    return join(root, "out");
  },
};

/** Starts `npx serve` on a folder, with its default of redirecting `page.html?query` to `page`. It may not be listening yet. */
export async function serve(folder: string): Promise<{ origin: string; stop(): void }> {
  const address = `127.0.0.1:${await freePort()}`;
  const options = ["--listen", `tcp://${address}`, "--no-clipboard", "--no-port-switching", "--no-compression", folder];
  const server = spawn(process.execPath, [join(MODULES, "serve/build/main.js"), ...options], {
    env: { ...process.env, NO_UPDATE_CHECK: "1" },
    stdio: ["ignore", "ignore", "inherit"],
  });
  return { origin: `http://${address}`, stop: () => server.kill() };
}
