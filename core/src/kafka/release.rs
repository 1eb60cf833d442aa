//! Kafka's releases, and the release in which each feature arrived.

use core::fmt;

use super::error::KafkaError;
use super::ids::Millis;

macro_rules! versions {
    ($($variant:ident $name:literal)*) => {
        /// A Kafka release line: a major and minor version such as 3.9, with all its patch releases.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Version { $(#[doc = concat!("Kafka ", $name, ".")] $variant,)* }

        impl Version {
            /// Every variant, oldest first.
            pub const ALL: [Version; [$($name),*].len()] = [$(Version::$variant),*];

            /// The version string, such as `3.9`, as written in settings, URLs and scenario scripts.
            pub fn name(self) -> &'static str {
                match self { $(Version::$variant => $name,)* }
            }
        }
    };
}

versions! {
    V0_10 "0.10" V0_11 "0.11" V1_0 "1.0" V1_1 "1.1" V2_0 "2.0" V2_1 "2.1" V2_2 "2.2"
    V2_3 "2.3" V2_4 "2.4" V2_5 "2.5" V2_6 "2.6" V2_7 "2.7" V2_8 "2.8" V3_0 "3.0"
    V3_1 "3.1" V3_2 "3.2" V3_3 "3.3" V3_4 "3.4" V3_5 "3.5" V3_6 "3.6" V3_7 "3.7"
    V3_8 "3.8" V3_9 "3.9" V4_0 "4.0" V4_1 "4.1" V4_2 "4.2" V4_3 "4.3" V4_4 "4.4"
}

impl Version {
    /// The release of a script that names none. Stored scripts and links rely on it, so it does not
    /// follow new releases.
    pub const DEFAULT: Version = Version::V4_4;

    /// The release line that a release such as `4.4.0` or `0.10.2.2` belongs to, if the model knows that line.
    pub fn of_release(release: &str) -> Option<Version> {
        Release::parse(release).map(|release| release.version)
    }

    /// The patch number assumed for a version given without one. It is 0, except where the model was validated against
    /// recordings of a later patch release.
    fn default_patch(self) -> u32 {
        match self {
            Version::V0_10 => 2,
            Version::V2_0 => 1,
            _ => 0,
        }
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A Kafka release: a major and minor version, plus the patch number if that affects behaviour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Release {
    /// The major and minor version, such as 3.9.
    pub version: Version,
    /// The patch number, such as the 2 in 3.3.2. `None` if that patch behaves like the version's default patch.
    pub patch: Option<u32>,
    /// The major and minor version that the user asked for, if the model does not know it. It only
    /// names the release: `version`, the newest line of that major version, decides every rule.
    pub unknown_line: Option<(u32, u32)>,
}

impl Release {
    /// Every release line that the model knows, oldest first.
    pub fn all() -> impl DoubleEndedIterator<Item = Release> {
        Version::ALL.into_iter().map(Release::from)
    }

    /// The last line of [`Release::all`].
    pub fn newest() -> Release {
        Release::all().max().unwrap_or(Version::DEFAULT.into())
    }

    /// The line of [`Release::all`] that this release runs as, which is its own line if the model knows it.
    ///
    /// ```
    /// use highwater_core::kafka::release::Release;
    ///
    /// let line = |release| Release::parse(release).unwrap().known_line().to_string();
    /// assert_eq!(line("3.3.2"), "3.3");
    /// assert_eq!(line("2.9"), "2.8");
    /// ```
    pub fn known_line(self) -> Release {
        self.version.into()
    }

    /// Parses a release such as `3.9`, `3.3.2` or `0.10.2.2`. Returns `None` for an unknown major version.
    pub fn parse(text: &str) -> Option<Release> {
        let numbers: Vec<u32> = text
            .split('.')
            .map(|part| part.parse().ok())
            .collect::<Option<_>>()?;
        let major = *numbers.first()?;
        let minor = numbers.get(1).copied().unwrap_or(0);

        let line = format!("{major}.{minor}");
        let Some(version) = Version::ALL.into_iter().find(|v| v.name() == line) else {
            let prefix = format!("{major}.");
            let newest = Version::ALL
                .into_iter()
                .rfind(|v| major > 0 && v.name().starts_with(&prefix))?;
            return Some(Release {
                unknown_line: Some((major, minor)),
                ..newest.into()
            });
        };

        // Keep the patch number only if it changes the behaviour.
        let exact = Release {
            version,
            patch: numbers.get(2).copied(),
            unknown_line: None,
        };
        let bare = Release::from(version);
        let differs = Feature::ALL.iter().any(|f| exact.has(*f) != bare.has(*f));
        Some(if differs { exact } else { bare })
    }

    /// Whether the release has the feature.
    pub fn has(self, feature: Feature) -> bool {
        let patch = self.patch.unwrap_or(self.version.default_patch());
        let backported = |&(line, first): &(Version, u32)| line == self.version && patch >= first;
        self.version >= feature.since() || feature.backports().iter().any(backported)
    }

    /// The Java producer's default `linger.ms` (KIP-1030). The model itself sends without that wait.
    pub(crate) fn default_linger(self) -> Millis {
        Millis(if self.version >= Version::V4_0 { 5 } else { 0 })
    }

    /// Whether Kafka's `Errors` enum includes `error` in this release.
    pub fn has_error(self, error: KafkaError) -> bool {
        if error.is_not_leader() {
            return (error == KafkaError::NotLeaderOrFollower)
                == self.has(Feature::NotLeaderOrFollower);
        }
        // Kafka assigns error codes in ascending order, so a code's range gives the release that introduced it. Only
        // the ranges that the model uses are listed.
        let since = match error.code() {
            ..=44 => Version::V0_10,
            45..=55 => Version::V0_11,
            56..=60 => Version::V1_0,
            73..=76 => Version::V2_1,
            77..=81 => Version::V2_2,
            83..=87 => Version::V2_4,
            89..=96 => Version::V2_7,
            97..=104 => Version::V2_8,
            107..=108 => Version::V3_3,
            120 => Version::V3_8,
            _ => return false,
        };
        self.version >= since
    }

    /// Returns `error`, or the error that takes its place in a release that lacks it (`kafka-rules.md` 11).
    pub(crate) fn error_for(self, error: KafkaError) -> KafkaError {
        match error {
            _ if self.has_error(error) => error,
            KafkaError::ProducerFenced => KafkaError::InvalidProducerEpoch,
            KafkaError::NewLeaderElected => self.error_for(KafkaError::FencedLeaderEpoch),
            KafkaError::TransactionAbortable => KafkaError::InvalidTxnState,
            _ => KafkaError::UnknownServerError,
        }
    }
}

impl From<Version> for Release {
    fn from(version: Version) -> Release {
        Release {
            version,
            patch: None,
            unknown_line: None,
        }
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some((major, minor)) = self.unknown_line {
            return write!(f, "{major}.{minor}");
        }
        match self.patch {
            Some(patch) => write!(f, "{}.{patch}", self.version),
            None => self.version.fmt(f),
        }
    }
}

macro_rules! features {
    ($(#[doc = $doc:literal] $name:ident: $since:ident [$(($line:ident, $patch:literal)),*] $source:literal;)*) => {
        /// A change in the behaviour of Kafka's brokers or Java clients.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Feature { $(#[doc = $doc] $name,)* }

        impl Feature {
            /// Every feature, oldest first.
            pub const ALL: &'static [Feature] = &[$(Feature::$name),*];

            /// The first release line in which every patch has the feature.
            pub fn since(self) -> Version {
                match self { $(Feature::$name => Version::$since,)* }
            }

            /// The older release lines that the feature was backported to, each with the first patch number that has
            /// it.
            pub fn backports(self) -> &'static [(Version, u32)] {
                match self { $(Feature::$name => &[$((Version::$line, $patch)),*],)* }
            }

            /// The KIP or ticket, and the class in Kafka's source.
            pub fn source(self) -> &'static str {
                match self { $(Feature::$name => $source,)* }
            }

            /// A one-sentence description of the feature, as listed in `docs/releases.md`.
            pub fn description(self) -> &'static str {
                match self { $(Feature::$name => $doc.trim(),)* }
            }
        }
    };
}

features! {
    /// Followers truncate by leader epoch, not to their HW.
    LeaderEpochs: V0_11 [] "KIP-101, LeaderEpochFileCache";
    /// Idempotent producers.
    Idempotence: V0_11 [] "KIP-98, ProducerStateManager";
    /// Transactions and `read_committed`.
    Transactions: V0_11 [] "KIP-98, TransactionCoordinator";
    /// Unclean election is off by default.
    UncleanElectionOffByDefault: V0_11 [] "KafkaConfig.Defaults";
    /// A follower that may not truncate shuts down, instead of hanging.
    ExitCompletes: V0_11 [] "KAFKA-4039, ShutdownableThread.run";
    /// A forgotten producer gets UNKNOWN_PRODUCER_ID.
    UnknownProducerId: V1_0 [] "ProducerAppendInfo.checkSequence";
    /// Idempotence allows five requests in flight, not one.
    IdempotentPipelining: V1_0 [] "KafkaProducer.configureInflightRequests";
    /// ZooKeeper keeps the last ISR member even with unclean election on.
    LastIsrMemberKept: V1_1 [] "ReplicaStateMachine.doRemoveReplicasFromIsr";
    /// OffsetsForLeaderEpoch returns the epoch with the offset.
    EpochInTruncationResponse: V2_0 [] "KIP-279, AbstractFetcherThread.getOffsetTruncationState";
    /// A new leader records its epoch before the first write.
    EpochRecordedAtElection: V2_1 [(V2_0, 1)] "KAFKA-7415, Partition.makeLeader";
    /// A follower joins the ISR only once it reaches the leader's epoch.
    EpochStartRule: V2_1 [(V2_0, 1)] "Partition.maybeExpandIsr";
    /// A follower that is ahead of its leader truncates and does not exit.
    TruncatesWhenAhead: V2_1 [(V2_0, 1)] "KAFKA-7414, ReplicaFetcherThread";
    /// Fetches are fenced by leader epoch.
    EpochFencing: V2_1 [] "KIP-320, Partition.checkCurrentLeaderEpoch";
    /// A silent follower stays in the ISR while it has every record.
    IdleFollowerStays: V2_1 [] "Partition.getOutOfSyncReplicas";
    /// `delivery.timeout.ms`, and unlimited retries by default.
    DeliveryTimeout: V2_1 [] "KIP-91, ProducerConfig";
    /// ZooKeeper elects as soon as a topic enables unclean election.
    ElectionOnEnablingUnclean: V2_1 [] "KafkaController.processTopicUncleanLeaderElectionEnable";
    /// A new leader withholds the latest offset until its HW catches up.
    OffsetNotAvailable: V2_2 [] "KIP-207, Partition.fetchOffsetForTimestamp";
    /// The consumer detects truncation.
    PositionValidation: V2_3 [] "KIP-320, SubscriptionState.maybeCompleteValidation";
    /// A starting ZooKeeper controller clears a leader that is not registered.
    AbsentLeaderCleared: V2_3 [] "KAFKA-3143, ReplicaStateMachine.startup";
    /// Consumers can read from followers, chosen by rack.
    FollowerReads: V2_4 [] "KIP-392, ReplicaManager.findPreferredReadReplica";
    /// A new HW completes a follower's waiting fetch.
    HwWakesFetch: V2_4 [] "KAFKA-8443, DelayedFetch.tryComplete";
    /// An operator can request an unclean election.
    UncleanElectionRequest: V2_4 [] "KIP-460, ApiKeys.ELECT_LEADERS";
    /// A reassignment can be cancelled or replaced.
    CancelReassignment: V2_4 [] "KIP-455, ApiKeys.ALTER_PARTITION_REASSIGNMENTS";
    /// The ZooKeeper controller refuses a reassignment that adds a broker that is not alive.
    AddedReplicasMustBeAlive: V2_4 [] "KIP-455, KafkaController.validateReplicas";
    /// Producer state outlives the producer's records.
    ProducerOutlivesRetention: V2_4 [] "ProducerStateManager.truncateHead";
    /// A producer recovers by bumping its epoch; brokers accept unknown producers.
    ProducerEpochBump: V2_5 [] "KIP-360, TransactionManager";
    /// Default lag time 30 s (was 10 s) and ZooKeeper session 18 s (was 6 s).
    LongerTimeouts: V2_5 [] "KafkaConfig.Defaults";
    /// A new HW no longer completes a follower's waiting fetch.
    HwWakeRemoved: V2_6 [] "DelayedFetch.tryComplete";
    /// NOT_LEADER_FOR_PARTITION is renamed NOT_LEADER_OR_FOLLOWER.
    NotLeaderOrFollower: V2_6 [] "Errors";
    /// ISR changes go through the controller; the HW uses the maximal ISR.
    AlterIsr: V2_7 [] "KIP-497, Partition.maximalIsr";
    /// A client gives up connecting after `socket.connection.setup.timeout.ms`.
    ConnectionSetupTimeout: V2_7 [] "KIP-601, NetworkClient.handleTimedOutConnections";
    /// Fetch responses report a diverging epoch.
    TruncationInFetch: V2_8 [] "KAFKA-10554, AbstractFetcherThread.processFetchRequest";
    /// The model uses the KRaft controller.
    KRaft: V3_0 [] "KIP-631, ReplicationControlManager";
    /// `acks=all` by default.
    AcksAllByDefault: V3_0 [] "ProducerConfig";
    /// Idempotence by default.
    IdempotenceByDefault: V3_2 [(V3_0, 1), (V3_1, 1)] "ProducerConfig.postProcessAndValidateIdempotenceConfigs";
    /// KRaft honours `auto.leader.rebalance.enable`.
    KRaftLeaderRebalance: V3_2 [] "ReplicationControlManager.maybeBalancePartitionLeaders";
    /// An unclean election marks the partition RECOVERING.
    LeaderRecovery: V3_2 [] "KIP-704, PartitionChangeBuilder";
    /// Fenced and stopping brokers cannot join the ISR.
    FencedKeptOutOfIsr: V3_3 [] "KIP-841, Partition.isReplicaIsrEligible";
    /// Consumers are sent only to ISR members.
    ReadReplicaInIsr: V3_4 [(V3_3, 2)] "KAFKA-14372, ReplicaManager.findPreferredReadReplica";
    /// A follower's new HW completes a consumer's waiting fetch.
    FollowerHwWakesConsumer: V3_4 [(V3_3, 2)] "KAFKA-14334, ReplicaFetcherThread.completeDelayedFetchRequests";
    /// ZooKeeper rebalances leaders during a reassignment, as KRaft always does.
    RebalanceDuringReassignment: V3_4 [] "KafkaController.checkAndTriggerAutoLeaderRebalance";
    /// A consumer leaves its read replica after an error or a failed request.
    ReadReplicaClearedOnError: V3_4 [(V3_3, 2)] "KAFKA-14379, Fetcher.requestMetadataUpdate";
    /// A replica joins the ISR only with its current broker epoch.
    BrokerEpochCheck: V3_5 [] "KIP-903, Partition.isBrokerEpochIsrEligible";
    /// A client timeout is REQUEST_TIMED_OUT, not NETWORK_EXCEPTION.
    ClientTimeoutError: V3_5 [] "Sender.handleProduceResponse";
    /// A KRaft ISR shrink keeps the leader epoch.
    ShrinkKeepsEpoch: V3_6 [] "KAFKA-15021, PartitionChangeBuilder";
    /// The leader verifies that a transaction is open.
    TransactionVerification: V3_6 [] "KIP-890, ReplicaManager";
    /// The HW does not advance below min ISR.
    HwGatedByMinIsr: V3_7 [] "KAFKA-15583, Partition.maybeIncrementLeaderHW";
    /// Min ISR is capped at the replication factor.
    EffectiveMinIsr: V3_7 [] "Partition.effectiveMinIsr";
    /// Client back-off grows up to `retry.backoff.max.ms`.
    ExponentialRetryBackoff: V3_7 [] "KIP-580, ProducerConfig";
    /// Error responses name the new leader.
    LeaderHints: V3_7 [] "KIP-951, Sender.completeBatch";
    /// KRaft elects only a replica whose log directory is online.
    LogDirectoryCheck: V3_7 [] "KIP-858, ReplicationControlManager.LeaderAcceptor";
    /// The controller forgets a broker's metadata offset when it unfences the broker.
    UnfencingResetsOffset: V3_7 [] "BrokerHeartbeatManager.register";
    /// A repeated registration keeps its broker epoch.
    RegistrationKeepsEpoch: V3_8 [(V3_7, 1)] "ClusterControlManager.registerBroker";
    /// A KRaft reassignment waits for every target replica.
    ReassignmentAwaitsTargets: V3_8 [] "PartitionReassignmentReplicas.maybeCompleteReassignment";
    /// A fetch from beyond the HW or LSO gets an empty response at once.
    FetchPastLimitCompletes: V3_8 [] "DelayedFetch.tryComplete";
    /// KRaft honours `unclean.leader.election.enable`.
    KRaftUncleanElection: V3_9 [] "KAFKA-12670, ReplicationControlManager.maybeElectUncleanLeaders";
    /// Eligible leader replicas.
    Elr: V4_0 [] "KIP-966, PartitionChangeBuilder.maybePopulateTargetElr";
    /// A fenced or cleanly stopped broker keeps its session, which delays its restart.
    FencedBrokerKeepsSession: V4_0 [] "BrokerHeartbeatTracker";
    /// A truncation restarts a follower's back-off.
    TruncationDelaysAgain: V4_0 [] "PartitionFetchState";
    /// Every transaction bumps the producer epoch.
    TransactionV2: V4_0 [] "KIP-890, TransactionCoordinator";
    /// Too many requests in flight are an error even with default idempotence.
    InFlightLimitEnforced: V4_0 [] "ProducerConfig.postProcessAndValidateIdempotenceConfigs";
    /// A follower skips batches of a later epoch.
    HigherEpochBatchesSkipped: V4_1 [(V3_9, 1), (V4_0, 1)] "KAFKA-18723, UnifiedLog.hasHigherPartitionLeaderEpoch";
    /// A broker retries registration once per heartbeat interval.
    SteadyRegistrationRetry: V4_1 [(V4_0, 1)] "BrokerLifecycleManager.scheduleNextCommunicationAfterFailure";
    /// A transaction's first batch at a leader must have sequence number 0.
    TransactionStartsAtZero: V4_1 [] "ProducerAppendInfo.checkSequence";
    /// ELR is on in new clusters.
    ElrByDefault: V4_1 [] "KIP-966, EligibleLeaderReplicasVersion";
    /// A fenced last known leader is not elected.
    LastKnownLeaderUnfenced: V4_1 [] "KAFKA-19522, PartitionChangeBuilder.canElectLastKnownLeader";
    /// The last known leader is recorded when the leader is lost.
    LastKnownLeaderByLeader: V4_2 [] "PartitionChangeBuilder.maybeUpdateLastKnownLeader";
    /// A leader lists the ISR that it proposes by broker id, not in joining order.
    SortedIsrProposal: V4_2 [] "Partition.prepareIsrExpand";
    /// A reassignment waits for retained replicas only if it lowers the replication factor.
    ReassignmentToleratesLag: V4_3 [] "PartitionReassignmentReplicas.maybeCompleteReassignment";
}
