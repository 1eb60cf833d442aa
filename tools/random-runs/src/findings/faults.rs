//! Queries about the faults that a script's steps caused.

use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState, Stop};
use highwater_core::kafka::ids::{BrokerId, EventId};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_summary::{Fault, FaultKind};

use super::history::History;

impl History<'_> {
    pub fn action_of(&self, event: &Event) -> Option<&Action> {
        match event.kind {
            EventKind::Step { step } => Some(&self.run.scenario.steps[step as usize].action),
            _ => None,
        }
    }

    pub fn begins(&self, event: &Event, fault: Fault) -> bool {
        let Fault::Broker(id, kind) = fault else {
            return event.kind == EventKind::ControllerStopped;
        };
        let action = self.action_of(event);
        let is_incident = |what| event.kind == EventKind::Incident { broker: id, what };
        let link_state = |peer| match event.kind {
            EventKind::LinkChanged { from, to, state }
                if [(from, to), (to, from)].contains(&(Node::Broker(id), peer)) =>
            {
                Some(state)
            }
            _ => None,
        };
        let stop = match event.kind {
            EventKind::BrokerStopped { broker, how, .. } if broker == id => Some(how),
            _ => None,
        };

        match kind {
            FaultKind::Crash => stop == Some(Stop::Kill),
            FaultKind::PowerLoss => matches!(stop, Some(Stop::PowerLoss(_))),
            FaultKind::DiskLoss => is_incident(Incident::DiskWiped),
            FaultKind::Freeze => is_incident(Incident::Frozen),
            FaultKind::Blackhole => is_incident(Incident::Blackholed),
            FaultKind::Shutdown => action == Some(&Action::Stop(id)),
            FaultKind::Isolation => action == Some(&Action::Isolate(id)),
            FaultKind::Fencing => action == Some(&Action::Fence(id)),
            FaultKind::Stall => action == Some(&Action::PauseFetch(id)),
            FaultKind::SlowFetch => {
                matches!(action, Some(Action::SlowFetch { broker, .. }) if *broker == id)
            }
            FaultKind::Cut(peer) => link_state(peer) == Some(LinkState::Cut),
            FaultKind::HeldLink(peer) => link_state(peer) == Some(LinkState::Held),
            FaultKind::SlowLink(peer) => matches!(link_state(peer), Some(LinkState::Slow(_))),
        }
    }

    /// Whether a `stop` step or the broker's own exit came after its last clean shutdown.
    pub fn was_told_to_stop(&self, id: BrokerId, next: EventId) -> bool {
        let earlier = self.before(next).iter().rev();
        earlier
            .take_while(|event| !matches!(event.kind, EventKind::BrokerStopped { broker, how: Stop::Clean, .. } if broker == id))
            .any(|event| match event.kind {
                EventKind::BrokerExited { broker, hangs, .. } => broker == id && !hangs,
                _ => self.action_of(event) == Some(&Action::Stop(id)),
            })
    }

    /// Whether, before `next`, a broker was told to stop, still runs, and has no controller.
    pub fn awaits_shutdown(&self, id: BrokerId, next: EventId) -> bool {
        let is_unheard = self.was_controller_down(next)
            || self.was_unresponsive(id, next)
            || self.was_link_blocked(Node::Controller, id, next);
        self.was_told_to_stop(id, next) && !self.was_down_at(id, next) && is_unheard
    }
}
