//! The controller's index of ELR members, and the records it writes for each entry.

use super::{Because, Concerns, Controller, Step};
use crate::kafka::ids::{BrokerId, BrokerSet};
use crate::kafka::map::Map;
use crate::kafka::sink::Sink;

/// Entries of `BrokersToElrs` for brokers that are not in the ELR any more. A ClearElr record empties the ELR and leaves the
/// list as it was (`ReplicationControlManager.removeTopicElrs`; every release up to 4.4), and a broker that comes into the
/// ELR again gets one more entry. Seen on 4.4.0: its next unclean registration then writes the same change twice.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ElrIndex {
    /// How many entries a broker has besides the one that it has as a member.
    pub left_over: Map<BrokerId, u32>,
}

impl ElrIndex {
    /// The ELR was emptied by a ClearElr record.
    pub(super) fn cleared(&mut self, elr: &BrokerSet) {
        for broker in elr.iter() {
            let entries = self.left_over.entry(broker).or_default();
            *entries = entries.saturating_add(1);
        }
    }
}

impl Controller {
    /// The broker leaves ISR and ELR and may not lead: an unclean registration, or the end of its registration. One record
    /// for each place where it is listed, all of them built before the first is applied
    /// (`ReplicationControlManager.handleBrokerShutdown`, `handleBrokerUnregistered`).
    pub(super) fn leave_isr_and_elr<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        why: Because,
    ) {
        let partition = &self.partition;
        let left_over = self.elr_index.left_over.get(&broker).copied();
        let entries = u32::from(partition.isr.contains(broker))
            .saturating_add(u32::from(partition.elr.contains(broker)))
            .saturating_add(left_over.unwrap_or(0));
        if entries == 0 {
            return;
        }
        let concerns = Concerns {
            unclean: Some(broker),
            ..Concerns::default()
        };
        let Some(built) = self.leader_and_isr_update(step, concerns) else {
            return;
        };
        for _ in 0..entries {
            self.commit(step, built.clone(), why);
        }
    }
}
