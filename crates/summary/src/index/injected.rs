//! The faults that a script's steps caused, each from its step to its repair.

use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;

use super::{ClusterStatus, RunIndex};
use crate::interval::{Interval, Period};

/// A fault as the user caused it. A [`BrokerFault`](super::BrokerFault) is the resulting state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Broker(BrokerId, FaultKind),
    ControllerDown,
}

/// The effect of a step on a broker, or on its link to another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    Crash,
    PowerLoss,
    DiskLoss,
    Shutdown,
    Freeze,
    Blackhole,
    Isolation,
    Fencing,
    Stall,
    SlowFetch,
    Cut(Node),
    HeldLink(Node),
    SlowLink(Node),
}

impl FaultKind {
    /// The node at the other end of a faulty link.
    pub fn peer(self) -> Option<Node> {
        match self {
            Self::Cut(peer) | Self::HeldLink(peer) | Self::SlowLink(peer) => Some(peer),
            _ => None,
        }
    }

    pub(crate) fn ends_process(self) -> bool {
        matches!(
            self,
            Self::Crash | Self::PowerLoss | Self::DiskLoss | Self::Shutdown
        )
    }
}

impl Fault {
    fn of(action: &Action) -> Option<Fault> {
        let link = |a, b, kind: fn(Node) -> FaultKind| match (a, b) {
            (Node::Broker(id), peer) | (peer, Node::Broker(id)) => Some((id, kind(peer))),
            _ => None,
        };
        let (broker, kind) = match *action {
            Action::KillController => return Some(Fault::ControllerDown),
            Action::Kill(id) => (id, FaultKind::Crash),
            Action::PowerLoss { broker, .. } => (broker, FaultKind::PowerLoss),
            Action::Wipe(id) => (id, FaultKind::DiskLoss),
            Action::Stop(id) => (id, FaultKind::Shutdown),
            Action::Freeze(id) => (id, FaultKind::Freeze),
            Action::Blackhole(id) => (id, FaultKind::Blackhole),
            Action::Isolate(id) => (id, FaultKind::Isolation),
            Action::Fence(id) => (id, FaultKind::Fencing),
            Action::PauseFetch(id) => (id, FaultKind::Stall),
            Action::SlowFetch { broker, .. } => (broker, FaultKind::SlowFetch),
            Action::CutController(id) => (id, FaultKind::Cut(Node::Controller)),
            Action::Cut(a, b) => link(a, b, FaultKind::Cut)?,
            Action::Hold { from, to } => link(from, to, FaultKind::HeldLink)?,
            Action::Slow { from, to, .. } => link(from, to, FaultKind::SlowLink)?,
            _ => return None,
        };
        Some(Fault::Broker(broker, kind))
    }

    pub(crate) fn persists(self, status: &ClusterStatus) -> bool {
        let Fault::Broker(id, kind) = self else {
            return status.controller_down;
        };
        let node = Node::Broker(id);
        // A restarted broker is not back until it has registered.
        let is_gone = status.down.contains(id) || status.registering.contains(id);
        match kind {
            FaultKind::Crash | FaultKind::PowerLoss | FaultKind::DiskLoss => is_gone,
            FaultKind::Shutdown => is_gone || status.stopping.contains(id),
            FaultKind::Freeze => status.frozen.contains(id),
            FaultKind::Blackhole => status.blackholed.contains(id),
            FaultKind::Isolation => status.is_cut(node, Node::Controller),
            FaultKind::Fencing => status.fenced.contains(id),
            FaultKind::Stall => status.paused.contains(id),
            FaultKind::SlowFetch => status.fetch_delays.contains_key(&id),
            FaultKind::Cut(peer) => status.is_cut(node, peer),
            FaultKind::HeldLink(peer) => status.is_held(node, peer),
            FaultKind::SlowLink(peer) => status.is_slow_link(node, peer),
        }
    }
}

impl RunIndex {
    /// The fault that a `step` caused, unless it changed nothing.
    pub(crate) fn fault_of_step(&self, step: &Event, action: &Action) -> Option<Interval<Fault>> {
        let fault = Fault::of(action)?;
        let before = self.status_after_events(step.id.0);
        let is_repeat = match fault {
            Fault::Broker(id, kind) if kind.ends_process() => before.down.contains(id),
            Fault::Broker(id, FaultKind::Isolation) => before.isolated.contains(id),
            _ => fault.persists(before),
        };
        if is_repeat || !fault.persists(self.at(step.at)) {
            return None;
        }

        let later = &self.changes[self.changes.partition_point(|it| it.at <= step.at)..];
        let repair = later.iter().find(|it| !fault.persists(&it.status));
        Some(Period::new(step.at, repair.map(|it| it.at)).with(fault))
    }
}
