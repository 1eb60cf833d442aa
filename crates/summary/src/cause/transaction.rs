//! Explains the time in which a transaction holds the LSO back.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, EventId, Millis, Offset};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::{Recovery, Run};

use super::{WaitCause, WaitReason};
use crate::facts::Facts;
use crate::interval::{FOREVER, Interval};
use crate::limit::Limit;

/// A transaction that has ended, but still holds the LSO at the end of the run because no marker will close it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HangingTransaction {
    pub number: u32,
    /// The offset of the transaction's first record.
    pub offset: Offset,
    /// The election that dropped the transaction's commit or abort marker, if one did.
    pub lost_marker: Option<LostMarker>,
}

/// The loss of a transaction's commit or abort marker in an election. The marker was already below the HW, but the new
/// leader had only the transaction's records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostMarker {
    number: u32,
    offset: Offset,
    winner: BrokerId,
    /// The event in which the broker without the marker became the leader.
    pub election: EventId,
    pub at: Millis,
    /// Whether the marker committed the transaction, rather than aborted it.
    pub commit: bool,
}

impl HangingTransaction {
    pub fn find(facts: Facts<'_>) -> Option<HangingTransaction> {
        let (run, verdict, impact) = (facts.run, facts.verdict, facts.impact);
        let open =
            (impact.open_transaction).filter(|open| open.expires.is_none() && !run.cut_off)?;
        let leader = run.last().cluster().acting_leader()?;
        // A marker that the leader cannot commit yet is only late, because the coordinator keeps resending it. The transaction
        // hangs if the leader could commit a marker now, or if an election dropped the marker.
        let accepts_markers = leader.hw() == leader.leo() && verdict.unavailable.is_none();
        let lost_marker = find_lost_marker(run, open.number, open.offset, FOREVER);
        // The marker of the producer's next transaction closes this one too, and a timeout may still write it.
        let hangs = (accepts_markers || lost_marker.is_some())
            && run.outlook().transaction != Recovery::ByItself;
        hangs.then_some(HangingTransaction {
            number: open.number,
            offset: open.offset,
            lost_marker,
        })
    }
}

impl LostMarker {
    pub fn cause(self) -> WaitCause {
        WaitCause::from(WaitReason::MarkerLost {
            number: self.number,
            offset: self.offset,
            broker: self.winner,
        })
    }
}

/// Explains an interval in which transaction `number` held the LSO at `offset`.
pub fn explain_held_lso(
    facts: Facts<'_>,
    interval: &Interval,
    number: u32,
    offset: Offset,
) -> WaitCause {
    let open = facts
        .impact
        .open_transaction
        .filter(|_| interval.end.is_none());
    let has_ended = open.is_some_and(|open| open.expires.is_none());
    let hanging = WaitReason::HangingTransaction { number, offset };
    if has_ended && facts.run.outlook().transaction == Recovery::ByItself {
        let is_next_open = facts.run.last().simulation.progress.transaction.is_some();
        return hanging
            .limited_by(is_next_open.then(|| Limit::transaction_timeout(facts.settings())));
    } else if let Some(lost) = find_lost_marker(facts.run, number, offset, interval.middle()) {
        return lost.cause();
    } else if has_ended {
        return hanging.into();
    }
    let timed_out = facts.events_during(interval).iter().any(|event| {
        event.cause.rule == Rule::TransactionTimeout
            && matches!(event.kind, EventKind::TransactionChanged { transaction, .. } if transaction == number)
    });
    let limit = (timed_out || open.is_some()).then(|| Limit::transaction_timeout(facts.settings()));
    let cause = WaitReason::Transaction {
        number,
        offset,
        timed_out,
    };
    cause.limited_by(limit)
}

/// Finds the last [`LostMarker`] of a transaction up to time `until`. `offset` is the offset of its first record.
fn find_lost_marker(run: &Run, number: u32, offset: Offset, until: Millis) -> Option<LostMarker> {
    let (mut producer, mut marker, mut is_committed, mut lost) = (None, None, false, None);
    for event in run.events.iter().take_while(|event| event.at <= until) {
        match event.kind {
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
                // The coordinator resends a marker that never got below the HW, so dropping such a marker is no loss.
                let dropped = marker.take_if(|(base, _)| epoch_start <= *base);
                if let Some((_, commit)) = dropped.filter(|_| is_committed && offset < epoch_start)
                {
                    lost = Some(LostMarker {
                        number,
                        offset,
                        winner: broker,
                        election: event.id,
                        at: event.at,
                        commit,
                    });
                }
            }
            _ => {}
        }
    }
    lost
}
