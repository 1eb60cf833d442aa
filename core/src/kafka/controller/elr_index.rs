//! The controller's index of ELR members, whose stale entries cause duplicate partition change
//! records.

use super::{ChangeCause, Controller, Exclusions, Step};
use crate::kafka::change_builder::BuiltChange;
use crate::kafka::ids::{BrokerId, BrokerSet};
use crate::kafka::map::Map;
use crate::kafka::sink::Sink;

/// Stale entries in Kafka's `BrokersToElrs` index.
///
/// Up to Kafka 4.4, a ClearElr record empties the ELR without updating the index
/// (`ReplicationControlManager.removeTopicElrs`), so a broker that re-enters the ELR gets a second
/// entry. If that broker then registers after an unclean shutdown, the controller writes the same
/// change twice. Observed on 4.4.0.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ElrIndex {
    /// The number of stale entries for each broker in Kafka's index of ELR members.
    pub left_over: Map<BrokerId, u32>,
}

impl ElrIndex {
    /// Adds a stale entry for each member of an ELR that is being cleared.
    pub(super) fn cleared(&mut self, elr: &BrokerSet) {
        for broker in elr.iter() {
            let entries = self.left_over.entry(broker).or_default();
            *entries = entries.saturating_add(1);
        }
    }
}

impl Controller {
    /// Removes a broker from the ISR and ELR when it registers after an unclean shutdown
    /// (`ReplicationControlManager.handleBrokerShutdown`).
    pub(super) fn leave_isr_and_elr<S: Sink>(
        &mut self,
        step: &mut Step<'_, S>,
        broker: BrokerId,
        why: ChangeCause,
    ) {
        let (built, copies) = self.removal_from_isr_and_elr(step, broker);
        for _ in 0..copies {
            self.commit(step, built.clone(), why);
        }
    }

    /// Builds the change that removes a broker from the ISR and ELR, and counts its records.
    ///
    /// Kafka builds one record per entry for this broker in its ISR and ELR indexes, before
    /// applying any of them. A stale index entry therefore produces a duplicate record.
    pub(super) fn removal_from_isr_and_elr<S>(
        &self,
        step: &Step<'_, S>,
        broker: BrokerId,
    ) -> (Option<BuiltChange>, u32) {
        let partition = &self.partition;
        let left_over = self.elr_index.left_over.get(&broker).copied();
        let entries = u32::from(partition.isr.contains(broker))
            .saturating_add(u32::from(partition.elr.contains(broker)))
            .saturating_add(left_over.unwrap_or(0));
        if entries == 0 {
            return (None, 0);
        }

        let exclusions = Exclusions {
            unclean: Some(broker),
            ..Exclusions::default()
        };
        (self.leader_and_isr_update(step, exclusions), entries)
    }
}
