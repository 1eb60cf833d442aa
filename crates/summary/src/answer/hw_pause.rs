//! Measures how long min ISR kept new records from the consumer. The records' own waits understate
//! that if the oldest ones were lost.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::{Blocker, Hold};

use crate::facts::{Facts, LONG_WAIT};
use crate::interval::Period;
use crate::trial::RelativeOutcome;

/// A finished period in which records were appended below min ISR, and the consumer received none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct HwPause {
    pub length: Millis,
    /// The effective `min.insync.replicas`.
    pub min: u32,
}

impl HwPause {
    /// The longest pause, unless the `reported` delay of reads accounts for it.
    pub(super) fn longer_than(facts: Facts<'_>, reported: Millis) -> Option<HwPause> {
        let waits = facts.impact.writes.iter().flat_map(|write| &write.hidden);
        waits
            .flat_map(|wait| &wait.holds)
            .filter_map(|hold| HwPause::beginning_with(facts, hold))
            .max_by_key(|pause| pause.length)
            .filter(|pause| {
                RelativeOutcome::compare_durations(reported, pause.length) == RelativeOutcome::Worse
            })
    }

    fn beginning_with(facts: Facts<'_>, hold: &Hold) -> Option<HwPause> {
        let Blocker::BelowMinIsr { min, .. } = hold.by else {
            return None;
        };
        // A time without a leader is an outage of its own, so follow the adjacent ones.
        let mut recovery = hold.start;
        for outage in &facts.impact.outages {
            if Period::from(&outage.wait).contains(recovery) {
                recovery = outage.wait.end?;
            }
        }

        let reads = &facts.index.read_times;
        let next_read = reads.get(reads.partition_point(|at| *at <= hold.start));
        let length = next_read
            .map_or(recovery, |at| recovery.min(*at))
            .since(hold.start);
        (length.min(hold.length()) >= LONG_WAIT).then_some(HwPause { length, min })
    }
}
