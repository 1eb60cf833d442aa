//! The parts of a page that only live play needs.

use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::Part;
use highwater_i18n::{Key, say};
use highwater_lab::session::present::Present;
use highwater_lab::session::{Command, Session};
use leptos::html::P;
use leptos::prelude::*;

use super::playback::{PLAY_BUTTON_ID, name_differing_runs};
use crate::browser::focus;
use crate::i18n::use_text;
use crate::store::{Lab, use_lab};

/// A cause, with the letter of its run if compared runs have different ones.
pub type CauseOfRun = (Option<&'static str>, String);

/// Describes run A (`false`), and run B (`true`) if there is one and it differs. Reactive.
pub fn causes_of_runs(lab: Lab, describe: impl Fn(bool) -> String) -> Vec<CauseOfRun> {
    let a = describe(false);
    let is_comparing = lab.run_b.read().is_some();
    match is_comparing.then(|| describe(true)) {
        Some(b) if b != a => vec![(Some("A"), a), (Some("B"), b)],
        _ => vec![(None, a)],
    }
}

/// Derives the words of [`PresentCause`]. Outside live play there are none.
pub fn use_present_causes(hints: &'static [Key]) -> Memo<Vec<CauseOfRun>> {
    let lab = use_lab();
    let text = use_text();

    // A memo, so that screen readers hear the line only when its words change.
    Memo::new(move |_| {
        let Some(now) = lab.present.get() else {
            return Vec::new();
        };
        let describe = |is_b| {
            let result = lab.result(is_b);
            let present = Present::new(text, &result, now);
            let suggests_fault = !hints.is_empty() && present.is_before_any_fault();
            let suggestion = suggests_fault
                .then(|| text.sentences(hints.iter().map(|hint| text.fill(*hint, &[]))));
            let has_ended = lab.peek(Session::has_traffic_ended);
            let ending = has_ended.then(|| say!(text, NowTrafficEnded));
            let sentences = std::iter::once(present.cause()).chain(ending.or(suggestion));
            text.sentences(sentences.filter(|sentence| !sentence.is_empty()))
        };
        causes_of_runs(lab, describe)
    })
}

/// The line under the live tiles, which says what holds the application up now. Compared runs get a
/// line each if their causes differ. Its height is fixed, so a long text scrolls.
#[component]
pub fn PresentCause(
    /// The sentences that suggest what to try, until the first fault.
    #[prop(optional)]
    hints: &'static [Key],
) -> impl IntoView {
    let text = use_text();
    let lines = use_present_causes(hints);

    let node = NodeRef::<P>::new();
    Effect::new(move || {
        lines.track();
        if let Some(node) = node.get() {
            node.set_scroll_top(0);
        }
    });

    let line = |(letter, words): CauseOfRun| {
        view! {
            <span>
                {letter.map(|letter| view! { <b class="run-letter">{letter}</b>" " })}
                {with_non_breaking_durations(&words)}" "
            </span>
        }
    };
    view! {
        <p class="present-cause" node_ref=node>
            <span role="status" aria-live="polite" aria-label=say!(text, LiveCauseLabel)>
                {move || lines.get().into_iter().map(line).collect_view()}
            </span>
            <SkipToEnd />
        </p>
    }
}

/// Takes the place of content that would tell how the run ends.
#[component]
pub fn AnswerLater() -> impl IntoView {
    view! { <p class="answer-later">{say!(use_text(), LiveAnswerLater)}" "<SkipToEnd /></p> }
}

#[component]
fn SkipToEnd() -> impl IntoView {
    let lab = use_lab();
    let skip = move |_| {
        focus::without_scrolling(PLAY_BUTTON_ID);
        lab.dispatch(Command::Last);
    };
    view! { <button type="button" class="link" on:click=skip>{say!(use_text(), LiveSkip)}</button> }
}

/// Tells screen readers of each new scene, and of each tile whose state changes.
#[component]
pub fn Announcements() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    // Each line is a memo in its own element, so that only a changed line is read out.
    let line = move |part: Option<Part>| {
        let words = Memo::new(move |_| {
            let now = lab.present.get()?;
            let describe = |is_b| {
                let result = lab.result(is_b);
                let present = Present::new(text, &result, now);
                match part {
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
