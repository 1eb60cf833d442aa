//! Entry point of the web worker. It is a package of its own, so that it can have a faster profile than the app.

use gloo_worker::{Bincode, Codec};
use highwater_jobs::{Job, Request};
use wasm_bindgen::prelude::*;

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {}

/// A job as seen by `worker_loader.js`, or by a page that may not start workers and loads this module itself.
#[wasm_bindgen]
pub struct EncodedJob(Job);

#[wasm_bindgen]
impl EncodedJob {
    /// Starts an encoded request.
    #[wasm_bindgen(constructor)]
    pub fn new(request: JsValue) -> EncodedJob {
        EncodedJob(Bincode::decode::<Request>(request).start())
    }

    /// Returns the next update, encoded.
    pub fn advance(&mut self) -> JsValue {
        Bincode::encode(self.0.next())
    }
}
