//! Builds each broker's timeline, and adds the consumer's reads from the brokers' logs.

use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::Node;
use highwater_core::kafka::partition::PartitionState;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::scenario::Action;
use highwater_core::sim::Instant;

use super::{Fault, Known, Lane, Mark, MarkKind, Records, Span, SpanKind, Timeline};

/// The cluster state that the brokers' timelines show. It is updated as each event is replayed.
struct Cluster {
    replicas: Vec<Replica>,
    partition: PartitionState,
    cuts: Set<(Node, Node)>,
    /// Whether a `LinkState::Open` event means that a cut link was restored. It is false after a script step that
    /// releases held messages, which emits the same event but restores no link.
    healing: bool,
}

#[derive(Default)]
struct Replica {
    id: BrokerId,
    up: bool,
    leads: bool,
    frozen: bool,
    blackholed: bool,
    paused: bool,
    leo: Offset,
    hw: Offset,
    /// The batches that were appended during the run and are still in the log.
    log: Vec<Batch>,
    /// The batches in the last response to the consumer, saved because the log may be truncated before it is delivered.
    served: Vec<Records>,
}

pub(super) fn add(timeline: &mut Timeline, known: &Known<'_>) {
    let mut cluster = Cluster::initial(timeline, known);
    let mut open = vec![[None; 4]; cluster.replicas.len()];
    if known
        .events
        .first()
        .is_none_or(|event| event.at > Millis(0))
    {
        cluster.update_spans(&mut timeline.spans, &mut open, Millis(0));
    }
    for events in known.events.chunk_by(|a, b| a.at == b.at) {
        for event in events {
            cluster.apply(event, known, &mut timeline.marks);
        }
        cluster.update_spans(&mut timeline.spans, &mut open, events[0].at);
    }
}

impl Cluster {
    fn initial(timeline: &mut Timeline, known: &Known<'_>) -> Cluster {
        let state = known.run.at(Instant::default());
        let mut replicas = Vec::new();
        for broker in timeline
            .brokers
            .iter()
            .filter_map(|id| state.cluster().broker(*id))
        {
            let (id, leo, hw) = (broker.id, broker.leo(), broker.hw());
            let (up, leads) = (broker.is_up(), broker.leader().is_some());
            let replica = Replica {
                id,
                up,
                leads,
                leo,
                hw,
                ..Replica::default()
            };
            if known.run.scenario.start.is_some() {
                let kinds = [MarkKind::Loaded(leo), replica.hw_mark()];
                timeline
                    .marks
                    .extend(kinds.map(|kind| Mark::new(Lane::Broker(id), Millis(0), kind, None)));
            }
            replicas.push(replica);
        }
        let partition = state.cluster().controller.partition.clone();
        Cluster {
            replicas,
            partition,
            cuts: Set::new(),
            healing: false,
        }
    }

    fn apply(&mut self, event: &Event, known: &Known<'_>, marks: &mut Vec<Mark>) {
        match event.kind {
            EventKind::Step { step } => {
                let action = known
                    .run
                    .scenario
                    .steps
                    .get(step as usize)
                    .map(|step| &step.action);
                self.healing = !matches!(
                    action,
                    Some(Action::Release { .. } | Action::ReleaseAlterPartition(_))
                );
            }
            EventKind::PartitionChanged { ref after, .. } => self.partition = (**after).clone(),
            EventKind::LinkChanged {
                from,
                to,
                state: LinkState::Cut,
            } => self.cuts.extend([(from, to), (to, from)]),
            EventKind::LinkChanged {
                from,
                to,
                state: LinkState::Open,
            } if self.healing => {
                self.cuts.remove(&(from, to));
                self.cuts.remove(&(to, from));
            }
            EventKind::LinkChanged {
                from: Node::Broker(broker),
                ..
            }
            | EventKind::Appended { broker, .. }
            | EventKind::Truncated { broker, .. }
            | EventKind::HwChanged { broker, .. }
            | EventKind::BecameLeader { broker, .. }
            | EventKind::BecameFollower { broker, .. }
            | EventKind::BrokerStopped { broker, .. }
            | EventKind::BrokerStarted { broker, .. }
            | EventKind::Incident { broker, .. }
            | EventKind::FetchServed {
                broker,
                by: Node::Consumer,
                ..
            }
            | EventKind::Consumed { broker, .. } => {
                if let Some(replica) = self
                    .replicas
                    .iter_mut()
                    .find(|replica| replica.id == broker)
                {
                    replica.apply(event, marks);
                    replica.serve(event, known, marks);
                }
            }
            _ => {}
        }
    }

    /// For each replica state (role, fault or lag) that has changed, ends its interval at `at` and starts a new one.
    /// `open` holds the indexes in `spans` of each replica's unfinished intervals.
    fn update_spans(&self, spans: &mut Vec<Span>, open: &mut [[Option<usize>; 4]], at: Millis) {
        for (replica, open) in self.replicas.iter().zip(open) {
            for (kind, open) in self.state_of(replica).into_iter().zip(open) {
                if open.map(|index| spans[index].kind) == kind {
                    continue;
                }
                if let Some(index) = open.take() {
                    spans[index].end = Some(at);
                }
                if let Some(kind) = kind {
                    *open = Some(spans.len());
                    spans.push(Span {
                        lane: Lane::Broker(replica.id),
                        start: at,
                        end: None,
                        kind,
                    });
                }
            }
        }
    }

    /// A replica's role, fault, HW lag and LEO lag.
    fn state_of(&self, replica: &Replica) -> [Option<SpanKind>; 4] {
        let follows = replica.up && !replica.leads && self.partition.replicas.contains(&replica.id);
        let follower = follows.then(|| SpanKind::Follower(self.partition.isr.contains(replica.id)));
        let leader = self
            .replicas
            .iter()
            .find(|other| follows && other.leads && Some(other.id) == self.partition.leader);
        [
            replica.leads.then_some(SpanKind::Leader).or(follower),
            self.fault_of(replica).map(SpanKind::Fault),
            leader.map(|leader| SpanKind::HwLag(leader.hw.since(replica.hw))),
            leader.map(|leader| SpanKind::LeoLag(leader.leo.since(replica.leo))),
        ]
    }

    fn fault_of(&self, replica: &Replica) -> Option<Fault> {
        if !replica.up {
            return Some(Fault::Down);
        } else if replica.frozen {
            return Some(Fault::Frozen);
        } else if replica.blackholed || self.is_isolated(replica.id) {
            return Some(Fault::Isolated);
        }
        // Show a leader's isolation in the leader's own column, not as a cut link in every follower's column.
        let leader = self
            .partition
            .leader
            .filter(|leader| !self.is_isolated(*leader));
        let mut peers = leader
            .map(Node::Broker)
            .into_iter()
            .chain([Node::Controller]);
        let cut = peers.find(|peer| self.cuts.contains(&(Node::Broker(replica.id), *peer)));
        cut.map(Fault::CutFrom)
            .or((replica.paused && !replica.leads).then_some(Fault::Paused))
    }

    fn is_isolated(&self, broker: BrokerId) -> bool {
        let others = self.replicas.iter().filter(|other| other.id != broker);
        let mut peers = others
            .map(|other| Node::Broker(other.id))
            .chain([Node::Controller]);
        peers.all(|peer| self.cuts.contains(&(Node::Broker(broker), peer)))
    }
}

impl Replica {
    fn apply(&mut self, event: &Event, marks: &mut Vec<Mark>) {
        let (lane, hw_before) = (Lane::Broker(self.id), self.hw);
        let mut mark = |kind, records| marks.push(Mark::of(lane, event, kind, records));
        match event.kind {
            EventKind::Appended { batch, leo, .. } => {
                self.log.push(batch);
                self.leo = leo;
                let kind = if self.leads {
                    MarkKind::Appended(batch.base, leo)
                } else {
                    MarkKind::Fetched(leo)
                };
                mark(kind, records_of(batch));
            }
            EventKind::Truncated { to, hw, .. } => {
                self.truncate(to, &mut mark);
                self.hw = hw;
            }
            EventKind::HwChanged { to, .. } => self.hw = to,
            EventKind::BecameLeader { epoch, hw, .. } => {
                (self.leads, self.hw) = (true, hw);
                mark(MarkKind::Leads(epoch), None);
            }
            EventKind::BecameFollower { .. }
            | EventKind::Incident {
                what: Incident::ReplicaDeleted,
                ..
            } if self.leads => {
                self.leads = false;
                mark(MarkKind::Resigned, None);
            }
            EventKind::BrokerStopped { leo, .. } => {
                (self.up, self.leads, self.frozen) = (false, false, false);
                self.truncate(leo, &mut mark);
            }
            EventKind::BrokerStarted { leo, hw, .. } => {
                self.truncate(leo, &mut mark);
                (self.up, self.hw) = (true, hw);
                let whole_log = joined(self.records(Offset(0), leo))
                    .pop()
                    .filter(|records| records.count == leo.0);
                mark(MarkKind::Loaded(leo), whole_log);
                mark(self.hw_mark(), None);
            }
            EventKind::Incident { what, .. } => match what {
                Incident::Frozen | Incident::Thawed => self.frozen = what == Incident::Frozen,
                Incident::Blackholed | Incident::Reconnected => {
                    self.blackholed = what == Incident::Blackholed
                }
                Incident::LogStartMoved(start) => {
                    self.log = self
                        .log
                        .iter()
                        .filter_map(|batch| batch.starting_at(start))
                        .collect();
                }
                Incident::DiskWiped | Incident::ReplicaDeleted => {}
            },
            EventKind::LinkChanged {
                state: LinkState::FetchPaused,
                ..
            } => self.paused = true,
            EventKind::LinkChanged {
                state: LinkState::FetchResumed,
                ..
            } => self.paused = false,
            _ => {}
        }
        if self.hw != hw_before {
            mark(self.hw_mark(), None);
        }
    }

    /// Adds the consumer's reads from this replica to `marks`.
    fn serve(&mut self, event: &Event, known: &Known<'_>, marks: &mut Vec<Mark>) {
        match event.kind {
            EventKind::FetchServed { offset, end, .. } if end > offset => {
                self.served = self.records(offset, end)
            }
            EventKind::Consumed {
                from, to, skipped, ..
            } if to.since(from) > skipped => {
                let mut batches = std::mem::take(&mut self.served);
                // Leave out aborted records: the broker returns them in a fetch, but they never become readable.
                batches.retain(|records| {
                    let write = known.impact.record(records.first);
                    !write.is_some_and(|write| write.aborted && write.discarded_at().is_some())
                });
                let read =
                    |records| Mark::of(Lane::Consumer, event, MarkKind::Read(from, to), records);
                if batches.is_empty() {
                    marks.push(read(None));
                }
                marks.extend(joined(batches).into_iter().map(Some).map(read));
            }
            _ => {}
        }
    }

    fn hw_mark(&self) -> MarkKind {
        if self.leads {
            MarkKind::LeaderHw(self.hw)
        } else {
            MarkKind::FollowerHw(self.hw)
        }
    }

    fn truncate(&mut self, to: Offset, mark: &mut impl FnMut(MarkKind, Option<Records>)) {
        if to > self.leo {
            // A follower that fell behind the leader's log start offset discards its log and resumes at that offset.
            self.log.clear();
            mark(MarkKind::Loaded(to), None);
        } else if to < self.leo {
            let dropped = joined(self.records(to, self.leo));
            if dropped.is_empty() {
                mark(MarkKind::Dropped(to), None);
            }
            for records in dropped {
                mark(MarkKind::Dropped(to), Some(records));
            }
            self.log = self
                .log
                .iter()
                .filter_map(|batch| batch.up_to(to))
                .collect();
        }
        self.leo = to;
    }

    /// Returns the record numbers of each batch between two offsets. Only records sent during the run are included.
    fn records(&self, from: Offset, to: Offset) -> Vec<Records> {
        let later = &self.log[self.log.partition_point(|batch| batch.end() <= from)..];
        let inside = later
            .iter()
            .map_while(|batch| batch.starting_at(from)?.up_to(to));
        inside.filter_map(records_of).collect()
    }
}

fn records_of(batch: Batch) -> Option<Records> {
    match batch.payload {
        Payload::Records { first } => Some(Records {
            first,
            count: batch.count,
        }),
        _ => None,
    }
}

fn joined(mut ranges: Vec<Records>) -> Vec<Records> {
    ranges.dedup_by(|next, kept| kept.join(*next).map(|both| *kept = both).is_some());
    ranges
}
