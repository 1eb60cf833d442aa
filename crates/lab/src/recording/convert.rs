//! Converts cluster traces to recordings.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::scenario::trace::{Ack, End, Known, Observation, Trace};
use highwater_core::scenario::{Action, Scenario, Step, When, parse, print};
use highwater_core::sim::replay;

use super::comparison::{brokers, compare, entry, epochs, words};
use super::format::{IndexEntry, Observed, Recording};
use crate::session::run_result::RunResult;

/// Converts a trace.
///
/// Traces do not record when the leader's ISR check ticked. Like the conformance replay, this takes the first phase
/// with the fewest differences from the cluster. The recorder's short pauses are kept only where they matter.
pub fn from_trace(trace: &Trace) -> Recording {
    let period = (trace.settings.replica_lag_time_max.0 / 2).max(1);
    let mut best = with_timing(trace, Millis(0), false);
    let mut fewest = differences(&best);
    let timings = [false, true]
        .into_iter()
        .flat_map(|short_pauses| (0..replay::TICK_PHASES).map(move |phase| (phase, short_pauses)));
    for (phase, short_pauses) in timings.skip(1) {
        if fewest == 0 {
            break;
        }
        let candidate = with_timing(
            trace,
            Millis(period * phase / replay::TICK_PHASES),
            short_pauses,
        );
        let count = differences(&candidate);
        if count < fewest {
            (best, fewest) = (candidate, count);
        }
    }
    best
}

/// Converts a trace to the file that [`Recording::read`] parses.
pub fn file(trace: &Trace) -> String {
    serde_json::to_string(&from_trace(trace)).expect("strings and numbers always serialize")
}

/// The file that lists the recordings. Those with the same title and version are told apart by their ELR setting.
pub fn index(traces: &[Trace]) -> String {
    let entry = |trace: &Trace| {
        let namesakes = traces
            .iter()
            .filter(|other| other.kafka == trace.kafka && other.title == trace.title);
        let suffix = match (namesakes.count(), trace.settings.elr) {
            (1, _) => "",
            (_, true) => " (ELR on)",
            (_, false) => " (ELR off)",
        };
        IndexEntry {
            id: trace.id.clone(),
            kafka: trace.kafka.clone(),
            title: format!("{}{suffix}", trace.title),
        }
    };
    serde_json::to_string(&traces.iter().map(entry).collect::<Vec<_>>())
        .expect("strings always serialize")
}

fn differences(recording: &Recording) -> usize {
    let Ok(scenario) = parse(&recording.text) else {
        return usize::MAX;
    };
    let rows = compare(recording, &RunResult::of(&scenario));
    rows.iter().filter(|row| !row.same()).count()
}

fn with_timing(recording: &Trace, phase: Millis, short_pauses: bool) -> Recording {
    let (scenario, ends) = script(recording, phase, short_pauses);
    let mut observed = Vec::new();
    let mut known = Known::at_start(recording);
    for (step, end) in recording.steps.iter().zip(ends) {
        known.after(recording, step);
        for name in step.observed.names() {
            if known.unknown.contains(&name) || not_asked(&known.state, &name) {
                continue;
            }
            if let Some(value) = value(&known.state, &name) {
                observed.push(Observed {
                    step: end,
                    what: name,
                    value,
                });
            }
        }
    }
    Recording {
        id: recording.id.clone(),
        kafka: recording.kafka.clone(),
        times: recording.recorded,
        text: print(&scenario).into(),
        observed,
    }
}

/// The recorder asks for the read_committed end only where there is a leader to ask.
fn not_asked(seen: &Observation, name: &str) -> bool {
    name == "read_committed_end" && matches!(seen.consumer_end, Some(End::NoLeader | End::NoAnswer))
}

/// The script of a recording, and for each of its steps the step of the script after which it was observed.
///
/// An answer REQUEST_TIMED_OUT stands in the first observation made after it, so the script waits for it there.
fn script(recording: &Trace, isr_tick_phase: Millis, short_pauses: bool) -> (Scenario, Vec<usize>) {
    let mut scenario = recording.scenario();
    scenario.settings.isr_tick_phase = isr_tick_phase;
    if !recording.schedule.is_empty() {
        return (scenario, (0..recording.steps.len()).collect());
    }
    scenario.steps.clear();
    let mut ends = Vec::new();
    let mut previous = None;
    for step in &recording.steps {
        let mut pause = previous
            .replace(step)
            .filter(|_| short_pauses)
            .and_then(|previous| replay::short_pause(recording, previous, step));
        let timed_out = step
            .observed
            .acks
            .iter()
            .filter(|(_, ack)| **ack == Ack::Error(KafkaError::RequestTimedOut));
        let waits = timed_out.map(|(id, _)| Action::AwaitAck(id.clone()));
        for action in step.actions.iter().cloned().chain(waits) {
            let when = pause.take().map_or(When::Settled, When::After);
            scenario.steps.push(Step { when, action });
        }
        ends.push(scenario.steps.len().saturating_sub(1));
    }
    // The last state is looked at when it has settled, like every other.
    scenario.steps.push(Step {
        when: When::Settled,
        action: Action::Check,
    });
    (scenario, ends)
}

fn value(seen: &Observation, what: &str) -> Option<String> {
    let (name, of) = what.split_once('/').unwrap_or((what, ""));
    let id = || Some(BrokerId(of.parse().ok()?));
    Some(match name {
        "leader" => seen
            .leader?
            .map_or_else(|| "none".to_owned(), |leader| leader.to_string()),
        "leader_epoch" => seen.leader_epoch?.to_string(),
        "partition_epoch" => seen.partition_epoch?.to_string(),
        "isr" => brokers(seen.isr.as_ref()?.iter()),
        "elr" => brokers(seen.elr.as_ref()?.iter()),
        "last_known_elr" => brokers(seen.last_known_elr.as_ref()?.iter().copied()),
        "recovery" => seen.recovery?.name().to_owned(),
        "fenced" => brokers(seen.fenced.as_ref()?.iter()),
        "running" => brokers(seen.running.as_ref()?.iter()),
        "consumer_end" => end(seen.consumer_end?),
        "read_committed_end" => end(seen.read_committed_end?),
        "leo" => seen.leo.get(&id()?)?.to_string(),
        "hw" => seen.hw.get(&id()?)?.to_string(),
        "epochs" => epochs(seen.epochs.get(&id()?)?),
        "logs" => words(
            seen.logs
                .get(&id()?)?
                .iter()
                .map(|one| entry(one.record, one.epoch)),
        ),
        "consumed" => words(
            seen.consumed
                .as_ref()?
                .iter()
                .map(|one| entry(one.record, None)),
        ),
        "acks" => ack(*seen.acks.get(of)?),
        _ => return None,
    })
}

fn end(end: End) -> String {
    match end {
        End::At(offset) => offset.to_string(),
        End::NoLeader => "no leader".to_owned(),
        End::NoAnswer => "no answer".to_owned(),
        End::Error(error) => error.name().to_owned(),
    }
}

fn ack(ack: Ack) -> String {
    match ack {
        Ack::Pending => "pending".to_owned(),
        Ack::Success(base) => format!("NONE@{base}"),
        Ack::Error(error) => error.name().to_owned(),
        Ack::NoneExpected => "no answer expected".to_owned(),
        Ack::ConnectionClosed => "connection closed".to_owned(),
        Ack::NoAnswer => "no answer".to_owned(),
        Ack::NoLeader => "no leader".to_owned(),
    }
}
