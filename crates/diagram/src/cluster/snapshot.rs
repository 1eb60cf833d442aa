//! The values of the cluster view, as a pure function of a run and an instant.

use highwater_core::kafka::broker::{Broker, Process};
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind, Stop, TransactionState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::record::Payload;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Acks, Isolation};
use highwater_core::scenario::Script;
use highwater_core::sim::{Instant, Run, Simulation};
use highwater_summary::{BrokerFault, ClusterStatus, ElectionKind, RunIndex};

use super::clients::{self, Consumer, Sent};
use super::history;
use super::log::{self, Cell};
use super::network::{self, Flight, FlightState, Link};
use super::records::{RecordRows, RowSource};
use super::timer::{self, Timer, TimerKind};
use super::zones::{self, Zones};
use crate::marks::logs_have_epochs;
use crate::part::{FigurePart, Mask, Parts};

/// The default number of cells in the drawing of a long log. A cell can cover several offsets.
pub const COLUMNS: u64 = 7;

/// How a snapshot shows records.
pub enum LogStyle<'a> {
    /// Long logs have about this many cells.
    Cells(u64),
    RecordRows(RowSource<'a>),
    /// For the stage. Long logs have about this many cells, and `None` gives record rows.
    Stage(RowSource<'a>, Option<u64>),
}

/// A broker and its replica of the partition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Replica {
    pub id: BrokerId,
    pub process: Process,
    /// How the broker last stopped. See [`history::last_stop`].
    pub last_stop: Option<Stop>,
    /// The leader epoch, if the broker believes that it is the leader. The controller may since
    /// have elected another.
    pub leading: Option<LeaderEpoch>,
    /// Whether the broker is running and follows a leader.
    pub follows: bool,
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
    /// The faults that are shown on the broker, the worst first.
    pub faults: Vec<BrokerFault>,
    pub log_start: Offset,
    /// The broker's last stable offset.
    pub lso: Offset,
    /// Whether the LSO is drawn even where it equals the HW, as it is on the leader of a run with
    /// transactions.
    pub always_shows_lso: bool,
    /// The broker's own high watermark.
    pub hw: Offset,
    /// The broker's log end offset.
    pub leo: Offset,
    /// The broker's LEO according to the leader, if that is below `leo`.
    pub reported_leo: Option<Offset>,
    /// The broker's log, split into cells. The cells cover the same offset ranges in every replica.
    /// Empty if the broker never holds a replica, or has a record row instead.
    pub cells: Vec<Cell>,
    has_log: bool,
}

impl Replica {
    fn new(
        run: &Run,
        simulation: &Simulation,
        events: &[Event],
        status: &ClusterStatus,
        broker: &Broker,
    ) -> Replica {
        let node = Node::Broker(broker.id);
        let registration = simulation.cluster.controller.brokers.get(&broker.id);

        Replica {
            id: broker.id,
            process: broker.process,
            last_stop: history::last_stop(events, broker.id),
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
            faults: status.faults_of(broker.id),
            log_start: broker.log.log_start(),
            // After a power loss the checkpointed HW can exceed the LEO. Kafka caps it when it
            // loads the log.
            lso: broker.log.lso().min(broker.leo()),
            always_shows_lso: broker.leader().is_some() && has_transactions(run),
            hw: broker.hw().min(broker.leo()),
            leo: broker.leo(),
            reported_leo: outdated_leo(&simulation.cluster, broker),
            cells: Vec::new(),
            has_log: run.scenario.all_replicas().contains(&broker.id),
        }
    }

    pub fn is_up(&self) -> bool {
        self.process != Process::Down
    }

    pub fn has_log(&self) -> bool {
        self.has_log
    }

    /// Whether the broker is running, but the rest of the cluster hears nothing from it.
    pub fn is_unresponsive(&self) -> bool {
        self.is_up()
            && (self.frozen || self.blackholed || self.faults.contains(&BrokerFault::Isolated))
    }

    /// Whether an open question hides the broker's HW.
    pub fn is_hw_masked(&self, parts: Parts) -> bool {
        parts.masks(if self.leading.is_some() {
            Mask::LeaderHw
        } else {
            Mask::FollowerHw
        })
    }

    /// Whether an open question hides the broker's LEO.
    pub fn is_leo_masked(&self, parts: Parts) -> bool {
        parts.masks(if self.leading.is_some() {
            Mask::LeaderLeo
        } else {
            Mask::FollowerLeo
        })
    }

    /// The number of cells in the drawing of this log that start before `offset`.
    pub fn column(&self, offset: Offset) -> usize {
        self.cells
            .partition_point(|cell| cell.offsets.start < offset)
    }

    /// The total width of the log's first `columns` cells, in [slots](Cell::slots).
    pub fn slots_before(&self, columns: usize) -> usize {
        self.cells.iter().take(columns).map(|cell| cell.slots).sum()
    }
}

/// Everything that the cluster view shows at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterSnapshot {
    pub at: Millis,
    /// The partition according to the controller.
    pub partition: PartitionState,
    pub controller_up: bool,
    pub controller_kind: ControllerKind,
    /// The topic's `min.insync.replicas`, according to the controller.
    pub min_isr: u32,
    /// The ISR size that an `acks=all` write needs: `min.insync.replicas`, which Kafka 3.7 and
    /// later cap at the replication factor.
    pub needed_isr: u32,
    pub acks: Acks,
    /// The in-sync followers that the leader's oldest pending write is waiting for.
    pub awaited_followers: BrokerSet,
    pub reads_committed: bool,
    /// The replicas, then the other brokers that [`ClusterSnapshot::with_zones`] adds. Their order
    /// never changes during a run.
    pub brokers: Vec<Replica>,
    /// The brokers that hold no replica.
    pub spare_brokers: Vec<BrokerId>,
    /// The session and replica lag countdowns to show, earliest deadline first.
    pub timers: Vec<Timer>,
    /// How the leader was elected. `None` without a leader, and for the run's first.
    pub election: Option<ElectionKind>,
    /// Whether the release stores leader epochs in its logs.
    pub has_epochs: bool,
    /// Whether any log has been truncated so far.
    pub has_truncation: bool,
    /// The producer's most recent sends.
    pub sends: Vec<Sent>,
    /// Whether the producer made earlier sends that `sends` omits.
    pub has_earlier_sends: bool,
    pub in_transaction: bool,
    pub consumer: Consumer,
    /// The connections that carry records.
    pub links: Vec<Link>,
    /// The messages in flight: the oldest for each sender and receiver.
    pub flights: Vec<Flight>,
    /// The zones and controller quorum voters. Empty unless the snapshot comes from
    /// [`ClusterSnapshot::with_zones`].
    pub zones: Zones,
    /// The record rows. They replace the cells, `sends` and the consumer's lists of records.
    pub records: Option<RecordRows>,
    /// The same facts for the labels of a stage that draws cells.
    cell_facts: Option<RecordRows>,
    /// Whether the snapshot is for the stage, which has one line and one label for each node.
    pub is_stage: bool,
}

/// A follower's LEO according to the leader, if the follower has appended records since its last
/// fetch. The leader computes the HW from that LEO, so it explains a HW below every log's end.
pub(crate) fn outdated_leo(cluster: &Cluster, follower: &Broker) -> Option<Offset> {
    let leader = cluster.broker(cluster.controller.partition.leader?)?;
    let reported = leader.leader()?.followers.get(&follower.id)?.leo;
    reported.filter(|leo| *leo < follower.leo())
}

/// The in-sync followers that have not reported the LEO that the oldest pending write requires.
fn awaited_followers(cluster: &Cluster) -> Option<BrokerSet> {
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

fn starts_in_transaction(run: &Run) -> bool {
    let start = run.scenario.start.as_ref();
    start.is_some_and(|start| start.open_transaction.is_some())
}

fn is_in_transaction(run: &Run, events: &[Event]) -> bool {
    let last_state = events.iter().rev().find_map(|event| match event.kind {
        EventKind::TransactionChanged { state, .. } => Some(state),
        _ => None,
    });
    match last_state {
        Some(state) => state == TransactionState::Began,
        None => starts_in_transaction(run),
    }
}

fn has_transactions(run: &Run) -> bool {
    let is_transaction = |event: &Event| matches!(event.kind, EventKind::TransactionChanged { .. });
    starts_in_transaction(run) || run.events.iter().any(is_transaction)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Row {
    /// A client, a broker or the controller.
    Node(Node),
    /// The heading of the zone with this index in [`Zones::all`]. The rows of the zone's brokers
    /// come after it.
    Zone(usize),
}

impl ClusterSnapshot {
    /// Takes a snapshot in which long logs have about `columns` cells. It indexes the run anew, so
    /// use [`ClusterSnapshot::with_zones`] for the frames of playback.
    pub fn new(run: &Run, instant: Instant, columns: u64) -> ClusterSnapshot {
        let style = LogStyle::Cells(columns);
        ClusterSnapshot::with_brokers(run, &RunIndex::new(run), instant, style, &[])
    }

    /// Takes a snapshot that also has `others`, which are brokers without a replica.
    fn with_brokers(
        run: &Run,
        index: &RunIndex,
        instant: Instant,
        style: LogStyle<'_>,
        others: &[BrokerId],
    ) -> ClusterSnapshot {
        let simulation = &history::state_at(run, instant).simulation;
        let cluster = &simulation.cluster;
        let partition = &cluster.controller.partition;
        let events = history::events(run, instant);
        let changes = index.partition_changes_in(events);
        let leader_change = changes.iter().rfind(|change| change.changes_leader());

        let ids = run.scenario.all_replicas();
        let replicas: Vec<&Broker> = ids.iter().filter_map(|id| cluster.broker(*id)).collect();
        let status = index.status_after_events(events.len() as u32);
        let others = others.iter().filter_map(|id| cluster.broker(*id));
        let mut brokers: Vec<_> = replicas
            .iter()
            .copied()
            .chain(others)
            .map(|broker| Replica::new(run, simulation, events, status, broker))
            .collect();

        let (columns, source) = match style {
            LogStyle::Cells(columns) => (Some(columns), None),
            LogStyle::RecordRows(source) => (None, Some(source)),
            LogStyle::Stage(source, columns) => (columns, Some(source)),
        };
        let mut records = source.map(|it| RecordRows::new(run, it, instant, cluster, events));
        let cell_facts = records.take_if(|_| columns.is_some());

        let (consumer, (sends, has_earlier_sends)) = if let Some(columns) = columns {
            let mut logs = log::cells(run, cluster, events, &replicas, columns);
            if let Some(rows) = &cell_facts {
                log::mark_losses(&mut logs, rows);
            }
            for (replica, cells) in brokers.iter_mut().zip(logs) {
                replica.cells = cells;
            }
            let consumer = Consumer::new(run, cluster, events);
            (consumer, clients::sends(cluster, events))
        } else {
            let consumer = Consumer::without_records(run, cluster, events);
            (consumer, (Vec::new(), false))
        };

        // Show no timers after the end of the run, where heartbeats stop and every session would
        // seem to expire. The playhead gets there when this run is compared with a longer one.
        let mut timers = Vec::new();
        if instant.at <= run.end {
            for replica in &brokers {
                timers.extend(timer::timers_to_show(
                    simulation, status, replica, changes, instant.at,
                ));
            }
        }
        timers.sort_by_cached_key(|timer| timer.deadline);

        let producer_target = clients::producer_target(run, cluster, events);
        let followers = replicas
            .iter()
            .filter_map(|broker| Some((Node::Broker(broker.id), broker.follower()?.leader)));
        let links = followers
            .chain([
                (Node::Producer, producer_target),
                (Node::Consumer, consumer.source),
            ])
            .filter_map(|(from, to)| Some(Link::new(simulation, status, from, Node::Broker(to?))));

        ClusterSnapshot {
            at: instant.at,
            partition: partition.clone(),
            controller_up: cluster.controller.running,
            min_isr: cluster.controller.config.min_insync_replicas,
            needed_isr: cluster
                .settings
                .effective_min_isr(cluster.controller.config.min_insync_replicas),
            acks: cluster.settings.acks,
            awaited_followers: awaited_followers(cluster).unwrap_or_default(),
            reads_committed: cluster.settings.isolation == Isolation::ReadCommitted,
            brokers,
            spare_brokers: cluster
                .brokers
                .iter()
                .map(|broker| broker.id)
                .filter(|id| !partition.replicas.contains(id))
                .collect(),
            timers,
            election: leader_change.and_then(|change| Some(change.election?.kind)),
            has_epochs: logs_have_epochs(&cluster.settings),
            controller_kind: cluster.settings.rules.controller,
            has_truncation: events.iter().any(
                |event| matches!(event.kind, EventKind::Truncated { from, to, .. } if to < from),
            ),
            sends,
            has_earlier_sends,
            in_transaction: is_in_transaction(run, events),
            links: links.collect(),
            consumer,
            flights: network::flights(run, simulation, events, instant.at),
            zones: Zones::default(),
            records,
            cell_facts,
            is_stage: matches!(style, LogStyle::Stage(..)),
        }
    }

    /// Like [`ClusterSnapshot::new`], but also fills in the zones and controller quorum voters that
    /// `script` declares.
    pub fn with_zones(
        script: &Script,
        run: &Run,
        index: &RunIndex,
        instant: Instant,
        style: LogStyle<'_>,
    ) -> ClusterSnapshot {
        let others = zones::brokers_without_replica(script, &run.scenario.all_replicas());
        let snapshot = ClusterSnapshot::with_brokers(run, index, instant, style, &others);
        ClusterSnapshot {
            zones: Zones::new(script, run, instant, snapshot.controller_up),
            ..snapshot
        }
    }

    /// Who has which record. The stage knows this in both notations.
    pub fn record_facts(&self) -> Option<&RecordRows> {
        self.records.as_ref().or(self.cell_facts.as_ref())
    }

    /// Removes all of `flights` except the messages that an injected fault is delaying.
    pub fn keep_only_held_messages(&mut self) {
        self.flights
            .retain(|flight| flight.state == FlightState::Held);
    }

    /// The messages whose sender and receiver are both drawn. The controller's are left out while
    /// they could answer a question.
    pub fn shown_flights(&self, parts: Parts) -> Vec<Flight> {
        if !parts.has(FigurePart::Messages) {
            return Vec::new();
        }

        let mut nodes = self.rows(parts);
        if parts.masks(Mask::ControllerReasons) {
            nodes.retain(|node| *node != Node::Controller);
        }
        let is_shown = |flight: &&Flight| {
            nodes.contains(&flight.message.from) && nodes.contains(&flight.message.to)
        };
        self.flights.iter().filter(is_shown).cloned().collect()
    }

    /// Whether the controller has elected a running broker that has not yet taken up the leader
    /// role.
    pub fn is_leader_takeover_pending(&self) -> bool {
        let leader = self
            .partition
            .leader
            .and_then(|id| self.replica(Node::Broker(id)));
        self.election.is_some()
            && leader.is_some_and(|leader| {
                leader.process == Process::Running && leader.leading.is_none()
            })
    }

    /// The countdown to draw on `node`, which has room for only the most urgent one. Session timers
    /// go on the controller, or on their broker on the stage and if `parts` hides the controller.
    pub fn timer_shown_on(&self, node: Node, parts: Parts) -> Option<Timer> {
        let shows_lag = parts.has(FigurePart::Isr) && !parts.masks(Mask::Isr) && !parts.tree;
        let all = self.timers.iter().copied().filter(|timer| !timer.is_hidden);
        let mut timers = all.filter(|timer| shows_lag || timer.kind == TimerKind::Session);
        let has_controller = parts.has_node(Node::Controller) && !self.is_stage;
        let is_on_controller = |timer: &Timer| has_controller && timer.kind == TimerKind::Session;

        match node {
            Node::Controller => timers.find(is_on_controller),
            Node::Broker(id) => timers
                .find(|timer| timer.broker == id)
                .filter(|timer| !is_on_controller(timer)),
            _ => None,
        }
    }

    /// The replica on `node`, if it is a broker that has one.
    pub fn replica(&self, node: Node) -> Option<&Replica> {
        self.brokers
            .iter()
            .find(|replica| Node::Broker(replica.id) == node)
    }

    pub fn has_record_row(&self, node: Node) -> bool {
        self.records
            .as_ref()
            .is_some_and(|rows| rows.row(node).is_some())
    }

    /// The nodes to draw, from top to bottom.
    pub fn rows(&self, parts: Parts) -> Vec<Node> {
        // A broker with neither a replica nor a zone is there only as a voter, which belongs to the
        // controller's part.
        let has_purpose = |broker: &&Replica| {
            let has_zone = self.zones.index_of(Node::Broker(broker.id)).is_some();
            broker.has_log() || parts.has(FigurePart::Controller) || (has_zone && !parts.tree)
        };
        let brokers = self.brokers.iter().filter(has_purpose);
        let brokers = brokers.map(|replica| replica.id).filter(|id| {
            parts.has(FigurePart::Followers)
                || self.partition.leader.is_none_or(|leader| leader == *id)
        });

        let mut rows = vec![Node::Producer];
        rows.extend(brokers.map(Node::Broker));
        rows.extend([Node::Consumer, Node::Controller]);
        rows.retain(|node| parts.has_node(*node));
        rows
    }

    /// Like [`ClusterSnapshot::rows`], with the brokers grouped under zone headings. Brokers
    /// without a zone precede them.
    pub fn rows_grouped_by_zone(&self, parts: Parts) -> Vec<Row> {
        let mut rows = Vec::new();
        if self.zones.has_racks() || parts.has(FigurePart::Controller) {
            rows.extend((0..self.zones.all.len()).map(Row::Zone));
        }
        rows.extend(self.rows(parts).into_iter().map(Row::Node));

        // The sort is stable, so each heading stays above its brokers.
        rows.sort_by_cached_key(|row| match *row {
            Row::Node(Node::Producer) => (0, None),
            Row::Node(node @ Node::Broker(_)) => (1, self.zones.index_of(node)),
            Row::Zone(index) => (1, Some(index)),
            Row::Node(_) => (2, None),
        });
        rows
    }

    pub fn has_duplicates(&self) -> bool {
        let mut cells = self.brokers.iter().flat_map(|replica| &replica.cells);
        cells.any(|cell| cell.is_duplicate)
    }

    /// Whether leader epochs help to explain the logs: the logs hold several epochs, and there is
    /// also a divergence, a truncation or a record from before the run.
    pub fn are_epochs_relevant(&self) -> bool {
        let cells = || self.brokers.iter().flat_map(|replica| &replica.cells);
        let differ = |a: &Cell, b: &Cell| a.epoch.zip(b.epoch).is_some_and(|(a, b)| a != b);
        let matters = |a: &Cell, b: &Cell| {
            self.has_truncation || a.offsets == b.offsets || a.payload == Some(Payload::Before)
        };
        cells().any(|a| cells().any(|b| differ(a, b) && matters(a, b)))
    }
}
