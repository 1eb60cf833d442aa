//! Carries produce requests over connections, and tells the clients which brokers they can reach.

use super::agenda::Due;
use super::event_log::Recorder;
use super::simulation::Simulation;
use crate::kafka::cause::Rule;
use crate::kafka::event::EventKind;
use crate::kafka::ids::MessageId;
use crate::kafka::message::{Body, Message, Node};
use crate::kafka::reachability::Reachability;
use crate::kafka::settings::Acks;
use std::sync::Arc;

impl Simulation {
    /// Updates the connection state after a message to or from the producer is sent.
    pub(super) fn track_connection(&mut self, id: MessageId, message: &Message, lost: bool) {
        let producer = &self.cluster.producer;
        match (&message.body, message.reply_to) {
            (Body::ProduceRequest(request), _) => {
                if let Some((_, connection)) = producer
                    .calls
                    .get(request.send.0 as usize)
                    .and_then(|call| call.request)
                {
                    self.connections.prune(|id| producer.is_connected(id));
                    self.connections.sent(id, connection, message.to);
                }
            }
            (Body::ProduceResponse(_), Some(request)) => {
                let open = self
                    .connections
                    .connection_of(request)
                    .is_some_and(|id| producer.is_connected(id));
                self.connections.complete(request, open && !lost);
            }
            (Body::Disconnected, Some(request)) => self.connections.sever(request),
            _ => {}
        }
    }

    /// Hands a produce request to its broker, unless an earlier one on the connection is still
    /// unanswered.
    pub(super) fn receive_produce(
        &mut self,
        id: MessageId,
        message: &Arc<Message>,
        recorder: &mut Recorder,
    ) {
        if self.connections.admit((id, Arc::clone(message))) {
            self.read_produce(id, message, recorder);
        } else if let (Some(send), Node::Broker(broker)) = (message.body.send(), message.to) {
            recorder.report(
                EventKind::ProduceQueued { broker, send },
                Rule::OneRequestAtATime,
            );
        }
    }

    fn read_produce(&mut self, id: MessageId, message: &Message, recorder: &mut Recorder) {
        let (Body::ProduceRequest(request), Node::Broker(broker)) = (&message.body, message.to)
        else {
            return;
        };
        if self.verify_transaction(id, broker, request, recorder) {
            self.deliver(id, message, recorder);
        }

        // No response will free the connection for its next request, so free it now.
        if request.acks == Acks::None {
            self.connections.complete(id, true);
        }
    }

    /// Lets a pending metadata request, pending transactions and a pausing consumer proceed, and
    /// lets brokers read any queued produce requests that are no longer blocked.
    pub(super) fn resume_clients(&mut self, recorder: &mut Recorder) {
        self.cluster.answer_pending_metadata();
        loop {
            self.advance_transactions(recorder);
            let Some((id, message)) = self.connections.readable.pop_front() else {
                break;
            };
            self.read_produce(id, &message, recorder);
        }

        if self.cluster.should_wake_consumer(self.now) {
            self.with_outputs(recorder, None, |simulation, outputs| {
                simulation.cluster.poll(simulation.now, outputs)
            });
        }
    }

    /// Closes the producer's connections to a broker whose process ended.
    pub(super) fn close_connections(&mut self, broker: Node) {
        let dropped = self.connections.close_all(broker).into_iter();
        self.break_requests(
            dropped
                .map(|request| (request, Node::Producer, broker))
                .collect(),
        );
        if self.cluster.producer.known_leader.map(Node::Broker) == Some(broker) {
            // The producer reacts after everything else in this millisecond. Brokers take their
            // turns by id, so an immediate refresh would depend on the ids.
            self.agenda.add(self.now, Due::LeaderExit);
        }
    }

    pub(super) fn update_reachability(&mut self) {
        self.cluster.producer.reachability =
            self.current_reachability(Node::Producer, &self.cluster.producer.reachability);
        self.cluster.consumer.reachability =
            self.current_reachability(Node::Consumer, &self.cluster.consumer.reachability);
    }

    fn current_reachability(&self, client: Node, before: &Reachability) -> Reachability {
        let brokers = || self.cluster.brokers.iter().map(|broker| broker.id);
        let held =
            |broker| self.network.is_held(client, broker) || self.network.is_held(broker, client);
        Reachability {
            cut: brokers()
                .filter(|id| self.network.is_cut(client, Node::Broker(*id)))
                .collect(),
            silent: brokers()
                .filter(|id| held(Node::Broker(*id)) || self.is_unresponsive(*id))
                .collect(),
            blackholed: self.stalls.blackholed.clone(),
            connecting: before.connecting.filter(|(to, _)| self.is_blackholed(*to)),
        }
    }
}
