//! The reactive handle on a [`Session`].
//!
//! It touches neither the address bar nor storage, so the lab, each widget and each lesson figure
//! can hold its own.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::settings::Settings;
use highwater_core::sim::Instant;
use highwater_diagram::cluster::Motion;
use highwater_diagram::marks::LegendEntry;
use highwater_diagram::side::Side;
use highwater_lab::session::axes::HeldAxes;
use highwater_lab::session::comparison::ComparedRun;
use highwater_lab::session::{Command, RunResult, Session};
use leptos::prelude::*;

/// A session and the signals derived from it. Each signal notifies only when its own value changes.
#[derive(Clone, Copy)]
pub struct Lab {
    session: RwSignal<Session>,
    // Leptos wakes every effect that depends on a signal, even through memos whose values stay the
    // same. Separate triggers keep a moving playhead from waking the views that do not depend on
    // it.
    /// Notifies when the script or either run is replaced.
    content_changed: Trigger,
    /// Notifies when another record is selected, or playback or live play starts or stops.
    mode_changed: Trigger,
    frame_passed: Trigger,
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
    pub playhead: Memo<Instant>,
    pub playing: Memo<bool>,
    /// See [`Session::present`].
    pub present: Memo<Option<Instant>>,
    /// Whether there is a `present`.
    pub is_live: Memo<bool>,
    /// The record under the pointer or the keyboard focus.
    pub hovered: RwSignal<Option<u64>>,
    /// One list of legend entries for each view on screen. The first view merges all lists into a
    /// single legend.
    pub legends: RwSignal<Vec<Memo<Vec<LegendEntry>>>>,
    /// Outlives the charts, which a change of view or language rebuilds.
    pub axes: StoredValue<HeldAxes>,
}

impl Lab {
    /// Wraps a session. Provide the handle as context for [`use_lab`].
    pub fn new(session: Session) -> Lab {
        let session = RwSignal::new(session);
        let content_changed = Trigger::new();
        let mode_changed = Trigger::new();
        let read_tracking = move |trigger: Trigger| {
            trigger.track();
            session.read_untracked()
        };
        let run = shared_memo(move || read_tracking(content_changed).result().clone());

        Lab {
            session,
            content_changed,
            mode_changed,
            frame_passed: Trigger::new(),
            script: shared_memo(move || read_tracking(content_changed).text().clone()),
            run,
            run_b: Memo::new_with_compare(
                move |_| read_tracking(content_changed).compared().cloned(),
                |old, new| {
                    let address = |run: &Option<Arc<ComparedRun>>| run.as_ref().map(Arc::as_ptr);
                    old.map(address) != new.map(address)
                },
            ),
            settings: Memo::new(move |_| run.read().run.scenario.settings.clone()),
            selected: Memo::new(move |_| read_tracking(mode_changed).selected()),
            playhead: Memo::new(move |_| session.read().playhead()),
            playing: Memo::new(move |_| read_tracking(mode_changed).playing()),
            present: Memo::new(move |_| session.read().present()),
            is_live: Memo::new(move |_| read_tracking(mode_changed).is_live()),
            hovered: RwSignal::new(None),
            legends: RwSignal::new(Vec::new()),
            axes: StoredValue::default(),
        }
    }

    /// Applies a command to the session and notifies the signals that it affects.
    pub fn dispatch(self, command: Command) {
        self.update(|session| session.apply(command));
    }

    /// Moves the playhead to just after the events of a millisecond.
    pub fn seek_time(self, at: Millis) {
        self.dispatch(Command::Seek(
            self.peek(|it| it.instant_after_events_at(at)),
        ));
    }

    pub fn play_from_start(self) {
        self.dispatch(Command::First);
        self.dispatch(Command::PlayPause);
    }

    /// Replaces the session, and forgets the axes that its charts had reached.
    pub fn reset_to(self, session: Session) {
        self.axes.set_value(HeldAxes::default());
        self.update(|own| *own = session);
    }

    /// Changes or replaces the session directly.
    pub fn update(self, change: impl FnOnce(&mut Session)) {
        self.notify_after(|| self.session.update(change));
    }

    /// Advances playback by `elapsed` ms of real time. Between two scenes only [`Lab::motion`]
    /// changes.
    pub fn tick(self, elapsed: f64) {
        self.notify_after(|| {
            self.session.maybe_update(|session| {
                let before = session.playhead();
                session.apply(Command::Tick(elapsed));
                // Notify the session's readers only if the playhead moved or playback ended.
                session.playhead() != before || !session.playing()
            });
        });
        self.frame_passed.notify();
    }

    fn notify_after(self, change: impl FnOnce()) {
        let mode = |session: &Session| (session.selected(), session.playing(), session.is_live());
        // A timer or a download can finish after its lab has been removed.
        if self.is_disposed() {
            return;
        }

        let old_content = self.peek(ContentSnapshot::of);
        let old_mode = self.peek(mode);
        change();
        if !old_content.ptr_eq(&self.peek(ContentSnapshot::of)) {
            self.content_changed.notify();
        }
        if old_mode != self.peek(mode) {
            self.mode_changed.notify();
        }
    }

    /// Whether the component that created this lab has been removed.
    pub fn is_disposed(self) -> bool {
        self.session.is_disposed()
    }

    /// The progress towards the next scene. Tracks each frame of playback.
    pub fn motion(self) -> Option<Motion> {
        self.frame_passed.track();
        self.with(Session::motion)
    }

    /// The simulated time that an animation shows, which runs ahead of the playhead between two
    /// scenes. Tracks each frame of playback.
    pub fn animated_time(self) -> Millis {
        let at = self.playhead.get().at;
        let ahead = self.motion().map_or(0.0, |motion| motion.ms_ahead_of(at));
        at.plus(Millis(ahead as u64))
    }

    /// Whether live play is running, rather than paused. Reactive.
    pub fn is_playing_live(self) -> bool {
        self.is_live.get() && self.playing.get()
    }

    /// The result of a run. Outside a comparison, both sides give run A's. Reactive.
    pub fn result(self, side: Side) -> Arc<RunResult> {
        if side == Side::B
            && let Some(b) = self.run_b.get()
        {
            b.result.clone()
        } else {
            self.run.get()
        }
    }

    /// Subscribes to the script and the two runs.
    pub fn track_content(self) {
        self.content_changed.track();
    }

    /// Reads the session and tracks every command and each move of the playhead.
    pub fn with<T>(self, read: impl FnOnce(&Session) -> T) -> T {
        read(&self.session.read())
    }

    /// Reads the session and tracks only the script and the two runs.
    pub fn with_content<T>(self, read: impl FnOnce(&Session) -> T) -> T {
        self.track_content();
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

/// A session's script and runs. Comparing snapshots by pointer shows whether an update replaced any
/// of them.
struct ContentSnapshot {
    script: Arc<str>,
    a: Arc<RunResult>,
    b: Option<Arc<ComparedRun>>,
}

impl ContentSnapshot {
    fn of(session: &Session) -> Self {
        Self {
            script: session.text().clone(),
            a: session.result().clone(),
            b: session.compared().cloned(),
        }
    }

    fn ptr_eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.script, &other.script)
            && Arc::ptr_eq(&self.a, &other.a)
            && self.b.as_ref().map(Arc::as_ptr) == other.b.as_ref().map(Arc::as_ptr)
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
    Memo::new_with_compare(move |_| compute(), is_replaced)
}

/// Follows a [`shared_memo`], but neither recomputes it nor changes while `is_frozen`.
pub fn frozen_while<T: Send + Sync + ?Sized + 'static>(
    is_frozen: Memo<bool>,
    source: Memo<Arc<T>>,
) -> Memo<Arc<T>> {
    let value = move |old: Option<&Arc<T>>| match (is_frozen.get(), old) {
        (true, Some(old)) => old.clone(),
        _ => source.get(),
    };
    Memo::new_with_compare(value, is_replaced)
}

fn is_replaced<T: ?Sized>(old: Option<&Arc<T>>, new: Option<&Arc<T>>) -> bool {
    old.zip(new).is_none_or(|(old, new)| !Arc::ptr_eq(old, new))
}
