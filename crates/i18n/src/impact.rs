//! Short labels for how long a record waited to be acknowledged or readable, and what it waited
//! for.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::sim::impact::Blocker;

use crate::arg::millis;
use crate::{Text, say};

/// Formats a duration, rounded to a tenth of a second from 1 s up: `524 ms`, `10.1 s`, `62 s`.
pub fn duration(time: Millis) -> String {
    let tenths = time.0.saturating_add(50) / 100;
    match (tenths / 10, tenths % 10) {
        _ if time.0 < 1000 => format!("{time} ms"),
        (seconds, 0) => format!("{seconds} s"),
        (seconds, tenth) => format!("{seconds}.{tenth} s"),
    }
}

/// Like [`duration`], but keeps the digits that it would round away: `5 s`, `1.25 s`.
pub fn exact_duration(time: Millis) -> String {
    if time.0.is_multiple_of(100) {
        duration(time)
    } else {
        millis(time)
    }
}

/// A short label for the reason that a record waits, such as "waiting for broker 3".
pub fn blocker(text: &Text, blocker: &Blocker) -> String {
    let brokers: Vec<BrokerId> = blocker.brokers().iter().collect();
    match blocker {
        Blocker::LeaderDown(_) => say!(text, BlockerLeaderDown, broker = brokers),
        Blocker::LeaderUnresponsive(_) => say!(text, BlockerUnresponsive, broker = brokers),
        Blocker::ControllerDown => say!(text, BlockerControllerDown),
        Blocker::NoEligibleLeader(_) => say!(text, BlockerNoEligibleLeader),
        Blocker::LeaderChange(_) => say!(text, BlockerLeaderChange, broker = brokers),
        Blocker::BelowMinIsr { .. } => say!(text, BlockerBelowMinIsr),
        Blocker::Followers(_) if brokers.is_empty() => say!(text, BlockerHw),
        Blocker::Followers(_) => say!(text, BlockerFollowers, brokers),
        Blocker::OpenTransaction { transaction, .. } => {
            say!(text, BlockerTransaction, n = transaction)
        }
        Blocker::FollowerHw(_) => say!(text, BlockerFollowerHw, broker = brokers),
        Blocker::FetchWait(_) => say!(text, BlockerFetchWait, broker = brokers),
        Blocker::Connecting(_) => say!(text, BlockerConnecting, broker = brokers),
        Blocker::WrongLeader(_) => say!(text, BlockerWrongLeader, broker = brokers),
        Blocker::Unreachable(_) => say!(text, BlockerUnreachable, broker = brokers),
        Blocker::Network => say!(text, BlockerNetwork),
        Blocker::ProducerQueue => say!(text, BlockerProducerQueue),
        Blocker::PreviousTransaction(n) => say!(text, BlockerPreviousTransaction, n),
        Blocker::NotInLog => say!(text, BlockerNotInLog),
        Blocker::Aborted => say!(text, BlockerAborted),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_round_to_a_tenth_of_a_second() {
        assert_eq!(
            [0, 999, 1000, 10_124, 10_150, 61_960].map(|ms| duration(Millis(ms))),
            ["0 ms", "999 ms", "1 s", "10.1 s", "10.2 s", "62 s"]
        );
    }
}
