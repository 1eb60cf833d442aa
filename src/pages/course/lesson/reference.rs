//! A lesson's glossary terms and related links, in a collapsed section.

use highwater_i18n::{glossary, say};
use leptos::prelude::*;

use super::navigation::Navigator;
use crate::i18n::use_text;
use crate::pages::course::prose::inline;

/// Lists the lesson's terms with their definitions, then links to prerequisite lessons and
/// recordings of real clusters.
#[component]
pub fn ReferenceSection(navigator: Navigator) -> impl IntoView {
    let text = use_text();
    let lesson = navigator.lesson.read_value();

    let terms = lesson.terms.iter().map(
        |(id, name)| view! { <li><b>{name.clone()}</b>" · "{glossary::definition(text, id)}</li> },
    );
    let links = lesson
        .related
        .iter()
        .map(|link| view! { <li><a href=link.href.clone()>{inline(&link.label)}</a></li> });

    view! {
        <details class="lesson-fold">
            <summary>{say!(text, LessonReference)}</summary>
            <ul class="lesson-list">{terms.collect_view()}{links.collect_view()}</ul>
        </details>
    }
}
