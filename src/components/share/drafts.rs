//! Keeps the author's figures while the Share dialog is closed, until the page is left.

use std::cell::RefCell;

use highwater_lab::snippet::Drafts;

thread_local! {
    static DRAFTS: RefCell<Drafts> = RefCell::default();
}

pub fn with_drafts<T>(action: impl FnOnce(&mut Drafts) -> T) -> T {
    DRAFTS.with_borrow_mut(action)
}
