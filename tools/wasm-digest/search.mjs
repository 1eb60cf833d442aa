// The wasm half of the checker's figures in `cargo xtask bench`, in a browser: one line a search, `name states seconds bytes`,
// as `benches/search.rs` prints them. The bytes are those of the module's whole memory.

/** How often each search is made: of each slice the fastest time counts, so the compiler's work is not measured. */
const REPEATS = 2;

/** Makes each of the searches named. */
export async function measure(module, ...names) {
  const lines = [];
  for (const [number, name] of names.entries()) {
    const fastest = [];
    let exports;
    for (let repeat = 0; repeat < REPEATS; repeat++) {
      // Memory never shrinks: each search gets one of its own.
      ({ exports } = await WebAssembly.instantiate(module, {}));
      if (exports.search_begin(number) !== 1) {
        throw new Error(`there is no search ${name}`);
      }
      for (let slice = 0, over = false; !over; slice++) {
        const start = performance.now();
        over = exports.search_slice() === 1;
        fastest[slice] = Math.min(fastest[slice] ?? Infinity, performance.now() - start);
      }
    }
    const took = fastest.reduce((sum, slice) => sum + slice, 0) / 1000;
    lines.push(`${name} ${exports.search_states()} ${took} ${exports.memory.buffer.byteLength}`);
  }
  return lines;
}
