//! Routes messages and timers to the producer and the consumer, and answers their metadata
//! requests.

use super::Cluster;
use crate::kafka::broker::{Broker, Process};
use crate::kafka::ids::{BrokerId, LeaderEpoch, Millis};
use crate::kafka::message::{Body, Message, MetadataImage, Node};
use crate::kafka::producer::{LeaderLookup, METADATA_MAX_AGE};
use crate::kafka::reachability::Reachability;
use crate::kafka::settings::ProducerMetadata;
use crate::kafka::sink::{Sink, Timer};

/// Whether a client can connect to `broker`. The link must not be cut, and the broker must have
/// registered, because only then does it open its listeners.
fn accepts(broker: &Broker, reachability: &Reachability) -> bool {
    matches!(broker.process, Process::Running | Process::ShuttingDown)
        && !reachability.cut.contains(broker.id)
}

/// The newest metadata of any broker that a client can reach.
fn newest_metadata<'a>(
    brokers: &'a [Broker],
    reachability: &Reachability,
) -> Option<&'a MetadataImage> {
    brokers
        .iter()
        .filter(|broker| accepts(broker, reachability) && reachability.responds(broker.id))
        .map(|broker| &broker.metadata)
        .max_by_key(|image| image.offset)
}

impl Cluster {
    /// Looks up the partition's leader for a client with no network faults. `cached` is the leader
    /// that the client currently knows.
    pub fn lookup(&self, cached: Option<BrokerId>) -> LeaderLookup {
        self.lookup_through(&Reachability::default(), cached)
    }

    /// Looks up the partition's leader as the producer would now, taking the producer's network
    /// faults into account.
    pub fn producer_lookup(&self) -> LeaderLookup {
        self.lookup_through(&self.producer.reachability, self.producer.known_leader)
    }

    /// Looks up the leader in the newest metadata of any reachable broker, or else keeps `cached`.
    /// With [`ProducerMetadata::Fresh`], it asks the controller and ignores network faults.
    fn lookup_through(
        &self,
        reachability: &Reachability,
        cached: Option<BrokerId>,
    ) -> LeaderLookup {
        let asks_controller = self.settings.producer_metadata == ProducerMetadata::Fresh;
        let partition = if asks_controller {
            Some(&self.controller.partition)
        } else {
            newest_metadata(&self.brokers, reachability).map(|image| &image.partition)
        };
        let (leader, epoch) = partition.map_or((cached, LeaderEpoch(0)), |known| {
            (known.leader, known.leader_epoch)
        });

        let up = |id: Option<BrokerId>| {
            id.and_then(|id| self.broker(id)).is_some_and(|broker| {
                if asks_controller {
                    broker.is_up()
                } else {
                    accepts(broker, reachability)
                }
            })
        };

        LeaderLookup {
            leader,
            leader_up: up(leader),
            cached_up: up(cached),
            epoch,
        }
    }

    pub(crate) fn refresh_producer_metadata(&mut self) {
        self.producer.awaits_metadata = !self.has_metadata_for_producer();
        self.producer.refresh_metadata(self.producer_lookup());
    }

    /// Answers the producer's pending metadata request once a broker can
    /// (`DefaultMetadataUpdater.maybeUpdate`).
    pub(crate) fn answer_pending_metadata(&mut self) {
        if self.producer.awaits_metadata && self.has_metadata_for_producer() {
            self.refresh_producer_metadata();
        }
    }

    /// Whether the producer can reach a broker that has loaded its metadata.
    fn has_metadata_for_producer(&self) -> bool {
        let reachability = &self.producer.reachability;
        self.brokers.iter().any(|broker| {
            accepts(broker, reachability)
                && reachability.responds(broker.id)
                && broker.metadata.broker(broker.id).is_some()
        })
    }

    pub(super) fn deliver_to_producer<S: Sink>(
        &mut self,
        now: Millis,
        message: &Message,
        response_lost: bool,
        sink: &mut S,
    ) {
        let (Some(request), Node::Broker(from)) = (message.reply_to, message.from) else {
            return;
        };

        match &message.body {
            Body::ProduceResponse(response) => {
                if let Err(error) = response.result {
                    // Kafka's response carries the log start offset. The model's does not, so read
                    // it from the broker.
                    self.producer.log_start = self
                        .broker(from)
                        .map(|broker| broker.log.log_start())
                        .unwrap_or_default();
                    if error.is_not_leader()
                        && self
                            .producer
                            .awaiting(response.send, response.attempt)
                            .is_some()
                    {
                        self.refresh_producer_metadata();
                    }
                }

                let context = self.settings.at(now);
                self.producer.answered(&context, request, response, sink);
            }
            Body::Disconnected => {
                self.refresh_producer_metadata();
                let context = self.settings.at(now);
                self.producer
                    .disconnected(&context, request, response_lost, sink);
            }
            _ => return,
        }

        self.dispatch(now, sink);
    }

    /// Sends the batches that the producer may send now.
    pub fn dispatch<S: Sink>(&mut self, now: Millis, sink: &mut S) {
        let context = self.settings.at(now);
        let lookup = self.producer_lookup();
        self.producer.awaits_metadata |= !lookup.cached_up && !self.has_metadata_for_producer();
        self.producer.dispatch(&context, lookup, sink);
    }

    pub(super) fn deliver_to_consumer<S: Sink>(
        &mut self,
        now: Millis,
        message: &Message,
        sink: &mut S,
    ) {
        let Some(request) = message.reply_to else {
            return;
        };
        let context = self.settings.at(now);
        let consumer = &mut self.consumer;
        let polls_again = match &message.body {
            Body::FetchResponse(response) => {
                consumer.answered(&context, message.from, request, Some(response), sink)
            }
            Body::Disconnected => consumer.answered(&context, message.from, request, None, sink),
            Body::OffsetsForLeaderEpochResponse(response) => {
                consumer.validated(&context, request, response, sink)
            }
            Body::ListOffsetsResponse(response) => {
                consumer.offsets_listed(&context, request, response, sink)
            }
            _ => false,
        };
        if polls_again && !self.try_pause_consumer(now, &message.body, sink) {
            self.poll(now, sink);
        }
    }

    /// Lets the consumer send its next request.
    pub fn poll<S: Sink>(&mut self, now: Millis, sink: &mut S) {
        let lookup = self.lookup_through(&self.consumer.reachability, self.consumer.asks);
        let context = self.settings.at(now);
        let is_up = |id| {
            self.brokers
                .iter()
                .any(|broker| broker.id == id && broker.is_up())
        };
        let metadata = newest_metadata(&self.brokers, &self.consumer.reachability);
        let is_offline =
            |id| metadata.is_some_and(|image| image.broker(id).is_none_or(|b| b.fenced));
        self.consumer
            .poll(&context, lookup, is_up, is_offline, sink);
    }

    pub(super) fn client_timer<S: Sink>(&mut self, now: Millis, timer: Timer, sink: &mut S) {
        let context = self.settings.at(now);
        match timer {
            Timer::ConsumerFetch { generation } if generation == self.consumer.generation => {
                return self.poll(now, sink);
            }
            Timer::ConsumerRequestTimeout => return self.consumer.check_timeout(&context, sink),
            Timer::ProducerRequestTimeout { send, attempt }
                if self.producer.awaiting(send, attempt).is_some() =>
            {
                self.refresh_producer_metadata();
                let context = self.settings.at(now);
                self.producer
                    .request_timed_out(&context, send, attempt, sink);
            }
            Timer::ProducerDeliveryTimeout { send } => {
                self.producer.delivery_timed_out(&context, send, sink)
            }
            Timer::ClientMetadata => {
                self.refresh_producer_metadata();
                self.consumer.metadata_expired = true;
                sink.timer(now.plus(METADATA_MAX_AGE), timer);
            }
            // This timer only prompts the dispatch below.
            Timer::ProducerRetry { .. } => {}
            _ => return,
        }

        if self.producer.is_busy() {
            self.dispatch(now, sink);
        }
    }
}
