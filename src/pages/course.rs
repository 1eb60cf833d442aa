//! The course: its index, lessons, challenges and recaps.
//!
//! The build renders each page to static HTML and embeds its content as JSON. The app reads that
//! and mounts over it.

mod challenge;
mod draft;
mod index;
mod lesson;
mod marks;
mod more;
mod progress;
mod prose;
mod recap;

pub use draft::StaticPageAnswers;
use highwater_lessons::content::Page;
use leptos::prelude::*;

use crate::browser::{IS_IN_BROWSER, root};
use challenge::ChallengePage;
use index::IndexPage;
use lesson::LessonPage;
use progress::SavedProgress;
use recap::RecapPage;

/// The id of the element that holds the page's content as JSON.
pub const CONTENT_ID: &str = "course-content";

/// Reads the content of the static page, and what the reader has entered in it.
pub fn read_static_page() -> Option<(Page, StaticPageAnswers)> {
    let json = document().get_element_by_id(CONTENT_ID)?.text_content()?;
    Some((
        serde_json::from_str(&json).ok()?,
        StaticPageAnswers::from_document(),
    ))
}

/// Any page of the course.
#[component]
pub fn CoursePage(
    /// The content, from [`read_static_page`].
    page: Page,
    /// The answers entered before the app started.
    #[prop(optional)]
    draft: StaticPageAnswers,
) -> impl IntoView {
    provide_context(SavedProgress::load());
    provide_context(StoredValue::new(draft));
    match page {
        Page::Index(chapters) => view! { <IndexPage chapters /> }.into_any(),
        Page::Lesson(lesson) => view! { <LessonPage lesson /> }.into_any(),
        Page::Challenge(challenge) => view! { <ChallengePage challenge /> }.into_any(),
        Page::Recap(recap) => view! { <RecapPage recap /> }.into_any(),
    }
}

/// Whether a lesson or challenge has its picture within its text, instead of beside it. The width
/// is that of `lesson.css`.
fn has_one_column() -> bool {
    root::matches_media("(max-width: 959px)")
}

/// Whether the page is embedded in a frame.
fn is_framed() -> bool {
    IS_IN_BROWSER && root::attribute("data-embed").is_some()
}

/// Calls `act` each time that `condition` turns true, once the change has been rendered.
fn when_true(
    condition: impl Fn() -> bool + Send + Sync + 'static,
    act: impl Fn() + Copy + 'static,
) {
    let condition = Memo::new(move |_| condition());
    let on_change = move |holds: &bool, _: Option<&bool>, _| {
        if *holds {
            request_animation_frame(act);
        }
    };
    Effect::watch(move || condition.get(), on_change, false);
}
