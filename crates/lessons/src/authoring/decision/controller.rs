//! The controller's decisions: fencing, elections, and changes of the ISR and the ELR.

use highwater_core::kafka::cause::{Quantity, Rule};
use highwater_core::kafka::event::{ChangeReason, EventKind};
use highwater_core::kafka::ids::{BrokerId, BrokerSet};
use highwater_core::kafka::partition::PartitionState;
use highwater_diagram::part::Mask;
use highwater_i18n::{arg, say};

use super::{Decision, LineWriter, time_and_limit};

fn of_controller(line: String) -> Decision {
    Decision {
        broker: None,
        reveals: &[Mask::Controller, Mask::ControllerReasons, Mask::Fencing],
        line,
    }
}

impl<'a> LineWriter<'a> {
    /// The partition's state before and after the event, and the reason, if the event changes it.
    fn partition_change(
        self,
    ) -> Option<(&'a PartitionState, &'a PartitionState, &'a ChangeReason)> {
        match &self.event.kind {
            EventKind::PartitionChanged {
                before,
                after,
                reason,
                ..
            } => Some((before, after, reason)),
            _ => None,
        }
    }

    pub(super) fn session_expiry(self, broker: BrokerId) -> Option<Decision> {
        let [time, limit] = time_and_limit(
            self.cause().millis(Quantity::Waited)?,
            self.cause().millis(Quantity::SessionTimeout)?,
        );
        Some(of_controller(say!(
            self.text,
            DecisionFence,
            time,
            limit,
            broker
        )))
    }

    /// The cause has the ISR and ELR from before the whole change, so the sets that the election
    /// saw come from `after`.
    pub(super) fn election(self, after: &PartitionState) -> Option<Decision> {
        let text = self.text;
        let is_available = |id: &BrokerId| {
            !self.cause().is_true(Quantity::Fenced(*id))
                && !self.cause().is_true(Quantity::InControlledShutdown(*id))
        };

        let line = match (self.cause().rule, after.leader) {
            (Rule::ElectFromIsr, Some(broker)) => {
                say!(text, DecisionElectFromIsr, isr = after.isr, broker)
            }
            (Rule::ElectFromElr, Some(broker)) => {
                // The winner has moved from the ELR to the ISR.
                let elr = after.elr.union(&after.isr);
                let available: BrokerSet = elr.iter().filter(is_available).collect();
                if available == elr {
                    say!(text, DecisionElectFromElr, elr, broker)
                } else {
                    say!(text, DecisionElectAvailable, elr, available, broker)
                }
            }
            (Rule::ElectLastKnownLeader, Some(broker)) => {
                let last = self
                    .cause()
                    .brokers(Quantity::LastKnownElr)?
                    .iter()
                    .next()?;
                say!(text, DecisionElectLastKnown, last, broker)
            }
            (Rule::ElectUnclean, Some(broker)) => self.unclean_election(broker),
            (Rule::ElectNobody, None) => {
                self.no_leader(after, after.replicas.iter().any(is_available))
            }
            _ => return None,
        };
        Some(of_controller(line))
    }

    fn unclean_election(self, broker: BrokerId) -> String {
        let set = if self.state().cluster().controller.elr_enabled {
            say!(self.text, DecisionIsrOrElr)
        } else {
            "ISR".to_owned()
        };

        if self.cause().is_true(Quantity::UncleanElection) {
            say!(self.text, DecisionElectUnclean, set, broker)
        } else {
            say!(self.text, DecisionElectForced, set, broker)
        }
    }

    /// An election that changes nothing has no event, so this line belongs to the return of the
    /// broker that is passed over.
    pub(super) fn still_no_leader(self) -> Option<Decision> {
        let state = self.state();
        let controller = &state.cluster().controller;
        let partition = &controller.partition;
        if partition.leader.is_some() {
            return None;
        }

        let has_other_replica = partition
            .replicas
            .iter()
            .any(|id| controller.is_active(*id));
        Some(of_controller(self.no_leader(partition, has_other_replica)))
    }

    /// With `has_other_replica`, an unclean election would have found a leader.
    fn no_leader(self, partition: &PartitionState, has_other_replica: bool) -> String {
        let text = self.text;
        let candidates = if !partition.isr.is_empty() {
            say!(text, DecisionIsrUnavailable, isr = partition.isr)
        } else if !partition.elr.is_empty() {
            say!(text, DecisionElrUnavailable, elr = partition.elr)
        } else if let [last] = partition.last_known_elr[..] {
            say!(text, DecisionLastKnownUnavailable, last)
        } else {
            say!(text, DecisionIsrEmpty)
        };

        // KRaft before 3.9 elects no leader here even if the setting is on.
        let is_unclean_on = self
            .state()
            .cluster()
            .controller
            .config
            .unclean_leader_election;
        if has_other_replica && !is_unclean_on {
            say!(text, DecisionNoCleanLeader, candidates)
        } else {
            say!(text, DecisionNoLeader, candidates)
        }
    }

    /// A removal that the controller makes by itself. One that the leader proposes is the leader's
    /// decision.
    pub(super) fn isr_removal(self) -> Option<Decision> {
        let (before, after, reason) = self.partition_change()?;

        let (broker, line) = match *reason {
            ChangeReason::SessionExpired(broker) => {
                (broker, say!(self.text, DecisionRemoveFenced, broker))
            }
            ChangeReason::ControlledShutdown(broker) => {
                (broker, say!(self.text, DecisionRemoveStopping, broker))
            }
            _ => return None,
        };
        let is_removed = before.isr.minus(&after.isr).contains(broker);
        is_removed.then(|| of_controller(line))
    }

    pub(super) fn elr_change(self) -> Option<Decision> {
        let (before, after, reason) = self.partition_change()?;
        if let ChangeReason::Registered {
            broker,
            clean: false,
        } = *reason
        {
            return self.registration(broker, false);
        }

        let brokers = arg::broker_list(&after.elr.minus(&before.elr));
        if brokers.is_empty() {
            return None;
        }

        // The ELR is updated before the election, so a leader that is elected from it does not
        // count.
        let n = after.isr.minus(&before.elr).len();
        let min = self.cause().count(Quantity::MinIsr)?;
        Some(of_controller(say!(
            self.text,
            DecisionJoinElr,
            n,
            min,
            brokers
        )))
    }

    /// Whether a member of the ELR stays in it after a restart.
    pub(super) fn registration(self, broker: BrokerId, is_clean: bool) -> Option<Decision> {
        let was_member = self.earlier().find_map(|event| match &event.kind {
            EventKind::PartitionChanged { after, .. } => Some(after.elr.contains(broker)),
            _ => None,
        })?;
        if !was_member {
            return None;
        }

        let is_member = self
            .state()
            .cluster()
            .controller
            .partition
            .elr
            .contains(broker);
        let line = match (is_clean, is_member) {
            (true, true) => say!(self.text, DecisionStayInElr, broker),
            (false, false) => say!(self.text, DecisionLeaveElr, broker),
            _ => return None,
        };
        Some(of_controller(line))
    }
}
