//! The version-dependent behaviour of a Kafka release, as flags derived from the feature table in
//! [`super::release`].
//!
//! The state machines read these flags and never compare version numbers.

use super::error::KafkaError;
use super::reassignment::Completion;
pub use super::release::Version;
use super::release::{Feature, Release};

/// How a follower finds its truncation point after a leader change (`kafka-rules.md` 6.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Truncation {
    /// Up to 0.10.2: a new follower truncates to its own HW (`ReplicaManager.makeFollowers`).
    HighWatermark,
    /// KIP-101 (0.11): the follower asks the leader where its last epoch ends. The response has
    /// only an offset.
    LeaderEpoch,
    /// KIP-279 (2.0): the response also has an epoch. The follower repeats the request until both
    /// logs have that epoch.
    LeaderEpochAndOffset,
    /// KAFKA-10554 (2.8): the fetch carries `lastFetchedEpoch`, the leader answers with
    /// `divergingEpoch`.
    InFetch,
}

/// The kind of controller that manages the partition.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ControllerKind {
    /// The ZooKeeper controller, which the model uses before 3.0 (`kafka-rules.md` 5.8).
    ZooKeeper,
    /// KRaft: the leader proposes, the controller decides (AlterPartition, KIP-497).
    KRaft,
}

/// The request or write that the model's AlterPartition represents in a release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IsrChange {
    /// Up to 2.6: the leader writes the partition's state to ZooKeeper itself.
    ZooKeeperWrite,
    /// KIP-497 (2.7): a request to the controller (`MetadataVersion.isAlterIsrSupported`).
    AlterIsr,
    /// KIP-704 (3.2) renamed that request.
    AlterPartition,
}

impl IsrChange {
    /// The name of the request to the controller, if there is one.
    pub fn api(self) -> Option<&'static str> {
        match self {
            IsrChange::ZooKeeperWrite => None,
            IsrChange::AlterIsr => Some("AlterIsr"),
            IsrChange::AlterPartition => Some("AlterPartition"),
        }
    }
}

/// When the last known leader is remembered and may be elected (`kafka-rules.md` 5.1, 5.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LastKnownLeader {
    /// The controller does not record the partition's last known leader.
    Off,
    /// 4.0 and 4.1: the controller records the last leader when the ISR becomes empty.
    ByEmptyIsr,
    /// Since 4.2: the controller records the last leader when the partition becomes leaderless.
    ByLeader,
}

/// The version-dependent behaviour of a Kafka release. Scenario scripts and the model checker can
/// override individual fields.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Rules {
    /// How a follower finds its truncation point.
    pub truncation: Truncation,
    /// KIP-320 (2.1): Fetch and OffsetsForLeaderEpoch requests carry the leader epoch, and a
    /// mismatch is rejected.
    pub epoch_fencing: bool,
    /// KAFKA-7415 (2.0.1): a new leader records its epoch's start offset at election, before any
    /// write.
    pub epoch_recorded_at_election: bool,
    /// 2.1: a replica joins the ISR only after reaching `leaderEpochStartOffset`
    /// (`Partition.isFollowerInSync`).
    pub epoch_start_rule: bool,
    /// 2.7 (KIP-497): the HW waits for a proposed ISR member before the controller confirms it
    /// (`maximalIsr`).
    pub maximal_isr: bool,
    /// 3.5 (KIP-903): a joining replica's broker epoch must be the registered one.
    pub broker_epoch_check: bool,
    /// 3.3 (KIP-841): fenced and shutting-down replicas stay out of the ISR.
    pub fenced_kept_out_of_isr: bool,
    /// 3.7 (KAFKA-15583): the HW does not advance while the committed ISR is below the effective
    /// min ISR.
    pub hw_gated_by_min_isr: bool,
    /// 3.7: `min.insync.replicas` is capped at the replication factor.
    pub min_isr_capped_at_rf: bool,
    /// The kind of controller that manages the partition.
    pub controller: ControllerKind,
    /// Whether the release supports ELR (since 4.0). `Settings::elr` decides whether it is enabled.
    pub elr_available: bool,
    /// When the controller records the partition's last known leader (KIP-966).
    pub last_known_leader: LastKnownLeader,
    /// KAFKA-19522 (4.1): a fenced last known leader is not elected. False reproduces the bug in
    /// 4.0.
    pub last_known_leader_must_be_live: bool,
    /// An ISR shrink also bumps the leader epoch (metadata version below 3.6-IV0, KAFKA-15021).
    pub leader_epoch_bump_on_isr_shrink: bool,
    /// Since 4.0: after truncating, a follower repeats the back-off of its last failed fetch,
    /// unless it has received records since that failure. Observed on 4.4.0.
    pub truncation_delays_again: bool,
    /// KAFKA-18723 (4.1, 4.0.1): a follower skips batches of an epoch higher than its own.
    pub higher_epoch_batches_skipped: bool,
    /// 2.4 and 2.5 (KAFKA-8443): the leader completes followers' waiting fetches as soon as the HW
    /// advances.
    pub hw_wakes_follower_fetch: bool,
    /// Whether the controller reads `unclean.leader.election.enable`. The ZooKeeper controller did;
    /// the KRaft one does since 3.9 (KAFKA-12670), and before that only an ElectLeaders call
    /// elected uncleanly (seen on 3.6.2 and 3.7.2).
    pub unclean_election_config: bool,
    /// 3.9 (KAFKA-12670): the controller periodically tries an unclean election for leaderless
    /// partitions that allow it.
    pub unclean_election_timer: bool,
    /// 4.0 (KIP-966): a broker that registers after an unclean shutdown leaves the ELR.
    pub unclean_registration_leaves_elr: bool,
    /// Up to 2.0.0: if unclean election is off, a follower that is ahead of its leader exits
    /// instead of truncating.
    pub exits_rather_than_truncate: bool,
    /// Kafka 0.8.2 and older (removed by KIP-16): a follower this many records behind leaves the
    /// ISR.
    pub replica_lag_max_messages: Option<u64>,
    /// Whether a leader answers OffsetsForLeaderEpoch for an epoch newer than its own with its
    /// latest epoch and LEO, as published models of KIP-279 assume. Real releases return
    /// "undefined", and the follower truncates to its HW.
    pub higher_epoch_answered: bool,
    /// KIP-392 (2.4): the leader redirects a consumer to a replica in the consumer's rack.
    pub preferred_read_replica: bool,
    /// KIP-360 (2.5): an idempotent producer recovers from a sequence error by bumping its epoch.
    pub producer_epoch_bump: bool,
    /// KIP-207 (2.2): `ListOffsets(latest)` answers OFFSET_NOT_AVAILABLE while HW < leader epoch
    /// start.
    pub offset_not_available: bool,
    /// Whether the release supports idempotent producers, whose batches carry a producer id and
    /// sequence numbers.
    pub idempotence: bool,
    /// Whether the release supports transactions.
    pub transactions: bool,
    /// A follower at the leader's LEO stays in the ISR even if it stops fetching.
    pub idle_follower_stays: bool,
    /// Whether consumers can fetch from followers (KIP-392).
    pub follower_reads: bool,
    /// The leader chooses a consumer's preferred read replica only from the ISR.
    pub read_replica_in_isr: bool,
    /// A log keeps a producer's state after all of that producer's records are deleted.
    pub producer_outlives_retention: bool,
    /// The controller reads `auto.leader.rebalance.enable`.
    pub leader_rebalance: bool,
    /// Whether an unclean election sets the leader recovery state to RECOVERING (KIP-704).
    pub leader_recovery: bool,
    /// Whether a broker retries a failed registration once per heartbeat interval, instead of with
    /// exponential back-off.
    pub steady_registration_retry: bool,
    /// The producer has `delivery.timeout.ms`.
    pub delivery_timeout: bool,
    /// Whether the consumer checks its position for log truncation after a leader change (KIP-320).
    pub consumer_validates_position: bool,
    /// Whether a client reports its own request timeout as REQUEST_TIMED_OUT rather than
    /// NETWORK_EXCEPTION.
    pub client_timeout_error: bool,
    /// Client back-off doubles up to `retry.backoff.max.ms`.
    pub exponential_backoff: bool,
    /// Whether a broker's error response tells the client the new leader (KIP-951).
    pub leader_hint: bool,
    /// Whether the leader verifies that a transaction is open before appending its records
    /// (KIP-890).
    pub transaction_verification: bool,
    /// Every transaction bumps the producer epoch.
    pub transaction_v2: bool,
    /// The error returned when a producer unknown to the log sends a batch with a nonzero first
    /// sequence number. `None` means that such a batch is accepted.
    pub unknown_producer_error: Option<KafkaError>,
    /// NOT_LEADER_OR_FOLLOWER, or NOT_LEADER_FOR_PARTITION before 2.6.
    pub not_leader_error: KafkaError,
    /// Which replicas must be in the ISR for a reassignment to complete.
    pub reassignment: Completion,
}

impl Rules {
    /// Returns the behaviour of a major and minor Kafka version, such as 3.9.
    pub fn of(version: Version) -> Rules {
        Rules::of_release(version.into())
    }

    /// Returns the behaviour of a specific Kafka release, including changes made in patch releases.
    pub fn of_release(release: Release) -> Rules {
        let has = |feature| release.has(feature);
        let kraft = has(Feature::KRaft);
        Rules {
            truncation: if has(Feature::TruncationInFetch) {
                Truncation::InFetch
            } else if has(Feature::EpochInTruncationResponse) {
                Truncation::LeaderEpochAndOffset
            } else if has(Feature::LeaderEpochs) {
                Truncation::LeaderEpoch
            } else {
                Truncation::HighWatermark
            },
            controller: if kraft {
                ControllerKind::KRaft
            } else {
                ControllerKind::ZooKeeper
            },
            last_known_leader: if has(Feature::LastKnownLeaderByLeader) {
                LastKnownLeader::ByLeader
            } else if has(Feature::Elr) {
                LastKnownLeader::ByEmptyIsr
            } else {
                LastKnownLeader::Off
            },
            unknown_producer_error: if has(Feature::ProducerEpochBump) {
                None
            } else if has(Feature::UnknownProducerId) {
                Some(KafkaError::UnknownProducerId)
            } else {
                Some(KafkaError::OutOfOrderSequenceNumber)
            },
            not_leader_error: if has(Feature::NotLeaderOrFollower) {
                KafkaError::NotLeaderOrFollower
            } else {
                KafkaError::NotLeaderForPartition
            },
            reassignment: if has(Feature::ReassignmentToleratesLag) {
                Completion::TargetsIfShrinking
            } else if !kraft || has(Feature::ReassignmentAwaitsTargets) {
                Completion::Targets
            } else {
                Completion::Added
            },
            leader_epoch_bump_on_isr_shrink: !has(Feature::ShrinkKeepsEpoch),
            hw_wakes_follower_fetch: has(Feature::HwWakesFetch) && !has(Feature::HwWakeRemoved),
            unclean_election_config: !kraft || has(Feature::KRaftUncleanElection),
            exits_rather_than_truncate: !has(Feature::TruncatesWhenAhead),
            replica_lag_max_messages: None,
            higher_epoch_answered: false,
            epoch_fencing: has(Feature::EpochFencing),
            epoch_recorded_at_election: has(Feature::EpochRecordedAtElection),
            epoch_start_rule: has(Feature::EpochStartRule),
            maximal_isr: has(Feature::AlterIsr),
            broker_epoch_check: has(Feature::BrokerEpochCheck),
            fenced_kept_out_of_isr: has(Feature::FencedKeptOutOfIsr),
            hw_gated_by_min_isr: has(Feature::HwGatedByMinIsr),
            min_isr_capped_at_rf: has(Feature::EffectiveMinIsr),
            elr_available: has(Feature::Elr),
            last_known_leader_must_be_live: has(Feature::LastKnownLeaderUnfenced),
            truncation_delays_again: has(Feature::TruncationDelaysAgain),
            higher_epoch_batches_skipped: has(Feature::HigherEpochBatchesSkipped),
            unclean_election_timer: has(Feature::KRaftUncleanElection),
            unclean_registration_leaves_elr: has(Feature::Elr),
            preferred_read_replica: has(Feature::FollowerReads),
            producer_epoch_bump: has(Feature::ProducerEpochBump),
            offset_not_available: has(Feature::OffsetNotAvailable),
            idempotence: has(Feature::Idempotence),
            transactions: has(Feature::Transactions),
            idle_follower_stays: has(Feature::IdleFollowerStays),
            follower_reads: has(Feature::FollowerReads),
            read_replica_in_isr: has(Feature::ReadReplicaInIsr),
            producer_outlives_retention: has(Feature::ProducerOutlivesRetention),
            leader_rebalance: !kraft || has(Feature::KRaftLeaderRebalance),
            leader_recovery: has(Feature::LeaderRecovery),
            steady_registration_retry: has(Feature::SteadyRegistrationRetry),
            delivery_timeout: has(Feature::DeliveryTimeout),
            consumer_validates_position: has(Feature::PositionValidation),
            client_timeout_error: has(Feature::ClientTimeoutError),
            exponential_backoff: has(Feature::ExponentialRetryBackoff),
            leader_hint: has(Feature::LeaderHints),
            transaction_verification: has(Feature::TransactionVerification),
            transaction_v2: has(Feature::TransactionV2),
        }
    }

    /// Whether a leader writes its ISR to ZooKeeper itself, as before KIP-497.
    pub fn leader_writes_isr(&self) -> bool {
        self.controller == ControllerKind::ZooKeeper && !self.maximal_isr
    }

    /// How a leader changes its ISR.
    pub fn isr_change(&self) -> IsrChange {
        if self.leader_writes_isr() {
            IsrChange::ZooKeeperWrite
        } else if self.leader_recovery {
            IsrChange::AlterPartition
        } else {
            IsrChange::AlterIsr
        }
    }

    /// Whether the controller reads `unclean.leader.election.enable`, as the ZooKeeper one always
    /// did.
    pub fn reads_unclean_config(&self) -> bool {
        self.unclean_election_config || self.controller == ControllerKind::ZooKeeper
    }

    /// Whether a replica needs its current broker epoch to join the ISR. With ZooKeeper, neither
    /// the leader (`Partition.isReplicaIsrEligible`) nor the controller
    /// (`KafkaController.tryProcessAlterPartition`) checks the epoch.
    pub(crate) fn checks_broker_epoch(&self) -> bool {
        self.broker_epoch_check && self.controller == ControllerKind::KRaft
    }

    /// Whether the controller periodically retries an unclean election. The ZooKeeper controller
    /// never does.
    pub fn retries_unclean_election(&self) -> bool {
        self.unclean_election_timer && self.controller == ControllerKind::KRaft
    }

    /// Returns the rule for when a reassignment is complete. In every release, the ZooKeeper
    /// controller waits until all target replicas are in the ISR
    /// (`KafkaController.isReassignmentComplete`).
    pub(crate) fn reassignment_completion(&self) -> Completion {
        match self.controller {
            ControllerKind::ZooKeeper => Completion::Targets,
            ControllerKind::KRaft => self.reassignment,
        }
    }

    /// The error to report for a rejected ISR change. This is `error`, unless the leader writes to
    /// ZooKeeper itself: that failure has no Kafka error code, so it becomes UNKNOWN_SERVER_ERROR.
    pub(crate) fn isr_change_error(&self, error: KafkaError) -> KafkaError {
        if self.leader_writes_isr() {
            KafkaError::UnknownServerError
        } else {
            error
        }
    }

    /// Converts an error to the name that it has in this release.
    pub fn rename(&self, error: KafkaError) -> KafkaError {
        if error.is_not_leader() {
            self.not_leader_error
        } else {
            error
        }
    }
}
