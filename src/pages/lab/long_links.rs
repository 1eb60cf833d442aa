//! Keeps the long links of history entries in `sessionStorage`. When Chromium restarts, it
//! restores that storage with its tab, but drops the state of an entry that exceeds about 64 KB.

use leptos::prelude::location;

use crate::browser::storage::{keep_in_tab, read_from_tab, remove_from_tab};

/// Holds the id and the length of each link as JSON, starting with the least recently written.
const INDEX_STORAGE_KEY: &str = "highwater.links";
/// Holds the id of the newest entry's link, and after a space that entry's address.
const ADDRESS_STORAGE_KEY: &str = "highwater.links.address";
/// The total length above which the oldest links are removed. Browsers allow about five million
/// characters, which the other pages need too.
const MAX_TOTAL_LENGTH: usize = 2_500_000;

pub fn read(id: u64) -> Option<String> {
    read_from_tab(&storage_key(id))
}

/// The link that [`assign_address`] last gave to the page's address, if any.
pub fn read_by_address() -> Option<String> {
    let stored = read_from_tab(ADDRESS_STORAGE_KEY)?;
    let id = stored.strip_suffix(&location().href().ok()?)?;
    read(id.trim_end().parse().ok()?)
}

/// Lets the page's address find the link `id`, in case its entry loses its state.
pub fn assign_address(id: u64) {
    let address = location().href().unwrap_or_default();
    keep_in_tab(ADDRESS_STORAGE_KEY, &format!("{id} {address}"));
}

/// Stores `link` under the id `replaced`, or else under a new one. Returns the id, or `None` if
/// storage is blocked or full.
pub fn keep(link: &str, replaced: Option<u64>) -> Option<u64> {
    let stored = read_from_tab(INDEX_STORAGE_KEY).and_then(|json| serde_json::from_str(&json).ok());
    let mut index: Vec<(u64, usize)> = stored.unwrap_or_default();

    // A counter would start over if the storage were cleared, and give old entries new scripts.
    let now = js_sys::Date::now() as u64;
    let id = replaced.unwrap_or_else(|| index.iter().map(|(id, _)| id + 1).fold(now, u64::max));
    index.retain(|(other, _)| *other != id);

    let mut total = link.len() + index.iter().map(|(_, length)| length).sum::<usize>();
    while total > MAX_TOTAL_LENGTH && !index.is_empty() {
        let (oldest, length) = index.remove(0);
        remove_from_tab(&storage_key(oldest));
        total -= length;
    }

    index.push((id, link.len()));
    let json = serde_json::to_string(&index).ok()?;
    (keep_in_tab(INDEX_STORAGE_KEY, &json) && keep_in_tab(&storage_key(id), link)).then_some(id)
}

fn storage_key(id: u64) -> String {
    format!("{INDEX_STORAGE_KEY}.{id}")
}
