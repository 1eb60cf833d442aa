//! The short answer of the lab and of `answer=short`.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::say;
use highwater_lab::session::Session;
use highwater_lab::session::playback::Progress;
use highwater_lab::short_answer::ShortAnswer;
use leptos::prelude::*;

use super::tiles::severity_class;
use crate::components::remark::UndoFlip;
use crate::i18n::use_text;
use crate::store::use_lab;

/// The result, the clients and the reason, followed by `children`. While a run plays that is not
/// live, it keeps its room but says nothing.
#[component]
pub fn ShortVerdict(
    answer: impl Fn(&Session) -> ShortAnswer + Send + Sync + 'static,
    children: Children,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let is_waiting = lab.select(|it| !it.is_live() && it.progress() == Progress::Playing);
    let answer = Memo::new(move |_| {
        lab.present.track();
        lab.with_content(&answer)
    });

    let results = Memo::new(move |_| answer.read().results.clone());
    let lines = move || {
        let results = results.get();
        let is_pair = results.len() > 1;
        let line = |(side, (words, severity)): (Side, (String, _))| {
            view! {
                <p class=format!("verdict-result {}", severity_class(severity))>
                    {is_pair.then(|| view! { <b class="run-letter">{side.letter()}</b>" " })}
                    <strong>{with_non_breaking_durations(&words)}</strong>
                </p>
            }
        };
        Side::enumerate(results).map(line).collect_view()
    };
    let clients = Memo::new(move |_| with_non_breaking_durations(&answer.read().clients));

    let reason = Memo::new(move |_| {
        with_non_breaking_durations(&text.sentences(answer.read().reason.clone()))
    });
    let is_counting = move || lab.is_live.get() && answer.read().is_counting;
    // `Announcements` speaks for a result that counts up.
    let results_live = move || lab.is_live.get().then_some("off");

    view! {
        <div
            class="verdict-brief"
            class:verdict-waiting=is_waiting
            class:verdict-live=lab.is_live
            role="status"
            aria-label=say!(text, VerdictLabel)
        >
            <div aria-live=results_live>
                {lines}
                <p class="verdict-clients" hidden=move || clients.read().is_empty()>{clients}</p>
            </div>
            <p class="verdict-reason">
                <span
                    role="status"
                    aria-label=say!(text, LiveCauseLabel)
                    aria-live=move || if is_counting() { "off" } else { "polite" }
                >
                    {reason}
                </span>
                " "<UndoFlip />{children()}
            </p>
        </div>
    }
}
