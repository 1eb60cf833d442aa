//! Entry point of the web worker. It does not use the app's library, so it contains no Leptos.

use gloo_worker::{Bincode, Codec, Registrable};
use highwater_worker::{Job, JobWorker, Request};
use wasm_bindgen::prelude::*;

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {
    if cfg!(target_arch = "wasm32") && web_sys::window().is_none() {
        JobWorker::registrar().register();
    }
}

/// A job for a page that may not start workers and has loaded this module itself.
#[wasm_bindgen]
pub struct InPageJob(Job);

#[wasm_bindgen]
impl InPageJob {
    /// Starts an encoded request.
    #[wasm_bindgen(constructor)]
    pub fn new(request: JsValue) -> InPageJob {
        InPageJob(Bincode::decode::<Request>(request).start())
    }

    /// Returns the next update, encoded.
    pub fn advance(&mut self) -> JsValue {
        Bincode::encode(self.0.next())
    }
}
