//! The intervals in which a follower keeps the leader's HW from advancing.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Hold};

use super::{Lane, Span, SpanKind, Timeline, VisibleRun};

/// The minimum time that a follower must hold back the HW to be shown as stalling it. Shorter waits are normal.
const MIN_HW_STALL: Millis = Millis(1_000);

pub(super) fn add_hw_stalls(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) {
    for &broker in &timeline.brokers {
        let blocks = |hold: &Hold| matches!(&hold.by, Blocker::Followers(brokers) if brokers.contains(broker));
        let waits = visible_run
            .impact
            .writes
            .iter()
            .flat_map(|write| &write.hidden);
        let parts = waits.flat_map(|wait| wait.holds.chunk_by(|a, b| blocks(a) == blocks(b)));
        let mut stalls: Vec<Span> = Vec::new();
        for holds in parts.filter(|holds| blocks(&holds[0])) {
            let start = holds[0].start;
            let end = holds[holds.len() - 1]
                .end
                .filter(|end| visible_run.covers(*end));
            if end.unwrap_or(timeline.end).since(start) < MIN_HW_STALL {
                continue;
            }
            // Merge overlapping intervals, because several records can wait for the same follower at once.
            let earlier = stalls.pop_if(|last| last.end.is_none_or(|end| start <= end));
            stalls.push(Span {
                lane: Lane::Broker(broker),
                start: earlier.map_or(start, |last| last.start.min(start)),
                end: earlier.map_or(end, |last| last.end.zip(end).map(|(a, b)| a.max(b))),
                kind: SpanKind::HoldsHw,
            });
        }
        timeline.spans.extend(stalls);
    }
}
