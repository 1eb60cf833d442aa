//! Passes each [`Finding`] about a run to the module that words its subject.

use highwater_summary::{Finding, LossFinding, NoteFinding, OutageFinding};

use super::{delay, failure, loss, notes, outage, outcome, records};
use crate::Text;

/// Describes a finding in a sentence or a few.
pub fn sentence(text: &Text, finding: &Finding) -> String {
    match finding {
        Finding::Outcome(it) => outcome::describe(text, it),
        Finding::Loss(it) => loss::describe(text, it),
        Finding::Record(it) => records::describe(text, it),
        Finding::Outage(it) => outage::describe(text, it),
        Finding::Failure(it) => failure::describe(text, it),
        Finding::Note(it) => notes::describe(text, it),
    }
}

/// The main statement of a cause, without the details that [`sentence`] adds. It is one sentence in
/// English, and says the same in a language that needs two.
pub fn gist(text: &Text, finding: &Finding) -> String {
    let mut main = finding.clone();
    match &mut main {
        Finding::Loss(LossFinding::EarlyAck {
            successor, hold, ..
        }) => (*successor, *hold) = (None, None),
        Finding::Loss(LossFinding::Uncommitted { is_unconfirmed, .. }) => *is_unconfirmed = false,
        Finding::Outage(OutageFinding::Delayed { faults, .. })
            if delay::needs_own_sentence(text, faults) =>
        {
            faults.clear()
        }
        Finding::Note(NoteFinding::MarkerRejected(marker)) => marker.is_pending = false,
        _ => {}
    }
    sentence(text, &main)
}
