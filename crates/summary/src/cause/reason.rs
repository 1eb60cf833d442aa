//! The reasons for which a client can wait.

use highwater_core::kafka::ids::{BrokerId, BrokerSet, Offset};

use super::{Candidacy, Exclusion};
use crate::outages::SlowAck;

/// The condition that kept a client waiting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WaitReason {
    /// The leader was down (if `dead`) or unresponsive, and the controller had not replaced it.
    LeaderAway { broker: BrokerId, dead: bool },
    /// This leader served clients, but reached neither the controller nor a follower that its HW
    /// waited for.
    LeaderCutOff(BrokerId),
    /// The links of both clients to this leader were cut or held. That gives the controller no
    /// reason to replace it.
    ClientsCutOff(BrokerId),
    /// No controller was running. `quorum` is true under KRaft, where this means that the quorum
    /// was lost.
    NoController { quorum: bool },
    /// The KRaft quorum had lost its active controller, and was electing another.
    ControllerElection,
    /// The return of any `awaited` broker would have allowed an election. The `out_of_sync` ones
    /// were up, but unclean election was off or ignored.
    NoCandidate {
        awaited: BrokerSet,
        candidacy: Candidacy,
        /// The brokers that must all return, if none is `awaited` because the whole ELR has
        /// crashed: its members, and the last known leader unless that is available.
        all_needed: BrokerSet,
        out_of_sync: BrokerSet,
        /// One of `out_of_sync` that ELR's rules, or its absence, kept from being elected.
        excluded: Option<Exclusion>,
        /// Whether `unclean.leader.election.enable=false` kept `out_of_sync` from leading. KRaft
        /// ignores that setting before Kafka 3.9.
        is_due_to_setting: bool,
    },
    /// Unclean election was on, but every replica was unregistered, fenced or in controlled
    /// shutdown.
    NoReplicaUp,
    /// This replica would have been elected, but it restarted with a new disk (KIP-858).
    NewDisk(BrokerId),
    /// A reassignment removed this leader, and the ZooKeeper controller elected no other.
    RemovedLeader(BrokerId),
    /// An unclean election waited for the controller's periodic check.
    UncleanTimer,
    /// The elected leader had not received its metadata.
    LateMetadata(BrokerId),
    /// The ISR was below the minimum, because these replicas had left it.
    SmallIsr { missing: BrokerSet, min: u32 },
    /// `min.insync.replicas` exceeds the number of replicas.
    ImpossibleMinIsr { replicas: usize, min: u32 },
    /// The HW could not advance, because the ISR was below min ISR. The `missing` replicas had
    /// left it.
    HwFrozen { missing: BrokerSet, min: u32 },
    /// The HW waited for these ISR members.
    Followers {
        brokers: BrokerSet,
        fault: FollowerFault,
    },
    /// The HW waited for these replicas outside the controller's ISR, for example because they were
    /// joining the ISR.
    JoiningFollowers(BrokerSet),
    /// The HW waited for these ISR members, which could not be removed while the controller was
    /// down.
    RemovalNeededController(BrokerSet),
    /// No ack could arrive before the producer gave up.
    SlowAck(SlowAck),
    /// A transaction held the LSO at `offset`.
    Transaction { number: u32, offset: Offset },
    /// This broker became the leader without having the transaction's commit or abort marker, so
    /// the LSO stays at `offset`.
    MarkerLost {
        number: u32,
        offset: Offset,
        broker: BrokerId,
    },
    /// The coordinator has ended this transaction, but no marker in the leader's log closes it.
    HangingTransaction { number: u32, offset: Offset },
    /// The producer could not send until the marker of this transaction, its previous one, was
    /// committed.
    PreviousTransaction(u32),
    /// The consumer's read replica had not learned the HW yet.
    FollowerHw(BrokerId),
    /// The consumer's read replica was paused or cut off from the leader, so its HW stood still.
    ReadReplicaNotFetching(BrokerId),
    /// The consumer was told to read from this follower, but its link to it was cut or held.
    ReadReplicaUnreachable(BrokerId),
    /// The producer waited for a broker that was not the leader.
    WrongLeader { broker: BrokerId },
    /// An `acks=0` producer kept using this former leader, because it could not notice that the
    /// broker was unresponsive.
    ProducerAtUnresponsiveBroker(BrokerId),
    /// The producer kept using this former leader, whose ISR was too small. That rejection triggers
    /// no metadata refresh.
    ProducerAtStaleLeader(BrokerId),
    /// The producer could not reach this leader.
    Unreachable(BrokerId),
    /// The producer was connecting to this former leader, which did not answer connection attempts.
    Connecting(BrokerId),
    /// The consumer was connecting to this broker, which did not answer connection attempts.
    ConsumerConnecting(BrokerId),
    /// The leader rejects the sequence numbers of a producer that never resets them
    /// (`producer.metadata=fresh`).
    SequenceGap,
    /// The consumer kept polling this broker, which did not know that it had been replaced as
    /// leader.
    ConsumerAtStaleLeader(BrokerId),
    /// The consumer's fetch to this broker got no response.
    ConsumerUnanswered { broker: BrokerId },
    /// The consumer could not reach this leader.
    ConsumerCutOff(BrokerId),
    /// The consumer ignored all metadata, because its committed offset has a leader epoch that the
    /// partition has not reached.
    ConsumerEpochAhead,
    /// The consumer threw an exception and did not resume.
    ConsumerStopped {
        position: Offset,
        exception: &'static str,
    },
    /// The record was readable, but the broker held the consumer's fetch for all of
    /// `fetch.max.wait.ms`.
    ConsumerFetchWait,
    /// The record was readable, and waited for the consumer's next fetch or its response.
    NextFetch,
    /// The request lay unread at this broker, which was working through earlier requests of the
    /// same connection.
    ConnectionQueue(BrokerId),
    /// The request or its response was in transit.
    Network,
    /// The batch was queued in the producer, behind earlier batches or before a retry.
    ProducerQueue,
}

/// The reason that one or more followers held the HW back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FollowerFault {
    /// At least one of the followers could reach the leader, but fetched late or had its fetching
    /// paused.
    Slow,
    /// None of the followers was running.
    Down,
    /// None of these followers could reach the leader (down, frozen, blackholed, unregistered or
    /// cut off), and not all were down.
    Unreachable,
}

impl WaitReason {
    /// The `min.insync.replicas` that the ISR was below, if that is the reason.
    pub fn unmet_min_isr(&self) -> Option<u32> {
        match *self {
            WaitReason::SmallIsr { min, .. }
            | WaitReason::ImpossibleMinIsr { min, .. }
            | WaitReason::HwFrozen { min, .. } => Some(min),
            _ => None,
        }
    }

    /// Whether the controller had no replica to elect, or could not act.
    pub(crate) fn lacks_leader(&self) -> bool {
        matches!(
            self,
            WaitReason::NoCandidate { .. }
                | WaitReason::NoReplicaUp
                | WaitReason::NoController { .. }
                | WaitReason::ControllerElection
        )
    }

    /// Whether this is queueing, transit or back-off, which follow most faults.
    pub fn is_incidental(&self) -> bool {
        matches!(
            self,
            WaitReason::ProducerQueue
                | WaitReason::ConnectionQueue(_)
                | WaitReason::Network
                | WaitReason::NextFetch
        )
    }

    /// Whether a reader would take both for one reason.
    pub fn is_like(&self, other: &WaitReason) -> bool {
        use WaitReason::{Followers, HwFrozen, SmallIsr};

        match (self, other) {
            (Followers { brokers, .. }, Followers { brokers: same, .. }) => brokers == same,
            (
                SmallIsr { missing, min },
                HwFrozen {
                    missing: same,
                    min: equal,
                },
            )
            | (
                HwFrozen { missing, min },
                SmallIsr {
                    missing: same,
                    min: equal,
                },
            ) => (missing, min) == (same, equal),
            _ => self == other,
        }
    }

    /// The brokers that a client waits for. Their events get entries, and the views highlight them.
    pub fn blamed_brokers(&self) -> BrokerSet {
        use WaitReason::*;
        match *self {
            Followers { ref brokers, .. }
            | JoiningFollowers(ref brokers)
            | RemovalNeededController(ref brokers) => brokers.clone(),
            SmallIsr { ref missing, .. } | HwFrozen { ref missing, .. } => missing.clone(),
            SlowAck(ref slow) => slow.followers.clone(),
            NoCandidate {
                ref awaited,
                ref all_needed,
                ..
            } => awaited.union(all_needed),

            LeaderAway { broker, .. }
            | LeaderCutOff(broker)
            | ClientsCutOff(broker)
            | LateMetadata(broker)
            | FollowerHw(broker)
            | ReadReplicaNotFetching(broker)
            | ReadReplicaUnreachable(broker)
            | WrongLeader { broker, .. }
            | ProducerAtUnresponsiveBroker(broker)
            | ProducerAtStaleLeader(broker)
            | Unreachable(broker)
            | Connecting(broker)
            | ConsumerConnecting(broker)
            | ConsumerAtStaleLeader(broker)
            | ConsumerUnanswered { broker, .. }
            | ConsumerCutOff(broker) => [broker].into_iter().collect(),

            // The client waits for the controller, for a transaction, or for itself.
            NoController { .. }
            | ControllerElection
            | NoReplicaUp
            | NewDisk(_)
            | RemovedLeader(_)
            | UncleanTimer
            | ImpossibleMinIsr { .. }
            | Transaction { .. }
            | MarkerLost { .. }
            | HangingTransaction { .. }
            | PreviousTransaction(_)
            | SequenceGap
            | ConsumerEpochAhead
            | ConsumerStopped { .. }
            | ConsumerFetchWait
            | NextFetch
            | ConnectionQueue(_)
            | Network
            | ProducerQueue => BrokerSet::new(),
        }
    }
}
