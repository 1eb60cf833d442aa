//! The four settings that are always on screen.

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::names;
use highwater_i18n::{Text, prevention, say};
use highwater_summary::trial::SettingsChange;

/// One of the four main settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Toggle {
    /// The producer's `acks`: how many replicas must have a record before it is acknowledged.
    Acks,
    /// `min.insync.replicas`: the smallest ISR that accepts an `acks=all` write.
    MinIsr,
    /// `unclean.leader.election.enable`: whether a replica outside the ISR and the ELR may become leader.
    Unclean,
    /// `eligible.leader.replicas`: whether ELR (KIP-966) is enabled.
    Elr,
}

impl Toggle {
    /// The four toggles, in display order.
    pub const ALL: [Toggle; 4] = [Toggle::Acks, Toggle::MinIsr, Toggle::Unclean, Toggle::Elr];

    /// Finds a toggle by the name or alias of its setting.
    pub fn from_name(name: &str) -> Option<Toggle> {
        let name = names::find(name)?.name;
        Toggle::ALL.into_iter().find(|toggle| toggle.name() == name)
    }

    /// Returns the toggle that `change` sets, if it sets nothing else.
    pub fn changed_by(change: &SettingsChange) -> Option<Toggle> {
        let mut pairs = change.pairs();
        let (name, _) = pairs.next().filter(|_| pairs.len() == 0)?;
        Toggle::from_name(name)
    }

    /// The setting's full name in scripts and links.
    pub const fn name(self) -> &'static str {
        match self {
            Toggle::Acks => "acks",
            Toggle::MinIsr => "min.insync.replicas",
            Toggle::Unclean => "unclean.leader.election.enable",
            Toggle::Elr => "eligible.leader.replicas",
        }
    }

    /// The short name that labels the toggle on screen.
    pub fn label(self, text: &Text) -> String {
        match self {
            Toggle::Acks | Toggle::MinIsr => self.name().to_owned(),
            Toggle::Unclean => say!(text, SettingUnclean),
            Toggle::Elr => "ELR".to_owned(),
        }
    }

    /// The short name with the current value, such as `acks=1` or "ELR on".
    pub fn describe(self, text: &Text, settings: &Settings) -> String {
        prevention::setting_label(text, self.name(), &self.value(settings))
    }

    /// Whether the scenario's Kafka release has this setting.
    pub fn exists_in(self, settings: &Settings) -> bool {
        match self {
            Toggle::Acks | Toggle::MinIsr => true,
            Toggle::Unclean => settings.rules.unclean_election_config,
            Toggle::Elr => settings.rules.elr_available,
        }
    }

    /// The current value, in script syntax.
    pub fn value(self, settings: &Settings) -> String {
        names::get(settings, self.name()).unwrap_or_default()
    }

    /// The values that the user can choose for this setting. They always include the current one.
    pub fn values(self, settings: &Settings) -> Vec<String> {
        match self {
            Toggle::Acks => ["0", "1", "all"].map(String::from).into(),
            Toggle::Unclean => ["false", "true"].map(String::from).into(),
            Toggle::Elr => ["off", "on"].map(String::from).into(),
            Toggle::MinIsr => {
                let (replicas, min) = (
                    settings.replicas.len(),
                    settings.min_insync_replicas as usize,
                );
                (1..=replicas)
                    .chain((min > replicas).then_some(min))
                    .map(|n| n.to_string())
                    .collect()
            }
        }
    }

    /// The id of a built-in scenario whose outcome depends on this setting.
    pub fn example(self) -> &'static str {
        match self {
            Toggle::Acks => "acknowledged-by-one",
            Toggle::MinIsr => "four-toggles",
            Toggle::Unclean => "state-e",
            Toggle::Elr => "input-elr",
        }
    }
}

/// Translates a boolean value as "on" or "off". Any other value is returned unchanged.
pub fn value_label(text: &Text, value: &str) -> String {
    match value {
        "false" | "off" => say!(text, SettingOff),
        "true" | "on" => say!(text, SettingOn),
        other => other.to_owned(),
    }
}
