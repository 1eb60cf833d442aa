//! The settings that a group of partitions share, with the plausible values of those that are
//! unknown.

use std::collections::BTreeSet;

use highwater_checker::SettingOverrides;
use highwater_core::kafka::release::Version;
use serde::{Deserialize, Serialize};

use crate::config::{Config, TopicSettings};
use crate::keys::{ACKS, CONTROLLER, ELR, MIN_ISR, REPLICATION_FACTOR, UNCLEAN, VERSION};
use crate::partition::{Partition, ids};

/// The settings that a group of partitions share.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Profile {
    /// The settings, with the first partition's replicas. Invalid if there are more than the model
    /// supports.
    pub query: SettingOverrides,
    pub replicas: usize,
    /// The configured `min.insync.replicas`; the highest if brokers disagree.
    pub min_isr: u32,
    /// The lowest `min.insync.replicas` of any broker.
    pub lowest_min_isr: u32,
    /// Each unknown setting with its plausible values. `query` has the first of them.
    pub unknown: Vec<(String, Vec<String>)>,
    /// Whether ELR is on only because a new cluster of this release has it.
    pub assumes_elr: bool,
    /// The topics, sorted.
    pub topics: Vec<String>,
}

impl Profile {
    pub(crate) fn new(config: &Config, topic: &TopicSettings, partition: &Partition) -> Profile {
        let replicas = partition.replicas.len();
        let mut query = config.topic_query(topic);
        if partition.is_consistent() {
            query.set("replicas", &ids(&partition.replicas));
        } else {
            query.set(REPLICATION_FACTOR, &replicas.to_string());
        }

        let unknown = unknown_settings(config, topic, &query, replicas);
        let min_isr = query.value(MIN_ISR).parse().unwrap_or(1);
        Profile {
            query,
            replicas,
            min_isr,
            lowest_min_isr: topic.lowest_min_isr.unwrap_or(min_isr),
            unknown,
            assumes_elr: config.assumes_elr(),
            topics: Vec::new(),
        }
    }

    /// Whether the imported text does not determine the value of the setting `name`.
    pub fn is_unknown(&self, name: &str) -> bool {
        self.unknown.iter().any(|(other, _)| other == name)
    }

    /// Returns the least durable plausible settings and the overrides that make them the most
    /// durable, for [`highwater_checker::LossChecks`]. An unknown `acks`, for example, gets the
    /// override `acks=all`. The release and unclean election are never overridden.
    ///
    /// Returns `None` if the replication factor is unknown or the simulator does not support the
    /// settings.
    pub fn loss_check_settings(&self) -> Option<(SettingOverrides, SettingOverrides)> {
        let mut weakest = self.query.clone();
        if self.lowest_min_isr < self.min_isr {
            weakest.set(MIN_ISR, &self.lowest_min_isr.to_string());
        }

        let all_replicas = self.replicas.to_string();
        let mut changes = vec![(ACKS, "all"), (MIN_ISR, all_replicas.as_str()), (ELR, "on")];
        // With unclean election on, ZooKeeper is less durable: it elects out-of-sync replicas, and
        // KRaft before 3.9 may not.
        if self.is_unknown(CONTROLLER) && weakest.value(UNCLEAN) == "true" {
            weakest.set(CONTROLLER, "zookeeper");
            changes.push((CONTROLLER, "kraft"));
        }

        if self.is_unknown(REPLICATION_FACTOR) || weakest.settings().is_err() {
            return None;
        }
        let changes = changes
            .into_iter()
            .filter(|(name, _)| self.is_unknown(name));
        Some((weakest, changes.collect()))
    }

    /// The settings for a link to the "What if" page: the least durable ones from
    /// [`Profile::loss_check_settings`]. `acks` and ELR are always set explicitly, because that
    /// page has other defaults for them.
    pub fn what_if_query(&self) -> Option<SettingOverrides> {
        let (mut query, _) = self.loss_check_settings()?;
        for name in [ACKS, ELR] {
            query.set(name, &query.value(name));
        }
        Some(query)
    }

    /// Every combination of plausible values. The first is the one in `query`.
    pub(crate) fn variants(&self) -> Vec<Vec<(&str, &str)>> {
        let mut variants = vec![Vec::new()];
        for (name, values) in &self.unknown {
            let pairs = values.iter().map(|value| (name.as_str(), value.as_str()));
            variants = pairs
                .flat_map(|pair| {
                    variants
                        .iter()
                        .map(move |rest| [&rest[..], &[pair]].concat())
                })
                .collect();
        }
        variants
    }

    /// The unknown settings that can flip a check's result when no other setting changes. `results`
    /// holds the check's result for each of the [`Profile::variants`], in order.
    pub(crate) fn deciding_settings(&self, results: &[bool]) -> BTreeSet<&str> {
        let variants = self.variants();
        let with = |wanted| {
            variants
                .iter()
                .zip(results)
                .filter(move |(_, result)| **result == wanted)
        };

        let mut names = BTreeSet::new();
        for (a, _) in with(true) {
            for (b, _) in with(false) {
                let mut differences = a.iter().filter(|pair| !b.contains(pair));
                if let (Some((name, _)), None) = (differences.next(), differences.next()) {
                    names.insert(*name);
                }
            }
        }
        names
    }
}

/// Each unknown setting with its plausible values, of which `query` has the first.
fn unknown_settings(
    config: &Config,
    topic: &TopicSettings,
    query: &SettingOverrides,
    replicas: usize,
) -> Vec<(String, Vec<String>)> {
    let mut unknown = Vec::new();
    let mut add = |name: &str, values: &[&str]| {
        let mut values: Vec<_> = values.iter().map(|value| (*value).to_owned()).collect();
        values.dedup();
        unknown.push((name.to_owned(), values));
    };

    if topic.unknown_factor {
        add(REPLICATION_FACTOR, &[&replicas.to_string(), "1"]);
    }
    if topic.unknown_min_isr {
        // Try only 1, 2 and the replication factor, because a value in between gives no new result.
        add(MIN_ISR, &["1", "2", &replicas.max(2).to_string()]);
    }
    if topic.unknown_unclean {
        add(UNCLEAN, &["false", "true"]);
    }
    if config.is_unknown(ACKS) && !topic.overrides_acks {
        add(ACKS, &["1", "all"]);
    }
    if config.is_unknown(ELR) {
        add(ELR, &["off", "on"]);
    }
    if config.is_unknown(CONTROLLER) {
        let mut kinds = ["kraft", "zookeeper"];
        kinds.sort_by_key(|kind| *kind != query.value(CONTROLLER));
        add(CONTROLLER, &kinds);
    }

    let release = query.value(VERSION);
    if let Some(oldest) = config.oldest_release
        && Some(oldest) < Version::of_release(&release)
    {
        add(VERSION, &[&release, oldest.name()]);
    }
    unknown
}
