//! The rows of the producer and the consumer.

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::RecordVerdict;
use highwater_summary::SendFailure;
use highwater_summary::losses::dropped_at;

use super::{PerRecord, RecordRow, RowMark, RowSource};
use crate::cluster::clients::{SendState, all_sends};

pub(super) fn producer_row(events: &[Event], lost: &PerRecord<bool>) -> RecordRow {
    let mut marks: PerRecord<Option<RowMark>> = PerRecord::new(lost.count());
    for sent in all_sends(events).values() {
        let mark = match sent.state {
            SendState::Waiting | SendState::Retrying => RowMark::Waiting,
            SendState::Acknowledged(_) | SendState::Missing => RowMark::Acked,
            SendState::Unconfirmed => RowMark::Unconfirmed,
            SendState::Failed(SendFailure::Unknown) => RowMark::Unknown,
            SendState::Failed(SendFailure::Rejected | SendFailure::NotDelivered) => RowMark::Failed,
        };

        let first = sent.records.first.unwrap_or_default();
        for record in first..first + sent.records.count {
            // A script can send a record again, but the tiles and the acks chart follow its first send.
            if marks.get(record).is_none() {
                marks.set(record, Some(mark));
            }
        }
    }

    RecordRow {
        spans: marks.spans(lost),
        ..RecordRow::default()
    }
}

/// Marks each record of the `producer`'s row that the consumer has read, can read or waits for.
pub(super) fn consumer_row(
    source: RowSource<'_>,
    now: Millis,
    cluster: &Cluster,
    events: &[Event],
    producer: &RecordRow,
    lost: &PerRecord<bool>,
) -> RecordRow {
    let is_readable = |record: &RecordVerdict| {
        let since = record.visible.map(|since| since.event.0 as usize);
        // A follower serves a record later than the leader.
        let write = source.impact.record(record.record);
        let served = write.and_then(|write| write.hidden.as_ref()?.end);
        since.is_some_and(|event| event < events.len()) && served.is_some_and(|at| at <= now)
    };
    let is_in_no_log = |record: &RecordVerdict| {
        let write = source.impact.record(record.record);
        let dropped = write.and_then(|write| dropped_at(write, record));
        record.appended.is_empty() || dropped.is_some_and(|at| at <= now)
    };

    let mut marks = PerRecord::new(lost.count());
    for span in producer.spans.iter().filter(|span| !span.is_lost) {
        // A dropped record can still become readable while the producer may resend it.
        let may_resend = span.mark == RowMark::Waiting;
        let records = source.verdict.records.iter();
        let records = records.skip(span.records.start as usize - 1);
        for record in records.take(span.count() as usize) {
            if is_readable(record) {
                marks.set(record.record, Some(RowMark::Unread));
            } else if may_resend || !is_in_no_log(record) {
                marks.set(record.record, Some(RowMark::Unreadable));
            }
        }
    }
    for record in cluster.consumer.received() {
        marks.set(record, Some(RowMark::Read));
    }

    RecordRow {
        spans: marks.spans(lost),
        ..RecordRow::default()
    }
}
