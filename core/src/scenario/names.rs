//! Parses, prints and lists settings by their Kafka names. [`ALL`] defines the canonical order.

mod setting;

use crate::clients::Client;
use crate::kafka::ids::{BrokerId, Millis};
use crate::kafka::rules::{ControllerKind, LastKnownLeader, Truncation, Version};
use crate::kafka::settings::{
    Acks, Defaults, FetchMode, Isolation, IsrMode, OffsetReset, ProducerMetadata, Settings,
};

use super::error::{Expected, SettingError};
use super::normalize::setting_name;
use super::words::nearest;
use super::{lists, time, unmodelled};

pub use super::lists::{INT_MAX, MAX_BROKERS, MAX_REPLICAS};
pub(super) use setting::read_rack;

/// The setting that lists the members of the controller quorum. Only a [`Script`](super::Script)
/// has it, so it is not one of [`ALL`].
pub const VOTERS: &str = "voters";

/// The shorthand that gives the producer a client library's defaults. It can be set, but is not one
/// of [`ALL`].
pub const CLIENT: &str = "client";

/// How a duration setting's value is written in a script.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Unit {
    /// A number of milliseconds without a unit, for settings whose name ends in `.ms`.
    Ms,
    /// A number of seconds without a unit, for settings whose name ends in `.seconds`.
    Seconds,
    /// A number with a unit, such as `5s`.
    Written,
}

/// How a boolean setting is printed. Both spellings are accepted as input.
enum Spelling {
    /// For Kafka's settings.
    TrueFalse,
    /// For Highwater's own settings.
    OnOff,
}

/// A setting's value type, with the functions that get and set it.
enum Kind {
    /// A duration, with its minimum in milliseconds.
    Time(
        u64,
        Unit,
        fn(&Settings) -> Millis,
        fn(&mut Settings, Millis),
    ),
    /// A number, with its minimum.
    Number(u64, fn(&Settings) -> u64, fn(&mut Settings, u64)),
    Switch(Spelling, fn(&Settings) -> bool, fn(&mut Settings, bool)),
    /// One of several keywords. Each entry is the printed form, then any aliases after `|`.
    Words(
        &'static [&'static str],
        fn(&Settings) -> usize,
        fn(&mut Settings, usize),
    ),
    Version,
    ReplicationFactor,
    Replicas,
    Brokers,
    ReadsFrom,
    BrokerRacks,
    ClientRack,
    LagMessages,
}

/// A setting's name, type and accessors.
pub struct Setting {
    /// The canonical name.
    pub name: &'static str,
    /// An alternative name that the parser accepts.
    pub alias: Option<&'static str>,
    kind: Kind,
}

/// Builds the [`Kind`] of a setting that is stored in one field of [`Settings`].
///
/// A number after the field is its minimum. `kafka`, `ours` and `rule` are booleans: a setting of
/// Kafka, one of Highwater, and a field of the rules.
macro_rules! field {
    (time $field:ident $min:literal $unit:ident) => {
        Kind::Time($min, Unit::$unit, |s| s.$field, |s, v| s.$field = v)
    };
    (u32 $field:ident $min:literal) => {
        Kind::Number(
            $min,
            |s| u64::from(s.$field),
            |s, v| s.$field = u32::try_from(v).unwrap_or(u32::MAX),
        )
    };
    (u64 $field:ident $min:literal) => {
        Kind::Number($min, |s| s.$field, |s, v| s.$field = v)
    };
    (kafka $field:ident) => {
        Kind::Switch(Spelling::TrueFalse, |s| s.$field, |s, v| s.$field = v)
    };
    (ours $field:ident) => {
        Kind::Switch(Spelling::OnOff, |s| s.$field, |s, v| s.$field = v)
    };
    (rule $field:ident) => {
        Kind::Switch(Spelling::OnOff, |s| s.rules.$field, |s, v| s.rules.$field = v)
    };
    (words $all:ident $words:ident $($field:ident).+) => {
        Kind::Words(
            $words,
            |s| $all.iter().position(|v| *v == s.$($field).+).unwrap_or(0),
            |s, place| {
                if let Some(value) = $all.get(place) {
                    s.$($field).+ = *value;
                }
            },
        )
    };
}

macro_rules! settings {
    ($($name:literal $(/ $alias:literal)? => $kind:expr;)*) => {
        /// Every setting, in canonical order: each comes before the settings that depend on it.
        pub static ALL: &[Setting] = &[$(Setting {
            name: $name,
            alias: { #[allow(unused_mut, unused_assignments)] { let mut alias = None; $(alias = Some($alias);)? alias } },
            kind: $kind,
        },)*];
    };
}

// Each list of values is paired by position with the `_WORDS` list that spells them.
const DEFAULTS: &[Defaults] = &[Defaults::Lab, Defaults::Kafka];
const DEFAULTS_WORDS: &[&str] = &["lab", "kafka"];
const IDEMPOTENCE: &str = "enable.idempotence";
const ACKS: &[Acks] = &[Acks::All, Acks::Leader, Acks::None];
const ACKS_WORDS: &[&str] = &["all|-1", "1", "0"];
const ISOLATION: &[Isolation] = &[Isolation::ReadUncommitted, Isolation::ReadCommitted];
const ISOLATION_WORDS: &[&str] = &["read_uncommitted", "read_committed"];
const RESET: &[OffsetReset] = &[
    OffsetReset::Latest,
    OffsetReset::Earliest,
    OffsetReset::None,
];
const RESET_WORDS: &[&str] = &["latest", "earliest", "none"];
const METADATA: &[ProducerMetadata] = &[ProducerMetadata::Cached, ProducerMetadata::Fresh];
const METADATA_WORDS: &[&str] = &["cached", "fresh"];
const FETCH: &[FetchMode] = &[FetchMode::Auto, FetchMode::Manual];
const FETCH_WORDS: &[&str] = &["auto", "manual"];
const TRUNCATION: &[Truncation] = &[
    Truncation::HighWatermark,
    Truncation::LeaderEpoch,
    Truncation::LeaderEpochAndOffset,
    Truncation::InFetch,
];
const ISR: &[IsrMode] = &[IsrMode::Auto, IsrMode::Manual];
const ISR_WORDS: &[&str] = &["auto", "manual"];
const TRUNCATION_WORDS: &[&str] = &[
    "high-watermark|hw",
    "kip-101|kip101",
    "kip-279|kip279",
    "in-fetch",
];
const CONTROLLER: &[ControllerKind] = &[ControllerKind::ZooKeeper, ControllerKind::KRaft];
const CONTROLLER_WORDS: &[&str] = &["zookeeper", "kraft"];
const LAST_KNOWN: &[LastKnownLeader] = &[
    LastKnownLeader::Off,
    LastKnownLeader::ByEmptyIsr,
    LastKnownLeader::ByLeader,
];
const LAST_KNOWN_WORDS: &[&str] = &["off", "by-empty-isr", "by-leader"];

settings! {
    "kafka.version" / "version" => Kind::Version;
    "defaults" => field!(words DEFAULTS DEFAULTS_WORDS defaults);
    "rule.truncation" => field!(words TRUNCATION TRUNCATION_WORDS rules.truncation);
    "rule.epoch.fencing" => field!(rule epoch_fencing);
    "rule.epoch.recorded.at.election" => field!(rule epoch_recorded_at_election);
    "rule.epoch.start.rule" => field!(rule epoch_start_rule);
    "rule.maximal.isr" => field!(rule maximal_isr);
    "rule.broker.epoch.check" => field!(rule broker_epoch_check);
    "rule.fenced.kept.out.of.isr" => field!(rule fenced_kept_out_of_isr);
    "rule.hw.gated.by.min.isr" => field!(rule hw_gated_by_min_isr);
    "rule.min.isr.capped.at.rf" => field!(rule min_isr_capped_at_rf);
    "rule.controller" => field!(words CONTROLLER CONTROLLER_WORDS rules.controller);
    "rule.elr.available" => field!(rule elr_available);
    "rule.last.known.leader" => field!(words LAST_KNOWN LAST_KNOWN_WORDS rules.last_known_leader);
    "rule.last.known.leader.must.be.live" => field!(rule last_known_leader_must_be_live);
    "rule.leader.epoch.bump.on.isr.shrink" => field!(rule leader_epoch_bump_on_isr_shrink);
    "rule.truncation.delays.again" => field!(rule truncation_delays_again);
    "rule.higher.epoch.batches.skipped" => field!(rule higher_epoch_batches_skipped);
    "rule.hw.wakes.follower.fetch" => field!(rule hw_wakes_follower_fetch);
    "rule.unclean.election.timer" => field!(rule unclean_election_timer);
    "rule.unclean.registration.leaves.elr" => field!(rule unclean_registration_leaves_elr);
    "rule.exits.rather.than.truncate" => field!(rule exits_rather_than_truncate);
    "rule.replica.lag.max.messages" => Kind::LagMessages;
    "rule.higher.epoch.answered" => field!(rule higher_epoch_answered);
    "rule.preferred.read.replica" => field!(rule preferred_read_replica);
    "rule.offset.not.available" => field!(rule offset_not_available);
    "rule.producer.epoch.bump" => field!(rule producer_epoch_bump);
    "rule.unclean.election.config" => field!(rule unclean_election_config);
    "rule.idempotence" => field!(rule idempotence);
    "rule.transactions" => field!(rule transactions);
    "rule.idle.follower.stays" => field!(rule idle_follower_stays);
    "rule.follower.reads" => field!(rule follower_reads);
    "rule.read.replica.in.isr" => field!(rule read_replica_in_isr);
    "rule.producer.outlives.retention" => field!(rule producer_outlives_retention);
    "rule.leader.rebalance" => field!(rule leader_rebalance);
    "rule.leader.recovery" => field!(rule leader_recovery);
    "rule.steady.registration.retry" => field!(rule steady_registration_retry);
    "rule.delivery.timeout" => field!(rule delivery_timeout);
    "rule.consumer.validates.position" => field!(rule consumer_validates_position);
    "rule.client.timeout.error" => field!(rule client_timeout_error);
    "rule.exponential.backoff" => field!(rule exponential_backoff);
    "rule.leader.hint" => field!(rule leader_hint);
    "rule.transaction.verification" => field!(rule transaction_verification);
    "rule.transaction.v2" => field!(rule transaction_v2);
    "replication.factor" / "rf" => Kind::ReplicationFactor;
    "replicas" => Kind::Replicas;
    "brokers" => Kind::Brokers;
    "enable.idempotence" => Kind::Switch(Spelling::TrueFalse, |s| s.idempotence, |s, on| (s.idempotence, s.idempotence_by_default) = (on, false));
    "acks" / "request.required.acks" => field!(words ACKS ACKS_WORDS acks);
    "min.insync.replicas" / "min.isr" => field!(u32 min_insync_replicas 1);
    "unclean.leader.election.enable" / "unclean" => field!(kafka unclean_leader_election);
    "eligible.leader.replicas" / "elr" => field!(ours elr);
    "retries" / "message.send.max.retries" => field!(u32 retries 0);
    "request.timeout.ms" => field!(time request_timeout 0 Ms);
    "delivery.timeout.ms" / "message.timeout.ms" => field!(time delivery_timeout 0 Ms);
    "retry.backoff.ms" => field!(time retry_backoff 0 Ms);
    "retry.backoff.max.ms" => field!(time retry_backoff_max 0 Ms);
    "max.in.flight.requests.per.connection" / "max.in.flight" => field!(u32 max_in_flight 1);
    "transaction.timeout.ms" => field!(time transaction_timeout 1 Ms);
    "transaction.abort.timed.out.transaction.cleanup.interval.ms" => field!(time transaction_cleanup_interval 1 Ms);
    "producer.metadata" => field!(words METADATA METADATA_WORDS producer_metadata);
    "replica.lag.time.max.ms" => field!(time replica_lag_time_max 1 Ms);
    "isr.tick.phase" => field!(time isr_tick_phase 0 Written);
    "replica.fetch.wait.max.ms" => field!(time replica_fetch_wait_max 0 Ms);
    "replica.fetch.min.bytes" => field!(u64 replica_fetch_min_bytes 0);
    "replica.fetch.max.bytes" => field!(u64 replica_fetch_max_bytes 0);
    "replica.fetch.backoff.ms" => field!(time replica_fetch_backoff 0 Ms);
    "replica.high.watermark.checkpoint.interval.ms" => field!(time hw_checkpoint_interval 1 Ms);
    "broker.heartbeat.interval.ms" => field!(time heartbeat_interval 1 Ms);
    "broker.session.timeout.ms" / "zookeeper.session.timeout.ms" => field!(time session_timeout 1 Ms);
    "unclean.leader.election.interval.ms" => field!(time unclean_election_interval 1 Ms);
    "auto.leader.rebalance.enable" => field!(kafka auto_leader_rebalance);
    "leader.imbalance.check.interval.seconds" => field!(time leader_imbalance_check_interval 1 Seconds);
    "link.latency" => field!(time link_latency 1 Written);
    "metadata.latency" => field!(time metadata_latency 0 Written);
    "isolation.level" => field!(words ISOLATION ISOLATION_WORDS isolation);
    "fetch.max.wait.ms" => field!(time consumer_fetch_wait_max 0 Ms);
    "fetch.min.bytes" => field!(u64 consumer_fetch_min_bytes 0);
    "auto.offset.reset" => field!(words RESET RESET_WORDS auto_offset_reset);
    "consumer.validate.position" => field!(ours consumer_validates_position);
    "consumer.request.timeout.ms" => field!(time consumer_request_timeout 1 Ms);
    "consumer.reads.from" => Kind::ReadsFrom;
    "broker.rack" => Kind::BrokerRacks;
    "client.rack" => Kind::ClientRack;
    "record.bytes" => field!(u64 record_bytes 1);
    "fetch" => field!(words FETCH FETCH_WORDS fetch_mode);
    "isr" => field!(words ISR ISR_WORDS isr_mode);
    "settle" => field!(time settle 1 Written);
}

/// Looks up a setting by name or alias, ignoring case and treating `_` and `-` as `.`.
pub fn find(name: &str) -> Option<&'static Setting> {
    let name = setting_name(name);
    let name = match name.as_str() {
        // Kafka's feature flag. Its levels 0 and 1 read as off and on.
        "eligible.leader.replicas.version" => "eligible.leader.replicas",
        name => name,
    };
    ALL.iter().find(|s| s.name == name || s.alias == Some(name))
}

/// Returns the one name for all spellings that set the same value, such as `replicas` for `rf` and
/// `replication.factor`. Also knows [`CLIENT`] and [`VOTERS`].
pub fn canonical(name: &str) -> Option<&'static str> {
    match find(name) {
        Some(setting) if matches!(setting.kind, Kind::ReplicationFactor) => Some("replicas"),
        Some(setting) => Some(setting.name),
        None if is_client_library_setting(name) => Some(CLIENT),
        None => is_voters_setting(name).then_some(VOTERS),
    }
}

/// Whether a name is that of a setting, modelled or not.
pub(super) fn is_known(name: &str) -> bool {
    // The parser asks at every colon of a word, which may be as long as the script.
    const LONGEST_NAME: usize = 100;
    name.len() <= LONGEST_NAME && (canonical(name).is_some() || unmodelled::find(name).is_some())
}

pub(super) fn is_voters_setting(name: &str) -> bool {
    name.eq_ignore_ascii_case(VOTERS)
}

pub(super) fn is_client_library_setting(name: &str) -> bool {
    matches!(setting_name(name).as_str(), CLIENT | "client.defaults")
}

/// Sets one setting by name. `replicas` and `replication.factor` also set `brokers`.
/// `kafka.version` resets every `rule.` setting, except a `rule.controller` that differs from the
/// previous release's. A change can alter the defaults of other settings. A setting that was at its
/// old default then takes the new one.
pub fn set(settings: &mut Settings, name: &str, value: &str) -> Result<(), SettingError> {
    if is_client_library_setting(name) {
        return set_client(settings, value);
    }

    let setting = find(name).ok_or_else(|| unknown_setting(name))?;
    let changes_defaults = matches!(
        setting.name,
        "kafka.version" | "defaults" | "rule.controller" | IDEMPOTENCE
    );
    let baseline = changes_defaults.then(|| settings.baseline());

    setting
        .set(settings, value)
        .map_err(|expected| SettingError {
            instead: suggest_brokers(&expected, value),
            ..SettingError::new(value, expected)
        })?;
    // librdkafka treats `message.timeout.ms=0` as no timeout.
    if settings.delivery_timeout == Millis(0) && setting_name(name) == "message.timeout.ms" {
        settings.delivery_timeout = time::LONGEST;
    }

    if let Some(old) = baseline {
        settings.follow_baseline(&old);
    }
    Ok(())
}

fn set_client(settings: &mut Settings, id: &str) -> Result<(), SettingError> {
    let ids = || Client::ALL.iter().map(|client| client.id());
    let client = Client::from_id(id).ok_or_else(|| SettingError {
        instead: nearest(id, ids()).map(str::to_owned),
        ..SettingError::new(id, Expected::Words(ids().collect()))
    })?;
    client.apply(settings);
    Ok(())
}

fn unknown_setting(name: &str) -> SettingError {
    let names = ALL.iter().flat_map(|s| [Some(s.name), s.alias]).flatten();
    let instead = match setting_name(name).as_str() {
        "default.replication.factor" => Some("replication.factor"),
        _ if is_voters_setting(name) || unmodelled::find(name).is_some() => None,
        _ => nearest(name, names.chain([CLIENT, VOTERS])),
    };
    SettingError {
        instead: instead.map(str::to_owned),
        ..SettingError::new(name, Expected::SettingName)
    }
}

/// Suggests a correction when `brokers` is given a count instead of ids, such as
/// `replication.factor=3` for `brokers=3`.
fn suggest_brokers(expected: &Expected, value: &str) -> Option<String> {
    let count: u32 = value.parse().ok()?;
    if !matches!(expected, Expected::AllReplicas(_))
        || !(1..=MAX_BROKERS).contains(&(count as usize))
    {
        return None;
    }

    Some(if count as usize <= MAX_REPLICAS {
        format!("replication.factor={count}")
    } else {
        format!(
            "brokers={}",
            lists::print_brokers((1..=count).map(BrokerId))
        )
    })
}

/// Returns a setting's position in the order in which [`set_all`] applies settings. Names that set
/// the same value share a position.
fn rank(name: &str) -> Option<usize> {
    let position = |name| ALL.iter().position(|setting| setting.name == name);
    if is_client_library_setting(name) {
        // `client` must be applied after `kafka.version` and before the producer's settings. The
        // position of `replication.factor` in `ALL` is between them, and is free because that
        // setting is ranked as `replicas`.
        return position("replication.factor");
    }
    match find(name)?.name {
        "replication.factor" => position("replicas"),
        name => position(name),
    }
}

/// Applies several settings in canonical order. Each error has the index of its pair. A repeated
/// name is an error.
pub fn set_all(
    settings: &mut Settings,
    pairs: &[(&str, &str)],
) -> Result<(), Vec<(usize, SettingError)>> {
    let mut errors = Vec::new();
    // The rank and the index of each pair that names a known setting.
    let mut known: Vec<(usize, usize)> = Vec::new();
    for (place, (name, value)) in pairs.iter().enumerate() {
        match rank(name) {
            Some(index) if known.iter().any(|(i, _)| *i == index) => {
                errors.push((place, SettingError::new(name, Expected::Once)));
            }
            Some(index) => known.push((index, place)),
            // The name is unknown, so `set` only builds the error.
            None => errors.extend(set(settings, name, value).err().map(|e| (place, e))),
        }
    }

    known.sort();
    for (_, place) in known {
        if let Some((name, value)) = pairs.get(place) {
            errors.extend(set(settings, name, value).err().map(|e| (place, e)));
        }
    }

    errors.sort_by_cached_key(|error| error.0);
    if errors.is_empty() {
        Ok(())
    } else {
        Err(errors)
    }
}

/// The value of a setting as a script writes it, or `None` for an unknown name.
pub fn get(settings: &Settings, name: &str) -> Option<String> {
    find(name).map(|setting| setting.get(settings))
}

/// The settings that differ from the defaults of their version, in canonical order.
pub fn entries(settings: &Settings) -> Vec<(&'static str, String)> {
    let client = implicit_idempotence_client(settings, &settings.baseline());
    entries_with_client_library(settings, client)
}

/// Like [`entries`], but writes the given client library as `client=NAME` and omits the settings
/// that equal its defaults.
pub(super) fn entries_with_client_library(
    settings: &Settings,
    client: Option<Client>,
) -> Vec<(&'static str, String)> {
    let mut baseline = settings.baseline();
    if let Some(client) = client {
        client.apply(&mut baseline);
    }

    // The baseline has the chosen release and defaults. Reset them, so that they are listed too.
    let defaults = Settings {
        release: Version::DEFAULT.into(),
        defaults: Defaults::Lab,
        ..baseline
    };

    // By default the cluster's brokers are the replicas.
    let mut brokers = settings.replicas.clone();
    brokers.sort();
    let of_replicas = Settings {
        brokers,
        ..defaults.clone()
    };

    ALL.iter()
        .filter(|setting| !matches!(setting.kind, Kind::ReplicationFactor))
        .filter_map(|setting| {
            let compared = match setting.kind {
                Kind::Brokers => &of_replicas,
                _ => &defaults,
            };
            let value = setting.get(settings);
            // Explicit and default idempotence differ even when both are on: only the explicit one
            // conflicts with `acks=1`.
            let explicit = setting.name == IDEMPOTENCE && !settings.same_idempotence(compared);
            (explicit || value != setting.get(compared)).then_some((setting.name, value))
        })
        .chain(client.map(|client| (CLIENT, client.id().to_owned())))
        .collect()
}

/// Returns the `client` value to print if idempotence is on only because of a client library's
/// default. Printing `enable.idempotence=true` instead would change the meaning: Kafka rejects
/// explicit idempotence with `acks=1`.
fn implicit_idempotence_client(settings: &Settings, baseline: &Settings) -> Option<Client> {
    if !settings.idempotence_by_default || baseline.idempotence_by_default {
        return None;
    }
    Client::matching(settings)
        .into_iter()
        .chain(Client::ALL.iter().copied())
        .find(|client| client.defaults(settings.release).idempotence)
}
