//! Moves the keyboard focus.

use leptos::prelude::{document, request_animation_frame};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::IS_IN_BROWSER;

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
        in_place(&element);
    }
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

/// Focuses the first of `selectors` that has a match which accepts the focus. Keeps the scroll
/// position.
pub fn first_of(selectors: &[&str]) {
    if let Some(body) = document().body() {
        first_in(&body, selectors);
    }
}

/// Keeps the focus in the element around it that matches `scope`, if the pending render removes or
/// hides the focused control. It moves to the first of `successors`, or else to that element.
pub fn keep_in(scope: &str, successors: &'static [&'static str]) {
    if !IS_IN_BROWSER {
        return;
    }
    let Some(focused) = document().active_element() else {
        return;
    };
    let Ok(Some(scope)) = focused.closest(scope) else {
        return;
    };

    request_animation_frame(move || {
        let is_shown = |element: Element| element.matches("body, [hidden], :disabled") == Ok(false);
        if !document().active_element().is_some_and(is_shown) && !first_in(&scope, successors) {
            in_place(&scope);
        }
    });
}

fn first_in(scope: &Element, selectors: &[&str]) -> bool {
    let find = |selector: &&str| scope.query_selector(selector).ok()?;
    let mut matches = selectors.iter().filter_map(find);
    matches.any(|element| in_place(&element))
}

/// Focuses `element` and keeps the scroll position. Returns whether it has taken the focus.
pub fn in_place(element: &Element) -> bool {
    let options = web_sys::FocusOptions::new();
    options.set_prevent_scroll(true);
    // SVG elements have the same method.
    let _ = element
        .unchecked_ref::<HtmlElement>()
        .focus_with_options(&options);
    document().active_element().as_ref() == Some(element)
}
