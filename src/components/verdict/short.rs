//! The short answer of the lab and of `answer=short`.

use highwater_diagram::side::Side;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::say;
use highwater_lab::session::Session;
use highwater_lab::short_answer::ShortAnswer;
use leptos::prelude::*;

use super::cause::CauseView;
use super::tiles::severity_class;
use crate::components::remark::UndoFlip;
use crate::components::run_key::RunName;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Derives the answer of the present, or of the whole run.
pub fn use_short_answer(
    answer: impl Fn(&Session) -> ShortAnswer + Send + Sync + 'static,
) -> Memo<ShortAnswer> {
    let lab = use_lab();
    Memo::new(move |_| {
        lab.present.track();
        lab.with_content(&answer)
    })
}

/// The result, the clients, the reason and its `forecast`, followed by `children`.
#[component]
pub fn ShortVerdict(
    answer: Memo<ShortAnswer>,
    forecast: Memo<Option<String>>,
    children: Children,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let results = Memo::new(move |_| answer.read().results.clone());
    let lines = move || {
        let results = results.get();
        let is_pair = results.len() > 1;
        let line = |(side, (words, severity)): (Side, (String, _))| {
            view! {
                <p class=format!("verdict-result {}", severity_class(severity))>
                    {is_pair.then(|| view! { <RunName side />" " })}
                    <strong>{with_non_breaking_durations(&words)}</strong>
                </p>
            }
        };
        Side::enumerate(results).map(line).collect_view()
    };
    let clients = Memo::new(move |_| with_non_breaking_durations(&answer.read().clients));

    let cause = Memo::new(move |_| answer.read().reason.clone());
    let has_reply = Memo::new(move |_| answer.read().has_reply);
    let is_counting = move || lab.is_live.get() && answer.read().is_counting;
    // `Announcements` speaks for a result that counts up.
    let results_live = move || lab.is_live.get().then_some("off");

    view! {
        <div
            class="verdict-brief"
            class:verdict-live=lab.is_live
            role="status"
            aria-label=say!(text, VerdictLabel)
        >
            <div aria-live=results_live>
                {lines}
                <p class="verdict-clients" hidden=move || clients.read().is_empty()>{clients}</p>
            </div>
            <div class="verdict-reason">
                <div
                    class="cause"
                    role="status"
                    aria-label=say!(text, LiveCauseLabel)
                    aria-atomic="false"
                    aria-live=move || if is_counting() { "off" } else { "polite" }
                >
                    <CauseView cause forecast />
                </div>
                <span><UndoFlip has_reply />{children()}</span>
            </div>
        </div>
    }
}
