//! Feedback on a wrong guess of an HW, LSO or LEO.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::{Instant, State};
use highwater_i18n::keys::{Key, slot};
use highwater_lab::session::RunResult;

use super::message::{Message, word};
use crate::query::Value;

/// A wrong guess.
#[derive(Clone, Copy, Debug)]
pub struct Guess<'a> {
    /// The query, such as `leo of 2`.
    pub what: &'a str,
    /// Whose log it is about.
    pub broker: BrokerId,
    /// The wrong offset.
    pub offset: u64,
}

impl Guess<'_> {
    fn name(&self) -> Value {
        word(&format!("{} {}", offset_name(self.what), self.offset))
    }

    /// The last offset below the guess.
    fn last(&self) -> Option<Offset> {
        self.offset.checked_sub(1).map(Offset)
    }
}

/// The guess is past the end of every running broker's log. A broker that is down may have a longer one.
pub fn beyond(result: &RunResult, at: Instant, guess: &Guess<'_>) -> Option<Message> {
    let state = result.run.at(at);
    let broker = longest(&state)?;
    let missing = guess.offset.checked_sub(broker.leo().0)?;
    let leader = state.cluster().acting_leader();
    let key = if leader.is_some_and(|leader| leader.id == broker.id) {
        Key::FeedbackBeyondLeader
    } else {
        Key::FeedbackBeyond
    };
    (missing > 0).then(|| {
        Message::new(
            key,
            [
                (slot::what, guess.name()),
                (slot::missing, Value::Number(missing)),
                (slot::broker, Value::Broker(Some(broker.id))),
                (slot::leo, Value::Number(broker.leo().0)),
            ],
        )
    })
}

/// The guess includes a record that was truncated.
pub fn cut_off(result: &RunResult, at: Instant, guess: &Guess<'_>) -> Option<Message> {
    let offset = guess.last()?;
    let state = result.run.at(at);
    let leo = state.cluster().broker(guess.broker)?.leo();
    let past = result.run.events.get(..result.run.events_before(at))?;
    let cut = past.iter().rposition(|event| {
        matches!(event.kind, EventKind::Truncated { broker, to, from, .. }
            if broker == guess.broker && to == leo && offset < from)
    })?;
    let had = past.get(..cut)?.iter().rev();
    let record = had.into_iter().find_map(|event| match &event.kind {
        EventKind::Appended { broker, batch, .. }
            if *broker == guess.broker && batch.base <= offset =>
        {
            record_of(batch, offset)
        }
        _ => None,
    })?;
    Some(Message::new(
        Key::FeedbackCutOff,
        [
            (slot::what, guess.name()),
            (slot::record, Value::Records(vec![record])),
            (slot::offset, Value::Number(offset.0)),
            (slot::broker, Value::Broker(Some(guess.broker))),
        ],
    ))
}

/// The guess includes a record that only another broker has.
pub fn elsewhere(result: &RunResult, at: Instant, guess: &Guess<'_>) -> Option<Message> {
    let offset = guess.last()?;
    let state = result.run.at(at);
    let other = longest(&state).filter(|other| other.id != guess.broker)?;
    let record = record_in(other, offset)?;
    Some(Message::new(
        Key::FeedbackNotThere,
        [
            (slot::what, guess.name()),
            (slot::record, Value::Records(vec![record])),
            (slot::offset, Value::Number(offset.0)),
            (slot::broker, Value::Broker(Some(guess.broker))),
            (slot::other, Value::Broker(Some(other.id))),
        ],
    ))
}

/// The guess is too high because it includes `record`.
pub fn too_high(guess: &Guess<'_>, record: u64, key: Key) -> Message {
    Message::new(
        key,
        [
            (slot::what, guess.name()),
            (slot::record, Value::Records(vec![record])),
            (slot::broker, Value::Broker(Some(guess.broker))),
        ],
    )
}

/// The guess is too low and leaves out a record.
pub fn left_out(result: &RunResult, at: Instant, guess: &Guess<'_>, key: Key) -> Option<Message> {
    let state = result.run.at(at);
    let broker = if key == Key::FeedbackPassed {
        longest(&state)?
    } else {
        state.cluster().broker(guess.broker)?
    };
    let Some(record) = record_in(broker, Offset(guess.offset)) else {
        return from_start(broker, guess);
    };
    Some(Message::new(
        key,
        [
            (slot::what, guess.name()),
            (slot::record, Value::Records(vec![record])),
            (slot::offset, Value::Number(guess.offset)),
            (slot::broker, Value::Broker(Some(broker.id))),
        ],
    ))
}

/// The guess leaves out records of the initial state.
fn from_start(broker: &Broker, guess: &Guess<'_>) -> Option<Message> {
    let offset = Offset(guess.offset);
    let batch = broker.log.batch_at(offset)?;
    let slots = [
        (slot::what, guess.name()),
        (slot::offset, Value::Number(offset.0)),
    ];
    (batch.payload == Payload::Before).then(|| Message::new(Key::FeedbackFromStart, slots))
}

/// An LSO after a transaction's end, whose marker is not committed yet.
pub fn marker(result: &RunResult, at: Instant, guess: &Guess<'_>) -> Option<Message> {
    let offset = guess.last()?;
    let state = result.run.at(at);
    let broker = state.cluster().broker(guess.broker)?;
    let batch = broker.log.batch_at(offset)?;
    let is = matches!(batch.payload, Payload::Marker { .. }) && broker.hw() <= offset;
    is.then(|| {
        Message::new(
            Key::FeedbackMarker,
            [
                (slot::what, guess.name()),
                (slot::offset, Value::Number(offset.0)),
                (slot::hw, Value::Number(broker.hw().0)),
            ],
        )
    })
}

/// The running broker with the longest log, preferring the leader.
fn longest(state: &State) -> Option<&Broker> {
    let cluster = state.cluster();
    let leader = cluster.acting_leader();
    let up = cluster.brokers.iter().filter(|broker| broker.is_up());
    let end = up.clone().map(Broker::leo).max()?;
    leader
        .into_iter()
        .chain(up)
        .find(|broker| broker.leo() == end)
}

/// The record at an offset of a log; `None` for a marker or a record of the initial state.
fn record_in(broker: &Broker, offset: Offset) -> Option<u64> {
    record_of(broker.log.batch_at(offset)?, offset)
}

/// The record at an offset of a batch.
fn record_of(batch: &Batch, offset: Offset) -> Option<u64> {
    match batch.starting_at(offset)?.payload {
        Payload::Records { first } => Some(first),
        Payload::Marker { .. } | Payload::Before => None,
    }
}

/// The display name of the offset that a query returns: `LEO`, `fetchOffset`.
pub fn offset_name(query: &str) -> &str {
    match query.split_once(" of ").map_or(query, |(key, _)| key) {
        "leo" => "LEO",
        "lso" => "LSO",
        key => key.split_once('.').map_or("HW", |(_, field)| field),
    }
}
