//! Why an HW, LSO or LEO is not that offset.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::ids::{BrokerId, Offset};
use highwater_core::kafka::record::Payload;
use highwater_core::sim::Instant;

use super::{Against, longest, record_in, record_of, word};
use crate::anchor::Ran;
use crate::say;
use crate::value::Value;

/// The sentence for a log that has the record.
pub const STANDS: &str = "AgainstStands";
/// The sentence for an HW that has passed it.
pub const PASSED: &str = "AgainstPassed";

/// What is guessed: the name and the offset as the choice has them, and whose it is.
#[derive(Clone, Copy, Debug)]
pub struct Guess<'a> {
    /// As a claim writes it: `leo of 2`.
    pub what: &'a str,
    /// Whose log it is about.
    pub broker: BrokerId,
    /// The wrong offset.
    pub offset: u64,
}

impl Guess<'_> {
    fn name(&self) -> Value {
        word(&format!("{} {}", say::name_of(self.what), self.offset))
    }

    /// The last offset that the guess takes for there.
    fn last(&self) -> Option<Offset> {
        self.offset.checked_sub(1).map(Offset)
    }
}

/// More than anybody has: how much is missing.
pub fn beyond(ran: &Ran, at: Instant, guess: &Guess<'_>) -> Option<Against> {
    let state = ran.run.at(at);
    let broker = longest(&state)?;
    let missing = guess.offset.checked_sub(broker.leo().0)?;
    (missing > 0).then(|| {
        Against::new(
            "AgainstBeyond",
            [
                ("what", guess.name()),
                ("missing", Value::Number(missing)),
                ("broker", Value::Broker(Some(broker.id))),
                ("leo", Value::Number(broker.leo().0)),
            ],
        )
    })
}

/// A log that ends before the guess, because the record that stood there was cut off.
pub fn cut_off(ran: &Ran, at: Instant, guess: &Guess<'_>) -> Option<Against> {
    let offset = guess.last()?;
    let state = ran.run.at(at);
    let leo = state.cluster().broker(guess.broker)?.leo();
    let past = ran.run.events.get(..ran.run.events_before(at))?;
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
    Some(Against::new(
        "AgainstCutOff",
        [
            ("record", Value::Records(vec![record])),
            ("offset", Value::Number(offset.0)),
            ("broker", Value::Broker(Some(guess.broker))),
        ],
    ))
}

/// A log that ends before the guess: only another broker has the record that stands there.
pub fn elsewhere(ran: &Ran, at: Instant, guess: &Guess<'_>) -> Option<Against> {
    let offset = guess.last()?;
    let state = ran.run.at(at);
    let other = longest(&state).filter(|other| other.id != guess.broker)?;
    let record = record_in(other, offset)?;
    Some(Against::new(
        "AgainstNotThere",
        [
            ("record", Value::Records(vec![record])),
            ("offset", Value::Number(offset.0)),
            ("broker", Value::Broker(Some(guess.broker))),
            ("other", Value::Broker(Some(other.id))),
        ],
    ))
}

/// A log, or an HW, that goes on after the guess: the record that the guess leaves out.
pub fn left_out(ran: &Ran, at: Instant, guess: &Guess<'_>, key: &'static str) -> Option<Against> {
    let state = ran.run.at(at);
    let broker = if key == PASSED {
        longest(&state)?
    } else {
        state.cluster().broker(guess.broker)?
    };
    let Some(record) = record_in(broker, Offset(guess.offset)) else {
        return from_start(broker, guess);
    };
    Some(Against::new(
        key,
        [
            ("what", guess.name()),
            ("record", Value::Records(vec![record])),
            ("offset", Value::Number(guess.offset)),
            ("broker", Value::Broker(Some(broker.id))),
        ],
    ))
}

/// What the script did not send was there before it began.
fn from_start(broker: &Broker, guess: &Guess<'_>) -> Option<Against> {
    let offset = Offset(guess.offset);
    let batch = broker.log.batch_at(offset)?;
    let slots = [("what", guess.name()), ("offset", Value::Number(offset.0))];
    (batch.payload == Payload::Before).then(|| Against::new("AgainstFromStart", slots))
}

/// An LSO after a transaction's end, whose marker is not committed yet.
pub fn marker(ran: &Ran, at: Instant, guess: &Guess<'_>) -> Option<Against> {
    let offset = guess.last()?;
    let state = ran.run.at(at);
    let broker = state.cluster().broker(guess.broker)?;
    let batch = broker.log.batch_at(offset)?;
    let is = matches!(batch.payload, Payload::Marker { .. }) && broker.hw() <= offset;
    is.then(|| {
        Against::new(
            "AgainstMarker",
            [
                ("what", guess.name()),
                ("offset", Value::Number(offset.0)),
                ("hw", Value::Number(broker.hw().0)),
            ],
        )
    })
}
