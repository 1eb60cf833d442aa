//! Converts a script's `config` to settings.

use std::collections::BTreeMap;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::settings::{FetchMode, ProducerMetadata, Settings};
use highwater_core::scenario::names;
use serde_json::Value;

use super::broker;
use super::words;

/// The keys that `config` accepts.
const CONFIG: &[&str] = &[
    "replicas",
    "truncate_by",
    "min_isr",
    "unclean",
    "elr",
    "fetch",
    "lag_ms",
    "session_ms",
    "request_timeout_ms",
    "replica_fetch_wait_max_ms",
    "network_ms",
    "broker_epoch_check",
    "version",
    "idempotent",
    "isr_check_ticks_at",
    "replica_selector",
];

/// The settings of a run. An unknown key is an error.
pub(super) fn settings(
    config: &Value,
    brokers: &BTreeMap<String, BrokerId>,
    steps: &[Value],
) -> Result<Settings, String> {
    let mut settings = Settings {
        elr: false,
        retries: 0,
        // A send fails at once if there is no leader.
        producer_metadata: ProducerMetadata::Fresh,
        ..Settings::default()
    };
    let set = |settings: &mut Settings, name: &str, value: &str| {
        names::set(settings, name, value).map_err(|e| e.to_string())
    };
    let version = config["version"].as_str().unwrap_or("4.4");
    // `3.7+` and `>=3.7` select the newest release.
    let version = match version.strip_prefix("<=") {
        Some(last) => last,
        None if version.ends_with('+') || version.starts_with(">=") => "4.4",
        None => version,
    };
    set(&mut settings, "kafka.version", version)?;
    for (key, value) in config.as_object().ok_or("no config")? {
        let word = value
            .as_str()
            .map_or_else(|| value.to_string(), str::to_owned);
        let dotted = key.replace('_', ".");
        let rule = format!("rule.{dotted}");
        let name = match key.as_str() {
            "replicas" => {
                let list = value.as_array().ok_or("replicas is no list")?.iter();
                let ids: Result<Vec<String>, String> =
                    list.map(|b| Ok(broker(b, brokers)?.to_string())).collect();
                set(&mut settings, "replicas", &ids?.join(","))?;
                continue;
            }
            "truncate_by" => {
                truncate_by(&mut settings, &word)?;
                continue;
            }
            "min_isr" => "min.insync.replicas",
            "unclean" => "unclean.leader.election.enable",
            "elr" => "eligible.leader.replicas",
            "fetch" => "fetch",
            "lag_ms" => "replica.lag.time.max.ms",
            "session_ms" => "broker.session.timeout.ms",
            "request_timeout_ms" => "request.timeout.ms",
            "replica_fetch_wait_max_ms" => "replica.fetch.wait.max.ms",
            "network_ms" => "link.latency",
            // These need no setting: `version` is set above, `idempotent` selects a producer, ISR
            // checks already run at the `isr_check_ticks_at` times, and a follower read names its
            // replica.
            "version" | "idempotent" | "isr_check_ticks_at" | "replica_selector" => continue,
            // A Kafka setting, or a single rule of the release such as `broker_epoch_check`.
            own => {
                let known = |name: &&str| names::set(&mut settings.clone(), name, &word).is_ok();
                let found = [own, &dotted, &rule].into_iter().find(known);
                found.ok_or_else(|| words::unknown("config", own, CONFIG))?
            }
        };
        set(&mut settings, name, &word)?;
    }
    if config.get("fetch").is_none() && follower_fetches_only(steps) {
        settings.fetch_mode = FetchMode::Manual;
    }
    // In manual mode time passes only to expire sessions. It must not remove followers that no step
    // lets fetch.
    let lag = config
        .get("lag_ms")
        .or(config.get("replica.lag.time.max.ms"));
    if settings.fetch_mode == FetchMode::Manual && lag.is_none() {
        settings.replica_lag_time_max = Millis(600_000);
    }
    Ok(settings)
}

/// Whether explicit fetch steps replace automatic fetching, which they do unless something else
/// sets the pace.
fn follower_fetches_only(steps: &[Value]) -> bool {
    let rounds = |step: &Value| {
        step["do"] == "follower_fetch" || step["body"].to_string().contains("follower_fetch")
    };
    let paced = |step: &Value| step["do"] == "set_fetch_rate" || step["do"] == "pause_fetch";
    steps.iter().any(rounds) && !steps.iter().any(paced)
}

fn truncate_by(settings: &mut Settings, rule: &str) -> Result<(), String> {
    let value = match rule {
        "hw" => "high-watermark",
        "kip101" => "kip-101",
        "kip279" => "kip-279",
        "epoch" => "in-fetch",
        other => return Err(format!("unknown truncation {other}")),
    };
    names::set(settings, "rule.truncation", value).map_err(|e| e.to_string())
}
