//! The experiment below a lesson's last step: a task, and a running cluster to try it on.

use highwater_i18n::say;
use highwater_lab::session::Command;
use highwater_lessons::content::{Experiment, Link};
use highwater_lessons::experiment::Setup;
use leptos::context::Provider;
use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;

use crate::browser::observe::use_on_screen;
use crate::browser::{focus, scroll};
use crate::components::running_cluster::RunningCluster;
use crate::i18n::use_text;
use crate::pages::course::prose::{Fold, Prose, inline, link_target_attribute};
use crate::route::use_route;
use crate::store::Lab;

const HEADING_ID: &str = "experiment";

#[component]
pub fn ExperimentSection(
    experiment: Experiment,
    /// The page after the lesson.
    next: Link,
    next_in_chapter: Option<Link>,
) -> impl IntoView {
    let Experiment {
        heading,
        task_html,
        result_html,
        setup,
    } = experiment;
    let setup = StoredValue::new(setup);

    // The simulation waits until the reader gets here, so that it does not delay the last step.
    let node = NodeRef::<Div>::new();
    let is_on_screen = use_on_screen(node);
    let was_seen = Memo::new(move |before| before == Some(&true) || is_on_screen.get());

    view! {
        <section class="experiment" aria-labelledby=HEADING_ID>
            <h2 id=HEADING_ID tabindex="-1">{inline(&heading)}</h2>
            <Prose html=task_html />
            <div class="experiment-cluster lesson-live" node_ref=node>
                <Show when=move || was_seen.get()><ExperimentCluster setup /></Show>
            </div>
            <Fold label=say!(use_text(), ExperimentResult) needs_app=false>
                <p class="quiet">{say!(use_text(), ExperimentResultNote)}</p>
                <Prose html=result_html.clone() />
            </Fold>
            <div class="lesson-buttons experiment-next">
                <a class="btn" href=next.href target=link_target_attribute()>
                    <span>{inline(&next.label)}</span>
                </a>
                {next_in_chapter.map(|link| view! {
                    <a href=link.href target=link_target_attribute()>{inline(&link.label)}</a>
                })}
            </div>
        </section>
    }
}

#[component]
fn ExperimentCluster(setup: StoredValue<Setup>) -> impl IntoView {
    let text = use_text();
    let root = use_route().root();
    let original = StoredValue::new(setup.read_value().session());
    let lab = Lab::new(original.get_value());

    let show_solution = move |_| {
        lab.reset_to(setup.read_value().solved_session());
        lab.dispatch(Command::PlayPause);
        scroll::to_each(&[".running .player", ".running > :first-child"]);
    };
    let href = move || {
        let query = lab.with_content(|session| session.link(Some(text.locale().folder())));
        format!("{root}{query}")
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
            <a href=href target="_blank">{say!(text, LessonOpenLab)}</a>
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
