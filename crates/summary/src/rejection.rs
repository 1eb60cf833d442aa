//! Decides whether a failed send is called "rejected". The answer, the record list and the timelines share this rule.

use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::EventId;
use highwater_core::sim::RecordVerdict;

/// Whether the record's last attempt was rejected, and no earlier one may have appended it.
///
/// Ask only about a send that failed with that attempt's error. A send that is pending or timed out is not rejected.
pub fn is_rejected(record: &RecordVerdict) -> bool {
    (record.last_outcome)
        .is_some_and(|(outcome, since)| is_rejected_by(record, outcome, since.event))
}

/// Like [`is_rejected`], for the send that failed with `outcome` in the event `response`. The two differ only if the
/// script sends the record again afterwards (`retry-of`): later appends then belong to that send.
pub fn is_rejected_by(record: &RecordVerdict, outcome: Outcome, response: EventId) -> bool {
    let is_resent = (record.last_outcome).is_some_and(|(_, last)| last.event > response);
    let mut appends = record.appended.iter();
    excludes_append(outcome)
        && !record.unknown
        && appends.all(|append| is_resent && append.since.event > response)
}

/// Whether the outcome of one produce attempt proves that the attempt appended nothing.
pub fn excludes_append(outcome: Outcome) -> bool {
    match outcome {
        Outcome::Refused(error) => error.excludes_append(),
        _ => matches!(outcome, Outcome::NoLeader | Outcome::LeaderDown),
    }
}
