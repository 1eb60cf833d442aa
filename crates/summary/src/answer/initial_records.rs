//! Reports the records of a `start` section that kept the consumer waiting, and finds the copies of
//! those that were lost.

use highwater_core::kafka::log::Log;
use highwater_core::kafka::record::Payload;
use highwater_core::sim::impact::InitialWait;

use super::Period;
use crate::facts::{Facts, SHORTEST_STALL};
use crate::finding::{Finding, OutageFinding};
use crate::trial::RelativeOutcome;

/// The longest wait of any initial record. Of equal ones, that of the highest offsets.
pub(super) fn longest_wait(facts: Facts<'_>) -> Option<&InitialWait> {
    let waits = facts.impact.initial.iter();
    waits
        .filter(|wait| !facts.is_too_young_to_judge(Period::from(*wait)))
        .max_by_key(|wait| wait.hidden.length())
}

/// Names the records that waited longest, with the preceding ones that waited about as long.
pub(super) fn wait_finding(facts: Facts<'_>) -> Option<Finding> {
    let longest = longest_wait(facts)?;
    let period = Period::from(longest);
    if period.length() < SHORTEST_STALL {
        return None;
    }

    let mut offsets = longest.offsets.clone();
    for wait in facts.impact.initial.iter().rev() {
        let is_as_long = RelativeOutcome::compare_durations(wait.hidden.length(), period.length())
            == RelativeOutcome::Same;
        if wait.offsets.end == offsets.start && wait.is_dropped == longest.is_dropped && is_as_long
        {
            offsets.start = wait.offsets.start;
        }
    }
    Some(Finding::Outage(OutageFinding::InitialHidden {
        offsets,
        period,
        is_dropped: longest.is_dropped,
    }))
}

/// Whether `log` has the first lost record of the start section: one at its offset, in an epoch
/// that was committed there and that the final leader lacks.
pub(super) fn has_first_lost(facts: Facts<'_>, log: &Log) -> bool {
    let (Some(start), Some(lost)) = (
        &facts.run.scenario.start,
        facts.verdict.lost_initial.first(),
    ) else {
        return false;
    };
    let offset = lost.start;
    let initial_epoch = |log: &Log| {
        let batch = log.batch_at(offset)?;
        (batch.payload == Payload::Before).then_some(batch.epoch)
    };
    let Some(epoch) = initial_epoch(log) else {
        return false;
    };

    let was_committed = start
        .replicas
        .iter()
        .filter(|replica| replica.hw > offset)
        .flat_map(|replica| replica.batches())
        .any(|batch| batch.epoch == epoch && (batch.base..batch.end()).contains(&offset));
    let leader = facts.final_cluster().acting_leader();
    was_committed && leader.is_none_or(|leader| initial_epoch(&leader.log) != Some(epoch))
}
