//! Scrolls inside a diagram. `scrollIntoView` would also move the page, or the blog around a widget.

use leptos::html::Div;
use leptos::prelude::*;

/// The height of the sticky headings that may cover the top, in px.
const HEADINGS: f64 = 80.0;

/// Brings the first match of a selector into view, once pending changes have been rendered.
pub fn reveal(scroller: NodeRef<Div>, selector: &'static str) {
    request_animation_frame(move || {
        let Some(scroller) = scroller.try_get_untracked().flatten() else {
            return;
        };
        let Ok(Some(target)) = scroller.query_selector(selector) else {
            return;
        };
        let (view, target) = (
            scroller.get_bounding_client_rect(),
            target.get_bounding_client_rect(),
        );
        if target.top() < view.top() + HEADINGS || target.bottom() > view.bottom() {
            // Most of the room goes to the earlier rows, which explain this one.
            let above = (view.height() - HEADINGS - target.height()).max(0.0) * 0.7;
            let distance = target.top() - view.top() - HEADINGS - above;
            scroller.set_scroll_top(scroller.scroll_top() + distance as i32);
        }
    });
}
