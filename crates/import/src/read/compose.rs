//! The services of a Compose file: how many brokers they run, and where those keep their logs.

use std::collections::BTreeSet;
use std::path::Path;

use super::container;
use super::image::Image;
use super::tree::Node;

/// The number of brokers that a service runs, if it runs any.
pub fn broker_count(service: &Node, has_broker_image: bool) -> Option<usize> {
    let is_configured = has_broker_image && service.has_any(&["environment", "env_file"]);
    let is_controller = kafka_env_value(service, "PROCESS_ROLES") == Some("controller");
    if is_controller || !(node_id(service).is_some() || is_configured) {
        return None;
    }

    let count = replicas(service).and_then(Node::scalar);
    Some(count.and_then(|count| count.parse().ok()).unwrap_or(1))
}

fn replicas(service: &Node) -> Option<&Node> {
    service.get("deploy/replicas").or(service.get("scale"))
}

/// The part of a service that leaves open whether Compose starts it: a profile, or a variable as
/// its number of replicas.
pub fn start_condition<'a>(file: &Node, service: &'a Node) -> Option<&'a Node> {
    let profile = service.items("profiles").first();
    let is_variable = |count: &&Node| count.scalar().is_some_and(|text| text.contains('$'));
    profile
        .filter(|_| !is_rendered(file))
        .or(replicas(service).filter(is_variable))
}

/// Whether a file is the output of `docker compose config`, which lists only the services that
/// start, but keeps their `profiles`. It spells out network names such as `PROJECT_default`.
fn is_rendered(file: &Node) -> bool {
    let Some((project, networks)) = file.text("name").zip(file.get("networks")) else {
        return false;
    };
    let mut networks = networks.entries().iter();
    networks.any(|(key, network)| network.text("name") == Some(&format!("{project}_{key}")))
}

pub fn node_id(service: &Node) -> Option<&str> {
    ["NODE_ID", "BROKER_ID"]
        .iter()
        .find_map(|name| kafka_env_value(service, name))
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
    let entries = service
        .get("environment")?
        .entries()
        .iter()
        .filter_map(|(key, value)| Some((&**key, value.scalar()?)));
    let items = service
        .items("environment")
        .iter()
        .filter_map(|item| item.scalar()?.split_once('='));
    entries.chain(items).find_map(|(key, value)| {
        (key.strip_prefix("KAFKA_")?.trim_start_matches("CFG_") == name).then_some(value)
    })
}
