//! The text of a walkthrough.
//!
//! Text that is not on screen yet has the class `walk-later`. It is rendered anyway, for print, for
//! a page without the app, and to keep a frame's height.

use highwater_i18n::say;
use highwater_lessons::clip::LessonClip;
use leptos::prelude::*;

use super::WalkthroughPlayer;
use crate::browser::IS_IN_BROWSER;
use crate::i18n::use_text;

/// The id of the listed sentence at `index`.
pub fn text_id(index: usize) -> String {
    format!("sentence-{index}")
}

/// A numbered list of the sentences before a step's question, or of the others. While the caption
/// presents them, a wide screen shows those that have played.
#[component]
pub fn Sentences(
    player: WalkthroughPlayer,
    clip: StoredValue<LessonClip>,
    /// The index of the list's first sentence in the walkthrough.
    first: usize,
    html: Vec<String>,
) -> impl IntoView {
    let is_lead_up = first < player.walkthrough.read_value().lead_up;

    let sentence = move |(index, html)| view! { <SentenceRow player clip index html /> };
    let is_in_caption = move || player.listed.get() <= first;

    view! {
        <ol
            class="walk-sentences"
            class:walk-lead-up=is_lead_up
            class:walk-later=is_in_caption
            class:walk-played={move || is_in_caption() && player.cursor.get().shown > first}
            aria-label=say!(use_text(), WalkthroughName)
            on:keydown=move |event| player.handle_key(&event)
        >
            {(first..).zip(html).map(sentence).collect_view()}
        </ol>
    }
}

/// Keeps the sentence that answers the question once the caption has moved on. CSS shows it only
/// where there is no room for all that have played.
#[component]
pub fn AnsweringSentence(
    player: WalkthroughPlayer,
    /// The sentences that follow the question.
    html: Vec<String>,
) -> impl IntoView {
    let walkthrough = player.walkthrough.read_value();
    let index = walkthrough.answer?;
    // The last sentence stays in the caption.
    let (_, earlier) = html.split_last()?;
    let html = earlier
        .get(index.checked_sub(walkthrough.lead_up)?)?
        .clone();

    Some(view! {
        <div
            class="walk-kept"
            class:walk-unplayed={move || player.cursor.get().played <= index}
            hidden={move || player.listed.get() > index}
        >
            <button
                class="walk-number"
                aria-label=say!(use_text(), WalkthroughReturn, n = index + 1)
                on:click=move |_| player.jump(index)
            >
                {index + 1}
            </button>
            <div class="lesson-prose" inner_html=html></div>
        </div>
    })
}

/// A listed sentence with its decision lines. A click anywhere in it returns to its moment.
#[component]
fn SentenceRow(
    player: WalkthroughPlayer,
    clip: StoredValue<LessonClip>,
    index: usize,
    html: String,
) -> impl IntoView {
    let lines = decision_texts(&clip.read_value(), index).into_iter();
    let lines = lines.map(|line| view! { " "<div class="quiet lesson-transcript">{line}</div> });
    let is_answer = player.walkthrough.read_value().answer == Some(index);
    let tag = is_answer.then(|| {
        view! { <b class="walk-answer">{say!(use_text(), WalkthroughAnswer)}</b>" " }
    });

    let number = if IS_IN_BROWSER {
        view! {
            <button
                class="walk-number"
                aria-label=say!(use_text(), WalkthroughReturn, n = index + 1)
                aria-describedby=text_id(index)
                aria-current=move || (player.marked.get() == Some(index)).then_some("step")
            >
                {index + 1}
            </button>
        }
        .into_any()
    } else {
        view! { <span class="walk-number">{index + 1}</span> }.into_any()
    };

    view! {
        <li
            class:walk-current=move || player.marked.get() == Some(index)
            class:walk-unplayed={move || player.cursor.get().played <= index}
            on:click=move |_| player.jump(index)
        >
            {number}
            <div id=IS_IN_BROWSER.then(|| text_id(index))>
                {tag}
                <div class="lesson-prose" inner_html=html></div>
                {lines.collect_view()}
            </div>
        </li>
    }
}

/// The decision lines of the sentence at `index`. In a comparison, each begins with the letter of
/// its run.
fn decision_texts(clip: &LessonClip, index: usize) -> Vec<String> {
    clip.decisions
        .of_sentence(index)
        .map(|line| {
            if clip.scripts.len() > 1 {
                format!("{}: {}", line.place.side.letter(), line.text())
            } else {
                line.text()
            }
        })
        .collect()
}

/// The text that follows the last sentence.
#[component]
pub fn Conclusion(player: WalkthroughPlayer, children: Children) -> impl IntoView {
    view! {
        <div class="walk-conclusion" class:walk-later=move || !player.cursor.get().is_complete>
            {children()}
        </div>
    }
}

/// Reads the marked sentence, and then its decision lines, to a screen reader.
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
