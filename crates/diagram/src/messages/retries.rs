//! Finds a run's retries, and the duplicates that a leader stored or skipped.

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, EventId, MessageId, Offset};
use highwater_core::kafka::map::{Map, Set};
use highwater_core::kafka::message::{Body, Message};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Run;

#[derive(Clone, Debug, Default)]
pub struct Retries {
    /// The produce requests whose records were sent before, by the producer's own retry or by a
    /// script step.
    pub(super) requests: Set<MessageId>,
    /// The acks of retries that the leader recognized and did not append.
    pub(super) acks_of_skipped: Set<MessageId>,
    /// A leader's appends of records that its log already had.
    pub(super) duplicates: Set<EventId>,
}

impl Retries {
    pub fn new(run: &Run) -> Retries {
        let mut found = Retries::default();
        // The first record of each batch that has been sent.
        let mut sent = Set::new();
        // The sends that a leader recognized as duplicates, and has not appended since.
        let mut skipped = Set::new();
        // The lowest offset of each batch in each log, by the batch's first record.
        let mut stored: Map<(BrokerId, u64), Offset> = Map::default();

        for event in &run.events {
            match event.kind {
                EventKind::MessageSent { message: id } => {
                    let Message { body, reply_to, .. } = &*run.messages[id.0 as usize].message;
                    match body {
                        Body::ProduceRequest(request) => {
                            if let Some(records) = request.batch.records()
                                && !sent.insert(records.start)
                            {
                                found.requests.insert(id);
                            }
                        }
                        Body::ProduceResponse(response) if response.result.is_ok() => {
                            let answers_retry =
                                reply_to.is_some_and(|request| found.requests.contains(&request));
                            if answers_retry && skipped.contains(&response.send) {
                                found.acks_of_skipped.insert(id);
                            }
                        }
                        _ => {}
                    }
                }
                EventKind::DuplicateRecognised { send, .. } => {
                    skipped.insert(send);
                }
                EventKind::Appended {
                    broker,
                    batch,
                    send,
                    ..
                } => {
                    let Payload::Records { first } = batch.payload else {
                        continue;
                    };
                    let lowest = *stored.entry((broker, first)).or_insert(batch.base);
                    // Only a leader's append belongs to a send.
                    if let Some(send) = send {
                        skipped.remove(&send);
                        if lowest < batch.base {
                            found.duplicates.insert(event.id);
                        }
                    }
                }
                EventKind::Truncated {
                    broker, to: leo, ..
                }
                | EventKind::BrokerStarted { broker, leo, .. } => {
                    stored.retain(|(owner, _), base| *owner != broker || *base < leo);
                }
                _ => {}
            }
        }
        found
    }

    /// The first append of a duplicate by a leader.
    pub fn first_duplicate(&self) -> Option<EventId> {
        self.duplicates.first().copied()
    }
}
