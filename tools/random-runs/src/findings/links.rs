//! Queries about the state of the network's links just before the event `next`.

use std::collections::BTreeSet;

use highwater_core::kafka::event::{EventKind, LinkState};
use highwater_core::kafka::ids::{BrokerId, EventId};
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;

use super::history::History;

impl History<'_> {
    /// Whether the link was cut, or held in either direction.
    pub fn was_link_blocked(&self, peer: Node, broker: BrokerId, next: EventId) -> bool {
        let broker = Node::Broker(broker);
        let mut action = None;
        let mut is_cut = false;
        let mut held_senders = BTreeSet::new();

        for event in self.before(next) {
            match event.kind {
                EventKind::Step { step } => {
                    action = Some(&self.run.scenario.steps[step as usize].action)
                }
                EventKind::LinkChanged { from, to, state }
                    if [(peer, broker), (broker, peer)].contains(&(from, to)) =>
                {
                    // Proposals of a new ISR are held and released apart from other messages.
                    let is_proposal = matches!(
                        action,
                        Some(Action::HoldAlterPartition(_) | Action::ReleaseAlterPartition(_))
                    );
                    match (state, action) {
                        (LinkState::Cut, _) => is_cut = true,
                        (LinkState::Held, _) => {
                            held_senders.insert((from, is_proposal));
                        }
                        // A `release` step heals no cut, and with a count it ends no hold either.
                        (LinkState::Open, Some(Action::Release { count: Some(_), .. })) => {}
                        (
                            LinkState::Open,
                            Some(Action::Release { .. } | Action::ReleaseAlterPartition(_)),
                        ) => {
                            held_senders.remove(&(from, is_proposal));
                        }
                        (LinkState::Open, _) => is_cut = false,
                        _ => {}
                    }
                }
                _ => {}
            }
        }
        is_cut || !held_senders.is_empty()
    }

    pub fn was_paused(&self, broker: BrokerId, next: EventId) -> bool {
        let latest = self.latest(next, |kind| match *kind {
            EventKind::LinkChanged {
                from,
                state: state @ (LinkState::FetchPaused | LinkState::FetchResumed),
                ..
            } if from == Node::Broker(broker) => Some(state),
            _ => None,
        });
        latest == Some(LinkState::FetchPaused)
    }
}
