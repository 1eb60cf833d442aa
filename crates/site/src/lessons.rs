//! Writes `lessons/`: the index, every lesson, challenge and recap, and the lessons' pictures. Also
//! writes the lab's search index, which consists mostly of lesson text.

use std::panic::resume_unwind;
use std::path::Path;
use std::thread;

use anyhow::Result;
use highwater::pages::course::{CONTENT_ID, CoursePage};
use highwater::route::Route;
use highwater_i18n::{Locale, Text, say};
use highwater_lab::recording::IndexEntry;
use highwater_lab::search;
use highwater_lessons::authoring::{Course, Lesson, preview, search_index, step_picture};
use highwater_lessons::content;
use leptos::prelude::*;

use crate::document::PageMetadata;
use crate::previews;
use crate::site::{self, Site};

/// Returns the lessons in each of [`Locale::ALL`].
pub fn write(site: &Site, recordings: &[IndexEntry]) -> Result<Vec<Vec<content::Lesson>>> {
    let course = Course::load(Path::new("."), None)?;
    // Only a site with a public address has link previews.
    if site.address.is_some() {
        previews::write(site, &course)?;
    }

    in_every_language(|text| write_language(site, &course, text, recordings))
}

/// Writes one lesson or challenge without loading the others, so it has no links to them.
pub fn write_one(site: &Site, slug: &str) -> Result<()> {
    let course = Course::load(Path::new("."), Some(slug))?;
    for warning in course.lessons.iter().flat_map(|lesson| &lesson.warnings) {
        eprintln!("{warning}");
    }

    in_every_language(|text| {
        let pages = course.pages(text).into_iter();
        pages
            .filter(|page| matches!(page, content::Page::Lesson(_) | content::Page::Challenge(_)))
            .try_for_each(|page| write_page(site, &course, page, text))
    })?;
    Ok(())
}

/// Calls `write` for each of [`Locale::ALL`], in parallel.
fn in_every_language<T: Send>(write: impl Fn(&Text) -> Result<T> + Sync) -> Result<Vec<T>> {
    let write = &write;
    thread::scope(|scope| {
        let threads = Locale::ALL.map(|locale| scope.spawn(move || write(site::text(locale))));
        threads
            .into_iter()
            .map(|thread| thread.join().unwrap_or_else(|panic| resume_unwind(panic)))
            .collect()
    })
}

fn write_language(
    site: &Site,
    course: &Course,
    text: &Text,
    recordings: &[IndexEntry],
) -> Result<Vec<content::Lesson>> {
    let pages = course.pages(text);
    let index = serde_json::to_string(&search_index(text, &pages, recordings))?;
    site.write(&search::index_path(text.locale()), index)?;

    let mut lessons = Vec::new();
    for content in pages {
        if let content::Page::Lesson(lesson) = &content {
            lessons.push(lesson.clone());
        }
        write_page(site, course, content, text)?;
    }
    Ok(lessons)
}

fn write_page(site: &Site, course: &Course, content: content::Page, text: &Text) -> Result<()> {
    let mut page = page_metadata(&content, text);
    if let Route::Lesson(slug) = &page.route
        && let Some(lesson) = course.lesson(slug)
    {
        page.preview = Some(write_pictures(site, lesson, text)?.to_owned());
    }

    // Escape `</` and `<!`, because they could end or corrupt the `<script>` element that holds
    // this JSON.
    let json = serde_json::to_string(&content)?
        .replace("</", r"<\/")
        .replace("<!", r"<\u0021");
    site.write_page(page, || {
        view! {
            <CoursePage page=content />
            <script type="application/json" id=CONTENT_ID inner_html=json></script>
        }
    })
}

fn page_metadata(content: &content::Page, text: &Text) -> PageMetadata {
    let (route, title, description) = match content {
        content::Page::Index(_) => (
            Route::Course,
            say!(text, CourseTitle),
            say!(text, CourseIntro),
        ),
        content::Page::Recap(recap) => (
            Route::Lesson(recap.scope.slug().to_owned()),
            recap.scope.title(text),
            say!(text, RecapIntro),
        ),
        content::Page::Lesson(content::Lesson { entry, .. })
        | content::Page::Challenge(content::Challenge { entry, .. }) => (
            Route::Lesson(entry.slug.clone()),
            entry.title.replace('`', ""),
            entry.description.replace('`', ""),
        ),
    };
    PageMetadata {
        route,
        locale: text.locale(),
        title,
        description,
        preview: None,
    }
}

/// Writes the pictures of a lesson, and returns the name of the one for link previews.
fn write_pictures(site: &Site, lesson: &Lesson, text: &Text) -> Result<&'static str> {
    let folder = Route::Lesson(lesson.slug.clone()).path(text.locale());
    for index in 0..lesson.step_count() {
        let svg = step_picture(
            lesson,
            index,
            text,
            site.address.as_deref().unwrap_or_default(),
        );
        site.write(&format!("{folder}step-{}.svg", index + 1), svg)?;
    }

    let has_png = site.path(&(folder + preview::FILE)).is_file();
    Ok(if has_png { preview::FILE } else { "step-1.svg" })
}
