//! Builds the consumer's timeline, which shows whether each record is not yet readable, readable, discarded or lost.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Delivery, Write};
use highwater_summary::losses::loss_event;

use super::producer::ProduceCall;
use super::{
    Lane, Mark, MarkKind, NoLatency, RecordRange, SendLatency, Span, SpanKind, Timeline, VisibleRun,
};

pub(super) fn add_record_visibility(
    timeline: &mut Timeline,
    visible_run: &VisibleRun<'_>,
    calls: &[ProduceCall],
) {
    // Group the records by batch and also by loss, because only part of a batch may be lost.
    let write_of = |record: &RecordVerdict| visible_run.impact.record(record.record);
    let key = |record: &RecordVerdict| {
        (
            write_of(record).map(|write| write.records.start),
            (record.lost, record.in_final_log, record.duplicated),
        )
    };
    for group in visible_run
        .verdict
        .records
        .chunk_by(|a, b| key(a) == key(b))
    {
        let record = &group[0];
        let (Some(write), Some(call)) = (write_of(record), calls.get(record.send.0 as usize))
        else {
            continue;
        };
        let records = RecordRange {
            first: record.record,
            count: group.len() as u64,
        };
        let readable = add_visibility(timeline, visible_run, write, record, records).unwrap_or(
            match call.ack {
                Err(NoLatency::Pending) => Err(NoLatency::Pending),
                Err(NoLatency::NotDelivered | NoLatency::Rejected) => Err(NoLatency::NeverReadable),
                _ if visible_run.hidden_from.is_some() => Err(NoLatency::Pending),
                _ => Err(NoLatency::NeverReadable),
            },
        );
        // While the end of the run is hidden, a record that no broker stored may still arrive, so do not mark it as lost.
        let is_certain = visible_run.hidden_from.is_none() || !record.appended.is_empty();
        let loss = loss_event(visible_run.run, visible_run.impact, record).filter(|_| is_certain);
        let loss = loss.and_then(|event| visible_run.event(event));
        if let Some(event) = loss {
            let is_written = write.delivery == Delivery::Unconfirmed
                || (record.acknowledged).is_some_and(|ack| visible_run.event(ack.event).is_some());
            let marks = [
                (
                    matches!(event.kind, EventKind::BecameLeader { .. }),
                    Lane::Story,
                    MarkKind::Event,
                ),
                (is_written, Lane::Producer, MarkKind::Lost),
                (readable.is_ok(), Lane::Consumer, MarkKind::Lost),
            ];
            for (_, lane, kind) in marks.into_iter().filter(|(applies, ..)| *applies) {
                timeline
                    .marks
                    .push(Mark::from_event(lane, event, kind, Some(records)));
            }
        }
        let copy = record
            .appended
            .last()
            .filter(|_| record.duplicated && visible_run.hidden_from.is_none());
        if let Some(event) = copy.and_then(|copy| visible_run.event(copy.since.event)) {
            timeline.marks.push(Mark::from_event(
                Lane::Consumer,
                event,
                MarkKind::Duplicated,
                Some(records),
            ));
        }
        timeline.sends.push(SendLatency {
            records,
            at: call.at,
            ack: call.ack,
            readable: readable.map(|at| at.since(call.at)),
            ended_without_ack: call.ended_without_ack,
            discarded: (write.discarded_at())
                .filter(|at| readable == Err(NoLatency::NeverReadable) && visible_run.covers(*at)),
            lost: loss.is_some(),
        });
    }
    for &(event, loss) in visible_run.unnamed_losses {
        let kind = MarkKind::LostUnnamed(loss);
        let mark = |event| Mark::from_event(Lane::Consumer, event, kind, None);
        timeline.marks.extend(visible_run.event(event).map(mark));
    }
}

/// Adds the period in which `records` are appended but not yet readable to the consumer's timeline. Returns when they
/// become readable, or why there is no such time. Returns `None` if they have not been appended.
fn add_visibility(
    timeline: &mut Timeline,
    visible_run: &VisibleRun<'_>,
    write: &Write,
    record: &RecordVerdict,
    records: RecordRange,
) -> Option<Result<Millis, NoLatency>> {
    let hidden = write.hidden.as_ref()?;
    visible_run.event(record.appended.first()?.since.event)?;
    let exposure = record
        .visible
        .and_then(|since| visible_run.event(since.event))
        .filter(|event| Some(event.at) == hidden.end);
    let readable = hidden
        .end
        .filter(|end| exposure.is_some() || visible_run.covers(*end));
    // A dropped record may reappear later. Show it as discarded only if no later events are hidden, or if its
    // transaction was aborted.
    let is_final = visible_run.hidden_from.is_none() || hidden.held_by() == Some(&Blocker::Aborted);
    let discarded = write
        .discarded_at()
        .filter(|at| is_final && visible_run.covers(*at));
    let mark = |at, kind| Mark::new(Lane::Consumer, at, kind, Some(records));

    if !visible_run.covers(hidden.start) && readable.is_none() {
        timeline
            .marks
            .push(mark(hidden.start, MarkKind::Hidden(None)));
    }
    for hold in hidden
        .holds
        .iter()
        .filter(|hold| visible_run.covers(hold.start))
    {
        let kind = match &hold.by {
            by if Some(hold.start) == discarded => MarkKind::Discarded(by.clone()),
            // Skip brief changes in the reason for the wait. Otherwise, followers that fetch one after the other would
            // each add a label.
            Blocker::Followers(_) | Blocker::LeaderChange(_) | Blocker::NotInLog
                if hold.start > hidden.start && timeline.is_brief(hold) =>
            {
                continue;
            }
            by => MarkKind::Hidden(Some(by.clone())),
        };
        timeline.marks.push(mark(hold.start, kind));
    }
    let (start, end) = (hidden.start, readable.or(discarded));
    timeline.spans.push(Span {
        end,
        ..Span::open(Lane::Consumer, start, SpanKind::Wait)
    });
    if let Some(at) = readable {
        let kind = MarkKind::Readable((at.since(start), at.since(start)));
        timeline.marks.push(Mark {
            event: exposure.map(|event| event.id),
            ..mark(at, kind)
        });
    }
    Some(readable.ok_or(discarded.map_or(NoLatency::Pending, |_| NoLatency::NeverReadable)))
}
