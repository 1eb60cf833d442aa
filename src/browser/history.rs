//! Tells the front page from the lab, which share their addresses.

use highwater_lab::link;
use leptos::prelude::window;

use super::root::query;

/// The state of a history entry that shows the front page. A reload and Back keep it, but a link
/// does not carry it.
pub const FRONT_PAGE_STATE: &str = "front";

/// Whether the current history entry is the front page's: its address is bare, or the visitor made
/// it there.
pub fn is_front_page_entry() -> bool {
    // Static rendering always returns here, before it would need a window.
    if link::opens_front_page(&query()) {
        return true;
    }

    let state = window().history().and_then(|history| history.state());
    state.is_ok_and(|state| state == FRONT_PAGE_STATE)
}
