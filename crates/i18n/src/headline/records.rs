//! Words the harms to records other than a loss.

use highwater_summary::Finding;

use crate::arg::{Arg, broker_list};
use crate::impact::duration;
use crate::{Key, Text, say};

/// Says why logs differ, or why records were duplicated, reordered, skipped or removed.
pub fn describe(text: &Text, finding: &Finding) -> String {
    let names = Arg::RecordList;
    match finding {
        Finding::HasOtherRecords { brokers, leader } => {
            say!(
                text,
                LogsOtherRecords,
                brokers = broker_list(brokers),
                leader
            )
        }
        Finding::UncomparedEpochs => say!(text, LogsUncomparedEpochs),
        Finding::KeptUnknownEpoch => say!(text, LogsKeptUnknownEpoch),
        Finding::UncheckedFetches => say!(text, LogsUncheckedFetches),
        Finding::DifferedAtStart => say!(text, LogsDifferedAtStart),
        Finding::CutByPowerLoss { broker, leo } => {
            say!(text, LogsCutByPowerLoss, broker, offset = leo)
        }
        &Finding::UnrecognizedRetry {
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
        &Finding::Overtaken {
            in_flight: n @ 2..,
            idempotence: false,
        } => say!(text, ReorderedInFlight, n),
        Finding::Overtaken { .. } => say!(text, VerdictReorderedWhy),
        Finding::TimedOutAndRetried { copies, timeout } => say!(
            text,
            DuplicatedByTimeout,
            n = copies,
            time = duration(*timeout)
        ),
        Finding::PositionPassed(n) => say!(text, VerdictSkippedWhy, n),
        Finding::ResetToLatest(reset) => say!(text, SkippedByReset, offset = reset.to),
        Finding::ReadAgain(reset, records) => {
            say!(text, ReadAgain, offset = reset.to, records = names(records))
        }
        Finding::Deleted(records) => say!(text, VerdictDeleted, records = names(records)),
        Finding::Aborted(records) => say!(text, VerdictAborted, records = names(records)),
        Finding::LatestOffsetFell { from, to } => say!(text, LatestFell, from, to),
        Finding::StaleLatestOffset => say!(text, WhyStaleLatest),
        _ => unreachable!("`sentence` passes only this subject's findings"),
    }
}
