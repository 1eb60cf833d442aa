//! Detects Compose files that only make sense when merged. The import does not merge them, so it
//! treats their brokers' settings as unknown.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::take;

use super::compose::{broker_count, cluster_address, host_names, kafka_env_value, node_id, voters};
use super::tree::Node;
use super::{container, zookeeper_image};
use crate::entry::Scope;
use crate::keys::{self, Owner};
use crate::location::Location;
use crate::parsed_input::{ComposeBrokers, ComposeService, DeploymentId, ParsedInput};
use crate::problem::UncertainConfig;
use crate::source::Source;

/// The keys of a service that can change the answer. An override of only `ports` cannot.
const RELEVANT_KEYS: [&str; 10] = [
    "image",
    "build",
    "environment",
    "env_file",
    "command",
    "entrypoint",
    "volumes",
    "tmpfs",
    "deploy",
    "scale",
];

/// Notes the first Kafka service of a file that needs a merge.
pub fn read(services: &Node, locate: &dyn Fn(&Node) -> Location, parsed: &mut ParsedInput) {
    find_split_service(services, locate, parsed);
    find_added_brokers(services, locate, parsed);
}

/// Notes brokers that join the cluster of an earlier file. Files that repeat an id are
/// alternatives, and files with one broker each are for different hosts.
fn find_added_brokers(
    services: &Node,
    locate: &dyn Fn(&Node) -> Location,
    parsed: &mut ParsedInput,
) {
    let mut clusters: BTreeMap<String, ComposeBrokers> = BTreeMap::new();
    for (_, node) in services.entries() {
        if let Some((address, id)) = cluster_address(node).zip(node_id(node))
            && broker_count(node, false).is_some()
        {
            let brokers = clusters
                .entry(address.to_owned())
                .or_insert(ComposeBrokers {
                    at: locate(node),
                    ids: BTreeSet::new(),
                });
            brokers.ids.insert(id.to_owned());
        }
    }

    for (address, added) in clusters {
        if let Some(earlier) = parsed.compose_clusters.get(&address)
            && earlier.ids.is_disjoint(&added.ids)
            && earlier.ids.len().max(added.ids.len()) > 1
        {
            parsed.unmerged_service.get_or_insert(added.at);
        }
        parsed.compose_clusters.insert(address, added);
    }
}

/// Notes a Kafka service whose definition is spread over several places.
fn find_split_service(
    services: &Node,
    locate: &dyn Fn(&Node) -> Location,
    parsed: &mut ParsedInput,
) {
    let services = services.entries();
    let has_broker_image = |node: &Node| container::broker_image(node).is_some();
    // A file without any broker image may just be an excerpt.
    let names_images = services.iter().any(|(_, node)| has_broker_image(node));

    let addresses = services
        .iter()
        .filter_map(|(_, node)| cluster_address(node));
    let hosts: BTreeSet<_> = addresses.flat_map(voters).map(|(_, host)| host).collect();

    for (name, node) in services {
        let has_image = node.has_any(&["image", "build"]);
        let lacks_image = !has_image && names_images;
        let is_in_cluster = cluster_address(node).is_some()
            || host_names(name, node).any(|host| hosts.contains(host));
        if lacks_image && is_in_cluster {
            parsed.unmerged_service.get_or_insert(locate(node));
        }
        if !node.has_any(&RELEVANT_KEYS) {
            continue;
        }

        let has_id = node_id(node).is_some();
        let service = ComposeService {
            runs_kafka: has_id
                || has_broker_image(node)
                || zookeeper_image::is_named(node)
                || kafka_env_value(node, "PROCESS_ROLES").is_some(),
            has_image,
            has_id,
        };
        let lacks_base = service.runs_kafka && (lacks_image || node.has_any(&["extends"]));
        let earlier = parsed.compose_services.insert(name.clone(), service);
        if lacks_base || earlier.is_some_and(|earlier| are_parts_of_one_node(earlier, service)) {
            parsed.unmerged_service.get_or_insert(locate(node));
        }
    }
}

/// Compares two services of the same name. If both are whole, they are for different hosts or
/// environments.
fn are_parts_of_one_node(a: ComposeService, b: ComposeService) -> bool {
    (a.runs_kafka || b.runs_kafka) && (a.has_image != b.has_image || a.has_id != b.has_id)
}

/// Finds a file with brokers that Compose merges into another because of its name.
fn find_override_file(sources: &[Source], parsed: &ParsedInput) -> Option<Location> {
    parsed.deployments.keys().find_map(|id| match id {
        DeploymentId::Compose(at) if sources[at.source].name.contains("compose.override.") => {
            Some(*at)
        }
        _ => None,
    })
}

/// Forgets the containers' broker settings and counts, if a merge could change them.
pub fn drop_unmerged_settings(sources: &[Source], parsed: &mut ParsedInput) {
    let Some(at) = parsed
        .unmerged_service
        .or_else(|| find_override_file(sources, parsed))
    else {
        return;
    };
    parsed.add_uncertain_config(at, UncertainConfig::UnmergedService);
    parsed
        .deployments
        .retain(|id, _| !matches!(id, DeploymentId::Compose(_)));
    parsed
        .ensembles
        .retain(|id, _| !matches!(id, DeploymentId::Compose(_)));
    parsed.broker_sections.clear();
    // Another file may add the volume, or name another log directory.
    parsed
        .problems
        .retain(|(_, it)| !it.is_log_outside_volume());

    // The settings of a service without an image are unverified.
    let containers = take(&mut parsed.containers);
    parsed.entries.retain(|entry| {
        let is_dropped = (entry.layer.is_unverified
            || entry.layer.scope == Scope::SoftwareDefault
            || containers.contains_key(&entry.layer.section))
            && matches!(keys::find(entry.name), Some((_, Owner::Broker)));
        if is_dropped {
            parsed.unread_settings.insert(entry.name.to_owned());
        }
        !is_dropped
    });
}
