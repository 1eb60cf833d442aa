//! The state of the network as a client experiences it.

use super::context::Context;
use super::ids::{BrokerId, BrokerSet, Millis};
use super::release::Feature;

/// How long a client waits for a new connection: Kafka's default
/// `socket.connection.setup.timeout.ms`. Only a connection to a blackholed broker (one whose
/// packets are all dropped) takes this long.
pub const CONNECTION_SETUP_TIMEOUT: Millis = Millis(10_000);

/// The brokers that a client cannot talk to although they may be running.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Reachability {
    /// The brokers to which connections fail immediately.
    pub cut: BrokerSet,
    /// The brokers whose connections stay open but deliver no response.
    pub silent: BrokerSet,
    /// The brokers whose packets are all dropped, so that even a new connection hangs.
    pub blackholed: BrokerSet,
    /// The blackholed broker that the client is connecting to, and the time at which that attempt
    /// times out.
    pub connecting: Option<(BrokerId, Millis)>,
}

impl Reachability {
    pub fn responds(&self, broker: BrokerId) -> bool {
        !self.cut.contains(broker) && !self.silent.contains(broker)
    }

    /// Starts or continues a connection attempt to `broker`, and returns whether it hangs because
    /// the broker is blackholed. The client refreshes its metadata only after the attempt times out
    /// (`NetworkClient.handleTimedOutConnections`). Always false before Kafka 2.7, which has no
    /// connection setup timeout.
    pub fn poll_connection_attempt(
        &mut self,
        broker: Option<BrokerId>,
        context: &Context<'_>,
    ) -> bool {
        let has_timeout = context.has(Feature::ConnectionSetupTimeout);
        let hangs = |id: &BrokerId| self.blackholed.contains(*id) && !self.cut.contains(*id);
        let Some(broker) = broker.filter(|id| has_timeout && hangs(id)) else {
            self.connecting = None;
            return false;
        };

        self.connecting = match self.connecting {
            Some((to, until)) if to == broker => (context.now < until).then_some((to, until)),
            _ => Some((broker, context.now.plus(CONNECTION_SETUP_TIMEOUT))),
        };
        self.connecting.is_some()
    }
}
