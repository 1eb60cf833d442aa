//! Divides a wait among its causes, and ranks them.

use std::cmp::Reverse;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerSet, Millis};
use highwater_core::sim::impact::Blocker;

use super::{WaitCause, WaitReason, explain, followers, leader, min_isr};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Interval, Period, total_length};

/// A client's timeout explains a wait alone if the two differ by at most the wait divided by this.
const TIMEOUT_TOLERANCE_DIVISOR: u64 = 4;

/// A cause shorter than [`LONG_WAIT`] is reported if it took at least the wait divided by this.
const MAJOR_PART_DIVISOR: u64 = 4;

/// Returns the causes of a wait that are worth reporting (see [`is_major_part`]), the most
/// important first. A client timeout that ranks first and roughly equals the wait is the only
/// cause. A wait that outlasts the run gets only its last cause.
pub fn causes_of(
    facts: Facts<'_>,
    intervals: &[Interval],
    wait: Period,
    explain: fn(Facts<'_>, &Interval) -> Option<WaitCause>,
) -> Vec<WaitCause> {
    let Some(total) = wait.duration() else {
        let last = intervals.last().and_then(|last| explain(facts, last));
        return last.into_iter().collect();
    };

    let mut parts = split_at_setting_changes(facts, intervals);
    min_isr::absorb_overlapping_blockers(facts, &mut parts);
    let mut parts = attribute_to_deciding_blockers(facts, &parts);
    let mut causes: Vec<WaitCause> = Vec::new();
    while let Some((span, alike)) = take_longest_stretch(&mut parts) {
        let Some(mut found) = explain(facts, &span) else {
            continue;
        };
        if outlasts_removal(&found.cause, &span, intervals) {
            found.timeout = None;
        }
        found.duration = Some(total_length(&alike));
        found.began = alike.first().map(|part| part.start);
        add_or_merge(&mut causes, found);
    }
    rank(causes, total)
}

/// The causes of one wait, in the order in which they began.
pub fn in_time_order(causes: &[WaitCause]) -> Vec<WaitCause> {
    let mut causes = causes.to_vec();
    causes.sort_by_key(|cause| cause.began);
    causes
}

/// Splits each wait for a candidate where the topic's config changes, because that decides who can
/// be elected. The core has already split the waits that min ISR decides.
fn split_at_setting_changes(facts: Facts<'_>, intervals: &[Interval]) -> Vec<Interval> {
    let mut parts = Vec::new();
    for interval in intervals {
        let mut from = interval.start;
        if let Blocker::NoEligibleLeader(_) = interval.by {
            for at in setting_changes(facts, interval) {
                parts.extend(interval.clipped(from, at));
                from = at;
            }
        }
        parts.extend(interval.clipped(from, interval.end_or_forever()));
    }
    parts
}

fn setting_changes(facts: Facts<'_>, interval: &Interval) -> impl Iterator<Item = Millis> {
    facts
        .events_during(interval)
        .iter()
        .filter(|event| matches!(event.kind, EventKind::ConfigSet { result: Ok(()), .. }))
        .map(|event| event.at)
}

/// Removes the longest of `parts` and those that share its explanation. Returns the stretch whose
/// events give that explanation, and the removed parts.
fn take_longest_stretch(parts: &mut Vec<Interval>) -> Option<(Interval, Vec<Interval>)> {
    let mut span = parts.iter().max_by_key(|part| part.length())?.clone();
    let is_alike = |part: &mut Interval| match span.by {
        // The same candidates can be awaited under different settings.
        Blocker::NoEligibleLeader(_) => *part == span,
        _ => part.by == span.by,
    };
    let alike: Vec<Interval> = parts.extract_if(.., is_alike).collect();

    // Retries split one wait into many intervals, and the event that explains it is at the end of
    // the last one.
    for part in &alike {
        if follows_within(LONG_WAIT, &span, part) {
            span.end = part.end;
        }
    }
    Some((span, alike))
}

/// Whether the client went on waiting for a broker after `span` ended with its removal as follower
/// or leader. The timeout that removed it then decided nothing.
fn outlasts_removal(cause: &WaitReason, span: &Interval, intervals: &[Interval]) -> bool {
    let mut following = intervals
        .iter()
        .filter(|next| follows_within(NOTICEABLE, span, next));
    match cause {
        WaitReason::Followers { .. } => {
            following.any(|next| matches!(next.by, Blocker::BelowMinIsr { .. }))
        }
        // A dead leader's connections close, so at least the consumer resumes with the election.
        WaitReason::LeaderSession {
            brokers,
            dead: false,
        } => following
            .any(|next| next.length() >= LONG_WAIT && brokers.minus(&next.by.brokers()).is_empty()),
        _ => false,
    }
}

fn follows_within(gap: Millis, first: &Interval, second: &Interval) -> bool {
    let end = first.end_or_forever();
    (end..end.plus(gap)).contains(&second.start)
}

/// Adds the duration of `found` to a cause of the same kind, if there is one.
fn add_or_merge(causes: &mut Vec<WaitCause>, found: WaitCause) {
    let time = found.duration.unwrap_or_default();
    // A moment's wait is no reason to blame another broker.
    if time >= NOTICEABLE {
        for known in causes.iter_mut() {
            if known.timeout == found.timeout && merge_brokers(&mut known.cause, &found.cause) {
                known.duration = known.duration.map(|sum| sum.plus(time));
                known.began = known.began.min(found.began);
                return;
            }
        }
    }
    causes.push(found);
}

/// Widens `known` to cover `other`, if they differ only in their brokers. Returns whether it now
/// covers `other`.
fn merge_brokers(known: &mut WaitReason, other: &WaitReason) -> bool {
    use WaitReason::{
        Followers, JoiningFollowers, LeaderSession, RemovalNeededController, SmallIsr, TooFarBehind,
    };

    if known == other {
        return true;
    }
    let (brokers, more) = match (known, other) {
        (SmallIsr { missing, min }, SmallIsr { min: other_min, .. }) if min == other_min => {
            // A list of them all would say that they were missing together.
            *missing = BrokerSet::new();
            return true;
        }
        (
            LeaderSession { brokers, dead },
            LeaderSession {
                brokers: more,
                dead: other_dead,
            },
        ) if dead == other_dead => (brokers, more),
        (
            Followers {
                brokers,
                fault,
                removed,
            },
            Followers {
                brokers: more,
                fault: other_fault,
                removed: other_removed,
            },
        ) if fault == other_fault && removed == other_removed => (brokers, more),
        (TooFarBehind(brokers), TooFarBehind(more))
        | (JoiningFollowers(brokers), JoiningFollowers(more))
        | (RemovalNeededController(brokers), RemovalNeededController(more)) => (brokers, more),
        _ => return false,
    };
    *brokers = brokers.union(more);
    true
}

/// Keeps the most important cause, and the other major ones that are not incidental.
fn rank(mut causes: Vec<WaitCause>, total: Millis) -> Vec<WaitCause> {
    let duration = |found: &WaitCause| found.duration.unwrap_or(total);
    let elections = causes
        .iter()
        .filter(|found| matches!(found.cause, WaitReason::LeaderSession { .. }));
    let election = elections.map(duration).max().unwrap_or_default();

    // A client's timeout that outlasts the election was already running during it.
    causes.sort_by_key(|found| match found.client_timeout() {
        Some(timer) if timer >= election => Reverse(duration(found).plus(election)),
        _ => Reverse(duration(found)),
    });
    if causes.is_empty() {
        return causes;
    }
    let mut main = causes.remove(0);
    causes.retain(|found| !found.is_incidental() && is_major_part(duration(found), total));

    let fills_wait = !is_major_part(total.since(duration(&main)), total);
    let is_deciding_timeout = main
        .client_timeout()
        .is_some_and(|timer| timer.0.abs_diff(total.0) <= total.0 / TIMEOUT_TOLERANCE_DIVISOR);
    if fills_wait || is_deciding_timeout {
        // A cause without a duration is worded as the cause of the whole wait.
        main.duration = None;
        main.began = None;
        causes.clear();
    }
    causes.insert(0, main);
    causes
}

/// Adds a cause that `began` and took `time` of the `total` wait to the ranked `causes` of the rest.
pub fn insert_by_duration(
    causes: &mut Vec<WaitCause>,
    mut cause: WaitCause,
    began: Millis,
    time: Millis,
    total: Millis,
) {
    let duration = |found: &WaitCause| found.duration.unwrap_or(total);
    causes.retain(|found| is_major_part(duration(found), total));

    cause.duration = (!causes.is_empty()).then_some(time);
    cause.began = cause.duration.and(Some(began));
    let place = causes.partition_point(|found| duration(found) >= time);
    causes.insert(place, cause);
}

/// Whether a cause that lasted `time` is worth reporting: it took at least 1 s, or at least 25 % of
/// the `total` wait.
pub fn is_major_part(time: Millis, total: Millis) -> bool {
    time >= LONG_WAIT.min(Millis(total.0 / MAJOR_PART_DIVISOR))
}

/// Attributes each part of a wait to the blocker that decided its length, which may not be the
/// recorded one.
fn attribute_to_deciding_blockers(facts: Facts<'_>, intervals: &[Interval]) -> Vec<Interval> {
    let mut deciding: Vec<Interval> = Vec::new();
    for interval in intervals {
        // A new controller restarts every session, so the time before its election did not count
        // towards the follower's session timeout.
        if let Blocker::Followers(_) = interval.by
            && let Some(elected) = leader::controller_election_time(facts, interval)
            && leader::waited_for_session(facts, interval)
        {
            let election = interval.clipped(interval.start, elected);
            deciding.extend(election.map(|part| Interval {
                by: Blocker::ControllerDown,
                ..part
            }));
            deciding.extend(interval.clipped(elected, interval.end_or_forever()));
            continue;
        }

        // An interval absorbs the previous one if ending that one sooner would not have helped.
        let absorbed = deciding.pop_if(|previous| {
            had_no_successor(facts, previous, interval)
                || followers::have_some_caught_up(facts, previous, interval)
                || have_candidates_changed(facts, previous, interval)
        });
        deciding.push(Interval {
            start: absorbed.map_or(interval.start, |previous| previous.start),
            ..interval.clone()
        });
    }
    deciding
}

/// Whether `previous` waited for the session of a dead leader that no replica could then replace.
fn had_no_successor(facts: Facts<'_>, previous: &Interval, next: &Interval) -> bool {
    matches!(
        (&previous.by, &next.by),
        (Blocker::LeaderDown(_), Blocker::NoEligibleLeader(_))
    ) && next.length() >= NOTICEABLE
        && !leader::was_refused_registration(facts, previous)
        && matches!(
            explain(facts, next).map(|found| found.cause),
            Some(WaitReason::NoCandidate { .. } | WaitReason::NoReplicaUp)
        )
}

/// Whether `next` continues a wait for a candidate. A wait for a timer, one that a new disk
/// caused, or one under new settings keeps its own duration.
fn have_candidates_changed(facts: Facts<'_>, previous: &Interval, next: &Interval) -> bool {
    previous.end == Some(next.start)
        && matches!(
            (&previous.by, &next.by),
            (Blocker::NoEligibleLeader(_), Blocker::NoEligibleLeader(_))
        )
        && setting_changes(facts, next).next() != Some(next.start)
        && explain(facts, next)
            .is_some_and(|found| matches!(found.cause, WaitReason::NoCandidate { .. }))
}
