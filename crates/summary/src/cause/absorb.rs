//! Gives a period's time to a neighbour, where ending the period sooner would not have shortened the
//! wait.

use highwater_core::kafka::cause::Rule;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::BrokerSet;

use super::leader::had_no_successor;
use super::ranking::is_minor_part;
use super::{FollowerFault, WaitReason, conclude, old_leader, shortage};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::Period;
use crate::outages::Service;
use crate::waits::WaitPeriod;

/// Leaves only the `periods` that decided the length of their wait, and extends those.
pub fn deciding_periods(
    facts: Facts<'_>,
    service: Service,
    mut periods: Vec<WaitPeriod>,
) -> Vec<WaitPeriod> {
    let requests = old_leader::stuck_requests(facts, service, &periods);
    let mut deciding = Vec::new();
    while let Some(mut next) = periods.pop() {
        // A moment in between, such as a new leader's wait for its metadata, separates nothing.
        while let Some((index, reason)) = periods
            .iter()
            .enumerate()
            .rev()
            .take_while(|(_, previous)| next.start.since(previous.end_or_forever()) < NOTICEABLE)
            .find_map(|(index, previous)| Some((index, joint_reason(facts, previous, &next)?)))
        {
            next.start = periods[index].start;
            next.by = reason;
            periods.truncate(index);
        }
        deciding.push(next);
    }
    deciding.reverse();

    for request in requests {
        deciding = request.absorb(facts, deciding);
    }
    shortage::absorb_outlasted(facts, deciding)
}

/// The reason for both periods, if `next` would have ended no sooner without `previous`.
fn joint_reason(facts: Facts<'_>, previous: &WaitPeriod, next: &WaitPeriod) -> Option<WaitReason> {
    use FollowerFault::{Down, Restarted, Unreachable};
    use WaitReason::{
        ClientsCutOff, Followers, HwFrozen, LateMetadata, LeaderAway, LeaderCutOff, NextFetch,
        NoCandidate, NoReplicaUp,
    };

    let status = facts.index.at(next.start);
    let are_noticeable = previous.length().min(next.length()) >= NOTICEABLE;
    let absorbs = match (&previous.by, &next.by) {
        // A restarted follower cannot fetch until its old session has run out.
        (
            Followers {
                brokers: before,
                fault: Down,
                ..
            },
            Followers {
                brokers,
                fault: Unreachable,
                ..
            },
        ) if before == brokers => {
            return Some(Followers {
                brokers: brokers.clone(),
                fault: if next.length() >= NOTICEABLE {
                    Restarted
                } else {
                    Down
                },
                removed: false,
            });
        }
        // Some followers caught up before the others. Healthy ones never fetch at quite the same time.
        (
            Followers {
                brokers: before, ..
            },
            Followers { brokers, .. },
        ) => {
            are_noticeable
                && before != brokers
                && brokers.minus(before).is_empty()
                && before
                    .minus(brokers)
                    .minus(&status.partition.isr)
                    .is_empty()
        }
        (&(LeaderAway { broker, .. } | LateMetadata(broker)), NoCandidate { .. } | NoReplicaUp) => {
            // A restarted leader that is soon elected again has waited for its session.
            let late = facts.index.at(next.end_or_forever().since(LONG_WAIT));
            let awaited_other = next.length() >= LONG_WAIT && !late.registering.contains(broker);
            next.length() >= NOTICEABLE
                && (status.is_away(broker) || awaited_other)
                && had_no_successor(facts, previous, broker)
        }
        // A change of the topic's config decides anew who can be elected.
        (NoCandidate { .. }, NoCandidate { .. }) => {
            let events = facts.events_during(next).iter();
            let mut at_start = events.take_while(|event| event.at == next.start);
            !at_start.any(|event| matches!(event.kind, EventKind::ConfigSet { result: Ok(()), .. }))
        }
        // These followers had held the same leader's HW all along.
        (HwFrozen { .. } | LeaderCutOff(_), Followers { brokers, .. }) => {
            let before = facts.index.at(previous.start);
            let was_holding = |id| {
                before.partition.isr.contains(id)
                    && before.paused.contains(id)
                    && status.paused.contains(id)
            };
            before.partition.leader == status.partition.leader
                && brokers.iter().all(was_holding)
                && would_have_held_hw(facts, brokers, both(previous, next))
        }
        // A faster election does not help a client that goes on using the old leader.
        (
            &(LeaderAway {
                broker,
                dead: false,
            }
            | LeaderCutOff(broker)
            | ClientsCutOff(broker)),
            reason,
        ) if reason.broker_awaited_by_client() == Some(broker) => {
            // A producer that gave up meanwhile would have found an earlier successor.
            let mut events = facts.events_during(previous).iter();
            let looked_again = matches!(reason, WaitReason::Connecting(_))
                && events.any(|it| it.cause.rule == Rule::ProducerRequestTimeout);
            !looked_again && timer_covers(facts, previous, next)
        }
        // The consumer's fetch was already waiting.
        (_, NextFetch) => timer_covers(facts, previous, next),
        // An earlier retry would have waited for the same followers.
        (reason, Followers { brokers, .. }) => {
            reason.broker_awaited_by_client().is_some()
                && are_noticeable
                && would_have_held_hw(facts, brokers, both(previous, next))
        }
        _ => false,
    };
    absorbs.then(|| next.by.clone())
}

fn both(previous: &WaitPeriod, next: &WaitPeriod) -> Period {
    Period {
        start: previous.start,
        end: next.end,
    }
}

/// Whether the timeout that ended `next` had been running since `previous` began.
fn timer_covers(facts: Facts<'_>, previous: &WaitPeriod, next: &WaitPeriod) -> bool {
    let total = both(previous, next).length();
    let timeout = conclude(facts, next).timeout;
    timeout.is_some_and(|timeout| is_minor_part(total.since(timeout.value), total))
}

/// Whether `followers` could not fetch when `period` began, and it was too short for the leader to
/// remove them.
fn would_have_held_hw(facts: Facts<'_>, followers: &BrokerSet, period: Period) -> bool {
    let status = facts.index.at(period.start);
    let is_stalled = |id| status.paused.contains(id) || status.cannot_reach_leader(id);
    followers.iter().all(is_stalled) && period.length() <= facts.settings().replica_lag_time_max
}
