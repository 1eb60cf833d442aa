//! Converts a script's setting names to Kafka's. Some, such as `voters`, exist only in scripts.

use highwater_core::clients::Client;
use highwater_summary::setting_names::ELR;

use crate::{Text, say};

/// Prefixes of script settings that Kafka does not have. `consumer.request.timeout.ms` is real, so
/// [`name`] handles it first.
const SIMULATOR_PREFIXES: [&str; 8] = [
    "rule.",
    "isr",
    "producer.metadata",
    "consumer.",
    "link.latency",
    "metadata.latency",
    "record.bytes",
    "settle",
];

/// Returns Kafka's name for a script setting, or a short description if Kafka has none. `name` must
/// not be an alias.
pub fn name(text: &Text, name: &str) -> String {
    match name {
        ELR => format!("{ELR}.version"),
        "consumer.request.timeout.ms" => say!(text, KafkaNameConsumerTimeout),
        "replication.factor" => say!(text, KafkaNameReplicationFactor),
        "replicas" => say!(text, KafkaNameReplicas),
        "brokers" => say!(text, KafkaNameBrokers),
        "voters" => say!(text, KafkaNameVoters),
        "kafka.version" => say!(text, KafkaNameVersion),
        "rule.controller" => say!(text, KafkaNameController),
        "client" => say!(text, ClientDefaults),
        _ if matches!(name, "defaults" | "fetch")
            || SIMULATOR_PREFIXES
                .iter()
                .any(|prefix| name.starts_with(prefix)) =>
        {
            say!(text, KafkaNameOfScript, name)
        }
        _ => name.to_owned(),
    }
}

/// The label of a setting's input field. The ELR field takes `on` or `off`, so it is labelled
/// "ELR": Kafka's `eligible.leader.replicas.version` would suggest a number.
pub fn label(text: &Text, script_name: &str) -> String {
    match script_name {
        ELR => "ELR".to_owned(),
        _ => name(text, script_name),
    }
}

/// A setting with its value in Kafka's terms, such as `acks=all`,
/// `eligible.leader.replicas.version=1` or "replication factor 3".
pub fn setting(text: &Text, script_name: &str, value: &str) -> String {
    let name = name(text, script_name);
    match (script_name, value) {
        (ELR, "on" | "true") => format!("{name}=1"),
        (ELR, "off" | "false") => format!("{name}=0"),
        ("kafka.version", _) => format!("Kafka {value}"),
        ("rule.controller", "kraft") => "KRaft".to_owned(),
        ("rule.controller", "zookeeper") => "ZooKeeper".to_owned(),
        ("client", _) => Client::from_id(value)
            .map_or(value, |client| client.name())
            .to_owned(),
        // Write "racks …" and not `broker.rack=…`, because the script lists every broker's rack and
        // Kafka takes only one.
        ("broker.rack", _) => format!("{} {value}", say!(text, KafkaNameRacks)),
        ("replication.factor" | "replicas" | "brokers" | "voters", _) => format!("{name} {value}"),
        _ => format!("{name}={value}"),
    }
}

/// Several settings in Kafka's terms, separated by commas.
pub fn settings<'a>(text: &Text, pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> String {
    let each = |(name, value)| setting(text, name, value);
    let labels: Vec<_> = pairs.into_iter().map(each).collect();
    labels.join(", ")
}
