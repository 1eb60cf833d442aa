//! The outcome of each record. Acknowledged, committed, visible and lost are tracked as separate
//! facts.

use crate::kafka::error::KafkaError;
use crate::kafka::event::Outcome;
use crate::kafka::ids::{BrokerId, BrokerSet, EventId, LeaderEpoch, Millis, Offset, SendId};
use core::ops::Range;

/// The time and event at which something happened to a record, such as its acknowledgment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Since {
    /// The simulated time of the event.
    pub at: Millis,
    /// The id of the event.
    pub event: EventId,
}

/// An append of a record at a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct AppendFact {
    /// The leader that appended the record.
    pub broker: BrokerId,
    /// The record's offset.
    pub offset: Offset,
    /// The leader epoch of the append.
    pub epoch: LeaderEpoch,
    /// The time and event of the append.
    pub since: Since,
}

/// The history and outcome of one record.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct RecordVerdict {
    /// The record's number. Records are numbered from 1 in the order in which they are sent.
    pub record: u64,
    /// The produce call that sent the record.
    pub send: SendId,
    /// When the application passed the record to the producer.
    pub sent: Since,
    /// Every append of the record at a leader. A retry without idempotence can append it again.
    pub appended: Vec<AppendFact>,
    /// When the producer received a success response. Always `None` with acks=0.
    pub acknowledged: Option<Since>,
    /// The last error response, if no success followed. The client may have retried it;
    /// [`Delivery`](super::impact::Delivery) is the result that the application receives.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::refusal"))]
    pub refused: Option<(KafkaError, Since)>,
    /// The result of the latest attempt to produce the record, as the producer saw it.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::outcome"))]
    pub last_outcome: Option<(Outcome, Since)>,
    /// When the leader's HW passed the record.
    pub committed: Option<Since>,
    /// When a consumer with the run's isolation level could first read the record from the leader.
    pub visible: Option<Since>,
    /// Set if the record was acknowledged or visible but is not in the final log. The event is the
    /// election or truncation that removed it, the ack if that came later, or else the last event
    /// of the run.
    pub lost: Option<Since>,
    /// Whether the final log has the record more than once.
    pub duplicated: bool,
    /// Whether a request may have reached a broker, with no response that proves or rules out an
    /// append.
    pub unknown: bool,
    /// Whether the record is in the final log: the leader's, or without a leader, that of any
    /// electable replica.
    pub in_final_log: bool,
    /// Whether the final log has this record after one that the same producer sent later.
    pub reordered: bool,
    /// Whether the record was readable, but the consumer moved past it without reading it.
    pub skipped: bool,
    /// When retention deleted the committed record. That does not count as a loss.
    pub deleted: Option<Since>,
}

impl RecordVerdict {
    /// Whether brokers definitely rejected the record. After an error such as a timeout, the
    /// outcome is unknown instead.
    pub fn is_refused(&self) -> bool {
        self.refused.is_some() && self.acknowledged.is_none() && !self.unknown
    }
}

/// Why the partition accepts no writes (or no reads) at the end of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Unavailable {
    /// The partition has no leader, because no eligible replica is available.
    NoLeader {
        /// The ISR at the end of the run.
        isr: BrokerSet,
        /// The ELR at the end of the run.
        elr: BrokerSet,
    },
    /// The leader's process is down and the controller has not noticed.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    LeaderDown(BrokerId),
    /// The leader's process is alive, but it is paused, silently cut off from the network or
    /// unaware that it leads.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    LeaderUnresponsive(BrokerId),
    /// acks=all writes are refused: the ISR is smaller than the effective min ISR.
    BelowMinIsr {
        /// The number of replicas in the ISR.
        isr: u32,
        /// The effective `min.insync.replicas`, which is capped at the number of replicas.
        min: u32,
    },
}

/// The point at which a run was stopped early by one of the simulator's limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct CutOff {
    /// When the run stopped.
    pub at: Millis,
    /// The number of script steps that had not begun when the run stopped.
    pub steps_left: u64,
}

/// The outcome of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Verdict {
    /// The outcome of each record that the script sent.
    pub records: Vec<RecordVerdict>,
    /// Why the partition is unavailable at the end of the run, if it is.
    pub unavailable: Option<Unavailable>,
    /// The events that explain the outcome, from the first fault to the loss or rejection.
    pub chain: Vec<EventId>,
    /// The offsets of records that were committed in the script's initial state (below a replica's
    /// HW) and are missing from the final log.
    pub lost_initial: Vec<Range<Offset>>,
    /// Set if the run did not finish. The other fields then describe only the part that ran.
    pub cut_off: Option<CutOff>,
}

impl Verdict {
    /// The number of lost records that were already committed in the script's initial state.
    pub fn lost_initial_count(&self) -> u64 {
        self.lost_initial
            .iter()
            .map(|range| range.end.since(range.start))
            .sum()
    }

    /// Records that were acknowledged and are lost.
    pub fn acknowledged_lost(&self) -> impl Iterator<Item = &RecordVerdict> {
        self.records
            .iter()
            .filter(|r| r.lost.is_some() && r.acknowledged.is_some())
    }

    /// All lost records, including those that were visible but never acknowledged.
    pub fn lost(&self) -> impl Iterator<Item = &RecordVerdict> {
        self.records.iter().filter(|r| r.lost.is_some())
    }
}
