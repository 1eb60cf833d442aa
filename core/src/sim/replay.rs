//! Replays a recording of a real cluster step by step, and compares the model's state with the recorded one.

mod compare;
mod scheduled;
mod words;

use super::outside::latest_at_leader;
use super::recorder::Recorder;
use super::simulation::Simulation;
use crate::kafka::broker::Broker;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{Event, Outcome};
use crate::kafka::ids::Millis;
use crate::kafka::log::Log;
use crate::kafka::producer::CallState;
use crate::kafka::record::{Batch, Payload};
use crate::kafka::rules::ControllerKind;
use crate::kafka::settings::{Isolation, Settings};
use crate::scenario::trace::{Ack, End, Known, LogEntry, Observation, Trace, TraceStep};
use crate::scenario::value::{AWAIT_LIMIT, Action, Scenario, Step, When};
use compare::compare;
use std::sync::Arc;

/// One value that the recording and the model tell differently.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct Difference {
    /// What it is: `leader`, `hw/2`, `acks/p1`, `result`.
    pub name: String,
    /// What the cluster showed.
    pub recorded: String,
    /// What the model shows.
    pub model: String,
}

/// A step of the recording, held against the model.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct StepComparison {
    /// The step's index in the recording; none = the state before the first step.
    pub step: Option<u64>,
    /// The model's clock when it was looked at.
    pub at: Millis,
    /// How many values were compared.
    pub compared: usize,
    /// Those that differ.
    pub differences: Vec<Difference>,
    /// The model's whole state.
    #[cfg_attr(feature = "json", serde(skip))]
    pub model: Observation,
}

/// Replays a trace; one comparison for the start and one for each step.
pub fn replay(trace: &Trace) -> Vec<StepComparison> {
    replay_best(trace).1
}

/// Replays a trace, and the phase of the ISR tick that it was replayed with.
///
/// When a broker's `isr-expiration` task ticked was not recorded (it depends on when its process started), and what is
/// removed together or one by one depends on it. So where the first phase does not fit, others are tried; the best counts.
pub fn replay_best(trace: &Trace) -> (Millis, Vec<StepComparison>) {
    let half = (trace.settings.replica_lag_time_max.0 / 2).max(1);
    let mut best: Option<(usize, Millis, Vec<StepComparison>)> = None;
    for eighth in 0..TICK_PHASES {
        let phase = Millis(half * eighth / TICK_PHASES);
        let comparisons = replay_with(trace, phase);
        let wrong = comparisons.iter().map(|c| c.differences.len()).sum();
        if best.as_ref().is_none_or(|(least, ..)| wrong < *least) {
            best = Some((wrong, phase, comparisons));
        }
        if wrong == 0 {
            break;
        }
    }
    best.map(|(_, phase, comparisons)| (phase, comparisons))
        .unwrap_or_default()
}

/// How many phases of the ISR tick are tried.
pub const TICK_PHASES: u64 = 8;

/// Replays a trace with one phase of the ISR tick.
pub fn replay_with(trace: &Trace, isr_tick_phase: Millis) -> Vec<StepComparison> {
    replay_watched(trace, isr_tick_phase, |_, _, _| ())
}

/// As [`replay_with`]; `watch` sees the simulation and what was recorded so far at the start (the index is none) and when
/// each step has settled.
pub fn replay_watched(
    trace: &Trace,
    isr_tick_phase: Millis,
    watch: impl FnMut(Option<u64>, &Simulation, &Recorder),
) -> Vec<StepComparison> {
    replay_observed(trace, isr_tick_phase, &mut |_, _| {}, watch)
}

/// Sees a state, with all events so far.
type Observe<'a> = dyn FnMut(&Simulation, &[Event]) + 'a;

/// As [`replay_watched`]; `observe` sees the state that the replay begins with, and then the state after each single thing
/// that happened.
pub fn replay_observed(
    trace: &Trace,
    isr_tick_phase: Millis,
    observe: &mut Observe<'_>,
    mut watch: impl FnMut(Option<u64>, &Simulation, &Recorder),
) -> Vec<StepComparison> {
    if !trace.schedule.is_empty() {
        return scheduled::replay(trace, isr_tick_phase, observe, watch);
    }
    let base = trace.scenario();
    let settings = Settings {
        isr_tick_phase,
        ..base.settings
    };
    let scenario = Scenario {
        settings,
        steps: Vec::new(),
        ..trace.scenario()
    };
    let mut recorder = Recorder::default();
    let mut simulation = Simulation::new(&scenario, &mut recorder);
    let mut known = Known::at_start(trace);
    observe(&simulation, &recorder.events);
    settle(&mut simulation, &mut recorder, observe);
    watch(None, &simulation, &recorder);
    let mut comparisons = vec![compare(None, &simulation, &recorder, &known, None)];
    let mut last_at = Millis(0);
    for (index, step) in trace.steps.iter().enumerate() {
        let next = trace.steps.get(index + 1);
        let pause = Millis(step.at.0.saturating_sub(last_at.0));
        last_at = step.at;
        keep_order_of_deaths(step, pause, &mut simulation, &mut recorder, observe);
        let timed_out = timed_out(trace, step).into_iter();
        let (before, after): (Vec<_>, Vec<_>) = timed_out.partition(|(_, at)| *at < step.at);
        wait_for_timeouts(&before, &mut simulation, &mut recorder, observe);
        keep_distance(&after, step.at, &mut simulation, &mut recorder, observe);
        let first_event = recorder.events.len();
        perform(step, &mut simulation, &mut recorder, observe);
        known.after(trace, step);
        let result = step.result.as_ref().map(|recorded| (recorded, first_event));
        let look = |simulation: &Simulation, recorder: &Recorder| {
            compare(Some(step.index), simulation, recorder, &known, result)
        };
        let early = may_precede_metadata(trace, step, next)
            && look(&simulation, &recorder).differences.is_empty();
        if !early {
            settle_for(
                quiet_time(trace, step, next),
                &mut simulation,
                &mut recorder,
                observe,
            );
            wait_for_timeouts(&after, &mut simulation, &mut recorder, observe);
        }
        watch(Some(step.index), &simulation, &recorder);
        comparisons.push(look(&simulation, &recorder));
    }
    comparisons
}

/// Runs a step's actions until the last one is done.
fn perform(
    step: &TraceStep,
    simulation: &mut Simulation,
    recorder: &mut Recorder,
    observe: &mut Observe<'_>,
) {
    for (index, action) in step.actions.iter().enumerate() {
        if index > 0 {
            settle(simulation, recorder, observe);
        }
        let scenario = Arc::make_mut(&mut simulation.scenario);
        scenario.steps.push(Step {
            when: When::After(Millis(0)),
            action: action.clone(),
        });
        settle_for(Millis(0), simulation, recorder, observe);
    }
}

/// The pause before `next`, where the recorder may have gone on before the cluster had settled.
pub fn short_pause(trace: &Trace, step: &TraceStep, next: &TraceStep) -> Option<Millis> {
    if may_precede_metadata(trace, step, Some(next)) {
        return Some(Millis(0));
    }
    Some(quiet_time(trace, step, Some(next))).filter(|quiet| *quiet < trace.settings.settle)
}

/// How long the cluster was quiet before it was observed: never longer than until the next step.
fn quiet_time(trace: &Trace, step: &TraceStep, next: Option<&TraceStep>) -> Millis {
    let gap = next
        .map(|next| next.at.since(step.at))
        .filter(|gap| *gap > Millis(0));
    gap.map_or(trace.settings.settle, |gap| gap.min(trace.settings.settle))
}

/// A ZooKeeper controller reaches a restarted broker some time after it registers. If the recorder went on to wait
/// for the ISR, its observation may be from before that.
fn may_precede_metadata(trace: &Trace, step: &TraceStep, next: Option<&TraceStep>) -> bool {
    trace.settings.rules.controller == ControllerKind::ZooKeeper
        && matches!(step.actions[..], [Action::Start { .. }])
        && next.is_some_and(|next| matches!(next.actions[..], [Action::AwaitIsr(_)]))
}

/// Dead brokers are fenced in the order in which their sessions end, and a session ends so long after the last heartbeat. So
/// where a broker dies a heartbeat or more after another one whose session has not ended, a heartbeat passes here too.
fn keep_order_of_deaths(
    step: &TraceStep,
    pause: Millis,
    simulation: &mut Simulation,
    recorder: &mut Recorder,
    observe: &mut Observe<'_>,
) {
    let dies = |action: &Action| matches!(action, Action::Kill(_) | Action::PowerLoss { .. });
    let cluster = &simulation.cluster;
    let heartbeat = cluster.settings.heartbeat_interval;
    let is_fenced = |id| cluster.controller.brokers.get(&id).is_none_or(|b| b.fenced);
    let waits = cluster
        .brokers
        .iter()
        .any(|b| !b.is_up() && !is_fenced(b.id));
    if !waits || pause < heartbeat || !step.actions.iter().any(dies) {
        return;
    }
    pass(
        simulation.now.plus(heartbeat),
        simulation,
        recorder,
        observe,
    );
}

/// Lets time pass up to an instant; nothing when that is over.
fn pass(
    until: Millis,
    simulation: &mut Simulation,
    recorder: &mut Recorder,
    observe: &mut Observe<'_>,
) {
    while simulation.advance(until, recorder) {
        observe(simulation, &recorder.events);
    }
}

/// A call that times out after a step began does so as long after it here as there: else a session that ends later than
/// the call, such as that of a broker which the step kills, would end before it.
fn keep_distance(
    named: &[(&String, Millis)],
    began: Millis,
    simulation: &mut Simulation,
    recorder: &mut Recorder,
    observe: &mut Observe<'_>,
) {
    let times = named.iter().filter_map(|(id, at)| {
        let send = simulation.progress.named.get(*id)?;
        let call = simulation.cluster.producer.calls.get(send.0 as usize)?;
        let ends = call.called_at.plus(call.timeout).0;
        ends.checked_sub(at.0.saturating_sub(began.0))
    });
    if let Some(until) = times.min() {
        pass(Millis(until), simulation, recorder, observe);
    }
}

/// Lets the script's steps end, and then everything come to rest.
fn settle(simulation: &mut Simulation, recorder: &mut Recorder, observe: &mut Observe<'_>) {
    settle_for(
        simulation.cluster.settings.settle,
        simulation,
        recorder,
        observe,
    );
}

fn settle_for(
    quiet: Millis,
    simulation: &mut Simulation,
    recorder: &mut Recorder,
    observe: &mut Observe<'_>,
) {
    // A cluster that never comes to rest is looked at after a while all the same.
    let limit = simulation.now.plus(AWAIT_LIMIT).plus(AWAIT_LIMIT);
    while simulation.now < limit {
        let progress = &simulation.progress;
        let busy = progress.next < simulation.scenario.steps.len() || progress.active.is_some();
        let quiet_since = progress.done_at.max(recorder.last_significant);
        let until = if busy {
            Millis(u64::MAX)
        } else {
            quiet_since.plus(quiet)
        };
        if !busy && simulation.now >= until {
            return;
        }
        let _ = simulation.advance(until, recorder);
        observe(simulation, &recorder.events);
    }
}

/// The calls that a step's observation names as REQUEST_TIMED_OUT, and when by the recorder's clock each timed out.
fn timed_out<'a>(trace: &'a Trace, step: &'a TraceStep) -> Vec<(&'a String, Millis)> {
    let sent = |id: &String| {
        trace
            .steps
            .iter()
            .find_map(|step| match step.actions.first() {
                Some(Action::Produce(produce)) if produce.id.as_ref() == Some(id) => {
                    let timeout = produce.timeout.unwrap_or(trace.settings.request_timeout);
                    Some(step.at.plus(timeout))
                }
                _ => None,
            })
    };
    let error = Ack::Error(KafkaError::RequestTimedOut);
    let named = step.observed.acks.iter().filter(|(_, ack)| **ack == error);
    named
        .map(|(id, _)| (id, sent(id).unwrap_or(step.at)))
        .collect()
}

/// An answer REQUEST_TIMED_OUT stands in the first observation made after it: the clock goes on to the timeout when the
/// recording names it (`cluster-traces/README.md`), before the step where the call had timed out before that.
fn wait_for_timeouts(
    named: &[(&String, Millis)],
    simulation: &mut Simulation,
    recorder: &mut Recorder,
    observe: &mut Observe<'_>,
) {
    let limit = simulation.now.plus(AWAIT_LIMIT);
    let pending = |simulation: &Simulation| {
        named
            .iter()
            .any(|(id, _)| ack(simulation, id) == Some(Ack::Pending))
    };
    while pending(simulation) && simulation.now < limit {
        if !simulation.advance(limit, recorder) {
            break;
        }
        observe(simulation, &recorder.events);
    }
    if !named.is_empty() {
        settle(simulation, recorder, observe);
    }
}

/// What the model shows now, in the recorder's words.
pub fn observe(simulation: &Simulation) -> Observation {
    let cluster = &simulation.cluster;
    let partition = &cluster.controller.partition;
    let context = Context {
        settings: &cluster.settings,
        now: simulation.now,
    };
    let replicas = || {
        cluster
            .brokers
            .iter()
            .filter(|b| partition.replicas.contains(&b.id))
    };
    let epochs = |broker: &Broker| broker.log.epochs().entries().to_vec();
    Observation {
        leader: Some(partition.leader),
        leader_epoch: Some(partition.leader_epoch),
        partition_epoch: Some(partition.partition_epoch),
        isr: Some(partition.isr.clone()),
        elr: Some(partition.elr.clone()),
        last_known_elr: Some(partition.last_known_elr.clone()),
        recovery: Some(partition.recovery),
        leo: replicas().map(|b| (b.id, b.leo())).collect(),
        hw: replicas()
            .map(|b| (b.id, b.checkpointed_hw(&context)))
            .collect(),
        epochs: replicas().map(|b| (b.id, epochs(b))).collect(),
        logs: replicas().map(|b| (b.id, entries(&b.log))).collect(),
        fenced: Some(
            cluster
                .controller
                .brokers
                .iter()
                .filter(|(_, r)| r.fenced)
                .map(|(id, _)| *id)
                .collect(),
        ),
        running: Some(
            cluster
                .brokers
                .iter()
                .filter(|b| b.is_up())
                .map(|b| b.id)
                .collect(),
        ),
        consumer_end: Some(end(simulation, Isolation::ReadUncommitted)),
        read_committed_end: Some(end(simulation, Isolation::ReadCommitted)),
        consumed: Some(
            cluster
                .consumer
                .received()
                .map(|number| LogEntry {
                    record: Some(number),
                    epoch: None,
                })
                .collect(),
        ),
        acks: simulation
            .progress
            .named
            .keys()
            .filter_map(|id| Some((id.clone(), ack(simulation, id)?)))
            .collect(),
    }
}

/// Recordings name error codes as the latest release does.
fn as_recorded(error: KafkaError) -> KafkaError {
    if error.is_not_leader() {
        KafkaError::NotLeaderOrFollower
    } else {
        error
    }
}

fn end(simulation: &Simulation, isolation: Isolation) -> End {
    match latest_at_leader(simulation, isolation) {
        None => End::NoLeader,
        Some(Ok(offset)) => End::At(offset),
        Some(Err(error)) => End::Error(as_recorded(error)),
    }
}

fn ack(simulation: &Simulation, id: &str) -> Option<Ack> {
    let send = simulation.progress.named.get(id)?;
    let call = simulation.cluster.producer.calls.get(send.0 as usize)?;
    Some(match call.state {
        CallState::Waiting | CallState::InFlight(_) => Ack::Pending,
        CallState::Done(outcome) => match outcome {
            Outcome::Ok(base) => Ack::Success(base),
            Outcome::Refused(error) => Ack::Error(as_recorded(error)),
            Outcome::NoAnswer | Outcome::ResponseLost => Ack::NoAnswer,
            Outcome::ConnectionClosed => Ack::ConnectionClosed,
            Outcome::LeaderDown => Ack::Error(KafkaError::NetworkException),
            Outcome::NoLeader => Ack::NoLeader,
            Outcome::NoAnswerExpected => Ack::NoneExpected,
        },
    })
}

/// A log record by record; recordings are small. A range from before the script has no record numbers.
fn entries(log: &Log) -> Vec<LogEntry> {
    batch_entries(log.batches())
}

/// Longer logs are not told record by record.
const MOST_ENTRIES: u64 = 10_000;

pub(super) fn batch_entries(batches: &[Batch]) -> Vec<LogEntry> {
    let mut list = Vec::new();
    let mut before = 0;
    for batch in batches {
        for place in 0..batch.count.min(MOST_ENTRIES) {
            let record = match batch.payload {
                Payload::Records { first } => Some(first.saturating_add(place)),
                Payload::Marker { .. } => None,
                Payload::Before => {
                    before += 1;
                    Some(before)
                }
            };
            list.push(LogEntry {
                record,
                epoch: Some(batch.epoch),
            });
        }
    }
    list
}
