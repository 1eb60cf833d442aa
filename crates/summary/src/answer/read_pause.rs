//! Measures how long the consumer got nothing new, around an outage or below min ISR. The records'
//! own waits understate that if the oldest ones were rejected or lost.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::OutageKind;

use super::Availability;
use crate::facts::{Facts, LONG_WAIT};
use crate::interval::{Interval, Period, remove_overlaps, within};
use crate::losses::Losses;
use crate::outages::ServiceOutages;
use crate::read_delay::waits_from_send;
use crate::trial::RelativeOutcome;

/// A period in which records were sent, but the consumer received none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadPause {
    /// It has no end if writes are still stopped when the run ends.
    pub period: Period,
    /// Whether part of it was spent below min ISR.
    pub is_below_min_isr: bool,
}

/// Computes [`Answer::read_pause`](super::Answer::read_pause). `reads` counts from the send.
pub(super) fn find(
    facts: Facts<'_>,
    clients: &ServiceOutages,
    losses: &Losses,
    reads: Availability,
) -> Option<ReadPause> {
    if reads.frozen_hw.is_some() || reads.has_ongoing_outage() {
        return None;
    }

    let holds_hw = facts.settings().rules.hw_gated_by_min_isr;
    let below_min_isr = facts
        .impact
        .outages
        .iter()
        .filter(|outage| {
            outage.kind == OutageKind::BelowMinIsr && (holds_hw || outage.stops_writes)
        })
        .map(|outage| (Period::from(&outage.wait), true));

    // Between a script's single sends, the consumer misses nothing.
    let has_traffic = facts.run.scenario.has_traffic();
    let outages = clients.reads.iter().chain(&clients.writes);
    let outages = outages.filter(|outage| has_traffic || outage.period.end.is_none());

    // The last of equal pauses wins, and min ISR says more.
    outages
        .map(|outage| (outage.period, false))
        .chain(below_min_isr)
        .filter_map(|(part, is_below_min_isr)| {
            let period = match part.end {
                None => lasting_pause(facts, part)?,
                Some(_) if has_traffic => {
                    while_sending(facts, losses, pause_around(facts, clients, part)?)?
                }
                Some(_) => pause_around(facts, clients, part)?,
            };
            Some(ReadPause {
                period,
                is_below_min_isr: is_below_min_isr && period.overlap(part) >= LONG_WAIT,
            })
        })
        .filter(|pause| {
            let felt = time_since_first_send(facts, pause.period);
            felt >= LONG_WAIT
                && RelativeOutcome::compare_durations(reads.delay(), felt) == RelativeOutcome::Worse
        })
        .max_by_key(|pause| pause.period.length())
}

/// The time since the consumer's last record, if sends went on for a second during the `outage`.
fn lasting_pause(facts: Facts<'_>, outage: Period) -> Option<Period> {
    let last_read = facts.index.read_times.last().copied();
    let sends = facts.verdict.records.iter().map(|record| record.sent.at);
    let mut unread = sends.filter(|at| Some(*at) > last_read);
    let first = unread.next()?;
    let last = unread.next_back()?;

    let start = outage.start.min(first).max(last_read.unwrap_or_default());
    (last.since(first.max(outage.start)) >= LONG_WAIT).then_some(Period { start, end: None })
}

/// The longest part of a `pause` in which traffic was being sent or a record waited.
fn while_sending(facts: Facts<'_>, losses: &Losses, pause: Period) -> Option<Period> {
    let mut busy: Vec<Period> = Vec::new();
    for (step, record) in facts.run.scenario.steps.iter().zip(&facts.run.steps) {
        if let (Some(traffic), Some(start)) = (step.action.traffic(), record.began) {
            // A `traffic` step replaces the previous one.
            if let Some(previous) = busy.last_mut() {
                previous.end = previous.end.min(Some(start));
            }
            let end = Some(start.plus(traffic.duration()));
            busy.push(Period { start, end });
        }
    }
    busy.extend(waits_from_send(facts, losses));

    let interval = |Period { start, end }| Interval { start, end, by: () };
    let busy = remove_overlaps(busy.into_iter().map(interval).collect());
    let parts = within(&busy, pause).into_iter().filter_map(|part| {
        // Slow traffic pauses between its sends.
        let first = first_send(facts, part.period())?;
        let is_prompt = first.since(part.start) <= LONG_WAIT;
        Some(Period {
            start: if is_prompt { part.start } else { first },
            end: part.end,
        })
    });
    parts.max_by_key(|part| part.length())
}

/// Widens a long `part` of a pause by the adjacent outages, as far as nothing was read.
fn pause_around(facts: Facts<'_>, clients: &ServiceOutages, part: Period) -> Option<Period> {
    let mut start = part.start;
    let mut end = part.end?;
    let middle = Millis(start.0.midpoint(end.0));

    let outages = facts.impact.outages.iter().map(|it| Period::from(&it.wait));
    for outage in outages.clone().rev() {
        if outage.end == Some(start) {
            start = outage.start;
        }
    }
    // The clients can need longer to recover than the partition.
    let of_clients = clients.writes.iter().chain(&clients.reads);
    for outage in outages.chain(of_clients.map(|outage| outage.period)) {
        if outage.contains(end) {
            end = outage.end?;
        }
    }

    let reads = &facts.index.read_times;
    let (earlier, later) = reads.split_at(reads.partition_point(|at| *at <= middle));
    // A record can go unread before any outage begins, as it does on an isolated leader.
    let mut sends = facts.verdict.records.iter().map(|record| record.sent.at);
    if let Some(unread) = sends.find(|at| Some(at) > earlier.last()) {
        start = start.min(unread);
    }
    // Long after the recovery, the consumer may only be waiting for the next send.
    let next_read = later
        .first()
        .filter(|at| at.since(end) <= LONG_WAIT.plus(LONG_WAIT));
    let pause = Period {
        start: earlier.last().map_or(start, |at| start.max(*at)),
        end: Some(next_read.copied().unwrap_or(end)),
    };
    (pause.overlap(part) >= LONG_WAIT).then_some(pause)
}

/// The consumer misses nothing until a record is sent.
fn time_since_first_send(facts: Facts<'_>, pause: Period) -> Millis {
    first_send(facts, pause).map_or(Millis(0), |at| pause.end_or_forever().since(at))
}

fn first_send(facts: Facts<'_>, period: Period) -> Option<Millis> {
    let mut sends = facts.verdict.records.iter().map(|record| record.sent.at);
    sends.find(|at| period.contains(*at))
}
