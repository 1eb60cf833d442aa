//! A broker's row: its log, rearranged from the order of offsets into the order sent.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::record::Batch;

use super::{Join, PerRecord, RecordRow, RowMark, Span};

/// The number and the offset of each record in `batch`.
pub(super) fn entries(batch: &Batch) -> impl Iterator<Item = (u64, Offset)> + use<> {
    let records = batch.records().unwrap_or_default();
    records.zip((batch.base.0..).map(Offset))
}

pub(super) fn broker_row(broker: &Broker, events: &[Event], lost: &PerRecord<bool>) -> RecordRow {
    let mut marks = PerRecord::<Option<RowMark>>::new(lost.count());
    let mut extra_marks = PerRecord::new(lost.count());
    let mut highest = 0;
    let mut highest_below_hw = 0;
    let mut lowest_above_hw = u64::MAX;

    // The first copy of a record decides its mark.
    for (record, offset) in broker.log.batches().iter().flat_map(entries) {
        if marks.get(record).is_some() {
            extra_marks.set(record, Some(RowMark::Duplicated));
            continue;
        }
        if record < highest {
            extra_marks.set(record, Some(RowMark::Reordered));
        }
        highest = highest.max(record);

        let mut mark = if offset < broker.hw() {
            highest_below_hw = highest;
            RowMark::BelowHw
        } else {
            lowest_above_hw = lowest_above_hw.min(record);
            RowMark::AboveHw
        };
        if !broker.is_up() {
            mark = RowMark::Offline;
        }
        marks.set(record, Some(mark));
    }

    let spans = marks.spans(lost);
    let LossHistory {
        appended,
        truncated,
    } = LossHistory::new(broker.id, events, lost);
    let lacked = lost.ranges(|record| marks.get(record).is_none());
    let is_erased = |record: &u64| appended.get(*record) && !truncated.get(*record);
    RecordRow {
        joins: joins(broker, &spans, lost, &truncated),
        truncated: truncated.0.iter().filter(|it| **it).count() as u64,
        erased: lacked.iter().cloned().flatten().filter(is_erased).count() as u64,
        lacked,
        spans,
        extra_marks: extra_marks.spans(lost),
        hw_column: (highest_below_hw < lowest_above_hw).then_some(highest_below_hw),
        batches: broker.log.batches().to_vec(),
    }
}

fn joins(
    broker: &Broker,
    spans: &[Span],
    lost: &PerRecord<bool>,
    truncated: &PerRecord<bool>,
) -> Vec<Join> {
    let ends = std::iter::once(1).chain(spans.iter().map(|span| span.records.end));
    let gaps: Vec<_> = ends
        .zip(spans)
        .map(|(end, next)| end..next.records.start)
        .filter(|gap| !gap.is_empty())
        .collect();
    if gaps.is_empty() {
        return Vec::new();
    }

    // For each record, the one that follows it in the log. The first follows "record 0".
    let mut successors = vec![None; lost.count() + 1];
    let mut previous = 0;
    for (record, offset) in broker.log.batches().iter().flat_map(entries) {
        successors[previous] = Some((record, offset));
        previous = record as usize;
    }

    let mut joins = Vec::new();
    for records in gaps {
        let next = successors[records.start as usize - 1].filter(|(it, _)| *it == records.end);
        let lost = records.clone().filter(|record| lost.get(*record));
        joins.push(Join {
            records,
            next_offset: next.map(|(_, offset)| offset),
            lost: lost.clone().count() as u64,
            truncated: lost.filter(|record| truncated.get(*record)).count() as u64,
        });
    }
    joins
}

/// The lost records that a broker has appended or truncated.
struct LossHistory {
    appended: PerRecord<bool>,
    /// Losing a disk is no truncation.
    truncated: PerRecord<bool>,
}

impl LossHistory {
    fn new(id: BrokerId, events: &[Event], lost: &PerRecord<bool>) -> LossHistory {
        let mut history = LossHistory {
            appended: PerRecord::new(lost.count()),
            truncated: PerRecord::new(lost.count()),
        };
        // Most frames have no loss, and need no pass over the events.
        if !lost.0.contains(&true) {
            return history;
        }

        let mut log: Vec<(u64, Offset)> = Vec::new();
        for event in events {
            match event.kind {
                EventKind::Appended { broker, batch, .. } if broker == id => {
                    log.truncate(log.partition_point(|(_, offset)| *offset < batch.base));
                    for (record, offset) in entries(&batch) {
                        log.push((record, offset));
                        history.appended.set(record, lost.get(record));
                    }
                }
                EventKind::Truncated {
                    broker, from, to, ..
                } if broker == id && event.cause.rule != Rule::LogDeleted => {
                    for (record, _) in log.iter().filter(|(_, at)| (to..from).contains(at)) {
                        history.truncated.set(*record, lost.get(*record));
                    }
                }
                _ => {}
            }
        }
        history
    }
}
