//! Finds the records that waited longest, for their ack and for the consumer.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::{Blocker, Delivery, Wait, Write};

use crate::cause::{
    WaitCause, WaitReason, causes_of, explain, explain_consumer_fetch_wait, insert_by_duration,
    is_major_part,
};
use crate::facts::{Facts, SHORTEST_STALL};
use crate::interval::{Interval, Period, merge_preferring_first, subtract_intervals, total_length};
use crate::outages::ServiceOutage;
use crate::trial::RelativeOutcome;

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
        if matches!(write.delivery, Delivery::Failed(_) | Delivery::TimedOut) {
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
    let reads = &facts.index.read_times;
    let skipped = facts.records(&|record| record.skipped).unwrap_or_default();
    let unread = unread_records(facts);
    let next_read = |readable| {
        let next = reads.get(reads.partition_point(|at| *at < readable));
        next.copied().unwrap_or(readable)
    };

    let wait = |write: &'a Write| {
        let record = write.records.start;
        if write.discarded_at().is_some() || skipped.binary_search(&record).is_ok() {
            return None;
        }

        let wait = write.hidden.as_ref()?;
        let end = if unread.binary_search(&record).is_ok() {
            None
        } else {
            wait.end.map(next_read)
        };
        Some(RecordWait {
            record,
            period: Period {
                start: wait.start,
                end,
            },
            wait,
        })
    };
    let waits = facts.impact.writes.iter().filter_map(wait);
    waits
        .filter(|wait| !facts.is_too_young_to_judge(wait.period))
        .collect()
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
    /// The causes of a wait for an ack, the most important first.
    pub fn ack_causes(&self, facts: Facts<'_>) -> Vec<WaitCause> {
        let (queued, mut intervals): (Vec<_>, Vec<_>) = self
            .intervals()
            .into_iter()
            .partition(|part| part.by == Blocker::ProducerQueue);
        // A back-off delays nothing while an earlier attempt still waits for followers, because no
        // retry can overtake it.
        for lower_priority in [self.replication_waits(facts), queued] {
            intervals = merge_preferring_first(intervals, &lower_priority);
        }

        let Some((broker, unread)) = self.connection_queue_waits(facts) else {
            return causes_of(facts, &intervals, self.period, explain);
        };
        let rest = subtract_intervals(&intervals, &unread);
        let mut causes = causes_of(facts, &rest, self.period, explain);
        let queue = WaitReason::ConnectionQueue(broker).into();
        insert_by_duration(
            &mut causes,
            queue,
            unread.first().map_or(self.period.start, |part| part.start),
            total_length(&unread),
            self.period.length(),
        );
        causes
    }

    /// The times in which the request lay unread while a broker completed earlier ones, if they are
    /// a major part of this wait. An earlier request that took a major part by itself is left out,
    /// because whatever held it up is the better explanation.
    fn connection_queue_waits(&self, facts: Facts<'_>) -> Option<(BrokerId, Vec<Interval>)> {
        let total = self.period.duration()?;
        let own = facts.impact.record(self.record)?.send;
        let interval = |start, end| Interval {
            start,
            end,
            by: Blocker::Network,
        };
        let mut events = facts
            .events_during(&interval(self.period.start, self.period.end))
            .iter();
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
                    if !is_major_part(event.at.since(since), total) {
                        unread.push(interval(since, Some(event.at)));
                    }
                    since = event.at;
                }
                _ => {}
            }
        }
        is_major_part(total_length(&unread), total).then_some((leader, unread))
    }

    /// Whether this wait for an ack would be shorter if the model batched sends. A real producer
    /// merges what it has queued, so a send waits only for the requests in flight and then for its
    /// own. The model does that only for a `traffic` step.
    pub fn is_due_to_no_batching(&self, facts: Facts<'_>) -> bool {
        let write = facts.impact.record(self.record);
        if write.is_some_and(|write| facts.calls()[write.send.0 as usize].is_traffic()) {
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
            .verdict
            .records
            .iter()
            .filter_map(|record| Some(record.acknowledged?.at))
            .filter(|at| self.period.contains(*at))
            .collect();
        acks.sort();
        acks.dedup();

        // With batching, this send's ack would be the first after those of the requests in flight.
        acks.get(facts.settings().max_in_flight as usize)
            .is_some_and(|batched| {
                RelativeOutcome::compare_durations(batched.since(self.period.start), length)
                    == RelativeOutcome::Worse
            })
    }

    /// The causes of a wait for the consumer, the most important first. `outages` are those of
    /// reads.
    pub fn read_causes(&self, facts: Facts<'_>, outages: &[ServiceOutage]) -> Vec<WaitCause> {
        if let (Some(readable_at), None) = (self.wait.end, self.period.end) {
            return explain_unread_record(facts, outages, readable_at)
                .into_iter()
                .collect();
        }

        let mut causes = causes_of(
            facts,
            &self.hidden_intervals(facts),
            self.period,
            explain_unreadable_record,
        );
        let total = self.period.length();
        let delivery = self.wait.end.map(|start| Interval {
            start,
            end: self.period.end,
            by: Blocker::Network,
        });

        // A cause that ends while another still holds the record decides nothing, as with a
        // follower that catches up before a slower one. Here the other is a consumer's fetch that
        // was already waiting at the append.
        let transit = facts.settings().link_latency;
        let held = delivery.as_ref().filter(|part| part.length() > transit);
        if total.since(transit) <= facts.settings().consumer_fetch_wait_max
            && let Some(cause) = held.and_then(|part| explain_consumer_fetch_wait(facts, part))
        {
            return vec![cause];
        }

        if let Some(delivery) = delivery.filter(|part| is_major_part(part.length(), total))
            && let Some(cause) = explain_delivery_delay(facts, outages, &delivery)
        {
            insert_by_duration(&mut causes, cause, delivery.start, delivery.length(), total);
        }
        causes
    }

    fn intervals(&self) -> Vec<Interval> {
        self.wait.holds.iter().map(Interval::from).collect()
    }

    /// The parts of a wait for the consumer. A record that the leader lacks waits for whatever
    /// delays the producer's retry.
    fn hidden_intervals(&self, facts: Facts<'_>) -> Vec<Interval> {
        let all = self.intervals();
        let ack = facts
            .impact
            .record(self.record)
            .and_then(|write| write.ack.as_ref());
        let (Some(ack), Some(readable)) = (ack, self.wait.end) else {
            return all;
        };

        let in_log = all
            .into_iter()
            .filter(|part| part.by != Blocker::NotInLog)
            .collect();
        let sending: Vec<Interval> = ack
            .holds
            .iter()
            .filter_map(|hold| Interval::from(hold).clipped(self.wait.start, readable))
            .collect();
        merge_preferring_first(in_log, &sending)
    }

    /// The parts of this wait in which the record of an `acks=all` send was appended and waited for
    /// followers.
    fn replication_waits(&self, facts: Facts<'_>) -> Vec<Interval> {
        let write = facts
            .impact
            .record(self.record)
            .filter(|write| facts.calls()[write.send.0 as usize].acks == Acks::All);
        let holds = write
            .iter()
            .flat_map(|write| &write.hidden)
            .flat_map(|wait| &wait.holds);
        holds
            .filter(|hold| matches!(hold.by, Blocker::Followers(_)))
            .filter_map(|hold| {
                Interval::from(hold).clipped(self.period.start, self.period.end_or_forever())
            })
            .collect()
    }
}

/// Explains why the consumer has not received a record that the leader would have given it since
/// `readable_at`.
fn explain_unread_record(
    facts: Facts<'_>,
    outages: &[ServiceOutage],
    readable_at: Millis,
) -> Option<WaitCause> {
    if let Some(ongoing) = outages.iter().find(|outage| outage.period.end.is_none()) {
        return ongoing.causes.first().cloned();
    }

    let mut since = facts
        .run
        .events
        .iter()
        .rev()
        .take_while(|event| event.at >= readable_at);
    let follower = since.find_map(|event| match event.kind {
        EventKind::ConsumerSentTo { broker, .. } => Some(broker),
        _ => None,
    })?;
    let wait = Interval {
        start: readable_at,
        end: None,
        by: Blocker::FollowerHw(follower),
    };
    explain(facts, &wait)
}

/// Explains the time between a record becoming readable and the consumer receiving it.
fn explain_delivery_delay(
    facts: Facts<'_>,
    outages: &[ServiceOutage],
    interval: &Interval,
) -> Option<WaitCause> {
    let outage = outages
        .iter()
        .find(|outage| outage.period.contains(interval.middle()));
    match outage {
        Some(outage) => outage.causes.first().cloned(),
        None => explain_consumer_fetch_wait(facts, interval),
    }
}

/// Like [`explain`], but an ISR below the minimum is reported as a frozen HW, because the record is
/// already appended.
fn explain_unreadable_record(facts: Facts<'_>, interval: &Interval) -> Option<WaitCause> {
    match interval.by {
        Blocker::BelowMinIsr { min, .. } => {
            let missing = interval.end.is_none().then(|| interval.by.brokers());
            Some(
                WaitReason::HwFrozen {
                    missing: missing.unwrap_or_default(),
                    min,
                }
                .into(),
            )
        }
        _ => explain(facts, interval),
    }
}
