//! The active controller as a pure state machine: registrations, partition state and elections
//! (`kafka-rules.md` 3.4, 3.5, 5).
//!
//! Each metadata record advances `offset` by one. An action, such as fencing a broker, may write
//! several records. The controller then immediately sends **one** metadata image of the final state
//! to every registered broker, running or not; the simulated network decides whether it arrives.
//! This matches Kafka, which writes a change to a broker's registration in one batch with the
//! resulting partition changes, and a config change in one batch with its ClearElr record. Two
//! sessions that expire in the same check are two actions and two images, as in Kafka.
//!
//! An action emits the broker's event first (registered, fenced, unfenced, shutting down). That
//! event is the trigger of the resulting partition change.

mod alter_partition;
mod config;
mod election;
mod elr_index;
mod explain;
mod fencing;
mod heartbeat;
mod reassignment;
mod registration;
#[cfg(test)]
mod tests;
mod vacancy;
mod zookeeper;

use super::map::Map;

pub use heartbeat::BrokerState;

use super::cause::Rule;
use super::change_builder::{BuiltChange, ElectionType, PartitionChangeBuilder};
use super::context::Context;
use super::error::KafkaError;
use super::event::{ChangeReason, EventKind};
use super::ids::{BrokerEpoch, BrokerId, BrokerSet, EventId, MessageId, MetadataOffset, Millis};
use super::message::{Body, BrokerImage, MetadataImage, Node};
use super::partition::PartitionState;
use super::release::Feature;
use super::rules::{ControllerKind, Rules};
use super::settings::Settings;
use super::sink::Sink;
use super::topic::TopicConfig;
use elr_index::ElrIndex;
use explain::ChangeCause;

/// The controller's record of a broker. With ZooKeeper, `fenced` means that its ephemeral node is
/// gone.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Registration {
    /// The broker epoch: the offset of the first metadata record written for this registration.
    pub epoch: BrokerEpoch,
    /// Identifies the broker process that registered. The number increases with each restart.
    pub incarnation: u32,
    /// Whether the broker is fenced, and so cannot lead or join the ISR.
    pub fenced: bool,
    /// Whether the broker is in controlled shutdown. Only a new incarnation clears this; fencing
    /// does not.
    pub in_controlled_shutdown: bool,
    /// The metadata offset that all active brokers must reach before this broker may finish its
    /// controlled shutdown.
    pub controlled_shutdown_offset: Option<MetadataOffset>,
    /// The metadata offset in the broker's last heartbeat.
    pub metadata_offset: MetadataOffset,
    /// The metadata offset of the broker's registration record. The broker must apply metadata up
    /// to here before it can be unfenced.
    pub registered_at: MetadataOffset,
    /// The time of the broker's last heartbeat or registration.
    pub last_contact: Millis,
    /// Whether a heartbeat has begun a session that outlasts fencing (`BrokerHeartbeatTracker`).
    pub is_tracked: bool,
    /// Whether the scenario script fenced the broker. Heartbeats then cannot unfence it until the
    /// script unfences or restarts it.
    pub kept_fenced: bool,
}

impl Registration {
    /// Whether the broker is neither fenced nor shutting down (`ClusterControlManager.isActive`).
    pub fn is_active(&self) -> bool {
        !self.fenced && !self.in_controlled_shutdown
    }

    /// Whether the broker has a session that the controller has yet to expire.
    pub fn has_session(&self) -> bool {
        !self.fenced || self.is_tracked
    }
}

/// The controller's initial state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ControllerStart {
    /// The partition state. If its `replicas` list is empty, `Settings::replicas` is used instead.
    pub partition: PartitionState,
    /// The brokers that are fenced.
    pub fenced: BrokerSet,
}

/// The active controller.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Controller {
    /// Whether the controller's process is running.
    pub running: bool,
    /// The partition's replicas, leader, ISR and epochs.
    pub partition: PartitionState,
    /// The registered brokers.
    pub brokers: Map<BrokerId, Registration>,
    /// The offset of the last record in the metadata log.
    pub offset: MetadataOffset,
    /// The topic's configs.
    pub config: TopicConfig,
    /// Whether ELR is on (`eligible.leader.replicas.version` = 1).
    pub elr_enabled: bool,
    /// Stale entries in the controller's index of ELR members.
    pub elr_index: ElrIndex,
    /// The brokers whose disk was replaced, while the partition's metadata still refers to the old
    /// log directory (KIP-858).
    pub new_disks: BrokerSet,
    /// The leader that a reassignment removed without a successor, while the ZooKeeper controller
    /// still counts the partition as online (KAFKA-14808).
    pub removed_leader: Option<BrokerId>,
}

/// The settings, time and output sink for one controller operation, such as handling a request.
struct Step<'a, S> {
    rules: &'a Rules,
    settings: &'a Settings,
    now: Millis,
    sink: &'a mut S,
    /// Whether a controller exists. False only with ZooKeeper, while no broker can act as the
    /// controller.
    has_controller: bool,
}

impl<'a, S> Step<'a, S> {
    fn new(context: &Context<'a>, sink: &'a mut S) -> Self {
        Step {
            rules: &context.settings.rules,
            settings: context.settings,
            now: context.now,
            sink,
            has_controller: true,
        }
    }

    fn zookeeper(&self) -> bool {
        self.rules.controller == ControllerKind::ZooKeeper
    }

    /// Whether the controller is KRaft's, and has `feature`.
    fn kraft_has(&self, feature: Feature) -> bool {
        !self.zookeeper() && self.settings.release.has(feature)
    }
}

/// The brokers that a partition change excludes, or admits
/// (`ReplicationControlManager.generateLeaderAndIsrUpdates`).
#[derive(Clone, Copy, Default)]
struct Exclusions {
    /// A broker that leaves the ISR and cannot be elected.
    remove: Option<BrokerId>,
    /// A fenced broker that can be elected, because the same action unfences it.
    unfenced: Option<BrokerId>,
    /// A broker that leaves both the ISR and the ELR, and cannot be elected.
    unclean: Option<BrokerId>,
    /// A broker with a replaced disk, which stays in the ISR but cannot be elected.
    new_disk: Option<BrokerId>,
}

impl Controller {
    /// Creates a controller with every broker registered at time 0, with ascending broker epochs.
    ///
    /// `start` gives the partition state and the fenced brokers. Without it, all brokers are active
    /// and the partition is [new](Self::create_partition).
    pub fn new(settings: &Settings, start: Option<&ControllerStart>) -> Controller {
        let mut offset = MetadataOffset(0);
        let mut brokers = Map::new();
        let mut ids: Vec<BrokerId> = settings.brokers.clone();
        ids.extend(settings.replicas.iter().copied());
        for id in ids {
            if brokers.contains_key(&id) {
                continue;
            }
            offset = MetadataOffset(offset.0.saturating_add(1));
            let registration = Registration {
                epoch: BrokerEpoch(offset.0),
                incarnation: 0,
                fenced: start.is_some_and(|s| s.fenced.contains(id)),
                in_controlled_shutdown: false,
                controlled_shutdown_offset: None,
                metadata_offset: MetadataOffset(0),
                registered_at: offset,
                last_contact: Millis(0),
                is_tracked: false,
                kept_fenced: false,
            };
            brokers.insert(id, registration);
        }

        // Advance the metadata offset past the initial records: one to unfence each broker, and one
        // for the partition.
        offset.0 = offset.0.saturating_add(brokers.len() as u64 + 1);

        let mut controller = Controller {
            running: true,
            partition: start.map(|s| s.partition.clone()).unwrap_or_default(),
            brokers,
            offset,
            config: TopicConfig {
                min_insync_replicas: settings.min_insync_replicas,
                unclean_leader_election: settings.unclean_leader_election,
            },
            elr_enabled: settings.elr_enabled(),
            elr_index: ElrIndex::default(),
            new_disks: BrokerSet::new(),
            removed_leader: None,
        };
        for registration in controller.brokers.values_mut() {
            registration.metadata_offset = offset;
        }

        if start.is_none() {
            controller.create_partition(&settings.replicas);
        } else if controller.partition.replicas.is_empty() {
            controller.partition.replicas = settings.replicas.clone();
        }
        controller
    }

    /// Creates the partition at epoch 0. The active replicas form the ISR, and the first of them
    /// leads.
    pub fn create_partition(&mut self, replicas: &[BrokerId]) {
        let active = || replicas.iter().copied().filter(|b| self.is_active(*b));
        self.partition = PartitionState {
            isr: active().collect(),
            leader: active().next(),
            replicas: replicas.to_vec(),
            ..PartitionState::default()
        };
    }

    /// Handles a registration, heartbeat or AlterPartition request and sends the response. Ignores
    /// other messages. While the controller is down, handles only requests for which
    /// [`is_kept_without_controller`] is true.
    pub fn handle<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        from: BrokerId,
        body: &Body,
        sink: &mut S,
    ) {
        if !self.running && !is_kept_without_controller(context.rules(), body) {
            return;
        }

        let mut step = Step::new(context, sink);
        let before = self.offset;
        let response = match body {
            Body::RegistrationRequest(asked) => {
                Body::RegistrationResponse(self.register(&mut step, asked))
            }
            Body::HeartbeatRequest(asked) => {
                Body::HeartbeatResponse(self.heartbeat(&mut step, asked))
            }
            Body::AlterPartitionRequest(asked) => {
                Body::AlterPartitionResponse(self.alter_partition(&mut step, asked))
            }
            _ => return,
        };

        let to = Node::Broker(from);
        step.sink.reply(Node::Controller, to, request, response);
        if self.running {
            self.publish_since(before, &mut step);
        }
    }

    /// Stops the controller. It handles no requests and expires no sessions until it restarts.
    pub fn stop(&mut self) {
        self.running = false;
    }

    /// Restarts the controller. Metadata is preserved, and every unfenced broker gets a fresh
    /// session (`ClusterControlManager.activate`).
    pub fn restart(&mut self, now: Millis) {
        self.running = true;
        for registration in self.brokers.values_mut() {
            registration.last_contact = now;
            registration.is_tracked = false;
            registration.metadata_offset = MetadataOffset(0);
            registration.controlled_shutdown_offset = None;
        }
    }

    /// A snapshot of the current metadata.
    pub fn image(&self) -> MetadataImage {
        let brokers = self.brokers.iter().map(|(id, registration)| BrokerImage {
            id: *id,
            epoch: registration.epoch,
            fenced: registration.fenced,
            in_controlled_shutdown: registration.in_controlled_shutdown,
        });
        MetadataImage {
            offset: self.offset,
            partition: self.partition.clone(),
            brokers: brokers.collect(),
            min_insync_replicas: self.config.min_insync_replicas,
            unclean_leader_election: self.config.unclean_leader_election,
        }
    }

    /// Sends the current metadata to every registered broker.
    pub fn publish<S: Sink>(&self, sink: &mut S) {
        for broker in self.brokers.keys() {
            sink.metadata(*broker, || self.image());
        }
    }

    /// `min(min.insync.replicas, RF)` (`ReplicationControlManager.getTopicEffectiveMinIsr`).
    pub fn effective_min_isr(&self) -> u32 {
        let replicas = u32::try_from(self.partition.replicas.len()).unwrap_or(u32::MAX);
        self.config.min_insync_replicas.min(replicas)
    }

    /// Whether `broker` is registered, unfenced and not shutting down.
    pub fn is_active(&self, broker: BrokerId) -> bool {
        self.brokers
            .get(&broker)
            .is_some_and(Registration::is_active)
    }

    fn publish_since<S: Sink>(&self, before: MetadataOffset, step: &mut Step<'_, S>) {
        if self.offset != before {
            self.publish(step.sink);
        }
    }

    /// Advances the metadata offset by one record.
    fn advance_offset(&mut self) {
        self.offset.0 = self.offset.0.saturating_add(1);
    }

    /// Runs `action` and publishes any metadata that it wrote. Returns `None` if the controller is
    /// down.
    fn act<S: Sink, R>(
        &mut self,
        context: &Context<'_>,
        sink: &mut S,
        action: impl FnOnce(&mut Controller, &mut Step<'_, S>) -> R,
    ) -> Option<R> {
        if !self.running {
            return None;
        }

        let mut step = Step::new(context, sink);
        let before = self.offset;
        let result = action(self, &mut step);
        self.publish_since(before, &mut step);
        Some(result)
    }

    /// Creates a partition change builder that will not elect the brokers in `excluded`.
    fn builder<'a>(
        &'a self,
        rules: &'a Rules,
        excluded: Exclusions,
    ) -> PartitionChangeBuilder<'a, impl Fn(BrokerId) -> bool + 'a> {
        let acceptable = move |broker: BrokerId| {
            let is_excluded =
                [excluded.remove, excluded.unclean, excluded.new_disk].contains(&Some(broker));
            !is_excluded && (self.is_active(broker) || excluded.unfenced == Some(broker))
        };
        PartitionChangeBuilder::new(
            &self.partition,
            acceptable,
            rules,
            self.effective_min_isr(),
            self.elr_enabled,
        )
    }

    /// Whether automatic elections may be unclean.
    pub(crate) fn unclean_enabled(&self, rules: &Rules) -> bool {
        self.config.unclean_leader_election && rules.reads_unclean_config()
    }

    /// The type of an automatic election: unclean if the topic allows it.
    fn default_election(&self, rules: &Rules) -> ElectionType {
        if self.unclean_enabled(rules) {
            ElectionType::Unclean
        } else {
            ElectionType::Online
        }
    }

    /// Builds a leader and ISR change (`ReplicationControlManager.generateLeaderAndIsrUpdates`).
    /// Returns `None` if nothing changes.
    fn leader_and_isr_update<S>(
        &self,
        step: &Step<'_, S>,
        exclusions: Exclusions,
    ) -> Option<BuiltChange> {
        let leaving: BrokerSet = exclusions
            .remove
            .into_iter()
            .chain(exclusions.unclean)
            .collect();
        self.builder(step.rules, exclusions)
            .election(self.default_election(step.rules))
            .target_isr(self.partition.isr.minus(&leaving))
            .unclean_shutdown(exclusions.unclean.into_iter().collect())
            .build()
    }

    /// Fails if a change elects a broker that has no replica yet, or no longer has one. Kafka
    /// throws when it looks up that replica's log directory (`LeaderAcceptor.test`), so the whole
    /// request has no effect.
    fn check_winner(&self, built: Option<&BuiltChange>) -> Result<(), KafkaError> {
        match built.and_then(|built| built.change.leader.flatten()) {
            Some(winner) if !self.partition.replicas.contains(&winner) => {
                Err(KafkaError::UnknownServerError)
            }
            _ => Ok(()),
        }
    }

    /// Applies a partition change, if there is one: advances the metadata offset and emits a
    /// `PartitionChanged` event.
    fn commit<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        built: Option<BuiltChange>,
        because: ChangeCause,
    ) {
        let Some(BuiltChange { change, election }) = built else {
            return;
        };
        let after = change.merge_into(&self.partition);

        step.sink.event(|| {
            let cause = self.explain_change(step.rules, &after, election, because);
            let kind = EventKind::PartitionChanged {
                before: Box::new(self.partition.clone()),
                after: Box::new(after.clone()),
                reason: because.reason,
                election,
            };
            (kind, cause)
        });

        self.removed_leader.take_if(|_| after.leader.is_some());
        self.partition = after;
        self.advance_offset();
    }
}

/// Whether a request succeeds while the controller is down. Before KIP-497 a leader writes its ISR
/// directly to ZooKeeper, and the controller publishes it after restarting (`kafka-rules.md` 5.8).
pub fn is_kept_without_controller(rules: &Rules, body: &Body) -> bool {
    rules.leader_writes_isr() && matches!(body, Body::AlterPartitionRequest(_))
}

fn because(reason: ChangeReason, rule: Rule, trigger: Option<EventId>) -> ChangeCause {
    ChangeCause {
        reason,
        rule,
        trigger,
    }
}
