//! Loads the whole course.

use std::path::Path;

use super::belief;
use super::card::{self, SettingsCard};
use super::challenge::Challenge;
use super::diagnostic::{Diagnostics, Source};
use super::lesson::Lesson;
use super::markdown::Terms;
use super::outline::{self, Outline};
use super::prose::Context;
use crate::query::Mismatch;

/// A course that passed all checks.
pub struct Course {
    pub(super) outline: Outline,
    pub(super) card: Option<SettingsCard>,
    /// The lessons, in reading order.
    pub lessons: Vec<Lesson>,
    /// The challenges, in reading order.
    pub challenges: Vec<Challenge>,
}

impl Course {
    /// Loads and checks `root/lessons`, or only the lesson or challenge with the given slug.
    pub fn load(root: &Path, only: Option<&str>) -> Result<Course, Diagnostics> {
        let mut source = Source::open(root, outline::FILE)?;
        let mut outline: Outline = source.toml()?;
        outline.arrange(&mut source);

        let has_card = root.join(card::FILE).exists();
        let mut folders = folders(root);
        folders.retain(|folder| !has_card || folder != card::SLUG);
        let checks_card = has_card && only.is_none_or(|only| only == card::SLUG);
        for folder in &folders {
            if !outline.rows.iter().any(|row| row.slug.get_ref() == folder) {
                source.error(format!("no row has the slug of the folder `{folder}`"));
            }
        }
        if let Some(slug) = only
            && !checks_card
            && !folders.iter().any(|folder| folder == slug)
        {
            source.error(Mismatch::new(
                slug,
                format!("one of the lessons {}", folders.join(", ")),
            ));
        }

        let context = Context {
            root,
            texts: highwater_i18n::every_language(),
            terms: Terms::load(root)?,
        };
        let mut lessons = Vec::new();
        let mut challenges = Vec::new();
        // A row without a folder is a planned lesson.
        let slugs = outline.rows.iter().map(|row| row.slug.get_ref());
        for slug in
            slugs.filter(|slug| folders.contains(slug) && only.is_none_or(|only| only == *slug))
        {
            if root.join(Challenge::file(slug)).exists() {
                challenges.extend(source.include(Challenge::load(&context, slug)));
            } else {
                lessons.extend(source.include(Lesson::load(&context, slug)));
            }
        }
        let card = if checks_card {
            source.include(SettingsCard::load(&context))
        } else {
            None
        };
        source.check()?;

        belief::check(root, &outline.rows, &lessons, only)?;
        Ok(Course {
            outline,
            card,
            lessons,
            challenges,
        })
    }
}

/// The folders under `lessons/` that have any file of a lesson or challenge.
fn folders(root: &Path) -> Vec<String> {
    let entries = std::fs::read_dir(root.join("lessons"))
        .into_iter()
        .flatten()
        .flatten();
    let mut names: Vec<String> = entries
        .filter(|entry| {
            ["lesson.toml", "challenge.toml", "en.md"]
                .iter()
                .any(|file| entry.path().join(file).exists())
        })
        .map(|entry| entry.file_name().to_string_lossy().into_owned())
        .collect();
    names.sort();
    names
}
