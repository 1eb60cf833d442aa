//! Compares one state of the model with the recorded state of the real cluster.

use std::collections::BTreeMap;

use super::notation::named_values;
use super::observation::observe;
use super::report::{ComparedValue, Omission, StepReport};
use crate::scenario::trace::{End, Known, LogEntry, Observation, Trace, TraceStep};
use crate::sim::simulation::Simulation;

/// Compares a simulation with the real cluster's `known` state after `step`, or at the start if
/// `step` is `None`.
///
/// The step's own result, such as an election's error code, is not part of the state and is not
/// compared here.
pub fn compare_state(
    trace: &Trace,
    step: Option<&TraceStep>,
    known: &Known,
    simulation: &Simulation,
) -> StepReport {
    let model = observe(simulation);
    let model_values = comparable_values(&model, &known.state);

    // A recording with scheduled step times stores the full state, or nothing if the state was not
    // read after a step. Other recordings store only changes, so there an empty observation means
    // that nothing changed.
    let observed = trace.schedule.is_empty()
        || step.is_none_or(|step| step.observed != Observation::default());
    let why_unknown = |name: &String| {
        if !observed {
            Omission::StepNotObserved
        } else if trace
            .hw_not_recorded
            .iter()
            .any(|broker| *name == format!("hw/{broker}"))
        {
            Omission::HwNotRecorded
        } else {
            Omission::Unknown
        }
    };

    let mut omitted: Vec<_> = known
        .unknown
        .iter()
        .map(|name| (name.clone(), why_unknown(name)))
        .collect();
    if step.is_some_and(|step| step.rounds_possible.is_some()) {
        omitted.push(("times_possible".to_owned(), Omission::FetchCount));
    }

    let no_leader = matches!(
        known.state.consumer_end,
        Some(End::NoLeader | End::NoAnswer)
    );
    let mut values = Vec::new();
    for (name, recorded) in named_values(&known.state) {
        if known.unknown.contains(&name) {
            continue;
        }
        if no_leader && name == "read_committed_end" {
            omitted.push((name, Omission::NoLeaderToAsk));
        } else {
            let model = model_values
                .get(&name)
                .map_or("nothing", String::as_str)
                .to_owned();
            values.push(ComparedValue {
                name,
                recorded,
                model,
            });
        }
    }

    StepReport {
        step: step.map(|step| step.index),
        at: simulation.now,
        values,
        omitted,
        observed,
        model,
    }
}

/// The model's values by name, without the leader epochs that the `recorded` logs lack.
fn comparable_values(model: &Observation, recorded: &Observation) -> BTreeMap<String, String> {
    let mut comparable = model.clone();
    for (broker, log) in &mut comparable.logs {
        if let Some(recorded) = recorded.logs.get(broker) {
            drop_unrecorded_epochs(log, recorded);
        }
    }

    let mut values = BTreeMap::new();
    values.extend(named_values(&comparable));
    values
}

/// Clears the leader epoch of each `log` entry whose `recorded` counterpart has none. Recordings of
/// ZooKeeper clusters never include these epochs.
pub(super) fn drop_unrecorded_epochs(log: &mut [LogEntry], recorded: &[LogEntry]) {
    for (entry, recorded) in log.iter_mut().zip(recorded) {
        entry.epoch = recorded.epoch.and(entry.epoch);
    }
}
