// Starts the worker from the files that its URL names, and runs one job for each port that it receives.
const files = new URLSearchParams(location.search);
const [js, wasm] = ["js", "wasm"].map((name) => files.get(name) ?? "");
// A failure may be a cached one from a deployment in progress, so the second attempt bypasses the cache.
const retry = `?retry=${Date.now()}`;
try {
  importScripts(js);
} catch {
  importScripts(js + retry);
}
// @ts-expect-error The imported script declares this global, with the exports of crates/worker.
const bindings = wasm_bindgen;
const loaded = bindings({ module_or_path: wasm }).catch(() => bindings({ module_or_path: wasm + retry }));

/**
 * Sends the next update for each `true` on the port, and frees the job on `false`.
 * @param {MessageEvent} event
 */
function startJob({ data: request, ports: [port] }) {
  const job = new bindings.EncodedJob(request);
  port.onmessage = ({ data: proceed }) => (proceed ? port.postMessage(job.advance()) : job.free());
}

/**
 * Throws outside the promise: an uncaught error reaches the page, but an unhandled rejection does not.
 * @param {unknown} error
 */
function fail(error) {
  setTimeout(() => {
    throw error;
  });
}

loaded.catch(fail);
addEventListener("message", (event) => loaded.then(() => startJob(event)).catch(fail));
