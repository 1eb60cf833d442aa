//! The statements in a run's summary (`Answer::closing` and `Answer::full`). Each is rendered as
//! a list of sentences.

mod failure;
mod loss;
mod note;
mod outage;
mod outcome;
mod record;

use crate::answer::Part;

pub use failure::{Expiry, FailureFinding, IsrShortfall, SendLimit};
pub use loss::LossFinding;
pub use note::NoteFinding;
pub use outage::OutageFinding;
pub use outcome::OutcomeFinding;
pub use record::RecordFinding;

/// Record numbers in ascending order: m1 is 1.
pub type Records = Vec<u64>;

/// How serious the outcome is for one [`Part`] (data, copies, writes or reads). Decides its colour.
/// Ordered up to `Loss`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// Neither good nor bad. For example, nothing was sent or confirmed, a delay was brief, or the
    /// result is not known yet.
    Neutral,
    /// Nothing was lost (data), every record had several copies at its ack (copies), or no delay
    /// was noticeable (writes, reads).
    Good,
    /// Something went wrong, but less than a loss. Examples are a duplicate, a failed send and a
    /// long wait.
    Warning,
    /// Something was lost, or writes or reads stay stopped until an operator acts.
    Loss,
}

/// One statement about a run, by its subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    Outcome(OutcomeFinding),
    Loss(LossFinding),
    Record(RecordFinding),
    Outage(OutageFinding),
    Failure(FailureFinding),
    Note(NoteFinding),
}

impl Finding {
    /// Whether this finding gives a reason for what the tile of `part` says.
    pub(crate) fn explains(&self, part: Part) -> bool {
        match self {
            Finding::Outcome(_) | Finding::Loss(_) | Finding::Record(_) => part == Part::Data,
            Finding::Failure(_) => part == Part::Writes,
            Finding::Outage(OutageFinding::OutageAtRefresh { .. }) => part.service().is_some(),
            Finding::Note(NoteFinding::AckedByLeader(_) | NoteFinding::AckedWithFewer { .. }) => {
                part == Part::Copies
            }
            Finding::Outage(_) | Finding::Note(_) => false,
        }
    }
}
