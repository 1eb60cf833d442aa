//! Words a phase of a wait, such as "nobody leads until the controller notices".

use highwater_core::kafka::ids::BrokerSet;
use highwater_summary::prevention::Traffic;
use highwater_summary::{Candidacy, Exclusion, ExclusionReason, Phase, WaitReason};

use crate::arg::{broker_list, either_broker};
use crate::impact::duration;
use crate::prevention::traffic_name;
use crate::timeout::with_timeout;
use crate::{Arg, Key, Text, say};

/// Says why `clients` wait during `phase`, without a capital or a full stop.
pub fn clause(text: &Text, clients: Traffic, phase: &Phase) -> String {
    let traffic = traffic_name(clients);
    let brokers = broker_list(&phase.reason.blamed_brokers());
    let setting = if phase.is_min_isr_capped {
        Arg::Said(Key::PhaseCappedMinIsr)
    } else {
        Arg::Text("min.insync.replicas")
    };

    match phase.reason {
        WaitReason::LeaderAway { dead: true, .. } => say!(text, PhaseLeaderDown),
        WaitReason::LeaderAway { broker, .. } => say!(text, PhaseLeaderSilent, traffic, broker),
        WaitReason::LeaderCutOff(broker) => say!(text, PhaseLeaderCutOff, traffic, broker),
        WaitReason::ClientsCutOff(broker) => say!(text, PhaseClientsCutOff, broker),
        WaitReason::NoController { quorum: true } => say!(text, PhaseNoQuorum),
        WaitReason::NoController { .. } => say!(text, PhaseNoController),
        WaitReason::ControllerElection => say!(text, PhaseControllerElection, traffic),
        WaitReason::NoCandidate {
            ref awaited,
            candidacy,
            ref all_needed,
            ..
        } => match awaited_brokers(text, awaited, candidacy, all_needed) {
            Some(who) => say!(text, PhaseAwaitsCandidate, who),
            None if candidacy == Candidacy::StaleElr => say!(text, PhaseStaleElr),
            None => say!(text, PhaseNoCandidate),
        },
        WaitReason::NoReplicaUp => say!(text, PhaseNoCandidate),
        WaitReason::NewDisk(broker) => say!(text, PhaseNewDisk, broker),
        WaitReason::RemovedLeader(broker) => say!(text, PhaseRemovedLeader, broker),
        WaitReason::UncleanTimer => say!(text, PhaseUncleanTimer),
        WaitReason::LateMetadata(broker) => say!(text, PhaseLateMetadata, broker),

        WaitReason::SmallIsr { min, .. } => {
            say!(text, PhaseSmallIsr, min, setting, n = phase.in_sync)
        }
        WaitReason::ImpossibleMinIsr { replicas, min } => {
            say!(text, PhaseImpossibleMinIsr, min, n = replicas)
        }
        WaitReason::HwFrozen { min, .. } => say!(text, PhaseHwFrozen, min, setting),
        WaitReason::Followers { .. } if clients == Traffic::Reads => {
            say!(text, PhaseFollowers, traffic, brokers)
        }
        WaitReason::Followers { .. } => {
            say!(
                text,
                PhaseAcksAll,
                cause = say!(text, PhaseFollowers, traffic, brokers)
            )
        }
        WaitReason::JoiningFollowers(_) => say!(text, PhaseJoining, traffic, brokers),
        WaitReason::RemovalNeededController(_) => say!(text, PhaseRemovalBlocked, traffic, brokers),
        WaitReason::SlowAck(ref slow) => {
            let time = duration(slow.needs);
            let cause = if brokers.is_empty() {
                say!(text, PhaseLinkTooSlow, time)
            } else {
                say!(text, PhaseFollowersTooSlow, brokers, time)
            };
            with_timeout(text, cause, Some(slow.limit))
        }

        WaitReason::Transaction { number, offset } => {
            say!(text, PhaseTransaction, n = number, lso = offset)
        }
        WaitReason::MarkerLost { number, offset, .. } => {
            say!(text, PhaseMarkerLost, n = number, lso = offset)
        }
        WaitReason::HangingTransaction { number, offset } => {
            say!(text, PhaseHangingTransaction, n = number, lso = offset)
        }
        WaitReason::PreviousTransaction(n) => say!(text, PhasePreviousTransaction, n),

        WaitReason::WrongLeader { broker } => say!(text, PhaseWrongLeader, broker),
        WaitReason::ProducerAtUnresponsiveBroker(broker) => {
            say!(text, PhaseUnnoticedSilence, broker)
        }
        WaitReason::ProducerAtStaleLeader(broker) => say!(text, PhaseProducerAtStaleLeader, broker),
        WaitReason::Unreachable(broker) => say!(text, PhaseProducerCutOff, broker),
        WaitReason::Connecting(broker) => say!(text, PhaseProducerConnecting, broker),
        WaitReason::SequenceGap => say!(text, PhaseSequenceGap),
        WaitReason::ConnectionQueue(broker) => say!(text, PhaseConnectionQueue, broker),
        WaitReason::Network => say!(text, PhaseNetwork, traffic),
        WaitReason::ProducerQueue => say!(text, PhaseProducerQueue),

        WaitReason::FollowerHw(broker) => say!(text, PhaseFollowerHw, broker),
        WaitReason::ReadReplicaNotFetching(broker) => say!(text, PhaseReadReplicaStalled, broker),
        WaitReason::ReadReplicaUnreachable(broker) => say!(text, PhaseReadReplicaCutOff, broker),
        WaitReason::ConsumerConnecting(broker) => say!(text, PhaseConsumerConnecting, broker),
        WaitReason::ConsumerAtStaleLeader(broker) => say!(text, PhaseConsumerAtStaleLeader, broker),
        WaitReason::ConsumerUnanswered { broker } => say!(text, PhaseConsumerUnanswered, broker),
        WaitReason::ConsumerCutOff(broker) => say!(text, PhaseConsumerCutOff, broker),
        WaitReason::ConsumerEpochAhead => say!(text, PhaseConsumerEpochAhead),
        WaitReason::ConsumerStopped {
            position,
            exception,
        } => {
            say!(text, PhaseConsumerStopped, position, exception)
        }
        WaitReason::ConsumerFetchWait | WaitReason::NextFetch => say!(text, PhaseNextFetch),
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

/// Says why the replicas that are up cannot be elected, if that is part of `reason`.
pub fn passed_over(text: &Text, reason: &WaitReason) -> Vec<String> {
    let WaitReason::NoCandidate {
        out_of_sync,
        excluded,
        is_due_to_setting,
        ..
    } = reason
    else {
        return Vec::new();
    };

    let brokers = broker_list(out_of_sync);
    let unclean = is_due_to_setting.then(|| say!(text, PhaseUncleanOff, brokers));
    // The ELR's ordinary reason adds nothing to "out of sync".
    let excluded = excluded.filter(|it| !matches!(it.reason, ExclusionReason::IsrMetMinimum(_)));
    let excluded = excluded.map(|Exclusion { broker, reason }| {
        say!(
            text,
            PhasePassedOver,
            broker,
            why = exclusion_clause(text, reason)
        )
    });
    unclean.into_iter().chain(excluded).collect()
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
        ExclusionReason::OtherElected(_) => say!(text, ExcludedOtherElected),
    }
}
