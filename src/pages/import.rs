//! "My cluster": reads pasted tool output and config files, and shows what a failure would do.

mod answer;
mod brokers;
mod draft;
mod findings;
mod input;
mod paged;
mod partitions;
mod settings;

use std::sync::Arc;

use highwater_i18n::{Text, say};
use highwater_import::{ImportReport, text as words};
use highwater_jobs::{Request, Update};
use leptos::prelude::*;
use leptos::{ev, html};

use crate::browser::observe::on_window;
use crate::browser::{scroll, worker};
use crate::components::job::{JobError, use_job};
use crate::i18n::use_text;
use crate::import_handover;
use answer::OverallResultLabel;
use draft::Draft;
use findings::Findings;
use input::InputPanel;
use settings::SettingsPanel;

#[component]
pub fn ImportPage() -> impl IntoView {
    let text = use_text();
    let draft = Draft::new(text);
    // The report of the present input. An earlier one must not stand beside it, even briefly.
    let report = RwSignal::new(None::<Arc<ImportReport>>);
    // This one outlasts an edit, so that a setting's field keeps the focus. It ends with the text,
    // and so does an invalid value in a field.
    let last_report = RwSignal::new(None::<Arc<ImportReport>>);
    Effect::watch(
        move || draft.replaced.track(),
        move |(), _, _| last_report.set(None),
        false,
    );
    // The element that holds the report's headline.
    let answer = NodeRef::<html::Div>::new();

    Effect::new(move || {
        // The worker starts early, so that it has loaded by the time the user pastes.
        worker::start();
        load_initial_input(text, draft);
    });
    save_on_leaving(draft);

    let job = use_job(
        move || {
            draft.replaced.track();
            report.set(None);
            let sources = draft.sources();
            if sources.is_empty() {
                last_report.set(None);
                return None;
            }
            Some(Request::Import(sources, draft.edits.get()))
        },
        move |update| {
            let Update::Import(result) = update else {
                return;
            };
            if let Err(error) = &result {
                draft.error.set(Some(words::error(text, error)));
            } else if draft.take_scroll_request() {
                // On a phone, the report's headline is below the input.
                scroll::reveal(answer);
            }
            report.set(result.ok().map(Arc::from));
            last_report.set(report.get_untracked());
        },
    );

    let headline = move || match report.get() {
        Some(report) => Some(words::headline(text, &report)),
        None => job.running.get().then(|| say!(text, LossChecksChecking)),
    };
    let label = move || {
        let report = report.get()?;
        let answer = report.assessment.answer();
        let label = words::answer_label(text, &report, answer)?;
        Some(view! { <OverallResultLabel answer label /> })
    };

    // Receives the user's value for a setting that the input left unknown.
    let on_answer = Callback::new(move |edit| {
        // Move the focus to the report's headline, because the answered question's buttons are
        // about to disappear.
        if let Some(answer) = answer.get() {
            let _ = answer.focus();
        }
        draft.edits.write().push(edit);
    });

    let is_idle = move || headline().is_none() && draft.error.read().is_none();
    let busy = move || job.running.get().to_string();
    view! {
        <main id="main" class="tool-page import-page">
            <h1>{say!(text, NavImport)}</h1>
            <p class="tool-intro">{say!(text, ImportIntro)}</p>
            <noscript><p>{say!(text, CheckerNoScript)}</p></noscript>
            <div class="import-columns">
                <InputPanel draft />
                <section
                    class="import-findings"
                    aria-label=say!(text, ImportResults)
                    aria-busy=busy
                >
                    <JobError job />
                    {label}
                    <div class="import-answer" role="status" tabindex="-1" node_ref=answer>
                        {headline}
                    </div>
                    <Show when=is_idle>
                        <p class="import-empty">{say!(text, ImportFormats)}</p>
                    </Show>
                    // Keyed by the report's pointer, so that a new report resets which sections are
                    // open.
                    <For
                        each=move || report.get()
                        key=|report| Arc::as_ptr(report).addr()
                        let:report
                    >
                        <Findings report on_answer />
                    </For>
                </section>
                <Show when=move || last_report.read().is_some()>
                    <SettingsPanel
                        report=Signal::derive(move || last_report.get().unwrap_or_default())
                        edits=draft.edits
                    />
                </Show>
            </div>
        </main>
    }
}

/// Starts with the text that the lab passed on, or else with the draft from before a reload.
fn load_initial_input(text: &Text, draft: Draft) {
    match import_handover::take_pasted_text() {
        Some(content) => draft.paste(&content),
        None => {
            draft.load_saved();
            if import_handover::was_pasted_text_lost() {
                draft.error.set(Some(say!(text, ImportHandoverFailed)));
            }
        }
    }
}

/// Saves the input for a reload or a change of language. If that fails, asks before leaving.
fn save_on_leaving(draft: Draft) {
    // iOS fires only `pagehide`.
    on_window(ev::pagehide, move |_| {
        draft.save();
    });
    on_window(ev::beforeunload, move |event| {
        if !draft.save() {
            event.prevent_default();
        }
    });
}
