//! Decides whether a broker's container starts from a config file that it mounts.
//!
//! A mounted file counts only at a path from which the image, or the container's own
//! `kafka-server-start`, is known to read it.

use std::collections::BTreeSet;
use std::path::Path;

use super::container;
use super::image::{Image, OLD_BITNAMI_CONFIG};
use super::mount::{self, Mount};
use super::tree::Node;

const FILE_NAME: &str = "server.properties";
/// The ends of the paths at which people mount a config, whether or not the image reads it there.
const USUAL_PATH_ENDS: [&str; 4] = [FILE_NAME, "kafka/config", "mnt/shared/config", "etc/kafka"];
/// The file from which Confluent's images generate their config.
const CONFLUENT_TEMPLATE: &str = "/etc/confluent/docker/kafka.properties.template";

/// A container's use of a config file, and the part of the document that shows it.
pub enum ConfigFile<'a> {
    Read(&'a Node),
    Ignored(&'a Node),
    /// A command, a variable or a template may decide.
    Undecided(&'a Node),
}

/// `None` if the container has no config file. A Compose file's `empty_volumes` hold none.
pub fn find<'a>(node: &'a Node, empty_volumes: &BTreeSet<String>) -> Option<ConfigFile<'a>> {
    let (image, tag, _) = container::broker_image(node)?;
    let is_empty = |mount: &Mount| {
        mount.starts_empty || mount.source.is_some_and(|it| empty_volumes.contains(it))
    };
    let mounts: Vec<_> = mount::all(node).filter(|it| !is_empty(it)).collect();
    let find = |is_wanted: &dyn Fn(&Path) -> bool| {
        let mount = mounts.iter().find(|it| is_wanted(Path::new(it.target)))?;
        Some(mount.node)
    };

    let mut words = container::command_strings(node).flat_map(str::split_whitespace);
    if container::calls_kafka_server_start(node) {
        let mut arguments = words
            .skip_while(|it| !it.contains("kafka-server-start"))
            .skip(1);
        let file = arguments
            .find(|it| !it.starts_with('-'))
            .unwrap_or_default();
        let file = Path::new(file.trim_matches(['"', '\'', ';']));
        let mount = find(&|target| file == target || file.parent() == Some(target));
        return Some(mount.map_or(ConfigFile::Undecided(node), ConfigFile::Read));
    }

    if let Some((variable, _)) = container::variable(node, "KAFKA_MOUNTED_CONF_DIR") {
        return Some(ConfigFile::Undecided(variable));
    }
    if let Some(mount) = find(&|target| target == Path::new(CONFLUENT_TEMPLATE)) {
        return Some(ConfigFile::Undecided(mount));
    }
    if let Some(mount) = find(&|target| is_read_from(image, tag, target)) {
        return Some(ConfigFile::Read(mount));
    }

    let mount = find(&|target| USUAL_PATH_ENDS.iter().any(|end| target.ends_with(end)))?;
    // A command that does more than call the image's script may copy the file. What Debezium's
    // image and Bitnami's older ones do with a file depends on their variables and their build.
    let is_unknown =
        image == Image::Debezium || image.config_directories(tag) == OLD_BITNAMI_CONFIG;
    Some(if words.nth(1).is_some() || is_unknown {
        ConfigFile::Undecided(mount)
    } else {
        ConfigFile::Ignored(mount)
    })
}

/// Whether the image reads a config from a mount at `target`, which is the file or its directory.
pub fn is_read_from(image: Image, tag: &str, target: impl AsRef<Path>) -> bool {
    let target = target.as_ref();
    let mut directories = image.config_directories(tag).iter().map(Path::new);
    directories.any(|it| target == it || target == it.join(FILE_NAME))
}
