//! Checks that each node of a Compose file or a Kubernetes workload keeps its log on a persistent
//! volume of its own.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use super::{Deployment, namespace};
use crate::parsed_input::{is_expression, resolve_placeholder};
use crate::problem::Problem;
use crate::read::image::Image;
use crate::read::mount::{self, Mount};
use crate::read::tree::Node;
use crate::read::{compose, container};

/// The mounts and the log directories of one container.
struct Storage<'a> {
    mounts: Vec<Mount<'a>>,
    /// The variable that names the log directories.
    variable: Option<&'a Node>,
    /// The directories that the variable names, or else those that the image may use.
    directories: Vec<&'a str>,
    /// Whether the node uses `directories`, rather than a path from a file or a command.
    is_certain: bool,
}

impl<'a> Storage<'a> {
    fn new(node: &'a Node, image: Image, mounts: Vec<Mount<'a>>) -> Storage<'a> {
        let mut names = image.log_directory_variables().iter();
        let variable =
            names.find_map(|name| container::variables(node).find(|(_, key, _)| key == name));
        let directories = match variable {
            Some((_, name, list)) => resolve_placeholder(name, list).split(',').collect(),
            None => image.data_directories().to_vec(),
        };

        let has_file =
            node.has_value(&["env_file", "envFrom"]) || container::config_mount(node).is_some();
        Storage {
            mounts,
            variable: variable.map(|(node, ..)| node),
            directories: directories.into_iter().map(str::trim).collect(),
            is_certain: container::takes_log_directories_from_environment(node)
                && (variable.is_some() || !(has_file || image.has_directory_per_node())),
        }
    }

    /// The directories whose place is known. A path with a variable may be anywhere.
    fn known_directories(&self) -> impl Iterator<Item = &'a str> {
        let is_known = self.is_certain && !self.mounts.iter().any(|it| it.target.contains('$'));
        let directories = self.directories.iter().copied();
        directories.filter(move |it| is_known && it.starts_with('/') && !it.contains('$'))
    }

    /// The innermost mount that holds a directory.
    fn mount_of(&self, directory: &str) -> Option<&Mount<'a>> {
        let holders = self.mounts.iter().filter(|mount| mount.holds(directory));
        holders.max_by_key(|mount| mount.target.len())
    }

    fn is_persistent(&self, directory: &str) -> bool {
        self.mount_of(directory).is_some_and(|it| it.is_persistent)
    }

    fn has_data_volume(&self) -> bool {
        self.mounts.iter().any(Mount::is_data_volume)
            || self.directories.iter().any(|it| self.is_persistent(it))
    }

    /// Whether the image's default directories are only on mounts that do not persist.
    fn has_ephemeral_default(&self) -> bool {
        let mut mounts = self
            .known_directories()
            .filter_map(|it| self.mount_of(it))
            .peekable();
        self.variable.is_none() && mounts.peek().is_some() && mounts.all(|it| !it.is_persistent)
    }

    /// The variable, if it names a directory that is on none of the container's data volumes.
    fn variable_outside_volumes(&self) -> Option<&'a Node> {
        let is_outside = self.known_directories().any(|it| !self.is_persistent(it));
        self.variable
            .filter(|_| is_outside && self.has_data_volume())
    }

    /// A mount that does not persist and may hold a log.
    fn ephemeral_mount(&self) -> Option<&'a Node> {
        let may_hold_log = |mount: &&Mount| {
            let mut directories = self.directories.iter();
            mount.target.contains('$') || directories.any(|it| mount.holds(it) || it.contains('$'))
        };
        let mut mounts = self.mounts.iter().filter(|mount| !mount.is_persistent);
        mounts.find(may_hold_log).map(|mount| mount.node)
    }

    /// The volume and path of each log that another container can mount too, with its mount.
    fn reachable_logs(&self) -> impl Iterator<Item = (PathBuf, &'a Node)> {
        self.known_directories().filter_map(|directory| {
            let mount = self.mount_of(directory)?;
            let path = Path::new(directory).strip_prefix(mount.target).ok()?;
            Some((mount.shared_source.as_ref()?.join(path), mount.node))
        })
    }
}

impl Deployment<'_> {
    pub(super) fn read_compose_storage(&mut self, file: &Node, services: &Node) {
        let mut taken = BTreeSet::new();
        for (_, service) in services.entries() {
            let Some((image, ..)) = container::broker_image(service) else {
                continue;
            };
            let volumes = service.items("volumes").iter();
            self.warn_unresolved(volumes.filter_map(|volume| volume.get("type")));

            let storage = Storage::new(service, image, mount::of_service(file, service));
            if let Some(tmpfs) = storage.ephemeral_mount() {
                self.warn(tmpfs, Problem::EphemeralStorage);
            } else if let Some(variable) = storage.variable_outside_volumes()
                && !service.has_value(&["volumes_from"])
            {
                self.warn(variable, Problem::LogOutsideVolume);
            }

            // Services with profiles may be alternatives, and Swarm may place two on different hosts.
            let count = compose::container_count(service);
            let may_run_apart = !service.items("profiles").is_empty()
                || !service.items("deploy/placement/constraints").is_empty();
            if count == 0 || may_run_apart {
                continue;
            }
            for (log, mount) in storage.reachable_logs() {
                if count > 1 || !taken.insert(log) {
                    self.warn(mount, Problem::SharedLogDirectory);
                }
            }
        }
    }

    pub(super) fn read_workload_storage(&mut self, workload: &Node, pod: &Node) {
        let claims = workload.items("spec/volumeClaimTemplates");
        for node in pod.items("containers") {
            let Some((image, ..)) = container::broker_image(node) else {
                continue;
            };
            let storage = Storage::new(node, image, mount::of_container(node, pod, claims));

            if !storage.has_data_volume() || storage.has_ephemeral_default() {
                self.warn_missing_data_volume(workload, pod, node);
            } else if let Some(variable) = storage.variable_outside_volumes() {
                self.warn(variable, Problem::LogOutsideVolume);
            }

            let replicas = workload
                .text("spec/replicas")
                .and_then(|it| it.parse().ok());
            let count: usize = replicas.unwrap_or(1);
            for (log, mount) in storage.reachable_logs().filter(|_| count > 0) {
                let name = self.name(workload);
                let owner = self.parsed.log_owners.entry((namespace(workload), log));
                if count > 1 || *owner.or_insert(name.clone()) != name {
                    self.warn(mount, Problem::SharedLogDirectory);
                }
            }
        }
    }

    fn warn_missing_data_volume(&mut self, workload: &Node, pod: &Node, node: &Node) {
        let lists = [
            (workload, "spec/volumeClaimTemplates"),
            (pod, "volumes"),
            (node, "volumeMounts"),
        ];
        let parts = lists
            .iter()
            .flat_map(|(owner, key)| owner.items(key).iter().chain(owner.get(key)));
        if parts.clone().filter_map(Node::scalar).any(is_expression) {
            return self.warn_unresolved(parts);
        }

        // Other workloads also use a broker's image, to run Connect for example.
        if workload.text("kind") == Some("StatefulSet") || container::runs_node(node) {
            let mut volumes = pod.items("volumes").iter();
            let empty_dir = volumes.find_map(|volume| volume.get("emptyDir"));
            self.warn(empty_dir.unwrap_or(node), Problem::EphemeralStorage);
        }
    }
}
