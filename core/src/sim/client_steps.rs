//! Script steps that call the producer or restart the consumer.

use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::cause::Rule;
use crate::kafka::error::KafkaError;
use crate::kafka::event::Outcome;
use crate::kafka::ids::{EventId, LeaderEpoch, Offset, SendId};
use crate::kafka::producer::{Call, CallSpec};
use crate::kafka::record::{Payload, ProducerStamp};
use crate::kafka::settings::Acks;
use crate::scenario::value::{Produce, StepOutcome};

/// The index in `Producer::identities` of the producer for sends that name none.
const DEFAULT_PRODUCER: usize = 0;

impl Simulation {
    pub(super) fn perform_produce(
        &mut self,
        produce: &Produce,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        let retried = produce
            .retry_of
            .as_ref()
            .and_then(|id| self.progress.named.get(id))
            .copied();
        // A repeat copies the original's sequence numbers, which a queued batch does not have yet.
        if let Some(first) = retried {
            self.cluster
                .producer
                .assign_sequences_through(first.0 as usize);
        }
        let original = retried.and_then(|send| self.cluster.producer.calls.get(send.0 as usize));
        let call = match original {
            Some(original) => self.repeated_call(produce, original),
            None => Some(self.new_call(produce)),
        };
        let Some((spec, identity)) = call else {
            return StepOutcome::Done;
        };

        let now = self.now;
        let send = SendId(u32::try_from(self.cluster.producer.calls.len()).unwrap_or(u32::MAX));
        if produce.lose_request {
            self.network.lose_request_of(send);
        }
        if produce.lose_response {
            self.network.lose_response_of(send);
        }
        if let Some(id) = &produce.id {
            self.progress.named.insert(id.clone(), send);
        }

        // The producer throws on a transactional send unless a usable transaction is open.
        let needs_transaction =
            produce.transactional && self.cluster.settings.rules.transactions && retried.is_none();
        let thrown = if needs_transaction {
            let is_closed = self.progress.transaction.is_none();
            self.transaction_error()
                .or(is_closed.then_some(KafkaError::InvalidTxnState))
        } else {
            None
        };

        self.with_outputs(recorder, Some(event), |simulation, outputs| {
            let cluster = &mut simulation.cluster;
            let context = cluster.settings.at(now);
            cluster.producer.enqueue(&context, &spec, identity, outputs);
            if let Some(error) = thrown {
                cluster.producer.finish(
                    send.0 as usize,
                    Outcome::Refused(error),
                    Rule::TransactionUnusable,
                    &context,
                    outputs,
                );
            }
            cluster.dispatch(now, outputs);
        });
        StepOutcome::Done
    }

    /// Describes a call with new records, and returns it with its index in `Producer::identities`.
    pub(super) fn new_call(&mut self, produce: &Produce) -> (CallSpec, Option<usize>) {
        let settings = &self.cluster.settings;
        let acks = produce.acks.unwrap_or(settings.acks);
        let timeout = produce.timeout.unwrap_or(settings.request_timeout);
        let idempotent = settings.idempotence_in_force() && acks == Acks::All;

        let first_record = self.progress.next_record;
        self.progress.next_record = first_record.saturating_add(produce.records);
        let (identity, stamp) = self.choose_producer_stamp(produce, idempotent).unzip();
        let spec = CallSpec {
            first_record,
            count: produce.records,
            acks,
            timeout,
            to: produce.to,
            stamp,
            own_sequence: produce.sequence.is_some(),
        };
        (spec, identity)
    }

    /// Like [`Self::new_call`], for a call that repeats the records and sequence of `original`.
    fn repeated_call(
        &self,
        produce: &Produce,
        original: &Call,
    ) -> Option<(CallSpec, Option<usize>)> {
        let Payload::Records { first } = original.batch.payload else {
            return None;
        };
        let stamp = original.batch.producer;
        let spec = CallSpec {
            first_record: first,
            count: original.batch.count,
            acks: produce.acks.unwrap_or(original.acks),
            timeout: produce
                .timeout
                .unwrap_or(self.cluster.settings.request_timeout),
            to: produce.to,
            stamp,
            own_sequence: true,
        };

        // Link the retry to its producer only if the producer id is unchanged, because a retry
        // under an old id must not affect the new id's sequence numbers.
        let identities = &self.cluster.producer.identities;
        let owns = |own: &usize| stamp.is_some_and(|stamp| stamp.id == identities[*own].id);
        Some((spec, original.identity.filter(owns)))
    }

    /// Chooses the producer of a batch: the open transaction's producer, a named one, or the
    /// default idempotent one. Returns its index in `Producer::identities` and the batch's stamp,
    /// or `None` if the batch has no producer id.
    fn choose_producer_stamp(
        &mut self,
        produce: &Produce,
        idempotent: bool,
    ) -> Option<(usize, ProducerStamp)> {
        let transactional = produce.transactional && self.progress.transaction.is_some();
        let index = match (&produce.producer, self.progress.transaction) {
            (_, Some(index)) if transactional => index,
            (Some(name), _) => self.progress.producer_index(name.clone()),
            (None, _) if idempotent => DEFAULT_PRODUCER,
            _ => return None,
        };

        let identity = self.cluster.producer.identity(index);
        // Unless the script chooses a sequence number, the producer assigns one when it sends the
        // batch.
        let stamp = ProducerStamp {
            id: identity.id,
            epoch: identity.epoch,
            first_sequence: produce.sequence.unwrap_or_default(),
            transactional,
        };
        if produce.sequence.is_some() {
            identity.next_sequence = stamp.advanced(produce.records).first_sequence;
        }
        Some((index, stamp))
    }

    pub(super) fn restart_consumer(
        &mut self,
        offset: Offset,
        epoch: Option<LeaderEpoch>,
        event: EventId,
        recorder: &mut Recorder,
    ) -> StepOutcome {
        self.with_outputs(recorder, Some(event), |simulation, outputs| {
            simulation.cluster.consumer.restart(offset, epoch, outputs);
            simulation.cluster.poll(simulation.now, outputs);
        });
        StepOutcome::Done
    }
}
