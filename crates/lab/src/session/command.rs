//! User actions.

use highwater_core::clients::Client;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis};
use highwater_core::scenario::value::Action;
use highwater_core::sim::Instant;

use highwater_diagram::view::Panel;

/// A user action.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    // --- what is run ---
    /// Opens the valid parts of a link or query.
    OpenLink(String),
    /// Opens a script and resets the view.
    OpenText(String),
    /// Dismisses the errors of the opened link.
    CloseLink,
    /// Opens a scenario of the library by its id; an unknown id is ignored.
    LoadScenario(String),
    /// Opens a file in the format of [`crate::recording`].
    LoadTrace {
        /// Its id.
        id: String,
        /// The file.
        file: String,
    },
    /// Sets a setting by its name in scripts.
    SetSetting {
        /// The name.
        name: String,
        /// The value as a script writes it.
        value: String,
    },
    /// Gives the producer a client library's default settings.
    SetClient(Client),
    /// Replaces the script. The last valid run is kept while the text is invalid.
    EditText(String),
    /// Adds a step at the playhead.
    AddStep(Action),
    /// Opens a healthy, empty cluster.
    New,
    /// Adds a step after the playhead and plays its consequences.
    Act(Action),
    /// Kills a broker at the playhead when its process runs, and starts it when it does not.
    KillOrStart(BrokerId),
    /// Adds a pause and a resume step as one edit. Ignored for the leader.
    PauseFetch {
        /// The follower.
        broker: BrokerId,
        /// From then on,
        from: Millis,
        /// until then.
        to: Millis,
    },
    /// Moves a step to an instant; while a step is dragged these are undone together.
    MoveStep {
        /// Its index.
        step: usize,
        /// To there.
        at: Millis,
    },
    /// Ends a drag or a spell of typing, so that the next edit is undone separately.
    DropStep,
    /// Replaces what a step does by an action as a script writes it.
    EditStep {
        /// Its index.
        step: usize,
        /// For example `kill 1`.
        action: String,
    },
    /// Removes a step.
    RemoveStep(usize),
    /// Undoes the last edit.
    Undo,
    /// Redoes the last undone edit.
    Redo,

    // --- beside it ---
    /// Changes settings of run B, which starts as a copy of A.
    Compare(Vec<(String, String)>),
    /// B becomes a copy of A.
    CopyToB,
    /// A becomes a copy of B.
    CopyToA,
    /// A and B change places.
    Swap,
    /// Ends the comparison.
    CloseB,
    /// Puts the playhead on the first difference in outcome.
    FirstDifference,
    /// Moves the playhead to the next difference, wrapping around.
    NextDifference,

    /// Starts or discards the outcome matrix.
    ShowMatrix(bool),
    /// Computes its next cell.
    MatrixStep,

    // --- time ---
    /// Moves the playhead.
    Seek(Instant),
    /// Puts the playhead just after an event.
    SeekEvent(EventId),
    /// Moves to the next significant event.
    NextEvent,
    /// Moves to the previous significant event.
    PreviousEvent,
    /// To the beginning.
    First,
    /// To the end.
    Last,
    /// Starts or stops playing; from the end it starts over.
    PlayPause,
    /// So many milliseconds of the reader's time passed while playing.
    Tick(f64),
    /// Plays a part of the run.
    Play {
        /// The start; by default the playhead.
        from: Option<Instant>,
        /// The stop; by default the end.
        to: Option<Instant>,
    },
    /// Pauses playback.
    Pause,
    /// Sets the speed to one of [`SPEEDS`](super::player::SPEEDS).
    SetSpeed(f64),
    /// Shows a step of the walk-through, or ends it.
    Walk(Option<usize>),

    // --- looking ---
    /// Opens or closes the Messages view.
    ShowMessages(bool),
    /// Selects a record, or none.
    Select(Option<u64>),
    /// Opens or folds a pause.
    ToggleFold(Millis),
    /// Opens a panel (phone).
    OpenPanel(Panel),
    /// Sets the width for an exported diagram, in px.
    Resize(u32),
}
