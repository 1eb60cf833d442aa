//! Message arguments, with their formatting and plural counts.

use std::ops::Range;

use highwater_core::kafka::error::KafkaError;
use highwater_core::kafka::ids::{
    BrokerEpoch, BrokerId, BrokerSet, LeaderEpoch, MetadataOffset, Millis, Offset, PartitionEpoch,
};
use highwater_core::kafka::message::Node;
use highwater_core::kafka::settings::Acks;

use super::{Key, Text};
use crate::say;

/// A value for a placeholder (slot) in a message. Formatting is deferred, which keeps the many call
/// sites small.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arg<'a> {
    /// A count, offset or epoch, written without digit separators as Kafka does.
    Number(u64),
    /// A broker's id, or the name that a figure gives it.
    Broker(BrokerId),
    /// An instant or a duration.
    Millis(Millis),
    /// A set of brokers, as `{1, 2, 3}`.
    Set(&'a BrokerSet),
    /// Brokers named in a sentence, as `2 and 3`.
    Brokers(&'a [BrokerId]),
    /// Consecutive records, as `m3` or `m5–m9`.
    Records {
        /// The first record's number.
        first: u64,
        count: u64,
    },
    /// Record numbers that need not be consecutive, formatted by [`record_names`].
    RecordList(&'a [u64]),
    /// Offsets, as `2` or `2–4`.
    Offsets {
        from: Offset,
        /// The end (exclusive).
        end: Offset,
    },
    /// A broker, the controller or a client, by its translated name.
    Node(Node),
    /// Text that is inserted unchanged: a Kafka identifier, or text that is already translated.
    Text(&'a str),
    /// Another translated message, inserted as a value. It must have no placeholders of its own.
    Said(Key),
    /// A record count with its noun: `1 record`, `5 records`.
    SomeRecords(u64),
    /// A bare id such as `#3`, for a send or message that the run does not contain.
    Unnamed(u64),
}

/// Implements `From<&T>` and `From<&&T>` for `Arg`. `say!` borrows each argument, so one that is
/// already a reference needs `&&T`.
macro_rules! arg_from {
    ($($from:ty => |$x:ident| $make:expr;)*) => {$(
        impl<'a> From<&'a $from> for Arg<'a> { fn from($x: &'a $from) -> Arg<'a> { $make } }
        impl<'a> From<&&'a $from> for Arg<'a> { fn from(x: &&'a $from) -> Arg<'a> { Arg::from(*x) } }
    )*};
}
arg_from! {
    u64 => |x| Arg::Number(*x);
    u32 => |x| Arg::Number(u64::from(*x));
    usize => |x| Arg::Number(*x as u64);
    Offset => |x| Arg::Number(x.0);
    BrokerId => |x| Arg::Broker(*x);
    LeaderEpoch => |x| Arg::Number(u64::from(x.0));
    PartitionEpoch => |x| Arg::Number(u64::from(x.0));
    BrokerEpoch => |x| Arg::Number(x.0);
    MetadataOffset => |x| Arg::Number(x.0);
    Millis => |x| Arg::Millis(*x);
    BrokerSet => |x| Arg::Set(x);
    Range<Offset> => |x| Arg::Offsets { from: x.start, end: x.end };
    Vec<BrokerId> => |x| Arg::Brokers(x);
    Vec<u64> => |x| Arg::RecordList(x);
    Node => |x| Arg::Node(*x);
    KafkaError => |x| Arg::Text(x.name());
    Acks => |x| Arg::Text(acks_word(*x));
    &'a str => |x| Arg::Text(x);
    String => |x| Arg::Text(x);
    Arg<'a> => |x| *x;
}

/// The config value of `acks`: `0`, `1` or `all`.
pub fn acks_word(acks: Acks) -> &'static str {
    match acks {
        Acks::None => "0",
        Acks::Leader => "1",
        Acks::All => "all",
    }
}

/// A duration or an instant: `524 ms`, `5.00 s`, `5.533 s`, `30 s`. Exact: a millisecond is never
/// rounded away.
pub fn millis(time: Millis) -> String {
    let (seconds, rest) = (time.0 / 1000, time.0 % 1000);
    if seconds == 0 {
        format!("{rest} ms")
    } else if rest == 0 && seconds >= 10 {
        format!("{seconds} s")
    } else if rest % 10 == 0 {
        format!("{seconds}.{:02} s", rest / 10)
    } else {
        format!("{seconds}.{rest:03} s")
    }
}

/// Records as `m3` or `m5–m9`, whatever a figure calls them. Sentences use [`Text::record_range`].
pub fn record_range(first: u64, count: u64) -> String {
    range("m", first, first.saturating_add(count.saturating_sub(1)))
}

fn range(prefix: &str, first: u64, last: u64) -> String {
    if first >= last {
        format!("{prefix}{first}")
    } else {
        format!("{prefix}{first}–{prefix}{last}")
    }
}

/// Groups ascending numbers into runs of consecutive ones, each as its first number and its length.
fn consecutive_runs(numbers: impl Iterator<Item = u64>) -> Vec<(u64, u64)> {
    let mut runs: Vec<(u64, u64)> = Vec::new();
    for number in numbers {
        match runs.last_mut() {
            Some((first, count)) if first.saturating_add(*count) == number => *count += 1,
            _ => runs.push((number, 1)),
        }
    }
    runs
}

/// Lists ascending record numbers briefly: `m3 and m4`, `m3–m9`, or `m1, m3 and 5 more`. Those that
/// `text` knows by offset come first, as `#5–7`.
pub fn record_names(text: &Text, numbers: &[u64]) -> String {
    let offset_of = |number: &u64| text.names.record_offsets.as_ref()?.get(number);
    let mut offsets: Vec<u64> = numbers
        .iter()
        .filter_map(offset_of)
        .map(|it| it.0)
        .collect();
    offsets.sort();
    let named = numbers.iter().copied().filter(|it| offset_of(it).is_none());

    // Each piece is a name and its number of records. A pair is "m3 and m4", and not a range.
    let mut pieces: Vec<(String, u64)> = Vec::new();
    for (first, count) in consecutive_runs(offsets.into_iter()) {
        pieces.push((format!("#{}", range("", first, first + (count - 1))), count));
    }
    for (first, count) in consecutive_runs(named) {
        if count == 2 {
            pieces.push((record_range(first, 1), 1));
            pieces.push((record_range(first.saturating_add(1), 1), 1));
        } else {
            pieces.push((record_range(first, count), count));
        }
    }

    if pieces.len() <= 3 {
        return list(text, pieces.into_iter().map(|(name, _)| name).collect());
    }
    let rest: u64 = pieces.iter().skip(2).map(|(_, count)| count).sum();
    let list = say!(text, ListMore, a = pieces[0].0, b = pieces[1].0);
    say!(text, ListOthers, list, n = rest)
}

/// Converts a set so that a message lists it as `2 and 3` instead of `{2, 3}`.
pub fn broker_list(brokers: &BrokerSet) -> Vec<BrokerId> {
    brokers.iter().collect()
}

/// Formats replicas in assignment order, as `4,5,1`.
pub fn assignment(text: &Text, replicas: &[BrokerId]) -> String {
    broker_names(text, replicas.iter().copied()).join(",")
}

pub fn broker_names(text: &Text, brokers: impl Iterator<Item = BrokerId>) -> Vec<String> {
    brokers.map(|id| text.broker_name(id)).collect()
}

/// Brokers as `{1, 2, 3}`.
pub fn set(text: &Text, brokers: &BrokerSet) -> String {
    broker_set(text, brokers.iter())
}

impl Arg<'_> {
    pub fn write(&self, text: &Text) -> String {
        match self {
            Arg::Number(number) => number.to_string(),
            Arg::Broker(broker) => text.broker_name(*broker),
            Arg::Millis(time) => millis(*time),
            Arg::Set(brokers) => set(text, brokers),
            Arg::Brokers(brokers) => list(text, broker_names(text, brokers.iter().copied())),
            Arg::Records { first, count } if text.has_record_offsets() => {
                record_names(text, &(*first..first + count).collect::<Vec<_>>())
            }
            Arg::Records { first, count } => record_range(*first, *count),
            Arg::RecordList(numbers) => record_names(text, numbers),
            Arg::Offsets { from, end } => range("", from.0, end.0.saturating_sub(1)),
            Arg::Node(node) => match node {
                Node::Broker(broker) => say!(text, NodeBroker, broker),
                Node::Controller => say!(text, NodeController),
                Node::Producer => say!(text, NodeProducer),
                Node::Consumer => say!(text, NodeConsumer),
            },
            Arg::Text(words) => (*words).to_owned(),
            Arg::Said(key) => text.fill(*key, &[]),
            Arg::SomeRecords(n) => say!(text, SomeRecords, n),
            Arg::Unnamed(number) => format!("#{number}"),
        }
    }

    /// The count that selects the singular or plural form.
    pub fn count(&self) -> u64 {
        match self {
            Arg::Number(number) | Arg::SomeRecords(number) => *number,
            Arg::Set(brokers) => brokers.len() as u64,
            Arg::Brokers(brokers) => brokers.len() as u64,
            Arg::Records { count, .. } => *count,
            Arg::Offsets { from, end } => end.since(*from),
            Arg::RecordList(numbers) => numbers.len() as u64,
            _ => 1,
        }
    }
}

/// Joins items as `a, b and c`.
pub fn list(text: &Text, items: Vec<String>) -> String {
    join_with_conjunction(text, items, Key::ListLast)
}

/// Joins alternatives as `a, b or c`.
pub fn either(text: &Text, items: Vec<String>) -> String {
    join_with_conjunction(text, items, Key::ListEither)
}

/// Joins brokers as `1, 2 or 3`.
pub fn either_broker(text: &Text, brokers: &BrokerSet) -> String {
    either(text, broker_names(text, brokers.iter()))
}

fn join_with_conjunction(text: &Text, mut items: Vec<String>, conjunction: Key) -> String {
    let last = items.pop();
    let front = (!items.is_empty()).then(|| text.join(Key::ListMore, &mut items.into_iter()));
    text.join(conjunction, &mut front.into_iter().chain(last))
}

/// Broker ids in braces, so that a single id does not read as a count.
pub fn broker_set(text: &Text, members: impl Iterator<Item = BrokerId>) -> String {
    format!("{{{}}}", broker_names(text, members).join(", "))
}

/// Formats successive ISRs, such as `ISR {1, 2, 3} → {1, 2}`. Omits an ISR that equals the one just
/// before it.
pub fn format_isr_history<'a>(
    text: &Text,
    isrs: impl IntoIterator<Item = &'a BrokerSet>,
) -> String {
    let mut sets: Vec<_> = isrs.into_iter().map(|isr| set(text, isr)).collect();
    sets.dedup();
    format!("ISR {}", sets.join(" → "))
}

/// Inserts a zero-width space after every underscore, so that a browser can wrap Kafka's long error
/// names.
pub fn with_break_opportunities(words: &str) -> String {
    words.replace('_', "_\u{200b}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_exact() {
        let written: Vec<String> = [
            0, 524, 999, 1000, 5000, 5530, 5533, 9000, 10_000, 10_500, 30_000, 120_001,
        ]
        .map(|ms| millis(Millis(ms)))
        .to_vec();
        assert_eq!(
            written,
            [
                "0 ms",
                "524 ms",
                "999 ms",
                "1.00 s",
                "5.00 s",
                "5.53 s",
                "5.533 s",
                "9.00 s",
                "10 s",
                "10.50 s",
                "30 s",
                "120.001 s"
            ]
        );
        assert_eq!(millis(Millis(u64::MAX)), "18446744073709551.615 s");
    }

    #[test]
    fn ranges_name_one_or_both_ends() {
        let text = Text::english();
        assert_eq!(Arg::Records { first: 3, count: 1 }.write(&text), "m3");
        assert_eq!(Arg::Records { first: 5, count: 5 }.write(&text), "m5–m9");
        let offsets = |from, end| {
            Arg::Offsets {
                from: Offset(from),
                end: Offset(end),
            }
            .write(&text)
        };
        assert_eq!(offsets(2, 3), "2");
        assert_eq!(offsets(2, 5), "2–4");
        assert_eq!(
            offsets(1_239_742_830, u64::MAX),
            "1239742830–18446744073709551614"
        );
    }

    #[test]
    fn record_names_are_shortened() {
        for (numbers, expected) in [
            (vec![3], "m3"),
            (vec![3, 4], "m3 and m4"),
            (vec![3, 4, 5], "m3–m5"),
            (vec![1, 3, 5], "m1, m3 and m5"),
            (vec![1, 3, 5, 7], "m1, m3 and 2 more"),
            (vec![], ""),
        ] {
            assert_eq!(record_names(&Text::english(), &numbers), expected);
        }
    }

    #[test]
    fn brokers_are_sets_or_words() {
        let text = Text::english();
        let brokers: Vec<BrokerId> = [1, 2, 3].map(BrokerId).to_vec();
        let some: BrokerSet = brokers.iter().copied().collect();
        assert_eq!(Arg::from(&some).write(&text), "{1, 2, 3}");
        assert_eq!(Arg::from(&BrokerSet::new()).write(&text), "{}");
        assert_eq!(Arg::from(&brokers).write(&text), "1, 2 and 3");
        assert_eq!(Arg::Brokers(&brokers[..2]).write(&text), "1 and 2");
        assert_eq!(Arg::Brokers(&[]).write(&text), "");
    }
}
