//! Counts the replicas of a partition that is below min ISR.

use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::partition::PartitionState;

/// How many replicas are in sync, given those that a [`WaitReason`](crate::WaitReason) names as
/// `missing`. That omits a replica that a reassignment is adding, so only the ISR is counted.
pub fn in_sync_without(partition: &PartitionState, missing: &BrokerSet) -> usize {
    let isr = partition.isr.iter();
    isr.filter(|id| !missing.contains(*id)).count()
}
