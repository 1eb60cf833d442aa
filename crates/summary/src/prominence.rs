//! Ranks events by how noticeable they are, so that each view can choose its level of detail.

use highwater_core::kafka::cause::{Quantity, Value};
use highwater_core::kafka::event::{Event, EventKind};

/// How noticeable an event is, from least to most. A view shows the events at or above a level of
/// its choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Prominence {
    /// Polling, messages in transit and bookkeeping.
    Routine,
    /// A detail that explains the cluster's behaviour, such as a HW that is held back or a fetch
    /// that returns an error.
    Explanation,
    /// An action that may lead to a visible change, such as a request that the producer sends.
    Activity,
    /// A change of state, such as an append or an election. Every event that fits no lower level
    /// has this one.
    Change,
}

impl Prominence {
    /// Returns the event's level. Idle polling is always `Routine`.
    pub fn of(event: &Event) -> Prominence {
        use EventKind::*;
        match event.kind {
            _ if event.idle => Prominence::Routine,
            // Without an open transaction, the LSO only mirrors the HW.
            LsoChanged { .. }
                if event.cause.value(Quantity::FirstUnstable) == Some(&Value::Offset(None)) =>
            {
                Prominence::Routine
            }
            MessageSent { .. }
            | MessageArrived { .. }
            | MetadataApplied { .. }
            | FetchParked { .. }
            | FollowerStateUpdated { .. }
            | FetchServed {
                error: None,
                diverging: false,
                ..
            } => Prominence::Routine,
            FetchServed { .. }
            | MessageIgnored { .. }
            | EpochAssigned { .. }
            | FetchBackedOff { .. }
            | HwHeld { .. } => Prominence::Explanation,
            MessageHeld { .. }
            | LinkChanged { .. }
            | ProduceSent { .. }
            | ProduceCompleted { .. }
            | IsrLearned { .. }
            | BecameFollower { .. }
            | BrokerRegistered { .. } => Prominence::Activity,
            _ => Prominence::Change,
        }
    }

    /// Whether an event is at this level or above.
    pub fn is_reached_by(self, event: &Event) -> bool {
        Prominence::of(event) >= self
    }
}
