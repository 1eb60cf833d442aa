//! One replica's log: batches, LEO, HW, log start, leader epochs and producers (`kafka-rules.md`
//! 1).
//!
//! Batches are in offset order up to the LEO. Simulated leaders write no gaps, but a compacted log
//! has them and followers copy them. The first batch may begin before the log start, since deleting
//! records does not split a batch.

mod lookup;

pub use lookup::merge_ranges;

use super::epoch_cache::EpochCache;
use super::error::KafkaError;
use super::ids::{LeaderEpoch, Offset};
use super::producer_state::ProducerStates;
use super::record::{Batch, Payload, ProducerStamp};

/// One replica's log.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Log {
    log_start: Offset,
    hw: Offset,
    leo: Offset,
    batches: Vec<Batch>,
    epochs: EpochCache,
    producers: ProducerStates,
}

/// The result of a leader's append.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Appended {
    /// The batch was appended to the log.
    Batch(Batch),
    /// Nothing was appended, because the log already has this batch.
    Duplicate {
        /// The base offset of the copy that is already in the log.
        base: Offset,
        /// The batch's exclusive end offset.
        end: Offset,
    },
}

impl Log {
    /// An empty log that begins at `log_start`.
    pub fn new(log_start: Offset) -> Log {
        Log {
            log_start,
            hw: log_start,
            leo: log_start,
            ..Log::default()
        }
    }

    /// A log loaded from disk (`LogLoader.load`, `Partition.createLog`); it begins at its first
    /// batch, or at 0.
    ///
    /// The HW is the checkpointed one, clamped into the log. Epochs that begin at the LEO or later
    /// are forgotten. A batch that overlaps with the one before it ends the log.
    pub fn load(batches: Vec<Batch>, epochs: EpochCache, checkpointed_hw: Offset) -> Log {
        let log_start = batches.first().map_or(Offset(0), |batch| batch.base);
        let mut log = Log::new(log_start);
        log.batches.reserve(batches.len());
        for batch in batches {
            if !log.push(batch) {
                break;
            }
        }

        log.epochs = epochs;
        log.load_from_disk(checkpointed_hw);
        log
    }

    /// The log end offset: the offset of the next record (`LocalLog.logEndOffset`).
    pub fn leo(&self) -> Offset {
        self.leo
    }

    /// The high watermark: the first offset not known to be committed (`UnifiedLog.highWatermark`).
    pub fn hw(&self) -> Offset {
        self.hw
    }

    /// The first readable offset.
    pub fn log_start(&self) -> Offset {
        self.log_start
    }

    /// The last stable offset: the HW, or the first unstable offset below it
    /// (`UnifiedLog.lastStableOffset`).
    pub fn lso(&self) -> Offset {
        self.first_unstable()
            .map_or(self.hw, |first| first.min(self.hw))
    }

    /// The first offset of the oldest transaction that is open, or whose marker the HW has not
    /// passed, but not below the log start (`UnifiedLog.maybeIncrementFirstUnstableOffset`).
    pub fn first_unstable(&self) -> Option<Offset> {
        self.producers
            .first_unstable()
            .map(|first| first.max(self.log_start))
    }

    /// The batches, in order.
    pub fn batches(&self) -> &[Batch] {
        &self.batches
    }

    /// The leader epochs and where they begin.
    pub fn epochs(&self) -> &EpochCache {
        &self.epochs
    }

    /// The state of each idempotent producer that has written to this log, including its
    /// transactions.
    pub fn producers(&self) -> &ProducerStates {
        &self.producers
    }

    /// Records that `epoch` begins at `offset`, and returns whether an entry was added
    /// (`UnifiedLog.assignEpochStartOffset`).
    pub fn assign_epoch(&mut self, epoch: LeaderEpoch, offset: Offset) -> bool {
        self.epochs.assign(epoch, offset)
    }

    /// Clears the leader epoch cache, to model a Kafka release that has no such cache.
    pub fn clear_epochs(&mut self) {
        self.epochs.clear();
    }

    /// Appends a batch at the LEO as leader of `epoch` (`UnifiedLog.appendAsLeader`). A marker
    /// takes one offset.
    ///
    /// # Errors
    ///
    /// The errors of [`ProducerStates::check`]; for a marker only the producer epoch is checked.
    /// INVALID_REQUEST if the batch is empty or its offsets overflow.
    pub fn append_leader(
        &mut self,
        count: u64,
        epoch: LeaderEpoch,
        producer: Option<ProducerStamp>,
        payload: Payload,
    ) -> Result<Appended, KafkaError> {
        let marker = matches!(payload, Payload::Marker { .. });
        match producer {
            Some(stamp) if marker => self.producers.validate_epoch(&stamp)?,
            Some(stamp) => {
                if let Some((base, end)) = self.producers.check(&stamp, count)? {
                    return Ok(Appended::Duplicate { base, end });
                }
            }
            None => {}
        }

        let batch = Batch {
            base: self.leo,
            count: if marker { 1 } else { count },
            epoch,
            producer,
            payload,
        };
        if self.append_follower(batch) {
            Ok(Appended::Batch(batch))
        } else {
            Err(KafkaError::InvalidRequest)
        }
    }

    /// Appends a replicated batch without validating its producer (`UnifiedLog.appendAsFollower`).
    /// It may begin after the LEO, as in a compacted log. Returns false and changes nothing if the
    /// batch is empty or begins before the LEO (`UnexpectedAppendOffsetException`).
    pub fn append_follower(&mut self, batch: Batch) -> bool {
        if !self.push(batch) {
            return false;
        }
        self.epochs.assign(batch.epoch, batch.base);
        self.producers.update(&batch);
        true
    }

    /// Sets the HW, clamped to the log, and returns whether it changed. This can lower it, as
    /// happens on a follower (`UnifiedLog.updateHighWatermark`).
    pub fn set_hw(&mut self, hw: Offset) -> bool {
        let old = self.hw;
        self.hw = hw.min(self.leo).max(self.log_start);
        self.producers.on_high_watermark(self.hw);
        self.hw != old
    }

    /// Raises the HW, at most to the LEO, and returns whether it changed
    /// (`UnifiedLog.maybeIncrementHighWatermark`).
    pub fn raise_hw(&mut self, hw: Offset) -> bool {
        hw > self.hw && self.set_hw(hw)
    }

    /// Truncates the log to end at `to`, and returns whether records were removed
    /// (`UnifiedLog.truncateTo`).
    ///
    /// Epoch entries at or after the LEO are always dropped, so a leader that wrote nothing loses
    /// its entry. Truncating below the HW lowers the HW.
    pub fn truncate_to(&mut self, to: Offset) -> bool {
        if to >= self.leo {
            self.epochs.truncate_from_end(self.leo);
            return false;
        }

        self.log_start = self.log_start.min(to);
        self.cut(to);
        self.epochs.truncate_from_end(to);
        self.hw = self.hw.min(to);
        self.producers = ProducerStates::of_batches(&self.batches, self.hw);
        true
    }

    /// Deletes all records and restarts the log at offset `start`
    /// (`UnifiedLog.truncateFullyAndStartAt`).
    pub fn truncate_fully(&mut self, start: Offset) {
        *self = Log::new(start);
    }

    /// Raises the log start to `start` and deletes the batches before it
    /// (`UnifiedLog.maybeIncrementLogStartOffset`).
    ///
    /// # Errors
    ///
    /// OFFSET_OUT_OF_RANGE if `start` is above the HW. The log is then unchanged.
    pub fn delete_records(&mut self, start: Offset) -> Result<(), KafkaError> {
        if start > self.hw {
            return Err(KafkaError::OffsetOutOfRange);
        }
        if start > self.log_start {
            self.log_start = start;
            self.batches.retain(|batch| batch.end() > start);
            self.epochs.truncate_from_start(start);
            self.producers.on_log_start(start);
        }
        Ok(())
    }

    /// Discards the unflushed records from `keep` on. Their epoch entries remain until the log is
    /// reloaded.
    pub fn lose_tail(&mut self, keep: Offset) {
        self.cut(keep.max(self.log_start));
    }

    /// Adopts the leader's log start on a follower, capped at the follower's HW
    /// (`UnifiedLog.maybeIncrementLogStartOffset`).
    pub fn raise_log_start(&mut self, start: Offset) {
        let start = start.min(self.hw);
        // Cannot fail: `start` is at most the HW.
        let _ = self.delete_records(start);
    }

    /// Forgets the producers whose records were all deleted.
    pub fn evict_producers(&mut self) {
        self.producers.evict_before(self.log_start);
    }

    /// First offsets of the aborted transactions that lie in `from..to`
    /// (`UnifiedLog.collectAbortedTransactions`).
    pub fn aborted_transactions(&self, from: Offset, to: Offset) -> Vec<Offset> {
        self.producers
            .aborted_between(from, to)
            .map(|aborted| aborted.first)
            .collect()
    }

    /// Reloads the log at startup, with the checkpointed HW clamped to it (`LogLoader.load`).
    /// Returns the number of epoch entries dropped.
    pub fn load_from_disk(&mut self, checkpointed_hw: Offset) -> u32 {
        let known = self.epochs.entries().len();
        self.epochs.truncate_from_end(self.leo);
        self.epochs.truncate_from_start(self.log_start);
        self.producers = ProducerStates::of_batches(&self.batches, Offset(0));
        self.set_hw(checkpointed_hw);
        known.saturating_sub(self.epochs.entries().len()) as u32
    }

    /// Adds a batch. Returns false if it is empty, begins before the LEO, or overflows the offset
    /// range.
    fn push(&mut self, batch: Batch) -> bool {
        let fits = batch.base >= self.leo
            && batch.count > 0
            && batch.base.0.checked_add(batch.count).is_some();
        if fits {
            self.leo = batch.end();
            self.batches.push(batch);
        }
        fits
    }

    /// Removes the records from `end` on, splitting a batch if needed, and any batch left wholly
    /// before the log start.
    fn cut(&mut self, end: Offset) {
        let kept = self.batches.partition_point(|batch| batch.base < end);
        self.batches.truncate(kept);
        if let Some(last) = self.batches.pop() {
            self.batches.extend(last.up_to(end));
        }
        self.leo = self.leo.min(end);
        self.batches.retain(|batch| batch.end() > self.log_start);
    }
}

#[cfg(test)]
mod tests;
