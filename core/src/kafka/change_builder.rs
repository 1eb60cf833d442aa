//! Builds the controller's change record from the partition state and a target ISR. The builder
//! updates the ELR, elects a leader and tracks the last known leader (`PartitionChangeBuilder`;
//! `kafka-rules.md` 5.1, 5.2, 5.4).

use super::event::Election;
use super::ids::{BrokerId, BrokerSet};
use super::partition::{PartitionState, Recovery};
use super::partition_change::PartitionChange;
use super::reassignment;
use super::rules::{ControllerKind, LastKnownLeader, Rules};

/// The kind of election to hold (`PartitionChangeBuilder.Election`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ElectionType {
    /// Keeps the current leader if it is still eligible. Otherwise elects one from the ISR, or from
    /// the ELR when the ISR is empty.
    #[default]
    Online,
    /// Like `Online`, but tries the preferred leader first.
    Preferred,
    /// Like `Online`, but falls back to any active replica.
    Unclean,
}

/// The result of an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ElectionResult {
    /// The elected leader, or `None` if no replica is eligible.
    pub leader: Option<BrokerId>,
    /// How the leader was chosen: from the ISR, from the ELR, uncleanly and so on.
    pub how: Election,
}

impl ElectionResult {
    /// Whether the election can lose committed records. Electing the last known leader counts as
    /// unclean.
    pub fn unclean(self) -> bool {
        matches!(self.how, Election::Unclean | Election::LastKnownLeader)
    }
}

/// A partition change record, and how its leader was chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BuiltChange {
    /// The `PartitionChangeRecord` to write to the metadata log.
    pub change: PartitionChange,
    /// How the new leader was chosen, or `Election::None` if the leader did not change.
    pub election: Election,
}

/// Builds one partition change. The predicate `F` accepts the brokers that may lead: registered,
/// unfenced and not shutting down.
#[derive(Clone, Debug)]
pub struct PartitionChangeBuilder<'a, F> {
    partition: &'a PartitionState,
    acceptable: F,
    rules: &'a Rules,
    min_isr: u32,
    elr_enabled: bool,
    election: ElectionType,
    target_isr: BrokerSet,
    target_replicas: Vec<BrokerId>,
    target_adding: Vec<BrokerId>,
    target_removing: Vec<BrokerId>,
    target_elr: BrokerSet,
    target_last_known_elr: Vec<BrokerId>,
    target_recovery: Recovery,
    unclean_shutdown: BrokerSet,
}

impl<'a, F: Fn(BrokerId) -> bool> PartitionChangeBuilder<'a, F> {
    /// Creates a builder that changes nothing until a `target_*` method sets a new value. `min_isr`
    /// is the effective min ISR.
    pub fn new(
        partition: &'a PartitionState,
        acceptable: F,
        rules: &'a Rules,
        min_isr: u32,
        elr_enabled: bool,
    ) -> Self {
        PartitionChangeBuilder {
            partition,
            acceptable,
            rules,
            min_isr,
            elr_enabled,
            election: ElectionType::Online,
            target_isr: partition.isr.clone(),
            target_replicas: partition.replicas.clone(),
            target_adding: partition.adding.clone(),
            target_removing: partition.removing.clone(),
            target_elr: partition.elr.clone(),
            target_last_known_elr: partition.last_known_elr.clone(),
            target_recovery: partition.recovery,
            unclean_shutdown: BrokerSet::new(),
        }
    }

    /// Sets the kind of election.
    pub fn election(mut self, election: ElectionType) -> Self {
        self.election = election;
        self
    }

    /// Sets the ISR that the partition should have after the change.
    pub fn target_isr(mut self, isr: BrokerSet) -> Self {
        self.target_isr = isr;
        self
    }

    /// Sets the replica assignment that the partition should have after the change.
    pub fn target_replicas(mut self, replicas: Vec<BrokerId>) -> Self {
        self.target_replicas = replicas;
        self
    }

    /// Sets the replicas that a reassignment is adding.
    pub fn target_adding(mut self, adding: Vec<BrokerId>) -> Self {
        self.target_adding = adding;
        self
    }

    /// Sets the replicas that a reassignment is removing.
    pub fn target_removing(mut self, removing: Vec<BrokerId>) -> Self {
        self.target_removing = removing;
        self
    }

    /// Sets the target leader recovery state (KIP-704), as given in an AlterPartition request.
    pub fn target_recovery(mut self, recovery: Recovery) -> Self {
        self.target_recovery = recovery;
        self
    }

    /// Sets the brokers that shut down uncleanly, which the change removes from the ELR.
    pub fn unclean_shutdown(mut self, brokers: BrokerSet) -> Self {
        self.unclean_shutdown = brokers;
        self
    }

    /// Returns the result of an election with the target replicas, ISR and ELR, without changing
    /// any state (`electLeader`).
    pub fn elect(&self) -> ElectionResult {
        let current = self.partition.leader.filter(|b| self.is_valid(*b));
        let in_order = || {
            self.target_replicas
                .iter()
                .copied()
                .find(|b| self.is_valid(*b))
        };
        let preferred = match self.election {
            ElectionType::Preferred => self.target_replicas.first().copied(),
            _ => None,
        };
        let valid = preferred
            .filter(|b| self.is_valid(*b))
            .or(current)
            .or_else(in_order);
        if let Some(leader) = valid {
            let how = if self.target_isr.contains(leader) {
                Election::FromIsr
            } else {
                Election::FromElr
            };
            return ElectionResult {
                leader: Some(leader),
                how,
            };
        }

        if let Some(leader) = self.last_known_leader() {
            return ElectionResult {
                leader: Some(leader),
                how: Election::LastKnownLeader,
            };
        }

        let any = match self.election {
            ElectionType::Unclean => self
                .target_replicas
                .iter()
                .copied()
                .find(|b| (self.acceptable)(*b)),
            _ => None,
        };
        ElectionResult {
            leader: any,
            how: any.map_or(Election::NoLeader, |_| Election::Unclean),
        }
    }

    /// Builds the partition change, running the same steps as Kafka in the same order. Returns
    /// `None` if nothing changes.
    pub fn build(mut self) -> Option<BuiltChange> {
        let mut change = PartitionChange::default();
        self.complete_reassignment();
        self.populate_target_elr();
        let election = self.try_election(&mut change);

        self.bump_epoch_for_removed_replica(&mut change);
        self.record_elr(&mut change);
        self.record_isr(&mut change);
        self.bump_epoch_for_isr_shrink(&mut change);
        self.record_last_known_leader(&mut change);
        self.record_assignment(&mut change);
        if self.target_recovery != self.partition.recovery {
            change.recovery = Some(self.target_recovery);
        }

        (!change.is_no_op()).then_some(BuiltChange { change, election })
    }

    /// Whether a broker can be elected cleanly: it must be active, and in the ISR or, if that is
    /// empty, in the ELR (`isValidNewLeader`).
    fn is_valid(&self, broker: BrokerId) -> bool {
        let member = self.target_isr.contains(broker)
            || (self.target_isr.is_empty() && self.target_elr.contains(broker));
        member && (self.acceptable)(broker)
    }

    /// Returns the last known leader if it can be elected (`canElectLastKnownLeader`). The ISR and
    /// ELR must both be empty, but unclean election does not have to be enabled.
    fn last_known_leader(&self) -> Option<BrokerId> {
        let remembered = self.elr_enabled && self.rules.last_known_leader != LastKnownLeader::Off;
        if !remembered || !self.target_isr.is_empty() || !self.target_elr.is_empty() {
            return None;
        }

        let [leader] = self.partition.last_known_elr.as_slice() else {
            return None;
        };

        // No release checks that the broker still has a replica, and Kafka 4.0 does not check that
        // it is active (KAFKA-19522). The model never elects one that fails both checks.
        let is_unchecked =
            !self.rules.last_known_leader_must_be_live && self.target_replicas.contains(leader);
        ((self.acceptable)(*leader) || is_unchecked).then_some(*leader)
    }

    fn complete_reassignment(&mut self) {
        let Some(done) = reassignment::complete(
            self.rules.reassignment_completion(),
            &self.target_replicas,
            &self.target_adding,
            &self.target_removing,
            &self.target_isr,
        ) else {
            return;
        };
        self.target_replicas = done.replicas;
        self.target_isr = done.isr;
        self.target_adding.clear();
        self.target_removing.clear();
    }

    /// Replicas that leave the ISR join the ELR if the new ISR is below min ISR
    /// (`maybePopulateTargetElr`).
    fn populate_target_elr(&mut self) {
        if !self.elr_enabled {
            return;
        }
        if self.target_isr.len() as u64 >= u64::from(self.min_isr) {
            self.target_elr = BrokerSet::new();
            self.target_last_known_elr.clear();
            return;
        }

        // This includes the replicas that a reassignment removes.
        let candidates = self.target_elr.union(&self.partition.isr);
        self.target_elr = candidates
            .minus(&self.target_isr)
            .minus(&self.unclean_shutdown);

        let known: BrokerSet = self.target_last_known_elr.iter().copied().collect();
        self.target_last_known_elr = candidates
            .union(&known)
            .minus(&self.target_isr)
            .minus(&self.target_elr)
            .iter()
            .collect();
    }

    fn try_election(&mut self, change: &mut PartitionChange) -> Election {
        let result = self.elect();
        if result.leader == self.partition.leader {
            return Election::None;
        }

        change.leader = Some(result.leader);
        let Some(winner) = result.leader else {
            return result.how;
        };

        let alone: BrokerSet = [winner].into_iter().collect();
        if self.target_elr.remove(winner) {
            self.target_isr = alone.clone();
        }
        if result.unclean() {
            change.isr = Some(alone);
            if self.partition.recovery != Recovery::Recovering && self.rules.leader_recovery {
                change.recovery = Some(Recovery::Recovering);
            }
        }
        result.how
    }

    /// Bumps the leader epoch when a replica is removed, so that brokers notice the removal.
    /// Setting `change.leader` causes the bump, even if the leader is the same.
    fn bump_epoch_for_removed_replica(&self, change: &mut PartitionChange) {
        let old = &self.partition.replicas;
        let removed = old.iter().any(|b| !self.target_replicas.contains(b));
        if change.leader.is_none() && removed {
            change.leader = Some(self.partition.leader);
        }
    }

    fn record_elr(&mut self, change: &mut PartitionChange) {
        // Only an unclean election can have set `change.isr` before this point.
        let unclean = change.isr.is_some();
        if unclean || !self.elr_enabled {
            self.target_elr = BrokerSet::new();
            self.target_last_known_elr.clear();
        }

        if self.target_elr != self.partition.elr {
            change.elr = Some(self.target_elr.clone());
        }

        // In the other modes the field holds the last leader, set by `record_last_known_leader`.
        let off = self.rules.last_known_leader == LastKnownLeader::Off;
        if off && self.target_last_known_elr != self.partition.last_known_elr {
            change.last_known_elr = Some(self.target_last_known_elr.clone());
        }
    }

    /// Adds the target ISR to `change` if it differs from the current ISR. With ELR off, an empty
    /// ISR is never written: the last member stays listed while the partition has no leader.
    fn record_isr(&self, change: &mut PartitionChange) {
        let may_be_written = self.elr_enabled || !self.target_isr.is_empty();
        if change.isr.is_none() && may_be_written && self.target_isr != self.partition.isr {
            change.isr = Some(self.target_isr.clone());
        }
    }

    /// Before metadata version 3.6, an ISR shrink bumps the leader epoch so that brokers notice it
    /// (KAFKA-15021).
    fn bump_epoch_for_isr_shrink(&self, change: &mut PartitionChange) {
        let Some(isr) = &change.isr else { return };
        let shrinks = self.partition.isr.iter().any(|b| !isr.contains(b));
        // With ZooKeeper, an ISR shrink by the leader bumps only the znode version, not the leader
        // epoch.
        let bumps = self.rules.leader_epoch_bump_on_isr_shrink
            && self.rules.controller == ControllerKind::KRaft;
        if bumps && change.leader.is_none() && shrinks {
            change.leader = Some(self.partition.leader);
        }
    }

    /// Stores the last leader when the partition goes offline, and clears it after an election
    /// (`maybeUpdateLastKnownLeader`).
    fn record_last_known_leader(&self, change: &mut PartitionChange) {
        if !self.elr_enabled {
            return;
        }

        let known = self.partition.stored_last_known_elr();
        let previous = self.partition.leader;
        let becomes_leaderless = match self.rules.last_known_leader {
            LastKnownLeader::Off => return,
            LastKnownLeader::ByLeader => change.leader == Some(None) && known.is_empty(),
            LastKnownLeader::ByEmptyIsr => {
                let emptied = change.isr.as_ref().is_some_and(BrokerSet::is_empty);
                emptied && known != [previous.map_or(-1, |id| i64::from(id.0))]
            }
        };
        let has_leader = match change.leader {
            Some(leader) => leader.is_some(),
            // Up to Kafka 4.1, a change that keeps the current leader also clears the last known
            // leader.
            None => {
                self.rules.last_known_leader == LastKnownLeader::ByEmptyIsr && previous.is_some()
            }
        };

        if becomes_leaderless {
            change.last_known_elr = Some(previous.into_iter().collect());
            change.last_known_is_nobody = previous.is_none();
        } else if has_leader && !known.is_empty() {
            change.last_known_elr = Some(Vec::new());
        }
    }

    fn record_assignment(&self, change: &mut PartitionChange) {
        let changed =
            |target: &Vec<BrokerId>, old: &Vec<BrokerId>| (target != old).then(|| target.clone());
        if !self.target_replicas.is_empty() {
            change.replicas = changed(&self.target_replicas, &self.partition.replicas);
        }
        change.adding = changed(&self.target_adding, &self.partition.adding);
        change.removing = changed(&self.target_removing, &self.partition.removing);
    }
}
