//! Starting and cancelling a reassignment (KIP-455). `PartitionChangeBuilder` handles its
//! completion. The ZooKeeper controller's rules are in `zookeeper.rs`.

use super::{Controller, Exclusions, Step, because};
use crate::kafka::cause::Rule;
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{ChangeReason, Election};
use crate::kafka::ids::{BrokerId, BrokerSet};
use crate::kafka::sink::Sink;

impl Controller {
    /// Starts moving the partition to `target`
    /// (`ReplicationControlManager.changePartitionReassignment`).
    ///
    /// # Errors
    /// INVALID_REPLICA_ASSIGNMENT for an empty target, an unknown broker or, with ZooKeeper, an
    /// added broker that is not alive; UNKNOWN_SERVER_ERROR if an added broker would be elected;
    /// REQUEST_TIMED_OUT if the controller is down.
    pub fn reassign<S: Sink>(
        &mut self,
        context: &Context<'_>,
        target: &[BrokerId],
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        let start = |controller: &mut Controller, step: &mut Step<'_, S>| {
            controller.start_reassignment(step, target)
        };
        self.act(context, sink, start)
            .unwrap_or(Err(KafkaError::RequestTimedOut))
    }

    /// Returns to the original replicas (`ReplicationControlManager.cancelPartitionReassignment`).
    ///
    /// # Errors
    /// NO_REASSIGNMENT_IN_PROGRESS; with KRaft, INVALID_REPLICA_ASSIGNMENT if no original replica
    /// is in the ISR and unclean election is off; REQUEST_TIMED_OUT if the controller is down.
    pub fn cancel_reassignment<S: Sink>(
        &mut self,
        context: &Context<'_>,
        sink: &mut S,
    ) -> Result<(), KafkaError> {
        self.act(context, sink, Controller::revert)
            .unwrap_or(Err(KafkaError::RequestTimedOut))
    }

    fn start_reassignment<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        target: &[BrokerId],
    ) -> Result<(), KafkaError> {
        if target.is_empty() || target.iter().any(|b| !self.brokers.contains_key(b)) {
            return Err(KafkaError::InvalidReplicaAssignment);
        }

        if step.zookeeper() {
            return self.zookeeper_reassign(step, target, ChangeReason::Reassignment);
        }

        let current: BrokerSet = self.partition.replicas.iter().copied().collect();
        let wanted: BrokerSet = target.iter().copied().collect();
        let adding = wanted.minus(&current);
        let removing = current.minus(&wanted);
        let replicas = target.iter().copied().chain(removing.iter()).collect();

        let mut builder = self
            .builder(step.rules, Exclusions::default())
            .target_replicas(replicas);
        // As in Kafka, if there are no replicas to add, the `adding` list of a reassignment in
        // progress is kept. The same applies to `removing`.
        if !adding.is_empty() {
            builder = builder.target_adding(adding.iter().collect());
        }
        if !removing.is_empty() {
            builder = builder.target_removing(removing.iter().collect());
        }

        let built = builder.build();
        self.check_winner(built.as_ref())?;
        let why = because(ChangeReason::Reassignment, Rule::Reassignment, None);
        self.commit(step, built, why);
        Ok(())
    }

    /// Restores the original assignment (`PartitionReassignmentRevert`).
    fn revert<S: Sink>(&mut self, step: &mut Step<'_, S>) -> Result<(), KafkaError> {
        if !self.partition.is_reassigning() {
            return Err(KafkaError::NoReassignmentInProgress);
        }

        let replicas = self.partition.original_replicas();
        if step.zookeeper() {
            // This is an ordinary reassignment, which checks no ISR
            // (`KafkaController.maybeBuildReassignment`).
            return self.zookeeper_reassign(step, &replicas, ChangeReason::ReassignmentCancelled);
        }

        let mut isr: BrokerSet = self
            .partition
            .isr
            .iter()
            .filter(|b| replicas.contains(b))
            .collect();
        let unclean = isr.is_empty();
        if unclean {
            match replicas.first() {
                Some(&first) if self.unclean_enabled(step.rules) => isr.insert(first),
                _ => return Err(KafkaError::InvalidReplicaAssignment),
            };
        }

        let mut built = self
            .builder(step.rules, Exclusions::default())
            .election(self.default_election(step.rules))
            .target_isr(isr)
            .target_replicas(replicas)
            .target_adding(Vec::new())
            .target_removing(Vec::new())
            .build();
        // The builder cannot tell that the ISR's only member was forced into it above.
        if let Some(built) = &mut built
            && unclean
            && built.election == Election::FromIsr
        {
            built.election = Election::Unclean;
        }

        let why = because(
            ChangeReason::ReassignmentCancelled,
            Rule::Reassignment,
            None,
        );
        self.commit(step, built, why);
        Ok(())
    }
}
