//! An experiment's running cluster: the lab's screen, or a figure where the lesson is embedded.

use highwater_i18n::say;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use highwater_lessons::experiment::Setup;
use leptos::context::Provider;
use leptos::prelude::*;

use crate::browser::scroll;
use crate::components::lab_link::LabLink;
use crate::components::playback::StagePlayback;
use crate::components::running_cluster::RunningCluster;
use crate::components::screen::answer::Answer;
use crate::components::screen::stage::Stage;
use crate::components::timelines::charts::{ChartsView, HasChips};
use crate::components::toggles::Toggles;
use crate::i18n::use_text;
use crate::pages::course::lesson::task::{Task, TaskStatus};
use crate::pages::course::prose::Prose;
use crate::route::use_route;
use crate::store::{Lab, use_lab};

/// The lab's screen with the task, and only the task's controls and charts.
#[component]
pub fn ExperimentScreen(
    task: Task,
    task_html: String,
    /// Stops the clock while it is true.
    is_suspended: Signal<bool>,
) -> impl IntoView {
    let (lab, _) = start(task);
    let Setup {
        buttons,
        toggles,
        parts,
        ..
    } = task.setup.get_value();

    // In one column, the task pushes the last brokers off the screen.
    Effect::new(move || {
        if lab.playing.get() {
            scroll::to_each(&[".experiment-answer", ".experiment .lab-stage"]);
        }
    });

    view! {
        <Provider value=lab>
            <div class="lab">
                <div class="lab-top">
                    <div class="lab-sidebar">
                        <Prose html=task_html />
                        <div class="experiment-answer"><Answer /><TaskStatus task /></div>
                        {(!toggles.is_empty()).then(|| view! {
                            <div class="toggle-rows"><Toggles which=toggles /></div>
                        })}
                        <div class="lab-actions">
                            <button class="btn" on:click=move |_| task.reset.notify()>
                                {say!(use_text(), LessonReset)}
                            </button>
                            <SolutionAndLabLink task />
                        </div>
                    </div>
                    <Stage controls=Controls::Only(buttons) parts />
                </div>
                <StagePlayback is_suspended />
                <div class="lab-panels lab-panel" data-panel="charts">
                    <Provider value=HasChips><ChartsView panels=parts /></Provider>
                </div>
            </div>
        </Provider>
    }
}

/// The figure of an embedded lesson. It always has the logs, which a task may refer to.
#[component]
pub fn ExperimentFigure(task: Task) -> impl IntoView {
    let (lab, original) = start(task);
    let Setup {
        buttons,
        toggles,
        parts,
        ..
    } = task.setup.get_value();

    view! {
        <Provider value=lab>
            <RunningCluster original buttons toggles parts has_logs=true>
                <SolutionAndLabLink task />
            </RunningCluster>
        </Provider>
    }
}

/// Returns the lab that `task` follows, and the session that Reset returns to.
fn start(task: Task) -> (Lab, StoredValue<Session>) {
    let original = StoredValue::new(task.setup.read_value().session());
    let lab = Lab::new(original.get_value());
    task.follow(lab);
    Effect::watch(
        move || task.reset.track(),
        move |_, _, _| lab.reset_to(original.get_value()),
        false,
    );
    (lab, original)
}

#[component]
fn SolutionAndLabLink(task: Task) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let root = use_route().root();

    let show_solution = move |_| {
        task.show_solution(lab);
        // A figure has this button below its charts.
        scroll::to_each(&[".running .player", ".running > :first-child"]);
    };
    let address = move |session: &Session| {
        let query = session.link(Some(text.locale().folder()));
        Some(format!("{root}{query}"))
    };

    view! {
        <button class="btn" on:click=show_solution>{say!(text, ExperimentShow)}</button>
        <LabLink lab address label=say!(text, LessonOpenLab) />
    }
}
