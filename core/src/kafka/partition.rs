//! The partition's state as the controller keeps it and publishes it.

use super::ids::{BrokerId, BrokerSet, LeaderEpoch, PartitionEpoch};

/// The leader recovery state (KIP-704): whether the leader is still recovering from an unclean
/// election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
#[cfg_attr(feature = "json", serde(rename_all = "UPPERCASE"))]
pub enum Recovery {
    /// The leader is not recovering from an unclean election.
    #[default]
    Recovered,
    /// Set by an unclean election until the new leader's next AlterPartition.
    Recovering,
}

impl Recovery {
    /// The state's name in Kafka.
    pub fn name(self) -> &'static str {
        match self {
            Recovery::Recovered => "RECOVERED",
            Recovery::Recovering => "RECOVERING",
        }
    }
}

/// The controller's state of the partition (`PartitionRegistration`).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct PartitionState {
    /// The replicas in assignment order. The first is the preferred leader.
    pub replicas: Vec<BrokerId>,
    /// In-sync replicas.
    pub isr: BrokerSet,
    /// Eligible leader replicas. A replica that a reassignment removes stays listed, but cannot be
    /// elected: see [`PartitionState::candidates`].
    pub elr: BrokerSet,
    /// The last known ELR. Despite the name, every Kafka release stores at most one broker here:
    /// the last known leader.
    pub last_known_elr: Vec<BrokerId>,
    /// Whether Kafka stores -1 as the last known leader, because it was recorded while there was no
    /// leader. `last_known_elr` is then empty.
    #[cfg_attr(feature = "json", serde(skip))]
    pub last_known_is_nobody: bool,
    /// The leader, or `None` if the partition is offline.
    pub leader: Option<BrokerId>,
    /// The leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch.
    pub partition_epoch: PartitionEpoch,
    /// The leader recovery state (KIP-704).
    pub recovery: Recovery,
    /// Replicas being added by a reassignment.
    pub adding: Vec<BrokerId>,
    /// Replicas being removed by a reassignment.
    pub removing: Vec<BrokerId>,
}

impl PartitionState {
    /// Whether a reassignment is in progress.
    pub fn is_reassigning(&self) -> bool {
        !self.adding.is_empty() || !self.removing.is_empty()
    }

    /// The last known ELR as Kafka stores and prints it.
    pub fn stored_last_known_elr(&self) -> Vec<i64> {
        let ids = self.last_known_elr.iter().map(|id| i64::from(id.0));
        ids.chain(self.last_known_is_nobody.then_some(-1)).collect()
    }

    /// The members of the ISR, and those of the ELR that still have a replica.
    pub fn candidates(&self) -> BrokerSet {
        self.isr.union(&self.elr).minus(&self.stale_elr())
    }

    /// The members of the ELR whose replicas a reassignment has removed.
    pub fn stale_elr(&self) -> BrokerSet {
        self.elr
            .iter()
            .filter(|b| !self.replicas.contains(b))
            .collect()
    }

    /// The assignment without the replicas that a reassignment is adding.
    pub fn original_replicas(&self) -> Vec<BrokerId> {
        self.replicas
            .iter()
            .copied()
            .filter(|b| !self.adding.contains(b))
            .collect()
    }
}
