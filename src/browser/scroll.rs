//! Scrolls the page to the result of an action, or to content below the screen.

use leptos::html::Div;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{DomRect, Element, ScrollIntoViewOptions, ScrollLogicalPosition};

/// Scrolls just far enough to show an element, once pending changes have been rendered.
pub fn reveal(node: NodeRef<Div>) {
    request_animation_frame(move || {
        if let Some(element) = node.try_get_untracked().flatten() {
            bring_into_view(&element);
        }
    });
}

/// Scrolls just far enough to show the first match of each selector in turn. If they do not fit
/// together, the last one wins.
pub fn to_each(selectors: &[&str]) {
    for element in selectors.iter().filter_map(|selector| find(selector)) {
        bring_into_view(&element);
    }
}

/// The place in the viewport of the first match of `selector`.
pub fn bounds(selector: &str) -> Option<DomRect> {
    Some(find(selector)?.get_bounding_client_rect())
}

fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok()?
}

/// Scrolls just far enough to show an element.
pub fn bring_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// The height of the viewport in px.
pub fn window_height() -> f64 {
    let height = window().inner_height().ok();
    height
        .and_then(|height| height.as_f64())
        .unwrap_or_default()
}

/// The distance in px from the viewport's top to the bottom of the lowest element that matches
/// `selector`. It is negative once the reader has scrolled past.
pub fn lowest_bottom_edge(selector: &str) -> Option<f64> {
    let nodes = document().query_selector_all(selector).ok()?;
    (0..nodes.length())
        .filter_map(|index| nodes.item(index)?.dyn_into().ok())
        .map(|element: Element| element.get_bounding_client_rect())
        // A hidden element reports an empty box at the viewport's top.
        .filter(|area| area.height() > 0.0)
        .map(|area| area.bottom())
        .reduce(f64::max)
}

/// Scrolls down by `distance` px plus a margin, but at most 80% of the viewport's height, so that
/// nothing is skipped.
pub fn down_by(distance: f64) {
    const MARGIN: f64 = 16.0;
    window().scroll_by_with_x_and_y(0.0, (distance + MARGIN).min(window_height() * 0.8));
}
