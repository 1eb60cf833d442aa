//! Finds the Kafka release and controller type in prompts, image tags, logs and config keys.

use super::line::Line;
use crate::keys::{self, CONTROLLER, ELR, VERSION};
use crate::reading::{Format, Reading, Scope};

/// Keys that identify a Kafka config even if it leaves every imported setting at its default.
const SIGNATURES: [&str; 5] = [
    "bootstrap.servers",
    "process.roles",
    "zookeeper.connect",
    "broker.id",
    "log.dirs",
];

pub fn read(lines: &mut [Line], reading: &mut Reading) {
    for line in lines.iter().filter(|line| !line.text.is_empty()) {
        let mut hint = |scope, name, value: &str| reading.add_hint(line.at, scope, name, value);
        // kafka-topics.sh lost this option in 3.0. A leading `#` may be a root prompt.
        if line.text.contains("--zookeeper") && line.text.contains("kafka-topics") {
            hint(Scope::Inferred, VERSION, "2.8");
        }
        if line.is_comment() {
            continue;
        }
        if let Some(release) = release(line.text) {
            hint(Scope::Static, VERSION, &release);
        }
        let Some((key, value)) = line.text.split_once(['=', ':']) else {
            continue;
        };
        let (key, value) = (keys::dotted(key), value.trim().trim_matches(['"', '\'']));
        if key.ends_with("zookeeper.connect")
            && !value.is_empty()
            && !value.starts_with("null")
            && !value.starts_with("sensitive")
        {
            hint(Scope::Inferred, VERSION, "3.9");
            hint(Scope::Inferred, CONTROLLER, "zookeeper");
        } else if key.ends_with("inter.broker.protocol.version") {
            hint(Scope::Inferred, VERSION, leading_version(value));
        } else if line.text.contains("eligible.leader.replicas.version") {
            // A property, or a row of `kafka-features.sh describe`.
            let level = value
                .split_once("FinalizedVersionLevel:")
                .map_or(value, |(_, level)| level.trim());
            match leading_version(level) {
                "0" => hint(Scope::Static, ELR, "off"),
                "1" => hint(Scope::Static, ELR, "on"),
                _ => {}
            }
        }
        if SIGNATURES.iter().any(|signature| key.ends_with(signature)) {
            reading.signature = Some(if line.text.contains('=') {
                Format::Properties
            } else {
                Format::Yaml
            });
        }
    }
}

fn release(line: &str) -> Option<String> {
    let after = |marker| line.split_once(marker).map(|(_, rest)| rest);
    if let Some(tag) = ["cp-kafka:", "cp-server:", "confluent-local:"]
        .into_iter()
        .find_map(after)
    {
        return confluent_release(leading_version(tag));
    }
    let tag = [
        "Kafka version: ",
        "Kafka version : ",
        "/kafka:",
        "/kafka-native:",
        "kafka_",
    ]
    .into_iter()
    .find_map(after)?;
    // Archives put the Scala version first, and Strimzi's images their own.
    let tag = ["2.10-", "2.11-", "2.12-", "2.13-"]
        .iter()
        .find_map(|scala| tag.strip_prefix(scala))
        .unwrap_or(tag);
    let version = leading_version(
        tag.split_once("-kafka-")
            .map_or(tag, |(_, version)| version),
    );
    version.contains('.').then(|| version.to_owned())
}

/// The Kafka release in a Confluent Platform release.
fn confluent_release(version: &str) -> Option<String> {
    let mut parts = version
        .split('.')
        .map(|part| part.parse::<u8>().ok().map(u32::from));
    let (major, minor) = match (parts.next()??, parts.next()??) {
        (major @ (4 | 5), minor) => (major - 3, minor),
        (6, minor) => (2, minor + 6),
        (major @ 7.., minor) => (major - 4, minor),
        _ => return None,
    };
    Some(format!("{major}.{minor}"))
}

fn leading_version(text: &str) -> &str {
    text.split(|c: char| !c.is_ascii_digit() && c != '.')
        .next()
        .unwrap_or_default()
        .trim_end_matches('.')
}
