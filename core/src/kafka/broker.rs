//! A broker's state: process, registration, metadata, log and role.

use super::context::Context;
use super::follower::Follower;
use super::ids::{BrokerEpoch, BrokerId, BrokerSet, MessageId, Millis, Offset};
use super::leader::Leader;
use super::log::Log;
use super::message::{FetchRequest, MetadataImage, Node};

/// The state of a broker's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Process {
    /// The broker's process is not running.
    Down,
    /// The broker is running but has not registered with the controller yet.
    Registering,
    /// The broker is running and registered with the controller.
    Running,
    /// In controlled shutdown: still serving until the controller allows it to stop.
    ShuttingDown,
}

/// A broker's role for the partition.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// The broker is neither leader nor follower: it is down, has no metadata yet, or hosts no
    /// replica.
    None,
    /// The partition's leader.
    Leader(Box<Leader>),
    /// A follower, possibly still waiting for a leader.
    Follower(Follower),
}

/// A fetch that waits for data (`DelayedFetch`).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ParkedFetch {
    /// The id of the waiting request.
    pub request: MessageId,
    /// The follower or consumer that sent the fetch.
    pub from: Node,
    /// The fetch request's parameters.
    pub fetch: FetchRequest,
    /// When the fetch began waiting for data.
    pub since: Millis,
    /// When the fetch reaches its maximum wait time.
    pub until: Millis,
}

/// The `replication-offset-checkpoint` file, written every
/// `replica.high.watermark.checkpoint.interval.ms`. Its content is computed on demand, so no timer
/// is needed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HwCheckpoint {
    /// The HW stored in the checkpoint file as of the time `changed_at`.
    written: Offset,
    /// When the HW last changed.
    changed_at: Millis,
}

/// A broker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Broker {
    /// The broker's `node.id`.
    pub id: BrokerId,
    /// The state of the broker's process.
    pub process: Process,
    /// How many times the broker's process has restarted.
    pub incarnation: u32,
    /// The broker epoch, once registered.
    pub epoch: Option<BrokerEpoch>,
    /// The broker epoch stored in the `.kafka_cleanshutdown` file, if the file exists.
    pub clean_shutdown: Option<BrokerEpoch>,
    /// Overrides the `.kafka_cleanshutdown` file: the next registration reports a clean (`true`) or
    /// unclean (`false`) shutdown. A scenario script sets this to test either case.
    pub registration_override: Option<bool>,
    /// The latest metadata that the broker has applied.
    pub metadata: MetadataImage,
    /// The replica's log, on disk and in the page cache.
    pub log: Log,
    /// The HW checkpoint file.
    pub checkpoint: HwCheckpoint,
    /// The broker's role for the partition.
    pub role: Role,
    /// Fetch requests that are waiting for data.
    pub parked_fetches: Vec<ParkedFetch>,
    /// The delay before each fetch, set by a script to slow the follower.
    pub fetch_delay: Millis,
    /// The maximum number of records appended per fetch response, set by a script to slow the
    /// follower.
    pub fetch_limit: Option<u64>,
    /// The number of attempts to register with the controller since the broker's process started.
    pub registration_attempts: u32,
    /// The registration request in flight.
    pub registration_in_flight: Option<MessageId>,
    /// The AlterPartition request in flight (`DefaultAlterPartitionManager.inflightRequest`). No
    /// new ISR proposal is sent until this request completes, even if newer metadata has made the
    /// request obsolete.
    pub alter_partition_in_flight: Option<MessageId>,
    /// The heartbeat request in flight.
    pub heartbeat_in_flight: Option<MessageId>,
    /// Whether the broker has asked to be unfenced since it registered.
    pub announced: bool,
    /// Whether the controller has responded to a heartbeat that requested shutdown.
    pub shutdown_heard: bool,
}

impl HwCheckpoint {
    /// Creates a checkpoint file that contains `hw`.
    pub fn of(hw: Offset) -> HwCheckpoint {
        HwCheckpoint {
            written: hw,
            changed_at: Millis(0),
        }
    }

    /// Updates the checkpoint just before the HW changes. If a periodic write has fallen due since
    /// the previous change, the checkpoint takes the old HW, `from`.
    pub fn hw_changes(&mut self, interval: Millis, now: Millis, from: Offset) {
        if self.period(interval, now) > self.period(interval, self.changed_at) {
            self.written = from;
        }
        self.changed_at = now;
    }

    /// Returns the checkpointed HW at `now`, given the replica's current `hw`.
    pub fn content(&self, interval: Millis, now: Millis, hw: Offset) -> Offset {
        if self.period(interval, now) > self.period(interval, self.changed_at) {
            hw
        } else {
            self.written
        }
    }

    /// Returns the checkpointed HW of a stopped broker. Unlike [`content`](Self::content), this
    /// assumes that no periodic write has happened since the HW last changed.
    pub fn written(&self) -> Offset {
        self.written
    }

    /// The number of periodic writes that have fallen due by `at`.
    fn period(&self, interval: Millis, at: Millis) -> u64 {
        at.0 / interval.0.max(1)
    }
}

impl Broker {
    /// Creates a running, registered broker with an empty log and no metadata.
    pub fn new(id: BrokerId, epoch: BrokerEpoch) -> Broker {
        Broker {
            id,
            process: Process::Running,
            incarnation: 0,
            epoch: Some(epoch),
            clean_shutdown: None,
            registration_override: None,
            metadata: MetadataImage::default(),
            log: Log::new(Offset(0)),
            checkpoint: HwCheckpoint::default(),
            role: Role::None,
            parked_fetches: Vec::new(),
            fetch_delay: Millis(0),
            fetch_limit: None,
            registration_attempts: 0,
            registration_in_flight: None,
            alter_partition_in_flight: None,
            heartbeat_in_flight: None,
            announced: true,
            shutdown_heard: false,
        }
    }

    /// Whether the broker's process is running, which includes registering and shutting down.
    pub fn is_up(&self) -> bool {
        self.process != Process::Down
    }

    /// The leader state, if this broker is the leader.
    pub fn leader(&self) -> Option<&Leader> {
        match &self.role {
            Role::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// The mutable leader state, if this broker is the leader.
    pub fn leader_mut(&mut self) -> Option<&mut Leader> {
        match &mut self.role {
            Role::Leader(leader) => Some(leader),
            _ => None,
        }
    }

    /// The follower state, if this broker is a follower.
    pub fn follower(&self) -> Option<&Follower> {
        match &self.role {
            Role::Follower(follower) => Some(follower),
            _ => None,
        }
    }

    /// Returns `min.insync.replicas` from this broker's metadata, capped at the number of replicas
    /// in the Kafka versions that cap it (`Partition.effectiveMinIsr`, `kafka-rules.md` 1.3).
    pub fn effective_min_isr(&self, context: &Context<'_>) -> u32 {
        let configured = self.metadata.min_insync_replicas;
        if context.rules().min_isr_capped_at_rf {
            let replicas = self
                .leader()
                .map_or(self.metadata.partition.replicas.len(), |l| l.replicas.len());
            configured.min(u32::try_from(replicas).unwrap_or(u32::MAX))
        } else {
            configured
        }
    }

    /// The log end offset (LEO) of this broker's replica.
    pub fn leo(&self) -> Offset {
        self.log.leo()
    }

    /// The high watermark (HW) of this broker's replica.
    pub fn hw(&self) -> Offset {
        self.log.hw()
    }

    /// The HW currently stored in the broker's `replication-offset-checkpoint`.
    pub fn checkpointed_hw(&self, context: &Context<'_>) -> Offset {
        if self.is_up() {
            self.checkpoint.content(
                context.settings.hw_checkpoint_interval,
                context.now,
                self.log.hw(),
            )
        } else {
            self.checkpoint.written()
        }
    }

    /// The committed ISR as this broker knows it. Empty if it is not the leader.
    pub fn committed_isr(&self) -> BrokerSet {
        self.leader()
            .map(|l| l.committed_isr.clone())
            .unwrap_or_default()
    }
}
