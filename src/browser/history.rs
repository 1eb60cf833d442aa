//! The browser's history entries. A reload, Back and Forward keep an entry's state, but it is not
//! part of the address, so it may hold any text.
//!
//! The front page and the lab share their addresses, so `src/boot/front-or-lab.js` chooses between
//! them by the state. Both can have entries in one document, and a page that reaches an entry of
//! the other reloads.

use leptos::prelude::{location, window};
use wasm_bindgen::JsValue;

/// The state of the front page's entries. Any other state is the lab's.
pub const FRONT_PAGE_STATE: &str = "front";
/// Ends an address of the lab that lacks its script, and would otherwise be the front page's.
pub const UNLINKED_FRAGMENT: &str = "#not-in-link";
/// The minimum time between writes, because browsers limit how often a page may change its URL.
pub const THROTTLE_MS: u32 = 350;

/// The state of the current entry. `None` for a new entry.
pub fn state() -> Option<String> {
    window().history().ok()?.state().ok()?.as_string()
}

pub fn is_front_page_entry() -> bool {
    state().as_deref() == Some(FRONT_PAGE_STATE)
}

/// The fragment of the page's URL, including the `#`.
pub fn fragment() -> String {
    location().hash().unwrap_or_default()
}

/// Replaces the current entry, or adds a new one. Without a `url`, the address stays as it is.
pub fn write(state: Option<&str>, url: Option<&str>, is_new: bool) {
    let state = JsValue::from(state);
    // A sandboxed frame cannot change its address, so the error is ignored.
    let _ = window().history().and_then(|history| {
        if is_new {
            history.push_state_with_url(&state, "", url)
        } else {
            history.replace_state_with_url(&state, "", url)
        }
    });
}

/// Loads the current entry again, so that the boot script chooses its page.
pub fn reload() {
    // Only a page of another origin is refused.
    let _ = location().reload();
}
