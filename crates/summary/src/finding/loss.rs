//! Why records were lost, or may still be.

use std::ops::Range;

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis, Offset};

use super::Records;
use crate::answer::{LeaderMove, Misdirection};
use crate::cause::Exclusion;
use crate::start_gap::StartGap;

/// The early ack, the failed append, the damage or the election behind a loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LossFinding {
    /// With `acks=1`, the leader acknowledged these records before replication. `crashed` is true
    /// if it then crashed. `hold` is as in [`LossFinding::Uncommitted`].
    EarlyAck {
        records: Records,
        crashed: bool,
        /// `None` if a crash or an unclean election says enough about the takeover.
        successor: Option<(BrokerId, Succession)>,
        hold: Option<CommitObstacle>,
    },
    /// These `acks=0` records, the first of them sent at this time, were never appended.
    UnconfirmedNotAppended { records: Records, at: Millis },
    /// These `acks=0` records went to a frozen or blackholed broker, and were never appended.
    SentToSilentBroker { broker: BrokerId, records: Records },
    /// These `acks=0` records were rejected by a broker that was not the leader.
    UnconfirmedRejected(Records, Misdirection),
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
    /// With `acks=1`, a leader that had already been replaced acknowledged these records, which
    /// were never committed.
    StaleLeaderAck { broker: BrokerId, records: Records },
    /// A leader that had already been replaced appended these records, which no later leader had.
    StaleLeaderAppend { broker: BrokerId, records: Records },
    /// An unclean election chose a broker without these lost records. The `initial` ones predate
    /// the first step.
    UncleanLoss {
        broker: BrokerId,
        records: Records,
        initial: Option<Range<Offset>>,
    },
    /// The next leader lacked these records, which `hold` had kept from being committed. The
    /// replicas in it never fetched them.
    Uncommitted {
        records: Records,
        /// Whether they were all sent with `acks=0`.
        is_unconfirmed: bool,
        /// `None` after an ordinary failover.
        successor: Option<(BrokerId, Succession)>,
        hold: Option<CommitObstacle>,
    },
    /// A broker had these records at the election that lost them, but could not win.
    PassedOver {
        records: Records,
        exclusion: Exclusion,
    },
    /// The loss was caused by this broker's power failure.
    PowerLoss(BrokerId),
    /// The loss was caused by the replacement of this broker's disk.
    DiskWiped(BrokerId),
    /// Lost disks and power failures destroyed every copy, so no election is to blame.
    NoCopyLeft {
        wiped: BrokerSet,
        unflushed: BrokerSet,
    },
    /// The loss was caused by this broker truncating to a stale HW.
    TruncatedToHw(BrokerId),
    /// This broker joined the ISR without the lost records, because a new leader's HW was stale.
    JoinedAtStaleHw(BrokerId),
    /// The partition has no working leader, and no replica that can be elected has the lost
    /// records. The `wiped` broker lost them with its disk.
    NoElectableCopy {
        records: Records,
        wiped: Option<BrokerId>,
        hold: Option<CommitObstacle>,
    },
    /// The final leader lacks records of the script's `start` section, although no leader took over
    /// with too short a log. For example, the logs differed from the start.
    LeaderLacksInitial(BrokerId),
    /// The start section already lacked lost records where Kafka would have them.
    StartedWithout(StartGap),
    /// The leader mistook these records for a retry of an earlier batch, and acknowledged them
    /// without appending them.
    MistakenForRetry(Records),
    /// This broker was elected cleanly, although it lacked the lost records.
    LeaderLacked(BrokerId),
    /// This broker was elected from the ELR, without loss.
    ElectedFromElr(BrokerId),
    /// This broker was elected uncleanly, without losing a committed record.
    ElectedUncleanly(BrokerId),
    /// The ELR became empty, so the controller fell back to this broker.
    ElectedLastKnownLeader {
        broker: BrokerId,
        is_unclean_off: bool,
    },
}

/// Why a broker that lacked records became the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Succession {
    Failover,
    Planned(LeaderMove),
    /// It replaced a failed leader while it was stalled, because it was still in the ISR.
    Stalled,
}

/// The condition that kept a lost record from being committed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommitObstacle {
    /// The ISR was below this effective `min.insync.replicas`.
    BelowMinIsr(u32),
    /// These members of the ISR never fetched the record.
    Followers(BrokerSet),
    /// The ISR was below this minimum, and this member of it never fetched the record either.
    MinIsrAndFollower(u32, BrokerId),
    /// This leader was isolated or blackholed, so that no follower could fetch.
    LeaderCutOff(BrokerId),
    /// One obstacle held the first of several records, and another held them all in the end.
    Successive(Box<[CommitObstacle; 2]>),
}
