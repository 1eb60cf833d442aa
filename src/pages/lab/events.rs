//! The run in words: the transcript, the rule behind the current event, and what a record is
//! waiting for.

use highwater_core::kafka::ids::EventId;
use highwater_diagram::side::Side;
use highwater_i18n::arg::{millis, record_range};
use highwater_i18n::because::{Narrator, because};
use highwater_i18n::transcript::{Detail, transcript, verdict_text};
use highwater_i18n::{say, waits};
use highwater_lab::session::{Command, Session};
use leptos::prelude::*;

use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;
use crate::store::use_lab;

const PAGE_SIZE: usize = 200;

#[component]
pub fn EventsView() -> impl IntoView {
    let current = use_lab().select(Session::event_id);
    view! {
        <div class="lab-columns lab-events">
            <div><CurrentEvent current /></div>
            <Transcript current />
        </div>
    }
}

#[component]
fn SeekButton(event: EventId, label: String) -> impl IntoView {
    let lab = use_lab();
    view! {
        <button
            type="button"
            class="link"
            on:click=move |_| lab.dispatch(Command::SeekEvent(event))
        >
            {label}
        </button>
    }
}

#[component]
fn CurrentEvent(current: Memo<Option<EventId>>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let current_b =
        lab.select(|session| Some(session.compared()?.result.moments.at(session.playhead())?.1));
    let in_b = move || {
        let result = lab.run_b.get()?.result.clone();
        let sentence = because(text, &result.run, result.event(current_b.get()?)?).text;
        Some(say!(text, InRun, run = Side::B.letter(), text = sentence))
    };

    let explanation = move || {
        let result = lab.run.get();
        let event = result.event(current.get()?)?;
        let narrator = Narrator::new(text, &result.run);
        let sentence = narrator.because(event);
        let numbers = narrator.numbers(&event.cause);
        let has_details = !numbers.is_empty() || !sentence.links.is_empty();

        let numbers = numbers.into_iter().map(|number| {
            let value = match number.set_by {
                Some(event) => view! { <SeekButton event label=number.value /> }.into_any(),
                None => number.value.into_any(),
            };
            view! { <dt>{number.label}</dt><dd>{value}</dd> }
        });
        let sources = sentence.links.into_iter().map(|link| {
            view! {
                <li>
                    <a href=link.url target="_blank" rel="noopener noreferrer" translate="no">
                        {link.label}
                    </a>
                </li>
            }
        });

        Some(view! {
            <p>{sentence.text}</p>
            <details hidden=!has_details>
                <summary>{say!(text, Numbers)}</summary>
                <dl>{numbers.collect_view()}</dl>
                <ul>{sources.collect_view()}</ul>
            </details>
        })
    };

    view! {
        <section class="lab-card">
            <h2 class="h">{move || say!(text, BecauseAt, time = lab.playhead.get().at)}</h2>
            <Show when=move || current.get().is_none()><p>{say!(text, NothingYet)}</p></Show>
            {explanation}
            <p>{in_b}</p>
        </section>
    }
}

#[component]
fn Transcript(current: Memo<Option<EventId>>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let limit = RwSignal::new(PAGE_SIZE);
    let count = lab.select(|session| {
        let moments = &session.result().moments;
        session
            .horizon()
            .map_or(moments.len(), |last| moments.count_up_to(last))
    });
    let listed = Memo::new(move |_| count.get().min(limit.get()));
    let remaining = move || count.get().saturating_sub(limit.get());

    let content = Signal::derive(move || {
        let result = lab.run.get();
        format!(
            "{}\n{}",
            transcript(text, &result.run, Detail::Plain),
            verdict_text(text, &result.run)
        )
    });

    let lines = move || {
        let result = lab.run.get();
        let narrator = Narrator::new(text, &result.run);
        let events = result
            .moments
            .iter()
            .take(listed.get())
            .filter_map(|(_, id)| result.event(id));
        events
            .map(|event| {
                let id = event.id;
                let label = millis(event.at);
                view! {
                    <li aria-current=move || (current.get() == Some(id)).then_some("step")>
                        <SeekButton event=id label />
                        <span>{narrator.because(event).text}</span>
                    </li>
                }
            })
            .collect_view()
    };

    view! {
        <section class="lab-transcript">
            <div class="lab-row">
                <h2 class="h">{say!(text, Transcript)}</h2>
                <CopyButton content label=say!(text, CopyTranscript) />
            </div>
            <ol aria-label=say!(text, Transcript)>{lines}</ol>
            <button
                type="button"
                class="btn"
                hidden=move || remaining() == 0
                on:click=move |_| *limit.write() += PAGE_SIZE
            >
                {move || say!(text, TranscriptMore, n = remaining().min(PAGE_SIZE))}
            </button>
        </section>
    }
}

/// Explains why the selected record is not yet acknowledged, committed or visible at the playhead.
#[component]
pub fn RecordWaitExplanation() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let reasons = move || {
        let result = lab.run.get();
        let selected = lab.selected.get()?;
        let record = result
            .verdict
            .records
            .iter()
            .find(|record| record.record == selected)?;
        Some(view! {
            <h2 class="h">{say!(text, WhyNotOf, record = record_range(selected, 1))}</h2>
            <p>
                {text.sentences(waits::explain_record_wait(text, &result.run, &result.impact, record, lab.playhead.get()))}
            </p>
        })
    };

    view! {
        <section class="lab-card lab-why-not">
            <Show when=move || lab.selected.get().is_none()><p>{say!(text, WhyNotHint)}</p></Show>
            {reasons}
        </section>
    }
}
