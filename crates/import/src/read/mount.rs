//! The volumes that a Compose service or a Kubernetes container mounts, in one form.

use std::path::{Path, PathBuf};

use super::tree::Node;
use crate::location::Location;
use crate::parsed_input::resolve_placeholder;
use crate::problem::VolumeFault;
use crate::storage::{Durability, Volume, is_temporary};

type Locate<'a> = &'a dyn Fn(&Node) -> Location;

/// The kinds of Kubernetes volume that end with their pod. An inline `csi` volume is one of them.
const EPHEMERAL_KINDS: [&str; 8] = [
    "emptyDir",
    "configMap",
    "secret",
    "projected",
    "downwardAPI",
    "ephemeral",
    "csi",
    "image",
];

/// The directories in which a mount supplies a config, a program or a file of the host.
const SYSTEM_DIRECTORIES: [&str; 8] = [
    "/etc",
    "/run",
    "/var/run",
    "/proc",
    "/sys",
    "/dev",
    "/usr/share",
    "/usr/bin",
];

pub struct Mount<'a> {
    /// The part of the document that a warning points to.
    pub node: &'a Node,
    /// The Compose volume or the host path, if it has one.
    pub source: Option<&'a str>,
    /// The path in the container.
    pub target: &'a str,
    /// Whether it is a `tmpfs` or an anonymous volume, which brings no files into the container.
    pub starts_empty: bool,
    /// The value of its switch for read-only access, if it has one.
    read_only: Option<&'a str>,
    is_file: bool,
}

impl<'a> Mount<'a> {
    fn new(node: &'a Node, target: &'a str, read_only: Option<&'a str>) -> Mount<'a> {
        Mount {
            node,
            source: None,
            target,
            starts_empty: false,
            read_only,
            is_file: is_file(target),
        }
    }

    /// The name by which other containers mount the same volume.
    pub fn name(&self) -> &'a str {
        self.source
            .or(self.node.text("name"))
            .unwrap_or(self.target)
    }

    /// `durability` is that of the mount's source.
    fn to_volume(
        &self,
        durability: Durability,
        shared_source: Option<PathBuf>,
        locate: Locate,
    ) -> Volume {
        let target = Path::new(self.target);
        let is_system = SYSTEM_DIRECTORIES.iter().any(|it| target.starts_with(it));
        let read_only = self
            .read_only
            .map(|it| resolve_placeholder("", it).to_ascii_lowercase());
        let durability = match read_only.as_deref() {
            Some("true" | "yes") => Durability::Unfit(VolumeFault::ReadOnly),
            Some(other) if other.contains('$') && durability == Durability::Durable => {
                Durability::Unknown
            }
            _ => durability,
        };
        Volume {
            at: locate(self.node),
            name: self.name().to_owned(),
            target: self.target.to_owned(),
            durability,
            is_for_data: !(is_system || target.ends_with("config") || self.is_file),
            shared_source,
        }
    }
}

/// The mounts of a Compose service or a Kubernetes container.
pub fn all(container: &Node) -> impl Iterator<Item = Mount<'_>> {
    let read =
        |key, parse: fn(&Node) -> Option<Mount<'_>>| container.items(key).iter().filter_map(parse);
    read("volumes", compose_mount)
        .chain(read("configs", compose_config))
        .chain(read("volumeMounts", kubernetes_mount))
}

fn compose_mount(node: &Node) -> Option<Mount<'_>> {
    let (source, target, read_only) = match node.scalar() {
        Some(text) => split_short_syntax(text),
        None => (
            node.text("source").unwrap_or_default(),
            node.text("target")?,
            node.text("read_only"),
        ),
    };
    Some(Mount {
        source: (!source.is_empty()).then_some(source),
        starts_empty: source.is_empty(),
        ..Mount::new(node, resolve_placeholder("", target), read_only)
    })
}

fn compose_config(node: &Node) -> Option<Mount<'_>> {
    Some(Mount::new(node, node.text("target")?, Some("true")))
}

fn kubernetes_mount(node: &Node) -> Option<Mount<'_>> {
    Some(Mount::new(
        node,
        node.text("mountPath")?,
        node.text("readOnly"),
    ))
}

/// The `volumes` and `tmpfs` of a service in a Compose `file`.
pub fn of_service(file: &Node, service: &Node, locate: Locate) -> Vec<Volume> {
    let tmpfs = service.items("tmpfs").iter().chain(service.get("tmpfs"));
    let tmpfs = tmpfs.filter_map(|node| {
        let target = node.scalar()?.split(':').next()?;
        Some(Mount::new(node, target, None).to_volume(Durability::Ephemeral, None, locate))
    });

    let volumes = all(service).map(|mount| compose_volume(file, &mount, locate));
    tmpfs.chain(volumes).collect()
}

fn compose_volume(file: &Node, mount: &Mount, locate: Locate) -> Volume {
    let source = mount.source.unwrap_or_default();
    let declared = file.get("volumes").and_then(|all| all.child(source));
    let option = |path| declared.and_then(|volume| volume.text(path));
    let volume = Path::new(option("name").unwrap_or(source));
    let subpath = mount.node.text("volume/subpath").unwrap_or_default();

    let kind = mount.node.text("type").unwrap_or("volume");
    let durability =
        if kind == "tmpfs" || matches!(option("driver_opts/type"), Some("tmpfs" | "ramfs")) {
            Durability::Ephemeral
        } else if !["volume", "bind"].contains(&kind) {
            Durability::Unknown
        } else if source.is_empty() {
            Durability::Unfit(VolumeFault::Anonymous)
        } else if option("driver_opts/o").is_some_and(has_read_only_option) {
            Durability::Unfit(VolumeFault::ReadOnly)
        } else {
            source_durability(option("driver_opts/device").unwrap_or(source))
        };

    // Swarm fills in a template such as `{{.Task.Slot}}` for each container.
    let is_own = durability == Durability::Ephemeral
        || source.is_empty()
        || volume.to_string_lossy().contains("{{");
    mount.to_volume(durability, (!is_own).then(|| volume.join(subpath)), locate)
}

/// Judges a volume's name or a directory of the host. A variable counts as its default.
fn source_durability(source: &str) -> Durability {
    let variable = source.split_inclusive('}').next().unwrap_or_default();
    if is_temporary(Path::new(resolve_placeholder("", variable))) {
        Durability::Unfit(VolumeFault::TemporaryHostDirectory)
    } else {
        Durability::Durable
    }
}

/// Splits `[source:]target[:options]`, and says whether the options make it read-only. The source
/// may have colons too, as in `${DATA:-./data}` or `C:\data`.
fn split_short_syntax(text: &str) -> (&str, &str, Option<&str>) {
    let is_options = |end: &str| end.chars().all(|c| c.is_ascii_alphabetic() || c == ',');
    let (paths, options) = text
        .rsplit_once(':')
        .filter(|(_, end)| is_options(end))
        .unwrap_or((text, ""));

    let mut colons = paths.rmatch_indices(':').map(|(index, _)| index);
    let separator = colons.find(|index| paths[index + 1..].starts_with(['/', '$']));
    let (source, target) = match separator {
        Some(index) => (&paths[..index], &paths[index + 1..]),
        None => ("", paths),
    };
    (
        source,
        target,
        has_read_only_option(options).then_some("true"),
    )
}

fn has_read_only_option(options: &str) -> bool {
    options.split(',').any(|it| it == "ro")
}

/// The `volumeMounts` of a `container` in the `pod` of a `workload`.
pub fn of_container(container: &Node, pod: &Node, workload: &Node, locate: Locate) -> Vec<Volume> {
    let claims = workload.items("spec/volumeClaimTemplates");
    let volumes = all(container).map(|mount| kubernetes_volume(mount, pod, claims, locate));
    volumes.collect()
}

fn kubernetes_volume<'a>(
    mut mount: Mount<'a>,
    pod: &'a Node,
    claims: &[Node],
    locate: Locate,
) -> Volume {
    let node = mount.node;
    let name = node.text("name");

    // A claim template replaces the pod's volume of the same name.
    let template = claims.iter().find(|it| it.text("metadata/name") == name);
    let mut volumes = pod.items("volumes").iter();
    let volume = volumes.find(|it| template.is_none() && it.text("name") == name);
    let option = |path| volume.and_then(|volume| volume.text(path));

    mount.read_only = option("persistentVolumeClaim/readOnly")
        .filter(|it| *it != "false")
        .or(mount.read_only);
    mount.is_file |= option("hostPath/type").is_some_and(|it| it.starts_with("File"));
    let subpath = node.text("subPath").unwrap_or_default();
    let claim = option("persistentVolumeClaim/claimName")
        .filter(|claim| !claim.contains('$') && !node.has_any(&["subPathExpr"]));

    let durability = match (template, volume) {
        (Some(template), _) => claim_durability(template),
        (None, Some(volume)) => pod_volume_durability(volume),
        (None, None) => Durability::Ephemeral,
    };
    let shared_source = claim.map(|claim| Path::new(claim).join(subpath));
    mount.to_volume(durability, shared_source, locate)
}

fn claim_durability(template: &Node) -> Durability {
    match template.items("spec/accessModes") {
        [mode] if mode.scalar() == Some("ReadOnlyMany") => Durability::Unfit(VolumeFault::ReadOnly),
        _ => Durability::Durable,
    }
}

fn pod_volume_durability(volume: &Node) -> Durability {
    // A volume with only a name is an `emptyDir`.
    if volume.entries().len() == 1 || volume.has_any(&EPHEMERAL_KINDS) {
        Durability::Ephemeral
    } else if volume.has_any(&["persistentVolumeClaim"]) {
        Durability::Durable
    } else {
        volume
            .text("hostPath/path")
            .map_or(Durability::Unknown, source_durability)
    }
}

/// Whether a path seems to name a file, such as `start.sh`, but not `kafka-4.1`.
fn is_file(path: &str) -> bool {
    let extension = Path::new(path).extension().and_then(|it| it.to_str());
    extension.is_some_and(|it| it.starts_with(char::is_alphabetic))
}
