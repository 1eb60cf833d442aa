//! Leaves out most of a busy loop of empty fetches, which would use up a long run's events.
//!
//! From Kafka 3.8, a consumer that is ahead of the HW gets each empty response at once. The model's
//! consumer pauses instead, and is woken as soon as the response would differ, so it reads no later.

use crate::kafka::cluster::Cluster;
use crate::kafka::ids::Millis;
use crate::kafka::message::Body;
use crate::kafka::sink::Sink;

const PAUSE: Millis = Millis(500);

impl Cluster {
    /// Starts a pause if the next fetch would only repeat the empty `response`. Returns whether it did.
    pub(crate) fn try_pause_consumer<S: Sink>(
        &mut self,
        now: Millis,
        response: &Body,
        sink: &mut S,
    ) -> bool {
        let is_plain_fetch = matches!(response, Body::FetchResponse(fetch)
            if fetch.error.is_none() && fetch.preferred_read_replica.is_none());
        let pauses =
            self.consumer.paces_empty_fetches && is_plain_fetch && self.is_next_fetch_futile(now);
        if pauses {
            self.consumer.is_pausing = true;
            self.consumer.poll_at(now.plus(PAUSE), sink);
        }
        pauses
    }

    /// Whether the consumer pauses although its next fetch would have another result.
    pub(crate) fn should_wake_consumer(&self, now: Millis) -> bool {
        self.consumer.is_pausing && !self.is_next_fetch_futile(now)
    }

    /// Whether the broker that the consumer last asked would respond at once, with nothing.
    fn is_next_fetch_futile(&self, now: Millis) -> bool {
        let consumer = &self.consumer;
        let Some(broker) = consumer.connected_to.and_then(|id| self.broker(id)) else {
            return false;
        };
        let context = self.settings.at(now);
        let read_replica = consumer
            .connected_to
            .filter(|id| consumer.asks != Some(*id));
        let fetch = consumer.fetch_request(read_replica, &context);

        consumer.reachability.responds(broker.id)
            && broker.is_too_far_ahead_to_wait(&fetch, &context)
            && broker.read(&fetch, &context).is_ok()
    }
}
