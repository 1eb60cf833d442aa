//! Chooses the pause of the consumer that the answer reports. The records' own waits understate a
//! pause if the oldest ones were rejected or lost.

use highwater_core::sim::impact::OutageKind;

use super::Availability;
use crate::facts::{Facts, LONG_WAIT};
use crate::interval::Period;
use crate::trial::grows;

/// A period in which the consumer received no record, although it had an outage or one was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadPause {
    /// It has no end if writes are still stopped when the run ends.
    pub period: Period,
    /// Whether part of it was spent below min ISR. If it has no end, that must be its last part.
    pub is_below_min_isr: bool,
}

/// Computes [`Answer::read_pause`](super::Answer::read_pause). `reads` counts from the send.
pub(super) fn choose(
    facts: Facts<'_>,
    pauses: &[Period],
    reads: Availability,
) -> Option<ReadPause> {
    if reads.frozen_hw.is_some() || reads.has_ongoing_outage() {
        return None;
    }

    let holds_hw = facts.settings().rules.hw_gated_by_min_isr;
    let pause = |&period: &Period| ReadPause {
        period,
        is_below_min_isr: facts.impact.outages.iter().any(|outage| {
            outage.kind == OutageKind::BelowMinIsr
                && (holds_hw || outage.stops_writes)
                && (period.end.is_some() || outage.wait.end.is_none())
                && period.overlap((&outage.wait).into()) >= LONG_WAIT
        }),
    };
    let is_reported = |pause: &ReadPause| {
        let says_more = grows(reads.delay(), pause.period.length());
        match pause.period.end {
            Some(_) => facts.run.scenario.has_traffic() || (pause.is_below_min_isr && says_more),
            None => says_more,
        }
    };

    let all = pauses.iter().rev().map(pause).filter(is_reported);
    all.max_by_key(|pause| pause.period.length())
}
