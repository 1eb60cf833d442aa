//! Resolves and checks the `setting` of a lesson's last step. Each of its values is the same step
//! in another run.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use highwater_core::scenario::names;

use super::annotation::AnnotationKind;
use super::claim::{self, Runs};
use super::diagnostic::Source;
use super::prose::Section;
use super::step::Step;
use super::{lanes, spec};
use crate::query::Mismatch;

const VALUE_COUNT: RangeInclusive<usize> = 2..=5;

pub struct Setting {
    pub name: String,
    pub values: Vec<SettingValue>,
    /// The index of the value whose run the step shows.
    pub initial: usize,
}

pub struct SettingValue {
    /// The value as a script prints it.
    pub value: String,
    pub step: Step,
}

impl SettingValue {
    pub fn run_name(&self) -> &str {
        &self.step.show[0]
    }
}

/// Reports a setting in any step but the last.
pub fn check_position(lesson: &spec::Lesson, source: &mut Source) {
    let earlier = lesson.steps.iter().rev().skip(1);
    for setting in earlier.filter_map(|step| step.setting.as_ref()) {
        source.error_at(&setting.name, "only the last step may have a `setting`");
    }
}

impl Setting {
    /// Resolves the setting of `step`, which `written` describes.
    pub fn resolve(
        written: &spec::Step,
        step: &Step,
        lesson: &spec::Lesson,
        runs: &Runs,
        source: &mut Source,
    ) -> Option<Setting> {
        let setting = written.setting.as_ref()?;
        source.take(&setting.name, check_step(written, step))?;
        if !VALUE_COUNT.contains(&setting.values.len()) {
            let found = setting.values.len().to_string();
            source.error_at(&setting.name, Mismatch::new(found, "two to five values"));
            return None;
        }

        let name = setting.name.get_ref();
        let shown = &step.show[0];
        let rest_of_entry = |run: &str| without_setting(lesson.runs[run].get_ref(), name);
        let mut values: Vec<SettingValue> = Vec::new();
        for entry in &setting.values {
            let run = entry.run.get_ref();
            let result = source.take(&entry.run, claim::run(runs, run))?;
            let unknown = Mismatch::new(name, "the name of a setting, such as `acks`");
            let value = SettingValue {
                value: source.take(&setting.name, result.script.get(name).ok_or(unknown))?,
                step: Step::resolve(&step_of_value(written, entry), lesson, runs, source)?,
            };

            if rest_of_entry(value.run_name()) != rest_of_entry(shown) {
                let expected = format!("a run that differs from {shown} only in `{name}`");
                source.error_at(&entry.run, Mismatch::new(run, expected));
            } else if values.iter().any(|other| other.value == value.value) {
                let expected = format!(
                    "a run with another value: {name}={} is already listed",
                    value.value
                );
                source.error_at(&entry.run, Mismatch::new(run, expected));
            }
            values.push(value);
        }

        if let Some(lanes) = &written.lanes {
            add_shared_lanes(lanes, &mut values, runs, source)?;
        }

        let initial = values.iter().position(|value| value.run_name() == shown);
        let unlisted = format!("the step shows run {shown}, which must be one of the `values`");
        Some(Setting {
            name: name.clone(),
            initial: source.take(&setting.name, initial.ok_or(unlisted))?,
            values,
        })
    }

    /// Checks that each value has a result line, and that the setting makes a difference.
    pub fn check_results(&self, section: &Section, source: &mut Source) {
        let mut results = BTreeSet::new();
        for run in self.values.iter().map(SettingValue::run_name) {
            let Some(result) = section.annotations.get(AnnotationKind::Result, run) else {
                let message =
                    format!("`@result {run}` is missing; each value of the `setting` needs one");
                return source.error_on_line(section.line, message);
            };
            results.insert(result);
        }

        if results.len() == 1 {
            source.error_on_line(
                section.line,
                "every `@result` is the same; say what differs",
            );
        }
    }
}

fn check_step(written: &spec::Step, step: &Step) -> Result<(), &'static str> {
    let is_still = written.ask.is_none() && step.clip.pause == step.clip.outcome;
    if !is_still {
        Err("a `setting` needs a still picture, without `ask`, `press`, `from` or `walkthrough`")
    } else if step.show.len() > 1 {
        Err("a `setting` needs one run in `show`: the value that the step opens with")
    } else if !step.clip.is_animated() {
        Err("a `setting` needs \"cluster\" as the first view")
    } else {
        Ok(())
    }
}

/// The step as it would be written for one value alone, without its lanes and its trace.
fn step_of_value(written: &spec::Step, value: &spec::SettingValue) -> spec::Step {
    spec::Step {
        show: Some(value.run.clone()),
        until: value.until.as_ref().or(written.until.as_ref()).cloned(),
        decision: value
            .decision
            .as_ref()
            .or(written.decision.as_ref())
            .cloned(),
        lanes: None,
        because: Vec::new(),
        setting: None,
        ..written.clone()
    }
}

/// The script and the other settings of a `[runs]` entry such as `scenario.hw acks=1`.
fn without_setting<'a>(entry: &'a str, setting: &str) -> BTreeSet<&'a str> {
    let full_name = |name: &str| {
        names::find(name)
            .map_or(name, |known| known.name)
            .to_owned()
    };
    entry
        .split_whitespace()
        .filter(|word| {
            word.split_once('=')
                .is_none_or(|(name, _)| full_name(name) != full_name(setting))
        })
        .collect()
}

/// Gives every value the same time axis, so that the lengths of their bars can be compared.
fn add_shared_lanes(
    written: &spec::Lanes,
    values: &mut [SettingValue],
    runs: &Runs,
    source: &mut Source,
) -> Option<()> {
    let results: Vec<_> = values
        .iter()
        .map(|value| &*runs[value.run_name()])
        .collect();
    let latest = values.iter().map(|value| value.step.clip.outcome).max()?;
    let shared = lanes::resolve(written, &results, (latest, latest), source)?;

    for value in values {
        let clip = &mut value.step.clip;
        clip.end = clip.end.max(shared.end);
        clip.lanes = Some(shared.clone());
    }
    Some(())
}
