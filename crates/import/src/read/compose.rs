//! The services of a Compose file: how many brokers they run, and where those keep their logs.

use std::collections::BTreeSet;
use std::path::Path;

use super::container;
use super::image::Image;
use super::tree::Node;
use crate::parsed_input::{is_expression, resolve_placeholder};

const ID_VARIABLES: [&str; 2] = ["NODE_ID", "BROKER_ID"];

/// The variables whose value all nodes of a cluster share.
const CLUSTER_ADDRESSES: [&str; 3] = [
    "CONTROLLER_QUORUM_VOTERS",
    "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS",
    "ZOOKEEPER_CONNECT",
];

/// The number of brokers that a service runs, if it runs any.
pub fn broker_count(service: &Node, has_broker_image: bool) -> Option<usize> {
    let is_configured = has_broker_image && service.has_any(&["environment", "env_file"]);
    let is_controller = kafka_env_value(service, "PROCESS_ROLES") == Some("controller");
    if is_controller || !(node_id(service).is_some() || is_configured) {
        return None;
    }

    Some(container_count(service))
}

fn container_count(service: &Node) -> usize {
    let count = replicas(service).and_then(Node::scalar);
    count.and_then(|count| count.parse().ok()).unwrap_or(1)
}

fn replicas(service: &Node) -> Option<&Node> {
    service.get("deploy/replicas").or(service.get("scale"))
}

/// The part of a service that leaves open whether Compose starts it: a profile, or a variable as
/// its number of replicas.
///
/// The output of `docker compose config` keeps the profiles, but lists only the services that start.
pub fn start_condition<'a>(file: &Node, service: &'a Node) -> Option<&'a Node> {
    let profile = service.items("profiles").first();
    let is_variable = |count: &&Node| count.scalar().is_some_and(|text| text.contains('$'));
    profile
        .filter(|_| !(names_networks(file) && is_normalized(service)))
        .or(replicas(service).filter(is_variable))
}

/// Whether a service has the form that `docker compose config` prints: its networks and variables
/// are maps, and its keys are in alphabetical order.
fn is_normalized(service: &Node) -> bool {
    let is_map = |key| service.get(key).is_some_and(|it| !it.entries().is_empty());
    let keys = service.entries().iter().map(|(key, _)| &**key);
    // Some other keys, such as `profiles`, are printed out of order.
    let sorted = keys.filter(|key| ["environment", "image", "networks"].contains(key));
    is_map("networks") && is_map("environment") && sorted.is_sorted()
}

/// Whether a file spells out network names such as `PROJECT_default`, as `docker compose config` does.
fn names_networks(file: &Node) -> bool {
    let Some((project, networks)) = file.text("name").zip(file.get("networks")) else {
        return false;
    };
    let mut networks = networks.entries().iter();
    networks.any(|(key, network)| network.text("name") == Some(&format!("{project}_{key}")))
}

pub fn node_id(service: &Node) -> Option<&str> {
    ID_VARIABLES
        .iter()
        .find_map(|name| kafka_env_value(service, name))
}

/// The voters or the ZooKeeper servers, which identify a service's cluster.
pub fn cluster_address(service: &Node) -> Option<&str> {
    CLUSTER_ADDRESSES
        .iter()
        .find_map(|name| kafka_env_value(service, name))
}

/// Finds a service's id or roles, if they come from a variable without a default.
pub fn unresolved_identity(service: &Node) -> Option<&Node> {
    ID_VARIABLES
        .iter()
        .chain(&["PROCESS_ROLES"])
        .find_map(|name| {
            let (node, value) = kafka_env(service, name)?;
            is_expression(resolve_placeholder(name, value)).then_some(node)
        })
}

/// Finds the first node id that two containers of a cluster share, or that differs from the one
/// under which the voters list its service.
pub fn conflicting_node_id(services: &Node) -> Option<&Node> {
    let mut taken = BTreeSet::new();
    services.entries().iter().find_map(|(name, service)| {
        if container::may_ignore_environment(service) {
            return None;
        }

        // This skips -1, with which ZooKeeper assigns an id.
        let (node, id) = ID_VARIABLES.iter().find_map(|variable| {
            let (node, value) = kafka_env(service, variable)?;
            Some((
                node,
                resolve_placeholder(variable, value).parse::<u32>().ok()?,
            ))
        })?;
        let address = cluster_address(service).unwrap_or_default();
        let servers: BTreeSet<_> = address.split(',').map(str::trim).collect();

        let hosts = [
            Some(&**name),
            service.text("hostname"),
            service.text("container_name"),
        ];
        let mut voters = servers.iter().filter_map(|voter| voter.split_once('@'));
        let is_mislisted = voters.any(|(voter, endpoint)| {
            hosts.contains(&endpoint.split(':').next())
                && voter.parse().is_ok_and(|it: u32| it != id)
        });

        let conflicts = match container_count(service) {
            0 => false,
            1 => is_mislisted || !taken.insert((servers, id)),
            _ => true,
        };
        conflicts.then_some(node)
    })
}

/// Finds a Compose service's tmpfs mount that may hold the broker's log directories. A path with a
/// `$` variable may be anywhere.
pub fn data_on_tmpfs<'a>(file: &Node, service: &'a Node, image: Image) -> Option<&'a Node> {
    let directories = match kafka_env_value(service, "LOG_DIRS") {
        Some(list) => list.split(',').map(str::trim).collect(),
        None => image.data_directories().to_vec(),
    };

    let holds_data = |target: &str| {
        directories.iter().any(|directory| {
            Path::new(directory).starts_with(target)
                || directory.contains('$')
                || target.contains('$')
        })
    };

    let is_tmpfs =
        |volume: &str| file.text(&format!("volumes/{volume}/driver_opts/type")) == Some("tmpfs");
    let mounts = service.items("tmpfs").iter().chain(service.get("tmpfs"));
    let mounts = mounts.filter_map(|mount| Some((mount, mount.scalar()?.split(':').next()?)));
    let volumes = service.items("volumes").iter().filter_map(|volume| {
        // A volume is either `source:target[:mode]` or a map.
        let (source, target) = match volume.scalar() {
            Some(text) => text.split(':').next().zip(text.split(':').nth(1))?,
            None => (
                volume.text("source").unwrap_or_default(),
                volume.text("target")?,
            ),
        };
        (volume.text("type") == Some("tmpfs") || is_tmpfs(source)).then_some((volume, target))
    });

    mounts
        .chain(volumes)
        .find(|(_, target)| holds_data(target))
        .map(|(mount, _)| mount)
}

/// The volume name or host path that a Compose mount refers to.
pub fn mount_source(mount: &Node) -> Option<&str> {
    let short = mount.scalar().and_then(|text| text.split(':').next());
    short.or(mount.text("source"))
}

/// The names of the Compose volumes that start empty, and so cannot hold a config file. A volume is
/// excluded if something could fill it: an option such as `external`, or a service other than a
/// broker running its image's default command.
pub fn empty_volumes(file: &Node, services: &Node) -> BTreeSet<String> {
    let declared = file.get("volumes").map(Node::entries).unwrap_or_default();
    let plain = declared.iter().filter(|(_, it)| it.entries().is_empty());
    let mut names: BTreeSet<_> = plain.map(|(name, _)| name.to_string()).collect();

    for (_, service) in services.entries() {
        if service.has_any(&["volumes_from"]) {
            names.clear();
        } else if container::broker_image(service).is_none()
            || service.has_any(&["command", "entrypoint"])
        {
            for name in service.items("volumes").iter().filter_map(mount_source) {
                names.remove(name);
            }
        }
    }
    names
}

/// The value of a Compose service's environment variable `KAFKA_{name}` or `KAFKA_CFG_{name}`.
pub fn kafka_env_value<'a>(service: &'a Node, name: &str) -> Option<&'a str> {
    kafka_env(service, name).map(|(_, value)| value)
}

/// Like [`kafka_env_value`], with the node that holds the value.
fn kafka_env<'a>(service: &'a Node, name: &str) -> Option<(&'a Node, &'a str)> {
    let entries = service
        .get("environment")?
        .entries()
        .iter()
        .filter_map(|(key, node)| Some((node, (&**key, node.scalar()?))));
    let items = service
        .items("environment")
        .iter()
        .filter_map(|item| Some((item, item.scalar()?.split_once('=')?)));
    entries.chain(items).find_map(|(node, (key, value))| {
        (key.strip_prefix("KAFKA_")?.trim_start_matches("CFG_") == name).then_some((node, value))
    })
}
