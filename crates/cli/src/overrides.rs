//! The `--set NAME=VALUE` option.

use std::fmt::Display;

use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::check::{Fault, Place, check};
use highwater_core::scenario::{Expected, Scenario, Script, SettingError, names, print_step};
use highwater_summary::trial::SettingsChange;

use crate::error::{Error, Result, reject};

#[derive(clap::Args, Default)]
pub struct Overrides {
    /// Change a setting, by its name in a script; may be repeated
    #[arg(long = "set", value_name = "NAME=VALUE", value_parser = parse_pair)]
    pub pairs: Vec<(String, String)>,
}

impl Overrides {
    /// Applies the `--set` pairs to bare settings, in which the values that differ from the
    /// defaults count as named.
    pub fn apply(&self, settings: &mut Settings) -> Result {
        let script = self.changed(&Script::from(Scenario {
            settings: settings.clone(),
            ..Scenario::default()
        }))?;

        // Only a script has voters, so bare settings would drop them without notice.
        if let Some(value) = self.change().get(names::VOTERS) {
            let error = SettingError::new(names::VOTERS, Expected::SettingName);
            return reject([describe_invalid_pair(names::VOTERS, value, &error)]);
        }

        *settings = script.settings().clone();
        Ok(())
    }

    /// Applies the `--set` pairs to `script` and validates the resulting scenario. `source` names
    /// the script in errors.
    pub fn apply_to_script(&self, script: &mut Script, source: &impl Display) -> Result {
        *script = self.changed(script)?;
        let scenario = script.scenario();
        reject(check(scenario).iter().map(|fault| {
            format!(
                "{source} with --set: {}",
                describe_scenario_error(scenario, fault)
            )
        }))
    }

    /// The `--set` pairs as one change.
    pub fn change(&self) -> SettingsChange {
        self.pairs.iter().cloned().collect()
    }

    fn changed(&self, script: &Script) -> Result<Script> {
        self.change().try_apply(script).map_err(|errors| {
            let errors = errors.iter();
            Error::lines(
                errors.map(|pair| describe_invalid_pair(&pair.name, &pair.value, &pair.error)),
            )
        })
    }
}

fn describe_invalid_pair(name: &str, value: &str, error: &SettingError) -> String {
    format!("--set {name}={value}: {error}")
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
