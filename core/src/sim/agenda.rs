//! The queue of pending arrivals and timers. Ties in time are broken by kind, receiver and sequence, so an unrelated
//! addition does not reorder them.

use crate::kafka::ids::{EventId, MessageId, Millis};
use crate::kafka::message::{Message, Node};
use crate::kafka::sink::Timer;
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::Arc;

/// Something that is to come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Due {
    /// A message arrives.
    Arrival {
        /// Its number.
        id: MessageId,
        /// The message.
        message: Arc<Message>,
    },
    /// A requester learns that its connection broke.
    Broken {
        /// Its request.
        request: MessageId,
        /// Whom it had asked.
        asked: Node,
        /// Who learns it.
        requester: Node,
        /// Whether an answer had been sent.
        response_lost: bool,
    },
    /// The transaction coordinator acts.
    Coordinator(Coordinated),
    /// A timer.
    Timer {
        /// Which.
        timer: Timer,
        /// The event that asked for it, when it is not a recurring one.
        set_by: Option<EventId>,
    },
}

/// A wake-up call for the transaction coordinator, which keeps its deadlines itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Coordinated;

/// Time, then kind and receiver ([`rank`]), then sequence.
type Key = (Millis, u64, u64);

/// An entry; the heap gives the one with the least key first.
#[derive(Clone, Debug)]
struct Entry {
    key: Reverse<Key>,
    due: Due,
}

impl PartialEq for Entry {
    fn eq(&self, other: &Entry) -> bool {
        self.key == other.key
    }
}

impl Eq for Entry {}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Entry) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Entry {
    fn cmp(&self, other: &Entry) -> std::cmp::Ordering {
        self.key.cmp(&other.key)
    }
}

/// The agenda.
#[derive(Clone, Debug, Default)]
pub struct Agenda {
    entries: BinaryHeap<Entry>,
    /// Kept apart, so that each message does not sift through hundreds of distant timeouts.
    timers: BinaryHeap<Entry>,
    sequence: u64,
}

impl Agenda {
    /// Puts something on the agenda.
    pub fn add(&mut self, at: Millis, due: Due) {
        let (kind, receiver) = match &due {
            Due::Arrival { message, .. } => (0, message.to),
            Due::Broken { requester, .. } => (1, *requester),
            Due::Timer { timer, .. } => (2, timer_owner(*timer)),
            Due::Coordinator(_) => (3, Node::Producer),
        };
        let key = Reverse((at, rank(kind, receiver), self.sequence));
        match due {
            Due::Timer { .. } => self.timers.push(Entry { key, due }),
            _ => self.entries.push(Entry { key, due }),
        }
        self.sequence += 1;
    }

    /// How much is on it.
    pub fn len(&self) -> u32 {
        u32::try_from(self.entries.len() + self.timers.len()).unwrap_or(u32::MAX)
    }

    /// When the next thing is due.
    pub fn next_at(&self) -> Option<Millis> {
        self.entries
            .peek()
            .max(self.timers.peek())
            .map(|entry| entry.key.0.0)
    }

    /// Takes a message that has not arrived yet off the agenda.
    pub fn withdraw(&mut self, message: MessageId) -> Option<Arc<Message>> {
        let is_it = |due: &Due| matches!(due, Due::Arrival { id, .. } if *id == message);
        let found = self.entries.iter().find_map(|entry| match &entry.due {
            Due::Arrival { id, message: body } if *id == message => Some(Arc::clone(body)),
            _ => None,
        })?;
        self.entries.retain(|entry| !is_it(&entry.due));
        Some(found)
    }

    /// Takes the next thing.
    pub fn take(&mut self) -> Option<(Millis, Due)> {
        let next = if self.timers.peek() > self.entries.peek() {
            self.timers.pop()
        } else {
            self.entries.pop()
        };
        next.map(|entry| (entry.key.0.0, entry.due))
    }
}

/// The order at one instant: first the kind, then the receiver. One number, since an agenda compares all the time.
fn rank(kind: u64, receiver: Node) -> u64 {
    let (class, broker) = match receiver {
        Node::Broker(broker) => (0, broker.0),
        Node::Controller => (1, 0),
        Node::Producer => (2, 0),
        Node::Consumer => (3, 0),
    };
    (kind << 34) | (class << 32) | u64::from(broker)
}

/// Whose timer it is.
pub(super) fn timer_owner(timer: Timer) -> Node {
    match timer {
        Timer::ProduceExpires { broker, .. }
        | Timer::FetchExpires { broker, .. }
        | Timer::IsrTick { broker, .. }
        | Timer::FollowerFetch { broker, .. }
        | Timer::Heartbeat { broker, .. }
        | Timer::Register { broker, .. }
        | Timer::RegistrationTimeout { broker, .. }
        | Timer::AlterPartition { broker, .. } => Node::Broker(broker),
        Timer::SessionCheck | Timer::UncleanElection | Timer::LeaderRebalance => Node::Controller,
        Timer::ProducerRetry { .. }
        | Timer::ProducerRequestTimeout { .. }
        | Timer::ProducerDeliveryTimeout { .. } => Node::Producer,
        Timer::ConsumerFetch { .. } | Timer::ConsumerRequestTimeout | Timer::ClientMetadata => {
            Node::Consumer
        }
    }
}

/// Whether a timer comes again and again by itself: then nothing in particular asked for it.
pub fn is_recurring(timer: Timer) -> bool {
    matches!(
        timer,
        Timer::IsrTick { .. }
            | Timer::Heartbeat { .. }
            | Timer::SessionCheck
            | Timer::UncleanElection
            | Timer::LeaderRebalance
            | Timer::ClientMetadata
            | Timer::ConsumerRequestTimeout
    )
}
