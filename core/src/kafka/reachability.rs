//! The state of the network as a client experiences it.

use super::ids::{BrokerId, BrokerSet};

/// The brokers that a client cannot talk to although they may be running.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Reachability {
    /// The brokers to which connections fail immediately.
    pub cut: BrokerSet,
    /// The brokers whose connections stay open but deliver no response.
    pub silent: BrokerSet,
}

impl Reachability {
    pub fn responds(&self, broker: BrokerId) -> bool {
        !self.cut.contains(broker) && !self.silent.contains(broker)
    }
}
