//! The notes that follow a change of settings: Undo, and why a flip changed nothing.

use highwater_i18n::say;
use highwater_lab::explain::NoEffect;
use highwater_lab::link::{self, Content};
use highwater_lab::session::Command;
use leptos::prelude::*;

use crate::browser::assets;
use crate::i18n::use_text;
use crate::route::{Route, use_route};
use crate::store::use_lab;

/// The element id of the Undo button, which gets the focus after the user applies a fix.
pub const UNDO_BUTTON_ID: &str = "undo-change";

/// Says why a flip changed nothing. A comparison that the reader has not touched has no note, so
/// that a published figure keeps its height.
#[component]
pub fn NoEffectRemark() -> impl IntoView {
    let no_effect =
        use_lab().select(|it| it.no_effect().filter(|_| it.has_flip() || it.can_undo()));
    move || {
        no_effect
            .get()
            .map(|no_effect| view! { <NoEffectNote no_effect /> })
    }
}

/// Follows the reply to a change that the reader has made here.
#[component]
pub fn UndoFlip(#[prop(into)] has_reply: Signal<bool>) -> impl IntoView {
    let lab = use_lab();
    let can_undo = lab.select(|it| it.run_before_change().is_some() && it.can_undo());
    view! {
        <Show when=move || has_reply.get() && can_undo.get()>
            <button type="button" class="link" id=UNDO_BUTTON_ID on:click=move |_| lab.dispatch(Command::Undo)>
                {say!(use_text(), Undo)}
            </button>" "
        </Show>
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

    view! {
        <p class="verdict-note">
            <b>{text.fill(no_effect.title, &[])}</b>" "{text.fill(no_effect.reason, &[])}" "{offer}
        </p>
    }
}
