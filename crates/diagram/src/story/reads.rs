//! Finds the reads of old records in a scene, for which the timeline has no marks.

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{EventKind, QueryAnswer};
use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::record::{Batch, Payload};

use super::context::SceneContext;
use crate::timeline::Lane;

/// The batches that a `consume` step gets, and those of the `start` section that the consumer reads
/// although they were readable before the scene.
pub fn old_batches(context: &SceneContext<'_>, cluster: &Cluster) -> Vec<Batch> {
    let newly_readable = context
        .marks(Lane::Consumer)
        .filter_map(|mark| mark.initial.as_ref());
    let first_new = newly_readable.map(|offsets| offsets.start).min();
    // A broker returns aborted records too, and the client drops them.
    let is_aborted = |batch: &Batch| {
        let mut brokers = cluster.brokers.iter();
        brokers.any(|broker| broker.log.producers().is_aborted(batch))
    };

    let mut read = Vec::new();
    for event in context.events() {
        match &event.kind {
            EventKind::QueryAnswered {
                answer:
                    QueryAnswer::Fetch {
                        batches, aborted, ..
                    },
                ..
            } => read.extend(batches.iter().filter(|it| *aborted == 0 || !is_aborted(it))),
            &EventKind::Consumed {
                from, to, broker, ..
            } => {
                let end = to.min(first_new.unwrap_or(Offset(u64::MAX)));
                let log = cluster
                    .broker(broker)
                    .into_iter()
                    .flat_map(|it| it.log.batches());
                let initial = log.take_while(|batch| batch.payload == Payload::Before);
                read.extend(initial.filter_map(|batch| batch.starting_at(from)?.up_to(end)));
            }
            _ => {}
        }
    }
    read
}
