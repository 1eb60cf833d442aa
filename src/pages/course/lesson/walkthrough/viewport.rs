//! Keeps a walkthrough on screen, and the keyboard focus on its button.

use leptos::ev;
use leptos::prelude::*;

use super::WalkthroughPlayer;
use crate::browser::observe::on_window;
use crate::browser::{focus, scroll};
use crate::pages::course::lesson::bar::MAIN_BUTTON;
use crate::pages::course::{has_one_column, is_framed, when_true};

/// The room in px that scrolling leaves around an element.
const MARGIN: f64 = 4.0;
/// Growing lanes may gain a row of labels, of at most this many px. That is not worth moving the
/// caption.
const LANE_GROWTH: f64 = 32.0;

type Selectors = &'static [&'static str];

/// Scrolls and moves the focus as the walkthrough of step `number` goes on.
pub fn follow_walkthrough(player: WalkthroughPlayer, number: usize) {
    let reveal = use_reveal();

    when_true(
        move || player.is_stepping.get(),
        move || {
            focus::first_of(&[MAIN_BUTTON]);
            if is_framed() {
                reveal(&[".walk-stage", ".walk-caption"]);
            }
        },
    );

    let sentence = Memo::new(move |_| player.cursor.get().sentence);
    let fit = move |sentence: &Option<usize>, previous: Option<&Option<usize>>, _| {
        let is_first = previous.is_none_or(Option::is_none);
        if let Some(index) = *sentence
            && !is_framed()
        {
            request_animation_frame(move || fit_sentence(index, is_first));
        }
    };
    Effect::watch(move || sentence.get(), fit, false);

    when_true(
        move || player.is_at_question(),
        move || {
            focus::without_scrolling(&format!("question-{number}-choices"));
            // In one column, the question pushes the cluster down. As much of it as fits stays in view.
            if has_one_column() && !is_framed() {
                scroll::to_each(&[".walk-stage", ".lesson-question"]);
            }
            reveal(&[".question .question-actions", ".question legend"]);
        },
    );
}

/// Returns a [`scroll::to_each`] that scrolls again whenever the host page changes the height of
/// this page's frame, until the content fits. A host may apply an outdated height first.
fn use_reveal() -> impl Fn(Selectors) + Copy + 'static {
    // The last targets, and the height of the frame that was too short for them.
    let pending = StoredValue::new(None);
    let reveal = move |selectors: Selectors| {
        scroll::to_each(selectors);

        let frame_height = scroll::window_height();
        let content_height = scroll::bounds("body").map_or(0.0, |body| body.height());
        let awaits_host = is_framed() && content_height > frame_height;
        pending.try_set_value(awaits_host.then_some((selectors, frame_height)));
    };

    on_window(ev::resize, move |_| {
        if let Some((selectors, frame_height)) = pending.get_value()
            && (scroll::window_height() - frame_height).abs() >= 1.0
        {
            reveal(selectors);
        }
    });
    reveal
}

/// Scrolls to the picture of the sentence at `index`. Where the screen is too short for
/// everything, each rule overrides those before it.
fn fit_sentence(index: usize, is_first: bool) {
    let Some(cluster) = scroll::bounds(".walk-stage") else {
        return;
    };
    let caption = scroll::bounds(".lesson-picture > .walk-caption").map_or(0.0, |it| it.height());
    // A step that is shown alone has no bar.
    let screen_bottom = scroll::bounds(":root:not([data-only]) .lesson-bar")
        .map_or_else(scroll::window_height, |bar| bar.top());

    // Both closures return a distance to scroll down. `max(overflow(..))` brings an element's
    // bottom into view, and `min(top_of(..))` keeps its top in view.
    let overflow = |selector: &str| {
        scroll::lowest_bottom_edge(selector).map_or(f64::MIN, |edge| edge + MARGIN - screen_bottom)
    };
    let top_of =
        |selector: &str| scroll::bounds(selector).map_or(f64::MAX, |area| area.top() - MARGIN);

    // In one column, the question with its reply is above the cluster.
    let has_new_reply = is_first && scroll::bounds(".walk-stepping .question-graded").is_some();
    let is_under_reply = has_new_reply && has_one_column();
    let mut distance = if is_under_reply {
        top_of(".question-graded")
    } else {
        0.0
    };

    let lanes = overflow(".lesson-picture > :is(.lesson-lanes, .lesson-sides)");
    if is_first || lanes > LANE_GROWTH {
        distance = distance.max(lanes);
    }

    distance = distance.max(overflow(".walk-stage") + caption);
    distance = distance.min(cluster.top() - MARGIN);
    // The grade matters more than the lanes, and than the cards that the sentence is not about.
    if is_under_reply {
        distance = distance.min(top_of(".question-status"));
    }

    // The cluster may still be playing, but the sentence's hidden copy already has the subject.
    let subject = format!("[data-sentence='{index}'] :is([data-subject], .decision-line)");
    distance = distance.max(overflow(&subject) + caption);

    // In two columns, the picture stays in view while the page scrolls to the end of a long reply.
    if has_new_reply {
        distance = distance.max(overflow(".question-status"));
    }

    // A scroll within the margin would reveal nothing.
    if distance.abs().round() > MARGIN {
        window().scroll_by_with_x_and_y(0.0, distance);
    }
}
