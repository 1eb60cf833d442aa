//! Container images of ZooKeeper: how each lists its ensemble, and where it keeps its data.

use std::path::Path;

use super::container::owner_and_name;
use super::tree::Node;
use super::{container, mount};
use crate::location::Location;
use crate::log_directory::{LogDirectory, LogSetting, LogSettings};
use crate::parsed_input::resolve_placeholder;
use crate::problem::UncertainConfig;
use crate::storage::ContainerLogs;

/// The facts in an image's Dockerfile and start script.
struct ZooKeeperImage {
    servers: ServerSyntax,
    /// The directories of the snapshots and the transaction log, each after the variable that moves
    /// it. An empty variable stands for none, and an empty directory for that of the snapshots.
    directories: &'static [(&'static str, &'static str)],
    /// The Dockerfile's `VOLUME`s for data.
    volumes: &'static [&'static str],
    /// The file from which it takes its config, if a mount supplies one.
    config: &'static str,
}

enum ServerSyntax {
    /// A variable, the characters between its servers, and the text that starts each of them.
    List(&'static str, &'static [char], &'static str),
    /// A variable with the number of servers.
    Count(&'static str),
}

const OFFICIAL: ZooKeeperImage = ZooKeeperImage {
    servers: ServerSyntax::List("ZOO_SERVERS", &[' ', '\n'], "server."),
    directories: &[("ZOO_DATA_DIR", "/data"), ("ZOO_DATA_LOG_DIR", "/datalog")],
    volumes: &["/data", "/datalog"],
    config: "/conf/zoo.cfg",
};
const BITNAMI: ZooKeeperImage = ZooKeeperImage {
    servers: ServerSyntax::List("ZOO_SERVERS", &[' ', ',', ';'], ""),
    directories: &[("", "/bitnami/zookeeper/data"), ("ZOO_DATA_LOG_DIR", "")],
    volumes: &[],
    config: "/opt/bitnami/zookeeper/conf/zoo.cfg",
};
const CONFLUENT: ZooKeeperImage = ZooKeeperImage {
    servers: ServerSyntax::List("ZOOKEEPER_SERVERS", &[';'], ""),
    directories: &[
        ("", "/var/lib/zookeeper/data"),
        ("", "/var/lib/zookeeper/log"),
    ],
    volumes: &["/var/lib/zookeeper/data", "/var/lib/zookeeper/log"],
    config: "/etc/confluent/docker/zookeeper.properties.template",
};
const DEBEZIUM: ZooKeeperImage = ZooKeeperImage {
    servers: ServerSyntax::Count("SERVER_COUNT"),
    directories: &[("", "/zookeeper/data"), ("", "/zookeeper/txns")],
    volumes: &["/zookeeper/data", "/zookeeper/txns"],
    config: "/zookeeper/conf/zoo.cfg",
};

/// Text with which a command or `ZOO_CFG_EXTRA` may change the servers or the directories.
const CONFIG_MARKERS: [&str; 8] = [
    "SERVERS",
    "server.",
    "_DIR",
    "dataDir",
    "dataLogDir",
    "dynamicConfigFile",
    ".cfg",
    ".properties",
];

/// The ensemble as one node knows it.
pub struct ServerList<'a> {
    /// The variable, or else the container.
    pub node: &'a Node,
    /// The name of the variable or the file that should hold the list.
    pub key: &'static str,
    pub hosts: Vec<&'a str>,
    /// The number of voting servers, which is 1 without a list.
    pub voters: Result<usize, UncertainConfig>,
}

/// Whether a container's image has a name such as `zookeeper` or `cp-zookeeper`.
pub fn is_named(node: &Node) -> bool {
    owner_and_name(node).is_some_and(|(_, name)| name.ends_with("zookeeper"))
}

/// A container's image, if it is known and no config file or command may override it.
fn image_in_control(node: &Node) -> Option<&'static ZooKeeperImage> {
    let image = match owner_and_name(node)? {
        ("", "zookeeper") => &OFFICIAL,
        ("bitnami" | "bitnamilegacy", "zookeeper") => &BITNAMI,
        ("confluentinc", "cp-zookeeper") => &CONFLUENT,
        ("debezium", "zookeeper") => &DEBEZIUM,
        _ => return None,
    };

    let mounts_config = mount::all(node)
        .any(|mount| !mount.starts_empty && Path::new(image.config).starts_with(mount.target));
    let extra = container::variable(node, "ZOO_CFG_EXTRA").map(|(_, value)| value);
    let mut texts = container::command_strings(node).chain(extra);
    let is_overridden = mounts_config
        || node.has_value(&["build"])
        || container::variable(node, "ZOO_CONF_DIR").is_some()
        || !container::runs_start_script(node)
        || texts.any(|text| CONFIG_MARKERS.iter().any(|it| text.contains(it)));
    (!is_overridden).then_some(image)
}

fn has_variable_file(node: &Node) -> bool {
    node.has_value(&["env_file", "envFrom", "extends"])
}

/// Reads the servers from the one variable that the container's image takes them from.
pub fn servers(node: &Node) -> ServerList<'_> {
    let mut list = ServerList {
        node,
        key: "zoo.cfg",
        hosts: Vec::new(),
        voters: Err(UncertainConfig::UndecidedEnsemble),
    };
    let Some(image) = image_in_control(node) else {
        return list;
    };
    let (ServerSyntax::List(key, ..) | ServerSyntax::Count(key)) = image.servers;

    list.key = key;
    let Some((variable, value)) = container::variable(node, key) else {
        if !has_variable_file(node) {
            list.voters = Ok(1);
        }
        return list;
    };

    let mut value = resolve_placeholder("", value).trim_matches(['"', '\'']);
    let mut voters = value.parse().unwrap_or(0);
    if let ServerSyntax::List(_, separators, start) = image.servers {
        // Bitnami's script reads only the first line.
        if image.config == BITNAMI.config {
            value = value.lines().next().unwrap_or_default();
        }
        // A server has two ports, unlike the client port that may follow it after a semicolon.
        let is_server = |item: &&str| item.starts_with(start) && item.matches(':').count() >= 2;
        let items = value.split(separators).map(str::trim).filter(is_server);
        voters = items.clone().filter(|it| !it.contains("observer")).count();
        list.hosts = items
            .filter_map(|it| it.split(':').next()?.rsplit('=').next())
            .collect();
    }

    list.node = variable;
    list.voters = match voters {
        0 if value.contains('$') => Err(UncertainConfig::UnresolvedNodes),
        count => Ok(count.max(1)),
    };
    list
}

/// The directories of a container's snapshots and transaction log.
pub fn logs(node: &Node, locate: &dyn Fn(&Node) -> Location) -> ContainerLogs {
    let Some(image) = image_in_control(node) else {
        return ContainerLogs::default();
    };

    let directory = |(name, default): &(&str, &str)| match container::variable(node, name) {
        Some((variable, path)) if !path.is_empty() => {
            let path = resolve_placeholder("", path);
            Some(LogDirectory::parse(path, Some(locate(variable))))
        }
        None if !name.is_empty() && has_variable_file(node) => Some(LogDirectory::default()),
        _ => (!default.is_empty()).then(|| LogDirectory::parse(default, None)),
    };
    let directories = image.directories.iter().filter_map(directory).collect();
    ContainerLogs {
        variables: LogSettings {
            values: [(LogSetting::Dirs, directories)].into(),
            is_controller: false,
        },
        image_volumes: image.volumes,
        ..ContainerLogs::default()
    }
}
