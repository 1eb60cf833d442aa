//! Text elements that the course pages share.

use highwater_i18n::say;
use highwater_lessons::content::{Link, TraceLine};
use leptos::prelude::*;

use crate::browser::IS_IN_BROWSER;
pub use crate::components::inline_code::inline;
use crate::i18n::use_text;

/// Markdown that the build rendered.
#[component]
pub fn Prose(html: String) -> impl IntoView {
    view! { <div class="lesson-prose" inner_html=html></div> }
}

#[component]
pub fn Title(chapter: String, title: String) -> impl IntoView {
    view! {
        <header class="lesson-title">
            <h1>{inline(&title)}</h1>
            <a href="../">{chapter}</a>
        </header>
    }
}

/// The `target` attribute for a link to another page: `_blank` if this page is embedded in a frame,
/// otherwise `None`.
pub fn link_target_attribute() -> Option<&'static str> {
    super::is_framed().then_some("_blank")
}

/// A link to the next page, styled as the main button while `recommend` is true.
#[component]
pub fn NextLink(link: Link, #[prop(into)] recommend: Signal<bool>) -> impl IntoView {
    view! {
        <div class="lesson-onward">
            <a class="btn" class:main=recommend href=link.href target=link_target_attribute()>
                <span>{inline(&link.label)}</span>
            </a>
        </div>
    }
}

/// A collapsed list of sentences that explain a run, with links to Kafka's source or KIPs. Renders
/// nothing if it is empty.
#[component]
pub fn Trace(lines: Vec<TraceLine>) -> impl IntoView {
    let source = |link: Link| {
        view! {
            " "<a href=link.href target="_blank" rel="noreferrer">{link.label}</a>
        }
    };
    let line = |line: TraceLine| {
        view! {
            <li>
                <b>{line.label}</b>" "
                {line.text}
                {line.sources.into_iter().map(source).collect_view()}
            </li>
        }
    };

    if lines.is_empty() {
        return None;
    }
    Some(view! {
        <details class="lesson-fold">
            <summary>{say!(use_text(), LessonTrace)}</summary>
            <ul class="lesson-list">{lines.into_iter().map(line).collect_view()}</ul>
        </details>
    })
}

/// A `<details>` element whose content the app renders only while it is open.
#[component]
pub fn Fold(
    label: String,
    /// Leaves the content out of static HTML, and hides the fold if the app cannot run.
    needs_app: bool,
    /// Opens the fold when it turns true, and closes it when it turns false.
    #[prop(optional, into)]
    open: Signal<bool>,
    children: ChildrenFn,
) -> impl IntoView {
    let rendered = RwSignal::new(!IS_IN_BROWSER && !needs_app);
    let toggle =
        move |event| rendered.set(event_target::<web_sys::HtmlDetailsElement>(&event).open());
    view! {
        <details class="lesson-fold" class:lesson-live=needs_app open=open on:toggle=toggle>
            <summary>{label}</summary>
            {move || rendered.get().then(|| children())}
        </details>
    }
}
