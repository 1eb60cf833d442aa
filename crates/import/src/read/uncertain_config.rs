//! Finds settings that known software may not apply, such as a value of the wrong type.

use std::collections::BTreeSet;

use highwater_core::kafka::release::Version;

use super::context::Context;
use super::identify::is_set;
use super::release::leading_version;
use super::tree::{EXPRESSION, Node, Value};
use crate::keys;
use crate::parsed_input::Format;
use crate::problem::UncertainConfig;
use crate::software::{
    BITNAMI_CHART_24, BITNAMI_CHART_32, BITNAMI_CHART_CUSTOM_PROPERTIES, KAFKA,
    PASS_THROUGH_RESOURCE, TOOLS, ValueType, join_dotted,
};

/// Keys of Bitnami's Helm chart. Each is paired with the Kafka release that the chart shipped when
/// the key was added.
const BITNAMI_KEY_MIN_RELEASES: [(&str, Version); 3] = [
    ("extraConfig", Version::V3_5),
    ("extraConfigYaml", Version::V3_7),
    ("overrideConfiguration", Version::V4_0),
];

/// The words that mark a part of a deployment without a Kafka setting, a node or a volume, as in
/// `podAnnotations` or `livenessProbe`.
const UNRELATED_WORDS: [&str; 18] = [
    "affinity",
    "annotations",
    "healthcheck",
    "jvm",
    "labels",
    "logging",
    "metrics",
    "pdb",
    "ports",
    "probe",
    "rbac",
    "resources",
    "security",
    "selector",
    "service",
    "tolerations",
    "topology",
    "ulimits",
];
/// The keys with a single value that decides the nodes or their storage.
const DEPLOYMENT_KEYS: [&str; 6] = [
    "enabled",
    "image",
    "logsDirs",
    "mountPath",
    "replicaCount",
    "replicas",
];

/// Finds a value in `map` that may not take effect, and returns it with the reason. `path` is the
/// map's dotted path. Always `None` if the context's software is unknown, [`KAFKA`],
/// [`PASS_THROUGH_RESOURCE`] or [`TOOLS`].
pub fn find<'a>(
    map: &'a Node,
    path: &str,
    context: &Context,
) -> Option<(&'a Node, UncertainConfig)> {
    context.software?;
    if [&KAFKA, &PASS_THROUGH_RESOURCE, &TOOLS]
        .iter()
        .any(|any| context.is_software(any))
    {
        return None;
    }

    if let Some(value) = find_wrong_type(map, path, context) {
        return Some((value, UncertainConfig::WrongType));
    }
    if let Some(value) = find_repeated_key(map, path, context) {
        return Some((value, UncertainConfig::CompetingKeys));
    }

    let is_root = path.len() == context.key_root.skipped && context.key_root.prefix.is_none();
    if !is_root {
        return None;
    }
    if let Some(status) = unready_status(map) {
        return Some((status, UncertainConfig::NotReady));
    }
    find_ineffective_bitnami_value(map, context)
}

/// The type of a value, or `None` if it is empty or an expression.
fn value_type(node: &Node) -> Option<ValueType> {
    match &node.value {
        Value::Scalar(text) => (is_set(text) && &**text != EXPRESSION).then_some(ValueType::Text),
        Value::List(items) => (!items.is_empty()).then_some(ValueType::List),
        Value::Map(entries) => (!entries.is_empty()).then_some(ValueType::Map),
    }
}

/// A cheap filter that avoids building a path for most keys. It omits the first letter to match
/// both `config` and `Config`.
fn key_may_hold_config(key: &str) -> bool {
    key.contains("onfig") || key.contains("erver")
}

fn find_wrong_type<'a>(map: &'a Node, path: &str, context: &Context) -> Option<&'a Node> {
    let mut entries = map
        .entries()
        .iter()
        .filter(|(key, _)| key_may_hold_config(key));
    entries.find_map(|(key, value)| {
        let path = join_dotted(&context.key_path_from_root(path), &keys::dotted(key));
        (context.software?.expected_value_type(&path)? != value_type(value)?).then_some(value)
    })
}

/// Finds the second value of a repeated YAML key that may hold config. A YAML parser would discard
/// the first value or reject the file. Terraform is exempt, because it repeats blocks on purpose.
fn find_repeated_key<'a>(map: &'a Node, path: &str, context: &Context) -> Option<&'a Node> {
    if context.format != Format::Yaml {
        return None;
    }

    let mut seen = BTreeSet::new();
    map.entries()
        .iter()
        .filter(|(key, value)| {
            value.scalar().is_none()
                || key_may_hold_config(key)
                || DEPLOYMENT_KEYS.contains(&&**key)
        })
        .find(|(key, _)| {
            !seen.insert(key)
                && !is_unrelated(&join_dotted(
                    &context.key_path_from_root(path),
                    &keys::dotted(key),
                ))
        })
        .map(|(_, value)| value)
}

fn is_unrelated(path: &str) -> bool {
    path.split('.').any(|word| UNRELATED_WORDS.contains(&word))
}

/// The status of a Kubernetes resource, if it shows that the running state may differ from the
/// `spec`.
pub fn unready_status(resource: &Node) -> Option<&Node> {
    let status = resource.get("status")?;
    let is_failure = |condition: &Node| {
        let holds = condition.text("status");
        let holds = holds.is_some_and(|value| value.eq_ignore_ascii_case("true"));
        match condition.text("type") {
            Some("Ready") => !holds,
            Some("NotReady" | "ReconciliationPaused" | "Unmanaged") => holds,
            _ => false,
        }
    };

    let lags = |wanted, found| {
        let values = resource.text(wanted).zip(status.text(found));
        values.is_some_and(|(wanted, found)| wanted != found)
    };
    // Confluent's operator reports a state or a phase instead of conditions.
    let state = status.text("state").or(status.text("phase"));
    let is_unready = status.items("conditions").iter().any(is_failure)
        || status.has_any(&["replicasChange"])
        || lags("metadata/generation", "observedGeneration")
        || lags("spec/replicas", "replicas")
        || lags("spec/replicas", "readyReplicas")
        || state.is_some_and(|state| !["CREATED", "RUNNING", "SUCCEEDED"].contains(&state));
    is_unready.then_some(status)
}

fn find_ineffective_bitnami_value<'a>(
    values: &'a Node,
    context: &Context,
) -> Option<(&'a Node, UncertainConfig)> {
    let charts = [
        &BITNAMI_CHART_24,
        &BITNAMI_CHART_32,
        &BITNAMI_CHART_CUSTOM_PROPERTIES,
    ];
    if !charts.iter().any(|chart| context.is_software(chart)) {
        return None;
    }

    let stated = |path: &str| values.get(path).filter(|node| value_type(node).is_some());
    let in_group = |key| stated(&format!("controller/{key}")).or(stated(&format!("broker/{key}")));
    // `controller.config` or `broker.config` replaces the chart's top-level `config` instead of
    // adding to it.
    if let Some(own) = stated("config").and(in_group("config")) {
        return Some((own, UncertainConfig::CompetingKeys));
    }

    let tag = leading_version(values.text("image/tag")?);
    let release = Version::of_release(tag)?;
    // Chart 29.2 added `extraConfigYaml`, but earlier charts also ship Kafka 3.7.0, so that tag
    // does not prove support.
    let is_newer = |(key, since): &(&str, Version)| {
        release < *since || (*key == "extraConfigYaml" && tag == "3.7.0")
    };
    let mut newer = BITNAMI_KEY_MIN_RELEASES.into_iter().filter(is_newer);
    let key = newer.find_map(|(key, _)| stated(key).or(in_group(key)))?;
    Some((key, UncertainConfig::NewerKey))
}
