//! Reference material and sharing, under every step.

use highwater_i18n::{glossary, say};
use leptos::prelude::*;

use super::navigation::Navigator;
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;
use crate::pages::course::prose::inline;
use crate::route::use_route;

/// The lesson's terms, prerequisites and recordings. It also serves readers who get no tooltips.
#[component]
pub fn Reference(navigator: Navigator) -> impl IntoView {
    let (text, lesson) = (use_text(), navigator.lesson.read_value());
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

#[component]
pub fn Share(navigator: Navigator) -> impl IntoView {
    let text = use_text();
    let script = absolute(&format!("{}embed.js", use_route().root()));
    let link = Signal::derive(move || absolute(&format!("./?step={}", navigator.step())));
    let snippet = Signal::derive(move || {
        let (lesson, step, link) = (navigator.lesson.read_value(), navigator.step(), link.get());
        let kind = if lesson.steps[step - 1].prediction.is_some() {
            "question"
        } else {
            "step"
        };
        let (slug, language, mut title) =
            (&lesson.entry.slug, text.locale().folder(), String::new());
        highwater_diagram::svg::escape(&mut title, &lesson.entry.title.replace('`', ""));
        format!(
            r#"<script async src="{script}"></script>
<highwater-lab lesson="{slug}" {kind}="{step}" lang="{language}">
  <a href="{link}">{title}</a>
</highwater-lab>"#
        )
    });
    let field = |label: String, content: Signal<String>, rows: u8| {
        view! {
            <label>{label}<textarea class="field mono" readonly rows=rows prop:value=content></textarea></label>
            <CopyButton content />
        }
    };
    view! {
        <details class="lesson-fold lesson-share">
            <summary>{say!(text, LessonShare)}</summary>
            {field(say!(text, LessonShareLink), link, 1)}
            {field(say!(text, LessonShareEmbed), snippet, 4)}
        </details>
    }
}

fn absolute(path: &str) -> String {
    let url = location()
        .href()
        .and_then(|base| web_sys::Url::new_with_base(path, &base));
    url.map(|url| url.href()).unwrap_or_default()
}
