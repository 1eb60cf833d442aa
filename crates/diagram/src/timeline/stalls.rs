//! The intervals in which a follower keeps the leader's HW from advancing.
//!
//! A write's `hidden` wait lasts from its append until it is readable. Each [`Hold`] is a part of
//! that wait with a single reason.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Hold};
use highwater_summary::{Service, WaitReason};

use super::{Lane, Span, SpanKind, Timeline, VisibleRun};

/// The minimum time that a follower must hold back the HW to be shown as stalling it. Shorter waits
/// are normal.
pub(super) const MIN_HW_STALL: Millis = Millis(1_000);

pub(super) fn add_hw_stalls(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) {
    for &broker in &timeline.brokers {
        let blocks = |hold: &Hold| matches!(&hold.by, Blocker::Followers(brokers) if brokers.contains(broker));
        let waits = visible_run
            .impact
            .writes
            .iter()
            .flat_map(|write| &write.hidden);

        let mut stalls: Vec<Span> = Vec::new();
        for wait in waits {
            // Split the wait into the periods in which this follower does and does not block it.
            let mut parts = wait
                .holds
                .chunk_by(|a, b| blocks(a) == blocks(b))
                .peekable();
            while let Some(holds) = parts.next() {
                let start = holds[0].start;
                let last = &holds[holds.len() - 1];
                let end = last.end.filter(|end| visible_run.covers(*end));
                if blocks(last) && end.unwrap_or(timeline.end).since(start) >= MIN_HW_STALL {
                    let stall = Span {
                        end,
                        is_interrupted: parts
                            .peek()
                            .is_some_and(|next| is_leader_failure(&next[0].by)),
                        ..Span::open(Lane::Broker(broker), start, SpanKind::HoldsHw)
                    };
                    stalls.push(stall);
                }
            }
        }

        let own = merge_overlaps(stalls)
            .into_iter()
            .flat_map(|stall| without_cut_off_leader(stall, visible_run));
        let now = timeline.end;
        let long = own.filter(|stall| stall.end.unwrap_or(now).since(stall.start) >= MIN_HW_STALL);
        timeline.spans.extend(long);
    }
}

/// The parts of a stall that are the follower's fault. While the leader is cut off, it is not.
fn without_cut_off_leader(stall: Span, visible_run: &VisibleRun<'_>) -> Vec<Span> {
    let periods = visible_run.waits.periods(Service::Reads).iter();
    let cut_offs = periods.filter(|period| {
        matches!(period.by, WaitReason::LeaderCutOff(_)) && visible_run.covers(period.start)
    });

    let mut parts = Vec::new();
    let mut start = stall.start;
    for period in cut_offs.filter(|it| stall.end.is_none_or(|end| it.start < end)) {
        parts.push(Span {
            start,
            end: Some(period.start),
            is_interrupted: true,
            ..stall
        });
        start = start.max(period.end.unwrap_or(Millis(u64::MAX)));
    }
    parts.push(Span { start, ..stall });
    parts
}

/// Whether a record waits because its leader is gone. A follower that held the HW back until then
/// has not caught up.
fn is_leader_failure(by: &Blocker) -> bool {
    matches!(
        by,
        Blocker::LeaderDown(_)
            | Blocker::LeaderUnresponsive(_)
            | Blocker::ControllerDown
            | Blocker::NoEligibleLeader(_)
            | Blocker::LeaderChange(_)
            | Blocker::NotInLog
    )
}

/// Joins the stalls that overlap, because several records can wait for the same follower at once.
fn merge_overlaps(mut stalls: Vec<Span>) -> Vec<Span> {
    // A record can wait again under the next leader, after later records have begun to wait.
    stalls.sort_by_key(|stall| stall.start);
    let end = |stall: &Span| stall.end.unwrap_or(Millis(u64::MAX));
    stalls.dedup_by(|next, kept| {
        let overlaps = next.start <= end(kept);
        if overlaps && end(kept) <= end(next) {
            *kept = Span {
                start: kept.start,
                ..*next
            };
        }
        overlaps
    });
    stalls
}
