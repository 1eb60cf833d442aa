//! Finds the times in which the consumer had an outage, or got nothing although a record had been
//! sent. They are measured as outages of writes are, so that equal lines give equal figures.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;

use crate::facts::{Facts, LONG_WAIT, NOTICEABLE, SHORTEST_STALL};
use crate::index::Fault;
use crate::interval::{Interval, Period, remove_overlaps, total_length, within};
use crate::losses::Losses;
use crate::outages::ServiceOutages;
use crate::read_delay::waits_from_send;

/// The pauses in order. The last has no end if sends fail until the end of the run.
pub(crate) fn find(facts: Facts<'_>, outages: &ServiceOutages, losses: &Losses) -> Vec<Period> {
    let read_outages = union(outages.reads.iter().map(|it| it.period));
    let missed = missed_records(facts, losses);
    let missed = union(missed.chain(read_outages.iter().map(Interval::period)));

    // A rejected send waits for no time at all, so its outage stands in for it.
    let traffic = traffic_periods(facts);
    let unwritten = outages.writes.iter();
    let unwritten = unwritten.flat_map(|outage| sending_during(facts, &traffic, outage.period));
    let blocked = remove_overlaps(missed.iter().cloned().chain(unwritten).collect());

    let receipts = &facts.index.read_times;
    let joined = join_across_send_intervals(facts, blocked);
    let parts = joined.iter().flat_map(|it| it.split_at(receipts));
    let pauses = parts.filter_map(|part| {
        let part = part.period();
        let first_missed = within(&missed, part).first()?.start;
        let pause = Period::new(start_of(facts, outages, part, first_missed), part.end);
        let has_outage = !within(&read_outages, pause).is_empty();
        (pause.length() >= SHORTEST_STALL || has_outage).then_some(pause)
    });
    pauses
        .filter(|pause| !facts.is_too_young_to_judge(*pause))
        .collect()
}

fn union(periods: impl Iterator<Item = Period>) -> Vec<Interval<()>> {
    remove_overlaps(periods.map(|period| period.with(())).collect())
}

/// The waits of the records that were late, or never came.
fn missed_records(facts: Facts<'_>, losses: &Losses) -> impl Iterator<Item = Period> {
    waits_from_send(facts, losses)
        .into_iter()
        .filter(|wait| wait.period.length() >= SHORTEST_STALL || wait.readable_at.is_none())
        .map(|wait| {
            let Period { start, end } = wait.period;
            let end = end.map(|end| end.max(start.plus(Millis(1))));
            Period { start, end }
        })
}

/// The parts of an `outage` of writes in which the application was sending. If it did so for a
/// second in an outage that outlasts the run, it is taken to go on.
fn sending_during(facts: Facts<'_>, traffic: &[Interval<()>], outage: Period) -> Vec<Interval<()>> {
    let mut parts = within(traffic, outage);
    if traffic.is_empty() {
        let sends = facts.verdict.records.iter().map(|record| record.sent.at);
        let mut sends = sends.filter(|at| outage.contains(*at));
        if let Some(start) = sends.next() {
            let end = Some(outage.end.or(sends.next_back()).unwrap_or(start));
            parts.push(Interval { start, end, by: () });
        }
    }

    if outage.end.is_none()
        && total_length(&parts) >= LONG_WAIT
        && let Some(last) = parts.last_mut()
    {
        last.end = None;
    }
    parts
}

/// The periods in which a `traffic` step was sending.
fn traffic_periods(facts: Facts<'_>) -> Vec<Interval<()>> {
    let mut periods: Vec<Period> = Vec::new();
    for (step, record) in facts.run.scenario.steps.iter().zip(&facts.run.steps) {
        if let (Some(traffic), Some(start)) = (step.action.traffic(), record.began) {
            // A `traffic` step replaces the previous one.
            if let Some(previous) = periods.last_mut() {
                previous.end = previous.end.min(Some(start));
            }
            periods.push(Period::new(start, start.plus(traffic.duration())));
        }
    }
    union(periods.into_iter())
}

/// Joins intervals that are at most a second apart, if the consumer got nothing in between.
fn join_across_send_intervals(
    facts: Facts<'_>,
    mut intervals: Vec<Interval<()>>,
) -> Vec<Interval<()>> {
    intervals.dedup_by(|next, joined| {
        let end = joined.end_or_forever();
        let receipt = facts.index.next_read(end);
        let is_unbroken =
            next.start.since(end) <= LONG_WAIT && receipt.is_none_or(|at| at > next.start);
        if is_unbroken {
            joined.end = next.end;
        }
        is_unbroken
    });
    intervals
}

/// When the pause around `part` began: at its fault, or at the last record if that is later. If the
/// first missed record comes more than a second after that, the consumer had missed nothing yet.
fn start_of(
    facts: Facts<'_>,
    outages: &ServiceOutages,
    part: Period,
    first_missed: Millis,
) -> Millis {
    // An outage that begins with the pause, or catches its first record in transit, is its fault.
    let opening = part.start..part.start.plus(NOTICEABLE);
    let mut all = outages.writes.iter().chain(&outages.reads);
    if all.any(|outage| opening.contains(&outage.period.start)) {
        return part.start;
    }
    if first_missed.since(part.start) > LONG_WAIT {
        return first_missed;
    }
    // A record that is only a little late says nothing about the time before its send.
    if part.length() < LONG_WAIT {
        return part.start;
    }

    // If writes had already stopped, no other fault began the pause. Otherwise the latest fault
    // dates it, because an earlier one may have been harmless.
    let is_recent = |period: &Period| part.start.since(period.start) <= LONG_WAIT;
    let is_current = |period: &Period| period.contains(part.start);
    let unwritten = outages.writes.iter().map(|it| it.period).find(is_current);
    let faults = facts.index.faults.iter();
    let faults = faults
        .filter(|it| is_current(&it.period()) && is_recent(&it.period()))
        .filter(|it| !is_on_unused_link(facts, it));
    let onset = unwritten.or_else(|| faults.map(Interval::period).max_by_key(|it| it.start));

    let receipts = &facts.index.read_times;
    let last_receipt = receipts[..receipts.partition_point(|at| *at <= part.start)].last();
    onset.filter(is_recent).map_or(part.start, |onset| {
        onset.start.max(last_receipt.copied().unwrap_or_default())
    })
}

/// Whether `fault` is on a client's link to a broker that did not serve it.
fn is_on_unused_link(facts: Facts<'_>, fault: &Interval<Fault>) -> bool {
    let Fault::Broker(id, kind) = fault.by else {
        return false;
    };
    match kind.peer() {
        Some(client @ (Node::Producer | Node::Consumer)) => !facts.serves(id, client, fault.start),
        _ => false,
    }
}
