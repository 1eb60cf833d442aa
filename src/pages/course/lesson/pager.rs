//! The Back and Next buttons of a lesson step.

use highwater_i18n::say;
use highwater_lessons::address::ReturnPage;
use highwater_lessons::content::Link;
use leptos::ev;
use leptos::prelude::*;

use super::experiment::{link_to, scroll_to_experiment};
use super::navigation::Navigator;
use super::scroll_cue::{ScrollCue, ScrollCueTarget};
use super::walkthrough::WalkthroughPlayer;
use crate::i18n::use_text;
use crate::pages::course::prose::{inline, link_target_attribute};

/// Shows Back, and then `children`: the step's buttons that are not in a caption.
#[component]
pub fn Pager(
    navigator: Navigator,
    current: usize,
    walkthrough: Option<WalkthroughPlayer>,
    children: Children,
) -> impl IntoView {
    let back = (current > 1).then(|| {
        let follow = move |event| navigator.follow_step_link(current - 1, None, &event);
        view! {
            <a class="btn plain" href=format!("#step-{}", current - 1) on:click=follow>
                {say!(use_text(), LessonBack)}
            </a>
        }
    });

    let on_key = move |event| {
        if let Some(walkthrough) = walkthrough {
            walkthrough.handle_key(&event);
        }
    };

    view! { <div class="lesson-pager" on:keydown=on_key>{back}{children()}</div> }
}

/// Where [`NextButton`] leads.
#[derive(Clone, Copy)]
enum Destination {
    Step(usize),
    Experiment,
    OtherPage,
}

/// The link to the next step, the experiment or the next page. It is hidden until the step is
/// finished, unless `can_skip` is set.
#[component]
pub fn NextButton(
    navigator: Navigator,
    current: usize,
    /// Whether the step's playback has reached its outcome.
    finished: Signal<bool>,
    can_skip: Signal<bool>,
    /// The part of the step that the reader should see before pressing Next. If it is off screen, a
    /// button scrolls to it.
    cue: Signal<Option<ScrollCueTarget>>,
) -> impl IntoView {
    let text = use_text();
    let lesson = navigator.lesson.read_value();
    let last = lesson.steps.len();

    let to_step = |step: usize, label| {
        let href = format!("#step-{step}");
        (Link { label, href }, Destination::Step(step))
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
        Some(ReturnPage::Lesson) => to_step(last, say!(text, LessonBackToScore)),
        None => to_step(current + 1, say!(text, LessonNext)),
    };

    let target = if matches!(destination, Destination::OtherPage) {
        link_target_attribute()
    } else {
        None
    };
    let advance = move |event: ev::MouseEvent| match destination {
        Destination::Step(step) => navigator.follow_step_link(step, None, &event),
        Destination::Experiment => scroll_to_experiment(&event),
        Destination::OtherPage => {}
    };

    let read_label = if lesson.steps[current - 1].clip.walkthrough.is_some() {
        say!(text, WalkthroughContinue)
    } else {
        say!(text, LessonReadOn)
    };

    view! {
        {cfg!(target_arch = "wasm32").then(|| view! {
            <ScrollCue target=cue read_label number=current />
        })}
        <a
            id=format!("next-{current}")
            class="btn"
            class:main=finished
            hidden=move || !can_skip.get() && !finished.get()
            href=next.href
            target=target
            on:click=advance
        >
            <span>{inline(&next.label)}</span>
        </a>
    }
}
