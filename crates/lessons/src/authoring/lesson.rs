//! Loads and checks the folder of a lesson.

use std::collections::BTreeMap;
use std::path::Path;

use highwater_core::scenario::value::Scenario;
use highwater_core::scenario::{Script, check, print};
use highwater_diagram::side::Side;
use highwater_i18n::Locale;
use highwater_lab::session::RunResult;
use highwater_summary::trial::{InvalidSetting, SettingsChange};

use super::annotation::{self, AnnotationKind};
use super::claim::Runs;
use super::comparison::{self, Titles};
use super::diagnostic::{Diagnostic, Diagnostics, Source};
use super::prose::{self, Context, Facts, Prose, Section};
use super::recording::Recording;
use super::spec::{self, Expression};
use super::step::Step;
use super::{experiment, results, setting};
use crate::experiment::Setup;
use crate::query::Mismatch;

/// A lesson whose claims hold.
pub struct Lesson {
    /// The name of its folder.
    pub slug: String,
    /// Faults that do not stop the build, because folders written for earlier releases may have
    /// them.
    pub warnings: Vec<Diagnostic>,
    pub(super) is_introduction: bool,
    pub(super) runs: Runs,
    pub(super) titles: Titles,
    pub(super) steps: Vec<Step>,
    pub(super) experiment: Option<Setup>,
    /// The labels of the experiment's goals.
    pub(super) experiment_goals: Vec<spec::Translated>,
    pub(super) recordings: Vec<Recording>,
    pub(super) prose: BTreeMap<Locale, Prose>,
}

impl Lesson {
    pub(super) fn load(context: &Context<'_>, slug: &str) -> Result<Lesson, Diagnostics> {
        let source = &mut Source::open(context.root, &format!("lessons/{slug}/lesson.toml"))?;
        let spec: spec::Lesson = source.toml()?;
        let runs = load_runs(context.root, slug, &spec.runs, source);
        if spec.runs.is_empty() {
            source.error("there is no run; expected `A = \"scenario.hw\"` under `[runs]`");
        }
        let resolved = spec.experiment.as_ref().and_then(|own| {
            let script = script_for_run(context.root, slug, &own.script, source)?;
            experiment::resolve(own, &script, &spec.names, source)
        });
        let (experiment, experiment_facts) = resolved.unzip();
        // `source` collects errors. Stop here if a run has one, because the rest needs the runs.
        source.check()?;

        let mut facts = Facts::check(&spec.claims, &spec.names, &runs, source);
        facts.experiment = experiment_facts.map(Box::new);
        comparison::check(&spec, &runs, &facts.allowed, source);
        setting::check_position(&spec, source);
        let steps: Vec<Step> = spec
            .steps
            .iter()
            .filter_map(|written| Step::resolve(written, &spec, &runs, source))
            .collect();
        let are_steps_valid = source.check().is_ok();
        if spec.steps.iter().all(|step| step.ask.is_none()) {
            source.error("there is no question; expected a step with `[step.ask]`");
        }

        let recordings = spec
            .recorded
            .iter()
            .filter_map(|id| source.take(id, Recording::load(context.root, id.get_ref())))
            .collect();
        let prose = prose::load(context, slug, &facts, source, |sections, source| {
            check_sections(&spec, sections, source);
            // Invalid steps are missing or incomplete, so their annotations would be false errors.
            if are_steps_valid && sections.len() == steps.len() {
                for (section, step) in sections.iter().zip(&steps) {
                    check_annotations(section, step, source);
                }
            }
        });
        source.check()?;

        let goals = spec.experiment.iter().flat_map(|own| &own.goals);
        Ok(Lesson {
            slug: slug.to_owned(),
            warnings: [
                source.warnings.clone(),
                overrun_warnings(&spec, &steps, source),
            ]
            .concat(),
            is_introduction: spec.introduction,
            runs,
            titles: spec.title,
            steps,
            experiment,
            experiment_goals: goals.map(|goal| goal.label.clone()).collect(),
            recordings,
            prose,
        })
    }

    /// Returns the [titled](Lesson::titled) scripts of a step's runs.
    pub(super) fn titled_scripts(&self, step: &Step, locale: Locale) -> Vec<String> {
        let scripts = step.clip.scripts.iter();
        scripts.map(|script| self.titled(script, locale)).collect()
    }

    /// Gives `script` the lesson's title as its `title` line, so that the lab names the lesson.
    pub(super) fn titled(&self, script: &str, locale: Locale) -> String {
        // Only the first line is wanted: the title in script syntax.
        let printed = print(&Scenario {
            title: self.prose[&locale].title.replace('`', ""),
            ..Scenario::default()
        });
        let title = printed.lines().next().unwrap_or_default();

        let body = match script.split_once('\n') {
            Some((first, rest)) if first.starts_with("title ") => rest,
            _ => script,
        };
        format!("{title}\n{body}")
    }

    pub fn step_count(&self) -> usize {
        self.steps.len()
    }

    /// The choices of the question in the step at `index`, in the order offered and as the lesson's
    /// files name them.
    pub fn choice_names(&self, index: usize) -> Vec<String> {
        let choices = self.steps[index]
            .question
            .iter()
            .flat_map(|key| &key.choices);
        choices.map(|choice| choice.pick.to_string()).collect()
    }

    pub fn question_count(&self) -> usize {
        self.steps
            .iter()
            .filter(|step| step.question.is_some())
            .count()
    }
}

fn check_annotations(section: &Section, step: &Step, source: &mut Source) {
    let annotations = &section.annotations;
    annotations.check_names(|kind| annotated_names(step, kind), source);
    match &step.setting {
        Some(setting) => setting.check_results(section, source),
        None => results::check(annotations, source),
    }
}

/// The names that an annotation of `kind` may have in a step's prose.
fn annotated_names(step: &Step, kind: AnnotationKind) -> Vec<String> {
    if let Some(setting) = &step.setting {
        let runs = setting
            .values
            .iter()
            .map(|value| value.run_name().to_owned());
        return match kind {
            AnnotationKind::Choice => Vec::new(),
            AnnotationKind::Label => runs.chain([annotation::SETTING.to_owned()]).collect(),
            AnnotationKind::Result => runs.collect(),
        };
    }

    let choices = step.question.iter().flat_map(|key| {
        let choices = key.choices.iter();
        choices.filter(move |choice| kind == AnnotationKind::Label || key.can_be_wrong(choice))
    });
    let choices = choices.map(|choice| choice.pick.to_string());
    let sides = if step.show.len() == 2 {
        &Side::BOTH[..]
    } else {
        &[]
    };
    let runs = sides.iter().map(|side| side.letter().to_owned());
    let has_playback = step.clip.pause != step.clip.outcome;
    let has_button = step.question.is_some() || has_playback;
    let button = has_button.then(|| annotation::BUTTON.to_owned());

    match kind {
        AnnotationKind::Choice => choices.collect(),
        AnnotationKind::Label => choices.chain(runs).chain(button).collect(),
        AnnotationKind::Result => runs.collect(),
    }
}

/// Warns about each step that shows what a later step is about to play.
fn overrun_warnings(spec: &spec::Lesson, steps: &[Step], source: &Source) -> Vec<Diagnostic> {
    let overrun = |(index, written): (usize, &spec::Step)| {
        let mut later = (1..).zip(steps).skip(index + 1);
        let (number, _) = later.find(|(_, later)| steps[index].runs_into(later))?;
        let message = format!(
            "step {} plays past the start of step {number}; end it sooner with `until`, `at`, `reveal` or the lanes' `to`",
            index + 1
        );
        Some(source.warning(written.until.as_ref().or(written.press.as_ref()), message))
    };
    let written = spec.steps.iter().take(steps.len());
    written.enumerate().filter_map(overrun).collect()
}

/// Loads a script from the folder of a lesson or challenge.
pub fn load_script(root: &Path, slug: &str, file: &str) -> Result<Script, Diagnostics> {
    let mut source = Source::open(root, &format!("lessons/{slug}/{file}"))?;
    let parsed = Script::parse(&source.text);
    for error in parsed.as_ref().err().into_iter().flatten() {
        source.error(error);
    }
    source.check().map(|()| parsed.unwrap_or_default())
}

/// Simulates each entry of the `[runs]` table. Reports errors to `source`, and omits an entry that
/// has no valid script.
pub fn load_runs(
    root: &Path,
    slug: &str,
    runs: &BTreeMap<String, Expression>,
    source: &mut Source,
) -> Runs {
    let results = runs.iter().filter_map(|(name, run)| {
        Some((
            name.clone(),
            RunResult::of_script(script_for_run(root, slug, run, source)?),
        ))
    });
    results.collect()
}

/// Loads the script of a `[runs]` entry such as `scenario.hw acks=1`, and applies the settings
/// after the file name.
fn script_for_run(
    root: &Path,
    slug: &str,
    run: &Expression,
    source: &mut Source,
) -> Option<Script> {
    let mut words = run.get_ref().split_whitespace();
    let script = source.include(load_script(root, slug, words.next().unwrap_or_default()))?;

    let mut change = SettingsChange::default();
    for setting in words {
        let (name, value) = source.take(
            run,
            setting
                .split_once('=')
                .ok_or(Mismatch::new(setting, "NAME=VALUE")),
        )?;
        change.set(name, value);
    }

    let (script, invalid) = change.apply_valid(&script);
    for InvalidSetting { name, value, error } in invalid {
        source.error_at(run, format!("{name}={value}: {error}"));
    }
    if let Some(error) = check::check(script.scenario()).first() {
        source.error_at(run, Mismatch::new(&error.found, error.expected.to_string()));
        return None;
    }
    Some(script)
}

/// Checks that the prose has a section for each step, with any required question and quotation.
fn check_sections(spec: &spec::Lesson, sections: &[Section], source: &mut Source) {
    if sections.len() != spec.steps.len() {
        return source.error(format!(
            "{} steps (`## `), but lesson.toml has {}",
            sections.len(),
            spec.steps.len()
        ));
    }

    let has_takeaway = prose::takeaway_index(sections).is_some();
    // A quotation in the last step is the takeaway.
    let mut earlier = sections.iter().rev().skip(1);
    let answer_quotes_misconception =
        earlier.any(|section| !section.quote.is_empty() && section.prompt.is_some());

    for (index, (section, step)) in sections.iter().zip(&spec.steps).enumerate() {
        section.check_sentence_counts(
            [step.walkthrough.len(), step.answer_sentences().len()],
            source,
        );
        let message = match (&section.prompt, &step.ask) {
            (None, Some(_)) => "this step has `ask` in lesson.toml, but no question (`### `)",
            (Some(_), None) => "this step has a question (`### `), but no `ask` in lesson.toml",
            _ if !section.quote.is_empty() => continue,
            _ if index == 0 && !spec.introduction && !answer_quotes_misconception => {
                "the first step must quote a misconception (`> `), unless the answer to a question does"
            }
            _ if index + 1 == sections.len() && !has_takeaway => {
                "the last step must quote the takeaway (`> `)"
            }
            _ => continue,
        };
        source.error_on_line(section.line, message);
    }
}
