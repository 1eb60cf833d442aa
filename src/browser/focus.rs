//! Moves the keyboard focus.

use leptos::prelude::{document, request_animation_frame};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// Focuses the element `id` once pending changes have been rendered, which also scrolls it into
/// view.
pub fn after_render(id: impl Into<String>) {
    let id = id.into();
    request_animation_frame(move || {
        if let Some(element) = document().get_element_by_id(&id) {
            // Nothing can be done about an element that refuses the focus.
            let _ = element.unchecked_ref::<HtmlElement>().focus();
        }
    });
}

/// Focuses the element `id` now and keeps the scroll position.
pub fn without_scrolling(id: &str) {
    if let Some(element) = document().get_element_by_id(id) {
        let options = web_sys::FocusOptions::new();
        options.set_prevent_scroll(true);
        // SVG elements have the same method.
        let _ = element
            .unchecked_ref::<HtmlElement>()
            .focus_with_options(&options);
    }
}

/// Whether the element `id` has the focus.
pub fn is_on(id: &str) -> bool {
    document().active_element().is_some_and(|it| it.id() == id)
}

/// Moves the focus through the buttons in `menu` for an arrow key, Home or End. Returns false for
/// any other key.
pub fn move_with_arrow_keys(menu: &Element, key: &str) -> bool {
    // The second selector is the fallback, which wraps around at either end of the menu.
    let selectors = match key {
        "ArrowDown" | "ArrowRight" => ["button:focus + button", "button"],
        "ArrowUp" | "ArrowLeft" => ["button:has(+ button:focus)", "button:last-of-type"],
        "Home" => ["button"; 2],
        "End" => ["button:last-of-type"; 2],
        _ => return false,
    };

    let find = |selector| menu.query_selector(selector).ok()?;
    if let Some(button) = selectors.into_iter().find_map(find) {
        let _ = button.unchecked_ref::<HtmlElement>().focus();
    }
    true
}
