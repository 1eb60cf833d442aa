//! Finds lost records that were already committed in the script's `start` section. Such records are identified by
//! offset range, because they have no names like m1.

use crate::kafka::broker::Broker;
use crate::kafka::ids::Offset;
use crate::kafka::record::Payload;
use crate::scenario::Start;
use core::ops::Range;

/// The sorted offset ranges that were below some replica's initial HW and are missing from all
/// `survivors`.
///
/// Offsets below a survivor's log start were deleted by retention, not lost.
pub(super) fn lost(start: &Start, survivors: &[&Broker]) -> Vec<Range<Offset>> {
    let retained = survivors
        .iter()
        .map(|b| b.log.log_start())
        .max()
        .unwrap_or_default();
    let mut kept: Vec<_> = survivors
        .iter()
        .flat_map(|b| b.log.batches())
        .filter(|batch| batch.payload == Payload::Before)
        .collect();
    kept.sort_by_key(|batch| batch.base);
    let mut lost = Vec::new();
    for replica in &start.replicas {
        for initial in replica.batches() {
            let (mut from, end) = (initial.base.max(retained), initial.end().min(replica.hw));
            for batch in kept.iter().filter(|batch| batch.epoch == initial.epoch) {
                lost.push(from..batch.base.min(end));
                from = from.max(batch.end());
            }
            lost.push(from..end);
        }
    }
    lost.retain(|range| !range.is_empty());
    lost.sort_by_key(|range| range.start);
    lost.dedup_by(|next, merged| {
        let touches = next.start <= merged.end;
        if touches {
            merged.end = merged.end.max(next.end);
        }
        touches
    });
    lost
}
