//! Random settings, biased towards values that trigger interesting behaviour early.

use super::Random;
use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::rules::{ControllerKind, LastKnownLeader, Truncation, Version};
use highwater_core::kafka::settings::{Acks, FetchMode, Isolation, ProducerMetadata, Settings};

const ACKS: &[Acks] = &[Acks::All, Acks::Leader, Acks::None];

/// Generates random settings for a randomly chosen Kafka release.
pub(super) fn settings(random: &mut Random) -> Settings {
    // Recent Kafka releases have the most guarantees to check, so half of the runs choose only
    // among those.
    let oldest = if random.once_in(2) {
        Version::V3_6
    } else {
        Version::V0_10
    };
    let version = random
        .pick(&Version::ALL[oldest as usize..])
        .unwrap_or(Version::DEFAULT);
    let mut settings = Settings::default().with_release(version.into());
    topic(random, &mut settings);
    timeouts(random, &mut settings);

    if random.once_in(3) {
        producer(random, &mut settings);
    }
    if random.once_in(4) {
        fetching(random, &mut settings);
    }
    if random.once_in(6) {
        switch_a_rule(random, &mut settings);
    }
    settings
}

fn topic(random: &mut Random, settings: &mut Settings) {
    let count = random.pick(&[3, 3, 3, 2, 2, 4, 5, 1]).unwrap_or(3);
    let mut replicas: Vec<BrokerId> = (1..=count).map(BrokerId).collect();
    let turn = usize::try_from(random.below(u64::from(count))).unwrap_or(0);
    replicas.rotate_left(turn);
    settings.brokers = (1..=count).map(BrokerId).collect();
    if random.once_in(4) {
        settings.brokers.push(BrokerId(count + 1));
    }
    settings.replicas = replicas;

    settings.min_insync_replicas = random.pick(&[1, 2, 2, 2, 3, 4]).unwrap_or(2);
    settings.acks = if random.once_in(4) {
        random.pick(ACKS).unwrap_or(Acks::All)
    } else {
        Acks::All
    };
    settings.unclean_leader_election = random.once_in(4);
    settings.elr = !random.once_in(3);
}

/// Randomizes the timeouts, mostly below Kafka's defaults so that more happens within a run.
fn timeouts(random: &mut Random, settings: &mut Settings) {
    let mut time = |usual: Millis, others: &[u64]| {
        if random.once_in(2) {
            usual
        } else {
            random.pick(others).map_or(usual, Millis)
        }
    };

    settings.session_timeout = time(settings.session_timeout, &[1_000, 3_000, 500]);
    settings.heartbeat_interval = time(settings.heartbeat_interval, &[200, 500, 1_000]);
    settings.replica_lag_time_max = time(settings.replica_lag_time_max, &[400, 2_000, 10_000]);
    settings.isr_tick_phase = time(settings.isr_tick_phase, &[1, 100, 7_000]);
    settings.replica_fetch_wait_max = time(settings.replica_fetch_wait_max, &[100, 5_000, 5_000]);
    settings.replica_fetch_backoff = time(settings.replica_fetch_backoff, &[10, 100, 3_000]);
    settings.hw_checkpoint_interval = time(settings.hw_checkpoint_interval, &[10, 500, 60_000]);
    settings.unclean_election_interval = time(settings.unclean_election_interval, &[1_000, 5_000]);
    settings.link_latency = time(settings.link_latency, &[1, 2, 5, 40]);
    settings.metadata_latency = time(settings.metadata_latency, &[0, 3, 30, 400]);
    settings.settle = time(settings.settle, &[1, 100, 2_000]);
    // A long fetch wait keeps idle polling from dominating the run.
    settings.consumer_fetch_wait_max = time(Millis(5_000), &[500, 2_000, 20_000]);

    if settings.heartbeat_interval >= settings.session_timeout && !random.once_in(10) {
        // Heartbeats slower than the session timeout fence brokers repeatedly, so keep that case
        // rare.
        settings.heartbeat_interval = Millis(settings.session_timeout.0 / 4);
    }

    settings.auto_leader_rebalance = random.once_in(6);
    if settings.auto_leader_rebalance {
        settings.leader_imbalance_check_interval = Millis(1_000 + random.below(20) * 1_000);
    }
}

fn producer(random: &mut Random, settings: &mut Settings) {
    settings.retries = random.pick(&[0, 1, 3, 10]).unwrap_or(0);
    settings.idempotence = !random.once_in(3);
    settings.request_timeout = random
        .pick(&[0, 200, 2_000, 30_000])
        .map_or(Millis(30_000), Millis);
    settings.delivery_timeout = random
        .pick(&[0, 3_000, 20_000, 120_000])
        .map_or(Millis(120_000), Millis);
    settings.retry_backoff = random.pick(&[0, 10, 100]).map_or(Millis(100), Millis);
    settings.retry_backoff_max = random.pick(&[0, 100, 1_000]).map_or(Millis(1_000), Millis);
    if random.once_in(4) {
        // Pair unlimited retries with Kafka's default timing. Faster retries would only repeat the
        // same events.
        settings.retries = 2_147_483_647;
        settings.request_timeout = Millis(30_000);
        settings.retry_backoff = Millis(100);
    }
    settings.max_in_flight = random.pick(&[1, 2, 5, 8]).unwrap_or(5);
    if random.once_in(4) {
        settings.producer_metadata = ProducerMetadata::Fresh;
    }
}

/// Randomizes how followers and the consumer fetch: sizes, isolation, racks and waits.
fn fetching(random: &mut Random, settings: &mut Settings) {
    settings.replica_fetch_min_bytes = random.pick(&[1, 150, 1_000]).unwrap_or(1);
    settings.replica_fetch_max_bytes = random.pick(&[0, 100, 450, 1_048_576]).unwrap_or(1_048_576);
    settings.record_bytes = random.pick(&[1, 100, 1_000_000]).unwrap_or(100);
    settings.consumer_fetch_min_bytes = random.pick(&[1, 1, 500]).unwrap_or(1);
    settings.isolation = random
        .pick(&[Isolation::ReadUncommitted, Isolation::ReadCommitted])
        .unwrap_or(Isolation::ReadUncommitted);
    settings.consumer_reads_from = random.maybe(3, |r| r.pick(&settings.replicas)).flatten();
    if random.once_in(5) {
        let racks = ["a", "b", "c"];
        let mut rack = || random.pick(&racks).unwrap_or("a").to_owned();
        settings.broker_racks = settings.brokers.iter().map(|id| (*id, rack())).collect();
        settings.client_rack = rack();
    }
    if random.once_in(3) {
        settings.fetch_mode = FetchMode::Manual;
    }
    if random.once_in(200) {
        // Fetches that never wait generate the most events, so keep this case rare.
        settings.replica_fetch_wait_max = Millis(0);
        settings.consumer_fetch_wait_max = Millis(0);
    }
    if random.once_in(200) {
        settings.replica_fetch_min_bytes = 0;
        settings.consumer_fetch_min_bytes = 0;
    }
}

/// Overrides one protocol rule, whatever the release.
fn switch_a_rule(random: &mut Random, settings: &mut Settings) {
    let on = random.once_in(2);
    let rules = &mut settings.rules;
    match random.below(20) {
        0 => rules.truncation = Truncation::HighWatermark,
        1 => rules.truncation = Truncation::LeaderEpoch,
        2 => rules.truncation = Truncation::LeaderEpochAndOffset,
        3 => rules.truncation = Truncation::InFetch,
        4 => rules.epoch_fencing = on,
        5 => rules.epoch_recorded_at_election = on,
        6 => rules.epoch_start_rule = on,
        7 => rules.maximal_isr = on,
        8 => rules.broker_epoch_check = on,
        9 => rules.fenced_kept_out_of_isr = on,
        10 => rules.hw_gated_by_min_isr = on,
        11 => rules.min_isr_capped_at_rf = on,
        12 => {
            rules.controller = if on {
                ControllerKind::KRaft
            } else {
                ControllerKind::ZooKeeper
            }
        }
        13 => rules.elr_available = on,
        14 => {
            rules.last_known_leader = random
                .pick(&[
                    LastKnownLeader::Off,
                    LastKnownLeader::ByEmptyIsr,
                    LastKnownLeader::ByLeader,
                ])
                .unwrap_or(LastKnownLeader::Off)
        }
        15 => rules.last_known_leader_must_be_live = on,
        16 => rules.leader_epoch_bump_on_isr_shrink = on,
        17 => rules.unclean_registration_leaves_elr = on,
        18 => rules.exits_rather_than_truncate = on,
        _ => rules.replica_lag_max_messages = Some(random.below(6)),
    }
}
