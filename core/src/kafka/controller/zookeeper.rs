//! The ZooKeeper controller, modelled only as far as needed to match recordings of real clusters
//! (`kafka-rules.md` 5.8). It has no ELR. Here `fenced` means that a broker is not registered in
//! ZooKeeper. Every ISR or leader change by the controller bumps the leader epoch. An ISR change by
//! the leader bumps only the partition epoch (znode version).

use super::{BrokerState, Controller, Step, because};
use crate::kafka::cause::{Cause, Rule};
use crate::kafka::change_builder::BuiltChange;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, Election, EventKind};
use crate::kafka::ids::{BrokerId, BrokerSet, EventId};
use crate::kafka::message::HeartbeatRequest;
use crate::kafka::partition::Recovery;
use crate::kafka::partition_change::PartitionChange;
use crate::kafka::release::Feature;
use crate::kafka::rules::Rules;
use crate::kafka::sink::Sink;
use crate::kafka::topic::ElectionKind;

/// The result of an election for a partition that has no live leader.
pub(super) struct OfflineElection {
    isr: BrokerSet,
    pub winner: Option<BrokerId>,
    how: Election,
}

impl Controller {
    /// Removes a failed broker from the ISR and replaces it as leader
    /// (`KafkaController.onBrokerFailure`). The last ISR member stays listed, except before 1.1
    /// with unclean election on.
    pub(super) fn zookeeper_broker_failed<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        reason: ChangeReason,
        trigger: Option<EventId>,
    ) {
        self.removed_leader = None;

        // The controller runs on a broker, so when the last broker stops, no controller is left to
        // update the partition. That broker stays listed as leader. Observed on 0.10.2.2 to 2.0.1.
        let is_last = self.brokers.iter().all(|(id, r)| *id == broker || r.fenced);
        if is_last || !step.has_controller {
            return;
        }

        let mut isr = self.partition.isr.without(broker);
        let keeps_last = step.settings.release.has(Feature::LastIsrMemberKept)
            || !self.unclean_enabled(step.rules);
        if isr.is_empty() && keeps_last {
            isr = self.partition.isr.clone();
        }

        let leader = self.partition.leader;
        let built = match leader {
            Some(leader) if leader != broker => self.zookeeper_change(step.rules, isr, None),
            _ => {
                let OfflineElection { isr, winner, how } =
                    self.choose_offline_partition_leader(step.rules, isr);
                self.zookeeper_change(step.rules, isr, Some((winner, how)))
            }
        };
        self.commit(step, built, because(reason, Rule::Fence, trigger));
    }

    /// Holds an election when a broker returns, if there is no live leader
    /// (`KafkaController.onBrokerStartup`).
    pub(super) fn zookeeper_broker_started<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        cause: Cause,
    ) {
        let kind = EventKind::BrokerUnfenced {
            broker,
            skipped_for_new_disk: false,
        };
        let trigger = step.sink.event(|| (kind, cause));

        // A newly elected controller also replaces a leader that is listed but dead
        // (`PartitionStateMachine.triggerOnlinePartitionStateChange`).
        let leader_lives = |leader| leader != broker && self.is_active(leader);
        if self.partition.leader.is_some_and(leader_lives) || self.removed_leader.is_some() {
            return;
        }

        let built = self.zookeeper_offline_election(step);
        let reason = ChangeReason::Unfenced(broker);
        self.commit(step, built, because(reason, Rule::Unfence, trigger));
    }

    /// Builds the change for a partition that has no live leader.
    pub(super) fn zookeeper_offline_election<S>(&self, step: &Step<'_, S>) -> Option<BuiltChange> {
        let OfflineElection { isr, winner, how } =
            self.choose_offline_partition_leader(step.rules, self.partition.isr.clone());
        if winner.is_none() && !step.settings.release.has(Feature::AbsentLeaderCleared) {
            // No replica can be elected. In this release ZooKeeper keeps listing the dead leader,
            // although clients see no leader.
            return None;
        }
        self.zookeeper_change(step.rules, isr, Some((winner, how)))
    }

    /// Elects a leader for an offline partition as soon as its topic enables unclean election, as
    /// Kafka does from 2.1.
    pub(super) fn zookeeper_elect_after_enabling_unclean<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        trigger: Option<EventId>,
    ) {
        let is_online = self.partition.leader.is_some_and(|id| self.is_active(id))
            || self.removed_leader.is_some();
        if is_online
            || !step
                .settings
                .release
                .has(Feature::ElectionOnEnablingUnclean)
        {
            return;
        }
        let built = self.zookeeper_election(step.rules, ElectionKind::Unclean);
        let why = because(ChangeReason::UncleanElection, Rule::AlterConfig, trigger);
        self.commit(step, built, why);
    }

    /// Starts a reassignment from the original replicas to `target`, in place of any in progress
    /// (`KafkaController.onPartitionReassignment`).
    ///
    /// The added replicas that `target` lacks are removed at once, even the leader. Only a
    /// reassignment that is already complete elects a successor (KAFKA-14808).
    pub(super) fn zookeeper_reassign<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        target: &[BrokerId],
        reason: ChangeReason,
    ) -> Result<(), KafkaError> {
        let without = |list: &[BrokerId], others: &[BrokerId]| -> Vec<BrokerId> {
            list.iter()
                .copied()
                .filter(|b| !others.contains(b))
                .collect()
        };
        let original = self.partition.original_replicas();
        let mut adding = without(target, &original);
        let mut removing = without(&original, target);

        let release = step.settings.release;
        if release.has(Feature::AddedReplicasMustBeAlive)
            && adding.iter().any(|b| !self.is_active(*b))
        {
            return Err(KafkaError::InvalidReplicaAssignment);
        }
        // Before KIP-455, the controller ignores a request for the present assignment
        // (`KafkaController.maybeTriggerPartitionReassignment`).
        if !release.has(Feature::CancelReassignment) && target == original {
            return Ok(());
        }

        let is_complete = (adding.is_empty() && removing.is_empty())
            || target.iter().all(|b| self.partition.isr.contains(*b));
        if is_complete {
            adding.clear();
            removing.clear();
        }
        let replicas = [target, &removing].concat();
        let isr = self.partition.isr.iter();
        let isr: BrokerSet = isr.filter(|b| replicas.contains(b)).collect();

        let before = self.partition.leader;
        let mut leader = before.filter(|b| replicas.contains(b));
        if is_complete && !leader.is_some_and(|b| self.is_active(b)) {
            let mut candidates = target.iter().copied();
            leader = candidates
                .find(|b| isr.contains(*b) && self.is_active(*b))
                .or(leader);
        }
        let election = match leader {
            _ if leader == before => Election::None,
            Some(_) => Election::FromIsr,
            None => {
                self.removed_leader = before;
                Election::NoLeader
            }
        };

        let change = PartitionChange {
            // Set even if unchanged, because that bumps the leader epoch
            // (`KafkaController.updateLeaderEpochAndSendRequest`).
            leader: Some(leader),
            isr: Some(isr),
            // ZooKeeper has no ELR, but a start section can name one with a removed replica.
            elr: Some(BrokerSet::new()),
            replicas: Some(replicas),
            adding: Some(adding),
            removing: Some(removing),
            ..PartitionChange::default()
        };
        let why = because(reason, Rule::Reassignment, None);
        self.commit(step, Some(BuiltChange { change, election }), why);
        Ok(())
    }

    /// Keeps a ZooKeeper session alive or renews an expired one
    /// (`KafkaHealthcheck.handleNewSession`). A controlled shutdown ends the session immediately
    /// (`KafkaController.doControlledShutdown`).
    pub(super) fn zookeeper_heartbeat<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        request: &HeartbeatRequest,
    ) -> BrokerState {
        let broker = request.broker;
        let Some(registration) = self.brokers.get_mut(&broker) else {
            return BrokerState::Fenced;
        };

        if request.want_shut_down {
            if !registration.fenced {
                let cause = Cause::of(Rule::ControlledShutdown);
                let kind = EventKind::ControlledShutdownBegan { broker };
                let began = step.sink.event(|| (kind, cause));
                let cause = Cause::of(Rule::ShutdownNow).after(began);
                self.fence_now(step, broker, false, cause);
            }
            return BrokerState::ShutdownNow;
        }

        if registration.fenced && !registration.kept_fenced && !request.want_fence {
            registration.fenced = false;
            self.advance_offset();
            self.zookeeper_broker_started(step, broker, Cause::of(Rule::Registration));
            return BrokerState::Unfenced;
        }

        if registration.fenced {
            BrokerState::Fenced
        } else {
            BrokerState::Unfenced
        }
    }

    /// Builds the change for a requested election. The preferred leader, or a leader chosen by the
    /// script, must be live and in the ISR.
    pub(super) fn zookeeper_election(
        &self,
        rules: &Rules,
        kind: ElectionKind,
    ) -> Option<BuiltChange> {
        let isr = self.partition.isr.clone();
        let wanted = match kind {
            ElectionKind::Preferred => self.partition.replicas.first().copied(),
            ElectionKind::Named(winner) => Some(winner),
            ElectionKind::Unclean => {
                let (winner, how, isr) = match self.first_live(|b| isr.contains(b)) {
                    Some(member) => (member, Election::FromIsr, isr),
                    None => {
                        let replica = self.first_live(|_| true)?;
                        (replica, Election::Unclean, [replica].into_iter().collect())
                    }
                };
                return self.zookeeper_change(rules, isr, Some((Some(winner), how)));
            }
        };

        let winner = wanted.filter(|b| isr.contains(*b) && self.is_active(*b))?;
        self.zookeeper_change(rules, isr, Some((Some(winner), Election::FromIsr)))
    }

    /// Returns the new ISR, leader and election type without applying them. Picks the first live
    /// ISR member in assignment order (`OfflinePartitionLeaderElectionStrategy`). An unclean
    /// election picks the first live replica, which becomes the whole ISR.
    pub(super) fn choose_offline_partition_leader(
        &self,
        rules: &Rules,
        isr: BrokerSet,
    ) -> OfflineElection {
        if let Some(winner) = self.first_live(|b| isr.contains(b)) {
            let live = isr.iter().filter(|b| self.is_active(*b)).collect();
            return OfflineElection {
                isr: live,
                winner: Some(winner),
                how: Election::FromIsr,
            };
        }

        match self.first_live(|_| true) {
            Some(winner) if self.unclean_enabled(rules) => OfflineElection {
                isr: [winner].into_iter().collect(),
                winner: Some(winner),
                how: Election::Unclean,
            },
            _ => OfflineElection {
                isr,
                winner: None,
                how: Election::NoLeader,
            },
        }
    }

    /// The first active replica, in assignment order, that `qualifies` accepts.
    fn first_live(&self, qualifies: impl Fn(BrokerId) -> bool) -> Option<BrokerId> {
        let replicas = self.partition.replicas.iter().copied();
        replicas
            .filter(|b| self.is_active(*b))
            .find(|b| qualifies(*b))
    }

    /// Builds the change for a new ISR and an optional election result. Returns `None` if nothing
    /// changes.
    /// `elected` is `None` if no election was held. Its broker is `None` if nobody won.
    fn zookeeper_change(
        &self,
        rules: &Rules,
        isr: BrokerSet,
        elected: Option<(Option<BrokerId>, Election)>,
    ) -> Option<BuiltChange> {
        let (leader, how) = elected.unwrap_or((self.partition.leader, Election::None));
        let leader_changed = leader != self.partition.leader;
        let isr = (isr != self.partition.isr).then_some(isr);
        if !leader_changed && isr.is_none() {
            return None;
        }

        let change = PartitionChange {
            // Set even if unchanged, because that bumps the leader epoch.
            leader: Some(leader),
            isr,
            // Leader recovery (KIP-704) applies with ZooKeeper as well as with KRaft
            // (`Election.leaderForOffline`).
            recovery: (how == Election::Unclean && rules.leader_recovery)
                .then_some(Recovery::Recovering),
            ..PartitionChange::default()
        };
        let election = if leader_changed { how } else { Election::None };
        Some(BuiltChange { change, election })
    }
}
