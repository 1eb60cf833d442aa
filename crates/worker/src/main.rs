//! Entry point of the web worker. It is a separate package, so that its Cargo profile can optimize
//! for speed.

use gloo_worker::{Codec, Postcard};
use highwater_jobs::{Job, Request};
use wasm_bindgen::prelude::*;

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: talc::wasm::WasmDynamicTalc = talc::wasm::new_wasm_dynamic_allocator();

fn main() {}

/// A job with postcard-encoded messages. `worker_loader.js` runs it in a web worker; where workers
/// are forbidden, the page runs it on its main thread.
#[wasm_bindgen]
pub struct EncodedJob(Job);

#[wasm_bindgen]
impl EncodedJob {
    /// Decodes a request and starts its job.
    #[wasm_bindgen(constructor)]
    pub fn new(request: JsValue) -> EncodedJob {
        EncodedJob(Postcard::decode::<Request>(request).start())
    }

    /// Runs the job until its next update. Returns an encoded `Option<Update>`, which is `None`
    /// once the job has finished.
    pub fn advance(&mut self) -> JsValue {
        Postcard::encode(self.0.next())
    }
}
