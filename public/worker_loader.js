// Starts the worker. Trunk's own loader calls wasm-bindgen in a deprecated way, which logs a warning.
importScripts("./worker.js");
// @ts-expect-error worker.js declares this global.
wasm_bindgen({ module_or_path: "./worker_bg.wasm" });
