//! The scenario data model: settings, an optional start section, and steps.

use super::traffic::Traffic;
use crate::kafka::error::KafkaError;
use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset, PartitionEpoch};
use crate::kafka::message::Node;
use crate::kafka::partition::{PartitionState, Recovery};
use crate::kafka::record::{Batch, Payload};
use crate::kafka::settings::{Acks, Isolation, Settings};

pub use crate::kafka::topic::{ConfigChange, ElectionKind};

/// The input of a run: settings, an initial state and steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scenario {
    /// A one-line title, which may be empty.
    pub title: String,
    /// The cluster and client settings.
    pub settings: Settings,
    /// The initial state. By default logs are empty, all replicas are running and in the ISR, and
    /// the first leads epoch 0.
    pub start: Option<Start>,
    /// The steps, in order.
    pub steps: Vec<Step>,
}

impl Scenario {
    /// The initial replicas, followed by the brokers that `reassign` steps add.
    pub fn all_replicas(&self) -> Vec<BrokerId> {
        let mut all = self.settings.replicas.clone();
        for step in &self.steps {
            let Action::Reassign(target) = &step.action else {
                continue;
            };
            for broker in target {
                if !all.contains(broker) {
                    all.push(*broker);
                }
            }
        }
        all
    }
}

/// A custom initial state for a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Start {
    /// The leader, if there is one.
    pub leader: Option<BrokerId>,
    /// The leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch.
    pub partition_epoch: PartitionEpoch,
    /// The controller's ISR.
    pub isr: BrokerSet,
    /// The controller's ELR.
    pub elr: BrokerSet,
    /// The controller's last known ELR.
    pub last_known_elr: Vec<BrokerId>,
    /// The leader recovery state (KIP-704).
    pub recovery: Recovery,
    /// The state of each replica. An unlisted replica is running with an empty log.
    pub replicas: Vec<StartReplica>,
    /// The first offset of the transaction that is open at the start, if there is one.
    pub open_transaction: Option<Offset>,
}

impl Start {
    /// The controller's initial partition state, with the assignment from `settings`.
    pub fn partition(&self, settings: &Settings) -> PartitionState {
        PartitionState {
            replicas: settings.replicas.clone(),
            isr: self.isr.clone(),
            elr: self.elr.clone(),
            last_known_elr: self.last_known_elr.clone(),
            leader: self.leader,
            leader_epoch: self.leader_epoch,
            partition_epoch: self.partition_epoch,
            recovery: self.recovery,
            ..PartitionState::default()
        }
    }

    /// The ISR of a start section that names none: the leader, and every replica that the section
    /// does not mark as down or list in an ELR. Without a leader it is empty.
    pub(super) fn default_isr(&self, settings: &Settings) -> BrokerSet {
        let Some(leader) = self.leader else {
            return BrokerSet::default();
        };
        let is_out = |id: BrokerId| {
            self.elr.contains(id)
                || self.last_known_elr.contains(&id)
                || self.replicas.iter().any(|r| r.broker == id && r.down)
        };
        let replicas = settings.replicas.iter().copied();
        replicas
            .filter(|id| *id == leader || !is_out(*id))
            .collect()
    }
}

/// A replica's initial state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StartReplica {
    /// The broker.
    pub broker: BrokerId,
    /// The log as pairs of leader epoch and record count, beginning at `log_start`.
    pub log: Vec<(LeaderEpoch, u64)>,
    /// The log start offset.
    pub log_start: Offset,
    /// The epoch cache, if it cannot be derived from the log, as when an epoch has no records.
    pub epochs: Option<Vec<(LeaderEpoch, Offset)>>,
    /// The replica's HW.
    pub hw: Offset,
    /// Whether the broker is stopped when the run starts.
    pub down: bool,
    /// Whether a broker that is down was stopped cleanly.
    pub clean: bool,
}

impl StartReplica {
    /// The initial log, as one batch for each epoch that has records.
    pub fn batches(&self) -> impl Iterator<Item = Batch> + '_ {
        let ranges = self.log.iter().filter(|(_, count)| *count > 0);
        ranges.scan(self.log_start, |next, &(epoch, count)| {
            let batch = Batch {
                base: *next,
                count,
                epoch,
                producer: None,
                payload: Payload::Before,
            };
            *next = batch.end();
            Some(batch)
        })
    }
}

/// When a step is carried out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// The step runs at this time, measured from the start of the run.
    At(Millis),
    /// The step runs this long after the previous step completed.
    After(Millis),
    /// After the previous step has completed and the cluster has been unchanged for the
    /// `Settings::settle` duration. Under traffic, only the partition's state must be unchanged.
    Settled,
}

/// One step of a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// When the step runs.
    pub when: When,
    /// The action to perform.
    pub action: Action,
}

/// A produce call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Produce {
    /// The number of records in the batch. Records are numbered consecutively across the script.
    pub records: u64,
    /// Overrides the `acks` setting.
    pub acks: Option<Acks>,
    /// Sends to this broker instead of the leader that the producer knows.
    pub to: Option<BrokerId>,
    /// Overrides `request.timeout.ms`.
    pub timeout: Option<Millis>,
    /// A name for the call, used by `await-ack` and `retry-of`.
    pub id: Option<String>,
    /// The name of the idempotent producer to use.
    pub producer: Option<String>,
    /// Overrides the batch's first sequence number.
    pub sequence: Option<u32>,
    /// The id of an earlier produce call whose batch this call resends unchanged.
    pub retry_of: Option<String>,
    /// Whether the produce request is lost before it reaches the broker.
    pub lose_request: bool,
    /// Whether the produce response is lost, which also closes the connection.
    pub lose_response: bool,
    /// Whether the batch belongs to the open transaction.
    pub transactional: bool,
}

/// An action in a script: a client call, a fault, an admin request or a wait.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A producer sends one batch.
    Produce(Produce),
    /// Starts steady sends in the background, replacing any that are running.
    Traffic(Traffic),
    /// Lets a paused follower fetch `rounds` times. If the follower is not paused, waits until it
    /// has fetched that often.
    Fetch {
        /// The follower.
        broker: BrokerId,
        /// The number of fetch round trips.
        rounds: u32,
        /// Whether to drop the fetch responses, so that the follower fetches the same offset again.
        lose_response: bool,
    },
    /// From now on the follower's fetch requests are held before they reach the leader.
    PauseFetch(BrokerId),
    /// Resumes a paused follower's fetches.
    ResumeFetch(BrokerId),
    /// Delays each of a follower's fetches.
    SlowFetch {
        /// The follower.
        broker: BrokerId,
        /// The delay before each fetch. 0 restores full speed.
        delay: Millis,
    },
    /// Limits the records that a follower appends per fetch response. As with
    /// `replica.fetch.max.bytes`, the first batch is always accepted. Each record of the scenario's
    /// initial logs counts as its own batch.
    LimitFetch {
        /// The follower.
        broker: BrokerId,
        /// The maximum number of records per fetch response, or `None` to remove the limit.
        records: Option<u64>,
    },
    /// Resumes a follower's fetches and waits until its LEO equals the leader's.
    CatchUp(BrokerId),
    /// Stops a broker with a controlled shutdown.
    Stop(BrokerId),
    /// Kills the process (SIGKILL). The controller notices when the session expires.
    Kill(BrokerId),
    /// Kills the process and discards the unflushed records from `keep` on.
    PowerLoss {
        /// The broker.
        broker: BrokerId,
        /// The broker's LEO after the power loss.
        keep: Offset,
    },
    /// Starts a stopped broker.
    Start {
        /// The broker.
        broker: BrokerId,
        /// Forces the registration to report a clean (`true`) or unclean shutdown.
        clean: Option<bool>,
        /// Whether the step waits until the broker is unfenced before it completes.
        wait: bool,
    },
    /// Restarts the process without the controller noticing, as was possible before broker epochs.
    Bounce {
        /// The broker.
        broker: BrokerId,
        /// The LEO after the restart, or `None` to keep the whole log.
        keep: Option<Offset>,
    },
    /// Pauses the process (SIGSTOP, or a long garbage collection). Its connections stay open.
    Freeze(BrokerId),
    /// Resumes a frozen process.
    Thaw(BrokerId),
    /// Kills the process if it runs, and replaces its disk with an empty one.
    Wipe(BrokerId),
    /// Stalls all of the broker's network traffic until it is healed. No connection closes.
    Blackhole(BrokerId),
    /// Starts moving the partition to these replicas.
    Reassign(Vec<BrokerId>),
    /// Cancels the reassignment in progress.
    CancelReassignment,
    /// The leader deletes the committed records before this offset.
    Retention(Offset),
    /// Cuts a broker's links to the other brokers and the controller. Clients can still reach it.
    Isolate(BrokerId),
    /// Restores all of a broker's network links.
    Heal(BrokerId),
    /// Restores every network link.
    HealAll,
    /// Cuts the broker off from the controller only.
    CutController(BrokerId),
    /// Restores a broker's link to the controller.
    HealController(BrokerId),
    /// Cuts the link between two nodes, both ways.
    Cut(Node, Node),
    /// Restores the link between two nodes.
    HealLink(Node, Node),
    /// Sets the latency from one node to another (one way).
    Slow {
        /// The sender.
        from: Node,
        /// The receiver.
        to: Node,
        /// The one-way latency.
        latency: Millis,
    },
    /// Holds every message from one node to another, in order.
    Hold {
        /// The sender.
        from: Node,
        /// The receiver.
        to: Node,
    },
    /// Releases `count` held messages. Without a count, releases all and ends the hold.
    Release {
        /// The sender.
        from: Node,
        /// The receiver.
        to: Node,
        /// The number of held messages to release, or `None` for all.
        count: Option<u32>,
    },
    /// Drops the next message from one node to another.
    LoseNext {
        /// The sender.
        from: Node,
        /// The receiver.
        to: Node,
    },
    /// The controller's process ends.
    KillController,
    /// The controller's process restarts.
    StartController,
    /// The active controller loses contact with the other voters, which elect a new one after
    /// [`QUORUM_FETCH_TIMEOUT`](crate::sim::QUORUM_FETCH_TIMEOUT). The script continues meanwhile.
    /// Written as `cut controller controller`.
    ControllerFailover,
    /// The active controller reaches the other voters again, which cancels their pending election.
    /// Has no effect if the election has finished, or if a second failover began during it.
    /// Written as `heal-link controller controller`.
    CancelFailover,
    /// Holds back a broker's AlterPartition requests until `ReleaseAlterPartition`.
    HoldAlterPartition(BrokerId),
    /// Releases a broker's AlterPartition requests and stops dropping their responses.
    ReleaseAlterPartition(BrokerId),
    /// Drops the responses to a broker's AlterPartition requests until `ReleaseAlterPartition`.
    LoseAlterPartitionResponse(BrokerId),
    /// The controller ends that broker's session now, although it is alive. It stays fenced until
    /// `Unfence`.
    Fence(BrokerId),
    /// Lets the broker's heartbeats unfence it again.
    Unfence(BrokerId),
    /// Holds back the controller's metadata updates to a broker.
    HoldMetadata(BrokerId),
    /// Delivers held metadata changes to a broker as one batch, so that it skips any intermediate
    /// roles.
    DeliverMetadata {
        /// The broker.
        broker: BrokerId,
        /// The number of metadata changes to deliver. `None` delivers all of them and stops holding
        /// metadata back.
        count: Option<u32>,
    },
    /// Requests a preferred or unclean election, or elects a named broker.
    Elect(ElectionKind),
    /// Changes one of the topic's configs.
    SetConfig(ConfigChange),
    /// Submits this ISR to the controller on the leader's behalf. With `isr=manual`, the leader
    /// sends the AlterPartition request itself.
    ProposeIsr(BrokerSet),
    /// Makes this leader check for lagging followers now, instead of at its next periodic check.
    IsrCheck(BrokerId),
    /// Sends one consumer fetch with no wait time.
    Consume {
        /// The offset to fetch from.
        offset: Offset,
        /// The broker to query. Defaults to the leader.
        from: Option<BrokerId>,
        /// The leader epoch that the request carries, if any.
        leader_epoch: Option<LeaderEpoch>,
        /// The isolation level.
        isolation: Isolation,
    },
    /// Asks the leader for the latest offset (ListOffsets).
    ListOffset {
        /// The isolation level.
        isolation: Isolation,
    },
    /// Asks a broker where an epoch ends (OffsetsForLeaderEpoch).
    EpochEnd {
        /// The leader epoch whose end offset is requested.
        epoch: LeaderEpoch,
        /// The broker to query. Defaults to the leader.
        broker: Option<BrokerId>,
    },
    /// The consumer restarts from a committed offset.
    RestartConsumer {
        /// The committed offset.
        offset: Offset,
        /// The leader epoch committed with the offset.
        epoch: Option<LeaderEpoch>,
    },
    /// A transaction begins.
    TransactionBegin,
    /// Commits or aborts the open transaction.
    TransactionEnd {
        /// True to commit, false to abort.
        commit: bool,
    },
    /// Waits until the controller has ended that broker's session.
    AwaitFenced(BrokerId),
    /// Waits until the broker is unfenced.
    AwaitUnfenced(BrokerId),
    /// Waits until the controller's ISR equals this set.
    AwaitIsr(BrokerSet),
    /// Waits until the named produce call completes.
    AwaitAck(String),
    /// Lets time pass.
    Wait(Millis),
    /// Does nothing. It marks a point at which to inspect the state.
    Check,
}

/// The timeout of a waiting step. The run then continues, and the step's outcome is
/// [`StepOutcome::NeverHappened`].
pub const AWAIT_LIMIT: Millis = Millis(120_000);

/// The outcome of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum StepOutcome {
    /// The step completed.
    Done,
    /// The step timed out, was interrupted by a later step with a fixed start time, or was never
    /// reached.
    NeverHappened,
    /// Kafka returned an error.
    Error(KafkaError),
    /// The step did not apply to the cluster's state, and was skipped.
    Impossible(SkipReason),
}

/// Why a step was impossible.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize), serde(into = "&str"))]
pub enum SkipReason {
    NoBrokerRunning,
    NoOpenTransaction,
    NoLeader,
    BrokerRunning,
    BrokerDown,
    BrokerUnresponsive,
    BrokerNotFrozen,
    RegistrationFailed,
    ControllerRunning,
    ControllerDown,
    NotInRelease,
    IsrNotAllowed,
}

/// The words that a run's JSON has.
impl From<SkipReason> for &'static str {
    fn from(reason: SkipReason) -> &'static str {
        match reason {
            SkipReason::NoBrokerRunning => "no broker is running",
            SkipReason::NoOpenTransaction => "no transaction is open",
            SkipReason::NoLeader => "there is no leader",
            SkipReason::BrokerRunning => "the broker is running",
            SkipReason::BrokerDown => "the broker is down",
            SkipReason::BrokerUnresponsive => "the broker does not respond",
            SkipReason::BrokerNotFrozen => "the broker is not frozen",
            SkipReason::RegistrationFailed => "the broker could not register",
            SkipReason::ControllerRunning => "the controller is running",
            SkipReason::ControllerDown => "the controller is down",
            SkipReason::NotInRelease => "the release does not support it",
            SkipReason::IsrNotAllowed => "no leader may propose that ISR now",
        }
    }
}
