//! Builds each broker's timeline, and adds the consumer's reads from the brokers' logs.

use highwater_core::kafka::event::{Event, EventKind, Incident};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::Instant;
use highwater_summary::{BrokerFault, ClusterStatus, ReplicaRole};

use super::lateness::UnlearnedHws;
use super::{Lane, Mark, MarkKind, RecordRange, Span, SpanKind, Timeline, VisibleRun};

/// A replica has at most one unfinished [`Span`] of each kind: role, controlled shutdown, fault, HW
/// lag and LEO lag.
const MAX_OPEN_SPANS_PER_REPLICA: usize = 5;

/// A replica's offsets and batches, updated as the run's events are applied in order.
#[derive(Default)]
struct ReplicaLog {
    id: BrokerId,
    leo: Offset,
    hw: Offset,
    /// The worst fault, which is derived only when the cluster's status changes.
    fault: Option<BrokerFault>,
    /// The batches that were appended during the run and are still in the log.
    log: Vec<Batch>,
    /// The batches in the last response to the consumer, saved because the log may be truncated
    /// before it is delivered.
    served: Vec<RecordRange>,
}

/// One replica's unfinished spans.
#[derive(Clone, Default)]
struct OpenSpans {
    /// Indexes in [`Timeline::spans`], in the order of [`current_span_kinds`].
    states: [Option<usize>; MAX_OPEN_SPANS_PER_REPLICA],
    hws: UnlearnedHws,
}

pub(super) fn add_replica_lanes(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) {
    let mut replicas = init_replica_logs(timeline, visible_run);
    let mut open = vec![OpenSpans::default(); replicas.len()];
    let mut last_leader_hw = Offset(0);
    let mut status = visible_run.index.status_after_events(0);
    update_faults(&mut replicas, status);

    // The initial state's spans begin at time 0, even if no event happens then.
    let first_event = visible_run.events.first();
    let starts_quietly = first_event.is_none_or(|event| event.at > Millis(0));
    let quiet_start: Option<&[Event]> = starts_quietly.then_some(&[]);
    let milliseconds = visible_run.events.chunk_by(|a, b| a.at == b.at);

    for events in quiet_start.into_iter().chain(milliseconds) {
        for event in events {
            let broker = affected_broker(&event.kind);
            if let Some(replica) = replicas.iter_mut().find(|r| Some(r.id) == broker) {
                replica.apply(event, visible_run, &mut timeline.marks);
                replica.add_consumer_reads(event, visible_run, &mut timeline.marks);
            }
        }

        let event_count = events.last().map_or(0, |last| last.id.0 + 1);
        let latest = visible_run.index.status_after_events(event_count);
        if !std::ptr::eq(latest, status) {
            status = latest;
            update_faults(&mut replicas, status);
        }
        update_spans(
            &replicas,
            status,
            timeline,
            &mut open,
            &mut last_leader_hw,
            events,
        );
    }
}

fn update_faults(replicas: &mut [ReplicaLog], status: &ClusterStatus) {
    for replica in replicas {
        replica.fault = status.fault_of(replica.id);
    }
}

/// Returns each replica's state before the first event, and marks its LEO and HW if the script has
/// a `start` section.
fn init_replica_logs(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) -> Vec<ReplicaLog> {
    let state = visible_run.run.at(Instant::default());
    let brokers = timeline.brokers.iter();
    let mut replicas = Vec::new();
    for broker in brokers.filter_map(|id| state.cluster().broker(*id)) {
        let (id, leo, hw) = (broker.id, broker.leo(), broker.hw());
        let replica = ReplicaLog {
            id,
            leo,
            hw,
            ..ReplicaLog::default()
        };
        if visible_run.run.scenario.start.is_some() {
            let is_leader = visible_run
                .index
                .status_after_events(0)
                .leaders
                .contains(id);
            let kinds = [MarkKind::Loaded(leo), replica.hw_mark_kind(is_leader)];
            timeline
                .marks
                .extend(kinds.map(|kind| Mark::new(Lane::Broker(id), Millis(0), kind, None)));
        }
        replicas.push(replica);
    }
    replicas
}

/// The broker whose [`ReplicaLog`] must process the event, if any.
fn affected_broker(kind: &EventKind) -> Option<BrokerId> {
    match *kind {
        EventKind::Appended { broker, .. }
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
        | EventKind::Consumed { broker, .. } => Some(broker),
        _ => None,
    }
}

/// Brings `spans` up to date after one millisecond's `events`. For example, if a follower has left
/// the ISR, its in-sync span ends and an out-of-sync span starts. `last_leader_hw` is the leader's
/// HW at the previous call.
fn update_spans(
    replicas: &[ReplicaLog],
    status: &ClusterStatus,
    Timeline {
        spans, hw_waits, ..
    }: &mut Timeline,
    open: &mut [OpenSpans],
    last_leader_hw: &mut Offset,
    events: &[Event],
) {
    let at = events.first().map_or(Millis(0), |event| event.at);
    let leader = replicas
        .iter()
        .find(|other| status.role_of(other.id) == ReplicaRole::Leader);

    for (replica, open) in replicas.iter().zip(open) {
        let kinds = current_span_kinds(replica, leader, status);
        let is_following = matches!(kinds, [Some(SpanKind::Follower(_)), ..]);
        let hws = match leader {
            Some(leader) if is_following => Some((replica.hw, leader.hw)),
            _ => None,
        };
        open.hws.update(hw_waits, replica.id, at, hws);

        for (kind, open) in kinds.into_iter().zip(&mut open.states) {
            if open.map(|index| spans[index].kind) == kind {
                continue;
            }

            if let Some(index) = open.take() {
                let span = &mut spans[index];
                span.end = Some(at);
                let has_own_ending = match span.kind {
                    // The lag also drops to zero if a new leader has a lower HW, but then the
                    // follower has learned nothing.
                    SpanKind::HwLag(_) => {
                        kind == Some(SpanKind::HwLag(0)) && replica.hw >= *last_leader_hw
                    }
                    SpanKind::Fault(fault) => is_repaired(status, events, replica.id, fault),
                    SpanKind::ShuttingDown => !status.crashed.contains(replica.id),
                    _ => true,
                };
                span.is_interrupted = !has_own_ending;
            }
            if let Some(kind) = kind {
                *open = Some(spans.len());
                spans.push(Span::open(Lane::Broker(replica.id), at, kind));
            }
        }
    }

    *last_leader_hw = leader.map_or(*last_leader_hw, |leader| leader.hw);
}

/// Whether a fault that the broker no longer shows has ended. It may instead be hidden by a worse
/// one, or have stopped mattering because the leader changed.
fn is_repaired(
    status: &ClusterStatus,
    events: &[Event],
    broker: BrokerId,
    fault: BrokerFault,
) -> bool {
    match fault {
        BrokerFault::Down => true,
        _ if status.down.contains(broker) => false,
        // A `bounce` step also ends a freeze, without leaving the broker down.
        BrokerFault::Frozen => {
            let what = Incident::Thawed;
            events
                .iter()
                .any(|event| event.kind == EventKind::Incident { broker, what })
        }
        BrokerFault::Paused => !status.paused.contains(broker),
        _ => !status.faults_of(broker).contains(&fault) && !status.has_link_fault(broker, fault),
    }
}

/// The replica's role, controlled shutdown, fault, HW lag and LEO lag, each if it has one.
fn current_span_kinds(
    replica: &ReplicaLog,
    leader: Option<&ReplicaLog>,
    status: &ClusterStatus,
) -> [Option<SpanKind>; MAX_OPEN_SPANS_PER_REPLICA] {
    let role = match status.role_of(replica.id) {
        ReplicaRole::Leader | ReplicaRole::StaleLeader => Some(SpanKind::Leader),
        ReplicaRole::InSync => Some(SpanKind::Follower(true)),
        ReplicaRole::OutOfSync | ReplicaRole::Starting => Some(SpanKind::Follower(false)),
        ReplicaRole::Down | ReplicaRole::Unassigned => None,
    };
    let hw_lag = leader.map(|leader| leader.hw.since(replica.hw));
    let leo_lag = leader.map(|leader| leader.leo.since(replica.leo));
    let (hw_lag, leo_lag) = match role {
        Some(SpanKind::Follower(_)) => (hw_lag.map(SpanKind::HwLag), leo_lag.map(SpanKind::LeoLag)),
        None if status.partition.replicas.contains(&replica.id) => (
            hw_lag.map(SpanKind::HwLagWhileDown),
            leo_lag.map(SpanKind::LeoLag),
        ),
        _ => (None, None),
    };

    [
        role,
        status
            .stopping
            .contains(replica.id)
            .then_some(SpanKind::ShuttingDown),
        replica
            .fault
            .filter(|fault| !fault.is_slowdown())
            .map(SpanKind::Fault),
        hw_lag,
        leo_lag,
    ]
}

impl ReplicaLog {
    fn apply(&mut self, event: &Event, visible_run: &VisibleRun<'_>, marks: &mut Vec<Mark>) {
        let lane = Lane::Broker(self.id);
        let hw_before = self.hw;
        let [was_leader, is_leader] = [event.id.0, event.id.0 + 1].map(|events| {
            visible_run
                .index
                .status_after_events(events)
                .leaders
                .contains(self.id)
        });
        let mut mark = |kind, records| marks.push(Mark::from_event(lane, event, kind, records));

        match event.kind {
            EventKind::Appended { batch, leo, .. } => {
                self.log.push(batch);
                self.leo = leo;
                let kind = if is_leader {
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
                self.hw = hw;
                mark(MarkKind::Leads(epoch), None);
            }
            EventKind::BrokerStopped { leo, .. } => self.truncate(leo, &mut mark),
            EventKind::BrokerStarted { leo, hw, .. } => {
                self.truncate(leo, &mut mark);
                self.hw = hw;
                // Name the records only if one range, such as m1–m3, covers the whole log.
                let whole_log = merge_adjacent(self.records_between(Offset(0), leo))
                    .pop()
                    .filter(|records| records.count == leo.0);
                mark(MarkKind::Loaded(leo), whole_log);
                mark(self.hw_mark_kind(is_leader), None);
            }
            EventKind::Incident {
                what: Incident::LogStartMoved(start),
                ..
            } => {
                let kept = self.log.iter().filter_map(|batch| batch.starting_at(start));
                self.log = kept.collect();
            }
            _ if was_leader && !is_leader => mark(MarkKind::Resigned, None),
            _ => {}
        }

        if self.hw != hw_before {
            mark(self.hw_mark_kind(is_leader), None);
        }
    }

    /// Adds the consumer's reads from this replica to `marks`.
    fn add_consumer_reads(
        &mut self,
        event: &Event,
        visible_run: &VisibleRun<'_>,
        marks: &mut Vec<Mark>,
    ) {
        match event.kind {
            EventKind::FetchServed { offset, end, .. } if end > offset => {
                self.served = self.records_between(offset, end)
            }
            EventKind::Consumed {
                from, to, skipped, ..
            } if to.since(from) > skipped => {
                let mut batches = std::mem::take(&mut self.served);
                // Leave out aborted records: the broker returns them in a fetch, but they never
                // become readable.
                batches.retain(|records| {
                    let write = visible_run.impact.record(records.first);
                    !write.is_some_and(|write| write.aborted && write.discarded_at().is_some())
                });

                let read = |records| {
                    Mark::from_event(Lane::Consumer, event, MarkKind::Read(from, to), records)
                };
                if batches.is_empty() {
                    marks.push(read(None));
                }
                marks.extend(merge_adjacent(batches).into_iter().map(Some).map(read));
            }
            _ => {}
        }
    }

    fn hw_mark_kind(&self, is_leader: bool) -> MarkKind {
        if is_leader {
            MarkKind::LeaderHw(self.hw)
        } else {
            MarkKind::FollowerHw(self.hw)
        }
    }

    fn truncate(&mut self, to: Offset, mark: &mut impl FnMut(MarkKind, Option<RecordRange>)) {
        if to > self.leo {
            // A follower that fell behind the leader's log start offset discards its log and
            // resumes at that offset.
            self.log.clear();
            mark(MarkKind::Loaded(to), None);
        } else if to < self.leo {
            let dropped = merge_adjacent(self.records_between(to, self.leo));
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

    /// Returns the record numbers of each batch between two offsets. Only records sent during the
    /// run are included.
    fn records_between(&self, from: Offset, to: Offset) -> Vec<RecordRange> {
        let later = &self.log[self.log.partition_point(|batch| batch.end() <= from)..];
        let inside = later
            .iter()
            .map_while(|batch| batch.starting_at(from)?.up_to(to));
        inside.filter_map(records_of).collect()
    }
}

fn records_of(batch: Batch) -> Option<RecordRange> {
    match batch.payload {
        Payload::Records { first } => Some(RecordRange {
            first,
            count: batch.count,
        }),
        _ => None,
    }
}

fn merge_adjacent(mut ranges: Vec<RecordRange>) -> Vec<RecordRange> {
    ranges.dedup_by(|next, kept| {
        let Some(both) = kept.join(*next) else {
            return false;
        };
        *kept = both;
        true
    });
    ranges
}
