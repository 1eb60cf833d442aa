//! Finds lost records that were already committed in the script's `start` section. Such records are
//! identified by offset range, because they have no names like m1.

use crate::kafka::broker::Broker;
use crate::kafka::ids::Offset;
use crate::kafka::log::merge_ranges;
use crate::kafka::record::Payload;
use crate::scenario::Start;
use core::ops::Range;

/// The sorted offset ranges that were below some replica's initial HW and are missing from all
/// `survivors`.
///
/// Offsets below a survivor's log start were deleted by retention, not lost.
pub fn lost(start: &Start, survivors: &[&Broker]) -> Vec<Range<Offset>> {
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
    kept.sort_by_cached_key(|batch| batch.base);

    let mut lost = Vec::new();
    for replica in &start.replicas {
        for initial in replica.batches() {
            // The gaps between the surviving batches of the same epoch are lost.
            let mut from = initial.base.max(retained);
            let end = initial.end().min(replica.hw);
            for batch in kept.iter().filter(|batch| batch.epoch == initial.epoch) {
                lost.push(from..batch.base.min(end));
                from = from.max(batch.end());
            }
            lost.push(from..end);
        }
    }

    merge_ranges(lost)
}
