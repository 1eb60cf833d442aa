//! Writes `gallery/`, and puts its figures into the example posts.

mod figure;
mod page;
mod thumbnail;
mod walkthrough;

use std::fs;

use anyhow::{Context, Result};
use highwater_i18n::Locale;
use highwater_lab::snippet::gallery_picture_path;
use highwater_lessons::content::Lesson;

use crate::site::{self, Site};
use figure::GalleryFigure;

/// The URL of the site root, relative to `gallery/en/` or `embed-examples/en/`.
const SITE_ROOT: &str = "../../";

/// Writes the gallery and the example posts in every language. Returns the paths of the pictures
/// that snippets show. `lessons` has the lessons in each of [`Locale::ALL`].
pub fn write(site: &Site, lessons: &[Vec<Lesson>]) -> Result<Vec<String>> {
    let mut pictures = Vec::new();
    // A picture spells out the site's address, if the build has one.
    let root = site.address.as_deref().unwrap_or(SITE_ROOT);
    let translations =
        Locale::ALL.map(|locale| figure::load(site::text(locale), &lessons[locale as usize]));
    let translations = translations.into_iter().collect::<Result<Vec<_>>>()?;

    for (locale, figures) in Locale::ALL.into_iter().zip(&translations) {
        for figure in figures.iter().filter(|figure| !figure.is_walkthrough()) {
            for narrow in [false, true] {
                let path = gallery_picture_path(&figure.id, locale, narrow);
                site.write(&path, figure.fallback_svg(site::text(locale), root, narrow))?;
                pictures.push(path);
            }
        }
        for figure in figures {
            let svg = thumbnail::svg(&figure.picture_query, site::text(locale));
            site.write(&thumbnail::path(&figure.id, locale), svg)?;
        }
        page::write(site, locale, &translations)?;
        insert_example_post_figures(site, locale, figures)?;
    }
    Ok(pictures)
}

/// Replaces each line `<!-- figure ID -->` of the locale's example blog post with the HTML that embeds
/// that gallery figure.
fn insert_example_post_figures(
    site: &Site,
    locale: Locale,
    figures: &[GalleryFigure],
) -> Result<()> {
    let path = format!("embed-examples/{}/index.html", locale.folder());
    let source =
        fs::read_to_string(site.path(&path)).with_context(|| format!("cannot read {path}"))?;

    let mut post = String::new();
    for line in source.lines() {
        let marker = line.strip_prefix("<!-- figure ");
        if let Some(id) = marker.and_then(|rest| rest.strip_suffix(" -->")) {
            let figure = figures.iter().find(|figure| figure.id == id);
            let figure = figure.with_context(|| format!("{path}: {} lacks {id}", figure::FILE))?;
            post += &figure.embed(site::text(locale), SITE_ROOT).code();
        } else {
            post += line;
        }
        post.push('\n');
    }
    site.write(&path, post)
}
