//! Compares the result of a step, such as an election or a fetch, with the recorded one.

use super::compare::drop_unrecorded_epochs;
use super::notation::Notation;
use super::observation::{as_recorded, batch_entries};
use super::report::ComparedValue;
use crate::kafka::broker::Broker;
use crate::kafka::event::{Event, EventKind, Outcome, QueryAnswer};
use crate::kafka::producer::CallState;
use crate::kafka::record::Batch;
use crate::scenario::trace::{LogEntry, StepResult};
use crate::scenario::value::{SkipReason, StepOutcome};
use crate::sim::{Simulation, StepRecord};

/// The result of a step in the simulation. `Err` describes an outcome that no recording can
/// contain, so it always counts as a difference.
type ModelResult = Result<StepResult, &'static str>;

/// Compares a recorded result with that of the model's `step`, which caused `events`.
pub(super) fn compare(
    recorded: &StepResult,
    step: Option<&StepRecord>,
    events: &[Event],
    simulation: &Simulation,
) -> ComparedValue {
    let answer = events.iter().find_map(|event| match &event.kind {
        EventKind::QueryAnswered { answer, .. } => Some(answer),
        _ => None,
    });

    let model = match step
        .filter(|step| step.done.is_some())
        .map(|step| &step.outcome)
    {
        None | Some(StepOutcome::NeverHappened) => Err("never finished"),
        Some(StepOutcome::Impossible(SkipReason::NoBrokerRunning)) => Ok(StepResult::NoBroker),
        Some(StepOutcome::Impossible(reason)) => Err((*reason).into()),
        Some(StepOutcome::Error(error)) => Ok(StepResult::Done(Some(*error))),
        Some(StepOutcome::Done) => match answer {
            Some(answer) => of_query(answer, recorded, simulation),
            None if matches!(recorded, StepResult::Produced { .. }) => of_last_send(simulation),
            None => Ok(StepResult::Done(None)),
        },
    };

    ComparedValue {
        name: "result".to_owned(),
        recorded: recorded.notation(),
        model: model.map_or_else(str::to_owned, |result| result.notation()),
    }
}

fn of_query(answer: &QueryAnswer, recorded: &StepResult, simulation: &Simulation) -> ModelResult {
    Ok(match answer {
        QueryAnswer::NoLeader => return Err("no leader"),
        QueryAnswer::Fetch {
            error,
            hw,
            lso,
            aborted,
            batches,
        } => StepResult::Consumed {
            error: error.map(as_recorded),
            // An error response has -1 for its offsets (`ReplicaManager.readFromLog`).
            hw: error.is_none().then_some(*hw),
            lso: error.is_none().then_some(*lso),
            aborted: u64::from(*aborted),
            values: fetched_entries(batches, recorded, simulation),
        },
        QueryAnswer::Latest(latest) => {
            // Since KIP-320 a successful response has the leader's epoch, which the model's
            // response leaves out.
            let cluster = &simulation.cluster;
            let has_epoch = latest.is_ok() && cluster.settings.rules.epoch_fencing;
            let leader = cluster.acting_leader().and_then(Broker::leader);
            StepResult::Listed {
                error: latest.err().map(as_recorded),
                offset: latest.ok(),
                epoch: if has_epoch {
                    leader.map(|leader| leader.epoch)
                } else {
                    None
                },
            }
        }
        QueryAnswer::EpochEnd { error, epoch, end } => StepResult::EpochEnd {
            error: error.map(as_recorded),
            epoch: *epoch,
            end_offset: *end,
        },
    })
}

/// Lists the fetched records.
///
/// A broker sends the whole first batch, even for an offset in its middle (`LogSegment.read`). A
/// recording has either the whole batch or, as a client delivers it, only the part from that offset
/// on.
fn fetched_entries(
    batches: &[Batch],
    recorded: &StepResult,
    simulation: &Simulation,
) -> Vec<LogEntry> {
    let mut entries = batch_entries(batches);
    let StepResult::Consumed { values, .. } = recorded else {
        return entries;
    };

    if values.len() > entries.len()
        && let [part, rest @ ..] = batches
        && let Some(whole) = whole_batch(part, simulation)
    {
        entries = batch_entries(&[&[whole], rest].concat());
    }
    drop_unrecorded_epochs(&mut entries, values);
    entries
}

fn whole_batch(part: &Batch, simulation: &Simulation) -> Option<Batch> {
    let logs = simulation.cluster.brokers.iter().map(|broker| &broker.log);
    logs.filter_map(|log| log.batch_at(part.base))
        .find(|batch| batch.starting_at(part.base).as_ref() == Some(part))
        .copied()
}

fn of_last_send(simulation: &Simulation) -> ModelResult {
    let call = simulation
        .cluster
        .producer
        .calls
        .last()
        .ok_or("nothing sent")?;
    let (error, base_offset) = match call.state {
        CallState::Done(Outcome::Ok(base)) => (None, Some(base)),
        CallState::Done(Outcome::Refused(error)) => (Some(as_recorded(error)), None),
        CallState::Done(_) => return Err("no response"),
        CallState::Waiting | CallState::InFlight(_) => return Err("pending"),
    };
    Ok(StepResult::Produced { error, base_offset })
}
