//! Keeps a walkthrough on screen, and the keyboard focus on its button.

use leptos::ev;
use leptos::prelude::*;

use super::WalkthroughPlayer;
use super::caption::dot_id;
use super::sentences::number_id;
use crate::browser::observe::on_window;
use crate::browser::{focus, root, scroll};
use crate::pages::course::has_one_column;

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
            focus::without_scrolling(&format!("continue-{number}"));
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

    when_true(
        move || player.tells_outcome() && player.cursor.get().is_complete,
        move || {
            if let Some(index) = sentence.try_get_untracked().flatten() {
                focus_after_last_sentence(index, number);
            }
        },
    );
}

/// Moves the focus on from Continue, which is gone. A hidden button refuses the focus, so the last
/// visible one keeps it.
fn focus_after_last_sentence(index: usize, number: usize) {
    focus::without_scrolling(&number_id(index));
    focus::without_scrolling(&dot_id(index));

    // The scroll cue takes a frame to decide whether it replaces Next.
    request_animation_frame(move || {
        focus::without_scrolling(&format!("next-{number}"));
        focus::without_scrolling(&format!("cue-{number}"));
    });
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

/// Scrolls to the picture of the sentence at `index`. Where the screen is too short for
/// everything, each rule overrides those before it.
fn fit_sentence(index: usize, is_first: bool) {
    let [Some(cluster), Some(caption)] = [".walk-stage", ".walk-caption"].map(scroll::bounds)
    else {
        return;
    };
    // In two columns, the bar is under the caption. A step that is shown alone has none.
    let has_bar = !has_one_column() && root::attribute("data-only").is_none();
    let screen_bottom = scroll::bounds(".lesson-pager")
        .filter(|_| has_bar)
        .map_or_else(scroll::window_height, |bar| bar.top());

    // Both closures return a distance to scroll down. `max(overflow(..))` brings an element's
    // bottom into view, and `min(top_of(..))` keeps its top in view.
    let overflow = |selector: &str| scroll::lowest_bottom_edge(selector) + MARGIN - screen_bottom;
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

    // In one column, the caption is a bar at the bottom of the screen.
    let bar = if has_one_column() {
        caption.height()
    } else {
        0.0
    };
    let lanes = overflow(".lesson-picture > :is(.lesson-lanes, .lesson-sides)") + bar;
    if is_first || lanes > LANE_GROWTH {
        distance = distance.max(lanes);
    }
    // The list has its full height from its first sentence on, so this scrolls only once. It
    // repeats what the reader has seen, so it is worth a scroll only if none of it would show.
    let played = overflow(".lesson-stage .walk-played");
    let is_list_hidden = overflow(".lesson-stage .walk-played > :first-child") > 0.0;
    if is_list_hidden && played <= cluster.top() - MARGIN {
        distance = distance.max(played);
    }
    if is_under_reply {
        distance = distance.min(top_of(".question-status:has(.question-wrong)"));
    }

    distance = distance.max(overflow(".walk-stage") + caption.height());
    distance = distance.min(cluster.top() - MARGIN);

    // The cluster may still be playing, but the sentence's hidden copy already has the subject.
    let subject = format!("[data-sentence='{index}'] :is([data-subject], .decision-line)");
    distance = distance.max(overflow(&subject) + caption.height());

    // In two columns, the picture stays in view while the page scrolls to the end of a long reply.
    if has_new_reply {
        distance = distance.max(overflow(".question-status"));
    }

    // A scroll within the margin would reveal nothing.
    if distance.abs().round() > MARGIN {
        window().scroll_by_with_x_and_y(0.0, distance);
    }
}
