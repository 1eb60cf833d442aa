//! Topic, broker, producer, consumer and link settings, with Kafka's names and defaults.

use super::ids::{BrokerId, Millis};
use super::release::{Feature, Release};
use super::rules::{ControllerKind, Rules, Version};

/// Java's `Integer.MAX_VALUE`.
const UNLIMITED_RETRIES: u32 = i32::MAX.unsigned_abs();

/// The producer's `acks` setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
pub enum Acks {
    /// `0`: the producer expects no response.
    #[cfg_attr(feature = "json", serde(rename = "0"))]
    None,
    /// `1`: acknowledged after the leader's append.
    #[cfg_attr(feature = "json", serde(rename = "1"))]
    Leader,
    /// `all` (-1): acknowledged after the HW passes the batch.
    #[cfg_attr(feature = "json", serde(rename = "all"))]
    All,
}

/// A consumer's `isolation.level`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "json", derive(serde::Serialize))]
#[cfg_attr(feature = "json", serde(rename_all = "snake_case"))]
pub enum Isolation {
    /// The consumer reads up to the HW.
    ReadUncommitted,
    /// The consumer reads up to the LSO and skips aborted records.
    ReadCommitted,
}

/// A consumer's `auto.offset.reset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum OffsetReset {
    /// The consumer resets to the latest offset that it may read.
    Latest,
    /// The consumer resets to the log start offset.
    Earliest,
    /// The consumer throws an exception instead of resetting its position.
    None,
}

/// Whether followers fetch continuously or only on a scenario script's `fetch` command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum FetchMode {
    /// Every running follower fetches continuously, unless the scenario script has paused it.
    Auto,
    /// A follower's fetch request reaches the leader only during a `fetch` step of the script.
    Manual,
}

/// Whether leaders propose ISR changes automatically or only on a scenario script's `propose-isr`
/// command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum IsrMode {
    /// Leaders change the ISR as in Kafka: the periodic `isr-expiration` task shrinks it, and
    /// follower fetches expand it.
    Auto,
    /// Leaders send AlterPartition only in a `propose-isr` step.
    Manual,
}

/// How the producer finds the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ProducerMetadata {
    /// Like the Java client: caches the leader until an error or a disconnection. A batch with no
    /// reachable leader waits until `delivery.timeout.ms`.
    Cached,
    /// Asks the controller for the leader before every request, and fails immediately if it cannot
    /// send. This matches the low-level clients used to record traces from real clusters.
    Fresh,
}

/// The source of default values for the settings that a scenario script omits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Defaults {
    /// Highwater's own defaults ([`Settings::default`]), which are the same for every Kafka
    /// release.
    Lab,
    /// The chosen Kafka release's defaults.
    Kafka,
}

/// The settings of a simulation run. [`Settings::default`] gives the values that the web app starts
/// with.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Settings {
    /// The Kafka release from which [`Settings::rules`] is derived.
    pub release: Release,
    /// Whether omitted settings take Highwater's defaults or those of the chosen Kafka release.
    pub defaults: Defaults,
    /// The version-dependent behaviour of the Kafka release, with any overrides from the scenario
    /// script.
    pub rules: Rules,
    /// All brokers of the cluster, ascending; contains every replica.
    pub brokers: Vec<BrokerId>,
    /// The partition's 1 to 6 replicas in assignment order. The first is the preferred leader.
    pub replicas: Vec<BrokerId>,
    /// The producer's `acks`, used unless a produce call specifies its own.
    pub acks: Acks,
    /// `min.insync.replicas` as configured, not capped at the replication factor.
    pub min_insync_replicas: u32,
    /// `unclean.leader.election.enable`.
    pub unclean_leader_election: bool,
    /// Whether ELR is requested (`eligible.leader.replicas.version=1`).
    pub elr: bool,
    /// `enable.idempotence` as configured. See [`Settings::idempotence_in_force`] for the effective
    /// value.
    pub idempotence: bool,
    /// Whether idempotence is on by Kafka's default rather than set explicitly. If so, a
    /// conflicting setting turns it off without an error.
    pub idempotence_by_default: bool,
    /// `retries` of the producer.
    pub retries: u32,
    /// `request.timeout.ms` of the producer, sent as the request's timeout.
    pub request_timeout: Millis,
    /// `delivery.timeout.ms`.
    pub delivery_timeout: Millis,
    /// The producer's `retry.backoff.ms`.
    pub retry_backoff: Millis,
    /// `retry.backoff.max.ms`.
    pub retry_backoff_max: Millis,
    /// `max.in.flight.requests.per.connection`.
    pub max_in_flight: u32,
    /// How the producer finds the leader.
    pub producer_metadata: ProducerMetadata,
    /// `replica.lag.time.max.ms`.
    pub replica_lag_time_max: Millis,
    /// The phase of each broker's periodic check for lagging followers: the check runs every half
    /// `replica.lag.time.max.ms`, shifted earlier by this amount.
    pub isr_tick_phase: Millis,
    /// `replica.fetch.wait.max.ms`.
    pub replica_fetch_wait_max: Millis,
    /// `replica.fetch.min.bytes`.
    pub replica_fetch_min_bytes: u64,
    /// `replica.fetch.max.bytes`.
    pub replica_fetch_max_bytes: u64,
    /// `replica.fetch.backoff.ms`.
    pub replica_fetch_backoff: Millis,
    /// `replica.high.watermark.checkpoint.interval.ms`.
    pub hw_checkpoint_interval: Millis,
    /// `broker.heartbeat.interval.ms`.
    pub heartbeat_interval: Millis,
    /// `broker.session.timeout.ms`.
    pub session_timeout: Millis,
    /// `unclean.leader.election.interval.ms`.
    pub unclean_election_interval: Millis,
    /// `auto.leader.rebalance.enable`.
    pub auto_leader_rebalance: bool,
    /// `leader.imbalance.check.interval.seconds`, in ms.
    pub leader_imbalance_check_interval: Millis,
    /// The default one-way network latency between two nodes.
    pub link_latency: Millis,
    /// The delay between the controller writing metadata and a broker applying it.
    pub metadata_latency: Millis,
    /// The consumer's `isolation.level`.
    pub isolation: Isolation,
    /// The consumer's `fetch.max.wait.ms`.
    pub consumer_fetch_wait_max: Millis,
    /// The consumer's `fetch.min.bytes`.
    pub consumer_fetch_min_bytes: u64,
    /// The consumer's `auto.offset.reset`.
    pub auto_offset_reset: OffsetReset,
    /// Whether the consumer's client library detects log truncation (KIP-320). Ignored in releases
    /// without KIP-320.
    pub consumer_validates_position: bool,
    /// The consumer's `request.timeout.ms`.
    pub consumer_request_timeout: Millis,
    /// `transaction.timeout.ms`.
    pub transaction_timeout: Millis,
    /// `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
    pub transaction_cleanup_interval: Millis,
    /// Forces the consumer to read from this broker, bypassing the leader's replica selection.
    pub consumer_reads_from: Option<BrokerId>,
    /// The `broker.rack` of each broker that has one. Setting any enables
    /// `RackAwareReplicaSelector` (KIP-392).
    pub broker_racks: Vec<(BrokerId, String)>,
    /// The consumer's `client.rack`, or empty if unset.
    pub client_rack: String,
    /// The size of one record in bytes, for the fetch size limits.
    pub record_bytes: u64,
    /// Whether followers fetch continuously or only on a scenario script's `fetch` command.
    pub fetch_mode: FetchMode,
    /// Whether leaders propose ISR changes automatically or only on a scenario script's
    /// `propose-isr` command.
    pub isr_mode: IsrMode,
    /// How long the cluster must be quiet, apart from idle polling and heartbeats, before a script
    /// step that begins with `then` runs. Under traffic, only the partition's state must be unchanged.
    pub settle: Millis,
}

impl Default for Settings {
    /// Highwater's defaults: Kafka 4.4, RF 3, min.insync.replicas 2, acks all, unclean election
    /// off, ELR on, retries 0, idempotence off and 1 ms link latency. Everything else has Kafka's
    /// default.
    fn default() -> Settings {
        let replicas: Vec<BrokerId> = (1..=3).map(BrokerId).collect();
        Settings {
            release: Version::DEFAULT.into(),
            defaults: Defaults::Lab,
            rules: Rules::of(Version::DEFAULT),
            brokers: replicas.clone(),
            replicas,
            acks: Acks::All,
            min_insync_replicas: 2,
            unclean_leader_election: false,
            elr: true,
            idempotence: false,
            idempotence_by_default: false,
            retries: 0,
            request_timeout: Millis(30_000),
            delivery_timeout: Millis(120_000),
            retry_backoff: Millis(100),
            retry_backoff_max: Millis(1_000),
            max_in_flight: 5,
            producer_metadata: ProducerMetadata::Cached,
            replica_lag_time_max: Millis(30_000),
            isr_tick_phase: Millis(0),
            replica_fetch_wait_max: Millis(500),
            replica_fetch_min_bytes: 1,
            replica_fetch_max_bytes: 1_048_576,
            replica_fetch_backoff: Millis(1_000),
            hw_checkpoint_interval: Millis(5_000),
            heartbeat_interval: Millis(2_000),
            session_timeout: Millis(9_000),
            unclean_election_interval: Millis(300_000),
            auto_leader_rebalance: false,
            leader_imbalance_check_interval: Millis(300_000),
            link_latency: Millis(1),
            metadata_latency: Millis(1),
            isolation: Isolation::ReadUncommitted,
            consumer_fetch_wait_max: Millis(500),
            consumer_fetch_min_bytes: 1,
            auto_offset_reset: OffsetReset::Latest,
            consumer_validates_position: true,
            consumer_request_timeout: Millis(30_000),
            transaction_timeout: Millis(60_000),
            transaction_cleanup_interval: Millis(10_000),
            consumer_reads_from: None,
            broker_racks: Vec::new(),
            client_rack: String::new(),
            record_bytes: 100,
            fetch_mode: FetchMode::Auto,
            isr_mode: IsrMode::Auto,
            settle: Millis(800),
        }
    }
}

impl Settings {
    /// Switches to the rules of `release`, discarding any rule overrides.
    pub fn with_release(self, release: Release) -> Settings {
        Settings {
            release,
            rules: Rules::of_release(release),
            ..self
        }
    }

    /// How often a leader checks for lagging followers: half of `replica.lag.time.max.ms`.
    pub fn lag_check_period(&self) -> Millis {
        Millis((self.replica_lag_time_max.0 / 2).max(1))
    }

    /// How often the controller looks for expired broker sessions: every eighth of the session
    /// timeout.
    pub fn session_check_period(&self) -> Millis {
        Millis((self.session_timeout.0 / 8).max(1))
    }

    /// The name of the chosen release, such as `3.9` or `3.3.2`.
    pub fn release_name(&self) -> String {
        self.release.to_string()
    }

    /// The defaults of a release's brokers and Java clients, for a topic with three replicas.
    pub fn kafka_defaults(release: impl Into<Release>) -> Settings {
        Settings::default()
            .with_release(release.into())
            .release_defaults()
    }

    /// Returns Kafka's defaults for `self.release`, without any `rule.` overrides. The defaults
    /// of the session timeout and the heartbeat interval differ between ZooKeeper and KRaft, so
    /// these two follow `self.rules.controller`.
    pub(crate) fn release_defaults(&self) -> Settings {
        let release = self.release;
        let has = |feature| release.has(feature);
        let lab = Settings::default().with_release(release);

        // A ZooKeeper client pings three times per session timeout.
        let (session_timeout, heartbeat_interval) =
            if self.rules.controller == ControllerKind::KRaft {
                (lab.session_timeout, lab.heartbeat_interval)
            } else if has(Feature::LongerTimeouts) {
                (Millis(18_000), Millis(6_000))
            } else {
                (Millis(6_000), Millis(2_000))
            };

        Settings {
            defaults: Defaults::Kafka,
            acks: if has(Feature::AcksAllByDefault) {
                Acks::All
            } else {
                Acks::Leader
            },
            min_insync_replicas: 1,
            unclean_leader_election: !has(Feature::UncleanElectionOffByDefault),
            elr: has(Feature::ElrByDefault),
            idempotence: has(Feature::IdempotenceByDefault),
            idempotence_by_default: has(Feature::IdempotenceByDefault),
            retries: if has(Feature::DeliveryTimeout) {
                UNLIMITED_RETRIES
            } else {
                0
            },
            replica_lag_time_max: Millis(if has(Feature::LongerTimeouts) {
                30_000
            } else {
                10_000
            }),
            session_timeout,
            heartbeat_interval,
            auto_leader_rebalance: true,
            ..lab
        }
    }

    /// Returns the default settings for the chosen Kafka release. The [`Settings::defaults`] field
    /// selects whether they are Highwater's defaults or Kafka's.
    pub fn baseline(&self) -> Settings {
        let release = self.release;
        if self.defaults == Defaults::Lab {
            return Settings::default().with_release(release);
        }

        let mut baseline = self.release_defaults();
        // Enabling idempotence changes the producer's other defaults
        // (`KafkaProducer.configureAcks`).
        if self.idempotence && !self.idempotence_by_default && release.has(Feature::Idempotence) {
            baseline.acks = Acks::All;
            baseline.retries = UNLIMITED_RETRIES;
            baseline.max_in_flight = self.idempotent_in_flight_limit();
        }
        baseline
    }

    /// Updates the settings after their defaults have changed. `old` holds the previous defaults.
    /// Each setting still at its previous default moves to the new one.
    pub(crate) fn follow_baseline(&mut self, old: &Settings) {
        let new = self.baseline();
        macro_rules! follow {
            ($($field:ident),*) => { $(if self.$field == old.$field { self.$field = new.$field; })* };
        }

        follow!(acks, retries, max_in_flight, min_insync_replicas, elr);
        follow!(unclean_leader_election, auto_leader_rebalance);
        follow!(replica_lag_time_max, session_timeout, heartbeat_interval);

        if self.same_idempotence(old) {
            self.idempotence = new.idempotence;
            self.idempotence_by_default = new.idempotence_by_default;
        }
    }

    /// Whether two settings agree on `enable.idempotence`, and on whether it was set explicitly.
    pub(crate) fn same_idempotence(&self, other: &Settings) -> bool {
        self.idempotence == other.idempotence
            && self.idempotence_by_default == other.idempotence_by_default
    }

    /// Returns the highest `max.in.flight.requests.per.connection` that the Kafka release allows an
    /// idempotent producer.
    pub fn idempotent_in_flight_limit(&self) -> u32 {
        if self.release.has(Feature::IdempotentPipelining) {
            5
        } else {
            1
        }
    }

    /// Whether ELR is in effect: it is requested, the release has it, and the controller is KRaft
    /// (`PartitionChangeBuilder`).
    pub fn elr_enabled(&self) -> bool {
        self.elr && self.rules.elr_available && self.rules.controller == ControllerKind::KRaft
    }

    /// Whether the controller reads `auto.leader.rebalance.enable`. The KRaft controller of Kafka
    /// 3.0 and 3.1 ignores it.
    pub(crate) fn reads_leader_rebalance_config(&self) -> bool {
        let has = |feature| self.release.has(feature);
        let only_zookeeper_does = has(Feature::KRaft) && !has(Feature::KRaftLeaderRebalance);
        self.rules.leader_rebalance
            || (only_zookeeper_does && self.rules.controller == ControllerKind::ZooKeeper)
    }

    /// Whether idempotence is in effect, which requires `acks=all` and `retries` above 0
    /// (`ProducerConfig.postProcessAndValidateIdempotenceConfigs`).
    pub fn idempotence_in_force(&self) -> bool {
        let disabled_by_conflict = self.idempotence_by_default
            && self.max_in_flight > self.idempotent_in_flight_limit()
            && !self.release.has(Feature::InFlightLimitEnforced);
        self.idempotence
            && self.acks == Acks::All
            && self.retries > 0
            && self.rules.idempotence
            && !disabled_by_conflict
    }

    /// Returns `min.insync.replicas`, capped at the replication factor since Kafka 3.7
    /// (`kafka-rules.md` 1.3).
    pub fn effective_min_isr(&self, min_insync_replicas: u32) -> u32 {
        if self.rules.min_isr_capped_at_rf {
            min_insync_replicas.min(u32::try_from(self.replicas.len()).unwrap_or(u32::MAX))
        } else {
            min_insync_replicas
        }
    }
}
