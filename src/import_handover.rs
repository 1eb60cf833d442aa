//! Carries text to the "My cluster" page. It may contain passwords, so it goes through
//! `sessionStorage`, never the URL.

use highwater_i18n::Locale;
use leptos::prelude::{location, window};

use crate::browser::root;
use crate::route::Route;

/// Holds Kafka text that was pasted, dropped or opened in the lab, until the "My cluster" page
/// reads it.
const PASTED_TEXT_STORAGE_KEY: &str = "highwater.import";
/// The storage key that keeps the input of the "My cluster" page across a reload.
const DRAFT_STORAGE_KEY: &str = "highwater.import.draft";
/// Appended to the URL of "My cluster" when the lab could not store the pasted text, because
/// storage was blocked or full.
const STORAGE_FAILED_FRAGMENT: &str = "#paste-again";

/// If `text` is Kafka tool output or a config file, opens it in "My cluster" and returns true.
pub fn open_if_kafka_text(text: &str, locale: Locale) -> bool {
    if !highwater_import::looks_like_kafka_text(text) {
        return false;
    }

    let fragment = if store(PASTED_TEXT_STORAGE_KEY, text) {
        ""
    } else {
        STORAGE_FAILED_FRAGMENT
    };
    location()
        .assign(&(root::route().href(&Route::Import, locale) + fragment))
        .is_ok()
}

/// Removes and returns the text that the lab stored.
pub fn take_pasted_text() -> Option<String> {
    remove(PASTED_TEXT_STORAGE_KEY)
}

/// Stores the import page's input for its next load in this tab. Returns false if storage is
/// blocked or full.
pub fn store_draft(json: &str) -> bool {
    store(DRAFT_STORAGE_KEY, json)
}

pub fn take_draft() -> Option<String> {
    remove(DRAFT_STORAGE_KEY)
}

/// Whether the lab redirected to the current page but could not store the pasted text for it.
pub fn was_pasted_text_lost() -> bool {
    location()
        .hash()
        .is_ok_and(|hash| hash == STORAGE_FAILED_FRAGMENT)
}

/// Returns whether `text` was stored. Removing the old value first keeps a failed write from
/// leaving stale text.
fn store(key: &str, text: &str) -> bool {
    storage().is_some_and(|storage| {
        storage
            .remove_item(key)
            .and_then(|()| storage.set_item(key, text))
            .is_ok()
    })
}

fn remove(key: &str) -> Option<String> {
    let storage = storage()?;
    let text = storage.get_item(key).ok()?;
    storage.remove_item(key).ok()?;
    text
}

fn storage() -> Option<web_sys::Storage> {
    window().session_storage().ok()?
}
