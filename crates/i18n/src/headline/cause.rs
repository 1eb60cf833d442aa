//! Describes why the partition was unavailable or why writes or reads were delayed.

use highwater_core::kafka::ids::BrokerSet;
use highwater_summary::{
    Exclusion, ExclusionReason, FollowerFault, Timeout, WaitCause, WaitReason,
};

use crate::arg::{broker_list, either};
use crate::impact::duration;
use crate::{Text, kafka_names, say};

/// Describes a cause without a capital or a full stop, so that the text can be part of a longer
/// sentence.
pub fn cause_clause(text: &Text, found: &WaitCause) -> String {
    let mut cause = describe_cause_without_timeout(text, &found.cause);
    if found.timeout.is_some() && found.cause.awaits_joining_replica() {
        cause = say!(text, CauseOldSession, cause);
    }
    with_timeout(text, cause, found.timeout)
}

/// Like [`cause_clause`], for a line that has other things to say. It leaves how the timeout is
/// counted to the full verdict.
pub fn brief_cause_clause(text: &Text, found: &WaitCause) -> String {
    let timeout = found.timeout.map(|timeout| Timeout {
        checked_every: None,
        from_heartbeat: false,
        ..timeout
    });
    cause_clause(
        text,
        &WaitCause {
            timeout,
            ..found.clone()
        },
    )
}

/// Like [`cause_clause`], for a record that the consumer waits for. The leader may have
/// acknowledged it without waiting.
pub fn read_delay_clause(text: &Text, found: &WaitCause) -> String {
    let cause = match &found.cause {
        WaitReason::Followers {
            brokers,
            fault: FollowerFault::Slow,
            removed: false,
        } => say!(text, CauseSlowHw, brokers = broker_list(brokers)),
        _ => return cause_clause(text, found),
    };
    with_timeout(text, cause, found.timeout)
}

fn with_timeout(text: &Text, cause: String, timeout: Option<Timeout>) -> String {
    match &timeout {
        Some(found) => say!(
            text,
            CauseWithLimit,
            cause,
            limit = describe_timeout(text, found)
        ),
        None => cause,
    }
}

/// Formats a timeout, such as "broker.session.timeout.ms = 9 s from the last heartbeat". A suffix
/// such as "from the last heartbeat" tells the user why the actual wait can differ from the value.
pub fn describe_timeout(text: &Text, timeout: &Timeout) -> String {
    let setting = kafka_names::name(text, timeout.setting);
    let value = duration(timeout.value);
    let mut words = if timeout.is_fixed {
        say!(text, TimeoutDefault, setting, value)
    } else {
        say!(text, LimitPlain, setting, value)
    };

    if timeout.from_heartbeat {
        words = say!(text, TimeoutFromHeartbeat, timeout = words);
    }
    if let Some(time) = timeout.checked_every {
        words = say!(text, TimeoutChecked, timeout = words, time = duration(time));
    }
    words
}

fn describe_cause_without_timeout(text: &Text, cause: &WaitReason) -> String {
    match cause {
        WaitReason::LeaderSession {
            brokers,
            dead: true,
        } => say!(text, CauseDeadLeader, brokers = broker_list(brokers)),
        WaitReason::LeaderSession { brokers, .. } => {
            say!(
                text,
                CauseUnresponsiveLeader,
                brokers = broker_list(brokers)
            )
        }
        WaitReason::LeaderCutOff(broker) => say!(text, CauseLeaderCutOff, broker),
        WaitReason::ClientsCutOff(broker) => say!(text, CauseClientsCutOff, broker),
        &WaitReason::LeaderAway { broker, dead: true } => say!(text, CauseLeaderDown, broker),
        &WaitReason::LeaderAway { broker, .. } => say!(text, CauseLeaderUnresponsive, broker),
        WaitReason::NoController { quorum: true } => say!(text, CauseNoQuorum),
        WaitReason::NoController { .. } => say!(text, CauseNoController),
        WaitReason::NoCandidate {
            awaited,
            crashed_elr,
            out_of_sync,
            excluded,
            is_due_to_setting,
        } => describe_missing_candidate(
            text,
            awaited,
            crashed_elr,
            out_of_sync,
            *excluded,
            *is_due_to_setting,
        ),
        WaitReason::ControllerElection => say!(text, CauseControllerElection),
        WaitReason::Connecting(broker) => say!(text, CauseConnecting, broker),
        WaitReason::ConsumerConnecting(broker) => say!(text, CauseConsumerConnecting, broker),
        WaitReason::NoReplicaUp => say!(text, CauseNoReplicaUp),
        WaitReason::NewDisk(broker) => say!(text, CauseNewDisk, broker),
        WaitReason::UncleanTimer => say!(text, CauseUncleanTimer),
        WaitReason::LateMetadata(broker) => say!(text, CauseLateMetadata, broker),
        WaitReason::SmallIsr { missing, min } if missing.is_empty() => {
            say!(text, CauseBelowMinIsr, min)
        }
        WaitReason::SmallIsr { missing, min } => {
            say!(text, CauseSmallIsr, brokers = broker_list(missing), min)
        }
        WaitReason::TooFewReplicas { faulty, min } => say!(
            text,
            CauseTooFewReplicas,
            brokers = broker_list(faulty),
            min
        ),
        WaitReason::ImpossibleMinIsr { replicas, min } => {
            say!(text, CauseImpossibleMin, n = replicas, min)
        }
        WaitReason::SlowAck(slow) => {
            let time = duration(slow.needs);
            let cause = if slow.followers.is_empty() {
                say!(text, CauseLinkTooSlow, time)
            } else {
                say!(
                    text,
                    CauseFollowersTooSlow,
                    brokers = broker_list(&slow.followers),
                    time
                )
            };
            with_timeout(text, cause, Some(slow.limit))
        }
        WaitReason::HwFrozen { missing, min } if missing.is_empty() => {
            say!(text, CauseHwFrozen, min)
        }
        WaitReason::HwFrozen { missing, min } => say!(
            text,
            CauseHwFrozenWithout,
            brokers = broker_list(missing),
            min
        ),
        WaitReason::Followers {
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
                (FollowerFault::Restarted, false) => say!(text, CauseFollowersRestarted, brokers),
                (FollowerFault::Restarted, true) => {
                    say!(text, CauseFollowersRestartedRemoved, brokers)
                }
                (FollowerFault::Unreachable, false) => {
                    say!(text, CauseFollowersUnreachable, brokers)
                }
                (FollowerFault::Unreachable, true) => {
                    say!(text, CauseFollowersUnreachableRemoved, brokers)
                }
            }
        }
        WaitReason::JoiningFollowers(brokers) => {
            say!(text, CauseJoining, brokers = broker_list(brokers))
        }
        WaitReason::RemovalNeededController(brokers) => say!(
            text,
            CauseRemovalNeededController,
            brokers = broker_list(brokers)
        ),
        WaitReason::TooFarBehind(brokers) => say!(
            text,
            CauseWithLimit,
            cause = say!(text, CauseRemoved, brokers = broker_list(brokers)),
            limit = "replica.lag.max.messages"
        ),
        &WaitReason::Transaction {
            number,
            offset,
            timed_out: true,
        } => say!(text, CauseTransactionTimeout, n = number, lso = offset),
        &WaitReason::Transaction { number, offset, .. } => {
            say!(text, CauseTransaction, n = number, lso = offset)
        }
        &WaitReason::MarkerLost {
            number,
            offset,
            broker,
        } => say!(text, CauseMarkerLost, broker, n = number, lso = offset),
        &WaitReason::HangingTransaction { number, offset } => {
            say!(text, CauseHangingTransaction, n = number, lso = offset)
        }
        WaitReason::PreviousTransaction(n) => say!(text, CausePreviousTransaction, n),
        WaitReason::FollowerHw(broker) => say!(text, CauseFollowerHw, broker),
        WaitReason::ReadReplicaNotFetching(broker) => {
            say!(text, CauseReadReplicaNotFetching, broker)
        }
        WaitReason::ReadReplicaUnreachable(broker) => {
            say!(text, CauseReadReplicaUnreachable, broker)
        }
        WaitReason::ConsumerAtStalledFollower(broker) => {
            say!(text, CauseConsumerAtStalledFollower, broker)
        }
        &WaitReason::WrongLeader {
            broker,
            timed_out: true,
        } => say!(text, CauseRequestTimeout, broker),
        &WaitReason::FailedLeader {
            broker,
            is_silent: true,
        } => say!(text, CauseSilentOldLeader, broker),
        &WaitReason::FailedLeader { broker, .. } => say!(text, CauseCutOffOldLeader, broker),
        &WaitReason::WrongLeader { broker, .. } => say!(text, CauseWrongLeader, broker),
        WaitReason::Unreachable(broker) => say!(text, CauseUnreachable, broker),
        WaitReason::ProducerAtUnresponsiveBroker(broker) => {
            say!(text, CauseProducerAtUnresponsiveBroker, broker)
        }
        WaitReason::SequenceGap => say!(text, CauseSequenceGap),
        WaitReason::ConsumerAtStaleLeader(broker) => say!(text, CauseConsumerAtStaleLeader, broker),
        &WaitReason::ConsumerUnanswered {
            broker,
            timed_out: true,
        } => say!(text, CauseConsumerTimeout, broker),
        &WaitReason::ConsumerUnanswered { broker, .. } => {
            say!(text, CauseConsumerUnanswered, broker)
        }
        WaitReason::ConsumerCutOff(broker) => say!(text, CauseConsumerCutOff, broker),
        &WaitReason::ConsumerStopped {
            position,
            exception,
        } => say!(text, CauseConsumerStopped, position, exception),
        WaitReason::ConsumerEpochAhead => say!(text, CauseConsumerEpochAhead),
        WaitReason::ConsumerFetchWait => say!(text, CauseConsumerFetchWait),
        WaitReason::NextFetch => say!(text, CauseNextFetch),
        WaitReason::RetryBackoff => say!(text, CauseRetryBackoff),
        WaitReason::ConnectionQueue(broker) => say!(text, CauseConnectionQueue, broker),
        WaitReason::Network => say!(text, CauseNetwork),
        WaitReason::ProducerQueue => say!(text, CauseProducerQueue),
    }
}

/// Describes a partition that could elect only the `awaited` brokers, although the `out_of_sync`
/// ones were up. `excluded` says why one of those was not in the ELR.
fn describe_missing_candidate(
    text: &Text,
    awaited: &BrokerSet,
    crashed_elr: &BrokerSet,
    out_of_sync: &BrokerSet,
    excluded: Option<Exclusion>,
    is_due_to_setting: bool,
) -> String {
    let brokers = either(text, awaited.iter().map(|id| id.to_string()).collect());
    let mut cause = if !crashed_elr.is_empty() {
        say!(text, CauseCrashedElr, brokers = broker_list(crashed_elr))
    } else if awaited.is_empty() {
        say!(text, CauseNoCandidate)
    } else if out_of_sync.is_empty() || excluded.is_some() {
        say!(text, CauseControllerWaited, brokers)
    } else {
        say!(
            text,
            CauseOutsideIsr,
            brokers,
            others = broker_list(out_of_sync)
        )
    };

    if is_due_to_setting {
        let limit = "unclean.leader.election.enable=false";
        cause = say!(text, CauseWithLimit, cause, limit);
    }
    if let Some(Exclusion { broker, reason }) = excluded {
        let why = exclusion_clause(text, reason);
        cause = say!(text, CauseExcluded, cause, broker, why);
    }
    cause
}

/// Says why a broker that the sentence has already named could not win a clean election.
pub fn exclusion_clause(text: &Text, reason: ExclusionReason) -> String {
    match reason {
        ExclusionReason::Down => say!(text, ExcludedDown),
        ExclusionReason::Fenced => say!(text, ExcludedFenced),
        ExclusionReason::OutsideIsr => say!(text, ExcludedOutsideIsr),
        ExclusionReason::ElrOff => say!(text, ExcludedElrOff),
        ExclusionReason::ElrUnavailable => say!(text, ExcludedElrUnavailable),
        ExclusionReason::IsrMetMinimum(min) => say!(text, ExcludedIsrMetMinimum, min),
        ExclusionReason::UncleanShutdown => say!(text, ExcludedUncleanShutdown),
        ExclusionReason::ElrCleared => say!(text, ExcludedElrCleared),
    }
}
