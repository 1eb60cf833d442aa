//! The Java producer's send loop (`Sender` and `RecordAccumulator`; `kafka-rules.md` 4.2).
//!
//! A *call* is one batch from the script, and `index` is its position in `Producer::calls`. A
//! *client* is a queue with its connections, shared by calls with the same `acks`, identity and
//! target broker. An *identity* is the id, epoch and next sequence number of an idempotent
//! producer.

mod batching;
mod client;
mod expiry;
mod responses;
mod sequences;

pub use super::call::{Call, CallSpec, CallState, ConnectionId, Identity};
pub use super::reachability::CONNECTION_SETUP_TIMEOUT;

use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::event::{EventKind, Outcome};
use super::ids::{BrokerId, LeaderEpoch, Millis, Offset, SendId};
use super::message::{Body, Node, ProduceRequest};
use super::reachability::Reachability;
use super::record::{Batch, Payload};
use super::settings::{Acks, ProducerMetadata};
use super::sink::{Sink, Timer};
use client::{Client, RECONNECT_BACKOFF};
use sequences::SequenceState;

/// The clients' `metadata.max.age.ms`.
pub const METADATA_MAX_AGE: Millis = Millis(300_000);

/// The result of a client's metadata request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderLookup {
    /// The leader in the newest metadata of any reachable broker. With [`ProducerMetadata::Fresh`]
    /// it comes from the controller instead.
    pub leader: Option<BrokerId>,
    /// Whether `leader` accepts connections.
    pub leader_up: bool,
    /// Whether the client's cached leader accepts connections.
    pub cached_up: bool,
    /// The leader epoch in the metadata that named `leader`.
    pub epoch: LeaderEpoch,
}

/// The producers of a run. They share one metadata cache.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Producer {
    /// Every produce call, indexed by its `SendId`.
    pub calls: Vec<Call>,
    /// The id, epoch and next sequence number of each idempotent producer. Index 0 is the default
    /// producer.
    pub identities: Vec<Identity>,
    /// The partition's leader according to the producers' cached metadata.
    pub known_leader: Option<BrokerId>,
    pub(crate) reachability: Reachability,
    /// The time by which all produce calls so far will have expired. The simulator waits until then
    /// for incomplete calls.
    pub(crate) deadline: Millis,
    /// The last time that any produce call completed.
    pub(crate) completed_at: Millis,
    /// The log start offset of the broker that sent the latest produce error.
    pub(crate) log_start: Offset,
    /// Whether the producer has asked for metadata that no broker could give yet. It keeps asking
    /// even while idle.
    pub(crate) awaits_metadata: bool,
    /// The leader epoch of the metadata that named `known_leader`.
    known_epoch: LeaderEpoch,
    /// The sequence numbers of each idempotent producer, indexed like `identities`.
    sequences: Vec<SequenceState>,
    clients: Vec<Client>,
    connections_opened: u32,
    /// When the producer next looks up the leader for a batch that it could not send.
    next_poll: Millis,
    /// The index in `calls` before which every produce call is complete.
    open_from: usize,
}

/// Whether the producer acts as a low-level client: one request per produce call, with no retries
/// and no metadata cache.
fn is_raw(context: &Context<'_>) -> bool {
    context.settings.producer_metadata == ProducerMetadata::Fresh
}

fn report_call<S: Sink>(send: SendId, spec: &CallSpec, sink: &mut S) {
    sink.event(|| {
        (
            EventKind::ProduceCalled {
                send,
                first_record: spec.first_record,
                count: spec.count,
                acks: spec.acks,
            },
            Cause::of(Rule::Script)
                .number(Quantity::Records, spec.count)
                .number(Quantity::Acks, spec.acks),
        )
    });
}

impl Producer {
    /// Queues a batch without sending it. `identity` selects an idempotent batch's producer id and
    /// epoch from `identities`.
    pub(crate) fn enqueue<S: Sink>(
        &mut self,
        context: &Context<'_>,
        spec: &CallSpec,
        identity: Option<usize>,
        sink: &mut S,
    ) -> SendId {
        let settings = context.settings;
        let index = self.calls.len();
        let send = SendId(u32::try_from(index).unwrap_or(u32::MAX));
        let raw = is_raw(context);
        let expiry = if context.rules().delivery_timeout {
            settings.delivery_timeout
        } else {
            spec.timeout
        };

        let call = Call {
            send,
            called_at: context.now,
            batch: Batch {
                base: Offset(0),
                count: spec.count,
                epoch: LeaderEpoch(0),
                producer: spec.stamp,
                payload: Payload::Records {
                    first: spec.first_record,
                },
            },
            acks: spec.acks,
            timeout: spec.timeout,
            to: spec.to,
            own_sequence: spec.own_sequence,
            attempt: 0,
            retries_left: if raw { 0 } else { settings.retries },
            not_before: context.now,
            state: CallState::Waiting,
            identity,
            standalone: raw || spec.own_sequence,
            is_traffic: false,
            sequenced: spec.own_sequence && spec.stamp.is_some(),
            renumbered: false,
            expires_at: context.now.plus(expiry),
            leader_epoch: self.known_epoch,
            request: None,
        };

        report_call(send, spec, sink);

        if !raw {
            sink.timer(call.expires_at, Timer::ProducerDeliveryTimeout { send });
            self.extend_deadline(spec.timeout, context);
        }
        self.calls.push(call);
        if raw {
            self.assign_sequence(index);
        }
        self.client_of(index).waiting.push_back(index);
        send
    }

    /// Updates the cached leader, unless the metadata is older (`Metadata.updateLatestMetadata`).
    pub(crate) fn refresh_metadata(&mut self, lookup: LeaderLookup) {
        if lookup.epoch >= self.known_epoch {
            self.known_leader = lookup.leader;
            self.known_epoch = lookup.epoch;
        }
    }

    /// Sends every batch that may be sent now.
    pub fn dispatch<S: Sink>(&mut self, context: &Context<'_>, lookup: LeaderLookup, sink: &mut S) {
        if is_raw(context) || !lookup.cached_up {
            self.refresh_metadata(lookup);
        }
        self.resolve_sequences(context);

        for client in 0..self.clients.len() {
            // Batches are sent in queue order, so one that cannot be sent yet blocks those behind
            // it.
            while let Some(&index) = self.clients[client].waiting.front() {
                if !self.calls[index].is_open() {
                    self.clients[client].waiting.pop_front();
                    continue;
                }

                let is_sent = self.try_send(index, context, lookup, sink);
                if is_sent {
                    self.clients[client].waiting.pop_front();
                }
                if self.expire_queued(client, is_sent, context, sink) {
                    self.resolve_sequences(context);
                } else if !is_sent {
                    break;
                }
            }
        }
        self.clients.retain(Client::is_needed);
    }

    /// Sends a queued batch if possible. Returns false if it has to stay in the queue.
    fn try_send<S: Sink>(
        &mut self,
        index: usize,
        context: &Context<'_>,
        lookup: LeaderLookup,
        sink: &mut S,
    ) -> bool {
        let Some(to) = self.target(index, context, lookup) else {
            if is_raw(context) {
                let outcome = self
                    .known_leader
                    .map_or(Outcome::NoLeader, |_| Outcome::LeaderDown);
                self.calls[index].attempt += 1;
                self.finish(index, outcome, Rule::ProducerSend, context, sink);
                return true;
            }
            self.poll_later(index, context, sink);
            return false;
        };

        let backs_off =
            context.now < self.calls[index].not_before && !self.has_new_leader(index, context);
        let limit = context.settings.max_in_flight.max(1) as usize;
        if backs_off
            || self.awaits_earlier_batch(index)
            || !self.client_of(index).has_room(to, limit)
        {
            return false;
        }

        self.send_attempt(index, to, context, sink);
        true
    }

    /// The broker to send to, if a connection to it is ready (`NetworkClient.ready`).
    fn target(
        &mut self,
        index: usize,
        context: &Context<'_>,
        lookup: LeaderLookup,
    ) -> Option<BrokerId> {
        if let Some(named) = self.calls[index].to {
            return Some(named);
        }

        if !self.is_ready(index, context, lookup.cached_up) {
            if self
                .reachability
                .poll_connection_attempt(self.known_leader, context)
            {
                return None;
            }

            self.refresh_metadata(lookup);
            let accepts = self.known_leader == lookup.leader && lookup.leader_up;
            if !self.is_ready(index, context, accepts) {
                // Start the next connection attempt now, because the refreshed metadata may name a
                // blackholed leader again.
                self.reachability
                    .poll_connection_attempt(self.known_leader, context);
                return None;
            }
        }
        self.known_leader
    }

    /// Whether call `index` can reach the known leader. `accepts` is whether that broker is up.
    fn is_ready(&mut self, index: usize, context: &Context<'_>, accepts: bool) -> bool {
        self.known_leader.is_some_and(|leader| {
            let is_unresponsive = self.reachability.silent.contains(leader);
            accepts
                && self
                    .client_of(index)
                    .can_connect(leader, is_unresponsive, context.now)
        })
    }

    fn poll_later<S: Sink>(&mut self, index: usize, context: &Context<'_>, sink: &mut S) {
        if self.next_poll <= context.now {
            self.next_poll = context
                .now
                .plus(context.settings.retry_backoff.max(RECONNECT_BACKOFF));
            let Call { send, attempt, .. } = self.calls[index];
            sink.timer(self.next_poll, Timer::ProducerRetry { send, attempt });
        }
    }

    /// Whether a call's retry may skip its back-off because the leader has changed
    /// (`RecordAccumulator.shouldBackoff`, KIP-951).
    fn has_new_leader(&self, index: usize, context: &Context<'_>) -> bool {
        let call = &self.calls[index];
        context.rules().leader_hint
            && call.to.is_none()
            && self.known_leader.is_some()
            && self.known_epoch > call.leader_epoch
    }

    fn send_attempt<S: Sink>(
        &mut self,
        index: usize,
        to: BrokerId,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        self.assign_sequence(index);
        // Before KIP-91, a batch can wait behind others for any time before its first attempt.
        if self.calls[index].attempt == 0 && !context.rules().delivery_timeout && !is_raw(context) {
            self.extend_deadline(self.calls[index].timeout, context);
        }

        let call = &mut self.calls[index];
        call.attempt = call.attempt.saturating_add(1);
        call.leader_epoch = self.known_epoch;
        call.renumbered = false;

        let Call {
            send,
            attempt,
            acks,
            timeout,
            batch,
            ..
        } = *call;
        sink.event(|| {
            (
                EventKind::ProduceSent { send, attempt, to },
                Cause::of(Rule::ProducerSend)
                    .number(Quantity::Leader, to)
                    .number(Quantity::Attempt, attempt),
            )
        });
        let body = Body::ProduceRequest(ProduceRequest {
            send,
            attempt,
            acks,
            timeout,
            batch,
        });
        let request = sink.request(Node::Producer, Node::Broker(to), body);

        // The id is used up only if `connect` has to open a new connection.
        let next_id = ConnectionId(self.connections_opened);
        let connection = self.client_of(index).connect(to, next_id);
        if acks != Acks::None {
            connection.in_flight.push(index);
        }
        let connection = connection.id;
        if connection == next_id {
            self.connections_opened += 1;
        }
        self.calls[index].request = Some((request, connection));

        if acks == Acks::None {
            return self.finish(
                index,
                Outcome::NoAnswerExpected,
                Rule::AcksNone,
                context,
                sink,
            );
        }
        self.calls[index].state = CallState::InFlight(request);
        if !is_raw(context) {
            sink.timer(
                context.now.plus(timeout),
                Timer::ProducerRequestTimeout { send, attempt },
            );
        }
    }

    /// The client that sends call `index`, created on first use.
    fn client_of(&mut self, index: usize) -> &mut Client {
        let client = self.client_index(index);
        &mut self.clients[client]
    }

    fn client_index(&mut self, index: usize) -> usize {
        let key = self.calls[index].client();
        let found = self.clients.iter().position(|client| client.key == key);
        found.unwrap_or_else(|| {
            self.clients.push(Client::new(key));
            self.clients.len() - 1
        })
    }

    /// The incomplete calls of an idempotent producer, oldest first.
    pub(crate) fn open_calls(&self, identity: usize) -> impl Iterator<Item = &Call> {
        self.calls[self.open_from..]
            .iter()
            .filter(move |call| call.identity == Some(identity) && call.is_open())
    }

    /// Completes a produce call without emitting an event.
    fn close(&mut self, index: usize, outcome: Outcome, now: Millis) {
        self.calls[index].state = CallState::Done(outcome);
        self.completed_at = now;
        self.open_from += self.calls[self.open_from..]
            .iter()
            .take_while(|call| !call.is_open())
            .count();
        self.note_outcome(index, outcome);
    }

    /// Completes a produce call and emits an event with its outcome.
    pub(crate) fn finish<S: Sink>(
        &mut self,
        index: usize,
        outcome: Outcome,
        rule: Rule,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        self.close(index, outcome, context.now);
        let Call {
            send,
            attempt,
            timeout,
            ..
        } = self.calls[index];
        sink.event(|| {
            let mut cause = Cause::of(rule).number(Quantity::Attempt, attempt);
            if rule == Rule::ProducerRequestTimeout {
                cause = cause.number(Quantity::RequestTimeout, timeout);
            }
            (
                EventKind::ProduceAnswered {
                    send,
                    attempt,
                    outcome,
                    retry: false,
                },
                cause,
            )
        });
    }

    /// Returns the blackholed leader that the producer is trying to connect to. An attempt lasts up
    /// to [`CONNECTION_SETUP_TIMEOUT`].
    pub fn connecting_to(&self) -> Option<BrokerId> {
        let (broker, _) = self.reachability.connecting?;
        self.known_leader.filter(|leader| *leader == broker)
    }

    /// Whether any produce call is still queued or in flight.
    pub fn is_busy(&self) -> bool {
        self.open_from < self.calls.len()
    }
}
