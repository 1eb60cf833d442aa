//! Describes what happened to a failed send, in one sentence.

use highwater_core::kafka::event::Outcome;
use highwater_core::sim::impact::Delivery;
use highwater_summary::answer::{LeaderMove, Misdirection};
use highwater_summary::{Expiry, IsrShortfall, SendLimit};

use crate::arg::Arg;
use crate::difference::outcome_words;
use crate::impact::duration;
use crate::{Key, Text, say};

/// Completes the clause `cause` with the limit at which the producer gave up.
pub fn sentence(text: &Text, cause: String, limit: Option<SendLimit>) -> String {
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
pub fn waited(text: &Text, expiry: Expiry) -> String {
    let time = duration(expiry.after);
    if expiry.is_longest {
        say!(text, SendWaitedUpTo, time)
    } else {
        time
    }
}

/// Lists the errors that the application got, each once.
pub fn error_list(text: &Text, errors: &[Delivery]) -> String {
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

pub fn outcome_clause(
    text: &Text,
    records: Arg<'_>,
    outcome: Outcome,
    is_rejected: bool,
) -> String {
    match outcome {
        Outcome::Refused(error) if is_rejected => say!(text, Refused, records, error),
        Outcome::Refused(error) => say!(text, SendFailed, records, error),
        Outcome::NoLeader | Outcome::LeaderDown => say!(text, SendNoLeader, records),
        _ => say!(text, SendDisconnected, records),
    }
}

/// The values that the leader compared, and the error that it returned.
pub fn min_isr_clause(text: &Text, shortfall: IsrShortfall) -> String {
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

pub fn misdirection_clause(text: &Text, misdirection: Misdirection) -> String {
    let Misdirection::StaleMetadata(change) = misdirection else {
        return say!(text, SendToNonLeader);
    };
    let change = Arg::Said(match change {
        LeaderMove::Rebalance => Key::LeaderMoveRebalance,
        LeaderMove::RequestedElection => Key::LeaderMoveElection,
        LeaderMove::Reassignment => Key::LeaderMoveReassignment,
        LeaderMove::Shutdown => Key::LeaderMoveShutdown,
        LeaderMove::Failover => Key::LeaderMoveFailover,
    });
    say!(text, SendToOldLeader, change)
}
