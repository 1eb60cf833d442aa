//! Counts the replicas of a partition that is below min ISR.

use highwater_core::kafka::ids::BrokerSet;
use highwater_core::kafka::partition::PartitionState;

/// How many replicas are in sync, given those that a [`WaitReason`](crate::WaitReason) names as
/// `missing`.
pub fn in_sync_without(partition: &PartitionState, missing: &BrokerSet) -> usize {
    let replicas = partition.replicas.iter();
    replicas.filter(|id| !missing.contains(**id)).count()
}
