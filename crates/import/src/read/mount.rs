//! The volumes that a Compose service or a Kubernetes container mounts, in one form.

use std::path::{Path, PathBuf};

use super::tree::Node;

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
    /// The path in the container.
    pub target: &'a str,
    /// Whether its content outlives the container.
    pub is_persistent: bool,
    /// Whether it is read-only or seems to be a single file.
    is_supplied: bool,
    /// The volume and the path within it. `None` if each container gets its own.
    pub shared_source: Option<PathBuf>,
}

impl Mount<'_> {
    pub fn holds(&self, directory: &str) -> bool {
        Path::new(directory).starts_with(self.target)
    }

    /// Whether it seems to be meant for data, unlike a certificate or the host's time zone.
    pub fn is_data_volume(&self) -> bool {
        let target = Path::new(self.target);
        let is_system = SYSTEM_DIRECTORIES.iter().any(|it| target.starts_with(it));
        self.is_persistent && !(is_system || self.is_supplied || target.ends_with("config"))
    }
}

/// The `volumes` and `tmpfs` of a service in a Compose `file`.
pub fn of_service<'a>(file: &Node, service: &'a Node) -> Vec<Mount<'a>> {
    let tmpfs = service.items("tmpfs").iter().chain(service.get("tmpfs"));
    let tmpfs = tmpfs.filter_map(|node| {
        Some(Mount {
            node,
            target: node.scalar()?.split(':').next()?,
            is_persistent: false,
            is_supplied: false,
            shared_source: None,
        })
    });

    let volumes = service.items("volumes").iter();
    tmpfs
        .chain(volumes.filter_map(|node| compose_volume(file, node)))
        .collect()
}

fn compose_volume<'a>(file: &Node, node: &'a Node) -> Option<Mount<'a>> {
    let (source, target, is_read_only) = match node.scalar() {
        Some(text) => split_short_syntax(text),
        None => (
            node.text("source").unwrap_or_default(),
            node.text("target")?,
            node.text("read_only") == Some("true"),
        ),
    };

    let declared = file.get("volumes").and_then(|all| all.child(source));
    let option = |path| declared.and_then(|volume| volume.text(path));
    let is_tmpfs = [node.text("type"), option("driver_opts/type")].contains(&Some("tmpfs"));
    let volume = Path::new(option("name").unwrap_or(source));
    let subpath = node.text("volume/subpath").unwrap_or_default();

    // Swarm fills in a template such as `{{.Task.Slot}}` for each container.
    let is_own = is_tmpfs || source.is_empty() || volume.to_string_lossy().contains("{{");
    Some(Mount {
        node,
        target,
        is_persistent: !is_tmpfs,
        is_supplied: is_read_only || is_file(target),
        shared_source: (!is_own).then(|| volume.join(subpath)),
    })
}

/// Splits `[source:]target[:options]`, and says whether the options make it read-only. The source
/// may have colons too, as in `${DATA:-./data}` or `C:\data`.
fn split_short_syntax(text: &str) -> (&str, &str, bool) {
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
    (source, target, options.split(',').any(|it| it == "ro"))
}

/// The `volumeMounts` of a `container` in a `pod`. `claims` are a StatefulSet's claim templates.
pub fn of_container<'a>(container: &'a Node, pod: &'a Node, claims: &[Node]) -> Vec<Mount<'a>> {
    let mounts = container.items("volumeMounts").iter();
    let mounts = mounts.filter_map(|mount| kubernetes_mount(mount, pod, claims));
    mounts.collect()
}

fn kubernetes_mount<'a>(mount: &'a Node, pod: &'a Node, claims: &[Node]) -> Option<Mount<'a>> {
    let name = mount.text("name");
    let target = mount.text("mountPath")?;

    // A claim template replaces the pod's volume of the same name.
    let is_claimed = claims.iter().any(|it| it.text("metadata/name") == name);
    let mut volumes = pod.items("volumes").iter();
    let volume = volumes.find(|it| !is_claimed && it.text("name") == name);
    let option = |path| volume.and_then(|volume| volume.text(path));

    // A volume with only a name is an `emptyDir`.
    let is_durable = |it: &Node| it.entries().len() > 1 && !it.has_any(&EPHEMERAL_KINDS);
    let is_host_file = option("hostPath/type").is_some_and(|it| it.starts_with("File"));
    let subpath = mount.text("subPath").unwrap_or_default();
    let claim = option("persistentVolumeClaim/claimName")
        .filter(|claim| !claim.contains('$') && !mount.has_any(&["subPathExpr"]));

    Some(Mount {
        node: mount,
        target,
        is_persistent: is_claimed || volume.is_some_and(is_durable),
        is_supplied: mount.text("readOnly") == Some("true") || is_host_file || is_file(target),
        shared_source: claim.map(|claim| Path::new(claim).join(subpath)),
    })
}

/// Whether a path seems to name a file, such as `start.sh`, but not `kafka-4.1`.
fn is_file(path: &str) -> bool {
    let extension = Path::new(path).extension().and_then(|it| it.to_str());
    extension.is_some_and(|it| it.starts_with(char::is_alphabetic))
}
