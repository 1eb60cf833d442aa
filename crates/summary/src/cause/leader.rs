//! Explains the time without a working leader.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind, Incident, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::rules::LastKnownLeader;
use highwater_core::scenario::Action;

use super::{Candidacy, Exclusion, WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::Period;
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// Says if its session timeout ended a period in which the leader `broker` was down (if `dead`) or
/// silent.
pub fn conclude_absence(
    facts: Facts<'_>,
    period: &WaitPeriod,
    broker: BrokerId,
    dead: bool,
) -> WaitCause {
    if !waited_for_session(facts, period, broker) {
        return period.by.clone().into();
    }
    if had_no_successor(facts, period, broker) {
        // The session then matters only if it alone kept the restarted leader from being elected.
        let before = period.end_or_forever().since(NOTICEABLE);
        let next = facts.index.elections().find(|it| it.at > before);
        let is_starting = |at| {
            let status = facts.index.at(at);
            status.registering.contains(broker) && !status.is_away(broker)
        };
        let was_locked_out = is_starting(before)
            && next.is_some_and(|it| {
                it.winner == broker && is_starting(it.at.since(LONG_WAIT).max(before))
            });
        let session = was_locked_out.then(|| session_timeout(facts, period));
        return WaitReason::NoSuccessor(broker).with_timeout(session);
    }
    let brokers = [broker].into_iter().collect();
    WaitReason::LeaderSession { brokers, dead }.with_timeout(session_timeout(facts, period))
}

/// Whether no other member of the ISR could have taken over during the `absence` of `leader`.
fn had_no_successor(facts: Facts<'_>, absence: &WaitPeriod, leader: BrokerId) -> bool {
    let end = absence.end_or_forever();
    let [early, last] = [absence.start.plus(LONG_WAIT).min(end), end].map(|at| facts.index.at(at));
    let others = early.partition.isr.without(leader);
    last.partition.leader.is_none_or(|id| id == leader)
        && others.iter().all(|id| early.misses_heartbeats(id))
}

/// The session timeout that ended a period. It counts from the last heartbeat, unless a KRaft
/// controller started during the period, which restarts every session.
pub fn session_timeout(facts: Facts<'_>, period: &WaitPeriod) -> Timeout {
    let mut events = facts.events_during(period).iter();
    let is_restarted = !facts.uses_zookeeper()
        && events.any(|event| matches!(event.kind, EventKind::ControllerStarted { .. }));
    Timeout {
        from_heartbeat: !is_restarted,
        ..Timeout::session_timeout(facts.settings())
    }
}

/// Whether the session of broker `id` ran out during a finished period. The controller notices that
/// at its periodic check, or when the restarted broker registers.
pub fn waited_for_session(facts: Facts<'_>, period: &WaitPeriod, id: BrokerId) -> bool {
    let ends_session = |event: &Event| match event.kind {
        EventKind::BrokerRegistered { broker, .. } => broker == id && had_session(facts, event, id),
        _ => expired_session(event) == Some(id),
    };
    period.end.is_some() && facts.events_during(period).iter().any(ends_session)
}

/// The broker that `event` fences because its session ran out, rather than because a step said so.
pub fn expired_session(event: &Event) -> Option<BrokerId> {
    match event.kind {
        EventKind::BrokerFenced {
            broker,
            session_expired: true,
        } if event.cause.rule != Rule::Script => Some(broker),
        _ => None,
    }
}

/// Whether broker `id` had a session that had to run out before its `registration`. A broker that
/// is fenced, or has begun a controlled shutdown, can register at once.
fn had_session(facts: Facts<'_>, registration: &Event, id: BrokerId) -> bool {
    let mut earlier = facts.run.events[..registration.id.0 as usize].iter().rev();
    let latest = earlier.find_map(|event| match event.kind {
        EventKind::BrokerFenced { broker, .. } | EventKind::ControlledShutdownBegan { broker } => {
            (broker == id).then_some(false)
        }
        EventKind::BrokerUnfenced { broker, .. }
        | EventKind::RegistrationRefused { broker, .. } => (broker == id).then_some(true),
        _ => None,
    });
    latest.unwrap_or_else(|| !facts.index.status_after_events(0).down.contains(id))
}

/// The session timeout, if `period` ended because a restarted broker caught up after its old
/// session had kept it from registering.
pub fn old_session(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
    let end = period.end?;
    let awaited = match &period.by {
        WaitReason::JoiningFollowers(brokers) => brokers,
        _ => &facts.partition_at(end).isr,
    };
    // The session decided nothing if the wait then went on for another broker's repair.
    let needs_repair = |id, at| {
        let has_fault = |at| facts.index.at(at).fault_of(id).is_some();
        has_fault(at) && !has_fault(end)
    };

    let was_locked_out = |id| {
        let is_refusal = |event: &Event| matches!(event.kind, EventKind::RegistrationRefused { broker, .. } if broker == id);
        let starts = facts
            .index
            .spans_where(&|it| it.registering.contains(id) && !it.down.contains(id));
        starts.iter().any(|start| {
            let end = start.end_or_forever();
            period.second_half_contains(end)
                && !facts.index.at(end).down.contains(id)
                && !awaited
                    .iter()
                    .any(|other| other != id && needs_repair(other, end))
                && facts.events_during(start).iter().any(is_refusal)
        })
    };
    awaited
        .iter()
        .any(was_locked_out)
        .then(|| session_timeout(facts, period))
}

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

pub fn ends_with_controller_election(facts: Facts<'_>, period: &WaitPeriod) -> bool {
    let mut events = facts.events_during(period).iter();
    events.any(|event| event.kind == EventKind::ControllerStarted { elected: true })
        && Timeout::QUORUM_FETCH_TIMEOUT.can_explain(period)
}

/// Why no replica can be elected at time `at`. `awaited` are the brokers that would be eligible.
pub fn no_candidate_reason(facts: Facts<'_>, awaited: &BrokerSet, at: Millis) -> WaitReason {
    let rules = &facts.settings().rules;
    let earlier = facts.events_until(at);
    let state = facts.state_at(at);
    let controller = &state.cluster().controller;
    let partition = &controller.partition;
    let down = &facts.index.at(at).down;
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

/// The session timeout, if the controller overlooked a candidate until an expired session made it
/// look again.
pub fn session_before_election(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
    let changes = facts
        .index
        .partition_changes_in(facts.events_during(period));
    let ends_with_session = changes.iter().any(|change| {
        let at = change.at;
        let moment = Period::new(at.since(NOTICEABLE), at).with(period.by.clone());
        let mut replicas = change.before.replicas.iter();
        change.election.is_some()
            && period.second_half_contains(at)
            && replicas.any(|id| waited_for_session(facts, &moment, *id))
    });
    ends_with_session.then(|| session_timeout(facts, period))
}

/// The interval of the controller's periodic unclean election, if that ended the period or will end
/// it after the run.
pub fn unclean_election_timer(facts: Facts<'_>, period: &WaitPeriod) -> Option<Timeout> {
    let settings = facts.settings();
    let ends_period = match period.end {
        Some(_) => facts.events_during(period).iter().any(is_timed_election),
        None => {
            facts
                .final_cluster()
                .controller
                .config
                .unclean_leader_election
                && settings.rules.reads_unclean_config()
                && settings.rules.retries_unclean_election()
        }
    };
    ends_period.then(|| Timeout::unclean_election_interval(settings))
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

fn is_timed_election(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::PartitionChanged {
            reason: ChangeReason::UncleanElectionTimer,
            ..
        }
    )
}

/// The `active` broker whose return with a new disk triggered no election, since the last leader.
fn skipped_for_new_disk(earlier: &[Event], active: &BrokerSet) -> Option<BrokerId> {
    let is_leaderless = |event: &&Event| !matches!(&event.kind, EventKind::PartitionChanged { before, .. } if before.leader.is_some());
    let since = earlier.iter().rev().take_while(is_leaderless);
    since
        .filter_map(|event| match event.kind {
            EventKind::BrokerUnfenced {
                broker,
                skipped_for_new_disk: true,
            } => Some(broker),
            _ => None,
        })
        .find(|id| active.contains(*id))
}
