//! A recording as a sequence of states, as the cluster reported them and as the model computes them.

use std::collections::BTreeMap;

use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::trace::{Known, Observation, Trace};
use highwater_core::scenario::value::{Action, Produce};
use highwater_core::sim::replay::{self, Report};

/// A cluster state and the actions that led to it.
#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    /// The actions of the preceding step. Empty for the initial state.
    pub actions: Vec<Action>,
    /// The settled state. Values that the recording lacks are omitted, even if the state comes from the simulator.
    pub state: Observation,
}

/// The records of one produce call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    /// The number of the call's first record. Records are numbered from 1 across the whole recording.
    pub first: u64,
    /// The number of records in the call.
    pub records: u64,
    /// The call's `acks` value.
    pub acks: Acks,
}

/// The sequence of cluster states in a recording, or in the simulator's replay of it.
#[derive(Clone, Debug, PartialEq)]
pub struct History {
    /// The initial state, then the state after each step.
    pub moments: Vec<Moment>,
    /// The produce calls, by id.
    pub sent: BTreeMap<String, Sent>,
}

/// A recording, with the real cluster's states and the simulator's states for the same steps.
pub struct Replay {
    /// The recording.
    pub trace: Trace,
    /// The states of the real cluster.
    pub recorded: History,
    /// The simulator's states, limited to the values that the recording has.
    pub model: History,
    /// The step-by-step comparison of the simulator with the recording.
    pub report: Report,
}

impl Replay {
    /// Replays a recording.
    pub fn of(trace: Trace) -> Replay {
        let report = replay::report(&trace);
        let mut known = Known::at_start(&trace);
        let mut recorded = vec![Moment {
            actions: Vec::new(),
            state: without_unknown(&known.state, &known),
        }];
        let mut observed = vec![known.clone()];
        for step in &trace.steps {
            known.after(&trace, step);
            recorded.push(Moment {
                actions: step.actions.clone(),
                state: without_unknown(&known.state, &known),
            });
            observed.push(known.clone());
        }
        let model = report.steps.iter().zip(&observed).zip(&recorded);
        let model = model.map(|((comparison, known), moment)| Moment {
            actions: moment.actions.clone(),
            state: as_recorded(&comparison.model, known),
        });
        let sent = sent(&trace);
        Replay {
            model: History {
                moments: model.collect(),
                sent: sent.clone(),
            },
            recorded: History {
                moments: recorded,
                sent,
            },
            trace,
            report,
        }
    }
}

/// Returns `state` without the values that are unknown at this step of the recording.
fn without_unknown(state: &Observation, known: &Known) -> Observation {
    let mut state = state.clone();
    let unknown = |name: &str| known.unknown.contains(name);
    let missing = |name: &str, of: &dyn std::fmt::Display| unknown(&format!("{name}/{of}"));
    state.leo.retain(|broker, _| !missing("leo", broker));
    state.hw.retain(|broker, _| !missing("hw", broker));
    state.epochs.retain(|broker, _| !missing("epochs", broker));
    state.logs.retain(|broker, _| !missing("logs", broker));
    state.acks.retain(|id, _| !missing("acks", id));
    clear_if(&mut state.leader, unknown("leader"));
    clear_if(&mut state.leader_epoch, unknown("leader_epoch"));
    clear_if(&mut state.partition_epoch, unknown("partition_epoch"));
    clear_if(&mut state.isr, unknown("isr"));
    clear_if(&mut state.elr, unknown("elr"));
    clear_if(&mut state.last_known_elr, unknown("last_known_elr"));
    clear_if(&mut state.recovery, unknown("recovery"));
    clear_if(&mut state.fenced, unknown("fenced"));
    clear_if(&mut state.running, unknown("running"));
    clear_if(&mut state.consumed, unknown("consumed"));
    clear_if(&mut state.consumer_end, unknown("consumer_end"));
    clear_if(&mut state.read_committed_end, unknown("read_committed_end"));
    state
}

fn clear_if<T>(value: &mut Option<T>, condition: bool) {
    value.take_if(|_| condition);
}

/// Limits the simulator's state to the values that the recording has. Log entries lose their epochs if the recorded log
/// has none.
fn as_recorded(model: &Observation, known: &Known) -> Observation {
    let mut state = without_unknown(model, known);
    let observed = &known.state;
    clear_if(&mut state.leader, observed.leader.is_none());
    clear_if(&mut state.leader_epoch, observed.leader_epoch.is_none());
    clear_if(
        &mut state.partition_epoch,
        observed.partition_epoch.is_none(),
    );
    clear_if(&mut state.isr, observed.isr.is_none());
    clear_if(&mut state.elr, observed.elr.is_none());
    clear_if(&mut state.last_known_elr, observed.last_known_elr.is_none());
    clear_if(&mut state.recovery, observed.recovery.is_none());
    clear_if(&mut state.fenced, observed.fenced.is_none());
    clear_if(&mut state.running, observed.running.is_none());
    clear_if(&mut state.consumed, observed.consumed.is_none());
    clear_if(&mut state.consumer_end, observed.consumer_end.is_none());
    clear_if(
        &mut state.read_committed_end,
        observed.read_committed_end.is_none(),
    );

    state
        .leo
        .retain(|broker, _| observed.leo.contains_key(broker));
    state
        .hw
        .retain(|broker, _| observed.hw.contains_key(broker));
    state
        .epochs
        .retain(|broker, _| observed.epochs.contains_key(broker));
    state
        .logs
        .retain(|broker, _| observed.logs.contains_key(broker));
    state.acks.retain(|id, _| observed.acks.contains_key(id));
    for (broker, log) in &mut state.logs {
        let entries = observed.logs.get(broker).into_iter().flatten();
        if entries.clone().all(|entry| entry.epoch.is_none()) && entries.count() > 0 {
            log.iter_mut().for_each(|entry| entry.epoch = None);
        }
    }
    state
}

/// Returns a recording's produce calls by id. Records are numbered consecutively across all calls, including calls that
/// could not be sent. A retry reuses the numbers of the original call.
fn sent(trace: &Trace) -> BTreeMap<String, Sent> {
    let mut next = 1;
    let mut calls: BTreeMap<String, Sent> = BTreeMap::new();
    for action in trace.steps.iter().flat_map(|step| &step.actions) {
        let Action::Produce(Produce {
            records,
            acks,
            id,
            retry_of,
            ..
        }) = action
        else {
            continue;
        };
        let again = retry_of.as_ref().and_then(|id| calls.get(id)).copied();
        let call = again.unwrap_or(Sent {
            first: next,
            records: *records,
            acks: acks.unwrap_or(trace.settings.acks),
        });
        if again.is_none() {
            next += records;
        }
        if let Some(id) = id {
            calls.insert(id.clone(), call);
        }
    }
    calls
}
