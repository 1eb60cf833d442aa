//! Decides whether Strimzi takes a cluster's replicas and storage from `KafkaNodePool` resources. It
//! then ignores those fields of the `Kafka` resource.

use std::mem::take;

use highwater_core::kafka::release::Version;

use super::release::leading_version;
use super::tree::Node;
use crate::parsed_input::ParsedInput;
use crate::problem::Problem;

/// Whether a `Kafka` resource shows by itself that it uses node pools. Kafka 4 needs KRaft, which
/// Strimzi runs only with node pools.
pub fn are_certain(kafka: &Node) -> bool {
    let version = kafka.text("spec/kafka/version").map(leading_version);
    annotation(kafka).is_some_and(|value| value.eq_ignore_ascii_case("enabled"))
        || version.and_then(Version::of_release) >= Some(Version::V4_0)
}

/// Whether nothing in a `Kafka` resource ties it to an operator that needs the annotation.
pub fn are_possible(kafka: &Node) -> bool {
    annotation(kafka).is_none()
        && kafka.get("spec/kafka/version").is_none()
        && kafka.get("spec/zookeeper").is_none()
}

fn annotation(kafka: &Node) -> Option<&str> {
    kafka
        .get("metadata/annotations")?
        .child("strimzi.io/node-pools")?
        .scalar()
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
