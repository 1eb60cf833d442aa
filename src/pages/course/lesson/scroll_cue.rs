//! A scroll-down button that replaces Next while part of the step is below the screen.

use highwater_i18n::say;
use leptos::ev;
use leptos::prelude::*;

use crate::browser::observe::on_window;
use crate::browser::{focus, scroll};
use crate::i18n::use_text;
use crate::pages::course::has_one_column;

/// The part of a lesson step that [`ScrollCue`] scrolls into view.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ScrollCueTarget {
    /// The question, down to its last choice.
    Question,
    /// The step's text, figure, explanation and score. This is the target once the step has played.
    Content,
}

impl ScrollCueTarget {
    /// The distance in px to scroll down to reach the target's bottom edge. Zero or negative if no
    /// scrolling is needed.
    fn scroll_distance(self) -> Option<f64> {
        let pager = scroll::bounds(".lesson-pager")?;
        // In one column, the caption is the bar while it has the main button.
        let caption = scroll::bounds(".walk-caption:has(.main)").filter(|_| has_one_column());
        let bar = caption.as_ref().unwrap_or(&pager).top();

        let parts = match self {
            ScrollCueTarget::Question => ".question > fieldset",
            // The reader has seen every played sentence in the caption.
            ScrollCueTarget::Content => {
                ".lesson-text .lesson-prose > *, .question > :not(.question-actions, details), .lesson-afterword, .lesson-ending, \
                .walk-sentences:not(.walk-played), .walk-conclusion > .lesson-prose > *, \
                .lesson-picture .cl-boards:not(.walk-spacer *), .lesson-picture > :not(.cluster-view, .lesson-layers, .walk-caption, .legend)"
            }
        };
        Some(scroll::lowest_bottom_edge(parts) - bar.min(scroll::window_height()))
    }
}

/// A button that scrolls to `target`, then focuses the question's choices or Next. CSS hides it if
/// the page is embedded or shows one step alone.
#[component]
pub fn ScrollCue(
    /// The content to scroll to. `None` until a step's start button is pressed, and during
    /// playback.
    target: Signal<Option<ScrollCueTarget>>,
    /// The label for [`ScrollCueTarget::Content`].
    read_label: String,
    /// The number of the lesson step, counted from 1.
    number: usize,
) -> impl IntoView {
    let text = use_text();
    let is_below = RwSignal::new(false);
    let was_read = StoredValue::new(false);

    let distance = move || target.try_get_untracked()??.scroll_distance();
    let focus_successor = move || {
        let successor = if target.try_get_untracked() == Some(Some(ScrollCueTarget::Question)) {
            format!("question-{number}-choices")
        } else {
            format!("next-{number}")
        };
        // CSS hides Next while this button is visible. Wait a frame for the scroll event to swap
        // them, so Next can take focus.
        request_animation_frame(move || focus::without_scrolling(&successor));
    };
    let measure = move || {
        let below = distance().is_some_and(|distance| distance > 1.0)
            && was_read.try_get_value() == Some(false);
        // The reader may scroll by other means while this button has the focus.
        if !below && focus::is_on(&format!("cue-{number}")) {
            focus_successor();
        }
        is_below.try_set(below);
    };
    let on_scroll = move || {
        measure();
        // Measure again once Next has replaced this button, because a long label makes the pager
        // taller.
        request_animation_frame(move || {
            measure();
            // Remember that the content was read, so that scrolling back up does not replace Next
            // with this button.
            let is_content = target.try_get_untracked() == Some(Some(ScrollCueTarget::Content));
            if is_content && is_below.try_get_untracked() == Some(false) {
                was_read.set_value(true);
            }
        });
    };

    Effect::new(move || {
        target.track();
        was_read.set_value(false);
        request_animation_frame(measure);
    });
    on_window(ev::resize, move |_| measure());
    on_window(ev::scroll, move |_| on_scroll());

    let targets_question = move || target.get() == Some(ScrollCueTarget::Question);
    let press = move |_| {
        scroll::down_by(distance().unwrap_or_default().max(0.0));
        focus_successor();
    };

    let label = move || {
        if targets_question() {
            say!(text, LessonToQuestion)
        } else {
            read_label.clone()
        }
    };

    view! {
        <button
            id=format!("cue-{number}")
            class="btn main lesson-cue"
            hidden=move || !is_below.get()
            on:click=press
        >
            {label}<span aria-hidden="true">"↓"</span>
        </button>
    }
}
