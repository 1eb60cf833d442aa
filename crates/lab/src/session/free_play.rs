//! Free play: the user acts on the cluster view, such as by crashing a broker, and each action becomes a script step.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Action, print_action};

use super::run_result::RunResult;
use super::script;
use super::state::Session;
use super::statements::Edit;

impl Session {
    /// Opens a healthy, empty cluster with the default settings and Kafka's own producer, which retries.
    pub(super) fn new_cluster(&mut self) {
        self.open_text("set client=java\n".to_owned());
        self.seek(self.begin());
    }

    /// Adds a script step after the playhead, and plays the run from there.
    pub(super) fn act(&mut self, action: Action) {
        let at = self.action_time(matches!(action, Action::Produce(_)));
        let before = self.result.clone();
        if self.edits_statements() {
            self.edit_statements(Edit::Add(print_action(&action), at));
            return self.play_new_step(&before);
        }
        self.edit_steps(|scenario, times| {
            let index = script::add(scenario, times, action, at);
            // If the previous step is still waiting for a broker to start, turn its wait off. Otherwise the new step
            // would interrupt the wait, which would be reported as a timeout.
            if let Some(previous) = index.checked_sub(1)
                && before.run.steps[previous]
                    .done
                    .is_none_or(|done| done >= at)
                && let Action::Start { wait, .. } = &mut scenario.steps[previous].action
            {
                *wait = false;
            }
            Some(index)
        });
        self.play_new_step(&before);
    }

    /// Like [`Session::act`], for an action such as `kill zone:a`.
    pub(super) fn act_on_zone(&mut self, action: String) {
        let before = self.result.clone();
        self.edit_statements(Edit::Add(action, self.action_time(false)));
        self.play_new_step(&before);
    }

    fn play_new_step(&mut self, before: &Arc<RunResult>) {
        if Arc::ptr_eq(before, &self.result) {
            return;
        }
        let run = &self.result.run;
        if let Some(step) = self.touched.and_then(|index| run.steps.get(index)?.event) {
            let instant = run.after(step);
            let (past, _) = self.result.hops.split(instant);
            let is_hop = past.last().is_some_and(|hop| hop.instant == instant);
            self.seek(instant);
            self.play((!is_hop).then(|| self.next_hop()), None);
        }
    }

    fn action_time(&self, is_send: bool) -> Millis {
        // Only a send may be added at 0 ms. A fault at 0 ms would happen before the first fetches, which tell the
        // leader that its followers are in sync.
        if is_send && self.scenario.steps.is_empty() && self.playhead.at == Millis(0) {
            return Millis(0);
        }
        // During playback the action waits for the current scene, so it cannot undo an ack that the user has seen.
        let scene_end = self.result.scenes.at(self.playhead).end;
        let now = if self.player.playing && (self.plays_scenes() || self.shows_story()) {
            scene_end.max(self.playhead)
        } else {
            self.playhead
        };
        let story_is_over = self.runs().all(|run| run.hops.split(now).1.is_empty());
        // A scenario can open with the playhead after its last step, while the cluster is still recovering. Unless the
        // user has moved the playhead, delay a new send until the recovery is over.
        let sends_after_script = is_send
            && !self.player.positioned
            && self
                .result
                .times
                .last()
                .is_none_or(|last| *last <= self.playhead.at);
        if (story_is_over || sends_after_script) && !self.result.run.cut_off {
            // Let the cluster settle first. Otherwise a paused follower could still receive the next record, through a
            // fetch that was already waiting at the leader.
            let settled = self.end().at.plus(self.scenario.settings.settle);
            Millis((settled.0 / 100 + 1) * 100)
        } else {
            // Add the step 1 ms after the playhead. A step runs before all other events with the same timestamp, so
            // adding it at the playhead's time could change events that the user has already seen.
            now.at.plus(Millis(1))
        }
    }
}
