//! Condenses a run into playback steps: the instants at which playback stops to show a caption.
//!
//! Every major event, such as a fault or an election, is a step. Any other millisecond with a
//! visible change is one step, captioned by its most important event, unless that event repeats the
//! previous step's. A message's departure can also be a step. Idle time has none, so playback skips
//! it. In a run with many sends, a routine send is one short step instead of one for each message.

use std::ops::Range;

use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState, Loss};
use highwater_core::kafka::ids::{EventId, Millis};
use highwater_core::scenario::value::{Action, StepOutcome};
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::Flight;
use highwater_summary::scenes::has_steady_traffic;
use highwater_summary::scenes::is_wait_step;
use highwater_summary::{Prominence, RunIndex};

use super::pace::is_turning_point;

/// The importance of an event, which decides how long playback stops at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// An ordinary send in a run with many sends.
    Routine,
    /// An internal state update, or a message in transit.
    Minor,
    /// A normal step in a record's replication, such as an append on the leader.
    Normal,
    /// A fault, an election, or one of the events that caused the verdict.
    Major,
}

/// An instant at which playback stops to show a caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PlaybackStep {
    pub instant: Instant,
    /// The event that the caption describes.
    pub event: EventId,
    /// Decides how long the caption stays on screen.
    pub weight: Weight,
}

/// The instants at which playback of a run stops to show a caption, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlaybackSteps(Vec<PlaybackStep>);

impl PlaybackSteps {
    /// Chooses the instants at which playback stops. It always stops at the events in `chain`,
    /// which caused the outcome.
    pub fn new(run: &Run, index: &RunIndex, chain: &[EventId]) -> PlaybackSteps {
        let mut steps: Vec<PlaybackStep> = Vec::new();
        let mut previous = None;
        let traffic = steady_traffic(run);

        for events in run.events.chunk_by(|a, b| a.at == b.at) {
            let mut candidates: Vec<_> = events
                .iter()
                .filter_map(|event| {
                    Some((event, playback_weight(run, index, event, chain, &traffic)?))
                })
                .collect();
            let Some(top) = candidates.iter().map(|(_, weight)| *weight).max() else {
                continue;
            };
            candidates.retain(|(_, weight)| *weight == top);

            let (first, _) = candidates[0];
            let repeated = previous.replace(&first.kind) == Some(&first.kind);
            if top < Weight::Major {
                if repeated {
                    continue;
                }
                candidates.truncate(1);
            }

            if let Some(departure) = message_departure_step(run, first)
                && steps
                    .last()
                    .is_some_and(|last| last.instant < departure.instant)
            {
                steps.push(departure);
            }
            steps.extend(candidates.into_iter().map(|(event, weight)| PlaybackStep {
                instant: run.after(event.id),
                event: event.id,
                weight,
            }));
            // The last step of a millisecond also shows the events that have no step of their own.
            if let Some(last) = steps.last_mut() {
                last.instant = end_of_millisecond(run, first);
            }
        }
        PlaybackSteps(steps)
    }

    /// Splits the steps into those at or before `instant` and those after it.
    pub fn split(&self, instant: Instant) -> (&[PlaybackStep], &[PlaybackStep]) {
        self.0
            .split_at(self.0.partition_point(|step| step.instant <= instant))
    }

    /// The steps at or before `instant`.
    pub(crate) fn up_to(&self, instant: Instant) -> &[PlaybackStep] {
        let (past, _) = self.split(instant);
        past
    }

    pub(crate) fn first_after(&self, instant: Instant) -> Option<&PlaybackStep> {
        let (_, future) = self.split(instant);
        future.first()
    }
}

/// Adjusts an event's [`weight`] for the `chain` of causes and the period of steady `traffic`.
fn playback_weight(
    run: &Run,
    index: &RunIndex,
    event: &Event,
    chain: &[EventId],
    traffic: &Range<Millis>,
) -> Option<Weight> {
    if chain.contains(&event.id) {
        return Some(Weight::Major);
    }

    let weight = weight(run, index, event)?;
    if weight < Weight::Major && traffic.contains(&event.at) {
        return is_send(event).then_some(Weight::Routine);
    }
    Some(weight)
}

fn is_send(event: &Event) -> bool {
    matches!(event.kind, EventKind::ProduceCalled { .. })
}

/// Returns the repetitive middle of a run with [many sends](has_steady_traffic), from the second
/// send to the last. Playback stops only for sends and major events in this period. Empty for a run
/// with few sends.
fn steady_traffic(run: &Run) -> Range<Millis> {
    let sends: Vec<_> = run
        .infrequent_events()
        .filter(|event| is_send(event))
        .collect();
    match sends[..] {
        [_, second, .., last] if has_steady_traffic(run) => second.at..last.at,
        _ => Range::default(),
    }
}

fn end_of_millisecond(run: &Run, event: &Event) -> Instant {
    let rest = run.events[event.id.0 as usize..].iter();
    let last = rest.take_while(|other| other.at == event.at).last();
    run.after(last.unwrap_or(event).id)
}

/// Returns an extra playback stop at the sending of the message that caused `event`, so that the
/// user sees the message travel.
fn message_departure_step(run: &Run, event: &Event) -> Option<PlaybackStep> {
    let trigger = run.events.get(event.cause.trigger?.0 as usize)?;
    let EventKind::MessageArrived { message } = trigger.kind else {
        return None;
    };
    let record = run.messages.get(message.0 as usize)?;
    let sent = run.events.get(record.sent_event.0 as usize)?;
    if sent.at >= event.at || !Flight::is_shown(&record.message.body) {
        return None;
    }

    Some(PlaybackStep {
        instant: end_of_millisecond(run, sent),
        event: sent.id,
        weight: Weight::Minor,
    })
}

/// The importance of an event on its own. `None` if playback does not stop for it.
fn weight(run: &Run, index: &RunIndex, event: &Event) -> Option<Weight> {
    Some(match &event.kind {
        _ if event.idle || event.removes_nothing() => return None,
        _ if is_turning_point(index, event) || index.partition_change(event.id).is_some() => {
            Weight::Major
        }
        EventKind::Step { step } => return script_step_weight(run, *step as usize),
        // Skip the initial leader's election at 0 ms, because every run has it.
        EventKind::BecameLeader { .. } if event.at.0 == 0 => return None,
        EventKind::Incident {
            what: Incident::LogStartMoved(_),
            ..
        } => Weight::Normal,
        EventKind::Incident { .. }
        | EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::BrokerExited { .. }
        | EventKind::BrokerFenced {
            session_expired: true,
            ..
        }
        | EventKind::LinkChanged {
            state: LinkState::FetchPaused | LinkState::FetchResumed,
            ..
        }
        | EventKind::ElectionAnswered { result: Err(_) }
        | EventKind::QueryAnswered { .. }
        | EventKind::Truncated { .. } => Weight::Major,
        EventKind::HwChanged { leads: false, .. }
        | EventKind::HwHeld { .. }
        | EventKind::MessageLost {
            why: Loss::ReceiverDown,
            ..
        }
        | EventKind::LsoChanged { .. }
        | EventKind::ProduceAnswered { retry: true, .. }
        | EventKind::ProduceCalled { .. } => Weight::Minor,
        EventKind::ProduceSent { attempt: 1, .. } => Weight::Normal,
        _ if Prominence::Change.is_reached_by(event) => Weight::Normal,
        _ => return None,
    })
}

fn script_step_weight(run: &Run, index: usize) -> Option<Weight> {
    if matches!(run.steps.get(index)?.outcome, StepOutcome::Impossible(_)) {
        return Some(Weight::Major);
    }
    match &run.scenario.steps.get(index)?.action {
        action if is_wait_step(action) => None,
        // Rank these script steps low, so that the caption describes the step's effect instead of
        // the step itself.
        Action::Produce(_)
        | Action::Traffic(_)
        | Action::Fetch { .. }
        | Action::Kill(_)
        | Action::Freeze(_)
        | Action::Thaw(_)
        | Action::Blackhole(_)
        | Action::Wipe(_)
        | Action::Retention(_)
        | Action::PowerLoss { .. }
        | Action::Start { .. }
        | Action::PauseFetch(_)
        | Action::ResumeFetch(_)
        | Action::CatchUp(_)
        | Action::Consume { .. } => Some(Weight::Minor),
        _ => Some(Weight::Major),
    }
}
