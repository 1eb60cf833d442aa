//! The task of an experiment: how far the reader has got with it, and what is left to do.

use highwater_i18n::arg::either;
use highwater_i18n::say;
use highwater_lab::session::Session;
use highwater_lessons::experiment::{Setup, Stage, TaskProgress};
use leptos::prelude::*;

use crate::browser::scroll;
use crate::i18n::use_text;
use crate::pages::course::progress::use_progress;
use crate::pages::course::prose::inline;
use crate::store::Lab;

/// The element that explains the experiment's result.
pub const RESULT_SELECTOR: &str = ".experiment-result";

#[derive(Clone, Copy)]
pub struct Task {
    pub setup: StoredValue<Setup>,
    /// The stage of the present attempt.
    pub stage: Memo<Stage>,
    /// Whether this attempt or an earlier one has met every goal.
    pub is_done: Memo<bool>,
    /// The label of each goal.
    goals: StoredValue<Vec<String>>,
    progress: RwSignal<TaskProgress>,
}

impl Task {
    /// The task of the lesson `slug`. It is saved in the reader's progress once it is done.
    pub fn new(slug: String, setup: Setup, goals: Vec<String>) -> Task {
        let saved = use_progress();
        let progress = RwSignal::new(TaskProgress::default());
        let stage = Memo::new(move |_| progress.get().stage);

        let slug = StoredValue::new(slug);
        Effect::new(move || {
            if stage.get() == Stage::Done {
                saved.update(|saved| saved.finish_experiment(&slug.read_value()));
            }
        });
        let is_done =
            Memo::new(move |_| saved.with(|saved| saved.is_experiment_done(&slug.read_value())));

        Task {
            setup: StoredValue::new(setup),
            stage,
            is_done,
            goals: StoredValue::new(goals),
            progress,
        }
    }

    /// Checks the goals whenever `lab` changes, and pauses it once the clicks have played out.
    pub fn follow(self, lab: Lab) {
        Effect::new(move || {
            let before = self.progress.get_untracked();
            let next = lab.with(|session| self.setup.read_value().advance(before, session));
            if next != before {
                self.progress.set(next);
                if before.stage == Stage::Clicking && next.stage != Stage::Clicking {
                    lab.update(Session::pause_live_play);
                }
            }
        });
    }

    /// Begins a new attempt. Call it before replacing the run with the solution's.
    pub fn restart(self) {
        self.progress.set(TaskProgress::default());
    }
}

/// Says what is left to do, or that the experiment is done.
#[component]
pub fn TaskStatus(task: Task) -> impl IntoView {
    let text = use_text();
    let done = move || {
        view! {
            {say!(text, ExperimentDone)}" "
            <button type="button" class="link" on:click=|_| scroll::to_each(&[RESULT_SELECTOR])>
                {say!(text, ExperimentRead)}<span aria-hidden="true">" ↓"</span>
            </button>
        }
    };
    let words = move || {
        let progress = task.progress.get();
        let goals = task.goals.read_value();
        match (progress.stage, goals.get(progress.goals_met)) {
            (Stage::Done, _) => Some(done().into_any()),
            (_, Some(goal)) => Some(inline(&say!(text, ExperimentToDo, name = *goal)).into_any()),
            (Stage::Flipping, None) => {
                let toggles = &task.setup.read_value().toggles;
                let names = toggles.iter().map(|it| it.label(text)).collect();
                Some(say!(text, ExperimentFlip, setting = either(text, names)).into_any())
            }
            (Stage::Clicking, None) if goals.is_empty() => None,
            (Stage::Clicking, None) => Some(say!(text, QuestionPlaying).into_any()),
        }
    };
    view! { <p class="experiment-status lesson-live" role="status">{words}</p> }
}
