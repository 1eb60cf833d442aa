//! `lessons/beliefs.toml`: common misconceptions. Each must be a possible answer to a question, and
//! a wrong one.

use std::path::Path;

use highwater_core::scenario::time;
use highwater_i18n::Text;
use highwater_lab::session::RunResult;
use serde::Deserialize;
use toml::Spanned;

use super::annotation::Annotations;
use super::diagnostic::{Diagnostics, Source};
use super::lesson::Lesson;
use super::narration;
use super::outline::OutlineRow;
use super::question::ChoiceValue;
use crate::query::{Mismatch, anchor};

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct BeliefsFile {
    #[serde(default)]
    belief: Vec<Belief>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Belief {
    /// The misconception in words.
    says: Spanned<String>,
    /// The lessons that must refute it, by their numbers in `path.toml`.
    rows: Vec<u32>,
    #[serde(default)]
    prediction: Vec<Prediction>,
}

/// A question that someone with the belief gets wrong.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Prediction {
    lesson: Spanned<String>,
    /// The number of the question's step, from 1.
    step: usize,
    /// The choices that the belief leads to.
    believed: Vec<String>,
}

/// Checks the beliefs against the loaded lessons.
pub fn check(
    root: &Path,
    rows: &[OutlineRow],
    lessons: &[Lesson],
    only: Option<&str>,
) -> Result<(), Diagnostics> {
    let mut source = Source::open(root, "lessons/beliefs.toml")?;
    for belief in source.toml::<BeliefsFile>()?.belief {
        if belief.prediction.is_empty() {
            source.error_at(&belief.says, "no prediction contradicts this belief");
        }

        let mut related = Vec::new();
        for number in &belief.rows {
            match rows.iter().find(|row| row.number == *number) {
                Some(row) => related.extend(
                    lessons
                        .iter()
                        .find(|lesson| lesson.slug == *row.slug.get_ref()),
                ),
                None => source.error_at(&belief.says, format!("path.toml has no row {number}")),
            }
        }

        for Lesson { slug, .. } in &related {
            if !belief
                .prediction
                .iter()
                .any(|prediction| prediction.lesson.get_ref() == slug)
            {
                source.error_at(
                    &belief.says,
                    format!("no prediction of `{slug}` contradicts this belief"),
                );
            }
        }

        for prediction in &belief.prediction {
            if only.is_none_or(|slug| prediction.lesson.get_ref() == slug) {
                source.take(&prediction.lesson, check_prediction(prediction, &related));
            }
        }
    }
    source.check()
}

/// Checks that the believed answer is a complete but wrong answer to its step's question.
fn check_prediction(prediction: &Prediction, lessons: &[&Lesson]) -> Result<(), Mismatch> {
    let slug = prediction.lesson.get_ref();
    let step = prediction.step;
    let lesson = lessons
        .iter()
        .find(|lesson| lesson.slug == *slug)
        .ok_or_else(|| Mismatch::new(slug, "a lesson in the belief's `rows`"))?;
    let key = step
        .checked_sub(1)
        .and_then(|index| lesson.steps.get(index)?.question.as_ref());
    let key =
        key.ok_or_else(|| Mismatch::new(format!("step = {step}"), "a step with a question"))?;

    let result = &lesson.runs[&key.run];
    let position = |name: &String| {
        let position = key
            .choices
            .iter()
            .position(|choice| is_named(&choice.pick, name, result));
        position.ok_or_else(|| Mismatch::new(name, format!("a choice of step {step}")))
    };
    let picks = prediction
        .believed
        .iter()
        .map(position)
        .collect::<Result<Vec<_>, _>>()?;

    let question = narration::question(&Text::english(), result, key, &Annotations::default());
    if !question.accepts(&picks) || question.is_correct(&picks) {
        return Err(Mismatch::new(
            prediction.believed.join(", "),
            format!("a complete but wrong answer to step {step}"),
        ));
    }
    Ok(())
}

fn is_named(pick: &ChoiceValue, name: &str, result: &RunResult) -> bool {
    match pick {
        // A duration or an event has several spellings.
        ChoiceValue::Duration(duration) => time::read(name) == Some(*duration),
        ChoiceValue::Event(id, _) => anchor::event(result, name) == Ok(*id),
        _ => pick.to_string() == name,
    }
}
