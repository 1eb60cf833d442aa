//! The parts of a page that only live play needs.

use highwater_i18n::answer::Part;
use highwater_i18n::say;
use highwater_lab::session::Command;
use highwater_lab::session::present::Present;
use leptos::prelude::*;

use super::playback::{PLAY_BUTTON_ID, name_differing_runs};
use crate::browser::focus;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Takes the place of content that would tell how the run ends.
#[component]
pub fn AnswerLater() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let skip = move |_| {
        focus::without_scrolling(PLAY_BUTTON_ID);
        lab.dispatch(Command::Last);
    };
    view! {
        <p class="answer-later">
            {say!(text, LiveAnswerLater)}" "
            <button type="button" class="link" on:click=skip>{say!(text, LiveSkip)}</button>
        </p>
    }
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
