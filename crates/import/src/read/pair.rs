//! Interprets one key and its value, whichever syntax they came from.

use super::context::Context;
use super::fields::{id, topic_name};
use super::image::Image;
use super::{client, mention, release};
use crate::entry::{Layer, Scope};
use crate::keys::{self, DEFAULT_REPLICATION_FACTOR, MIN_ISR, Owner, REPLICATION_FACTOR, UNCLEAN};
use crate::location::Location;
use crate::problem::Problem;
use crate::reading::{Format, Reading, TopicConfigs};

/// Keys that identify a broker's config even if it leaves every imported setting at its default.
const BROKER_SIGNATURES: [&str; 5] = [
    "broker.id",
    "node.id",
    "process.roles",
    "zookeeper.connect",
    "log.dirs",
];
const CLIENT_SIGNATURES: [&str; 2] = ["bootstrap.servers", "metadata.broker.list"];

/// Reads a pair, and returns the setting that it sets. `path` is the dotted key with its parents; `key` is as written.
pub fn read(
    path: &str,
    key: &str,
    value: &str,
    at: Location,
    context: &Context,
    reading: &mut Reading,
) -> Option<&'static str> {
    let value = value.trim_matches(['"', '\'']);
    let own_key = keys::dotted(key);
    let is_variable = key.contains('_') && !key.contains(char::is_lowercase);
    // A variable means the same whatever its service is called.
    let path = if is_variable { &own_key } else { path };
    let mut layer = context.layer.clone();
    release::read_setting(&own_key, value, at, reading);
    read_signature(&own_key, value, context, reading);
    client::read_framework(path, key, value, at, context.format, &mut layer, reading);
    reading.has_standard_client |=
        layer.spring_rank.is_some() || key.ends_with("bootstrap.servers");
    if key == "KAFKA_CREATE_TOPICS" {
        read_created_topics(value, at, context, reading);
    }

    if let Some(topic) = mention::component_topic(path) {
        reading.formats.insert(context.format);
        match value.parse::<i32>() {
            // -1 chooses the brokers' default.
            Ok(-1 | 3..) => {}
            Ok(1) => reading.warn(at, Problem::SingleReplica(topic.to_owned())),
            // Whether two replicas are enough depends on a min ISR that this file does not show.
            Ok(_) => reading.warn(at, Problem::NotUnderstood(REPLICATION_FACTOR.to_owned())),
            Err(_) => reading.warn(at, Problem::Unresolved(REPLICATION_FACTOR.to_owned())),
        }
        return None;
    }

    let image = context.image.filter(|_| is_variable);
    let Some((name, owner)) = find(path, &own_key, &layer) else {
        let name = mention::in_key(key)?.to_owned();
        let is_broker_variable = image.is_some() && key.starts_with("KAFKA_");
        reading.warn(
            at,
            if is_broker_variable {
                Problem::IgnoredKey(name)
            } else {
                Problem::NotUnderstood(name)
            },
        );
        return None;
    };
    let needs_exact_name = path.contains("spec.config") || path.contains("spec.kafka.config");
    let is_misspelt = (needs_exact_name && own_key == name && key != name)
        || key.contains("in.sync")
        || (key.starts_with("KAFKA_") && key.contains("IN_SYNC"));
    if is_misspelt
        || client::spring_ignores(path)
        || image.is_some_and(|image| owner != Owner::Broker || !image.maps(key, name))
    {
        // Brokers have a few settings with a client's name, such as `retry.backoff.ms`.
        if image.is_none() || owner == Owner::Broker || name == keys::ACKS {
            reading.formats.insert(context.format);
            reading.warn(at, Problem::IgnoredKey(name.to_owned()));
        }
        return None;
    }
    if layer.topic().is_some() && ![REPLICATION_FACTOR, MIN_ISR, UNCLEAN].contains(&name) {
        layer.scope = Scope::Static;
    }
    let is_respelt =
        context.format == Format::Properties && !is_variable && own_key == name && key != name;
    layer.unknown_to_broker = layer.scope == Scope::Static
        && owner == Owner::Broker
        && layer.spring_rank.is_none()
        && (is_respelt || (name == REPLICATION_FACTOR && (is_variable || key == name)));
    reading.has_client |= owner != Owner::Broker;
    reading.add_setting(context.format, at, layer, name, value);
    Some(name)
}

fn find(path: &str, own_key: &str, layer: &Layer) -> Option<(&'static str, Owner)> {
    if layer.topic().is_some() && [REPLICATION_FACTOR, "replicas", "replication"].contains(&own_key)
    {
        return Some((REPLICATION_FACTOR, Owner::Broker));
    }
    // A broker setting's full name is unambiguous under any parent.
    let by_own_key = || {
        keys::find(own_key)
            .filter(|(name, owner)| *owner == Owner::Broker && *name != REPLICATION_FACTOR)
    };
    keys::find(path).or_else(by_own_key)
}

fn read_signature(key: &str, value: &str, context: &Context, reading: &mut Reading) {
    let section = context.layer.section;
    let bare = key.trim_start_matches("kafka.").trim_start_matches("cfg.");
    let broker = BROKER_SIGNATURES
        .into_iter()
        .find(|signature| bare == *signature);
    let client = CLIENT_SIGNATURES
        .into_iter()
        .find(|signature| key.ends_with(signature));
    let Some(signature) = broker.or(client) else {
        return;
    };
    reading.formats.insert(context.format);
    reading.has_client |= client.is_some();
    if broker.is_some() {
        reading.broker_sections.insert(section);
    }
    if signature == "process.roles" && !value.contains("broker") {
        reading.containers.remove(&section);
    }
    if let Some(id) = id(value).filter(|_| signature.ends_with(".id")) {
        reading.add_broker(id);
    }
    if !reading.signatures.insert((section, signature)) {
        reading.joined_sections.insert(section);
    }
}

/// Reads `name:partitions:replicas,…`, which some images create at startup.
fn read_created_topics(list: &str, at: Location, context: &Context, reading: &mut Reading) {
    if matches!(context.image, Some(Image::Confluent | Image::Bitnami)) {
        return reading.warn(at, Problem::IgnoredKey(REPLICATION_FACTOR.to_owned()));
    }
    for topic in list
        .split([',', ' ', '\n'])
        .filter(|topic| topic.contains([':', '$']))
    {
        let mut fields = topic.split(':');
        let scope = reading.add_topic(fields.next().and_then(topic_name), TopicConfigs::Hidden);
        reading.add_setting(
            context.format,
            at,
            scope.into(),
            REPLICATION_FACTOR,
            fields.nth(1).unwrap_or(topic),
        );
    }
}

/// Applies what is known only after a whole section has been read: its profile, and whether it configures a broker.
pub fn apply_sections(reading: &mut Reading) {
    let mut entries = std::mem::take(&mut reading.entries);
    entries.retain_mut(|entry| {
        let layer = &mut entry.layer;
        if let Some(profile) = reading.profiles.of_section.get(&layer.section) {
            layer.profile = Some(profile.clone());
        }
        let is_ignored =
            layer.unknown_to_broker && reading.broker_sections.contains(&layer.section);
        if is_ignored {
            let name = if entry.name == REPLICATION_FACTOR {
                DEFAULT_REPLICATION_FACTOR
            } else {
                entry.name
            };
            reading.warn(entry.at, Problem::IgnoredKey(name.to_owned()));
        }
        !is_ignored
    });
    reading.entries = entries;
    add_container_defaults(reading);
}

/// A container that omits a setting disagrees with one that states it.
fn add_container_defaults(reading: &mut Reading) {
    for name in [DEFAULT_REPLICATION_FACTOR, MIN_ISR] {
        let mut omitting = reading.containers.clone();
        for entry in reading
            .entries
            .iter()
            .filter(|entry| entry.name == name && entry.layer.scope == Scope::Static)
        {
            omitting.remove(&entry.layer.section);
        }
        if omitting.len() < reading.containers.len()
            && !reading.unread_settings.contains(name)
            && let Some(at) = omitting.into_values().next()
        {
            reading.add_setting(Format::Yaml, at, Layer::default(), name, "1");
        }
    }
}
