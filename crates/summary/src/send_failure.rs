//! Decides what a failed send is called. The answer, the cluster view and the timelines share this
//! rule.

use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::SendId;
use highwater_core::kafka::map::Map;

/// The producer's knowledge of a send that failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SendFailure {
    /// No request left the producer, so no broker saw the records.
    NotDelivered,
    /// Every request got an error that rules out an append. The send may have expired afterwards.
    Rejected,
    /// A request may have been appended. That includes a lost request, which looks like a lost
    /// response to the producer.
    Unknown,
}

impl SendFailure {
    /// Classifies every send that fails in `events`. The result is valid for the sends that also
    /// begin in `events`.
    pub fn of_sends<'a>(events: impl IntoIterator<Item = &'a Event>) -> Map<SendId, SendFailure> {
        // The number of a send's requests that no rejection has answered. A send has no entry until
        // its first request.
        let mut in_doubt = Map::<SendId, u32>::default();
        let mut failures = Map::default();
        for event in events {
            let (send, is_rejection, is_final) = match event.kind {
                EventKind::ProduceSent { send, .. } => {
                    *in_doubt.entry(send).or_default() += 1;
                    continue;
                }
                EventKind::ProduceAnswered {
                    send,
                    outcome,
                    retry,
                    ..
                } => match outcome {
                    Outcome::Ok(_) | Outcome::NoAnswerExpected => continue,
                    Outcome::Refused(error) => (send, error.excludes_append(), !retry),
                    _ => (send, false, !retry),
                },
                EventKind::DeliveryTimedOut { send } => (send, false, true),
                _ => continue,
            };

            if is_rejection && let Some(requests) = in_doubt.get_mut(&send) {
                *requests = requests.saturating_sub(1);
            }
            if is_final {
                let failure = match in_doubt.get(&send) {
                    None => SendFailure::NotDelivered,
                    Some(0) => SendFailure::Rejected,
                    Some(_) => SendFailure::Unknown,
                };
                failures.insert(send, failure);
            }
        }
        failures
    }
}
