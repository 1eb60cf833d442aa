// Writes .br and .gz copies of a site's files, for hosts that serve precompressed content. Usage: compress.mjs FOLDER
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, gzip } from "node:zlib";

/**
 * @param {string} path
 * @returns {Promise<void>}
 */
async function compress(path) {
  const content = await readFile(path);
  await writeFile(`${path}.br`, await promisify(brotliCompress)(content));
  await writeFile(`${path}.gz`, await promisify(gzip)(content, { level: 9 }));
}

const folder = process.argv[2];
const names = await readdir(folder, { recursive: true });
const queue = names.filter((name) => /\.(html|css|js|json|wasm|svg|txt)$/.test(name)).values();
// A few tasks share the queue, which keeps the number of open files low.
await Promise.all(
  Array.from({ length: 4 }, async () => {
    for (const name of queue) await compress(join(folder, name));
  }),
);
