//! Finds the records that waited longest, for their ack and for the consumer.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Wait, Write};

use crate::cause::{WaitReason, is_major_part};
use crate::facts::{Facts, SHORTEST_STALL};
use crate::interval::{Interval, Period, total_length};
use crate::outages::ServiceOutage;
use crate::trial::grows;
use crate::waits::WaitPeriod;

/// One record's wait for its ack, or for the consumer to receive it.
#[derive(Clone, Copy)]
pub struct RecordWait<'a> {
    pub record: u64,
    /// The time from the send to the ack, or from the append until the consumer received the
    /// record.
    pub period: Period,
    /// The core's wait, with its blockers. For a read, it ends when the record becomes readable,
    /// which can be before `period` ends.
    wait: &'a Wait,
}

/// How long each send waited for its ack, or is still waiting. Omits sends that failed, timed out
/// or used `acks=0`.
pub fn ack_waits<'a>(facts: Facts<'a>) -> Vec<RecordWait<'a>> {
    let wait = |write: &'a Write| {
        if write.delivery.is_failure() {
            return None;
        }
        let wait = write.ack.as_ref()?;
        Some(RecordWait {
            record: write.records.start,
            period: wait.into(),
            wait,
        })
    };
    let waits = facts.impact.writes.iter().filter_map(wait);
    waits
        .filter(|wait| !facts.is_too_young_to_judge(wait.period))
        .collect()
}

/// How long each send took from its first append to the read that could deliver it. The wait has no
/// end if the consumer has yet to receive the records. If it never will, the wait ends when they
/// become readable. Omits discarded and skipped records.
pub fn read_waits<'a>(facts: Facts<'a>) -> Vec<RecordWait<'a>> {
    let skipped = facts.records(&|record| record.skipped).unwrap_or_default();
    let unread = unread_records(facts);
    let next_read = |readable| facts.index.next_read(readable).unwrap_or(readable);

    let wait = |write: &'a Write| {
        let record = write.records.start;
        if write.discarded_at().is_some() || skipped.binary_search(&record).is_ok() {
            return None;
        }

        let wait = write.hidden.as_ref()?;
        let end = if unread.binary_search(&record).is_ok() {
            None
        } else if let Some(read) = read_from_leader_at(facts, record, wait) {
            // The follower may never learn that the record is committed.
            wait.end.or(Some(read))
        } else {
            wait.end.map(next_read)
        };
        Some(RecordWait {
            record,
            period: Period::new(wait.start, end),
            wait,
        })
    };
    let waits = facts.impact.writes.iter().filter_map(wait);
    waits
        .filter(|wait| !facts.is_too_young_to_judge(wait.period))
        .collect()
}

/// When the consumer fell back to the leader for `record`, before its follower could serve it.
fn read_from_leader_at(facts: Facts<'_>, record: u64, wait: &Wait) -> Option<Millis> {
    let append = facts.record(record).appended.last()?;
    wait.holds
        .iter()
        .filter(|hold| matches!(hold.by, Blocker::FollowerHw(_)))
        .flat_map(|hold| facts.events_during(&Interval::from(hold)))
        .find(|event| event.kind.consumes(append.offset))
        .map(|event| event.at)
}

/// The records that the consumer never received, and that still lie ahead of it in the log.
fn unread_records(facts: Facts<'_>) -> Vec<u64> {
    let received = facts.received_records();
    let position = facts.final_cluster().consumer.position;
    let unread = facts.records(&|record| {
        record.in_final_log
            && received.binary_search(&record.record).is_err()
            && !facts.is_aborted(record)
            && record
                .appended
                .iter()
                .any(|append| append.offset >= position)
    });
    unread.unwrap_or_default()
}

/// The longest wait. The earliest in `waits` wins a tie.
pub fn longest<'a>(
    waits: impl DoubleEndedIterator<Item = RecordWait<'a>>,
) -> Option<RecordWait<'a>> {
    waits.rev().max_by_key(|wait| wait.period.length())
}

/// The longest wait that is worth reporting in addition to the outages. `outages` has one list per
/// service (writes, reads). A wait is ignored if one service's outages cover more than half of it.
pub fn longest_wait_outside_outages<'a>(
    waits: &[RecordWait<'a>],
    outages: &[&[ServiceOutage]],
) -> Option<RecordWait<'a>> {
    let is_unexplained = |wait: &RecordWait<'_>| {
        let length = wait.period.length();
        let covers = |outages: &&[ServiceOutage]| {
            let overlaps = outages
                .iter()
                .map(|outage| outage.period.overlap(wait.period));
            overlaps.fold(Millis(0), Millis::plus).0 > length.0 / 2
        };
        length >= SHORTEST_STALL && !outages.iter().any(covers)
    };
    longest(waits.iter().copied().filter(is_unexplained))
}

impl RecordWait<'_> {
    /// The times in which the request lay unread while a broker completed earlier ones, if they are
    /// a major part of this wait. An earlier request that stalled, or took a major part by itself,
    /// is left out, because whatever held it up is the better explanation.
    pub fn connection_queue_waits(&self, facts: Facts<'_>) -> Option<Vec<WaitPeriod>> {
        let total = self.period.duration()?;
        let own = facts.impact.record(self.record)?.send;
        let whole = self.period.with(());
        let mut events = facts.events_during(&whole).iter();
        let (leader, mut since) = events.find_map(|event| match event.kind {
            EventKind::ProduceQueued { broker, send } if send == own => Some((broker, event.at)),
            _ => None,
        })?;

        // A broker handles one request of a connection at a time. `since` is when this send began
        // to wait for the current one.
        let mut unread = Vec::new();
        for event in events {
            match event.kind {
                EventKind::ProduceParked { send, .. }
                | EventKind::ProduceCompleted { send, .. }
                | EventKind::ProduceAnswered { send, .. }
                    if send == own =>
                {
                    break;
                }
                EventKind::ProduceCompleted { broker, .. } if broker == leader => {
                    let time = event.at.since(since);
                    if time < SHORTEST_STALL && !is_major_part(time, total) {
                        let queue = whole.with(WaitReason::ConnectionQueue(leader));
                        unread.extend(queue.clipped(since, event.at));
                    }
                    since = event.at;
                }
                _ => {}
            }
        }
        is_major_part(total_length(&unread), total).then_some(unread)
    }

    /// Whether this wait for an ack would be shorter if the model batched sends. A real producer
    /// merges what it has queued, so a send waits only for the requests in flight and then for its
    /// own. The model does that only for a `traffic` step.
    pub fn is_due_to_no_batching(&self, facts: Facts<'_>) -> bool {
        let write = facts.impact.record(self.record);
        if write.is_some_and(|write| facts.call(write.send).is_traffic()) {
            return false;
        }

        let was_queued = self
            .wait
            .holds
            .iter()
            .any(|hold| hold.by == Blocker::ProducerQueue);
        if !was_queued {
            return false;
        }
        let Some(length) = self.period.duration() else {
            return false;
        };

        let mut acks: Vec<Millis> = facts
            .ack_times()
            .filter(|at| self.period.contains(*at))
            .collect();
        acks.sort();
        acks.dedup();

        // With batching, this send's ack would be the first after those of the requests in flight.
        acks.get(facts.settings().max_in_flight as usize)
            .is_some_and(|batched| grows(batched.since(self.period.start), length))
    }
}
