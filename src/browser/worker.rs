//! Runs jobs in the page's one web worker, which is loaded on first use.

mod in_page;

use std::cell::RefCell;

use futures::StreamExt;
use futures::channel::mpsc;
use futures::future::{Either, select};
use gloo_timers::future::TimeoutFuture;
use gloo_worker::{Spawnable, WorkerBridge};
use highwater_worker::{JobWorker, Request, Update};

use super::root;

/// gloo-worker reports neither a failed load nor a crash, so a long silence counts as one.
const TIMEOUT_MS: u32 = 45_000;

thread_local! {
    static WORKER: RefCell<Option<WorkerBridge<JobWorker>>> = const { RefCell::new(None) };
}

/// The worker could not be loaded, or stopped responding.
#[derive(Debug, thiserror::Error)]
#[error("the worker is not responding")]
pub struct WorkerError;

/// Starts the worker if it is not running. Returns false where workers are forbidden, as in a sandboxed frame.
pub fn start() -> bool {
    WORKER.with_borrow_mut(|worker| {
        let loader = format!("{}worker_loader.js", root::route().root());
        // `spawn` panics if the constructor throws, so try that first.
        if worker.is_none()
            && let Ok(probe) = web_sys::Worker::new(&loader)
        {
            probe.terminate();
            *worker = Some(
                JobWorker::spawner()
                    .with_loader(true)
                    .as_module(false)
                    .spawn(&loader),
            );
        }
        worker.is_some()
    })
}

/// Runs a job to its end. Dropping the future cancels it.
pub async fn run(request: Request, on_update: impl Fn(Update)) -> Result<(), WorkerError> {
    if !start() {
        return in_page::run(request, on_update)
            .await
            .map_err(|_| WorkerError);
    }
    let (sender, mut responses) = mpsc::unbounded();
    let forward = move |response| drop(sender.unbounded_send(response));
    let bridge = WORKER
        .with_borrow(|worker| Some(worker.as_ref()?.fork(Some(forward))))
        .ok_or(WorkerError)?;
    bridge.send(Some(request));
    while let Either::Left((response, _)) =
        select(responses.next(), TimeoutFuture::new(TIMEOUT_MS)).await
    {
        let Some(update) = response.flatten() else {
            return Ok(());
        };
        bridge.send(None);
        on_update(update);
    }
    // The next job gets a new worker.
    WORKER.set(None);
    Err(WorkerError)
}
