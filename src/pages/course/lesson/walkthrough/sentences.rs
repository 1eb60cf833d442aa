//! The text of a walkthrough.
//!
//! Text that the reader has not reached has the class `walk-later`. It is rendered anyway, for print, for a page without
//! the app, and to keep a frame's height.

use highwater_i18n::say;
use leptos::prelude::*;

use super::WalkthroughPlayer;
use crate::i18n::use_text;

const IS_IN_BROWSER: bool = cfg!(target_arch = "wasm32");

fn text_id(index: usize) -> String {
    format!("sentence-{index}")
}

/// The id of the button that returns to the sentence at `index`.
pub fn button_id(index: usize) -> String {
    format!("to-sentence-{index}")
}

/// A numbered list of the sentences before a step's question, or of the others.
#[component]
pub fn Sentences(
    player: WalkthroughPlayer,
    /// The index of the list's first sentence in the walkthrough.
    first: usize,
    html: Vec<String>,
) -> impl IntoView {
    let (text, range) = (use_text(), first..first + html.len());
    let is_lead_up = first < player.walkthrough.read_value().lead_up;
    let is_later = move |index: usize| player.cursor.get().shown <= index;
    // A narrow screen has room for one list beside the picture.
    let is_active = Memo::new(move |_| {
        let is_own_turn = is_lead_up == player.unanswered.get();
        let marked = player.marked.get();
        player.is_stepping.get() && marked.map_or(is_own_turn, |index| range.contains(&index))
    });
    let sentence = move |(index, html): (usize, String)| {
        let choose = move |_| {
            if !is_later(index) {
                player.jump(index);
            }
        };
        let id = IS_IN_BROWSER.then(|| text_id(index));
        let number = match IS_IN_BROWSER {
            true => view! {
                <button
                    id=button_id(index)
                    class="walk-number"
                    aria-label=say!(text, WalkthroughSentence, n = index + 1)
                    aria-describedby=move || (!is_later(index)).then(|| text_id(index))
                    disabled=move || is_later(index)
                >
                    {index + 1}
                </button>
            }
            .into_any(),
            false => view! { <span class="walk-number">{index + 1}</span> }.into_any(),
        };
        let current = move || (player.marked.get() == Some(index)).then_some("step");
        view! {
            <li class:walk-later=move || is_later(index) aria-current=current on:click=choose>
                {number}
                <div id=id class="lesson-prose" inner_html=html></div>
            </li>
        }
    };
    view! {
        <ol
            class="walk-sentences"
            class:walk-lead-up=is_lead_up
            class:walk-active=is_active
            class:walk-later=move || is_later(first)
            aria-label=say!(text, WalkthroughName)
            on:keydown=move |event| player.handle_key(&event)
        >
            {(first..).zip(html).map(sentence).collect_view()}
        </ol>
    }
}

/// The text that follows the last sentence.
#[component]
pub fn Conclusion(player: WalkthroughPlayer, children: Children) -> impl IntoView {
    view! { <div class="walk-conclusion" class:walk-later=move || !player.cursor.get().is_complete>{children()}</div> }
}

/// Reads the marked sentence to a screen reader.
#[component]
pub fn Announcer(player: WalkthroughPlayer) -> impl IntoView {
    let words = RwSignal::new(None);
    let announce = move |marked: &Option<usize>, _: Option<&Option<usize>>, _| {
        let id = marked.map(text_id);
        // The sentence's own markup would repeat its glossary buttons.
        request_animation_frame(move || {
            words.try_set(id.and_then(|id| document().get_element_by_id(&id)?.text_content()));
        });
    };
    Effect::watch(move || player.marked.get(), announce, false);
    view! { <p class="unseen walk-announcer" aria-live="polite" aria-atomic="true">{words}</p> }
}
