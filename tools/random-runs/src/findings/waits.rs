//! Checks that the broker which a wait is blamed on had the stated role and fault.
//!
//! A cause does not say when it applied, so any time in the run counts. `claims` checks the timeout that it names.

use highwater_core::kafka::event::{EventKind, Incident, LinkState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::message::Node;
use highwater_summary::{Exclusion, FollowerFault, WaitReason};

use super::elections::is_eligible;
use super::history::History;

/// Whether the events support a cause, or `None` if it blames no broker's fault, election or place in the ISR.
pub fn is_supported(history: &History<'_>, cause: &WaitReason) -> Option<bool> {
    let has_led = |broker| {
        history
            .partitions()
            .any(|partition| partition.leader == Some(broker))
    };
    let has_left_isr = |broker| {
        history
            .changes
            .iter()
            .any(|change| change.before.isr.contains(broker) && !change.after.isr.contains(broker))
    };

    Some(match cause {
        WaitReason::LeaderSession { brokers, dead } => brokers.iter().all(|broker| {
            has_led(broker)
                && if *dead {
                    history.was_down(broker)
                } else {
                    history.session_expired(broker)
                }
        }),
        &WaitReason::LeaderAway { broker, dead } => {
            has_led(broker)
                && if dead {
                    history.was_down(broker)
                } else {
                    history.was_silent(broker)
                }
        }
        &WaitReason::ClientsCutOff(broker) => {
            has_led(broker)
                && history.was_blocked(Node::Producer, broker)
                && history.was_blocked(Node::Consumer, broker)
        }
        &WaitReason::ConsumerCutOff(broker) => {
            has_led(broker) && history.was_blocked(Node::Consumer, broker)
        }
        WaitReason::NoCandidate {
            awaited,
            out_of_sync,
            excluded,
            ..
        } => history.awaited_candidates(awaited, out_of_sync, *excluded),
        WaitReason::NoController { .. }
        | WaitReason::ControllerElection
        | WaitReason::RemovalNeededController(_) => {
            history.has(|kind| *kind == EventKind::ControllerStopped)
        }
        &WaitReason::NewDisk(broker) => history.run.events.iter().any(|event| {
            event.skips_new_disk() == Some(broker)
                && history.partition_at(event.id).leader.is_none()
        }),
        WaitReason::SmallIsr { missing, min } => history.partitions().any(|partition| {
            partition.isr.len() < *min as usize && missing.minus(&partition.isr) == *missing
        }),
        WaitReason::HwFrozen { min } => history
            .partitions()
            .any(|partition| partition.isr.len() < *min as usize),
        WaitReason::Followers {
            brokers,
            fault,
            removed,
        } => brokers.iter().all(|broker| {
            (*fault != FollowerFault::Down || history.was_down(broker))
                && (!removed || has_left_isr(broker))
        }),
        WaitReason::TooFarBehind(brokers) => brokers.iter().all(has_left_isr),
        WaitReason::ConnectionQueue(leader) => history.has(
            |kind| matches!(kind, EventKind::ProduceQueued { broker, .. } if broker == leader),
        ),
        &WaitReason::LateMetadata(broker)
        | &WaitReason::Unreachable(broker)
        | &WaitReason::ConsumerAtDeposed(broker)
        | &WaitReason::MarkerLost { broker, .. } => has_led(broker),
        _ => return None,
    })
}

impl History<'_> {
    fn was_down(&self, id: BrokerId) -> bool {
        self.starts_down(id)
            || self.has(
                |kind| matches!(kind, EventKind::BrokerStopped { broker, .. } if *broker == id),
            )
    }

    fn was_silent(&self, broker: BrokerId) -> bool {
        [Incident::Frozen, Incident::Blackholed]
            .into_iter()
            .any(|what| self.has(|kind| *kind == EventKind::Incident { broker, what }))
    }

    fn was_blocked(&self, client: Node, broker: BrokerId) -> bool {
        let ends = [client, Node::Broker(broker)];
        self.has(|kind| {
            matches!(kind, EventKind::LinkChanged { from, to, state: LinkState::Cut | LinkState::Held }
                if ends.contains(from) && ends.contains(to))
        })
    }

    pub fn had_link_cut(&self, broker: BrokerId) -> bool {
        self.has(|kind| {
            matches!(*kind, EventKind::LinkChanged { from, to, state: LinkState::Cut } if [from, to].contains(&Node::Broker(broker)))
        })
    }

    /// Whether the `awaited` brokers were candidates at some time at which the others were not, for the stated reason.
    fn awaited_candidates(
        &self,
        awaited: &BrokerSet,
        out_of_sync: &BrokerSet,
        excluded: Option<Exclusion>,
    ) -> bool {
        let changes = self.changes.iter().map(|change| change.event.id);
        changes.chain([self.end()]).any(|event| {
            let partition = self.partition_at(event);
            awaited
                .iter()
                .all(|id| is_eligible(partition, id) || partition.last_known_elr.contains(&id))
                && out_of_sync.iter().all(|id| !is_eligible(partition, id))
                && excluded.is_none_or(|exclusion| self.was_excluded(exclusion, event))
        })
    }
}
