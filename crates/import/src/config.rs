//! Decides which value of each setting applies: edit, topic, running broker, config file, guess, Kafka's default.

use std::collections::BTreeMap;

use highwater_checker::Query;
use highwater_core::kafka::rules::Version;
use highwater_core::scenario::{Expected, SettingError, names};
use serde::{Deserialize, Serialize};

use crate::keys::{
    self, CONTROLLER, DEFAULT_REPLICATION_FACTOR, ELR, MIN_ISR, REPLICATION_FACTOR, UNCLEAN,
    VERSION,
};
use crate::reading::{Entry, Location, Problem, Scope};

/// The settings that decide whether a record can be lost. They are listed even if the input lacks them.
const DECISIVE: [&str; 5] = [VERSION, "acks", MIN_ISR, UNCLEAN, ELR];

/// The values that an [`Edit`] replaces.
#[derive(Clone, Debug, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Target {
    /// The value for brokers and clients. Topics that set their own keep it.
    Cluster,
    /// The value of every topic whose own value was read as this.
    Topics(String),
    /// All of them.
    Everywhere,
}

/// The user's correction of a setting.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Edit {
    /// Where it applies.
    pub target: Target,
    /// Kafka's name for the setting.
    pub name: String,
    /// The new value.
    pub value: String,
}

impl Edit {
    /// Checks the name and the value.
    pub fn validate(&self) -> Result<(), SettingError> {
        // The input decides these for each partition.
        if ["replicas", "brokers"].contains(&self.canonical_name()) {
            return Err(SettingError::new(
                &self.name,
                Expected::OneOf(&[REPLICATION_FACTOR]),
            ));
        }
        keys::validate(&self.name, &self.value)
    }

    fn canonical_name(&self) -> &str {
        names::find(&self.name).map_or(&self.name, |setting| setting.name)
    }
}

/// Where a value comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Origin {
    /// Stated on this line.
    Read(Location),
    /// Guessed from this line.
    Inferred(Location),
    /// Kafka's default for the release.
    Default,
    /// Set by the user.
    Edited,
}

/// A value in force. Topics that set the same value share a row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SettingRow {
    /// Kafka's name for the setting.
    pub name: String,
    /// The value.
    pub value: String,
    /// Where it comes from; for several topics, where the first one's does.
    pub origin: Origin,
    /// The target of an edit that changes this row.
    pub target: Target,
    /// The topics that set it; empty for a cluster-wide value.
    pub topics: Vec<String>,
}

impl SettingRow {
    /// Whether neither the input nor the user stated the value.
    pub fn is_assumed(&self) -> bool {
        matches!(self.origin, Origin::Inferred(_) | Origin::Default)
    }
}

pub(crate) struct Config {
    pub rows: Vec<SettingRow>,
    /// Each topic's own rows, as indexes.
    pub topics: BTreeMap<String, Vec<usize>>,
}

impl Config {
    pub fn resolve(
        entries: &[Entry],
        edits: &[Edit],
        problems: &mut Vec<(Location, Problem)>,
    ) -> Config {
        let mut config = Config {
            rows: Vec::new(),
            topics: BTreeMap::new(),
        };
        let mut indexes = BTreeMap::new();
        for ((topic, name), entry) in winners(entries, problems) {
            let target = topic.map_or(Target::Cluster, |_| Target::Topics(entry.value.clone()));
            let origin = if entry.scope == Scope::Inferred {
                Origin::Inferred(entry.at)
            } else {
                Origin::Read(entry.at)
            };
            let index = *indexes
                .entry((name, target.clone()))
                .or_insert_with(|| config.push(name, &entry.value, origin, target));
            if let Some(topic) = topic {
                config.rows[index].topics.push(topic.to_owned());
                config
                    .topics
                    .entry(topic.to_owned())
                    .or_default()
                    .push(index);
            }
        }
        edits.iter().for_each(|edit| config.apply(edit));
        let defaults = config.query(&[]);
        for name in DECISIVE {
            config.assume(name, &defaults.value(name));
        }
        if let Some(at) = config.idempotence_conflict() {
            problems.push((at, Problem::IdempotenceNeedsAcksAll));
        }
        config
    }

    /// The line to warn about if idempotence and `acks` are both stated and contradict each other.
    fn idempotence_conflict(&self) -> Option<Location> {
        let stated = |name: &str| {
            self.rows
                .iter()
                .find(|row| row.name == name && !row.is_assumed())
        };
        let (idempotence, acks) = (stated("enable.idempotence")?, stated("acks")?);
        if !idempotence.value.eq_ignore_ascii_case("true")
            || !matches!(acks.value.as_str(), "0" | "1")
        {
            return None;
        }
        match (idempotence.origin, acks.origin) {
            (Origin::Read(at), _) | (_, Origin::Read(at)) => Some(at),
            _ => None,
        }
    }

    /// The indexes of a topic's own rows.
    pub fn overrides(&self, topic: &str) -> &[usize] {
        self.topics.get(topic).map_or(&[], Vec::as_slice)
    }

    /// The model's settings, except the replicas, for a topic with these rows.
    pub fn query(&self, overrides: &[usize]) -> Query {
        let stated = self
            .rows_for(overrides)
            .filter(|row| row.origin != Origin::Default);
        let mut query: Query = stated.map(|row| (&row.name, &row.value)).collect();
        query.remove(REPLICATION_FACTOR);
        query.remove(DEFAULT_REPLICATION_FACTOR);
        query.set("defaults", "kafka");
        // Kafka 4.0 removed ZooKeeper.
        if Version::of_release(&query.value(VERSION)) >= Some(Version::V4_0) {
            query.remove(CONTROLLER);
        }
        query
    }

    /// The replication factor of a topic whose partitions are not in the input.
    pub fn replication_factor(&mut self, topic: &str) -> u32 {
        let value = |name| {
            self.rows_for(self.overrides(topic))
                .filter(|row| row.name == name)
                .last()?
                .value
                .parse()
                .ok()
        };
        value(REPLICATION_FACTOR)
            .or(value(DEFAULT_REPLICATION_FACTOR))
            .unwrap_or_else(|| {
                self.assume(DEFAULT_REPLICATION_FACTOR, "1");
                1
            })
    }

    /// The rows in display order, which does not depend on edits. Defaults that no topic uses are left out.
    pub fn into_rows(mut self, topic_count: usize) -> Vec<SettingRow> {
        for name in DECISIVE {
            let overriding: usize = self
                .rows
                .iter()
                .filter(|row| row.name == name)
                .map(|row| row.topics.len())
                .sum();
            self.rows.retain(|row| {
                row.name != name || row.origin != Origin::Default || overriding < topic_count
            });
        }
        self.rows.sort_by_cached_key(|row| {
            let rank = DECISIVE
                .iter()
                .position(|name| *name == row.name)
                .unwrap_or(DECISIVE.len());
            (rank, row.name.clone(), row.target.clone())
        });
        self.rows
    }

    fn rows_for(&self, overrides: &[usize]) -> impl Iterator<Item = &SettingRow> {
        let cluster = self.rows.iter().filter(|row| row.target == Target::Cluster);
        cluster.chain(overrides.iter().map(|index| &self.rows[*index]))
    }

    fn apply(&mut self, edit: &Edit) {
        let name = edit.canonical_name();
        if !matches!(edit.target, Target::Topics(_)) {
            self.assume(name, &edit.value);
        }
        for row in &mut self.rows {
            if row.name == name && (edit.target == Target::Everywhere || edit.target == row.target)
            {
                row.value.clone_from(&edit.value);
                row.origin = Origin::Edited;
            }
        }
    }

    fn assume(&mut self, name: &str, value: &str) {
        if self.rows_for(&[]).all(|row| row.name != name) {
            self.push(name, value, Origin::Default, Target::Cluster);
        }
    }

    fn push(&mut self, name: &str, value: &str, origin: Origin, target: Target) -> usize {
        self.rows.push(SettingRow {
            name: name.to_owned(),
            value: value.to_owned(),
            origin,
            target,
            topics: Vec::new(),
        });
        self.rows.len() - 1
    }
}

/// The entry in force for each topic (or none) and name. Among equals the last one wins, as in a properties file.
fn winners<'a>(
    entries: &'a [Entry],
    problems: &mut Vec<(Location, Problem)>,
) -> BTreeMap<(Option<&'a str>, &'a str), &'a Entry> {
    let meaning = |entry: &Entry| Query::from_iter([(entry.name, &entry.value)]).value(entry.name);
    let mut winners = BTreeMap::new();
    for entry in entries {
        let topic = match &entry.scope {
            Scope::Topic(topic) => Some(topic.as_str()),
            _ => None,
        };
        let winner = winners.entry((topic, entry.name)).or_insert(entry);
        let wins = if entry.scope != winner.scope || entry.value == winner.value {
            entry.scope > winner.scope
        } else if entry.scope == Scope::Inferred {
            // Each guess of the release is an upper bound.
            Version::of_release(&entry.value) < Version::of_release(&winner.value)
        } else {
            if meaning(entry) != meaning(winner) {
                problems.push((entry.at, Problem::Conflict(entry.name.to_owned())));
            }
            true
        };
        if wins {
            *winner = entry;
        }
    }
    winners
}
