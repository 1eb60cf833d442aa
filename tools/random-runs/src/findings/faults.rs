//! Checks the faults that an answer names.

use highwater_core::kafka::event::{Event, EventKind, Incident, LinkState, Stop};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, EventId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_summary::answer::Period;
use highwater_summary::{Fault, FaultKind, NamedFault};

use super::history::{Append, Change, History};
use super::window::Window;

impl Window<'_> {
    /// Whether the fault began at its stated time, and was unrepaired at some point.
    pub fn had_fault(&self, named: &NamedFault) -> bool {
        let history = self.history;
        let start = history.run.events.iter().find(|event| {
            named.at.is_none_or(|at| at == event.at) && history.begins(event, named.fault)
        });
        start.is_some_and(|start| {
            self.at_some_point(|_, next| start.id < next && history.was_in_force(named.fault, next))
        })
    }
}

impl History<'_> {
    pub fn action_of(&self, event: &Event) -> Option<&Action> {
        match event.kind {
            EventKind::Step { step } => Some(&self.run.scenario.steps[step as usize].action),
            _ => None,
        }
    }

    /// Whether a fault is unrepaired at the end, or was in force during one of `delays`, at the
    /// append of a record that is gone, or when a replica left the ISR and stayed out of it until
    /// the partition had no leader, or through the start of a delay and a fall below min ISR.
    pub fn has_mattered(&self, fault: &NamedFault, delays: &[Period]) -> bool {
        let was_in = |start, end| Window::new(self, Period { start, end }).had_fault(fault);
        let began_loss = |append: &Append| {
            let at = self.run.events[append.event.0 as usize].at;
            append.records.clone().any(|record| self.is_gone(record)) && was_in(at, Some(at))
        };
        // The leader can learn of a small ISR after the fault behind it has been repaired.
        let is_missed = |exit: &Change<'_>, id| {
            let mut later = self.changes.iter().filter(|it| it.event.id > exit.event.id);
            let back = later.find(|it| it.after.isr.contains(id));
            let absence = exit.event.at..=back.map_or(Millis(u64::MAX), |it| it.event.at);
            let mut during = self
                .changes
                .iter()
                .filter(|it| absence.contains(&it.event.at));
            during.any(|it| (it.after.isr.len() as u64) < it.min_isr())
                && delays.iter().any(|delay| absence.contains(&delay.start))
        };
        let excluded_replica = |exit: &Change<'_>| {
            let stays_out = |id| {
                let later = self.changes.iter().filter(|it| it.event.id > exit.event.id);
                let mut outside = later.take_while(|it| !it.after.isr.contains(id));
                outside.any(|it| {
                    it.after
                        .leader
                        .is_none_or(|id| self.was_fenced(id, it.event.id))
                }) || is_missed(exit, id)
            };
            let at = exit.event.at;
            exit.before.isr.minus(&exit.after.isr).iter().any(stays_out) && was_in(at, Some(at))
        };
        // An outage can begin during the idle polling that follows the end of the run.
        let last_event = self.run.events.last().map(|event| event.at);
        Window::at_end(self).had_fault(fault)
            || delays
                .iter()
                .any(|it| was_in(it.start, it.end.or(last_event)))
            || self.appends.iter().any(began_loss)
            || self.changes.iter().any(excluded_replica)
    }

    fn begins(&self, event: &Event, fault: Fault) -> bool {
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

    pub fn was_in_force(&self, fault: Fault, next: EventId) -> bool {
        let Fault::Broker(id, kind) = fault else {
            return self.was_controller_down(next);
        };
        match kind {
            FaultKind::Crash | FaultKind::PowerLoss | FaultKind::DiskLoss => {
                self.was_unregistered(id, next)
            }
            FaultKind::Shutdown => {
                self.was_unregistered(id, next) || self.was_told_to_stop(id, next)
            }
            FaultKind::Freeze | FaultKind::Blackhole => self.was_unresponsive(id, next),
            FaultKind::Isolation => self.was_link_blocked(Node::Controller, id, next),
            FaultKind::Fencing => self.was_fenced(id, next),
            FaultKind::Stall => self.was_paused(id, next),
            FaultKind::Cut(peer) | FaultKind::HeldLink(peer) => {
                self.was_link_blocked(peer, id, next)
            }
            // A message that is under way stays slow after the repair.
            FaultKind::SlowFetch | FaultKind::SlowLink(_) => true,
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

    /// Whether, after the stated damage, no log had an appended record at a takeover or at the end.
    pub fn lost_every_copy(&self, wiped: &BrokerSet, unflushed: &BrokerSet) -> bool {
        let takeovers = self
            .run
            .events
            .iter()
            .filter(|it| matches!(it.kind, EventKind::BecameLeader { .. }));
        takeovers.map(|it| it.id).chain([self.end()]).any(|next| {
            let had = |id, kind| self.before(next).iter().any(|it| self.begins(it, Fault::Broker(id, kind)));
            let mut dropped = self.entries.iter().filter(|it| it.held.end < next);
            wiped.iter().all(|id| had(id, FaultKind::DiskLoss))
                && unflushed.iter().all(|id| had(id, FaultKind::PowerLoss))
                // Initial records have no events to trace.
                && (self.run.scenario.start.is_some() || dropped.any(|it| self.entries_at(it.record, next).next().is_none()))
        })
    }
}
