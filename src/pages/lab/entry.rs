//! The lab's history entries. The state of one is its link, or the id of a link in [`long_links`].
//!
//! After a restart, Firefox restores a large state but only 2 KB of `sessionStorage`, and Chromium
//! does the opposite. The newest entry therefore keeps a long link in both: its state has the id
//! and the link, and its address finds the id.

use highwater_lab::link;

use super::long_links;
use crate::browser::root::query;
use crate::browser::{history, storage};

/// The longest link that a state holds alone. Chromium saves about 32,000 characters of an entry,
/// including its address.
const MAX_STATE_LENGTH: usize = 20_000;
/// Starts a state that has the id of a long link, and after a space perhaps the link too. Without an
/// id, the link is known to be gone.
const LONG_LINK_PREFIX: &str = "long:";
/// Follows the link of an entry whose traffic extends itself. No link has a space.
const SENDING_SUFFIX: &str = " sending";
/// Holds an entry's link, and the one that was to replace it when the user left the entry.
const UNWRITTEN_STORAGE_KEY: &str = "highwater.unwritten";
/// Opens in place of a script that is gone, because another run could be mistaken for it.
const NEW_CLUSTER_QUERY: &str = "?script=set_client=java&v=1";

/// The content of a history entry.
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
            Some(state) if state.starts_with(LONG_LINK_PREFIX) => match state.split_once(' ') {
                Some((_, link)) => Some(link.to_owned()),
                None => long_link_id(state).and_then(long_links::read),
            },
            Some(link) => Some(link.clone()),
            None => long_links::read_by_address(),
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
        let state = history::state().unwrap_or_default();
        let mut replaced = long_link_id(&state);
        // Entries can share an address, which finds only one link. So the entry that stays behind
        // keeps only its id, also when the user returns to it.
        if is_new && let Some(id) = replaced.take() {
            history::write(Some(&format!("{LONG_LINK_PREFIX}{id}")), None, false);
        }
        let is_newest = replaced.is_none() || state.contains(' ');

        if self.has_lost_text {
            return history::write(Some(LONG_LINK_PREFIX), url, is_new);
        }
        let link = self.print();
        let is_long = link.len() > MAX_STATE_LENGTH;
        match is_long.then(|| long_links::keep(&link, replaced)).flatten() {
            Some(id) if is_newest => {
                history::write(Some(&format!("{LONG_LINK_PREFIX}{id} {link}")), url, is_new);
                long_links::assign_address(id);
            }
            Some(id) => history::write(Some(&format!("{LONG_LINK_PREFIX}{id}")), url, is_new),
            // Even without storage, the state survives a reload, Back and Forward.
            None => history::write(Some(&link), url, is_new),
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
    let id = state.strip_prefix(LONG_LINK_PREFIX)?.split(' ').next()?;
    id.parse().ok()
}

/// Removes and returns the link that [`Entry::keep_unwritten`] stored for the entry with `link`.
fn take_unwritten(link: &str) -> Option<String> {
    let stored = storage::read_from_tab(UNWRITTEN_STORAGE_KEY)?;
    let newer = stored.strip_prefix(link)?.strip_prefix('\n')?;
    storage::remove_from_tab(UNWRITTEN_STORAGE_KEY);
    Some(newer.to_owned())
}
