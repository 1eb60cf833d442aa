//! Finds the outage of an idempotent producer whose sequence numbers the leader no longer accepts.
//! The Java producer starts a new sequence then, but the low-level client of
//! `producer.metadata=fresh` never does.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::producer::{Call, CallState};
use highwater_core::kafka::record::ProducerStamp;
use highwater_core::kafka::settings::ProducerMetadata;

use super::ServiceOutage;
use crate::cause::WaitReason;
use crate::facts::Facts;

/// A producer that is behind the expected sequence number, as after its own has wrapped, reaches it
/// by sending. If that takes this many records, its writes count as stopped for good.
const RECORDS_TO_CATCH_UP: u64 = 1_000;

/// The endless outage of writes that begins with the first failed send after the last ack, if it
/// left such a gap.
pub fn find_outage(facts: Facts<'_>) -> Option<ServiceOutage> {
    let settings = facts.settings();
    if settings.producer_metadata != ProducerMetadata::Fresh || !settings.idempotence_in_force() {
        return None;
    }

    let cluster = facts.final_cluster();
    let identity = cluster.producer.identities.first()?;
    let has_failed = |call: &&Call| match call.state {
        CallState::Done(outcome) => !matches!(outcome, Outcome::Ok(_)),
        _ => false,
    };
    // A step can name another producer, or set its own sequence number. The producer goes on from
    // that number, so such a send can leave a gap, but its success may be that of a mere repeat.
    let uses_producer_sequence = |call: &&Call| {
        (!call.own_sequence || has_failed(call))
            && call
                .batch
                .producer
                .is_some_and(|stamp| stamp.id == identity.id)
    };
    let mut failures = facts
        .calls()
        .iter()
        .rev()
        .filter(uses_producer_sequence)
        .take_while(has_failed);
    let latest = failures.next()?;
    let first = failures.last().unwrap_or(latest);

    // There is a gap if the leader would reject the producer's next batches too.
    let next = ProducerStamp {
        first_sequence: identity.next_sequence,
        ..latest.batch.producer?
    };
    let producers = cluster.acting_leader()?.log.producers();
    let is_out_of_order =
        (0..RECORDS_TO_CATCH_UP).all(|sent| producers.validate(&next.advanced(sent)).is_err());
    let is_unknown =
        latest.state == CallState::Done(Outcome::Refused(KafkaError::UnknownProducerId));
    if !is_out_of_order && !is_unknown {
        return None;
    }

    let start = facts.ack_times().fold(first.called_at, Ord::max);
    Some(ServiceOutage::endless_from(
        facts,
        start,
        WaitReason::SequenceGap,
    ))
}
