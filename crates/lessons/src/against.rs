//! What a wrong answer would have needed, and the run did not have: a sentence for that very answer, with the run's values.
//! The sentences stand in `lessons/words`.

use highwater_core::kafka::broker::Broker;
use highwater_core::kafka::ids::{BrokerSet, Offset};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::sim::State;
use highwater_i18n::Text;
use highwater_i18n::template::{self, Piece};

use crate::prose;
use crate::value::Value;
use crate::words::Words;

pub mod answers;
pub mod brokers;
pub mod offsets;

/// A sentence: its key in `lessons/words`, and the values of its slots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Against {
    /// The key.
    pub key: &'static str,
    /// Values by the names of their slots.
    pub slots: Vec<(&'static str, Value)>,
}

impl Against {
    fn new<const N: usize>(key: &'static str, slots: [(&'static str, Value); N]) -> Against {
        Against {
            key,
            slots: slots.into_iter().collect(),
        }
    }

    /// The sentence in a language.
    pub fn say(&self, text: &Text, words: &Words) -> String {
        let mut out = String::new();
        for piece in pieces(words.say(self.key)) {
            match piece {
                Piece::Literal(literal) => out.push_str(literal),
                Piece::Slot { name, form } => {
                    let value = self.slots.iter().find(|(slot, _)| *slot == name);
                    if let Some((_, value)) = value {
                        out.push_str(&prose::put(value, form, text));
                    }
                }
            }
        }
        out
    }
}

/// The pieces of a message.
pub(crate) fn pieces(message: &str) -> impl Iterator<Item = Piece<'_>> {
    let mut rest = message;
    std::iter::from_fn(move || {
        let (piece, left) = template::next(rest)?;
        rest = left;
        Some(piece)
    })
}

/// The keys of the sentences, each with its slots.
pub const SENTENCES: &[(&str, &[&str])] = &[
    ("AgainstBeyond", &["what", "missing", "broker", "leo"]),
    ("AgainstNotThere", &["record", "offset", "broker", "other"]),
    ("AgainstCutOff", &["record", "offset", "broker"]),
    (offsets::STANDS, &["what", "record", "offset", "broker"]),
    (offsets::PASSED, &["what", "record", "offset", "broker"]),
    ("AgainstFromStart", &["what", "offset"]),
    ("AgainstMarker", &["what", "offset", "hw"]),
    ("AgainstUncheckedBefore", &["record", "acks"]),
    ("AgainstUncheckedAfter", &["record", "acks"]),
    ("AgainstUnwaited", &["record", "acks"]),
    ("AgainstEnoughBefore", &["record", "isr", "min"]),
    ("AgainstEnoughAfter", &["record", "isr", "min"]),
    ("AgainstNeverAppended", &["record"]),
    ("AgainstRefusedAtOnce", &["record"]),
    ("AgainstInTime", &["record", "wait", "timeout"]),
    ("AgainstNoWait", &["record", "isr"]),
    ("AgainstNoOffset", &["record"]),
    ("AgainstAnswerCame", &["record", "wait"]),
    ("AgainstWithinLog", &["offset", "start", "leo"]),
    ("AgainstNotBelow", &["offset", "what"]),
    ("AgainstBelow", &["offset", "what"]),
    ("AgainstKnownEpoch", &["epoch"]),
    ("AgainstNoOlderEpoch", &["epoch"]),
    ("AgainstNotEligible", &["broker", "isr", "elr"]),
    ("AgainstLeads", &["broker"]),
    ("AgainstHasAll", &["broker", "leo"]),
    ("AgainstInTimeIsr", &["broker", "ago", "lag"]),
    ("AgainstNoLookYet", &["broker", "ago", "lag"]),
    ("AgainstJoined", &["broker", "at", "leo", "hw"]),
    ("AgainstLeftAt", &["broker", "at"]),
    ("AgainstInIsr", &["broker", "isr"]),
    ("AgainstStaysEligible", &["broker", "isr", "min"]),
    ("AgainstLeftEnough", &["broker", "isr", "min"]),
    ("AgainstRaised", &["what", "missing"]),
    ("AgainstSameLeader", &["isr", "at", "broker"]),
    ("AgainstNotAsked", &["broker"]),
    ("AgainstFewerShrinks", &["all"]),
];

fn word(text: &str) -> Value {
    Value::Word(text.to_owned())
}

/// As settings and the sentences of events write it: `{1, 2}`.
fn members(set: &BrokerSet) -> Value {
    Value::Brokers(set.clone())
}

/// The running broker whose log is the longest; of equal ones the leader, else the first.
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

/// The record at an offset of a log; none for a marker, and for what the script did not send.
fn record_in(broker: &Broker, offset: Offset) -> Option<u64> {
    record_of(broker.log.batch_at(offset)?, offset)
}

/// The same of a batch that has the offset.
fn record_of(batch: &Batch, offset: Offset) -> Option<u64> {
    match batch.starting_at(offset)?.payload {
        Payload::Records { first } => Some(first),
        Payload::Marker { .. } | Payload::Before => None,
    }
}
