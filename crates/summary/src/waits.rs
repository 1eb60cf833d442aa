//! Says what held writes and reads up at each moment of a run.
//!
//! A period's reason uses only what had happened by then, so live play can show it.

#[cfg(test)]
mod tests;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::impact::{Blocker, Wait, Write};

use crate::cause::{
    WaitReason, epoch_ahead_periods, hidden_record_reason, read_outage_reason, refine, send_reason,
};
use crate::delay::read_waits;
use crate::facts::{Facts, SHORTEST_STALL};
use crate::interval::{
    FOREVER, Interval, Period, merge_preferring_first, remove_overlaps, subtract_intervals, within,
};
use crate::outages::{Service, ServiceOutage, ServiceOutages};
use crate::read_delay::abandoned_at;

/// A half-open period in which one [`WaitReason`] held a client up.
pub type WaitPeriod = Interval<WaitReason>;

/// The periods of every outage, and of every record's wait of at least 200 ms.
///
/// An outage has its own reasons. Otherwise the reason is that of the oldest waiting record. A
/// record that the leader lacks keeps the consumer waiting for the same reason as the producer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Waits {
    writes: Vec<WaitPeriod>,
    reads: Vec<WaitPeriod>,
    unreadable: Vec<WaitPeriod>,
}

impl Waits {
    pub(crate) fn new(facts: Facts<'_>, outages: &ServiceOutages) -> Waits {
        let writes = write_periods(facts, periods_of(&outages.writes));
        let reads = read_periods(facts, periods_of(&outages.reads), &writes);
        Waits {
            writes,
            reads,
            unreadable: unreadable_periods(facts),
        }
    }

    /// The reasons that the records in the leader's log were unreadable, even while the consumer
    /// waited for something else. The periods are in order, and do not overlap.
    pub fn unreadable(&self) -> &[WaitPeriod] {
        &self.unreadable
    }

    /// The periods of `service` in order of time. They do not overlap.
    pub fn periods(&self, service: Service) -> &[WaitPeriod] {
        match service {
            Service::Writes => &self.writes,
            Service::Reads => &self.reads,
        }
    }

    /// The period of `service` that applies after all events of the millisecond `at`.
    pub fn at(&self, service: Service, at: Millis) -> Option<&WaitPeriod> {
        let periods = self.periods(service);
        let next = periods.get(periods.partition_point(|period| period.end_or_forever() <= at));
        next.filter(|period| period.start <= at)
    }
}

fn periods_of(outages: &[ServiceOutage]) -> Vec<WaitPeriod> {
    let periods = outages.iter().flat_map(|outage| &outage.periods);
    periods.cloned().collect()
}

fn unreadable_periods(facts: Facts<'_>) -> Vec<WaitPeriod> {
    // Leaving out the brief waits of traffic keeps thousands of sends cheap.
    let waits = facts.impact.writes.iter().filter_map(|write| {
        let wait = write.hidden.as_ref()?;
        let is_traffic = facts.call(write.send).is_traffic();
        (!is_traffic || Period::from(wait).length() >= SHORTEST_STALL).then_some(wait)
    });
    let initial = facts.impact.initial.iter().map(|it| &it.hidden);
    let (followers, others) = initial
        .chain(waits)
        .flat_map(|wait| &wait.holds)
        .filter(|hold| !matches!(hold.by, Blocker::NotInLog | Blocker::Aborted))
        .map(Interval::from)
        .partition(|part| matches!(part.by, Blocker::Followers(_)));

    // A follower holds the HW back even while an older record waits for its transaction.
    let intervals = merge_preferring_first(remove_overlaps(followers), &remove_overlaps(others));
    refine(facts, intervals, hidden_record_reason)
}

fn write_periods(facts: Facts<'_>, outages: Vec<WaitPeriod>) -> Vec<WaitPeriod> {
    let mut oldest = OldestWaits::default();
    for write in &facts.impact.writes {
        if write.ack.is_none()
            && let Some(hidden) = &write.hidden
            && let Some(turn) = oldest.turn_of(Period::new(sent_at(facts, write), hidden.start))
        {
            oldest
                .intervals
                .extend(unconfirmed_intervals(facts, write, turn));
        } else if let Some(ack) = &write.ack
            && let Some(turn) = oldest.turn_of(ack.into())
        {
            oldest
                .intervals
                .extend(ack_intervals(facts, write, ack, turn));
        }
    }

    let others = subtract_intervals(&oldest.intervals, &outages);
    merge_preferring_first(outages, &refine(facts, others, send_reason))
}

/// When a write began to wait. Nobody waits for an `acks=0` request that got lost, so one that the
/// script sends again counts from then.
fn sent_at(facts: Facts<'_>, write: &Write) -> Millis {
    let record = facts.record(write.records.start);
    let append = record
        .appended
        .first()
        .map(|it| facts.event(it.since.event));
    match append.map(|event| &event.kind) {
        Some(&EventKind::Appended {
            send: Some(send), ..
        }) if write.ack.is_none() && send != write.send && !facts.call(send).is_traffic() => {
            facts.call(send).called_at
        }
        _ => record.sent.at,
    }
}

/// Where an `acks=0` send was during `period`, before its append. The core has no wait for it.
fn unconfirmed_intervals(
    facts: Facts<'_>,
    write: &Write,
    period: Period,
) -> impl Iterator<Item = Interval> {
    let queued = period.with(Blocker::ProducerQueue);
    let mut events = facts.events_during(&queued).iter();
    let request = events.find(
        |event| matches!(event.kind, EventKind::ProduceSent { send, .. } if send == write.send),
    );
    let left_at = request.map_or(period.start, |event| event.at);

    let in_transit = queued.with(Blocker::Network).clipped(left_at, FOREVER);
    queued
        .clipped(period.start, left_at)
        .into_iter()
        .chain(in_transit)
}

/// The blockers of the `ack` of `write` during `period`.
fn ack_intervals(facts: Facts<'_>, write: &Write, ack: &Wait, period: Period) -> Vec<Interval> {
    let intervals = holds_within(ack, period);
    let (Some(hidden), Acks::All) = (&write.hidden, facts.call(write.send).acks) else {
        return intervals;
    };

    // A back-off delays nothing while an earlier attempt still waits for followers, because no
    // retry can overtake it.
    let mut replication = holds_within(hidden, period);
    replication.retain(|part| matches!(part.by, Blocker::Followers(_)));
    let (queued, sent) = intervals
        .into_iter()
        .partition::<Vec<_>, _>(|part| part.by == Blocker::ProducerQueue);
    merge_preferring_first(merge_preferring_first(sent, &replication), &queued)
}

fn read_periods(
    facts: Facts<'_>,
    outages: Vec<WaitPeriod>,
    writes: &[WaitPeriod],
) -> Vec<WaitPeriod> {
    let mut kept = read_waits(facts).into_iter().peekable();
    let mut waits = Vec::new();
    for write in &facts.impact.writes {
        let record = write.records.start;
        let end = match kept.next_if(|wait| wait.record == record) {
            Some(wait) => wait.period.end,
            None => Some(abandoned_at(facts, write)).filter(|at| *at != FOREVER),
        };
        let start = sent_at(facts, write);
        waits.push((Period { start, end }, write));
    }
    waits.sort_by_cached_key(|(wait, _)| wait.start);

    let mut oldest = OldestWaits::default();
    for initial in &facts.impact.initial {
        if let Some(turn) = oldest.turn_of(initial.into()) {
            oldest.intervals.extend(holds_within(&initial.hidden, turn));
        }
    }
    for (wait, write) in waits {
        if let Some(turn) = oldest.turn_of(wait) {
            oldest.intervals.extend(read_intervals(write, turn));
        }
    }

    // Whether a fault makes an outage depends on when it ends, but its reason must not.
    let cut_off = consumer_cut_off_periods(facts);
    let waits = oldest.intervals.iter();
    let blocked: Vec<_> = waits.flat_map(|it| within(&cut_off, it.period())).collect();
    let blocked = merge_preferring_first(blocked, &epoch_ahead_periods(facts, &oldest.intervals));
    let outages = merge_preferring_first(outages, &blocked);

    let (unwritten, hidden) = subtract_intervals(&oldest.intervals, &outages)
        .into_iter()
        .partition::<Vec<_>, _>(|part| part.by == Blocker::NotInLog);
    let mut periods = outages;
    periods.extend(refine(facts, hidden, hidden_record_reason));
    for part in unwritten {
        // A record that no send is carrying waits for the application to send it again.
        let resend = part.with(WaitReason::ProducerQueue);
        let sends = within(writes, part.period());
        periods.extend(merge_preferring_first(sends, &[resend]));
    }
    remove_overlaps(periods)
}

/// The periods in which the consumer cannot reach the leader, or the replica that the script names.
fn consumer_cut_off_periods(facts: Facts<'_>) -> Vec<WaitPeriod> {
    let settings = facts.settings();
    if let Some(replica) = settings.consumer_reads_from {
        return silent_replica_periods(facts, replica);
    }
    if !settings.client_rack.is_empty() {
        return Vec::new();
    }
    facts.index.spans(|status| {
        let leader = status.partition.leader?;
        (status.leaders.contains(leader) && status.is_link_blocked(Node::Consumer, leader))
            .then_some(WaitReason::ConsumerCutOff(leader))
    })
}

/// The periods in which `replica` is unresponsive, if the consumer was fetching from it.
fn silent_replica_periods(facts: Facts<'_>, replica: BrokerId) -> Vec<WaitPeriod> {
    let mut silences = facts.index.spans(|status| {
        let is_silent = status.is_unresponsive_for(Node::Consumer, replica);
        is_silent.then_some(Blocker::Unreachable(replica))
    });
    silences.retain(|silence| {
        let mut messages = facts.run.messages.iter();
        let request =
            messages.rfind(|it| it.message.from == Node::Consumer && it.sent_at <= silence.start);
        request.is_some_and(|it| it.message.to == Node::Broker(replica))
    });
    refine(facts, silences, read_outage_reason)
}

/// The blockers that kept `write` from the consumer during `period`. They are `NotInLog` before the
/// append, and `Network` once the records are readable.
fn read_intervals(write: &Write, period: Period) -> Vec<Interval> {
    let whole = period.with(Blocker::NotInLog);
    let Some(hidden) = &write.hidden else {
        return vec![whole];
    };

    let before = whole.clipped(period.start, hidden.start);
    let after = hidden
        .end
        .and_then(|readable| whole.with(Blocker::Network).clipped(readable, FOREVER));
    let during = holds_within(hidden, period);
    before.into_iter().chain(during).chain(after).collect()
}

fn holds_within(wait: &Wait, period: Period) -> Vec<Interval> {
    let holds = &wait.holds;
    let first = holds.partition_point(|hold| hold.end.is_some_and(|end| end <= period.start));
    holds[first..]
        .iter()
        .filter_map(|hold| Interval::from(hold).clipped(period.start, period.end_or_forever()))
        .collect()
}

/// Collects the blockers of the oldest waiting record, from waits in the order of their sends.
#[derive(Default)]
struct OldestWaits {
    intervals: Vec<Interval>,
    /// When the last of the waits so far ended.
    reached: Millis,
}

impl OldestWaits {
    /// The part of `wait` in which it is the oldest. A healthy run's brief waits have none, which
    /// keeps thousands of sends cheap.
    fn turn_of(&mut self, wait: Period) -> Option<Period> {
        let start = wait.start.max(self.reached);
        if wait.length() < SHORTEST_STALL || wait.end_or_forever() <= start {
            return None;
        }
        self.reached = wait.end_or_forever();
        Some(Period { start, ..wait })
    }
}
