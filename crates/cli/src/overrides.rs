//! The `--set NAME=VALUE` option.

use std::fmt::Display;

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::check::{Fault, Place, check};
use highwater_core::scenario::{Scenario, Script, SettingError, names, print_step};

use crate::error::{Error, Result, reject};

#[derive(clap::Args, Default)]
pub struct Overrides {
    /// Change a setting, by its name in a script; may be repeated
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = parse_pair)]
    pub pairs: Vec<(String, String)>,
}

impl Overrides {
    pub fn apply(&self, settings: &mut Settings) -> Result {
        self.apply_pairs_with(|pairs| names::set_all(settings, pairs))
    }

    /// Applies the `--set` pairs to `script` and validates the resulting scenario. `source` names the script in errors.
    pub fn apply_to_script(&self, script: &mut Script, source: &impl Display) -> Result {
        self.apply_pairs_with(|pairs| script.set_all(pairs))?;
        let scenario = script.scenario();
        reject(check(scenario).iter().map(|fault| {
            format!(
                "{source} with --set: {}",
                describe_scenario_error(scenario, fault)
            )
        }))
    }

    fn apply_pairs_with(
        &self,
        set_all: impl FnOnce(&[(&str, &str)]) -> std::result::Result<(), Vec<(usize, SettingError)>>,
    ) -> Result {
        let pairs: Vec<(&str, &str)> = self
            .pairs
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_str()))
            .collect();
        set_all(&pairs).map_err(|errors| {
            Error::lines(errors.iter().map(|(index, error)| {
                let (name, value) = pairs.get(*index).copied().unwrap_or_default();
                format!("--set {name}={value}: {error}")
            }))
        })
    }
}

pub fn parse_pair(text: &str) -> Result<(String, String)> {
    match text.split_once('=') {
        Some((name, value)) if !name.is_empty() => {
            Ok((name.trim().to_owned(), value.trim().to_owned()))
        }
        _ => Err(Error::expected("NAME=VALUE")),
    }
}

fn describe_scenario_error(scenario: &Scenario, fault: &Fault) -> String {
    let place = match fault.place {
        Place::Title => "title".to_owned(),
        Place::Start(argument) => format!("start, {argument}"),
        Place::Replica(index, argument) => format!("broker line {}, {argument}", index + 1),
        Place::Step(index, _) => match scenario.steps.get(index) {
            Some(step) => format!("step {} (`{}`)", index + 1, print_step(step)),
            None => format!("step {}", index + 1),
        },
    };
    format!(
        "{place}: found `{}`, expected {}",
        fault.found, fault.expected
    )
}
