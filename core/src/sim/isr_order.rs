//! Tracks the order in which Kafka lists ISR members. Only the output of admin tools shows this
//! order, so the protocol model stores the ISR as a set.

use crate::kafka::ids::{BrokerId, BrokerSet, PartitionEpoch};
use crate::kafka::partition::PartitionState;

/// Every past or present ISR member, in the order in which Kafka's tools print them.
#[derive(Clone, Debug)]
pub(crate) struct IsrOrder {
    order: Vec<BrokerId>,
    isr: BrokerSet,
    epoch: PartitionEpoch,
}

impl IsrOrder {
    /// A new partition lists its ISR in assignment order (`ReplicationControlManager.createTopic`).
    pub fn new(partition: &PartitionState) -> IsrOrder {
        IsrOrder {
            order: partition.replicas.clone(),
            isr: partition.isr.clone(),
            epoch: partition.partition_epoch,
        }
    }

    /// Updates the order after a partition change. New members go last
    /// (`Partition.prepareIsrExpand`), unless `sorted` orders all by id.
    pub fn follow(&mut self, partition: &PartitionState, sorted: bool) {
        if self.epoch == partition.partition_epoch {
            return;
        }

        let last = if sorted {
            partition.isr.clone()
        } else {
            partition.isr.minus(&self.isr)
        };
        self.order.retain(|broker| !last.contains(*broker));
        self.order.extend(last.iter());
        self.isr = partition.isr.clone();
        self.epoch = partition.partition_epoch;
    }

    /// The members of `isr`, in the order in which Kafka's tools print them.
    pub fn list(&self, isr: &BrokerSet) -> Vec<BrokerId> {
        self.order
            .iter()
            .copied()
            .filter(|broker| isr.contains(*broker))
            .collect()
    }
}
