//! The producer: attempts, time-outs and retries of produce calls (Java client's `Sender`; rules 4.2).

pub use super::call::{Call, CallSpec, CallState, Identity};

use super::call::Queue;
use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::{EventKind, Outcome};
use super::ids::{BrokerId, LeaderEpoch, MessageId, Millis, Offset, ProducerId, SendId};
use super::message::{Body, Node, ProduceRequest, ProduceResponse};
use super::record::{Batch, Payload, ProducerStamp};
use super::settings::{Acks, ProducerMetadata};
use super::sink::{Sink, Timer};

/// What a client finds when it looks for the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderLookup {
    /// The leader by the newest metadata that a live broker has (or the controller's, for raw clients).
    pub leader: Option<BrokerId>,
    /// Whether the process of the cached leader, or of `leader`, runs.
    pub leader_up: bool,
    /// Whether the process of the leader that the client has cached runs.
    pub cached_up: bool,
    /// The leader epoch of that metadata.
    pub epoch: LeaderEpoch,
}

/// The producers of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Producer {
    /// Every produce call, by its number.
    pub calls: Vec<Call>,
    /// Idempotent producers; the first is the default one.
    pub identities: Vec<Identity>,
    /// The leader that the client has cached.
    pub known_leader: Option<BrokerId>,
    /// The place of the first call that has neither an answer nor given up: what is before it is never looked at again.
    open_from: usize,
    /// Whether there are calls of several queues.
    has_queues: bool,
}

impl Producer {
    /// The idempotent producer at `place`, made when it is new.
    pub fn identity(&mut self, place: usize) -> &mut Identity {
        while self.identities.len() <= place {
            let id = ProducerId(self.identities.len() as u64 + 1);
            self.identities.push(Identity {
                id,
                epoch: 0,
                next_sequence: 0,
            });
        }
        &mut self.identities[place]
    }

    /// The script makes a produce call; returns its number.
    pub fn call<S: Sink>(
        &mut self,
        context: &Context<'_>,
        spec: CallSpec,
        lookup: LeaderLookup,
        sink: &mut S,
    ) -> SendId {
        let send = SendId(u32::try_from(self.calls.len()).unwrap_or(u32::MAX));
        let batch = Batch {
            base: Offset(0),
            count: spec.count,
            epoch: LeaderEpoch(0),
            producer: spec.stamp,
            payload: Payload::Records {
                first: spec.first_record,
            },
        };
        let raw = context.settings.producer_metadata == ProducerMetadata::Fresh;
        let call = Call {
            send,
            called_at: context.now,
            batch,
            acks: spec.acks,
            timeout: spec.timeout,
            to: spec.to,
            own_sequence: spec.own_sequence,
            attempt: 0,
            retries_left: if raw { 0 } else { context.settings.retries },
            not_before: context.now,
            state: CallState::Waiting,
        };
        let other = |last: &Call| last.queue() != call.queue();
        self.has_queues |= self.calls.last().is_some_and(other);
        self.calls.push(call);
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
        if !raw {
            let at = context.now.plus(context.settings.delivery_timeout);
            sink.timer(at, Timer::ProducerDeliveryTimeout { send });
        }
        self.dispatch(context, lookup, sink);
        send
    }

    /// Sends every call that may be sent now, in order.
    pub fn dispatch<S: Sink>(&mut self, context: &Context<'_>, lookup: LeaderLookup, sink: &mut S) {
        if context.settings.producer_metadata == ProducerMetadata::Fresh
            || self.known_leader.is_none()
            || !lookup.cached_up
        {
            self.known_leader = lookup.leader;
        }
        let raw = context.settings.producer_metadata == ProducerMetadata::Fresh;
        let places = context.settings.max_in_flight.max(1) as usize;
        let on_its_way = |call: &&Call| matches!(call.state, CallState::InFlight(_));
        // More than there are places for need not be counted: a long queue of waiting calls lies behind them.
        let mut in_flight = self.open().iter().filter(on_its_way).take(places).count();
        // The accumulator keeps one queue a partition: no batch overtakes an earlier one of its producer that waits for a
        // leader or for its back-off (`RecordAccumulator.drainBatchesForOneNode`). What was already in flight may still.
        let mut waiting: Vec<Queue> = Vec::new();
        for place in self.open_from..self.calls.len() {
            let full = in_flight >= places;
            if full && !raw {
                // No place becomes free in here, so nothing more is sent.
                return;
            }
            let call = &self.calls[place];
            if call.state != CallState::Waiting {
                continue;
            }
            let queue = call.queue();
            let overtakes = waiting.contains(&queue);
            if call.not_before <= context.now && (raw || !overtakes) {
                self.send_attempt(place, context, lookup, sink);
            }
            match self.calls[place].state {
                CallState::InFlight(_) => in_flight += 1,
                // All that follow would overtake it.
                CallState::Waiting if !self.has_queues && !raw => return,
                CallState::Waiting if !overtakes => waiting.push(queue),
                CallState::Waiting => {}
                CallState::Done(_) => {}
            }
        }
    }

    /// The calls from the first one on that has neither an answer nor given up.
    fn open(&self) -> &[Call] {
        self.calls.get(self.open_from..).unwrap_or_default()
    }

    /// Notes what became of a call; nothing changes it any more.
    fn close(&mut self, place: usize, outcome: Outcome) {
        self.calls[place].state = CallState::Done(outcome);
        let done = |call: &&Call| matches!(call.state, CallState::Done(_));
        self.open_from += self.open().iter().take_while(done).count();
    }

    fn send_attempt<S: Sink>(
        &mut self,
        place: usize,
        context: &Context<'_>,
        lookup: LeaderLookup,
        sink: &mut S,
    ) {
        let raw = context.settings.producer_metadata == ProducerMetadata::Fresh;
        let known = self.known_leader;
        let call = &mut self.calls[place];
        let target = call.to.or(known);
        let target_up = call.to.is_some()
            || (target == lookup.leader && lookup.leader_up)
            || (target == known && lookup.cached_up);
        let Some(to) = target.filter(|_| target_up) else {
            if raw {
                let outcome = if target.is_none() {
                    Outcome::NoLeader
                } else {
                    Outcome::LeaderDown
                };
                call.attempt = call.attempt.saturating_add(1);
                return self.finish(place, outcome, Rule::ProducerSend, sink);
            }
            // No usable leader: the batch stays in the accumulator, and the client asks for metadata again.
            // At least one millisecond on: a back-off of 0 must not stop the clock.
            let backoff = context.settings.retry_backoff.max(Millis(1));
            call.not_before = context.now.plus(backoff);
            let timer = Timer::ProducerRetry {
                send: call.send,
                attempt: call.attempt,
            };
            return sink.timer(call.not_before, timer);
        };
        call.attempt = call.attempt.saturating_add(1);
        let (send, attempt) = (call.send, call.attempt);
        sink.event(|| {
            (
                EventKind::ProduceSent { send, attempt, to },
                Cause::of(Rule::ProducerSend)
                    .number(Quantity::Leader, to)
                    .number(Quantity::Attempt, attempt),
            )
        });
        let request = ProduceRequest {
            send,
            attempt,
            acks: call.acks,
            timeout: call.timeout,
            batch: call.batch,
        };
        let sent = sink.request(
            Node::Producer,
            Node::Broker(to),
            Body::ProduceRequest(request),
        );
        if call.acks == Acks::None {
            return self.finish(place, Outcome::NoAnswerExpected, Rule::AcksNone, sink);
        }
        call.state = CallState::InFlight(sent);
        if !raw {
            // The client's own clock runs out only when no answer can be on its way any more: the broker's answer to
            // a request that timed out there arrives one round trip after the same time.
            let round_trip = Millis(
                context
                    .settings
                    .link_latency
                    .0
                    .saturating_mul(2)
                    .saturating_add(1),
            );
            let at = context.now.plus(call.timeout).plus(round_trip);
            sink.timer(at, Timer::ProducerRequestTimeout { send, attempt });
        }
    }

    fn place_of(&self, request: MessageId) -> Option<usize> {
        let place = self
            .open()
            .iter()
            .rposition(|c| c.state == CallState::InFlight(request))?;
        Some(self.open_from + place)
    }

    /// A produce request was answered.
    pub fn answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response: &ProduceResponse,
        sink: &mut S,
    ) {
        let Some(place) = self.place_of(request) else {
            return;
        };
        match response.result {
            Ok(base) => self.finish(place, Outcome::Ok(base), Rule::ProducerAnswer, sink),
            Err(error) => {
                let stale = matches!(
                    error,
                    KafkaError::NotLeaderOrFollower
                        | KafkaError::NotLeaderForPartition
                        | KafkaError::FencedLeaderEpoch
                        | KafkaError::UnknownLeaderEpoch
                );
                if stale {
                    self.known_leader = None;
                }
                let rule = match error {
                    KafkaError::OutOfOrderSequenceNumber if self.follows_unfinished(place) => {
                        Some(Rule::ProducerRetry)
                    }
                    KafkaError::OutOfOrderSequenceNumber if self.bump_epoch(place, context) => {
                        Some(Rule::ProducerEpochBump)
                    }
                    _ => error.retriable().then_some(Rule::ProducerRetry),
                };
                self.failed(place, Outcome::Refused(error), rule, context, sink);
            }
        }
    }

    /// An idempotent batch that arrived before an earlier one that is sent again (`TransactionManager.canRetry`).
    fn follows_unfinished(&self, place: usize) -> bool {
        let id = self.calls[place].batch.producer.map(|stamp| stamp.id);
        id.is_some()
            && self.calls[..place].iter().any(|earlier| {
                !matches!(earlier.state, CallState::Done(_))
                    && earlier.batch.producer.map(|s| s.id) == id
            })
    }

    /// The log lacks what this producer was told is in it, as after an unclean election: it goes on with a new epoch, and with
    /// sequence numbers from 0 for all that is not done (`TransactionManager.bumpIdempotentEpochAndResetIdIfNeeded`, KIP-360).
    /// False for transactions, which fail, and where nobody may change the sequence number.
    fn bump_epoch(&mut self, place: usize, context: &Context<'_>) -> bool {
        let raw = context.settings.producer_metadata == ProducerMetadata::Fresh;
        let call = &self.calls[place];
        let stamp = call.batch.producer.filter(|stamp| !stamp.transactional);
        let may = context.rules().producer_epoch_bump && !raw && !call.own_sequence;
        let Some(stamp) = stamp.filter(|_| may) else {
            return false;
        };
        let Some(identity) = self.identities.iter_mut().find(|own| own.id == stamp.id) else {
            return false;
        };
        let mut next = ProducerStamp {
            epoch: identity.epoch.saturating_add(1),
            first_sequence: 0,
            ..stamp
        };
        for call in self.calls.iter_mut().skip(self.open_from) {
            let is_own = call.batch.producer.is_some_and(|own| own.id == stamp.id);
            if is_own && !matches!(call.state, CallState::Done(_)) {
                call.batch.producer = Some(next);
                next = next.advanced(call.batch.count);
            }
        }
        (identity.epoch, identity.next_sequence) = (next.epoch, next.first_sequence);
        true
    }

    /// The connection broke before an answer came.
    pub fn disconnected<S: Sink>(
        &mut self,
        context: &Context<'_>,
        request: MessageId,
        response_lost: bool,
        sink: &mut S,
    ) {
        let Some(place) = self.place_of(request) else {
            return;
        };
        self.known_leader = None;
        let raw = context.settings.producer_metadata == ProducerMetadata::Fresh;
        let outcome = if raw && response_lost {
            Outcome::ResponseLost
        } else {
            Outcome::ConnectionClosed
        };
        self.failed(place, outcome, Some(Rule::ProducerRetry), context, sink);
    }

    /// request.timeout.ms passed without an answer.
    pub fn request_timed_out<S: Sink>(
        &mut self,
        context: &Context<'_>,
        send: SendId,
        attempt: u32,
        sink: &mut S,
    ) {
        let place = send.0 as usize;
        let waits =
            |call: &Call| call.attempt == attempt && matches!(call.state, CallState::InFlight(_));
        if self.calls.get(place).is_some_and(waits) {
            self.known_leader = None;
            let rule = Some(Rule::ProducerRetry);
            self.failed(place, Outcome::NoAnswer, rule, context, sink);
        }
    }

    /// delivery.timeout.ms is over: the producer gives up, whatever becomes of the records.
    pub fn delivery_timed_out<S: Sink>(
        &mut self,
        context: &Context<'_>,
        send: SendId,
        sink: &mut S,
    ) {
        let is_open = |call: &Call| !matches!(call.state, CallState::Done(_));
        let place = send.0 as usize;
        if !self.calls.get(place).is_some_and(is_open) {
            return;
        }
        self.close(place, Outcome::NoAnswer);
        sink.event(|| {
            (
                EventKind::DeliveryTimedOut { send },
                Cause::of(Rule::ProducerDeliveryTimeout)
                    .number(Quantity::DeliveryTimeout, context.settings.delivery_timeout),
            )
        });
    }

    /// An attempt failed; `rule` says why there may be another one.
    fn failed<S: Sink>(
        &mut self,
        place: usize,
        outcome: Outcome,
        rule: Option<Rule>,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        let settings = context.settings;
        let call = &mut self.calls[place];
        let deadline = call.called_at.plus(settings.delivery_timeout);
        // retry.backoff.ms doubles with each attempt up to retry.backoff.max.ms.
        let doubled = settings
            .retry_backoff
            .0
            .saturating_mul(1 << call.attempt.saturating_sub(1).min(20));
        let backoff =
            Millis(doubled.min(settings.retry_backoff_max.0.max(settings.retry_backoff.0)));
        let at = context.now.plus(backoff);
        // A batch whose next attempt would come too late goes back to the others all the same, and ends with delivery.timeout.ms
        // (`Sender.canRetry`).
        let may = |_: &Rule| call.retries_left > 0 && context.now < deadline;
        let Some(rule) = rule.filter(may) else {
            return self.finish(place, outcome, Rule::ProducerAnswer, sink);
        };
        call.retries_left -= 1;
        call.state = CallState::Waiting;
        call.not_before = at;
        let (send, attempt, left) = (call.send, call.attempt, call.retries_left);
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
                    .number(Quantity::Retries, left)
                    .number(Quantity::Attempt, attempt),
            )
        });
        sink.timer(at, Timer::ProducerRetry { send, attempt });
    }

    fn finish<S: Sink>(&mut self, place: usize, outcome: Outcome, rule: Rule, sink: &mut S) {
        self.close(place, outcome);
        let call = &self.calls[place];
        let (send, attempt) = (call.send, call.attempt);
        sink.event(|| {
            (
                EventKind::ProduceAnswered {
                    send,
                    attempt,
                    outcome,
                    retry: false,
                },
                Cause::of(rule).number(Quantity::Attempt, attempt),
            )
        });
    }

    /// Whether any call has neither an answer nor given up.
    pub fn is_busy(&self) -> bool {
        self.open_from < self.calls.len()
    }
}
