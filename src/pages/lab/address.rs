//! Keeps the address bar and the browser's history in step with the session.
//!
//! A history entry holds the editor's whole text. The address reaches servers, logs and other
//! people, so it takes only a valid script that fits a link, without its comments.

use gloo_timers::callback::Timeout;
use highwater_core::sim::Instant;
use highwater_diagram::view::TimelineView;
use highwater_i18n::say;
use highwater_lab::figure::fragment;
use highwater_lab::link::{self, LONGEST, RUNNING_CLUSTER_QUERY, Tab, View};
use highwater_lab::session::{Command, Session};
use highwater_lab::snippet::Draft;
use leptos::ev;
use leptos::prelude::*;

use super::entry::Entry;
use super::panels::PANELS_SELECTOR;
use super::share::with_shown_draft;
use super::state::Page;
use crate::browser::history::{self, THROTTLE_MS, UNLINKED_FRAGMENT};
use crate::browser::observe::on_window;
use crate::browser::root::{matches_media, prefers_reduced_motion, query};
use crate::browser::scroll;
use crate::i18n::use_language;
use crate::route::AUTOPLAY_FRAGMENT;

/// The breakpoint of `style/lab-screen.css`.
const ONE_COLUMN: &str = "(width < 1000px)";

/// The address without its query and fragment.
pub fn base() -> String {
    location().origin().unwrap_or_default() + &location().pathname().unwrap_or_default()
}

/// The query that reopens `session` in the tab on screen.
pub fn link(page: Page, session: &Session) -> String {
    with_language(page, session.link_view(None))
}

fn with_language(page: Page, view: View) -> String {
    link::write(&View {
        language: Some(page.text().locale().tag().to_owned()),
        ..view
    })
}

/// Identifies a browser history entry, so that Back reverts an edit or a switch to or from the
/// Messages tab, but not a move of the playhead.
#[derive(Clone, Copy, PartialEq)]
struct EntryKey {
    script_id: u64,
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
            script_id: session.script_id(),
            revision: session.revision(),
            shows_messages: session.tab == Some(Tab::Messages),
        })
    }
}

/// Plays the run from its start if the URL ends in [`AUTOPLAY_FRAGMENT`], unless the user prefers
/// reduced motion. A script with traffic then waits at its start. The traffic of "Break a running
/// cluster" extends itself.
pub fn autoplay_if_requested(page: Page) {
    Effect::new(move || {
        if history::fragment() != AUTOPLAY_FRAGMENT {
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

/// In one column, the panels are below the first screen. A link that names a tab, or another view
/// than Charts, scrolls to it.
pub fn reveal_linked_panel(page: Page) {
    let tab = page.lab.peek(|session| session.tab);
    let is_named = tab.is_some_and(|tab| tab != Tab::Timeline(TimelineView::Charts));
    Effect::new(move || {
        if is_named && matches_media(ONE_COLUMN) {
            request_animation_frame(|| scroll::to_each(&[PANELS_SELECTOR]));
        }
    });
}

/// Writes the session to the history and the address bar, and reopens it on Back or Forward.
/// `entry` is the one that the session was opened from.
pub fn synchronize(page: Page, entry: Entry) {
    let lab = page.lab;
    let language = use_language();
    let address_bar = AddressBar {
        page,
        current: StoredValue::new(entry),
        current_key: StoredValue::new(lab.peek(EntryKey::of)),
        current_query: StoredValue::new(query()),
        is_write_scheduled: StoredValue::new(false),
        last_action: StoredValue::new(lab.peek(Session::playhead)),
    };
    Effect::new(move || untrack(|| address_bar.settle_in_entry()));

    // These tuples are never read. They only make a change to any of their values update the link.
    let view = lab.select(|session| {
        let paused_at = (!session.playing()).then(|| session.playhead());
        (
            session.revision(),
            session.idle,
            session.tab,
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
    on_window(ev::pagehide, move |_| address_bar.keep_unwritten());
    // A page that returns from the browser's cache still has its text, and writes it itself.
    on_window(ev::pageshow, move |event| {
        if event.persisted() {
            Entry::enter();
        }
    });
}

/// The history entry that the page last wrote or navigated to.
#[derive(Clone, Copy)]
struct AddressBar {
    page: Page,
    current: StoredValue<Entry>,
    current_key: StoredValue<Option<EntryKey>>,
    /// The query in the address bar.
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

    /// The session as the history keeps it.
    fn session(self) -> Session {
        let mut session = self.page.lab.peek(Session::clone);
        if session.is_live() && session.playing() {
            session.apply(Command::Seek(self.last_action.get_value()));
        }
        session
    }

    fn figure_fragment(self) -> String {
        with_shown_draft(self.page, Draft::fragment).unwrap_or_default()
    }

    fn entry_of(self, session: &Session) -> Entry {
        let link = link(self.page, session) + &self.figure_fragment();
        Entry::new(link, session.extends_traffic())
    }

    /// The run that the address may name. While a script has errors, that stays the script as it
    /// was last valid, or as its link opened it.
    fn public_view(self, session: &Session) -> Option<View> {
        if session.errors().is_empty() {
            return Some(session.for_publishing().link_view(None));
        }

        let is_same_script = self.current_key.get_value()?.script_id == session.script_id();
        (is_same_script && !link::opens_front_page(&query())).then(|| View {
            tab: session.tab,
            ..link::read(&query()).view
        })
    }

    fn address_of(self, session: &Session) -> String {
        let url = self
            .public_view(session)
            .map(|view| base() + &with_language(self.page, view))
            .filter(|url| url.len() <= LONGEST);
        match url {
            Some(url) => url + &self.figure_fragment(),
            None => {
                let language = self.page.text().locale().tag();
                format!("{}?lang={language}{UNLINKED_FRAGMENT}", base())
            }
        }
    }

    /// Writes the session, as a new history entry if its key has changed.
    fn write(self) {
        // The page is about to reload, and keeps the unwritten changes when it is hidden.
        if history::is_front_page_entry() {
            return;
        }

        self.is_write_scheduled.set_value(false);
        let Some(key) = self.session_key() else {
            return;
        };

        let session = self.session();
        let entry = self.entry_of(&session);
        let length = base().len() + entry.query().len();
        self.page
            .oversized_link
            .set((length > LONGEST).then_some(length));

        let has_changed = self
            .current_key
            .get_value()
            .is_some_and(|current| current != key);
        let is_new_entry = has_changed && !self.page.is_entry_temporary.get_value();
        if has_changed {
            self.page.is_entry_temporary.set_value(false);
        }
        entry.write(Some(&self.address_of(&session)), is_new_entry);

        self.current.set_value(entry);
        self.current_key.set_value(Some(key));
        self.current_query.set_value(query());
    }

    /// Saves the changes that still wait for their write, as the user leaves the entry.
    fn keep_unwritten(self) {
        if self.is_write_scheduled.get_value() && self.session_key().is_some() {
            let newer = self.entry_of(&self.session());
            self.current.read_value().keep_unwritten(&newer);
        }
    }

    /// Gives the entry that the user has arrived at its state, and opens its figure.
    fn settle_in_entry(self) {
        let mut entry = self.current.get_value();
        if entry.extends_traffic {
            self.page.lab.update(|it| it.set_extends_traffic(true));
        }
        // "Break a running cluster" has switched it on without an edit.
        entry.extends_traffic = self.page.lab.peek(Session::extends_traffic);
        self.current.set_value(entry.clone());
        entry.write(None, false);
        self.current_query.set_value(query());

        if entry.has_lost_text {
            let text = self.page.text();
            self.page
                .set_error(Some(if link::opens_front_page(&query()) {
                    say!(text, ScriptNotInAddress)
                } else {
                    say!(text, ScriptOnlyFromAddress)
                }));
        } else if entry.query() != query() {
            // The address may lag behind the entry, and a long script needs its notice.
            self.schedule_write();
        }
        if fragment::widget_query(&entry.link).is_some() {
            self.page.opened_link.set(Some(entry.link));
        }
    }

    /// Follows Back, Forward or a change of the fragment.
    fn handle_navigation(self) {
        if history::is_front_page_entry() {
            return history::reload();
        }

        let page = self.page;
        let left = self.current.get_value();
        page.is_entry_temporary.set_value(false);

        // A new fragment must not reopen the scenario, because the skip link sets one. It may be
        // another figure of this run.
        let entry = if history::state().is_none() && query() == self.current_query.get_value() {
            Entry {
                link: left.query().to_owned() + &history::fragment(),
                ..left
            }
        } else {
            let entry = Entry::enter();
            if entry.query() != left.query() {
                self.keep_unwritten();
                page.lab
                    .dispatch(Command::OpenLink(entry.query().to_owned()));
                self.current_key.set_value(self.session_key());
            }
            entry
        };

        self.current.set_value(entry);
        self.settle_in_entry();
    }
}
