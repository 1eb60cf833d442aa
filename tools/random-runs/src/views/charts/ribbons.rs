//! Checks the ribbons: the brokers' states, elections and truncations, and what the HW is said to do.

use std::collections::BTreeMap;

use highwater_core::kafka::event::{Election, Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis, Offset};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Instant;
use highwater_diagram::charts::{BrokerState, HwState, Ribbon, Segment, State, Trouble};
use highwater_summary::{BrokerFault, ElectionKind, LONG_WAIT, NOTICEABLE, ReplicaRole};

use super::Drawn;
use super::model::{Changes, History, Tag, Tags, value_at};

pub(super) fn check_brokers(drawn: &Drawn<'_>, history: &History) -> Result<(), String> {
    let ribbons = &drawn.tracks().brokers;
    for (&id, replica) in &history.replicas {
        let ribbon = ribbons.iter().find(|it| it.broker == Some(id));
        let ribbon = ribbon.ok_or("a broker has no ribbon")?;
        check_states(ribbon, &replica.tags, drawn.now())
            .and_then(|()| check_terms(ribbon, drawn))
            .and_then(|()| check_truncations(ribbon, id, drawn))
            .map_err(|why| format!("broker {id}'s ribbon: {why}"))?;
    }
    Ok(())
}

pub(super) fn check_hw(drawn: &Drawn<'_>, history: &History) -> Result<(), String> {
    let mut segments = drawn.tracks().lag.hw.segments.iter();
    match segments.find(|it| !is_hw_state_true(it, drawn, history)) {
        Some(segment) => Err(format!("the HW's ribbon differs: {segment:?}")),
        None => Ok(()),
    }
}

fn broker_state(ribbon: &Ribbon, at: Millis) -> Option<BrokerState> {
    ribbon.segment_at(at)?.state.broker()
}

/// The tags that the model must give a broker in this state.
fn tags_of(state: BrokerState) -> Tags {
    let role = match state.role {
        ReplicaRole::Leader => Some(Tag::Leader),
        ReplicaRole::StaleLeader => Some(Tag::StaleLeader),
        ReplicaRole::InSync => Some(Tag::InSync),
        ReplicaRole::Starting => Some(Tag::Starting),
        ReplicaRole::OutOfSync => Some(Tag::OutOfSync),
        ReplicaRole::Down | ReplicaRole::Unassigned => None,
    };
    let trouble = state.trouble.map(|trouble| match trouble {
        Trouble::ShutDown => Tag::ShutDown,
        Trouble::Crashed => Tag::Crashed,
        Trouble::DiskLost => Tag::DiskLost,
        Trouble::ShuttingDown => Tag::ShuttingDown,
        Trouble::Fault(fault) => match fault {
            BrokerFault::Down => Tag::Down,
            BrokerFault::Frozen => Tag::Frozen,
            BrokerFault::Blackholed
            | BrokerFault::Isolated
            | BrokerFault::CutFromFollowers
            | BrokerFault::CutFrom(_) => Tag::CutOff,
            BrokerFault::HeldLink(_) => Tag::LinkHeld,
            BrokerFault::Paused => Tag::Stalled,
            BrokerFault::SlowLink(_) | BrokerFault::SlowFetch => Tag::Slow,
        },
    });
    let elr = state.is_in_elr.then_some(Tag::InElr);
    [role, trouble, elr].into_iter().flatten().collect()
}

/// Compares the ribbon with the model wherever either of them changes.
fn check_states(ribbon: &Ribbon, changes: &Changes<Tags>, end: Millis) -> Result<(), String> {
    let starts = ribbon.segments.iter().map(|segment| segment.from);
    for at in starts.chain(changes.iter().map(|(at, _)| *at)) {
        let drawn = broker_state(ribbon, at).map(tags_of);
        let expected = value_at(changes, at).filter(|_| at <= end);
        if expected.is_some() && drawn.as_ref() != expected {
            return Err(format!("{drawn:?} at {at} is not {expected:?}"));
        }
    }
    Ok(())
}

/// Checks each leader's kind of election, and that it lacks the records that it is said to lack.
fn check_terms(ribbon: &Ribbon, drawn: &Drawn<'_>) -> Result<(), String> {
    let run = drawn.run;
    for segment in &ribbon.segments {
        let state = segment.state.broker();
        let Some(state) = state.filter(|it| it.role == ReplicaRole::Leader) else {
            continue;
        };
        let past = &run.events[..run.events_before(Instant::end_of(segment.from))];
        let election = past.iter().rev().find_map(|event| match &event.kind {
            EventKind::PartitionChanged {
                after, election, ..
            } if after.leader == ribbon.broker && *election != Election::None => Some(*election),
            _ => None,
        });
        let is_unclean = matches!(
            election,
            Some(Election::Unclean | Election::LastKnownLeader)
        );
        if state.election.is_some_and(ElectionKind::is_unclean) != is_unclean
            || (state.election == Some(ElectionKind::FromElr))
                != (election == Some(Election::FromElr))
        {
            return Err(format!("{segment:?} follows {election:?}"));
        }

        let Some(lack) = state.lack else { continue };
        let records = drawn.verdict.records.iter();
        let lost = records.filter(|record| drawn.is_lost(record.record));
        let candidates = lost.clone().filter(|record| {
            record.sent.at <= segment.from && (record.acknowledged.is_some() || !lack.are_all_acked)
        });
        let lost = lost.count() as u64;
        if lack.records > candidates.count() as u64 || lack.is_whole_loss != (lack.records == lost)
        {
            return Err(format!("{lack:?} is no part of the loss of {lost} records"));
        }
    }
    Ok(())
}

/// Checks that each mark is at a truncation of lost records, and counts those up to the next mark.
fn check_truncations(ribbon: &Ribbon, id: BrokerId, drawn: &Drawn<'_>) -> Result<(), String> {
    let mut expected: Vec<(Millis, u64)> = Vec::new();
    for (at, records) in lost_copies(id, drawn) {
        let is_marked = ribbon.truncations.iter().any(|it| it.0 == at);
        match expected.last_mut() {
            Some(last) if last.0 == at || (!is_marked && at.since(last.0) < LONG_WAIT) => {
                last.1 += records
            }
            _ => expected.push((at, records)),
        }
    }
    if ribbon.truncations != expected {
        return Err(format!(
            "it truncates {expected:?}, not {:?}",
            ribbon.truncations
        ));
    }
    Ok(())
}

/// When a broker truncated records that were lost by then, and how many.
fn lost_copies(id: BrokerId, drawn: &Drawn<'_>) -> Vec<(Millis, u64)> {
    // The offsets of the broker's records that are lost at some time, each with that event.
    let mut copies: BTreeMap<Offset, EventId> = BTreeMap::new();
    let mut truncations = Vec::new();
    for event in drawn
        .run
        .events
        .iter()
        .take_while(|it| it.at <= drawn.now())
    {
        match event.kind {
            EventKind::Appended { broker, batch, .. } if broker == id => {
                copies.retain(|offset, _| *offset < batch.base);
                let Payload::Records { first } = batch.payload else {
                    continue;
                };
                for &(loss, record) in &drawn.summary.losses.records {
                    if (first..first + batch.count).contains(&record) {
                        copies.insert(batch.base.plus(record - first), loss);
                    }
                }
            }
            EventKind::Truncated {
                broker, from, to, ..
            } if broker == id && to < from => {
                let lost = copies
                    .range(to..from)
                    .filter(|(_, loss)| **loss <= event.id);
                truncations.push((event.at, lost.count() as u64));
            }
            _ => {}
        }
    }
    truncations.retain(|(_, records)| *records > 0);
    truncations
}

fn is_hw_state_true(segment: &Segment, drawn: &Drawn<'_>, history: &History) -> bool {
    let run = drawn.run;
    let State::Hw(state, in_sync) = &segment.state else {
        return false;
    };
    let History {
        replicas,
        partition,
    } = history;
    let (from, to) = (segment.from, segment.to);
    let has_at = |changes: &Changes<Tags>, tag, at| {
        value_at(changes, at).is_some_and(|tags| tags.contains(&tag))
    };
    let has = |changes: &Changes<Tags>, tag| has_at(changes, tag, from);
    let rises = |from: Millis, to: Millis| -> Vec<Millis> {
        let later = &run.events[run.events.partition_point(|event| event.at < from)..];
        let is_rise = |event: &&Event| match event.kind {
            EventKind::HwChanged {
                broker,
                from,
                to,
                leads,
            } => {
                // A leader can raise its HW in the millisecond in which it is elected or replaced.
                // A broker that wakes up can lead an old epoch within one, which does not count.
                let is_elected = |at| has_at(&replicas[&broker].tags, Tag::Leader, at);
                let times = [event.at.since(Millis(1)), event.at];
                leads && to > from && times.into_iter().any(is_elected)
            }
            _ => false,
        };
        let inside = later.iter().take_while(|event| event.at <= to);
        inside.filter(is_rise).map(|event| event.at).collect()
    };
    // A change of the ISR or the leader at either end can move the HW.
    let inner_rises = rises(from.plus(NOTICEABLE), to.since(NOTICEABLE));
    let stands_still = inner_rises.is_empty();

    let changes = partition.iter().filter(|(at, _)| (from..to).contains(at));
    let mut all_tags = changes
        .map(|(_, tags)| tags)
        .chain(value_at(partition, from));
    let has_no_leader = matches!(state, HwState::NoLeader { .. });
    if all_tags.any(|tags| tags.contains(&Tag::NoLeader) != has_no_leader) {
        return false;
    }

    let listed = &drawn.summary.index.at(from).partition;
    let needs_count = listed.isr.len() < listed.replicas.len()
        && matches!(state, HwState::Rising | HwState::Still);
    if in_sync.map_or(needs_count, |count| count != listed.isr.len()) {
        return false;
    }

    match state {
        HwState::NoLeader { .. } => true,
        HwState::LeaderCutOff => replicas
            .values()
            .map(|it| &it.tags)
            .any(|it| has(it, Tag::Leader) && (has(it, Tag::CutOff) || has(it, Tag::LinkHeld))),
        HwState::WaitsFor(holders) | HwState::SlowedBy(holders) => {
            let blocks =
                |ribbon: &&Ribbon| broker_state(ribbon, from).is_some_and(|it| it.blocks_hw);
            let amber: BrokerSet = drawn
                .tracks()
                .brokers
                .iter()
                .filter(blocks)
                .filter_map(|it| it.broker)
                .collect();
            let state = run.at(Instant::end_of(from));
            let cluster = state.cluster();
            let leader = cluster
                .controller
                .partition
                .leader
                .and_then(|id| cluster.broker(id));
            amber == *holders && leader.is_some_and(|leader| leader.hw() < leader.leo())
        }
        HwState::TooFewInSync { have, min } => {
            has(partition, Tag::BelowMinIsr) && *have < *min as usize && stands_still
        }
        HwState::ProducerAtStaleLeader(broker) => {
            has(&replicas[broker].tags, Tag::StaleLeader) && stands_still
        }
        HwState::Rising => !rises(from, to).is_empty(),
        HwState::Still => inner_rises
            .windows(2)
            .all(|it| it[0] == it[1] || it[1].since(it[0]) > LONG_WAIT),
    }
}
