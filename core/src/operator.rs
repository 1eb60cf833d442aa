//! The operator's view of a run at an instant: `kafka-topics.sh --describe` output, checkpoint
//! files, server and state-change logs, and changed metrics (formats: `docs/kafka-rules.md` section
//! 10). Also parses pasted output.
//!
//! This is in the core so that the command line, the tests and the page show the same text. It is
//! separate from `sim` because a run does not depend on it.
//!
//! The Kafka 4.4 formats are tested against output from a real cluster
//! (`core/cases/operator-output`). Older formats follow their version's source. A line is omitted
//! when its wording in that version is unknown.
//!
//! ```
//! use highwater_core::operator::{self, Described, Topic};
//! use highwater_core::{scenario, sim};
//!
//! let run = sim::run(&scenario::parse("at 1s kill 1").unwrap());
//! let view = operator::view(&run, run.end(), &Topic::named("orders"));
//!
//! let Described::Lines(lines) = &view.described else { panic!("no broker responded") };
//! assert!(lines[1].contains("Leader: 2\tReplicas: 1,2,3\tIsr: 2,3"));
//! assert!(view.lines.iter().any(|line| line.message.contains("Fencing broker 1")));
//! ```

#[doc(hidden)]
pub mod clock;
#[doc(hidden)]
pub mod describe;
#[doc(hidden)]
pub mod evidence;
#[doc(hidden)]
pub mod files;
#[doc(hidden)]
pub mod journal;
#[doc(hidden)]
pub mod line;
#[doc(hidden)]
pub mod metrics;
mod section;
#[doc(hidden)]
pub mod segment;
#[doc(hidden)]
pub mod topic;

pub use describe::{Described, describe};
pub use files::{File, files};
pub use journal::Journal;
pub use line::{Level, Line, Origin};
pub use metrics::{Metric, Moved, metrics, moved};
pub use section::{Section, sections};
pub use topic::Topic;

use crate::sim::{Instant, Run};

/// Everything that an operator would see at an instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct View {
    /// The output of `kafka-topics.sh --describe`.
    pub described: Described,
    /// The files in the log directories, by broker.
    pub files: Vec<File>,
    /// The lines of all logs up to the instant, in the order in which they were written.
    pub lines: Vec<Line>,
    /// The metrics that have changed since the start of the run.
    pub moved: Vec<Moved>,
}

/// Builds the operator's view of `topic` at an instant of a run.
pub fn view(run: &Run, instant: Instant, topic: &Topic) -> View {
    let state = run.at(instant);
    let happened = run.events_before(instant);
    let start = run.at(Instant::default());

    let mut journal = Journal::of_start(topic, &start.simulation);
    let events = run.events.get(..happened).unwrap_or_default();
    journal.take(events);

    let first = metrics(&start.simulation, &[], &run.messages, topic);
    let now = metrics(&state.simulation, events, &run.messages, topic);
    View {
        described: describe(&state.simulation, topic),
        files: files(&state.simulation, &journal, topic),
        lines: journal.into_lines(),
        moved: moved(&first, &now),
    }
}
