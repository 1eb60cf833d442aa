//! Passes each [`Finding`] about a run to the module that words its subject.

use highwater_summary::{Finding, OutageFinding};

use super::{delay, failure, loss, notes, outage, outcome, records};
use crate::Text;

/// Describes a finding in one or more sentences. A translation may need two for one of them.
pub fn sentences(text: &Text, finding: &Finding) -> Vec<String> {
    match finding {
        Finding::Outcome(it) => outcome::describe(text, it),
        Finding::Loss(it) => loss::describe(text, it),
        Finding::Record(it) => vec![records::describe(text, it)],
        Finding::Outage(it) => outage::describe(text, it),
        Finding::Failure(it) => vec![failure::describe(text, it)],
        Finding::Note(it) => notes::describe(text, it),
    }
}

/// The [`sentences`] of a finding, joined.
pub fn paragraph(text: &Text, finding: &Finding) -> String {
    text.sentences(sentences(text, finding))
}

/// The main sentence of a finding.
pub fn gist(text: &Text, finding: &Finding) -> String {
    match finding {
        Finding::Outage(OutageFinding::Delayed {
            faults,
            traffic,
            cause,
        }) => delay::in_one_sentence(text, faults, *traffic, cause),
        Finding::Outage(OutageFinding::StillBlocked { .. }) => {
            sentences(text, finding).pop().unwrap_or_default()
        }
        _ => sentences(text, finding).swap_remove(0),
    }
}
