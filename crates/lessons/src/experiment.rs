//! The running cluster of a lesson's experiment, and when that ends.

use std::ops::RangeInclusive;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_core::sim::Instant;
use highwater_diagram::part::Parts;
use highwater_i18n::Text;
use highwater_lab::controls::{Buttons, Controls};
use highwater_lab::session::{Command, Session};
use highwater_lab::toggle::Toggle;
use serde::{Deserialize, Serialize};

use crate::query::{Condition, Mismatch, Quantity, RunValue};

/// Playback goes on for this long after a task's last goal, or after the election or ISR change that
/// its clicks lead to.
const AFTER_CHANGE: Millis = Millis(5_000);
/// Playback goes on for at most this long after a task's last click.
const AFTER_CLICK: Millis = Millis(50_000);

/// How far the reader has got with an experiment's task.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TaskProgress {
    pub stage: Stage,
    /// The number of goals that were met. Each counts once those before it do, and then stays met.
    pub goals_met: usize,
    /// When the last of them was met.
    pub met_at: Millis,
    /// Whether the run began as the solution. It then does not count, whatever the reader adds.
    pub is_shown: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    #[default]
    Clicking,
    /// The clicks have played out, and the task still asks for a flip.
    Flipping,
    Done,
}

/// An experiment's scripts, and the controls that its reader has.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Setup {
    /// A script with traffic.
    pub script: String,
    /// The same script after the clicks that solve the task.
    pub solved_script: String,
    /// The number of steps in `solved_script`. Each click adds one step.
    pub solved_steps: usize,
    /// The number of steps in `script`.
    pub opening_steps: usize,
    /// The conditions that the reader's run must meet, in order. Without any, the task ends after as
    /// many clicks as the solution has.
    pub goals: Vec<Condition>,
    pub buttons: Buttons,
    pub toggles: Vec<Toggle>,
    /// The charts, and the details of the brokers' cards.
    pub parts: Parts,
}

impl Setup {
    /// The session in which the reader tries the task. It is paused a few seconds in.
    pub fn session(&self) -> Session {
        running_cluster(&self.script)
    }

    /// Like [`Setup::session`], with the solution's steps ahead.
    pub fn solved_session(&self) -> Session {
        running_cluster(&self.solved_script)
    }

    /// The progress that follows `progress`, now that the cluster is at `session`. The caller pauses
    /// playback when [`Stage::Clicking`] ends.
    pub fn advance(&self, mut progress: TaskProgress, session: &Session) -> TaskProgress {
        // Reset takes the clicks back.
        let Some(first_click) = self.first_click(session) else {
            return TaskProgress::default();
        };
        if self.goals.is_empty() {
            progress.stage = self.stage_by_clicks(progress.stage, session);
            return progress;
        }

        while let Some(goal) = self.goals.get(progress.goals_met)
            && let Some(at) = met_by_playhead(goal, session, progress.met_at.max(first_click))
        {
            progress.goals_met += 1;
            progress.met_at = at;
        }

        // A flip shows its effect at once.
        let is_playing_out = progress.stage == Stage::Clicking
            && session.is_live()
            && !session.has_flip()
            && session.playhead().at < progress.met_at.plus(AFTER_CHANGE);
        progress.stage = match self.goals.get(progress.goals_met) {
            _ if is_playing_out => Stage::Clicking,
            None => Stage::Done,
            Some(goal) if asked_setting(goal).is_some() && progress.goals_met > 0 => {
                Stage::Flipping
            }
            Some(_) => Stage::Clicking,
        };
        progress
    }

    /// The time of the first click that `session` has added to the script.
    pub fn first_click(&self, session: &Session) -> Option<Millis> {
        session.result().times.get(self.opening_steps).copied()
    }

    /// Whether to offer Reset: the run misses a goal as it stands, although it has as many clicks as
    /// the solution, or no traffic left. A further click may still meet that goal. This reads the
    /// rest of the run, which is too slow for every frame.
    pub fn is_off_path(&self, progress: TaskProgress, session: &Session) -> bool {
        if session.scenario().steps.len() < self.solved_steps && session.is_sending() {
            return false;
        }
        let end = last_send(session);
        let Some(first_click) = self.first_click(session).filter(|at| *at <= end) else {
            return true;
        };

        let mut from = first_click.max(session.playhead().at.min(end));
        for goal in &self.goals[progress.goals_met..] {
            match first_met(goal, session, from..=end) {
                Ok(at) => from = at,
                // A flip reruns the clicks, so it is never too late for one.
                Err(_) => return asked_setting(goal).is_none(),
            }
        }
        false
    }

    fn stage_by_clicks(&self, stage: Stage, session: &Session) -> Stage {
        let last_click = session.result().times.get(self.solved_steps - 1);
        if last_click.is_none_or(|at| *at > last_send(session)) {
            return Stage::Clicking;
        }

        let is_playing_out = || {
            session
                .present()
                .is_some_and(|now| now.at < end_of_task(session))
        };
        match stage {
            Stage::Clicking if is_playing_out() => Stage::Clicking,
            Stage::Done => Stage::Done,
            _ if self.toggles.is_empty() || session.has_flip() => Stage::Done,
            _ => Stage::Flipping,
        }
    }

    /// The actions of the buttons that the reader sees at the playhead of `session`.
    pub fn offered_actions(&self, session: &Session) -> Vec<Action> {
        let text = Text::english();
        let is_half_width = false;
        let snapshot = session
            .result()
            .cluster_snapshot(session.playhead(), is_half_width);

        let controls = Controls::Only(self.buttons);
        let brokers = snapshot.brokers.iter().map(|it| Node::Broker(it.id));
        brokers
            .flat_map(|node| controls.node_controls(&text, &snapshot, node).buttons)
            .filter_map(|button| match button.command {
                Command::Act(action) => Some(action),
                _ => None,
            })
            .collect()
    }
}

/// The name of the setting that `goal` is about, if the reader meets it with a flip.
pub fn asked_setting(goal: &Condition) -> Option<&str> {
    match goal.query.quantity() {
        Quantity::Run(RunValue::Setting(name)) => Some(name),
        _ => None,
    }
}

/// The time of the last send. Nothing later counts towards a task, because the charts that its
/// result describes are empty without traffic.
fn last_send(session: &Session) -> Millis {
    let last = session.result().verdict.records.last();
    last.map_or(Millis(0), |record| record.sent.at)
}

/// When `goal` was met, if it was by the playhead. Playback passes every moment, but a jump may have
/// passed over the goal at any time since `from`.
fn met_by_playhead(goal: &Condition, session: &Session, from: Millis) -> Option<Millis> {
    let now = session.playhead().min(Instant::end_of(last_send(session)));
    if !session.playing()
        && let Ok(at) = first_met(goal, session, from..=now.at)
    {
        return Some(at);
    }
    (from <= now.at && goal.holds(session.result(), now) == Ok(true)).then_some(now.at)
}

/// The first of the times in `period`, a second apart, at which `goal` holds.
pub fn first_met(
    goal: &Condition,
    session: &Session,
    period: RangeInclusive<Millis>,
) -> Result<Millis, Mismatch> {
    for at in (period.start().0..=period.end().0)
        .step_by(1_000)
        .map(Millis)
    {
        if goal.holds(session.result(), session.instant_after_events_at(at))? {
            return Ok(at);
        }
    }
    let expected = "a goal that the solution meets after those before it";
    Err(Mismatch::new(String::from(goal.clone()), expected))
}

/// The time by which the last step on a broker has shown its effect.
fn end_of_task(session: &Session) -> Millis {
    let result = session.result();
    let mut steps = session.scenario().steps.iter().zip(&result.times);
    let last_click = steps
        .rfind(|(step, _)| {
            !matches!(
                step.action,
                Action::Produce(_) | Action::Traffic(_) | Action::Wait(_) | Action::Check
            )
        })
        .map_or(Millis(0), |(_, at)| *at);

    let changes = result.index().partition_changes().iter();
    changes
        .filter(|change| change.at >= last_click)
        .filter(|change| change.election.is_some() || change.before.isr != change.after.isr)
        .map(|change| change.at.plus(AFTER_CHANGE))
        .fold(last_click.plus(AFTER_CLICK), Millis::min)
}

fn running_cluster(script: &str) -> Session {
    let mut session = Session::of_script(script);
    session.cue_running_cluster();
    session
}
