//! Finds why a send went to a broker that was not the leader.

use highwater_core::kafka::event::{ChangeReason, Event, EventKind};
use highwater_core::kafka::ids::SendId;
use highwater_core::kafka::map::Map;
use highwater_core::kafka::settings::ProducerMetadata;

use crate::facts::Facts;

/// Why a request reached a broker that was not the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Misdirection {
    /// The producer's cached metadata predated this change of leader.
    StaleMetadata(LeaderMove),
    /// No cache is to blame. For example, the script chose the broker.
    NotLeader,
}

/// Why a broker ceased to be the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderMove {
    /// The controller's periodic check elected the preferred leader.
    Rebalance,
    /// An operator requested the election of the preferred leader.
    PreferredElection,
    /// An operator requested another election.
    RequestedElection,
    Reassignment,
    Shutdown,
    /// The broker was fenced, restarted or unregistered.
    Failover,
}

impl From<ChangeReason> for LeaderMove {
    fn from(reason: ChangeReason) -> LeaderMove {
        match reason {
            ChangeReason::LeaderRebalance => LeaderMove::Rebalance,
            ChangeReason::PreferredElection => LeaderMove::PreferredElection,
            ChangeReason::UncleanElection | ChangeReason::NamedElection(_) => {
                LeaderMove::RequestedElection
            }
            // A leader's own ISR change replaces it only by completing a reassignment.
            ChangeReason::Reassignment
            | ChangeReason::ReassignmentCancelled
            | ChangeReason::AlterPartition(_) => LeaderMove::Reassignment,
            ChangeReason::ControlledShutdown(_) => LeaderMove::Shutdown,
            _ => LeaderMove::Failover,
        }
    }
}

impl Misdirection {
    /// Explains each send whose last attempt was rejected by a broker other than the leader.
    pub(super) fn of_sends(facts: Facts<'_>) -> Map<SendId, Misdirection> {
        let has_cache = facts.settings().producer_metadata != ProducerMetadata::Fresh;
        let leader_at = |event: &Event| {
            let status = facts.index.status_after_events(event.id.0);
            status.partition.leader
        };
        let mut sends = Map::new();

        for event in facts.run.infrequent_events() {
            match event.kind {
                EventKind::ProduceSent { send, .. } => {
                    sends.remove(&send);
                }
                EventKind::AppendRefused {
                    broker,
                    send,
                    error,
                } if error.is_not_leader() && leader_at(event) != Some(broker) => {
                    let used_cache = has_cache && facts.call(send).to.is_none();
                    let mut changes = facts.index.partition_changes().iter();
                    let replacement =
                        changes.rfind(|it| it.event < event.id && it.before.leader == Some(broker));
                    let why = match replacement {
                        // Without a leader, fresh metadata would not have helped.
                        Some(change) if used_cache && leader_at(event).is_some() => {
                            Misdirection::StaleMetadata(change.reason.into())
                        }
                        _ => Misdirection::NotLeader,
                    };
                    sends.insert(send, why);
                }
                _ => {}
            }
        }
        sends
    }
}
