//! The button that replays a step, and the closing explanation of a step without a question.

use highwater_i18n::say;
use leptos::prelude::*;

use super::player::StepPlayer;
use crate::browser::{IS_IN_BROWSER, scroll};
use crate::i18n::use_text;
use crate::pages::course::prose::Prose;

/// Plays a finished step again, or a comparison that opens as a still picture.
#[component]
pub fn ReplayButton(player: StepPlayer) -> impl IntoView {
    let text = use_text();
    let clip = player.clip.read_value();
    let is_offered = clip.replay_start().is_some();
    // A clip that opens at its outcome has not been played yet.
    let label = if clip.pause == clip.outcome {
        say!(text, PlayerPlay)
    } else {
        say!(text, LessonReplay)
    };

    view! {
        <Show when=move || is_offered && player.finished.get()>
            <button
                class="btn lesson-live lesson-replay"
                disabled=!IS_IN_BROWSER
                on:click=move |_| player.replay()
            >
                {label.clone()}
            </button>
        </Show>
    }
}

/// The explanation that appears when playback ends.
#[component]
pub fn OutcomeExplanation(html: String, player: StepPlayer) -> impl IntoView {
    if !IS_IN_BROWSER {
        return view! { <div class="lesson-afterword lesson-without-app"><Prose html /></div> }
            .into_any();
    }

    let element = NodeRef::new();
    let reveal = move |_: &bool, _: Option<&bool>, _| scroll::reveal(element);
    Effect::watch(move || player.finished.get(), reveal, false);

    view! {
        <div class="lesson-afterword" role="status" node_ref=element>
            {move || player.finished.get().then(|| view! { <Prose html=html.clone() /> })}
        </div>
    }
    .into_any()
}
