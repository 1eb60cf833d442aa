//! The experiment below a lesson's last step: a task, and a running cluster to try it on.

use highwater_i18n::say;
use highwater_lab::session::{Command, Session};
use highwater_lessons::content::{Experiment, Link};
use highwater_lessons::experiment::{Setup, Stage};
use leptos::context::Provider;
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;

use super::task::{RESULT_SELECTOR, Task, TaskStatus};
use crate::browser::observe::use_on_screen;
use crate::browser::{focus, scroll};
use crate::components::lab_link::LabLink;
use crate::components::running_cluster::RunningCluster;
use crate::i18n::use_text;
use crate::pages::course::prose::{Fold, Prose, inline, link_target_attribute};
use crate::route::use_route;
use crate::store::Lab;

const HEADING_ID: &str = "experiment";

#[component]
pub fn ExperimentSection(
    /// The lesson's slug.
    slug: String,
    experiment: Experiment,
    /// The page after the lesson.
    next: Link,
    next_in_chapter: Option<Link>,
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
    reveal_next_part(task.stage, task.setup);

    // The simulation waits until the reader gets here, so that it does not delay the last step.
    let node = NodeRef::<Div>::new();
    let is_on_screen = use_on_screen(node);
    let was_seen = Memo::new(move |before| before == Some(&true) || is_on_screen.get());

    view! {
        <section class="experiment" aria-labelledby=HEADING_ID>
            <h2 id=HEADING_ID tabindex="-1">{inline(&heading)}</h2>
            <Prose html=task_html />
            <TaskStatus task />
            <div class="experiment-cluster lesson-live stage" node_ref=node>
                <Show when=move || was_seen.get()><ExperimentCluster task /></Show>
            </div>
            <div class="experiment-result" class:experiment-done=is_done>
                <Fold label=say!(use_text(), ExperimentResult) needs_app=false open=is_done>
                    <Prose html=result_html.clone() />
                    <p class="quiet">{say!(use_text(), ExperimentResultNote)}</p>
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
/// A flip scrolls nothing, because its effect is in the tiles.
fn reveal_next_part(stage: Memo<Stage>, setup: StoredValue<Setup>) {
    let has_paused = Memo::new(move |_| stage.get() != Stage::Clicking);
    let reveal = move |has_paused: &bool, _: Option<&bool>, _| {
        if !has_paused {
            return;
        }
        let parts: &[&str] = if setup.read_value().toggles.is_empty() {
            &[RESULT_SELECTOR]
        } else {
            &[".experiment .verdict", ".experiment-status"]
        };
        // The fold renders its content a frame after it has opened.
        request_animation_frame(move || request_animation_frame(move || scroll::to_each(parts)));
    };
    Effect::watch(move || has_paused.get(), reveal, false);
}

#[component]
fn ExperimentCluster(task: Task) -> impl IntoView {
    let setup = task.setup;
    let text = use_text();
    let root = use_route().root();
    let original = StoredValue::new(setup.read_value().session());
    let lab = Lab::new(original.get_value());
    task.follow(lab);

    let show_solution = move |_| {
        task.restart();
        lab.reset_to(setup.read_value().solved_session());
        lab.dispatch(Command::PlayPause);
        scroll::to_each(&[".running .player", ".running > :first-child"]);
    };
    let address = move |session: &Session| {
        Some(format!(
            "{root}{}",
            session.link(Some(text.locale().folder()))
        ))
    };

    let Setup {
        buttons,
        toggles,
        parts,
        ..
    } = setup.get_value();
    view! {
        <Provider value=lab><RunningCluster original buttons toggles parts /></Provider>
        <div class="lesson-buttons">
            <button class="btn" on:click=show_solution>{say!(text, ExperimentShow)}</button>
            <LabLink lab address label=say!(text, LessonOpenLab) />
        </div>
    }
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
