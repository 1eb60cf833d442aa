//! Constants for the exhaustive search: its settings, its clock, and the values that counters are
//! reset to after every event so that equivalent states compare equal.

use crate::kafka::controller::Controller;
use crate::kafka::ids::{BrokerEpoch, BrokerId, MetadataOffset, Millis, PartitionEpoch};
use crate::kafka::message::{BrokerImage, MetadataImage};
use crate::kafka::partition::{PartitionState, Recovery};
use crate::kafka::rules::LastKnownLeader;
use crate::kafka::settings::Settings;

/// The time of every event. It is so late that every stored timestamp has expired.
pub(super) const NOW: Millis = Millis(1 << 50);
/// The partition epoch is reset to this after every event, so that equivalent states compare equal.
pub(super) const BASE_PARTITION_EPOCH: PartitionEpoch = PartitionEpoch(100);
/// The metadata offset is reset to this after every event, so that equivalent states compare equal.
pub(super) const BASE_METADATA_OFFSET: MetadataOffset = MetadataOffset(100);

/// The fixed broker epoch that the search gives to a broker's current registration.
pub(super) fn current_epoch(broker: BrokerId) -> BrokerEpoch {
    BrokerEpoch(u64::from(broker.0) + 1)
}

/// Builds a metadata image of `partition` in which every broker is unfenced. The metadata offset is
/// always [`BASE_METADATA_OFFSET`], and each broker's epoch is its [`current_epoch`].
pub(super) fn image(settings: &Settings, partition: PartitionState) -> MetadataImage {
    let brokers = settings.brokers.iter().map(|&id| BrokerImage {
        id,
        epoch: current_epoch(id),
        fenced: false,
        in_controlled_shutdown: false,
    });
    MetadataImage {
        offset: BASE_METADATA_OFFSET,
        partition,
        brokers: brokers.collect(),
        min_insync_replicas: settings.min_insync_replicas,
        unclean_leader_election: settings.unclean_leader_election,
    }
}

/// A partition with replicas but no leader or ISR. The replicas are in ascending order; the search
/// reorders them to choose an election's winner.
pub(super) fn blank_partition(settings: &Settings) -> PartitionState {
    PartitionState {
        replicas: settings.replicas.clone(),
        partition_epoch: BASE_PARTITION_EPOCH,
        ..PartitionState::default()
    }
}

/// Normalises the controller's counters and timestamps, so that equivalent states compare equal.
pub(super) fn normalise_controller(settings: &Settings, controller: &mut Controller) {
    controller.offset = BASE_METADATA_OFFSET;

    let partition = &mut controller.partition;
    partition.replicas = settings.replicas.clone();
    partition.partition_epoch = BASE_PARTITION_EPOCH;
    partition.recovery = Recovery::Recovered;
    if settings.rules.last_known_leader == LastKnownLeader::Off || !settings.elr_enabled() {
        partition.last_known_elr.clear();
    }

    for (&id, registration) in &mut controller.brokers {
        registration.epoch = current_epoch(id);
        registration.incarnation = 0;
        registration.controlled_shutdown_offset = None;
        // No controlled shutdown has to wait for this broker to catch up on metadata.
        registration.metadata_offset = MetadataOffset(u64::MAX);
        registration.registered_at = MetadataOffset(0);
        registration.last_contact = NOW;
        // A fenced broker's session only delays its restart. Its expiry elects nobody, because the
        // search never changes a config.
        registration.is_tracked = false;
        registration.kept_fenced = false;
        if registration.fenced {
            registration.in_controlled_shutdown = false;
        }
    }
}

/// Returns the `asked` settings, adjusted for the search: fetches never wait, and retries, ISR
/// changes and leader rebalancing never happen automatically. `stamped` turns producer idempotence
/// on.
pub(super) fn settings(asked: &Settings, stamped: bool) -> Settings {
    let mut replicas = asked.replicas.clone();
    replicas.sort_unstable();
    Settings {
        brokers: replicas.clone(),
        replicas,
        idempotence: stamped,
        retries: 0,
        replica_fetch_wait_max: Millis(0),
        replica_fetch_max_bytes: u64::MAX,
        isr_mode: crate::kafka::settings::IsrMode::Manual,
        auto_leader_rebalance: false,
        ..asked.clone()
    }
}
