//! `highwater lesson check`: verifies the lessons in the current directory against the model.

use std::path::Path;

use highwater_lessons::authoring::Course;

use crate::error::{Error, Result};
use crate::terminal;

#[derive(clap::Subcommand)]
pub enum Command {
    /// Verify the claims, answers, numbers and translations in ./lessons
    Check {
        /// Check only this lesson or challenge
        slug: Option<String>,
    },
}

impl Command {
    pub fn execute(self) -> Result {
        let Command::Check { slug } = self;
        let course = Course::load(Path::new("."), slug.as_deref())
            .map_err(|errors| Error::lines(errors.0.iter().map(ToString::to_string)))?;

        for lesson in &course.lessons {
            for warning in &lesson.warnings {
                terminal::warn(&warning.to_string());
            }
            terminal::print(&format!(
                "{}: {}, {}\n",
                lesson.slug,
                format_count(lesson.step_count(), "step"),
                format_count(lesson.question_count(), "question")
            ))?;
        }
        for challenge in &course.challenges {
            terminal::print(&format!(
                "{}: solutions pass, near misses fail\n",
                challenge.slug
            ))?;
        }

        if slug.is_none() {
            terminal::print(&format!(
                "{} and {} are valid\n",
                format_count(course.lessons.len(), "lesson"),
                format_count(course.challenges.len(), "challenge")
            ))?;
        }
        Ok(())
    }
}

/// Formats a count with a regular English noun, such as "1 step" or "2 steps".
fn format_count(count: usize, noun: &str) -> String {
    let ending = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{ending}")
}
