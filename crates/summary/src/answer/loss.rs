//! Explains how records were lost.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Election, Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, EventId, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;

use super::ack::Ack;
use super::leader_changes::kept_acknowledging_findings;
use crate::facts::Facts;
use crate::finding::{Finding, Records};

/// Explains the run's losses. `vanished` is the sorted list of `acks=0` records that went missing before becoming readable.
pub fn explain_losses(facts: Facts<'_>, vanished: &[u64]) -> Vec<Finding> {
    let mut causes = explain_uncommitted_losses(facts);
    causes.extend(explain_committed_loss(facts).into_iter().flatten());
    let is_named = |record: &RecordVerdict| {
        causes.iter().any(|cause| {
            matches!(cause, Finding::DeposedLeaderAck { records, .. } if records.binary_search(&record.record).is_ok())
        })
    };
    let kept = kept_acknowledging_findings(facts, &|r| r.lost.is_some() && !is_named(r));
    causes.extend(kept);
    let unstored = facts.records(&|r| r.lost.is_some() && r.appended.is_empty());
    causes.extend(unstored.map(Finding::MistakenForRetry));
    let has_vanished = |r: &RecordVerdict| vanished.binary_search(&r.record).is_ok();
    let never_appended = |r: &RecordVerdict| has_vanished(r) && r.appended.is_empty();
    let first = facts.verdict.records.iter().find(|r| never_appended(r));
    if let Some((records, first)) = facts.records(&never_appended).zip(first) {
        let at = first.sent.at;
        causes.push(Finding::UnconfirmedNotAppended { records, at });
    }
    let appended = facts.records(&|r| has_vanished(r) && !r.appended.is_empty());
    causes.extend(appended.map(Finding::UnconfirmedNotReplicated));
    causes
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
    let mut crashed = true;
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
            crashed &= crashes
                .iter()
                .any(|(broker, crash)| *broker == ack.broker && until_loss.contains(crash));
        }
    }

    let mut causes = Vec::new();
    if !early.is_empty() {
        causes.push(Finding::EarlyAck {
            records: early,
            crashed,
        });
    }
    for (broker, records) in by_replaced_leader {
        causes.push(Finding::DeposedLeaderAck { broker, records });
    }
    causes
}

/// Whether the controller's leader was another broker than `broker` when `event` happened.
fn was_replaced(facts: Facts<'_>, broker: BrokerId, event: EventId) -> bool {
    let leader = facts.index.status_after_events(event.0).partition.leader;
    leader.is_some_and(|leader| leader != broker)
}

/// Explains the first lost committed record. Records that the producer sent take priority over those that the log started with.
fn explain_committed_loss(facts: Facts<'_>) -> Option<Vec<Finding>> {
    let events = &facts.run.events;
    if let Some(record) = facts.verdict.lost().find(|r| r.committed.is_some()) {
        let (append, lost) = (record.appended.last()?, record.lost?.event);
        let records = facts.records(&|r| r.committed.is_some() && r.lost == record.lost)?;
        let since_append = events.get(append.since.event.0 as usize..=lost.0 as usize)?;
        let awaits_election = facts.index.last().partition.leader.is_none()
            && !matches!(since_append.last()?.kind, EventKind::BecameLeader { .. });
        return match awaits_election {
            true => Some(vec![Finding::NoElectableCopy]),
            false => explain_loss_at_offset(since_append, append.offset, records),
        };
    }
    let offset = facts.verdict.lost_initial.first()?.start;
    let lacks_it = |event: &&Event| matches!(event.kind, EventKind::BecameLeader { epoch_start, .. } if epoch_start <= offset);
    let EventId(lost) = events.iter().find(lacks_it).or(events.last())?.id;
    explain_loss_at_offset(&events[..=lost as usize], offset, Vec::new())
}

/// Finds why the record at `offset` was lost, searching backwards from the loss, which is the last of `events`. If the
/// loss is a leader change, only the new leader's history is considered.
fn explain_loss_at_offset(
    events: &[Event],
    offset: Offset,
    records: Records,
) -> Option<Vec<Finding>> {
    let new_leader = match events.last()?.kind {
        EventKind::BecameLeader { broker, .. } => Some(broker),
        _ => None,
    };
    let is_relevant = |broker: BrokerId| new_leader.is_none_or(|leader| leader == broker);
    let election = elections(events).rfind(|(broker, ..)| Some(*broker) == new_leader);
    let damage = events.iter().rev().find_map(|event| match event.kind {
        EventKind::Incident {
            broker,
            what: Incident::DiskWiped,
        } if is_relevant(broker) => Some(Finding::DiskWiped(broker)),
        EventKind::BrokerStopped {
            broker,
            how: Stop::PowerLoss(_),
            leo,
            ..
        } if is_relevant(broker) && leo <= offset => Some(Finding::PowerLoss(broker)),
        EventKind::Truncated {
            broker, from, to, ..
        } if is_relevant(broker)
            && (to..from).contains(&offset)
            && event.cause.rule == Rule::TruncateToHw =>
        {
            Some(Finding::TruncatedToHw(broker))
        }
        _ => None,
    });
    let Some((broker, Election::Unclean, _)) = election else {
        return Some(vec![damage.or(new_leader.map(Finding::LeaderLacked))?]);
    };
    // Blame a disk wipe, power loss or truncation on the new leader only if that broker once had the record.
    let had_record = events.iter().any(|event| match event.kind {
        EventKind::Appended {
            broker: to, leo, ..
        } => to == broker && leo > offset,
        EventKind::Truncated {
            broker: of, from, ..
        } => of == broker && from > offset,
        _ => false,
    });
    let mut causes = Vec::from_iter(damage.filter(|_| had_record));
    causes.push(Finding::UncleanLoss { broker, records });
    Some(causes)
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

/// Reports the first ELR or unclean election of a new leader, provided that the run finished and lost no committed record.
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
        // Do not report the previous leader's re-election, which needs neither ELR nor unclean election.
        (previous != Some(broker)).then_some(finding)
    })
}
