//! Argument kinds, with their parsing and printing. Shared by the text and JSON formats.

use crate::kafka::ids::{BrokerId, BrokerSet, LeaderEpoch, Millis, Offset};
use crate::kafka::message::Node;

use super::error::Expected;
use super::lists::{print_brokers, read_broker, read_brokers, read_number};
use super::names::{INT_MAX, MAX_BROKERS};
use super::time;

/// The highest possible offset, Java's `Long.MAX_VALUE`.
pub(crate) const OFFSET_MAX: u64 = 9_223_372_036_854_775_807;
/// The maximum number of `epoch:records` pairs in a replica's initial log.
pub(crate) const MAX_RANGES: usize = 100;

/// The type of an argument.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A broker id.
    Broker,
    /// A broker id or `none`.
    Leader,
    /// A list of broker ids, or `none`.
    Brokers,
    /// A network node: a broker id, `controller`, `producer` or `consumer`.
    Node,
    /// An integer between an inclusive minimum and maximum.
    Number(u64, u64),
    /// A time between the given minimum, in milliseconds, and one day.
    Time(u64),
    /// A user-defined name, such as the id of a produce call.
    Name,
    /// One of these words.
    Word(&'static [&'static str]),
    /// An `acks` value: `all`, `1` or `0`.
    Acks,
    /// `true` or `false`.
    Bool,
    /// A flag without a value.
    Flag,
    /// The argument of an election: `preferred`, `unclean`, or the id of the broker to elect.
    Winner,
    /// A log's content, as pairs of leader epoch and record count (`epoch:records`).
    Ranges,
    /// A leader epoch cache, as pairs of epoch and start offset (`epoch@offset`).
    Starts,
}

/// The value of an argument.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    /// An integer, such as a count, a broker id, an offset or an epoch.
    Number(u64),
    /// A time.
    Time(Millis),
    /// A keyword.
    Word(&'static str),
    /// A user-defined name.
    Name(String),
    /// A list of brokers.
    Brokers(Vec<BrokerId>),
    /// A network node.
    Node(Node),
    /// A boolean, or `true` for a flag that is present.
    Bool(bool),
    /// Pairs of epoch and record count.
    Ranges(Vec<(u32, u64)>),
    /// Pairs of epoch and start offset.
    Starts(Vec<(u32, u64)>),
}

/// How an argument is written, and whether it is required.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// Positional and required.
    Required,
    /// Positional and optional.
    Optional,
    /// Written as `name=value`, and required.
    RequiredNamed,
    /// Written as `name=value`, and optional.
    OptionalNamed,
    /// Written as `name value`, and required.
    Keyword,
}

impl Syntax {
    pub(crate) fn is_required(self) -> bool {
        !matches!(self, Syntax::Optional | Syntax::OptionalNamed)
    }

    pub(crate) fn is_positional(self) -> bool {
        matches!(self, Syntax::Required | Syntax::Optional)
    }
}

/// A parameter of a script action, such as the broker in `kill 1`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Param {
    pub name: &'static str,
    pub kind: Kind,
    pub syntax: Syntax,
}

/// The arguments of one line, as names and values.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Form(pub Vec<(&'static str, Value)>);

const WINNERS: &[&str] = &["preferred", "unclean"];
const ACKS: &[&str] = &["all", "1", "0"];
const BOOLEANS: &[&str] = &["true", "false"];
const NAMED_NODES: &[(&str, Node)] = &[
    ("controller", Node::Controller),
    ("producer", Node::Producer),
    ("consumer", Node::Consumer),
];

fn word_of(words: &[&'static str], text: &str) -> Option<Value> {
    words.iter().find(|w| **w == text).map(|w| Value::Word(w))
}

/// The two kinds of `(epoch, value)` list in a `broker` line.
#[derive(Clone, Copy)]
pub(crate) enum PairList {
    /// `epoch:records`, where each count must be positive.
    Ranges,
    /// `epoch@offset`, where the offsets must not decrease.
    Starts,
}

impl PairList {
    fn separator(self) -> char {
        match self {
            PairList::Ranges => ':',
            PairList::Starts => '@',
        }
    }

    fn read(self, text: &str) -> Option<Vec<(u32, u64)>> {
        if text == "none" {
            return Some(Vec::new());
        }

        let mut pairs: Vec<(u32, u64)> = Vec::new();
        for part in text.split(',') {
            let (epoch, count) = part.split_once(self.separator())?;
            let epoch = u32::try_from(read_number(epoch).filter(|n| *n <= INT_MAX)?).ok()?;
            let count = read_number(count).filter(|n| *n <= OFFSET_MAX)?;
            pairs.push((epoch, count));
            if pairs.len() > MAX_RANGES {
                return None;
            }
        }
        self.is_valid(&pairs).then_some(pairs)
    }

    /// Whether `pairs` has increasing epochs, valid values and at most [`MAX_RANGES`] entries.
    pub(crate) fn is_valid(self, pairs: &[(u32, u64)]) -> bool {
        let epochs_increase = pairs.is_sorted_by(|(a, _), (b, _)| a < b);
        let values_are_valid = match self {
            PairList::Ranges => pairs.iter().all(|(_, count)| *count > 0),
            PairList::Starts => pairs.is_sorted_by(|(_, a), (_, b)| a <= b),
        };
        epochs_increase && values_are_valid && pairs.len() <= MAX_RANGES
    }

    fn print(self, pairs: &[(u32, u64)]) -> String {
        let mark = self.separator();
        let list: Vec<String> = pairs.iter().map(|(e, n)| format!("{e}{mark}{n}")).collect();
        if list.is_empty() {
            "none".to_owned()
        } else {
            list.join(",")
        }
    }
}

/// Whether a name is valid: 1 to 64 characters, with no control characters.
pub(crate) fn valid_name(name: &str) -> bool {
    !name.is_empty()
        && name.chars().take(65).count() <= 64
        && !name.chars().any(char::is_control)
        && !name.contains(super::normalize::LINE_ENDS)
}

/// Formats a name, quoting it if necessary.
pub(crate) fn print_name(name: &str) -> String {
    // Outside ASCII only whitespace needs quoting. Testing for letters would link a large Unicode
    // table.
    let plain = |c: char| {
        c.is_ascii_alphanumeric()
            || matches!(c, '-' | '_' | '.')
            || !(c.is_ascii() || c.is_whitespace())
    };
    if !name.is_empty() && name.chars().all(plain) {
        return name.to_owned();
    }
    format!("\"{}\"", name.replace('\\', "\\\\").replace('"', "\\\""))
}

impl Kind {
    /// Reads the text of an argument.
    pub(crate) fn read(self, text: &str) -> Result<Value, Expected> {
        let broker = |text| read_broker(text).map(|b| Value::Number(u64::from(b.0)));
        let value = match self {
            Kind::Broker => broker(text),
            Kind::Leader => word_of(&["none"], text).or_else(|| broker(text)),
            Kind::Winner => word_of(WINNERS, text).or_else(|| broker(text)),
            Kind::Brokers => read_brokers(text).map(Value::Brokers),
            Kind::Node => NAMED_NODES
                .iter()
                .find(|(word, _)| *word == text)
                .map(|(_, node)| *node)
                .or_else(|| read_broker(text).map(Node::Broker))
                .map(Value::Node),
            Kind::Number(min, max) => read_number(text)
                .filter(|n| (min..=max).contains(n))
                .map(Value::Number),
            Kind::Time(min) => time::read(text)
                .filter(|t| t.0 >= min && *t <= time::LONGEST)
                .map(Value::Time),
            Kind::Name => valid_name(text).then(|| Value::Name(text.to_owned())),
            Kind::Word(words) => word_of(words, text),
            // Kafka accepts -1 for `all`.
            Kind::Acks => word_of(ACKS, if text == "-1" { "all" } else { text }),
            Kind::Bool | Kind::Flag => match text {
                "true" | "on" => Some(Value::Bool(true)),
                "false" | "off" => Some(Value::Bool(false)),
                _ => None,
            },
            Kind::Ranges => PairList::Ranges.read(text).map(Value::Ranges),
            Kind::Starts => PairList::Starts.read(text).map(Value::Starts),
        };
        value.ok_or_else(|| self.expected())
    }

    /// Describes the valid values of this argument type, for an error message.
    pub(crate) fn expected(self) -> Expected {
        match self {
            Kind::Broker => Expected::BrokerId,
            Kind::Leader => Expected::BrokerOr("none"),
            Kind::Brokers => Expected::BrokerList {
                min: 0,
                max: MAX_BROKERS,
            },
            Kind::Node => Expected::Node,
            Kind::Number(min, max) => Expected::Number { min, max },
            Kind::Time(min) => Expected::Time {
                min: Millis(min),
                max: time::LONGEST,
            },
            Kind::Name => Expected::Name,
            Kind::Word(words) => Expected::OneOf(words),
            Kind::Acks => Expected::OneOf(ACKS),
            Kind::Bool | Kind::Flag => Expected::OneOf(BOOLEANS),
            Kind::Winner => Expected::BrokerOr("preferred or unclean"),
            Kind::Ranges => Expected::LogRanges,
            Kind::Starts => Expected::EpochStarts,
        }
    }
}

impl Value {
    /// Formats the value in script syntax.
    pub(crate) fn print(&self) -> String {
        match self {
            Value::Number(number) => number.to_string(),
            Value::Time(t) => time::print(*t),
            Value::Word(word) => (*word).to_owned(),
            Value::Name(name) => print_name(name),
            Value::Brokers(list) => print_brokers(list.iter().copied()),
            Value::Node(node) => print_node(*node),
            Value::Bool(value) => value.to_string(),
            Value::Ranges(pairs) => PairList::Ranges.print(pairs),
            Value::Starts(pairs) => PairList::Starts.print(pairs),
        }
    }
}

fn print_node(node: Node) -> String {
    match node {
        Node::Broker(broker) => broker.to_string(),
        other => NAMED_NODES
            .iter()
            .find(|(_, n)| *n == other)
            .map_or("", |(word, _)| word)
            .to_owned(),
    }
}

/// Getters. A missing argument gives `None` or a default; the parser has already checked the
/// required ones.
impl Form {
    pub(crate) fn get(&self, name: &str) -> Option<&Value> {
        self.0.iter().find(|(n, _)| *n == name).map(|(_, v)| v)
    }

    pub(crate) fn number(&self, name: &str) -> Option<u64> {
        match self.get(name)? {
            Value::Number(number) => Some(*number),
            _ => None,
        }
    }

    pub(crate) fn number_u32(&self, name: &str) -> Option<u32> {
        self.number(name).and_then(|n| u32::try_from(n).ok())
    }

    pub(crate) fn maybe_broker(&self, name: &str) -> Option<BrokerId> {
        self.number_u32(name).map(BrokerId)
    }

    pub(crate) fn broker(&self) -> BrokerId {
        self.maybe_broker("broker").unwrap_or_default()
    }

    pub(crate) fn offset(&self, name: &str) -> Option<Offset> {
        self.number(name).map(Offset)
    }

    pub(crate) fn epoch(&self, name: &str) -> Option<LeaderEpoch> {
        self.number_u32(name).map(LeaderEpoch)
    }

    pub(crate) fn time(&self, name: &str) -> Option<Millis> {
        match self.get(name)? {
            Value::Time(time) => Some(*time),
            _ => None,
        }
    }

    pub(crate) fn name(&self, name: &str) -> Option<String> {
        match self.get(name)? {
            Value::Name(text) => Some(text.clone()),
            _ => None,
        }
    }

    pub(crate) fn word(&self, name: &str) -> &'static str {
        match self.get(name) {
            Some(Value::Word(word)) => word,
            _ => "",
        }
    }

    pub(crate) fn boolean(&self, name: &str) -> Option<bool> {
        match self.get(name)? {
            Value::Bool(value) => Some(*value),
            _ => None,
        }
    }

    pub(crate) fn flag(&self, name: &str) -> bool {
        self.boolean(name) == Some(true)
    }

    pub(crate) fn list(&self, name: &str) -> Vec<BrokerId> {
        match self.get(name) {
            Some(Value::Brokers(list)) => list.clone(),
            _ => Vec::new(),
        }
    }

    pub(crate) fn set(&self, name: &str) -> BrokerSet {
        self.list(name).into_iter().collect()
    }

    pub(crate) fn node(&self, name: &str) -> Node {
        match self.get(name) {
            Some(Value::Node(node)) => *node,
            _ => Node::Controller,
        }
    }

    pub(crate) fn pairs(&self, name: &str) -> Option<Vec<(u32, u64)>> {
        match self.get(name)? {
            Value::Ranges(pairs) | Value::Starts(pairs) => Some(pairs.clone()),
            _ => None,
        }
    }
}

/// Builder methods.
impl Form {
    pub(crate) fn with(mut self, name: &'static str, value: Value) -> Form {
        self.0.push((name, value));
        self
    }

    pub(crate) fn with_broker(self, broker: BrokerId) -> Form {
        self.with("broker", Value::Number(u64::from(broker.0)))
    }

    pub(crate) fn maybe(self, name: &'static str, value: Option<Value>) -> Form {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }

    pub(crate) fn maybe_number(self, name: &'static str, number: Option<u64>) -> Form {
        self.maybe(name, number.map(Value::Number))
    }

    pub(crate) fn with_flag(self, name: &'static str, given: bool) -> Form {
        self.maybe(name, given.then_some(Value::Bool(true)))
    }
}
