//! Adjusts the recorded settings after all sources are read, when each section's profile, roles and software are known.

use std::collections::BTreeSet;
use std::mem::take;

use super::mention;
use crate::entry::Scope;
use crate::keys::{
    self, DEFAULT_REPLICATION_FACTOR, IDEMPOTENCE, NEW_TOPIC_DEFAULT_KEYS, REPLICATION_FACTOR,
};
use crate::problem::Problem;
use crate::reading::Reading;

pub fn finalize_entries(reading: &mut Reading) {
    assign_profiles_and_drop_ignored(reading);
    record_unknown_software(reading);
    for name in NEW_TOPIC_DEFAULT_KEYS {
        add_default_where_omitted(name, reading);
    }
}

fn assign_profiles_and_drop_ignored(reading: &mut Reading) {
    let mut entries = take(&mut reading.entries);
    entries.retain_mut(|entry| {
        let layer = &mut entry.layer;
        if let Some(profile) = reading.profiles.by_section.get(&layer.section) {
            layer.profile = Some(profile.clone());
        }
        let is_ignored =
            layer.is_ignored_by_broker && reading.broker_sections.contains(&layer.section);
        if is_ignored {
            let name = if entry.name == REPLICATION_FACTOR {
                DEFAULT_REPLICATION_FACTOR
            } else {
                entry.name
            };
            reading.warn(entry.at, Problem::IgnoredKey(name.to_owned()));
        }
        // A dedicated controller serves no clients and creates no internal topics, so drop its image's defaults for settings such
        // as `offsets.topic.replication.factor`.
        let is_unused = layer.scope == Scope::SoftwareDefault
            && keys::is_outside_model(entry.name)
            && reading.controllers.contains_key(&layer.section);
        !is_ignored && !is_unused
    });
    reading.entries = entries;

    for (section, at, name) in take(&mut reading.lookalike_keys) {
        let problem = if reading.broker_sections.contains(&section) {
            Problem::IgnoredKey(name.to_owned())
        } else {
            Problem::NotUnderstood(mention::in_key(name).unwrap_or(name).to_owned())
        };
        reading.warn(at, problem);
    }
}

/// Records where the input's config may not reach Kafka, such as a `server.properties` that an unknown image may ignore. Also
/// warns if a container seems to mount a config file that the input lacks.
fn record_unknown_software(reading: &mut Reading) {
    let unverified = reading.entries.iter().find(|entry| {
        entry.layer.is_unverified && (keys::affects_answer(entry.name) || entry.name == IDEMPOTENCE)
    });
    let unknown_file_consumer = reading
        .unknown_stateful_set
        .filter(|_| reading.has_broker_file)
        .or(reading
            .unknown_workload
            .filter(|_| reading.has_config_map_properties))
        .filter(|_| !reading.has_known_image);
    let unverified = unverified.map(|entry| entry.at);
    for at in unverified.into_iter().chain(unknown_file_consumer) {
        reading.add_unknown_software(at);
    }
    if let Some(at) = reading.mounted_config.filter(|_| !reading.has_broker_file) {
        reading.warn(at, Problem::MountedConfig);
    }
}

/// Accounts for a dedicated controller or a container that omits `name` while another node sets it, by adding Kafka's default of
/// 1. A `KRaftController` resource's default is unknown, so an omission there marks the setting as unread.
fn add_default_where_omitted(name: &'static str, reading: &mut Reading) {
    let entries = reading.entries.iter();
    let stated = entries.filter(|entry| entry.name == name && entry.layer.scope == Scope::Static);
    let stating: BTreeSet<_> = stated.map(|entry| entry.layer.section).collect();
    if stating.is_empty() || reading.unread_settings.contains(name) {
        return;
    }
    if let Some(&at) = reading.controller_omissions.get(name) {
        reading.unread_settings.insert(name.to_owned());
        return reading.warn(at, Problem::ControllerOmits(name.to_owned()));
    }
    let controller = reading.controllers.iter().find(|(section, _)| {
        !stating.contains(section) && reading.broker_sections.contains(section)
    });
    let containers = || reading.containers.iter();
    let container = containers()
        .find(|(section, _)| !stating.contains(section))
        .filter(|_| containers().any(|(section, _)| stating.contains(section)));
    let is_controller = controller.is_some();
    if let Some((_, &at)) = controller.or(container) {
        if is_controller {
            reading.warn(at, Problem::ControllerOmits(name.to_owned()));
        }
        reading.add_kafka_default(at, name, "1");
    }
}
