//! Distinguishes planned leader changes from those that a failure forced.

use highwater_core::kafka::ids::BrokerId;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Outage};

use super::ack::Ack;
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::{Finding, LossFinding, NoteFinding};
use crate::index::{ClusterStatus, Election, PartitionChange, ReplicaRole};

/// Whether the outage was only a wait, shorter than [`NOTICEABLE`], for the new leader to learn of
/// its election.
fn is_brief_leader_change(outage: &Outage) -> bool {
    let [hold] = &outage.wait.holds[..] else {
        return false;
    };
    matches!(hold.by, Blocker::LeaderChange(_)) && hold.length() < NOTICEABLE
}

/// The partition's changes in the millisecond in which an outage began.
fn changes_at_start<'a>(facts: Facts<'a>, outage: &Outage) -> &'a [PartitionChange] {
    let changes = facts.index.partition_changes();
    let later = &changes[changes.partition_point(|it| it.at < outage.wait.start)..];
    &later[..later.partition_point(|it| it.at == outage.wait.start)]
}

/// Whether an outage counts as a planned leader change: a brief one, in which a clean election
/// replaced a leader that had not failed.
pub fn is_handover(facts: Facts<'_>, outage: &Outage) -> bool {
    let changes = changes_at_start(facts, outage).iter();
    let mut moves = changes.filter(|change| change.changes_leader()).peekable();
    let is_clean = |election: Election| !election.kind.is_unclean();

    moves.peek().is_some()
        && moves.all(|change| change.is_planned() && change.election.is_some_and(is_clean))
        && is_brief_leader_change(outage)
}

/// Reports the records that each fenced or replaced leader acknowledged, and that were not lost.
pub fn kept_acknowledging_findings(facts: Facts<'_>) -> Vec<Finding> {
    let finding = |broker| {
        let records = facts
            .records(&|it| it.lost.is_none() && was_acked_by_stale_leader(facts, it, broker))?;
        Some(Finding::Loss(LossFinding::KeptAcknowledging {
            broker,
            records,
        }))
    };
    let replicas = facts.run.scenario.all_replicas().into_iter();
    replicas.filter_map(finding).collect()
}

fn was_acked_by_stale_leader(facts: Facts<'_>, record: &RecordVerdict, broker: BrokerId) -> bool {
    let Some(ack) = Ack::of(facts, record) else {
        return false;
    };
    let is_stale = |status: &ClusterStatus| status.role_of(broker) == ReplicaRole::StaleLeader;

    // Every leader needs a moment to learn of its successor, so a briefer state does not count.
    let around = [ack.sent.at.since(NOTICEABLE), ack.sent.at.plus(NOTICEABLE)];
    ack.broker == broker
        && is_stale(facts.index.status_after_events(ack.sent.event.0))
        && around.iter().any(|at| is_stale(facts.index.at(*at)))
}

/// Reports the run's planned leader changes: a single one in detail, several by their count.
pub fn handover_finding(facts: Facts<'_>) -> Option<Finding> {
    let outages = facts.impact.outages.iter();
    let waits: Vec<_> = outages
        .filter(|outage| is_handover(facts, outage))
        .map(|outage| &outage.wait)
        .collect();
    let time = waits.iter().map(|wait| wait.length()).max()?;

    Some(match waits[..] {
        [only] => Finding::Note(NoteFinding::Handover {
            broker: only.held_by()?.brokers().iter().next()?,
            at: only.start,
            time,
        }),
        _ => Finding::Note(NoteFinding::Handovers {
            count: waits.len(),
            time,
        }),
    })
}
