//! Words who waited after which faults, and what is still blocked.
//!
//! A delay reads "faults, and clients waited for something". The second clause calls the brokers of
//! the first "it" or "them". Its wording depends on how many clauses the faults take:
//!
//! | Clauses | Example |
//! |---|---|
//! | None | "Writes waited for broker 2 to leave the ISR." |
//! | One | "Broker 2 stalled, and writes waited for it to leave the ISR." |
//! | More | "Broker 2 stalled, and broker 3 crashed. Writes waited for them to leave the ISR." |

use highwater_core::kafka::ids::{BrokerSet, Millis};
use highwater_summary::prevention::Traffic;
use highwater_summary::{LONG_WAIT, NamedFault, WaitCause, WaitReason};

use super::cause::{brief_cause_clause, briefly, present_clause, with_passed_over, with_timeout};
use super::fault;
use crate::arg::broker_list;
use crate::impact::duration;
use crate::prevention::traffic_name;
use crate::{Arg, Key, Text, say};

/// Says which `faults` made `traffic` wait, and what for.
pub fn delayed(
    text: &Text,
    faults: &[NamedFault],
    traffic: Option<Traffic>,
    found: &WaitCause,
) -> Vec<String> {
    if fault::fit_one_clause(text.locale(), faults) {
        return vec![in_one_sentence(text, faults, traffic, found)];
    }
    let cause = wait_clause(text, faults, traffic, found);
    vec![fault::sentence(text, faults), say!(text, CauseWhole, cause)]
}

/// Like [`delayed`], but leaves `faults` out if they need a sentence of their own.
pub fn in_one_sentence(
    text: &Text,
    mut faults: &[NamedFault],
    traffic: Option<Traffic>,
    found: &WaitCause,
) -> String {
    if !fault::fit_one_clause(text.locale(), faults) {
        faults = &[];
    }
    let effect = wait_clause(text, faults, traffic, found);
    let mut clauses = fault::clauses(text, faults).into_iter().chain([effect]);
    let cause = text.join(Key::InjectedAnd, &mut clauses);
    say!(text, CauseWhole, cause)
}

/// Says what `clients` waited for after `faults`. Without clients, the partition waited.
///
/// A wait for a broker has a short clause of its own, which can refer back to the faults. Any other
/// reason gets its general clause, as in "writes were held up: the ISR was too small".
fn wait_clause(
    text: &Text,
    faults: &[NamedFault],
    clients: Option<Traffic>,
    found: &WaitCause,
) -> String {
    let named = fault::subjects(faults);
    let is_named = |brokers: &BrokerSet| named.as_ref() == Some(brokers);
    let name = |brokers: &BrokerSet| {
        if is_named(brokers) && brokers.len() == 1 {
            say!(text, ThatBroker)
        } else if is_named(brokers) {
            say!(text, ThoseBrokers)
        } else {
            say!(text, TheBrokers, brokers = broker_list(brokers))
        }
    };

    let name_one = |broker| name(&[broker].into_iter().collect());
    let traffic = clients.map_or(Arg::Said(Key::ThePartition), traffic_name);

    let clause = match &found.cause {
        WaitReason::LeaderSession { brokers, .. } if is_named(brokers) => {
            say!(text, WaitedForController, traffic)
        }
        WaitReason::LeaderSession { brokers, .. } => say!(
            text,
            WaitedForControllerOf,
            traffic,
            brokers = broker_list(brokers)
        ),
        WaitReason::Followers {
            brokers, removed, ..
        } => {
            let who = name(brokers);
            if *removed {
                say!(text, WaitedForRemoval, traffic, who)
            } else {
                say!(text, WaitedForFollowers, traffic, who, n = brokers.len())
            }
        }
        &(WaitReason::LeaderAway { broker, .. } | WaitReason::LeaderCutOff(broker)) => {
            say!(text, WaitedForLeader, traffic, who = name_one(broker))
        }
        &WaitReason::FailedLeader { broker } => {
            say!(text, WaitedForOldLeader, traffic, who = name_one(broker))
        }
        &WaitReason::WrongLeader {
            broker,
            timed_out: true,
        } => say!(text, WaitedForTimeout, traffic, who = name_one(broker)),
        // The faults have already said which replicas are missing.
        WaitReason::SmallIsr { min, .. } | WaitReason::HwFrozen { min, .. }
            if found.timeout.is_none() && !faults.is_empty() =>
        {
            say!(text, CauseTooFewReplicas, traffic, min)
        }
        reason if clients.is_none() || stands_alone(reason) => {
            return brief_cause_clause(text, found);
        }
        _ => {
            return say!(
                text,
                WaitedBecause,
                traffic,
                cause = brief_cause_clause(text, found)
            );
        }
    };
    with_timeout(text, clause, briefly(found).timeout)
}

/// Whether the general clause of `reason` already says who waited, or that the wait was planned.
fn stands_alone(reason: &WaitReason) -> bool {
    reason.broker_awaited_by_client().is_some()
        || matches!(
            reason,
            WaitReason::Handover { .. }
                | WaitReason::Unreachable(_)
                | WaitReason::ConsumerCutOff(_)
                | WaitReason::ReadReplicaUnreachable(_)
                | WaitReason::ConsumerAtStalledFollower(_)
        )
}

/// Says since when `writes` and `reads` have been stopped, and then what blocks them now. These are
/// separate sentences, because another cause may have begun the outage.
pub fn still_blocked(
    text: &Text,
    writes: Option<Millis>,
    reads: Option<Millis>,
    found: &WaitCause,
    in_sync: usize,
) -> Vec<String> {
    let found = briefly(found);
    let clause = present_clause(text, &found.cause, in_sync);
    let clause = with_passed_over(text, clause, &found.cause);
    let cause = with_timeout(text, clause, found.timeout);

    match stopped_since(text, writes, reads) {
        Some(since) => vec![since, say!(text, CauseWhole, cause)],
        // This clause itself says that records are hidden.
        None if matches!(found.cause, WaitReason::HwFrozen { .. }) => {
            vec![say!(text, CauseWhole, cause)]
        }
        None => vec![say!(text, CauseOfHidden, cause)],
    }
}

/// Two starts within [`LONG_WAIT`] of each other count as one.
fn stopped_since(text: &Text, writes: Option<Millis>, reads: Option<Millis>) -> Option<String> {
    let (traffic, since) = match (writes, reads) {
        (None, None) => return None,
        (Some(at), None) => (Traffic::Writes, at),
        (None, Some(at)) => (Traffic::Reads, at),
        (Some(a), Some(b)) if a.0.abs_diff(b.0) < LONG_WAIT.0 => (Traffic::Both, a.max(b)),
        (Some(a), Some(b)) => {
            let [a, b] = [a, b].map(duration);
            return Some(say!(text, StoppedSinceEach, a, b));
        }
    };
    let traffic = traffic_name(traffic);
    Some(say!(text, StoppedSince, traffic, at = duration(since)))
}
