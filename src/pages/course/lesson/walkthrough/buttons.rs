//! The pager's buttons for a walkthrough.

use highwater_i18n::say;
use leptos::prelude::*;

use super::WalkthroughPlayer;
use crate::i18n::use_text;

const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");

/// The main button, which starts the walkthrough and then continues it, the reader's position, and Skip.
#[component]
pub fn WalkthroughButtons(
    player: WalkthroughPlayer,
    /// The label of the main button before the first sentence.
    start_label: String,
    /// The number of the lesson step, counted from 1.
    number: usize,
) -> impl IntoView {
    let text = use_text();
    let has_started = move || player.cursor.get().shown > 0;
    let label = move || match has_started() {
        true => say!(text, WalkthroughContinue),
        false => start_label.clone(),
    };
    let all = player.walkthrough.read_value().moments.len();
    let position = move || {
        let n = player.marked.get()? + 1;
        Some(say!(text, WalkthroughPosition, n, all))
    };
    // An open question has the step's main button.
    let is_main = move || player.is_leading_up.get() || !player.unanswered.get();
    view! {
        <Show when=move || player.can_continue()>
            <button id=format!("continue-{number}") class="btn lesson-live" class:main=is_main disabled=!IS_IN_BROWSER on:click=move |_| player.advance()>
                {label.clone()}
            </button>
            <span class="quiet walk-position">{position}</span>
            <button class="btn plain" hidden=move || !has_started() on:click=move |_| player.skip()>{say!(text, WalkthroughSkip)}</button>
        </Show>
    }
}
