//! A log's producer state: recent batches (idempotence, `kafka-rules.md` 4.3) and transactions
//! (`kafka-rules.md` 7).
//!
//! Leaders and followers derive the same state from their batches, so a new leader recognises a
//! retry of a batch it holds. Only the leader validates before appending. Not modelled:
//! `producer.id.expiration.ms` (one idle day).

use super::error::KafkaError;
use super::ids::{Offset, ProducerId};
use super::record::{Batch, Payload, ProducerStamp};

/// How many batches of a producer are remembered (`ProducerStateEntry.NUM_BATCHES_TO_RETAIN`).
const BATCHES_TO_RETAIN: usize = 5;

/// A recent batch of a producer, kept to detect duplicates.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SequencedBatch {
    /// The sequence number of the batch's first record.
    pub first_sequence: u32,
    /// The sequence number of the batch's last record.
    pub last_sequence: u32,
    /// The batch's base offset.
    pub base: Offset,
    /// The batch's exclusive end offset.
    pub end: Offset,
}

/// The log's state for one producer.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProducerEntry {
    /// The producer id.
    pub id: ProducerId,
    /// The producer epoch of the last batch or transaction marker.
    pub epoch: u32,
    /// The producer's last five batches in its current epoch, oldest first.
    pub batches: Vec<SequencedBatch>,
    /// The first offset of the producer's open transaction.
    pub open: Option<Offset>,
}

/// A transaction that ended with a marker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct EndedTransaction {
    /// The id of the producer that ran the transaction.
    pub producer: ProducerId,
    /// The offset of the transaction's first record.
    pub first: Offset,
    /// The offset of the transaction's commit or abort marker.
    pub marker: Offset,
}

/// The producers of a log (`ProducerStateManager`).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ProducerStates {
    /// The state of each producer, sorted by producer id.
    entries: Vec<ProducerEntry>,
    /// Ended transactions whose marker the HW has not passed.
    unreplicated: Vec<EndedTransaction>,
    /// Aborted transactions, ordered by marker offset.
    aborted: Vec<EndedTransaction>,
}

impl ProducerStates {
    /// Rebuilds the producers' state from a log's batches and its HW.
    pub fn of_batches(batches: &[Batch], hw: Offset) -> ProducerStates {
        let mut states = ProducerStates::default();
        for batch in batches {
            states.update(batch);
        }
        states.on_high_watermark(hw);
        states
    }

    /// Looks up a producer's state.
    pub fn entry(&self, id: ProducerId) -> Option<&ProducerEntry> {
        let index = self.search(id).ok()?;
        self.entries.get(index)
    }

    /// Checks a batch before the leader appends it. Returns the original base and end offsets for a
    /// duplicate, or `None` for a new batch.
    ///
    /// # Errors
    ///
    /// See [`ProducerStates::validate`].
    pub fn check(
        &self,
        stamp: &ProducerStamp,
        count: u64,
    ) -> Result<Option<(Offset, Offset)>, KafkaError> {
        if let Some(batch) = self.duplicate(stamp, count) {
            return Ok(Some((batch.base, batch.end)));
        }
        self.validate(stamp).map(|()| None)
    }

    /// Finds a recent batch with the same producer id, producer epoch and sequence range
    /// (`ProducerStateEntry.findDuplicateBatch`). A partial overlap does not count as a duplicate.
    pub fn duplicate(&self, stamp: &ProducerStamp, count: u64) -> Option<SequencedBatch> {
        let entry = self.entry(stamp.id).filter(|e| e.epoch == stamp.epoch)?;
        let last = stamp.advanced(count.saturating_sub(1)).first_sequence;
        let same = |b: &&SequencedBatch| {
            b.first_sequence == stamp.first_sequence && b.last_sequence == last
        };
        entry.batches.iter().find(same).copied()
    }

    /// Checks a new batch against the producer's last epoch and sequence number
    /// (`ProducerAppendInfo.maybeValidateDataBatch`).
    ///
    /// # Errors
    /// - INVALID_PRODUCER_EPOCH: the epoch is older than the known one.
    /// - OUT_OF_ORDER_SEQUENCE_NUMBER: in the known epoch the first sequence number must follow the
    ///   last one, in a newer one it must be 0. From a producer that is not known, any is taken.
    /// - INVALID_TXN_STATE: the producer has an open transaction and the batch is not part of it.
    pub fn validate(&self, stamp: &ProducerStamp) -> Result<(), KafkaError> {
        self.validate_epoch(stamp)?;
        let Some(entry) = self.entry(stamp.id) else {
            return Ok(());
        };

        let expected = match entry.batches.last() {
            Some(last) if entry.epoch == stamp.epoch => {
                let last = ProducerStamp {
                    first_sequence: last.last_sequence,
                    ..*stamp
                };
                last.advanced(1).first_sequence
            }
            _ => 0,
        };
        if stamp.first_sequence != expected {
            return Err(KafkaError::OutOfOrderSequenceNumber);
        }
        if entry.open.is_some() && !stamp.transactional {
            return Err(KafkaError::InvalidTxnState);
        }
        Ok(())
    }

    /// Checks the producer epoch, which is the only check for a marker
    /// (`ProducerAppendInfo.checkProducerEpoch`).
    ///
    /// # Errors
    ///
    /// INVALID_PRODUCER_EPOCH if it is older than the known one.
    pub fn validate_epoch(&self, stamp: &ProducerStamp) -> Result<(), KafkaError> {
        match self.entry(stamp.id) {
            Some(entry) if stamp.epoch < entry.epoch => Err(KafkaError::InvalidProducerEpoch),
            _ => Ok(()),
        }
    }

    /// Records an appended batch without validating it (`ProducerStateManager.update`,
    /// `completeTxn`).
    pub fn update(&mut self, batch: &Batch) {
        let Some(stamp) = batch.producer else { return };
        let Some(entry) = self.entry_or_new(&stamp) else {
            return;
        };
        if entry.epoch != stamp.epoch {
            entry.epoch = stamp.epoch;
            entry.batches.clear();
        }

        if let Payload::Marker { commit } = batch.payload {
            // Ignore a marker if the producer has no open transaction.
            let Some(first) = entry.open.take() else {
                return;
            };
            let ended = EndedTransaction {
                producer: stamp.id,
                first,
                marker: batch.base,
            };
            self.unreplicated.push(ended);
            if !commit {
                self.aborted.push(ended);
            }
            return;
        }

        if entry.batches.len() >= BATCHES_TO_RETAIN {
            entry.batches.remove(0);
        }
        entry.batches.push(SequencedBatch {
            first_sequence: stamp.first_sequence,
            last_sequence: batch.last_sequence().unwrap_or(stamp.first_sequence),
            base: batch.base,
            end: batch.end(),
        });
        if stamp.transactional && entry.open.is_none() {
            entry.open = Some(batch.base);
        }
    }

    /// Marks the transactions whose marker is below the new HW as stable
    /// (`ProducerStateManager.onHighWatermarkUpdated`).
    pub fn on_high_watermark(&mut self, hw: Offset) {
        self.unreplicated.retain(|ended| ended.marker >= hw);
    }

    /// Drops the transactions whose marker is below the new log start
    /// (`ProducerStateManager.onLogStartOffsetIncremented`).
    pub fn on_log_start(&mut self, start: Offset) {
        self.unreplicated.retain(|ended| ended.marker >= start);
        self.aborted.retain(|ended| ended.marker >= start);
    }

    /// Forgets the producers with no batch at or after `start` (`ProducerStateManager.truncateHead`
    /// before 2.4).
    pub fn evict_before(&mut self, start: Offset) {
        self.entries
            .retain(|entry| entry.batches.last().is_some_and(|batch| batch.end > start));
    }

    /// The smallest first offset of a transaction that is open, or ended but not yet replicated
    /// (`ProducerStateManager.firstUnstableOffset`).
    pub fn first_unstable(&self) -> Option<Offset> {
        let open = self.entries.iter().filter_map(|entry| entry.open);
        let ended = self.unreplicated.iter().map(|ended| ended.first);
        open.chain(ended).min()
    }

    /// The aborted transactions that have records or their marker in `from..to`, by marker offset
    /// (`UnifiedLog.collectAbortedTransactions`).
    pub fn aborted_between(
        &self,
        from: Offset,
        to: Offset,
    ) -> impl Iterator<Item = &EndedTransaction> {
        self.aborted
            .iter()
            .filter(move |ended| ended.marker >= from && ended.first < to)
    }

    /// Whether a batch belongs to an aborted transaction; a read_committed consumer drops it.
    pub fn is_aborted(&self, batch: &Batch) -> bool {
        let Some(stamp) = batch.producer.filter(|stamp| stamp.transactional) else {
            return false;
        };
        self.aborted_between(batch.base, batch.end())
            .any(|ended| ended.producer == stamp.id && ended.first <= batch.base)
    }

    fn search(&self, id: ProducerId) -> Result<usize, usize> {
        self.entries.binary_search_by_key(&id, |entry| entry.id)
    }

    fn entry_or_new(&mut self, stamp: &ProducerStamp) -> Option<&mut ProducerEntry> {
        let index = match self.search(stamp.id) {
            Ok(index) => index,
            Err(index) => {
                let entry = ProducerEntry {
                    id: stamp.id,
                    epoch: stamp.epoch,
                    batches: Vec::new(),
                    open: None,
                };
                self.entries.insert(index, entry);
                index
            }
        };
        self.entries.get_mut(index)
    }
}
