//! Describes what happened to a failed send, in one sentence.

use highwater_core::kafka::event::Outcome;
use highwater_summary::answer::{LeaderMove, Misdirection};
use highwater_summary::{IsrShortfall, SendLimit};

use crate::arg::Arg;
use crate::impact::duration;
use crate::{Key, Text, say};

/// Completes the clause `cause` with the limit at which the producer gave up.
pub fn sentence(text: &Text, cause: String, limit: Option<SendLimit>) -> String {
    match limit {
        None => say!(text, SendWithoutLimit, cause),
        Some(SendLimit::Retries(n)) => say!(text, SendNoRetriesLeft, cause, n),
        Some(SendLimit::Timeout { after, setting }) => say!(
            text,
            SendRetriesExpired,
            cause,
            time = duration(after),
            setting
        ),
    }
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

pub fn min_isr_clause(text: &Text, records: Arg<'_>, shortfall: IsrShortfall) -> String {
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
    say!(text, SendBelowMinIsr, records, size, n = most, min)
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
