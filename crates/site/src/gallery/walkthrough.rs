//! Reads the gallery's walkthroughs, which are steps of lessons. A step that has no walkthrough
//! fails the build.

use std::collections::BTreeMap;

use anyhow::{Context, Result, ensure};
use highwater_i18n::Text;
use highwater_lab::link::query;
use highwater_lab::session::Command;
use highwater_lab::snippet::{EmbedForm, LessonStep};
use highwater_lessons::content::{Lesson, Step};
use serde::Deserialize;

use super::figure::{GalleryFigure, Subject};

#[derive(Deserialize)]
pub struct WalkthroughEntry {
    pub id: String,
    /// The name of the lesson's folder.
    lesson: String,
    /// The step's number, from 1.
    step: usize,
    #[serde(flatten)]
    languages: BTreeMap<String, WalkthroughText>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WalkthroughText {
    heading: String,
    height: String,
}

impl WalkthroughEntry {
    /// `lessons` must be in the language of `text`.
    pub fn to_figure(&self, text: &Text, lessons: &[Lesson]) -> Result<GalleryFigure> {
        let words = self.languages.get(text.locale().folder());
        let words = words.context("the translation is missing")?;
        let (lesson, step) = self.find_step(lessons)?;

        let mut query = picture_query(step);
        query::append(&mut query, "heading", &words.heading);
        query::append(&mut query, "height", &words.height);

        let (session, mut form) = EmbedForm::of_widget(&query, text.locale());
        form.embed_step(LessonStep {
            slug: self.lesson.clone(),
            title: lesson.entry.title.replace('`', ""),
            number: self.step,
            has_question: step.prediction.is_some(),
        });
        Ok(GalleryFigure {
            id: self.id.clone(),
            subject: Subject::Walkthroughs,
            picture_query: query.clone(),
            query,
            session,
            form,
        })
    }

    fn find_step<'a>(&self, lessons: &'a [Lesson]) -> Result<(&'a Lesson, &'a Step)> {
        let lesson = lessons
            .iter()
            .find(|lesson| lesson.entry.slug == self.lesson)
            .with_context(|| format!("found lesson {}, expected a lesson's folder", self.lesson))?;
        let step = self
            .step
            .checked_sub(1)
            .and_then(|index| lesson.steps.get(index))
            .with_context(|| {
                format!(
                    "found step {}, expected 1 to {}",
                    self.step,
                    lesson.steps.len()
                )
            })?;

        let explains_answer = step
            .prediction
            .iter()
            .any(|question| !question.sentences_html.is_empty());
        ensure!(
            explains_answer || !step.sentences_html.is_empty(),
            "found step {}, expected one with a walkthrough",
            self.step
        );
        Ok((lesson, step))
    }
}

/// The widget query of the picture that replaces a step where the step cannot run. It does not give
/// away a question's answer.
fn picture_query(step: &Step) -> String {
    let mut session = step.clip.sandbox();
    if step.prediction.is_none() {
        session.apply(Command::Seek(step.clip.outcome));
    }
    session.link(None) + "&show=cluster&controls=none&answer=off"
}
