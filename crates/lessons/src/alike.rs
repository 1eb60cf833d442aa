//! No two wrong answers of a question get one reason: whoever chose the one learns nothing from why the other is wrong.

use highwater_i18n::Text;

use crate::fault::Fault;
use crate::lesson::Lesson;
use crate::question::{Choice, Kind, Question};
use crate::say;
use crate::words::Words;

/// Questions of a lesson in which two wrong answers are told the same, in this language.
pub fn check(lesson: &Lesson, text: &Text, words: &Words) -> Vec<Fault> {
    let mut faults = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let Some(question) = &step.ask else {
            continue;
        };
        let Some(ran) = lesson.runs.get(&question.run) else {
            continue;
        };
        let mut told: Vec<(String, String)> = Vec::new();
        for (_, choice) in explained(question) {
            let label = say::label(text, words, ran, &question.kind, &choice.pick);
            let reasons = choice.reasons.iter();
            let said = reasons.map(|reason| say::reason(text, words, ran, reason).text);
            let said = said.collect::<Vec<_>>().join(" ");
            if let Some((other, _)) = told.iter().find(|(_, earlier)| *earlier == said) {
                let message = format!(
                    "step {}: the wrong answers `{other}` and `{label}` get one reason: {said}",
                    index + 1
                );
                faults.push(Fault::of(
                    format!("lessons/{}/lesson.toml", lesson.slug),
                    message,
                ));
            }
            told.push((label, said));
        }
    }
    faults
}

/// The choices that get a reason: the wrong ones; of a set and of an order all, because each can be taken wrongly.
/// Each with its place among the choices.
pub fn explained(question: &Question) -> impl Iterator<Item = (usize, &Choice)> {
    let all = matches!(question.kind, Kind::Brokers(_) | Kind::Order);
    let choices = question.choices.iter().enumerate();
    choices.filter(move |(_, choice)| all || !choice.right)
}
