//! Says what each ribbon and each line of the plot must show, from the simulator's states and
//! without the run's index.

use std::collections::BTreeMap;

use highwater_core::kafka::broker::{Broker, Process};
use highwater_core::kafka::context::Context;
use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::FetchMode;
use highwater_core::scenario::Action;
use highwater_core::sim::{Run, Simulation};

use crate::Case;

/// One fact about a broker or the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tag {
    Leader,
    StaleLeader,
    InSync,
    Starting,
    OutOfSync,
    InElr,
    ShutDown,
    Crashed,
    DiskLost,
    Down,
    Frozen,
    CutOff,
    LinkHeld,
    Stalled,
    ShuttingDown,
    Slow,
    NoLeader,
    BelowMinIsr,
}

pub type Tags = Vec<Tag>;
/// The times at which a value changes, each with the new one.
pub type Changes<T> = Vec<(Millis, T)>;

/// The value after all events of the millisecond `at`. `None` before the first event.
pub fn value_at<T>(changes: &Changes<T>, at: Millis) -> Option<&T> {
    let count = changes.partition_point(|(time, _)| *time <= at);
    changes[..count].last().map(|(_, value)| value)
}

/// The states of the replicas and of the partition during a run.
#[derive(Default)]
pub struct History {
    pub replicas: BTreeMap<BrokerId, Replica>,
    pub partition: Changes<Tags>,
}

#[derive(Default)]
pub struct Replica {
    pub tags: Changes<Tags>,
    /// `None` while it acts as leader, or the elected leader does not.
    pub lags: Changes<Option<Lags>>,
}

/// How far a replica's HW and LEO are behind the leader's.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Lags {
    /// `None` if it is down with an empty log. A wipe then resets its last HW without an event.
    pub hw: Option<u64>,
    pub leo: u64,
}

pub fn run_with_history(case: &Case) -> (Run, History) {
    let replicas = case.all_replicas();
    let mut history = History::default();
    let mut past = Past::default();

    let run = case.run_watched(&mut |simulation, events| {
        past.catch_up(case, events);
        let now = simulation.now;
        for broker in replicas
            .iter()
            .filter_map(|id| simulation.cluster.broker(*id))
        {
            let replica = history.replicas.entry(broker.id).or_default();
            note(
                &mut replica.tags,
                now,
                broker_tags(simulation, broker, &replicas, &past),
            );
            note(&mut replica.lags, now, lags_of(simulation, broker));
        }
        note(&mut history.partition, now, partition_tags(simulation));
    });
    (run, history)
}

fn note<T: PartialEq>(changes: &mut Changes<T>, now: Millis, value: T) {
    changes.pop_if(|(at, _)| *at == now);
    if changes.last().is_none_or(|(_, before)| *before != value) {
        changes.push((now, value));
    }
}

fn lags_of(simulation: &Simulation, own: &Broker) -> Option<Lags> {
    let cluster = &simulation.cluster;
    let partition = &cluster.controller.partition;
    let leader = cluster.broker(partition.leader?)?;
    let leads = |broker: &Broker| broker.is_up() && broker.leader().is_some();
    (leads(leader) && !leads(own) && partition.replicas.contains(&own.id)).then(|| Lags {
        hw: (own.is_up() || own.leo().0 > 0).then(|| leader.hw().since(own.hw())),
        leo: leader.leo().since(own.leo()),
    })
}

/// The facts that only events give.
#[derive(Default)]
struct Past {
    event_count: usize,
    is_clean_stop: Map<BrokerId, bool>,
    is_paused: Map<Node, bool>,
    registered: BrokerSet,
    wiped: BrokerSet,
    latencies: Map<(Node, Node), Millis>,
}

impl Past {
    /// Whether the broker has started, and the controller has not accepted its registration.
    fn is_unregistered(&self, broker: &Broker) -> bool {
        broker.process == Process::Registering && !self.registered.contains(broker.id)
    }

    fn catch_up(&mut self, case: &Case, events: &[Event]) {
        let mut is_bounce = false;
        for event in &events[self.event_count..] {
            match event.kind {
                EventKind::Step { step } => {
                    is_bounce = matches!(case.steps[step as usize].action, Action::Bounce { .. })
                }
                EventKind::BrokerStopped { broker, how, .. } => {
                    self.is_clean_stop.insert(broker, how == Stop::Clean);
                    // A `bounce` step keeps the registration.
                    if !is_bounce {
                        self.registered.remove(broker);
                    }
                }
                EventKind::Incident {
                    broker,
                    what: Incident::DiskWiped,
                } => {
                    self.wiped.insert(broker);
                }
                EventKind::BrokerStarted { broker, .. } => {
                    self.wiped.remove(broker);
                }
                EventKind::BrokerRegistered { broker, .. } => {
                    self.registered.insert(broker);
                }
                EventKind::LinkChanged { from, to, state } => match state {
                    LinkState::Slow(latency) => {
                        self.latencies.insert((from, to), latency);
                    }
                    LinkState::FetchPaused | LinkState::FetchResumed => {
                        self.is_paused.insert(from, state == LinkState::FetchPaused);
                    }
                    _ => {}
                },
                _ => {}
            }
        }
        self.event_count = events.len();
    }
}

fn broker_tags(
    simulation: &Simulation,
    broker: &Broker,
    replicas: &[BrokerId],
    past: &Past,
) -> Tags {
    let partition = &simulation.cluster.controller.partition;
    let id = broker.id;
    let mut tags = Vec::new();

    if broker.is_up() {
        tags.extend(match broker.leader() {
            Some(_) if partition.leader == Some(id) => Some(Tag::Leader),
            Some(_) => Some(Tag::StaleLeader),
            None if !partition.replicas.contains(&id) => None,
            None if !partition.isr.contains(id) => Some(Tag::OutOfSync),
            None if past.is_unregistered(broker) => Some(Tag::Starting),
            None => Some(Tag::InSync),
        });
        tags.extend(worst_fault(simulation, broker, replicas, past));
    } else {
        tags.push(match past.is_clean_stop.get(&id) {
            _ if past.wiped.contains(id) => Tag::DiskLost,
            Some(true) => Tag::ShutDown,
            Some(false) => Tag::Crashed,
            None => Tag::Down,
        });
    }
    tags.extend(
        partition
            .elr
            .minus(&partition.isr)
            .contains(id)
            .then_some(Tag::InElr),
    );
    tags
}

fn worst_fault(
    simulation: &Simulation,
    broker: &Broker,
    replicas: &[BrokerId],
    past: &Past,
) -> Option<Tag> {
    let Simulation {
        cluster, network, ..
    } = simulation;
    let (id, node) = (broker.id, Node::Broker(broker.id));
    let partition = &cluster.controller.partition;
    let leader = partition.leader.map(Node::Broker);
    let follows = broker.leader().is_none();

    let is_isolated = |own: Node| {
        let peers = replicas.iter().copied().map(Node::Broker);
        let mut peers = peers.chain([Node::Controller]);
        peers.all(|peer| peer == own || network.is_cut(own, peer))
    };
    // Only links to the leader carry anything between brokers. Their fault is the follower's, unless
    // the leader alone is isolated, or alone has that fault towards every other replica.
    let has_link = |has_fault: &dyn Fn(Node, Node) -> bool| {
        let is_faulty = |a, b| has_fault(a, b) || has_fault(b, a);
        let extent = |own: Node| {
            let mut peers = partition.replicas.iter().copied().map(Node::Broker);
            let affects_all = peers.all(|peer| peer == own || is_faulty(own, peer));
            (is_isolated(own), affects_all)
        };
        let mut brokers = cluster.brokers.iter().map(|other| Node::Broker(other.id));
        let has_own = match leader {
            Some(leader) if leader == node => {
                brokers.any(|peer| is_faulty(node, peer) && extent(node) > extent(peer))
            }
            Some(leader) => is_faulty(node, leader) && extent(node) >= extent(leader),
            None => false,
        };
        let others = [Node::Controller, Node::Producer, Node::Consumer];
        has_own || others.into_iter().any(|peer| is_faulty(node, peer))
    };
    let is_cut_off = simulation.is_blackholed(id) || has_link(&|a, b| network.is_cut(a, b));

    // Manual fetching holds every follower, which is no fault.
    let is_paused = network.gates.get(&id).is_some_and(|gate| gate.held)
        && (cluster.settings.fetch_mode != FetchMode::Manual
            || past.is_paused.get(&node) == Some(&true));

    let usual = cluster.settings.link_latency;
    let has_slow_link = has_link(&|a, b| past.latencies.get(&(a, b)) > Some(&usual));

    let faults = [
        (simulation.is_frozen(id), Tag::Frozen),
        (is_cut_off, Tag::CutOff),
        (has_link(&|a, b| network.is_held(a, b)), Tag::LinkHeld),
        (follows && is_paused, Tag::Stalled),
        (broker.process == Process::ShuttingDown, Tag::ShuttingDown),
        (
            has_slow_link || (follows && broker.fetch_delay > Millis(0)),
            Tag::Slow,
        ),
    ];
    faults.into_iter().find_map(|(has, tag)| has.then_some(tag))
}

fn partition_tags(simulation: &Simulation) -> Tags {
    let Simulation {
        cluster, network, ..
    } = simulation;
    let serves = |broker: &&Broker| {
        let node = Node::Broker(broker.id);
        let is_blocked = |client| {
            network.is_cut(client, node)
                || network.is_held(client, node)
                || network.is_held(node, client)
        };
        let has_client = !is_blocked(Node::Producer) || !is_blocked(Node::Consumer);
        has_client && !simulation.is_unresponsive(broker.id)
    };
    let elected = cluster.controller.partition.leader;
    let broker = elected.and_then(|id| cluster.broker(id)).filter(serves);
    let Some((broker, leader)) = broker.zip(broker.and_then(Broker::leader)) else {
        return vec![Tag::NoLeader];
    };

    let context = Context {
        settings: &cluster.settings,
        now: simulation.now,
    };
    if leader.committed_isr.len() < broker.effective_min_isr(&context) as usize {
        vec![Tag::BelowMinIsr]
    } else {
        Vec::new()
    }
}
