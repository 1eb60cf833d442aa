//! Finds what kept lost records from being committed.

use std::mem::discriminant;

use highwater_core::kafka::event::{Event, EventKind, HwHold};
use highwater_core::kafka::ids::BrokerId;

use super::holdings::Holdings;
use crate::facts::NOTICEABLE;
use crate::finding::CommitObstacle;
use crate::index::RunIndex;

/// Why a leader's HW stayed below `records`. `events` begin with that leader's append or takeover,
/// and end with its successor's. `None` if only messages in transit were missing in the end.
pub fn obstacle(
    index: &RunIndex,
    events: &[Event],
    holdings: &Holdings,
    records: &[u64],
    successor: BrokerId,
) -> Option<CommitObstacle> {
    let last = last_hold(index, events, holdings, records, successor)?;

    // Healthy followers have fetched the first record by this time.
    let settled = events[0].at.plus(NOTICEABLE);
    let early = &events[..events.partition_point(|event| event.at <= settled)];
    Some(
        match last_hold(index, early, holdings, records, successor) {
            Some(first) if discriminant(&first) != discriminant(&last) => {
                CommitObstacle::Successive(Box::new([first, last]))
            }
            _ => with_stalled_successor(last, index, &events[0], holdings, records, successor),
        },
    )
}

/// A lower min ISR would not have helped if the `successor` was in the ISR at the `first` event,
/// but fetched none of the records.
fn with_stalled_successor(
    obstacle: CommitObstacle,
    index: &RunIndex,
    first: &Event,
    holdings: &Holdings,
    records: &[u64],
    successor: BrokerId,
) -> CommitObstacle {
    let status = index.status_after_events(first.id.0);
    let mut copies = records.iter().flat_map(|record| holdings.of(*record));
    let is_stalled = status.partition.isr.contains(successor)
        && status.fault_of(successor).is_some()
        && copies.all(|copy| copy.broker != successor);
    match obstacle {
        CommitObstacle::BelowMinIsr(min) if is_stalled => {
            CommitObstacle::MinIsrAndFollower(min, successor)
        }
        _ => obstacle,
    }
}

/// The obstacle at the end of `events`.
fn last_hold(
    index: &RunIndex,
    events: &[Event],
    holdings: &Holdings,
    records: &[u64],
    successor: BrokerId,
) -> Option<CommitObstacle> {
    let (EventKind::Appended { broker: leader, .. }
    | EventKind::BecameLeader { broker: leader, .. }) = events.first()?.kind
    else {
        return None;
    };
    let last_decision = events.iter().rfind(|event| {
        matches!(
            event.kind,
            EventKind::HwHeld { broker, .. } | EventKind::HwChanged { broker, leads: true, .. }
                if broker == leader
        )
    })?;
    let EventKind::HwHeld { why, .. } = &last_decision.kind else {
        return None;
    };
    let status = index.status_after_events(last_decision.id.0);
    if status.is_cut_off_from_cluster(leader) {
        return Some(CommitObstacle::LeaderCutOff(leader));
    }
    let mut awaited = match why {
        HwHold::BelowMinIsr { min, .. } => return Some(CommitObstacle::BelowMinIsr(*min)),
        HwHold::Replicas(awaited) => awaited.clone(),
    };
    // The event names only the slowest followers, but the successor's log decides what is lost.
    if status.partition.isr.contains(successor) && status.fault_of(successor).is_some() {
        awaited.insert(successor);
    }

    // The leader also waits for a follower that has fetched the records but not yet said so.
    let copies = records.iter().flat_map(|record| holdings.of(*record));
    let lacking = awaited.minus(&copies.map(|copy| copy.broker).collect());
    (!lacking.is_empty()).then_some(CommitObstacle::Followers(lacking))
}
