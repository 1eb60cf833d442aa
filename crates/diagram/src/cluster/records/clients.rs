//! The rows of the producer and the consumer.

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::Event;
use highwater_summary::SendFailure;

use super::log::entries;
use super::{PerRecord, RecordRow, RowMark};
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

pub(super) fn consumer_row(cluster: &Cluster, lost: &PerRecord<bool>) -> RecordRow {
    let mut marks = PerRecord::new(lost.count());
    for record in cluster.consumer.received() {
        marks.set(record, Some(RowMark::Read));
    }

    let leader = cluster.controller.partition.leader;
    if let Some(leader) = leader.and_then(|id| cluster.broker(id)) {
        for (record, offset) in leader.log.batches().iter().flat_map(entries) {
            let mark = if offset < leader.hw() {
                RowMark::Unread
            } else {
                RowMark::Unreadable
            };
            if marks.get(record).is_none() && !lost.get(record) {
                marks.set(record, Some(mark));
            }
        }
    }

    RecordRow {
        spans: marks.spans(lost),
        ..RecordRow::default()
    }
}
