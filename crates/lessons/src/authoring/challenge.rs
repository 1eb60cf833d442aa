//! Loads the folder of a challenge, and checks that its solutions pass and its near misses do not.

use std::collections::BTreeMap;
use std::sync::Arc;

use highwater_core::scenario::Script;
use highwater_diagram::part::Parts;
use highwater_i18n::Locale;
use highwater_lab::session::RunResult;
use highwater_summary::trial::SettingsChange;
use serde::Deserialize;
use toml::Spanned;

use super::annotation::AnnotationKind;
use super::claim::Runs;
use super::diagnostic::{Diagnostics, Source};
use super::prose::{self, Context, Facts, Prose};
use super::spec::{Expression, Goal, Translated};
use super::{lesson, marks, step};
use crate::challenge::{Attempt, Rules, present};
use crate::marks::LessonMarks;
use crate::query::{Condition, Mismatch};

/// Long enough for the controller to notice a dead broker.
const DEFAULT_AFTER_MOVE: &str = "after 15s check";
const DEFAULT_MAX_MOVES: usize = 12;

/// The schema of `challenge.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Spec {
    #[serde(default)]
    actions: Vec<Expression>,
    #[serde(default)]
    settings: BTreeMap<String, Vec<Expression>>,
    max_moves: Option<usize>,
    after_move: Option<Vec<String>>,
    parts: Option<Expression>,
    marks: Option<Expression>,
    #[serde(default)]
    names: Vec<String>,
    #[serde(default)]
    claims: BTreeMap<String, Expression>,
    goal: Vec<Goal>,
    solution: Vec<Spanned<Example>>,
    near_miss: Vec<Spanned<Example>>,
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Example {
    settings: BTreeMap<String, String>,
    moves: Vec<String>,
}

fn attempt(example: &Spanned<Example>) -> Attempt {
    let Example { settings, moves } = example.get_ref();
    Attempt {
        settings: settings.clone().into_iter().collect(),
        moves: moves.clone(),
        is_shown: false,
    }
}

/// A challenge that passed all checks.
pub struct Challenge {
    /// The name of its folder.
    pub slug: String,
    /// Its controls and goals.
    pub rules: Rules,
    /// Attempts that pass; at least one. The page offers the first.
    pub solutions: Vec<Attempt>,
    /// Plausible attempts that fail; at least one.
    pub near_misses: Vec<Attempt>,
    pub(super) goals: Vec<Translated>,
    pub(super) parts: Parts,
    pub(super) marks: LessonMarks,
    pub(super) prose: BTreeMap<Locale, Prose>,
}

impl Challenge {
    pub(super) fn file(slug: &str) -> String {
        format!("lessons/{slug}/challenge.toml")
    }

    pub(super) fn load(context: &Context<'_>, slug: &str) -> Result<Challenge, Diagnostics> {
        let source = &mut Source::open(context.root, &Challenge::file(slug))?;
        let spec: Spec = source.toml()?;
        let setup = lesson::load_script(context.root, slug, "scenario.hw")?;
        let rules = read_rules(&spec, &setup, source);
        check_controls(&spec, &rules, &setup, source);
        source.check()?;

        let mut runs = Runs::from([("setup".to_owned(), RunResult::of_script(setup))]);
        if rules.is_solved_by(&runs["setup"]) {
            source.error("doing nothing meets every goal");
        }
        if let Some(solution) = check_examples(&spec, &rules, source) {
            runs.insert("solution".to_owned(), solution);
        }
        source.check()?;

        let mut facts = Facts::check(&spec.claims, &spec.names, &runs, source);
        // The prose may mention and label every offered value, even one that no run uses.
        let mut setting_names = Vec::new();
        for (name, values) in &rules.settings {
            let assignments = values.iter().map(|value| format!("{name}={value}"));
            facts.allowed.settings.extend(assignments.clone());
            setting_names.extend([name.clone()].into_iter().chain(assignments));
        }

        let prose = prose::load(context, slug, &facts, source, |sections, source| {
            if sections.len() < 3 || sections.iter().any(|section| section.prompt.is_some()) {
                source.error("expected `## ` sections for the task, one or more hints and the explanation, and no `### `");
            }
            for (index, section) in sections.iter().enumerate() {
                // Only the first section, the task, may label the settings.
                let offered = |kind| match (index, kind) {
                    (0, AnnotationKind::Label) => setting_names.clone(),
                    _ => Vec::new(),
                };
                section.check_no_walkthrough(source);
                section.annotations.check_names(offered, source);
            }
        });

        let parts = step::visible_parts(spec.parts.as_ref(), source);
        let marks = marks::named(spec.marks.as_ref(), source);
        source.check()?;

        Ok(Challenge {
            slug: slug.to_owned(),
            rules,
            solutions: spec.solution.iter().map(attempt).collect(),
            near_misses: spec.near_miss.iter().map(attempt).collect(),
            goals: spec.goal.into_iter().map(|goal| goal.label).collect(),
            parts,
            marks,
            prose,
        })
    }
}

fn read_rules(spec: &Spec, setup: &Script, source: &mut Source) -> Rules {
    let mut goals = Vec::new();
    for Goal { check, .. } in &spec.goal {
        goals.extend(source.take(check, Condition::try_from(check.get_ref().clone())));
    }

    let plain = |list: &[Expression]| list.iter().map(|item| item.get_ref().clone()).collect();
    Rules {
        script: setup.to_string(),
        settings: spec
            .settings
            .iter()
            .map(|(name, values)| (name.clone(), plain(values)))
            .collect(),
        actions: plain(&spec.actions),
        max_moves: spec.max_moves.unwrap_or(DEFAULT_MAX_MOVES),
        after_move: spec
            .after_move
            .clone()
            .unwrap_or_else(|| vec![DEFAULT_AFTER_MOVE.to_owned()]),
        goals,
    }
}

/// Checks that each action and each value of a setting is valid on its own.
fn check_controls(spec: &Spec, rules: &Rules, setup: &Script, source: &mut Source) {
    for action in &spec.actions {
        let attempt = Attempt {
            moves: vec![action.get_ref().clone()],
            ..Attempt::default()
        };
        source.take(action, rules.scenario(&attempt));
    }

    for (name, values) in &spec.settings {
        for value in values {
            if let Err(invalid) = SettingsChange::of(name, value.get_ref()).try_apply(setup) {
                source.error_at(value, &invalid[0].error);
            }
        }
    }
}

/// Runs the solutions and near misses. Returns the run of the first solution.
fn check_examples(spec: &Spec, rules: &Rules, source: &mut Source) -> Option<Arc<RunResult>> {
    if spec.solution.is_empty() || spec.near_miss.is_empty() {
        source.error("expected at least one `[[solution]]` and one `[[near_miss]]`");
    }

    let run = |example| -> Result<_, Mismatch> {
        let attempt = attempt(example);
        let result = RunResult::of_script(rules.script_for_attempt(&attempt)?);
        if result.run.cut_off {
            return Err(Mismatch::new(
                attempt.moves.join(", "),
                "a run within the event limit; shorten the timeouts",
            ));
        }
        Ok(result)
    };

    for example in &spec.near_miss {
        if source
            .take(example, run(example))
            .is_some_and(|result| rules.is_solved_by(&result))
        {
            source.error_at(example, "this near miss meets every goal");
        }
    }

    let mut first = None;
    for example in &spec.solution {
        let result = source.take(example, run(example))?;
        for ((Goal { check, .. }, goal), met) in
            spec.goal.iter().zip(&rules.goals).zip(rules.grade(&result))
        {
            // `grade` counts an invalid goal as missed, so evaluate it again to get its error.
            let valid = source
                .take(check, goal.holds(&result, present(&result)))
                .is_some();
            if valid && !met {
                source.error_at(
                    example,
                    format!("this solution misses the goal `{}`", check.get_ref()),
                );
            }
        }
        first.get_or_insert(result);
    }
    first
}
