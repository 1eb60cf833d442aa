//! Describes why the partition was unavailable or why writes or reads were delayed.

use highwater_summary::{Cause, FollowerFault, Limit, WaitCause};

use crate::arg::broker_list;
use crate::impact::duration;
use crate::{Text, kafka_names, say};

/// Describes a cause without a capital or a full stop, so that the text can be part of a longer sentence.
pub fn cause_clause(text: &Text, found: &WaitCause) -> String {
    let cause = describe_cause_without_limit(text, &found.cause);
    match &found.limit {
        Some(found) => say!(
            text,
            CauseWithLimit,
            cause,
            limit = describe_limit(text, found)
        ),
        None => cause,
    }
}

/// Formats a timeout, such as "broker.session.timeout.ms = 9 s from the last heartbeat". A suffix such as "from the last
/// heartbeat" tells the user why the actual wait can differ from the value.
pub fn describe_limit(text: &Text, limit: &Limit) -> String {
    let (setting, value) = (
        kafka_names::name(text, limit.setting),
        duration(limit.value),
    );
    let mut words = match limit.is_fixed {
        true => say!(text, LimitDefault, setting, value),
        false => say!(text, LimitPlain, setting, value),
    };
    if limit.from_heartbeat {
        words = say!(text, LimitFromHeartbeat, limit = words);
    }
    if let Some(time) = limit.checked_every {
        words = say!(text, LimitChecked, limit = words, time = duration(time));
    }
    words
}

fn describe_cause_without_limit(text: &Text, cause: &Cause) -> String {
    match cause {
        &Cause::LeaderSession { broker, dead: true } => say!(text, CauseDeadLeader, broker),
        &Cause::LeaderSession { broker, .. } => say!(text, CauseSilentLeader, broker),
        &Cause::LeaderAway { broker, dead: true } => say!(text, CauseLeaderDown, broker),
        &Cause::LeaderAway { broker, .. } => say!(text, CauseLeaderSilent, broker),
        Cause::NoController { quorum: true } => say!(text, CauseNoQuorum),
        Cause::NoController { .. } => say!(text, CauseNoController),
        Cause::NoCandidate {
            awaited,
            out_of_sync,
        } => {
            let (brokers, others) = (broker_list(awaited), broker_list(out_of_sync));
            match (brokers.is_empty(), others.is_empty()) {
                (true, _) => say!(text, CauseNoCandidate),
                (_, true) => say!(text, CauseAwaited, brokers),
                _ => say!(text, CauseUncleanOff, brokers, others),
            }
        }
        Cause::ControllerElection => say!(text, CauseControllerElection),
        Cause::Connecting(broker) => say!(text, CauseConnecting, broker),
        Cause::ConsumerConnecting(broker) => say!(text, CauseConsumerConnecting, broker),
        Cause::NoReplicaUp => say!(text, CauseNoReplicaUp),
        Cause::NewDisk(broker) => say!(text, CauseNewDisk, broker),
        Cause::UncleanTimer => say!(text, CauseUncleanTimer),
        Cause::LateMetadata(broker) => say!(text, CauseLateMetadata, broker),
        Cause::SmallIsr { missing, min } => {
            say!(text, CauseSmallIsr, brokers = broker_list(missing), min)
        }
        Cause::ImpossibleMinIsr { replicas, min } => {
            say!(text, CauseImpossibleMin, n = replicas, min)
        }
        Cause::HwFrozen { min } => say!(text, CauseHwFrozen, min),
        Cause::Followers {
            brokers,
            fault,
            removed,
        } => {
            let brokers = broker_list(brokers);
            match (fault, removed) {
                (FollowerFault::Slow, false) => say!(text, CauseSlowFollowers, brokers),
                (FollowerFault::Slow, true) => say!(text, CauseRemoved, brokers),
                (FollowerFault::Down, false) => say!(text, CauseFollowersDown, brokers),
                (FollowerFault::Down, true) => say!(text, CauseFollowersDownRemoved, brokers),
                (FollowerFault::Unreachable, false) => {
                    say!(text, CauseFollowersUnreachable, brokers)
                }
                (FollowerFault::Unreachable, true) => {
                    say!(text, CauseFollowersUnreachableRemoved, brokers)
                }
            }
        }
        Cause::JoiningFollowers(brokers) => {
            say!(text, CauseJoining, brokers = broker_list(brokers))
        }
        Cause::RemovalNeededController(brokers) => say!(
            text,
            CauseRemovalNeededController,
            brokers = broker_list(brokers)
        ),
        Cause::TooFarBehind(brokers) => say!(
            text,
            CauseWithLimit,
            cause = say!(text, CauseRemoved, brokers = broker_list(brokers)),
            limit = "replica.lag.max.messages"
        ),
        &Cause::Transaction {
            number,
            offset,
            timed_out: true,
        } => say!(text, CauseTransactionTimeout, n = number, lso = offset),
        &Cause::Transaction { number, offset, .. } => {
            say!(text, CauseTransaction, n = number, lso = offset)
        }
        &Cause::MarkerLost {
            number,
            offset,
            broker,
        } => say!(text, CauseMarkerLost, broker, n = number, lso = offset),
        &Cause::HangingTransaction { number, offset } => {
            say!(text, CauseHangingTransaction, n = number, lso = offset)
        }
        Cause::PreviousTransaction(n) => say!(text, CausePreviousTransaction, n),
        Cause::FollowerHw(broker) => say!(text, CauseFollowerHw, broker),
        Cause::ConsumerAtStalledFollower(broker) => {
            say!(text, CauseConsumerAtStalledFollower, broker)
        }
        &Cause::WrongLeader {
            broker,
            timed_out: true,
        } => say!(text, CauseRequestTimeout, broker),
        &Cause::WrongLeader { broker, .. } => say!(text, CauseWrongLeader, broker),
        Cause::Unreachable(broker) => say!(text, CauseUnreachable, broker),
        Cause::ConsumerAtDeposed(broker) => say!(text, CauseConsumerAtDeposed, broker),
        &Cause::ConsumerUnanswered {
            broker,
            timed_out: true,
        } => say!(text, CauseConsumerTimeout, broker),
        &Cause::ConsumerUnanswered { broker, .. } => say!(text, CauseConsumerUnanswered, broker),
        Cause::ConsumerCutOff(broker) => say!(text, CauseConsumerCutOff, broker),
        &Cause::ConsumerStopped {
            position,
            exception,
        } => say!(text, CauseConsumerStopped, position, exception),
        Cause::ConsumerEpochAhead => say!(text, CauseConsumerEpochAhead),
        Cause::ConsumerFetchWait => say!(text, CauseConsumerFetchWait),
        Cause::RetryBackoff => say!(text, CauseRetryBackoff),
        Cause::Network => say!(text, CauseNetwork),
        Cause::ProducerQueue => say!(text, CauseProducerQueue),
    }
}
