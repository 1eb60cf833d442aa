//! The reader's progress as a signal, backed by `localStorage`.

use highwater_lessons::progress::{Progress, STORAGE_KEY};
use leptos::ev;
use leptos::prelude::*;

use crate::browser::observe::on_window;
use crate::browser::{IS_IN_BROWSER, storage};

#[derive(Clone, Copy)]
pub struct SavedProgress(RwSignal<Progress>);

impl SavedProgress {
    pub fn load() -> SavedProgress {
        let progress = SavedProgress(RwSignal::default());
        progress.refresh();
        // The back button can restore a page without reloading it.
        on_window(ev::pageshow, move |_| progress.refresh());
        on_window(ev::storage, move |_| progress.refresh());
        progress
    }

    pub fn with<T>(self, read: impl FnOnce(&Progress) -> T) -> T {
        self.0.with(read)
    }

    /// Changes the progress, on top of what other tabs and frames have saved.
    pub fn update(self, change: impl FnOnce(&mut Progress)) {
        self.refresh();
        self.0.update(change);
        storage::write(STORAGE_KEY, Some(&self.0.read_untracked().to_json()));
    }

    fn refresh(self) {
        if IS_IN_BROWSER && let Some(json) = storage::read(STORAGE_KEY) {
            self.0.set(Progress::read(&json));
        }
    }
}

pub fn use_progress() -> SavedProgress {
    expect_context()
}
