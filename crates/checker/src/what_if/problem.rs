//! The problems that a row's simulated runs show, in a form that can be ranked and compared.

use highwater_core::kafka::ids::Millis;
use highwater_summary::answer::Data;
use highwater_summary::trial::RelativeOutcome;
use serde::{Deserialize, Serialize};

/// The worst thing that happened to a record. The variants are in order from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum DataProblem {
    None,
    /// A simulation limit ended the run early.
    Incomplete,
    Skipped,
    Reordered,
    Duplicated,
    Lost,
}

impl From<&Data> for DataProblem {
    fn from(data: &Data) -> DataProblem {
        match data {
            Data::Lost { .. } => DataProblem::Lost,
            Data::Duplicated(..) => DataProblem::Duplicated,
            Data::Reordered(_) => DataProblem::Reordered,
            Data::Skipped(_) => DataProblem::Skipped,
            Data::Incomplete => DataProblem::Incomplete,
            _ => DataProblem::None,
        }
    }
}

/// An interruption of writes or reads. The variants are in order from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Interruption {
    /// They were held up for this many milliseconds, which may be zero.
    For(u64),
    /// Reads go on, but never return the newest records.
    Hidden,
    /// Writes seem to succeed, but keep being lost.
    Lost,
    /// They stop until the failure is repaired.
    Endless,
}

impl Interruption {
    /// How `after` compares with this. Durations within 10 % count as equal.
    pub fn compare(self, after: Interruption) -> RelativeOutcome {
        match (self, after) {
            (Interruption::For(old), Interruption::For(new)) => {
                RelativeOutcome::compare_durations(Millis(old), Millis(new))
            }
            _ if after > self => RelativeOutcome::Worse,
            _ if after < self => RelativeOutcome::Better,
            _ => RelativeOutcome::Same,
        }
    }

    /// Rounds a duration to the tenth of a second that the table shows.
    pub(super) fn rounded(self) -> Interruption {
        match self {
            Interruption::For(time) => Interruption::For(time.saturating_add(50) / 100 * 100),
            lasting => lasting,
        }
    }
}

/// The three cells of a row, according to its simulated runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RowProblems {
    pub data: DataProblem,
    pub writes: Interruption,
    /// Whether a send ends in an error in the run behind `writes`.
    pub sends_fail: bool,
    pub reads: Interruption,
}
