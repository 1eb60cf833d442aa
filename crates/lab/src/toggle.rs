//! The four settings that are always on screen, and the one that a figure can add.

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::release::{Feature, Version};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Scenario, names};
use highwater_i18n::impact::exact_duration;
use highwater_i18n::{Text, prevention, say};
use highwater_summary::trial::SettingsChange;
use serde::{Deserialize, Serialize};

/// A setting with a few values to choose from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Toggle {
    /// The producer's `acks`: how many replicas must have a record before it is acknowledged.
    Acks,
    /// `min.insync.replicas`: the smallest ISR that accepts an `acks=all` write.
    MinIsr,
    /// `unclean.leader.election.enable`: whether a replica outside the ISR and the ELR may become
    /// leader.
    Unclean,
    /// `eligible.leader.replicas`: whether ELR (KIP-966) is enabled.
    Elr,
    /// `replica.lag.time.max.ms`: how long a follower may lag and stay in the ISR. Only a figure
    /// that lists it has this toggle.
    LagLimit,
}

impl Toggle {
    /// The four toggles, in display order.
    pub const ALL: [Toggle; 4] = [Toggle::Acks, Toggle::MinIsr, Toggle::Unclean, Toggle::Elr];

    /// The toggles that a figure's `controls` can list, in display order.
    pub const IN_FIGURES: [Toggle; 5] = [
        Toggle::Acks,
        Toggle::MinIsr,
        Toggle::Unclean,
        Toggle::Elr,
        Toggle::LagLimit,
    ];

    /// Finds one of the four toggles by the name or alias of its setting.
    pub fn from_name(name: &str) -> Option<Toggle> {
        let name = names::find(name)?.name;
        Toggle::ALL.into_iter().find(|toggle| toggle.name() == name)
    }

    /// Returns the toggle that `change` sets, if it sets nothing else.
    pub fn changed_by(change: &SettingsChange) -> Option<Toggle> {
        let mut pairs = change.pairs();
        match (pairs.next(), pairs.next()) {
            (Some((name, _)), None) => Toggle::from_name(name),
            _ => None,
        }
    }

    /// The setting's full name in scripts and links.
    pub const fn name(self) -> &'static str {
        match self {
            Toggle::Acks => "acks",
            Toggle::MinIsr => "min.insync.replicas",
            Toggle::Unclean => "unclean.leader.election.enable",
            Toggle::Elr => "eligible.leader.replicas",
            Toggle::LagLimit => "replica.lag.time.max.ms",
        }
    }

    /// The short name that labels the toggle on screen.
    pub fn label(self, text: &Text) -> String {
        match self {
            Toggle::Acks | Toggle::MinIsr | Toggle::LagLimit => self.name().to_owned(),
            Toggle::Unclean => say!(text, SettingUnclean),
            Toggle::Elr => "ELR".to_owned(),
        }
    }

    /// The short name with the current value, such as `acks=1` or "ELR on".
    pub fn describe(self, text: &Text, settings: &Settings) -> String {
        prevention::setting_label(text, self.name(), &self.value(settings))
    }

    /// The same inside a sentence, such as "unclean election on".
    pub fn describe_in_sentence(self, text: &Text, settings: &Settings) -> String {
        let words = self.describe(text, settings);
        match self {
            Toggle::Unclean => words.to_ascii_lowercase(),
            _ => words,
        }
    }

    /// Whether the scenario's Kafka release and controller read this setting.
    pub fn exists_in(self, settings: &Settings) -> bool {
        match self {
            Toggle::Acks | Toggle::MinIsr | Toggle::LagLimit => true,
            // An old follower also reads it, to choose between truncating and exiting.
            Toggle::Unclean => {
                settings.rules.reads_unclean_config() || settings.rules.exits_rather_than_truncate
            }
            Toggle::Elr => settings.rules.elr_available,
        }
    }

    /// The first release with this setting, if the scenario lacks it because its own is older.
    pub fn required_release(self, settings: &Settings) -> Option<Version> {
        let is_missing =
            self == Toggle::Elr && !self.exists_in(settings) && !settings.release.has(Feature::Elr);
        is_missing.then(|| Feature::Elr.since())
    }

    /// Whether the scenario's start section is a state that Kafka cannot reach with some value of
    /// this setting. Of that state, only the ELR depends on a toggle: it has members only if it is
    /// enabled and the ISR is below its minimum.
    pub fn can_contradict_start(self, scenario: &Scenario) -> bool {
        let Some(start) = &scenario.start else {
            return false;
        };
        match self {
            Toggle::Acks | Toggle::Unclean | Toggle::LagLimit => false,
            // The toggle always offers a minimum of 1, which any ISR with a member meets.
            Toggle::MinIsr => !start.elr.is_empty() && !start.isr.is_empty(),
            Toggle::Elr => !start.elr.is_empty(),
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
                let replicas = settings.replicas.len();
                let min = settings.min_insync_replicas as usize;
                (1..=replicas)
                    .chain((min > replicas).then_some(min))
                    .map(|n| n.to_string())
                    .collect()
            }
            Toggle::LagLimit => {
                let limit = settings.replica_lag_time_max.0;
                let mut values = [4, 2, 1]
                    .map(|part| limit.div_ceil(part).to_string())
                    .to_vec();
                values.dedup();
                values
            }
        }
    }

    /// Like [`Toggle::values`], in a figure whose author chose the `original` settings. The lag
    /// limit's values stay those of the original, unless the post has set another.
    pub fn values_in_figure(self, settings: &Settings, original: &Settings) -> Vec<String> {
        let published = self.values(original);
        if self == Toggle::LagLimit && published.contains(&self.value(settings)) {
            published
        } else {
            self.values(settings)
        }
    }

    /// One of [`Toggle::values`] as the toggle shows it.
    pub fn value_label(self, text: &Text, value: &str) -> String {
        match value.parse() {
            Ok(ms) if self == Toggle::LagLimit => exact_duration(Millis(ms)),
            _ => value_label(text, value),
        }
    }

    /// The id of a built-in scenario whose outcome depends on this setting.
    pub fn example(self) -> &'static str {
        match self {
            Toggle::Acks => "acknowledged-by-one",
            Toggle::MinIsr => "four-toggles",
            Toggle::Unclean => "state-e",
            Toggle::Elr => "input-elr",
            Toggle::LagLimit => "stalled-follower",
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

#[cfg(test)]
mod tests {
    use highwater_core::scenario::parse;
    use highwater_core::sim;
    use highwater_summary::Analysis;
    use test_harness::random;

    use super::*;

    /// Whether some value of `toggle` gives another answer than the scenario's own.
    fn changes_answer(toggle: Toggle, scenario: &Scenario) -> bool {
        let answer = |scenario: &Scenario| {
            let run = sim::run_watched(scenario, 3_000, &mut |_, _| {});
            Analysis::of(&run).summary.answer
        };
        let own = answer(scenario);
        toggle.values(&scenario.settings).iter().any(|value| {
            let mut changed = scenario.clone();
            names::set(&mut changed.settings, toggle.name(), value).unwrap();
            // The event limit cuts a run off at a time that any extra event moves.
            !own.hit_limit && answer(&changed) != own
        })
    }

    #[test]
    fn elr_requires_a_release_only_before_4_0() {
        let required = |line: &str| {
            let settings = parse(line).unwrap().settings;
            Toggle::ALL.map(|toggle| toggle.required_release(&settings))
        };
        let only_elr = [None, None, None, Some(Version::V4_0)];
        assert_eq!(required("set version=0.10"), only_elr);
        assert_eq!(required("set version=3.9"), only_elr);
        assert_eq!(required("set version=4.0 elr=off"), [None; 4]);
    }

    #[test]
    fn the_lag_limit_offers_the_authors_value_a_half_and_a_quarter() {
        let settings = |ms: u64| {
            let script = format!("set replica.lag.time.max.ms={ms}");
            parse(&script).unwrap().settings
        };
        let values = |ms| Toggle::LagLimit.values_in_figure(&settings(ms), &settings(10_000));
        for ms in [10_000, 2_500] {
            assert_eq!(values(ms), ["2500", "5000", "10000"]);
        }
        assert_eq!(values(30_000), ["7500", "15000", "30000"]);

        let label = Toggle::LagLimit.value_label(&Text::english(), "1250");
        assert_eq!(label, "1.25 s");
    }

    #[test]
    fn only_a_start_section_with_an_elr_can_be_contradicted() {
        let contradicting = |script: &str| {
            let scenario = parse(script).unwrap();
            let mut toggles = Toggle::ALL.to_vec();
            toggles.retain(|toggle| toggle.can_contradict_start(&scenario));
            toggles
        };
        assert_eq!(contradicting("produce"), []);
        assert_eq!(contradicting("start leader=1 isr=1,3"), []);
        assert_eq!(
            contradicting("start leader=1 isr=1 elr=2"),
            [Toggle::MinIsr, Toggle::Elr]
        );
    }

    #[test]
    fn a_toggle_that_changes_the_answer_is_shown() {
        let mut scenarios: Vec<_> = test_sample::of(0..200).map(random::scenario).collect();
        for version in ["2.8", "3.0", "3.6", "3.8", "3.9"] {
            let script = format!(
                "set version={version} rule.controller=zookeeper unclean=true\nthen stop 2,3\n\
                 then produce acks=1\nthen kill 1\nthen await-fenced 1\nthen start 2"
            );
            let scenario = parse(&script).unwrap();
            assert!(changes_answer(Toggle::Unclean, &scenario), "{version}");
            scenarios.push(scenario);
        }
        // This controller ignores the setting, so no stopped broker's copy of m1 can come back.
        let ignored = "set version=3.6 acks=1\nat 0 pause-fetch 2,3\nat 1s produce\nat 1.1s kill 1\n\
            at 12s kill 3\nat 30s kill 2\nat 60s check";
        scenarios.push(parse(ignored).unwrap());
        let (mut hidden, mut missing) = (0, Vec::new());
        for (index, scenario) in scenarios.iter().enumerate() {
            for toggle in Toggle::ALL {
                if !toggle.exists_in(&scenario.settings) {
                    missing.extend(changes_answer(toggle, scenario).then_some((index, toggle)));
                    hidden += 1;
                }
            }
        }
        assert_eq!(missing, []);
        assert!(hidden > test_sample::floor(50), "{hidden}");
    }
}
