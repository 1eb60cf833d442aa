//! Shrinks content step by step until it fits the height that CSS allows.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::task::{spawn_local, tick};
use web_sys::Element;

use super::observe::use_size;

/// The height in px of the content that does not fit an element. One px is allowed for rounding.
pub fn excess_height(element: &Element) -> u32 {
    u32::try_from(element.scroll_height() - element.client_height() - 1).unwrap_or(0)
}

/// Calls `shrink` with the [`excess_height`] of `node` until the content fits or `shrink` returns
/// false.
///
/// It starts over when `node` or its parent is resized, or a signal that `restore` reads changes.
/// `restore` brings back the full content, and returns whether to shrink it.
pub fn shrink_to_fit(
    node: NodeRef<Div>,
    restore: impl Fn() -> bool + 'static,
    shrink: impl Fn(&Element, u32) -> bool + Copy + 'static,
) {
    let size = use_size(move || node.get().map(Element::from));
    let parent_size = use_size(move || node.get()?.parent_element());
    // Each restart takes a new number, which ends the shrinking loop of the previous attempt.
    let attempt = StoredValue::new(0_u32);

    Effect::new(move || {
        let _ = (size.get(), parent_size.get());
        attempt.update_value(|attempt| *attempt += 1);
        let this_attempt = attempt.get_value();
        if !restore() {
            return;
        }

        // `tick` waits for the DOM update but not for a paint, so the user sees only the final
        // result.
        spawn_local(async move {
            tick().await;
            while attempt.try_get_value() == Some(this_attempt)
                && let Some(element) = node.get_untracked()
                && let excess @ 1.. = excess_height(&element)
                && shrink(&element, excess)
            {
                tick().await;
            }
        });
    });
}

/// The descendants of `parent` that match `selector`, in document order.
pub fn select_all(parent: &Element, selector: &str) -> Vec<Element> {
    let Ok(nodes) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    let nodes = (0..nodes.length()).filter_map(|index| nodes.item(index));
    nodes.map(wasm_bindgen::JsCast::unchecked_into).collect()
}
