//! Adds a timeline's [`MarkKind::Event`] marks for script steps, controller decisions, errors and a
//! few other events.

use highwater_core::kafka::event::{Event, EventKind, Incident};
use highwater_core::kafka::settings::Isolation;
use highwater_core::scenario::Action;
use highwater_core::scenario::value::StepOutcome;
use highwater_summary::scenes::is_wait_step;

use super::{Lane, Mark, MarkKind, Timeline, VisibleRun};

pub(super) fn add_event_marks(timeline: &mut Timeline, visible_run: &VisibleRun<'_>) {
    // Recent errors and their indexes in `timeline.marks`, so that a repeated error is merged into
    // its first entry. Adding any other kind of event clears the list.
    let mut errors: Vec<(&EventKind, usize)> = Vec::new();
    for event in visible_run.events.iter().filter(|event| !event.idle) {
        let Some(lane) = lane_of(event, visible_run) else {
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
            .push(Mark::from_event(lane, event, MarkKind::Event, None));
    }
}

/// The timeline column that shows `event`, or `None` if the event gets no [`MarkKind::Event`] mark.
fn lane_of(event: &Event, visible_run: &VisibleRun<'_>) -> Option<Lane> {
    let scenario = &visible_run.run.scenario;
    match &event.kind {
        EventKind::Step { step } => {
            let shown = match &scenario.steps.get(*step as usize)?.action {
                // The producer's column already shows ordinary sends, so show a send step only if
                // it is unusual or failed.
                Action::Produce(produce) => {
                    produce.acks.is_some()
                        || produce.to.is_some()
                        || produce.retry_of.is_some()
                        || produce.lose_request
                        || produce.lose_response
                        || visible_run.run.steps.get(*step as usize)?.outcome != StepOutcome::Done
                }
                action => !is_wait_step(action),
            };
            shown.then_some(Lane::Story)
        }
        _ if let Some(change) = visible_run.index.partition_change(event.id) => {
            let [before, after] = [&change.before, &change.after]
                .map(|state| (state.leader, &state.isr, &state.elr, &state.replicas));
            (before != after).then_some(Lane::Story)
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
