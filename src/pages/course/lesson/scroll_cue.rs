//! A scroll-down button that the pager shows on a phone while part of the step is below the screen.

use highwater_i18n::say;
use leptos::prelude::*;
use leptos::{ev, html};

use crate::browser::observe::on_window;
use crate::browser::{focus, scroll};
use crate::i18n::use_text;

/// The part of a lesson step that [`ScrollCue`] scrolls into view.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ScrollCueTarget {
    /// The question, down to its buttons.
    Question,
    /// The step's text, figure and score. This is the target if the step has no question and no start button.
    Content,
}

impl ScrollCueTarget {
    /// The distance in px to scroll down to reach the target's bottom edge. Zero or negative if no scrolling is needed.
    fn scroll_distance(self, pager: NodeRef<html::Div>) -> Option<f64> {
        Some(match self {
            // Leave no room for the pager, because it stops sticking to the bottom of the screen once the question's
            // buttons are in view.
            ScrollCueTarget::Question => {
                scroll::lowest_bottom_edge(".question-actions") - scroll::window_height()
            }
            ScrollCueTarget::Content => {
                let parts = ".lesson-text .lesson-prose > *, .lesson-ending, \
                    .lesson-picture .cl-boards, .lesson-picture > :not(.cluster-view)";
                let pager = pager.try_get_untracked()??.get_bounding_client_rect();
                scroll::lowest_bottom_edge(parts) - pager.top()
            }
        })
    }
}

/// A button that scrolls to `target`, then focuses the question's choices or Next. CSS shows it only in the one-column
/// layout, and never if the page is embedded or shows one step alone.
#[component]
pub fn ScrollCue(
    /// The content to scroll to. `None` if the step has a start button, or if its question has been answered.
    target: Signal<Option<ScrollCueTarget>>,
    pager: NodeRef<html::Div>,
    /// The number of the lesson step, counted from 1.
    number: usize,
) -> impl IntoView {
    let (text, is_below, was_read) = (use_text(), RwSignal::new(false), StoredValue::new(false));
    let distance = move || target.try_get_untracked()??.scroll_distance(pager);
    let measure = move || {
        let below = distance().is_some_and(|distance| distance > 1.0);
        is_below.try_set(below && was_read.try_get_value() == Some(false));
    };
    let on_scroll = move || {
        measure();
        // Remember that the content was read, so that scrolling back up does not replace Next with this button.
        if target.get_untracked() == Some(ScrollCueTarget::Content) && !is_below.get_untracked() {
            was_read.set_value(true);
        }
    };
    Effect::new(move || {
        target.track();
        request_animation_frame(measure);
    });
    on_window(ev::resize, move |_| measure());
    on_window(ev::scroll, move |_| on_scroll());

    let targets_question = move || target.get() == Some(ScrollCueTarget::Question);
    let press = move |_| {
        scroll::down_by(distance().unwrap_or_default());
        let successor = match untrack(targets_question) {
            true => format!("question-{number}-choices"),
            false => format!("next-{number}"),
        };
        // CSS hides Next while this button is visible. Wait a frame for the scroll event to swap them, so Next can take focus.
        request_animation_frame(move || focus::without_scrolling(&successor));
    };
    let label = move || match targets_question() {
        true => say!(text, LessonToQuestion),
        false => say!(text, LessonReadOn),
    };
    view! {
        <button class="btn main lesson-cue" hidden=move || !is_below.get() on:click=press>
            {label}<span aria-hidden="true">"↓"</span>
        </button>
    }
}
