//! Builds the `Cause` of a partition change: the rule that the controller applied and the values
//! that it read.

use super::Controller;
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::event::{ChangeReason, Election};
use crate::kafka::ids::{BrokerSet, EventId};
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

impl Controller {
    /// Explains a change from the current partition state to `after`. It cites the election rule
    /// if a leader election took place, and otherwise the rule that updated the ELR or requested
    /// the change.
    pub(super) fn explain_change(
        &self,
        rules: &Rules,
        after: &PartitionState,
        election: Election,
        because: ChangeCause,
    ) -> Cause {
        let before = &self.partition;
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
            .number(Quantity::MinIsr, self.effective_min_isr())
            .number(Quantity::UncleanElection, self.unclean_enabled(rules));

        if rule == Rule::ElectPreferred {
            cause = cause.number(Quantity::Preferred, preferred);
        }
        for &id in &before.replicas {
            // An unregistered broker counts as fenced.
            let registration = self.brokers.get(&id);
            cause = cause.number(Quantity::Fenced(id), registration.is_none_or(|r| r.fenced));
            if registration.is_some_and(|r| r.in_controlled_shutdown) {
                cause = cause.number(Quantity::InControlledShutdown(id), true);
            }
        }
        cause
    }
}
