//! Runs the worker's module on the main thread, for pages that may not start workers.

use std::cell::RefCell;

use gloo_timers::future::TimeoutFuture;
use gloo_worker::{Codec, Postcard};
use highwater_jobs::{Request, Update};
use js_sys::{Object, Promise, Reflect};
use leptos::prelude::document;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::{JsFuture, future_to_promise};

use crate::browser::root;

// The worker's script defines the global `wasm_bindgen`, with the exports of `crates/worker`.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = wasm_bindgen)]
    fn instantiate(options: &Object) -> Promise;

    #[wasm_bindgen(js_namespace = wasm_bindgen)]
    type EncodedJob;

    #[wasm_bindgen(constructor, catch, js_namespace = wasm_bindgen)]
    fn new(request: JsValue) -> Result<EncodedJob, JsValue>;

    #[wasm_bindgen(method, catch)]
    fn advance(job: &EncodedJob) -> Result<JsValue, JsValue>;
}

thread_local! {
    static LOADING: RefCell<Option<Promise>> = const { RefCell::new(None) };
}

/// Runs a job to its end. The module loads once, but a failed load is tried again by the next job.
pub async fn run(
    files: [String; 2],
    request: Request,
    on_update: impl Fn(Update),
) -> Result<(), JsValue> {
    let loading = LOADING.with_borrow_mut(|loading| {
        loading
            .get_or_insert_with(|| future_to_promise(load(files)))
            .clone()
    });
    JsFuture::from(loading)
        .await
        .inspect_err(|_| LOADING.set(None))?;

    let job = EncodedJob::new(Postcard::encode(request))?;
    while let Some(update) = Postcard::decode::<Option<Update>>(job.advance()?) {
        on_update(update);
        // Let the page paint and handle input.
        TimeoutFuture::new(0).await;
    }
    Ok(())
}

async fn load([js, wasm]: [String; 2]) -> Result<JsValue, JsValue> {
    let site = root::route().root();
    let script: web_sys::HtmlElement = document().create_element("script")?.unchecked_into();
    script.set_attribute("src", &format!("{site}{js}"))?;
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
        &format!("{site}{wasm}").into(),
    )?;
    JsFuture::from(instantiate(&options)).await
}
