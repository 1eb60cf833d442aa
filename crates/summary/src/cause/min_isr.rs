//! Finds the parts of a wait that min ISR decided, although the core records another blocker.

use highwater_core::sim::impact::Blocker;

use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Interval, Period};

/// Gives min ISR the `parts` that interrupt a long wait for it, if too few replicas were running
/// all that time. A faster election, for example, would not have shortened such a wait.
pub fn absorb_overlapping_blockers(facts: Facts<'_>, parts: &mut [Interval]) {
    let waits: Vec<(usize, u32)> = parts
        .iter()
        .enumerate()
        .filter_map(|(index, part)| match part.by {
            Blocker::BelowMinIsr { min, .. } => Some((index, min)),
            _ => None,
        })
        .collect();

    for (&(before, min), &(after, next_min)) in waits.iter().zip(waits.iter().skip(1)) {
        let between = Period {
            start: parts[before].end_or_forever(),
            end: Some(parts[after].start),
        };
        if min == next_min
            && parts[before].length().min(between.length()) >= LONG_WAIT
            && lacked_replicas_throughout(facts, between, min as usize)
        {
            let blocker = parts[before].by.clone();
            for part in &mut parts[before + 1..after] {
                part.by = blocker.clone();
            }
        }
    }
}

/// Whether fewer than `min` replicas were running and in sync, except for the moment that a
/// restarted broker needs to register.
fn lacked_replicas_throughout(facts: Facts<'_>, period: Period, min: usize) -> bool {
    let shortages = facts.index.spans(|status| {
        let replicas = status.partition.replicas.iter();
        let running = replicas.filter(|id| !status.down.contains(**id)).count();
        (running < min && status.partition.isr.len() < min).then_some(())
    });
    shortages.iter().any(|span| {
        span.start <= period.start
            && span
                .end
                .is_none_or(|end| end.plus(NOTICEABLE) >= period.end_or_forever())
    })
}
