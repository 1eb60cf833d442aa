//! Words what happened to a run's records.

use highwater_core::sim::verdict::CutOff;
use highwater_summary::OutcomeFinding;
use highwater_summary::answer::Data;

use crate::answer::differing_offsets;
use crate::arg::{Arg, list};
use crate::{Text, say};

/// Says which records survived or were lost.
pub fn describe(text: &Text, finding: &OutcomeFinding) -> Vec<String> {
    let only = match finding {
        OutcomeFinding::Data(found) => return describe_data_outcome(text, found),
        OutcomeFinding::Survived(1) => say!(text, SafeOne),
        OutcomeFinding::Survived(2) => say!(text, SafeBoth),
        OutcomeFinding::Survived(n) => say!(text, Safe, n),
        OutcomeFinding::NoAcknowledgedLoss => say!(text, VerdictNoneLost),
        OutcomeFinding::UnconfirmedInLog => say!(text, NoPromiseAll),
        OutcomeFinding::UnconfirmedMissing(records) => {
            say!(text, NoPromiseGone, n = records.len(), records)
        }
        OutcomeFinding::Lost(records) => say!(text, Lost, n = records.len(), records),
        OutcomeFinding::LostVisible(records) => say!(text, LostVisible, n = records.len(), records),
        OutcomeFinding::LostInitial(ranges) => {
            let ranges = ranges.iter().map(Arg::from);
            let n: u64 = ranges.clone().map(|range| range.count()).sum();
            let offsets = list(text, ranges.map(|range| range.write(text)).collect());
            say!(text, LostInitial, n, offsets)
        }
        OutcomeFinding::HitLimit(end) => describe_simulation_limit(text, *end),
    };
    vec![only]
}

fn describe_data_outcome(text: &Text, data: &Data) -> Vec<String> {
    let only = match data {
        Data::Lost { records, .. } => say!(text, Lost, n = records.len(), records),
        Data::MarkerLost { transaction, .. } => say!(text, VerdictMarkerLost, n = transaction),
        Data::LogsDiffer(difference) => say!(
            text,
            VerdictLogsDiffer,
            n = difference.count(),
            offsets = differing_offsets(text, difference)
        ),
        Data::Incomplete => say!(text, VerdictIncomplete),
        Data::Duplicated(records, _) => say!(text, Duplicated, n = records.len(), records),
        Data::Reordered(records) => say!(text, VerdictReordered, n = records.len(), records),
        Data::Skipped(records) => say!(text, VerdictSkipped, records),
        Data::Unknown(records, found) => {
            let fate = match *found {
                0 => say!(text, UnknownNotInLog, n = records.len()),
                all if all == records.len() => say!(text, UnknownInLog, n = all),
                _ => say!(text, UnknownMixed),
            };
            return vec![say!(text, Unknown, records), fate];
        }
        Data::NothingLostYet => say!(text, NothingLostYet),
        Data::Unconfirmed => say!(text, NoPromise),
        Data::NothingLost => say!(text, NothingLost),
        Data::NothingSent => say!(text, Nothing),
    };
    vec![only]
}

/// Describes a run that the simulator stopped early because it reached a simulation limit.
pub fn describe_simulation_limit(text: &Text, end: CutOff) -> String {
    match end.steps_left {
        0 => say!(text, HitLimitUnsettled, at = end.at),
        n => say!(text, HitLimit, at = end.at, n),
    }
}
