//! Explains the time without a working leader.

use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::rules::LastKnownLeader;
use highwater_core::scenario::Action;

use super::{Candidacy, Exclusion, WaitReason};
use crate::facts::Facts;

/// Tells the brief election of a new active controller from an outage of the controller or quorum.
pub fn no_controller_reason(facts: Facts<'_>, at: Millis) -> WaitReason {
    let earlier = facts.events_until(at);
    let stop = earlier
        .iter()
        .rposition(|event| event.kind == EventKind::ControllerStopped);
    let (before, since) = earlier.split_at(stop.unwrap_or_default());
    let action = |event: &Event| match event.kind {
        EventKind::Step { step } => Some(&facts.run.scenario.steps[step as usize].action),
        _ => None,
    };

    // Losing the quorum cancels an election.
    if before.iter().rev().find_map(action) == Some(&Action::ControllerFailover)
        && since
            .iter()
            .filter_map(action)
            .all(|later| *later != Action::KillController)
    {
        return WaitReason::ControllerElection;
    }
    let quorum = !facts.uses_zookeeper();
    WaitReason::NoController { quorum }
}

/// Why no replica can be elected at time `at`. `awaited` are the brokers that would be eligible.
pub fn no_candidate_reason(facts: Facts<'_>, awaited: &BrokerSet, at: Millis) -> WaitReason {
    let rules = &facts.settings().rules;
    let earlier = facts.events_until(at);
    let state = facts.state_at(at);
    let controller = &state.cluster().controller;
    let partition = &controller.partition;
    // A restarted process that has not registered can no more lead than a dead one.
    let status = facts.index.at(at);
    let down = status.down.union(&status.registering);
    let replicas = partition.replicas.iter().copied();
    let active: BrokerSet = replicas
        .filter(|id| controller.is_active(*id) && !down.contains(*id))
        .collect();

    if let Some(broker) = controller.removed_leader {
        return WaitReason::RemovedLeader(broker);
    }
    if let Some(broker) = skipped_for_new_disk(earlier, &active) {
        return WaitReason::NewDisk(broker);
    }
    let allows_unclean = controller.config.unclean_leader_election && rules.reads_unclean_config();
    if allows_unclean && !active.is_empty() && rules.retries_unclean_election() {
        return WaitReason::UncleanTimer;
    }
    if allows_unclean && active.is_empty() && partition.replicas.len() > 1 {
        return WaitReason::NoReplicaUp;
    }

    // Being out of sync keeps a replica from leading only while unclean election is off.
    let out_of_sync = if allows_unclean {
        BrokerSet::new()
    } else {
        active.minus(awaited)
    };
    let ineligible = out_of_sync.minus(&partition.isr).minus(&partition.elr);
    // An unclean election needs no ISR, which old releases empty.
    let mut awaited = if allows_unclean && active.is_empty() {
        partition.replicas.iter().copied().collect()
    } else {
        sufficient_candidates(earlier, awaited, &partition.elr)
    };

    // Once every member of a crashed ELR has registered, only the last known leader can win. A
    // removed replica keeps the ELR from becoming empty, so no return helps.
    let last_leader = partition.last_known_elr.first().copied();
    let mut last_leader = last_leader
        .filter(|_| awaited.is_empty() && rules.last_known_leader != LastKnownLeader::Off);
    let blocked_leader = last_leader.take_if(|_| !partition.stale_elr().is_empty());
    let mut all_needed = BrokerSet::new();
    if let Some(broker) = last_leader {
        all_needed = partition.elr.clone();
        if !active.contains(broker) {
            all_needed.insert(broker);
        }
    }
    if all_needed.len() == 1 {
        awaited = std::mem::take(&mut all_needed);
    }

    let candidacy = match awaited.minus(&partition.elr).len() {
        _ if let Some(broker) = last_leader.filter(|_| !all_needed.is_empty()) => {
            Candidacy::LastKnownLeader(broker)
        }
        _ if blocked_leader.is_some() => Candidacy::StaleElr,
        _ if partition.replicas.len() == 1 => Candidacy::OnlyReplica,
        0 => Candidacy::Elr,
        others if others == awaited.len() => Candidacy::LastInSync,
        _ => Candidacy::IsrOrElr,
    };
    WaitReason::NoCandidate {
        awaited,
        candidacy,
        all_needed,
        is_due_to_setting: rules.reads_unclean_config() && !out_of_sync.is_empty(),
        out_of_sync,
        excluded: Exclusion::during_outage(facts, earlier, state.cluster(), &ineligible),
    }
}

/// The replicas that can win the next election in `cluster`, if they are back in time. `earlier`
/// are the events that led to it.
pub fn electable(cluster: &Cluster, earlier: &[Event]) -> BrokerSet {
    let controller = &cluster.controller;
    let partition = &controller.partition;
    if controller.config.unclean_leader_election && cluster.settings.rules.reads_unclean_config() {
        return partition.replicas.iter().copied().collect();
    }
    if !cluster.settings.elr_enabled() {
        return partition.isr.clone();
    }

    let candidates = sufficient_candidates(earlier, &partition.candidates(), &partition.elr);
    if candidates.is_empty() && cluster.settings.rules.last_known_leader != LastKnownLeader::Off {
        partition.last_known_elr.iter().copied().collect()
    } else {
        candidates
    }
}

/// The `candidates` that can be elected when they return. A member of the `elr` that crashed or
/// lost its disk leaves it when it registers, even if it has stopped cleanly since.
fn sufficient_candidates(earlier: &[Event], candidates: &BrokerSet, elr: &BrokerSet) -> BrokerSet {
    let has_crashed = |id| {
        let latest = earlier.iter().rev().find_map(|event| match event.kind {
            EventKind::BrokerStopped { broker, how, .. } if broker == id && how != Stop::Clean => {
                Some(true)
            }
            EventKind::Incident {
                broker,
                what: Incident::DiskWiped,
            } if broker == id => Some(true),
            EventKind::BrokerRegistered { broker, .. } if broker == id => Some(false),
            _ => None,
        });
        latest == Some(true)
    };
    candidates
        .iter()
        .filter(|id| !elr.contains(*id) || !has_crashed(*id))
        .collect()
}

/// The `active` broker whose return with a new disk triggered no election, since the last leader.
fn skipped_for_new_disk(earlier: &[Event], active: &BrokerSet) -> Option<BrokerId> {
    let is_leaderless = |event: &&Event| !matches!(&event.kind, EventKind::PartitionChanged { before, .. } if before.leader.is_some());
    let since = earlier.iter().rev().take_while(is_leaderless);

    // Only a broker's latest unfencing counts, because it has reported its new disk since then.
    let mut seen = BrokerSet::new();
    since
        .filter_map(|event| match event.kind {
            EventKind::BrokerUnfenced {
                broker,
                skipped_for_new_disk,
            } => (seen.insert(broker) && skipped_for_new_disk).then_some(broker),
            _ => None,
        })
        .find(|id| active.contains(*id))
}
