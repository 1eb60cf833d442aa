//! What the entries of a loss leave out, and which records may still be lost.

use highwater_core::kafka::ids::{BrokerId, BrokerSet};

use super::Records;
use crate::start_gap::StartGap;

/// Records that are in danger, or a start section that had already lost some.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LossFinding {
    /// The run ends without a leader, and only this former one has these records.
    OnlyOnStaleLeader { broker: BrokerId, records: Records },
    /// The run ends without a leader, and the last one, which won an unclean election, lacks these
    /// records.
    MissingOnLastLeader { broker: BrokerId, records: Records },
    /// The run ends without a leader, and only the `keepers` have all of these records. The
    /// `candidates` can be elected too, and each lacks some.
    MissingOnCandidates {
        candidates: BrokerSet,
        keepers: BrokerSet,
        records: Records,
    },
    /// A fenced or replaced leader went on acknowledging these records.
    KeptAcknowledging { broker: BrokerId, records: Records },
    /// The start section already lacked lost records where Kafka would have them.
    StartedWithout(StartGap),
}
