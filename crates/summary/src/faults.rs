//! Tracks the faults that a script has injected.

use highwater_core::kafka::event::{EventKind, Incident, LinkState};
use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_core::sim::Run;

/// The faults in force at one point in a run.
#[derive(Clone, Debug, Default)]
pub struct Faults {
    /// The brokers that are not running.
    pub down: BrokerSet,
    /// The brokers whose process is paused.
    pub frozen: BrokerSet,
    /// The brokers whose network traffic is stalled.
    pub silent: BrokerSet,
    /// The followers whose fetching is paused.
    pub paused: BrokerSet,
    cuts: Set<(Node, Node)>,
    /// Releasing held messages also reports an open link, but restores none.
    is_releasing: bool,
}

impl Faults {
    /// The faults after the first `events` events of a run.
    pub fn after(run: &Run, events: u32) -> Faults {
        let replicas = run.scenario.start.iter().flat_map(|start| &start.replicas);
        let mut faults = Faults {
            down: replicas.filter(|r| r.down).map(|r| r.broker).collect(),
            ..Faults::default()
        };
        for event in &run.events[..events as usize] {
            faults.apply(run, &event.kind);
        }
        faults
    }

    /// Takes in the next event. Returns whether it can have changed a fault.
    pub(crate) fn apply(&mut self, run: &Run, kind: &EventKind) -> bool {
        match *kind {
            EventKind::Step { step } => {
                let step = run.scenario.steps.get(step as usize);
                self.is_releasing = matches!(
                    step.map(|step| &step.action),
                    Some(Action::Release { .. } | Action::ReleaseAlterPartition(_))
                );
                false
            }
            EventKind::BrokerStopped { broker, .. } => {
                self.frozen.remove(broker);
                self.down.insert(broker)
            }
            EventKind::BrokerStarted { broker, .. } => self.down.remove(broker),
            EventKind::Incident { broker, what } => match what {
                Incident::Frozen => self.frozen.insert(broker),
                Incident::Thawed => self.frozen.remove(broker),
                Incident::Blackholed => self.silent.insert(broker),
                Incident::Reconnected => self.silent.remove(broker),
                _ => false,
            },
            EventKind::LinkChanged { from, to, state } => match (state, from) {
                (LinkState::FetchPaused, Node::Broker(broker)) => self.paused.insert(broker),
                (LinkState::FetchResumed, Node::Broker(broker)) => self.paused.remove(broker),
                (LinkState::Cut, _) => {
                    self.cuts.extend([(from, to), (to, from)]);
                    true
                }
                (LinkState::Open, _) if !self.is_releasing => {
                    self.cuts.remove(&(from, to));
                    self.cuts.remove(&(to, from));
                    true
                }
                _ => false,
            },
            _ => false,
        }
    }
}
