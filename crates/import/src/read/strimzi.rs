//! The parts of a `Kafka` resource that Strimzi ignores: the replicas and storage of a cluster with
//! `KafkaNodePool` resources, and the settings that the operator forbids.

use std::mem::take;

use highwater_core::kafka::release::Version;

use super::release::leading_version;
use super::tree::Node;
use crate::parsed_input::{DeploymentId, ParsedInput, PooledCluster};
use crate::problem::{Problem, UncertainConfig};
use crate::software::KeyUsage;

/// The entries of `KafkaClusterSpec.FORBIDDEN_PREFIXES` that cover a key which the import reads.
const FORBIDDEN_PREFIXES: [&str; 6] = [
    "broker.",
    "controller.",
    "log.dir",
    "node.id",
    "process.roles",
    "zookeeper.connect",
];
/// The exceptions from [`FORBIDDEN_PREFIXES`] since Strimzi 0.48.
pub const BROKER_TIMEOUTS: [&str; 2] =
    ["broker.session.timeout.ms", "broker.heartbeat.interval.ms"];

pub fn is_forbidden(key: &str) -> bool {
    FORBIDDEN_PREFIXES.iter().any(|it| key.starts_with(it))
}

/// Whether the operator of a `Kafka` resource passes on the [`BROKER_TIMEOUTS`]. Strimzi 0.48
/// dropped Kafka 3.9, and only 4.0.0 runs both before and after it.
pub fn timeout_usage(kafka: &Node) -> KeyUsage {
    match kafka_version(kafka) {
        _ if has_v1_api(kafka) => KeyUsage::Read,
        None | Some("4.0" | "4.0.0") => KeyUsage::Unknown,
        Some(_) if runs_kafka_4(kafka) => KeyUsage::Read,
        Some(_) => KeyUsage::Ignored,
    }
}

/// The release in `version`, or else in an image's tag such as `0.46.0-kafka-4.0.0`.
fn kafka_version(kafka: &Node) -> Option<&str> {
    let in_tag = || Some(kafka.text("spec/kafka/image")?.rsplit_once("-kafka-")?.1);
    let version = kafka.text("spec/kafka/version").or_else(in_tag);
    version.map(leading_version).filter(|it| !it.is_empty())
}

fn runs_kafka_4(kafka: &Node) -> bool {
    kafka_version(kafka).and_then(Version::of_release) >= Some(Version::V4_0)
}

/// Strimzi 0.49 introduced this API.
fn has_v1_api(kafka: &Node) -> bool {
    kafka.text("apiVersion") == Some("kafka.strimzi.io/v1")
}

fn annotation<'a>(kafka: &'a Node, name: &str) -> Option<&'a str> {
    kafka.get("metadata/annotations")?.child(name)?.scalar()
}

/// Whether a `Kafka` resource shows by itself that it uses node pools. Kafka 4 needs KRaft, which
/// Strimzi runs only with node pools.
pub fn uses_node_pools(kafka: &Node) -> bool {
    is_enabled(kafka, "strimzi.io/node-pools") || uses_kraft(kafka)
}

fn uses_kraft(kafka: &Node) -> bool {
    is_enabled(kafka, "strimzi.io/kraft") || runs_kafka_4(kafka) || has_v1_api(kafka)
}

fn is_enabled(kafka: &Node, name: &str) -> bool {
    annotation(kafka, name).is_some_and(|value| value.eq_ignore_ascii_case("enabled"))
}

/// Whether a `Kafka` resource has a `zookeeper` section that is not just left over from a migration.
pub fn uses_zookeeper(kafka: &Node) -> bool {
    kafka.get("spec/zookeeper").is_some() && !uses_kraft(kafka)
}

/// Whether nothing in a `Kafka` resource ties it to an operator that needs the annotation.
pub fn may_use_node_pools(kafka: &Node) -> bool {
    annotation(kafka, "strimzi.io/node-pools").is_none()
        && kafka.get("spec/kafka/version").is_none()
        && kafka.get("spec/zookeeper").is_none()
}

/// Drops the replicas and storage of each `Kafka` resource whose node pools are in the input.
pub fn drop_replaced_fields(parsed: &mut ParsedInput) {
    for fields in take(&mut parsed.replaceable_fields) {
        if parsed.deployments.contains_key(&fields.replaced_by) {
            parsed.deployments.remove(&fields.deployment);
            parsed.problems.retain(|(at, problem)| {
                Some(*at) != fields.ephemeral_storage || *problem != Problem::EphemeralStorage
            });
        }
    }
}

/// Warns about each cluster with node pools, if the input lacks its brokers or its controllers.
pub fn warn_missing_node_pools(parsed: &mut ParsedInput) {
    // A pool of unknown size or roles may be the missing one, and has its own warning.
    let unresolved = Problem::UncertainConfig(UncertainConfig::UnresolvedNodes);
    if parsed.problems.iter().any(|(_, it)| *it == unresolved) {
        return;
    }

    for cluster in take(&mut parsed.pooled_clusters) {
        let own = parsed
            .deployments
            .iter()
            .filter(|(id, _)| are_pools_of(id, &cluster));
        let pools: Vec<_> = own.flat_map(|(_, pools)| pools.values()).collect();
        let has_brokers = pools.iter().any(|pool| pool.roles.is_broker);
        let has_controllers = pools
            .iter()
            .any(|pool| pool.roles.is_controller && pool.count > 0);

        if !has_brokers {
            parsed.add_uncertain_config(cluster.at, UncertainConfig::MissingNodePool);
        } else if !has_controllers && !cluster.has_zookeeper {
            parsed.add_uncertain_config(cluster.at, UncertainConfig::MissingControllerPool);
        }
    }
}

fn are_pools_of(id: &DeploymentId, cluster: &PooledCluster) -> bool {
    let DeploymentId::NodePools(namespace, name) = id else {
        return false;
    };
    // A resource without a namespace gets the one that it is applied in.
    let shares_namespace =
        namespace.is_empty() || cluster.namespace.is_empty() || *namespace == cluster.namespace;
    *name == cluster.name && shares_namespace
}
