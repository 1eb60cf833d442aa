//! Words the harms to records other than a loss.

use highwater_summary::RecordFinding;

use crate::arg::{Arg, broker_list};
use crate::impact::duration;
use crate::{Key, Text, say};

/// Says why logs differ, or why records were duplicated, reordered, skipped or removed.
pub fn describe(text: &Text, finding: &RecordFinding) -> String {
    match finding {
        RecordFinding::HasOtherRecords { brokers, leader } => {
            say!(
                text,
                LogsOtherRecords,
                brokers = broker_list(brokers),
                leader
            )
        }
        RecordFinding::UncomparedEpochs => say!(text, LogsUncomparedEpochs),
        RecordFinding::KeptUnknownEpoch => say!(text, LogsKeptUnknownEpoch),
        RecordFinding::UncheckedFetches => say!(text, LogsUncheckedFetches),
        RecordFinding::DifferedAtStart => say!(text, LogsDifferedAtStart),
        RecordFinding::CutByPowerLoss { broker, leo } => {
            say!(text, LogsCutByPowerLoss, broker, offset = leo)
        }
        &RecordFinding::UnrecognizedRetry {
            idempotence_off,
            is_scripted,
        } => {
            let sender = Arg::Said(if is_scripted {
                Key::SenderScript
            } else {
                Key::NodeProducer
            });
            if idempotence_off {
                say!(text, DuplicatedNoIdempotence, sender)
            } else {
                say!(text, DuplicatedWhy, sender)
            }
        }
        &RecordFinding::Overtaken {
            in_flight: n @ 2..,
            idempotence: false,
        } => say!(text, ReorderedInFlight, n),
        RecordFinding::Overtaken { .. } => say!(text, VerdictReorderedWhy),
        RecordFinding::TimedOutAndRetried { copies, timeout } => say!(
            text,
            DuplicatedByTimeout,
            n = copies,
            time = duration(*timeout)
        ),
        RecordFinding::PositionPassed(n) => say!(text, VerdictSkippedWhy, n),
        RecordFinding::ResetToLatest(reset) => say!(text, SkippedByReset, offset = reset.to),
        RecordFinding::ReadAgain(reset, records) => {
            say!(text, ReadAgain, offset = reset.to, records)
        }
        RecordFinding::Deleted(records) => say!(text, VerdictDeleted, records),
        RecordFinding::Aborted(records) => say!(text, VerdictAborted, records),
        RecordFinding::LatestOffsetFell { from, to } => say!(text, LatestFell, from, to),
        RecordFinding::StaleLatestOffset => say!(text, WhyStaleLatest),
    }
}
