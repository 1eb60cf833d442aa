//! Keeps the address bar and the browser's history in step with the session.

use gloo_timers::callback::Timeout;
use highwater_core::sim::Instant;
use highwater_lab::figure::fragment;
use highwater_lab::link::{self, LONGEST, RUNNING_CLUSTER_QUERY};
use highwater_lab::session::{Command, Session};
use highwater_lab::snippet::Draft;
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::JsValue;

use super::share::with_shown_draft;
use super::state::Page;
use crate::browser::history::{FRONT_PAGE_STATE, is_front_page_entry};
use crate::browser::observe::on_window;
use crate::browser::root::{prefers_reduced_motion, query};
use crate::i18n::use_language;
use crate::route::AUTOPLAY_FRAGMENT;

/// The minimum time between URL updates, because browsers limit how often a page may change its
/// URL.
const THROTTLE_MS: u32 = 350;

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

/// The full link to `session`.
pub fn link(page: Page, session: &Session) -> String {
    base() + &session.link(Some(page.text().locale().tag()))
}

/// Identifies a browser history entry, so that Back reverts an edit or a switch to or from the
/// Messages tab, but not a move of the playhead.
#[derive(Clone, Copy, PartialEq)]
struct EntryKey {
    revision: u64,
    shows_messages: bool,
}

impl EntryKey {
    /// Returns `None` while a recording loads, which pauses URL updates.
    fn of(session: &Session) -> Option<EntryKey> {
        if session.wanted_recording().is_some() {
            return None;
        }
        Some(EntryKey {
            revision: session.revision(),
            shows_messages: session.messages,
        })
    }
}

/// Plays the run from its start if the URL ends in [`AUTOPLAY_FRAGMENT`], unless the user prefers
/// reduced motion. A script with traffic then waits at its start. The traffic of "Break a running
/// cluster" extends itself.
pub fn autoplay_if_requested(page: Page) {
    Effect::new(move || {
        if location().hash().unwrap_or_default() != AUTOPLAY_FRAGMENT {
            return;
        }
        if query().starts_with(RUNNING_CLUSTER_QUERY) {
            page.lab.update(|session| session.set_extends_traffic(true));
        }
        if prefers_reduced_motion() {
            page.lab.update(Session::cue_live_play);
        } else {
            untrack(|| page.lab.play_from_start());
        }
    });
}

/// Keeps the session's link in the address bar, if it fits, and reloads the session from the URL on
/// Back or Forward. Opens the figure in the URL's fragment, if there is one, and keeps it there for
/// a reload.
pub fn synchronize(page: Page) {
    let lab = page.lab;
    let language = use_language();
    let address_bar = AddressBar {
        page,
        current_key: StoredValue::new(lab.peek(EntryKey::of)),
        current_query: StoredValue::new(query()),
        is_write_scheduled: StoredValue::new(false),
        last_action: StoredValue::new(lab.peek(Session::playhead)),
    };
    Effect::new(move || open_figure_in_fragment(page));

    // These tuples are never read. They only make a change to any of their values update the link.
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
    Effect::new(move || {
        view.track();
        address_bar
            .last_action
            .set_value(lab.peek(Session::playhead));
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
        move |_, _, _| address_bar.schedule_write(),
        false,
    );

    on_window(ev::popstate, move |_| address_bar.handle_navigation());
}

fn open_figure_in_fragment(page: Page) {
    let link = query() + &location().hash().unwrap_or_default();
    if fragment::widget_query(&link).is_some() {
        page.opened_link.set(Some(link));
    }
}

/// The history entry that the page last wrote or navigated to.
#[derive(Clone, Copy)]
struct AddressBar {
    page: Page,
    current_key: StoredValue<Option<EntryKey>>,
    current_query: StoredValue<String>,
    is_write_scheduled: StoredValue<bool>,
    /// The playhead at the last pause or click, which the address keeps while live play runs.
    last_action: StoredValue<Instant>,
}

impl AddressBar {
    fn session_key(self) -> Option<EntryKey> {
        self.page.lab.peek(EntryKey::of)
    }

    fn schedule_write(self) {
        if self.current_key.get_value().is_none() {
            self.current_key.set_value(self.session_key());
        }
        if !self.is_write_scheduled.get_value() {
            self.is_write_scheduled.set_value(true);
            Timeout::new(THROTTLE_MS, move || self.write()).forget();
        }
    }

    /// Writes the session's link, as a new history entry if its key has changed.
    fn write(self) {
        let page = self.page;
        self.is_write_scheduled.set_value(false);
        let (Some(key), Ok(history)) = (self.session_key(), window().history()) else {
            return;
        };

        let mut session = page.lab.peek(Session::clone);
        if session.is_live() && session.playing() {
            session.apply(Command::Seek(self.last_action.get_value()));
        }
        let link = link(page, &session);
        let fits = link.len() <= LONGEST;
        page.oversized_link.set((!fits).then_some(link.len()));
        let figure = with_shown_draft(page, Draft::fragment).unwrap_or_default();
        let url = if fits { link + &figure } else { base() };

        let is_new_entry = self
            .current_key
            .get_value()
            .is_some_and(|current| current != key);
        // A sandboxed frame cannot change its address, so the error is ignored.
        let _ = if is_new_entry {
            history.push_state_with_url(&history_state(page), "", Some(&url))
        } else {
            history.replace_state_with_url(&history_state(page), "", Some(&url))
        };

        self.current_key.set_value(Some(key));
        self.current_query.set_value(query());
    }

    /// Follows Back, Forward or a change of the fragment.
    fn handle_navigation(self) {
        let page = self.page;

        // A new fragment must not reopen the scenario, because the skip link sets one.
        if query() != self.current_query.get_value() {
            page.lab
                .dispatch(Command::OpenLink(link::query_or_front_page(&query())));
            page.wants_front.set(is_front_page_entry());
            self.current_key.set_value(self.session_key());
            self.current_query.set_value(query());
        } else if let Ok(history) = window().history() {
            // The entry of a new fragment starts without a state.
            let _ = history.replace_state(&history_state(page), "");
        }

        // Even with the same query, the fragment may be another figure of this run.
        open_figure_in_fragment(page);
    }
}
