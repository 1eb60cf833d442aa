//! Explains how records were lost.
//!
//! An election is the controller's choice of a leader. The takeover is the later `BecameLeader`
//! event, in which the winner starts to lead. Initial records are those that the log had before the
//! script's first step.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Election, Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Offset};
use highwater_core::kafka::map::{Map, Set};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;

use super::ack::Ack;
use super::leader_changes::kept_acknowledging_findings;
use crate::cause::Exclusion;
use crate::facts::Facts;
use crate::finding::{Finding, Records};

/// Explains the run's losses. `vanished` is the sorted list of `acks=0` records that went missing
/// before becoming readable.
pub fn explain_losses(facts: Facts<'_>, vanished: &[u64]) -> Vec<Finding> {
    let mut causes = explain_uncommitted_losses(facts);
    causes.extend(explain_committed_losses(facts));

    let is_named = |record: &RecordVerdict| {
        causes.iter().any(|cause| match cause {
            Finding::StaleLeaderAck { records, .. } => {
                records.binary_search(&record.record).is_ok()
            }
            _ => false,
        })
    };
    let kept = kept_acknowledging_findings(facts, &|r| r.lost.is_some() && !is_named(r));
    causes.extend(kept);

    let unstored = facts.records(&|r| r.lost.is_some() && r.appended.is_empty());
    causes.extend(unstored.map(Finding::MistakenForRetry));

    causes.extend(explain_unacknowledged_losses(facts, vanished));

    // This comes last, so that the short answer first has a cause for each record.
    causes.extend(passed_over_finding(facts));
    causes
}

/// Explains lost records that got no ack: no leader appended them, the next leader lacked them,
/// or only a stale leader had them.
fn explain_unacknowledged_losses(facts: Facts<'_>, vanished: &[u64]) -> Vec<Finding> {
    let has_vanished = |record: &RecordVerdict| vanished.binary_search(&record.record).is_ok();
    let mut causes = Vec::new();

    let never_appended = |r: &RecordVerdict| has_vanished(r) && r.appended.is_empty();
    if let Some(first) = facts.verdict.records.iter().find(|r| never_appended(r))
        && let Some(records) = facts.records(&never_appended)
    {
        if were_rejected_by_former_leaders(facts, &records) {
            causes.push(Finding::UnconfirmedRejected(records));
        } else {
            let at = first.sent.at;
            causes.push(Finding::UnconfirmedNotAppended { records, at });
        }
    }

    let unreplicated = records_that_last_leader_lacked(facts, &|r| {
        has_vanished(r) && replaced_appender(facts, r).is_none()
    });
    causes.extend(unreplicated.map(Finding::UnconfirmedNotReplicated));

    for broker in facts.run.scenario.all_replicas() {
        let records = facts.records(&|r| {
            let is_lost_without_ack =
                has_vanished(r) || (r.lost.is_some() && r.acknowledged.is_none());
            is_lost_without_ack && replaced_appender(facts, r) == Some(broker)
        });
        causes.extend(records.map(|records| Finding::StaleLeaderAppend { broker, records }));
    }
    causes
}

/// The matching records that were appended before the last takeover, and that the new leader did
/// not have then.
fn records_that_last_leader_lacked(
    facts: Facts<'_>,
    matches: &dyn Fn(&RecordVerdict) -> bool,
) -> Option<Records> {
    let takeover = facts.run.events.iter().rfind(is_takeover)?;
    let EventKind::BecameLeader { broker, .. } = takeover.kind else {
        return None;
    };
    let mut records = facts.records(&|record| {
        let append = record.appended.last();
        matches(record) && append.is_some_and(|append| append.since.event < takeover.id)
    })?;

    let state = facts.run.at(facts.run.after(takeover.id));
    let log = &state.cluster().broker(broker)?.log;
    records.retain(|record| log.contains_record(*record).is_none());
    (!records.is_empty()).then_some(records)
}

/// Whether each of `records` was rejected by a broker that another had replaced as leader.
fn were_rejected_by_former_leaders(facts: Facts<'_>, records: &[u64]) -> bool {
    let mut leaders = BrokerSet::new();
    let mut rejected = Set::new();
    for event in &facts.run.events {
        match event.kind {
            EventKind::PartitionChanged { ref before, .. } => {
                if let Some(leader) = before.leader {
                    leaders.insert(leader);
                }
            }
            EventKind::AppendRefused {
                broker,
                send,
                error,
            } if error.is_not_leader()
                && leaders.contains(broker)
                && was_replaced(facts, broker, event.id) =>
            {
                rejected.insert(send);
            }
            _ => {}
        }
    }

    records.iter().all(|record| {
        let write = facts.impact.record(*record);
        write.is_some_and(|write| rejected.contains(&write.send))
    })
}

/// The broker that last appended a record, if it had been replaced as leader by then.
fn replaced_appender(facts: Facts<'_>, record: &RecordVerdict) -> Option<BrokerId> {
    let append = record.appended.last()?;
    was_replaced(facts, append.broker, append.since.event).then_some(append.broker)
}

/// Says why a broker that had the first lost committed record did not win the election that lost
/// it.
fn passed_over_finding(facts: Facts<'_>) -> Option<Finding> {
    let record = facts.verdict.lost().find(|r| r.committed.is_some())?;
    let loss = facts.event(record.lost?.event);
    let EventKind::BecameLeader { broker: leader, .. } = loss.kind else {
        return None;
    };
    let (.., election) = elections(&facts.run.events[..loss.id.0 as usize])
        .rfind(|(winner, ..)| *winner == leader)?;

    let state = facts.run.at(facts.run.after(election));
    let holders = state
        .cluster()
        .brokers
        .iter()
        .filter(|broker| broker.id != leader && broker.log.contains_record(record.record).is_some())
        .map(|broker| broker.id)
        .collect();
    let exclusion = Exclusion::from_election(facts, facts.event(election), &holders)?;
    Some(Finding::PassedOver {
        record: record.record,
        exclusion,
    })
}

/// Explains the loss of `acks=1` records that were acknowledged but never committed.
fn explain_uncommitted_losses(facts: Facts<'_>) -> Vec<Finding> {
    let crashes: Vec<(BrokerId, EventId)> = facts
        .run
        .events
        .iter()
        .filter_map(|event| match event.kind {
            EventKind::BrokerStopped { broker, how, .. } if how != Stop::Clean => {
                Some((broker, event.id))
            }
            _ => None,
        })
        .collect();

    let mut early = Records::new();
    // One finding covers all `early` records, so it names a crash only if one followed every ack.
    let mut has_always_crashed = true;
    let mut by_replaced_leader: Map<BrokerId, Records> = Map::new();
    for record in facts.verdict.lost() {
        let (Some(ack), Some(lost)) = (Ack::of(facts, record), record.lost) else {
            continue;
        };
        if ack.acks != Acks::Leader || record.committed.is_some() {
            continue;
        }

        if was_replaced(facts, ack.broker, ack.sent.event) {
            by_replaced_leader
                .entry(ack.broker)
                .or_default()
                .push(record.record);
        } else {
            early.push(record.record);
            let until_loss = ack.sent.event..=lost.event;
            has_always_crashed &= crashes
                .iter()
                .any(|(broker, crash)| *broker == ack.broker && until_loss.contains(crash));
        }
    }

    let mut causes = Vec::new();
    if !early.is_empty() {
        causes.push(Finding::EarlyAck {
            records: early,
            crashed: has_always_crashed,
        });
    }
    for (broker, records) in by_replaced_leader {
        causes.push(Finding::StaleLeaderAck { broker, records });
    }
    causes
}

/// Whether the controller's leader was another broker than `broker` when `event` happened.
fn was_replaced(facts: Facts<'_>, broker: BrokerId, event: EventId) -> bool {
    let leader = facts.index.status_after_events(event.0).partition.leader;
    leader.is_some_and(|leader| leader != broker)
}

/// Explains each event that lost committed records. If the producer sent none of them, explains
/// those that the log started with.
fn explain_committed_losses(facts: Facts<'_>) -> Vec<Finding> {
    let lost: Vec<&RecordVerdict> = facts
        .verdict
        .lost()
        .filter(|r| r.committed.is_some())
        .collect();
    let mut causes = Vec::new();
    for lost_together in lost.chunk_by(|a, b| a.lost == b.lost) {
        for cause in explain_committed_loss(facts, lost_together).unwrap_or_default() {
            if !causes.contains(&cause) {
                causes.push(cause);
            }
        }
    }

    if causes.is_empty() {
        return explain_initial_loss(facts).unwrap_or_default();
    }
    causes
}

fn explain_committed_loss(
    facts: Facts<'_>,
    lost_together: &[&RecordVerdict],
) -> Option<Vec<Finding>> {
    let first = lost_together.first()?;
    let Some(takeover) = takeover_that_lost(facts, first) else {
        return explain_loss_without_takeover(facts);
    };

    let append = first
        .appended
        .iter()
        .rfind(|append| append.since.event <= takeover.id)?;
    let since_append = &facts.run.events[append.since.event.0 as usize..=takeover.id.0 as usize];
    let records = lost_together.iter().map(|record| record.record).collect();
    explain_takeover(facts, since_append, append.offset, records)
}

/// The `BecameLeader` event that lost a record, or the first one after its last copy was destroyed.
fn takeover_that_lost<'a>(facts: Facts<'a>, record: &RecordVerdict) -> Option<&'a Event> {
    let loss = facts.event(record.lost?.event);
    match loss.kind {
        EventKind::BecameLeader { .. }
        | EventKind::Truncated { .. }
        | EventKind::BrokerStopped { .. } => facts.run.events[loss.id.0 as usize..]
            .iter()
            .find(is_takeover),
        _ => None,
    }
}

fn is_takeover(event: &&Event) -> bool {
    matches!(event.kind, EventKind::BecameLeader { .. })
}

fn explain_initial_loss(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let events = &facts.run.events;
    let offset = facts.verdict.lost_initial.first()?.start;
    // A leader's epoch starts at its LEO, so this finds the first leader that lacks `offset`.
    let takeover = events.iter().position(|event| match event.kind {
        EventKind::BecameLeader { epoch_start, .. } => epoch_start <= offset,
        _ => false,
    });
    match takeover {
        Some(takeover) => explain_takeover(facts, &events[..=takeover], offset, Vec::new()),
        None => explain_loss_without_takeover(facts),
    }
}

fn explain_loss_without_takeover(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let awaits_election = facts.index.last().partition.leader.is_none();
    awaits_election.then(|| vec![Finding::NoElectableCopy])
}

/// Finds why the broker that becomes the leader in the last of `events` lacks the record at
/// `offset`.
fn explain_takeover(
    facts: Facts<'_>,
    events: &[Event],
    offset: Offset,
    records: Records,
) -> Option<Vec<Finding>> {
    let EventKind::BecameLeader {
        broker: leader,
        epoch_start,
        ..
    } = events.last()?.kind
    else {
        return None;
    };

    let damage = events
        .iter()
        .rev()
        .find_map(|event| damage_finding(event, leader, offset));
    let election = elections(events).rfind(|(winner, ..)| *winner == leader);
    if !matches!(election, Some((_, Election::Unclean, _))) {
        return Some(vec![damage.unwrap_or(Finding::LeaderLacked(leader))]);
    }

    // Damage to the log of a broker from outside the ISR matters only if that log once had the
    // record.
    let had_record = events.iter().any(|event| match event.kind {
        EventKind::Appended { broker, leo, .. }
        | EventKind::Truncated {
            broker, from: leo, ..
        } => broker == leader && leo > offset,
        _ => false,
    });
    let mut causes = Vec::new();
    if had_record {
        causes.extend(damage);
    }

    let initial = facts
        .verdict
        .lost_initial
        .iter()
        .find(|lost| epoch_start <= lost.start)
        .cloned();
    causes.push(Finding::UncleanLoss {
        broker: leader,
        records,
        initial,
    });
    Some(causes)
}

/// Reports a disk wipe, a power loss or a truncation to the HW that left the log of `owner` without
/// `offset`.
fn damage_finding(event: &Event, owner: BrokerId, offset: Offset) -> Option<Finding> {
    match event.kind {
        EventKind::Incident {
            broker,
            what: Incident::DiskWiped,
        } if broker == owner => Some(Finding::DiskWiped(broker)),
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(_),
            leo,
            ..
        } if broker == owner && leo <= offset => Some(Finding::PowerLoss(broker)),
        EventKind::Truncated {
            broker, from, to, ..
        } if broker == owner
            && (to..from).contains(&offset)
            && event.cause.rule == Rule::TruncateToHw =>
        {
            Some(Finding::TruncatedToHw(broker))
        }
        _ => None,
    }
}

/// The winner, kind and event of each election that changed the leader.
fn elections(events: &[Event]) -> impl DoubleEndedIterator<Item = (BrokerId, Election, EventId)> {
    events.iter().filter_map(|event| match &event.kind {
        EventKind::PartitionChanged {
            before,
            after,
            election,
            ..
        } if before.leader != after.leader => Some((after.leader?, *election, event.id)),
        _ => None,
    })
}

pub fn has_lost_committed_records(facts: Facts<'_>) -> bool {
    !facts.verdict.lost_initial.is_empty() || facts.verdict.lost().any(|r| r.committed.is_some())
}

/// Reports the first ELR or unclean election of a new leader, provided that the run finished and
/// lost no committed record.
pub fn lossless_election_finding(facts: Facts<'_>) -> Option<Finding> {
    if has_lost_committed_records(facts) || facts.run.cut_off {
        return None;
    }
    let events = &facts.run.events;
    elections(events).find_map(|(broker, election, id)| {
        let finding = match election {
            Election::FromElr => Finding::ElectedFromElr(broker),
            Election::Unclean => Finding::ElectedUncleanly(broker),
            _ => return None,
        };

        let previous = events[..=id.0 as usize]
            .iter()
            .rev()
            .find_map(|event| match &event.kind {
                EventKind::PartitionChanged { before, .. } => before.leader,
                _ => None,
            });
        // Do not report the previous leader's re-election, which needs neither ELR nor unclean
        // election.
        (previous != Some(broker)).then_some(finding)
    })
}
