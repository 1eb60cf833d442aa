//! The facts that the readers collect.
//!
//! The readers fill one [`ParsedInput`] for all sources. A source is one paste or file, and a
//! section is a part of it that configures one thing, such as a YAML document or a container.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::mem::{Discriminant, discriminant};
use std::rc::Rc;

use highwater_core::kafka::release::Version;
use serde::{Deserialize, Serialize};

use crate::auto_creation::AutoCreation;
use crate::entry::{Entry, Layer, Scope, Section};
use crate::keys;
use crate::limit::InputLimit;
use crate::location::Location;
use crate::node_values::NodeValues;
use crate::nodes::NodeSigns;
use crate::partition::{Partition, union};
use crate::problem::{Problem, UncertainConfig};
use crate::quorum::ParsedQuorum;
use crate::software::Software;
use crate::storage::ParsedStorage;
use crate::transcript::Transcript;
use crate::zookeeper::ZooKeeperNodes;

/// The most warnings of one [`Problem`] variant that [`ParsedInput::warn`] keeps.
const MAX_WARNINGS: usize = 1_000;
/// Every this many bytes of a string count as one more value towards [`InputLimit::Values`]. Long
/// strings need the extra weight because each YAML alias or Terraform reference reads the string
/// again.
pub(crate) const BYTES_PER_VALUE: usize = 32;

/// A kind of text that the import recognizes.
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
    Terraform,
    /// A list of nodes from `kafka-cluster.sh list-endpoints` or `kafka-broker-api-versions.sh`.
    Nodes,
}

/// How much of a topic's config the input shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum ConfigVisibility {
    #[default]
    Hidden,
    /// The topic's own values, but perhaps not those that it inherits from the brokers.
    Overrides,
    /// Every value that is not Kafka's default.
    Effective,
}

#[derive(Default)]
pub struct ParsedTopic {
    pub configs: ConfigVisibility,
    /// Whether `kafka-topics.sh --describe` printed a whole `Configs` column for it.
    pub has_configs_column: bool,
    /// The line of the topic's header, and the partition count that it states.
    pub partition_count: Option<(Location, usize)>,
    /// Where `kafka-configs.sh` shows that the topic exists.
    pub listed: Option<Location>,
}

/// Identifies one cluster among the deployments in the input.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum DeploymentId {
    /// Strimzi's node pools, by namespace and cluster label.
    NodePools(String, String),
    /// The StatefulSets of a namespace.
    StatefulSets(String),
    /// A Compose file.
    Compose(Location),
    /// A `Kafka` resource, a chart's values or a managed cluster.
    Single(Location),
}

impl DeploymentId {
    /// Whether the cluster may have more brokers than the input declares: a Compose file with one
    /// broker may cover only one host.
    pub fn may_be_partial(&self, brokers: usize) -> bool {
        matches!(self, DeploymentId::Compose(_)) && brokers == 1
    }
}

/// The replicas and storage of a Strimzi `Kafka` resource, which count only without node pools.
pub struct ReplaceableFields {
    pub deployment: DeploymentId,
    pub ephemeral_storage: Option<Location>,
    pub replaced_by: DeploymentId,
}

/// A Strimzi `Kafka` resource that takes its brokers from node pools.
pub struct PooledCluster {
    pub at: Location,
    pub namespace: String,
    pub name: String,
    pub has_zookeeper: bool,
}

/// The parts of a service that one Compose file defines.
#[derive(Clone, Copy)]
pub struct ComposeService {
    pub runs_kafka: bool,
    pub has_image: bool,
    pub has_id: bool,
}

/// The brokers that one Compose file adds to a cluster.
pub struct ComposeBrokers {
    pub at: Location,
    pub ids: BTreeSet<String>,
}

/// An Amazon MSK cluster or MSK configuration resource.
pub struct MskResource {
    pub at: Location,
    /// The section of the input that has the resource's settings or defaults.
    pub section: Section,
    /// The name of the MSK configuration that this resource defines or uses. Empty if the name is
    /// unknown, and `None` for a cluster that uses no configuration.
    pub configuration: Option<String>,
}

/// Nodes with the same roles.
#[derive(Clone, Copy)]
pub struct Pool {
    pub at: Location,
    pub count: usize,
    pub roles: NodeRoles,
}

#[derive(Clone, Copy)]
pub struct NodeRoles {
    pub is_broker: bool,
    pub is_controller: bool,
}

/// Spring's and Quarkus's profiles.
#[derive(Default)]
pub struct Profiles {
    pub activated: BTreeSet<String>,
    /// Whether profiles are also chosen in a way that is not evaluated, such as a variable or a
    /// group.
    pub is_undecided: bool,
    pub by_section: BTreeMap<Section, Rc<str>>,
}

impl Profiles {
    /// The active profiles. `None` if the input activates none, or does so in a way that is not
    /// evaluated.
    pub fn active(&self) -> Option<&BTreeSet<String>> {
        (!self.is_undecided && !self.activated.is_empty()).then_some(&self.activated)
    }
}

/// Everything that the readers have found in the input so far.
#[derive(Default)]
pub struct ParsedInput {
    pub formats: BTreeSet<Format>,
    pub partitions: Vec<(Location, Partition)>,
    /// The latest index in `partitions` for each topic and partition number. Cleared once all
    /// sources are read.
    pub index: BTreeMap<(String, u32), usize>,
    /// The topics that have a header, a definition or settings.
    pub topics: BTreeMap<Rc<str>, ParsedTopic>,
    /// The topics that `kafka-topics.sh` or kcat should have printed a header for.
    pub expected_headers: BTreeMap<String, Location>,
    /// Every value of an imported setting, before precedence is applied.
    pub entries: Vec<Entry>,
    /// Each `leader-epoch-checkpoint` file, as leader epochs and their start offsets.
    pub checkpoints: Vec<(Location, Vec<(u32, u64)>)>,
    pub problems: Vec<(Location, Problem)>,
    /// The settings that the input mentions, but whose value could not be read.
    pub unread_settings: BTreeSet<String>,
    pub profiles: Profiles,
    /// The sections that hold a broker's config, so that Kafka's defaults apply to what they omit.
    pub broker_sections: BTreeSet<Section>,
    /// The sections that hold several blocks, or several files without a separator.
    pub concatenated_sections: BTreeSet<Section>,
    /// How often each section has each key that identifies a broker's or client's config, such as
    /// `broker.id`. A repeat suggests that several files were concatenated.
    pub signatures: BTreeMap<(Section, &'static str), usize>,
    /// The containers that run a broker and have all of its settings in their environment.
    pub containers: BTreeMap<Section, Location>,
    /// The sections that configure a dedicated controller, meaning a node without the broker role.
    pub controllers: BTreeMap<Section, Location>,
    /// The `NEW_TOPIC_DEFAULT_KEYS` that a `KRaftController` resource omits. The import does not
    /// know the operator's defaults for them.
    pub controller_omissions: BTreeMap<&'static str, Location>,
    /// Keys that resemble a broker setting, each with the setting that was probably meant. Their
    /// warnings wait until all sources are read, because the warning depends on whether the section
    /// is a broker's config.
    pub lookalike_keys: Vec<(Section, Location, &'static str)>,
    /// The name of each known piece of software in the input, with its [`Software::source`].
    pub software: BTreeMap<&'static str, &'static str>,
    /// The first line that suggests an unknown chart, wrapper, image or application, or that has an
    /// [`UncertainConfig`].
    pub unknown_software: Option<Location>,
    /// The indexes of the sources that may be a Helm chart's values.
    pub chart_sources: BTreeSet<usize>,
    pub msk_clusters: Vec<MskResource>,
    pub msk_configurations: Vec<MskResource>,
    /// The named volumes of the current Compose file that start empty, and so cannot hold a config
    /// file.
    pub empty_volumes: BTreeSet<String>,
    pub storage: ParsedStorage,
    /// The latest definition of each Compose service, by its name.
    pub compose_services: BTreeMap<Rc<str>, ComposeService>,
    /// The brokers of the latest Compose file for each address of controllers or ZooKeeper.
    pub compose_clusters: BTreeMap<String, ComposeBrokers>,
    /// The first Kafka service that Compose would merge with another definition or file.
    pub unmerged_service: Option<Location>,
    /// The first line that suggests a broker container takes its settings from a file, such as a
    /// mounted `server.properties`.
    pub mounted_config: Option<Location>,
    /// The first mount of a config file at a path that its image does not read.
    pub ignored_config: Option<Location>,
    /// The first StatefulSet without a known broker image. Its image may ignore or override the
    /// input's `server.properties`.
    pub unknown_stateful_set: Option<Location>,
    /// The first Kubernetes workload without a known broker image. It may read a
    /// `server.properties` in a ConfigMap.
    pub unknown_workload: Option<Location>,
    /// Whether a ConfigMap or a Secret holds a `server.properties`.
    pub has_config_map_properties: bool,
    pub has_known_image: bool,
    /// The sections with a broker's config in Kafka's own format, recognized by a key such as
    /// `node.id` or `log.dirs`.
    pub broker_files: BTreeSet<Section>,
    /// Whether a setting that can change the assessment comes from a config file rather than from a
    /// tool's output.
    pub has_file_settings: bool,
    /// The lowest `inter.broker.protocol.version` or finalized `metadata.version`. The brokers'
    /// release is at least this.
    pub protocol_version: Option<Version>,
    /// Whether the cluster's operator raises only `metadata.version` in an upgrade, as Strimzi
    /// does.
    pub upgrade_leaves_elr_off: bool,
    pub auto_creation: AutoCreation,
    pub racks: NodeValues,
    /// The first `broker.rack` that may have no effect, because the import cannot tell whether it
    /// reaches the broker.
    pub unverified_rack: Option<Location>,
    pub brokers: BTreeSet<u32>,
    /// The node pools that each deployment declares, by their names.
    pub deployments: BTreeMap<DeploymentId, BTreeMap<String, Pool>>,
    /// The deployments with a pool of unknown size. Their other pools give only a minimum.
    pub uncounted_deployments: BTreeSet<DeploymentId>,
    /// The ZooKeeper nodes that each deployment declares, by the names of their workloads.
    pub ensembles: BTreeMap<DeploymentId, BTreeMap<String, ZooKeeperNodes>>,
    pub replaceable_fields: Vec<ReplaceableFields>,
    pub pooled_clusters: Vec<PooledCluster>,
    pub quorum: ParsedQuorum,
    pub nodes: NodeSigns,
    pub transcript: Transcript,
    pub has_client: bool,
    /// Whether a key shows that a client is Java's or librdkafka, which have the same default
    /// `acks`.
    pub has_standard_client: bool,
    /// Whether a client's default `acks` depends on a version that the input does not show.
    pub has_ambiguous_client: bool,
    /// Whether the input names kafka-python's major version.
    pub has_kafka_python_version: bool,
    /// The producers in code that seem to leave `acks` at a default which may not be `all`.
    pub producers_without_acks: Vec<Location>,
    /// Whether the brokers report an ELR, even an empty one.
    pub reports_elr: bool,
    /// The first limit that was exceeded. Nothing more is stored after that.
    pub exceeded: Option<InputLimit>,
    /// The number of YAML, JSON and HCL values so far, for [`InputLimit::Values`]. Aliases and long
    /// strings count extra.
    pub values: usize,
    /// The total replicas passed to [`ParsedInput::add_partition`], including repeated partitions,
    /// for [`InputLimit::Replicas`].
    replica_count: usize,
    last_section: Section,
    /// The source index, scope, name and value of each implied setting, so that
    /// [`ParsedInput::add_implied_setting`] skips repeats.
    implied_settings: BTreeSet<(usize, Scope, &'static str, String)>,
    warning_counts: HashMap<Discriminant<Problem>, usize>,
}

impl ParsedInput {
    /// Records `limit` as exceeded if `count` is above it. Returns whether the input is still
    /// within every limit.
    pub fn check_limit(&mut self, limit: InputLimit, count: usize) -> bool {
        if count > limit.max() {
            self.exceeded.get_or_insert(limit);
        }
        self.exceeded.is_none()
    }

    pub fn new_section(&mut self) -> Section {
        self.last_section += 1;
        self.last_section
    }

    pub fn warn(&mut self, at: Location, problem: Problem) {
        self.unread_settings
            .extend(problem.unread_setting().map(str::to_owned));

        let count = self
            .warning_counts
            .entry(discriminant(&problem))
            .or_default();
        *count += 1;
        if *count <= MAX_WARNINGS {
            self.problems.push((at, problem));
        }
    }

    pub fn add_software(&mut self, software: &Software) {
        self.software.insert(software.name, software.source);
    }

    pub fn add_unknown_software(&mut self, at: Location) {
        self.unknown_software = Some(self.unknown_software.map_or(at, |first| first.min(at)));
    }

    pub fn add_uncertain_config(&mut self, at: Location, kind: UncertainConfig) {
        self.warn(at, Problem::UncertainConfig(kind));
        self.add_unknown_software(at);
    }

    /// The broker count of the smallest deployment. Skips those without a broker pool and those
    /// that may span more hosts.
    pub fn min_declared_brokers(&self) -> Option<usize> {
        let counts = self.deployments.iter().filter_map(|(id, pools)| {
            let pools = pools.values().filter(|pool| pool.roles.is_broker);
            let count = pools.map(|pool| pool.count).reduce(usize::saturating_add)?;
            (!id.may_be_partial(count)).then_some(count)
        });
        counts.min()
    }

    /// How many nodes a section configures, judging by its repeats of a key such as `node.id`.
    pub fn node_count(&self, section: Section) -> usize {
        let signatures = self.signatures.range((section, "")..(section + 1, ""));
        let counts = signatures.filter(|((_, key), _)| keys::BROKER_IDENTIFYING_KEYS.contains(key));
        counts.map(|(_, count)| *count).max().unwrap_or(1)
    }

    pub fn add_listed_rack(&mut self, node: u32, rack: &str) {
        if self.check_limit(InputLimit::Brokers, self.racks.reported_count()) {
            self.racks.add_reported(node, rack);
        }
    }

    /// Records that a topic exists, and returns the scope for its settings. If `name` is `None`,
    /// the topic gets a numbered placeholder name, so that its settings are not mixed with another
    /// topic's.
    pub fn add_topic(&mut self, name: Option<&str>, configs: ConfigVisibility) -> Scope {
        let name: Rc<str> = name.map_or_else(
            || format!("unnamed{}", self.topics.len() + 1).into(),
            Rc::from,
        );
        if self.check_limit(InputLimit::Partitions, self.topics.len() + 1) {
            let topic = self.topics.entry(name.clone()).or_default();
            topic.configs = topic.configs.max(configs);
        }
        Scope::Topic(name)
    }

    /// Records a topic whose configs `kafka-configs.sh` lists.
    pub fn add_listed_topic(&mut self, at: Location, name: &str) -> Scope {
        let scope = self.add_topic(Some(name), ConfigVisibility::Overrides);
        if let Some(topic) = self.topics.get_mut(name) {
            topic.listed.get_or_insert(at);
        }
        scope
    }

    /// Adds a pool of nodes to a deployment. Of two pools with the same name, the one with fewer
    /// nodes is kept.
    pub fn add_pool(&mut self, deployment: DeploymentId, name: &str, pool: Pool) {
        self.quorum.has_combined_nodes |=
            pool.roles.is_broker && pool.roles.is_controller && pool.count > 0;
        let pools = self.deployments.entry(deployment).or_default();
        if pools.get(name).is_none_or(|known| pool.count < known.count) {
            pools.insert(name.to_owned(), pool);
        }
    }

    pub fn add_header(&mut self, at: Location, topic: &str, partitions: usize) {
        self.add_topic(Some(topic), ConfigVisibility::Hidden);
        if let Some(topic) = self.topics.get_mut(topic)
            && topic
                .partition_count
                .is_none_or(|(_, known)| known <= partitions)
        {
            topic.partition_count = Some((at, partitions));
        }
    }

    pub fn expect_header(&mut self, at: Location, topic: &str) {
        if self.exceeded.is_none()
            && self
                .topics
                .get(topic)
                .is_none_or(|topic| topic.partition_count.is_none())
        {
            self.expected_headers.entry(topic.to_owned()).or_insert(at);
        }
    }

    pub fn add_broker(&mut self, id: u32) {
        if self.exceeded.is_none() && self.brokers.insert(id) {
            self.check_limit(InputLimit::Brokers, self.brokers.len());
        }
    }

    /// Adds a partition and its brokers. If tools report different states for it, all are kept with
    /// a warning, since any may be current. A tool's output overrides log lines, and a later log
    /// line overrides an earlier one.
    pub fn add_partition(&mut self, format: Format, at: Location, mut partition: Partition) {
        self.formats.insert(format);
        self.replica_count += partition.replicas.len();
        if !self.check_limit(InputLimit::Partitions, self.partitions.len() + 1)
            || !self.check_limit(InputLimit::Replicas, self.replica_count)
        {
            return;
        }

        for &id in &partition.replicas {
            self.add_broker(id);
        }
        if partition.from_log {
            self.nodes.add_logged_change(&partition);
        }

        let key = (partition.topic.clone(), partition.number);
        if !partition.topic.is_empty()
            && let Some(&index) = self.index.get(&key)
        {
            let (known_at, known) = &mut self.partitions[index];
            if known.from_log {
                if partition.from_log {
                    partition.replicas = union(&known.replicas, &partition.replicas);
                }
                (*known_at, *known) = (at, partition);
                return;
            }
            if partition.from_log {
                return;
            }
            if known.has_same_state(&partition) {
                known.merge_details(&partition);
                return;
            }

            self.transcript.shows_recovery |= partition.has_recovered_from(known);
            self.nodes.add_isr_difference(known, &partition);
            self.warn(at, Problem::RepeatedPartition(partition.name()));
        }

        self.index.insert(key, self.partitions.len());
        self.partitions.push((at, partition));
    }

    /// Records a value that the input states, or warns if it is an expression or invalid.
    pub fn add_setting(
        &mut self,
        format: Format,
        at: Location,
        layer: Layer,
        name: &'static str,
        value: &str,
    ) {
        let value = value
            .trim()
            .trim_end_matches([',', ';'])
            .trim_matches(['"', '\'']);
        let value = keys::canonical_value(name, resolve_placeholder(name, value));

        // A plain `key=value` line has a `layer.key`. Without one, a word may be a variable.
        let is_code = format == Format::Properties && layer.key.is_none();
        let means_default = value == "null"
            || (name == keys::REPLICATION_FACTOR && value == "-1")
            || (name == keys::VOTERS && value.is_empty());
        if means_default || self.exceeded.is_some() {
            return;
        }

        if keys::validate(name, &value).is_ok() {
            self.formats.insert(format);
            self.has_file_settings |= matches!(
                format,
                Format::Properties | Format::Yaml | Format::Terraform
            ) && layer.scope != Scope::ClusterDefault
                && keys::affects_answer(name);
            self.add_entry(at, layer, name, &value);
        } else if is_expression(&value) || (is_code && value.starts_with(char::is_alphabetic)) {
            self.formats.insert(format);
            self.warn(at, Problem::Unresolved(name.to_owned()));
        } else {
            // An invalid value may be a secret, so only a short, plain one is shown.
            let is_safe_to_show =
                value.len() <= 5 && value.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
            let shown = if is_safe_to_show {
                value
            } else {
                "…".to_owned()
            };
            self.warn(at, Problem::InvalidSetting(name.to_owned(), shown));
        }
    }

    /// Records a setting that the input implies, such as the release. Skips an invalid value, and
    /// one that the source already implies in this scope. Unlike `add_setting`, this does not mark
    /// a format as recognized.
    pub fn add_implied_setting(
        &mut self,
        at: Location,
        scope: Scope,
        name: &'static str,
        value: &str,
    ) {
        let implied = (at.source, scope.clone(), name, value.to_owned());
        if self.exceeded.is_none()
            && !self.implied_settings.contains(&implied)
            && keys::validate(name, value).is_ok()
        {
            self.implied_settings.insert(implied);
            self.add_entry(at, scope.into(), name, value);
        }
    }

    /// Records Kafka's default for a node that omits a setting, with the same precedence as a value
    /// in a config file.
    pub fn add_kafka_default(&mut self, at: Location, name: &'static str, value: &str) {
        self.add_entry(at, Layer::default(), name, value);
    }

    fn add_entry(&mut self, at: Location, layer: Layer, name: &'static str, value: &str) {
        if self.check_limit(InputLimit::Settings, self.entries.len() + 1) {
            self.entries.push(Entry {
                name,
                value: value.to_owned(),
                at,
                layer,
            });
        }
    }
}

/// Whether a value is a template's placeholder or a name in a program.
pub fn is_expression(value: &str) -> bool {
    value.contains(['$', '{', '%', '<', '@', '('])
        || (value.starts_with(char::is_alphabetic) && value.contains(['.', '_', '[']))
}

/// The default in Spring's `${NAME:default}` or a shell's `${NAME:-default}`.
pub fn resolve_placeholder<'a>(name: &str, value: &'a str) -> &'a str {
    let inner = value
        .strip_prefix("${")
        .and_then(|rest| rest.strip_suffix('}'));
    match inner.and_then(|inner| inner.split_once(':')) {
        // Spring reads `${NAME:-1}` as -1 and a shell reads it as 1. For `acks` these differ, so
        // the value stays unresolved.
        Some((_, "-1")) if name == keys::ACKS => value,
        Some((_, error)) if error.starts_with('?') => value,
        Some((_, default)) => default.strip_prefix('-').unwrap_or(default),
        None => value,
    }
}
