//! Entry point of the browser app.

// A run makes many small allocations, which talc serves faster than the default allocator.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

#[cfg(target_arch = "wasm32")]
fn main() {
    highwater::app::start();
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!("Highwater is a web page: `cargo xtask serve` builds and serves it.");
}
