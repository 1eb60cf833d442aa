//! The experiment below a lesson's last step: a task, and a running cluster to try it on.

mod simulation;

use highwater_i18n::say;
use highwater_lessons::content::{Experiment, Link};
use highwater_lessons::experiment::Stage;
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;

use self::simulation::{ExperimentFigure, ExperimentScreen};
use super::task::{RESULT_SELECTOR, Task, TaskStatus};
use crate::browser::observe::use_on_screen;
use crate::browser::{focus, scroll};
use crate::i18n::use_text;
use crate::pages::course::prose::{Fold, Prose, inline, link_target_attribute};
use crate::pages::course::when_true;

const HEADING_ID: &str = "experiment";

#[component]
pub fn ExperimentSection(
    /// The lesson's slug.
    slug: String,
    experiment: Experiment,
    /// The page after the lesson.
    next: Link,
    next_in_chapter: Option<Link>,
    /// Whether the lesson fills its window. A frame has room only for a figure.
    fills_window: bool,
) -> impl IntoView {
    let Experiment {
        heading,
        task_html,
        goals,
        result_html,
        setup,
    } = experiment;
    let task = Task::new(slug, setup, goals);
    let is_done = task.is_done;
    let shows_result = Memo::new(move |_| task.shows_result());
    reveal_next_part(task);

    // The simulation waits until the reader gets here, so that it does not delay the last step.
    let node = NodeRef::<Div>::new();
    let is_on_screen = use_on_screen(node);
    let was_seen = Memo::new(move |before| before == Some(&true) || is_on_screen.get());

    let body = if fills_window {
        let is_suspended = Signal::derive(move || !is_on_screen.get());
        view! {
            <div class="experiment-screen" node_ref=node>
                <Show when=move || was_seen.get()>
                    <ExperimentScreen task task_html=task_html.clone() is_suspended />
                </Show>
            </div>
        }
        .into_any()
    } else {
        view! {
            <Prose html=task_html />
            <TaskStatus task />
            <div class="experiment-figure lesson-live stage" node_ref=node>
                <Show when=move || was_seen.get()><ExperimentFigure task /></Show>
            </div>
        }
        .into_any()
    };

    view! {
        <section class="experiment" aria-labelledby=HEADING_ID>
            <h2 id=HEADING_ID tabindex="-1">{inline(&heading)}</h2>
            {body}
            <div class="experiment-result" class:experiment-done=shows_result>
                <Fold label=say!(use_text(), ExperimentResult) needs_app=false open=shows_result>
                    <Prose html=result_html.clone() />
                    <p class="quiet" hidden=move || !task.shows_own_result()>
                        {say!(use_text(), ExperimentResultNote)}
                    </p>
                </Fold>
            </div>
            <div class="lesson-buttons experiment-next">
                <a class="btn" class:main=is_done href=next.href target=link_target_attribute()>
                    <span>{inline(&next.label)}</span>
                </a>
                {next_in_chapter.map(|link| view! {
                    <a href=link.href target=link_target_attribute()>{inline(&link.label)}</a>
                })}
            </div>
        </section>
    }
}

/// When playback pauses, scrolls to the toggles if the task has any, and otherwise to the result.
/// A flip scrolls nothing, because its effect is in the answer.
fn reveal_next_part(task: Task) {
    let parts: &[&str] = if task.setup.read_value().toggles.is_empty() {
        &[RESULT_SELECTOR]
    } else {
        &[
            ".experiment .toggles",
            ".experiment :is(.verdict, .lab-answer)",
            ".experiment-status",
        ]
    };
    // The fold renders its content a frame after it has opened.
    let reveal = move || request_animation_frame(move || scroll::to_each(parts));
    when_true(move || task.stage.get() != Stage::Clicking, reveal);
}

/// The link from the last step down to the experiment. Follow it with [`scroll_to_experiment`].
pub fn link_to(experiment: &Experiment) -> Link {
    Link {
        label: experiment.heading.clone(),
        href: format!("#{HEADING_ID}"),
    }
}

pub fn scroll_to_experiment(event: &ev::MouseEvent) {
    // The URL's fragment may name the step, so it must stay.
    event.prevent_default();
    focus::without_scrolling(HEADING_ID);
    if let Some(heading) = document().get_element_by_id(HEADING_ID) {
        heading.scroll_into_view();
    }
}
