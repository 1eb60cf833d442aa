//! The notes on a run.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};
use highwater_core::sim::RejectedMarker;

/// A note on something that is unfinished at the end of a run, or went as planned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoteFinding {
    /// The script forces the order of events, so its durations are arbitrary.
    ForcedOrder,
    /// A reassignment still waits for these brokers.
    ReassignmentStuck(BrokerSet),
    /// No controller is running at the end. Under KRaft, that means that the `quorum` is lost.
    ControllerDown { quorum: bool },
    /// A leader below min ISR rejected a transaction's marker.
    MarkerRejected(RejectedMarker),
    /// An open transaction keeps the LSO at `offset` until the producer ends it, or until it times
    /// out at `expires`.
    TransactionOpen {
        number: u32,
        offset: Offset,
        expires: Millis,
    },
    /// A reassignment to these replicas completed.
    Reassigned(Vec<BrokerId>),
    /// A reassignment was cancelled, which left these replicas.
    ReassignmentCancelled(Vec<BrokerId>),
    /// Leadership moved, but only by planned leader changes.
    NoOutage,
    /// The only planned leader change, with its start and duration.
    Handover {
        broker: BrokerId,
        at: Millis,
        time: Millis,
    },
    /// Several planned leader changes, and the duration of the longest.
    Handovers { count: usize, time: Millis },
    /// An `acks=all` write was acknowledged with `copies` copies, without waiting for these
    /// replicas.
    AckedWithout { brokers: BrokerSet, copies: usize },
    /// Even the least replicated record was on every replica at its ack. It was sent with
    /// `acks=all`.
    AckedByAll,
    /// This record was acknowledged with `acks=1`, before any follower had it.
    AckedByLeader(u64),
    /// This `acks=all` record was acknowledged with only `copies` copies, which met
    /// `min.insync.replicas`.
    AckedWithFewer {
        record: u64,
        copies: usize,
        min: u32,
    },
    /// In a run without problems, the longest waits for an acknowledgment and for an appended
    /// record to become readable.
    Latency { ack: Millis, hidden: Millis },
    /// Invites the user to send a record.
    SendHint,
}
