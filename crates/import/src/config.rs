//! Combines the input's settings with the user's edits, and marks each remaining setting as a
//! default or as unknown.
//!
//! A row is one value of a setting, either cluster-wide (shared) or of the topics that override it.
//! A query is a set of settings in the form that the simulator takes. An unknown setting's row
//! holds only the first of its plausible values; `Profile` adds the others.

use std::collections::{BTreeMap, BTreeSet};

use highwater_checker::SettingOverrides;
use highwater_core::clients::Client;
use highwater_core::kafka::release::Version;

use crate::entry::Scope;
use crate::finding::PartitionHealth;
use crate::keys::{
    self, ACKS, CLIENT, CONTROLLED_SHUTDOWN, CONTROLLER, DEFAULT_REPLICATION_FACTOR, ELR,
    IDEMPOTENCE, InternalTopic, MIN_ISR, REPLICATION_FACTOR, SHARE_TOPIC, UNCLEAN, VERSION, VOTERS,
};
use crate::location::Location;
use crate::parsed_input::{ConfigVisibility, ParsedInput};
use crate::precedence;
use crate::problem::Problem;
use crate::setting::{Edit, Origin, SettingRow, Target};

/// The settings that decide whether a record can be lost. They are listed even if the input lacks
/// them.
const DURABILITY_SETTINGS: [&str; 5] = [VERSION, ACKS, MIN_ISR, UNCLEAN, ELR];

/// The replication factor assumed if the input has neither a factor nor a broker's config. It is
/// also Kafka's default for internal topics.
pub const TYPICAL_REPLICAS: usize = 3;

/// The settings in force, for the cluster and for each topic that overrides them.
#[derive(Default)]
pub struct Config {
    rows: Vec<SettingRow>,
    /// The index in `rows` of each cluster-wide setting, by its name.
    shared: BTreeMap<String, usize>,
    /// The indexes in `rows` of the settings that each topic overrides.
    topics: BTreeMap<String, Vec<usize>>,
    /// Maps an index in `rows` to the lowest of conflicting min ISR values. Given 1 and 2, the row
    /// holds 2 and this map 1.
    lowest_min_isr: BTreeMap<usize, u32>,
    /// The indexes in `rows` of the values that may never reach Kafka. See `Layer::is_unverified`.
    unverified: BTreeSet<usize>,
    /// The oldest Kafka release to simulate: that of `inter.broker.protocol.version` or else 2.8,
    /// and at least 3.9 if the input shows an ELR. `None` if the input or the user gives the
    /// release.
    pub oldest_release: Option<Version>,
    /// The safety-related settings whose value could not be read, and which the user has not
    /// edited.
    pub unread: Vec<String>,
}

/// The min ISR and unclean election settings that apply to one topic, and which of its settings are
/// unknown.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct TopicSettings<'a> {
    min_isr: &'a str,
    unclean: &'a str,
    pub lowest_min_isr: Option<u32>,
    pub unknown_min_isr: bool,
    pub unknown_factor: bool,
    pub unknown_unclean: bool,
    /// Whether to simulate `acks=all` instead of the application's `acks`, because Kafka itself
    /// writes this internal topic.
    pub overrides_acks: bool,
}

impl Config {
    /// Empties `parsed.entries`. Defaults only fill gaps, so they come last.
    pub fn resolve(parsed: &mut ParsedInput, edits: &[Edit]) -> Config {
        let mut config = Config::default();
        let is_edited = |name: &str| edits.iter().any(|edit| edit.canonical_name() == name);
        let unread = parsed
            .unread_settings
            .iter()
            .filter(|name| keys::affects_answer(name) && !is_edited(name));
        config.unread = unread.cloned().collect();

        let mut problems = Vec::new();
        config.add_entries(parsed, edits, &mut problems);
        parsed.entries = Vec::new();
        for edit in edits {
            config.apply(edit);
        }
        config.add_chosen_client();
        config.add_topic_defaults(parsed);
        config.add_release_defaults(parsed);

        if let Some(at) = config.idempotence_conflict() {
            problems.push((at, Problem::IdempotenceNeedsAcksAll));
        }
        // The user's value has replaced those that disagree.
        problems.retain(|(_, it)| !matches!(it, Problem::Disagreement(name, _) if is_edited(name)));
        for (at, problem) in problems {
            parsed.warn(at, problem);
        }
        config
    }

    fn add_entries(
        &mut self,
        parsed: &ParsedInput,
        edits: &[Edit],
        problems: &mut Vec<(Location, Problem)>,
    ) {
        let mut indexes = BTreeMap::new();
        for ((topic, name), range) in precedence::resolve(parsed, problems) {
            let precedence::ValueRange {
                worst,
                best,
                is_verified,
            } = range;
            let target = topic.map_or(Target::Cluster, |_| Target::Topics(worst.value.clone()));
            let origin = match worst.layer.scope {
                // The value that could not be read would override this guess or default.
                Scope::Inferred | Scope::ServiceDefault | Scope::SoftwareDefault
                    if self.is_unread(name) =>
                {
                    continue;
                }
                _ if worst.layer.is_uncertain => Origin::Unknown,
                Scope::ServiceDefault | Scope::SoftwareDefault => Origin::SoftwareDefault(worst.at),
                Scope::Inferred => Origin::Inferred(worst.at),
                _ => Origin::Read(worst.at),
            };

            // Topics share a row only if the same edits name them.
            let names_topic =
                |edit: &Edit| topic.is_some_and(|it| edit.names_topic(it, name, &worst.value));
            let named_by: Vec<_> = edits.iter().map(names_topic).collect();
            let index = *indexes
                .entry((name, target.clone(), named_by))
                .or_insert_with(|| self.push(name, &worst.value, origin, target));
            if !is_verified {
                self.unverified.insert(index);
            }
            if name == MIN_ISR && best.value != worst.value {
                self.lowest_min_isr
                    .insert(index, best.value.parse().unwrap_or(1));
            }
            if let Some(topic) = topic {
                self.rows[index].topics.push(topic.to_owned());
                self.topics.entry(topic.to_owned()).or_default().push(index);
            }
        }
    }

    fn apply(&mut self, edit: &Edit) {
        let name = edit.canonical_name();
        let value = keys::canonical_value(name, &edit.value);
        if matches!(edit.target, Target::Cluster | Target::Everywhere) {
            self.set_if_absent(name, &value, Origin::Edited);
        }

        for (index, row) in self.rows.iter_mut().enumerate() {
            let is_target = match (&edit.target, &row.target) {
                (Target::Everywhere, _) => true,
                (Target::NamedTopics(..), Target::Topics(read)) => {
                    edit.names_topic(&row.topics[0], name, read)
                }
                (target, own) => target == own,
            };
            if row.name == name && is_target {
                row.value.clone_from(&value);
                row.origin = Origin::Edited;
                self.lowest_min_isr.remove(&index);
                self.unverified.remove(&index);
            }
        }
    }

    /// Fills in the defaults of the client library that the user chose. Values from the input or
    /// the user are kept.
    fn add_chosen_client(&mut self) {
        let client = self.row(CLIENT).and_then(|row| Client::from_id(&row.value));
        for (name, value) in client.into_iter().flat_map(keys::client_defaults) {
            if self.row(name).is_none_or(SettingRow::is_assumed) {
                self.apply(&Edit {
                    target: Target::Cluster,
                    name: name.to_owned(),
                    value,
                });
            }
        }
    }

    /// Fills in the settings for a new topic. A broker's config implies Kafka's defaults, whereas a
    /// client's config alone is judged against a typical topic.
    fn add_topic_defaults(&mut self, parsed: &ParsedInput) {
        let has_broker_config = !parsed.broker_sections.is_empty();
        let only_clients = parsed.has_client
            && !has_broker_config
            && parsed.topics.is_empty()
            && parsed.partitions.is_empty();
        let is_unread =
            self.is_unread(REPLICATION_FACTOR) || self.is_unread(DEFAULT_REPLICATION_FACTOR);
        let (factor, origin) = if has_broker_config && !is_unread {
            (1, Origin::Default)
        } else if only_clients && !is_unread {
            (TYPICAL_REPLICAS, Origin::Typical)
        } else {
            (TYPICAL_REPLICAS, Origin::Unknown)
        };
        self.set_if_absent(DEFAULT_REPLICATION_FACTOR, &factor.to_string(), origin);

        // An unrecognized client library may default to any `acks`. Idempotence removes the doubt,
        // as it requires `acks=all`.
        if only_clients
            && !parsed.has_standard_client
            && self.row(IDEMPOTENCE).is_none_or(|row| row.value != "true")
        {
            self.set_if_absent(ACKS, "1", Origin::Unknown);
        }

        if only_clients
            && !self.is_unread(MIN_ISR)
            && self
                .replication_factor("")
                .is_none_or(|factor| factor >= TYPICAL_REPLICAS)
        {
            self.set_if_absent(MIN_ISR, "2", Origin::Typical);
        }
    }

    fn add_release_defaults(&mut self, parsed: &ParsedInput) {
        if self.is_unread(ACKS) || parsed.has_ambiguous_client {
            self.set_if_absent(ACKS, "1", Origin::Unknown);
        }

        let defaults = self.shared_query();
        let is_guessed = self.row(VERSION).is_none_or(SettingRow::is_assumed);
        let mut oldest = parsed.protocol_version.unwrap_or(Version::V2_8);
        if parsed.reports_elr {
            oldest = oldest.max(Version::V3_9);
        }
        self.oldest_release = is_guessed.then_some(oldest);
        // Before 0.11, unclean election was on by default.
        if is_guessed && oldest < Version::V0_11 {
            self.set_if_absent(UNCLEAN, "false", Origin::Unknown);
        }

        // Releases 2.8 to 3.9 run with ZooKeeper or KRaft, so the controller is unknown. An ELR in
        // the input proves KRaft.
        let release = Version::of_release(&defaults.value(VERSION));
        if release.is_some_and(|release| (Version::V2_8..Version::V4_0).contains(&release))
            && !parsed.reports_elr
        {
            self.set_if_absent(CONTROLLER, &defaults.value(CONTROLLER), Origin::Unknown);
        }

        // ELR is on by default only in new clusters, so it is unknown if the release is a guess or
        // the cluster may have been upgraded without it.
        let may_be_upgraded = !parsed.partitions.is_empty() || parsed.upgrade_leaves_elr_off;
        if defaults.value(ELR) == "on" && (is_guessed || may_be_upgraded) {
            self.set_if_absent(ELR, "off", Origin::Unknown);
        }

        for name in DURABILITY_SETTINGS {
            self.set_if_absent(name, &defaults.value(name), Origin::Default);
        }
    }

    /// The line to warn about if idempotence and `acks` are both stated and contradict each other.
    fn idempotence_conflict(&self) -> Option<Location> {
        let stated = |name| self.row(name).filter(|row| !row.is_assumed());
        let idempotence = stated(IDEMPOTENCE)?;
        let acks = stated(ACKS)?;

        if idempotence.value == "true" && matches!(acks.value.as_str(), "0" | "1") {
            idempotence.line().or(acks.line())
        } else {
            None
        }
    }

    /// The cluster-wide row of a setting.
    pub fn row(&self, name: &str) -> Option<&SettingRow> {
        self.shared.get(name).map(|index| &self.rows[*index])
    }

    pub fn is_unknown(&self, name: &str) -> bool {
        self.row(name)
            .is_some_and(|row| row.origin == Origin::Unknown)
    }

    pub fn assumes_elr(&self) -> bool {
        self.row(ELR)
            .is_some_and(|row| row.origin == Origin::Default && row.value == "on")
    }

    fn is_unread(&self, name: &str) -> bool {
        self.unread.iter().any(|other| other == name)
    }

    fn topic_override_index(&self, topic: &str, name: &str) -> Option<usize> {
        self.topics
            .get(topic)?
            .iter()
            .copied()
            .find(|index| self.rows[*index].name == name)
    }

    /// `is_running` is true if the input describes the topic's partitions.
    pub fn topic_settings(
        &self,
        topic: &str,
        is_running: bool,
        parsed: &ParsedInput,
    ) -> TopicSettings<'_> {
        let index = |name| {
            self.topic_override_index(topic, name)
                .unwrap_or(self.shared[name])
        };

        let visibility = parsed
            .topics
            .get(topic)
            .map(|topic| topic.configs)
            .unwrap_or_default();
        let overrides_are_known = !is_running || visibility == ConfigVisibility::Overrides;
        // An absent min ISR means Kafka's default only if the input would show any other value, of
        // either the topic or the brokers.
        let default_applies = visibility == ConfigVisibility::Effective
            || (overrides_are_known
                && !parsed.broker_sections.is_empty()
                && !self.is_unread(MIN_ISR));

        let min_isr = &self.rows[index(MIN_ISR)];
        let internal = keys::internal_topic(topic);
        let mut config = TopicSettings {
            min_isr: &min_isr.value,
            unclean: &self.rows[index(UNCLEAN)].value,
            lowest_min_isr: self.lowest_min_isr.get(&index(MIN_ISR)).copied(),
            unknown_min_isr: min_isr.origin == Origin::Default && !default_applies,
            unknown_factor: !is_running && self.replication_factor(topic).is_none(),
            unknown_unclean: self.rows[index(UNCLEAN)].origin == Origin::Unknown,
            overrides_acks: internal.is_some()
                && self
                    .row(ACKS)
                    .is_some_and(|row| !matches!(row.known_value(), Some("all" | "-1"))),
        };

        // Kafka creates the transaction and share topics with a min ISR from their own broker
        // settings.
        if let Some(internal) = internal.filter(|internal| internal.min_isr != MIN_ISR)
            && visibility == ConfigVisibility::Hidden
            && self.topic_override_index(topic, MIN_ISR).is_none()
        {
            config.min_isr = self.row(internal.min_isr).map_or("2", |row| &row.value);
            config.lowest_min_isr = None;
            config.unknown_min_isr = false;
        }
        config
    }

    /// The simulator's settings for a topic. The caller must add the replicas or the replication
    /// factor.
    pub fn topic_query(&self, topic: &TopicSettings) -> SettingOverrides {
        let mut query = self.shared_query();
        for (name, value) in [(MIN_ISR, topic.min_isr), (UNCLEAN, topic.unclean)] {
            query.set(name, value);
        }
        if topic.overrides_acks {
            query.set(ACKS, "all");
        }
        query
    }

    fn shared_query(&self) -> SettingOverrides {
        let rows = self.shared.values().map(|index| &self.rows[*index]);
        let mut query: SettingOverrides = rows
            .filter(|row| row.origin != Origin::Default && !keys::is_outside_model(&row.name))
            .map(|row| (&row.name, keys::model_value(&row.name, &row.value)))
            .collect();
        query.remove(REPLICATION_FACTOR);
        query.remove(DEFAULT_REPLICATION_FACTOR);
        query.set("defaults", "kafka");

        // Drop a redundant controller setting: the model defaults to KRaft since 3.0, and 4.0
        // removed ZooKeeper.
        let release = Version::of_release(&query.value(VERSION));
        let is_kraft = self.row(CONTROLLER).is_some_and(|row| row.value == "kraft");
        if release >= Some(Version::V4_0) || (is_kraft && release >= Some(Version::V3_0)) {
            query.remove(CONTROLLER);
        }
        query
    }

    fn replication_factor_row(&self, topic: &str) -> Option<&SettingRow> {
        let own = self
            .topic_override_index(topic, REPLICATION_FACTOR)
            .map(|index| &self.rows[index]);
        own.or_else(|| match keys::internal_topic(topic) {
            Some(internal) => self.row(internal.factor),
            None => self
                .row(REPLICATION_FACTOR)
                .or(self.row(DEFAULT_REPLICATION_FACTOR)),
        })
    }

    /// The replication factor of a topic whose partitions are not in the input, if it is known.
    pub fn replication_factor(&self, topic: &str) -> Option<usize> {
        if let Some(row) = self.replication_factor_row(topic) {
            return row.known_value()?.parse().ok();
        }

        let internal = keys::internal_topic(topic)?;
        (!self.is_unread(internal.factor)).then_some(TYPICAL_REPLICAS)
    }

    /// Whether an internal topic has too few replicas (under three, or none to spare above min
    /// ISR), or more than the smallest deployment has brokers. False if its replication factor is
    /// unknown.
    pub fn is_internal_topic_at_risk(&self, topic: InternalTopic, parsed: &ParsedInput) -> bool {
        let Some(factor) = self.replication_factor(topic.name) else {
            return false;
        };
        let min_isr = self.row(topic.min_isr);
        let is_stated = self.row(topic.factor).is_some();
        // Most clusters never create the share topic, so it counts only if it is configured.
        if topic.name == SHARE_TOPIC && !is_stated && min_isr.is_none() {
            return false;
        }

        // Without a broker's config, the default factor may not apply: an operator or a managed
        // service may lower it to fit.
        let is_certain = is_stated || !parsed.broker_sections.is_empty();
        let min_isr = min_isr.and_then(|row| row.value.parse().ok());
        factor <= min_isr.unwrap_or(0).max(2)
            || (is_certain
                && parsed
                    .min_declared_brokers()
                    .is_some_and(|count| count < factor))
    }

    /// The names of the settings that the assessment relies on, but whose values may never reach
    /// Kafka.
    pub fn unverified_settings(&self, findings: &[PartitionHealth]) -> Vec<String> {
        let is_used = |index: usize, row: &SettingRow| match row.name.as_str() {
            MIN_ISR | UNCLEAN => findings.iter().any(|finding| {
                let own = self.topic_override_index(&finding.partition.topic, &row.name);
                own.unwrap_or(self.shared[&row.name]) == index
            }),
            name => [ACKS, CONTROLLED_SHUTDOWN, VOTERS].contains(&name),
        };

        let rows = self
            .unverified
            .iter()
            .map(|&index| (index, &self.rows[index]));
        rows.filter(|(index, row)| is_used(*index, row))
            .map(|(_, row)| row.name.clone())
            .collect()
    }

    pub fn mark_min_isr_unknown(&mut self) {
        self.rows[self.shared[MIN_ISR]].origin = Origin::Unknown;
    }

    /// The rows in display order, which does not depend on edits. Omits assumed topic defaults that
    /// no topic uses, such as the default min ISR when every topic sets its own.
    pub fn into_rows(mut self, findings: &[PartitionHealth]) -> Vec<SettingRow> {
        let mut unused = BTreeSet::from([MIN_ISR, UNCLEAN, DEFAULT_REPLICATION_FACTOR]);
        for PartitionHealth { partition, at, .. } in findings {
            unused.retain(|&name| match name {
                DEFAULT_REPLICATION_FACTOR => {
                    at.is_some()
                        || self
                            .replication_factor_row(&partition.topic)
                            .is_none_or(|row| row.name != name)
                }
                _ => self.topic_override_index(&partition.topic, name).is_some(),
            });
        }

        self.rows
            .retain(|row| !(row.is_assumed() && unused.contains(row.name.as_str())));
        self.rows.sort_by_cached_key(|row| {
            let rank = DURABILITY_SETTINGS
                .iter()
                .position(|name| *name == row.name)
                .unwrap_or(DURABILITY_SETTINGS.len());
            (rank, row.name.clone(), row.target.clone())
        });
        self.rows
    }

    /// Adds a cluster-wide value, unless the setting already has one.
    fn set_if_absent(&mut self, name: &str, value: &str, origin: Origin) {
        if self.row(name).is_none() {
            self.push(name, value, origin, Target::Cluster);
        }
    }

    fn push(&mut self, name: &str, value: &str, origin: Origin, target: Target) -> usize {
        if target == Target::Cluster {
            self.shared.insert(name.to_owned(), self.rows.len());
        }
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
