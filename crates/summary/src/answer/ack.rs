//! Traces an ack that the producer received back to the broker that sent it.

use highwater_core::kafka::event::{Event, EventKind, Outcome};
use highwater_core::kafka::ids::{BrokerId, EventId, Offset};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::record::Payload;
use highwater_core::kafka::settings::Acks;
use highwater_core::sim::RecordVerdict;
use highwater_core::sim::verdict::Since;

use crate::facts::Facts;

/// A success response that reached the producer. Other brokers may have appended the same records,
/// before or after it.
#[derive(Clone, Copy)]
pub(super) struct Ack {
    pub broker: BrokerId,
    /// When the broker sent the response.
    pub sent: Since,
    /// The event in which the producer received it.
    pub received: EventId,
    pub acks: Acks,
    pub first_record: u64,
    /// The number of records in the batch.
    pub count: u64,
    /// The offset that the response gives for the first record.
    pub base: Offset,
}

impl Ack {
    /// The first ack of a record.
    pub fn of(facts: Facts<'_>, record: &RecordVerdict) -> Option<Ack> {
        Ack::received_in(facts, facts.event(record.acknowledged?.event))
    }

    /// The ack that the producer received in `event`, if it is such an event.
    pub fn received_in(facts: Facts<'_>, event: &Event) -> Option<Ack> {
        let EventKind::ProduceAnswered {
            send,
            outcome: Outcome::Ok(base),
            ..
        } = event.kind
        else {
            return None;
        };
        let call = facts.calls().get(send.0 as usize)?;
        let Payload::Records { first } = call.batch.payload else {
            return None;
        };

        let EventKind::MessageArrived { message } = facts.event(event.cause.trigger?).kind else {
            return None;
        };
        let response = facts.run.messages.get(message.0 as usize)?;
        let Node::Broker(broker) = response.message.from else {
            return None;
        };

        Some(Ack {
            broker,
            sent: Since {
                at: response.sent_at,
                event: response.sent_event,
            },
            received: event.id,
            acks: call.acks,
            first_record: first,
            count: call.batch.count,
            base,
        })
    }
}
