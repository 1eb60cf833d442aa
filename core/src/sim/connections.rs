//! The brokers' side of producer connections: a broker reads a request only after it has responded
//! to the previous one (`Processor.processCompletedReceives` mutes the channel).

use super::network::Waiting;
use crate::kafka::call::ConnectionId;
use crate::kafka::ids::MessageId;
use crate::kafka::map::Map;
use crate::kafka::message::Node;
use std::collections::VecDeque;

#[derive(Clone, Debug, Default)]
struct Socket {
    /// The request that the broker is handling on this connection.
    serving: Option<MessageId>,
    /// The requests that arrived behind `serving`, oldest first.
    unread: VecDeque<Waiting>,
    /// The request at which the connection broke. The broker never reads it or any later one.
    lost_from: Option<MessageId>,
    /// Whether a response was lost, after which the connection delivers no more responses.
    reset: bool,
}

/// Every producer connection that is busy or broken.
#[derive(Clone, Debug, Default)]
pub(super) struct Connections {
    /// The connection and receiver of each request that is in transit or awaits its response.
    requests: Map<MessageId, (ConnectionId, Node)>,
    sockets: Map<ConnectionId, Socket>,
    /// Queued requests that their broker can now read.
    pub readable: VecDeque<Waiting>,
}

impl Connections {
    pub fn sent(&mut self, request: MessageId, connection: ConnectionId, to: Node) {
        self.requests.insert(request, (connection, to));
    }

    pub fn connection_of(&self, request: MessageId) -> Option<ConnectionId> {
        self.requests
            .get(&request)
            .map(|(connection, _)| *connection)
    }

    /// Whether this request's connection broke before the broker could read it.
    pub fn is_severed(&self, request: MessageId) -> bool {
        let Some(connection) = self.connection_of(request) else {
            return true;
        };
        self.sockets
            .get(&connection)
            .and_then(|socket| socket.lost_from)
            .is_some_and(|first| request >= first)
    }

    /// Breaks a connection so that this request and later ones are lost. Earlier requests still
    /// arrive.
    pub fn sever(&mut self, request: MessageId) {
        if let Some((connection, _)) = self.requests.remove(&request) {
            let first = self
                .sockets
                .entry(connection)
                .or_default()
                .lost_from
                .get_or_insert(request);
            *first = request.min(*first);
        }
    }

    /// Accepts a request; returns false if it has to wait for an earlier one.
    pub fn admit(&mut self, request: Waiting) -> bool {
        let (id, _) = request;
        let Some(connection) = self.connection_of(id) else {
            return true;
        };

        let socket = self.sockets.entry(connection).or_default();
        if socket.serving.is_some() {
            socket.unread.push_back(request);
            return false;
        }
        socket.serving = Some(id);
        true
    }

    /// Whether this request's response is undeliverable because an earlier response on its
    /// connection was lost.
    pub fn is_reset(&self, request: MessageId) -> bool {
        self.connection_of(request)
            .and_then(|id| self.sockets.get(&id))
            .is_some_and(|socket| socket.reset)
    }

    /// Finishes a request and lets the broker read the next one on the same connection.
    ///
    /// If the response was not `delivered`, the broker still reads one more request: it notices a
    /// closed connection only when a second write fails.
    pub fn complete(&mut self, request: MessageId, delivered: bool) {
        let Some((connection, _)) = self.requests.remove(&request) else {
            return;
        };
        let Some(socket) = self.sockets.get_mut(&connection) else {
            return;
        };

        if socket.reset {
            socket.lost_from = Some(request);
            for (unread, _) in socket.unread.drain(..) {
                self.requests.remove(&unread);
            }
        }
        socket.reset |= !delivered;

        let next = socket.unread.pop_front();
        socket.serving = next.as_ref().map(|(id, _)| *id);
        self.readable.extend(next);

        if socket.serving.is_none() && socket.lost_from.is_none() && !socket.reset {
            self.sockets.remove(&connection);
        }
    }

    /// Drops the state of connections that are closed and have no requests left.
    pub fn prune(&mut self, is_open: impl Fn(ConnectionId) -> bool) {
        self.sockets
            .retain(|id, _| is_open(*id) || self.requests.values().any(|(used, _)| used == id));
    }

    /// Drops everything that a stopped broker had received or was about to receive, and returns
    /// those requests.
    pub fn close_all(&mut self, broker: Node) -> Vec<MessageId> {
        let mut dropped = Vec::new();
        self.requests.retain(|request, (connection, to)| {
            if *to == broker {
                self.sockets.remove(connection);
                dropped.push(*request);
            }
            *to != broker
        });
        self.readable.retain(|(_, message)| message.to != broker);
        dropped
    }
}
