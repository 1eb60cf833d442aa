//! The link that leaves a lesson step.

use highwater_i18n::say;
use highwater_lessons::address::ReturnPage;
use highwater_lessons::content::Link;
use leptos::ev;
use leptos::prelude::*;

use super::experiment::{link_to, scroll_to_experiment};
use super::navigation::Navigator;
use crate::browser::click;
use crate::i18n::use_text;
use crate::pages::course::prose::{inline, link_target_attribute};

/// Where [`NextButton`] leads.
#[derive(Clone, Copy)]
enum Destination {
    Step(usize, Option<ReturnPage>),
    Experiment,
    OtherPage,
}

/// The link to the next step, the experiment or the next page.
#[component]
pub fn NextButton(
    navigator: Navigator,
    current: usize,
    is_main: bool,
    /// Whether the link ignores presses.
    #[prop(optional, into)]
    is_disabled: Signal<bool>,
) -> impl IntoView {
    let text = use_text();
    let lesson = navigator.lesson.read_value();
    let last = lesson.steps.len();

    let to_step = |step: usize, retry, label| {
        let href = format!("#step-{step}");
        (Link { label, href }, Destination::Step(step, retry))
    };
    let (next, destination) = match untrack(|| navigator.return_page()) {
        Some(ReturnPage::Recap(scope)) => {
            let label = say!(text, RecapBack);
            let href = format!("../{}/", scope.slug());
            (Link { label, href }, Destination::OtherPage)
        }
        _ if current == last => match &lesson.experiment {
            Some(experiment) => (link_to(experiment), Destination::Experiment),
            None => (lesson.next.clone(), Destination::OtherPage),
        },
        retry @ Some(ReturnPage::Lesson) => to_step(last, retry, say!(text, LessonBackToScore)),
        None => to_step(current + 1, None, say!(text, LessonNext)),
    };

    let target = if matches!(destination, Destination::OtherPage) {
        link_target_attribute()
    } else {
        None
    };
    let advance = move |event: ev::MouseEvent| match destination {
        _ if click::is_second(&event) || is_disabled.get_untracked() => event.prevent_default(),
        Destination::Step(step, retry) => navigator.follow_step_link(step, retry, &event),
        Destination::Experiment => scroll_to_experiment(&event),
        Destination::OtherPage => {}
    };

    view! {
        <a
            class="btn"
            class:main=is_main
            class:lesson-main=is_main
            href=next.href
            target=target
            aria-disabled=move || is_disabled.get().then_some("true")
            on:click=advance
        >
            <span>{inline(&next.label)}</span>
        </a>
    }
}
