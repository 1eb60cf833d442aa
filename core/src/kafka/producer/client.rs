//! One producer's queue and connections (`NetworkClient`, `InFlightRequests`).

use crate::kafka::call::{ClientKey, ConnectionId};
use crate::kafka::ids::{BrokerId, Millis};
use crate::kafka::map::Map;
use std::collections::VecDeque;

/// `reconnect.backoff.ms`.
pub(super) const RECONNECT_BACKOFF: Millis = Millis(50);

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Connection {
    pub id: ConnectionId,
    /// The indices of the produce calls that await a response, oldest first. An expired call still
    /// counts towards the limit on requests in flight.
    pub in_flight: Vec<usize>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Client {
    pub key: ClientKey,
    /// The indices of the queued produce calls, in sending order.
    pub waiting: VecDeque<usize>,
    connections: Map<BrokerId, Connection>,
    disconnected_at: Map<BrokerId, Millis>,
}

impl Client {
    pub fn new(key: ClientKey) -> Client {
        Client {
            key,
            waiting: VecDeque::new(),
            connections: Map::new(),
            disconnected_at: Map::new(),
        }
    }

    /// Whether to keep this client. A client created for a single produce call is dropped once it
    /// has nothing queued or in flight.
    pub fn is_needed(&self) -> bool {
        self.key.standalone.is_none() || !self.waiting.is_empty() || !self.is_idle()
    }

    pub fn is_idle(&self) -> bool {
        self.connections
            .values()
            .all(|connection| connection.in_flight.is_empty())
    }

    /// Whether another request to `broker` fits within `limit`
    /// (`max.in.flight.requests.per.connection`). A limit of 1 allows only one request across all
    /// brokers (`guaranteeMessageOrder`).
    pub fn has_room(&self, broker: BrokerId, limit: usize) -> bool {
        if limit == 1 {
            return self.is_idle();
        }
        self.connections
            .get(&broker)
            .is_none_or(|connection| connection.in_flight.len() < limit)
    }

    /// Whether the client may connect to `broker` now. Reconnecting requires that the reconnect
    /// back-off has passed and that the broker can answer the handshake. `is_unresponsive` means
    /// that the broker is not responding.
    pub fn can_connect(&self, broker: BrokerId, is_unresponsive: bool, now: Millis) -> bool {
        self.disconnected_at
            .get(&broker)
            .is_none_or(|at| !is_unresponsive && now >= at.plus(RECONNECT_BACKOFF))
    }

    /// Returns the connection to a broker, opening one with `id` if there is none.
    pub fn connect(&mut self, broker: BrokerId, id: ConnectionId) -> &mut Connection {
        self.disconnected_at.remove(&broker);
        self.connections.get_or(broker, || Connection {
            id,
            in_flight: Vec::new(),
        })
    }

    /// Returns the connection with the given id, if it is still open.
    pub fn connection(&mut self, id: ConnectionId) -> Option<&mut Connection> {
        self.connections
            .values_mut()
            .find(|connection| connection.id == id)
    }

    pub fn is_open(&self, id: ConnectionId) -> bool {
        self.connections
            .values()
            .any(|connection| connection.id == id)
    }

    /// Closes a connection, if it is open, and returns its broker and the calls in flight.
    pub fn disconnect(&mut self, id: ConnectionId, now: Millis) -> Option<(BrokerId, Vec<usize>)> {
        let (&broker, _) = self
            .connections
            .iter()
            .find(|(_, connection)| connection.id == id)?;
        self.disconnected_at.insert(broker, now);
        Some((broker, self.connections.remove(&broker)?.in_flight))
    }
}
