//! Words how records are acknowledged and then lost.

use highwater_core::kafka::settings::Acks;
use highwater_summary::answer::{Loss, LossCause, Lost, MissingBecause, Written};
use highwater_summary::entry::EntryEffect;

use super::wait::exclusion_clause;
use crate::arg::acks_word;
use crate::{Arg, Text, say};

/// The clauses of `effect`, if it is about a loss. Records are counted if the run `has_traffic`.
pub fn clauses(text: &Text, effect: &EntryEffect, has_traffic: bool) -> Vec<String> {
    let Some(loss) = effect.loss() else {
        return Vec::new();
    };
    let what = name(text, &loss.what, has_traffic);

    match (effect, loss.written, loss.cause) {
        (EntryEffect::Written(_), Some(written), _) => {
            vec![written_clause(text, loss, written, &what)]
        }
        (EntryEffect::Truncated(_), _, LossCause::NewLeaderLacks(broker, _)) => {
            vec![say!(text, LossTruncates, broker, what)]
        }
        _ => {
            let passed_over = loss.passed_over.as_ref().map(|(exclusion, records)| {
                let is_counted = has_traffic && loss.count() > 1;
                let what = if is_counted && records.len() as u64 == loss.count() {
                    say!(text, LossAllOfThem)
                } else if is_counted {
                    say!(text, LossSomeOfThem, n = records.len())
                } else {
                    Arg::RecordList(records).write(text)
                };
                let why = exclusion_clause(text, exclusion.reason);
                say!(text, LossPassedOver, broker = exclusion.broker, what, why)
            });
            [lost_clause(text, loss, has_traffic)]
                .into_iter()
                .chain(passed_over)
                .collect()
        }
    }
}

/// The loss with the `acks` that let it happen. With `acks=all`, the election or the damage did.
pub fn with_deciding_setting(text: &Text, loss: &Loss, has_traffic: bool) -> String {
    let cause = lost_clause(text, loss, has_traffic);
    let is_unsaid = loss.written.is_some() || matches!(loss.cause, LossCause::StaleLeader(_));
    match loss.acks {
        Some(acks @ (Acks::None | Acks::Leader)) if is_unsaid => {
            say!(
                text,
                CauseWithLimit,
                cause,
                limit = format!("acks={}", acks_word(acks))
            )
        }
        _ => cause,
    }
}

fn name(text: &Text, lost: &Lost, is_counted: bool) -> String {
    match lost {
        Lost::Records(records) if is_counted => say!(text, SomeRecords, n = records.len()),
        Lost::Records(records) => Arg::RecordList(records).write(text),
        Lost::Offsets(offsets) => say!(text, LossOffsets, offsets),
        Lost::Marker => say!(text, LossMarker),
    }
}

fn written_clause(text: &Text, loss: &Loss, written: Written, what: &str) -> String {
    let who = match written.leader {
        Some(broker) => say!(text, EntryLeader, broker),
        None => say!(text, LossTheLeaders),
    };
    let n = if written.leader.is_some() { 1_u64 } else { 2 };

    let cause = match loss.acks {
        Some(Acks::Leader) => say!(text, LossAckedAlone, who, n, what),
        Some(Acks::All) => {
            let size = match written.in_sync {
                [fewest, most] if fewest == most => most.to_string(),
                [fewest, most] => format!("{fewest}–{most}"),
            };
            say!(text, LossAckedInSync, size, who, n, what)
        }
        Some(Acks::None) => say!(text, LossSentWithoutAck, what),
        None => say!(text, LossUnacked, what),
    };
    match written.never_on {
        Some(broker) => say!(text, LossNeverCopied, cause, broker),
        None => cause,
    }
}

fn lost_clause(text: &Text, loss: &Loss, has_traffic: bool) -> String {
    let n = loss.count();
    let is_acked = matches!(loss.acks, Some(Acks::Leader | Acks::All));
    let what = name(text, &loss.what, has_traffic);
    let acked = if has_traffic && is_acked {
        say!(text, LossAckedRecords, n)
    } else {
        what.clone()
    };

    let cause = match loss.cause {
        LossCause::StaleLeader(broker) if is_acked => {
            return say!(text, LossStaleAcks, broker, what, n);
        }
        LossCause::StaleLeader(broker) => return say!(text, LossStaleAppends, broker, what, n),
        LossCause::MistakenForRetry => say!(text, LossMistakenForRetry, what),
        LossCause::NotAppended => say!(text, LossNotAppended, what),
        LossCause::Misdirected => say!(text, LossMisdirected, what),
        LossCause::SentToSilentBroker(broker) => say!(text, LossSentToSilentBroker, what, broker),
        LossCause::NoCopyLeft => say!(text, LossNoCopyLeft, what = acked),
        LossCause::NoElectableCopy => say!(text, LossNoElectableCopy, what = acked),
        LossCause::NewLeaderLacks(broker, why) => {
            let what = acked;
            match why {
                MissingBecause::NotFetched { in_sync: false } => {
                    say!(text, LossLacks, broker, what)
                }
                MissingBecause::NotFetched { .. } => say!(text, LossLacksInSync, broker, what),
                MissingBecause::PowerLoss => say!(text, LossPower, broker, what),
                MissingBecause::DiskWiped => say!(text, LossDisk, broker, what),
                MissingBecause::TruncatedToHw(_) => say!(text, LossTruncation, broker, what),
                MissingBecause::JoinedAtStaleHw => say!(text, LossStaleJoin, broker, what),
            }
        }
    };
    say!(text, LossSoLost, cause, n)
}
