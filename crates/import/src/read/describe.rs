//! `kafka-topics.sh --describe`.
//!
//! Whitespace is unreliable: terminals wrap lines in the middle of a word, and chat tools join
//! them. Wrapped lines are therefore concatenated, and the result is split at its labels.
//!
//! A record, or entry, is one topic header or one partition row.

use std::collections::BTreeMap;
use std::ops::Range;

use super::fields::{Field, Fields, LABELS, id, topic_name};
use super::line::{Line, mark_used};
use super::properties;
use crate::entry::Scope;
use crate::keys;
use crate::location::Location;
use crate::parsed_input::{ConfigVisibility, Format, ParsedInput};
use crate::problem::Problem;

/// The most lines that one wrapped topic header or partition row may span.
const MAX_WRAPPED_LINES: usize = 60;
/// How far into a line a partition number without a label is looked for.
const MAX_LEADING_WORDS: usize = 20;

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    let mut listing = Listing::default();
    let mut index = 0;
    while let Some(&Line { at, text, .. }) = lines.get(index) {
        if !starts_describe_entry(text) {
            index += 1;
            continue;
        }

        let (joined, count) =
            unwrap_lines(&lines[index..lines.len().min(index + MAX_WRAPPED_LINES)]);
        for mut record in records(&joined) {
            listing.update_topic(&mut record, at, parsed);
            listing.read_record(record, &joined, at, parsed);
        }
        mark_used(&mut lines[index..index + count]);
        index += count;
    }
}

/// The state that carries over from one topic header or partition row to the next.
#[derive(Default)]
struct Listing {
    topic: String,
    /// Whether any header had a partition count. A later header without one is then cut off.
    has_header: bool,
    /// The number that replaces each invalid topic name.
    placeholders: BTreeMap<String, usize>,
}

impl Listing {
    /// Switches to the topic that `record` names, if any.
    fn update_topic(&mut self, record: &mut Fields, at: Location, parsed: &mut ParsedInput) {
        let Some(name) = record.get(Field::Topic) else {
            return;
        };

        if let Some(valid) = topic_name(name) {
            valid.clone_into(&mut self.topic);
        } else if record.get(Field::PartitionCount).is_some() || record.get(Field::Leader).is_some()
        {
            // Text that is not a valid topic name may be a pasted secret, so report the topic as
            // `invalid-name1` and so on.
            let count = self.placeholders.len();
            let number = self.placeholders.entry(name.to_owned()).or_insert_with(|| {
                parsed.warn(at, Problem::InvalidTopicName);
                count + 1
            });
            self.topic = format!("invalid-name{number}");
            record.0.retain(|(field, _)| *field != Field::Topic);
        }
    }

    /// Reads a partition row or a topic header. `text` is the unwrapped line that holds it.
    fn read_record<'a>(
        &mut self,
        mut record: Fields<'a>,
        text: &'a str,
        at: Location,
        parsed: &mut ParsedInput,
    ) {
        let has = |field| record.get(field).is_some();
        if has(Field::Partition) || has(Field::Leader) || has(Field::Isr) {
            if let Some(number) = unlabelled_number(text) {
                record.0.push((Field::Partition, number));
            }
            read_partition(&record, &self.topic, at, parsed);
        } else if let Some(count) = record
            .get(Field::PartitionCount)
            .and_then(|count| count.parse().ok())
        {
            self.has_header = true;
            parsed.add_header(at, &self.topic, count);
            read_configs(&record, &self.topic, at, parsed);
        } else if self.has_header || has(Field::PartitionCount) {
            parsed.warn(at, Problem::Truncated);
        } else if has(Field::ReplicationFactor) || has(Field::Configs) {
            read_configs(&record, &self.topic, at, parsed);
        }
    }
}

/// The labels in a text. Each range includes the colon.
fn labels(text: &str) -> impl Iterator<Item = (Field, Range<usize>)> {
    let mut offset = 0;
    text.split_inclusive(':').filter_map(move |part| {
        let start = offset;
        offset += part.len();
        let before = part.strip_suffix(':')?.trim_end();
        let word = before.rsplit(|c: char| !c.is_ascii_alphabetic()).next()?;

        // Unwrapping can glue a label to the previous value, as in `Topic: ordersPartition: 0`, so
        // match labels as suffixes. A capitalized word after a value and a space, such as
        // `PreferredLeader`, is a separate column, not `Leader`.
        let is_column = word.starts_with(char::is_uppercase)
            && before[..before.len() - word.len()].ends_with([' ', '\t']);
        let follows_value = before.trim_start().len() > word.len();
        let known = LABELS.iter().find(|(label, _)| {
            word.eq_ignore_ascii_case(label)
                || (before.ends_with(label)
                    && (label.len() > word.len() || !(is_column && follows_value)))
        });
        let (label, field) = known
            .copied()
            .or(is_column.then_some((word, Field::Other)))?;
        Some((field, start + before.len() - label.len()..offset))
    })
}

fn starts_describe_entry(line: &str) -> bool {
    let has = |wanted| labels(line).any(|(field, _)| field == wanted);
    line.trim_start().starts_with("Topic:")
        || (has(Field::PartitionCount) && has(Field::Topic))
        || (has(Field::Leader) && has(Field::Replicas))
}

/// Joins the first line with its continuations, and counts the lines used.
fn unwrap_lines(lines: &[Line]) -> (String, usize) {
    let mut joined = lines[0].text.to_owned();
    let mut count = 1;
    while count < lines.len() && continues_describe_entry(&joined, &lines[count..]) {
        joined += lines[count].text;
        count += 1;
    }
    (joined, count)
}

/// Whether the first line of `rest` is the wrapped remainder of `record`.
fn continues_describe_entry(record: &str, rest: &[Line]) -> bool {
    let next = rest[0].text.trim();
    if next.is_empty() || next.starts_with("Topic:") || rest[0].is_comment() {
        return false;
    }

    let seen: Vec<Field> = labels(record).map(|(field, _)| field).collect();
    let in_configs = seen.last() == Some(&Field::Configs);
    let is_complete = seen.contains(&Field::Configs) || seen.contains(&Field::Isr);
    if is_complete && starts_describe_entry(next) {
        return false;
    }

    let is_word = |line: &Line| !line.text.trim().contains(char::is_whitespace);
    let leads_to_record = || {
        rest.iter()
            .find(|line| !is_word(line))
            .is_some_and(|line| starts_describe_entry(line.text))
    };
    // A lone `key=value` may start a config file, so it needs a comma above or an entry below.
    if in_configs {
        return record.trim_end().ends_with(',') || (is_word(&rest[0]) && leads_to_record());
    }

    let joined = format!("{record}{}", rest[0].text);
    let adds_column = labels(&joined).skip(seen.len()).any(|(field, range)| {
        let is_label = LABELS
            .iter()
            .any(|(label, _)| joined[range.clone()].starts_with(label));
        is_label && (field == Field::Other || !seen.contains(&field))
    });
    let is_value = next
        .chars()
        .all(|c| c.is_ascii_digit() || ", N/A".contains(c));
    adds_column || is_value || (!is_complete && is_word(&rest[0]) && !next.contains(['=', ':']))
}

/// Splits `kafka-topics.sh --describe` output into the fields of each topic header or partition. A
/// new entry starts when a `Topic`, `Partition` or `Leader` label repeats.
fn records(text: &str) -> impl Iterator<Item = Fields<'_>> {
    let mut labels = labels(text).peekable();
    std::iter::from_fn(move || {
        let mut record = Fields::default();
        while let Some((field, label)) = labels.next_if(|(field, label)| {
            let is_separate = text[..label.start].ends_with(|c: char| !c.is_ascii_lowercase());
            !(is_separate
                && matches!(field, Field::Topic | Field::Partition | Field::Leader)
                && record.get(*field).is_some())
        }) {
            let end = labels.peek().map_or(text.len(), |(_, next)| next.start);
            if record.get(field).is_none() {
                record.0.push((field, &text[label.end..end]));
            }
        }
        (!record.0.is_empty()).then_some(record)
    })
}

/// The number in `Partition 0 - leader: 2`, as scripts print it.
fn unlabelled_number(line: &str) -> Option<&str> {
    let mut words = line
        .split([' ', '\t', ',', ':', '#'])
        .take(MAX_LEADING_WORDS)
        .filter(|word| !word.is_empty());
    words.find(|word| word.eq_ignore_ascii_case("partition"))?;
    words.next().filter(|number| id(number).is_some())
}

fn read_partition(record: &Fields, topic: &str, at: Location, parsed: &mut ParsedInput) {
    // An entry without a partition number counts as partition 0, so it must not replace a partition
    // 0 that was already read.
    if record.get(Field::Partition).is_none()
        && !topic.is_empty()
        && parsed.index.contains_key(&(topic.to_owned(), 0))
    {
        return parsed.warn(at, Problem::InvalidField("Partition".to_owned()));
    }

    record.add_to(parsed, Format::Describe, at, topic);
    parsed.expect_header(at, topic);
    infer_release(record, at, parsed);

    // With `--bootstrap-server`, the `Configs` column includes values inherited from the brokers.
    // An ELR column implies that option, because its alternative, `--zookeeper`, was removed before
    // ELR was added.
    if let Some(topic) = parsed.topics.get_mut(topic)
        && topic.configs == ConfigVisibility::Overrides
        && (record.get(Field::Elr).is_some()
            || parsed.transcript.command_above(at).uses_bootstrap_server)
    {
        topic.configs = ConfigVisibility::Effective;
    }
}

/// A KRaft quorum, in any source, also implies `--bootstrap-server`, and so that `Configs` includes
/// inherited values.
pub fn infer_effective_configs(parsed: &mut ParsedInput) {
    for topic in parsed.topics.values_mut() {
        if topic.has_configs_column && parsed.quorum.is_described {
            topic.configs = ConfigVisibility::Effective;
        }
    }
}

fn read_configs(record: &Fields, topic: &str, at: Location, parsed: &mut ParsedInput) {
    let shown = match record.get(Field::Configs) {
        Some(configs) if is_complete_config_list(configs) => ConfigVisibility::Overrides,
        _ => ConfigVisibility::Hidden,
    };
    let scope = parsed.add_topic(Some(topic), shown);
    if let Some(topic) = parsed.topics.get_mut(topic) {
        topic.has_configs_column |= shown == ConfigVisibility::Overrides;
    }

    if let Some(factor) = record.get(Field::ReplicationFactor) {
        parsed.add_setting(
            Format::Describe,
            at,
            scope.clone().into(),
            keys::REPLICATION_FACTOR,
            factor,
        );
    }
    for (key, value) in properties::pairs(record.get(Field::Configs).unwrap_or_default()) {
        if let Some((name, _)) = keys::find(&keys::dotted(key)) {
            parsed.add_setting(Format::Describe, at, scope.clone().into(), name, value);
        }
    }
}

/// Whether a list of configs shows no sign of having been shortened.
fn is_complete_config_list(configs: &str) -> bool {
    let last = configs.rsplit(',').next().unwrap_or_default();
    // A value may be a list itself, as in `cleanup.policy=compact,delete` or `0:1,1:2`.
    let ends_in_value = last.contains(['=', ':']) || matches!(last, "" | "compact" | "delete");
    ends_in_value && !configs.contains("...") && !configs.contains('…')
}

fn infer_release(record: &Fields, at: Location, parsed: &mut ParsedInput) {
    parsed.reports_elr |= record.get(Field::Elr).is_some_and(|elr| elr != "N/A");
    match record.get(Field::Elr) {
        // A missing or `N/A` ELR column implies at most Kafka 3.9, the newest release without ELR.
        None | Some("N/A") => parsed.add_implied_setting(at, Scope::Inferred, keys::VERSION, "3.9"),
        Some(elr) if elr.starts_with(|c: char| c.is_ascii_digit()) => {
            parsed.add_implied_setting(at, Scope::Inferred, keys::ELR, "on")
        }
        Some(_) => {}
    }
}
