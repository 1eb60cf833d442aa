//! The intervals in which a follower keeps the leader's HW from advancing.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_summary::{WaitPeriod, WaitReason};

use super::{Lane, Span, SpanKind, Timeline, VisibleRun};

/// The minimum time that a follower must hold back the HW to be shown as stalling it. Shorter waits
/// are normal.
pub(super) const MIN_HW_STALL: Millis = Millis(1_000);

pub(super) fn add_hw_stalls(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) {
    for &broker in &timeline.brokers {
        let blames = |period: &WaitPeriod| waits_for_follower(&period.by, broker);
        let continues =
            |a: &WaitPeriod, b: &WaitPeriod| a.end == Some(b.start) && blames(a) == blames(b);
        let mut parts = visible_run
            .waits
            .unreadable()
            .chunk_by(continues)
            .peekable();

        while let Some(periods) = parts.next() {
            let start = periods[0].start;
            let last = &periods[periods.len() - 1];
            let end = last.end.filter(|end| visible_run.covers(*end));
            if blames(last) && end.unwrap_or(timeline.end).since(start) >= MIN_HW_STALL {
                let next = parts.peek().map(|next| &next[0]);
                timeline.spans.push(Span {
                    end,
                    is_interrupted: next
                        .is_some_and(|next| end == Some(next.start) && is_leader_failure(&next.by)),
                    ..Span::open(Lane::Broker(broker), start, SpanKind::HoldsHw)
                });
            }
        }
    }
}

fn waits_for_follower(reason: &WaitReason, follower: BrokerId) -> bool {
    match reason {
        WaitReason::Followers { brokers, .. }
        | WaitReason::JoiningFollowers(brokers)
        | WaitReason::RemovalNeededController(brokers) => brokers.contains(follower),
        _ => false,
    }
}

/// Whether a record waits because its leader is gone. A follower that held the HW back until then
/// has not caught up.
fn is_leader_failure(reason: &WaitReason) -> bool {
    matches!(
        reason,
        WaitReason::LeaderAway { .. }
            | WaitReason::LeaderCutOff(_)
            | WaitReason::ClientsCutOff(_)
            | WaitReason::NoController { .. }
            | WaitReason::ControllerElection
            | WaitReason::NoCandidate { .. }
            | WaitReason::NoReplicaUp
            | WaitReason::LateMetadata(_)
    )
}
