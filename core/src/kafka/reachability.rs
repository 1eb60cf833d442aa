//! The state of the network as a client experiences it.

use super::ids::{BrokerId, BrokerSet};

/// The brokers that a client cannot talk to although they may be running.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Reachability {
    /// Connections fail at once.
    pub cut: BrokerSet,
    /// Connections stay open, but no response arrives.
    pub silent: BrokerSet,
}

impl Reachability {
    pub fn responds(&self, broker: BrokerId) -> bool {
        !self.cut.contains(broker) && !self.silent.contains(broker)
    }
}
