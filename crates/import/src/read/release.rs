//! Finds the brokers' release and controller type in prompts, logs and config keys.

use highwater_core::clients::Client;
use highwater_core::kafka::release::{Release, Version};
use highwater_core::kafka::settings::Acks;

use super::line::Line;
use crate::entry::Scope;
use crate::keys::{ACKS, CONTROLLER, ELR, VERSION};
use crate::location::Location;
use crate::parsed_input::ParsedInput;

pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    for line in lines.iter_mut().filter(|line| !line.text.is_empty()) {
        let Line { text, at, .. } = *line;
        let after = |marker| text.split_once(marker).map(|(_, rest)| rest);
        if line.is_comment() {
            continue;
        }

        if let Some(version) = after("Kafka version: ")
            .or(after("Kafka version : "))
            .map(leading_version)
        {
            read_logged_version(text, version, at, parsed);
            line.is_read = true;
        } else if let Some(version) = after("kafka_").and_then(strip_scala_version) {
            // The tools may be from another release than the brokers, so the version in a path
            // counts only on a line about a broker's config file, start script or log directory.
            if text.contains("server.properties")
                || text.contains("kafka-server-start")
                || text.contains("log.dir")
            {
                parsed.add_implied_setting(at, Scope::Static, VERSION, leading_version(version));
            }
        } else if let Some(level) =
            after("FinalizedVersionLevel:").map(|level| leading_version(level.trim()))
        {
            // A row of `kafka-features.sh describe`.
            if text.contains("eligible.leader.replicas.version") {
                read_elr(level, at, parsed);
            } else if text.contains("metadata.version") {
                let supported = after("SupportedMaxVersion:").unwrap_or_default();
                read_metadata_version(leading_version(supported.trim()), level, at, parsed);
            }
            line.text = "";
        }
    }
}

/// Reads the `version` from a line such as `INFO Kafka version: 3.9.1`.
fn read_logged_version(text: &str, version: &str, at: Location, parsed: &mut ParsedInput) {
    // Brokers and Java clients both log their version, but a broker's layout has the logger in
    // parentheses after it. A line without a logger is the user stating the brokers' release. A
    // client's version only gives its default `acks`.
    if text.trim_start().starts_with("Kafka version")
        || text.contains("AppInfoParser)")
        || is_from_strimzi_broker(text, version)
    {
        parsed.add_implied_setting(at, Scope::Static, VERSION, version);
    } else if let Some(release) = Release::parse(version) {
        let waits_for_all = Client::Java.defaults(release).acks == Acks::All;
        let acks = if waits_for_all { "all" } else { "1" };
        parsed.add_implied_setting(at, Scope::Inferred, ACKS, acks);
    }
}

/// Strimzi's brokers log `[main] AppInfoParser:125 - Kafka version: 4.1.0`. A client may use that
/// layout too, so a release whose producer defaults to `acks=1` still counts as a client's.
fn is_from_strimzi_broker(line: &str, version: &str) -> bool {
    line.contains("] AppInfoParser:") && Version::of_release(version) >= Some(Version::V3_0)
}

/// The release is the newest level that the binaries support. The finalized level stays older until
/// an operator raises it, and only decides which features are on.
fn read_metadata_version(supported: &str, finalized: &str, at: Location, parsed: &mut ParsedInput) {
    record_kraft_mode(at, parsed);
    if supported.contains('.') {
        parsed.add_implied_setting(at, Scope::Static, VERSION, supported);
    }
    read_finalized_metadata_version(finalized, at, parsed);
}

/// Records the metadata version in force, such as `3.9`. ELR needs at least 4.0, whatever the
/// brokers' release.
pub fn read_finalized_metadata_version(finalized: &str, at: Location, parsed: &mut ParsedInput) {
    if finalized.contains('.')
        && let Some(level) = Version::of_release(finalized)
    {
        parsed.protocol_version = parsed.protocol_version.into_iter().chain([level]).min();
        if level < Version::V4_0 {
            read_elr("0", at, parsed);
        }
    }
}

/// Records what a broker setting implies about the cluster: its protocol version, ZooKeeper or
/// KRaft mode, combined nodes, and ELR. `key` is normalized by `keys::dotted`.
pub fn read_setting(key: &str, value: &str, at: Location, parsed: &mut ParsedInput) {
    if key.ends_with("zookeeper.connect") && !["", "null"].contains(&value) {
        record_zookeeper_mode(at, parsed);
    } else if key.ends_with("inter.broker.protocol.version") {
        let versions = Version::of_release(leading_version(value)).into_iter();
        parsed.protocol_version = versions.chain(parsed.protocol_version).min();
    } else if key.ends_with("eligible.leader.replicas.version") {
        read_elr(value, at, parsed);
    } else if key.ends_with("process.roles") {
        parsed.quorum.has_combined_nodes |=
            value.contains("broker") && value.contains("controller");
        if value.contains("broker") || value.contains("controller") {
            record_kraft_mode(at, parsed);
        }
    } else if key.ends_with("controller.quorum.voters") && value.contains('@') {
        record_kraft_mode(at, parsed);
    }
}

/// Also guesses release 3.9, the last that supports ZooKeeper.
pub fn record_zookeeper_mode(at: Location, parsed: &mut ParsedInput) {
    parsed.add_implied_setting(at, Scope::Inferred, VERSION, "3.9");
    parsed.add_implied_setting(at, Scope::Inferred, CONTROLLER, "zookeeper");
}

pub fn record_kraft_mode(at: Location, parsed: &mut ParsedInput) {
    parsed.add_implied_setting(at, Scope::Inferred, CONTROLLER, "kraft");
}

fn read_elr(level: &str, at: Location, parsed: &mut ParsedInput) {
    match level {
        "0" => parsed.add_implied_setting(at, Scope::Static, ELR, "off"),
        "1" => parsed.add_implied_setting(at, Scope::Static, ELR, "on"),
        _ => {}
    }
}

/// Removes the Scala version from an archive's version, so `2.13-3.9.1` gives `3.9.1`. `None`
/// without that prefix.
pub fn strip_scala_version(name: &str) -> Option<&str> {
    ["2.10-", "2.11-", "2.12-", "2.13-"]
        .iter()
        .find_map(|scala| name.strip_prefix(scala))
}

/// The version number at the start of a text: `3.9-IV0` gives `3.9`. Empty if there is none.
pub fn leading_version(text: &str) -> &str {
    text.split(|c: char| !c.is_ascii_digit() && c != '.')
        .next()
        .unwrap_or_default()
        .trim_end_matches('.')
}
