//! Record batches. No code iterates over single offsets, so the cost of a batch is independent of
//! its size.

use std::ops::Range;

use super::ids::{LeaderEpoch, Offset, ProducerId};

/// The batch header fields of an idempotent producer (KIP-98).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct ProducerStamp {
    /// The producer's id.
    pub id: ProducerId,
    /// The producer's epoch.
    pub epoch: u32,
    /// The sequence number of the batch's first record; 2147483647 is followed by 0.
    pub first_sequence: u32,
    /// Whether the batch belongs to a transaction.
    pub transactional: bool,
}

/// The number of distinct sequence numbers: 2147483647 is followed by 0
/// (`DefaultRecordBatch.incrementSequence`).
const SEQUENCES: u64 = 1 << 31;

impl ProducerStamp {
    /// Advances the sequence number by `records`, wrapping as Kafka does.
    pub fn advanced(self, records: u64) -> ProducerStamp {
        let sequence = (u64::from(self.first_sequence) + records % SEQUENCES) % SEQUENCES;
        ProducerStamp {
            // The sequence number is below 2^31, so it always fits in a `u32`.
            first_sequence: u32::try_from(sequence).unwrap_or(0),
            ..self
        }
    }
}

/// The content of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Payload {
    /// Application records with consecutive ids. Ids count produced records from 1 and are
    /// displayed as m1, m2 and so on.
    Records {
        /// The id of the batch's first record.
        first: u64,
    },
    /// A transaction's control record (one offset, never delivered to an application).
    Marker {
        /// Whether the marker commits the transaction rather than aborting it.
        commit: bool,
    },
    /// Records that were already in the log when the run began. Only their offsets and leader epoch
    /// are known.
    Before,
}

/// One batch of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Batch {
    /// The offset of the batch's first record.
    pub base: Offset,
    /// The number of offsets in the batch, at least 1.
    pub count: u64,
    /// The leader epoch in which the batch was appended.
    pub epoch: LeaderEpoch,
    /// The producer id, epoch and sequence number, if the batch is idempotent or transactional.
    pub producer: Option<ProducerStamp>,
    /// The batch's content: application records, a transaction marker, or records that predate the
    /// simulation.
    pub payload: Payload,
}

impl Batch {
    /// The offset after the batch's last record.
    pub fn end(&self) -> Offset {
        self.base.plus(self.count)
    }

    /// The numbers of the batch's records. `None` for a marker and for the start section's records.
    pub fn records(&self) -> Option<Range<u64>> {
        match self.payload {
            Payload::Records { first } => Some(first..first.saturating_add(self.count)),
            Payload::Before | Payload::Marker { .. } => None,
        }
    }

    /// The sequence number of the last record; wraps after 2147483647.
    pub fn last_sequence(&self) -> Option<u32> {
        let stamp = self.producer?;
        Some(stamp.advanced(self.count.saturating_sub(1)).first_sequence)
    }

    /// Returns the part before `end`, or `None` if that is empty.
    ///
    /// Kafka never splits a batch. The model can, because one of its batches may represent many
    /// real ones.
    pub fn up_to(&self, end: Offset) -> Option<Batch> {
        let count = end.since(self.base).min(self.count);
        (count > 0).then_some(Batch { count, ..*self })
    }

    /// Returns the part of the batch from offset `start` on, or `None` if that is empty. The first
    /// record id and sequence number advance to match.
    pub fn starting_at(&self, start: Offset) -> Option<Batch> {
        let dropped = start.since(self.base);
        if dropped == 0 {
            return self.up_to(self.end());
        }

        let count = self.count.checked_sub(dropped).filter(|count| *count > 0)?;
        let payload = match self.payload {
            Payload::Records { first } => Payload::Records {
                first: first.saturating_add(dropped),
            },
            other => other,
        };
        Some(Batch {
            base: self.base.plus(dropped),
            count,
            epoch: self.epoch,
            producer: self.producer.map(|stamp| stamp.advanced(dropped)),
            payload,
        })
    }

    /// Whether two batches hold the same record at `offset`, as an application sees it.
    ///
    /// A sent record is the same in any epoch, because a retry can append it at the same offset
    /// again. A record of the start section is known only by its offset and epoch.
    pub fn has_same_record_at(&self, other: &Batch, offset: Offset) -> bool {
        let payload = |batch: &Batch| Some(batch.starting_at(offset)?.payload);
        match payload(self) {
            sent @ Some(Payload::Records { .. }) => sent == payload(other),
            _ => self.agrees_at(other, offset),
        }
    }

    /// Whether two batches hold the same log entry at `offset`: the same record, with the same
    /// leader epoch and producer fields.
    pub fn agrees_at(&self, other: &Batch, offset: Offset) -> bool {
        let record = |batch: &Batch| batch.starting_at(offset)?.up_to(offset.plus(1));
        record(self) == record(other)
    }
}
