//! The Java consumer's fetch loop (`AbstractFetch`, `FetchCollector`).

mod pacing;
mod position;

use super::cause::{Cause, Quantity, Rule};
use super::context::Context;
use super::error::KafkaError;
use super::event::EventKind;
use super::ids::{BrokerId, LeaderEpoch, MessageId, Millis, Offset};
use super::message::{Body, FetchRequest, FetchResponse, Node};
use super::producer::{LeaderLookup, METADATA_MAX_AGE};
use super::reachability::Reachability;
use super::record::{Batch, Payload};
use super::release::Feature;
use super::settings::Isolation;
use super::sink::{Sink, Timer};

/// The consumer's `retry.backoff.ms`. A script's setting of that name is the producer's.
const RETRY_BACKOFF: Millis = Millis(100);

/// The consumer's `reconnect.backoff.max.ms`.
const RECONNECT_BACKOFF_MAX: Millis = Millis(1_000);

/// The consumer's `max.partition.fetch.bytes`.
const MAX_PARTITION_FETCH_BYTES: u64 = 1 << 20;

/// Whether the consumer may fetch from its position (`SubscriptionState.FetchStates`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum PositionState {
    /// The consumer may fetch.
    #[default]
    Valid,
    /// The consumer must first check its position for log truncation.
    Validating,
    /// The consumer must first apply `auto.offset.reset`.
    Resetting {
        /// Whether validation failed, rather than a fetch being out of range.
        truncated: bool,
    },
    /// The position is invalid and `auto.offset.reset` is `none`, so the consumer has stopped with
    /// an exception.
    Failed,
}

/// Whether the consumer checks its position for truncation after a leader change (KIP-320).
fn validates(context: &Context<'_>) -> bool {
    context.rules().consumer_validates_position && context.settings.consumer_validates_position
}

/// A consumer of the partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Consumer {
    /// The next offset to fetch.
    pub position: Offset,
    /// The known leader: the broker that the consumer believes to lead. `None` if it knows of no
    /// reachable leader.
    pub asks: Option<BrokerId>,
    /// The preferred read replica, and when that preference expires.
    pub preferred: Option<(BrokerId, Millis)>,
    /// Whether the next fetch must go to the leader because a follower lacked the offset.
    pub asks_leader: bool,
    /// The id of the consumer's request that awaits a response.
    pub in_flight: Option<MessageId>,
    /// A counter that is incremented to cancel pending fetch timers. A timer set with an older
    /// value is ignored.
    pub generation: u32,
    /// The leader epoch of the last consumed record, used to detect log truncation.
    pub position_epoch: Option<LeaderEpoch>,
    pub(crate) state: PositionState,
    pub(crate) reachability: Reachability,
    /// Whether the next poll refreshes the metadata, as after `metadata.max.age.ms`.
    pub(crate) metadata_expired: bool,
    /// The leader epoch in the cached metadata.
    pub(crate) leader_epoch: Option<LeaderEpoch>,
    /// The broker that the consumer sent its last request to.
    pub(crate) connected_to: Option<BrokerId>,
    /// Whether the consumer pauses between fetches that can only be empty. See [`pacing`].
    pub(crate) paces_empty_fetches: bool,
    /// Whether it is in such a pause.
    is_pausing: bool,
    /// A longer back-off than Kafka's, which saves work when looking past the end of a run.
    pub(crate) slow_backoff: Option<Millis>,
    request_expires: Millis,
    /// Whether a request timeout timer is pending. All requests share one timer, which keeps idle
    /// polling cheap.
    timeout_scheduled: bool,
    /// Whether the consumer ignores the `consumer_reads_from` setting. Set when a follower rejects
    /// a fetch because the Kafka release does not support reading from followers.
    leader_only: bool,
    /// The ids of the records delivered to the application, as half-open ranges.
    received: Vec<(u64, u64)>,
}

impl Consumer {
    /// The ids of the records delivered to the application, in delivery order. Ids count produced
    /// records from 1 and are not log offsets.
    pub fn received(&self) -> impl Iterator<Item = u64> {
        self.received.iter().flat_map(|&(first, end)| first..end)
    }

    /// Returns the blackholed broker that the consumer is trying to connect to. An attempt lasts up
    /// to [`CONNECTION_SETUP_TIMEOUT`](super::producer::CONNECTION_SETUP_TIMEOUT).
    pub fn connecting_to(&self) -> Option<BrokerId> {
        self.reachability.connecting.map(|(broker, _)| broker)
    }

    /// Sends the next request, or schedules a retry if no suitable broker is reachable.
    ///
    /// `is_up` tells whether a broker's process runs, and `is_offline` whether fresh metadata would
    /// show it as offline.
    pub fn poll<S: Sink>(
        &mut self,
        context: &Context<'_>,
        lookup: LeaderLookup,
        is_up: impl Fn(BrokerId) -> bool,
        is_offline: impl Fn(BrokerId) -> bool,
        sink: &mut S,
    ) {
        self.is_pausing = false;
        if self.in_flight.is_some() || self.state == PositionState::Failed {
            return;
        }

        if std::mem::take(&mut self.metadata_expired) || !lookup.cached_up {
            self.refresh_metadata(lookup, context);
            // Every release leaves an offline read replica (`Fetcher.selectReadReplica`).
            self.preferred.take_if(|(broker, _)| is_offline(*broker));
        }
        if let Some(body) = self.position_request(context) {
            return self.send(self.asks, body, context, sink);
        }

        match self.preferred {
            Some((_, until)) if context.now >= until => self.preferred = None,
            Some((broker, _)) if !is_up(broker) => {
                // The connection fails. Back off even if the consumer then returns to the leader,
                // which may redirect it to the same replica again.
                if context.has(Feature::ReadReplicaClearedOnError) {
                    self.preferred = None;
                } else {
                    self.metadata_expired = true;
                }
                return self.poll_at(context.now.plus(RECONNECT_BACKOFF_MAX), sink);
            }
            _ => {}
        }

        let read_replica = self.choose_read_replica(context, is_up);
        // The return to the leader lasts for one fetch, which needs a known leader.
        if self.asks.is_some() {
            self.asks_leader = false;
        }

        let fetch = self.fetch_request(read_replica, context);
        let to = read_replica.or(self.asks);
        self.send(to, Body::FetchRequest(fetch), context, sink);
    }

    /// Updates the known leader and its epoch from a metadata response.
    fn refresh_metadata(&mut self, lookup: LeaderLookup, context: &Context<'_>) {
        // Ignore metadata whose leader epoch is older than the newest one seen, including the epoch
        // of the committed offset (`Metadata.updateLastSeenEpochIfNewer`).
        let newest_seen = self.leader_epoch.max(self.position_epoch);
        if validates(context) && Some(lookup.epoch) < newest_seen {
            self.asks = None;
            return;
        }

        self.asks = if lookup.leader_up {
            lookup.leader
        } else {
            None
        };
        if lookup.leader.is_some() {
            self.note_leader_epoch(lookup.epoch, context);
        }
    }

    /// The replica to fetch from instead of the known leader: the one that the settings name, or
    /// else the one that the leader selected.
    fn choose_read_replica(
        &self,
        context: &Context<'_>,
        is_up: impl Fn(BrokerId) -> bool,
    ) -> Option<BrokerId> {
        if self.asks_leader {
            return None;
        }

        match context.settings.consumer_reads_from {
            Some(broker) if is_up(broker) && !self.leader_only => Some(broker),
            _ => self.preferred.map(|(broker, _)| broker),
        }
    }

    fn fetch_request(&self, read_replica: Option<BrokerId>, context: &Context<'_>) -> FetchRequest {
        let settings = context.settings;
        FetchRequest {
            replica: None,
            broker_epoch: None,
            max_wait: settings.consumer_fetch_wait_max,
            min_bytes: settings.consumer_fetch_min_bytes,
            max_bytes: MAX_PARTITION_FETCH_BYTES,
            isolation: settings.isolation,
            current_leader_epoch: self.request_epoch(context),
            fetch_offset: self.position,
            last_fetched_epoch: None,
            log_start: Offset(0),
            client_metadata: read_replica.is_some() || !settings.client_rack.is_empty(),
        }
    }

    /// The leader epoch to put in requests. `None` makes the broker skip its epoch check.
    fn request_epoch(&self, context: &Context<'_>) -> Option<LeaderEpoch> {
        if context.rules().epoch_fencing && validates(context) {
            self.leader_epoch
        } else {
            None
        }
    }

    fn send<S: Sink>(
        &mut self,
        to: Option<BrokerId>,
        body: Body,
        context: &Context<'_>,
        sink: &mut S,
    ) {
        // A new connection needs a broker that responds to the handshake.
        let Some(broker) =
            to.filter(|broker| to == self.connected_to || self.reachability.responds(*broker))
        else {
            if self.reachability.poll_connection_attempt(to, context) {
                self.poll_later(context, sink);
            } else {
                self.find_leader(context, sink);
            }
            return;
        };

        self.reachability.connecting = None;
        self.connected_to = to;
        self.in_flight = Some(sink.request(Node::Consumer, Node::Broker(broker), body));

        self.request_expires = context.now.plus(context.settings.consumer_request_timeout);
        if !self.timeout_scheduled {
            self.timeout_scheduled = true;
            sink.timer(self.request_expires, Timer::ConsumerRequestTimeout);
        }
    }

    /// Closes the connection if the request in flight is older than `request.timeout.ms`.
    pub(crate) fn check_timeout<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        // The shared timer may have been set for an earlier request. If so, set it again.
        self.timeout_scheduled = self.in_flight.is_some() && context.now < self.request_expires;
        if self.timeout_scheduled {
            sink.timer(self.request_expires, Timer::ConsumerRequestTimeout);
        } else if self.in_flight.take().is_some()
            && let Some(broker) = self.connected_to.take()
        {
            sink.event(|| {
                (
                    EventKind::ClientDisconnected {
                        client: Node::Consumer,
                        broker,
                    },
                    Cause::of(Rule::ConsumerRequestTimeout).number(
                        Quantity::RequestTimeout,
                        context.settings.consumer_request_timeout,
                    ),
                )
            });
            self.find_leader(context, sink);
        }
    }

    /// Clears the request in flight if it is `request`. Returns false if the consumer no longer
    /// awaits `request`.
    fn complete(&mut self, request: MessageId) -> bool {
        self.in_flight
            .take_if(|awaited| *awaited == request)
            .is_some()
    }

    /// Forgets the leader, and from 3.3.2 the read replica, and schedules a new lookup after a
    /// back-off. Always returns false, which tells the caller not to poll immediately.
    fn find_leader<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) -> bool {
        self.asks = None;
        if context.has(Feature::ReadReplicaClearedOnError) {
            self.preferred = None;
        }
        self.poll_later(context, sink);
        false
    }

    fn poll_later<S: Sink>(&mut self, context: &Context<'_>, sink: &mut S) {
        let backoff = self.slow_backoff.unwrap_or(RETRY_BACKOFF);
        self.poll_at(context.now.plus(backoff), sink);
    }

    fn poll_at<S: Sink>(&mut self, at: Millis, sink: &mut S) {
        self.generation = self.generation.wrapping_add(1);
        sink.timer(
            at,
            Timer::ConsumerFetch {
                generation: self.generation,
            },
        );
    }

    /// Handles a fetch response, or a disconnection if `response` is `None`. Returns whether to
    /// poll again immediately.
    pub fn answered<S: Sink>(
        &mut self,
        context: &Context<'_>,
        from: Node,
        request: MessageId,
        response: Option<&FetchResponse>,
        sink: &mut S,
    ) -> bool {
        if !self.complete(request) {
            return false;
        }
        let Some(response) = response else {
            self.connected_to = None;
            return self.find_leader(context, sink);
        };

        match response.error {
            None => {
                match (response.preferred_read_replica, from) {
                    (Some(replica), Node::Broker(by)) => {
                        self.switch_read_replica(context, replica, by, response, sink);
                    }
                    _ => self.consume(context, from, response, sink),
                }
                true
            }
            Some(KafkaError::OffsetOutOfRange) if Some(from) != self.asks.map(Node::Broker) => {
                // A follower may simply be behind, so retry at the leader before resetting the
                // position.
                self.preferred = None;
                self.asks_leader = true;
                let position = self.position;
                sink.event(|| {
                    (
                        EventKind::ConsumerFailed {
                            error: KafkaError::OffsetOutOfRange,
                            position,
                        },
                        Cause::of(Rule::ConsumerAsksLeader)
                            .number(Quantity::FetchOffset, response.fetch_offset)
                            .number(Quantity::ResponseHw, response.high_watermark),
                    )
                });
                self.poll_later(context, sink);
                false
            }
            Some(KafkaError::OffsetOutOfRange) => {
                self.begin_reset(false, context, sink);
                true
            }
            Some(error) => {
                self.leader_only |= error.is_not_leader() && !context.rules().follower_reads;
                self.find_leader(context, sink)
            }
        }
    }

    /// Switches to the read replica that the leader selected
    /// (`SubscriptionState.updatePreferredReadReplica`).
    fn switch_read_replica<S: Sink>(
        &mut self,
        context: &Context<'_>,
        replica: BrokerId,
        by: BrokerId,
        response: &FetchResponse,
        sink: &mut S,
    ) {
        let until = context.now.plus(METADATA_MAX_AGE);
        self.preferred = Some((replica, until));
        sink.event(|| {
            (
                EventKind::ConsumerSentTo {
                    broker: replica,
                    by,
                    until,
                },
                Cause::of(Rule::PreferredReadReplica)
                    .number(Quantity::FetchOffset, response.fetch_offset)
                    .number(Quantity::Hw(by), response.high_watermark),
            )
        });
    }

    /// Moves the position past the fetched batches, and delivers their records to the application.
    fn consume<S: Sink>(
        &mut self,
        context: &Context<'_>,
        from: Node,
        response: &FetchResponse,
        sink: &mut S,
    ) {
        let Some(end) = response
            .batches
            .last()
            .map(Batch::end)
            .filter(|end| *end > self.position)
        else {
            return;
        };
        let Node::Broker(broker) = from else { return };

        let start = self.position;
        self.position = end;
        self.position_epoch = response.batches.last().map(|batch| batch.epoch);

        let mut skipped: u64 = response.batches.iter().map(|batch| batch.count).sum();
        for batch in deliverable(response) {
            skipped -= batch.count;
            if let Payload::Records { first } = batch.payload {
                match self.received.last_mut() {
                    Some((_, end)) if *end == first => *end += batch.count,
                    _ => self.received.push((first, first + batch.count)),
                }
            }
        }

        sink.event(|| {
            let (rule, limit, offset) = match context.settings.isolation {
                Isolation::ReadCommitted => (
                    Rule::ConsumerLso,
                    Quantity::Lso(broker),
                    response.last_stable_offset,
                ),
                Isolation::ReadUncommitted => (
                    Rule::ConsumerHw,
                    Quantity::Hw(broker),
                    response.high_watermark,
                ),
            };
            (
                EventKind::Consumed {
                    from: start,
                    to: end,
                    broker,
                    skipped,
                },
                Cause::of(rule)
                    .number(Quantity::ConsumerPosition, start)
                    .number(limit, offset),
            )
        });
    }
}

/// Returns the batches to give to the application, omitting transaction markers and aborted
/// transactions. An aborted transaction extends from its first offset to its producer's next marker
/// (`CompletedFetch.nextFetchedRecord`).
fn deliverable(response: &FetchResponse) -> impl Iterator<Item = &Batch> {
    let mut aborted = Vec::new();
    // If an aborted transaction began before the fetch offset, the response does not identify its
    // producer. In that case, skip every transactional batch up to the next abort marker.
    let mut in_earlier_abort = response
        .aborted
        .iter()
        .any(|first| *first < response.fetch_offset);

    response.batches.iter().filter(move |batch| {
        let Some(stamp) = batch.producer.filter(|stamp| stamp.transactional) else {
            return true;
        };
        if let Payload::Marker { commit } = batch.payload {
            aborted.retain(|id| *id != stamp.id);
            in_earlier_abort &= commit;
            return false;
        }

        if response.aborted.contains(&batch.base) {
            aborted.push(stamp.id);
        }
        !in_earlier_abort && !aborted.contains(&stamp.id)
    })
}
