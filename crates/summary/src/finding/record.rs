//! The harms to records other than a loss.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};

use super::Records;
use crate::consumer_reset::ConsumerReset;

/// Why logs differ, or why records were duplicated, reordered, skipped or removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecordFinding {
    /// These members of the ISR have other records than the leader below its HW.
    HasOtherRecords {
        brokers: BrokerSet,
        leader: BrokerId,
    },
    /// The logs differ because followers truncate to their HW, as before KIP-101.
    UncomparedEpochs,
    /// The logs differ because a follower can keep an epoch that its leader never had, as before
    /// KIP-279.
    KeptUnknownEpoch,
    /// The logs differ because a leader does not check the epoch of each fetch, as before Kafka 2.8.
    UncheckedFetches,
    /// The logs differ as the start section gave them.
    DifferedAtStart,
    /// The logs differ from `leo` on, where a power failure had cut this broker's.
    CutByPowerLoss { broker: BrokerId, leo: Offset },
    /// The leader treated a retry as a new write. `idempotence_off` is true if idempotence was
    /// available but disabled. `is_scripted` is true if a step of the script resent the records,
    /// rather than the producer.
    UnrecognizedRetry {
        idempotence_off: bool,
        is_scripted: bool,
    },
    /// A later batch was appended before an earlier one. `in_flight` is the configured maximum of
    /// requests in flight.
    Overtaken { in_flight: u32, idempotence: bool },
    /// A request timed out (`request.timeout.ms`), and retries without
    /// idempotence left `copies` copies.
    TimedOutAndRetried { copies: usize, timeout: Millis },
    /// This many records were skipped because the consumer's position was already past their
    /// offsets.
    PositionPassed(usize),
    /// A reset to the end of the log (`auto.offset.reset=latest`) made the consumer skip records.
    ResetToLatest(ConsumerReset),
    /// A reset to the start of the log (`auto.offset.reset=earliest`) made the consumer read these
    /// records again.
    ReadAgain(ConsumerReset, Records),
    /// Retention deleted these records.
    Deleted(Records),
    /// These records belong to an aborted transaction.
    Aborted(Records),
    /// ListOffsets returned a lower latest offset than before.
    LatestOffsetFell { from: Offset, to: Offset },
    /// Before KIP-207 a new leader answers ListOffsets with its stale HW.
    StaleLatestOffset,
}
