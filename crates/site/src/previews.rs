//! Writes the lessons' link previews as PNG.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use highwater::route::Route;
use highwater_i18n::Locale;
use highwater_lessons::authoring::{Course, preview};

use crate::site::{self, Site};

/// Writes the link preview [`preview::FILE`] into each lesson's folder. A preview that fails to
/// render, for example because a font is missing, is skipped with a warning.
pub fn write(site: &Site, course: &Course) -> Result<()> {
    let mut cards = Vec::new();
    for locale in Locale::ALL {
        for lesson in &course.lessons {
            let card = preview::card(lesson, site::text(locale))
                .context("the step picture has no viewBox")?;
            let file = Route::Lesson(lesson.slug.clone()).path(locale) + "preview.svg";
            site.write(&file, card)?;
            cards.push(site.path(&file));
        }
    }

    let (width, height) = preview::SIZE;
    let status = Command::new("cargo")
        .args(["run", "--quiet", "--locked"])
        .args(["--bin", "rasterize", "--"])
        .args([width.to_string(), height.to_string()])
        .args(&cards)
        .status()
        .context("cannot run cargo")?;
    ensure!(status.success(), "cannot draw the link previews: {status}");
    Ok(cards.iter().try_for_each(fs::remove_file)?)
}
