//! Explains the time that records wait for followers.

use highwater_core::kafka::cause::{Quantity, Rule, Value};
use highwater_core::kafka::event::{Event, EventKind, IsrChange};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::clients::{has_fetch_wait_expired, last_redirect};
use super::leader::{session_timeout, waited_for_session};
use super::{FollowerFault, WaitCause, WaitReason};
use crate::facts::Facts;
use crate::interval::Interval;
use crate::timeout::Timeout;
use crate::waits::WaitPeriod;

/// Why the followers of `interval` hold the leader's HW back at time `at`.
pub fn held_hw_reason(facts: Facts<'_>, interval: &Interval, at: Millis) -> WaitReason {
    let status = facts.index.at(at);
    let holders = interval.by.brokers();
    // A leader that still reaches the controller can remove the followers, so the fault is theirs.
    if let Some(leader) = status.leader_blocked_for(Node::Controller)
        && status
            .partition
            .replicas
            .iter()
            .any(|&id| holders.contains(id) && status.is_link_blocked(Node::Broker(id), leader))
    {
        return WaitReason::LeaderCutOff(leader);
    }

    // The other reasons speak of members of the ISR, so they must name no other replica.
    let brokers = holders.minus(&holders.minus(&status.partition.isr));
    if brokers.is_empty() {
        return WaitReason::JoiningFollowers(holders);
    }

    // Only KRaft needs the controller to shrink the ISR. Under ZooKeeper, the leader writes the
    // change itself.
    if status.controller_down && !facts.uses_zookeeper() {
        let is_silent = |id| {
            status.down.contains(id)
                || status.is_unresponsive(id)
                || status.is_link_blocked(Node::Controller, id)
        };
        let events = facts.events_during(interval);
        let so_far = &events[..events.partition_point(|event| event.at <= at)];
        if brokers.iter().all(is_silent) || proposed_isr_shrink_rule(so_far, &brokers).is_some() {
            return WaitReason::RemovalNeededController(brokers);
        }
    }

    let fault = if brokers.minus(&status.down).is_empty() {
        FollowerFault::Down
    } else if brokers.iter().all(|id| status.cannot_reach_leader(id)) {
        FollowerFault::Unreachable
    } else {
        FollowerFault::Slow
    };
    WaitReason::Followers {
        brokers,
        fault,
        removed: false,
    }
}

/// Finds the limit that removed `brokers` from the ISR at the end of `period`, or else the one that
/// delayed their fetch.
pub fn conclude_held_hw(
    facts: Facts<'_>,
    period: &WaitPeriod,
    brokers: BrokerSet,
    fault: FollowerFault,
) -> WaitCause {
    let last_status = facts.index.at(period.end_or_forever());
    let left = brokers.minus(&last_status.partition.isr);
    // The followers that left decided the period if the others held nothing up, or if their removal
    // began a new leader epoch, which restarts the lag limit of the others.
    let (before, after) = (facts.partition_at(period.start), &last_status.partition);
    let restarts_lag = before.leader == after.leader && before.leader_epoch != after.leader_epoch;
    let is_partial = period.end.is_some() && !left.is_empty() && left != brokers;
    // A follower that is down stops writes even if no record waits for it.
    let others = brokers.minus(&left);
    let are_others_up = others.iter().all(|id| !last_status.down.contains(id));
    let others_hold_nothing = || are_others_up && is_all_committed(facts, period);
    let brokers = if is_partial && (restarts_lag || others_hold_nothing()) {
        left.clone()
    } else {
        brokers
    };
    let have_left = period.end.is_some() && left == brokers;
    let removal_timeout = match proposed_isr_shrink_rule(facts.events_during(period), &brokers) {
        _ if !have_left => None,
        Some(Rule::LagMessages) => return WaitReason::TooFarBehind(brokers).into(),
        _ if brokers
            .iter()
            .any(|id| waited_for_session(facts, period, id)) =>
        {
            Some(session_timeout(facts, period))
        }
        Some(_) if have_fetched_in_time(facts, period, &brokers) => None,
        Some(_) => Some(Timeout::replica_lag_time(facts.settings())),
        None => None,
    };
    let timeout = removal_timeout.or_else(|| {
        // No timeout makes a paused follower fetch again.
        let mut running = brokers
            .iter()
            .filter(|id| fault == FollowerFault::Slow && !last_status.paused.contains(*id));
        running.find_map(|id| timeout_that_delayed_fetch(facts, period, id))
    });

    let cause = WaitReason::Followers {
        brokers,
        fault,
        removed: removal_timeout.is_some(),
    };
    cause.with_timeout(timeout)
}

/// Whether the `followers` that the controller removed at the end of `period` advanced the HW before
/// the leader had learned of that.
fn have_fetched_in_time(facts: Facts<'_>, period: &WaitPeriod, followers: &BrokerSet) -> bool {
    let are_in = |isr: &BrokerSet| followers.minus(isr).is_empty();
    let later = &facts.run.events[facts.events_until(period.end_or_forever()).len()..];
    later
        .iter()
        .take_while(|event| are_in(&facts.index.status_after_events(event.id.0).leader_isr))
        .any(|event| match event.kind {
            EventKind::HwChanged { broker, .. } => {
                matches!(event.cause.value(Quantity::MaximalIsr(broker)), Some(Value::Brokers(isr)) if are_in(isr))
            }
            _ => false,
        })
}

/// Whether the leader's HW is at its LEO when `period` ends.
fn is_all_committed(facts: Facts<'_>, period: &WaitPeriod) -> bool {
    period.end.is_some_and(|end| {
        let state = facts.state_at(end);
        let cluster = state.cluster();
        let leader = cluster.controller.partition.leader;
        let leader = leader.and_then(|id| cluster.broker(id));
        leader.is_some_and(|leader| leader.hw() == leader.leo())
    })
}

/// Why the consumer's read replica has a lower HW than the leader at time `at`.
pub fn stale_read_replica_reason(facts: Facts<'_>, broker: BrokerId, at: Millis) -> WaitReason {
    let status = facts.index.at(at);
    let is_cut_off = status.leader_blocked_for(Node::Broker(broker)).is_some();
    if is_cut_off || status.paused.contains(broker) || status.is_unresponsive(broker) {
        WaitReason::ReadReplicaNotFetching(broker)
    } else {
        WaitReason::FollowerHw(broker)
    }
}

/// Finds the timeout that ended a wait for the HW of the read replica `broker`.
pub fn conclude_stale_read_replica(
    facts: Facts<'_>,
    period: &WaitPeriod,
    broker: BrokerId,
) -> WaitCause {
    if period.by == WaitReason::FollowerHw(broker)
        && let Some(timeout) = timeout_that_delayed_fetch(facts, period, broker)
    {
        return WaitReason::FollowerHw(broker).with_timeout(timeout);
    }

    // When the choice of a read replica expires, the consumer returns to the leader.
    let redirect = last_redirect(facts, period.end_or_forever().since(Millis(1)));
    let has_expired = redirect.is_some_and(|(_, expiry)| {
        let end = period.end.or_else(|| facts.run.outlook().records_read_at);
        end.is_some_and(|end| (period.start..=end).contains(&expiry))
    });
    if has_expired {
        WaitReason::ConsumerAtStalledFollower(broker).with_timeout(Timeout::METADATA_MAX_AGE)
    } else {
        period.by.clone().into()
    }
}

/// Why the leader first proposed to remove any of `brokers` from the ISR, such as
/// `Rule::LagMessages`. Ignores `Rule::Script`.
fn proposed_isr_shrink_rule(events: &[Event], brokers: &BrokerSet) -> Option<Rule> {
    let mut shrinks = events.iter().filter(|event| {
        matches!(&event.kind, EventKind::IsrProposed { change: IsrChange::Shrink, members, .. }
            if brokers.minus(members) != *brokers)
    });
    shrinks.find_map(|event| Some(event.cause.rule).filter(|rule| *rule != Rule::Script))
}

/// Returns `replica.fetch.wait.max.ms` or `replica.fetch.backoff.ms` if the follower waited it out
/// and it is long enough to explain the period.
fn timeout_that_delayed_fetch(
    facts: Facts<'_>,
    period: &WaitPeriod,
    follower: BrokerId,
) -> Option<Timeout> {
    let settings = facts.settings();
    let wait = Timeout::new("replica.fetch.wait.max.ms", settings.replica_fetch_wait_max);
    if wait.can_explain(period) && has_fetch_wait_expired(facts, period, Node::Broker(follower)) {
        return Some(wait);
    }

    let backoff = Timeout::new("replica.fetch.backoff.ms", settings.replica_fetch_backoff);
    (backoff.can_explain(period) && waited_out_backoff(facts, period, follower)).then_some(backoff)
}

/// Whether a whole fetch back-off of the follower ended in the second half of the period.
fn waited_out_backoff(facts: Facts<'_>, period: &WaitPeriod, follower: BrokerId) -> bool {
    let backoff = facts.settings().replica_fetch_backoff;
    let since = period.starting_earlier_by(backoff);

    for event in facts.events_during(&since).iter().rev() {
        match event.kind {
            // Following a new leader ends a back-off early, so earlier ones do not count.
            EventKind::BecameFollower { broker, .. } if broker == follower => return false,
            EventKind::FetchBackedOff { broker, until, .. }
                if broker == follower
                    && until == event.at.plus(backoff)
                    && period.second_half_contains(until) =>
            {
                // An earlier retry would not have helped if even this one could not succeed.
                let status = facts.index.at(until);
                return !status.cannot_reach_leader(follower)
                    && status
                        .partition
                        .leader
                        .is_some_and(|leader| status.leaders.contains(leader));
            }
            _ => {}
        }
    }
    false
}
