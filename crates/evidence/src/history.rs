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
        let mut told = vec![known.clone()];
        for step in &trace.steps {
            known.after(&trace, step);
            recorded.push(Moment {
                actions: step.actions.clone(),
                state: without_unknown(&known.state, &known),
            });
            told.push(known.clone());
        }
        let model = report.steps.iter().zip(&told).zip(&recorded);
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
    for (name, gone) in [
        ("leader", &mut state.leader as &mut dyn Forget),
        ("leader_epoch", &mut state.leader_epoch),
        ("partition_epoch", &mut state.partition_epoch),
        ("isr", &mut state.isr),
        ("elr", &mut state.elr),
        ("last_known_elr", &mut state.last_known_elr),
        ("recovery", &mut state.recovery),
        ("fenced", &mut state.fenced),
        ("running", &mut state.running),
        ("consumed", &mut state.consumed),
        ("consumer_end", &mut state.consumer_end),
        ("read_committed_end", &mut state.read_committed_end),
    ] {
        if unknown(name) {
            gone.forget();
        }
    }
    state
}

/// Clears an `Option` of any type, so that fields of different types can be cleared in one loop.
trait Forget {
    fn forget(&mut self);
}

impl<T> Forget for Option<T> {
    fn forget(&mut self) {
        *self = None;
    }
}

/// Limits the simulator's state to the values that the recording has. Log entries lose their epochs if the recorded log
/// has none.
fn as_recorded(model: &Observation, known: &Known) -> Observation {
    let mut state = without_unknown(model, known);
    let told = &known.state;
    fn like<T, U>(value: &mut Option<T>, told: &Option<U>) {
        if told.is_none() {
            *value = None;
        }
    }
    like(&mut state.leader, &told.leader);
    like(&mut state.leader_epoch, &told.leader_epoch);
    like(&mut state.partition_epoch, &told.partition_epoch);
    like(&mut state.isr, &told.isr);
    like(&mut state.elr, &told.elr);
    like(&mut state.last_known_elr, &told.last_known_elr);
    like(&mut state.recovery, &told.recovery);
    like(&mut state.fenced, &told.fenced);
    like(&mut state.running, &told.running);
    like(&mut state.consumer_end, &told.consumer_end);
    like(&mut state.consumed, &told.consumed);
    like(&mut state.read_committed_end, &told.read_committed_end);
    state.leo.retain(|broker, _| told.leo.contains_key(broker));
    state.hw.retain(|broker, _| told.hw.contains_key(broker));
    state
        .epochs
        .retain(|broker, _| told.epochs.contains_key(broker));
    state
        .logs
        .retain(|broker, _| told.logs.contains_key(broker));
    state.acks.retain(|id, _| told.acks.contains_key(id));
    for (broker, log) in &mut state.logs {
        let entries = told.logs.get(broker).into_iter().flatten();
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
