//! Separates significant messages from idle polling and heartbeats.
//!
//! A message is significant if its arrival had an effect, or if its kind is never sent routinely. A
//! request and its delivered response are both significant if either is. If a request is lost or
//! rejected repeatedly, only the first time counts.

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::event::{Event, EventKind, Loss};
use highwater_core::kafka::ids::MessageId;
use highwater_core::kafka::map::Map;
use highwater_core::kafka::message::{Body, Message, Node};
use highwater_core::kafka::record::Batch;
use highwater_core::sim::{MessageRecord, Run};

use highwater_summary::Prominence;

/// An index of a run's idle messages: polling, heartbeats and repeated failures.
#[derive(Clone, Debug, Default)]
pub struct MessageIndex {
    /// Whether each message is more than idle polling, indexed by message id.
    is_significant: Vec<bool>,
}

impl MessageIndex {
    pub fn new(run: &Run) -> MessageIndex {
        let mut index = MessageIndex {
            is_significant: run
                .messages
                .iter()
                .map(|m| is_always_significant(&m.message.body))
                .collect(),
        };

        index.classify_by_effects(run);
        index.classify_lost_messages(run);
        index.share_significance_with_responses(run);
        index.mark_repeated_errors_idle(run);
        index
    }

    /// Whether the message is idle polling, a heartbeat or a repeated failure.
    pub fn is_idle(&self, id: MessageId) -> bool {
        self.is_significant.get(id.0 as usize) == Some(&false)
    }

    pub fn idle_count(&self) -> usize {
        self.is_significant
            .iter()
            .filter(|is_significant| !**is_significant)
            .count()
    }

    /// Marks a message as significant if its arrival led to a significant event. An event's trigger
    /// always precedes the event, so one forward pass can trace every event back to the arrival
    /// that caused it.
    fn classify_by_effects(&mut self, run: &Run) {
        // For each event so far, the message whose arrival led to it.
        let mut causing_messages: Vec<Option<MessageId>> = Vec::with_capacity(run.events.len());
        let mut reported_leos: Map<_, _> = Map::default();
        for event in &run.events {
            let trigger = event.cause.trigger.map(|id| id.0 as usize);
            let causing_message = match &event.kind {
                EventKind::MessageArrived { message } => Some(*message),
                EventKind::MessageSent { .. } => None,
                _ => trigger.and_then(|place| causing_messages.get(place).copied().flatten()),
            };
            causing_messages.push(causing_message);

            if let EventKind::BecameLeader { broker, .. } = event.kind {
                reported_leos.retain(|(leader, _), _| *leader != broker);
            }
            let has_effect = match &event.kind {
                // This update is significant only if the follower's fetch reported a different LEO
                // than before.
                EventKind::FollowerStateUpdated {
                    leader,
                    follower,
                    leo,
                    ..
                } => reported_leos.insert((*leader, *follower), *leo) != Some(*leo),
                _ => {
                    Prominence::Activity.is_reached_by(event) || is_failed_or_diverging_fetch(event)
                }
            };
            if has_effect && let Some(id) = causing_message {
                self.is_significant[id.0 as usize] = true;
            }
        }
    }

    /// Hides the repeated losses on a broken link by marking only the first as significant, and no
    /// lost heartbeat. A message that the script drops is always significant.
    fn classify_lost_messages(&mut self, run: &Run) {
        let mut last: Map<(Node, Node, Category), Option<Loss>> = Map::default();
        for message in &run.messages {
            let loss = loss(run, message);
            let Message { from, to, body, .. } = &*message.message;
            let is_repeat = last.insert((*from, *to, message_category(body)), loss) == Some(loss);
            if let Some(loss) = loss {
                self.is_significant[message.id.0 as usize] = loss == Loss::Dropped
                    || (!is_repeat && message_category(body) != Category::Heartbeat);
            }
        }
    }

    /// Makes a request and its delivered response both significant if either is, so that the
    /// diagram shows the pair. A parked fetch's response must be significant by itself, because it
    /// may only report that the wait timed out.
    fn share_significance_with_responses(&mut self, run: &Run) {
        for message in &run.messages {
            let Some(request) = message.message.reply_to.map(|id| id.0 as usize) else {
                continue;
            };

            let own = message.id.0 as usize;
            let was_parked = matches!(&message.message.body, Body::FetchResponse(response) if response.parked.0 > 0);
            let is_significant =
                self.is_significant[own] || (self.is_significant[request] && !was_parked);
            if is_significant && loss(run, message).is_none() {
                self.is_significant[request] = true;
                self.is_significant[own] = true;
            }
        }
    }

    /// Marks a retry and its response as idle if the retry is rejected with the same error as the
    /// previous attempt, so that the diagram shows a retry loop once. Separate produce calls do not
    /// count as retries of each other.
    fn mark_repeated_errors_idle(&mut self, run: &Run) {
        let mut last = Map::default();
        for record in &run.messages {
            let message = &record.message;
            let (Some(request), Some(_)) = (message.reply_to, record.arrived_at) else {
                continue;
            };

            let error = rejection_error(&message.body);
            let result = (error, message.body.send());
            let previous = last.insert(
                (message.from, message.to, message_category(&message.body)),
                result,
            );
            if error.is_some() && previous == Some(result) {
                self.is_significant[request.0 as usize] = false;
                self.is_significant[record.id.0 as usize] = false;
            }
        }
    }
}

/// The error with which a response rejects its request. Ignores heartbeats, and produce errors
/// after which the records may still be in the log, such as a timeout.
fn rejection_error(body: &Body) -> Option<KafkaError> {
    match body {
        Body::ProduceResponse(response) => response
            .result
            .err()
            .filter(|error| error.excludes_append()),
        Body::FetchResponse(response) => response.error,
        Body::OffsetsForLeaderEpochResponse(response) => response.error,
        Body::ListOffsetsResponse(response) => response.error,
        Body::AlterPartitionResponse(response) => response.error,
        Body::RegistrationResponse(response) => response.result.err(),
        _ => None,
    }
}

/// Fetch errors and diverging epochs rank below [`Prominence::Activity`], so they need this
/// separate check to be significant.
fn is_failed_or_diverging_fetch(event: &Event) -> bool {
    matches!(event.kind, EventKind::FetchServed { error, diverging, .. } if error.is_some() || diverging)
}

/// Whether this kind of message is always significant, because it is never part of idle polling or
/// heartbeats.
fn is_always_significant(body: &Body) -> bool {
    !matches!(
        body,
        Body::FetchRequest(_)
            | Body::FetchResponse(_)
            | Body::HeartbeatRequest(_)
            | Body::HeartbeatResponse(_)
            | Body::Metadata(_)
            | Body::Disconnected
    )
}

/// A kind of message, for detecting repeated losses. Each message type that is retried indefinitely
/// has a separate category.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Category {
    Fetch,
    Heartbeat,
    Metadata,
    AlterPartition,
    Registration,
    Disconnected,
    Other,
}

fn message_category(body: &Body) -> Category {
    match body {
        Body::FetchRequest(_) | Body::FetchResponse(_) => Category::Fetch,
        Body::HeartbeatRequest(_) | Body::HeartbeatResponse(_) => Category::Heartbeat,
        Body::Metadata(_) => Category::Metadata,
        Body::AlterPartitionRequest(_) | Body::AlterPartitionResponse(_) => {
            Category::AlterPartition
        }
        Body::RegistrationRequest(_) | Body::RegistrationResponse(_) => Category::Registration,
        Body::Disconnected => Category::Disconnected,
        _ => Category::Other,
    }
}

/// Whether the message is a fetch request, or a response that brings nothing but the HW.
pub(super) fn is_fetch_without_records(body: &Body) -> bool {
    match body {
        Body::FetchRequest(_) => true,
        Body::FetchResponse(response) => {
            response.batches.is_empty()
                && response.error.is_none()
                && response.diverging.is_none()
                && response.preferred_read_replica.is_none()
        }
        _ => false,
    }
}

/// Why a message did not arrive, if it did not.
pub fn loss(run: &Run, message: &MessageRecord) -> Option<Loss> {
    let event = run.events.get(message.end_event?.0 as usize)?;
    match event.kind {
        EventKind::MessageLost { why, .. } => Some(why),
        _ => None,
    }
}

/// Whether `message` carries record number `record`, or is the response to a produce request that
/// did.
pub(super) fn carries(run: &Run, message: &Message, record: u64) -> bool {
    let has_record = |batch: &Batch| batch.records().is_some_and(|it| it.contains(&record));
    match &message.body {
        Body::ProduceRequest(request) => has_record(&request.batch),
        Body::ProduceResponse(_) => message
            .reply_to
            .and_then(|id| run.messages.get(id.0 as usize))
            .is_some_and(|request| carries(run, &request.message, record)),
        Body::FetchResponse(response) => response.batches.iter().any(has_record),
        _ => false,
    }
}
