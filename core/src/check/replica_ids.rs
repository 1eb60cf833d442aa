//! Converts between broker ids and the compact indices and bit masks that the search stores.

use core::ops::Deref;

use crate::kafka::ids::{BrokerId, BrokerSet};

/// The replicas in ascending order. The search identifies a broker by its index here.
#[derive(Clone, Debug)]
pub(super) struct ReplicaIds(pub Vec<BrokerId>);

impl ReplicaIds {
    pub fn index_of(&self, broker: BrokerId) -> u8 {
        self.iter().position(|id| *id == broker).unwrap_or(0) as u8
    }

    pub fn at(&self, index: u8) -> BrokerId {
        self.get(usize::from(index)).copied().unwrap_or_default()
    }

    pub fn mask(&self, set: &BrokerSet) -> u8 {
        set.iter().fold(0, |mask, id| mask | 1 << self.index_of(id))
    }

    pub fn set(&self, mask: u8) -> BrokerSet {
        let member = |(index, id): (usize, &BrokerId)| (mask >> index & 1 == 1).then_some(*id);
        self.iter().enumerate().filter_map(member).collect()
    }
}

impl Deref for ReplicaIds {
    type Target = [BrokerId];

    fn deref(&self) -> &[BrokerId] {
        &self.0
    }
}
