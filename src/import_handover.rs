//! Carries text to the "My cluster" page. It may contain passwords, so it goes through `sessionStorage`, never the URL.

use highwater_i18n::Locale;
use leptos::prelude::{location, window};

use crate::browser::root;
use crate::route::Route;

const KEY: &str = "highwater.import";
/// Tells the page that storage was blocked or full.
const FAILED: &str = "#paste-again";

/// If `text` is Kafka tool output or a config file, opens it in "My cluster" and returns true.
pub fn offer(text: &str, locale: Locale) -> bool {
    if !highwater_import::looks_like_kafka_text(text) {
        return false;
    }
    let fragment = if store(text) { "" } else { FAILED };
    location()
        .assign(&(root::route().href(&Route::Import, locale) + fragment))
        .is_ok()
}

/// Keeps text for the next time this tab opens the page. Returns whether it fitted.
pub fn store(text: &str) -> bool {
    storage().is_some_and(|storage| {
        storage
            .remove_item(KEY)
            .and_then(|()| storage.set_item(KEY, text))
            .is_ok()
    })
}

/// Removes and returns the stored text.
pub fn take() -> Option<String> {
    let storage = storage()?;
    let text = storage.get_item(KEY).ok()?;
    storage.remove_item(KEY).ok()?;
    text
}

/// Whether the lab opened this page but could not store the text.
pub fn failed() -> bool {
    location().hash().is_ok_and(|hash| hash == FAILED)
}

fn storage() -> Option<web_sys::Storage> {
    window().session_storage().ok()?
}
