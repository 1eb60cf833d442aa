//! Explains the time that records wait for followers.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{Event, EventKind, IsrChange};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;

use super::clients::{has_fetch_wait_expired, last_redirect};
use super::{FollowerFault, WaitReason};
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
        if brokers.iter().all(is_silent) || has_proposed_removal(so_far, &brokers) {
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
    WaitReason::Followers { brokers, fault }
}

/// The fetch wait or back-off of one of `brokers`, if it ended a `period` in which they held the HW.
pub fn timeout_that_delayed(
    facts: Facts<'_>,
    period: &WaitPeriod,
    brokers: &BrokerSet,
) -> Option<Timeout> {
    // No timeout makes a paused or absent follower fetch again.
    let status = facts.index.at(period.middle());
    brokers
        .iter()
        .filter(|id| !status.paused.contains(*id) && !status.cannot_reach_leader(*id))
        .find_map(|id| timeout_that_delayed_fetch(facts, period, id))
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

/// The timeout that ended a wait for the HW of the read replica `broker`.
pub fn read_replica_timeout(
    facts: Facts<'_>,
    period: &WaitPeriod,
    broker: BrokerId,
) -> Option<Timeout> {
    if period.by == WaitReason::FollowerHw(broker)
        && let Some(timeout) = timeout_that_delayed_fetch(facts, period, broker)
    {
        return Some(timeout);
    }

    // When the choice of a read replica expires, the consumer returns to the leader.
    let end = period.end?;
    let (_, expiry) = last_redirect(facts, end.since(Millis(1)))?;
    (period.start..=end)
        .contains(&expiry)
        .then_some(Timeout::METADATA_MAX_AGE)
}

/// Whether the leader proposed to remove any of `brokers` from the ISR, other than at a script's step.
fn has_proposed_removal(events: &[Event], brokers: &BrokerSet) -> bool {
    events.iter().any(|event| {
        event.cause.rule != Rule::Script
            && matches!(&event.kind, EventKind::IsrProposed { change: IsrChange::Shrink, members, .. } if brokers.minus(members) != *brokers)
    })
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
