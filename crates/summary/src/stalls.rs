//! Findings about long waits that no outage explains.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Delivery, Hold, Wait, Write};

use crate::cause::{Cause, explain};
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::Finding;

/// The threshold for reporting a stall. It exceeds one default retry back-off, because even a planned leader change can
/// delay a producer that long.
const MIN_STALL: Millis = Millis(200);

pub fn stalls(facts: Facts<'_>) -> Vec<Vec<Finding>> {
    let mut problems = Vec::from_iter(still_hidden(facts));
    let ack = longest(facts, |write| {
        write
            .ack
            .as_ref()
            .filter(|_| write.delivery == Delivery::Acknowledged)
    });
    if let Some(Stall { record, wait, hold }) = ack {
        let statement = Finding::SlowAck {
            record,
            time: wait.length(),
        };
        problems.push(with_cause(statement, wait, hold, explain(facts, hold)));
    }
    // With acks=all one stall delays both the producer and the consumer. Report it once.
    let is_new = |stall: &Stall<'_>| {
        ack.is_none_or(|ack| {
            ack.hold.by != stall.hold.by
                || stall.wait.length().since(ack.wait.length()) >= NOTICEABLE
        })
    };
    if let Some(Stall { record, wait, hold }) =
        longest(facts, |write| write.hidden.as_ref()).filter(is_new)
    {
        let statement = Finding::Hidden {
            record,
            time: wait.length(),
        };
        problems.push(with_cause(statement, wait, hold, why_hidden(facts, hold)));
    }
    problems
}

#[derive(Clone, Copy)]
struct Stall<'a> {
    record: u64,
    wait: &'a Wait,
    hold: &'a Hold,
}

fn longest(facts: Facts<'_>, wait_of: fn(&Write) -> Option<&Wait>) -> Option<Stall<'_>> {
    let stalls = facts.impact.writes.iter().rev().filter_map(|write| {
        let wait = wait_of(write).filter(|wait| wait.duration() >= Some(MIN_STALL))?;
        let hold = wait
            .main_hold()
            .filter(|hold| !is_write_outage(facts, hold))?;
        Some(Stall {
            record: write.records.start,
            wait,
            hold,
        })
    });
    stalls.max_by_key(|stall| stall.wait.length())
}

/// Whether this interval of a wait has the same blocker as a write outage that the summary already reports.
pub fn is_write_outage(facts: Facts<'_>, hold: &Hold) -> bool {
    let outages = facts
        .impact
        .outages
        .iter()
        .filter(|outage| outage.stops_writes && outage.wait.length() >= NOTICEABLE);
    outages
        .flat_map(|outage| &outage.wait.holds)
        .any(|other| other.by == hold.by)
}

fn with_cause(statement: Finding, wait: &Wait, hold: &Hold, cause: Option<Cause>) -> Vec<Finding> {
    let part = Some(hold.length()).filter(|part| part.0 * 100 / wait.length().0 < 90);
    let mut findings = vec![statement];
    findings.extend(cause.map(|cause| Finding::Because { cause, part }));
    findings
}

fn why_hidden(facts: Facts<'_>, hold: &Hold) -> Option<Cause> {
    match hold.by {
        Blocker::BelowMinIsr { min, .. } => Some(Cause::HwFrozen { min }),
        _ => explain(facts, hold),
    }
}

fn still_hidden(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let (_, wait) = facts
        .impact
        .longest_hidden()
        .filter(|(_, wait)| wait.end.is_none())?;
    let hold = wait.main_hold()?;
    let hidden = facts.impact.writes.iter().filter(|write| {
        write.discarded_at().is_none()
            && write.hidden.as_ref().is_some_and(|wait| wait.end.is_none())
    });
    let mut findings = vec![Finding::StillHidden(
        hidden.flat_map(|write| write.records.clone()).collect(),
    )];
    findings.extend(match hold.by {
        Blocker::OpenTransaction { .. } => {
            facts.impact.open_transaction.map(Finding::TransactionOpen)
        }
        _ if is_write_outage(facts, hold) => None,
        _ => why_hidden(facts, hold).map(Finding::from),
    });
    Some(findings)
}
