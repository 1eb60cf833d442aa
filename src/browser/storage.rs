//! `localStorage` and the tab's `sessionStorage`. Where the browser blocks them, as in a cross-site
//! frame, nothing is stored.

use super::IS_IN_BROWSER;

/// The chosen language: `en`, `ko` or `zh-Hans`.
pub const LANGUAGE: &str = "highwater.language";

fn storage() -> Option<web_sys::Storage> {
    if !IS_IN_BROWSER {
        return None;
    }
    web_sys::window()?.local_storage().ok()?
}

pub fn read(key: &str) -> Option<String> {
    storage()?.get_item(key).ok()?
}

/// Writes a value, or removes it for `None`.
pub fn write(key: &str, value: Option<&str>) {
    let Some(storage) = storage() else { return };
    // A full quota only means that the value is not remembered.
    let _ = match value {
        Some(value) => storage.set_item(key, value),
        None => storage.remove_item(key),
    };
}

fn tab_storage() -> Option<web_sys::Storage> {
    if !IS_IN_BROWSER {
        return None;
    }
    web_sys::window()?.session_storage().ok()?
}

/// Keeps `text` until the tab is closed, and returns whether it could. Removing the old value first
/// keeps a failed write from leaving stale text.
pub fn keep_in_tab(key: &str, text: &str) -> bool {
    tab_storage().is_some_and(|storage| {
        storage
            .remove_item(key)
            .and_then(|()| storage.set_item(key, text))
            .is_ok()
    })
}

/// The text from [`keep_in_tab`].
pub fn read_from_tab(key: &str) -> Option<String> {
    tab_storage()?.get_item(key).ok()?
}

pub fn remove_from_tab(key: &str) {
    // Blocked storage has nothing to remove.
    let _ = tab_storage().map(|storage| storage.remove_item(key));
}

/// Removes and returns the text from [`keep_in_tab`].
pub fn take_from_tab(key: &str) -> Option<String> {
    let text = read_from_tab(key);
    remove_from_tab(key);
    text
}
