//! Checks that each broker, controller and ZooKeeper node keeps its log on a volume of its own: a
//! named volume, a claim or a host directory that can be written and survives a restart.
//!
//! The check runs after all sources are read, because a mounted config file may be in any of them.

use std::collections::BTreeMap;
use std::mem::take;
use std::path::{Path, PathBuf};

use crate::entry::Section;
use crate::location::Location;
use crate::log_directory::{LogDirectory, LogSetting, LogSettings, PLACEHOLDER_MARKS};
use crate::parsed_input::{DeploymentId, ParsedInput};
use crate::problem::{Problem, VolumeFault};

/// Each container is checked against each config file, so their number is limited.
const MAX_CONFIGS: usize = 100;

/// The directories that a host empties when it restarts.
const TEMPORARY_HOST_DIRECTORIES: [&str; 4] = ["/tmp", "/dev/shm", "/run", "/var/run"];
/// The directories below those at which desktop systems mount disks.
const HOST_DISK_DIRECTORIES: [&str; 2] = ["/run/media", "/run/desktop"];

/// The containers that run a node, and the keys of config files that may place its log.
#[derive(Default)]
pub struct ParsedStorage {
    pub containers: Vec<Container>,
    pub config_keys: BTreeMap<Section, Vec<ConfigKey>>,
}

pub struct ConfigKey {
    pub at: Location,
    /// `None` for a key that Kafka does not know, such as `logs.dirs`.
    pub setting: Option<LogSetting>,
    pub value: String,
}

/// A Compose service, or a container of a Kubernetes workload.
pub struct Container {
    pub at: Location,
    /// The containers of one deployment can mount the same volumes.
    pub deployment: DeploymentId,
    /// The name of the service or the workload.
    pub owner: String,
    /// The number of its copies that are sure to run on the same volumes as the other containers.
    pub copies: usize,
    pub volumes: Vec<Volume>,
    pub may_have_other_volumes: bool,
    pub logs: ContainerLogs,
}

/// The facts about a container's log, from its image, command and variables.
#[derive(Default)]
pub struct ContainerLogs {
    pub variables: LogSettings,
    pub reads_config_file: bool,
    /// Whether it mounts a config file that its image does not read.
    pub ignores_config_file: bool,
    /// The directory if neither a variable nor the config file names one.
    pub default: LogDirectory,
    /// The variable or key that replaces `default`.
    pub key: &'static str,
    /// Whether a replaced container may choose another `default` on the same volume.
    pub may_move: bool,
    /// Whether the image appends the node's id to the directory.
    pub appends_node_id: bool,
    /// The image's own `VOLUME`s.
    pub image_volumes: &'static [&'static str],
}

/// A mount, with the facts that the declaration of its volume adds.
pub struct Volume {
    pub at: Location,
    /// The volume's name, or the directory of the host.
    pub name: String,
    /// The path in the container.
    pub target: String,
    pub durability: Durability,
    /// Whether it could keep a log, unlike a single file or the host's time zone.
    pub is_for_data: bool,
    /// The volume and the path within it. `None` if each container gets its own.
    pub shared_source: Option<PathBuf>,
}

/// Whether a volume keeps what a node writes to it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Durability {
    Durable,
    /// It is declared to end with the container, as `tmpfs` and `emptyDir` are.
    Ephemeral,
    Unfit(VolumeFault),
    /// Its kind is not known, or a variable decides.
    Unknown,
}

impl Volume {
    fn may_be_durable(&self) -> bool {
        matches!(self.durability, Durability::Durable | Durability::Unknown)
    }

    fn holds(&self, directory: &Path) -> bool {
        directory.starts_with(&self.target)
    }

    fn is_within(&self, directory: impl AsRef<Path>) -> bool {
        Path::new(&self.target).starts_with(directory)
    }
}

/// The part of a container's file system that a log directory is on.
enum Placement<'a> {
    Mount(&'a Volume),
    /// The temporary volume at the image's `VOLUME`, which hides this mount of a parent directory.
    HiddenMount(&'a Volume, &'static str),
    /// The container's own file system, although it has this volume for data.
    Beside(&'a Volume),
    /// The container has no volume that could keep a log, wherever that is.
    NoDataVolume,
    Unknown,
}

impl Container {
    /// The container's log directories: one list for each of the `configs` that it may mount.
    fn possible_logs(&self, configs: &[LogSettings]) -> Vec<Vec<LogDirectory>> {
        let logs = &self.logs;
        let mut possible = if !logs.reads_config_file {
            vec![logs.variables.directories(&logs.default)]
        } else if configs.is_empty() {
            vec![logs.variables.directories(&LogDirectory::default())]
        } else {
            let merged = configs.iter().map(|config| logs.variables.over(config));
            merged.map(|it| it.directories(&logs.default)).collect()
        };

        for log in possible.iter_mut().flatten() {
            log.is_exact &= !logs.appends_node_id;
        }
        possible.dedup_by(|a, b| a.iter().map(|it| &it.path).eq(b.iter().map(|it| &it.path)));
        possible
    }

    fn place(&self, log: &LogDirectory) -> Placement<'_> {
        let may_hold_log = |volume: &Volume| {
            volume.target.contains(PLACEHOLDER_MARKS)
                || (!log.is_exact && volume.is_within(&log.path) && !volume.holds(&log.path))
        };
        let is_located = log.path.has_root() && !self.volumes.iter().any(may_hold_log);

        let holders = self.volumes.iter().filter(|it| it.holds(&log.path));
        let innermost = holders.max_by_key(|it| Path::new(&it.target).components().count());
        if is_located && let Some(mount) = innermost {
            let hides_mount = |path: &&&str| log.path.starts_with(path) && !mount.is_within(path);
            return match self.logs.image_volumes.iter().find(hides_mount) {
                Some(path) if mount.may_be_durable() => Placement::HiddenMount(mount, path),
                _ => Placement::Mount(mount),
            };
        }
        if self.may_have_other_volumes {
            return Placement::Unknown;
        }

        let mut durable = self.volumes.iter().filter(|it| it.may_be_durable());
        match durable.find(|it| it.is_for_data || it.holds(&log.path)) {
            None => Placement::NoDataVolume,
            Some(volume) if is_located => Placement::Beside(volume),
            Some(_) => Placement::Unknown,
        }
    }

    /// The risk or the doubt about one log directory.
    fn problem(&self, log: &LogDirectory) -> Option<(Location, Problem)> {
        let unchecked = (log.named_at.unwrap_or(self.at), Problem::UncheckedStorage);
        Some(match self.place(log) {
            Placement::Mount(volume) => match volume.durability {
                Durability::Durable if self.logs.may_move && log.named_at.is_none() => unchecked,
                Durability::Durable => return None,
                Durability::Ephemeral => (volume.at, Problem::EphemeralStorage),
                Durability::Unfit(fault) => (volume.at, Problem::UnfitVolume(fault)),
                Durability::Unknown => (volume.at, Problem::UncheckedStorage),
            },
            Placement::HiddenMount(volume, path) => {
                (volume.at, Problem::HiddenMount(path.to_owned()))
            }
            Placement::Beside(volume) => match log.named_at {
                Some(at) => (at, Problem::LogOutsideVolume),
                None => {
                    let path = log.path.to_string_lossy().into_owned();
                    let key = self.logs.key.to_owned();
                    (volume.at, Problem::DefaultLogOutsideVolume(path, key))
                }
            },
            Placement::NoDataVolume => (self.at, Problem::NoDataVolume),
            Placement::Unknown => unchecked,
        })
    }

    /// Whether the directories in a key would be durable too, so that the key makes no difference.
    fn would_keep(&self, key: &ConfigKey) -> bool {
        let mut logs = LogDirectory::parse_list(&key.value, key.at);
        logs.all(|log| self.problem(&log).is_none())
    }

    /// A risk counts only if it holds for each of the `possible` lists of log directories.
    fn problems(&self, possible: &[Vec<LogDirectory>]) -> Vec<(Location, Problem)> {
        let check = |logs: &Vec<_>| logs.iter().filter_map(|log| self.problem(log)).collect();
        let results: Vec<Vec<_>> = possible.iter().map(check).collect();
        let has_risk = |result: &Vec<(_, Problem)>| result.iter().any(|(_, it)| it.is_hazard());

        if results.iter().any(has_risk) && !results.iter().all(has_risk) {
            vec![(self.at, Problem::UncheckedStorage)]
        } else {
            let first = results.into_iter().find(|result| !result.is_empty());
            first.unwrap_or_default()
        }
    }

    /// The volume and path of a log, with its mount, if another container can mount it too.
    fn reachable_log(&self, log: &LogDirectory) -> Option<(PathBuf, Location)> {
        match self.place(log) {
            Placement::Mount(volume) if log.is_exact => {
                let path = log.path.strip_prefix(&volume.target).ok()?;
                Some((volume.shared_source.as_ref()?.join(path), volume.at))
            }
            _ => None,
        }
    }
}

/// Warns about each log that may be lost or is shared, and each key that the check cannot use.
pub fn check(parsed: &mut ParsedInput) {
    let ParsedStorage {
        mut containers,
        config_keys,
    } = take(&mut parsed.storage);

    // Without a container, a config file names the directories of a host.
    let is_on_host = containers.is_empty();
    let is_read = is_on_host || containers.iter().any(|it| it.logs.reads_config_file);
    let ignoring = containers.iter().find(|it| it.logs.ignores_config_file);
    let mut configs = Vec::new();
    for section in parsed.broker_files.clone() {
        let mut config = LogSettings {
            is_controller: parsed.controllers.contains_key(&section),
            ..LogSettings::default()
        };
        for key in config_keys.get(&section).into_iter().flatten() {
            match key.setting {
                Some(setting) if is_read => {
                    // Several files may have been pasted into one section.
                    if config.values.contains_key(&setting) {
                        configs.push(config.clone());
                    }
                    config.set(setting, &key.value, key.at);
                }
                Some(_) if ignoring.is_some_and(|it| it.would_keep(key)) => {}
                None if is_on_host => {}
                _ => parsed.warn(key.at, Problem::UnusedLogDirectory),
            }
        }
        configs.push(config);
    }

    if is_on_host && parsed.unknown_workload.is_none() {
        let problem = Problem::UnfitVolume(VolumeFault::TemporaryHostDirectory);
        let default = LogDirectory::default();
        let logs = configs.iter().flat_map(|it| it.directories(&default));
        let temporary = logs.filter(|it| is_temporary(&it.path));
        for at in temporary.filter_map(|it| it.named_at) {
            parsed.warn(at, problem.clone());
        }
    }
    if configs.len() > MAX_CONFIGS {
        for container in containers.extract_if(.., |it| it.logs.reads_config_file) {
            parsed.warn(container.at, Problem::TooManyConfigs(MAX_CONFIGS));
        }
    }
    for (at, problem) in judge(&containers, &configs) {
        parsed.warn(at, problem);
    }
}

/// The risks and doubts about the logs of `containers`, each of which may mount any of `configs`.
pub fn judge(containers: &[Container], configs: &[LogSettings]) -> Vec<(Location, Problem)> {
    let mut problems = Vec::new();
    let mut owners = BTreeMap::new();
    for container in containers {
        let possible = container.possible_logs(configs);
        problems.extend(container.problems(&possible));

        // Different config files may keep the logs apart.
        let ([logs], 1..) = (&possible[..], container.copies) else {
            continue;
        };
        for (path, mount) in logs.iter().filter_map(|log| container.reachable_log(log)) {
            let owner = owners.entry((&container.deployment, path));
            if container.copies > 1 || *owner.or_insert(&container.owner) != &container.owner {
                problems.push((mount, Problem::SharedLogDirectory));
            }
        }
    }
    problems
}

pub fn is_temporary(path: &Path) -> bool {
    let is_in = |directories: &[&str]| directories.iter().any(|it| path.starts_with(it));
    is_in(&TEMPORARY_HOST_DIRECTORIES) && !is_in(&HOST_DISK_DIRECTORIES)
}
