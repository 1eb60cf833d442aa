//! The reactive handle on a [`Session`].
//!
//! It touches neither the address bar nor storage, so the lab, each widget and each lesson figure can hold its own.

use std::sync::Arc;

use highwater_core::kafka::settings::Settings;
use highwater_core::sim::Instant;
use highwater_lab::session::comparison::ComparedRun;
use highwater_lab::session::{Command, RunResult, Session};
use leptos::prelude::*;

/// A session and the signals derived from it. Each signal notifies only when its own value changes.
#[derive(Clone, Copy)]
pub struct Lab {
    session: RwSignal<Session>,
    /// The text in the editor, which may be invalid.
    pub script: Memo<Arc<str>>,
    /// The run of the last valid script.
    pub run: Memo<Arc<RunResult>>,
    /// Run B, during a comparison.
    pub run_b: Memo<Option<Arc<ComparedRun>>>,
    /// The settings of run A.
    pub settings: Memo<Settings>,
    /// The selected record.
    pub selected: Memo<Option<u64>>,
    /// The position of the playhead.
    pub playhead: Memo<Instant>,
    /// Whether playback is running.
    pub playing: Memo<bool>,
    /// The record under the pointer or the keyboard focus.
    pub hovered: RwSignal<Option<u64>>,
}

impl Lab {
    /// Wraps a session. Provide the handle as context for [`use_lab`].
    pub fn new(session: Session) -> Lab {
        let session = RwSignal::new(session);
        let run = shared_memo(move || session.read().result().clone());
        Lab {
            session,
            script: shared_memo(move || session.read().text().clone()),
            run,
            run_b: Memo::new_with_compare(
                move |_| session.read().compared().cloned(),
                |old, new| {
                    let address = |run: &Option<Arc<ComparedRun>>| run.as_ref().map(Arc::as_ptr);
                    old.map(address) != new.map(address)
                },
            ),
            settings: Memo::new(move |_| run.read().run.scenario.settings.clone()),
            selected: Memo::new(move |_| session.read().selected()),
            playhead: Memo::new(move |_| session.read().playhead()),
            playing: Memo::new(move |_| session.read().playing()),
            hovered: RwSignal::new(None),
        }
    }

    /// Applies a command.
    pub fn dispatch(self, command: Command) {
        self.update(|session| session.apply(command));
    }

    /// Changes or replaces the session directly.
    pub fn update(self, change: impl FnOnce(&mut Session)) {
        self.session.update(change);
    }

    /// Reads the session and tracks every change, including each frame of playback.
    pub fn with<T>(self, read: impl FnOnce(&Session) -> T) -> T {
        read(&self.session.read())
    }

    /// Reads the session and tracks only the script and the two runs.
    pub fn with_content<T>(self, read: impl FnOnce(&Session) -> T) -> T {
        // A memo that is tracked without being read stays stale and never notifies.
        drop((self.script.get(), self.run.get(), self.run_b.get()));
        self.peek(read)
    }

    /// Reads the session without tracking it.
    pub fn peek<T>(self, read: impl FnOnce(&Session) -> T) -> T {
        read(&self.session.read_untracked())
    }

    /// Derives a memo. `read` runs after every command, so keep it cheap.
    pub fn select<T: PartialEq + Send + Sync + 'static>(
        self,
        read: impl Fn(&Session) -> T + Send + Sync + 'static,
    ) -> Memo<T> {
        Memo::new(move |_| self.with(&read))
    }
}

/// The nearest [`Lab`] in the context.
pub fn use_lab() -> Lab {
    expect_context()
}

/// A memo for a large shared value, compared by address instead of by content.
pub fn shared_memo<T: Send + Sync + ?Sized + 'static>(
    compute: impl Fn() -> Arc<T> + Send + Sync + 'static,
) -> Memo<Arc<T>> {
    Memo::new_with_compare(
        move |_| compute(),
        |old, new| old.zip(new).is_none_or(|(old, new)| !Arc::ptr_eq(old, new)),
    )
}
