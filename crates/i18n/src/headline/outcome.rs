//! Words what happened to a run's records.

use highwater_core::sim::verdict::CutOff;
use highwater_summary::Finding;
use highwater_summary::answer::Data;

use super::failure;
use crate::answer::differing_offsets;
use crate::arg::{Arg, list};
use crate::impact::duration;
use crate::{Text, say};

/// Says which records survived, were lost or never reached the log.
pub fn describe(text: &Text, finding: &Finding) -> String {
    let names = Arg::RecordList;
    match finding {
        Finding::Data(found) => describe_data_outcome(text, found),
        Finding::Survived(1) => say!(text, SafeOne),
        Finding::Survived(2) => say!(text, SafeBoth),
        Finding::Survived(n) => say!(text, Safe, n),
        Finding::NoAcknowledgedLoss => say!(text, VerdictNoneLost),
        Finding::UnconfirmedInLog => say!(text, NoPromiseAll),
        Finding::UnconfirmedMissing(records) => say!(
            text,
            NoPromiseGone,
            n = records.len(),
            records = names(records)
        ),
        Finding::UnconfirmedNotAppended { records, at } => say!(
            text,
            NoPromiseNotAppended,
            records = names(records),
            at = duration(*at)
        ),
        Finding::SentToSilentBroker { broker, records } => {
            say!(text, SentToSilentBroker, broker, records = names(records))
        }
        Finding::UnconfirmedRejected(records, misdirection) => {
            let why = failure::misdirection_clause(text, *misdirection);
            say!(text, NoPromiseRejected, records = names(records), why)
        }
        Finding::Lost(records) => say!(text, Lost, n = records.len(), records = names(records)),
        Finding::LostVisible(records) => say!(
            text,
            LostVisible,
            n = records.len(),
            records = names(records)
        ),
        Finding::LostInitial(ranges) => {
            let ranges = ranges.iter().map(Arg::from);
            let n: u64 = ranges.clone().map(|range| range.count()).sum();
            let offsets = list(text, ranges.map(|range| range.write(text)).collect());
            say!(text, LostInitial, n, offsets)
        }
        Finding::HitLimit(end) => describe_simulation_limit(text, *end),
        _ => unreachable!("`sentence` passes only this subject's findings"),
    }
}

fn describe_data_outcome(text: &Text, data: &Data) -> String {
    let names = Arg::RecordList;
    match data {
        Data::Lost { records, .. } => say!(text, Lost, n = records.len(), records = names(records)),
        Data::MarkerLost { transaction, .. } => say!(text, VerdictMarkerLost, n = transaction),
        Data::LogsDiffer(difference) => say!(
            text,
            VerdictLogsDiffer,
            n = difference.count(),
            offsets = differing_offsets(text, difference)
        ),
        Data::Incomplete => say!(text, VerdictIncomplete),
        Data::Duplicated(records, _) => say!(
            text,
            Duplicated,
            n = records.len(),
            records = names(records)
        ),
        Data::Reordered(records) => say!(
            text,
            VerdictReordered,
            n = records.len(),
            records = names(records)
        ),
        Data::Skipped(records) => say!(text, VerdictSkipped, records = names(records)),
        Data::Unknown(records, found) => text.sentences([
            say!(text, Unknown, records = names(records)),
            match *found {
                0 => say!(text, UnknownNotInLog, n = records.len()),
                all if all == records.len() => say!(text, UnknownInLog, n = all),
                _ => say!(text, UnknownMixed),
            },
        ]),
        Data::NothingLostYet => say!(text, NothingLostYet),
        Data::Unconfirmed => say!(text, NoPromise),
        Data::NothingLost => say!(text, NothingLost),
        Data::NothingSent => say!(text, Nothing),
    }
}

/// Describes a run that the simulator stopped early because it reached a simulation limit.
pub fn describe_simulation_limit(text: &Text, end: CutOff) -> String {
    match end.steps_left {
        0 => say!(text, HitLimitUnsettled, at = end.at),
        n => say!(text, HitLimit, at = end.at, n),
    }
}
