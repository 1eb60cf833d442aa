//! The task of an experiment: how far the reader has got with it, and what is left to do.

use highwater_i18n::arg::either;
use highwater_i18n::say;
use highwater_lab::session::{Command, Session};
use highwater_lessons::experiment::{Setup, Stage, TaskProgress};
use leptos::prelude::*;

use crate::browser::{focus, scroll};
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
    /// Whether this attempt has met every goal. Until it begins, an earlier visit's attempt counts.
    pub is_done: Memo<bool>,
    /// Notifies when the reader asks to start over.
    pub reset: Trigger,
    /// The label of each goal.
    goals: StoredValue<Vec<String>>,
    progress: RwSignal<TaskProgress>,
    /// Whether the task was done on an earlier visit, and no new attempt has begun.
    is_restored: RwSignal<bool>,
    is_off_path: RwSignal<bool>,
}

impl Task {
    /// The task of the lesson `slug`. It is saved in the reader's progress once the reader has done it.
    pub fn new(slug: String, setup: Setup, goals: Vec<String>) -> Task {
        let saved = use_progress();
        let progress = RwSignal::new(TaskProgress::default());
        let stage = Memo::new(move |_| progress.get().stage);

        let was_done = untrack(|| saved.with(|saved| saved.is_experiment_done(&slug)));
        let is_restored = RwSignal::new(was_done);
        let is_done = Memo::new(move |_| is_restored.get() || stage.get() == Stage::Done);
        Effect::new(move || {
            if stage.get() == Stage::Done && !progress.get().is_shown {
                saved.update(|saved| saved.finish_experiment(&slug));
            }
        });

        Task {
            setup: StoredValue::new(setup),
            stage,
            is_done,
            reset: Trigger::new(),
            goals: StoredValue::new(goals),
            progress,
            is_restored,
            is_off_path: RwSignal::new(false),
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

        // Playback alone does not change where the run leads, so only these values are tracked.
        let goals_met = Memo::new(move |_| self.progress.get().goals_met);
        let is_sending = Memo::new(move |_| lab.with(Session::is_sending));
        Effect::watch(
            move || (lab.run.get(), goals_met.get(), is_sending.get()),
            move |_, _, _| lab.peek(|session| self.assess(session)),
            true,
        );
    }

    fn assess(self, session: &Session) {
        let setup = self.setup.read_value();
        if setup.first_click(session).is_some() {
            self.is_restored.set(false);
        }
        let is_off_path = setup.is_off_path(self.progress.get_untracked(), session);
        self.is_off_path.set(is_off_path);
    }

    /// Whether the picture shows the task's result. That of an earlier visit is gone. Reactive.
    pub fn shows_result(self) -> bool {
        self.stage.get() == Stage::Done
    }

    /// Whether the result is that of the reader's own clicks. Reactive.
    pub fn shows_own_result(self) -> bool {
        self.shows_result() && !self.progress.get().is_shown
    }

    /// Replaces the run of `lab` with the solution's, which does not count as doing the task.
    pub fn show_solution(self, lab: Lab) {
        self.progress.set(TaskProgress {
            is_shown: true,
            ..TaskProgress::default()
        });
        lab.reset_to(self.setup.read_value().solved_session());
        lab.dispatch(Command::PlayPause);
    }
}

/// Says what is left to do, that the run misses the goal, or that the experiment is done.
#[component]
pub fn TaskStatus(task: Task) -> impl IntoView {
    let text = use_text();
    let done = move |words: String| {
        view! {
            {words}" "
            <button type="button" class="link" on:click=|_| scroll::to_each(&[RESULT_SELECTOR])>
                {say!(text, ExperimentRead)}<span aria-hidden="true">" ↓"</span>
            </button>
        }
    };
    // In one column, the Reset button is a screen away.
    let retry = move |_| {
        focus::first_of(&[".experiment .player-toggle"]);
        task.reset.notify();
    };
    let missed = move || {
        view! {
            {say!(text, ExperimentOffPath)}" "
            <button type="button" class="link" on:click=retry>{say!(text, ExperimentRetry)}</button>
        }
    };
    let words = move || {
        let progress = task.progress.get();
        let goals = task.goals.read_value();
        match (progress.stage, goals.get(progress.goals_met)) {
            (Stage::Done, _) if progress.is_shown => {
                Some(done(say!(text, ExperimentShown)).into_any())
            }
            (Stage::Done, _) => Some(done(say!(text, ExperimentDone)).into_any()),
            (Stage::Flipping, Some(goal)) if progress.is_shown => {
                let next = say!(text, ExperimentShownNext, name = *goal);
                Some(view! { {say!(text, ExperimentShown)}" "{inline(&next)} }.into_any())
            }
            (Stage::Clicking, _) if progress.is_shown => {
                Some(say!(text, ExperimentShown).into_any())
            }
            _ if task.is_restored.get() => Some(say!(text, ExperimentDoneEarlier).into_any()),
            _ if task.is_off_path.get() => Some(missed().into_any()),
            (_, Some(goal)) => Some(inline(&say!(text, ExperimentToDo, name = *goal)).into_any()),
            (Stage::Flipping, None) => {
                let toggles = &task.setup.read_value().toggles;
                let names = toggles.iter().map(|it| it.label(text)).collect();
                let flip = say!(text, ExperimentFlip, setting = either(text, names));
                let notice = progress.is_shown.then(|| say!(text, ExperimentShown) + " ");
                Some(view! { {notice}{flip} }.into_any())
            }
            (Stage::Clicking, None) if goals.is_empty() => None,
            (Stage::Clicking, None) => Some(say!(text, QuestionPlaying).into_any()),
        }
    };
    view! { <p class="experiment-status lesson-live" role="status">{words}</p> }
}
