//! Keeps the toggles in the address, so that a reload, Back and Forward restore them.

use gloo_timers::callback::Timeout;
use highwater_i18n::Locale;
use highwater_lab::puzzle::toggle_values;
use highwater_summary::trial::SettingsChange;
use leptos::ev;
use leptos::prelude::*;

use super::Attempt;
use crate::browser::history::{self, FRONT_PAGE_STATE, THROTTLE_MS, UNLINKED_FRAGMENT};
use crate::browser::observe::on_window;
use crate::browser::root::query;
use crate::i18n::use_language;

/// Gives each flip a history entry, and follows Back and Forward.
pub fn synchronize(attempt: Attempt) {
    let language = use_language();
    let locale = Signal::derive(move || language.text().locale());
    let address_bar = AddressBar {
        attempt,
        locale,
        current: StoredValue::new(Shown::of(attempt, locale.get_untracked())),
        is_throttled: StoredValue::new(false),
    };

    Effect::new(claim_entry);
    Effect::watch(
        move || (attempt.run.track(), locale.get()),
        move |_, _, _| address_bar.write(),
        false,
    );
    on_window(ev::popstate, move |_| address_bar.handle_navigation());
}

/// Marks the current entry as the front page's.
fn claim_entry() {
    history::write(Some(FRONT_PAGE_STATE), None, false);
}

/// The content of a history entry of the front page.
#[derive(Clone, PartialEq)]
struct Shown {
    toggles: SettingsChange,
    locale: Locale,
}

impl Shown {
    fn of(attempt: Attempt, locale: Locale) -> Shown {
        let toggles = toggle_values(attempt.run.get_untracked().script.settings());
        Shown { toggles, locale }
    }
}

#[derive(Clone, Copy)]
struct AddressBar {
    attempt: Attempt,
    locale: Signal<Locale>,
    /// The entry that the page last wrote or navigated to.
    current: StoredValue<Shown>,
    is_throttled: StoredValue<bool>,
}

impl AddressBar {
    fn shown(self) -> Shown {
        Shown::of(self.attempt, self.locale.get_untracked())
    }

    /// Writes a change at once, because the reader may follow a link next. Further changes wait for
    /// the end of the throttle.
    fn write(self) {
        let shown = self.shown();
        let current = self.current.get_value();
        if shown == current || self.is_throttled.get_value() || !history::is_front_page_entry() {
            return;
        }

        let Attempt { puzzle, run } = self.attempt;
        let url = puzzle
            .read_value()
            .address(&run.get_untracked(), shown.locale);
        let is_new_entry = shown.toggles != current.toggles;
        history::write(Some(FRONT_PAGE_STATE), Some(&url), is_new_entry);
        self.current.set_value(shown);

        self.is_throttled.set_value(true);
        Timeout::new(THROTTLE_MS, move || {
            self.is_throttled.set_value(false);
            self.write();
        })
        .forget();
    }

    /// Follows Back, Forward or a change of the fragment.
    fn handle_navigation(self) {
        if history::is_front_page_entry() {
            let Attempt { puzzle, run } = self.attempt;
            run.set(puzzle.read_value().open(&query()));
            self.current.set_value(self.shown());
        } else if history::state().is_none() && history::fragment() != UNLINKED_FRAGMENT {
            // A new fragment, such as the skip link's, makes an entry without a state.
            claim_entry();
        } else {
            history::reload();
        }
    }
}
