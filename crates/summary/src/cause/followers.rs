//! Explains the time that records wait for followers.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::{EventKind, IsrChange};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::impact::Blocker;

use super::clients::has_fetch_wait_expired;
use super::leader::{session_timeout, waited_for_session};
use super::{FollowerFault, WaitCause, WaitReason};
use crate::facts::{Facts, NOTICEABLE};
use crate::interval::Interval;
use crate::timeout::Timeout;

/// Explains an interval in which `brokers` held the leader's HW back.
pub fn explain_held_hw(facts: Facts<'_>, interval: &Interval, brokers: BrokerSet) -> WaitCause {
    let settings = facts.settings();
    let outside_isr = brokers.minus(&facts.index.at(interval.start).partition.isr);
    if outside_isr == brokers {
        return WaitReason::JoiningFollowers(brokers).into();
    }

    // The other causes speak of members of the ISR, so they must name no other replica.
    let brokers = brokers.minus(&outside_isr);
    let are_outside_isr = |at| brokers.minus(&facts.index.at(at).partition.isr) == brokers;
    if let Some(broker) = leader_with_expired_session(facts, interval) {
        let cause = WaitReason::LeaderSession {
            brokers: [broker].into_iter().collect(),
            dead: false,
        };
        return cause.with_timeout(session_timeout(facts, interval));
    }

    let fault = fault_of(facts, interval, &brokers);
    let shrink = proposed_isr_shrink_rule(facts, interval, &brokers);
    let was_removal_due = shrink.is_some()
        || (fault != FollowerFault::Slow && interval.length() > settings.session_timeout);
    // Only KRaft needs the controller to shrink the ISR. Under ZooKeeper, the leader writes the
    // change itself.
    if was_removal_due && !facts.uses_zookeeper() && was_controller_mostly_down(facts, interval) {
        return WaitReason::RemovalNeededController(brokers).into();
    }

    // If the wait ended with the followers out of the ISR, find the limit that removed them.
    let removal_timeout = match shrink {
        _ if !interval.end.is_some_and(are_outside_isr) => None,
        Some(Rule::LagMessages) => return WaitReason::TooFarBehind(brokers).into(),
        _ if waited_for_session(facts, interval) => Some(session_timeout(facts, interval)),
        Some(_) => Some(Timeout::replica_lag_time(settings)),
        None => None,
    };
    let timeout = removal_timeout.or_else(|| {
        // No timeout makes a paused follower fetch again.
        let paused = &facts.index.at(interval.end_or_forever()).paused;
        let mut running = brokers
            .iter()
            .filter(|id| fault == FollowerFault::Slow && !paused.contains(*id));
        running.find_map(|id| timeout_that_delayed_fetch(facts, interval, id))
    });

    let cause = WaitReason::Followers {
        brokers,
        fault,
        removed: removal_timeout.is_some(),
    };
    cause.with_timeout(timeout)
}

/// Whether some of the followers that held the HW back in `previous` caught up, while the rest went
/// on holding it in `next`. Brief intervals do not count, because healthy followers never fetch at
/// quite the same time.
pub fn have_some_caught_up(facts: Facts<'_>, previous: &Interval, next: &Interval) -> bool {
    let (Blocker::Followers(before), Blocker::Followers(after)) = (&previous.by, &next.by) else {
        return false;
    };
    let caught_up = before.minus(after);
    let isr = &facts.index.at(next.start).partition.isr;

    previous.end == Some(next.start)
        && previous.length().min(next.length()) >= NOTICEABLE
        && !after.is_empty()
        && after.minus(before).is_empty()
        && !caught_up.is_empty()
        && caught_up.minus(isr).is_empty()
}

/// Explains an interval in which the consumer's read replica had a lower HW than the leader.
pub fn explain_stale_follower_hw(
    facts: Facts<'_>,
    interval: &Interval,
    broker: BrokerId,
) -> WaitCause {
    if let Some(timeout) = timeout_that_delayed_fetch(facts, interval, broker) {
        return WaitReason::FollowerHw(broker).with_timeout(timeout);
    }
    if ends_when_read_replica_expires(facts, interval) {
        return WaitReason::ConsumerAtStalledFollower(broker)
            .with_timeout(Timeout::METADATA_MAX_AGE);
    }

    let status = facts.index.at(interval.middle());
    let is_cut_off = status
        .partition
        .leader
        .is_some_and(|leader| status.is_link_blocked(Node::Broker(broker), leader));
    if is_cut_off || status.paused.contains(broker) || status.is_unresponsive(broker) {
        return WaitReason::ReadReplicaNotFetching(broker).into();
    }
    WaitReason::FollowerHw(broker).into()
}

/// Whether the interval lasts until the consumer's preferred read replica expires, which sends it
/// back to the leader.
fn ends_when_read_replica_expires(facts: Facts<'_>, interval: &Interval) -> bool {
    let mut redirects = facts.run.events.iter().rev();
    let expiry = redirects.find_map(|event| match event.kind {
        EventKind::ConsumerSentTo { until, .. } if event.at < interval.end_or_forever() => {
            Some(until)
        }
        _ => None,
    });
    expiry.is_some_and(|expiry| {
        let end = interval.end.or_else(|| facts.run.outlook().records_read_at);
        end.is_some_and(|end| (interval.start..=end).contains(&expiry))
    })
}

/// Returns the leader if its session timed out during the interval: then the leader was cut off,
/// and the followers are not to blame. An expiry that the script forced does not count.
fn leader_with_expired_session(facts: Facts<'_>, interval: &Interval) -> Option<BrokerId> {
    let leader = facts.index.at(interval.middle()).partition.leader?;
    let expired = EventKind::BrokerFenced {
        broker: leader,
        session_expired: true,
    };
    let mut events = facts.events_during(interval).iter();
    let has_expired = events.any(|event| event.kind == expired && event.cause.rule != Rule::Script);
    has_expired.then_some(leader)
}

/// Classifies why `brokers` held the HW back, from their status in the middle of the interval.
fn fault_of(facts: Facts<'_>, interval: &Interval, brokers: &BrokerSet) -> FollowerFault {
    let status = facts.index.at(interval.middle());
    if brokers.minus(&status.down).is_empty() {
        FollowerFault::Down
    } else if brokers.iter().all(|id| status.cannot_reach_leader(id)) {
        FollowerFault::Unreachable
    } else {
        FollowerFault::Slow
    }
}

/// Why the leader first proposed to remove any of `brokers` from the ISR, such as
/// `Rule::LagMessages`. Ignores `Rule::Script`.
fn proposed_isr_shrink_rule(
    facts: Facts<'_>,
    interval: &Interval,
    brokers: &BrokerSet,
) -> Option<Rule> {
    let events = facts.events_during(interval).iter();
    let mut shrinks = events.filter(|event| {
        matches!(&event.kind, EventKind::IsrProposed { change: IsrChange::Shrink, members, .. }
            if brokers.minus(members) != *brokers)
    });
    shrinks.find_map(|event| Some(event.cause.rule).filter(|rule| *rule != Rule::Script))
}

/// Whether the controller was down for at least half of the interval.
fn was_controller_mostly_down(facts: Facts<'_>, interval: &Interval) -> bool {
    let outages = facts.index.controller_outages().into_iter();
    let overlaps = outages.map(|outage| outage.overlap(interval.period()));
    overlaps.fold(Millis(0), Millis::plus).0 >= interval.length().0 / 2
}

/// Returns `replica.fetch.wait.max.ms` or `replica.fetch.backoff.ms` if the follower waited it out
/// and it is long enough to explain the interval.
fn timeout_that_delayed_fetch(
    facts: Facts<'_>,
    interval: &Interval,
    follower: BrokerId,
) -> Option<Timeout> {
    let settings = facts.settings();
    let wait = Timeout::new("replica.fetch.wait.max.ms", settings.replica_fetch_wait_max);
    if wait.can_explain(interval) && has_fetch_wait_expired(facts, interval, Node::Broker(follower))
    {
        return Some(wait);
    }

    let backoff = Timeout::new("replica.fetch.backoff.ms", settings.replica_fetch_backoff);
    (backoff.can_explain(interval) && waited_out_backoff(facts, interval, follower))
        .then_some(backoff)
}

/// Whether a whole fetch back-off of the follower ended in the second half of the interval.
fn waited_out_backoff(facts: Facts<'_>, interval: &Interval, follower: BrokerId) -> bool {
    let backoff = facts.settings().replica_fetch_backoff;
    let since = interval.starting_earlier_by(backoff);

    for event in facts.events_during(&since).iter().rev() {
        match event.kind {
            // Following a new leader ends a back-off early, so earlier ones do not count.
            EventKind::BecameFollower { broker, .. } if broker == follower => return false,
            EventKind::FetchBackedOff { broker, until, .. }
                if broker == follower
                    && until == event.at.plus(backoff)
                    && interval.second_half_contains(until) =>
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
