//! `kcat -L`, as text and as JSON.

use std::collections::BTreeSet;

use super::fields::{Field, Fields, id, topic_name};
use super::line::Line;
use super::tree::Node;
use crate::location::Location;
use crate::parsed_input::{Format, ParsedInput};
use crate::problem::Problem;
use crate::transcript::{Filter, OutputKind};

/// The output of one run of kcat. It announces counts, as in `3 brokers:`, and fewer items than
/// announced mean that the output is incomplete.
#[derive(Default)]
struct Listing<'a> {
    /// The line that counts the brokers, or the start of a JSON document.
    start: Option<Location>,
    live: BTreeSet<u32>,
    announced_brokers: Option<usize>,
    announced_topics: Option<(Location, usize)>,
    /// The number of topics read so far.
    topics: usize,
    /// The current topic. Empty before the first one, or if its name is invalid.
    topic: &'a str,
}

impl<'a> Listing<'a> {
    fn has_every_broker(&self) -> bool {
        self.announced_brokers == Some(self.live.len())
    }

    fn add_broker(&mut self, broker: &str, parsed: &mut ParsedInput) {
        if let Some(id) = id(broker) {
            self.live.insert(id);
            parsed.add_broker(id);
        }
    }

    fn add_topic(
        &mut self,
        at: Location,
        name: &'a str,
        partitions: Option<usize>,
        has_error: bool,
        parsed: &mut ParsedInput,
    ) {
        self.topics += 1;
        self.topic = topic_name(name).unwrap_or_default();
        if self.topic.is_empty() {
            parsed.warn(at, Problem::InvalidTopicName);
            return;
        }

        match partitions {
            _ if has_error => parsed.warn(at, Problem::TopicError(self.topic.to_owned())),
            Some(count) => parsed.add_header(at, self.topic, count),
            None => parsed.warn(at, Problem::Truncated),
        }
    }

    fn add_partition(&self, at: Location, fields: &Fields, parsed: &mut ParsedInput) {
        let mut partition = match fields.partition(self.topic) {
            Ok(partition) => partition,
            Err(problem) => return parsed.warn(at, problem),
        };

        // kcat lists only live brokers, so if that list is complete, a replica on any other broker
        // is offline.
        if self.has_every_broker() {
            partition.offline.extend(
                partition
                    .replicas
                    .iter()
                    .filter(|id| !self.live.contains(id)),
            );
        }

        if self.topics == 0 || !self.topic.is_empty() {
            parsed.expect_header(at, self.topic);
        }
        parsed.add_partition(Format::Kcat, at, partition);
    }

    fn finish(self, parsed: &mut ParsedInput) {
        if let Some((at, count)) = self
            .announced_topics
            .filter(|(_, count)| self.topics < *count)
        {
            parsed.warn(at, Problem::MissingTopics(self.topics, count));
        }
        if self.has_every_broker()
            && let Some(at) = self.start
        {
            parsed.nodes.add_node_list(at, self.live);
        }
    }
}

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    let mut listing = Listing::default();
    for line in lines {
        let mut words = line.text.split_whitespace();
        let first_words: [&str; 3] = std::array::from_fn(|_| words.next().unwrap_or_default());
        match first_words {
            ["Metadata", "for", "all"] => {}
            ["Metadata", "for", _] => {
                parsed
                    .transcript
                    .add_filter(line.at, OutputKind::Partitions, Filter::Topics)
            }
            [count, "brokers:", ""] if id(count).is_some() => {
                std::mem::take(&mut listing).finish(parsed);
                listing.start = Some(line.at);
                listing.announced_brokers = count.parse().ok();
            }
            [count, "topics:", ""] if id(count).is_some() => {
                listing.announced_topics = Some(line.at).zip(count.parse().ok())
            }
            ["broker", broker, "at"] if listing.start.is_some() && listing.topics == 0 => {
                listing.add_broker(broker, parsed)
            }
            ["topic", name, "with"] => {
                if listing.announced_topics.is_none() && listing.topics == 0 {
                    parsed.warn(line.at, Problem::MissingHeader);
                }
                let partitions = words.next().and_then(|count| count.parse().ok());
                // Any text after `partitions:` is the broker's error.
                let has_error = words.nth(1).is_some();
                listing.add_topic(line.at, name, partitions, has_error, parsed);
            }
            ["partition", number, "leader"] => {
                listing.add_partition(line.at, &fields(number, line.text), parsed)
            }
            _ => continue,
        }
        line.text = "";
    }
    listing.finish(parsed);
}

/// Whether a document is the output of `kcat -L -J`.
pub fn is_json(root: &Node) -> bool {
    let has_isr = |topic: &Node| {
        topic
            .items("partitions")
            .iter()
            .any(|partition| partition.get("isrs").is_some())
    };
    root.get("originating_broker").is_some() || root.items("topics").iter().any(has_isr)
}

pub fn read_json(root: &Node, locate: impl Fn(&Node) -> Location, parsed: &mut ParsedInput) {
    let mut listing = Listing {
        start: Some(locate(root)),
        ..Listing::default()
    };
    for broker in root.items("brokers") {
        listing.add_broker(broker.text("id").unwrap_or_default(), parsed);
        listing.announced_brokers = Some(root.items("brokers").len());
    }
    if root.text("query/topic").is_some_and(|topic| topic != "*") {
        parsed
            .transcript
            .add_filter(locate(root), OutputKind::Partitions, Filter::Topics);
    }

    for topic in root.items("topics") {
        let name = topic.text("topic").unwrap_or_default();
        let partitions = topic.items("partitions");
        listing.add_topic(
            locate(topic),
            name,
            Some(partitions.len()),
            topic.get("error").is_some(),
            parsed,
        );
        for partition in partitions {
            let replicas = json_broker_ids(partition, "replicas");
            let isr = json_broker_ids(partition, "isrs");
            let fields = [
                // An empty number is invalid, whereas an absent one would count as 0.
                (Field::Partition, partition.text("partition").or(Some(""))),
                (Field::Leader, partition.text("leader")),
                (Field::Replicas, replicas.as_deref()),
                (Field::Isr, isr.as_deref()),
            ];
            let fields = fields
                .into_iter()
                .filter_map(|(field, value)| Some((field, value?)));
            listing.add_partition(locate(partition), &Fields(fields.collect()), parsed);
        }
    }
    listing.finish(parsed);
}

/// The list at `key` as text: `[{"id": 1}, {"id": 2}]` and `[1, 2]` both give `1,2`.
fn json_broker_ids(partition: &Node, key: &str) -> Option<String> {
    partition.get(key)?;
    let ids = partition
        .items(key)
        .iter()
        .map(|broker| broker.text("id").or(broker.scalar()));
    Some(ids.collect::<Option<Vec<_>>>()?.join(","))
}

/// Splits a line such as `partition 0, leader 1, replicas: 1,2, isrs: 1,2`.
fn fields<'a>(number: &'a str, line: &'a str) -> Fields<'a> {
    let value = |(field, label)| {
        let (_, rest) = line.split_once(label)?;
        Some((field, rest.split(char::is_alphabetic).next()?))
    };
    let lists = [
        (Field::Leader, "leader"),
        (Field::Replicas, "replicas:"),
        (Field::Isr, "isrs:"),
    ];
    Fields(
        lists
            .into_iter()
            .filter_map(value)
            .chain([(Field::Partition, number)])
            .collect(),
    )
}
