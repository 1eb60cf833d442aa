//! Findings that report no problem, but say what a run demonstrated.

use highwater_core::kafka::cause::{Quantity, Value};
use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::settings::Acks;

use crate::availability::is_handover;
use crate::facts::Facts;
use crate::finding::Finding;

/// Returns informational findings. A run without problems (`uneventful`) also gets details such as its latency.
pub fn notes(facts: Facts<'_>, uneventful: bool) -> impl Iterator<Item = Finding> {
    let mut notes = vec![
        facts
            .records(&|r| facts.is_aborted(r) && r.in_final_log)
            .map(Finding::Aborted),
        facts.impact.open_transaction.map(Finding::TransactionOpen),
        facts
            .records(&|r| r.deleted.is_some())
            .map(Finding::Deleted),
        finished_reassignment(facts),
        handover(facts),
        unconfirmed(facts),
    ];
    if uneventful {
        notes.extend([
            latency(facts),
            acked_without(facts),
            facts
                .verdict
                .records
                .is_empty()
                .then_some(Finding::SendHint),
        ]);
    }
    notes.into_iter().flatten()
}

fn finished_reassignment(facts: Facts<'_>) -> Option<Finding> {
    if facts.final_cluster().controller.partition.is_reassigning() {
        return None;
    }
    facts
        .run
        .events
        .iter()
        .rev()
        .find_map(|event| match &event.kind {
            EventKind::PartitionChanged {
                after,
                reason: ChangeReason::ReassignmentCancelled,
                ..
            } => Some(Finding::ReassignmentCancelled(after.replicas.clone())),
            EventKind::PartitionChanged { before, after, .. }
                if before.is_reassigning() || before.replicas != after.replicas =>
            {
                Some(Finding::Reassigned(after.replicas.clone()))
            }
            _ => None,
        })
}

fn handover(facts: Facts<'_>) -> Option<Finding> {
    let outages = facts.impact.outages.iter();
    let waits: Vec<_> = outages
        .filter(|outage| is_handover(facts, outage))
        .map(|outage| &outage.wait)
        .collect();
    let time = waits.iter().map(|wait| wait.length()).max()?;
    Some(match waits[..] {
        [only] => Finding::Handover {
            broker: only.held_by()?.brokers().iter().next()?,
            at: only.start,
            time,
        },
        _ => Finding::Handovers {
            count: waits.len(),
            time,
        },
    })
}

fn unconfirmed(facts: Facts<'_>) -> Option<Finding> {
    facts.records(&|r| facts.is_unconfirmed(r))?;
    Some(
        match facts.records(&|r| facts.is_unconfirmed(r) && !r.in_final_log) {
            None => Finding::UnconfirmedInLog,
            Some(_) => Finding::Unconfirmed,
        },
    )
}

/// Describes the `acks=all` write that was committed with the smallest ISR, if that ISR lacked a replica.
fn acked_without(facts: Facts<'_>) -> Option<Finding> {
    let writes = facts
        .verdict
        .records
        .iter()
        .filter(|r| facts.acks(r) == Some(Acks::All));
    let commits = writes.filter_map(|record| {
        let event = facts.run.events.get(record.committed?.event.0 as usize)?;
        let EventKind::HwChanged { broker, .. } = event.kind else {
            return None;
        };
        match event.cause.value(Quantity::MaximalIsr(broker))? {
            Value::Brokers(isr) => Some((event, isr)),
            _ => None,
        }
    });
    let (event, isr) = commits.min_by_key(|(_, isr)| isr.len())?;
    let replicas: BrokerSet = facts
        .partition_at(event.at)
        .replicas
        .iter()
        .copied()
        .collect();
    let brokers = replicas.minus(isr);
    (!brokers.is_empty()).then(|| Finding::AckedWithout {
        brokers,
        copies: isr.len(),
    })
}

fn latency(facts: Facts<'_>) -> Option<Finding> {
    Some(Finding::Latency {
        ack: facts.impact.longest_ack()?.1.duration()?,
        hidden: facts.impact.longest_hidden()?.1.duration()?,
    })
}
