//! The settings that place a node's log, and the directories that they name.

use std::collections::BTreeMap;
use std::path::PathBuf;

use crate::keys;
use crate::location::Location;
use crate::parsed_input::resolve_placeholder;

/// The characters that show a part of a path to be a variable or a template's placeholder.
pub const PLACEHOLDER_MARKS: [char; 4] = ['$', '{', '}', '<'];

/// One of Kafka's settings that place the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogSetting {
    Dirs,
    /// It counts only without `Dirs`.
    Dir,
    /// The directory of KRaft's metadata log, on a node of any role.
    Metadata,
}

impl LogSetting {
    pub fn from_key(key: &str) -> Option<LogSetting> {
        match key {
            "log.dirs" => Some(LogSetting::Dirs),
            "log.dir" => Some(LogSetting::Dir),
            "metadata.log.dir" => Some(LogSetting::Metadata),
            _ => None,
        }
    }
}

/// Whether a key or an environment variable seems to place a node's log, however it is spelled.
pub fn names_log_directory(key: &str, value: &str) -> bool {
    let letters = keys::dotted(key).replace('.', "");
    let name = letters.strip_suffix('s').unwrap_or(&letters);
    let endings = ["logdir", "logsdir", "kafkadatadir"];
    let is_directory = endings.iter().any(|it| name.ends_with(it)) || key == "KAFKA_DATA";

    // Kafka's scripts and Bitnami's chart write their diagnostic messages there.
    let is_for_messages = key == "LOG_DIR"
        || key.ends_with("logs.dir")
        || (key == "KAFKA_LOG_DIR" && value == "/opt/bitnami/kafka/logs");
    let is_zookeepers = name.ends_with("datalogdir") && !name.ends_with("metadatalogdir");
    is_directory && !is_for_messages && !is_zookeepers
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogDirectory {
    /// The path up to its first placeholder: `/data` for `/data/$HOST/log`. Empty if nothing is
    /// known about it.
    pub path: PathBuf,
    /// Whether `path` is the directory itself, rather than one that contains it.
    pub is_exact: bool,
    /// The line that names it. `None` for a default.
    pub named_at: Option<Location>,
}

impl LogDirectory {
    pub fn parse_list(list: &str, at: Location) -> impl Iterator<Item = LogDirectory> {
        let paths = resolve_placeholder("", list).split(',');
        paths.map(move |path| LogDirectory::parse(path, Some(at)))
    }

    pub fn parse(text: &str, named_at: Option<Location>) -> LogDirectory {
        let text = text.trim();
        let placeholder = text.find(PLACEHOLDER_MARKS);
        let end = placeholder.map_or(text.len(), |start| text[..start].rfind('/').unwrap_or(0));
        LogDirectory {
            path: PathBuf::from(&text[..end]),
            is_exact: placeholder.is_none(),
            named_at,
        }
    }
}

/// The log directories that a container's variables or a config file name.
#[derive(Clone, Default)]
pub struct LogSettings {
    pub values: BTreeMap<LogSetting, Vec<LogDirectory>>,
    /// Whether the node is a dedicated controller, which has only the metadata log.
    pub is_controller: bool,
}

impl LogSettings {
    pub fn set(&mut self, setting: LogSetting, list: &str, at: Location) {
        let directories = LogDirectory::parse_list(list, at);
        self.values.insert(setting, directories.collect());
    }

    /// These settings, and those of `base` that they do not override.
    pub fn over(&self, base: &LogSettings) -> LogSettings {
        let mut merged = base.clone();
        merged.values.extend(self.values.clone());
        merged.is_controller |= self.is_controller;
        merged
    }

    /// Every directory that holds a log. `default` applies if no setting places the partitions.
    pub fn directories(&self, default: &LogDirectory) -> Vec<LogDirectory> {
        let get = |setting| self.values.get(&setting).cloned();
        let metadata = get(LogSetting::Metadata).unwrap_or_default();
        if self.is_controller && !metadata.is_empty() {
            return metadata;
        }

        let data = get(LogSetting::Dirs).or_else(|| get(LogSetting::Dir));
        [data.unwrap_or_else(|| vec![default.clone()]), metadata].concat()
    }
}
