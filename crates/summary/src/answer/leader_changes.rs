//! Distinguishes planned leader changes from those that a failure forced.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Outage};

use super::ack::Ack;
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::{Finding, LossFinding, NoteFinding, OutageFinding};
use crate::index::{ClusterStatus, Election, ElectionKind, PartitionChange, ReplicaRole};
use crate::timeout::Timeout;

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

/// Reports the first leader that was replaced on session expiry while still serving clients, so the
/// outage was brief. A second finding lists any ISR members that were cut off from this leader.
pub fn leader_lost_contact_findings(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let brief = facts
        .impact
        .outages
        .iter()
        .filter(|outage| is_brief_leader_change(outage));
    let mut changes = brief.flat_map(|outage| changes_at_start(facts, outage));
    let (broker, at) = changes.find_map(|it| {
        let expired = it.expired_session()?;
        (it.before.leader == Some(expired)).then_some((expired, it.at))
    })?;

    let status = facts.index.at(at);
    let followers = facts
        .partition_at(at.since(Millis(1)))
        .isr
        .iter()
        .filter(|id| *id != broker);
    let cut_off: BrokerSet = followers
        .filter(|id| status.is_cut(Node::Broker(*id), Node::Broker(broker)))
        .collect();

    let mut findings = vec![Finding::Outage(OutageFinding::LeaderLostContact {
        broker,
        at,
        timeout: Timeout::session_timeout(facts.settings()),
    })];
    if !cut_off.is_empty() {
        findings.push(Finding::Outage(OutageFinding::CutOffFromFollowers(cut_off)));
    }
    Some(findings)
}

/// Reports the `wanted` records that each fenced or replaced leader acknowledged.
pub fn kept_acknowledging_findings(
    facts: Facts<'_>,
    wanted: &dyn Fn(&RecordVerdict) -> bool,
) -> Vec<LossFinding> {
    let mut findings = Vec::new();
    for broker in facts.run.scenario.all_replicas() {
        let records = facts
            .records(&|record| was_acked_by_stale_leader(facts, record, broker) && wanted(record));
        findings.extend(records.map(|records| LossFinding::KeptAcknowledging { broker, records }));
    }
    findings
}

pub fn was_acked_by_stale_leader(
    facts: Facts<'_>,
    record: &RecordVerdict,
    broker: BrokerId,
) -> bool {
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

/// Reports the first fallback to the last known leader, with its time.
pub fn last_known_leader_election(facts: Facts<'_>) -> Option<(Millis, Finding)> {
    let mut elections = facts.index.elections();
    let election = elections.find(|it| it.kind == ElectionKind::LastKnownLeader)?;
    let finding = Finding::Loss(LossFinding::ElectedLastKnownLeader {
        broker: election.winner,
        is_unclean_off: election.had_unclean_off(facts.run),
    });
    Some((election.at, finding))
}
