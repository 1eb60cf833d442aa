//! Scrolls a diagram to one of its rows. Only [`reveal_in_host`] uses `scrollIntoView`, which also
//! scrolls the page that embeds a widget.

use leptos::html::Div;
use leptos::prelude::*;
use web_sys::DomRect;

use crate::browser::scroll::bring_into_view;

/// The height in px of the sticky headings, which may cover the top of the scrolling area.
const HEADINGS_HEIGHT: f64 = 80.0;

/// Scrolls the first match of a selector to the top, once pending changes have been rendered.
pub fn to_top(scroller: NodeRef<Div>, selector: &'static str) {
    scroll_by(scroller, selector, |view, target| target.top() - view.top());
}

/// Brings the first match of a selector into view, once pending changes have been rendered.
pub fn reveal(scroller: NodeRef<Div>, selector: &'static str) {
    scroll_by(scroller, selector, |view, target| {
        if target.top() >= view.top() + HEADINGS_HEIGHT && target.bottom() <= view.bottom() {
            return 0.0;
        }
        distance_to_align(view, target)
    });
}

/// Like [`reveal`], but makes the match the last row in view. That leaves the most room for the
/// rows that lead up to it.
pub fn reveal_as_last(scroller: NodeRef<Div>, selector: &'static str) {
    scroll_by(scroller, selector, |view, target| {
        let below_headings = target.top() - view.top() - HEADINGS_HEIGHT;
        (target.bottom() - view.bottom()).ceil().min(below_headings)
    });
}

/// Scrolls the first match of a selector to about 70% of the way down `scroller`, even if it is
/// already in view.
pub fn align(scroller: NodeRef<Div>, selector: &'static str) {
    scroll_by(scroller, selector, distance_to_align);
}

/// Brings the match of the first selector that has one into view, in the embedding page too. Call
/// it only for a reader's click.
pub fn reveal_in_host(selectors: &'static [&'static str]) {
    request_animation_frame(move || {
        let find = |selector: &&str| document().query_selector(selector).ok().flatten();
        if let Some(target) = selectors.iter().find_map(find) {
            bring_into_view(&target);
        }
    });
}

fn distance_to_align(view: DomRect, target: DomRect) -> f64 {
    // Place the row 70% of the way down the space below the headings, so that the events leading up
    // to it stay in view.
    let above = (view.height() - HEADINGS_HEIGHT - target.height()).max(0.0) * 0.7;
    let lowest_that_fits = (view.height() - target.height()).max(0.0);
    target.top() - view.top() - (HEADINGS_HEIGHT + above).min(lowest_that_fits)
}

fn scroll_by(
    scroller: NodeRef<Div>,
    selector: &'static str,
    distance: fn(DomRect, DomRect) -> f64,
) {
    request_animation_frame(move || {
        if let Some(scroller) = scroller.try_get_untracked().flatten()
            && let Ok(Some(target)) = scroller.query_selector(selector)
        {
            let distance = distance(
                scroller.get_bounding_client_rect(),
                target.get_bounding_client_rect(),
            );
            scroller.set_scroll_top(scroller.scroll_top() + distance as i32);
        }
    });
}
