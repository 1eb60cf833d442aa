//! The events of a run. Each carries its [`Cause`].

use super::cause::{Cause, Quantity, Value};
use super::error::KafkaError;
use super::ids::{
    BrokerEpoch, BrokerId, BrokerSet, EventId, LeaderEpoch, MessageId, MetadataOffset, Millis,
    Offset, PartitionEpoch, SendId,
};
use super::message::Node;
use super::partition::PartitionState;
use super::record::{Batch, Payload};
use super::settings::Acks;

/// An event in a simulation run, with its time and cause.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Event {
    /// The event's index in the run.
    pub id: EventId,
    /// When the event happened.
    pub at: Millis,
    /// The event's position among the events with the same timestamp, starting at 0.
    pub sequence: u32,
    /// The kind of event, with its details.
    #[cfg_attr(feature = "json", serde(flatten))]
    pub kind: EventKind,
    /// Whether the event is idle polling or a heartbeat, with no visible effect.
    pub idle: bool,
    /// Why the event happened.
    pub cause: Cause,
}

impl Event {
    /// Whether this event is a follower's divergence check (`Diverged`) that truncates nothing,
    /// because the truncation point is at or beyond the follower's LEO.
    pub fn removes_nothing(&self) -> bool {
        let EventKind::Diverged { broker, cut, .. } = self.kind else {
            return false;
        };
        matches!(self.cause.value(Quantity::Leo(broker)), Some(Value::Offset(Some(leo))) if cut >= *leo)
    }
}

/// How a broker's process ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Stop {
    /// A controlled shutdown (SIGTERM), which writes the clean-shutdown file.
    Clean,
    /// SIGKILL. The whole log survives in the page cache.
    Kill,
    /// A power loss discarded the unflushed records. The log now ends at this offset.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::keep"))]
    PowerLoss(Offset),
}

/// A change to a broker's process, network or disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Incident {
    /// The process is paused, as in a long garbage collection.
    Frozen,
    /// The broker's process resumes after a pause.
    Thawed,
    /// No packet reaches or leaves the broker, and no connection closes.
    Blackholed,
    /// The broker's network works again after dropping all packets.
    Reconnected,
    /// The disk was replaced with an empty one.
    DiskWiped,
    /// The replica was deleted because it is no longer assigned to the broker.
    ReplicaDeleted,
    /// The records before this offset were deleted.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::to"))]
    LogStartMoved(Offset),
}

/// The meaning of the offset to which a log was truncated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum TruncationReason {
    /// The follower's HW, which it uses without leader epochs or if the leader cannot resolve its
    /// epoch.
    Hw,
    /// The end of this epoch in both logs, once the follower's is truncated.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::epoch"))]
    EpochEnd(LeaderEpoch),
    /// The end of this epoch in the leader's log. The follower's ends earlier, which it ignores
    /// before KIP-279.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::epoch"))]
    LeaderEpochEnd(LeaderEpoch),
    /// The end of this epoch in the follower's log, and not the offset that the leader reported.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::epoch"))]
    OwnEpochEnd(LeaderEpoch),
    /// The leader's LEO, after OFFSET_OUT_OF_RANGE.
    LeaderLogEnd,
    /// The leader's log start. The leader has deleted the records that the follower needs next, so
    /// the follower discards its log.
    LeaderLogStart,
    /// The replica was deleted.
    Deleted,
}

/// The direction of a proposed ISR change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum IsrChange {
    /// Followers that are not caught up leave the ISR.
    Shrink,
    /// One replica joins the ISR.
    Expand,
}

/// Why the controller wrote a partition record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum ChangeReason {
    /// The broker's session expired.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    SessionExpired(BrokerId),
    /// The broker asked to shut down.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    ControlledShutdown(BrokerId),
    /// The broker registered again.
    Registered {
        /// The broker.
        broker: BrokerId,
        /// Whether the broker's previous shutdown was clean.
        clean: bool,
    },
    /// The broker was unfenced.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    Unfenced(BrokerId),
    /// The leader proposed an ISR.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    AlterPartition(BrokerId),
    /// An operator requested a preferred election.
    PreferredElection,
    /// An operator requested an unclean election.
    UncleanElection,
    /// The controller's periodic check for an unclean election.
    UncleanElectionTimer,
    /// The controller's periodic check for a preferred leader election.
    LeaderRebalance,
    /// A change of min.insync.replicas cleared the ELR (ClearElrRecord).
    ElrCleared,
    /// The scenario script requested the election of this broker.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::broker"))]
    NamedElection(BrokerId),
    /// A reassignment was requested.
    Reassignment,
    /// A reassignment was cancelled.
    ReassignmentCancelled,
}

/// How the leader was chosen in a partition change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Election {
    /// The leader did not change.
    None,
    /// The new leader was a member of the ISR.
    FromIsr,
    /// The new leader was a member of the ELR.
    FromElr,
    /// The ISR and ELR were empty, so the last known leader was elected. This counts as an unclean
    /// election.
    LastKnownLeader,
    /// The new leader was an active replica outside the ISR and ELR, so it may lack records.
    Unclean,
    /// No replica is eligible to lead.
    NoLeader,
}

/// Why a message did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Loss {
    /// The scenario script dropped the message.
    Dropped,
    /// The network link between the sender and the receiver is cut.
    LinkCut,
    /// The receiver's process is not running.
    ReceiverDown,
    /// The sender's process ended with the message still pending.
    ConnectionClosed,
}

/// Why a message was ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Stale {
    /// The produce attempt has already completed or been abandoned.
    Attempt,
}

/// The kinds of event. Offsets named `end`, `leo` and `hw` are exclusive.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
#[cfg_attr(feature = "json", serde(tag = "kind", content = "fields"))]
pub enum EventKind {
    // --- script steps and faults ---
    /// A step of the script was carried out.
    Step {
        /// The step's index in the script.
        step: u32,
    },
    /// A broker's process ended.
    BrokerStopped {
        /// The broker.
        broker: BrokerId,
        /// How the process ended.
        how: Stop,
        /// The LEO of the log that remains on disk.
        leo: Offset,
        /// The HW in the broker's checkpoint file.
        checkpointed_hw: Offset,
    },
    /// A broker's process restarted and loaded its log.
    BrokerStarted {
        /// The broker.
        broker: BrokerId,
        /// The broker's LEO after loading its log.
        leo: Offset,
        /// The broker's HW after loading its log.
        hw: Offset,
        /// The number of leader epoch entries dropped because they start at or after the LEO.
        forgotten_epochs: u32,
        /// Whether a clean-shutdown file was found.
        clean: bool,
    },
    /// A follower ahead of its leader stopped fetching rather than truncate, because unclean
    /// election is off (up to 2.0.0).
    BrokerExited {
        /// The broker.
        broker: BrokerId,
        /// The follower's LEO.
        leo: Offset,
        /// The leader's LEO.
        leader_leo: Offset,
        /// Whether the shutdown hangs, as in 0.10. If not, a controlled shutdown follows.
        hangs: bool,
    },
    /// A broker's process, network or disk changed.
    Incident {
        /// The broker.
        broker: BrokerId,
        /// The change to the broker's process, network or disk.
        what: Incident,
    },
    /// The controller's process ended.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::empty"))]
    ControllerStopped,
    /// A controller became active.
    ControllerStarted {
        /// Whether the voters elected it after their fetch timeout expired. False for one that a
        /// step starts, which includes the handover after the active controller stops cleanly.
        elected: bool,
    },
    /// A follower's fetching was paused or resumed, or a link was cut, healed, slowed, held or
    /// released.
    LinkChanged {
        /// One end of the link.
        from: Node,
        /// The other end of the link.
        to: Node,
        /// The link's new state.
        state: LinkState,
    },
    /// A config of the topic was set.
    ConfigSet {
        /// The config's name in Kafka.
        name: &'static str,
        /// The config's new value.
        value: Value,
        /// Whether the controller accepted the config change, or its error.
        #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::result"))]
        result: Result<(), KafkaError>,
    },
    /// An ElectLeaders call completed.
    ElectionAnswered {
        /// Whether the election succeeded, or the controller's error.
        #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::result"))]
        result: Result<(), KafkaError>,
    },

    // --- messages ---
    /// A message was sent.
    MessageSent {
        /// The message's index in the run's list of messages.
        message: MessageId,
    },
    /// A message arrived.
    MessageArrived {
        /// The message id.
        message: MessageId,
    },
    /// A message did not arrive.
    MessageLost {
        /// The message id.
        message: MessageId,
        /// Why the message was lost.
        why: Loss,
    },
    /// The scenario script is holding a message back from delivery.
    MessageHeld {
        /// The message id.
        message: MessageId,
    },
    /// A message arrived too late to have an effect.
    MessageIgnored {
        /// The message id, if known.
        message: Option<MessageId>,
        /// The node that ignored the message.
        by: Node,
        /// Why the message was ignored.
        why: Stale,
    },

    // --- producer ---
    /// The script passed records to the producer. A send of a `traffic` step can join a queued
    /// batch, and then repeats that batch's `send`.
    ProduceCalled {
        /// The id of the produce call.
        send: SendId,
        /// The id of the batch's first record. Records are numbered from 1 as they are produced,
        /// independently of log offsets.
        first_record: u64,
        /// The number of records in the batch.
        count: u64,
        /// The producer's `acks` setting.
        acks: Acks,
    },
    /// The producer sent a produce request.
    ProduceSent {
        /// The id of the produce call.
        send: SendId,
        /// The attempt number, starting at 1.
        attempt: u32,
        /// The receiving broker.
        to: BrokerId,
    },
    /// The producer learned the outcome of one attempt to send a batch.
    ProduceAnswered {
        /// The id of the produce call.
        send: SendId,
        /// The attempt number, starting at 1.
        attempt: u32,
        /// The outcome that the producer saw.
        outcome: Outcome,
        /// Whether the producer will send the batch again.
        retry: bool,
    },
    /// The producer gave up after `delivery.timeout.ms`.
    DeliveryTimedOut {
        /// The id of the produce call.
        send: SendId,
    },

    /// A produce request is queued: the broker will not read it until an earlier request on the
    /// same connection completes.
    ProduceQueued {
        /// The broker that the produce request was sent to.
        broker: BrokerId,
        /// The id of the produce call.
        send: SendId,
    },
    /// A client's connection closed without failing a produce call: either the producer uses
    /// `acks=0`, or the consumer's request timed out.
    ClientDisconnected {
        /// The producer or the consumer.
        client: Node,
        /// The broker that the client was connected to.
        broker: BrokerId,
    },

    // --- log ---
    /// Records were written at the end of a log: the LEO moved.
    Appended {
        /// The broker that hosts the replica.
        broker: BrokerId,
        /// The batch, with its offsets.
        batch: Batch,
        /// The produce call that sent the batch. Set only when the leader appends, not when a
        /// follower replicates.
        send: Option<SendId>,
        /// The replica's LEO after the append.
        leo: Offset,
    },
    /// A log was truncated.
    Truncated {
        /// The broker that hosts the replica.
        broker: BrokerId,
        /// The LEO before the truncation.
        from: Offset,
        /// The LEO after the truncation.
        to: Offset,
        /// The HW after the truncation. It never exceeds the LEO.
        hw: Offset,
        /// Why the log ends at `to`.
        reason: TruncationReason,
    },
    /// The HW of a replica changed (a follower's may go down).
    HwChanged {
        /// The broker that hosts the replica.
        broker: BrokerId,
        /// The previous HW.
        from: Offset,
        /// The new HW.
        to: Offset,
        /// Whether this broker is the partition's leader.
        leads: bool,
    },
    /// The leader tried to advance its HW and could not.
    HwHeld {
        /// The leader.
        broker: BrokerId,
        /// The unchanged HW.
        at: Offset,
        /// The reason that the HW is blocked.
        why: HwHold,
    },
    /// The LSO of the leader changed.
    LsoChanged {
        /// The leader.
        broker: BrokerId,
        /// The previous LSO.
        from: Offset,
        /// The new LSO.
        to: Offset,
    },
    /// An entry was added to a leader epoch cache.
    EpochAssigned {
        /// The broker that hosts the replica.
        broker: BrokerId,
        /// The leader epoch of the new cache entry.
        epoch: LeaderEpoch,
        /// The epoch's first offset.
        start: Offset,
    },

    // --- leader ---
    /// A batch was rejected without being appended.
    AppendRefused {
        /// The broker that rejected the batch.
        broker: BrokerId,
        /// The id of the produce call.
        send: SendId,
        /// The error in the response.
        error: KafkaError,
    },
    /// The leader recognised a retried batch as a duplicate and did not append it.
    DuplicateRecognised {
        /// The leader.
        broker: BrokerId,
        /// The id of the produce call.
        send: SendId,
        /// The base offset of the original batch.
        base: Offset,
        /// The exclusive end offset of the original batch.
        end: Offset,
    },
    /// An acks=all request waits for the HW.
    ProduceParked {
        /// The leader.
        broker: BrokerId,
        /// The id of the produce call.
        send: SendId,
        /// The offset that the HW must reach before the produce request completes.
        required: Offset,
        /// When the request times out.
        until: Millis,
    },
    /// The broker completed a produce request. With `acks=0` it sends no response.
    ProduceCompleted {
        /// The broker.
        broker: BrokerId,
        /// The id of the produce call.
        send: SendId,
        /// The batch's base offset, or the error that failed the produce request.
        #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::result"))]
        result: Result<Offset, KafkaError>,
        /// Whether the request timed out.
        timed_out: bool,
    },
    /// A fetch waits at the leader for data.
    FetchParked {
        /// The broker that received the fetch.
        broker: BrokerId,
        /// The follower or consumer that sent the fetch.
        by: Node,
        /// The requested offset.
        offset: Offset,
        /// When the fetch reaches its maximum wait time.
        until: Millis,
    },
    /// A broker responded to a fetch.
    FetchServed {
        /// The broker that received the fetch.
        broker: BrokerId,
        /// The follower or consumer that sent the fetch.
        by: Node,
        /// The requested offset.
        offset: Offset,
        /// The exclusive end offset of the returned records.
        end: Offset,
        /// The HW in the response.
        hw: Offset,
        /// The error in the fetch response, if any.
        error: Option<KafkaError>,
        /// Whether the response reports a diverging epoch.
        diverging: bool,
    },
    /// The leader recorded a follower's fetch offset as that follower's LEO.
    FollowerStateUpdated {
        /// The leader.
        leader: BrokerId,
        /// The follower.
        follower: BrokerId,
        /// The follower's LEO.
        leo: Offset,
        /// When the follower was last caught up, if ever.
        last_caught_up: Option<Millis>,
    },
    /// The leader proposed a new ISR to the controller, or wrote it directly to ZooKeeper.
    IsrProposed {
        /// The leader.
        leader: BrokerId,
        /// The proposed ISR.
        isr: BrokerSet,
        /// Whether the proposed change shrinks or expands the ISR.
        change: IsrChange,
        /// The replicas to remove from or add to the ISR.
        members: BrokerSet,
    },
    /// The leader received the result of its ISR proposal.
    IsrAnswered {
        /// The leader.
        leader: BrokerId,
        /// The newly committed ISR, or the error that rejected the proposed change.
        #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::result"))]
        result: Result<BrokerSet, KafkaError>,
    },

    // --- roles ---
    /// A broker became leader, or stayed leader in a new epoch.
    BecameLeader {
        /// The broker.
        broker: BrokerId,
        /// The leader epoch.
        epoch: LeaderEpoch,
        /// The LEO at election (`leaderEpochStartOffset`).
        epoch_start: Offset,
        /// The broker's HW, which the election does not change.
        hw: Offset,
        /// The committed ISR.
        isr: BrokerSet,
        /// The partition epoch.
        partition_epoch: PartitionEpoch,
    },
    /// A leader learned a new ISR from metadata, its epoch unchanged.
    IsrLearned {
        /// The leader.
        leader: BrokerId,
        /// The committed ISR.
        isr: BrokerSet,
        /// The partition epoch.
        partition_epoch: PartitionEpoch,
    },
    /// A broker became a follower.
    BecameFollower {
        /// The broker.
        broker: BrokerId,
        /// The leader, or `None` if the partition has none.
        leader: Option<BrokerId>,
        /// The leader epoch.
        epoch: LeaderEpoch,
        /// The partition epoch.
        partition_epoch: PartitionEpoch,
    },
    /// A broker applied metadata.
    MetadataApplied {
        /// The broker.
        broker: BrokerId,
        /// The metadata offset that the broker reached.
        offset: MetadataOffset,
    },

    // --- follower ---
    /// A follower computed its truncation point from the leader's epoch information.
    Diverged {
        /// The follower.
        broker: BrokerId,
        /// The leader epoch that the leader returned for the follower's divergence check.
        epoch: Option<LeaderEpoch>,
        /// The offset at which the returned leader epoch ends in the leader's log.
        end: Option<Offset>,
        /// The offset that the follower truncates to.
        cut: Offset,
    },
    /// A follower backs off before its next fetch.
    FetchBackedOff {
        /// The follower.
        broker: BrokerId,
        /// The fetch error, or `None` if the back-off follows a disconnection or a truncation.
        /// `Cause::rule` distinguishes those two cases.
        error: Option<KafkaError>,
        /// When the back-off ends.
        until: Millis,
    },
    /// The follower stopped fetching until the leader epoch changes (`onPartitionFenced`).
    FetchFailed {
        /// The follower.
        broker: BrokerId,
        /// The error in the leader's response.
        error: KafkaError,
    },

    // --- controller ---
    /// The controller changed the partition's state.
    PartitionChanged {
        /// The partition's state before the change.
        before: Box<PartitionState>,
        /// The partition's state after the change.
        after: Box<PartitionState>,
        /// The reason for the change.
        reason: ChangeReason,
        /// How the leader was chosen.
        election: Election,
    },
    /// The controller rejected an ISR proposal.
    AlterPartitionRefused {
        /// The broker that proposed the ISR change.
        broker: BrokerId,
        /// The error in the response.
        error: KafkaError,
    },
    /// A broker registered.
    BrokerRegistered {
        /// The broker.
        broker: BrokerId,
        /// The new broker epoch.
        epoch: BrokerEpoch,
        /// Whether the controller treats the broker's last shutdown as clean. It does if the
        /// registration carries the broker's previous epoch.
        clean: bool,
    },
    /// A registration was refused: the old session is still valid.
    RegistrationRefused {
        /// The broker.
        broker: BrokerId,
        /// The error in the response.
        error: KafkaError,
    },
    /// A broker was fenced.
    BrokerFenced {
        /// The broker.
        broker: BrokerId,
        /// Whether the broker was fenced because its session expired, rather than because it shut
        /// down or registered again.
        session_expired: bool,
    },
    /// A broker was unfenced.
    BrokerUnfenced {
        /// The broker.
        broker: BrokerId,
        /// Whether the broker would have been elected had its disk not been replaced (KIP-858). The
        /// partition then has no leader until something else triggers an election.
        skipped_for_new_disk: bool,
    },
    /// A broker entered controlled shutdown.
    ControlledShutdownBegan {
        /// The broker.
        broker: BrokerId,
    },

    // --- consumer ---
    /// The consumer delivered records to the application.
    Consumed {
        /// The first offset read.
        from: Offset,
        /// The exclusive end of the offsets read.
        to: Offset,
        /// The broker that served the records.
        broker: BrokerId,
        /// The number of records skipped because they were transaction markers or belonged to
        /// aborted transactions.
        skipped: u64,
    },
    /// The consumer received an error or reset its position.
    ConsumerFailed {
        /// The error that the consumer received.
        error: KafkaError,
        /// The offset from which the consumer continues.
        position: Offset,
    },
    /// The consumer's position changed because it detected log truncation or restarted from a
    /// committed offset.
    ConsumerMoved {
        /// The consumer's old position.
        from: Offset,
        /// The consumer's new position.
        to: Offset,
    },
    /// The consumer threw an exception because its position is invalid and `auto.offset.reset` is
    /// `none`.
    ConsumerStopped {
        /// The consumer's position.
        position: Offset,
        /// Whether the exception is `LogTruncationException` rather than
        /// `OffsetOutOfRangeException`.
        truncated: bool,
    },
    /// The leader redirected the consumer to a read replica (KIP-392).
    ConsumerSentTo {
        /// The read replica.
        broker: BrokerId,
        /// The leader.
        by: BrokerId,
        /// When the redirection expires and the consumer returns to the leader.
        until: Millis,
    },
    /// A scenario script made a one-off read request (Fetch, ListOffsets or OffsetsForLeaderEpoch)
    /// and got a result.
    QueryAnswered {
        /// The index of the script step that made the request.
        step: u32,
        /// The broker's response, or `NoLeader` if no broker could be asked.
        answer: QueryAnswer,
    },

    // --- transactions ---
    /// A commit or abort call threw an exception.
    TransactionEndFailed {
        /// The transaction's number. Transactions are numbered in the order in which they begin.
        transaction: u32,
        /// Whether the failed call was a commit rather than an abort.
        commit: bool,
        /// The error that the call failed with.
        error: KafkaError,
    },
    /// A transaction began, or ended with a marker being written.
    TransactionChanged {
        /// The transaction's number. Transactions are numbered in the order in which they begin.
        transaction: u32,
        /// Whether the transaction began, committed or aborted.
        state: TransactionState,
    },
}

/// The state of a network link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum LinkState {
    /// The link delivers messages normally.
    Open,
    /// The link delivers nothing, and its connections break.
    Cut,
    /// The link holds messages back until the scenario script releases them.
    Held,
    /// The link delivers messages with this latency.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::latency"))]
    Slow(Millis),
    /// A follower's fetch requests are held before they reach the leader.
    FetchPaused,
    /// A paused follower's fetch requests reach the leader again.
    FetchResumed,
}

/// The reason that the leader's HW cannot advance.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum HwHold {
    /// The committed ISR is smaller than the effective min ISR (since 3.7).
    BelowMinIsr {
        /// The size of the committed ISR.
        isr: u32,
        /// The effective `min.insync.replicas`.
        min: u32,
    },
    /// The HW is waiting for these replicas to fetch.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::brokers"))]
    Replicas(BrokerSet),
}

/// The outcome of a produce attempt, as the producer sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Outcome {
    /// The batch was acknowledged at this base offset.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::offset"))]
    Ok(Offset),
    /// The produce attempt failed with this error.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::error"))]
    Refused(KafkaError),
    /// The producer timed out without a response.
    NoAnswer,
    /// The connection broke before a response arrived.
    ConnectionClosed,
    /// The known leader's process is dead: nothing was sent.
    LeaderDown,
    /// There is no leader: nothing was sent.
    NoLeader,
    /// Sent with `acks=0`, so no response is expected.
    NoAnswerExpected,
    /// The broker responded, but the response was lost.
    ResponseLost,
}

/// The result of a one-off Fetch, ListOffsets or OffsetsForLeaderEpoch request made by a scenario
/// script.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum QueryAnswer {
    /// The response to a single fetch request that did not wait for data.
    Fetch {
        /// The error in the response, if any.
        error: Option<KafkaError>,
        /// The HW in the response.
        hw: Offset,
        /// The LSO in the response.
        lso: Offset,
        /// The number of aborted transactions in the response.
        aborted: u32,
        /// The returned batches.
        batches: Vec<Batch>,
    },
    /// The response to ListOffsets for the latest offset.
    #[cfg_attr(feature = "json", serde(with = "crate::sim::json::shape::latest"))]
    Latest(Result<Offset, KafkaError>),
    /// The response to OffsetsForLeaderEpoch.
    EpochEnd {
        /// The error in the response, if any.
        error: Option<KafkaError>,
        /// The leader epoch in the response, if the leader found one.
        epoch: Option<LeaderEpoch>,
        /// The epoch's exclusive end offset.
        end: Option<Offset>,
    },
    /// The partition has no running leader.
    NoLeader,
}

/// The state of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum TransactionState {
    /// The transaction is open.
    Began,
    /// A commit was requested.
    Committed,
    /// An abort was requested.
    Aborted,
}

impl EventKind {
    /// Whether replicating any record produces several events of this kind. They are nine tenths of
    /// a run with traffic.
    pub fn is_frequent(&self) -> bool {
        matches!(
            self,
            EventKind::MessageSent { .. }
                | EventKind::MessageArrived { .. }
                | EventKind::FetchParked { .. }
                | EventKind::FetchServed { .. }
                | EventKind::FollowerStateUpdated { .. }
                | EventKind::Appended { .. }
                | EventKind::HwHeld { .. }
                | EventKind::HwChanged { .. }
                | EventKind::LsoChanged { .. }
        )
    }

    /// Whether the consumer moved past the record at `offset` by fetching it.
    pub fn consumes(&self, offset: Offset) -> bool {
        matches!(self, EventKind::Consumed { from, to, .. } if (*from..*to).contains(&offset))
    }

    /// Calls `set` for each quantity (LEO, HW, ISR and so on) that this event changes. The
    /// simulator uses this to track which event last changed each value.
    pub fn sets(&self, mut set: impl FnMut(Quantity)) {
        let mut all = |quantities: &[Quantity]| quantities.iter().copied().for_each(&mut set);
        match self {
            EventKind::Appended { broker, .. } => all(&[Quantity::Leo(*broker)]),
            EventKind::Truncated { broker, .. } => {
                all(&[Quantity::Leo(*broker), Quantity::Hw(*broker)])
            }
            EventKind::BrokerStopped { broker, .. } => {
                all(&[Quantity::Leo(*broker), Quantity::Running(*broker)])
            }
            EventKind::BrokerStarted { broker, .. } => all(&[
                Quantity::Leo(*broker),
                Quantity::Hw(*broker),
                Quantity::Running(*broker),
            ]),
            EventKind::HwChanged { broker, .. } => all(&[Quantity::Hw(*broker)]),
            EventKind::LsoChanged { broker, .. } => all(&[Quantity::Lso(*broker)]),
            EventKind::FollowerStateUpdated {
                leader, follower, ..
            } => all(&[
                Quantity::FollowerLeo {
                    leader: *leader,
                    follower: *follower,
                },
                Quantity::LastCaughtUp {
                    leader: *leader,
                    follower: *follower,
                },
            ]),
            EventKind::IsrProposed { leader, .. } => all(&[Quantity::MaximalIsr(*leader)]),
            EventKind::IsrAnswered { leader, .. } | EventKind::IsrLearned { leader, .. } => all(&[
                Quantity::CommittedIsr(*leader),
                Quantity::MaximalIsr(*leader),
            ]),
            EventKind::BecameLeader { broker, .. } => all(&[
                Quantity::CommittedIsr(*broker),
                Quantity::MaximalIsr(*broker),
                Quantity::EpochStart(*broker),
                Quantity::BrokerLeaderEpoch(*broker),
            ]),
            EventKind::BecameFollower { broker, .. } => {
                all(&[Quantity::BrokerLeaderEpoch(*broker)])
            }
            EventKind::PartitionChanged { before, after, .. } => partition_sets(before, after, all),
            EventKind::BrokerRegistered { broker, .. } => {
                all(&[Quantity::BrokerEpoch(*broker), Quantity::Fenced(*broker)])
            }
            EventKind::BrokerFenced { broker, .. } | EventKind::BrokerUnfenced { broker, .. } => {
                all(&[Quantity::Fenced(*broker)])
            }
            EventKind::ControlledShutdownBegan { broker } => {
                all(&[Quantity::InControlledShutdown(*broker)])
            }
            EventKind::ConfigSet { .. } => all(&[Quantity::MinIsr, Quantity::UncleanElection]),
            EventKind::Consumed { .. }
            | EventKind::ConsumerFailed { .. }
            | EventKind::ConsumerMoved { .. } => all(&[Quantity::ConsumerPosition]),
            _ => {}
        }
    }

    /// Returns `(first record id, record count)` for the batch that this event produces or appends.
    /// Returns `None` for other events, transaction markers and records that predate the run.
    pub fn records(&self) -> Option<(u64, u64)> {
        match self {
            EventKind::Appended { batch, .. } => match batch.payload {
                Payload::Records { first } => Some((first, batch.count)),
                _ => None,
            },
            EventKind::ProduceCalled {
                first_record,
                count,
                ..
            } => Some((*first_record, *count)),
            _ => None,
        }
    }
}

fn partition_sets(
    before: &PartitionState,
    after: &PartitionState,
    mut set: impl FnMut(&[Quantity]),
) {
    set(&[Quantity::PartitionEpoch]);
    let changed = [
        (before.leader != after.leader, Quantity::Leader),
        (
            before.leader_epoch != after.leader_epoch,
            Quantity::LeaderEpoch,
        ),
        (before.isr != after.isr, Quantity::ControllerIsr),
        (before.elr != after.elr, Quantity::Elr),
        (
            before.last_known_elr != after.last_known_elr,
            Quantity::LastKnownElr,
        ),
    ];
    for (_, quantity) in changed.into_iter().filter(|(has_changed, _)| *has_changed) {
        set(&[quantity]);
    }
}
