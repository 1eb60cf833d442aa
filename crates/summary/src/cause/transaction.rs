//! Explains the time in which a transaction holds the LSO back.

use highwater_core::kafka::event::{EventKind, TransactionState};
use highwater_core::kafka::ids::{BrokerId, EventId, Millis, Offset};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::{Recovery, Run};

use super::WaitReason;
use crate::facts::Facts;
use crate::interval::FOREVER;

/// A transaction that has ended, but still holds the LSO at the end of the run because no marker
/// will close it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HangingTransaction {
    pub number: u32,
    /// The offset of the transaction's first record.
    pub offset: Offset,
    /// The election that dropped the transaction's commit or abort marker, if one did.
    pub lost_marker: Option<LostMarker>,
}

/// The loss of a transaction's commit or abort marker in an election. The marker was already below
/// the HW, but the new leader had only the transaction's records.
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
        let run = facts.run;
        let open = facts.impact.open_transaction?;
        if open.expires.is_some() || run.cut_off {
            return None;
        }
        let leader = run.last().cluster().acting_leader()?;

        // A marker that the leader cannot commit yet is only late, because the coordinator keeps
        // resending it. The transaction hangs if the leader could commit a marker now, or if an
        // election dropped the marker.
        let accepts_markers = leader.hw() == leader.leo() && facts.verdict.unavailable.is_none();
        let lost_marker = find_lost_marker(run, open.number, open.offset, FOREVER);
        // The marker of the producer's next transaction closes this one too, and a timeout may
        // still write it.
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
    pub fn reason(self) -> WaitReason {
        WaitReason::MarkerLost {
            number: self.number,
            offset: self.offset,
            broker: self.winner,
        }
    }
}

/// Why transaction `number` holds the LSO at `offset` at time `at`.
pub fn held_lso_reason(facts: Facts<'_>, number: u32, offset: Offset, at: Millis) -> WaitReason {
    if facts.index.transaction_state_at(number, at) == TransactionState::Began {
        return WaitReason::Transaction { number, offset };
    }
    let lost = find_lost_marker(facts.run, number, offset, at);
    lost.map_or(
        WaitReason::HangingTransaction { number, offset },
        LostMarker::reason,
    )
}

/// A transaction's marker that no election has dropped so far.
struct AppendedMarker {
    offset: Offset,
    commit: bool,
    is_below_hw: bool,
}

/// Finds the last [`LostMarker`] of a transaction up to time `until`. `offset` is the offset of its
/// first record.
fn find_lost_marker(run: &Run, number: u32, offset: Offset, until: Millis) -> Option<LostMarker> {
    let mut producer = None;
    let mut marker: Option<AppendedMarker> = None;
    let mut lost = None;

    for event in run.events.iter().take_while(|event| event.at <= until) {
        match event.kind {
            // A truncation can free `offset` for another record, so each append of a send there
            // restarts the search.
            EventKind::Appended {
                batch,
                send: Some(_),
                ..
            } if batch.base == offset => {
                producer = batch.producer.map(|stamp| stamp.id);
                marker = None;
                lost = None;
            }
            EventKind::Appended { batch, .. } if marker.is_none() && batch.base > offset => {
                if let Payload::Marker { commit } = batch.payload
                    && batch.producer.map(|stamp| stamp.id) == producer
                {
                    marker = Some(AppendedMarker {
                        offset: batch.base,
                        commit,
                        is_below_hw: false,
                    });
                }
            }
            EventKind::HwChanged {
                to, leads: true, ..
            } => {
                if let Some(marker) = &mut marker {
                    marker.is_below_hw |= marker.offset < to;
                }
            }
            // The new leader's log ends at `epoch_start`.
            EventKind::BecameLeader {
                broker,
                epoch_start,
                ..
            } => {
                // The coordinator resends a marker that never got below the HW, so dropping such a
                // marker is no loss.
                if let Some(dropped) = marker.take_if(|marker| epoch_start <= marker.offset)
                    && dropped.is_below_hw
                    && offset < epoch_start
                {
                    lost = Some(LostMarker {
                        number,
                        offset,
                        winner: broker,
                        election: event.id,
                        at: event.at,
                        commit: dropped.commit,
                    });
                }
            }
            _ => {}
        }
    }
    lost
}
