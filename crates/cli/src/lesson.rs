//! `highwater lesson check`: verifies the lessons in the current directory against the model.

use std::path::Path;

use highwater_lessons::render;

use crate::error::{Error, Result};
use crate::terminal;

#[derive(clap::Subcommand)]
pub enum Command {
    /// Verify the claims, answers, numbers and translations in ./lessons
    Check {
        /// Check only this lesson
        slug: Option<String>,
    },
}

impl Command {
    pub fn execute(self) -> Result {
        let Command::Check { slug } = self;
        let course = render::read(Path::new("."), slug.as_deref())
            .map_err(|errors| Error::lines(errors.iter().map(ToString::to_string)))?;
        for lesson in &course.lessons {
            let words: Vec<String> = lesson
                .prose
                .iter()
                .map(|(locale, prose)| format!("{} {}", locale.tag(), prose.words))
                .collect();
            let questions = lesson.steps.iter().filter(|step| step.ask.is_some());
            terminal::print(&format!(
                "{}: {} steps, {} questions; words: {}\n",
                lesson.slug,
                lesson.steps.len(),
                questions.count(),
                words.join(", ")
            ))?;
        }
        if slug.is_none() {
            let (written, planned) = (course.lessons.len(), course.rows.len());
            terminal::print(&format!(
                "{written} of {planned} lessons are written and hold\n"
            ))?;
        }
        Ok(())
    }
}
