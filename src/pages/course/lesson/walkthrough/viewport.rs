//! Keeps a walkthrough on screen, and the keyboard focus on its button.

use leptos::prelude::*;

use super::WalkthroughPlayer;
use super::sentences::button_id;
use crate::browser::{focus, root, scroll};
use crate::pages::course::has_one_column;

const MARKED_SENTENCE: &str = ".walk-sentences [aria-current] .lesson-prose";
/// The room in px that scrolling leaves around an element.
const MARGIN: f64 = 8.0;

/// Scrolls and moves the focus as the walkthrough of step `number` goes on.
pub fn follow_walkthrough(player: WalkthroughPlayer, number: usize) {
    when_true(
        move || player.is_stepping.get(),
        move || {
            focus::without_scrolling(&format!("continue-{number}"));
            if is_framed() {
                scroll::to_each(&[".lesson-pager", ".walk-stage"]);
            } else if has_one_column() {
                fit_picture_and_sentence();
            }
        },
    );
    // In two columns the picture stays in view, so the page can follow the text.
    let follow_text = move |_: &_, _: Option<&_>, _| {
        request_animation_frame(|| {
            if !is_framed() && !has_one_column() {
                scroll::to_each(&[MARKED_SENTENCE]);
            }
        });
    };
    Effect::watch(move || player.cursor.track(), follow_text, false);
    when_true(
        move || player.unanswered.get() && !player.can_continue(),
        move || {
            focus::without_scrolling(&format!("question-{number}-choices"));
            scroll::to_each(&[".question .question-actions", ".question legend"]);
        },
    );
    when_true(
        move || player.tells_outcome() && player.cursor.get().is_complete,
        move || {
            let Some(cursor) = player.cursor.try_get_untracked() else {
                return;
            };
            if !is_framed() && !has_one_column() {
                scroll::to_each(&[".walk-conclusion > .lesson-prose", MARKED_SENTENCE]);
            }
            // Continue is gone. The pager takes a frame to choose its successor, and a hidden button refuses the focus.
            focus::without_scrolling(&button_id(cursor.sentence.unwrap_or_default()));
            request_animation_frame(move || {
                focus::without_scrolling(&format!("next-{number}"));
                focus::without_scrolling(&format!("cue-{number}"));
            });
        },
    );
}

/// Calls `act` each time that `condition` turns true, once the change has been rendered.
fn when_true(
    condition: impl Fn() -> bool + Send + Sync + 'static,
    act: impl Fn() + Copy + 'static,
) {
    let condition = Memo::new(move |_| condition());
    let on_change = move |holds: &bool, _: Option<&bool>, _| {
        if *holds {
            request_animation_frame(act);
        }
    };
    Effect::watch(move || condition.get(), on_change, false);
}

fn is_framed() -> bool {
    root::attribute("data-embed").is_some()
}

/// Scrolls so that the picture, the sentence and the pager share the screen, under as much of the grade as fits.
fn fit_picture_and_sentence() {
    let [Some(picture), Some(sentences), Some(pager)] =
        [".walk-stage", ".walk-active", ".lesson-pager"].map(scroll::bounds)
    else {
        return;
    };
    let bottom = scroll::lowest_bottom_edge(".lesson-picture > :not(.lesson-lanes)", f64::MAX);
    let least = bottom + MARGIN + sentences.height() + pager.height() - scroll::window_height();
    let grade = scroll::bounds(".question-graded .question-status");
    let wanted = grade.map_or(0.0, |grade| grade.top() - MARGIN);
    window().scroll_by_with_x_and_y(0.0, wanted.max(least).min(picture.top() - MARGIN));
}
