//! Checks the strips of Charts against the simulator's states and events: the brokers' states, their
//! elections and lags, and what the HW is said to do.

pub(super) mod model;

use highwater_core::kafka::event::{Election, Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::sim::{Instant, Run};
use highwater_diagram::charts::{
    BrokerState, Charts, HwState, LagPlace, Segment, State, Strip, Trouble,
};
use highwater_diagram::side::Side;
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::Text;
use highwater_summary::{BrokerFault, ElectionKind, LONG_WAIT, NOTICEABLE, ReplicaRole};

use super::ViewInputs;
use crate::Case;
use model::{Changes, Tag, Tags, run_with_strips, tags_at};

/// The number of times in each strip at which the cluster is rebuilt, which is slow.
const SAMPLES: usize = 3;

/// Checks every segment of every strip. Returns their number, or 0 if the run hit the simulation
/// limit.
///
/// # Errors
///
/// Fails at the first segment that differs from the run.
pub fn check_strips(case: &Case) -> Result<u64, String> {
    let (run, expected) = run_with_strips(case);
    if run.cut_off {
        return Ok(0);
    }

    let views = ViewInputs::of(run);
    let options = TimelineOptions::default();
    let charts = Charts::new(&[views.source()], &options, &Text::english());
    let strips = charts.strips(Side::A);
    let differs = |why| format!("a strip differs: {why}");

    for (strip, changes) in strips[1..].iter().zip(&expected) {
        check_states(strip, changes, views.run.end)
            .and_then(|()| check_terms(strip, &views))
            .and_then(|()| check_lags(strip, &views.run))
            .and_then(|()| check_lag_labels(strip, &charts, &views.run))
            .map_err(|why| differs(format!("on broker {:?}, {why}", strip.broker)))?;
    }
    for segment in &strips[0].segments {
        if !is_hw_state_true(segment, strips, &expected, &views) {
            return Err(differs(format!("the HW's is not {segment:?}")));
        }
    }
    Ok(strips.iter().map(|strip| strip.segments.len() as u64).sum())
}

pub(super) fn broker_state(strip: &Strip, at: Millis) -> Option<BrokerState> {
    match strip.segment_at(at)?.state {
        State::Broker(state) => Some(state),
        State::Hw(..) => None,
    }
}

/// The tags that the model must give a broker in this state.
pub(super) fn tags_of(state: BrokerState) -> Tags {
    let role = match state.role {
        ReplicaRole::Leader => Some(Tag::Leader),
        ReplicaRole::StaleLeader => Some(Tag::StaleLeader),
        ReplicaRole::InSync => Some(Tag::InSync),
        ReplicaRole::Starting => Some(Tag::Starting),
        ReplicaRole::OutOfSync => Some(Tag::OutOfSync),
        ReplicaRole::Down | ReplicaRole::Unassigned => None,
    };
    let trouble = state.trouble.map(|trouble| match trouble {
        Trouble::ShutDown => Tag::ShutDown,
        Trouble::Crashed => Tag::Crashed,
        Trouble::ShuttingDown => Tag::ShuttingDown,
        Trouble::Fault(fault) => match fault {
            BrokerFault::Down => Tag::Down,
            BrokerFault::Frozen => Tag::Frozen,
            BrokerFault::Blackholed
            | BrokerFault::Isolated
            | BrokerFault::CutFromFollowers
            | BrokerFault::CutFrom(_) => Tag::CutOff,
            BrokerFault::HeldLink(_) => Tag::LinkHeld,
            BrokerFault::Paused => Tag::Stalled,
            BrokerFault::SlowLink(_) | BrokerFault::SlowFetch => Tag::Slow,
        },
    });
    let elr = state.is_in_elr.then_some(Tag::InElr);
    [role, trouble, elr].into_iter().flatten().collect()
}

/// Compares the strip with the model wherever either of them changes.
fn check_states(strip: &Strip, changes: &Changes, end: Millis) -> Result<(), String> {
    let starts = strip.segments.iter().map(|segment| segment.from);
    for at in starts.chain(changes.iter().map(|(at, _)| *at)) {
        let drawn = broker_state(strip, at).map(tags_of);
        let expected = tags_at(changes, at).filter(|_| at <= end);
        if expected.is_some() && drawn.as_ref() != expected {
            return Err(format!("{drawn:?} at {at} is not {expected:?}"));
        }
    }
    Ok(())
}

/// Checks each leader's kind of election, and that it lacks the records that it is said to lack.
fn check_terms(strip: &Strip, views: &ViewInputs) -> Result<(), String> {
    let run = &views.run;
    for segment in &strip.segments {
        let State::Broker(
            state @ BrokerState {
                role: ReplicaRole::Leader,
                ..
            },
        ) = segment.state
        else {
            continue;
        };
        let past = &run.events[..run.events_before(Instant::end_of(segment.from))];
        let election = past.iter().rev().find_map(|event| match &event.kind {
            EventKind::PartitionChanged {
                after, election, ..
            } if after.leader == strip.broker && *election != Election::None => Some(*election),
            _ => None,
        });
        let is_unclean = matches!(
            election,
            Some(Election::Unclean | Election::LastKnownLeader)
        );
        if state.election.is_some_and(ElectionKind::is_unclean) != is_unclean
            || (state.election == Some(ElectionKind::FromElr))
                != (election == Some(Election::FromElr))
        {
            return Err(format!("{segment:?} follows {election:?}"));
        }

        let Some(lack) = state.lack else { continue };
        let lost = views.summary.answer.data.lost_records();
        let candidates = views.verdict.records.iter().filter(|record| {
            record.sent.at <= segment.from
                && (record.acknowledged.is_some() || !lack.are_all_acked)
                && lost.contains(&record.record)
        });
        if lack.records > candidates.count() as u64
            || lack.is_whole_loss != (lack.records == lost.len() as u64)
        {
            return Err(format!("{lack:?} is no part of the loss of {lost:?}"));
        }
    }
    Ok(())
}

/// The HW lag and the LEO lag of the strip's broker, if it and its leader run.
fn real_lags(strip: &Strip, run: &Run, at: Millis) -> Option<(u64, u64)> {
    let state = run.at(Instant::end_of(at));
    let cluster = state.cluster();
    let leader = cluster.broker(cluster.controller.partition.leader?)?;
    let own = cluster.broker(strip.broker?)?;
    let both_run =
        own.is_up() && own.leader().is_none() && leader.is_up() && leader.leader().is_some();
    both_run.then(|| (leader.hw().since(own.hw()), leader.leo().since(own.leo())))
}

/// Compares some of the drawn lags of a running follower with the simulator's.
fn check_lags(strip: &Strip, run: &Run) -> Result<(), String> {
    let changes = strip.lags.hw.changes();
    for index in (0..changes.len()).step_by(changes.len().div_ceil(SAMPLES).max(1)) {
        let (at, drawn) = changes[index];
        let lasts = changes
            .get(index + 1)
            .map_or(run.end, |next| next.0)
            .since(at);
        let Some((real, _)) = real_lags(strip, run, at) else {
            continue;
        };
        // A brief peak is levelled, and a former leader has no lag.
        let may_be_lower = lasts < LONG_WAIT || (drawn == 0 && has_led(strip, at));
        if drawn > real || (drawn < real && !may_be_lower) {
            return Err(format!("the HW lag at {at} is {real}, not {drawn}"));
        }
    }

    let changes = strip.lags.leo.changes();
    for &(at, drawn) in changes
        .iter()
        .step_by(changes.len().div_ceil(SAMPLES).max(1))
    {
        let is_drawn = strip.following.iter().any(|it| (it.0..it.1).contains(&at));
        if is_drawn && real_lags(strip, run, at).is_some_and(|(_, real)| real != drawn) {
            return Err(format!("the LEO lag at {at} is not {drawn}"));
        }
    }
    Ok(())
}

/// Checks that each number in a lane is that of its series at its place, and is on the axis.
fn check_lag_labels(strip: &Strip, charts: &Charts, run: &Run) -> Result<(), String> {
    let (first, last) = charts.range;
    let is_drawn = |from: Millis, to: Millis| {
        let mut following = strip.following.iter();
        first <= from && to <= last && following.any(|it| it.0 <= from && to <= it.1)
    };

    for label in &strip.lag_labels {
        let is_true = match label.place {
            LagPlace::NotCopied { at, .. } => {
                let mut changes = strip.lags.leo.changes().iter();
                let change = changes.rfind(|(since, _)| *since <= at);
                change.is_some_and(|&(since, drawn)| {
                    let real = real_lags(strip, run, since);
                    drawn == label.records && real.is_none_or(|(_, real)| real == drawn)
                }) && is_drawn(at, at)
            }
            LagPlace::Usual(ref periods) => periods.iter().all(|&(from, to)| {
                let changes = strip.lags.hw.changes();
                let ends = changes.iter().skip(1).map(|it| it.0).chain([run.end]);
                let mut steps = changes
                    .iter()
                    .zip(ends)
                    .map(|(&(start, value), end)| (value, end.min(to).since(start.max(from))));
                // The series may exceed the value briefly, and dip until the next send.
                is_drawn(from, to)
                    && steps
                        .clone()
                        .any(|(value, time)| value == label.records && time > Millis(0))
                    && steps.all(|(value, time)| value <= label.records || time <= NOTICEABLE)
            }),
        };
        if !is_true || label.records == 0 {
            return Err(format!("{label:?} is not the value of its series"));
        }
    }
    Ok(())
}

fn has_led(strip: &Strip, until: Millis) -> bool {
    let mut earlier = strip.segments.iter().take_while(|it| it.from <= until);
    earlier.any(|it| {
        matches!(it.state, State::Broker(own) if matches!(own.role, ReplicaRole::Leader | ReplicaRole::StaleLeader))
    })
}

fn is_hw_state_true(
    segment: &Segment,
    strips: &[Strip],
    expected: &[Changes],
    views: &ViewInputs,
) -> bool {
    let run = &views.run;
    let (State::Hw(state, in_sync), [brokers @ .., partition]) = (&segment.state, expected) else {
        return false;
    };
    let (from, to) = (segment.from, segment.to);
    let has =
        |changes: &Changes, tag| tags_at(changes, from).is_some_and(|tags| tags.contains(&tag));
    let model_of = |id: BrokerId| {
        strips[1..]
            .iter()
            .zip(brokers)
            .find(|it| it.0.broker == Some(id))
    };
    let rises = |from: Millis, to: Millis| -> Vec<Millis> {
        let later = &run.events[run.events.partition_point(|event| event.at < from)..];
        let is_rise = |event: &&Event| match event.kind {
            EventKind::HwChanged {
                broker,
                from,
                to,
                leads,
            } => {
                // A leader can raise its HW in the millisecond in which it is elected or replaced.
                // A broker that wakes up can lead an old epoch within one, which does not count.
                let is_elected = |at| {
                    let tags = model_of(broker).and_then(|(_, changes)| tags_at(changes, at));
                    tags.is_some_and(|tags| tags.contains(&Tag::Leader))
                };
                let times = [event.at.since(Millis(1)), event.at];
                leads && to > from && times.into_iter().any(is_elected)
            }
            _ => false,
        };
        let inside = later.iter().take_while(|event| event.at <= to);
        inside.filter(is_rise).map(|event| event.at).collect()
    };
    // A change of the ISR or the leader at either end can move the HW.
    let inner_rises = rises(from.plus(NOTICEABLE), to.since(NOTICEABLE));
    let stands_still = inner_rises.is_empty();

    let changes = partition.iter().filter(|(at, _)| (from..to).contains(at));
    let mut all_tags = changes
        .map(|(_, tags)| tags)
        .chain(tags_at(partition, from));
    let has_no_leader = matches!(state, HwState::NoLeader { .. });
    if all_tags.any(|tags| tags.contains(&Tag::NoLeader) != has_no_leader) {
        return false;
    }

    let listed = &views.summary.index.at(from).partition;
    let needs_count = listed.isr.len() < listed.replicas.len()
        && !matches!(
            state,
            HwState::NoLeader { .. } | HwState::TooFewInSync { .. }
        );
    if in_sync.map_or(needs_count, |count| count != listed.isr.len()) {
        return false;
    }

    match state {
        HwState::NoLeader { .. } => true,
        HwState::LeaderCutOff => brokers
            .iter()
            .any(|it| has(it, Tag::Leader) && (has(it, Tag::CutOff) || has(it, Tag::LinkHeld))),
        HwState::WaitsFor(holders) | HwState::SlowedBy(holders) => {
            let blocks = |strip: &&Strip| broker_state(strip, from).is_some_and(|it| it.blocks_hw);
            let amber: BrokerSet = strips
                .iter()
                .filter(blocks)
                .filter_map(|it| it.broker)
                .collect();
            let state = run.at(Instant::end_of(from));
            let cluster = state.cluster();
            let leader = cluster
                .controller
                .partition
                .leader
                .and_then(|id| cluster.broker(id));
            amber == *holders && leader.is_some_and(|leader| leader.hw() < leader.leo())
        }
        HwState::TooFewInSync { have, min } => {
            has(partition, Tag::BelowMinIsr) && *have < *min as usize && stands_still
        }
        HwState::ProducerAtStaleLeader(broker) => {
            model_of(*broker).is_some_and(|(_, it)| has(it, Tag::StaleLeader)) && stands_still
        }
        HwState::Rising => !rises(from, to).is_empty(),
        HwState::Still => inner_rises
            .windows(2)
            .all(|it| it[0] == it[1] || it[1].since(it[0]) > LONG_WAIT),
    }
}
