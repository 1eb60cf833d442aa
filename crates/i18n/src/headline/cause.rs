//! Describes why the partition was unavailable or why writes or reads were delayed.

use highwater_core::kafka::ids::BrokerSet;
use highwater_summary::{
    Candidacy, Exclusion, ExclusionReason, FollowerFault, Timeout, WaitCause, WaitReason,
};

use crate::arg::{broker_list, either_broker};
use crate::impact::duration;
use crate::{Text, kafka_names, say};

/// Describes a cause without a capital or a full stop, so that the text can be part of a longer
/// sentence.
pub fn cause_clause(text: &Text, found: &WaitCause) -> String {
    let mut cause = with_passed_over(text, past_clause(text, &found.cause), &found.cause);
    if found.timeout.is_some() && found.cause.awaits_joining_replica() {
        cause = say!(text, CauseOldSession, cause);
    } else if found.timeout.is_some() && matches!(found.cause, WaitReason::NoSuccessor(_)) {
        cause = say!(text, CauseLeaderRestart, cause);
    }
    with_timeout(text, cause, found.timeout)
}

/// Like [`cause_clause`], for a line that has other things to say.
pub fn brief_cause_clause(text: &Text, found: &WaitCause) -> String {
    cause_clause(text, &briefly(found))
}

/// Leaves out how a session is counted. Other timeouts keep their periodic check, which can add half
/// as much again.
pub fn brief_timeout(mut timeout: Timeout) -> Timeout {
    if timeout.from_heartbeat {
        timeout.checked_every = None;
        timeout.from_heartbeat = false;
    }
    timeout
}

/// Leaves to the full verdict how a session is counted, and the ELR's ordinary reason to pass a
/// broker over.
pub fn briefly(found: &WaitCause) -> WaitCause {
    let mut brief = found.clone();
    brief.timeout = brief.timeout.map(brief_timeout);
    if let WaitReason::NoCandidate { excluded, .. } = &mut brief.cause {
        excluded.take_if(|it| matches!(it.reason, ExclusionReason::IsrMetMinimum(_)));
    }
    brief
}

pub fn with_timeout(text: &Text, cause: String, timeout: Option<Timeout>) -> String {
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

/// Describes a cause that still applies, while `in_sync` replicas are in the ISR. Only those that
/// commonly outlast a run have a present form.
pub fn present_clause(text: &Text, cause: &WaitReason, in_sync: usize) -> String {
    match cause {
        WaitReason::NoCandidate {
            awaited,
            candidacy,
            all_needed,
            ..
        } if let Some(who) = awaited_brokers(text, awaited, *candidacy, all_needed) => {
            say!(text, CauseControllerWaits, who)
        }
        WaitReason::NoReplicaUp => say!(text, CauseNoReplicaUpNow),
        WaitReason::SmallIsr { min, .. } => say!(text, CauseBelowMinIsrNow, n = in_sync, min),
        WaitReason::HwFrozen { min, .. } => say!(text, CauseHwFrozenNow, n = in_sync, min),
        WaitReason::Followers {
            brokers,
            fault: FollowerFault::Slow,
            removed: false,
        } => say!(text, CauseSlowHwNow, brokers = broker_list(brokers)),
        WaitReason::ConsumerAtStaleLeader(broker) => {
            say!(text, CauseConsumerAtStaleLeaderNow, broker)
        }
        _ => past_clause(text, cause),
    }
}

fn past_clause(text: &Text, cause: &WaitReason) -> String {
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
        WaitReason::NoSuccessor(broker) => say!(text, CauseNoSuccessor, broker),
        WaitReason::LeaderCutOff(broker) => say!(text, CauseLeaderCutOff, broker),
        WaitReason::ClientsCutOff(broker) => say!(text, CauseClientsCutOff, broker),
        &WaitReason::LeaderAway { broker, dead: true } => say!(text, CauseLeaderDown, broker),
        &WaitReason::LeaderAway { broker, .. } => say!(text, CauseLeaderUnresponsive, broker),
        WaitReason::NoController { quorum: true } => say!(text, CauseNoQuorum),
        WaitReason::NoController { .. } => say!(text, CauseNoController),
        WaitReason::NoCandidate {
            awaited,
            candidacy,
            all_needed,
            ..
        } => match awaited_brokers(text, awaited, *candidacy, all_needed) {
            Some(who) => say!(text, CauseControllerWaited, who),
            None if *candidacy == Candidacy::StaleElr => say!(text, CauseStaleElr),
            None => say!(text, CauseNoCandidate),
        },
        WaitReason::ControllerElection => say!(text, CauseControllerElection),
        WaitReason::Connecting(broker) => say!(text, CauseConnecting, broker),
        WaitReason::ConsumerConnecting(broker) => say!(text, CauseConsumerConnecting, broker),
        WaitReason::NoReplicaUp => say!(text, CauseNoReplicaUp),
        WaitReason::NewDisk(broker) => say!(text, CauseNewDisk, broker),
        WaitReason::RemovedLeader(broker) => say!(text, CauseRemovedLeader, broker),
        WaitReason::UncleanTimer => say!(text, CauseUncleanTimer),
        WaitReason::Handover { to, .. } => say!(text, CauseHandover, broker = to),
        WaitReason::LateMetadata(broker) => say!(text, CauseLateMetadata, broker),
        WaitReason::SmallIsr { missing, min } => {
            say!(text, CauseSmallIsr, brokers = broker_list(missing), min)
        }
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
        WaitReason::HwFrozen { min, .. } => say!(text, CauseHwFrozen, min),
        WaitReason::Followers {
            brokers,
            fault,
            removed,
        } => {
            let brokers = broker_list(brokers);
            match (fault, removed) {
                (FollowerFault::Slow, false) => say!(text, CauseSlowHw, brokers),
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
        WaitReason::FailedLeader { broker } => say!(text, CauseFailedLeader, broker),
        &WaitReason::WrongLeader { broker, .. } => say!(text, CauseWrongLeader, broker),
        WaitReason::Unreachable(broker) => say!(text, CauseUnreachable, broker),
        WaitReason::ProducerAtUnresponsiveBroker(broker) => {
            say!(text, CauseProducerAtUnresponsiveBroker, broker)
        }
        WaitReason::ProducerAtStaleLeader(broker) => say!(text, CauseProducerAtStaleLeader, broker),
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

/// Names the brokers that an election needs, and why it needs those.
fn awaited_brokers(
    text: &Text,
    awaited: &BrokerSet,
    candidacy: Candidacy,
    all_needed: &BrokerSet,
) -> Option<String> {
    let brokers = either_broker(text, awaited);
    Some(match candidacy {
        Candidacy::LastKnownLeader(_) => {
            say!(text, AwaitedCrashedElr, brokers = broker_list(all_needed))
        }
        Candidacy::StaleElr => return None,
        _ if awaited.is_empty() => return None,
        Candidacy::OnlyReplica => say!(text, AwaitedOnlyReplica, brokers),
        Candidacy::LastInSync => say!(text, AwaitedLastInSync, brokers),
        Candidacy::IsrOrElr => say!(text, AwaitedIsrOrElr, brokers),
        Candidacy::Elr => say!(text, AwaitedElr, brokers),
    })
}

/// Adds to `cause`, the clause of `reason`, why the replicas that were up could not be elected.
pub fn with_passed_over(text: &Text, mut cause: String, reason: &WaitReason) -> String {
    let &WaitReason::NoCandidate {
        excluded,
        is_due_to_setting,
        ..
    } = reason
    else {
        return cause;
    };

    if is_due_to_setting {
        cause = say!(text, CauseUncleanOff, cause);
    }
    if let Some(Exclusion { broker, reason }) = excluded {
        let why = exclusion_clause(text, reason);
        cause = say!(text, CauseExcluded, cause, broker, why);
    }
    cause
}

/// Says why a broker that the sentence has already named did not win an election.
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
        ExclusionReason::OtherElected(broker) => say!(text, ExcludedOtherElected, broker),
    }
}
