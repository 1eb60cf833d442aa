//! Finds what kept lost records from being committed.

use highwater_core::kafka::event::{Event, EventKind, HwHold};

use super::holdings::Holdings;
use crate::finding::CommitObstacle;
use crate::index::RunIndex;

/// Why a leader's HW stayed below `records` in the end. `events` begin with that leader's append or
/// takeover, and end with its successor's. `None` if only messages in transit were missing.
pub fn last_hold(
    index: &RunIndex,
    events: &[Event],
    holdings: &Holdings,
    records: &[u64],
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
    let awaited = match why {
        HwHold::BelowMinIsr { min, .. } => return Some(CommitObstacle::BelowMinIsr(*min)),
        HwHold::Replicas(awaited) => awaited,
    };
    let status = index.status_after_events(last_decision.id.0);
    if status.is_cut_off_from_cluster(leader) {
        return Some(CommitObstacle::LeaderCutOff(leader));
    }

    // The leader also waits for a follower that has fetched the records but not yet said so.
    let copies = records.iter().flat_map(|record| holdings.of(*record));
    let lacking = awaited.minus(&copies.map(|copy| copy.broker).collect());
    (!lacking.is_empty()).then_some(CommitObstacle::Followers(lacking))
}
