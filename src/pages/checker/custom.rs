//! "Advanced": one search with the user's faults, bounds and property.

use highwater_checker::{Outcome, SearchReport, SettingOverrides, text as words};
use highwater_i18n::say;
use highwater_jobs::{Request, Update};
use js_sys::Date;
use leptos::prelude::*;

use super::form::SearchForm;
use crate::components::job::{JobError, use_job};
use crate::components::script_link::ScriptLink;
use crate::i18n::use_text;

#[component]
pub fn CustomSearch(query: RwSignal<SettingOverrides>) -> impl IntoView {
    let text = use_text();
    // Setting the start time (ms since the epoch) starts a search, and clearing it cancels it.
    let started_at = RwSignal::new(None::<f64>);
    let report = RwSignal::new(None::<SearchReport>);
    let seconds = RwSignal::new(0.0);

    let job = use_job(
        move || {
            started_at
                .get()
                .map(|_| Request::Search(query.get_untracked()))
        },
        move |update| {
            if let (Update::Search(update), Some(start)) = (update, started_at.get_untracked()) {
                seconds.set((Date::now() - start) / 1000.0);
                report.set(Some(update));
            }
        },
    );

    // Cancel the search and clear its result when the query changes, because the result no longer
    // applies.
    Effect::new(move || {
        query.track();
        started_at.set(None);
        report.set(None);
    });

    let start_or_stop = move |_| {
        if job.running.get() {
            started_at.set(None);
            if let Some(report) = report.write().as_mut() {
                report.outcome.get_or_insert(Outcome::Unknown(report.depth));
            }
        } else {
            report.set(Some(SearchReport::default()));
            started_at.set(Some(Date::now()));
        }
    };

    let progress = move || {
        let report = report.get()?;
        Some(say!(
            text,
            CustomProgress,
            states = report.states,
            depth = report.depth,
            queue = report.queued,
            speed = (report.states as f64 / f64::max(seconds.get(), 0.001)) as u64,
            megabytes = report.bytes.div_ceil(1_000_000),
            seconds = format!("{:.1}", seconds.get()),
        ))
    };
    let answer = move || {
        let outcome = report.get()?.outcome?;
        let property = query.read().value("property");
        Some(view! { <SearchResult outcome property /> })
    };
    let open = query.read_untracked().is_custom();

    view! {
        <details class="checker-advanced" open=open>
            <summary>{say!(text, CustomTitle)}</summary>
            <p class="quiet">
                {text.sentences([say!(text, CustomTableBounds), words::describe_bounds(text)])}
            </p>
            <p class="quiet">{say!(text, CustomIntro)}</p>
            <SearchForm query />
            <div class="checker-run">
                <button
                    class="btn main"
                    disabled=move || query.read().question().is_err()
                    on:click=start_or_stop
                >
                    {move || if job.running.get() { say!(text, CustomStop) } else { say!(text, CustomStart) }}
                </button>
                <div>
                    <JobError job />
                    <div role="status" aria-label=say!(text, CustomResult)>{answer}</div>
                    <p class="quiet">{progress}</p>
                </div>
            </div>
        </details>
    }
}

#[component]
fn SearchResult(outcome: Outcome, property: String) -> impl IntoView {
    let text = use_text();
    let (sentence, script) = match outcome {
        Outcome::Safe => (say!(text, CustomHolds, name = property), None),
        Outcome::Violated { events, script } => (
            say!(text, CustomViolated, name = property, n = events),
            script,
        ),
        Outcome::Unknown(events) => (say!(text, CustomStopped, n = events), None),
        Outcome::NothingAcknowledged => (say!(text, CustomVacuous, name = property), None),
        Outcome::DependsOn(names) => (
            say!(text, CheckResultDependsOn, names = names.join(", ")),
            None,
        ),
        Outcome::Unsupported(reason) => (say!(text, CheckerUnsupported, reason), None),
    };

    let title = sentence.clone();
    let replay = script.map(|script| {
        view! {
            <ScriptLink script=script.clone() title label=say!(text, CustomOpen) at_end=true />
            <details>
                <summary>{say!(text, CustomScript)}</summary>
                <pre class="well mono" translate="no" tabindex="0">{script}</pre>
            </details>
        }
    });
    view! { <p class="strong">{sentence}</p> {replay} }
}
