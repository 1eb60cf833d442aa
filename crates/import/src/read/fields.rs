//! Builds a partition from labelled values, whichever tool printed them.

use crate::keys::MAX_LISTED_REPLICAS;
use crate::location::Location;
use crate::parsed_input::{Format, ParsedInput};
use crate::partition::Partition;
use crate::problem::Problem;

/// Kafka's own limit.
const MAX_TOPIC_NAME_BYTES: usize = 249;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Topic,
    PartitionCount,
    ReplicationFactor,
    Configs,
    Partition,
    Leader,
    Replicas,
    Isr,
    Elr,
    LastKnownElr,
    Offline,
    Observers,
    Adding,
    Removing,
    Other,
}

/// The field labels in topic and partition listings. The first match wins, so a label such as
/// `Offline Replicas` must precede its suffix, `Replicas`.
pub const LABELS: [(&str, Field); 25] = [
    ("Topic", Field::Topic),
    ("Partition", Field::Partition),
    ("Leader", Field::Leader),
    ("Isr", Field::Isr),
    ("Isrs", Field::Isr),
    ("In Sync Replicas", Field::Isr),
    ("Adding Replicas", Field::Adding),
    ("AddingReplicas", Field::Adding),
    ("Removing Replicas", Field::Removing),
    ("RemovingReplicas", Field::Removing),
    ("Offline Replicas", Field::Offline),
    ("OfflineReplicas", Field::Offline),
    ("Replicas", Field::Replicas),
    ("LastKnownElr", Field::LastKnownElr),
    ("Elr", Field::Elr),
    ("Offline", Field::Offline),
    ("PartitionCount", Field::PartitionCount),
    ("Partition Count", Field::PartitionCount),
    ("ReplicationFactor", Field::ReplicationFactor),
    ("Replication Factor", Field::ReplicationFactor),
    ("Configs", Field::Configs),
    ("TopicId", Field::Other),
    ("LiveObservers", Field::Other),
    ("Observers", Field::Observers),
    ("MarkedForDeletion", Field::Other),
];

/// The labelled values of one topic header or partition row.
#[derive(Default)]
pub struct Fields<'a>(pub Vec<(Field, &'a str)>);

impl<'a> Fields<'a> {
    pub fn get(&self, wanted: Field) -> Option<&'a str> {
        self.0
            .iter()
            .find(|(field, _)| *field == wanted)
            .map(|(_, value)| value.trim_matches(is_separator))
    }

    /// Adds the partition, or a problem that names the invalid field. `topic` applies if the fields
    /// name none.
    pub fn add_to(&self, parsed: &mut ParsedInput, format: Format, at: Location, topic: &str) {
        match self.partition(topic) {
            Ok(partition) => parsed.add_partition(format, at, partition),
            Err(problem) => parsed.warn(at, problem),
        }
    }

    pub fn partition(&self, topic: &str) -> Result<Partition, Problem> {
        let invalid = |field: Field| Problem::InvalidField(format!("{field:?}"));
        let required = |field| self.get(field).and_then(ids).ok_or_else(|| invalid(field));
        let optional = |field| self.get(field).map_or(Ok(Vec::new()), |_| required(field));

        Ok(Partition {
            topic: self
                .get(Field::Topic)
                .map_or(Some(topic), topic_name)
                .ok_or(Problem::InvalidTopicName)?
                .to_owned(),
            number: self
                .get(Field::Partition)
                .map_or(Some(0), id)
                .ok_or_else(|| invalid(Field::Partition))?,
            leader: match required(Field::Leader)?[..] {
                [] => None,
                [leader] => Some(leader),
                _ => return Err(invalid(Field::Leader)),
            },
            replicas: required(Field::Replicas)?,
            isr: required(Field::Isr)?,
            elr: optional(Field::Elr)?,
            last_known_elr: optional(Field::LastKnownElr)?,
            offline: optional(Field::Offline)?,
            observers: optional(Field::Observers)?.into(),
            reassigning: !optional(Field::Adding)?.is_empty()
                || !optional(Field::Removing)?.is_empty(),
            from_log: false,
        })
    }
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || matches!(c, ',' | ';' | '|' | '[' | ']' | '"' | '\'' | '`' | '*')
}

/// The topic name without surrounding punctuation: `"orders",` gives `orders`. `None` if the name
/// is invalid.
pub fn topic_name(text: &str) -> Option<&str> {
    let name = text.trim_matches(|c| is_separator(c) || c == '<' || c == '>');
    let is_legal = name
        .chars()
        .all(|c| c.is_alphanumeric() || matches!(c, '.' | '_' | '-'));
    (is_legal && (1..=MAX_TOPIC_NAME_BYTES).contains(&name.len())).then_some(name)
}

/// A broker id or partition number.
pub fn id(text: &str) -> Option<u32> {
    text.parse::<i32>().ok()?.try_into().ok()
}

/// A list of broker ids. A remark after it, such as `<-- stuck`, is ignored.
pub fn ids(text: &str) -> Option<Vec<u32>> {
    let list = text.split(['#', '<', '←', '(']).next()?;
    let is_remark = |word: &str| word.len() > 1 && !word.contains(|c: char| c.is_ascii_digit());
    let mut words = list.split(is_separator).filter(|word| !word.is_empty());
    // The first word is never a remark, so that garbled text is invalid rather than an empty list.
    let words = words
        .next()
        .into_iter()
        .chain(words.take_while(|word| !is_remark(word)));

    let is_nothing = |word: &str| {
        ["none", "null", "n/a", "-1", "-"]
            .iter()
            .any(|none| word.eq_ignore_ascii_case(none))
    };
    let ids: Vec<u32> = words
        .filter(|word| !is_nothing(word))
        .take(MAX_LISTED_REPLICAS + 1)
        .map(id)
        .collect::<Option<_>>()?;
    (ids.len() <= MAX_LISTED_REPLICAS).then_some(ids)
}
