//! Queries about the events and states during one outage or wait.

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::EventId;
use highwater_core::kafka::partition::PartitionState;
use highwater_summary::answer::Period;

use super::history::History;

/// The part of a run in which the cause of a wait must have applied.
pub struct Window<'a> {
    pub history: &'a History<'a>,
    pub events: &'a [Event],
    /// The states that count, each as the id of the event that follows it.
    states: Vec<EventId>,
}

impl<'a> Window<'a> {
    pub fn new(history: &'a History<'a>, period: Period) -> Window<'a> {
        let all = &history.run.events;
        let start = all.partition_point(|event| event.at < period.start);
        let end = all.partition_point(|event| period.end.is_none_or(|end| event.at <= end));
        let events = &all[start..end];

        let changes = events.iter().filter(|event| changes_state(&event.kind));
        let states = changes
            .map(|event| event.id)
            .chain([EventId(end as u32)])
            .collect();
        Window {
            history,
            events,
            states,
        }
    }

    /// Whether a condition held at some point. It gets the controller's state and the next event.
    pub fn at_some_point(&self, holds: impl Fn(&PartitionState, EventId) -> bool) -> bool {
        self.states
            .iter()
            .any(|&next| holds(self.history.partition_at(next), next))
    }

    pub fn has(&self, matches: impl Fn(&EventKind) -> bool) -> bool {
        self.events.iter().any(|event| matches(&event.kind))
    }
}

/// Whether a condition that held may stop holding at this event, so the state before it counts.
fn changes_state(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::PartitionChanged { .. }
            | EventKind::BrokerStopped { .. }
            | EventKind::BrokerStarted { .. }
            | EventKind::BrokerRegistered { .. }
            | EventKind::BrokerFenced { .. }
            | EventKind::BrokerUnfenced { .. }
            | EventKind::BecameLeader { .. }
            | EventKind::IsrLearned { .. }
            | EventKind::IsrAnswered { .. }
            | EventKind::Incident { .. }
            | EventKind::LinkChanged { .. }
            | EventKind::ConfigSet { .. }
            | EventKind::ControllerStarted { .. }
    )
}
