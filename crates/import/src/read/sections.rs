//! Adjusts the recorded settings after all sources are read, when each section's profile, roles and
//! software are known.
//!
//! A section is a part of the input that configures one thing: a file, a YAML document or a
//! container.

use std::collections::BTreeSet;
use std::mem::take;

use super::mention;
use crate::entry::Scope;
use crate::keys::{
    self, DEFAULT_REPLICATION_FACTOR, IDEMPOTENCE, NEW_TOPIC_DEFAULT_KEYS, REPLICATION_FACTOR,
};
use crate::parsed_input::ParsedInput;
use crate::problem::Problem;

pub fn finalize_entries(parsed: &mut ParsedInput) {
    assign_profiles_and_drop_ignored(parsed);
    warn_about_lookalike_keys(parsed);
    record_unknown_software(parsed);
    for name in NEW_TOPIC_DEFAULT_KEYS {
        add_default_where_omitted(name, parsed);
    }
}

fn assign_profiles_and_drop_ignored(parsed: &mut ParsedInput) {
    let mut entries = take(&mut parsed.entries);
    entries.retain_mut(|entry| {
        let layer = &mut entry.layer;
        if let Some(profile) = parsed.profiles.by_section.get(&layer.section) {
            layer.profile = Some(profile.clone());
        }

        let is_ignored =
            layer.is_ignored_by_broker && parsed.broker_sections.contains(&layer.section);
        if is_ignored {
            // The warning names the key that a broker would have read.
            let name = if entry.name == REPLICATION_FACTOR {
                DEFAULT_REPLICATION_FACTOR
            } else {
                entry.name
            };
            parsed.warn(entry.at, Problem::IgnoredKey(name.to_owned()));
        }

        // A dedicated controller serves no clients and creates no internal topics, so drop its
        // image's defaults for settings such as `offsets.topic.replication.factor`.
        let is_unused = layer.scope == Scope::SoftwareDefault
            && keys::is_outside_model(entry.name)
            && parsed.controllers.contains_key(&layer.section);
        !is_ignored && !is_unused
    });
    parsed.entries = entries;
}

fn warn_about_lookalike_keys(parsed: &mut ParsedInput) {
    for (section, at, name) in take(&mut parsed.lookalike_keys) {
        let problem = if parsed.broker_sections.contains(&section) {
            Problem::IgnoredKey(name.to_owned())
        } else {
            Problem::NotUnderstood(mention::in_key(name).unwrap_or(name).to_owned())
        };
        parsed.warn(at, problem);
    }
}

/// Records where the input's config may not reach Kafka, such as a `server.properties` that an
/// unknown image may ignore. Also warns if a container seems to mount a config file that the input
/// lacks.
fn record_unknown_software(parsed: &mut ParsedInput) {
    let unverified = parsed.entries.iter().find(|entry| {
        entry.layer.is_unverified && (keys::affects_answer(entry.name) || entry.name == IDEMPOTENCE)
    });
    if let Some(entry) = unverified {
        parsed.add_unknown_software(entry.at);
    }

    if !parsed.has_known_image {
        if !parsed.broker_files.is_empty()
            && let Some(at) = parsed.unknown_stateful_set
        {
            parsed.add_unknown_software(at);
        } else if parsed.has_config_map_properties
            && let Some(at) = parsed.unknown_workload
        {
            parsed.add_unknown_software(at);
        }
    }

    if parsed.broker_files.is_empty()
        && let Some(at) = parsed.mounted_config
    {
        parsed.warn(at, Problem::MountedConfig);
    }
    if let Some(at) = parsed.ignored_config {
        let is_in_input = !parsed.broker_files.is_empty();
        parsed.warn(at, Problem::IgnoredConfig { is_in_input });
    }
}

/// Accounts for a dedicated controller or a container that omits `name` while another node or a
/// file sets it, by adding Kafka's default of 1. A `KRaftController` resource's default is unknown,
/// so an omission there marks the setting as unread.
fn add_default_where_omitted(name: &'static str, parsed: &mut ParsedInput) {
    let stated = parsed
        .entries
        .iter()
        .filter(|entry| entry.name == name && entry.layer.scope == Scope::Static);
    let stating: BTreeSet<_> = stated.map(|entry| entry.layer.section).collect();
    if stating.is_empty() || parsed.unread_settings.contains(name) {
        return;
    }
    if let Some(&at) = parsed.controller_omissions.get(name) {
        parsed.unread_settings.insert(name.to_owned());
        return parsed.warn(at, Problem::ControllerOmits(name.to_owned()));
    }

    let controller = parsed.controllers.iter().find(|(section, _)| {
        !stating.contains(section) && parsed.broker_sections.contains(section)
    });
    if let Some((_, &at)) = controller {
        parsed.warn(at, Problem::ControllerOmits(name.to_owned()));
        parsed.add_kafka_default(at, name, "1");
        return;
    }

    let mut containers = parsed.containers.iter();
    if let Some((_, &at)) = containers.find(|(section, _)| !stating.contains(section)) {
        parsed.add_kafka_default(at, name, "1");
    }
}
