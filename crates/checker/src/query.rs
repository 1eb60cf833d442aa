//! The settings and search parameters that a user gives, in the checker page's URL or with `--set`.
//!
//! A *query* is one such list of parameters: a [`SettingOverrides`].

mod cluster;
mod custom_search;

use highwater_core::scenario::{SettingError, names, time};
use highwater_summary::setting_names::{REPLICAS, REPLICATION_FACTOR};
use highwater_summary::trial::SettingsChange;
use serde::{Deserialize, Serialize};

/// The parameters of a custom search, with their defaults. All other parameters are settings.
const SEARCH_PARAMETERS: [(&str, &str); 4] = [
    ("faults", "power_loss=1,fence=1"),
    ("records", "2"),
    ("epochs", "3"),
    ("property", "AckedDurable"),
];

/// A parameter with an unknown name or an invalid value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{name}: {error}")]
pub struct InvalidParameter {
    pub name: String,
    pub error: SettingError,
}

/// A list of name-value pairs. A name is a setting, as scripts spell it, or `faults`, `records`,
/// `epochs` or `property`. Values are not validated until they are used.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SettingOverrides(Vec<(String, String)>);

impl<N: AsRef<str>, V: AsRef<str>> FromIterator<(N, V)> for SettingOverrides {
    fn from_iter<I: IntoIterator<Item = (N, V)>>(pairs: I) -> SettingOverrides {
        let mut query = SettingOverrides::default();
        for (name, value) in pairs {
            query.set(name.as_ref(), value.as_ref());
        }
        query
    }
}

impl From<SettingsChange> for SettingOverrides {
    fn from(change: SettingsChange) -> SettingOverrides {
        change.pairs().collect()
    }
}

impl SettingOverrides {
    /// The parameters, with aliases resolved.
    pub fn pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The parameters that are settings: all except `faults`, `records`, `epochs` and `property`.
    pub fn setting_pairs(&self) -> impl Iterator<Item = (&str, &str)> {
        self.pairs()
            .filter(|(name, _)| SEARCH_PARAMETERS.iter().all(|(other, _)| other != name))
    }

    /// The [settings](SettingOverrides::setting_pairs), in the form that applies them to a script.
    pub(crate) fn settings_change(&self) -> SettingsChange {
        self.setting_pairs().collect()
    }

    /// Whether any parameter of a custom search is given.
    pub fn is_custom(&self) -> bool {
        self.setting_pairs().count() < self.0.len()
    }

    /// Sets a parameter under its canonical name, replacing any earlier value.
    pub fn set(&mut self, name: &str, value: &str) {
        // Store the longest duration instead, because 0 means "no timeout" only under this
        // librdkafka alias.
        if (name, value) == ("message.timeout.ms", "0") {
            return self.set(name, &time::LONGEST.to_string());
        }

        let name = names::find(name).map_or(name, |setting| setting.name);
        // Both settings choose the replicas, so the later one wins.
        match name {
            REPLICATION_FACTOR => self.remove(REPLICAS),
            REPLICAS => self.remove(REPLICATION_FACTOR),
            _ => {}
        }

        match self.0.iter_mut().find(|(other, _)| other == name) {
            Some((_, old)) => *old = value.to_owned(),
            None => self.0.push((name.to_owned(), value.to_owned())),
        }
    }

    /// Returns a copy with each parameter of `change` set. Setting `replicas` removes
    /// `replication.factor`, and vice versa.
    pub fn with(&self, change: &SettingOverrides) -> SettingOverrides {
        self.pairs().chain(change.pairs()).collect()
    }

    /// Whether the query sets `name`. Defaults do not count, and aliases are not resolved.
    pub fn has(&self, name: &str) -> bool {
        self.pairs().any(|(other, _)| other == name)
    }

    /// Removes the parameter `name`, if it is set, so that its default applies. Aliases are not
    /// resolved.
    pub fn remove(&mut self, name: &str) {
        self.0.retain(|(other, _)| other != name);
    }

    /// The value of a parameter or its default, as a form shows it.
    pub fn value(&self, name: &str) -> String {
        let (cluster, _) = self.resolve();
        cluster
            .get(name)
            .unwrap_or_else(|| self.raw_value(name).to_owned())
    }

    /// The value as given, or else a search parameter's default, or else an empty string.
    fn raw_value(&self, name: &str) -> &str {
        self.pairs()
            .chain(SEARCH_PARAMETERS)
            .find(|(other, _)| *other == name)
            .map_or("", |(_, value)| value)
    }
}
