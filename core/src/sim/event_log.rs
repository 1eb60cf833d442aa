//! Records a run's events with their causes, and its messages with their delivery results.

use super::network::Waiting;
use crate::kafka::cause::{Cause, Rule};
use crate::kafka::error::KafkaError;
use crate::kafka::event::{Event, EventKind, Loss};
use crate::kafka::ids::{EventId, MessageId, Millis};
use crate::kafka::map::Map;
use crate::kafka::message::{Body, Message};
use crate::kafka::sink::Timer;
use crate::scenario::value::StepOutcome;
use std::sync::Arc;

/// A message and its delivery result.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct MessageRecord {
    /// The message id.
    pub id: MessageId,
    /// The message.
    #[cfg_attr(feature = "json", serde(flatten))]
    pub message: Arc<Message>,
    /// When the message was sent.
    pub sent_at: Millis,
    /// The id of the `MessageSent` event that was recorded for this message.
    pub sent_event: EventId,
    /// When the message arrived, if it did.
    pub arrived_at: Option<Millis>,
    /// The event of the message's arrival or loss. `None` while it is in transit or held.
    pub end_event: Option<EventId>,
}

/// The timing and outcome of a script step.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub struct StepRecord {
    /// When the step began, or `None` if the run ended first.
    pub began: Option<Millis>,
    /// When the step completed.
    pub done: Option<Millis>,
    /// The event that marks the start of the step.
    pub event: Option<EventId>,
    /// The step's outcome.
    pub outcome: StepOutcome,
}

/// How much of a run is recorded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Mode {
    /// Records all events, messages and script steps.
    #[default]
    All,
    /// Records only the events needed to decide each record's outcome: no idle polling and no
    /// messages.
    Facts,
    /// Records nothing, and only counts the events.
    Counts,
}

/// Records a run's events, messages and steps. When `Run::at` rebuilds an earlier state, they are
/// only counted.
#[derive(Clone, Debug, Default)]
pub struct Recorder {
    /// The events so far. Empty if the recorder only counts.
    pub events: Vec<Event>,
    /// The ids of the events that are not frequent. Empty unless all events are stored.
    pub(super) infrequent: Vec<EventId>,
    /// The messages so far. Empty if the recorder only counts.
    pub messages: Vec<MessageRecord>,
    /// The result of each step so far. Empty if the recorder only counts.
    pub steps: Vec<StepRecord>,
    /// The event that last set each value, such as a broker's HW, keyed by [`Quantity::key`].
    set_by: Map<u64, EventId>,
    mode: Mode,
    event_count: u32,
    message_count: u32,
    now: Millis,
    /// The number of events so far in the millisecond `now`.
    sequence: u32,
    /// The event to record as the cause of the next event, unless that event names its own cause.
    trigger: Option<EventId>,
    /// The time of the last event other than idle polling and heartbeats.
    pub last_significant: Millis,
    /// The time of the last `PartitionChanged` event.
    pub(super) last_partition_change: Millis,
    /// Reusable buffers for the messages and timers that the cluster produces.
    pub(super) lists: Lists,
}

/// Buffers for the messages and timers that the cluster produces while it handles one message,
/// timer or script step.
pub type Lists = (Vec<Waiting>, Vec<(Millis, Timer, Option<EventId>)>);

impl Recorder {
    /// Creates a recorder that continues this one's event and message ids, but stores nothing.
    pub fn counting(&self) -> Recorder {
        Recorder {
            mode: Mode::Counts,
            event_count: self.event_count,
            message_count: self.message_count,
            now: self.now,
            sequence: self.sequence,
            last_significant: self.last_significant,
            last_partition_change: self.last_partition_change,
            ..Recorder::default()
        }
    }

    /// Creates a recorder that continues this one's ids, and stores only the events that are not idle.
    pub(super) fn continuing_with_facts(&self) -> Recorder {
        Recorder {
            mode: Mode::Facts,
            ..self.counting()
        }
    }

    /// Whether all events, messages and steps are stored.
    fn keeps_all(&self) -> bool {
        self.mode == Mode::All
    }

    /// The number of events so far, including those that were counted but not stored.
    pub fn event_count(&self) -> u32 {
        self.event_count
    }

    /// Starts recording the handling of a message, timer or script step at `now`. `trigger` is the
    /// event that caused it.
    pub fn begin(&mut self, now: Millis, trigger: Option<EventId>) {
        if now != self.now {
            self.now = now;
            self.sequence = 0;
        }
        self.trigger = trigger;
    }

    /// Returns the event that will be recorded as the cause of the next event, unless that one
    /// names its own cause.
    pub fn trigger(&self) -> Option<EventId> {
        self.trigger
    }

    /// Records an event.
    pub fn event(&mut self, kind: EventKind, cause: Cause) -> EventId {
        if matches!(kind, EventKind::PartitionChanged { .. }) {
            self.last_partition_change = self.now;
        }
        let idle = self.is_idle(&kind);
        self.push(kind, cause, idle)
    }

    /// Records an event whose cause is a rule without values.
    pub fn report(&mut self, kind: EventKind, rule: Rule) -> EventId {
        self.event(kind, Cause::of(rule))
    }

    fn push(&mut self, kind: EventKind, mut cause: Cause, idle: bool) -> EventId {
        // Events that are not stored also use up an id, so ids are the same in every mode.
        let id = EventId(self.event_count);
        self.event_count += 1;
        if !idle {
            self.last_significant = self.now;
        }

        let about_messages = is_about_message(&kind);
        let kept = match self.mode {
            Mode::All => true,
            Mode::Facts => !idle,
            Mode::Counts => false,
        };
        if self.keeps_all() {
            self.link_to_earlier_events(id, &kind, &mut cause);
            if !kind.is_frequent() {
                self.infrequent.push(id);
            }
        }
        if kept {
            self.events.push(Event {
                id,
                at: self.now,
                sequence: self.sequence,
                kind,
                cause,
                idle,
            });
        }

        self.sequence += 1;
        // Within one input, each change of state is the default trigger of the next event.
        if !idle && !about_messages {
            self.trigger = Some(id);
        }
        id
    }

    /// Fills in the trigger of event `id` and the events that set the values it read. Then notes
    /// the values that it sets itself.
    fn link_to_earlier_events(&mut self, id: EventId, kind: &EventKind, cause: &mut Cause) {
        if cause.trigger.is_none() {
            cause.trigger = self.trigger;
        }
        for number in &mut cause.numbers {
            let set_by = number.quantity.key().and_then(|key| self.set_by.get(&key));
            number.set_by = set_by.copied();
        }

        kind.sets(|quantity| {
            if let Some(key) = quantity.key() {
                self.set_by.insert(key, id);
            }
        });
    }

    /// Whether an event is background activity, such as an empty fetch or a message's delivery,
    /// rather than a change of state worth showing.
    fn is_idle(&self, kind: &EventKind) -> bool {
        match kind {
            EventKind::MessageSent { .. } | EventKind::MessageArrived { .. } => true,
            EventKind::FetchParked { .. }
            | EventKind::MetadataApplied { .. }
            | EventKind::FetchBackedOff { .. } => true,
            EventKind::MessageIgnored { .. }
            | EventKind::MessageHeld { .. }
            | EventKind::MessageLost { .. } => true,
            EventKind::FetchServed {
                offset,
                end,
                error,
                diverging,
                ..
            } => end == offset && error.is_none() && !diverging,
            _ => false,
        }
    }

    /// Records that a message was sent, and assigns its id.
    pub fn sent(&mut self, message: &Arc<Message>) -> MessageId {
        let id = MessageId(self.message_count);
        self.message_count += 1;
        let idle = message_is_idle(&message.body);
        let event = self.push(
            EventKind::MessageSent { message: id },
            Cause::of(Rule::Link),
            idle,
        );

        if self.keeps_all() {
            self.messages.push(MessageRecord {
                id,
                message: Arc::clone(message),
                sent_at: self.now,
                sent_event: event,
                arrived_at: None,
                end_event: None,
            });
        }
        id
    }

    /// Records a message's arrival, and makes it the default cause of the next event.
    pub fn arrived(&mut self, id: MessageId, message: &Message) {
        let idle = message_is_idle(&message.body);
        self.trigger = self.messages.get(id.0 as usize).map(|m| m.sent_event);
        let event = self.push(
            EventKind::MessageArrived { message: id },
            Cause::of(Rule::Link),
            idle,
        );

        if let Some(record) = self.messages.get_mut(id.0 as usize) {
            record.arrived_at = Some(self.now);
            record.end_event = Some(event);
        }
        self.trigger = Some(event);
    }

    /// Records that a message was lost.
    pub fn lost(&mut self, id: MessageId, message: &Message, why: Loss) -> EventId {
        let idle = message_is_idle(&message.body) && why != Loss::Dropped;
        let event = self.push(
            EventKind::MessageLost { message: id, why },
            Cause::of(Rule::LinkBroken),
            idle,
        );
        if let Some(record) = self.messages.get_mut(id.0 as usize) {
            record.end_event = Some(event);
        }
        event
    }

    /// Records the start of a script step.
    pub fn step_began(&mut self, step: usize, at: Millis, event: EventId) {
        if !self.keeps_all() {
            return;
        }
        self.steps.truncate(step);
        self.steps.push(StepRecord {
            began: Some(at),
            done: None,
            event: Some(event),
            outcome: StepOutcome::Done,
        });
    }

    /// Records the outcome of a script step.
    pub fn step_done(&mut self, step: usize, at: Millis, outcome: StepOutcome) {
        if let Some(record) = self.steps.get_mut(step) {
            record.done = Some(at);
            record.outcome = outcome;
        }
    }

    /// Records that the script is holding back a message instead of delivering it.
    pub fn held(&mut self, id: MessageId) {
        self.push(
            EventKind::MessageHeld { message: id },
            Cause::of(Rule::Script),
            true,
        );
    }
}

fn is_about_message(kind: &EventKind) -> bool {
    matches!(
        kind,
        EventKind::MessageSent { .. }
            | EventKind::MessageArrived { .. }
            | EventKind::MessageLost { .. }
            | EventKind::MessageHeld { .. }
    )
}

/// Whether a message is background traffic, such as a heartbeat or an empty fetch.
pub fn message_is_idle(body: &Body) -> bool {
    match body {
        Body::FetchRequest(_)
        | Body::HeartbeatRequest(_)
        | Body::HeartbeatResponse(_)
        | Body::Metadata(_) => true,
        Body::FetchResponse(response) => {
            response.batches.is_empty() && response.error.is_none() && response.diverging.is_none()
        }
        Body::ListOffsetsResponse(response) => {
            response.error == Some(KafkaError::OffsetNotAvailable)
        }
        // These requests repeat while the peer is unreachable, and their effects are recorded as
        // separate events.
        Body::AlterPartitionRequest(_)
        | Body::RegistrationRequest(_)
        | Body::OffsetsForLeaderEpochRequest(_)
        | Body::ListOffsetsRequest(_)
        | Body::Disconnected => true,
        _ => false,
    }
}
