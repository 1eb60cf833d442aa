//! The commands through which the UI changes a session.

use std::ops::Range;

use highwater_core::clients::Client;
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::value::Action;
use highwater_core::sim::Instant;
use highwater_summary::trial::SettingsChange;

use crate::link::Tab;

/// A user action, which [`Session::apply`](super::Session::apply) carries out.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    // Scenario and edits
    /// Opens the valid parts of a link or query.
    OpenLink(String),
    /// Reports why a link cannot be opened, and keeps the current run.
    RefuseLink(String),
    /// Opens a script and resets the view.
    OpenText(String),
    /// Dismisses the error messages about the opened link's invalid parameters.
    CloseLink,
    /// Dismisses the error of a rejected command.
    CloseError,
    /// Opens the built-in scenario with this id. An unknown id is ignored.
    LoadScenario(String),
    /// Opens a recording of a real cluster, in the format of [`crate::recording`].
    LoadTrace {
        /// The recording's id in links, or empty for a file that the user opened.
        id: String,
        /// The recording as JSON.
        file: String,
    },
    /// Changes one setting of the open scenario.
    SetSetting {
        /// The setting's name or alias.
        name: String,
        /// The value, in script syntax.
        value: String,
    },
    /// Changes several settings as a single undo step.
    ChangeSettings(SettingsChange),
    /// Like [`Command::ChangeSettings`], but also writes the new values into the script's `config`
    /// steps.
    ChangeSettingsAndSteps(SettingsChange),
    /// Sets the producer's settings to the defaults of a client library.
    SetClient(Client),
    /// Replaces the script's text. While the text is invalid, the views keep showing the last valid
    /// script's run.
    EditText(String),
    /// Opens a healthy, empty cluster.
    New,
    /// Adds a script step after the playhead, and plays the run from there until it waits for a
    /// timeout. Running traffic is extended, and plays on without such a stop.
    Act(Action),
    /// Like [`Command::Act`], for an action on a zone, such as `kill zone:a`.
    ActOnZone(String),
    /// Starts traffic just after the playhead and plays it in Charts (`true`), or ends the running
    /// traffic there. Traffic that was started this way extends itself as it plays.
    KeepSending(bool),
    /// Ends a sequence of keystrokes, so that the next edit is undone separately.
    FinishTyping,
    /// Restores the script and run B's settings from before the last edit.
    Undo,
    Redo,

    // Comparison
    /// Changes settings of run B, which starts as a copy of A.
    Compare(SettingsChange),
    /// Replaces any run B with one that differs from A only in these settings.
    StartComparison(SettingsChange),
    /// Swaps the settings of the two runs.
    Swap,
    /// Ends the comparison.
    CloseB,
    /// Moves the playhead to the first point where the outcomes of runs A and B differ.
    FirstDifference,
    /// Moves the playhead to the next difference in outcome between runs A and B, wrapping around
    /// after the last.
    NextDifference,

    /// Starts computing the outcome matrix (the outcome of each combination of the main settings),
    /// or discards it.
    ShowMatrix(bool),
    /// Computes the next cell of the outcome matrix.
    MatrixStep,

    // Playback
    /// Stops playback and moves the playhead to this instant.
    Seek(Instant),
    /// Puts the playhead just after an event.
    SeekEvent(EventId),
    /// Moves to the next significant event.
    NextEvent,
    /// Moves to the previous significant event.
    PreviousEvent,
    /// Moves the playhead to the beginning.
    First,
    /// Moves the playhead to the end.
    Last,
    /// Starts, pauses or resumes playback. A finished run, or one whose playhead was never moved,
    /// plays from the beginning.
    PlayPause,
    /// Advances playback by this many milliseconds of real time.
    Tick(f64),
    /// Plays a part of the run.
    Play {
        /// The instant to start at; by default the playhead.
        from: Option<Instant>,
        /// The instant to stop at; by default the end of the run.
        to: Option<Instant>,
    },
    /// Plays through the timeout before which playback has stopped, up to the next wait.
    LetTimePass,
    /// Pauses playback, keeping any animation where it is.
    Pause,
    /// Sets the playback speed to one of [`SPEEDS`](super::playback::player::SPEEDS).
    SetSpeed(f64),
    /// Makes the Story and Charts views play one [captioned event](super::playback::steps) at a
    /// time (`true`) instead of a whole scene at a time. The Story view sends `true` while the user
    /// has a scene expanded.
    PlayByEvent(bool),

    // View
    /// Opens a tab, or with `None` the run's default timeline view.
    OpenTab(Option<Tab>),
    /// Shows (`true`) or collapses idle polling in the Messages view.
    ShowIdle(bool),
    /// Highlights a record: `Some(1)` selects m1. `None`, or a record that is not in run A, clears
    /// the selection.
    Select(Option<u64>),
    /// Expands or collapses the idle period that starts at this time.
    ToggleFold(Millis),
    /// Expands (`true`) or collapses the idle period between two rows of the Steps view.
    ExpandPause(Range<Millis>, bool),
}
