//! The parts of a page that only live play needs.

use highwater_core::sim::Instant;
use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::Part;
use highwater_i18n::say;
use highwater_lab::cause;
use highwater_lab::session::Session;
use highwater_lab::session::present::Present;
use leptos::html::Div;
use leptos::prelude::*;

use super::playback::SkipToEnd;
use super::playback::caption::name_differing_runs;
use super::verdict::cause::use_forecast;
use crate::browser::fit::{fold_last, shrink_to_fit, unfold_all};
use crate::i18n::{use_run_text, use_text};
use crate::store::{Lab, use_lab};

/// The words under the tiles, for one run.
#[derive(Clone, PartialEq)]
pub struct Cause {
    pub sentences: Vec<String>,
    /// Whether a count in the words grows with every send. Screen readers must not hear each one.
    pub is_counting: bool,
    /// Whether the words are the reply to a flip.
    pub is_reply: bool,
}

/// A cause, with the letter of its run if compared runs have different ones.
pub type CauseOfRun = (Option<&'static str>, Cause);

/// Describes run A, and run B if there is one and it differs. Reactive.
fn causes_of_runs(lab: Lab, describe: impl Fn(Side) -> Cause) -> Vec<CauseOfRun> {
    let a = describe(Side::A);
    let is_comparing = lab.run_b.read().is_some();
    match is_comparing.then(|| describe(Side::B)) {
        Some(b) if b != a => vec![(Some(Side::A.letter()), a), (Some(Side::B.letter()), b)],
        _ => vec![(None, a)],
    }
}

/// Derives the words under the tiles: the reply to a flip, or else each run's cause.
pub fn use_causes() -> Memo<Vec<CauseOfRun>> {
    let lab = use_lab();
    let text = use_run_text();

    let forecast = use_forecast(move || {
        lab.present.get()?;
        lab.with_content(Session::open_wait)
    });
    let of_run = move |side, present: Option<Instant>| {
        let text = &text.get();
        let result = lab.result(side);
        // Live play tells what is new, and a finished run explains its result.
        let part = present.map_or_else(|| result.answer().main_part(), |_| Part::Writes);
        let statement = cause::statement(text, &result, present, part);
        let has_ended = present.is_some() && lab.peek(Session::has_traffic_ended);
        let ending = has_ended.then(|| say!(text, NowTrafficEnded));
        Cause {
            sentences: [statement, forecast.get(), ending]
                .into_iter()
                .flatten()
                .collect(),
            is_counting: present.is_some_and(|now| cause::is_counting(&result, now)),
            is_reply: false,
        }
    };

    // A memo, so that screen readers hear the line only when its words change.
    Memo::new(move |_| {
        let present = lab.present.get();
        let text = &text.get();
        if let Some(flip) = lab.with_content(Session::flip) {
            let reply = Cause {
                sentences: lab.peek(|session| session.describe_flip(text, &flip)),
                is_counting: present.is_some() && flip.can_grow(),
                is_reply: true,
            };
            return vec![(None, reply)];
        }
        causes_of_runs(lab, |side| of_run(side, present))
    })
}

/// The line under the live tiles, which says what holds the application up now. Compared runs get a
/// line each if their causes differ. Its height is fixed, so the last sentences of a long
/// text are behind More.
#[component]
pub fn PresentCause() -> impl IntoView {
    let text = use_text();
    let lines = use_causes();

    let node = NodeRef::<Div>::new();
    let is_open = RwSignal::new(false);
    let has_folded = RwSignal::new(false);
    let restore = move || {
        lines.track();
        unfold_all(node);
        has_folded.set(false);
        !is_open.get()
    };
    shrink_to_fit(node, restore, move |line, _| {
        has_folded.set(true);
        fold_last(line, ".sentence ~ .sentence")
    });

    view! {
        <div class="present-cause" class:present-open=is_open node_ref=node>
            <span role="status" aria-live="polite" aria-label=say!(text, LiveCauseLabel)>
                {move || lines.get().into_iter().map(cause_by_sentence).collect_view()}
            </span>
            <button
                type="button"
                class="link"
                hidden=move || !has_folded.get() && !is_open.get()
                aria-expanded=move || is_open.get().to_string()
                on:click=move |_| is_open.update(|open| *open = !*open)
            >
                {move || if is_open.get() { say!(text, VerdictCollapse) } else { say!(text, LiveMore) }}
            </button>
            " "<SkipToEnd class="link" />
        </div>
    }
}

/// Gives each sentence its own element, so that it can be folded.
fn cause_by_sentence((mut letter, cause): CauseOfRun) -> impl IntoView {
    let text = use_text();
    let Cause {
        sentences,
        is_counting,
        ..
    } = cause;
    let sentences = text.sentence_parts(sentences).into_iter().map(|words| {
        let letter = letter
            .take()
            .map(|letter| view! { <b class="run-letter">{letter}</b>" " });
        let sentence = with_non_breaking_durations(&words);
        view! { <span class="sentence">{letter}{sentence}</span> }
    });
    view! { <span aria-live=is_counting.then_some("off")>{sentences.collect_view()}" "</span> }
}

/// Takes the place of content that would tell how the run ends.
#[component]
pub fn AnswerLater() -> impl IntoView {
    view! { <p class="answer-later">{say!(use_text(), LiveAnswerLater)}" "<SkipToEnd class="link" /></p> }
}

/// Tells screen readers of each new scene, and of each tile whose state changes.
#[component]
pub fn Announcements() -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();
    let has_errors = lab.select(|session| !session.errors().is_empty());

    // Each line is a memo in its own element, so that only a changed line is read out.
    let line = move |part: Option<Part>| {
        let words = Memo::new(move |_| {
            let now = lab.present.get()?;
            let text = &text.get();
            let describe = |side| {
                let result = lab.result(side);
                let present = Present::new(text, &result, now);
                match part {
                    Some(_) if has_errors.get() => None,
                    Some(part) => Some(present.announcement(part)),
                    None => present.title(),
                }
            };
            name_differing_runs(text, lab, describe)
        });
        view! { <p aria-atomic="true">{move || words.get()}</p> }
    };

    view! {
        <div class="unseen" role="log" aria-live="polite">
            {line(None)}
            {Part::ALL.map(|part| line(Some(part)))}
        </div>
    }
}
