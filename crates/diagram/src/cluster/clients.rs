//! The producer's sends and the consumer's reads up to an instant.

use std::ops::Range;

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::cluster::Cluster;
use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::settings::Isolation;
use highwater_core::sim::Run;
use highwater_summary::SendFailure;

/// The number of recent sends that the cluster view lists and checks against the leader's log.
const LATEST_SENDS: usize = 6;

/// A range of consecutively numbered records, such as m3–m5.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Records {
    /// The first record's number (1 for m1), or `None` for records that were in the log before the run began.
    pub first: Option<u64>,
    pub count: u64,
}

impl Records {
    /// Returns the records in `batches`, with consecutive ranges merged and transaction markers left out.
    pub(super) fn of(batches: impl IntoIterator<Item = Batch>) -> Vec<Records> {
        let mut ranges: Vec<Records> = Vec::new();
        for Batch { payload, count, .. } in batches {
            let first = match payload {
                Payload::Records { first } => Some(first),
                Payload::Before => None,
                Payload::Marker { .. } => continue,
            };
            match ranges.last_mut() {
                Some(last) if last.first.map(|number| number + last.count) == first => {
                    last.count = last.count.saturating_add(count)
                }
                _ => ranges.push(Records { first, count }),
            }
        }
        ranges
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendState {
    /// There is no response yet.
    Waiting,
    /// An attempt failed and another follows.
    Retrying,
    /// Acknowledged at this offset.
    Acknowledged(Offset),
    /// The send was acknowledged, but its records are not in the current leader's log.
    Missing,
    /// The send used `acks=0`, so the broker does not acknowledge it.
    Unconfirmed,
    Failed(SendFailure),
}

/// One produce call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sent {
    pub records: Records,
    pub state: SendState,
}

/// Returns the producer's most recent sends, and whether any earlier sends were left out.
pub(super) fn sends(cluster: &Cluster, events: &[Event]) -> (Vec<Sent>, bool) {
    let previous_call = events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::ProduceCalled { .. }))
        .nth_back(LATEST_SENDS);
    let start = previous_call.map_or(0, |event| event.id.0 as usize + 1);
    let mut sends = Map::new();
    for event in &events[start..] {
        match event.kind {
            EventKind::ProduceCalled {
                send,
                first_record,
                count,
                ..
            } => {
                let records = Records {
                    first: Some(first_record),
                    count,
                };
                sends.insert(
                    send,
                    Sent {
                        records,
                        state: SendState::Waiting,
                    },
                );
            }
            EventKind::ProduceAnswered { send, outcome, .. } => {
                if let Some(sent) = sends.get_mut(&send) {
                    sent.state = match outcome {
                        Outcome::Ok(offset) => SendState::Acknowledged(offset),
                        Outcome::NoAnswerExpected => SendState::Unconfirmed,
                        _ => SendState::Retrying,
                    };
                }
            }
            _ => {}
        }
    }
    for (send, failure) in SendFailure::of_sends(&events[start..]) {
        if let Some(sent) = sends.get_mut(&send) {
            sent.state = SendState::Failed(failure);
        }
    }
    let mut latest: Vec<Sent> = sends.values().copied().collect();
    let leader = cluster
        .controller
        .partition
        .leader
        .and_then(|id| cluster.broker(id));
    for sent in &mut latest {
        if let (SendState::Acknowledged(offset), Some(first), Some(leader)) =
            (sent.state, sent.records.first, leader)
            && leader.is_up()
            && offset >= leader.log.log_start()
            && leader
                .log
                .contains_record(first + sent.records.count.saturating_sub(1))
                .is_none()
        {
            sent.state = SendState::Missing;
        }
    }
    (latest, previous_call.is_some())
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Consumer {
    /// The broker the consumer fetches from.
    pub source: Option<BrokerId>,
    /// The records delivered to the application, in order.
    pub read: Vec<Records>,
    /// The records that the `source` broker holds but does not yet let the consumer read.
    pub hidden: Vec<Records>,
    /// `source`'s log as `[readable, not yet readable]`, split at the HW (the LSO with `read_committed`). Both ranges are
    /// empty while that broker is down.
    pub offsets: [Range<Offset>; 2],
}

impl Consumer {
    pub(super) fn new(run: &Run, cluster: &Cluster, events: &[Event]) -> Consumer {
        let read_committed = cluster.settings.isolation == Isolation::ReadCommitted;
        let aborted = |batch: &Batch| {
            read_committed
                && cluster
                    .brokers
                    .iter()
                    .any(|broker| broker.log.producers().is_aborted(batch))
        };
        let mut response: &[Batch] = &[];
        let mut read = Vec::new();
        for event in events.iter().filter(|event| !event.idle) {
            match event.kind {
                EventKind::MessageArrived { message } => {
                    if let Body::FetchResponse(body) =
                        &run.messages[message.0 as usize].message.body
                    {
                        response = &body.batches;
                    }
                }
                EventKind::Consumed {
                    from, to, skipped, ..
                } => {
                    let batches = response
                        .iter()
                        .filter_map(|batch| batch.starting_at(from)?.up_to(to));
                    read.extend(batches.filter(|batch| skipped == 0 || !aborted(batch)));
                }
                _ => {}
            }
        }
        let source = consumer_source(run, cluster);
        let serving = source
            .and_then(|id| cluster.broker(id))
            .filter(|broker| broker.is_up());
        let bound = |broker: &Broker| match read_committed {
            true => broker.log.lso(),
            false => broker.hw(),
        };
        let offsets = serving.map(|broker| {
            let bound = bound(broker).min(broker.leo());
            [broker.log.log_start()..bound, bound..broker.leo()]
        });
        let hidden = serving.into_iter().flat_map(|broker| {
            let bound = bound(broker).max(cluster.consumer.position);
            broker
                .log
                .batches()
                .iter()
                .filter_map(move |batch| batch.starting_at(bound))
        });
        Consumer {
            source,
            read: Records::of(read),
            hidden: Records::of(hidden),
            offsets: offsets.unwrap_or_default(),
        }
    }
}

/// The broker that the consumer's pending request went to, or else the one that it will ask next.
fn consumer_source(run: &Run, cluster: &Cluster) -> Option<BrokerId> {
    let consumer = &cluster.consumer;
    let request = (consumer.in_flight).and_then(|id| run.messages.get(id.0 as usize));
    match request.map(|request| request.message.to) {
        Some(Node::Broker(broker)) => Some(broker),
        _ => (consumer.preferred.map(|(broker, _)| broker))
            .or(consumer.asks)
            .or(cluster.controller.partition.leader),
    }
}
