//! Free play: the user acts on the cluster view, such as by crashing a broker, and each action
//! becomes a script step.

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::{Action, Script, print_action};

use super::lines;
use super::statements::StatementEdits;
use crate::session::naming;
use crate::session::state::{CommandError, Session};

const NO_WAIT: &str = " no-wait";

impl Session {
    /// Opens a healthy, empty cluster with the default settings and Kafka's own producer, which
    /// retries.
    pub(in crate::session) fn new_cluster(&mut self) {
        self.open_text("set client=java\n".to_owned());
        self.seek(self.begin());
    }

    /// Adds a script step after the playhead, and plays the run from there.
    pub(in crate::session) fn act(&mut self, action: Action) {
        let at = self.action_time(matches!(action, Action::Produce(_) | Action::Traffic(_)));
        self.insert_and_play(print_action(&action), at);
    }

    /// Like [`Session::act`], for an action such as `kill zone:a`.
    pub(in crate::session) fn act_on_zone(&mut self, action: String) {
        let is_send = false;
        self.insert_and_play(action, self.action_time(is_send));
    }

    /// Adds a step with this `action` at time `at`, and plays the run from there.
    pub(super) fn insert_and_play(&mut self, mut action: String, at: Millis) {
        let script = self.last_valid_script();
        let (steps, times) = (&script.scenario().steps, &self.result.times);
        let mut edits = StatementEdits::new(&script);

        // A `start` step waits for its broker, and a step that interrupts the wait would be
        // reported as a timeout. The wait of a statement that may not be split cannot be turned
        // off later, so such a `start` never waits.
        let can_split = !script.depends_on_placement() && !action.contains("zone:");
        let next = times.iter().take_while(|time| **time <= at).count();
        let precedes_send = steps
            .get(next)
            .is_some_and(|step| matches!(step.action, Action::Produce(_) | Action::Traffic(_)));
        if action.starts_with("start ")
            && !action.ends_with(NO_WAIT)
            && (precedes_send || !can_split)
        {
            action += NO_WAIT;
        }
        if let Some(previous) = next.checked_sub(1)
            && can_split
            && self.result.run.steps[previous]
                .done
                .is_none_or(|done| done >= at)
            && let start @ Action::Start { wait: true, .. } = &steps[previous].action
        {
            edits.set_action(previous, print_action(start) + NO_WAIT);
        }

        let statement = edits.insert(action, at, times);
        let text = edits.apply(&self.text);
        let Some((script, text)) = self.parse_clicked_script(text) else {
            return;
        };
        let (script, text) = self
            .extend_traffic_after_click(&script, &text)
            .unwrap_or((script, text));

        let index = script.statements()[statement].steps.start;
        let clicked_at = self.just_after_playhead();
        self.begin_edit();
        self.load_script(script, text.into());
        if self.plays_live() {
            self.play(Some(self.instant_after_events_at(clicked_at)), None);
        } else {
            self.play_from_step(index);
        }
    }

    /// Parses a script that a click has edited. If it is invalid, reports the first error.
    pub(super) fn parse_clicked_script(&mut self, mut text: String) -> Option<(Script, String)> {
        // The title of a built-in scenario or recording no longer describes the edited script.
        if naming::script_with_same_title(self).is_some() {
            text = lines::without_title(&text);
        }
        let parsed = Script::parse(&text).or_else(|_| {
            text = lines::within_bounds(&text);
            Script::parse(&text)
        });
        match parsed {
            Ok(script) => Some((script, text)),
            Err(errors) => {
                self.error = errors.into_iter().next().map(CommandError::Step);
                None
            }
        }
    }

    /// The earliest time at which a new step changes no event up to the playhead.
    pub(super) fn just_after_playhead(&self) -> Millis {
        self.playhead.at.plus(Millis(1))
    }

    /// Plays from the step at `index`, if it ran, until the cluster waits for a timeout.
    fn play_from_step(&mut self, index: usize) {
        let run = &self.result.run;
        let Some(step) = run.steps.get(index).and_then(|step| step.event) else {
            return;
        };
        let instant = run.after(step);
        let is_playback_step = self
            .result
            .playback_steps
            .up_to(instant)
            .last()
            .is_some_and(|step| step.instant == instant);

        self.play(Some(instant), None);
        self.player.waits_after = Some(instant.at);
        // The step has no caption of its own, so move on to the next event that has one.
        if !is_playback_step {
            self.playhead = self
                .next_playback_step()
                .min(self.playback_end())
                .max(self.playhead);
        }
    }

    /// Chooses the simulated time of the step that a user action adds.
    fn action_time(&self, is_send: bool) -> Millis {
        if self.plays_live() {
            return self.just_after_playhead();
        }

        // Only a send may be added at 0 ms. A fault at 0 ms would happen before the first fetches,
        // which tell the leader that its followers are in sync.
        if is_send && self.scenario.steps.is_empty() {
            return Millis(0);
        }

        // During playback, add the step after the current scene, so that it cannot undo an ack that
        // the user has seen.
        let scene_end = self.result.scenes.at(self.playhead).end;
        let now = if self.player.playing && (self.moves_by_scene() || self.shows_story()) {
            scene_end.max(self.playhead)
        } else {
            self.playhead
        };
        // The cluster is waiting for a timeout, so act during that wait and not after the run.
        if let Some(wait) = self.next_wait().filter(|wait| wait.start <= now) {
            return self.settled_after(wait.start.max(self.playhead).at);
        }

        let is_past_last_playback_step = self
            .runs()
            .all(|run| run.playback_steps.first_after(now).is_none());
        // A scenario can open with the playhead after its last step, while the cluster is still
        // recovering. Unless the user has moved the playhead, delay a new send until the recovery
        // is over.
        let sends_after_script = is_send
            && !self.player.positioned
            && self
                .result
                .times
                .last()
                .is_none_or(|last| *last <= self.playhead.at);
        if (is_past_last_playback_step || sends_after_script) && !self.result.run.cut_off {
            self.settled_after(self.end().at)
        } else {
            // Add the step 1 ms after the playhead. A step runs before all other events with the
            // same timestamp, so adding it at the playhead's time could change events that the user
            // has already seen.
            now.at.plus(Millis(1))
        }
    }

    /// A round time at which the cluster has settled. Before it, a paused follower could still
    /// receive the next record, through a fetch that was already waiting at the leader.
    fn settled_after(&self, at: Millis) -> Millis {
        const ROUND_TO_MS: u64 = 100;
        let settled = at.plus(self.scenario.settings.settle);
        Millis((settled.0 / ROUND_TO_MS + 1) * ROUND_TO_MS)
    }
}
