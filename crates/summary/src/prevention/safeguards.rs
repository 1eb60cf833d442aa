//! The catalogue of Kafka's safeguards. Prevented by, What if and My cluster all pick from it.
//!
//! The list is short on purpose: a search over every setting finds changes that help one run by
//! accident.

use highwater_core::clients::Client;
use highwater_core::clients::UNLIMITED_RETRIES;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::rules::ControllerKind;
use highwater_core::kafka::settings::{Acks, OffsetReset};
use highwater_core::scenario::Script;
use highwater_core::scenario::notices::invalid_configs;

use super::release;
use crate::setting_names::{
    ACKS, CONTROLLER, DELIVERY_TIMEOUT, ELR, IDEMPOTENCE, MAX_IN_FLIGHT, MIN_ISR,
    REPLICATION_FACTOR, REQUEST_TIMEOUT, RETRIES, UNCLEAN,
};
use crate::trial::{SettingsChange, config_steps};

/// A setting or feature of Kafka that protects records or availability.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Safeguard {
    AcksAll,
    /// At least this `min.insync.replicas`.
    MinIsr(u32),
    NoUncleanElection,
    /// ELR, with KRaft and the release that it needs.
    Elr,
    /// Idempotence, with the `acks`, `retries`, in-flight limit and release that it needs.
    Idempotence,
    /// As many `retries` as the Java client has by default.
    Retries,
    /// At least this `delivery.timeout.ms`.
    DeliveryTimeout(Millis),
    /// At least this `request.timeout.ms`.
    RequestTimeout(Millis),
    /// `auto.offset.reset=earliest`.
    ResetToEarliest,
    /// At least this many replicas, on any brokers. [`reassignment`](super::reassignment) chooses
    /// the brokers.
    ReplicationFactor(usize),
}

impl Safeguard {
    /// The change that puts the safeguard into effect. `None` if `script` has it throughout, or
    /// cannot have it.
    pub fn change(self, script: &Script) -> Option<SettingsChange> {
        let settings = script.settings();
        match self {
            Safeguard::AcksAll => {
                (settings.acks != Acks::All).then(|| SettingsChange::of(ACKS, "all"))
            }
            Safeguard::MinIsr(min) => config_steps::min_isr_values(script)
                .any(|value| value < min)
                .then(|| SettingsChange::of(MIN_ISR, min)),
            Safeguard::NoUncleanElection => config_steps::unclean_values(script)
                .any(|is_on| is_on)
                .then(|| SettingsChange::of(UNCLEAN, false)),
            Safeguard::Elr => elr(script),
            Safeguard::Idempotence => idempotence(script),
            Safeguard::Retries => (settings.retries < UNLIMITED_RETRIES)
                .then(|| SettingsChange::of(RETRIES, UNLIMITED_RETRIES)),
            Safeguard::DeliveryTimeout(timeout) => delivery_timeout(script, timeout),
            Safeguard::RequestTimeout(timeout) => (timeout > settings.request_timeout)
                .then(|| SettingsChange::of(REQUEST_TIMEOUT, timeout.0)),
            Safeguard::ResetToEarliest => (settings.auto_offset_reset != OffsetReset::Earliest)
                .then(|| SettingsChange::of("auto.offset.reset", "earliest")),
            Safeguard::ReplicationFactor(factor) => (settings.replicas.len() < factor)
                .then(|| SettingsChange::of(REPLICATION_FACTOR, factor)),
        }
    }
}

fn elr(script: &Script) -> Option<SettingsChange> {
    let settings = script.settings();
    if settings.elr_enabled() {
        return None;
    }

    let mut change = SettingsChange::of(ELR, "on");
    if settings.rules.controller == ControllerKind::ZooKeeper {
        change.set(CONTROLLER, "kraft");
    }
    Some(change.with(&release::upgrade_for_elr(script)?))
}

fn idempotence(script: &Script) -> Option<SettingsChange> {
    let settings = script.settings();
    if settings.idempotence_in_force() {
        return None;
    }

    let upgrade = release::upgrade_for_idempotence(script)?;
    let limit = upgrade
        .apply(script)?
        .settings()
        .idempotent_in_flight_limit();

    let mut change = SettingsChange::of(IDEMPOTENCE, true);
    if settings.acks != Acks::All {
        change.set(ACKS, "all");
    }
    if settings.retries == 0 {
        change.set(RETRIES, 1);
    }
    if settings.max_in_flight > limit {
        change.set(MAX_IN_FLIGHT, limit);
    }
    Some(change.with(&upgrade))
}

fn delivery_timeout(script: &Script, timeout: Millis) -> Option<SettingsChange> {
    let settings = script.settings();
    let client_has_it = script.client().is_none_or(|client| {
        let defaults = client.defaults(settings.release);
        defaults.delivery_timeout.is_some()
    });
    // The producer requires it to cover `request.timeout.ms` and `linger.ms`.
    let is_longer = timeout > settings.delivery_timeout.max(settings.request_timeout);
    (settings.rules.delivery_timeout && client_has_it && is_longer)
        .then(|| SettingsChange::of(DELIVERY_TIMEOUT, timeout.0))
}

/// The settings that a change from `before` to `after` also needs, so that Kafka rejects no further
/// combination: none, or those that the producer enforces since Kafka 4.0, which are an in-flight
/// limit and a delivery timeout that covers `linger.ms`. `None` if that is not enough.
pub fn required_for_startup(before: &Script, after: &Script) -> Option<SettingsChange> {
    let known = invalid_configs(before.scenario(), Client::Java);
    let is_accepted = |change: &SettingsChange| {
        change.apply(after).is_some_and(|changed| {
            let found = invalid_configs(changed.scenario(), Client::Java);
            found.iter().all(|config| known.contains(config))
        })
    };

    let limit = after.settings().idempotent_in_flight_limit();
    let in_flight = SettingsChange::of(MAX_IN_FLIGHT, limit);
    let timeout = after.settings().request_timeout.plus(Millis(1_000));
    let delivery = SettingsChange::of(DELIVERY_TIMEOUT, timeout.0);
    let both = in_flight.with(&delivery);
    [SettingsChange::default(), in_flight, delivery, both]
        .into_iter()
        .find(is_accepted)
}
