//! Warnings about the input, and how each affects the answer.

use serde::{Deserialize, Serialize};

use crate::keys::{ACKS, MIN_ISR};

/// Why a config may not take effect, even though its software is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum UncertainConfig {
    /// The settings have the wrong type, such as a string where the software expects a map.
    WrongType,
    /// A map has the same key twice, or two keys of which one overrides the other, so some settings
    /// may be dropped.
    CompetingKeys,
    /// The image's Kafka release suggests a Helm chart that predates this key and would ignore it.
    NewerKey,
    /// A Kubernetes resource whose status shows that it has not been applied.
    NotReady,
    /// An MSK configuration that no cluster uses, or an MSK cluster without a configuration next to
    /// a cluster that has one.
    Unattached,
    /// An MSK cluster uses a configuration, or a revision of one, that is not in the input.
    UnseenConfiguration,
    /// An MSK Serverless cluster, whose brokers' settings no file shows.
    MskServerless,
    /// The image may ignore `controller.quorum.voters`, so that each node forms its own quorum.
    /// Debezium's does from 3.4.
    OwnQuorum,
    /// Bitnami's image runs a controller of a dynamic quorum without `KAFKA_INITIAL_CONTROLLERS`.
    NoInitialControllers,
    /// Compose merges this service with another definition, as in an override file.
    UnmergedService,
    /// Compose starts this Kafka service only with a profile.
    OptionalService,
    /// A Strimzi cluster takes its brokers from node pools that are not in the input.
    MissingNodePool,
    /// A Strimzi cluster without ZooKeeper has no pool of controllers in the input.
    MissingControllerPool,
    /// A variable or an unreadable value decides the nodes' number, ids, roles or storage.
    UnresolvedNodes,
    /// A Compose service shares its node id with another node, or the voters list it under another.
    ConflictingNodeId,
    /// Compose files with one broker each show fewer brokers than a topic needs.
    MissingHosts,
    /// A command or a mount may decide which config file a broker starts from.
    UndecidedConfigFile,
    /// A config file, a command or an unknown image may decide ZooKeeper's list of servers.
    UndecidedEnsemble,
}

/// Why a mounted volume does not keep a node's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VolumeFault {
    /// Compose does not mount a volume without a name again after `down`.
    Anonymous,
    ReadOnly,
    /// It is in a directory such as `/tmp`, which the host empties when it restarts.
    TemporaryHostDirectory,
}

/// Something in the input that was skipped, is doubtful or is dangerous. It never quotes a line,
/// which may hold secrets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Problem {
    /// A setting's name and its invalid value, masked if it could be a secret.
    InvalidSetting(String, String),
    /// A `#` follows this setting's value in a properties file.
    InlineComment(String),
    /// This setting's value is a variable or an expression.
    Unresolved(String),
    /// A container takes its settings from a file that is not in the input.
    MountedConfig,
    /// A container mounts a config file at a path that its image does not read. Unless the file is
    /// in the input, the settings that the container was meant to have are unknown.
    IgnoredConfig {
        is_in_input: bool,
    },
    /// Known software is configured in a way that may not take effect.
    UncertainConfig(UncertainConfig),
    /// The line seems to be about this setting, but was not understood.
    NotUnderstood(String),
    /// A block comment or a multi-line string mentions this setting.
    InComment(String),
    /// A producer does not seem to set `acks`, and the value in the input may belong to another.
    ProducerWithoutAcks,
    /// A key in a broker's or a topic's config resembles this setting, but is ignored.
    IgnoredKey(String),
    /// Like `IgnoredKey`, in a client's config.
    IgnoredClientKey(String),
    /// Strimzi ignores this setting before 0.48, and the operator is or may be older.
    NeedsNewerStrimzi(String),
    /// This setting is in the brokers' config but is missing from a dedicated controller's config.
    ControllerOmits(String),
    /// This setting has another value on an earlier line of the same file.
    Conflict(String),
    /// A setting on which brokers or producers disagree, and the value that counts.
    Disagreement(String, String),
    /// Idempotence is enabled explicitly, but `acks` is 0 or 1.
    IdempotenceNeedsAcksAll,
    /// A partition lacks this field, or its value is invalid.
    InvalidField(String),
    /// A topic's name is not valid in Kafka, perhaps because the user masked it.
    InvalidTopicName,
    /// The line seems to describe a partition, in an unsupported format.
    UnreadPartition,
    /// The state of this partition contradicts itself.
    Inconsistent(String),
    /// This partition was described before, with another state.
    RepeatedPartition(String),
    /// `kafka-configs.sh` lists this topic, but the partitions in the input do not include it.
    UndescribedTopic(String),
    /// A topic, the number of its partitions in the input, and the number it has.
    MissingPartitions(String, usize, usize),
    /// The number of topics in the input, and the number that kcat announced.
    MissingTopics(usize, usize),
    /// Partitions or topics are listed without the header that counts them.
    MissingHeader,
    Truncated,
    /// A command printed an error.
    CommandFailed,
    /// The broker returned an error for this topic.
    TopicError(String),
    /// Nothing was found in this source.
    NothingRead,
    /// Like `NothingRead`, for a source with zero bytes, such as UTF-16 without a byte order mark.
    Encoding,
    /// A syntax error in YAML, JSON or HCL.
    InvalidSyntax,
    /// A checkpoint file with a wrong count or order.
    InvalidCheckpoint,
    /// A checkpoint file that cannot be matched to one partition.
    UnusedCheckpoint,
    /// The brokers' logs are deleted with their pods or containers.
    EphemeralStorage,
    /// A node's log is on this mount, which cannot keep it.
    UnfitVolume(VolumeFault),
    /// A container has no persistent volume that could keep its log.
    NoDataVolume,
    /// A container has persistent volumes, but this log directory is on none of them.
    LogOutsideVolume,
    /// A container has persistent volumes, but its image's default log directory is on none of
    /// them. Holds that directory, and the variable that can name another.
    DefaultLogOutsideVolume(String, String),
    /// The log is on the temporary volume that the image declares at this path, inside the mount.
    HiddenMount(String),
    /// This mount gives two nodes the same log directory, which only one of them can lock.
    SharedLogDirectory,
    /// The input does not show which volume holds a node's log.
    UncheckedStorage,
    /// A container that mounts a node's data volume deletes files.
    ErasedVolume,
    /// This key or variable names a log directory that was not checked.
    UnusedLogDirectory,
    /// ZooKeeper's data is deleted with its pods or containers.
    EphemeralZooKeeper,
    /// ZooKeeper's image keeps data in this directory, which is on none of the node's volumes.
    ZooKeeperOutsideVolume(String),
    /// A ZooKeeper node runs alone, because this variable or file does not list the others.
    StandaloneZooKeeper(String),
    /// The input has more than this many config files, too many to match with this container.
    TooManyConfigs(usize),
    /// The number of brokers, and a replication factor that exceeds it.
    TooFewBrokers(usize, usize),
    /// An internal topic needs more brokers than exist. Holds the topic, the number of brokers and
    /// the replication factor.
    TooFewForInternal(String, usize, usize),
    /// A Compose file has one broker, but a topic needs this many brokers. The others are assumed
    /// to run on other hosts.
    OtherBrokersAssumed(usize),
    /// An internal topic of a component such as Connect has one replica. The string is the prefix
    /// of the topic's settings, such as `config.storage`.
    SingleReplica(String),
    NoQuorumLeader,
    /// The controller quorum has only this many voters, so losing one loses the majority.
    FragileQuorum(usize),
    /// Like `FragileQuorum`, for the nodes of ZooKeeper.
    FragileEnsemble(usize),
    /// At least one broker has `controlled.shutdown.enable=false`.
    NoControlledShutdown,
}

impl Problem {
    /// Whether part of the input is missing or unreadable, which rules out "safe".
    pub(crate) fn is_incomplete_input(&self) -> bool {
        matches!(
            self,
            Problem::InvalidSetting(..)
                | Problem::InlineComment(_)
                | Problem::InvalidField(_)
                | Problem::InvalidTopicName
                | Problem::UnreadPartition
                | Problem::Inconsistent(_)
                | Problem::MissingPartitions(..)
                | Problem::MissingTopics(..)
                | Problem::UndescribedTopic(_)
                | Problem::MissingHeader
                | Problem::Truncated
                | Problem::CommandFailed
                | Problem::TopicError(_)
                | Problem::NothingRead
                | Problem::Encoding
                | Problem::InvalidSyntax
        )
    }

    /// Whether a log directory is on none of the persistent volumes that the input shows.
    pub(crate) fn is_log_outside_volume(&self) -> bool {
        matches!(
            self,
            Problem::NoDataVolume
                | Problem::LogOutsideVolume
                | Problem::DefaultLogOutsideVolume(..)
                | Problem::HiddenMount(_)
                | Problem::UnfitVolume(_)
        )
    }

    fn is_storage_hazard(&self) -> bool {
        self.is_log_outside_volume()
            || matches!(
                self,
                Problem::EphemeralStorage
                    | Problem::EphemeralZooKeeper
                    | Problem::ZooKeeperOutsideVolume(_)
                    | Problem::SharedLogDirectory
            )
    }

    pub(crate) fn is_storage_doubt(&self) -> bool {
        matches!(
            self,
            Problem::UncheckedStorage
                | Problem::ErasedVolume
                | Problem::UnusedLogDirectory
                | Problem::TooManyConfigs(_)
        )
    }

    pub(crate) fn is_about_storage(&self) -> bool {
        self.is_storage_hazard() || self.is_storage_doubt()
    }

    /// Whether the deployment is at risk whatever the state of its partitions.
    pub(crate) fn is_hazard(&self) -> bool {
        self.is_storage_hazard()
            || matches!(
                self,
                Problem::TooFewBrokers(..)
                    | Problem::TooFewForInternal(..)
                    | Problem::FragileQuorum(_)
                    | Problem::FragileEnsemble(_)
                    | Problem::StandaloneZooKeeper(_)
                    | Problem::SingleReplica(_)
            )
    }

    /// The setting whose value could not be read because of this problem, such as `acks` for
    /// `acks=${ACKS}`.
    pub(crate) fn unread_setting(&self) -> Option<&str> {
        match self {
            Problem::Unresolved(name)
            | Problem::NotUnderstood(name)
            | Problem::InComment(name)
            | Problem::InvalidSetting(name, _) => Some(name),
            Problem::ProducerWithoutAcks => Some(ACKS),
            Problem::MountedConfig => Some(MIN_ISR),
            _ => None,
        }
    }
}
