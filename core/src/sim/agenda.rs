//! The queue of pending message arrivals and timers. Simultaneous entries are ordered by kind, then
//! receiver, then insertion order, so adding an unrelated entry does not reorder them.

use crate::kafka::ids::{BrokerId, BrokerSet, EventId, MessageId, Millis};
use crate::kafka::map::Map;
use crate::kafka::message::{Body, Message, Node};
use crate::kafka::settings::Acks;
use crate::kafka::sink::{Task, Timer};
use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::sync::Arc;

/// A scheduled input to the simulation, such as a message arrival or a timer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Due {
    /// A message arrives.
    Arrival {
        /// The message id.
        id: MessageId,
        /// The message.
        message: Arc<Message>,
    },
    /// The sender of a request learns that the request's connection broke.
    Broken {
        /// The request that failed.
        request: MessageId,
        /// The receiver of the request.
        asked: Node,
        /// The sender of the request, which is notified that the connection broke.
        requester: Node,
        /// Whether a response was sent and then lost.
        response_lost: bool,
    },
    /// The voters elect a controller, unless a step has cancelled the election.
    ControllerElection,
    /// The producer notices that its leader has closed the connection.
    LeaderExit,
    /// A transaction reaches the deadline of its phase, unless it has moved on.
    TransactionDeadline,
    /// A timer fires.
    Timer {
        /// The timer that fires.
        timer: Timer,
        /// The event that scheduled the timer, unless it is periodic.
        set_by: Option<EventId>,
    },
}

/// The sort key: time, then kind and receiver ([`rank`]), then insertion order.
type Key = (Millis, u64, u64);

/// A heap entry. The key is reversed so that the earliest entry is popped first.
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

impl Entry {
    fn at(&self) -> Millis {
        let Reverse((at, ..)) = self.key;
        at
    }
}

/// A priority queue of scheduled inputs.
#[derive(Clone, Debug, Default)]
pub struct Agenda {
    entries: BinaryHeap<Entry>,
    /// Timers have their own heap, so that each message does not sift through hundreds of distant
    /// timeouts.
    timers: BinaryHeap<Entry>,
    /// The number of entries added so far, which breaks ties in insertion order.
    sequence: u64,
}

impl Agenda {
    /// Schedules `due` for time `at`.
    pub fn add(&mut self, at: Millis, due: Due) {
        // Within a millisecond, a lower `kind` goes first.
        let (kind, receiver) = match &due {
            Due::Arrival { message, .. } => (0, message.to),
            Due::Broken { requester, .. } => (1, *requester),
            Due::Timer { timer, .. } => (2, timer_owner(*timer)),
            Due::ControllerElection => (3, Node::Controller),
            Due::LeaderExit => (4, Node::Producer),
            Due::TransactionDeadline => (5, Node::Producer),
        };

        let key = Reverse((at, rank(kind, receiver), self.sequence));
        match due {
            Due::Timer { .. } => self.timers.push(Entry { key, due }),
            _ => self.entries.push(Entry { key, due }),
        }
        self.sequence += 1;
    }

    /// The number of pending message arrivals and timers.
    pub fn len(&self) -> u32 {
        u32::try_from(self.entries.len() + self.timers.len()).unwrap_or(u32::MAX)
    }

    /// The time of the earliest pending message arrival or timer.
    pub fn next_at(&self) -> Option<Millis> {
        // Entries compare in reverse, so the greater one is the earlier one.
        self.entries.peek().max(self.timers.peek()).map(Entry::at)
    }

    /// The time of the latest pending input. The producer's timers do not count, because they
    /// outlive their sends.
    pub(super) fn last_outside_producer(&self) -> Millis {
        let timers = self.timers.iter().filter(|entry| {
            !matches!(entry.due, Due::Timer { timer, .. } if timer_owner(timer) == Node::Producer)
        });
        let times = self.entries.iter().chain(timers).map(Entry::at);
        times.max().unwrap_or_default()
    }

    /// Whether an `acks=0` request is on its way to a broker.
    pub(super) fn has_unconfirmed_send(&self) -> bool {
        self.entries.iter().any(|entry| {
            matches!(&entry.due, Due::Arrival { message, .. }
                if matches!(&message.body, Body::ProduceRequest(request) if request.acks == Acks::None))
        })
    }

    /// Cancels the arrival of a message and returns the message.
    pub fn withdraw(&mut self, message: MessageId) -> Option<Arc<Message>> {
        let is_its_arrival = |due: &Due| matches!(due, Due::Arrival { id, .. } if *id == message);
        let found = self.entries.iter().find_map(|entry| match &entry.due {
            Due::Arrival { id, message: body } if *id == message => Some(Arc::clone(body)),
            _ => None,
        })?;
        self.entries.retain(|entry| !is_its_arrival(&entry.due));
        Some(found)
    }

    /// Removes and returns the earliest pending message arrival or timer.
    pub fn take(&mut self) -> Option<(Millis, Due)> {
        let next = if self.timers.peek() > self.entries.peek() {
            self.timers.pop()
        } else {
            self.entries.pop()
        };
        next.map(|entry| (entry.at(), entry.due))
    }
}

/// The brokers that are frozen (paused) or blackholed (silently cut off), and the inputs postponed
/// until they recover.
#[derive(Clone, Debug, Default)]
pub(super) struct Stalls {
    /// When each paused broker was frozen.
    pub frozen: Map<BrokerId, Millis>,
    pub blackholed: BrokerSet,
    pub deferred: Vec<Due>,
    /// When each broker that woke from a long pause receives metadata again.
    pub metadata_resumes: Map<BrokerId, Millis>,
}

impl Stalls {
    /// Whether a scheduled input must be postponed because its broker is paused or silently cut off
    /// from the network.
    pub fn blocks(&self, due: &Due) -> bool {
        if self.frozen.is_empty() && self.blackholed.is_empty() {
            return false;
        }

        let is_frozen = |node| matches!(node, Node::Broker(id) if self.frozen.contains_key(&id));
        let is_blackholed = |node| matches!(node, Node::Broker(id) if self.blackholed.contains(id));
        let (from, to) = match due {
            Due::Arrival { message, .. } => (message.from, message.to),
            Due::Broken {
                asked, requester, ..
            } => (*asked, *requester),
            Due::Timer { timer, .. } => return is_frozen(timer_owner(*timer)),
            _ => return false,
        };
        is_frozen(to) || is_blackholed(to) || is_blackholed(from)
    }

    /// The later time at which an input arrives, if it is metadata for a broker that has just woken.
    pub fn delayed_arrival(&self, due: &Due, now: Millis) -> Option<Millis> {
        let Due::Arrival { message, .. } = due else {
            return None;
        };
        let (Body::Metadata(_), Node::Broker(broker)) = (&message.body, message.to) else {
            return None;
        };
        let resumes = *self.metadata_resumes.get(&broker)?;
        (resumes > now).then_some(resumes)
    }
}

/// Orders simultaneous inputs by kind, then receiver. Both are packed in one integer to keep
/// comparisons fast.
fn rank(kind: u64, receiver: Node) -> u64 {
    let (class, broker) = match receiver {
        Node::Broker(broker) => (0, broker.0),
        Node::Controller => (1, 0),
        Node::Producer => (2, 0),
        Node::Consumer => (3, 0),
    };
    (kind << 34) | (class << 32) | u64::from(broker)
}

/// The node that a timer runs on.
fn timer_owner(timer: Timer) -> Node {
    match timer {
        Timer::ProduceExpires { broker, .. }
        | Timer::FetchExpires { broker, .. }
        | Timer::FollowerFetch { broker, .. }
        | Timer::Process { broker, .. } => Node::Broker(broker),
        Timer::SessionCheck | Timer::UncleanElection | Timer::LeaderRebalance => Node::Controller,
        Timer::ProducerRetry { .. }
        | Timer::ProducerRequestTimeout { .. }
        | Timer::ProducerDeliveryTimeout { .. } => Node::Producer,
        Timer::ConsumerFetch { .. } | Timer::ConsumerRequestTimeout | Timer::ClientMetadata => {
            Node::Consumer
        }
    }
}

/// Whether a timer is periodic, and so has no triggering event.
pub fn is_recurring(timer: Timer) -> bool {
    matches!(
        timer,
        Timer::Process {
            task: Task::IsrTick | Task::Heartbeat,
            ..
        } | Timer::SessionCheck
            | Timer::UncleanElection
            | Timer::LeaderRebalance
            | Timer::ClientMetadata
            | Timer::ConsumerRequestTimeout
    )
}
