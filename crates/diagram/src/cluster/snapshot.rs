//! The values of the cluster view, as a pure function of a run and an instant.

use highwater_core::kafka::broker::{Broker, Process};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{EventKind, TransactionState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::settings::{Acks, FetchMode, Isolation};
use highwater_core::scenario::Script;
use highwater_core::sim::{Instant, Run, Simulation};

use super::clients::{self, Consumer, Sent};
use super::history;
use super::log::{self, Cell};
use super::network::{self, Flight, Link};
use super::parts::Parts;
use super::zones::Zones;

/// The usual number of cells drawn for each log. A cell covers one or more offsets.
pub const COLUMNS: u64 = 7;

/// A broker and its replica of the partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    /// The broker.
    pub id: BrokerId,
    /// The index of the broker's colour, from 1 to 5. The timelines use the same colour.
    pub hue: usize,
    /// The state of the broker's process.
    pub process: Process,
    /// The leader epoch, if the broker believes that it is the leader. The controller may since have elected another.
    pub leading: Option<LeaderEpoch>,
    /// Whether the broker is running and follows a leader.
    pub follows: bool,
    /// Whether the controller has fenced the broker.
    pub fenced: bool,
    /// Whether the broker's process is paused.
    pub frozen: bool,
    /// Whether all of the broker's network traffic is stalled, without any connection closing.
    pub blackholed: bool,
    /// Whether the script has paused the broker's replica fetching.
    pub paused: bool,
    /// Whether the broker fetches with a delay.
    pub slow: bool,
    /// The nodes the broker cannot reach.
    pub cut_from: Vec<Node>,
    /// The broker's log start offset.
    pub log_start: Offset,
    /// The broker's last stable offset.
    pub lso: Offset,
    /// The broker's own high watermark.
    pub hw: Offset,
    /// The broker's log end offset.
    pub leo: Offset,
    /// The broker's LEO according to the leader: the offset of its last fetch.
    pub reported_leo: Option<Offset>,
    /// The broker's log, split into cells. The cells cover the same offset ranges in every replica.
    pub cells: Vec<Cell>,
}

impl Replica {
    fn new(simulation: &Simulation, broker: &Broker, row: usize, cells: Vec<Cell>) -> Replica {
        let node = Node::Broker(broker.id);
        let registration = simulation.cluster.controller.brokers.get(&broker.id);
        let cluster = &simulation.cluster;
        let leader = cluster
            .controller
            .partition
            .leader
            .and_then(|id| cluster.broker(id)?.leader());
        Replica {
            id: broker.id,
            hue: (row + 1).min(5),
            process: broker.process,
            frozen: simulation.is_frozen(broker.id),
            blackholed: simulation.is_blackholed(broker.id),
            leading: broker.leader().map(|leader| leader.epoch),
            follows: broker.is_up()
                && broker
                    .follower()
                    .is_some_and(|follower| follower.leader.is_some()),
            fenced: registration.is_none_or(|registration| registration.fenced),
            paused: network::is_paused(simulation, node),
            slow: broker.fetch_delay > Millis(0),
            cut_from: simulation
                .network
                .cuts()
                .filter(|(from, _)| *from == node)
                .map(|(_, to)| to)
                .collect(),
            log_start: broker.log.log_start(),
            // After a power loss the checkpointed HW can exceed the LEO. Kafka caps it when it loads the log.
            lso: broker.log.lso().min(broker.leo()),
            hw: broker.hw().min(broker.leo()),
            leo: broker.leo(),
            reported_leo: leader.and_then(|leader| leader.followers.get(&broker.id)?.leo),
            cells,
        }
    }

    /// Whether the broker's process is running.
    pub fn is_up(&self) -> bool {
        self.process != Process::Down
    }

    /// The number of cells in the drawing of this log that start before `offset`.
    pub fn column(&self, offset: Offset) -> usize {
        self.cells
            .partition_point(|cell| cell.offsets.start < offset)
    }
}

/// The cluster at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterSnapshot {
    /// The simulated time of the snapshot.
    pub at: Millis,
    /// The partition according to the controller.
    pub partition: PartitionState,
    /// Whether the controller is running.
    pub controller_up: bool,
    /// The topic's `min.insync.replicas`, according to the controller.
    pub min_isr: u32,
    /// The ISR that a write needs. Newer releases cap `min_isr` at the replication factor.
    pub needed_isr: u32,
    /// The producer's `acks`.
    pub acks: Acks,
    /// The in-sync followers that have not confirmed the oldest write that waits at the leader.
    pub awaited: BrokerSet,
    /// Whether the consumer reads with `read_committed`.
    pub reads_committed: bool,
    /// The replicas. Their order never changes during a run.
    pub brokers: Vec<Replica>,
    /// The brokers that hold no replica.
    pub spare_brokers: Vec<BrokerId>,
    /// Whether followers fetch only when the script tells them to.
    pub manual_fetch: bool,
    /// The producer's most recent sends.
    pub sends: Vec<Sent>,
    /// Whether the producer made earlier sends that `sends` omits.
    pub earlier_sends: bool,
    /// Whether the producer has an open transaction.
    pub in_transaction: bool,
    /// The consumer's source broker and the records that it has read.
    pub consumer: Consumer,
    /// The connections that carry records.
    pub links: Vec<Link>,
    /// The messages in flight: the oldest for each sender and receiver.
    pub flights: Vec<Flight>,
    /// The zones and voters.
    pub zones: Zones,
}

fn awaited(cluster: &Cluster) -> Option<BrokerSet> {
    let partition = &cluster.controller.partition;
    let leader = cluster.broker(partition.leader?)?.leader()?;
    let required = leader.parked.first()?.required;
    let is_behind = |id: &BrokerId| {
        leader
            .followers
            .get(id)
            .is_some_and(|follower| follower.leo < Some(required))
    };
    Some(partition.isr.iter().filter(is_behind).collect())
}

/// A row of the cluster view.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Row {
    /// A client, a broker or the controller.
    Node(Node),
    /// The heading of the zone with this index, which its brokers follow.
    Zone(usize),
}

impl ClusterSnapshot {
    /// Takes a snapshot with about `columns` cells per log.
    pub fn new(run: &Run, instant: Instant, columns: u64) -> ClusterSnapshot {
        let simulation = &run.at(instant).simulation;
        let cluster = &simulation.cluster;
        let partition = &cluster.controller.partition;
        let events = history::events(run, instant);

        let ids = run.scenario.all_replicas();
        let replicas: Vec<_> = ids
            .iter()
            .zip(history::batches(run, events, &ids))
            .filter_map(|(id, history)| Some((cluster.broker(*id)?, history)))
            .collect();
        let logs: Vec<_> = replicas
            .iter()
            .map(|(broker, history)| (&broker.log, history.as_slice()))
            .collect();
        let columns = log::columns(&logs, columns);
        let brokers = replicas.iter().enumerate().map(|(row, (broker, history))| {
            let cells = columns
                .iter()
                .map(|column| Cell::new(&broker.log, history, column.clone()));
            Replica::new(simulation, broker, row, cells.collect())
        });

        let consumer = Consumer::new(run, cluster, events);
        let followers = replicas
            .iter()
            .filter_map(|(broker, _)| Some((Node::Broker(broker.id), broker.follower()?.leader)));
        let links = followers
            .chain([
                (Node::Producer, partition.leader),
                (Node::Consumer, consumer.source),
            ])
            .filter_map(|(from, to)| Some(Link::new(simulation, from, Node::Broker(to?))));
        let (sends, earlier_sends) = clients::sends(cluster, events);
        let in_transaction = events.iter().rev().find_map(|event| match event.kind {
            EventKind::TransactionChanged { state, .. } => Some(state == TransactionState::Began),
            _ => None,
        });
        let began_in_transaction = run
            .scenario
            .start
            .as_ref()
            .is_some_and(|start| start.open_transaction.is_some());
        ClusterSnapshot {
            at: instant.at,
            partition: partition.clone(),
            controller_up: cluster.controller.running,
            min_isr: cluster.controller.config.min_insync_replicas,
            needed_isr: (cluster.settings)
                .effective_min_isr(cluster.controller.config.min_insync_replicas),
            acks: cluster.settings.acks,
            awaited: awaited(cluster).unwrap_or_default(),
            reads_committed: cluster.settings.isolation == Isolation::ReadCommitted,
            brokers: brokers.collect(),
            spare_brokers: cluster
                .brokers
                .iter()
                .map(|broker| broker.id)
                .filter(|id| !partition.replicas.contains(id))
                .collect(),
            manual_fetch: cluster.settings.fetch_mode == FetchMode::Manual,
            sends,
            earlier_sends,
            in_transaction: in_transaction.unwrap_or(began_in_transaction),
            links: links.collect(),
            consumer,
            flights: network::flights(run, simulation, events, instant.at),
            zones: Zones::default(),
        }
    }

    /// Like [`ClusterSnapshot::new`], with the zones and voters of the script that ran.
    pub fn with_zones(
        script: &Script,
        run: &Run,
        instant: Instant,
        columns: u64,
    ) -> ClusterSnapshot {
        let snapshot = ClusterSnapshot::new(run, instant, columns);
        ClusterSnapshot {
            zones: Zones::new(script, run, instant, snapshot.controller_up),
            ..snapshot
        }
    }

    /// The replica on `node`, if it is a broker that has one.
    pub fn replica(&self, node: Node) -> Option<&Replica> {
        self.brokers
            .iter()
            .find(|replica| Node::Broker(replica.id) == node)
    }

    /// The nodes to draw, from top to bottom.
    pub fn rows(&self, parts: Parts) -> Vec<Node> {
        let brokers = self.brokers.iter().map(|replica| replica.id).filter(|id| {
            parts.followers || self.partition.leader.is_none_or(|leader| leader == *id)
        });
        let mut rows = Vec::from_iter(parts.producer.then_some(Node::Producer));
        rows.extend(brokers.map(Node::Broker));
        rows.extend(parts.consumer.then_some(Node::Consumer));
        rows.extend(parts.controller.then_some(Node::Controller));
        rows
    }

    /// Like [`ClusterSnapshot::rows`], with the brokers grouped under their zones. Those without a zone come first.
    pub fn grouped_rows(&self, parts: Parts) -> Vec<Row> {
        let headings = (0..self.zones.all.len()).map(Row::Zone);
        let mut rows = Vec::from_iter(headings.chain(self.rows(parts).into_iter().map(Row::Node)));
        rows.sort_by_key(|row| match *row {
            Row::Node(Node::Producer) => (0, None),
            Row::Node(Node::Broker(broker)) => (1, self.zones.index_of(broker)),
            Row::Zone(index) => (1, Some(index)),
            Row::Node(_) => (2, None),
        });
        rows
    }

    /// Whether the displayed log cells hold records from more than one leader epoch.
    pub fn epochs_differ(&self) -> bool {
        let cells = self.brokers.iter().flat_map(|replica| &replica.cells);
        let mut epochs = cells
            .filter(|cell| cell.payload.is_some())
            .map(|cell| cell.epoch);
        epochs
            .next()
            .is_some_and(|first| epochs.any(|epoch| epoch != first))
    }
}
