//! Finds why a send went to a broker that was not the leader.

use highwater_core::kafka::event::{ChangeReason, EventKind};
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
    /// An operator requested an election.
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
            ChangeReason::PreferredElection
            | ChangeReason::UncleanElection
            | ChangeReason::NamedElection(_) => LeaderMove::RequestedElection,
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
        let mut leader = facts.index.status_after_events(0).partition.leader;
        let mut former_leaders = Map::new();
        let mut sends = Map::new();

        for event in &facts.run.events {
            match event.kind {
                EventKind::PartitionChanged {
                    ref after, reason, ..
                } if after.leader != leader => {
                    if let Some(former) = leader {
                        former_leaders.insert(former, LeaderMove::from(reason));
                    }
                    leader = after.leader;
                }
                EventKind::ProduceSent { send, .. } => {
                    sends.remove(&send);
                }
                EventKind::AppendRefused {
                    broker,
                    send,
                    error,
                } if error.is_not_leader() && leader != Some(broker) => {
                    let used_cache = has_cache && facts.calls()[send.0 as usize].to.is_none();
                    let why = match former_leaders.get(&broker) {
                        Some(change) if used_cache => Misdirection::StaleMetadata(*change),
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
