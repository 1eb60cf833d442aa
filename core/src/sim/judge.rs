//! Computes each record's outcome in one pass over a run's events.

use super::conditions::advertised_leader;
use super::run::Run;
use super::simulation::Simulation;
use super::verdict::{AppendFact, RecordVerdict, Since, Unavailable, Verdict};
use crate::kafka::broker::Broker;
use crate::kafka::cause::Rule;
use crate::kafka::cluster::Cluster;
use crate::kafka::event::{Event, EventKind, Incident, Outcome, Stop};
use crate::kafka::ids::{BrokerId, BrokerSet, Offset, ProducerId, SendId};
use crate::kafka::map::{Map, Set};
use crate::kafka::message::Node;
use crate::kafka::record::{Batch, Payload};
use crate::kafka::settings::{Acks, Isolation};
use std::ops::Range;

/// Determines each record's outcome, and whether the partition is available at the end.
pub fn verdict(run: &Run) -> Verdict {
    let mut judge = Judge {
        reads_committed: run.scenario.settings.isolation == Isolation::ReadCommitted,
        ..Judge::default()
    };
    for event in &run.events {
        judge.apply(event);
    }
    judge.finish(run)
}

/// The records of one produce call, and its `acks`.
struct SentBatch {
    first_record: u64,
    count: u64,
    acks: Acks,
}

/// Accumulates each record's outcome while reading a run's events in order.
#[derive(Default)]
struct Judge {
    /// Whether consumers read with `read_committed`.
    reads_committed: bool,
    records: Vec<RecordVerdict>,
    sends: Map<SendId, SentBatch>,
    /// The batches that each broker appended during the run and has not truncated.
    logs: Map<BrokerId, Vec<Batch>>,
    /// The broker that most recently became leader.
    leader: Option<BrokerId>,
    /// The sends with a failed attempt that may still have been appended.
    ambiguous: Set<SendId>,
    /// The sends with a request that has no response yet.
    in_flight: Set<SendId>,
    /// When each record went missing: its last copy was removed, or a broker without it became
    /// leader. The entry is removed if the leader gets the record again.
    missing_since: Map<u64, Since>,
    /// The records in each broker's latest response to the consumer.
    served: Map<BrokerId, Vec<u64>>,
    /// The records that reached the consumer.
    consumed: Set<u64>,
}

impl Judge {
    fn record(&mut self, number: u64) -> Option<&mut RecordVerdict> {
        let index = self
            .records
            .binary_search_by_key(&number, |r| r.record)
            .ok()?;
        self.records.get_mut(index)
    }

    fn log(&self, broker: BrokerId) -> &[Batch] {
        self.logs.get(&broker).map_or(&[], Vec::as_slice)
    }

    fn records_of_send(&mut self, send: SendId) -> impl Iterator<Item = &mut RecordVerdict> {
        let (first, count) = self
            .sends
            .get(&send)
            .map_or((0, 0), |batch| (batch.first_record, batch.count));
        let start = self.records.partition_point(|r| r.record < first);
        self.records[start..]
            .iter_mut()
            .take_while(move |r| r.record - first < count)
    }

    fn apply(&mut self, event: &Event) {
        let since = Since {
            at: event.at,
            event: event.id,
        };
        match &event.kind {
            EventKind::ProduceCalled {
                send,
                first_record,
                count,
                acks,
            } => {
                self.called(*send, *first_record, *count, *acks, since);
            }
            EventKind::ProduceAnswered { send, outcome, .. } => {
                self.answered(*send, *outcome, since)
            }
            EventKind::ProduceSent { send, .. } => {
                self.in_flight.insert(*send);
            }
            EventKind::Appended {
                broker,
                batch,
                send,
                ..
            } => self.appended(*broker, *batch, *send, since),
            EventKind::Truncated { broker, to, .. } => self.truncated(*broker, *to, since),
            EventKind::BrokerStopped {
                broker,
                how: Stop::PowerLoss(_),
                leo,
                ..
            } => self.truncated(*broker, *leo, since),
            EventKind::HwChanged {
                broker,
                from,
                to,
                leads: true,
            } => self.hw_advanced(*broker, *from, *to, since),
            EventKind::LsoChanged { broker, from, to } => {
                self.lso_advanced(*broker, *from, *to, since)
            }
            EventKind::FetchServed {
                broker,
                by: Node::Consumer,
                offset,
                end,
                ..
            } if end > offset => {
                // Look up the records now, because the log may be truncated before the response
                // arrives.
                self.served
                    .insert(*broker, self.records_between(*broker, *offset, *end));
            }
            EventKind::Consumed { broker, .. } => {
                self.consumed
                    .extend(self.served.remove(broker).unwrap_or_default());
            }
            EventKind::Incident {
                broker,
                what: Incident::LogStartMoved(start),
            } if event.cause.rule == Rule::Retention => self.deleted(*broker, *start, since),
            EventKind::BecameLeader { broker, .. } => self.leader_changed(*broker, since),
            _ => {}
        }
    }

    fn called(&mut self, send: SendId, first: u64, count: u64, acks: Acks, since: Since) {
        let batch = SentBatch {
            first_record: first,
            count: 0,
            acks,
        };
        // A send of traffic can join an earlier batch.
        self.sends.entry(send).or_insert(batch).count += count;

        for number in first..first.saturating_add(count) {
            if self.record(number).is_some() {
                // This produce call is a retry, so the record is already in `self.records`.
                continue;
            }
            self.records.push(RecordVerdict {
                record: number,
                send,
                sent: since,
                appended: Vec::new(),
                acknowledged: None,
                refused: None,
                last_outcome: None,
                committed: None,
                visible: None,
                lost: None,
                duplicated: false,
                unknown: false,
                in_final_log: false,
                reordered: false,
                skipped: false,
                deleted: None,
            });
        }
    }

    fn answered(&mut self, send: SendId, outcome: Outcome, since: Since) {
        let excludes_append = match outcome {
            Outcome::Ok(_) | Outcome::NoLeader | Outcome::LeaderDown => true,
            Outcome::Refused(error) => error.excludes_append(),
            _ => false,
        };
        if self.in_flight.remove(&send) && !excludes_append {
            self.ambiguous.insert(send);
        }

        for record in self.records_of_send(send) {
            record.last_outcome = Some((outcome, since));
            match outcome {
                Outcome::Ok(_) => {
                    record.acknowledged = record.acknowledged.or(Some(since));
                    record.refused = None;
                }
                Outcome::Refused(error) if record.acknowledged.is_none() => {
                    record.refused = Some((error, since))
                }
                _ => {}
            }
        }
    }

    fn appended(&mut self, broker: BrokerId, batch: Batch, send: Option<SendId>, since: Since) {
        self.logs.entry(broker).or_default().push(batch);
        let Payload::Records { first } = batch.payload else {
            return;
        };

        // Only a leader's append has a `send`.
        if send.is_some() {
            for index in 0..batch.count {
                let fact = AppendFact {
                    broker,
                    offset: batch.base.plus(index),
                    epoch: batch.epoch,
                    since,
                };
                if let Some(record) = self.record(first.saturating_add(index)) {
                    record.appended.push(fact);
                }
            }
        }

        for number in first..first.saturating_add(batch.count) {
            if self.leader == Some(broker) {
                self.missing_since.remove(&number);
            } else if send.is_some() && self.leader.is_some() {
                // A stale leader appended the record, so the current leader never had it.
                self.missing_since.entry(number).or_insert(since);
            }
        }
    }

    fn truncated(&mut self, broker: BrokerId, to: Offset, since: Since) {
        let gone = self.records_between(broker, to, Offset(u64::MAX));
        if let Some(log) = self.logs.get_mut(&broker) {
            let kept: Vec<Batch> = log.iter().filter_map(|batch| batch.up_to(to)).collect();
            *log = kept;
        }

        if gone.is_empty() {
            return;
        }

        // One truncation does not lose a record while another replica, which may be elected, still
        // has it.
        let logs = self.logs.values();
        let copies: Vec<_> = logs
            .map(|log| count_copies(&self.records, log, Offset(0)))
            .collect();
        for number in gone {
            if let Ok(index) = self.records.binary_search_by_key(&number, |r| r.record)
                && copies.iter().all(|counts| counts[index] == 0)
            {
                self.missing_since.entry(number).or_insert(since);
            }
        }
    }

    /// After a leader change, marks the appended records that the new leader lacks as missing, and
    /// unmarks the rest.
    fn leader_changed(&mut self, leader: BrokerId, since: Since) {
        self.leader = Some(leader);
        let copies = count_copies(&self.records, self.log(leader), Offset(0));

        for (record, copies) in self
            .records
            .iter()
            .zip(copies)
            .filter(|(r, _)| !r.appended.is_empty())
        {
            if copies > 0 {
                self.missing_since.remove(&record.record);
            } else {
                self.missing_since.entry(record.record).or_insert(since);
            }
        }
    }

    /// The numbers (m1 is 1) of the records at offsets `from..to` in a broker's log. Transaction
    /// markers and records that were in the log before the run are skipped.
    fn records_between(&self, broker: BrokerId, from: Offset, to: Offset) -> Vec<u64> {
        let batches = self.log(broker);
        let first = batches.partition_point(|batch| batch.end() <= from);

        let mut numbers = Vec::new();
        for batch in batches[first..].iter().take_while(|batch| batch.base < to) {
            let Payload::Records { first } = batch.payload else {
                continue;
            };
            let skip = from.since(batch.base);
            let end = to.since(batch.base).min(batch.count);
            numbers.extend((skip..end).map(|index| first.saturating_add(index)));
        }
        numbers
    }

    fn hw_advanced(&mut self, broker: BrokerId, from: Offset, to: Offset, since: Since) {
        let visible = !self.reads_committed;
        for number in self.records_between(broker, from, to) {
            if let Some(record) = self.record(number) {
                record.committed = record.committed.or(Some(since));
                if visible {
                    record.visible = record.visible.or(Some(since));
                }
            }
        }
    }

    fn lso_advanced(&mut self, broker: BrokerId, from: Offset, to: Offset, since: Since) {
        if !self.reads_committed {
            return;
        }
        let aborted = self.aborted_records_from(broker, from);
        for number in self.records_between(broker, from, to) {
            if aborted.iter().any(|batch| batch.contains(&number)) {
                continue;
            }
            if let Some(record) = self.record(number) {
                record.visible = record.visible.or(Some(since));
            }
        }
    }

    /// Returns the numbers of the aborted records in a broker's batches that end after `from`. A
    /// record is aborted if its producer's next marker in that log is an abort marker, even one
    /// from a later transaction.
    fn aborted_records_from(&self, broker: BrokerId, from: Offset) -> Vec<Range<u64>> {
        let log = self.log(broker);

        // Read backwards, so that `commits` holds each producer's next marker.
        let mut commits = Map::new();
        let mut aborted = Vec::new();
        for batch in log.iter().rev().take_while(|batch| batch.end() > from) {
            match (
                batch.producer.filter(|stamp| stamp.transactional),
                batch.payload,
            ) {
                (Some(stamp), Payload::Marker { commit }) => {
                    commits.insert(stamp.id, commit);
                }
                (Some(stamp), Payload::Records { first })
                    if commits.get(&stamp.id) == Some(&false) =>
                {
                    aborted.push(first..first.saturating_add(batch.count));
                }
                _ => {}
            }
        }
        aborted
    }

    fn deleted(&mut self, broker: BrokerId, start: Offset, since: Since) {
        for number in self.records_between(broker, Offset(0), start) {
            if let Some(record) = self.record(number) {
                record.deleted.get_or_insert(since);
            }
        }
    }

    /// Marks the records whose first copy follows a later record of the same producer.
    fn mark_reordered(&mut self, log: &[Batch]) {
        let mut seen = Set::new();
        // The highest first record of any batch so far, for each producer.
        let mut latest: Map<(Option<Acks>, Option<ProducerId>), u64> = Map::new();
        for batch in log {
            let Payload::Records { first } = batch.payload else {
                continue;
            };
            // Skip a record that retention deleted: this copy may not be its first.
            let Some(send) = self
                .record(first)
                .filter(|r| r.deleted.is_none())
                .map(|r| r.send)
            else {
                continue;
            };
            if !seen.insert(send) {
                continue;
            }

            // `acks` is a producer setting, so treat produce calls with different `acks` as
            // different producers.
            let acks = self.sends.get(&send).map(|batch| batch.acks);
            let latest = latest
                .entry((acks, batch.producer.map(|stamp| stamp.id)))
                .or_default();
            if first < *latest {
                self.records_of_send(send)
                    .for_each(|record| record.reordered = true);
            }
            *latest = first.max(*latest);
        }
    }

    /// Decides from the final `logs` which records are duplicated, skipped, lost or unknown.
    fn mark_outcomes(&mut self, run: &Run, logs: &[&Broker]) {
        let consumer_position = run.last().cluster().consumer.position;
        let end = run.events.last().map(|e| Since {
            at: e.at,
            event: e.id,
        });
        let copies: Vec<Vec<u32>> = logs
            .iter()
            .map(|b| count_copies(&self.records, b.log.batches(), b.log.log_start()))
            .collect();

        for (index, record) in self.records.iter_mut().enumerate() {
            let most_copies = copies.iter().map(|counts| counts[index]).max().unwrap_or(0);
            record.in_final_log = most_copies > 0;
            record.duplicated = most_copies > 1;

            if record.visible.is_some() && !self.consumed.contains(&record.record) {
                record.skipped =
                    last_offset(record, logs).is_some_and(|offset| offset < consumer_position);
            }

            let promised = record.acknowledged.is_some() || record.visible.is_some();
            if promised && !record.in_final_log && record.deleted.is_none() {
                let missing_since = self.missing_since.get(&record.record).copied().or(end);
                // A record that went missing before it was acknowledged counts as lost from the
                // acknowledgment on.
                let promise = record.acknowledged.or(record.visible);
                record.lost = missing_since
                    .into_iter()
                    .chain(promise)
                    .max_by_key(|since| since.event);
            }

            record.unknown = record.acknowledged.is_none()
                && !matches!(
                    record.last_outcome,
                    Some((Outcome::NoLeader | Outcome::LeaderDown, _))
                )
                && (self.ambiguous.contains(&record.send) || self.in_flight.contains(&record.send));
        }
    }

    fn finish(mut self, run: &Run) -> Verdict {
        let logs = final_logs(run.last().cluster());
        self.mark_outcomes(run, &logs);
        if let Some(longest) = logs.iter().max_by_key(|b| b.leo()) {
            self.mark_reordered(longest.log.batches());
        }

        let simulation = &run.last().simulation;
        let start = run.scenario.start.as_ref();
        let mut verdict = Verdict {
            records: self.records,
            unavailable: unavailable(simulation),
            chain: Vec::new(),
            lost_initial: start
                .map(|start| super::initial_records::lost(start, &logs))
                .unwrap_or_default(),
            cut_off: run.stopped_early(),
        };
        verdict.chain = super::chain::chain(run, &verdict);
        verdict
    }
}

/// The brokers whose logs decide what survived: the leader, or else every electable replica.
fn final_logs(cluster: &Cluster) -> Vec<&Broker> {
    match cluster.acting_leader() {
        Some(leader) => vec![leader],
        None => electable(cluster)
            .iter()
            .filter_map(|id| cluster.broker(id))
            .collect(),
    }
}

/// The highest offset of a record in `logs`, or the one that it had if retention deleted it.
fn last_offset(record: &RecordVerdict, logs: &[&Broker]) -> Option<Offset> {
    let kept = logs
        .iter()
        .flat_map(|b| b.log.offsets_of_record(record.record))
        .max();
    let deleted = record
        .deleted
        .and(record.appended.last())
        .map(|append| append.offset);
    kept.or(deleted)
}

/// Counts the copies of each record in `log` from offset `start` on, in one pass.
fn count_copies(records: &[RecordVerdict], log: &[Batch], start: Offset) -> Vec<u32> {
    let mut counts = vec![0; records.len()];
    let index = |number| records.partition_point(|r| r.record < number);
    for batch in log {
        if let Payload::Records { first } = batch.payload {
            let deleted = start.since(batch.base).min(batch.count);
            let kept =
                index(first.saturating_add(deleted))..index(first.saturating_add(batch.count));
            counts[kept].iter_mut().for_each(|count| *count += 1);
        }
    }
    counts
}

/// The replicas that may still be elected when there is no leader.
fn electable(cluster: &Cluster) -> BrokerSet {
    let partition = &cluster.controller.partition;
    if cluster.controller.unclean_enabled(&cluster.settings.rules) {
        return partition.replicas.iter().copied().collect();
    }

    if !partition.isr.is_empty() {
        return partition.candidates();
    }

    // The last known leader is elected if every ELR member returns from an unclean shutdown.
    let last_known = partition.last_known_elr.iter().copied().collect();
    let candidates = partition.candidates().union(&last_known);
    if candidates.is_empty() {
        // Only a manual unclean election can choose a leader now, and it may pick any replica.
        partition.replicas.iter().copied().collect()
    } else {
        candidates
    }
}

/// Returns why the partition accepts no writes, or no `acks=all` writes, at the end of the run.
fn unavailable(simulation: &Simulation) -> Option<Unavailable> {
    let cluster = &simulation.cluster;
    let partition = &cluster.controller.partition;
    let Some(leader) = advertised_leader(cluster).map(|broker| broker.id) else {
        return Some(Unavailable::NoLeader {
            isr: partition.isr.clone(),
            elr: partition.elr.clone(),
        });
    };
    if !cluster.is_up(Node::Broker(leader)) {
        return Some(Unavailable::LeaderDown(leader));
    }
    // A leader that has only missed an epoch bump still serves its clients.
    let Some(broker) = cluster
        .broker(leader)
        .filter(|broker| broker.leader().is_some() && !simulation.is_unresponsive(leader))
    else {
        return Some(Unavailable::LeaderUnresponsive(leader));
    };

    let size = u32::try_from(broker.committed_isr().len()).unwrap_or(u32::MAX);
    let min = broker.effective_min_isr(&simulation.context());
    (size < min && cluster.settings.acks == Acks::All)
        .then_some(Unavailable::BelowMinIsr { isr: size, min })
}
