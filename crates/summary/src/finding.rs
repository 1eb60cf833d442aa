//! The statements in a run's summary (`Answer::reasons` and `Answer::full`). Each is rendered as
//! a list of sentences.

mod failure;
mod loss;
mod note;
mod outage;
mod outcome;
mod record;

use crate::cause::{WaitCause, WaitReason};
use crate::interval::FOREVER;
use crate::timeout::Timeout;

pub use failure::{Expiry, FailureFinding, IsrShortfall, SendLimit};
pub use loss::{CommitObstacle, LossFinding, Succession};
pub use note::NoteFinding;
pub use outage::{NamedFault, OutageFinding, Repair};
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
    pub fn wait_cause(&self) -> Option<&WaitCause> {
        match self {
            Finding::Outage(
                OutageFinding::Because(cause)
                | OutageFinding::Delayed { cause, .. }
                | OutageFinding::StillBlocked { cause, .. },
            ) => Some(cause),
            _ => None,
        }
    }

    /// Whether this finding says that the run ends without a controller.
    pub fn is_lack_of_controller(&self) -> bool {
        let is_cause = self.wait_cause().is_some_and(|found| {
            found.end() == FOREVER && matches!(found.cause, WaitReason::NoController { .. })
        });
        is_cause || matches!(self, Finding::Note(NoteFinding::ControllerDown { .. }))
    }

    /// The timeout that this finding names as the cause of a wait.
    pub fn timeout(&self) -> Option<Timeout> {
        match self {
            Finding::Outage(OutageFinding::TimeoutInOutage { timeout, .. }) => Some(*timeout),
            _ => self.wait_cause()?.timeout,
        }
    }
}
