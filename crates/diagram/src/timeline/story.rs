//! Adds script steps, controller decisions and errors to a timeline, and numbers the events that caused the outcome.

use highwater_core::kafka::event::{ChangeReason, Event, EventKind, Incident};
use highwater_core::kafka::settings::Isolation;
use highwater_core::scenario::Action;
use highwater_core::scenario::value::StepOutcome;

use super::{Known, Lane, Mark, MarkKind, Records, Timeline};

pub(super) fn add_events(timeline: &mut Timeline, known: &Known<'_>) {
    // Recent errors and their indexes in `timeline.marks`, so that a repeated error is merged into its first entry.
    // Adding any other kind of event clears the list.
    let mut errors: Vec<(&EventKind, usize)> = Vec::new();
    for event in known.events.iter().filter(|event| !event.idle) {
        let Some(lane) = lane_of(event, known) else {
            continue;
        };
        if let Some((_, index)) = errors.iter().find(|(kind, _)| **kind == event.kind) {
            timeline.marks[*index].repeat(event.at);
            continue;
        }
        match event.kind {
            EventKind::ConsumerFailed { .. }
            | EventKind::AlterPartitionRefused { .. }
            | EventKind::RegistrationRefused { .. } => {
                errors.push((&event.kind, timeline.marks.len()))
            }
            _ => errors.clear(),
        }
        timeline
            .marks
            .push(Mark::of(lane, event, MarkKind::Event, None));
    }
}

fn lane_of(event: &Event, known: &Known<'_>) -> Option<Lane> {
    let scenario = &known.run.scenario;
    match &event.kind {
        EventKind::Step { step } => {
            let shown = match &scenario.steps.get(*step as usize)?.action {
                // The producer's column already shows ordinary sends, so show a send step only if it is unusual or
                // failed.
                Action::Produce(produce) => {
                    produce.acks.is_some()
                        || produce.to.is_some()
                        || produce.retry_of.is_some()
                        || produce.lose_request
                        || produce.lose_response
                        || known.run.steps.get(*step as usize)?.outcome != StepOutcome::Done
                }
                Action::AwaitFenced(_)
                | Action::AwaitUnfenced(_)
                | Action::AwaitIsr(_)
                | Action::AwaitAck(_)
                | Action::Wait(_)
                | Action::Check => false,
                _ => true,
            };
            shown.then_some(Lane::Story)
        }
        EventKind::PartitionChanged {
            before,
            after,
            reason,
            ..
        } => {
            let [before, after] = [before, after]
                .map(|state| (state.leader, &state.isr, &state.elr, &state.replicas));
            (before != after && *reason != ChangeReason::Created).then_some(Lane::Story)
        }
        EventKind::BrokerFenced {
            session_expired: true,
            ..
        }
        | EventKind::BrokerExited { .. }
        | EventKind::AlterPartitionRefused { .. }
        | EventKind::RegistrationRefused { .. }
        | EventKind::QueryAnswered { .. }
        | EventKind::TransactionEndFailed { .. }
        | EventKind::ConsumerSentTo { .. }
        | EventKind::ConsumerStopped { .. } => Some(Lane::Story),
        EventKind::ConsumerFailed { .. } | EventKind::ConsumerMoved { .. } => Some(Lane::Consumer),
        EventKind::DuplicateRecognised { broker, .. }
        | EventKind::Incident {
            broker,
            what: Incident::LogStartMoved(_),
        } => Some(Lane::Broker(*broker)),
        EventKind::LsoChanged { broker, .. }
            if scenario.settings.isolation == Isolation::ReadCommitted =>
        {
            Some(Lane::Broker(*broker))
        }
        _ => None,
    }
}

/// Numbers the events that caused the run's outcome. An event that is not yet in the `Story` column is added to it.
pub(super) fn number_causes(timeline: &mut Timeline, known: &Known<'_>) {
    let causes = known.verdict.chain.iter().filter_map(|id| known.event(*id));
    for (event, number) in causes.zip(1..) {
        let id = Some(step_behind(event, known).unwrap_or(event).id);
        let mut story = timeline
            .marks
            .iter_mut()
            .filter(|mark| mark.lane == Lane::Story);
        if let Some(mark) = story.find(|mark| mark.event == id && mark.cause.is_none()) {
            mark.cause = Some(number);
            continue;
        }
        let records = match event.kind {
            EventKind::ProduceCompleted { send, .. } => {
                let writes = known
                    .impact
                    .writes
                    .iter()
                    .filter(|write| write.send == send);
                writes
                    .map(|write| Records::from(&write.records))
                    .reduce(|a, b| a.join(b).unwrap_or(a))
            }
            _ => timeline
                .marks
                .iter()
                .filter(|mark| mark.event == Some(event.id))
                .find_map(|mark| mark.records),
        };
        let mark = Mark::of(Lane::Story, event, MarkKind::Cause, records);
        timeline.marks.push(Mark {
            cause: Some(number),
            ..mark
        });
    }
}

/// The script step that caused a fault event, such as `kill 1` for broker 1 stopping. The step's label already
/// describes the fault.
fn step_behind<'a>(event: &Event, known: &'a Known<'_>) -> Option<&'a Event> {
    let is_fault = matches!(
        event.kind,
        EventKind::BrokerStopped { .. }
            | EventKind::BrokerStarted { .. }
            | EventKind::LinkChanged { .. }
            | EventKind::Incident { .. }
            | EventKind::ControllerStopped
    );
    let earlier = known.events[..event.id.0 as usize].iter().rev();
    earlier
        .take_while(|other| is_fault && other.at == event.at)
        .take_while(|other| !matches!(other.kind, EventKind::MessageArrived { .. }))
        .find(|other| matches!(other.kind, EventKind::Step { .. }))
}
