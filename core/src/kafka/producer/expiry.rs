//! When a batch expires (`RecordAccumulator.expiredBatches`).

use super::{Producer, is_raw};
use crate::kafka::cause::{Cause, Quantity, Rule};
use crate::kafka::context::Context;
use crate::kafka::event::{EventKind, Outcome};
use crate::kafka::ids::{Millis, SendId};
use crate::kafka::sink::Sink;

/// The number of retries that the simulator waits for before it may end a run. Applies only before
/// KIP-91 (`delivery.timeout.ms`), when a send has no deadline.
const AWAITED_ATTEMPTS: u32 = 10;

impl Producer {
    /// Fails an expired batch. Its records may still be committed.
    pub fn delivery_timed_out<S: Sink>(
        &mut self,
        context: &Context<'_>,
        send: SendId,
        sink: &mut S,
    ) {
        let index = send.0 as usize;
        let call = self.calls.get(index);
        if !call.is_some_and(|call| call.is_open() && call.expires_at <= context.now) {
            return;
        }

        if context.rules().delivery_timeout {
            let cause = Cause::of(Rule::ProducerDeliveryTimeout)
                .number(Quantity::DeliveryTimeout, context.settings.delivery_timeout);
            self.expire(index, cause, context, sink);
        } else {
            let client = self.client_index(index);
            self.expire_queued(client, false, context, sink);
        }
    }

    /// Applies the rule before KIP-91: batches expire from the front of the queue, up to the first
    /// that still has time. Returns whether any did.
    ///
    /// With a limit of one request in flight, sending a batch mutes the partition, and nothing
    /// expires until that request ends. `has_just_sent` covers `acks=0`, which awaits no response.
    pub(super) fn expire_queued<S: Sink>(
        &mut self,
        client: usize,
        has_just_sent: bool,
        context: &Context<'_>,
        sink: &mut S,
    ) -> bool {
        if context.rules().delivery_timeout || is_raw(context) {
            return false;
        }
        let is_in_flight = has_just_sent || !self.clients[client].is_idle();
        if context.settings.max_in_flight <= 1 && is_in_flight {
            return false;
        }

        let mut has_expired = false;
        while let Some(&index) = self.clients[client].waiting.front() {
            let call = &self.calls[index];
            if call.is_open() {
                if context.now < call.expires_at {
                    break;
                }
                let cause = Cause::of(Rule::ProducerBatchExpiry)
                    .number(Quantity::RequestTimeout, call.timeout);
                self.expire(index, cause, context, sink);
                has_expired = true;
            }
            self.clients[client].waiting.pop_front();
        }
        has_expired
    }

    fn expire<S: Sink>(&mut self, index: usize, cause: Cause, context: &Context<'_>, sink: &mut S) {
        let send = self.calls[index].send;
        self.mark_unresolved(index);
        self.close(index, Outcome::NoAnswer, context.now);
        sink.event(|| (EventKind::DeliveryTimedOut { send }, cause));
    }

    /// Makes the simulator wait for a batch that starts now, with this request timeout.
    pub(super) fn extend_deadline(&mut self, timeout: Millis, context: &Context<'_>) {
        let settings = context.settings;
        let longest_wait = if context.rules().delivery_timeout {
            settings.delivery_timeout
        } else {
            // Each attempt may spend one request timeout in the queue and another in flight.
            let attempt = timeout.plus(timeout).plus(settings.retry_backoff);
            let attempts = u64::from(settings.retries.min(AWAITED_ATTEMPTS)) + 1;
            Millis(attempt.0.saturating_mul(attempts))
        };
        self.deadline = self.deadline.max(context.now.plus(longest_wait));
    }
}
