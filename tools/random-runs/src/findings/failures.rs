//! Checks that the cause line accounts for every failed send.

use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::SendId;
use highwater_core::sim::impact::Delivery;
use highwater_summary::{Answer, FailureFinding, Finding};

use super::history::History;

/// The send that `event` fails, and the error that the application gets.
pub fn send_error(event: &Event) -> Option<(SendId, Delivery)> {
    match event.kind {
        EventKind::DeliveryTimedOut { send } => Some((send, Delivery::TimedOut)),
        EventKind::ProduceAnswered {
            send,
            outcome,
            retry: false,
            ..
        } if !matches!(outcome, Outcome::Ok(_) | Outcome::NoAnswerExpected) => {
            Some((send, Delivery::Failed(outcome)))
        }
        _ => None,
    }
}

/// Fails unless the cause line has each failed send once, and details none but the commonest error.
/// The full verdict must name those that may have been written.
pub fn check_told(history: &History<'_>, answer: &Answer) -> Result<(), String> {
    let mut unknown: Vec<u64> = Vec::new();
    for finding in &answer.full.details {
        if let Finding::Failure(FailureFinding::PossiblyWritten(records)) = finding {
            unknown.extend(records);
        }
    }

    let (mut told, mut counted) = (&[][..], &[][..]);
    for finding in &answer.closing {
        match finding {
            Finding::Failure(
                FailureFinding::Failed { records, .. }
                | FailureFinding::RejectedBelowMinIsr { records, .. }
                | FailureFinding::TimedOut(records, _)
                | FailureFinding::Discarded(records),
            ) => told = records,
            Finding::Failure(FailureFinding::FailedInBrief { records, .. }) => counted = records,
            _ => {}
        }
    }

    // A record that a `retry-of` step gets acknowledged has not failed.
    let mut records: Vec<u64> = history.records().collect();
    records.retain(|record| history.acks_of(*record).next().is_none());
    records.sort();
    records.dedup();

    let mut groups: Vec<((Delivery, bool), Vec<u64>)> = Vec::new();
    for record in records {
        let Some(error) = history.error_of(record) else {
            continue;
        };
        if told.contains(&record) == counted.contains(&record) {
            return Err(format!(
                "the cause line has failed m{record} twice or not at all"
            ));
        }
        if history.has_unrejected_attempt(record) && !unknown.contains(&record) {
            return Err(format!(
                "the full verdict omits that m{record} may be written"
            ));
        }

        let is_discarded =
            matches!(error, Delivery::Failed(Outcome::Refused(_))) && history.attempts(record) == 0;
        let key = (error, is_discarded);
        match groups.iter_mut().find(|(other, _)| *other == key) {
            Some((_, group)) => group.push(record),
            None => groups.push((key, vec![record])),
        }
    }

    let is_largest = groups.iter().all(|(_, group)| group.len() <= told.len());
    let is_whole = groups.is_empty() || groups.iter().any(|(_, group)| group == told);
    let is_left_to_outage = told.is_empty() && answer.writes.longest_outage.is_some();
    if is_left_to_outage || (is_largest && is_whole) {
        Ok(())
    } else {
        Err(format!(
            "the cause line tells {told:?} of the errors {groups:?}"
        ))
    }
}
