//! The facts that the readers collect.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use serde::{Deserialize, Serialize};

use crate::keys;
use crate::partition::Partition;

/// A line of the input.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Location {
    /// The index of the source.
    pub source: usize,
    /// The line, from 1.
    pub line: usize,
}

/// A supported format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    /// `kafka-topics.sh --describe`, or a vendor's table with the same columns.
    Describe,
    /// `kcat -L`.
    Kcat,
    /// `kafka-configs.sh --describe`.
    Configs,
    /// A logged block such as `ProducerConfig values:`.
    LoggedConfig,
    /// `key=value` lines: `.properties` or environment variables.
    Properties,
    /// Spring, Strimzi, Compose, Kubernetes or Helm YAML.
    Yaml,
    /// `leader-epoch-checkpoint`.
    Checkpoint,
    /// ISR changes in a broker log.
    IsrLog,
}

/// Something in the input that was skipped or is doubtful.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Problem {
    /// A setting's name and its invalid value, masked if it could be a secret.
    InvalidSetting(String, String),
    /// This setting has another value on an earlier line.
    Conflict(String),
    /// Idempotence is enabled explicitly, but `acks` is 0 or 1.
    IdempotenceNeedsAcksAll,
    /// A partition lacks this field, or its value is invalid.
    InvalidField(String),
    /// The state of this partition contradicts itself.
    Inconsistent(String),
    /// A topic, the number of its partitions in the input, and the number it has.
    MissingPartitions(String, usize, usize),
    /// A YAML syntax error.
    InvalidYaml,
    /// A checkpoint file with a wrong count or order.
    InvalidCheckpoint,
    /// A checkpoint file that cannot be matched to one partition.
    UnusedCheckpoint,
}

/// Where a setting applies, lowest precedence first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    /// Guessed from the look of the input.
    Inferred,
    /// A config file or a client.
    Static,
    /// A running broker's value.
    Dynamic,
    Topic(String),
}

#[derive(Clone, Debug)]
pub struct Entry {
    pub scope: Scope,
    pub name: &'static str,
    pub value: String,
    pub at: Location,
}

#[derive(Default)]
pub struct Reading {
    pub formats: BTreeSet<Format>,
    /// The format of a config that was recognized by a key that is not imported.
    pub signature: Option<Format>,
    pub partitions: Vec<(Location, Partition)>,
    index: HashMap<(String, u32), usize>,
    /// The number of partitions that each topic's header announces.
    pub partition_counts: BTreeMap<String, (Location, usize)>,
    pub entries: Vec<Entry>,
    pub checkpoints: Vec<(Location, Vec<(u32, u64)>)>,
    pub problems: Vec<(Location, Problem)>,
}

impl Reading {
    /// A later state replaces an earlier one, but log lines are history and never replace a tool's output.
    pub fn add_partition(&mut self, format: Format, at: Location, mut partition: Partition) {
        self.formats.insert(format);
        let key = (partition.topic.clone(), partition.number);
        match self.index.get(&key).filter(|_| !partition.topic.is_empty()) {
            Some(&index) => {
                let (_, known) = &self.partitions[index];
                if partition.from_log {
                    if !known.from_log {
                        return;
                    }
                    partition.replicas = union(&known.replicas, &partition.replicas);
                }
                self.partitions[index] = (at, partition);
            }
            None => {
                self.index.insert(key, self.partitions.len());
                self.partitions.push((at, partition));
            }
        }
    }

    pub fn add_setting(
        &mut self,
        format: Format,
        at: Location,
        scope: Scope,
        name: &'static str,
        value: &str,
    ) {
        let value =
            resolve_placeholder(value.trim().trim_matches(['"', '\''])).to_ascii_lowercase();
        // Both mean "use the default".
        if value == "null" || (name == keys::REPLICATION_FACTOR && value == "-1") {
            return;
        }
        if keys::validate(name, &value).is_ok() {
            self.formats.insert(format);
            self.entries.push(Entry {
                scope,
                name,
                value,
                at,
            });
        } else {
            let is_harmless =
                value.len() <= 5 && value.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
            let shown = if is_harmless { value } else { "…".to_owned() };
            self.problems
                .push((at, Problem::InvalidSetting(name.to_owned(), shown)));
        }
    }

    /// Records a fact about the release. On its own it does not make a text recognized.
    pub fn add_hint(&mut self, at: Location, scope: Scope, name: &'static str, value: &str) {
        let repeats = self
            .entries
            .last()
            .is_some_and(|last| last.name == name && last.value == value && last.scope == scope);
        if !repeats && keys::validate(name, value).is_ok() {
            self.entries.push(Entry {
                scope,
                name,
                value: value.to_owned(),
                at,
            });
        }
    }
}

/// The ids of `first`, then the new ones of `second`.
pub fn union(first: &[u32], second: &[u32]) -> Vec<u32> {
    let new = second.iter().filter(|id| !first.contains(id));
    first
        .iter()
        .chain(new)
        .copied()
        .take(keys::MAX_LISTED_REPLICAS)
        .collect()
}

/// The default in Spring's `${NAME:default}` or a shell's `${NAME:-default}`.
fn resolve_placeholder(value: &str) -> &str {
    let inner = value
        .strip_prefix("${")
        .and_then(|rest| rest.strip_suffix('}'));
    match inner.and_then(|inner| inner.split_once(':')) {
        // acks=-1 to Spring and acks=1 to a shell: too important to guess.
        Some((name, "-1")) if name.to_ascii_lowercase().contains("ack") => value,
        Some((_, default)) => default.strip_prefix('-').unwrap_or(default),
        None => value,
    }
}
