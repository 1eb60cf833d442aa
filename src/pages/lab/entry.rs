//! The lab's history entries. The state of one is its link, or the id of a link in [`long_links`].

use highwater_lab::link::{self, LONGEST};

use super::long_links;
use crate::browser::root::query;
use crate::browser::{history, storage};

/// Starts a state that has the id of a long link. Without an id, the link is known to be gone.
const LONG_LINK_PREFIX: &str = "long:";
/// Follows the link of an entry whose traffic extends itself. No link has a space.
const SENDING_SUFFIX: &str = " sending";
/// Holds an entry's link, and the one that was to replace it when the user left the entry.
const UNWRITTEN_STORAGE_KEY: &str = "highwater.unwritten";
/// Opens in place of a script that is gone, because another run could be mistaken for it.
const NEW_CLUSTER_QUERY: &str = "?script=set_client=java&v=1";

/// What a history entry shows.
#[derive(Clone, PartialEq)]
pub struct Entry {
    /// The query and fragment that reopen it, with the editor's whole text.
    pub link: String,
    /// Whether the editor's text is gone, so that `link` has only what the address holds.
    pub has_lost_text: bool,
    /// Whether Keep sending goes on extending the traffic. A link plays its script as written.
    pub extends_traffic: bool,
}

impl Entry {
    pub fn new(link: String, extends_traffic: bool) -> Entry {
        Entry {
            link,
            has_lost_text: false,
            extends_traffic,
        }
    }

    fn parse(stored: &str) -> Entry {
        let link = stored.strip_suffix(SENDING_SUFFIX);
        Entry::new(link.unwrap_or(stored).to_owned(), link.is_some())
    }

    fn print(&self) -> String {
        let suffix = if self.extends_traffic {
            SENDING_SUFFIX
        } else {
            ""
        };
        format!("{}{suffix}", self.link)
    }

    /// Reads the entry that the user has just loaded or returned to. Call [`Entry::write`] next,
    /// because this takes any link that [`Entry::keep_unwritten`] stored for it.
    pub fn enter() -> Entry {
        let state = history::state();
        let link = match &state {
            Some(state) if state.starts_with(LONG_LINK_PREFIX) => {
                long_link_id(state).and_then(long_links::read)
            }
            _ => state.clone(),
        };

        match link {
            Some(link) => Entry::parse(&take_unwritten(&link).unwrap_or(link)),
            None if link::opens_front_page(&query()) => Entry {
                has_lost_text: true,
                ..Entry::new(NEW_CLUSTER_QUERY.to_owned(), false)
            },
            None => Entry {
                has_lost_text: state.is_some(),
                ..Entry::new(query() + &history::fragment(), false)
            },
        }
    }

    /// The link without its fragment.
    pub fn query(&self) -> &str {
        self.link.split('#').next().unwrap_or_default()
    }

    /// Makes this the current entry, or a new one. Without a `url`, the address stays as it is.
    pub fn write(&self, url: Option<&str>, is_new: bool) {
        history::write(Some(&self.store(is_new)), url, is_new);
    }

    /// Stores the link if it is long, and returns the entry's state.
    fn store(&self, is_new: bool) -> String {
        if self.has_lost_text {
            return LONG_LINK_PREFIX.to_owned();
        }
        if self.link.len() <= LONGEST {
            return self.print();
        }

        let replaced = if is_new { None } else { history::state() };
        match long_links::keep(&self.print(), replaced.as_deref().and_then(long_link_id)) {
            Some(id) => format!("{LONG_LINK_PREFIX}{id}"),
            // The state itself still survives a reload, Back and Forward.
            None => self.print(),
        }
    }

    /// Keeps `newer` for the user's return to this entry. The entry itself cannot take it, because
    /// the page learns that the user is leaving only when the browser has already moved on.
    pub fn keep_unwritten(&self, newer: &Entry) {
        let stored = format!("{}\n{}", self.print(), newer.print());
        storage::keep_in_tab(UNWRITTEN_STORAGE_KEY, &stored);
    }
}

fn long_link_id(state: &str) -> Option<u64> {
    state.strip_prefix(LONG_LINK_PREFIX)?.parse().ok()
}

/// Removes and returns the link that [`Entry::keep_unwritten`] stored for the entry with `link`.
fn take_unwritten(link: &str) -> Option<String> {
    let stored = storage::read_from_tab(UNWRITTEN_STORAGE_KEY)?;
    let newer = stored.strip_prefix(link)?.strip_prefix('\n')?;
    storage::remove_from_tab(UNWRITTEN_STORAGE_KEY);
    Some(newer.to_owned())
}
