//! Decides which known software a map in a YAML, JSON or Terraform document configures.
//!
//! Software is recognized only at the top of a file, or where Compose, Kubernetes, Terraform or
//! CloudFormation define it. The same keys anywhere else are treated as the config of unknown
//! software.

use std::collections::BTreeSet;

use highwater_core::kafka::release::Version;

use super::config_file::{self, ConfigFile};
use super::container;
use super::image::Image;
use super::release::leading_version;
use super::tree::Node;
use crate::software::{self as known, Software};

/// Top-level keys that identify a Helm `values.yaml` as that of a Kafka chart.
const KAFKA_HELM_KEYS: [&str; 5] = [
    "configurationOverrides",
    "overrideConfiguration",
    "defaultReplicationFactor",
    "offsetsTopicReplicationFactor",
    "kraft",
];

pub enum SoftwareMatch {
    /// The map belongs to the same software as the map that encloses it.
    Inherited,
    /// The map is the top of this software's config.
    Known(&'static Software),
    /// The map configures software whose behavior is unknown, such as an unrecognized Helm chart or
    /// a customized container.
    Unknown,
}

impl From<Option<&'static Software>> for SoftwareMatch {
    fn from(software: Option<&'static Software>) -> SoftwareMatch {
        software.map_or(SoftwareMatch::Unknown, SoftwareMatch::Known)
    }
}

/// Identifies the software that a map belongs to. `keys` is the path from the top of the file, in
/// which a list's items repeat the list's key.
pub fn identify_software(keys: &[&str], node: &Node) -> SoftwareMatch {
    // kubectl wraps several resources in the `items` of a `kind: List`, so that prefix of the path
    // is ignored.
    match keys.strip_prefix(&["items", "items"]).unwrap_or(keys) {
        [] if node.has_any(&["kind"]) => identify_kubernetes_resource(node),
        [] if is_kafka_helm_values(node) => identify_helm_chart(node).into(),
        [] if container::image_name(node).is_some() => SoftwareMatch::Unknown,
        ["cp-kafka"] => identify_cp_helm(node).into(),
        // In Confluent's umbrella Helm chart, only `cp-kafka` runs brokers.
        [name] if name.starts_with("cp-") && node.has_any(&["configurationOverrides"]) => {
            SoftwareMatch::Known(&known::TOOLS)
        }
        ["services", _] if node.has_any(&["image", "build", "environment"]) => {
            identify_container(node)
        }
        [_] if is_version_1_service(node) => identify_container(node),
        ["spec", pod @ .., list, _] if is_pod_spec_path(pod) && *list == "containers" => {
            identify_container(node)
        }
        ["spec", pod @ .., list, _] if is_pod_spec_path(pod) && *list == "initContainers" => {
            SoftwareMatch::Known(&known::TOOLS)
        }
        ["resource", "aws_msk_cluster" | "aws_msk_configuration", _] => {
            SoftwareMatch::Known(&known::MSK)
        }
        ["resource", "kafka_topic", _] => SoftwareMatch::Known(&known::TERRAFORM_TOPIC),
        ["resource", "aiven_kafka_topic", _] => SoftwareMatch::Known(&known::AIVEN_TOPIC),
        ["resource", "confluent_kafka_topic", _] => {
            SoftwareMatch::Known(&known::CONFLUENT_CLOUD_TOPIC)
        }
        ["Resources", _, "Properties"]
            if node.has_any(&["NumberOfBrokerNodes", "ServerProperties"]) =>
        {
            SoftwareMatch::Known(&known::MSK)
        }
        _ => SoftwareMatch::Inherited,
    }
}

/// Whether a map at the top level is a service, as in version 1 of the Compose format.
pub fn is_version_1_service(node: &Node) -> bool {
    node.has_any(&["environment"]) && node.has_any(&["container_name", "depends_on", "links"])
}

fn is_pod_spec_path(keys: &[&str]) -> bool {
    matches!(
        keys,
        [] | ["template", "spec"] | ["jobTemplate", "spec", "template", "spec"]
    )
}

fn identify_kubernetes_resource(node: &Node) -> SoftwareMatch {
    let kind = node.text("kind").unwrap_or_default();
    let api = node.text("apiVersion");
    match api.map(|api| api.split('/').next().unwrap_or_default()) {
        _ if ["ConfigMap", "Secret"].contains(&kind) => {
            SoftwareMatch::Known(&known::PASS_THROUGH_RESOURCE)
        }
        Some("kafka.strimzi.io") => identify_strimzi(kind, node).into(),
        None if kind.starts_with("Kafka") => identify_strimzi(kind, node).into(),
        Some("platform.confluent.io") => {
            let is_known = ["Kafka", "KafkaTopic", "KRaftController"].contains(&kind)
                && node
                    .get("spec")
                    .is_none_or(|spec| has_no_image_other_than(spec, Image::Confluent));
            is_known.then_some(&known::CONFLUENT_OPERATOR).into()
        }
        // Any other API group with a dot, such as `kafka.banzaicloud.io`, is assumed to be an
        // unknown operator's.
        Some(group) if group.contains('.') => SoftwareMatch::Unknown,
        _ => SoftwareMatch::Inherited,
    }
}

fn identify_strimzi(kind: &str, node: &Node) -> Option<&'static Software> {
    let annotations = node.get("metadata/annotations").map(Node::entries);
    let is_unmanaged = annotations.unwrap_or_default().iter().any(|(key, value)| {
        matches!(
            (&**key, value.scalar()),
            ("strimzi.io/managed", Some("false"))
                | ("strimzi.io/pause-reconciliation", Some("true"))
        )
    });

    match kind {
        _ if is_unmanaged => None,
        "KafkaTopic" => Some(&known::STRIMZI_TOPIC),
        "Kafka" => node
            .get("spec/kafka")
            .is_none_or(|kafka| has_no_image_other_than(kafka, Image::Strimzi))
            .then_some(&known::STRIMZI),
        "KafkaNodePool" => Some(&known::STRIMZI_NODE_POOL),
        "KafkaConnect" | "KafkaConnector" | "KafkaMirrorMaker2" => Some(&known::STRIMZI_CONNECT),
        "KafkaBridge" => Some(&known::STRIMZI_BRIDGE),
        _ => None,
    }
}

fn identify_container(node: &Node) -> SoftwareMatch {
    if container::runs_only_tool(node) {
        return SoftwareMatch::Known(&known::TOOLS);
    }

    if node.has_any(&["build"]) {
        return SoftwareMatch::Known(&known::PASS_THROUGH_RESOURCE);
    }
    if container::runs_connect(node) {
        return SoftwareMatch::Known(&known::CONNECT_IMAGE);
    }

    let Some((image, tag, _)) = container::broker_image(node) else {
        return SoftwareMatch::Known(&known::PASS_THROUGH_RESOURCE);
    };
    let config = config_file::find(node, &BTreeSet::new());
    let prefers_file = image == Image::Bitnami && matches!(config, Some(ConfigFile::Read(_)));
    if container::calls_kafka_server_start(node) || prefers_file {
        return SoftwareMatch::Known(&known::CUSTOM_CONFIG_CONTAINER);
    }
    if container::may_ignore_environment(node) {
        return SoftwareMatch::Unknown;
    }
    image.software(tag).into()
}

pub fn is_kafka_helm_values(node: &Node) -> bool {
    let has_groups = node.get("controller/replicaCount").is_some()
        && (node.has_any(&["extraConfig", "extraConfigYaml", "broker", "provisioning"])
            || node.get("controller/extraConfig").is_some()
            || node.get("controller/overrideConfiguration").is_some());
    let has_listeners = node.has_any(&["extraConfig"]) && node.get("listeners/client").is_some();

    match container::broker_image(node) {
        Some((Image::Bitnami, ..)) if node.get("image/repository").is_some() => true,
        Some(_) if node.has_any(&["imageTag", "brokers"]) => true,
        // Confluent's charts for Connect and other components share these keys. They name their
        // `image` in a string, so in that case require `brokers`, which only the Kafka chart has.
        _ => {
            (has_groups || has_listeners || node.has_any(&KAFKA_HELM_KEYS))
                && (node.text("image").is_none() || node.has_any(&["brokers"]))
        }
    }
}

fn identify_helm_chart(node: &Node) -> Option<&'static Software> {
    // Bitnami's and Confluent's charts count brokers with `replicaCount` or `brokers`, so
    // `replicas` means another chart.
    if node.has_any(&["replicas"]) {
        None
    } else if node.has_any(&["configurationOverrides", "imageTag", "brokers"]) {
        identify_cp_helm(node)
    } else {
        identify_bitnami_chart(node)
    }
}

/// Whether `node` uses the `wanted` image or names no image.
fn has_no_image_other_than(node: &Node, wanted: Image) -> bool {
    container::image_name(node)
        .is_none_or(|name| Image::parse(name).is_some_and(|(image, _)| image == wanted))
}

fn identify_cp_helm(node: &Node) -> Option<&'static Software> {
    has_no_image_other_than(node, Image::Confluent).then_some(&known::CP_HELM)
}

/// Identifies the generation of Bitnami's Helm chart, or returns `None` if the values may be for
/// another chart. The newest generation with a matching key wins, because a newer chart ignores
/// leftover keys of an older one.
fn identify_bitnami_chart(node: &Node) -> Option<&'static Software> {
    let tag = node.text("image/tag").map(leading_version);
    let release = tag.and_then(Version::of_release);

    let has_own_file =
        bitnami_root_and_groups(node).any(|group| group.text("config").is_some_and(is_set));
    let software = if release >= Some(Version::V4_0)
        || bitnami_root_and_groups(node)
            .any(|group| group.has_any(&["overrideConfiguration", "defaultInitContainers"]))
    {
        &known::BITNAMI_CHART_32
    } else if has_own_file {
        &known::BITNAMI_CHART_CUSTOM_PROPERTIES
    } else if release >= Some(Version::V3_6)
        || node.has_any(&["controller", "broker", "extraConfig", "extraConfigYaml"])
    {
        &known::BITNAMI_CHART_24
    } else {
        &known::BITNAMI_CHART_23
    };

    // Bitnami's chart 24 dropped the top-level `replicaCount`, so finding it next to a later key
    // such as `extraConfig` suggests another vendor's chart.
    let may_be_other_chart = node.has_any(&["replicaCount"])
        && !node.has_any(&["controller", "broker", "image"])
        && node.has_any(&["overrideConfiguration", "extraConfig", "extraConfigYaml"]);
    (has_no_image_other_than(node, Image::Bitnami) && !may_be_other_chart).then_some(software)
}

/// The maps in Bitnami's Helm values that configure nodes: the top level, then `controller` and
/// `broker` if present.
pub fn bitnami_root_and_groups(node: &Node) -> impl Iterator<Item = &Node> {
    let groups = [Some(node), node.get("controller"), node.get("broker")];
    groups.into_iter().flatten()
}

/// Whether a YAML scalar is neither blank nor null.
pub fn is_set(value: &str) -> bool {
    !["", "~", "null"].contains(&value.trim())
}
