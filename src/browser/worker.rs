//! Runs jobs in the page's one web worker, which is loaded on first use.
//!
//! This uses `web_sys::Worker` directly, because gloo-worker reports neither a failed load nor a
//! crash.

mod in_page;

use std::cell::{Cell, RefCell};

use futures::StreamExt;
use futures::channel::mpsc;
use futures::future::{Either, select};
use gloo_events::EventListener;
use gloo_timers::future::TimeoutFuture;
use gloo_worker::{Codec, Postcard};
use highwater_jobs::{Request, Update};
use js_sys::{Array, Date, encode_uri_component};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageChannel, MessageEvent, MessagePort, Worker};

use super::{assets, root};

/// How long to wait for each response from the worker. The timeout keeps a stalled worker download
/// from hanging the job.
const TIMEOUT_MS: u32 = 45_000;

thread_local! {
    static WORKER: RefCell<Option<Worker>> = const { RefCell::new(None) };
    static HAS_FAILED: Cell<bool> = const { Cell::new(false) };
}

/// The worker could not be loaded, or stopped responding.
#[derive(Debug, thiserror::Error)]
#[error("the worker is not responding")]
pub struct WorkerError;

impl From<JsValue> for WorkerError {
    fn from(_: JsValue) -> Self {
        WorkerError
    }
}

/// Returns the worker, starting it if necessary. Returns `None` where workers are forbidden, as in
/// a sandboxed frame.
pub fn start() -> Option<Worker> {
    WORKER.with_borrow_mut(|worker| {
        if worker.is_none() {
            let [js, wasm] = files().map(|path| encode_uri_component(&path));
            let loader = format!(
                "{}worker_loader.js?js={js}&wasm={wasm}",
                root::route().root()
            );
            let started = worker.insert(Worker::new(&loader).ok()?);
            EventListener::once(started, "error", |_| discard()).forget();
        }
        worker.clone()
    })
}

/// Stops a failed worker, so that the next job starts a new one.
fn discard() {
    HAS_FAILED.set(true);
    if let Some(worker) = WORKER.take() {
        worker.terminate();
    }
}

/// The paths of the worker's script and module. After a failure they bypass the cache, which may
/// hold the error.
fn files() -> [String; 2] {
    ["worker-js", "worker-wasm"].map(assets::path).map(|path| {
        if HAS_FAILED.get() {
            format!("{path}?retry={}", Date::now() as u64)
        } else {
            path
        }
    })
}

/// Runs a job to its end. Dropping the future cancels it.
pub async fn run(request: Request, on_update: impl Fn(Update)) -> Result<(), WorkerError> {
    let result = match start() {
        Some(worker) => run_in(&worker, request, on_update).await,
        None => in_page::run(files(), request, on_update)
            .await
            .map_err(WorkerError::from),
    };
    result.inspect_err(|_| discard())
}

async fn run_in(
    worker: &Worker,
    request: Request,
    on_update: impl Fn(Update),
) -> Result<(), WorkerError> {
    let channel = MessageChannel::new()?;
    let port = JobPort(channel.port1());

    let (sender, mut responses) = mpsc::unbounded();
    let closer = sender.clone();
    let _on_error = EventListener::new(worker, "error", move |_| closer.close_channel());
    let _on_message = EventListener::new(&port.0, "message", move |event| {
        let _ = sender.unbounded_send(event.unchecked_ref::<MessageEvent>().data());
    });

    port.0.start();
    worker.post_message_with_transfer(&Postcard::encode(request), &Array::of1(&channel.port2()))?;
    port.request_update()?;

    // Only a response of `None` completes the job. A closed channel or a timeout is a failure.
    while let Either::Left((Some(response), _)) =
        select(responses.next(), TimeoutFuture::new(TIMEOUT_MS)).await
    {
        let Some(update) = Postcard::decode::<Option<Update>>(response) else {
            return Ok(());
        };
        port.request_update()?;
        on_update(update);
    }
    Err(WorkerError)
}

/// The page's end of a job's channel (see `worker_loader.js`). Dropping it frees the job.
/// The worker answers the message `true` with the next update, and frees the job on `false`.
struct JobPort(MessagePort);

impl JobPort {
    fn request_update(&self) -> Result<(), JsValue> {
        self.0.post_message(&JsValue::TRUE)
    }
}

impl Drop for JobPort {
    fn drop(&mut self) {
        let _ = self.0.post_message(&JsValue::FALSE);
        self.0.close();
    }
}
