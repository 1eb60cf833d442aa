//! Keeps the address bar and the browser's history in step with the session.

use gloo_timers::callback::Timeout;
use highwater_lab::figure::fragment;
use highwater_lab::link::{self, LONGEST};
use highwater_lab::session::{Command, Session};
use highwater_lab::snippet::Draft;
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::share::with_shown_draft;
use super::state::Page;
use crate::browser::observe::on_window;
use crate::browser::root::{prefers_reduced_motion, query};
use crate::i18n::use_language;
use crate::route::AUTOPLAY_FRAGMENT;

/// The minimum time between URL updates, because browsers limit how often a page may change its URL.
const THROTTLE_MS: u32 = 350;

/// The state of a history entry that shows the front page. A reload and Back keep it, but a link does not carry it.
const FRONT_PAGE_STATE: &str = "front";

/// Whether the current history entry is the front page's: its address is bare, or the visitor made it there.
pub fn is_front_page_entry() -> bool {
    // Static rendering has no window, and ends here.
    if link::opens_front_page(&query()) {
        return true;
    }

    let state = window().history().and_then(|history| history.state());
    state.is_ok_and(|state| state == FRONT_PAGE_STATE)
}

fn history_state(page: Page) -> JsValue {
    if page.is_front.get_untracked() {
        FRONT_PAGE_STATE.into()
    } else {
        JsValue::NULL
    }
}

/// The address without its query and fragment.
pub fn base() -> String {
    location().origin().unwrap_or_default() + &location().pathname().unwrap_or_default()
}

/// The full link to the current view.
pub fn link(page: Page) -> String {
    base()
        + &page
            .lab
            .peek(|session| session.link(Some(page.text().locale().tag())))
}

/// Identifies a browser history entry, so that Back reverts an edit or a switch to or from the Messages tab, but not a
/// move of the playhead. `None` while a recording loads, which pauses URL updates.
fn history_entry_key(session: &Session) -> Option<(u64, bool)> {
    session
        .wanted_recording()
        .is_none()
        .then(|| (session.revision(), session.messages))
}

/// Plays the run from its start if the URL ends in [`AUTOPLAY_FRAGMENT`], unless the user prefers reduced motion.
pub fn autoplay_if_requested(page: Page) {
    Effect::new(move || {
        if location()
            .hash()
            .is_ok_and(|hash| hash == AUTOPLAY_FRAGMENT)
            && !prefers_reduced_motion()
        {
            untrack(|| page.lab.play_from_start());
        }
    });
}

/// Keeps the session's link in the address bar, if it fits, and reloads the session from the URL on Back or Forward.
/// Opens the figure in the URL's fragment, if there is one, and keeps it there for a reload.
pub fn synchronize(page: Page) {
    let (lab, language) = (page.lab, use_language());
    let current_key = StoredValue::new(lab.peek(history_entry_key));
    let current_query = StoredValue::new(query());
    let scheduled = StoredValue::new(false);
    let open_figure = move || {
        let link = query() + &location().hash().unwrap_or_default();
        if fragment::widget_query(&link).is_some() {
            page.opened_link.set(Some(link));
        }
    };
    Effect::new(open_figure);
    let write = move || {
        scheduled.set_value(false);
        let (Some(key), Ok(history)) = (lab.peek(history_entry_key), window().history()) else {
            return;
        };
        let link = link(page);
        let fits = link.len() <= LONGEST;
        page.oversized_link.set((!fits).then_some(link.len()));
        let figure = with_shown_draft(page, Draft::fragment).unwrap_or_default();
        let url = if fits { link + &figure } else { base() };
        // A sandboxed frame cannot change its address, so the error is ignored.
        let _ = if current_key
            .get_value()
            .is_some_and(|current| current != key)
        {
            history.push_state_with_url(&history_state(page), "", Some(&url))
        } else {
            history.replace_state_with_url(&history_state(page), "", Some(&url))
        };
        current_key.set_value(Some(key));
        current_query.set_value(query());
    };
    let view = lab.select(|session| {
        let paused_at = (!session.playing()).then(|| session.playhead());
        (
            session.revision(),
            session.messages,
            session.idle,
            session.timeline_view,
            paused_at,
            session.selected(),
            session.unfolded().clone(),
        )
    });
    Effect::watch(
        move || {
            (
                view.get(),
                lab.script.get(),
                lab.run_b.get(),
                page.figure.get(),
                language.text(),
            )
        },
        move |_, _, _| {
            if current_key.get_value().is_none() {
                current_key.set_value(lab.peek(history_entry_key));
            }
            if !scheduled.get_value() {
                scheduled.set_value(true);
                Timeout::new(THROTTLE_MS, write).forget();
            }
        },
        false,
    );
    on_window(ev::popstate, move |_| {
        // A new fragment must not reopen the scenario, because the skip link sets one. It may be another figure of this run.
        if query() != current_query.get_value() {
            lab.dispatch(Command::OpenLink(link::query_or_front_page(&query())));
            page.wants_front.set(is_front_page_entry());
            current_key.set_value(lab.peek(history_entry_key));
            current_query.set_value(query());
        } else if let Ok(history) = window().history() {
            // The entry of a new fragment starts without a state.
            let _ = history.replace_state(&history_state(page), "");
        }
        open_figure();
    });
}
