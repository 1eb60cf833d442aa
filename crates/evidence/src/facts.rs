//! Derives facts from a sequence of cluster states: lost records, truncations, diverged logs,
//! errors after an append, and an emptied ELR.
//!
//! A field of an [`Observation`] is `None` if it was not recorded. So a `leader` of `Some(None)`
//! means that the partition is known to have no leader.

use std::collections::{BTreeMap, BTreeSet};

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::trace::{Ack, LogEntry, Observation};
use highwater_core::scenario::value::{Action, ElectionKind};

use crate::history::History;

/// A truncation of a follower's log that was not caused by a power loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Truncation {
    pub broker: BrokerId,
    /// The LEO before the truncation.
    pub from: Offset,
    /// The LEO after the truncation.
    pub to: Offset,
    /// The follower's HW before the truncation, if known.
    pub hw: Option<Offset>,
    /// The numbers of the removed records.
    pub records: BTreeSet<u64>,
    /// Whether the follower later became the leader.
    pub led_later: bool,
}

/// An offset at which a replica's record was replaced by a different one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplacedRecord {
    pub broker: BrokerId,
    pub offset: Offset,
    /// The number of the old record.
    pub was: u64,
    /// The number of the new record.
    pub is: u64,
}

/// An `acks=all` batch that the leader appended, but for which the producer received an error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedAfterAppend {
    /// The number of the batch's first record (3 for the record named `m3`).
    pub first: u64,
    pub error: KafkaError,
    /// Whether the batch's first record is still in the leader's log in the final state.
    pub kept: bool,
    /// Whether the ISR was below `min.insync.replicas` at any point between the request and the
    /// error response.
    pub isr_fell: bool,
}

/// A config change that emptied the ELR while the partition had no leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EmptiedElr {
    /// The ELR members before the change.
    pub members: BTreeSet<BrokerId>,
    /// The former ELR members that were running after the change but were not elected.
    pub returned_unelected: BTreeSet<BrokerId>,
    /// Whether the next leader was chosen by a requested unclean election.
    pub ended_uncleanly: bool,
}

/// The outcomes derived from one recording or its simulation. Records are identified by number (3
/// for `m3`).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RecordingFacts {
    pub acknowledged: BTreeSet<u64>,
    /// The acknowledged records that were sent with `acks=all`.
    pub acks_all: BTreeSet<u64>,
    /// The acknowledged records that the final leader lacks or, if there is no leader, that every
    /// electable replica lacks.
    pub lost: BTreeSet<u64>,
    /// The log truncations, except those caused by a power loss.
    pub truncations: Vec<Truncation>,
    /// The offsets at which a replica's record changed from one state to the next.
    pub replaced: Vec<ReplacedRecord>,
    /// The first offset at which running ISR members hold different records in the final state,
    /// with each one's record.
    pub divergence: Option<(Offset, BTreeMap<BrokerId, u64>)>,
    pub refused_after_append: Vec<RefusedAfterAppend>,
    /// The first config change that emptied the ELR while there was no leader, if any.
    pub emptied: Option<EmptiedElr>,
}

impl RecordingFacts {
    /// Derives the facts from `history`. `min_isr` is the initial `min.insync.replicas`.
    pub fn of(history: &History, min_isr: u32) -> RecordingFacts {
        let mut facts = RecordingFacts::default();
        let Some(last) = history.moments.last().map(|moment| &moment.state) else {
            return facts;
        };

        for (id, sent) in &history.sent {
            if !matches!(last.acks.get(id), Some(Ack::Success(_))) {
                continue;
            }
            let records = sent.first..sent.first + sent.records;
            facts.acknowledged.extend(records.clone());
            if sent.acks == Acks::All {
                facts.acks_all.extend(records);
            }
        }

        let kept = readable_records(last);
        facts.lost = facts.acknowledged.difference(&kept).copied().collect();
        facts.truncations = truncations(history);
        facts.replaced = replaced_records(history);
        facts.divergence = first_divergence(last);
        facts.refused_after_append = refused_after_append(history, min_isr);
        facts.emptied = find_emptied_elr(history);
        facts
    }

    /// Whether every lost record had been acknowledged with `acks=all`.
    pub fn all_lost_records_used_acks_all(&self) -> bool {
        self.lost.is_subset(&self.acks_all)
    }
}

fn records(log: &[LogEntry]) -> BTreeSet<u64> {
    log.iter().filter_map(|entry| entry.record).collect()
}

/// Returns the records that a consumer could still read: those in the leader's log. Without a
/// leader, uses the logs of the ISR and ELR members, or of all replicas if neither set was
/// recorded.
fn readable_records(state: &Observation) -> BTreeSet<u64> {
    if let Some(leader) = state.leader.flatten() {
        return state
            .logs
            .get(&leader)
            .map(|log| records(log))
            .unwrap_or_default();
    }

    let eligible = |broker: &BrokerId| {
        let listed = [&state.isr, &state.elr].into_iter().flatten();
        let mut listed = listed.peekable();
        listed.peek().is_none() || listed.any(|set| set.contains(*broker))
    };
    let logs = state.logs.iter().filter(|(broker, _)| eligible(broker));
    logs.flat_map(|(_, log)| records(log)).collect()
}

fn truncations(history: &History) -> Vec<Truncation> {
    let mut truncations = Vec::new();
    for (place, [before, after]) in history.moments.array_windows().enumerate() {
        for (broker, to) in &after.state.leo {
            let Some(from) = before.state.leo.get(broker).filter(|from| *from > to) else {
                continue;
            };
            let lost_power = |action: &Action| matches!(action, Action::PowerLoss { broker: b, .. } if b == broker);
            if after.actions.iter().any(lost_power) {
                continue;
            }

            let log = |state: &Observation| state.logs.get(broker).map(|log| records(log));
            let old_records = log(&before.state).unwrap_or_default();
            let new_records = log(&after.state).unwrap_or_default();
            let mut later = history.moments.iter().skip(place + 1);
            truncations.push(Truncation {
                broker: *broker,
                from: *from,
                to: *to,
                hw: before.state.hw.get(broker).copied(),
                records: old_records.difference(&new_records).copied().collect(),
                led_later: later.any(|moment| moment.state.leader == Some(Some(*broker))),
            });
        }
    }
    truncations
}

fn replaced_records(history: &History) -> Vec<ReplacedRecord> {
    let mut list = Vec::new();
    for [before, after] in history.moments.array_windows() {
        for (broker, log) in &after.state.logs {
            let Some(old_log) = before.state.logs.get(broker) else {
                continue;
            };
            for (offset, (old, new)) in old_log.iter().zip(log).enumerate() {
                if let (Some(was), Some(is)) = (old.record, new.record)
                    && was != is
                {
                    list.push(ReplacedRecord {
                        broker: *broker,
                        offset: Offset(offset as u64),
                        was,
                        is,
                    });
                }
            }
        }
    }
    list
}

fn first_divergence(state: &Observation) -> Option<(Offset, BTreeMap<BrokerId, u64>)> {
    let (isr, running) = (state.isr.as_ref()?, state.running.as_ref()?);
    let in_sync = |broker: &BrokerId| isr.contains(*broker) && running.contains(*broker);
    let logs: Vec<_> = state
        .logs
        .iter()
        .filter(|(broker, _)| in_sync(broker))
        .collect();

    let longest = logs.iter().map(|(_, log)| log.len()).max()?;
    for place in 0..longest {
        let here = logs.iter().filter_map(|(broker, log)| {
            let record = log.get(place)?.record?;
            Some((**broker, record))
        });
        let here: BTreeMap<BrokerId, u64> = here.collect();
        if here.values().collect::<BTreeSet<_>>().len() > 1 {
            return Some((Offset(place as u64), here));
        }
    }
    None
}

fn refused_after_append(history: &History, min_isr: u32) -> Vec<RefusedAfterAppend> {
    let mut list = Vec::new();
    let Some(last) = history.moments.last().map(|moment| &moment.state) else {
        return list;
    };
    let at_the_end = readable_records(last);

    for (id, sent) in history
        .sent
        .iter()
        .filter(|(_, sent)| sent.acks == Acks::All)
    {
        let mut appended = false;
        let mut isr_fell = false;
        for moment in &history.moments {
            let state = &moment.state;
            match state.acks.get(id) {
                Some(Ack::Pending) => {
                    appended |= readable_records(state).contains(&sent.first);
                    isr_fell |= is_below_min_isr(state, min_isr);
                }
                Some(Ack::Error(error)) if appended => {
                    isr_fell |= is_below_min_isr(state, min_isr);
                    list.push(RefusedAfterAppend {
                        first: sent.first,
                        error: *error,
                        kept: at_the_end.contains(&sent.first),
                        isr_fell,
                    });
                    break;
                }
                _ => {}
            }
        }
    }
    list
}

fn is_below_min_isr(state: &Observation, min_isr: u32) -> bool {
    let isr = state.isr.as_ref();
    isr.is_some_and(|isr| isr.iter().count() < min_isr as usize)
}

fn find_emptied_elr(history: &History) -> Option<EmptiedElr> {
    for (place, [before, after]) in history.moments.array_windows().enumerate() {
        let changed = after
            .actions
            .iter()
            .any(|a| matches!(a, Action::SetConfig(_)));
        let is_leaderless = [before, after]
            .iter()
            .all(|moment| moment.state.leader == Some(None));
        let members: BTreeSet<BrokerId> =
            before.state.elr.iter().flat_map(|elr| elr.iter()).collect();
        let is_emptied = after
            .state
            .elr
            .as_ref()
            .is_some_and(|elr| elr.iter().next().is_none());
        if !changed || !is_leaderless || members.is_empty() || !is_emptied {
            continue;
        }

        // Follow the states after the change until the partition has a leader again.
        let mut returned_unelected = BTreeSet::new();
        let mut ended_uncleanly = false;
        for moment in history.moments.iter().skip(place + 2) {
            let has_unclean_election = moment
                .actions
                .iter()
                .any(|action| matches!(action, Action::Elect(ElectionKind::Unclean)));
            if moment.state.leader != Some(None) {
                ended_uncleanly = has_unclean_election;
                break;
            }
            let running = moment.state.running.as_ref();
            returned_unelected.extend(
                members
                    .iter()
                    .filter(|b| running.is_some_and(|up| up.contains(**b))),
            );
        }

        return Some(EmptiedElr {
            members,
            returned_unelected,
            ended_uncleanly,
        });
    }
    None
}
