//! Upgrades as remedies. A release is offered for a fix or a feature, never because its defaults differ or it lacks something.

use highwater_core::kafka::rules::{ControllerKind, Rules, Version};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Script, names};

use crate::trial::SettingsChange;

pub(super) const ELR: &str = "eligible.leader.replicas";
const VERSION: &str = "kafka.version";
const CONTROLLER: &str = "rule.controller";

/// The release lines after that of `settings`, oldest first.
pub(super) fn newer_releases(settings: &Settings) -> impl Iterator<Item = Version> {
    Version::ALL
        .into_iter()
        .filter(|version| *version > settings.version)
}

/// Returns the change to `version`. It names KRaft if the upgrade replaces ZooKeeper, which Kafka 4.0 removed.
pub(super) fn upgrade(script: &Script, version: Version) -> SettingsChange {
    let keeps_controller = version < Version::V4_0
        && script
            .named_settings()
            .iter()
            .any(|(name, _)| *name == CONTROLLER);
    let replaces_zookeeper = script.settings().rules.controller == ControllerKind::ZooKeeper
        && Rules::of(version).controller == ControllerKind::KRaft
        && !keeps_controller;
    let controller = replaces_zookeeper.then(|| (CONTROLLER, "kraft".to_owned()));
    controller
        .into_iter()
        .chain([(VERSION, version.to_string())])
        .collect()
}

pub(super) fn is_upgrade(change: &SettingsChange) -> bool {
    change.get(VERSION).is_some()
}

/// Returns the variations of `change` that must also prevent the harm if it includes an upgrade: the same with the run's
/// settings held fixed, on that release and on the newest.
pub(super) fn cross_checks(script: &Script, change: &SettingsChange) -> Vec<SettingsChange> {
    if !is_upgrade(change) {
        return Vec::new();
    }
    let newest = change.with(&upgrade(script, Version::LATEST));
    let mut checks = vec![
        holding_settings(script, &newest),
        holding_settings(script, change),
    ];
    checks.dedup();
    checks.retain(|check| check != change);
    checks
}

/// Extends `change` so that no other setting of `script` moves with the release.
fn holding_settings(script: &Script, change: &SettingsChange) -> SettingsChange {
    let (before, Some(changed)) = (script.settings(), change.apply(script)) else {
        return change.clone();
    };
    let settings = names::ALL
        .iter()
        .filter(|setting| !setting.name.starts_with("rule."));
    let moved = settings.filter(|setting| setting.get(before) != setting.get(changed.settings()));
    let mut held: SettingsChange = moved
        .map(|setting| (setting.name, setting.get(before)))
        .collect();
    // The lab requests ELR on every release, so an upgrade would turn it on unasked.
    if changed.settings().elr_enabled() && !before.elr_enabled() {
        held.set(ELR, "off");
    }
    held.with(change)
}
