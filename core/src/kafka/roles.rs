//! Applies metadata to a broker, making it leader or follower (`ReplicaManager.applyDelta`,
//! `kafka-rules.md` 6.1).

use super::broker::{Broker, Process, Role};
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::event::EventKind;
use super::follower::{Follower, Phase};
use super::ids::{BrokerSet, LeaderEpoch, MetadataOffset, PartitionEpoch};
use super::leader::Leader;
use super::message::MetadataImage;
use super::partition::{PartitionState, Recovery};
use super::rules::Rules;
use super::sink::Sink;
use crate::kafka::map::Map;

/// Whether a new follower truncates to its HW, in the releases that do so.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum HwTruncation {
    /// The broker has just become a follower.
    Due,
    /// The broker has been following since before the run began.
    Past,
}

impl Broker {
    /// Applies a metadata image, unless it is outdated. A registering broker only stores it,
    /// because Kafka passes metadata to the replica manager after the broker has seen its own
    /// registration.
    pub fn apply_metadata<S: Sink>(
        &mut self,
        context: &Context<'_>,
        image: &MetadataImage,
        sink: &mut S,
    ) {
        self.apply_image(context, image, HwTruncation::Due, sink);
    }

    /// Like [`Broker::apply_metadata`], but can also resume the following of a `start` section.
    pub(crate) fn apply_image<S: Sink>(
        &mut self,
        context: &Context<'_>,
        image: &MetadataImage,
        truncation: HwTruncation,
        sink: &mut S,
    ) {
        // An image that was stored during registration has not been applied yet.
        let is_first_image = (self.role == Role::None && !self.announced)
            || self.metadata.offset == MetadataOffset(0);
        if image.offset <= self.metadata.offset && !is_first_image {
            return;
        }

        if self.process == Process::Registering {
            self.metadata = image.clone();
        }
        let sees_itself = image
            .broker(self.id)
            .is_some_and(|b| Some(b.epoch) == self.epoch);
        if !matches!(self.process, Process::Running | Process::ShuttingDown)
            || (is_first_image && !sees_itself)
        {
            return;
        }

        let known = std::mem::replace(&mut self.metadata, image.clone());
        sink.event(|| {
            (
                EventKind::MetadataApplied {
                    broker: self.id,
                    offset: image.offset,
                },
                Cause::of(Rule::ApplyMetadata),
            )
        });

        let partition = &image.partition;
        let changed =
            is_first_image || partition.partition_epoch != known.partition.partition_epoch;
        if changed && !partition.replicas.contains(&self.id) {
            self.delete_replica(context, sink);
        } else if changed {
            // Kafka applies the partition change before the config change, so the HW check here
            // uses the old min ISR. A lowered min ISR takes effect only at the next append or
            // fetch. Observed on real clusters.
            if !is_first_image {
                self.metadata.min_insync_replicas = known.min_insync_replicas;
            }
            if partition.leader == Some(self.id) {
                self.make_leader(context, partition, sink);
            } else {
                self.make_follower(context, partition, truncation, sink);
            }
            self.metadata.min_insync_replicas = image.min_insync_replicas;
        }

        // The broker has caught up on metadata, so it asks at once to be unfenced.
        if !self.announced {
            self.announced = true;
            self.send_heartbeat(sink);
        }
    }

    /// Makes this broker the leader (`Partition.makeLeader`). Returns true if it was not the leader
    /// before.
    pub fn make_leader<S: Sink>(
        &mut self,
        context: &Context<'_>,
        partition: &PartitionState,
        sink: &mut S,
    ) -> bool {
        if self.is_outdated(partition) {
            return false;
        }

        let newer_epoch = self.is_newer_epoch(partition);
        let before = match std::mem::replace(&mut self.role, Role::None) {
            Role::Leader(leader) => Some(*leader),
            Role::Follower(_) | Role::None => None,
        };
        let was_leader = before.is_some();
        let begins_epoch = newer_epoch || !was_leader;

        let mut leader = before.unwrap_or_else(|| self.new_leader(partition));
        leader.partition_epoch = partition.partition_epoch;
        leader.replicas = partition.replicas.clone();
        leader.committed_isr = partition.isr.clone();
        leader.pending = None;
        leader.recovery = Recovery::Recovered;

        let own = self.id;
        leader
            .followers
            .retain(|id, _| partition.replicas.contains(id));
        for &replica in partition.replicas.iter().filter(|r| **r != own) {
            leader.followers.entry(replica).or_default();
        }

        if begins_epoch {
            self.begin_epoch(context, &mut leader, partition, was_leader, sink);
        } else {
            sink.event(|| {
                (
                    EventKind::IsrLearned {
                        leader: own,
                        isr: partition.isr.clone(),
                        partition_epoch: partition.partition_epoch,
                    },
                    Cause::of(Rule::MakeLeader)
                        .number(Quantity::ControllerIsr, &partition.isr)
                        .number(Quantity::PartitionEpoch, partition.partition_epoch),
                )
            });
        }

        self.role = Role::Leader(Box::new(leader));
        self.isr_changed(context, sink);
        if begins_epoch {
            self.complete_parked_fetches(context, sink);
        }
        !was_leader
    }

    fn new_leader(&self, partition: &PartitionState) -> Leader {
        Leader {
            epoch: partition.leader_epoch,
            epoch_start: self.log.leo(),
            partition_epoch: partition.partition_epoch,
            replicas: partition.replicas.clone(),
            committed_isr: BrokerSet::new(),
            pending: None,
            recovery: Recovery::Recovered,
            followers: Map::new(),
            parked: Vec::new(),
        }
    }

    /// Starts a new leader epoch: records its start offset and resets the follower states.
    fn begin_epoch<S: Sink>(
        &mut self,
        context: &Context<'_>,
        leader: &mut Leader,
        partition: &PartitionState,
        was_leader: bool,
        sink: &mut S,
    ) {
        let leo = self.log.leo();
        leader.epoch = partition.leader_epoch;
        leader.epoch_start = leo;
        for (id, state) in &mut leader.followers {
            state.reset(leo, !was_leader, partition.isr.contains(*id), context.now);
        }

        sink.event(|| {
            (
                EventKind::BecameLeader {
                    broker: self.id,
                    epoch: partition.leader_epoch,
                    epoch_start: leo,
                    hw: self.log.hw(),
                    isr: partition.isr.clone(),
                    partition_epoch: partition.partition_epoch,
                },
                Cause::of(Rule::MakeLeader)
                    .number(Quantity::Leader, partition.leader)
                    .number(Quantity::LeaderEpoch, partition.leader_epoch)
                    .number(Quantity::Leo(self.id), leo)
                    .number(Quantity::Hw(self.id), self.log.hw()),
            )
        });

        if context.rules().epoch_recorded_at_election
            && self.log.assign_epoch(partition.leader_epoch, leo)
        {
            sink.event(|| {
                (
                    EventKind::EpochAssigned {
                        broker: self.id,
                        epoch: partition.leader_epoch,
                        start: leo,
                    },
                    Cause::of(Rule::EpochEntry)
                        .number(Quantity::LeaderEpoch, partition.leader_epoch)
                        .number(Quantity::Leo(self.id), leo),
                )
            });
        }
    }

    /// Makes this broker a follower (`Partition.makeFollower`). Returns true if the leader epoch is
    /// newer, which restarts the fetcher.
    pub fn make_follower<S: Sink>(
        &mut self,
        context: &Context<'_>,
        partition: &PartitionState,
        truncation: HwTruncation,
        sink: &mut S,
    ) -> bool {
        if self.is_outdated(partition) {
            return false;
        }

        let begins_epoch = self.is_newer_epoch(partition);
        let refused = match &mut self.role {
            Role::Leader(leader) => std::mem::take(&mut leader.parked),
            Role::Follower(_) | Role::None => Vec::new(),
        };
        if !self.follow(partition, context.rules()) {
            return false;
        }

        sink.event(|| {
            (
                EventKind::BecameFollower {
                    broker: self.id,
                    leader: partition.leader,
                    epoch: partition.leader_epoch,
                    partition_epoch: partition.partition_epoch,
                },
                Cause::of(Rule::MakeFollower)
                    .number(Quantity::Leader, partition.leader)
                    .number(Quantity::LeaderEpoch, partition.leader_epoch)
                    .number(Quantity::Leo(self.id), self.log.leo())
                    .number(Quantity::Hw(self.id), self.log.hw()),
            )
        });

        self.refuse_parked_produce(refused, context, sink);
        self.complete_parked_fetches(context, sink);
        if truncation == HwTruncation::Past && self.must_truncate_to_hw(context.rules()) {
            self.set_phase(Phase::Fetching);
        }
        self.maybe_truncate(context, sink);
        self.ask_leader(context, sink);
        begins_epoch
    }

    /// Restarts the fetcher unless the leader and leader epoch are unchanged, and returns whether
    /// it did (`AbstractFetcherThread.addPartitions`).
    pub fn follow(&mut self, partition: &PartitionState, rules: &Rules) -> bool {
        let begins_epoch = self.is_newer_epoch(partition);
        let stops = self.stops_fetching(partition, rules);
        let mut generation = 0;
        if let Role::Follower(follower) = &mut self.role {
            generation = follower.generation;
            if !begins_epoch && follower.leader == partition.leader {
                follower.partition_epoch = partition.partition_epoch;
                if stops {
                    follower.phase = Phase::Idle;
                    follower.in_flight = None;
                }
                return false;
            }
        }

        let mut follower = Follower::new(partition, generation.saturating_add(1));
        if !stops {
            follower.phase = self.first_phase(partition.leader, rules);
        }
        self.role = Role::Follower(follower);
        true
    }

    /// Whether this broker should stop fetching because it is shutting down and has left the ISR.
    /// As a result, a leader that shuts down does not truncate the records that the new leader
    /// lacks (KIP-841, Kafka 3.3; `ReplicaManager.applyLocalFollowersDelta`).
    fn stops_fetching(&self, partition: &PartitionState, rules: &Rules) -> bool {
        self.process == Process::ShuttingDown
            && rules.fenced_kept_out_of_isr
            && !partition.isr.contains(self.id)
    }

    /// The broker's current leader epoch and partition epoch, or `None` if it is neither leader nor
    /// follower.
    fn known_epochs(&self) -> Option<(LeaderEpoch, PartitionEpoch)> {
        match &self.role {
            Role::Leader(leader) => Some((leader.epoch, leader.partition_epoch)),
            Role::Follower(follower) => Some((follower.epoch, follower.partition_epoch)),
            Role::None => None,
        }
    }

    /// Whether `partition` is outdated. An equal partition epoch is accepted, because an
    /// AlterPartition response can deliver the epoch before the metadata does.
    fn is_outdated(&self, partition: &PartitionState) -> bool {
        self.known_epochs()
            .is_some_and(|(_, known)| partition.partition_epoch < known)
    }

    fn is_newer_epoch(&self, partition: &PartitionState) -> bool {
        self.known_epochs()
            .is_none_or(|(known, _)| partition.leader_epoch > known)
    }
}
