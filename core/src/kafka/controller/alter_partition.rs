//! AlterPartition: the leader proposes an ISR, the controller decides (`kafka-rules.md` 3.4).

use super::{Controller, Exclusions, Step, because};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, EventKind};
use crate::kafka::ids::{BrokerEpoch, BrokerId, BrokerSet};
use crate::kafka::message::{AlterPartitionRequest, AlterPartitionResponse};
use crate::kafka::partition::Recovery;
use crate::kafka::rules::Rules;
use crate::kafka::sink::Sink;

impl Controller {
    /// Validates and commits a proposed ISR (`ReplicationControlManager.alterPartition`). An error
    /// means that nothing was committed, except for NEW_LEADER_ELECTED: the new ISR was committed
    /// and completed a reassignment, which changed the leader.
    pub(super) fn alter_partition<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        request: &AlterPartitionRequest,
    ) -> AlterPartitionResponse {
        if let Err(refusal) = self.validate(step.rules, request) {
            let error = step.rules.isr_change_error(refusal.error);
            let broker = request.broker;
            step.sink.event(|| {
                let kind = EventKind::AlterPartitionRefused { broker, error };
                (kind, self.refusal_cause(request, &refusal))
            });
            return self.alter_partition_response(Some(error));
        }

        let built = self
            .builder(step.rules, Exclusions::default())
            .election(self.default_election(step.rules))
            .target_isr(request.isr.iter().map(|(id, _)| *id).collect())
            .target_recovery(request.recovery)
            .build();
        let Some(built) = built else {
            return self.alter_partition_response(None);
        };

        let leader_changed =
            matches!(built.change.leader, Some(leader) if leader != Some(request.broker));
        let reason = ChangeReason::AlterPartition(request.broker);
        let why = because(reason, Rule::AlterPartitionValidation, None);
        self.commit(step, Some(built), why);

        if leader_changed && step.zookeeper() {
            // With ZooKeeper, the leader's ISR write succeeds. The controller elects the new leader
            // afterwards, and the old leader learns of that from metadata.
            return AlterPartitionResponse {
                error: None,
                leader: Some(request.broker),
                leader_epoch: request.leader_epoch,
                partition_epoch: request.partition_epoch,
                isr: request.isr.iter().map(|(id, _)| *id).collect(),
                recovery: request.recovery,
            };
        }

        let release = step.settings.release;
        self.alter_partition_response(
            leader_changed.then(|| release.error_for(KafkaError::NewLeaderElected)),
        )
    }

    /// Runs the checks of `validateAlterPartitionData` in Kafka's order.
    fn validate(&self, rules: &Rules, request: &AlterPartitionRequest) -> Result<(), Refusal> {
        let refuse = |error| {
            Err(Refusal {
                error,
                member: None,
            })
        };

        let partition = &self.partition;
        let registered = self.brokers.get(&request.broker).map(|r| r.epoch);
        if registered != Some(request.broker_epoch) {
            return refuse(KafkaError::StaleBrokerEpoch);
        }

        // A broker can know a newer epoch only if another controller has taken over.
        if request.leader_epoch > partition.leader_epoch
            || request.partition_epoch > partition.partition_epoch
        {
            return refuse(KafkaError::NotController);
        }
        if request.leader_epoch < partition.leader_epoch {
            return refuse(KafkaError::FencedLeaderEpoch);
        }
        if partition.leader != Some(request.broker) {
            return refuse(KafkaError::InvalidRequest);
        }
        if request.partition_epoch < partition.partition_epoch {
            return refuse(KafkaError::InvalidUpdateVersion);
        }

        let isr: BrokerSet = request.isr.iter().map(|(id, _)| *id).collect();
        let duplicates = isr.len() != request.isr.len();
        let unassigned = isr.iter().any(|b| !partition.replicas.contains(&b));
        if duplicates || unassigned || !isr.contains(request.broker) {
            return refuse(KafkaError::InvalidRequest);
        }

        // A recovering leader must be alone in the ISR, and cannot start to recover again
        // (KIP-704).
        let recovering = request.recovery == Recovery::Recovering;
        if recovering && (isr.len() > 1 || partition.recovery == Recovery::Recovered) {
            return refuse(KafkaError::InvalidRequest);
        }

        let ineligible = request
            .isr
            .iter()
            .find(|(id, epoch)| !self.may_join(rules, *id, *epoch));
        match ineligible {
            None => Ok(()),
            Some((id, epoch)) => Err(Refusal {
                error: KafkaError::IneligibleReplica,
                member: Some((*id, *epoch)),
            }),
        }
    }

    /// Whether a broker may be in the ISR (`ineligibleReplicasForIsr`). It must be active
    /// (KIP-841), and `epoch`, if given, must match its registration (KIP-903).
    fn may_join(&self, rules: &Rules, broker: BrokerId, epoch: Option<BrokerEpoch>) -> bool {
        let Some(registration) = self.brokers.get(&broker) else {
            return !rules.fenced_kept_out_of_isr;
        };
        let live = registration.is_active() || !rules.fenced_kept_out_of_isr;
        let epoch_matches =
            epoch.is_none_or(|e| e == registration.epoch) || !rules.checks_broker_epoch();
        live && epoch_matches
    }

    fn refusal_cause(&self, request: &AlterPartitionRequest, refusal: &Refusal) -> Cause {
        let proposed_isr: BrokerSet = request.isr.iter().map(|(id, _)| *id).collect();
        let partition = &self.partition;
        let Some((member, epoch)) = refusal.member else {
            let registered = self.brokers.get(&request.broker).map(|r| r.epoch);
            return Cause::of(Rule::AlterPartitionValidation)
                .number(Quantity::MaximalIsr(request.broker), proposed_isr)
                .number(Quantity::RequestEpoch, request.leader_epoch)
                .number(Quantity::LeaderEpoch, partition.leader_epoch)
                .number(Quantity::RequestEpoch, request.partition_epoch)
                .number(Quantity::PartitionEpoch, partition.partition_epoch)
                .number(Quantity::RequestEpoch, request.broker_epoch)
                .number(Quantity::BrokerEpoch(request.broker), registered)
                .number(Quantity::Leader, partition.leader);
        };

        let registration = self.brokers.get(&member);
        let shutting_down = registration.is_some_and(|r| r.in_controlled_shutdown);
        Cause::of(Rule::IneligibleReplica)
            .number(Quantity::MaximalIsr(request.broker), proposed_isr)
            .number(
                Quantity::Fenced(member),
                registration.is_none_or(|r| r.fenced),
            )
            .number(Quantity::InControlledShutdown(member), shutting_down)
            .number(Quantity::RequestEpoch, epoch)
            .number(Quantity::BrokerEpoch(member), registration.map(|r| r.epoch))
    }

    fn alter_partition_response(&self, error: Option<KafkaError>) -> AlterPartitionResponse {
        let partition = &self.partition;
        AlterPartitionResponse {
            error,
            leader: partition.leader,
            leader_epoch: partition.leader_epoch,
            partition_epoch: partition.partition_epoch,
            isr: partition.isr.clone(),
            recovery: partition.recovery,
        }
    }

    /// Proposes `isr` as if the leader had sent AlterPartition with the current epochs. Scenario
    /// scripts use this to force an ISR change. The leader learns the result from metadata.
    ///
    /// # Errors
    ///
    /// Any AlterPartition error, or LEADER_NOT_AVAILABLE if there is no leader.
    pub fn propose<S: Sink>(
        &mut self,
        context: &Context<'_>,
        isr: &BrokerSet,
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        let leader = self
            .partition
            .leader
            .ok_or(KafkaError::LeaderNotAvailable)?;
        let registration = self.brokers.get(&leader);
        let request = AlterPartitionRequest {
            broker: leader,
            broker_epoch: registration.map(|r| r.epoch).unwrap_or_default(),
            leader_epoch: self.partition.leader_epoch,
            partition_epoch: self.partition.partition_epoch,
            isr: isr.iter().map(|id| (id, None)).collect(),
            recovery: Recovery::Recovered,
        };

        let response = self
            .act(context, sink, |controller, step| {
                controller.alter_partition(step, &request)
            })
            .ok_or(KafkaError::RequestTimedOut)?;
        response.error.map_or(Ok(()), Err)
    }
}

/// The reason for rejecting an ISR proposal.
struct Refusal {
    error: KafkaError,
    /// The proposed ISR member that is not eligible, and the broker epoch that the request gave for
    /// it.
    member: Option<(BrokerId, Option<BrokerEpoch>)>,
}
