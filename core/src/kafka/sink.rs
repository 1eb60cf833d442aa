//! Collects the outputs of the state machines: messages, timers and events. The simulator records
//! all three. The model checker keeps only messages and timers, which avoids the cost of building
//! events.

use super::cause::Cause;
use super::event::EventKind;
use super::ids::{BrokerId, EventId, MessageId, Millis, SendId};
use super::message::{Body, Message, MetadataImage, Node};

/// A timer that a broker, the controller or a client can schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Timer {
    /// A waiting produce request times out.
    ProduceExpires {
        /// The leader.
        broker: BrokerId,
        /// The id of the waiting request.
        request: MessageId,
    },
    /// A waiting fetch reaches its maximum wait time.
    FetchExpires {
        /// The broker that received the fetch.
        broker: BrokerId,
        /// The id of the waiting request.
        request: MessageId,
    },
    /// A task of a broker's process is due.
    Process {
        /// The broker.
        broker: BrokerId,
        /// The broker's restart count when the timer was set. A later restart invalidates the
        /// timer.
        incarnation: u32,
        /// The task to run.
        task: Task,
    },
    /// A follower sends its next request.
    FollowerFetch {
        /// The follower.
        broker: BrokerId,
        /// The fetcher's restart count when the timer was set. A later restart invalidates the
        /// timer.
        generation: u32,
    },
    /// The controller checks for expired broker sessions.
    SessionCheck,
    /// The controller's periodic check for an unclean election.
    UncleanElection,
    /// The controller's periodic check for a preferred leader election.
    LeaderRebalance,
    /// The producer sends a batch again.
    ProducerRetry {
        /// The id of the produce call.
        send: SendId,
        /// The attempt number when the retry was scheduled.
        attempt: u32,
    },
    /// A produce request reaches `request.timeout.ms`.
    ProducerRequestTimeout {
        /// The id of the produce call.
        send: SendId,
        /// The attempt number, starting at 1.
        attempt: u32,
    },
    /// A batch reaches `delivery.timeout.ms`.
    ProducerDeliveryTimeout {
        /// The id of the produce call.
        send: SendId,
    },
    /// The clients refresh their metadata (`metadata.max.age.ms`).
    ClientMetadata,
    /// The consumer checks whether its request has timed out.
    ConsumerRequestTimeout,
    /// The consumer sends its next request.
    ConsumerFetch {
        /// The value of `Consumer::generation` when the timer was set. The timer is ignored if that
        /// has changed.
        generation: u32,
    },
}

/// A task that a broker's process schedules for itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Task {
    /// Runs the periodic check for lagging followers (`isr-expiration`).
    IsrTick,
    /// Sends a heartbeat.
    Heartbeat,
    /// Retries the registration.
    Register,
    /// Stops trying to register.
    RegistrationTimeout,
    /// Retries the AlterPartition request.
    AlterPartition,
}

/// Receives the messages, timers and events that the state machines produce.
pub trait Sink {
    /// Whether this sink records events. The model checker's sink does not.
    fn records_events(&self) -> bool {
        false
    }

    /// Records an event and returns its id. A sink that ignores events returns `None` without
    /// calling `make`.
    fn event(&mut self, make: impl FnOnce() -> (EventKind, Cause)) -> Option<EventId>;

    /// Sends a message and returns its new id.
    fn send(&mut self, message: Message) -> MessageId;

    /// Schedules a timer for `at`, which must not be in the past.
    fn timer(&mut self, at: Millis, timer: Timer);

    /// Sends `body` from `from` to `to` as a new request.
    fn request(&mut self, from: Node, to: Node, body: Body) -> MessageId {
        self.send(Message {
            from,
            to,
            reply_to: None,
            body,
        })
    }

    /// Publishes metadata to a broker. A sink that delivers metadata itself can override this and
    /// skip `make`.
    fn metadata(&mut self, broker: BrokerId, make: impl FnOnce() -> MetadataImage) {
        let body = Body::Metadata(Box::new(make()));
        self.request(Node::Controller, Node::Broker(broker), body);
    }

    /// Sends `body` as the response to `request`.
    fn reply(&mut self, from: Node, to: Node, request: MessageId, body: Body) -> MessageId {
        self.send(Message {
            from,
            to,
            reply_to: Some(request),
            body,
        })
    }
}
