//! Describes what happened to a failed send, in one sentence.

use highwater_core::kafka::event::Outcome;
use highwater_core::sim::impact::Delivery;
use highwater_summary::answer::{LeaderMove, Misdirection};
use highwater_summary::{Expiry, FailureFinding, IsrShortfall, SendLimit};

use crate::arg::Arg;
use crate::difference::outcome_words;
use crate::impact::duration;
use crate::timeout::{describe_timeout, with_timeout};
use crate::{Key, Text, say};

/// Says which sends failed, with which error, and why.
pub fn describe(text: &Text, finding: &FailureFinding) -> String {
    match finding {
        FailureFinding::Failed {
            records,
            outcome,
            is_rejected,
            misdirection,
            timeout,
            limit,
        } => {
            let outcome = outcome_clause(text, records.into(), *outcome, *is_rejected);
            let mut cause = with_timeout(text, outcome, *timeout);
            if let Some(misdirection) = misdirection {
                let why = misdirection_clause(text, *misdirection);
                cause = say!(text, SendFailedBecause, cause, why);
            }
            sentence(text, cause, *limit)
        }
        FailureFinding::RejectedBelowMinIsr {
            records,
            shortfall,
            limit,
        } => {
            let why = min_isr_clause(text, *shortfall);
            let cause = say!(text, SendBelowMinIsr, records, why);
            sentence(text, cause, *limit)
        }
        FailureFinding::Discarded(records) => say!(text, SendDiscarded, records),
        FailureFinding::TimedOut(records, expiry) => say!(
            text,
            SendExpired,
            records,
            time = waited(text, *expiry),
            setting = expiry.setting
        ),
        FailureFinding::AttemptsRejected {
            records,
            is_whole_group,
            shortfall,
        } => {
            let why = min_isr_clause(text, *shortfall);
            if *is_whole_group {
                say!(text, SendAttemptsRejected, n = records.len(), why)
            } else {
                say!(text, SendSomeAttemptsRejected, records, why)
            }
        }
        FailureFinding::FailedInBrief {
            records,
            errors,
            timeouts,
        } => {
            let errors = error_list(text, errors);
            let timeouts = timeouts.iter().map(|it| describe_timeout(text, it));
            let list = text.join(
                Key::AnswerClauses,
                &mut [errors].into_iter().chain(timeouts),
            );
            say!(text, SendsFailed, records, list)
        }
        FailureFinding::PossiblyWritten(records) => say!(text, SendPossiblyWritten, records),
        FailureFinding::OnlyRetried(error) => say!(text, SendOnlyRetried, error),
    }
}

/// Completes the clause `cause` with the limit at which the producer gave up.
fn sentence(text: &Text, cause: String, limit: Option<SendLimit>) -> String {
    match limit {
        None => say!(text, SendWithoutLimit, cause),
        Some(SendLimit::Retries(n)) => say!(text, SendNoRetriesLeft, cause, n),
        Some(SendLimit::Timeout(expiry)) => say!(
            text,
            SendRetriesExpired,
            cause,
            time = waited(text, expiry),
            setting = expiry.setting
        ),
    }
}

/// How long sends waited before they expired, such as "up to 120 s".
fn waited(text: &Text, expiry: Expiry) -> String {
    let time = duration(expiry.after);
    if expiry.is_longest {
        say!(text, SendWaitedUpTo, time)
    } else {
        time
    }
}

/// Lists the errors that the application got, each once.
fn error_list(text: &Text, errors: &[Delivery]) -> String {
    let mut names = Vec::new();
    for error in errors {
        let name = match error {
            Delivery::Failed(outcome) => outcome_words(text, *outcome),
            _ => "TimeoutException".to_owned(),
        };
        if !names.contains(&name) {
            names.push(name);
        }
    }
    text.join(Key::ListMore, &mut names.into_iter())
}

fn outcome_clause(text: &Text, records: Arg<'_>, outcome: Outcome, is_rejected: bool) -> String {
    match outcome {
        Outcome::Refused(error) if is_rejected => say!(text, Refused, records, error),
        Outcome::Refused(error) => say!(text, SendFailed, records, error),
        Outcome::NoLeader | Outcome::LeaderDown => say!(text, SendNoLeader, records),
        _ => say!(text, SendDisconnected, records),
    }
}

/// The values that the leader compared, and the error that it returned.
fn min_isr_clause(text: &Text, shortfall: IsrShortfall) -> String {
    let IsrShortfall {
        fewest,
        most,
        min,
        capped_from,
    } = shortfall;
    let size = if fewest == most {
        most.to_string()
    } else {
        format!("{fewest}–{most}")
    };
    let min = match capped_from {
        Some(value) => say!(text, MinIsrCappedAt, value, min),
        None => min.to_string(),
    };
    say!(text, SendTooFewInSync, size, n = most, min)
}

fn misdirection_clause(text: &Text, misdirection: Misdirection) -> String {
    let Misdirection::StaleMetadata(change) = misdirection else {
        return say!(text, SendToNonLeader);
    };
    say!(text, SendToOldLeader, change = leader_move_name(change))
}

pub fn leader_move_name(change: LeaderMove) -> Arg<'static> {
    Arg::Said(match change {
        LeaderMove::PreferredElection => Key::LeaderMovePreferred,
        LeaderMove::Rebalance => Key::LeaderMoveRebalance,
        LeaderMove::RequestedElection => Key::LeaderMoveElection,
        LeaderMove::Reassignment => Key::LeaderMoveReassignment,
        LeaderMove::Shutdown => Key::LeaderMoveShutdown,
        LeaderMove::Failover => Key::LeaderMoveFailover,
    })
}
