//! The context of a config key in the input: its format, its scope and the software that reads it.

use std::rc::Rc;

use crate::entry::{Layer, Section};
use crate::keys;
use crate::log_directory::LogSetting;
use crate::parsed_input::Format;
use crate::software::{
    APPLICATIONS, CLIENT_LIBRARIES, InputKey, KAFKA, KeyUsage, PASS_THROUGH_RESOURCE, Software,
    is_env_variable, join_dotted,
};

/// Facts from the surrounding text that affect the meaning of a key.
#[derive(Clone)]
pub struct Context {
    pub format: Format,
    pub layer: Layer,
    /// The software that the current text configures, or `None` if it is unknown. Each file starts
    /// as Kafka's own config.
    pub software: Option<&'static Software>,
    pub key_root: KeyRoot,
    /// Whether this text is a string inside a document.
    pub embedded: bool,
    /// The applications and frameworks, such as Quarkus, that the source file may configure. See
    /// [`Software::matches_markers`].
    pub applications: Rc<[&'static Software]>,
    /// The section of the enclosing container, chart or resource that runs brokers. Its parts may
    /// have sections of their own.
    pub broker_section: Option<Section>,
    /// Whether the enclosing Strimzi resource's operator passes on the brokers' timeouts.
    pub strimzi_timeouts: KeyUsage,
    /// The variables of the enclosing container that the check of its storage reads.
    pub log_variables: &'static [(&'static str, LogSetting)],
}

/// Turns a key's dotted path in the current text into its path in the software's config.
///
/// | Text | Path in the text | `skipped` | `prefix` | Path in the config |
/// |---|---|---|---|---|
/// | A Compose file | `services.kafka.environment` | 14 | | `environment` |
/// | A chart's `extraConfig` string | `acks` | 0 | `extra.config` | `extra.config.acks` |
#[derive(Clone, Default)]
pub struct KeyRoot {
    /// The number of the path's leading bytes that lie outside the config.
    pub skipped: usize,
    /// Where the text is embedded in the config. `None` if it is a config file of its own.
    pub prefix: Option<Rc<str>>,
}

impl Context {
    pub fn new(source: &str) -> Context {
        Context {
            format: Format::Properties,
            layer: Layer::default(),
            software: Some(&KAFKA),
            key_root: KeyRoot::default(),
            embedded: false,
            broker_section: None,
            strimzi_timeouts: KeyUsage::Unknown,
            log_variables: &[],
            applications: APPLICATIONS
                .into_iter()
                .filter(|app| app.matches_markers(source))
                .collect(),
        }
    }

    pub fn is_software(&self, software: &Software) -> bool {
        self.software.is_some_and(|own| own.name == software.name)
    }

    /// Makes a dotted document path relative to the config of `software`.
    pub fn key_path_from_root(&self, path: &str) -> String {
        let KeyRoot { skipped, prefix } = &self.key_root;
        let own = path.get(*skipped..).unwrap_or_default();
        join_dotted(prefix.as_deref().unwrap_or_default(), own.trim_matches('.'))
    }

    /// The dotted path of the map or string that holds `key`, relative to the config of `software`.
    pub fn parent_path(&self, path: &str, key: &str) -> String {
        self.key_path_from_root(path.strip_suffix(&keys::dotted(key)).unwrap_or(path))
    }

    /// A key's parent path as an application such as Spring sees it, or `None` if the key never
    /// reaches an application. For example, a variable under a Compose service's `environment`
    /// reaches it as a top-level key, so the path is empty.
    pub fn application_parent_path<'a>(&self, parent: &'a str, key: &str) -> Option<&'a str> {
        let is_passed = is_env_variable(key) && ["environment", "env", "data"].contains(&parent);
        if self.is_software(&PASS_THROUGH_RESOURCE) {
            is_passed.then_some("")
        } else {
            self.is_software(&KAFKA).then_some(parent)
        }
    }

    /// Whether a key is read or ignored, and by which software. Tries `software` first, then each
    /// of `applications`.
    pub fn key_usage(&self, key: &InputKey) -> (KeyUsage, Option<&'static Software>) {
        let own = self
            .software
            .map(|software| (software.usage(key), software));
        let applications = self.applications.iter().filter_map(|&application| {
            let parent = self.application_parent_path(key.parent, key.text)?;
            // Client libraries do not read environment variables.
            let can_read = !is_env_variable(key.text) || application.name != CLIENT_LIBRARIES.name;
            can_read.then(|| (application.usage(&InputKey { parent, ..*key }), application))
        });

        own.into_iter()
            .chain(applications)
            .find(|(usage, _)| *usage != KeyUsage::Unknown)
            .map_or((KeyUsage::Unknown, None), |(usage, software)| {
                (usage, Some(software))
            })
    }

    /// Whether `software` passes the settings in the current text to Kafka unchanged.
    pub fn passes_settings_to_kafka(&self) -> bool {
        self.software
            .is_some_and(|software| software.expects_config_at(&self.key_path_from_root("")))
    }

    /// The software that treats the map at `path` as a topic definition, if any.
    pub fn software_defining_topic(&self, path: &str) -> Option<&'static Software> {
        let applications: &[_] = if self.is_software(&KAFKA) {
            &self.applications
        } else {
            &[]
        };
        let path = self.key_path_from_root(path);
        self.software
            .iter()
            .chain(applications)
            .find(|software| software.defines_topic(&path))
            .copied()
    }
}
