//! Explains the effect of the last setting change, in a note under the summary of the run's
//! outcome.

use highwater_i18n::{prevention, say};
use highwater_lab::explain::{ChangeRemark, ChangeReply, NoEffect};
use highwater_lab::link::{self, Content};
use highwater_lab::session::Command;
use leptos::prelude::*;

use crate::browser::assets;
use crate::i18n::{use_run_text, use_text};
use crate::route::{Route, use_route};
use crate::store::use_lab;

/// The element id of the remark's Undo button. The button gets the focus after the user applies a
/// suggested change.
pub const UNDO_BUTTON_ID: &str = "undo-change";

/// Shows the effect of the last setting change: whether acked records are lost, then the bad outcome
/// that it prevented, how it changed a record's outcome or waiting time, or why it changed nothing.
#[component]
pub fn SettingChangeRemark() -> impl IntoView {
    let lab = use_lab();
    let text = use_run_text();
    let reply = lab.select(|session| session.reply().clone());

    let words = move |remark| match remark {
        ChangeRemark::Prevented(problem, costs) => view! {
            {prevention::describe_prevented_problem(&text.get(), &problem, &costs)}" "
            <UndoLink />
        }
        .into_any(),
        ChangeRemark::Record(change) => {
            prevention::describe_record_change(&text.get(), change).into_any()
        }
        ChangeRemark::NoEffect(no_effect) => view! { <NoEffectNote no_effect /> }.into_any(),
    };
    move || {
        let ChangeReply { loss, remark } = reply.get();
        let has_words = loss.is_some() || remark.is_some();
        let loss = loss.map(|loss| view! { <b>{loss.describe(&text.get())}</b>" " });
        has_words.then(|| view! { <p class="verdict-note">{loss}{remark.map(words)}</p> })
    }
}

/// Follows the reply to a flip that the reader has made here.
#[component]
pub fn UndoFlip() -> impl IntoView {
    let lab = use_lab();
    let is_offered = Memo::new(move |_| {
        lab.present.track();
        lab.with_content(|it| it.has_flip() && it.can_undo() && it.flip().is_some())
    });
    view! { <Show when=move || is_offered.get()><UndoLink />" "</Show> }
}

#[component]
fn UndoLink() -> impl IntoView {
    let lab = use_lab();
    view! {
        <button type="button" class="link" id=UNDO_BUTTON_ID on:click=move |_| lab.dispatch(Command::Undo)>
            {say!(use_text(), Undo)}
        </button>
    }
}

#[component]
fn NoEffectNote(no_effect: NoEffect) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let route = use_route();
    let example = no_effect.toggle.example();

    let label = say!(text, NoEffectExample);
    let offer = if route == Route::Lab {
        let open = move |_| lab.dispatch(Command::LoadScenario(example.to_owned()));
        view! { <button type="button" class="link" on:click=open>{label}</button> }.into_any()
    } else {
        let query = link::write(&link::View {
            content: Content::Library(example.to_owned()),
            language: Some(text.locale().tag().to_owned()),
            ..link::View::default()
        });
        let link = |href: String| view! { <a href=href target="_blank" rel="noopener">{label}</a> };
        assets::lab_link(&query).map(link).into_any()
    };

    view! { <b>{say!(text, NoEffectTitle)}</b>" "{text.fill(no_effect.reason, &[])}" "{offer} }
}
