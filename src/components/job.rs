//! Ties a worker job to the life of a component.

use futures::FutureExt;
use futures::future::RemoteHandle;
use highwater_i18n::say;
use highwater_jobs::{Request, Update};
use leptos::prelude::*;

use super::reload::ReloadHint;
use crate::browser::worker;
use crate::i18n::use_text;

/// The state of the job that [`use_job`] runs.
#[derive(Clone, Copy)]
pub struct JobState {
    /// Whether more updates are expected.
    pub running: RwSignal<bool>,
    /// Whether the worker could not be loaded, or stopped responding.
    pub failed: RwSignal<bool>,
    retry: Trigger,
}

/// Runs `request` in the worker. When a signal that it reads changes, the job is cancelled and
/// started again.
pub fn use_job(
    request: impl Fn() -> Option<Request> + 'static,
    on_update: impl Fn(Update) + Copy + 'static,
) -> JobState {
    let job = JobState {
        running: RwSignal::new(false),
        failed: RwSignal::new(false),
        retry: Trigger::new(),
    };

    // Dropping the previous handle cancels its job.
    Effect::new(move |_: Option<Option<RemoteHandle<()>>>| {
        job.retry.track();
        let request = request();
        job.failed.set(false);
        job.running.set(request.is_some());

        let (task, handle) = worker::run(request?, on_update)
            .map(move |result| {
                job.failed.try_set(result.is_err());
                job.running.try_set(false);
            })
            .remote_handle();
        leptos::task::spawn_local(task);
        Some(handle)
    });
    job
}

/// Reports a failed job and offers to retry it.
#[component]
pub fn JobError(job: JobState) -> impl IntoView {
    let text = use_text();
    view! {
        <Show when=move || job.failed.get()>
            <p class="tool-error" role="alert">
                {say!(text, WorkerFailed)}
                <ReloadHint />
                <button class="btn" on:click=move |_| job.retry.notify()>
                    {say!(text, WorkerRetry)}
                </button>
            </p>
        </Show>
    }
}
