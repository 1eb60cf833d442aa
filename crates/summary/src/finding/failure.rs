//! The sends that failed.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::Outcome;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::Delivery;

use super::Records;
use crate::answer::Misdirection;
use crate::timeout::Timeout;

/// Which sends failed, with which error, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FailureFinding {
    /// The sends of these records failed with this outcome.
    Failed {
        records: Records,
        outcome: Outcome,
        /// Whether brokers rejected every attempt, so that none appended the records.
        is_rejected: bool,
        misdirection: Option<Misdirection>,
        /// The request timeout that failed them.
        timeout: Option<Timeout>,
        limit: Option<SendLimit>,
    },
    /// No broker appended these records, and the last one to respond rejected them because its ISR
    /// was too small.
    RejectedBelowMinIsr {
        records: Records,
        shortfall: IsrShortfall,
        limit: Option<SendLimit>,
    },
    /// The producer failed these records without sending them, because their transaction was
    /// unusable.
    Discarded(Records),
    /// These records expired in the producer.
    TimedOut(Records, Expiry),
    /// Min ISR rejected the last answered attempt of these records, which are all or most of those
    /// in the preceding finding. An earlier attempt may have been appended.
    AttemptsRejected {
        records: Records,
        is_whole_group: bool,
        shortfall: IsrShortfall,
    },
    /// These records failed with these errors. The full verdict has the details.
    FailedInBrief {
        records: Records,
        errors: Vec<Delivery>,
        /// The timeouts that failed them.
        timeouts: Vec<Timeout>,
    },
    /// The sends of these records failed, but an attempt may have been appended.
    PossiblyWritten(Records),
    /// The producer retried after this error, so the application received a timeout instead.
    OnlyRetried(KafkaError),
}

/// The values that a leader compared when it rejected sends with NOT_ENOUGH_REPLICAS.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IsrShortfall {
    /// The size of the smallest ISR at any of the rejections.
    pub fewest: u64,
    /// The size of the largest one.
    pub most: u64,
    /// The effective `min.insync.replicas`.
    pub min: u64,
    /// The configured `min.insync.replicas`, if the number of replicas capped it.
    pub capped_from: Option<u64>,
}

/// The limit at which the producer gave up on a send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendLimit {
    /// The producer had used up this many `retries`.
    Retries(u32),
    Timeout(Expiry),
}

/// The timeout at which sends expired in the producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Expiry {
    pub after: Millis,
    /// Whether some sends waited less than `after`, for example because they joined a batch.
    pub is_longest: bool,
    pub setting: &'static str,
}
