//! Checks the record rows of one frame: their marks against the events and the simulator's logs,
//! and their counts against the tiles.

use std::collections::{BTreeMap, BTreeSet};

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, Offset, SendId};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::Instant;
use highwater_diagram::cluster::ClusterSnapshot;
use highwater_diagram::cluster::records::{RecordRow, RowMark, Span, words};
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use highwater_lab::session::RunResult;
use highwater_lab::session::present::Present;
use highwater_summary::Part;
use highwater_summary::losses::dropped_at;

use crate::views::readable_at;

type Marks = BTreeMap<u64, RowMark>;

/// Checks every row at `now`, which must end a millisecond.
///
/// # Errors
///
/// Fails at the first mark or count that differs.
pub fn check_rows(result: &RunResult, now: Instant) -> Result<(), String> {
    let run = &result.run;
    let events = &run.events[..run.events_before(now)];
    let state = run.at(now);
    let cluster = state.cluster();
    let snapshot = result.record_snapshot(now, &result.row_context(now.at, 0));
    let rows = snapshot.records.as_ref().ok_or("there are no rows")?;
    let row = |node| rows.row(node).ok_or(format!("{node:?} has no row"));

    let producer = row(Node::Producer)?;
    same(
        "the producer's marks",
        marks(&producer.spans),
        send_results(events),
    )?;
    check_counts(result, now, &snapshot)?;

    let lost = lost_records(producer);
    for record in &result.verdict.records {
        let is_certain = record.lost.is_some_and(|lost| lost.at <= now.at);
        if is_certain || record.in_final_log {
            same(
                "the loss of a record",
                lost.contains(&record.record),
                is_certain,
            )?;
        }
    }

    let consumer = row(Node::Consumer)?;
    same(
        "the consumer's marks",
        marks(&consumer.spans),
        reads(result, now, cluster, send_results(events), &lost),
    )?;
    check_red_marks(consumer, &lost)?;

    for id in run.scenario.all_replicas() {
        let broker = cluster.broker(id).ok_or("a replica has no broker")?;
        let row = row(Node::Broker(id))?;
        check_log(row, broker)
            .and_then(|()| check_red_marks(row, &lost))
            .and_then(|()| check_joins(row, broker, &lost, &truncated_by(id, events)))
            .map_err(|why| format!("on broker {id}, {why}"))?;
    }
    Ok(())
}

fn same<T: PartialEq + std::fmt::Debug>(what: &str, drawn: T, expected: T) -> Result<(), String> {
    if drawn == expected {
        Ok(())
    } else {
        Err(format!("{what}: found {drawn:?}, expected {expected:?}"))
    }
}

fn marks(spans: &[Span]) -> Marks {
    let each = spans
        .iter()
        .flat_map(|span| span.records.clone().map(|record| (record, span.mark)));
    each.collect()
}

fn lost_records(row: &RecordRow) -> BTreeSet<u64> {
    let spans = row.spans.iter().filter(|span| span.is_lost);
    spans.flat_map(|span| span.records.clone()).collect()
}

/// The record at each offset.
fn records_in(batches: &[Batch]) -> BTreeMap<Offset, u64> {
    let mut records = BTreeMap::new();
    for batch in batches {
        if let Payload::Records { first } = batch.payload {
            records.extend((0..batch.count).map(|index| (batch.base.plus(index), first + index)));
        }
    }
    records
}

fn send_results(events: &[Event]) -> Marks {
    let mut calls = Vec::new();
    let mut results = BTreeMap::new();
    // The attempts of each send that may have been appended.
    let mut in_doubt = BTreeMap::<SendId, BTreeSet<u32>>::new();
    for event in events {
        match event.kind {
            EventKind::ProduceCalled {
                send,
                first_record,
                count,
                ..
            } => {
                calls.extend((first_record..first_record + count).map(|record| (record, send)));
            }
            EventKind::ProduceSent { send, attempt, .. } => {
                in_doubt.entry(send).or_default().insert(attempt);
            }
            EventKind::ProduceAnswered {
                send,
                attempt,
                outcome,
                retry,
            } => {
                if matches!(outcome, Outcome::Refused(error) if error.excludes_append()) {
                    in_doubt.entry(send).or_default().remove(&attempt);
                }
                if !retry {
                    results.insert(send, outcome);
                }
            }
            EventKind::DeliveryTimedOut { send } => {
                results.insert(send, Outcome::NoAnswer);
            }
            _ => {}
        }
    }

    let mark = |send| match results.get(&send) {
        None => RowMark::Waiting,
        Some(Outcome::Ok(_)) => RowMark::Acked,
        Some(Outcome::NoAnswerExpected) => RowMark::Unconfirmed,
        Some(_) if in_doubt.get(&send).is_none_or(BTreeSet::is_empty) => RowMark::Failed,
        Some(_) => RowMark::Unknown,
    };
    // Of a record's sends, the first counts.
    calls
        .into_iter()
        .rev()
        .map(|(record, send)| (record, mark(send)))
        .collect()
}

/// Compares the numbers in the producer's words with those in Data and Writes.
fn check_counts(
    result: &RunResult,
    now: Instant,
    snapshot: &ClusterSnapshot,
) -> Result<(), String> {
    let text = Text::english();
    let counts = words::counts(&text, snapshot, Node::Producer, Parts::ALL);
    let numbers = |words: &str, subject: &[&str]| -> Vec<u64> {
        if !subject.iter().any(|word| words.contains(word)) {
            return Vec::new();
        }
        words
            .split(' ')
            .filter_map(|word| word.parse().ok())
            .collect()
    };

    let present = Present::new(&text, result, now);
    let tiles: [(String, &[&str]); 2] = [
        (present.tile(Part::Data).value, &["lost"]),
        (present.tile(Part::Writes).note, &["failed", "unknown"]),
    ];
    for (tile, subject) in tiles {
        let in_row = counts
            .iter()
            .flat_map(|count| numbers(&count.text, subject));
        same(
            &format!("the counts beside {tile:?}"),
            in_row.collect(),
            numbers(&tile, subject),
        )?;
    }
    Ok(())
}

/// The consumer's marks. A record waits from its send until it is readable, fails or is dropped.
fn reads(
    result: &RunResult,
    now: Instant,
    cluster: &Cluster,
    sends: Marks,
    lost: &BTreeSet<u64>,
) -> Marks {
    let mut marks = Marks::new();
    for record in &result.verdict.records {
        let may_resend = sends.get(&record.record) == Some(&RowMark::Waiting);
        let write = result.impact.record(record.record);
        let dropped = write.and_then(|write| dropped_at(write, record));
        let is_appended = record.sent.at <= now.at && !record.appended.is_empty();
        if readable_at(&result.impact, record).is_some_and(|at| at <= now.at) {
            marks.insert(record.record, RowMark::Unread);
        } else if may_resend || (is_appended && dropped.is_none_or(|at| at > now.at)) {
            marks.insert(record.record, RowMark::Unreadable);
        }
    }

    // Whatever the verdict says, the records below the leader's HW are readable from it.
    let leader = cluster.controller.partition.leader;
    if let Some(leader) = leader.and_then(|id| cluster.broker(id))
        && cluster.settings.consumer_reads_from.is_none()
        && cluster.settings.client_rack.is_empty()
    {
        let log = records_in(leader.log.batches());
        let readable = log.range(..leader.hw());
        marks.extend(readable.map(|(_, record)| (*record, RowMark::Unread)));
    }

    marks.retain(|record, _| !lost.contains(record));
    marks.extend(cluster.consumer.received().map(|it| (it, RowMark::Read)));
    marks
}

fn check_red_marks(row: &RecordRow, lost: &BTreeSet<u64>) -> Result<(), String> {
    let held = marks(&row.spans).into_keys();
    same(
        "the red marks",
        lost_records(row),
        held.filter(|it| lost.contains(it)).collect(),
    )
}

fn check_log(row: &RecordRow, broker: &Broker) -> Result<(), String> {
    let log = records_in(broker.log.batches());
    let below_hw: BTreeSet<u64> = log.range(..broker.hw()).map(|(_, it)| *it).collect();

    let mut bars = Marks::new();
    let mut extra = Marks::new();
    for &record in log.values() {
        if let Some((&earlier, _)) = bars.range(record..).next() {
            let mark = if earlier == record {
                RowMark::Duplicated
            } else {
                RowMark::Reordered
            };
            extra.insert(record, mark);
        }
        let bar = match (broker.is_up(), below_hw.contains(&record)) {
            (false, _) => RowMark::Offline,
            (true, true) => RowMark::BelowHw,
            (true, false) => RowMark::AboveHw,
        };
        bars.insert(record, bar);
    }

    let are_leftmost = bars.keys().take(below_hw.len()).eq(&below_hw);
    let line = are_leftmost.then(|| below_hw.last().copied().unwrap_or(0));
    same("the HW line", row.hw_column, line)?;
    same("the extra marks", marks(&row.extra_marks), extra)?;
    same("the bars", marks(&row.spans), bars)
}

fn check_joins(
    row: &RecordRow,
    broker: &Broker,
    lost: &BTreeSet<u64>,
    truncated: &BTreeSet<u64>,
) -> Result<(), String> {
    let log = records_in(broker.log.batches());
    let held: BTreeSet<u64> = log.values().copied().collect();
    let lacked = (1..held.last().copied().unwrap_or(0)).filter(|it| !held.contains(it));
    let joined = row.joins.iter().flat_map(|join| join.records.clone());
    same(
        "the joined records",
        joined.collect::<Vec<_>>(),
        lacked.collect(),
    )?;

    for join in &row.joins {
        let lost = lost.range(join.records.clone());
        same("a join's losses", join.lost, lost.clone().count() as u64)?;
        let truncated = lost.filter(|record| truncated.contains(record));
        same(
            "a join's truncation",
            join.truncated,
            truncated.count() as u64,
        )?;

        if let Some(next) = join.next_offset {
            let left = log.range(..next).next_back().map_or(0, |(_, it)| *it);
            let right = log.get(&next).copied().unwrap_or(0);
            same(
                "the records between a join's offsets",
                left + 1..right,
                join.records.clone(),
            )?;
        } else if row.extra_marks.is_empty() {
            return Err(format!(
                "{join:?} has no offsets, although the log is in order"
            ));
        }
    }
    Ok(())
}

fn truncated_by(id: BrokerId, events: &[Event]) -> BTreeSet<u64> {
    let mut log = BTreeMap::new();
    let mut truncated = BTreeSet::new();
    for event in events {
        match event.kind {
            EventKind::Appended { broker, batch, .. } if broker == id => {
                log.extend(records_in(&[batch]))
            }
            EventKind::Truncated {
                broker, from, to, ..
            } if broker == id && to < from && event.cause.rule != Rule::LogDeleted => {
                truncated.extend(log.range(to..from).map(|(_, record)| *record));
            }
            _ => {}
        }
    }
    truncated
}
