//! Runs the worker's module on the main thread, for pages that may not start workers.

use gloo_timers::future::TimeoutFuture;
use gloo_worker::{Bincode, Codec};
use highwater_worker::{Request, Update};
use js_sys::{Object, Promise, Reflect};
use leptos::prelude::document;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

use crate::browser::root;

// `worker.js` defines the global `wasm_bindgen`, with the exports of `src/bin/worker.rs`.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = wasm_bindgen)]
    fn instantiate(options: &Object) -> Promise;

    #[wasm_bindgen(js_namespace = wasm_bindgen)]
    type InPageJob;

    #[wasm_bindgen(constructor, catch, js_namespace = wasm_bindgen)]
    fn new(request: JsValue) -> Result<InPageJob, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn advance(job: &InPageJob) -> Result<JsValue, JsValue>;
}

thread_local! {
    static LOADED: Promise = future_to_promise(load());
}

pub async fn run(request: Request, on_update: impl Fn(Update)) -> Result<(), JsValue> {
    JsFuture::from(LOADED.with(Promise::clone)).await?;
    let job = InPageJob::new(Bincode::encode(request))?;
    while let Some(update) = Bincode::decode::<Option<Update>>(job.advance()?) {
        on_update(update);
        // Let the page paint and handle input.
        TimeoutFuture::new(0).await;
    }
    Ok(())
}

async fn load() -> Result<JsValue, JsValue> {
    let site = root::route().root();
    let script: web_sys::HtmlElement = document().create_element("script")?.unchecked_into();
    script.set_attribute("src", &format!("{site}worker.js"))?;
    document()
        .body()
        .ok_or(JsValue::NULL)?
        .append_child(&script)?;
    JsFuture::from(Promise::new(&mut |resolve, reject| {
        script.set_onload(Some(&resolve));
        script.set_onerror(Some(&reject));
    }))
    .await?;
    let options = Object::new();
    Reflect::set(
        &options,
        &"module_or_path".into(),
        &format!("{site}worker_bg.wasm").into(),
    )?;
    JsFuture::from(instantiate(&options)).await
}
