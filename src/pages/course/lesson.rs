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
use crate::browser::root;
use crate::i18n::use_text;
use experiment::ExperimentSection;
use navigation::Navigator;
use reference::ReferenceSection;
use step::Step;

#[component]
pub fn LessonPage(lesson: Lesson) -> impl IntoView {
    let is_in_browser = cfg!(target_arch = "wasm32");
    let chapter = lesson.chapter.clone();
    let title = lesson.entry.title.clone();
    let count = lesson.steps.len();
    let whole_lesson_label = say!(use_text(), LessonWhole, name = title);
    let navigator = Navigator::new(lesson);

    let shown_steps = move || {
        if is_in_browser {
            navigator.step()..=navigator.step()
        } else {
            1..=count
        }
    };

    let shows_last_step = Memo::new(move |_| shown_steps().contains(&count));
    // The site's footer follows an experiment. Any other step has the notice in its own text.
    let has_experiment = navigator.lesson.read_value().experiment.is_some();
    let has_notice = move || !is_in_browser || !has_experiment || !shows_last_step.get();
    Effect::new(move || root::set_attribute("data-step-notice", has_notice().then_some("")));

    let experiment = move || {
        let lesson = navigator.lesson.read_value();
        let experiment = lesson.experiment.clone()?;
        let slug = lesson.entry.slug.clone();
        let next = lesson.next.clone();
        let next_in_chapter = lesson.next_in_chapter.clone();
        shows_last_step
            .get()
            .then(|| view! { <ExperimentSection slug experiment next next_in_chapter /> })
    };

    view! {
        <main
            id="main"
            class="lesson"
            class:lesson-with-notice=has_notice
            class:lesson-static=!is_in_browser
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
            {(!is_in_browser).then(|| view! {
                <footer class="lesson-footer lesson-without-app">
                    <ReferenceSection navigator />
                </footer>
            })}
        </main>
    }
}
