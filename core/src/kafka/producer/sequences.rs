//! Sequence numbers of idempotent producers and their recovery after failures
//! (`TransactionManager`; `kafka-rules.md` 4.3).
//!
//! `index` is a position in `Producer::calls`, and `identity` one in `Producer::identities` and
//! `Producer::sequences`. A batch's *stamp* is its producer id, epoch and first sequence number.

use super::{Call, CallState, Identity, Producer};
use crate::kafka::cause::Rule;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::Outcome;
use crate::kafka::ids::{Offset, ProducerId};
use crate::kafka::record::ProducerStamp;
use crate::kafka::sink::Sink;

/// The increment used to derive a fresh producer id from an old one. It exceeds the number of
/// producers in any scenario, so ids cannot collide.
const ID_BLOCK: u64 = 10_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct SequenceState {
    /// The sequence number after the last acknowledged one.
    acked_sequence: u32,
    /// The offset after the last acknowledged record.
    acked_offset: Offset,
    /// Set when a batch expires during its retries, so the producer cannot tell whether it was
    /// written. Holds the sequence number that follows that batch.
    unresolved: Option<u32>,
    /// The error of a failed transactional send.
    failure: Option<KafkaError>,
    /// Whether new batches must wait for the previous transaction's commit or abort marker.
    blocked: bool,
}

impl Producer {
    /// The idempotent producer with the given index, created on first use.
    pub fn identity(&mut self, index: usize) -> &mut Identity {
        while self.identities.len() <= index {
            let id = ProducerId(self.identities.len() as u64 + 1);
            self.identities.push(Identity {
                id,
                epoch: 0,
                next_sequence: 0,
            });
            self.sequences.push(SequenceState::default());
        }
        &mut self.identities[index]
    }

    /// Looks up the producer that manages the sequence numbers of produce call `index`. Returns its
    /// index in `identities` and the batch's producer fields, or `None` if the call is not
    /// idempotent or is a standalone request.
    fn managed(&self, index: usize) -> Option<(usize, ProducerStamp)> {
        let call = &self.calls[index];
        if call.standalone {
            return None;
        }
        call.identity.zip(call.batch.producer)
    }

    /// Assigns sequence numbers when a batch is first sent, so a batch that expires unsent leaves
    /// no gap.
    pub(super) fn assign_sequence(&mut self, index: usize) {
        let call = &mut self.calls[index];
        if !call.sequenced
            && let Some(identity) = call.identity
            && let Some(stamp) = &mut call.batch.producer
        {
            let identity = &mut self.identities[identity];
            stamp.id = identity.id;
            stamp.epoch = identity.epoch;
            stamp.first_sequence = identity.next_sequence;
            identity.next_sequence = stamp.advanced(call.batch.count).first_sequence;
            call.sequenced = true;
        }
    }

    /// Assigns sequence numbers to a batch ahead of sending, after doing so for its producer's
    /// earlier incomplete batches. A scenario can then send an exact duplicate of the batch.
    pub(crate) fn assign_sequences_through(&mut self, index: usize) {
        for earlier in self.open_from..index {
            if self.calls[earlier].is_open()
                && self.calls[earlier].identity == self.calls[index].identity
            {
                self.assign_sequence(earlier);
            }
        }
        self.assign_sequence(index);
    }

    /// Whether a batch must wait for an earlier one. Retries are sent one at a time, and new
    /// batches wait while an expired batch's outcome is unknown
    /// (`RecordAccumulator.shouldStopDrainBatchesForPartition`).
    pub(super) fn awaits_earlier_batch(&self, index: usize) -> bool {
        let Some((identity, _)) = self.managed(index) else {
            return false;
        };
        let call = &self.calls[index];
        let state = &self.sequences[identity];
        if !call.sequenced {
            return state.blocked || state.unresolved.is_some() || state.failure.is_some();
        }

        let first = self
            .open_calls(identity)
            .find(|other| other.client() == call.client());
        first.is_some_and(|first| first.send != call.send)
    }

    /// Whether the batch has no producer id, or still carries its producer's current one. A batch
    /// whose producer has since received a new id is not retried.
    pub(super) fn has_current_id(&self, call: &Call) -> bool {
        call.identity
            .zip(call.batch.producer)
            .is_none_or(|(identity, stamp)| self.identities[identity].id == stamp.id)
    }

    pub(super) fn note_acknowledged(&mut self, index: usize, base: Offset) {
        let call = &self.calls[index];
        let Some((identity, stamp)) = call.identity.zip(call.batch.producer) else {
            return;
        };
        let Identity { id, epoch, .. } = self.identities[identity];
        if (id, epoch) == (stamp.id, stamp.epoch) {
            let state = &mut self.sequences[identity];
            state.acked_sequence = state
                .acked_sequence
                .max(stamp.advanced(call.batch.count).first_sequence);
            state.acked_offset = state.acked_offset.max(base.plus(call.batch.count));
        }
    }

    /// Records the error if a transactional send failed, which forces its transaction to abort
    /// (`maybeTransitionToErrorState`).
    pub(super) fn note_outcome(&mut self, index: usize, outcome: Outcome) {
        let Some((identity, _)) = self.managed(index).filter(|(_, stamp)| stamp.transactional)
        else {
            return;
        };
        let error = match outcome {
            Outcome::Ok(_) | Outcome::NoAnswerExpected => return,
            Outcome::Refused(error) if !error.retriable() => error,
            _ => KafkaError::TransactionAbortable,
        };
        self.sequences[identity].failure.get_or_insert(error);
    }

    /// Returns the rule that allows retrying a batch after `error`, or `None` if the error is final
    /// (`canRetry`). Restarts the sequence numbers or bumps the producer epoch if the retry
    /// requires it.
    pub(super) fn recover(
        &mut self,
        index: usize,
        error: KafkaError,
        context: &Context<'_>,
    ) -> Option<Rule> {
        if error.retriable() {
            return Some(Rule::ProducerRetry);
        }

        let (identity, stamp) = self.managed(index)?;
        let state = &self.sequences[identity];
        let renumbered = self.calls[index].renumbered;
        let can_bump = context.rules().producer_epoch_bump && !stamp.transactional;
        match error {
            KafkaError::OutOfOrderSequenceNumber => {
                // If an earlier batch explains the gap, retrying in order can still close it.
                let follows_gap = match state.unresolved {
                    None => renumbered || stamp.first_sequence != state.acked_sequence,
                    Some(next) => can_bump && stamp.first_sequence != next,
                };
                if follows_gap {
                    return Some(Rule::ProducerRetry);
                }
            }
            // The error is about sequence numbers that the batch no longer has.
            KafkaError::UnknownProducerId if renumbered => return Some(Rule::ProducerRetry),
            // Retention has deleted every acknowledged record, so the broker forgot the producer.
            KafkaError::UnknownProducerId if !can_bump && state.acked_offset <= self.log_start => {
                self.renumber(identity);
                return Some(Rule::ProducerSequenceRestart);
            }
            KafkaError::UnknownProducerId => {}
            _ => return None,
        }

        if !can_bump {
            return None;
        }
        self.reset_identity(identity, context);
        Some(Rule::ProducerEpochBump)
    }

    /// Closes the gap that a failed batch leaves in the sequence numbers (`handleFailedBatch`).
    /// Kafka does so after a sequence error, and whenever the batch had retries left, as when its
    /// error arrives at the delivery deadline.
    pub(super) fn repair_sequences(
        &mut self,
        index: usize,
        outcome: Outcome,
        context: &Context<'_>,
    ) {
        let call = &self.calls[index];
        let Some((identity, _)) = self
            .managed(index)
            .filter(|(_, stamp)| !stamp.transactional && self.has_current_id(call))
        else {
            return;
        };

        // In Kafka, `UnknownProducerIdException` extends `OutOfOrderSequenceException`, so both are
        // handled alike.
        let is_sequence_error = matches!(
            outcome,
            Outcome::Refused(KafkaError::OutOfOrderSequenceNumber | KafkaError::UnknownProducerId)
        );
        let had_retries = call.retries_left > 0;
        if is_sequence_error || (had_retries && context.rules().producer_epoch_bump) {
            self.reset_identity(identity, context);
        } else if had_retries {
            self.reuse_sequences(index, identity);
        }
    }

    /// Gives a failed batch's sequence numbers to the batches behind it, as clients did before
    /// KIP-360 (`adjustSequencesDueToFailedBatch`).
    fn reuse_sequences(&mut self, failed: usize, identity: usize) {
        let count = u32::try_from(self.calls[failed].batch.count).unwrap_or(u32::MAX);
        let next = &mut self.identities[identity].next_sequence;
        *next = next.saturating_sub(count);

        for call in &mut self.calls[failed + 1..] {
            if call.identity == Some(identity)
                && call.is_open()
                && call.sequenced
                && !call.standalone
                && let Some(stamp) = &mut call.batch.producer
            {
                stamp.first_sequence = stamp.first_sequence.saturating_sub(count);
                call.renumbered = true;
            }
        }
    }

    /// Notes that an expiring batch may have been written, if it was being retried.
    pub(super) fn mark_unresolved(&mut self, index: usize) {
        let call = &self.calls[index];
        let in_retry = call.sequenced && (call.attempt > 1 || call.state == CallState::Waiting);
        if let Some((identity, stamp)) = self
            .managed(index)
            .filter(|(_, stamp)| in_retry && !stamp.transactional)
        {
            self.sequences[identity].unresolved =
                Some(stamp.advanced(call.batch.count).first_sequence);
        }
    }

    /// Gives a producer a new epoch or id after one of its batches expired, unless a later
    /// acknowledgement proves that the batch was written (`maybeResolveSequences`). Waits until all
    /// its sent batches are complete.
    pub(super) fn resolve_sequences(&mut self, context: &Context<'_>) {
        for identity in 0..self.sequences.len() {
            if self.sequences[identity].unresolved.is_none()
                || self.open_calls(identity).any(|call| call.sequenced)
            {
                continue;
            }
            self.sequences[identity].unresolved = None;
            if self.sequences[identity].acked_sequence != self.identities[identity].next_sequence {
                self.reset_identity(identity, context);
            }
        }
    }

    /// Bumps the producer epoch (KIP-360); older clients request a new producer id.
    fn reset_identity(&mut self, identity: usize, context: &Context<'_>) {
        let producer = &mut self.identities[identity];
        self.sequences[identity] = SequenceState::default();
        if context.rules().producer_epoch_bump {
            producer.epoch = producer.epoch.saturating_add(1);
            self.renumber(identity);
        } else {
            producer.id.0 += ID_BLOCK;
            producer.next_sequence = 0;
        }
    }

    /// Reassigns the sequence numbers of a producer's incomplete batches, starting at 0
    /// (`startSequencesAtBeginning`).
    fn renumber(&mut self, identity: usize) {
        self.identities[identity].next_sequence = 0;
        self.sequences[identity].acked_sequence = 0;
        for index in self.open_from..self.calls.len() {
            let call = &mut self.calls[index];
            if call.identity == Some(identity)
                && call.is_open()
                && call.sequenced
                && !call.standalone
            {
                call.sequenced = false;
                call.renumbered = true;
                self.assign_sequence(index);
            }
        }
    }

    /// Reuses the producer id of transaction `previous` for transaction `next`. Both arguments are
    /// indexes into `identities`. `is_fenced` means that the end marker of `previous` bumped the
    /// epoch.
    pub(crate) fn inherit_producer_id(&mut self, previous: usize, next: usize, is_fenced: bool) {
        // With `producer.metadata=fresh`, `next` may already have sent a batch under its own id,
        // and must then keep that id.
        if self.identities[next].next_sequence != 0 {
            return;
        }

        let mut identity = self.identities[previous];
        let state = &self.sequences[previous];
        // A failed or unacknowledged batch may leave a gap in the sequence, so it also requires a
        // new epoch (KIP-360).
        if is_fenced || state.failure.is_some() || state.acked_sequence != identity.next_sequence {
            identity.epoch = identity.epoch.saturating_add(1);
            identity.next_sequence = 0;
        } else {
            self.sequences[next].acked_offset = state.acked_offset;
            self.sequences[next].acked_sequence = identity.next_sequence;
        }
        self.identities[next] = identity;
    }

    /// The error that prevents this producer's transaction from committing.
    pub(crate) fn transaction_failure(&self, identity: usize) -> Option<KafkaError> {
        self.sequences.get(identity)?.failure
    }

    /// Blocks or unblocks the sending of a transactional producer's new batches. Returns whether
    /// the state changed.
    pub(crate) fn set_blocked(&mut self, identity: usize, blocked: bool) -> bool {
        std::mem::replace(&mut self.sequences[identity].blocked, blocked) != blocked
    }

    /// Fails a transaction's batches that were never sent
    /// (`RecordAccumulator.abortUndrainedBatches`).
    pub(crate) fn abort_unsent<S: Sink>(
        &mut self,
        identity: usize,
        error: KafkaError,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        for index in self.open_from..self.calls.len() {
            let call = &self.calls[index];
            if call.identity == Some(identity) && call.is_open() && !call.sequenced {
                self.finish(
                    index,
                    Outcome::Refused(error),
                    Rule::TransactionUnusable,
                    context,
                    sink,
                );
            }
        }
    }
}
