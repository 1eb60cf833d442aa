//! Explanations of events. A [`Cause`] names the protocol rule behind an event, the earlier event
//! that triggered it, and the values that the rule read.

use super::ids::{
    BrokerEpoch, BrokerId, BrokerSet, EventId, LeaderEpoch, Millis, Offset, PartitionEpoch,
};
use super::settings::Acks;

/// Why an event happened.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Cause {
    /// The protocol rule or external action that caused the event.
    #[cfg_attr(feature = "json", serde(flatten))]
    pub rule: Rule,
    /// The triggering event, if there is one.
    pub trigger: Option<EventId>,
    /// The values, such as offsets and epochs, that the protocol rule read, in the order in which
    /// they were added.
    pub numbers: Vec<Number>,
}

/// A value that a protocol rule read, such as a replica's LEO, and the event that last set it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Number {
    /// Identifies the value, for example as a replica's LEO.
    #[cfg_attr(feature = "json", serde(flatten))]
    pub quantity: Quantity,
    /// The value at the time that the protocol rule read it.
    pub value: Value,
    /// The event that set the value. `None` for a setting or an initial value.
    pub set_by: Option<EventId>,
}

impl Cause {
    /// Creates a cause for `rule`. Unless [`Cause::after`] names a triggering event, the simulator
    /// uses the message or timer that it is handling.
    pub fn of(rule: Rule) -> Cause {
        Cause {
            rule,
            trigger: None,
            numbers: Vec::new(),
        }
    }

    /// Adds a value that the rule read. The simulator's `Recorder` later fills in `set_by`, the
    /// event that set the value.
    pub fn number(mut self, quantity: Quantity, value: impl Into<Value>) -> Cause {
        self.numbers.push(Number {
            quantity,
            value: value.into(),
            set_by: None,
        });
        self
    }

    /// Names the triggering event. `None` keeps the current one.
    pub fn after(mut self, trigger: Option<EventId>) -> Cause {
        self.trigger = trigger.or(self.trigger);
        self
    }

    /// Returns the value that this cause records for `quantity`, if any.
    pub fn value(&self, quantity: Quantity) -> Option<&Value> {
        self.numbers
            .iter()
            .find(|n| n.quantity == quantity)
            .map(|n| &n.value)
    }

    /// Returns the offset recorded for `quantity`, if there is one.
    pub fn offset(&self, quantity: Quantity) -> Option<Offset> {
        match self.value(quantity)? {
            Value::Offset(offset) => *offset,
            _ => None,
        }
    }

    /// Returns the count recorded for `quantity`, if there is one.
    pub fn count(&self, quantity: Quantity) -> Option<u64> {
        match self.value(quantity)? {
            Value::Count(count) => Some(*count),
            _ => None,
        }
    }

    /// Returns the time or duration recorded for `quantity`, if there is one.
    pub fn millis(&self, quantity: Quantity) -> Option<Millis> {
        match self.value(quantity)? {
            Value::Millis(time) => *time,
            _ => None,
        }
    }

    /// Returns the set of brokers recorded for `quantity`, if there is one.
    pub fn brokers(&self, quantity: Quantity) -> Option<&BrokerSet> {
        match self.value(quantity)? {
            Value::Brokers(brokers) => Some(brokers),
            _ => None,
        }
    }

    /// Whether `quantity` is recorded as true.
    pub fn is_true(&self, quantity: Quantity) -> bool {
        self.value(quantity) == Some(&Value::Flag(true))
    }
}

/// The value of a [`Quantity`], such as an offset, an epoch or a set of brokers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
#[cfg_attr(feature = "json", serde(untagged))]
pub enum Value {
    /// An offset, or `None` if unknown (-1).
    Offset(Option<Offset>),
    /// A count or size.
    Count(u64),
    /// A time or duration in milliseconds, or `None` for never.
    Millis(Option<Millis>),
    /// A leader epoch, if known.
    LeaderEpoch(Option<LeaderEpoch>),
    /// A partition epoch.
    PartitionEpoch(PartitionEpoch),
    /// A broker epoch, if known.
    BrokerEpoch(Option<BrokerEpoch>),
    /// A broker id, or `None` for Kafka's -1.
    Broker(Option<BrokerId>),
    /// A set of brokers.
    Brokers(BrokerSet),
    /// A boolean.
    Flag(bool),
    /// The producer's `acks` setting.
    Acks(Acks),
}

macro_rules! value_from {
    ($($from:ty => |$x:ident| $make:expr;)*) => {
        $(impl From<$from> for Value { fn from($x: $from) -> Value { $make } })*
    };
}
value_from! {
    Offset => |x| Value::Offset(Some(x));
    Option<Offset> => |x| Value::Offset(x);
    u64 => |x| Value::Count(x);
    u32 => |x| Value::Count(u64::from(x));
    usize => |x| Value::Count(x as u64);
    Millis => |x| Value::Millis(Some(x));
    Option<Millis> => |x| Value::Millis(x);
    LeaderEpoch => |x| Value::LeaderEpoch(Some(x));
    Option<LeaderEpoch> => |x| Value::LeaderEpoch(x);
    PartitionEpoch => |x| Value::PartitionEpoch(x);
    BrokerEpoch => |x| Value::BrokerEpoch(Some(x));
    Option<BrokerEpoch> => |x| Value::BrokerEpoch(x);
    BrokerId => |x| Value::Broker(Some(x));
    Option<BrokerId> => |x| Value::Broker(x);
    BrokerSet => |x| Value::Brokers(x);
    &BrokerSet => |x| Value::Brokers(x.clone());
    bool => |x| Value::Flag(x);
    Acks => |x| Value::Acks(x);
}

/// A quantity that a rule can read, such as a replica's LEO. If a quantity has a
/// [`key`](Quantity::key), the simulator tracks which event last set it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
#[cfg_attr(feature = "json", serde(tag = "quantity"))]
pub enum Quantity {
    /// A replica's LEO.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    Leo(BrokerId),
    /// A replica's HW.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    Hw(BrokerId),
    /// A leader's LSO.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    Lso(BrokerId),
    /// A follower's LEO as its leader knows it.
    FollowerLeo {
        /// The leader that tracks the follower.
        #[cfg_attr(feature = "json", serde(rename = "broker"))]
        leader: BrokerId,
        /// The follower.
        follower: BrokerId,
    },
    /// When a follower was last caught up, as its leader knows it.
    LastCaughtUp {
        /// The leader that tracks the follower.
        #[cfg_attr(feature = "json", serde(rename = "broker"))]
        leader: BrokerId,
        /// The follower.
        follower: BrokerId,
    },
    /// The committed ISR as a leader knows it.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    CommittedIsr(BrokerId),
    /// A leader's maximal ISR: the committed ISR plus any replica that the leader has proposed to
    /// add. A replica proposed for removal remains a member until the removal is committed.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    MaximalIsr(BrokerId),
    /// The offset at which a leader's current epoch starts (`leaderEpochStartOffset`).
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    EpochStart(BrokerId),
    /// The partition's leader epoch as a broker knows it.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    BrokerLeaderEpoch(BrokerId),
    /// Whether a broker's process runs.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    Running(BrokerId),
    /// The controller's ISR.
    ControllerIsr,
    /// The controller's ELR.
    Elr,
    /// The controller's last known ELR, which holds the last known leader (KIP-966).
    LastKnownElr,
    /// The partition's leader according to the controller.
    Leader,
    /// The leader epoch according to the controller.
    LeaderEpoch,
    /// The partition epoch according to the controller.
    PartitionEpoch,
    /// A broker's registered epoch.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    BrokerEpoch(BrokerId),
    /// Whether a broker is fenced.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    Fenced(BrokerId),
    /// Whether a broker is in controlled shutdown.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    InControlledShutdown(BrokerId),
    /// The time of a broker's last heartbeat or registration at the controller.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    LastContact(BrokerId),
    /// The effective `min.insync.replicas`, after any cap at the replication factor.
    MinIsr,
    /// `unclean.leader.election.enable`.
    UncleanElection,
    /// The consumer's position.
    ConsumerPosition,
    /// A request's `acks`.
    Acks,
    /// The size of an ISR.
    IsrSize,
    /// `replica.lag.time.max.ms`.
    LagTimeMax,
    /// `broker.session.timeout.ms`.
    SessionTimeout,
    /// The timeout of a client's request.
    RequestTimeout,
    /// `delivery.timeout.ms`.
    DeliveryTimeout,
    /// The maximum time that a fetch request may wait for data.
    FetchMaxWait,
    /// How long a request waited, or how long the controller had no contact with a broker.
    Waited,
    /// The back-off before a producer or a follower retries.
    Backoff,
    /// The offset that a fetch request asked for.
    FetchOffset,
    /// The offset that the HW must reach to complete an `acks=all` produce request.
    RequiredOffset,
    /// The leader's HW in a fetch response.
    ResponseHw,
    /// The leader, partition or broker epoch in a request.
    RequestEpoch,
    /// The leader epoch of the last record that a follower or consumer fetched, as stated in its
    /// request.
    LastFetchedEpoch,
    /// The epoch in a `divergingEpoch` response.
    DivergingEpoch,
    /// The end offset in a `divergingEpoch` response.
    DivergingEnd,
    /// The end offset of an epoch in the follower's own log.
    OwnEpochEnd,
    /// The producer sequence number of a batch's first record.
    Sequence,
    /// The number of records in a batch.
    Records,
    /// The attempt number of a produce call.
    Attempt,
    /// The producer's remaining retries.
    Retries,
    /// The LEO after a power loss has discarded the unflushed records.
    KeepLeo,
    /// The first offset of the earliest transaction that is still open, or whose marker the HW has
    /// not passed.
    FirstUnstable,
    /// The preferred leader.
    Preferred,
}

impl Quantity {
    /// Returns a compact map key for a quantity that events can change (see
    /// [`EventKind::sets`](super::event::EventKind::sets)). Returns `None` for settings and request
    /// fields.
    pub fn key(self) -> Option<u64> {
        // Broker ids are positive Java ints: 31 bits each.
        // `kind` only keeps the keys distinct. Bit 62 separates the keys of two brokers from the
        // rest.
        let of = |kind: u64, broker: BrokerId| Some((kind << 31) | u64::from(broker.0));
        let pair = |kind: u64, first: BrokerId, second: BrokerId| {
            Some((1 << 62) | (kind << 63) | (u64::from(first.0) << 31) | u64::from(second.0))
        };
        match self {
            Quantity::FollowerLeo { leader, follower } => pair(0, leader, follower),
            Quantity::LastCaughtUp { leader, follower } => pair(1, leader, follower),
            Quantity::Leo(broker) => of(1, broker),
            Quantity::Hw(broker) => of(2, broker),
            Quantity::Lso(broker) => of(3, broker),
            Quantity::CommittedIsr(broker) => of(4, broker),
            Quantity::MaximalIsr(broker) => of(5, broker),
            Quantity::EpochStart(broker) => of(6, broker),
            Quantity::BrokerLeaderEpoch(broker) => of(7, broker),
            Quantity::Running(broker) => of(8, broker),
            Quantity::BrokerEpoch(broker) => of(9, broker),
            Quantity::Fenced(broker) => of(10, broker),
            Quantity::InControlledShutdown(broker) => of(11, broker),
            Quantity::ControllerIsr => Some(0),
            Quantity::Elr => Some(1),
            Quantity::LastKnownElr => Some(2),
            Quantity::Leader => Some(3),
            Quantity::LeaderEpoch => Some(4),
            Quantity::PartitionEpoch => Some(5),
            Quantity::MinIsr => Some(6),
            Quantity::UncleanElection => Some(7),
            Quantity::ConsumerPosition => Some(8),
            _ => None,
        }
    }
}

macro_rules! rules {
    ($($(#[$doc:meta])* $variant:ident: $source:literal, $kip:expr;)*) => {
        /// The protocol rule or external action that caused an event.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule { $($(#[$doc])* $variant,)* }

        impl Rule {
            /// Every `Rule` variant.
            pub const ALL: &'static [Rule] = &[$(Rule::$variant,)*];

            /// The rule's source: a Kafka class and method, a tool or a config.
            pub fn source(self) -> &'static str {
                match self { $(Rule::$variant => $source,)* }
            }

            /// The KIP that introduced the rule, if any.
            pub fn kip(self) -> Option<u32> {
                match self { $(Rule::$variant => $kip,)* }
            }

            /// The rule's name, as written in JSON output and in a script's expectations.
            pub fn name(self) -> &'static str {
                match self { $(Rule::$variant => stringify!($variant),)* }
            }
        }
    };
}

rules! {
    /// The scenario script caused the event directly.
    Script: "script", None;
    /// A message arrives after the link's latency.
    Link: "link", None;
    /// A message is lost because its network link is cut or its receiver is down.
    LinkBroken: "link", None;
    /// With `acks=0` no response is sent.
    AcksNone: "ReplicaManager.appendRecords", None;
    /// With `acks=1` the leader responds after its own append.
    AcksLeader: "ReplicaManager.appendRecords", None;
    /// With `acks=all` the request waits until the HW passes the batch.
    AcksAll: "ReplicaManager.delayedProduceRequestRequired", None;
    /// The producer sends to the leader it knows.
    ProducerSend: "Sender.sendProduceRequest", None;
    /// The producer handles a produce response.
    ProducerAnswer: "Sender.completeBatch", None;
    /// The producer sends a batch again.
    ProducerRetry: "Sender.canRetry", None;
    /// An idempotent producer bumps its epoch because the log lacks records that were acknowledged.
    ProducerEpochBump: "TransactionManager.canRetry", Some(360);
    /// A transaction was open for longer than transaction.timeout.ms.
    TransactionTimeout: "TransactionCoordinator.abortTimedOutTransactions", Some(98);
    /// The producer gets no response within `request.timeout.ms`.
    ProducerRequestTimeout: "NetworkClient.handleTimedOutRequests", None;
    /// A batch is older than delivery.timeout.ms.
    ProducerDeliveryTimeout: "ProducerBatch.hasReachedDeliveryTimeout", Some(91);
    /// A broker handles one request per connection at a time.
    OneRequestAtATime: "Processor.processCompletedReceives", None;
    /// A broken connection fails every request in flight on it.
    ProducerDisconnect: "NetworkClient.cancelInFlightRequests", None;
    /// With acks=0 a closed connection is the only sign of failure, and nothing is resent.
    AcksNoneDisconnect: "NetworkClient.processDisconnection", None;
    /// The producer knows a newer leader, so it retries without a back-off.
    ProducerNewLeader: "RecordAccumulator.shouldBackoff", Some(951);
    /// Retention deleted this producer's records, so it retries with sequence numbers from 0.
    ProducerSequenceRestart: "TransactionManager.canRetry", Some(98);
    /// Before Kafka 2.1 a batch expires after waiting request.timeout.ms to be sent.
    ProducerBatchExpiry: "ProducerBatch.maybeExpire", None;
    /// A transactional operation fails because there is no open transaction, or the transaction has
    /// already failed.
    TransactionUnusable: "TransactionManager.maybeAddPartition", Some(98);
    /// After a failed send a transaction can only be aborted.
    TransactionSendFailed: "TransactionManager.maybeFailWithError", Some(98);
    /// The coordinator aborted the transaction after its timeout and raised the producer epoch.
    TransactionFenced: "TransactionCoordinator.endTransaction", Some(98);
    /// The partition never joined the transaction, so no marker is written.
    TransactionEmpty: "TransactionManager.nextRequest", Some(98);
    /// The consumer checks its position against the end of its leader epoch in the leader's log.
    ConsumerValidation: "SubscriptionState.maybeCompleteValidation", Some(320);
    /// A restarted consumer continues from its committed offset.
    ConsumerCommittedOffset: "ConsumerUtils.refreshCommittedOffsets", Some(320);
    /// With auto.offset.reset=none the application has to choose a new position.
    ConsumerNoReset: "SubscriptionState.hasDefaultOffsetResetPolicy", None;
    /// No response arrived within the consumer's request.timeout.ms.
    ConsumerRequestTimeout: "NetworkClient.handleTimedOutRequests", None;
    /// The leader appends a batch.
    LeaderAppend: "Partition.appendRecordsToLeader", None;
    /// An `acks=all` write is rejected while the ISR is below min ISR.
    MinIsrGate: "Partition.appendRecordsToLeader", None;
    /// Only the leader accepts writes.
    NotLeader: "ReplicaManager.appendToLocalLog", None;
    /// The leader recognises a retried batch as a duplicate.
    Duplicate: "ProducerStateEntry.findDuplicateBatch", Some(98);
    /// A batch must have the producer's next sequence number.
    SequenceCheck: "ProducerAppendInfo.checkSequence", Some(98);
    /// The producer epoch must not decrease.
    ProducerEpochCheck: "ProducerAppendInfo.checkProducerEpoch", Some(98);
    /// The leader's HW advances to the lowest LEO among the maximal ISR and caught-up replicas
    /// eligible to join it.
    LeaderHw: "Partition.maybeIncrementLeaderHW", None;
    /// The HW does not advance while the ISR is below min ISR.
    HwFreeze: "Partition.maybeIncrementLeaderHW", Some(966);
    /// The leader checks whether the HW has passed a waiting `acks=all` produce request.
    DelayedProduceCheck: "Partition.checkEnoughReplicasReachOffset", None;
    /// A waiting produce request times out.
    DelayedProduceExpired: "DelayedProduce.onExpiration", None;
    /// A waiting produce request fails because the broker lost leadership.
    DelayedProduceNotLeader: "Partition.checkEnoughReplicasReachOffset", None;
    /// The ISR fell below min ISR after the append.
    NotEnoughAfterAppend: "Partition.checkEnoughReplicasReachOffset", None;
    /// A broker reads its log to serve a fetch request.
    FetchRead: "Partition.readRecords", None;
    /// A fetch with a mismatched leader epoch is rejected.
    FetchEpochCheck: "Partition.checkCurrentLeaderEpoch", Some(320);
    /// A fetch is rejected because the broker is not the leader.
    FetchNotLeader: "Partition.getLocalLog", None;
    /// A fetch offset is outside the log.
    FetchOutOfRange: "LocalLog.read", None;
    /// A fetch's last epoch shows that the follower's log diverges from the leader's.
    FetchDiverging: "Partition.readRecords", Some(595);
    /// A fetch request waits at the broker because too little data is available.
    DelayedFetch: "DelayedFetch.tryComplete", None;
    /// A waiting fetch reaches its maximum wait time.
    DelayedFetchExpired: "DelayedFetch.onExpiration", None;
    /// The leader records a follower's fetch offset as that follower's LEO.
    FollowerState: "Replica.updateFetchStateOrThrow", None;
    /// A follower's fetch offset has reached the leader's LEO from the time of its previous fetch.
    /// The follower counts as caught up at that earlier time.
    PreviousFetch: "Replica.updateFetchStateOrThrow", None;
    /// The leader removes followers that are not caught up from the ISR.
    IsrShrink: "Partition.maybeShrinkIsr", None;
    /// A replica joins the ISR.
    IsrExpand: "Partition.maybeExpandIsr", None;
    /// A follower leaves the ISR for exceeding `replica.lag.max.messages` (before 0.9).
    LagMessages: "Partition.getOutOfSyncReplicas", Some(16);
    /// The leader handles a successful AlterPartition response.
    AlterPartitionAnswer: "Partition.handleAlterPartitionUpdate", Some(497);
    /// The leader handles an AlterPartition error.
    AlterPartitionError: "Partition.handleAlterPartitionError", Some(497);
    /// The leader writes an ISR change directly to ZooKeeper (before KIP-497).
    ZooKeeperIsr: "Partition.maybeShrinkIsr", None;
    /// A metadata update makes a broker the leader.
    MakeLeader: "Partition.makeLeader", None;
    /// A metadata update makes a broker a follower.
    MakeFollower: "Partition.makeFollower", None;
    /// A broker applies metadata from the controller.
    ApplyMetadata: "ReplicaManager.applyDelta", None;
    /// A follower appends the batches from a fetch response.
    FollowerAppend: "ReplicaFetcherThread.processPartitionData", None;
    /// A follower updates its HW from the leader's fetch response.
    FollowerHw: "ReplicaFetcherThread.processPartitionData", None;
    /// A follower truncates its log where it diverges.
    FollowerTruncate: "AbstractFetcherThread.getOffsetTruncationState", Some(101);
    /// A follower truncates its log to its HW.
    TruncateToHw: "AbstractFetcherThread.truncateToHighWatermark", None;
    /// A follower resets its fetch offset after OFFSET_OUT_OF_RANGE.
    FollowerOutOfRange: "AbstractFetcherThread.fetchOffsetAndTruncate", None;
    /// A follower waits before retrying a failed fetch.
    FetchBackoff: "AbstractFetcherThread.processFetchRequest", None;
    /// After truncating its log, a follower waits before fetching, because the back-off from an
    /// earlier failed fetch is still set.
    TruncationDelay: "AbstractFetcherThread.updateFetchOffsetAndMaybeMarkTruncationComplete", None;
    /// A follower stops fetching until the leader epoch changes.
    PartitionFenced: "AbstractFetcherThread.onPartitionFenced", None;
    /// A starting broker loads its log from disk.
    LogLoad: "LogLoader.load", None;
    /// A starting broker restores its HW from the checkpoint file.
    HwCheckpoint: "ReplicaManager.checkpointHighWatermarks", None;
    /// A power loss discards the records that were not flushed to disk.
    PowerLoss: "log.flush.interval.messages", None;
    /// Retention deletes old records and advances the leader's log start offset.
    Retention: "UnifiedLog.deleteOldSegments", None;
    /// A follower adopts its leader's log start offset.
    FollowerLogStart: "ReplicaFetcherThread.processPartitionData", None;
    /// A broker deletes a replica that is no longer assigned to it.
    StopReplica: "ReplicaManager.stopPartitions", None;
    /// A replica's whole log is deleted, along with its checkpoints.
    LogDeleted: "UnifiedLog.delete", None;
    /// A reassignment starts or is cancelled.
    Reassignment: "ReplicationControlManager.alterPartitionReassignments", Some(455);
    /// A batch is rejected because the leader has no state for its producer and its sequence number
    /// is not 0.
    UnknownProducer: "ProducerAppendInfo.checkSequence", Some(360);
    /// A starting broker could not register in time.
    RegistrationTimeout: "initial.broker.registration.timeout.ms", Some(631);
    /// A broker registers with the controller.
    Registration: "ClusterControlManager.registerBroker", Some(631);
    /// A registration is rejected because the broker's previous session is still valid.
    DuplicateRegistration: "ClusterControlManager.registerBroker", Some(631);
    /// A request fails because it would elect a broker that has no replica.
    WinnerHasNoReplica: "PartitionRegistration.directory", Some(858);
    /// When a broker registers again, the controller checks whether its previous shutdown was
    /// clean.
    ShutdownDetection: "ReplicationControlManager.handleBrokerShutdown", Some(966);
    /// A broker's session expires because its heartbeats have stopped reaching the controller.
    SessionExpired: "ReplicationControlManager.maybeFenceOneStaleBroker", Some(631);
    /// A broker is fenced.
    Fence: "ReplicationControlManager.handleBrokerFenced", Some(631);
    /// A broker is unfenced.
    Unfence: "ReplicationControlManager.handleBrokerUnfenced", Some(631);
    /// A broker asks to shut down.
    ControlledShutdown: "ReplicationControlManager.handleBrokerInControlledShutdown", Some(631);
    /// The controller allows a broker to finish its controlled shutdown.
    ShutdownNow: "BrokerHeartbeatManager.calculateNextBrokerState", Some(631);
    /// The controller validates a proposed ISR.
    AlterPartitionValidation: "ReplicationControlManager.validateAlterPartitionData", Some(497);
    /// The controller rejects a proposed ISR because one of its members is not eligible.
    IneligibleReplica: "ReplicationControlManager.validateAlterPartitionData", Some(841);
    /// A leader is chosen from the ISR.
    ElectFromIsr: "PartitionChangeBuilder.electAnyLeader", None;
    /// A leader is chosen from the ELR.
    ElectFromElr: "PartitionChangeBuilder.electAnyLeader", Some(966);
    /// The controller elects the last known leader because the ISR and ELR are both empty.
    ElectLastKnownLeader: "PartitionChangeBuilder.canElectLastKnownLeader", Some(966);
    /// An unclean election chooses the first live replica, even though it is outside the ISR.
    ElectUnclean: "PartitionChangeBuilder.electAnyLeader", None;
    /// The controller elects the preferred leader, which is the first replica in the assignment.
    ElectPreferred: "PartitionChangeBuilder.electPreferredLeader", None;
    /// No replica is eligible to lead.
    ElectNobody: "PartitionChangeBuilder.electLeader", None;
    /// The controller updates the eligible leader replicas (ELR) as part of a partition change.
    TargetElr: "PartitionChangeBuilder.maybePopulateTargetElr", Some(966);
    /// A change of min.insync.replicas clears the ELR.
    ClearElr: "ConfigurationControlManager.createClearElrRecordsAsNeeded", Some(966);
    /// The controller's periodic check for an unclean election.
    UncleanTimer: "ReplicationControlManager.maybeElectUncleanLeaders", None;
    /// The controller's periodic check for a preferred leader election.
    RebalanceTimer: "ReplicationControlManager.maybeBalancePartitionLeaders", None;
    /// An operator requests a leader election (ElectLeaders).
    ElectLeaders: "ReplicationControlManager.electLeader", None;
    /// An operator changes a topic config.
    AlterConfig: "ConfigurationControlManager.incrementalAlterConfigs", None;
    /// A `read_uncommitted` consumer reads only below the HW.
    ConsumerHw: "Partition.readRecords", None;
    /// A `read_committed` consumer reads only below the LSO.
    ConsumerLso: "UnifiedLog.lastStableOffset", Some(98);
    /// The consumer applies `auto.offset.reset` because its position is outside the log.
    ConsumerReset: "SubscriptionState.maybeSeekUnvalidated", None;
    /// The leader selects the replica that a consumer reads from.
    PreferredReadReplica: "ReplicaManager.findPreferredReadReplica", Some(392);
    /// The consumer's read replica lacks the offset, so the consumer returns to the leader without
    /// resetting its position.
    ConsumerAsksLeader: "FetchCollector.handleInitializeErrors", Some(392);
    /// A broker handles ListOffsets.
    ListOffsets: "Partition.fetchOffsetForTimestamp", Some(207);
    /// A broker handles OffsetsForLeaderEpoch.
    EpochEnd: "UnifiedLog.endOffsetForEpoch", Some(101);
    /// An entry is added to the leader epoch cache.
    EpochEntry: "LeaderEpochFileCache.assign", Some(101);
    /// A transaction begins or ends.
    Transaction: "TransactionCoordinator.endTransaction", Some(98);
    /// A transaction holds back the last stable offset (LSO) until the HW passes its commit or
    /// abort marker.
    UnstableOffset: "ProducerStateManager.firstUnstableOffset", Some(98);
}
