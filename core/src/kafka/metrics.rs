//! A broker's JMX metrics for the partition (`kafka-rules.md` 10.4).

use super::broker::Broker;
use super::context::Context;
use super::event::{EventKind, IsrChange};
use super::ids::BrokerId;
use super::map::Map;

/// The counts behind `ReplicaManager`'s `IsrShrinksPerSec`, `IsrExpandsPerSec` and
/// `FailedIsrUpdatesPerSec`.
///
/// They count AlterPartition responses, so they omit changes that the controller makes by itself.
/// No transition reads them, so they are derived from events rather than stored in the broker.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct IsrMetrics {
    /// The number of ISR shrinks that a leader proposed and that were committed.
    pub shrinks: u64,
    /// The number of ISR expansions that a leader proposed and that were committed.
    pub expands: u64,
    /// The number of failed AlterPartition requests.
    pub failures: u64,
    /// Whether each leader's latest proposed ISR change was a shrink or an expansion.
    proposed: Map<BrokerId, IsrChange>,
}

impl IsrMetrics {
    /// Updates the counts with the next event of the run (`AlterPartitionListener.markIsrExpand`,
    /// `markIsrShrink`, `markFailed`).
    pub fn note(&mut self, kind: &EventKind) {
        match kind {
            EventKind::IsrProposed { leader, change, .. } => {
                self.proposed.insert(*leader, *change);
            }
            EventKind::IsrAnswered { result: Err(_), .. } => self.failures += 1,
            EventKind::IsrAnswered {
                leader,
                result: Ok(_),
            } => match self.proposed.get(leader) {
                Some(IsrChange::Shrink) => self.shrinks += 1,
                Some(IsrChange::Expand) => self.expands += 1,
                None => {}
            },
            _ => {}
        }
    }
}

impl Broker {
    /// Whether this broker leads with a committed ISR below the effective min ISR
    /// (`Partition.isUnderMinIsr`).
    pub fn is_under_min_isr(&self, context: &Context<'_>) -> bool {
        self.isr_size()
            .is_some_and(|size| size < self.effective_min_isr(context))
    }

    /// Whether this broker leads with a committed ISR exactly at the effective min ISR
    /// (`Partition.isAtMinIsr`).
    pub fn is_at_min_isr(&self, context: &Context<'_>) -> bool {
        self.isr_size() == Some(self.effective_min_isr(context))
    }

    /// Whether this broker leads with a replica missing from the committed ISR
    /// (`Partition.isUnderReplicated`).
    pub fn is_under_replicated(&self) -> bool {
        // Replicas that a reassignment is adding do not count (KIP-352).
        let adding = self.metadata.partition.adding.len();
        self.leader()
            .is_some_and(|leader| leader.committed_isr.len() + adding < leader.replicas.len())
    }

    /// The size of the committed ISR, if this broker is the leader.
    fn isr_size(&self) -> Option<u32> {
        let size = self.leader()?.committed_isr.len();
        Some(u32::try_from(size).unwrap_or(u32::MAX))
    }
}
