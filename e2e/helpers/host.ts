// A blog's web server. It has its own port, so its origin differs from Highwater's.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";

const TYPES: Record<string, string> = { ".js": "text/javascript", ".css": "text/css", ".wasm": "application/wasm", ".svg": "image/svg+xml", ".png": "image/png", ".txt": "text/plain" };

export interface Host {
  /** `http://127.0.0.1:PORT`. */
  origin: string;
  /** Publishes a page or another file, and returns its URL. */
  put(path: string, content: string | Buffer, headers?: Record<string, string>): string;
  close(): Promise<void>;
}

export async function host(): Promise<Host> {
  const pages = new Map<string, { content: string | Buffer; headers: Record<string, string> }>();
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? "/", "http://host").pathname;
    const page = pages.get(path);
    if (!page) {
      // The browser asks for an icon by itself.
      response.writeHead(path === "/favicon.ico" ? 204 : 404).end();
      return;
    }
    response.writeHead(200, { "Content-Type": TYPES[extname(path)] ?? "text/html; charset=utf-8", ...page.headers }).end(page.content);
  });
  await new Promise<void>((ready) => server.listen(0, "127.0.0.1", ready));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    origin,
    put(path, content, headers = {}) {
      pages.set(path, { content, headers });
      return origin + path;
    },
    close: () =>
      new Promise((closed) => {
        server.closeAllConnections();
        server.close(() => closed());
      }),
  };
}

/** The text of a blog post around something embedded. */
export function post(inside: string, { lang = "en", head = "", style = "", filler = 1 } = {}): string {
  const words = "A paragraph of the post, as long as such paragraphs are, about what the partition does next. ".repeat(4);
  const paragraphs = `<p>${words}</p>`.repeat(filler);
  return `<!DOCTYPE html><html lang="${lang}"><head><meta charset="utf-8"><title>A post</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>body { margin: 0 auto; max-width: 720px; padding: 0 16px; font: 16px/1.6 sans-serif; background: #fff; color: #222 } ${style}</style>
${head}</head><body><main><h1>A post</h1>${paragraphs}${inside}${paragraphs}</main></body></html>`;
}
