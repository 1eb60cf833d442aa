//! Scrolls the page to the result of an action.

use leptos::html::Div;
use leptos::prelude::*;
use web_sys::{ScrollIntoViewOptions, ScrollLogicalPosition};

/// Scrolls just far enough to show an element, once pending changes have been rendered.
pub fn reveal(node: NodeRef<Div>) {
    request_animation_frame(move || {
        if let Some(element) = node.try_get_untracked().flatten() {
            let options = ScrollIntoViewOptions::new();
            options.set_block(ScrollLogicalPosition::Nearest);
            element.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
}
