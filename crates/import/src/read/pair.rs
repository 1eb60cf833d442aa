//! Interprets one key and its value, whichever syntax they came from.

use super::context::Context;
use super::fields::{id, topic_name};
use super::{client, mention, quorum, release, strimzi};
use crate::entry::{Layer, Scope};
use crate::keys::{
    self, BROKER_IDENTIFYING_KEYS, MIN_ISR, Owner, RACK, REPLICATION_FACTOR, UNCLEAN,
};
use crate::location::Location;
use crate::log_directory::{LogSetting, names_log_directory};
use crate::parsed_input::{ConfigVisibility, Format, ParsedInput};
use crate::problem::Problem;
use crate::software::{
    BITNAMI_IMAGE_3, BITNAMI_IMAGE_4, CONNECT_IMAGE, DEBEZIUM_IMAGE, InputKey, KAFKA, KeyUsage,
    STRIMZI, STRIMZI_CONNECT, Software, WURSTMEISTER_IMAGE, is_env_variable, join_dotted,
};
use crate::storage::ConfigKey;

const CLIENT_IDENTIFYING_KEYS: [&str; 2] = ["bootstrap.servers", "metadata.broker.list"];

/// Maps the start of a misspelt key to the broker setting that was probably meant.
const INTENDED_SETTING_BY_PREFIX: [(&str, &str); 7] = [
    ("offset", keys::OFFSETS_FACTOR),
    ("transaction", keys::TRANSACTIONS_FACTOR),
    ("default.", keys::DEFAULT_REPLICATION_FACTOR),
    ("replication.", keys::DEFAULT_REPLICATION_FACTOR),
    ("min", MIN_ISR),
    ("unclean.", UNCLEAN),
    ("controlled.", keys::CONTROLLED_SHUTDOWN),
];

struct Pair<'a> {
    /// The key's full path, including its parent keys, as words joined by dots.
    path: &'a str,
    /// The key as the input spells it.
    key: &'a str,
    value: &'a str,
    at: Location,
    context: &'a Context,
}

impl Pair<'_> {
    fn parent_path(&self) -> String {
        self.context.parent_path(self.path, self.key)
    }

    /// The key without a Quarkus profile or a Go or C# receiver: `%prod.acks` gives `acks`, and
    /// `config.Acks` gives `Acks`.
    fn bare_key(&self) -> &str {
        let profile = self
            .key
            .strip_prefix('%')
            .and_then(|key| key.split_once('.'));
        let field = self
            .key
            .rsplit_once('.')
            .filter(|(_, field)| ["Acks", "RequiredAcks", "EnableIdempotence"].contains(field));
        profile.or(field).map_or(self.key, |(_, key)| key)
    }

    /// Looks up whether the software in `context` reads or ignores this key, and records in
    /// `parsed` which software decided that, if any. `setting` is the setting that the key names or
    /// resembles.
    fn resolve_and_record_usage(
        &self,
        setting: &str,
        owner: Owner,
        parsed: &mut ParsedInput,
    ) -> KeyUsage {
        let (usage, software) = self.context.key_usage(&InputKey {
            parent: &self.parent_path(),
            text: self.bare_key(),
            setting,
            is_for_client: owner != Owner::Broker,
        });
        if let Some(software) = software {
            parsed.add_software(software);
        }
        usage
    }

    /// Whether the pair shows a Java or librdkafka client, whose default `acks` is known.
    fn shows_standard_client(&self, layer: &Layer, parsed: &mut ParsedInput) -> bool {
        (layer.spring_rank.is_some() && self.is_spring_property())
            || self.context.is_software(&STRIMZI_CONNECT)
            || self.context.is_software(&CONNECT_IMAGE)
            || (self.key.ends_with("bootstrap.servers")
                && self.resolve_and_record_usage("bootstrap.servers", Owner::Producer, parsed)
                    == KeyUsage::Read)
    }

    /// Whether the key is a `spring.*` property, in a place from which Spring reads it.
    fn is_spring_property(&self) -> bool {
        let parent = self.parent_path();
        let parent = self.context.application_parent_path(&parent, self.key);
        parent.is_some_and(|parent| {
            join_dotted(parent, &keys::dotted(self.key)).starts_with("spring.")
        })
    }
}

/// Reads a pair, and returns the setting that it sets. `path` is the dotted key with its parents;
/// `key` is as written.
pub fn read(
    path: &str,
    key: &str,
    value: &str,
    at: Location,
    context: &Context,
    parsed: &mut ParsedInput,
) -> Option<&'static str> {
    let value = value.trim_matches(['"', '\'']);
    let own_key = keys::dotted(key);
    let pair = Pair {
        path,
        key,
        value,
        at,
        context,
    };

    if names_log_directory(key, value) {
        read_log_directory(&pair, parsed);
    }
    if check_forbidden_key(&pair, parsed) == KeyUsage::Ignored {
        return None;
    }

    // An environment variable's parents, such as its service's name, do not change its meaning.
    let path = if is_env_variable(key) { &own_key } else { path };
    let mut layer = context.layer.clone();
    release::read_setting(&own_key, value, at, parsed);
    if context.is_software(&BITNAMI_IMAGE_3) || context.is_software(&BITNAMI_IMAGE_4) {
        quorum::read_bitnami_variable(&own_key, value, at, context, parsed);
    }
    if quorum::read_bootstrap_controllers(&own_key, value, at, parsed) {
        return None;
    }

    read_identifying_key(&own_key, &pair, parsed);
    if own_key.ends_with(keys::AUTO_CREATE_TOPICS) {
        read_auto_create_topics(&pair, parsed);
    }
    client::read_framework(path, key, value, at, context, &mut layer, parsed);
    if !parsed.has_standard_client {
        parsed.has_standard_client = pair.shows_standard_client(&layer, parsed);
    }

    if key == "KAFKA_CREATE_TOPICS"
        || (key == "CREATE_TOPICS" && context.is_software(&DEBEZIUM_IMAGE))
    {
        read_create_topics_variable(&pair, parsed);
    }

    if let Some(topic) = mention::component_topic(path) {
        parsed.formats.insert(context.format);
        check_component_factor(topic, value, at, parsed);
        return None;
    }
    read_setting(path, &own_key, &pair, layer, parsed)
}

/// Keeps a config file's key for the check of storage, and warns about one that the check never sees.
fn read_log_directory(pair: &Pair, parsed: &mut ParsedInput) {
    let Pair {
        key, at, context, ..
    } = *pair;
    if context.is_software(&KAFKA) && context.key_root.prefix.is_none() {
        let keys = parsed.storage.config_keys.entry(context.layer.section);
        keys.or_default().push(ConfigKey {
            at,
            setting: LogSetting::from_key(key),
            value: pair.value.to_owned(),
        });
    } else if !context.is_software(&KAFKA)
        && context.software.is_some_and(Software::runs_nodes)
        && context.log_variables.iter().all(|(name, _)| *name != key)
    {
        parsed.warn(at, Problem::UnusedLogDirectory);
    }
}

/// Warns about a setting that Strimzi removes, or may remove, from the brokers' config.
fn check_forbidden_key(pair: &Pair, parsed: &mut ParsedInput) -> KeyUsage {
    let Pair {
        key, at, context, ..
    } = *pair;
    let is_forbidden = context.is_software(&STRIMZI)
        && strimzi::is_forbidden(key)
        && STRIMZI.expects_config_at(&pair.parent_path());
    if !is_forbidden {
        return KeyUsage::Read;
    }

    if strimzi::BROKER_TIMEOUTS.contains(&key) {
        if context.strimzi_timeouts != KeyUsage::Read {
            parsed.warn(at, Problem::NeedsNewerStrimzi(key.to_owned()));
        }
        return context.strimzi_timeouts;
    }
    if key == RACK || keys::find(key).is_some() {
        parsed.warn(at, Problem::IgnoredKey(key.to_owned()));
    }
    KeyUsage::Ignored
}

/// Warns about the replication factor of a component's topic, such as Connect's `config.storage`.
fn check_component_factor(topic: &str, value: &str, at: Location, parsed: &mut ParsedInput) {
    match value.parse::<i32>() {
        // A replication factor of -1 selects the brokers' default, and 3 or more needs no warning.
        Ok(-1 | 3..) => {}
        Ok(1) => parsed.warn(at, Problem::SingleReplica(topic.to_owned())),
        // Whether two replicas are enough depends on a min ISR that this file does not show.
        Ok(_) => parsed.warn(at, Problem::NotUnderstood(REPLICATION_FACTOR.to_owned())),
        Err(_) => parsed.warn(at, Problem::Unresolved(REPLICATION_FACTOR.to_owned())),
    }
}

/// Records the setting that a pair sets and returns its name, or warns if the key has no effect.
/// `own_key` is the dotted key without its parents.
fn read_setting(
    path: &str,
    own_key: &str,
    pair: &Pair,
    mut layer: Layer,
    parsed: &mut ParsedInput,
) -> Option<&'static str> {
    let Pair {
        key,
        value,
        at,
        context,
        ..
    } = *pair;
    let Some((name, owner)) = find_setting(path, own_key, &layer) else {
        warn_lookalike_key(mention::in_key(key)?, own_key, pair, parsed);
        return None;
    };

    let usage = pair.resolve_and_record_usage(name, owner, parsed);
    // An operator passes these maps to Kafka as they are, so `minInsyncReplicas` has no effect.
    let needs_exact_name = path.contains("spec.config") || path.contains("spec.kafka.config");
    let is_misspelt = (needs_exact_name && own_key == name && key != name)
        || key.contains("in.sync")
        || (key.starts_with("KAFKA_") && key.contains("IN_SYNC"));
    if is_misspelt || client::is_ignored_by_spring(path) || usage == KeyUsage::Ignored {
        // Do not warn if the software ignores a client setting such as `retry.backoff.ms`, because
        // brokers have settings of the same name and the key may be meant for them. `acks` is never
        // a broker setting, so it does get a warning.
        if usage != KeyUsage::Ignored || owner == Owner::Broker || name == keys::ACKS {
            parsed.formats.insert(context.format);
            let problem = if path.starts_with("spring.") {
                Problem::IgnoredClientKey(name.to_owned())
            } else {
                Problem::IgnoredKey(name.to_owned())
            };
            parsed.warn(at, problem);
        }
        return None;
    }

    // Of the imported settings, only these three can differ between topics.
    if layer.topic().is_some() && ![REPLICATION_FACTOR, MIN_ISR, UNCLEAN].contains(&name) {
        layer.scope = Scope::Static;
    }
    let is_env_variable = is_env_variable(key);
    let is_other_spelling =
        context.format == Format::Properties && !is_env_variable && own_key == name && key != name;
    // A broker needs the exact spelling, and has `default.replication.factor` instead of
    // `replication.factor`. The value is dropped later if this section proves to be a broker's.
    layer.is_ignored_by_broker = layer.scope == Scope::Static
        && owner == Owner::Broker
        && layer.spring_rank.is_none()
        && (is_other_spelling || (name == REPLICATION_FACTOR && (is_env_variable || key == name)));
    layer.is_unverified |= usage == KeyUsage::Unknown;

    parsed.has_client |= owner != Owner::Broker;
    parsed.add_setting(context.format, at, layer, name, value);
    Some(name)
}

/// Warns about a key that only resembles the setting `name`. If the warning depends on whether the
/// file turns out to be a broker's config, the key is queued in [`ParsedInput::lookalike_keys`]
/// instead.
fn warn_lookalike_key(name: &'static str, own_key: &str, pair: &Pair, parsed: &mut ParsedInput) {
    let Pair { context, at, .. } = *pair;
    let prefix = INTENDED_SETTING_BY_PREFIX
        .into_iter()
        .find(|(prefix, _)| own_key.starts_with(prefix) && context.layer.topic().is_none());
    let intended = mention::misspelt_setting(pair.key).or(prefix.map(|(_, intended)| intended));
    let is_passed_on = context
        .software
        .is_some_and(|software| software.expects_config_at(&pair.parent_path()));

    if pair.key.starts_with("KAFKA_")
        && pair.resolve_and_record_usage(name, Owner::Broker, parsed) == KeyUsage::Ignored
    {
        parsed.warn(at, Problem::IgnoredKey(name.to_owned()));
    } else if let Some(intended) = intended
        && name != keys::ACKS
        && is_passed_on
        && !is_env_variable(pair.key)
    {
        if context.is_software(&KAFKA) {
            parsed
                .lookalike_keys
                .push((context.layer.section, at, intended));
        } else {
            parsed.warn(at, Problem::IgnoredKey(intended.to_owned()));
        }
    } else {
        parsed.warn(at, Problem::NotUnderstood(name.to_owned()));
    }
}

fn find_setting(path: &str, own_key: &str, layer: &Layer) -> Option<(&'static str, Owner)> {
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

/// Reads a key that shows whose config this is, such as `broker.id`, `broker.rack` or
/// `bootstrap.servers`. A second `broker.id` in one section, for example, means that several files
/// were pasted together.
fn read_identifying_key(key: &str, pair: &Pair, parsed: &mut ParsedInput) {
    let Pair {
        value, context, at, ..
    } = *pair;
    let section = context.layer.section;
    let bare = key.trim_start_matches("kafka.").trim_start_matches("cfg.");

    if bare == RACK {
        read_rack(pair, parsed);
    }

    let broker = BROKER_IDENTIFYING_KEYS
        .into_iter()
        .find(|signature| bare == *signature);
    let client = CLIENT_IDENTIFYING_KEYS
        .into_iter()
        .find(|signature| key.ends_with(signature));
    let Some(signature) = broker.or(client) else {
        return;
    };

    parsed.formats.insert(context.format);
    parsed.has_client |= client.is_some();
    if broker.is_some() {
        match pair.resolve_and_record_usage(signature, Owner::Broker, parsed) {
            KeyUsage::Read if context.is_software(&KAFKA) => {
                parsed.broker_files.insert(section);
                parsed.broker_sections.insert(section);
            }
            // Tools and old clients have `zookeeper.connect` too, so it does not imply an unknown
            // broker.
            KeyUsage::Unknown if signature == "zookeeper.connect" => {}
            // An empty or computed value suggests a startup script rather than a config.
            KeyUsage::Unknown if value.is_empty() || value.contains('$') => {}
            // Count `KAFKA_NODE_ID` or `node.id` as a broker, but not `NODE_ID` or `brokerId`,
            // which other programs use.
            KeyUsage::Unknown if bare != key || pair.key == signature => {
                parsed.add_unknown_software(at);
            }
            _ => {}
        }
    }

    if signature == "process.roles" {
        parsed.quorum.roles.add_configured(section, value);
        if value.contains("controller") && !value.contains("broker") {
            parsed.controllers.insert(section, at);
        }
    }
    if signature.ends_with(".id")
        && let Some(id) = id(value)
    {
        parsed.add_broker(id);
        parsed.racks.add_node_id(section, id);
        parsed.quorum.roles.add_node_id(section, id);
    }
    let count = parsed.signatures.entry((section, signature)).or_default();
    *count += 1;
    if *count > 1 {
        parsed.concatenated_sections.insert(section);
    }
}

fn read_auto_create_topics(pair: &Pair, parsed: &mut ParsedInput) {
    let usage = pair.resolve_and_record_usage(keys::AUTO_CREATE_TOPICS, Owner::Broker, parsed);
    if usage != KeyUsage::Ignored {
        let context = pair.context;
        let section = context.broker_section.unwrap_or(context.layer.section);
        let broker = (usage == KeyUsage::Read).then_some(section);
        parsed.auto_creation.add(pair.value, broker);
    }
}

fn read_rack(pair: &Pair, parsed: &mut ParsedInput) {
    let usage = pair.resolve_and_record_usage(RACK, Owner::Broker, parsed);
    if usage == KeyUsage::Ignored {
        return;
    }

    parsed.formats.insert(pair.context.format);
    if usage == KeyUsage::Unknown {
        parsed.unverified_rack.get_or_insert(pair.at);
    }
    parsed
        .racks
        .add_configured(pair.context.layer.section, pair.value);
}

/// Reads `name:partitions:replicas,…`, the list of topics that wurstmeister's and Debezium's images
/// create at startup.
fn read_create_topics_variable(pair: &Pair, parsed: &mut ParsedInput) {
    let Pair {
        value: list,
        context,
        at,
        ..
    } = *pair;
    let is_read = context.is_software(&WURSTMEISTER_IMAGE) || pair.key == "CREATE_TOPICS";
    if !is_read
        && pair.resolve_and_record_usage(REPLICATION_FACTOR, Owner::Broker, parsed)
            == KeyUsage::Ignored
    {
        return parsed.warn(at, Problem::IgnoredKey(REPLICATION_FACTOR.to_owned()));
    }

    for topic in list
        .split([',', ' ', '\n'])
        .filter(|topic| topic.contains([':', '$']))
    {
        let mut fields = topic.split(':');
        let scope = parsed.add_topic(fields.next().and_then(topic_name), ConfigVisibility::Hidden);
        parsed.add_setting(
            context.format,
            at,
            Layer {
                is_unverified: !is_read,
                ..scope.into()
            },
            REPLICATION_FACTOR,
            fields.nth(1).unwrap_or(topic),
        );
    }
}
