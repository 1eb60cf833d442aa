//! The controller's `PartitionChangeRecord`, and how it is applied to the partition state.

use super::ids::{BrokerId, BrokerSet};
use super::partition::{PartitionState, Recovery};

/// `PartitionChangeRecord`: the fields that change; a field that is `None` stays as it was.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PartitionChange {
    /// The new leader. Setting this field bumps the leader epoch, even if the leader is the same.
    /// `Some(None)` leaves the partition without a leader.
    pub leader: Option<Option<BrokerId>>,
    /// The new ISR, if it changes.
    pub isr: Option<BrokerSet>,
    /// The new ELR, if it changes.
    pub elr: Option<BrokerSet>,
    /// The new last known ELR, if it changes.
    pub last_known_elr: Option<Vec<BrokerId>>,
    /// Whether an empty `last_known_elr` stands for -1. See [`PartitionState::last_known_is_nobody`].
    pub last_known_is_nobody: bool,
    /// The new replica assignment, if it changes.
    pub replicas: Option<Vec<BrokerId>>,
    /// The replicas that a reassignment is adding, if that list changes.
    pub adding: Option<Vec<BrokerId>>,
    /// The replicas that a reassignment is removing, if that list changes.
    pub removing: Option<Vec<BrokerId>>,
    /// The new leader recovery state (KIP-704), if it changes.
    pub recovery: Option<Recovery>,
}

impl PartitionChange {
    /// Whether the record changes nothing (`PartitionChangeBuilder.changeRecordIsNoOp`).
    pub fn is_no_op(&self) -> bool {
        *self == PartitionChange::default()
    }

    /// Applies the change (`PartitionRegistration.merge`). Increments the partition epoch, and the
    /// leader epoch if the leader field is set.
    pub fn merge_into(&self, before: &PartitionState) -> PartitionState {
        let mut after = before.clone();
        after.partition_epoch = before.partition_epoch.next();
        if let Some(leader) = self.leader {
            after.leader = leader;
            after.leader_epoch = before.leader_epoch.next();
        }
        after.isr = self.isr.clone().unwrap_or(after.isr);
        after.elr = self.elr.clone().unwrap_or(after.elr);
        if let Some(known) = &self.last_known_elr {
            after.last_known_elr = known.clone();
            after.last_known_is_nobody = self.last_known_is_nobody;
        }
        after.replicas = self.replicas.clone().unwrap_or(after.replicas);
        after.adding = self.adding.clone().unwrap_or(after.adding);
        after.removing = self.removing.clone().unwrap_or(after.removing);
        after.recovery = self.recovery.unwrap_or(after.recovery);
        after
    }
}
