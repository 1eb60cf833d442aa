//! Collects the output of the broker and controller state machines during a search. It queues their
//! messages, tracks acknowledged records, and ignores their events and timers.

use crate::kafka::cause::Cause;
use crate::kafka::event::EventKind;
use crate::kafka::ids::{BrokerId, EventId, MessageId, Millis};
use crate::kafka::message::{Body, Message, MetadataImage};
use crate::kafka::sink::{Sink, Timer};

/// The id of the first message sent during a search event. Lower ids are reserved for produce
/// requests, whose id is the number of the record that they carry.
const FIRST_MESSAGE: u32 = 1_000;

/// The messages and acknowledgements that the brokers and the controller produce during one search
/// event.
#[derive(Debug, Default)]
pub(super) struct Outbox {
    /// Undelivered messages, oldest first.
    messages: Vec<(MessageId, Message)>,
    sent: u32,
    /// The acknowledged records. Bit n - 1 represents record n.
    pub acked: u32,
}

impl Outbox {
    /// Removes and returns the oldest undelivered message.
    pub fn take(&mut self) -> Option<(MessageId, Message)> {
        (!self.messages.is_empty()).then(|| self.messages.remove(0))
    }

    /// The oldest undelivered message.
    pub fn peek(&self) -> Option<&Message> {
        self.messages.first().map(|(_, message)| message)
    }
}

impl Sink for Outbox {
    fn event(&mut self, _make: impl FnOnce() -> (EventKind, Cause)) -> Option<EventId> {
        None
    }

    fn send(&mut self, message: Message) -> MessageId {
        let id = MessageId(FIRST_MESSAGE + self.sent);
        self.sent += 1;
        match &message.body {
            Body::ProduceResponse(response) => {
                if response.result.is_ok() {
                    self.acked |= bit(response.send.0);
                }
            }
            _ => self.messages.push((id, message)),
        }
        id
    }

    /// Ignores a metadata update for a broker, because the search delivers metadata in a separate
    /// event.
    fn metadata(&mut self, _broker: BrokerId, _make: impl FnOnce() -> MetadataImage) {}

    fn timer(&mut self, _at: Millis, _timer: Timer) {}
}

/// Returns the mask bit that represents record `number`: bit 0 for record 1, and so on.
pub(super) fn bit(number: u32) -> u32 {
    1_u32.checked_shl(number.wrapping_sub(1)).unwrap_or(0)
}
