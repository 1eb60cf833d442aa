//! A lesson. The static page has all its steps; the app mounts only the current one.
//!
//! A step's *clip* is the excerpt of a run that it shows. The clip waits at its `pause` for an
//! answer or the start button, and then plays to its `outcome`. A *walkthrough* divides that
//! playback into sentences, and its *lead-up* is the sentences before the question.

mod answer;
mod bar;
pub(super) mod decision;
mod ending;
mod experiment;
mod lanes;
mod layers;
mod metrics;
mod navigation;
mod next;
mod picture;
mod player;
mod question;
mod reference;
mod scroll_cue;
mod setting;
mod share;
mod stage;
mod step;
mod task;
mod views;
pub(super) mod walkthrough;
mod watch;

use highwater_i18n::say;
use highwater_lessons::content::Lesson;
use leptos::prelude::*;

use super::prose::{Title, inline};
use crate::browser::{IS_IN_BROWSER, root};
use crate::i18n::use_text;
use experiment::ExperimentSection;
use navigation::Navigator;
use reference::ReferenceSection;
use step::Step;

#[component]
pub fn LessonPage(lesson: Lesson) -> impl IntoView {
    let chapter = lesson.chapter.clone();
    let title = lesson.entry.title.clone();
    let count = lesson.steps.len();
    let whole_lesson_label = say!(use_text(), LessonWhole, name = title);
    let navigator = Navigator::new(lesson);

    let shown_steps = move || {
        if IS_IN_BROWSER {
            navigator.step()..=navigator.step()
        } else {
            1..=count
        }
    };

    let shows_last_step = Memo::new(move |_| shown_steps().contains(&count));
    // A step fills the window, so the site's footer can only follow an experiment. Without one, the
    // last step has a footer of its own.
    let has_experiment = navigator.lesson.read_value().experiment.is_some();
    let is_step_alone = move || !IS_IN_BROWSER || !has_experiment || !shows_last_step.get();
    Effect::new(move || root::set_attribute("data-step-alone", is_step_alone().then_some("")));

    let experiment = move || {
        let lesson = navigator.lesson.read_value();
        let experiment = lesson.experiment.clone()?;
        let slug = lesson.entry.slug.clone();
        let next = lesson.next.clone();
        let next_in_chapter = lesson.next_in_chapter.clone();
        shows_last_step
            .get()
            .then(|| view! { <ExperimentSection slug experiment next next_in_chapter fills_window=navigator.has_bar() /> })
    };

    view! {
        <main
            id="main"
            class="lesson"
            class:lesson-step-alone=is_step_alone
            class:lesson-static=!IS_IN_BROWSER
            aria-labelledby=move || format!("heading-{}", navigator.step())
        >
            {move || navigator.error().map(|error| view! {
                <p class="lesson-error" role="alert">{error}</p>
            })}
            <Title chapter title />
            <For each=shown_steps key=|number| *number let:number><Step navigator number /></For>
            {experiment}
            <a
                class="lesson-whole"
                href=move || format!("./?step={}", navigator.step())
                target="_blank"
            >
                {inline(&whole_lesson_label)}
            </a>
            {(!IS_IN_BROWSER).then(|| view! {
                <footer class="lesson-footer lesson-without-app">
                    <ReferenceSection navigator />
                </footer>
            })}
        </main>
    }
}
