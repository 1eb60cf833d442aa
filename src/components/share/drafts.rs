//! Keeps the author's figures while the Share dialog is closed, until the page is left.

use std::cell::RefCell;

use highwater_lab::snippet::Draft;

thread_local! {
    /// Each draft with its key, which names the scenario, lesson step or gallery figure that it began from.
    static DRAFTS: RefCell<Vec<(String, Draft)>> = const { RefCell::new(Vec::new()) };
}

pub fn get(key: &str) -> Option<Draft> {
    DRAFTS.with_borrow(|drafts| {
        let (_, draft) = drafts.iter().find(|(other, _)| other == key)?;
        Some(draft.clone())
    })
}

/// Replaces a draft, or removes it for `None`.
pub fn set(key: &str, draft: Option<Draft>) {
    DRAFTS.with_borrow_mut(|drafts| {
        drafts.retain(|(other, _)| other != key);
        drafts.extend(draft.map(|draft| (key.to_owned(), draft)));
    });
}
