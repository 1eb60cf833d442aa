//! Compares two runs record by record. An [`Answer`](crate::Answer) reports only the worst outcome
//! and the longest wait, so runs with equal answers can still differ for individual records.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::impact::Wait;
use highwater_core::sim::{Impact, RecordVerdict, Verdict};

use super::RelativeOutcome;
use crate::NOTICEABLE;

/// A difference in one record after a change of settings. Each variant has the record's number
/// first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecordChange {
    /// The record's outcome differs. For example, it is acknowledged in only one of the runs.
    Outcome(u64),
    /// The time from the record's send to its ack or error differs. The array has the times before
    /// and after the change.
    Ack(u64, [Millis; 2]),
    /// The time from the record's append until it is readable differs. The array has the times
    /// before and after the change.
    Hidden(u64, [Millis; 2]),
}

impl RecordChange {
    /// Finds the first record with a different outcome or, failing that, with a noticeably
    /// different wait. Both arguments are `[before, after]` the change of settings.
    pub fn find_first(verdicts: [&Verdict; 2], impacts: [&Impact; 2]) -> Option<RecordChange> {
        let [before, after] = verdicts.map(|verdict| &verdict.records);
        let other_outcome = (0..before.len().max(after.len())).find(|&index| {
            before.get(index).map(outcome_flags) != after.get(index).map(outcome_flags)
        });
        if let Some(index) = other_outcome {
            // Records are numbered from 1.
            return Some(RecordChange::Outcome(index as u64 + 1));
        }

        let [old_impact, new_impact] = impacts;
        before.iter().map(|r| r.record).find_map(|record| {
            let old = old_impact.record(record)?;
            let new = new_impact.record(record)?;
            let ack = differing_wait_durations(old.ack.as_ref(), new.ack.as_ref());
            let hidden = differing_wait_durations(old.hidden.as_ref(), new.hidden.as_ref());
            ack.map(|times| RecordChange::Ack(record, times))
                .or(hidden.map(|times| RecordChange::Hidden(record, times)))
        })
    }
}

fn outcome_flags(record: &RecordVerdict) -> [bool; 9] {
    [
        record.acknowledged.is_some(),
        record.visible.is_some(),
        record.lost.is_some(),
        record.is_refused(),
        record.duplicated,
        record.unknown,
        record.reordered,
        record.skipped,
        record.in_final_log,
    ]
}

/// The durations of two waits, if both ended and they differ by over 10 % and by at least
/// [`NOTICEABLE`].
fn differing_wait_durations(before: Option<&Wait>, after: Option<&Wait>) -> Option<[Millis; 2]> {
    let (before, after) = (before?.duration()?, after?.duration()?);
    let differs = RelativeOutcome::compare_durations(before, after) != RelativeOutcome::Same;
    (differs && before.0.abs_diff(after.0) >= NOTICEABLE.0).then_some([before, after])
}
