//! Divides a wait among its causes, and ranks them.

use std::cmp::Reverse;

use highwater_core::kafka::ids::Millis;

use super::handover::attribute_to_handovers;
use super::old_leader::extend_client_timeouts;
use super::shortage::extend_shortages;
use super::{WaitCause, WaitReason, faults_behind};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Period, total_length};
use crate::outages::Service;
use crate::waits::WaitPeriod;

/// A cause shorter than [`LONG_WAIT`] is reported if it took at least the wait divided by this.
const MAJOR_PART_DIVISOR: u64 = 4;

/// Returns the causes of a wait that are worth reporting (see [`is_major_part`]), the longest first.
/// A wait that outlasts the run gets only its last cause. There is none unless the `periods` cover
/// most of the wait.
pub fn causes_of(
    facts: Facts<'_>,
    service: Service,
    periods: Vec<WaitPeriod>,
    wait: Period,
    conclude: fn(Facts<'_>, &WaitPeriod) -> WaitCause,
) -> Vec<WaitCause> {
    // Retries split a wait into many periods, and the event that explains it ends the last one.
    let explain = |stretch: &[WaitPeriod]| {
        let whole = WaitPeriod {
            end: stretch[stretch.len() - 1].end,
            ..stretch[0].clone()
        };
        WaitCause {
            periods: stretch.to_vec(),
            ..conclude(facts, &whole)
        }
    };
    let Some(total) = wait.duration() else {
        let last = periods
            .last_chunk::<1>()
            .filter(|[last]| last.end.is_none());
        return last.map(|last| explain(last)).into_iter().collect();
    };
    if total_length(&periods).0 <= total.0 / 2 {
        return Vec::new();
    }

    let extended = extend_shortages(facts, &extend_client_timeouts(facts, service, &periods));
    let mut rest = attribute_to_handovers(facts, extended);
    let mut causes = Vec::new();
    while let Some(reason) = rest.first().map(|first| first.by.clone()) {
        let alike: Vec<WaitPeriod> = rest.extract_if(.., |part| part.by == reason).collect();
        let stretches = alike.chunk_by(|a, b| b.start.since(a.end_or_forever()) < LONG_WAIT);
        causes.extend(stretches.map(explain));
    }

    let mut causes = merge(causes);
    for index in 0..causes.len() {
        if causes[index].timeout.is_some() && awaited_repair_anyway(facts, &causes[index], &causes)
        {
            causes[index].timeout = None;
            if let WaitReason::Followers { removed, .. } = &mut causes[index].cause {
                *removed = false;
            }
        }
    }
    rank(causes, total)
}

/// Merges the causes of one kind. The one that a timeout ended tells them all, or else the longest.
fn merge(mut causes: Vec<WaitCause>) -> Vec<WaitCause> {
    let has_fired =
        |found: &WaitCause| found.timeout.is_some() && found.cause != found.periods[0].by;
    // Once the leader is fenced, the cause can say which replica is awaited.
    let is_vague = |found: &WaitCause| matches!(found.cause, WaitReason::NoSuccessor(_));
    causes.sort_by_cached_key(|it| {
        Reverse((
            has_fired(it),
            it.duration() >= NOTICEABLE,
            !is_vague(it),
            it.duration(),
        ))
    });

    let mut merged: Vec<WaitCause> = Vec::new();
    for found in causes {
        let fits = |known: &&mut WaitCause| {
            let are_failovers = matches!(
                (&known.cause, &found.cause),
                (
                    WaitReason::LeaderSession { .. },
                    WaitReason::LeaderSession { .. }
                )
            );
            (are_failovers || known.includes(&found))
                && (!has_fired(&found) || known.timeout == found.timeout)
        };
        let Some(known) = merged.iter_mut().find(fits) else {
            merged.push(found);
            continue;
        };

        if let WaitReason::LeaderSession { brokers, dead } = &mut known.cause
            && let WaitReason::LeaderSession {
                brokers: more,
                dead: is_dead,
            } = &found.cause
        {
            *brokers = brokers.union(more);
            *dead &= is_dead;
        }
        known.periods.extend(found.periods);
        known.periods.sort_by_cached_key(|period| period.start);
    }
    merged
}

/// Whether the wait went on after the timeout of `found`, for something that did not depend on it:
/// the repair of faults that were there long before, or another replica that min ISR needed. Another
/// value of that timeout would then have changed nothing.
fn awaited_repair_anyway(facts: Facts<'_>, found: &WaitCause, all: &[WaitCause]) -> bool {
    // A follower holds the HW again for a moment when it rejoins.
    let noticeable = found.periods.iter().rfind(|it| it.length() >= NOTICEABLE);
    let last = noticeable.unwrap_or(&found.periods[0]);
    let fired = last.end_or_forever();
    let much_later = fired.plus(NOTICEABLE);

    // A new leader's followers need the election to join, and removed ones may need their timeout.
    let mut changes = facts.index.partition_changes().iter();
    let join = changes.find(|it| it.at > fired && !it.joined_isr().is_empty());
    let is_other_replica_late = match (&found.cause, join) {
        (WaitReason::Followers { brokers, .. }, Some(join)) => {
            join.at >= much_later && join.joined_isr().iter().all(|id| !brokers.contains(id))
        }
        _ => false,
    };

    all.iter().any(|later| {
        let repairs = much_later..=later.end();
        let faults = faults_behind(facts, later);
        let awaits_repair = faults.iter().all(|fault| fault.start <= last.middle())
            && faults
                .iter()
                .any(|fault| repairs.contains(&fault.end_or_forever()));
        let awaits_replica = later.cause.unmet_min_isr().is_some() && !repairs.is_empty();
        awaits_repair || (awaits_replica && is_other_replica_late)
    })
}

/// Keeps the longest cause, and the other major ones that are not incidental.
fn rank(mut causes: Vec<WaitCause>, total: Millis) -> Vec<WaitCause> {
    causes.sort_by_cached_key(|found| Reverse(found.duration()));
    let others = causes.split_off(1).into_iter();
    causes.extend(others.filter(|found| {
        // A skipped election is brief only if another event happens to trigger one.
        matches!(found.cause, WaitReason::NewDisk(_))
            || (!found.is_incidental() && is_major_part(found.duration(), total))
    }));
    causes
}

/// Whether a cause that lasted `time` is worth reporting: it took at least 1 s, or at least 25 % of
/// the `total` wait.
pub fn is_major_part(time: Millis, total: Millis) -> bool {
    time >= LONG_WAIT.min(Millis(total.0 / MAJOR_PART_DIVISOR))
}

#[cfg(test)]
mod tests {
    use crate::test_runs::assert_causes;

    #[test]
    fn causes_of_one_kind_are_merged() {
        assert_causes(&[
            (
                "min.isr=1",
                "at 1s kill 1 / at 9s kill 2",
                "LeaderSession (broker.session.timeout.ms)",
            ),
            (
                "",
                "at 5s kill 3 / at 7s start 3",
                "Followers (broker.session.timeout.ms)",
            ),
            (
                "rf=1 min.isr=1",
                "at 5s kill 1 / at 17s start 1",
                "NoCandidate",
            ),
            (
                "rf=1 min.isr=1",
                "at 5s kill 1 / at 9s start 1",
                "NoSuccessor (broker.session.timeout.ms)",
            ),
        ]);
    }

    #[test]
    fn a_timeout_is_not_named_if_the_wait_needed_a_repair_anyway() {
        assert_causes(&[
            (
                "",
                "at 5s pause-fetch 3 / at 6s kill 1 / at 30s resume-fetch 3",
                "Followers, LeaderSession",
            ),
            (
                "min.isr=1",
                "at 5s pause-fetch 3 / at 6s kill 1",
                "Followers (replica.lag.time.max.ms), LeaderSession (broker.session.timeout.ms)",
            ),
        ]);
    }
}
