//! A run's outcome. This module has a figure's four tiles with their cause, `short` has one result
//! with its reason, and `full` has everything.

pub mod cause;
pub mod full;
pub mod short;
pub mod tiles;

use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::say;
use highwater_lab::cause::Cause;
use highwater_lab::session::playback::Progress;
use leptos::html::Div;
use leptos::prelude::*;

use self::full::Findings;
use self::tiles::AnswerTiles;
use super::live::{CauseOfRun, PresentCause, use_causes};
use super::remark::{NoEffectRemark, UndoFlip};
use crate::browser::fit::shrink_to_fit;
use crate::i18n::{use_run_text, use_text};
use crate::store::use_lab;

/// Shows the outcome of run A, and of run B during a comparison. It is hidden while
/// `Session::until` is set, so that it does not give away the answer to a prediction question.
/// During live play, it has the tiles and the cause of the present.
#[component]
pub fn Verdict() -> impl IntoView {
    let lab = use_lab();
    let revealed = lab.select(|session| session.until().is_none());
    let has_errors = lab.select(|session| !session.errors().is_empty());
    let progress = lab.select(|session| (!session.is_live()).then(|| session.progress()));

    view! {
        <div
            class="verdict"
            class:verdict-live=lab.is_live
            class:verdict-pair=move || lab.run_b.read().is_some()
            class:verdict-waiting=move || progress.get() == Some(Progress::Playing)
            hidden=move || !revealed.get()
            role="status"
            aria-label=say!(use_text(), VerdictLabel)
        >
            <Show when=move || revealed.get()>
                <AnswerTiles />
                <Show when=move || !has_errors.get()>
                    <Show when=move || !lab.is_live.get() fallback=PresentCause>
                        <Explanation progress />
                        <NoEffectRemark />
                    </Show>
                </Show>
            </Show>
        </div>
    }
}

/// The cause of the whole run's outcome, with every finding behind a disclosure.
#[component]
fn Explanation(progress: Memo<Option<Progress>>) -> impl IntoView {
    let causes = use_causes();
    let has_reply = Memo::new(move |_| causes.read().iter().any(|(_, it)| it.is_reply));
    let is_open = RwSignal::new(false);

    let text = use_text();
    let line = move |(letter, cause): CauseOfRun| {
        let words = text.sentences(cause.sentences);
        view! {
            <p class="verdict-cause" hidden=words.is_empty()>
                {letter.map(|letter| view! { <b class="run-letter">{letter}</b>" " })}
                {with_non_breaking_durations(&words)}" "
            </p>
        }
    };
    // The entries of a single run take the place of its key entry, if they fit.
    let lab = use_lab();
    let run_text = use_run_text();
    let entries = Memo::new(move |_| {
        let run = lab.run.get();
        let text = &run_text.get();
        let cause = Cause::of_result(text, &run, None, run.answer().main_part());
        let is_wanted = cause.key.is_some() && lab.run_b.read().is_none() && !has_reply.get();
        is_wanted.then(|| with_non_breaking_durations(&cause.run_on(text)))
    });
    let node = NodeRef::<Div>::new();
    let has_entries = RwSignal::new(false);
    let restore = move || {
        has_entries.set(entries.read().is_some());
        !is_open.get()
    };
    shrink_to_fit(node, restore, move |_, _| {
        has_entries.set(false);
        false
    });
    let words = move || match entries
        .get()
        .filter(|_| has_entries.get() && !is_open.get())
    {
        Some(entries) => {
            view! { <p class="verdict-cause verdict-entries">{entries}" "</p> }.into_any()
        }
        None => causes.get().into_iter().map(line).collect_view().into_any(),
    };

    view! {
        <div class="verdict-words" node_ref=node>
            <small class="verdict-label" hidden=move || progress.get() != Some(Progress::Midway)>
                {say!(use_text(), EndResult)}
            </small>
            {words}
            <UndoFlip has_reply />
            <Disclosure is_open />
            <Show when=move || is_open.get()><div class="verdict-full"><Findings /></div></Show>
        </div>
    }
}

/// The button that opens and closes the full verdict of a figure.
#[component]
pub fn Disclosure(is_open: RwSignal<bool>) -> impl IntoView {
    let text = use_text();
    view! {
        <button
            type="button"
            class="link"
            aria-expanded=move || is_open.get().to_string()
            on:click=move |_| is_open.update(|open| *open = !*open)
        >
            {move || if is_open.get() { say!(text, VerdictCollapse) } else { say!(text, VerdictExpand) }}
        </button>
    }
}
