//! Carries text to the "My cluster" page. It may contain passwords, so it goes through
//! `sessionStorage`, never the URL.

use highwater_i18n::Locale;
use leptos::prelude::location;

use crate::browser::storage::{keep_in_tab, take_from_tab};
use crate::browser::{history, root};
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
/// With `replaces_entry`, Back skips the current page.
pub fn open_if_kafka_text(text: &str, locale: Locale, replaces_entry: bool) -> bool {
    if !highwater_import::looks_like_kafka_text(text) {
        return false;
    }

    let fragment = if keep_in_tab(PASTED_TEXT_STORAGE_KEY, text) {
        ""
    } else {
        STORAGE_FAILED_FRAGMENT
    };
    let url = root::route().href(&Route::Import, locale) + fragment;
    if replaces_entry {
        location().replace(&url).is_ok()
    } else {
        location().assign(&url).is_ok()
    }
}

/// Removes and returns the text that the lab stored.
pub fn take_pasted_text() -> Option<String> {
    take_from_tab(PASTED_TEXT_STORAGE_KEY)
}

/// Stores the import page's input for its next load in this tab. Returns false if storage is
/// blocked or full.
pub fn store_draft(json: &str) -> bool {
    keep_in_tab(DRAFT_STORAGE_KEY, json)
}

pub fn take_draft() -> Option<String> {
    take_from_tab(DRAFT_STORAGE_KEY)
}

/// Whether the lab redirected to the current page but could not store the pasted text for it.
pub fn was_pasted_text_lost() -> bool {
    history::fragment() == STORAGE_FAILED_FRAGMENT
}
