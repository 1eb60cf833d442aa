//! Findings about outages, and about conditions that persist at the end of a run.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::{Blocker, Hold, Outage, OutageKind};

use crate::cause::explain;
use crate::facts::{Facts, NOTICEABLE};
use crate::finding::{Finding, OutageScope};

fn unended(facts: Facts<'_>) -> Option<&Outage> {
    facts
        .impact
        .outages
        .last()
        .filter(|outage| outage.stops_writes && outage.wait.end.is_none())
}

pub fn final_outage(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let Outage { kind, wait, .. } = unended(facts)?;
    let mut findings = vec![match kind {
        OutageKind::BelowMinIsr => Finding::BelowMinIsrSince(wait.start),
        _ => Finding::NoLeaderSince(wait.start),
    }];
    findings.extend(explain(facts, wait.main_hold()?).map(Finding::from));
    Some(findings)
}

/// Whether an outage is only the brief gap while brokers learn of a planned leader change.
pub fn is_handover(outage: &Outage) -> bool {
    matches!(&outage.wait.holds[..], [hold] if matches!(hold.by, Blocker::LeaderChange(_)) && hold.length() < NOTICEABLE)
}

pub fn past_outages(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let recovered = unended(facts).is_none();
    let counts = |outage: &&Outage| {
        outage.stops_writes
            && outage.wait.end.is_some()
            && !is_handover(outage)
            && (recovered || outage.kind == OutageKind::NoLeader)
    };
    let outages: Vec<&Outage> = facts.impact.outages.iter().filter(counts).collect();
    let holds: Vec<&Hold> = outages
        .iter()
        .flat_map(|outage| &outage.wait.holds)
        .collect();
    let time = Millis(holds.iter().map(|hold| hold.length().0).sum());
    if time < NOTICEABLE {
        return None;
    }
    let all_are = |kind| outages.iter().all(|outage| outage.kind == kind);
    let served = outages.iter().any(|outage| served_writes(facts, outage));
    let scope = if !recovered {
        OutageScope::Earlier
    } else if all_are(OutageKind::NoLeader) && (served || facts.verdict.records.is_empty()) {
        OutageScope::Leadership
    } else if all_are(OutageKind::BelowMinIsr) || served {
        OutageScope::AcksAll
    } else {
        OutageScope::Writes
    };
    let gaps = outages
        .windows(2)
        .filter(|pair| pair[0].wait.end != Some(pair[1].wait.start));
    let mut findings = vec![Finding::Outage {
        scope,
        time,
        count: gaps.count() + 1,
    }];
    findings.extend(main_causes(facts, holds, time));
    Some(findings)
}

fn served_writes(facts: Facts<'_>, outage: &Outage) -> bool {
    facts.verdict.records.iter().any(|record| {
        record.sent.at >= outage.wait.start
            && record
                .acknowledged
                .is_some_and(|ack| Some(ack.at) < outage.wait.end)
    })
}

/// Explains the longest blocked interval. Adds a second cause if the first accounts for less than 75% of `total`.
fn main_causes(facts: Facts<'_>, mut holds: Vec<&Hold>, total: Millis) -> Vec<Finding> {
    let mut findings = Vec::new();
    while findings.len() < 2
        && let Some(&longest) = holds.iter().max_by_key(|hold| hold.length())
    {
        let same = holds.extract_if(.., |hold| hold.by == longest.by);
        let time: u64 = same.map(|hold| hold.length().0).sum();
        let percent = time * 100 / total.0;
        let part = (percent < 95).then_some(Millis(time));
        findings.extend(explain(facts, longest).map(|cause| Finding::Because { cause, part }));
        if percent >= 75 {
            break;
        }
    }
    findings
}

pub fn unenforced_min_isr(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let mut outages = facts.impact.outages.iter();
    outages
        .any(|outage| !outage.stops_writes && outage.wait.length() >= NOTICEABLE)
        .then(|| vec![Finding::MinIsrUnenforced])
}

/// Problems that will not resolve without an operator.
pub fn standing_problems(facts: Facts<'_>) -> Vec<Finding> {
    let controller = &facts.final_cluster().controller;
    let partition = &controller.partition;
    let reassignment = partition.is_reassigning().then(|| {
        let targets = partition
            .replicas
            .iter()
            .filter(|id| !partition.removing.contains(id));
        Finding::ReassignmentStuck(
            targets
                .copied()
                .filter(|id| !partition.isr.contains(*id))
                .collect(),
        )
    });
    [
        (!controller.running).then_some(Finding::ControllerDown),
        reassignment,
        stopped_consumer(facts).or_else(|| cut_off_consumer(facts)),
    ]
    .into_iter()
    .flatten()
    .collect()
}

fn stopped_consumer(facts: Facts<'_>) -> Option<Finding> {
    for event in facts.run.events.iter().rev() {
        match event.kind {
            EventKind::ConsumerStopped {
                position,
                truncated,
            } => {
                let exception = if truncated {
                    "LogTruncationException"
                } else {
                    "OffsetOutOfRangeException"
                };
                return Some(Finding::ConsumerStopped {
                    position,
                    exception,
                });
            }
            EventKind::ConsumerMoved { .. } | EventKind::Consumed { .. } => break,
            _ => {}
        }
    }
    None
}

fn cut_off_consumer(facts: Facts<'_>) -> Option<Finding> {
    let (cluster, network) = (facts.final_cluster(), &facts.run.last().simulation.network);
    let leader = cluster.acting_leader()?;
    let (from, to) = (Node::Consumer, Node::Broker(leader.id));
    let blocked =
        network.is_cut(from, to) || network.is_held(from, to) || network.is_held(to, from);
    (blocked && cluster.consumer.position < leader.hw())
        .then_some(Finding::ConsumerCutOff(leader.id))
}
