//! The choices of a question about an offset. Saved answers are indices into this list, so it must
//! not change.

use std::collections::BTreeSet;

use highwater_core::kafka::event::{EventKind, Incident};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Run;

/// The widest gap between two choices that is filled in.
const SMALL_GAP: u64 = 3;
/// The largest batch that offers each of its offsets.
const LARGE_BATCH: u64 = 256;

/// Every offset at which a log of the run starts or ends, and one beyond, in ascending order.
pub fn offset_choices(run: &Run) -> BTreeSet<u64> {
    let mut offsets = BTreeSet::new();
    for replica in run.scenario.start.iter().flat_map(|start| &start.replicas) {
        let mut end = replica.log_start;
        offsets.insert(end.0);
        for (_, count) in &replica.log {
            end = end.plus(*count);
            offsets.insert(end.0);
        }
        offsets.insert(replica.hw.clamp(replica.log_start, end).0);
    }

    for event in &run.events {
        match &event.kind {
            EventKind::Appended { batch, .. }
                if batch.count <= LARGE_BATCH && batch.payload != Payload::Before =>
            {
                offsets.extend(batch.base.0..=batch.end().0);
            }
            // A large batch, or one that predates the script, offers only its two ends.
            EventKind::Appended { batch, .. } => offsets.extend([batch.base.0, batch.end().0]),
            EventKind::Truncated { from, to, .. } => offsets.extend([from.0, to.0]),
            EventKind::Incident {
                what: Incident::LogStartMoved(offset),
                ..
            }
            | EventKind::BrokerStarted { leo: offset, .. }
            | EventKind::BrokerStopped { leo: offset, .. }
            | EventKind::HwChanged { to: offset, .. } => offsets.extend([offset.0]),
            _ => {}
        }
    }

    let gaps = offsets.iter().zip(offsets.iter().skip(1));
    let small = gaps.filter(|(from, to)| *to - *from <= SMALL_GAP);
    let between: Vec<u64> = small.flat_map(|(from, to)| *from..*to).collect();
    let last = offsets.last().copied().unwrap_or(0);
    offsets.extend(between.into_iter().chain([last, last + 1]));
    offsets
}
