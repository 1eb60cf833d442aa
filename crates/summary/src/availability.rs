//! Findings about outages, and about conditions that persist at the end of a run.

use highwater_core::kafka::event::{Election, Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::{Blocker, Hold, Outage, OutageKind};

use crate::cause::{Cause, explain, session_setting, was_refused_registration};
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

/// Whether an outage is only the brief gap while brokers learn of a leader change.
fn is_brief(outage: &Outage) -> bool {
    matches!(&outage.wait.holds[..], [hold] if matches!(hold.by, Blocker::LeaderChange(_)) && hold.length() < NOTICEABLE)
}

/// The events of the millisecond in which an outage began.
fn first_events<'a>(facts: Facts<'a>, outage: &Outage) -> &'a [Event] {
    let events = &facts.run.events;
    let later = &events[events.partition_point(|event| event.at < outage.wait.start)..];
    &later[..later.partition_point(|event| event.at == outage.wait.start)]
}

/// The leader whose expired session began this outage.
fn expired_leader(facts: Facts<'_>, outage: &Outage) -> Option<BrokerId> {
    let leader = facts
        .partition_at(outage.wait.start.since(Millis(1)))
        .leader?;
    let expired = EventKind::BrokerFenced {
        broker: leader,
        session_expired: true,
    };
    first_events(facts, outage)
        .iter()
        .any(|event| event.kind == expired)
        .then_some(leader)
}

/// Whether an outage is a planned leader change, and so neither a failover nor an unclean election.
pub fn is_handover(facts: Facts<'_>, outage: &Outage) -> bool {
    let is_unclean = |event: &Event| {
        matches!(
            event.kind,
            EventKind::PartitionChanged {
                election: Election::Unclean,
                ..
            }
        )
    };
    is_brief(outage)
        && expired_leader(facts, outage).is_none()
        && !first_events(facts, outage).iter().any(is_unclean)
}

/// Reports a leader that the controller replaced while clients could still reach it. That is not an outage, because
/// the leader kept responding.
pub fn lost_contact(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let mut brief = facts
        .impact
        .outages
        .iter()
        .filter(|outage| is_brief(outage));
    let (broker, at) =
        brief.find_map(|outage| Some((expired_leader(facts, outage)?, outage.wait.start)))?;
    let (network, node) = (facts.state_at(at).simulation.network, Node::Broker(broker));
    let followers = facts
        .partition_at(at.since(Millis(1)))
        .isr
        .iter()
        .filter(|id| *id != broker);
    let cut_off: BrokerSet = followers
        .filter(|id| network.is_cut(Node::Broker(*id), node))
        .collect();
    let mut findings = vec![Finding::LeaderLostContact {
        broker,
        at,
        setting: session_setting(facts),
    }];
    findings.extend((!cut_off.is_empty()).then_some(Finding::CutOffFromFollowers(cut_off)));
    Some(findings)
}

pub fn past_outages(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let recovered = unended(facts).is_none();
    let counts = |outage: &&Outage| {
        outage.stops_writes
            && outage.wait.end.is_some()
            && !is_brief(outage)
            && (recovered || outage.kind == OutageKind::NoLeader)
    };
    let outages: Vec<&Outage> = facts.impact.outages.iter().filter(counts).collect();
    let holds: Vec<Hold> = outages
        .iter()
        .flat_map(|outage| deciding_holds(facts, outage))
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
    findings.extend(main_causes(facts, holds.iter().collect(), time));
    Some(findings)
}

/// The intervals of an outage, by the cause that decided their length. If no other replica could replace a dead leader,
/// a shorter session timeout would not have helped, so the wait for its session counts as a wait for a candidate.
fn deciding_holds(facts: Facts<'_>, outage: &Outage) -> Vec<Hold> {
    let mut holds: Vec<Hold> = Vec::new();
    for hold in &outage.wait.holds {
        let irreplaceable = holds.pop_if(|previous| {
            matches!(
                (&previous.by, &hold.by),
                (Blocker::LeaderDown(_), Blocker::NoEligibleLeader(_))
            ) && hold.length() >= NOTICEABLE
                && !was_refused_registration(facts, previous)
                && matches!(explain(facts, hold), Some(Cause::NoCandidate { .. }))
        });
        let mut hold = hold.clone();
        hold.start = irreplaceable.map_or(hold.start, |previous| previous.start);
        holds.push(hold);
    }
    holds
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
