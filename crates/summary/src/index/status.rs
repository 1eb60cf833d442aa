//! The faults, the roles and the ISR at one point in a run, and how each event changes them.

use highwater_core::kafka::event::{EventKind, Incident, LinkState, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::scenario::Action;
use highwater_core::sim::Run;

use super::faults::{Links, connects};

/// The faults, the roles and the ISR at one point in a run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterStatus {
    /// The partition according to the controller.
    pub partition: PartitionState,
    /// The brokers that act as leader. A replaced leader keeps doing so until it receives the new
    /// metadata.
    pub leaders: BrokerSet,
    /// The ISR as the elected leader knows it. It can lag behind the controller's ISR.
    pub leader_isr: BrokerSet,
    /// The former leaders, running or down, that the controller has replaced. Each stays here until
    /// it steps down or restarts.
    pub replaced: BrokerSet,
    pub down: BrokerSet,
    /// The brokers that are down after an unclean stop. A broker that was down from the start of
    /// the run is not included.
    pub crashed: BrokerSet,
    /// The brokers that are down after a clean stop.
    pub shut_down: BrokerSet,
    /// The brokers that have lost their disk, and have not started since.
    pub wiped: BrokerSet,
    /// The brokers that still run, but have begun a controlled shutdown.
    pub stopping: BrokerSet,
    /// The brokers that have started, but do not fetch yet because they have not registered.
    pub(crate) registering: BrokerSet,
    /// The brokers whose session has ended, and that the controller has not unfenced since.
    pub fenced: BrokerSet,
    /// The brokers whose process is suspended, as in a long GC pause.
    pub frozen: BrokerSet,
    /// The blackholed brokers, whose network traffic is stalled.
    pub blackholed: BrokerSet,
    /// The brokers whose replica fetching is paused.
    pub paused: BrokerSet,
    /// The followers that gave up because their log is longer than the leader's, and have not
    /// started since. A restart alone does not repair them.
    pub(crate) exited: BrokerSet,
    /// The brokers whose proposals of a new ISR the script holds back, or leaves unanswered.
    isr_changes_held: BrokerSet,
    /// The brokers from which the script holds the controller's metadata back.
    pub metadata_held: BrokerSet,
    pub controller_down: bool,
    /// The brokers whose links to the controller and to every other replica are cut.
    pub(super) isolated: BrokerSet,
    /// Both directions of every link that is cut.
    pub(super) cuts: Links,
    /// The links on which the script holds messages back.
    pub(super) held: Links,
    /// The links whose latency is above `usual_latency`.
    pub(super) slow_links: Links,
    usual_latency: Millis,
    /// The latencies that `slow` steps have set, by (sender, receiver).
    pub(crate) latencies: Map<(Node, Node), Millis>,
    /// The pauses between fetches that `slow-fetch` steps have set. None is zero.
    pub(crate) fetch_delays: Map<BrokerId, Millis>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplicaRole {
    /// The broker is not running.
    Down,
    /// The broker leads, and the controller agrees.
    Leader,
    /// The broker acts as leader, but the controller lists another leader or none.
    StaleLeader,
    /// A follower in the controller's ISR, or a newly elected leader that has not learned of its
    /// election yet.
    InSync,
    /// The broker runs again, but has not registered yet. The controller still lists its previous
    /// process in the ISR, although the new one may have lost records.
    Starting,
    /// The broker follows, and is not in the controller's ISR.
    OutOfSync,
    /// The broker has no replica of the partition.
    Unassigned,
}

impl ClusterStatus {
    /// The broker's role. A broker that is down is [`ReplicaRole::Down`] even while the controller
    /// lists it as leader.
    pub fn role_of(&self, broker: BrokerId) -> ReplicaRole {
        let partition = &self.partition;
        let leads = self.leaders.contains(broker);
        if self.down.contains(broker) {
            ReplicaRole::Down
        } else if leads && partition.leader == Some(broker) {
            ReplicaRole::Leader
        } else if leads {
            ReplicaRole::StaleLeader
        } else if !partition.replicas.contains(&broker) {
            ReplicaRole::Unassigned
        } else if !partition.isr.contains(broker) {
            ReplicaRole::OutOfSync
        } else if self.registering.contains(broker) {
            ReplicaRole::Starting
        } else {
            ReplicaRole::InSync
        }
    }

    /// Whether a broker is running and registered, but does not act as leader.
    pub(crate) fn is_up_without_leading(&self, broker: BrokerId) -> bool {
        [&self.down, &self.registering, &self.leaders]
            .iter()
            .all(|set| !set.contains(broker))
    }

    /// Whether a broker is frozen or blackholed, so that requests to it time out.
    pub fn is_unresponsive(&self, broker: BrokerId) -> bool {
        self.frozen.contains(broker) || self.blackholed.contains(broker)
    }

    /// Whether some broker acts as leader or is about to, and is neither frozen nor blackholed.
    pub fn has_responsive_leader(&self) -> bool {
        let elected = self
            .partition
            .leader
            .filter(|id| self.role_of(*id) == ReplicaRole::InSync);
        self.leaders
            .iter()
            .chain(elected)
            .any(|id| !self.is_unresponsive(id))
    }

    pub fn is_cut(&self, a: Node, b: Node) -> bool {
        self.cuts.contains(&(a, b))
    }

    /// Whether the link holds messages back, in either direction.
    pub fn is_held(&self, a: Node, b: Node) -> bool {
        connects(&self.held, a, b)
    }

    /// Whether the link has more than the usual latency, in either direction.
    pub fn is_slow_link(&self, a: Node, b: Node) -> bool {
        connects(&self.slow_links, a, b)
    }

    /// Whether the link between a node and a broker is cut, or holds messages back in either
    /// direction.
    pub fn is_link_blocked(&self, client: Node, broker: BrokerId) -> bool {
        let broker = Node::Broker(broker);
        self.is_cut(client, broker) || self.is_held(client, broker)
    }

    /// The elected leader, if its link to `node` is [blocked](ClusterStatus::is_link_blocked).
    pub(crate) fn leader_blocked_for(&self, node: Node) -> Option<BrokerId> {
        let leader = self.partition.leader?;
        self.is_link_blocked(node, leader).then_some(leader)
    }

    /// Whether requests of `client` to a broker go unanswered, without the connection being
    /// refused.
    pub fn is_unresponsive_for(&self, client: Node, broker: BrokerId) -> bool {
        let refuses = self.down.contains(broker) || self.is_cut(client, Node::Broker(broker));
        !refuses && (self.is_unresponsive(broker) || self.is_link_blocked(client, broker))
    }

    /// Whether the controller gets no heartbeat from the process that it has registered for a
    /// broker, so that its session runs out.
    pub fn misses_heartbeats(&self, broker: BrokerId) -> bool {
        let link = (Node::Broker(broker), Node::Controller);
        self.down.contains(broker)
            || self.registering.contains(broker)
            || self.is_unresponsive(broker)
            || self.cuts.contains(&link)
            || self.held.contains(&link)
    }

    /// Whether a broker is down, unresponsive or cut off from the rest of the cluster.
    pub(crate) fn is_away(&self, broker: BrokerId) -> bool {
        self.down.contains(broker)
            || self.is_unresponsive(broker)
            || self.is_cut_off_from_cluster(broker)
    }

    pub(crate) fn is_cut_off_from_cluster(&self, broker: BrokerId) -> bool {
        self.isolated.contains(broker) || self.blackholed.contains(broker)
    }

    /// Whether a replica can be in sync without a repair. It may still have to register or catch up.
    pub fn can_replicate(&self, broker: BrokerId) -> bool {
        let is_leaving = self.stopping.contains(broker) && !self.is_shutdown_blocked(broker);
        if self.is_away(broker) || is_leaving || self.is_link_blocked(Node::Controller, broker) {
            return false;
        }

        let fetches = !self.paused.contains(broker);
        match self.partition.leader.filter(|id| !self.is_away(*id)) {
            Some(leader) if leader == broker => true,
            Some(leader) => fetches && !self.is_link_blocked(Node::Broker(broker), leader),
            // A stalled follower works again if it is elected.
            None => fetches || self.partition.isr.contains(broker),
        }
    }

    /// Whether a broker keeps running because no controller hears of its controlled shutdown.
    pub fn is_shutdown_blocked(&self, broker: BrokerId) -> bool {
        let is_unheard = self.controller_down
            || self.blackholed.contains(broker)
            || self.is_link_blocked(Node::Controller, broker);
        self.stopping.contains(broker) && !self.down.contains(broker) && is_unheard
    }

    /// Whether the leader reaches the controller, which has to accept every change of the ISR.
    pub fn can_leader_change_isr(&self) -> bool {
        let reaches_controller = |leader| {
            !self.is_unresponsive(leader)
                && !self.is_link_blocked(Node::Controller, leader)
                && !self.isr_changes_held.contains(leader)
        };
        !self.controller_down && self.partition.leader.is_some_and(reaches_controller)
    }

    /// Whether a follower is down, unregistered, frozen, blackholed, or its link to the elected
    /// leader is cut or held.
    pub fn cannot_reach_leader(&self, follower: BrokerId) -> bool {
        self.down.contains(follower)
            || self.registering.contains(follower)
            || self.is_unresponsive(follower)
            || self.leader_blocked_for(Node::Broker(follower)).is_some()
    }

    /// The status before the first event.
    pub(super) fn initial(run: &Run) -> ClusterStatus {
        let before_first_change = run.infrequent_events().find_map(|event| match &event.kind {
            EventKind::PartitionChanged { before, .. } => Some(&**before),
            _ => None,
        });
        // If the partition never changed, its final state is also its initial one.
        let partition = before_first_change.unwrap_or(&run.last().cluster().controller.partition);
        let replicas = run.scenario.start.iter().flat_map(|start| &start.replicas);
        let down: BrokerSet = replicas.filter(|r| r.down).map(|r| r.broker).collect();

        ClusterStatus {
            leaders: partition
                .leader
                .into_iter()
                .filter(|id| !down.contains(*id))
                .collect(),
            leader_isr: partition.isr.clone(),
            partition: partition.clone(),
            fenced: down.clone(),
            down,
            usual_latency: run.scenario.settings.link_latency,
            ..ClusterStatus::default()
        }
    }

    /// Applies the next event. `action` is the script's latest step, and `replicas` are all brokers
    /// that ever hold a replica. Returns false if the status is certainly unchanged.
    pub(super) fn apply(
        &mut self,
        kind: &EventKind,
        action: Option<&Action>,
        replicas: &[BrokerId],
    ) -> bool {
        match *kind {
            EventKind::Step { .. } => match action {
                // A frozen process does not react to SIGTERM.
                Some(&Action::Stop(id)) if !self.down.contains(id) && !self.frozen.contains(id) => {
                    return self.stopping.insert(id);
                }
                Some(&Action::Slow { from, to, latency }) => {
                    self.latencies.insert((from, to), latency);
                    if latency > self.usual_latency {
                        self.slow_links.insert((from, to));
                    } else {
                        self.slow_links.remove(&(from, to));
                    }
                }
                Some(&Action::SlowFetch {
                    broker,
                    delay: Millis(0),
                }) => {
                    self.fetch_delays.remove(&broker);
                }
                Some(&Action::SlowFetch { broker, delay }) => {
                    self.fetch_delays.insert(broker, delay);
                }
                Some(
                    &(Action::HoldAlterPartition(id) | Action::LoseAlterPartitionResponse(id)),
                ) => return self.isr_changes_held.insert(id),
                Some(&Action::ReleaseAlterPartition(id)) => {
                    return self.isr_changes_held.remove(id);
                }
                Some(&Action::HoldMetadata(id)) => return self.metadata_held.insert(id),
                Some(&Action::DeliverMetadata {
                    broker,
                    count: None,
                }) => return self.metadata_held.remove(broker),
                Some(&Action::Hold { from, to }) => return self.held.insert((from, to)),
                // `release` with a count lets only that many messages through, so it does not end
                // the hold.
                Some(&Action::Release {
                    from,
                    to,
                    count: None,
                }) => return self.held.remove(&(from, to)),
                _ => return false,
            },
            EventKind::ControllerStopped => self.controller_down = true,
            EventKind::ControllerStarted { .. } => self.controller_down = false,
            EventKind::BrokerStopped { broker, how, .. } => {
                self.down.insert(broker);
                self.leaders.remove(broker);
                self.frozen.remove(broker);
                if how == Stop::Clean {
                    self.shut_down.insert(broker);
                } else {
                    self.crashed.insert(broker);
                }
                // A `bounce` step stops the broker uncleanly, but does not cancel a controlled
                // shutdown that has begun.
                if how == Stop::Clean || !matches!(action, Some(Action::Bounce { .. })) {
                    self.stopping.remove(broker);
                }
            }
            EventKind::BrokerStarted { broker, .. } => {
                self.down.remove(broker);
                self.crashed.remove(broker);
                self.shut_down.remove(broker);
                self.wiped.remove(broker);
                self.exited.remove(broker);
                self.replaced.remove(broker);
                // A `bounce` step keeps the broker's registration, so only other starts must
                // register again.
                if !matches!(action, Some(Action::Bounce { .. })) {
                    self.registering.insert(broker);
                }
            }
            EventKind::BrokerExited { broker, hangs, .. } => {
                self.exited.insert(broker);
                if !hangs {
                    self.stopping.insert(broker);
                }
            }
            EventKind::BrokerFenced { broker, .. } => return self.fenced.insert(broker),
            EventKind::BrokerUnfenced { broker, .. } => return self.fenced.remove(broker),
            EventKind::BrokerRegistered { broker, .. } => return self.registering.remove(broker),
            EventKind::PartitionChanged { ref after, .. } => self.apply_partition_change(after),
            EventKind::BecameLeader {
                broker: leader,
                ref isr,
                ..
            }
            | EventKind::IsrLearned {
                leader, ref isr, ..
            }
            | EventKind::IsrAnswered {
                leader,
                result: Ok(ref isr),
            } => {
                if matches!(kind, EventKind::BecameLeader { .. }) {
                    self.leaders.insert(leader);
                }
                if self.partition.leader == Some(leader) {
                    self.leader_isr = isr.clone();
                }
            }
            EventKind::BecameFollower { broker, .. }
            | EventKind::Incident {
                broker,
                what: Incident::ReplicaDeleted,
            } => {
                self.leaders.remove(broker);
                self.replaced.remove(broker);
            }
            EventKind::Incident { broker, what } => {
                return match what {
                    Incident::DiskWiped => self.wiped.insert(broker),
                    Incident::Frozen => self.frozen.insert(broker),
                    Incident::Thawed => self.frozen.remove(broker),
                    Incident::Blackholed => self.blackholed.insert(broker),
                    Incident::Reconnected => self.blackholed.remove(broker),
                    _ => false,
                };
            }
            EventKind::LinkChanged { from, to, state } => {
                // Ignore the `LinkState::Open` that a `release` step emits, because a cut link
                // stays cut.
                let is_release = matches!(
                    action,
                    Some(Action::Release { .. } | Action::ReleaseAlterPartition(_))
                );
                if !is_release {
                    self.apply_link_change(from, to, state);
                    self.isolated = self.find_isolated_brokers(replicas);
                }
            }
            _ => return false,
        }
        true
    }

    fn apply_partition_change(&mut self, after: &PartitionState) {
        if after.leader != self.partition.leader {
            let replaced = self.replaced.iter().chain(self.partition.leader);
            self.replaced = replaced.filter(|id| Some(*id) != after.leader).collect();
            self.leader_isr = after.isr.clone();
        }
        self.partition = after.clone();
    }

    fn apply_link_change(&mut self, from: Node, to: Node, state: LinkState) {
        match (state, from) {
            (LinkState::FetchPaused, Node::Broker(broker)) => {
                self.paused.insert(broker);
            }
            (LinkState::FetchResumed, Node::Broker(broker)) => {
                self.paused.remove(broker);
            }
            (LinkState::Cut, _) => self.cuts.extend([(from, to), (to, from)]),
            (LinkState::Open, _) => {
                self.cuts.remove(&(from, to));
                self.cuts.remove(&(to, from));
            }
            _ => {}
        }
    }

    fn find_isolated_brokers(&self, replicas: &[BrokerId]) -> BrokerSet {
        let is_isolated = |broker: &BrokerId| {
            let others = replicas.iter().filter(|other| *other != broker);
            let mut peers = others.copied().map(Node::Broker).chain([Node::Controller]);
            peers.all(|peer| self.is_cut(Node::Broker(*broker), peer))
        };
        let ends = self.cuts.iter().filter_map(|link| match link.0 {
            Node::Broker(id) => Some(id),
            _ => None,
        });
        ends.filter(is_isolated).collect()
    }
}
