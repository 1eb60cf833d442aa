//! Finds the event that lost each record, so that a view can show the loss at the right point of
//! the run.

use std::ops::Range;

use highwater_core::kafka::event::{Event, EventKind, Stop};
use highwater_core::kafka::ids::{EventId, Millis, Offset};
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::impact::{Blocker, Delivery, Write};

use crate::cause::HangingTransaction;
use crate::facts::{Facts, LONG_WAIT, is_missing};

/// Everything that a run lost, each with the event at which its loss became certain.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Losses {
    /// The lost records, by ascending number.
    pub records: Vec<(EventId, u64)>,
    /// Transaction markers and initial records.
    pub unnamed: Vec<(EventId, UnnamedLoss)>,
}

impl Losses {
    pub(crate) fn new(facts: Facts<'_>) -> Losses {
        let records = facts
            .verdict
            .records
            .iter()
            .filter_map(|record| Some((loss_event(facts, record)?, record.record)));
        Losses {
            records: records.collect(),
            unnamed: unnamed_losses(facts),
        }
    }

    /// The number of records, named or not, that were lost before `event`.
    pub fn count_before(&self, event: EventId) -> u64 {
        let named = self.records.iter().filter(|it| it.0 < event).count() as u64;
        let unnamed = self.unnamed.iter().filter(|it| it.0 < event);
        unnamed.fold(named, |count, (_, loss)| match *loss {
            UnnamedLoss::Offsets(from, to) => count.saturating_add(to.since(from)),
            UnnamedLoss::Marker { .. } => count,
        })
    }

    /// Whether the marker that was lost before `event` is a commit marker. `None` if none was lost.
    pub fn marker_before(&self, event: EventId) -> Option<bool> {
        self.unnamed.iter().find_map(|&(lost_in, loss)| match loss {
            UnnamedLoss::Marker { commit } if lost_in < event => Some(commit),
            _ => None,
        })
    }

    /// The event in which a record was lost, if it was.
    pub fn event_of(&self, record: u64) -> Option<EventId> {
        let found = self.records.binary_search_by_key(&record, |loss| loss.1);
        found.ok().map(|index| self.records[index].0)
    }
}

/// Lost log entries that have no name like m1, because the script did not send them as records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnnamedLoss {
    /// The records at these offsets (the end is exclusive), which were committed before the
    /// script's first step.
    Offsets(Offset, Offset),
    /// The marker that ended a transaction.
    Marker {
        /// True for a commit marker, false for an abort marker.
        commit: bool,
    },
}

/// When a record that never became readable was aborted, or left the leader's log after its last
/// append. [`Write::discarded_at`] can be much later, because it counts from the last election.
pub fn dropped_at(write: &Write, record: &RecordVerdict) -> Option<Millis> {
    let discarded = write.discarded_at()?;
    let appended = record.appended.last()?.since.at;
    let mut holds = write.hidden.iter().flat_map(|wait| &wait.holds);
    let first = holds.find(|hold| {
        hold.by == Blocker::NotInLog
            && hold
                .end
                .is_none_or(|end| end.since(hold.start.max(appended)) >= LONG_WAIT)
    });
    let dropped = first.map_or(discarded, |hold| hold.start);

    // A record that never was in the leader's log is gone with its send, even if a stale leader
    // appends it much later.
    let send_end = write.ack.as_ref().and_then(|ack| ack.end);
    let was_never_in_log = dropped <= record.appended.first()?.since.at;
    Some(
        send_end
            .filter(|end| was_never_in_log && *end < dropped)
            .unwrap_or(dropped),
    )
}

/// The event in which a record was lost, or `None` if it was not. A missing record counts as lost
/// only if it was acknowledged or readable, or if it was sent with `acks=0` and no simulation limit
/// ended the run early.
fn loss_event(facts: Facts<'_>, record: &RecordVerdict) -> Option<EventId> {
    let run = facts.run;
    if let Some(lost) = record.lost {
        // `lost.event` can be just the run's last event, unrelated to the loss, so search back for
        // a plausible cause. Stop at the record's ack (without an ack, where it became readable),
        // because the loss cannot be earlier.
        let promise = record.acknowledged.or(record.visible);
        let is_cause = |event: &&Event| {
            promise.is_some_and(|since| since.event == event.id) || may_cause_loss(&event.kind)
        };
        let cause = run
            .events
            .get(..=lost.event.0 as usize)?
            .iter()
            .rfind(is_cause);
        return Some(cause.map_or(lost.event, |event| event.id));
    }

    if !is_missing(record) || run.cut_off {
        return None;
    }
    unconfirmed_loss_event(facts, record)
}

/// The event in which a missing record was lost, if it was sent with `acks=0`.
fn unconfirmed_loss_event(facts: Facts<'_>, record: &RecordVerdict) -> Option<EventId> {
    let run = facts.run;
    let write = facts.impact.record(record.record);
    let write = write.filter(|write| write.delivery == Delivery::Unconfirmed)?;
    let Some(append) = record.appended.last() else {
        // No broker appended this `acks=0` record, so it is lost once the producer considers it
        // sent.
        let sent = record.last_outcome.map_or(record.sent, |(_, since)| since);
        return Some(sent.event);
    };

    // Blame a new leader in the millisecond in which the record was discarded. A record that a
    // replaced leader appends is discarded at once.
    let dropped = dropped_at(write, record).unwrap_or_default();
    let first = run.events.partition_point(|event| event.at < dropped);
    let later = run.events.get(first.max(append.since.event.0 as usize)..)?;
    let first = later.first()?;
    let mut same_time = later.iter().take_while(|event| event.at == first.at);
    let election = same_time.find(|event| matches!(event.kind, EventKind::BecameLeader { .. }));
    let cause = election.unwrap_or(first);

    // Without a leader at the end, only the election of a shorter log proves an earlier loss.
    let is_shorter = matches!(cause.kind, EventKind::BecameLeader { epoch_start, .. } if epoch_start <= append.offset);
    if is_shorter || facts.final_cluster().acting_leader().is_some() {
        return Some(cause.id);
    }
    let last = later.iter().rfind(|event| may_cause_loss(&event.kind));
    Some(last.unwrap_or(cause).id)
}

/// Whether an event is of a kind that can remove records from a log, or change which replica leads
/// or can be elected.
fn may_cause_loss(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::BecameLeader { .. }
            | EventKind::PartitionChanged { .. }
            | EventKind::Truncated { .. }
            | EventKind::BrokerStopped { .. }
            | EventKind::Incident { .. }
    )
}

/// Finds the losses of transaction markers and of records that predate the script, and the event in
/// which each happened.
fn unnamed_losses(facts: Facts<'_>) -> Vec<(EventId, UnnamedLoss)> {
    let initial = facts.verdict.lost_initial.iter().map(|offsets| {
        let event = initial_loss_event(&facts.run.events, offsets);
        (event, UnnamedLoss::Offsets(offsets.start, offsets.end))
    });
    initial.chain(lost_transaction_marker(facts)).collect()
}

/// Blames the election of a log that ends too early. Failing that, blames the last removal of a
/// copy (the partition may have no leader) or the last election (the new leader may have other
/// records at these offsets), whichever is later.
fn initial_loss_event(events: &[Event], offsets: &Range<Offset>) -> EventId {
    let elects_shorter_log = |event: &&Event| match event.kind {
        EventKind::BecameLeader { epoch_start, .. } => epoch_start < offsets.end,
        _ => false,
    };
    let drops_copy = |event: &&Event| match event.kind {
        EventKind::Truncated { from, to, .. } => offsets.start < from && to < offsets.end,
        EventKind::BrokerStopped {
            how: Stop::PowerLoss(_),
            leo,
            ..
        } => leo < offsets.end,
        _ => false,
    };
    let elects = |event: &&Event| matches!(event.kind, EventKind::BecameLeader { .. });

    events
        .iter()
        .find(elects_shorter_log)
        .or_else(|| events.iter().rfind(|it| drops_copy(it) || elects(it)))
        .map_or(EventId(0), |event| event.id)
}

fn lost_transaction_marker(facts: Facts<'_>) -> Option<(EventId, UnnamedLoss)> {
    let lost = HangingTransaction::find(facts)?.lost_marker?;
    let commit = lost.commit;
    Some((lost.election, UnnamedLoss::Marker { commit }))
}
