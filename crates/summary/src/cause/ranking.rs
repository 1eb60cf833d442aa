//! Divides a wait among its causes, and ranks them.

use std::cmp::Reverse;

use highwater_core::kafka::ids::{BrokerSet, Millis};

use super::absorb::deciding_periods;
use super::shortage::outlasts_ack_wait;
use super::{WaitCause, WaitReason};
use crate::facts::{Facts, LONG_WAIT, NOTICEABLE};
use crate::interval::{Period, total_length};
use crate::outages::Service;
use crate::timeout::Timeout;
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
    let Some(total) = wait.duration() else {
        let last = periods.last().filter(|last| last.end.is_none());
        return last.map(|last| conclude(facts, last)).into_iter().collect();
    };
    if total_length(&periods).0 <= total.0 / 2 {
        return Vec::new();
    }

    let periods = deciding_periods(facts, service, periods);
    let conclude_stretch = |stretch: WaitPeriod| {
        let mut found = if ends_unnoticed(&stretch, &periods) {
            stretch.by.clone().into()
        } else {
            conclude(facts, &stretch)
        };
        let has_fired = found.timeout.is_some() && found.cause != stretch.by;
        if found.timeout.is_some()
            && (needed_repair_anyway(facts, &found, &stretch, &periods)
                || (service == Service::Writes && outlasts_ack_wait(facts, &stretch, wait)))
        {
            found.timeout = None;
        }
        (found, (has_fired, stretch.length()))
    };

    let mut rest = periods.clone();
    let mut causes = Vec::new();
    while let Some(longest) = rest.iter().max_by_key(|part| part.length()) {
        let reason = longest.by.clone();
        let alike: Vec<WaitPeriod> = rest.extract_if(.., |part| part.by == reason).collect();
        // A reason that came and went is told by the stretch that a timeout ended, or the longest.
        let endings = stretches(&alike).map(conclude_stretch);
        if let Some((mut found, _)) = endings.max_by_key(|(_, rank)| *rank) {
            found.duration = Some(total_length(&alike));
            let longest = stretches(&alike).max_by_key(|part| part.length());
            found.began = longest.map(|part| part.start);
            add_or_merge(&mut causes, found);
        }
    }
    rank(causes, total)
}

/// The causes of one wait, in the order of their longest stretches.
pub fn in_time_order(causes: &[WaitCause]) -> Vec<WaitCause> {
    let mut causes = causes.to_vec();
    causes.sort_by_key(|cause| cause.began);
    causes
}

/// Joins the periods of one reason that follow each other closely. Retries split a wait into many,
/// and the event that explains it is at the end of the last one.
fn stretches(alike: &[WaitPeriod]) -> impl Iterator<Item = WaitPeriod> {
    let runs = alike.chunk_by(|first, second| follows_within(LONG_WAIT, first, second));
    runs.map(|run| WaitPeriod {
        end: run[run.len() - 1].end,
        ..run[0].clone()
    })
}

/// Whether a timeout removed a faulty follower or leader at the end of `stretch`, but the
/// wait went on until a repair. Changing that timeout would then change nothing.
fn needed_repair_anyway(
    facts: Facts<'_>,
    found: &WaitCause,
    stretch: &WaitPeriod,
    periods: &[WaitPeriod],
) -> bool {
    // A restarted broker stays away until its old session has expired, whatever the lag limit.
    let is_lag_limit = found.timeout == Some(Timeout::replica_lag_time(facts.settings()));
    let away_after = |period: &WaitPeriod| -> BrokerSet {
        let status = facts.index.at(period.end_or_forever());
        let is_locked_out = |id| is_lag_limit && status.registering.contains(id);
        let replicas = status.partition.replicas.iter().copied();
        replicas
            .filter(|id| status.fault_of(*id).is_some() || is_locked_out(*id))
            .collect()
    };
    let have_fault = |brokers: &BrokerSet, period| brokers.minus(&away_after(period)) != *brokers;
    let mut following = periods
        .iter()
        .filter(|next| follows_within(NOTICEABLE, stretch, next) && next.length() >= NOTICEABLE);
    let awaits_resumed_follower = |next: &WaitPeriod| {
        let [before, after] =
            [stretch.middle(), next.end_or_forever()].map(|at| facts.index.at(at));
        let resumed = before.paused.minus(&after.paused);
        matches!(&next.by, WaitReason::Followers { brokers, .. } if brokers.iter().any(|id| resumed.contains(id)))
    };
    match &found.cause {
        WaitReason::LeaderSession { .. } | WaitReason::Followers { .. }
            if following.clone().any(awaits_resumed_follower) =>
        {
            true
        }
        WaitReason::Followers { brokers, .. } => {
            let replicas = &facts.partition_at(stretch.end_or_forever()).replicas;
            let working = replicas.len() - away_after(stretch).len();
            let mut minimums = following.filter_map(|next| next.by.unmet_min_isr());
            have_fault(brokers, stretch) && minimums.any(|min| working < min as usize)
        }
        // A dead leader's connections close, so at least the consumer resumes with the election.
        WaitReason::LeaderSession {
            brokers,
            dead: false,
        } => have_fault(brokers, stretch) && following.any(|next| !have_fault(brokers, next)),
        _ => false,
    }
}

/// Whether the consumer went on polling a cut-off leader after the election that ended `stretch`.
fn ends_unnoticed(stretch: &WaitPeriod, periods: &[WaitPeriod]) -> bool {
    let WaitReason::LeaderCutOff(broker) = stretch.by else {
        return false;
    };
    periods.iter().any(|next| {
        next.by == WaitReason::ConsumerAtStaleLeader(broker)
            && follows_within(NOTICEABLE, stretch, next)
    })
}

fn follows_within(gap: Millis, first: &WaitPeriod, second: &WaitPeriod) -> bool {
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

/// Keeps the longest cause, and the other major ones that are not incidental.
fn rank(mut causes: Vec<WaitCause>, total: Millis) -> Vec<WaitCause> {
    let duration = |found: &WaitCause| found.duration.unwrap_or(total);
    causes.sort_by_key(|found| Reverse(duration(found)));
    if causes.is_empty() {
        return causes;
    }
    let mut main = causes.remove(0);
    // A session began to run out before the period that it ended, so even a brief one decides much.
    let names_session = |found: &WaitCause| found.timeout.is_some_and(|it| it.from_heartbeat);
    let is_major =
        |found: &WaitCause| !found.is_incidental() && is_major_part(duration(found), total);
    let is_session_named =
        names_session(&main) || causes.iter().any(|it| is_major(it) && names_session(it));
    // A skipped election is brief only if another event happens to trigger one.
    let skips_election = |found: &WaitCause| matches!(found.cause, WaitReason::NewDisk(_));
    causes.retain(|it| {
        is_major(it) || skips_election(it) || (names_session(it) && !is_session_named)
    });

    if causes.is_empty() && !is_major_part(total.since(duration(&main)), total) {
        // A cause without a duration is worded as the cause of the whole wait.
        main.duration = None;
        main.began = None;
    }
    causes.insert(0, main);
    causes
}

/// Whether a cause that lasted `time` is worth reporting: it took at least 1 s, or at least 25 % of
/// the `total` wait.
pub fn is_major_part(time: Millis, total: Millis) -> bool {
    time >= LONG_WAIT.min(Millis(total.0 / MAJOR_PART_DIVISOR))
}

/// Whether `time` at most reaches the threshold of [`is_major_part`], like the wait for a send that
/// is made every second.
pub(super) fn is_minor_part(time: Millis, total: Millis) -> bool {
    !is_major_part(time.since(Millis(1)), total)
}
