//! Builds the `Cause` of a partition change: the rule that the controller applied and the values
//! that it read.

use super::Controller;
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::event::{ChangeReason, Election};
use crate::kafka::ids::{BrokerId, BrokerSet, EventId};
use crate::kafka::partition::PartitionState;
use crate::kafka::rules::Rules;

/// The reason, rule and triggering event to report for a partition change.
#[derive(Clone, Copy)]
pub(super) struct ChangeCause {
    /// The reason to report in the `PartitionChanged` event.
    pub reason: ChangeReason,
    /// The protocol rule to report as the change's cause if no leader election took place.
    pub rule: Rule,
    /// The triggering event. `None` means the message or timer being handled.
    pub trigger: Option<EventId>,
}

/// The inputs of an election other than the partition state.
pub(super) struct ElectionInputs {
    min_isr: u32,
    unclean_election: bool,
    replicas: Vec<ReplicaStatus>,
}

/// The parts of a replica's registration that decide whether it can be elected.
struct ReplicaStatus {
    id: BrokerId,
    /// An unregistered broker counts as fenced.
    fenced: bool,
    shutting_down: bool,
}

impl ElectionInputs {
    /// Copies the election inputs from the controller's current state.
    pub fn at(controller: &Controller, rules: &Rules) -> ElectionInputs {
        let replicas = controller.partition.replicas.iter().map(|id| {
            let registration = controller.brokers.get(id);
            let fenced = registration.is_none_or(|r| r.fenced);
            let shutting_down = registration.is_some_and(|r| r.in_controlled_shutdown);
            ReplicaStatus {
                id: *id,
                fenced,
                shutting_down,
            }
        });
        ElectionInputs {
            min_isr: controller.effective_min_isr(),
            unclean_election: controller.unclean_enabled(rules),
            replicas: replicas.collect(),
        }
    }

    /// Builds the explanation of a partition change. It cites the election rule if a leader
    /// election took place. Otherwise it cites the rule that updated the ELR or requested the
    /// change.
    pub fn cause(
        &self,
        before: &PartitionState,
        after: &PartitionState,
        election: Election,
        because: ChangeCause,
    ) -> Cause {
        let preferred = after.replicas.first().copied();
        let seeks_preferred = matches!(
            because.reason,
            ChangeReason::PreferredElection | ChangeReason::LeaderRebalance
        );
        let rule = match election {
            Election::FromIsr if seeks_preferred && after.leader == preferred => {
                Rule::ElectPreferred
            }
            Election::FromIsr => Rule::ElectFromIsr,
            Election::FromElr => Rule::ElectFromElr,
            Election::LastKnownLeader => Rule::ElectLastKnownLeader,
            Election::Unclean => Rule::ElectUnclean,
            Election::NoLeader => Rule::ElectNobody,
            Election::None if because.rule == Rule::AlterPartitionValidation => because.rule,
            Election::None if because.rule == Rule::ClearElr => because.rule,
            Election::None if before.elr != after.elr => Rule::TargetElr,
            Election::None => because.rule,
        };

        let last_known_elr: BrokerSet = before.last_known_elr.iter().copied().collect();
        let mut cause = Cause::of(rule)
            .after(because.trigger)
            .number(Quantity::Leader, before.leader)
            .number(Quantity::ControllerIsr, &before.isr)
            .number(Quantity::Elr, &before.elr)
            .number(Quantity::LastKnownElr, last_known_elr)
            .number(Quantity::MinIsr, self.min_isr)
            .number(Quantity::UncleanElection, self.unclean_election);

        if rule == Rule::ElectPreferred {
            cause = cause.number(Quantity::Preferred, preferred);
        }
        for replica in &self.replicas {
            cause = cause.number(Quantity::Fenced(replica.id), replica.fenced);
            if replica.shutting_down {
                cause = cause.number(Quantity::InControlledShutdown(replica.id), true);
            }
        }
        cause
    }
}
