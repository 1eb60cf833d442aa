//! Explains the time in which a transaction holds the LSO back.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::record::Payload;

use super::{Cause, WaitCause};
use crate::facts::Facts;
use crate::interval::Interval;
use crate::limit::Limit;

/// An election whose winner had a transaction's records, but not the committed marker that ended it.
#[derive(Clone, Copy)]
pub struct LostMarker {
    pub broker: BrokerId,
    pub at: Millis,
    pub commit: bool,
}

/// Explains an interval in which transaction `number` held the LSO at `offset`.
pub fn holding_lso(
    facts: Facts<'_>,
    interval: &Interval,
    number: u32,
    offset: Offset,
) -> WaitCause {
    if let Some(LostMarker { broker, .. }) = lost_marker(facts, offset, interval.middle()) {
        let cause = Cause::MarkerLost {
            number,
            offset,
            broker,
        };
        return cause.into();
    }
    let open = facts
        .impact
        .open_transaction
        .filter(|_| interval.end.is_none());
    if open.is_some_and(|open| open.expires.is_none()) {
        return Cause::HangingTransaction { number, offset }.into();
    }
    let timed_out = facts.events_during(interval).iter().any(|event| {
        event.cause.rule == Rule::TransactionTimeout
            && matches!(event.kind, EventKind::TransactionChanged { transaction, .. } if transaction == number)
    });
    let limit = (timed_out || open.is_some()).then(|| Limit::transaction(facts.settings()));
    let cause = Cause::Transaction {
        number,
        offset,
        timed_out,
    };
    cause.limited_by(limit)
}

/// Finds the last election up to `until` that dropped the marker of the transaction that begins at `offset`.
pub fn lost_marker(facts: Facts<'_>, offset: Offset, until: Millis) -> Option<LostMarker> {
    let (mut producer, mut marker, mut is_committed, mut lost) = (None, None, false, None);
    let events = facts.run.events.iter();
    for Event { kind, at, .. } in events.take_while(|event| event.at <= until) {
        match *kind {
            EventKind::Appended {
                batch,
                send: Some(_),
                ..
            } if batch.base == offset => {
                (producer, marker, lost) = (batch.producer.map(|stamp| stamp.id), None, None);
            }
            EventKind::Appended { batch, .. } if marker.is_none() && batch.base > offset => {
                if let Payload::Marker { commit } = batch.payload
                    && batch.producer.map(|stamp| stamp.id) == producer
                {
                    (marker, is_committed) = (Some((batch.base, commit)), false);
                }
            }
            EventKind::HwChanged {
                to, leads: true, ..
            } => is_committed |= marker.is_some_and(|(base, _)| base < to),
            EventKind::BecameLeader {
                broker,
                epoch_start,
                ..
            } => {
                // The coordinator writes an uncommitted marker again, so dropping one does no harm.
                let dropped = marker.take_if(|(base, _)| epoch_start <= *base);
                if let Some((_, commit)) = dropped.filter(|_| is_committed && offset < epoch_start)
                {
                    let at = *at;
                    lost = Some(LostMarker { broker, at, commit });
                }
            }
            _ => {}
        }
    }
    lost
}
