//! Responses, disconnections and timeouts: whether a batch is retried or fails
//! (`Sender.completeBatch`).

use super::{Call, CallState, ConnectionId, Producer, is_raw};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::context::Context;
use crate::kafka::error::KafkaError;
use crate::kafka::event::{EventKind, Outcome, Stale};
use crate::kafka::ids::{MessageId, Millis, SendId};
use crate::kafka::message::{Node, ProduceResponse};
use crate::kafka::settings::Acks;
use crate::kafka::sink::{Sink, Timer};

impl Producer {
    /// Whether the producer still has this connection open.
    pub(crate) fn is_connected(&self, id: ConnectionId) -> bool {
        self.clients.iter().any(|client| client.is_open(id))
    }

    /// Returns the connection on which a produce attempt is in flight, or `None` if the attempt no
    /// longer awaits a response.
    pub(crate) fn awaiting(&mut self, send: SendId, attempt: u32) -> Option<ConnectionId> {
        let index = send.0 as usize;
        let (_, id) = self
            .calls
            .get(index)
            .filter(|call| call.attempt == attempt)?
            .request?;
        self.client_of(index)
            .connection(id)?
            .in_flight
            .contains(&index)
            .then_some(id)
    }

    /// Handles the response to a produce request.
    pub fn answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &ProduceResponse,
        sink: &mut S,
    ) {
        let index = response.send.0 as usize;
        // Even a response to an expired call frees its slot and confirms its sequence numbers.
        if let Some(id) = self.awaiting(response.send, response.attempt)
            && let Some(connection) = self.client_of(index).connection(id)
        {
            connection.in_flight.retain(|call| *call != index);
            if let Ok(base) = response.result {
                self.note_acknowledged(index, base);
            }
        }

        if self
            .calls
            .get(index)
            .is_none_or(|call| call.state != CallState::InFlight(request))
        {
            let kind = EventKind::MessageIgnored {
                message: None,
                by: Node::Producer,
                why: Stale::Attempt,
            };
            sink.event(|| (kind, Cause::of(Rule::ProducerAnswer)));
            return;
        }

        let error = match response.result {
            Ok(base) => {
                return self.finish(
                    index,
                    Outcome::Ok(base),
                    Rule::ProducerAnswer,
                    context,
                    sink,
                );
            }
            Err(error) => error,
        };

        if self.has_attempts_left(index, context)
            && let Some(rule) = self.recover(index, error, context)
        {
            return self.retry(index, Outcome::Refused(error), rule, context, sink);
        }
        self.finish(
            index,
            Outcome::Refused(error),
            Rule::ProducerAnswer,
            context,
            sink,
        );
        self.repair_sequences(index, Outcome::Refused(error), context);
    }

    /// Fails every request on the connection that carried `request`
    /// (`NetworkClient.cancelInFlightRequests`).
    pub fn disconnected<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response_lost: bool,
        sink: &mut S,
    ) {
        let carried = |call: &Call| call.request.is_some_and(|(sent, _)| sent == request);
        let outcome = if is_raw(context) && response_lost {
            Outcome::ResponseLost
        } else {
            Outcome::ConnectionClosed
        };
        if let Some(index) = self.calls.iter().rposition(carried) {
            self.close_connection(index, outcome, Rule::ProducerDisconnect, context, sink);
        }
    }

    /// Closes the connection of a produce request that got no response within `request.timeout.ms`.
    pub fn request_timed_out<S: Sink>(
        &mut self,
        context: &Context<'_>,
        send: SendId,
        attempt: u32,
        sink: &mut S,
    ) {
        if self.awaiting(send, attempt).is_some() {
            let error = if context.rules().client_timeout_error {
                KafkaError::RequestTimedOut
            } else {
                KafkaError::NetworkException
            };
            self.close_connection(
                send.0 as usize,
                Outcome::Refused(error),
                Rule::ProducerRequestTimeout,
                context,
                sink,
            );
        }
    }

    /// Closes the connection that carried call `index`, and retries or fails every call on it.
    fn close_connection<S: Sink>(
        &mut self,
        index: usize,
        outcome: Outcome,
        rule: Rule,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let Some((_, id)) = self.calls[index].request else {
            return;
        };
        let Some((broker, in_flight)) = self.client_of(index).disconnect(id, context.now) else {
            return;
        };

        // With acks=0, a disconnection does not fail any produce call, so it needs an event of its
        // own to be visible.
        if self.calls[index].acks == Acks::None && !is_raw(context) {
            sink.event(|| {
                (
                    EventKind::ClientDisconnected {
                        client: Node::Producer,
                        broker,
                    },
                    Cause::of(Rule::AcksNoneDisconnect),
                )
            });
        }

        for index in in_flight {
            if !self.calls[index].is_open() {
                continue;
            }
            if self.has_attempts_left(index, context) {
                self.retry(index, outcome, rule, context, sink);
            } else {
                self.finish(index, outcome, rule, context, sink);
                self.repair_sequences(index, outcome, context);
            }
        }
    }

    fn has_attempts_left(&self, index: usize, context: &Context<'_>) -> bool {
        let call = &self.calls[index];
        call.retries_left > 0
            && (context.now < call.expires_at || !context.rules().delivery_timeout)
            && self.has_current_id(call)
    }

    fn retry<S: Sink>(
        &mut self,
        index: usize,
        outcome: Outcome,
        rule: Rule,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let (backoff, rule) = match (self.has_new_leader(index, context), rule) {
            (true, Rule::ProducerRetry) => (Millis(0), Rule::ProducerNewLeader),
            (true, _) => (Millis(0), rule),
            (false, _) => (backoff(self.calls[index].attempt, context), rule),
        };

        let call = &mut self.calls[index];
        call.retries_left -= 1;
        call.state = CallState::Waiting;
        call.not_before = context.now.plus(backoff);
        let Call {
            send,
            attempt,
            retries_left,
            sequenced,
            ..
        } = *call;

        sink.event(|| {
            (
                EventKind::ProduceAnswered {
                    send,
                    attempt,
                    outcome,
                    retry: true,
                },
                Cause::of(rule)
                    .number(Quantity::Backoff, backoff)
                    .number(Quantity::Retries, retries_left)
                    .number(Quantity::Attempt, attempt),
            )
        });

        sink.timer(call.not_before, Timer::ProducerRetry { send, attempt });
        if !context.rules().delivery_timeout {
            call.expires_at = call.not_before.plus(call.timeout);
            sink.timer(call.expires_at, Timer::ProducerDeliveryTimeout { send });
        }

        // `RecordAccumulator.reenqueue` restores the order only with idempotence. Without it each
        // batch goes to the front, so batches that fail together are retried in reverse.
        let waiting = &mut self.client_of(index).waiting;
        let position = if sequenced {
            waiting.partition_point(|other| *other < index)
        } else {
            0
        };
        waiting.insert(position, index);
    }
}

/// The wait after a failed attempt, without jitter. Since KIP-580 it doubles up to
/// `retry.backoff.max.ms`.
fn backoff(attempt: u32, context: &Context<'_>) -> Millis {
    let settings = context.settings;
    if !context.rules().exponential_backoff {
        return settings.retry_backoff;
    }
    let factor = 1 << attempt.saturating_sub(1).min(30);
    Millis(settings.retry_backoff.0.saturating_mul(factor)).min(settings.retry_backoff_max)
}
