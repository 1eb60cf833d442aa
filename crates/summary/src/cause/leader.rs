//! Explains the time without a working leader.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{ChangeReason, Event, EventKind, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::{Exclusion, WaitCause, WaitReason, is_major_part};
use crate::facts::{Facts, NOTICEABLE};
use crate::interval::{FOREVER, Interval};
use crate::timeout::Timeout;

/// Explains an interval in which the leader `broker` was down (if `dead`) or unresponsive.
pub fn explain_unavailable_leader(
    facts: Facts<'_>,
    interval: &Interval,
    broker: BrokerId,
    dead: bool,
) -> WaitCause {
    if waited_for_session(facts, interval) {
        let brokers = [broker].into_iter().collect();
        return WaitReason::LeaderSession { brokers, dead }
            .with_timeout(session_timeout(facts, interval));
    }

    let status = facts.index.at(interval.middle());
    // The core counts a restarted broker as down until its registration is answered, but under
    // ZooKeeper the registration itself can elect it.
    if dead && status.is_up_without_leading(broker) {
        return WaitReason::LateMetadata(broker).into();
    }

    let are_links_blocked = status.is_link_blocked(Node::Producer, broker)
        && status.is_link_blocked(Node::Consumer, broker);
    if are_links_blocked && !dead && !status.is_unresponsive(broker) {
        return WaitReason::ClientsCutOff(broker).into();
    }
    WaitReason::LeaderAway { broker, dead }.into()
}

/// The session timeout that ended an interval. It counts from the last heartbeat, unless a KRaft
/// controller started during the interval, which restarts every session.
pub fn session_timeout(facts: Facts<'_>, interval: &Interval) -> Timeout {
    let mut events = facts.events_during(interval).iter();
    let is_restarted =
        !facts.uses_zookeeper() && events.any(|event| event.kind == EventKind::ControllerStarted);
    Timeout {
        from_heartbeat: !is_restarted,
        ..Timeout::session_timeout(facts.settings())
    }
}

/// The time of the last election of an active KRaft controller during the interval, if there was
/// one.
pub fn controller_election_time(facts: Facts<'_>, interval: &Interval) -> Option<Millis> {
    let mut events = facts.events_during(interval).iter();
    Some(events.rfind(|event| event.elects_controller())?.at)
}

/// Tells the brief election of a new active controller from an outage of the controller or quorum.
pub fn explain_no_controller(facts: Facts<'_>, interval: &Interval) -> WaitCause {
    if controller_election_time(facts, interval).is_some()
        && Timeout::QUORUM_FETCH_TIMEOUT.can_explain(interval)
    {
        return WaitReason::ControllerElection.with_timeout(Timeout::QUORUM_FETCH_TIMEOUT);
    }
    let quorum = !facts.uses_zookeeper();
    WaitReason::NoController { quorum }.into()
}

/// Whether a finished interval was spent waiting for a blocking broker's session to time out. The
/// evidence is an expiry that the script did not force, or a [refused
/// registration](was_refused_registration).
pub fn waited_for_session(facts: Facts<'_>, interval: &Interval) -> bool {
    let brokers = interval.by.brokers();
    let is_expiry = |event: &Event| match event.kind {
        EventKind::BrokerFenced {
            broker,
            session_expired: true,
        } => brokers.contains(broker) && event.cause.rule != Rule::Script,
        _ => false,
    };
    interval.end.is_some()
        && (facts.events_during(interval).iter().any(is_expiry)
            || was_refused_registration(facts, interval))
}

/// Whether the controller refused to register a broker that the interval waits for. The controller
/// refuses a restarted broker until its old session expires.
pub fn was_refused_registration(facts: Facts<'_>, interval: &Interval) -> bool {
    let brokers = interval.by.brokers();
    let mut events = facts.events_during(interval).iter();
    events.any(|event| match event.kind {
        EventKind::RegistrationRefused { broker, .. } => brokers.contains(broker),
        _ => false,
    })
}

/// Explains an interval in which no replica could be elected. `awaited` are the brokers that would
/// have been eligible.
pub fn explain_no_candidate(
    facts: Facts<'_>,
    interval: &Interval,
    awaited: &BrokerSet,
) -> WaitCause {
    let settings = facts.settings();

    // The election that ends the interval changes the state, so look just before it.
    let last = interval
        .end
        .map_or(facts.run.end, |end| end.since(Millis(1)));
    let state = facts.state_at(last);
    let controller = &state.cluster().controller;
    let active = active_replicas(state.cluster());
    let allows_unclean =
        controller.config.unclean_leader_election && settings.rules.reads_unclean_config();

    // The controller's periodic unclean election decides the length of a wait that it ended, or
    // will end after the run. If something else ended the wait first, its setting is not named.
    let timer_can_elect =
        allows_unclean && !active.is_empty() && settings.rules.retries_unclean_election();
    let timer_decides = (allows_unclean
        && facts.events_during(interval).iter().any(is_timed_election))
        || (timer_can_elect && interval.end.is_none());
    let timer = timer_decides.then_some(Timeout::new(
        "unclean.leader.election.interval.ms",
        settings.unclean_election_interval,
    ));

    if let Some(broker) = skipped_for_new_disk(facts, interval) {
        return WaitReason::NewDisk(broker).with_timeout(timer);
    }
    if timer_decides || (timer_can_elect && !active.minus(awaited).is_empty()) {
        return WaitReason::UncleanTimer.with_timeout(timer);
    }
    if allows_unclean && active.is_empty() && controller.partition.replicas.len() > 1 {
        return WaitReason::NoReplicaUp.into();
    }

    // Being out of sync keeps a replica from leading only while unclean election is off.
    let out_of_sync = if allows_unclean {
        BrokerSet::new()
    } else {
        active.minus(awaited)
    };
    let events = &facts.run.events;
    let earlier = &events[..events.partition_point(|event| event.at <= last)];
    let ineligible = out_of_sync
        .minus(&controller.partition.isr)
        .minus(&controller.partition.elr);
    let cause = WaitReason::NoCandidate {
        awaited: sufficient_candidates(earlier, awaited, &controller.partition.elr),
        is_due_to_setting: settings.rules.reads_unclean_config()
            && out_of_sync
                .iter()
                .any(|id| was_up_for_long(facts, interval, id)),
        out_of_sync,
        excluded: Exclusion::during_outage(facts, earlier, state.cluster(), &ineligible),
    };
    cause.into()
}

/// The `candidates` whose return alone ends the wait. A member of the `elr` that crashed leaves it
/// when it registers, and the controller then waits for the others.
fn sufficient_candidates(earlier: &[Event], candidates: &BrokerSet, elr: &BrokerSet) -> BrokerSet {
    let has_crashed = |id| {
        let latest = earlier.iter().rev().find_map(|event| match event.kind {
            EventKind::BrokerStopped { broker, how, .. } if broker == id => {
                Some(how != Stop::Clean)
            }
            EventKind::BrokerRegistered { broker, .. } if broker == id => Some(false),
            _ => None,
        });
        latest == Some(true)
    };
    candidates
        .iter()
        .filter(|id| candidates.len() == 1 || !elr.contains(*id) || !has_crashed(*id))
        .collect()
}

/// Whether `broker`, which is up when the `wait` ends, was up for a major part of it.
fn was_up_for_long(facts: Facts<'_>, wait: &Interval, broker: BrokerId) -> bool {
    let uptimes = facts
        .index
        .spans(|status| (!status.down.contains(broker)).then_some(()));
    uptimes
        .iter()
        .filter_map(|span| wait.clipped(span.start, span.end.unwrap_or(FOREVER)))
        .any(|part| is_major_part(part.length(), wait.length()))
}

/// The replicas that are registered, unfenced and not shutting down.
fn active_replicas(cluster: &Cluster) -> BrokerSet {
    let controller = &cluster.controller;
    let is_active = |id: &BrokerId| {
        let registration = controller.brokers.get(id);
        registration.is_some_and(|broker| !broker.fenced && !broker.in_controlled_shutdown)
    };
    controller
        .partition
        .replicas
        .iter()
        .copied()
        .filter(is_active)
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

/// The first broker whose return with a new disk triggered no election, if the wait then went on.
fn skipped_for_new_disk(facts: Facts<'_>, interval: &Interval) -> Option<BrokerId> {
    facts.events_during(interval).iter().find_map(|event| {
        let EventKind::BrokerUnfenced { broker } = event.kind else {
            return None;
        };
        let remaining = interval.end_or_forever().since(event.at);
        (event.skips_new_disk().is_some() && remaining >= NOTICEABLE).then_some(broker)
    })
}
