//! Applies commands to a session.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::scenario::value::Scenario;
use highwater_core::scenario::{Script, names, normalize};
use highwater_core::sim::Instant;
use highwater_summary::trial::SettingsChange;

use super::command::Command;
use super::editing::history::UndoPoint;
use super::library;
use super::matrix::Matrix;
use super::playback::player::Mode;
use super::run_result::RunResult;
use super::state::{CommandError, Origin, Session};
use crate::link::Tab;
use crate::recording::Recording;

impl Session {
    /// Applies a command. If it is rejected, [`Session::error`] says why.
    pub fn apply(&mut self, command: Command) {
        match command {
            // Scenario and edits
            Command::OpenLink(link) => self.open_link(&link),
            Command::RefuseLink(link) => self.refuse_link(link),
            Command::OpenText(text) => self.open_text(text),
            Command::CloseLink => self.opened = None,
            Command::CloseError => self.error = None,
            Command::LoadScenario(id) => self.load_scenario(&id),
            Command::LoadTrace { id, file } => self.load_trace(&id, &file),
            Command::SetSetting { name, value } => {
                self.change_settings(&SettingsChange::of(&name, value))
            }
            Command::ChangeSettings(change) => self.change_settings(&change),
            Command::ChangeSettingsAndSteps(change) => self.change_settings_and_steps(&change),
            Command::EditText(text) => self.edit_text(&text),
            Command::New => self.new_cluster(),
            Command::Act(_)
            | Command::ActOnZone(_)
            | Command::KeepSending(_)
            | Command::SetClient(_)
                if !self.errors.is_empty() =>
            {
                self.error = Some(CommandError::InvalidScript);
            }
            Command::Act(action) => self.act(action),
            Command::ActOnZone(action) => self.act_on_zone(action),
            Command::KeepSending(is_on) => self.keep_sending(is_on),
            Command::SetClient(client) => {
                self.change_settings(&SettingsChange::of(names::CLIENT, client.id()))
            }
            Command::FinishTyping => self.history.is_typing = false,
            Command::Undo => self.undo(),
            Command::Redo => self.redo(),

            // Comparison
            Command::Compare(change) => self.change_run_b(&change),
            Command::StartComparison(change) => self.compare_with(&change),
            Command::Swap => self.swap_runs(),
            Command::CloseB if self.compared.is_some() => {
                self.begin_edit();
                self.set_compared(None);
            }
            Command::FirstDifference => {
                if let Some(instant) = self.first_difference_instant() {
                    self.seek(instant);
                }
            }
            Command::NextDifference => self.seek_next_difference(),

            // Playback
            Command::Seek(instant) => self.seek(instant),
            Command::SeekEvent(event) => {
                if let Some(instant) = self.result.after(event) {
                    self.seek(instant);
                }
            }
            Command::NextEvent => self.seek_next_event(),
            Command::PreviousEvent => self.seek_previous_event(),
            Command::First => self.seek(self.begin()),
            Command::Last => self.seek(self.last()),
            Command::PlayPause => self.play_pause(),
            Command::Play { from, to } => self.play(from, to),
            Command::LetTimePass => self.let_time_pass(),
            Command::Pause => self.player.playing = false,
            Command::Tick(elapsed) => self.advance(elapsed),
            Command::SetSpeed(speed) => self.set_speed(speed),
            Command::PlayByEvent(shown) => self.plays_by_event = shown,

            // View
            Command::ShowIdle(shown) => self.idle = shown,
            Command::OpenTab(tab) => self.tab = tab,
            Command::Select(record) => {
                self.selected = record.filter(|r| self.has_record(*r));
                self.is_selection_chosen = true;
            }
            Command::ToggleFold(at) => {
                if !self.unfolded.remove(&at) {
                    self.unfolded.insert(at);
                }
                self.rebuild_clock();
            }
            Command::ExpandPause(range, expanded) => self.expand_pause(range, expanded),
            Command::ShowMatrix(shown) => {
                self.matrix = shown.then(|| Matrix::new(&self.result.script));
            }
            Command::MatrixStep => {
                if let Some(matrix) = &mut self.matrix {
                    matrix.step();
                }
            }

            // The session is already in the requested state.
            Command::CloseB => {}
        }
        self.end_live_play_if_over();
        self.grow_time_axis();
    }

    /// Run A, then run B if there is one.
    pub fn runs(&self) -> impl Iterator<Item = &RunResult> {
        let other = self.compared.as_ref().map(|b| &*b.result);
        std::iter::once(&*self.result).chain(other)
    }

    /// Limits an instant to the playhead's allowed range, from [`Session::begin`] to
    /// [`Session::last`].
    pub(super) fn clamp_to_playback_range(&self, instant: Instant) -> Instant {
        instant.min(self.last()).max(self.begin())
    }

    pub(super) fn seek(&mut self, instant: Instant) {
        // Seeking to the current instant does not count as placing the playhead.
        let moved = instant != self.playhead;
        let was_live = self.is_live();
        self.player.reset(self.player.positioned || moved);
        self.playhead = self.clamp_to_playback_range(instant);

        // Live play only pauses, so that a rewind does not reveal the rest of the run.
        if was_live && !self.is_finished() {
            self.player.mode = Mode::Live;
        }
    }

    fn seek_next_event(&mut self) {
        let later = self
            .runs()
            .filter_map(|result| result.moments.next(self.playhead));
        let next = later.map(|(instant, _)| instant).min();
        self.seek(next.unwrap_or_else(|| self.last()));
    }

    fn seek_previous_event(&mut self) {
        let earlier = self
            .runs()
            .filter_map(|result| result.moments.previous(self.playhead));
        let previous = earlier.map(|(instant, _)| instant).max();
        self.seek(previous.unwrap_or_default());
    }

    /// Expands or collapses the idle period that starts within `range`.
    fn expand_pause(&mut self, range: std::ops::Range<Millis>, expanded: bool) {
        let first = self
            .clock
            .folds()
            .map(|pause| pause.from)
            .find(|at| range.contains(at));
        // `range` may contain no idle period, for example if the producer retries throughout it. In
        // that case, use the start of `range` as the identifier of the expanded period.
        let start = first.unwrap_or(range.start);

        let others = self
            .unfolded
            .iter()
            .copied()
            .filter(|at| !range.contains(at));
        self.unfolded = others.chain(expanded.then_some(start)).collect();
        self.rebuild_clock();
    }

    pub(super) fn has_record(&self, record: u64) -> bool {
        self.result
            .verdict
            .records
            .iter()
            .any(|r| r.record == record)
    }

    fn load_scenario(&mut self, id: &str) {
        let Some(entry) = library::find(id) else {
            return;
        };
        self.begin_edit();
        self.opened = None;
        self.origin = Origin::Library(entry.id);
        self.open(Arc::from(entry.text));
    }

    fn load_trace(&mut self, id: &str, file: &str) {
        match Recording::read(id, file) {
            Ok(recorded) => {
                self.begin_edit();
                let text = recorded.text.clone();
                self.origin = Origin::Recording(Arc::new(recorded));
                self.open(text);
                self.apply_pending_recording_link(id);
            }
            Err(reason) => self.error = Some(CommandError::Recording(reason.to_string())),
        }
    }

    /// Opens the script `text`, ends any comparison and resets the view. If `text` is invalid, the
    /// previous run A is kept.
    pub(super) fn open(&mut self, text: Arc<str>) {
        // The caller's `begin_edit` has advanced the revision, so no earlier script has this id.
        self.script_id = self.revision();
        self.axes.reset();
        self.extends_traffic = false;
        self.compared = None;
        self.unfolded = Set::default();
        self.tab.take_if(|tab| matches!(tab, Tab::Timeline(_)));
        self.parse_and_load_script(text);
        self.rebuild_clock();
        self.player.reset(false);
        self.focus_on_outcome();
    }

    /// Records an undo point. Call it before the change.
    pub(super) fn begin_edit(&mut self) {
        self.history.push_undo_point(self.undo_point());
        self.before_flip = None;
        self.error = None;
    }

    pub(super) fn parse_and_load_script(&mut self, text: Arc<str>) {
        let text: Arc<str> = normalize::line_ends(&text).into();
        match Script::parse(&text) {
            Ok(script) => self.load_script(script, text),
            Err(errors) => {
                self.errors = Arc::new(errors);
                self.text = text;
            }
        }
    }

    pub(super) fn load_script(&mut self, script: Script, text: Arc<str>) {
        self.text = text;
        self.errors = Arc::new(Vec::new());
        if !self.result.is_run_of(&script) {
            self.run_script(script);
        }
    }

    fn undo(&mut self) {
        let now = self.undo_point();
        if let Some(before) = self.history.undo(now) {
            self.restore(before);
        }
    }

    fn redo(&mut self) {
        let now = self.undo_point();
        if let Some(after) = self.history.redo(now) {
            self.restore(after);
        }
    }

    fn restore(&mut self, point: UndoPoint) {
        let playhead = self.playhead;
        let was_sending = self.is_sending();
        let is_same_script = self.script_id == point.script_id;
        if !is_same_script {
            self.axes.reset();
        }
        self.before_flip = None;
        self.error = None;
        self.origin = point.origin;
        self.script_id = point.script_id;
        self.extends_traffic = point.extends_traffic;

        let (script, errors) = match Script::parse(&point.text) {
            Ok(script) => (script, Vec::new()),
            Err(errors) => (Scenario::clone(&point.scenario).into(), errors),
        };
        self.errors = Arc::new(errors);
        self.text = point.text;

        if !self.result.is_run_of(&script) {
            // Close B first, or `run_script` would rerun it with the outdated overrides.
            self.compared = None;
            self.run_script(script);
            self.set_compared(point.overrides);
        } else if point.overrides != self.overrides() {
            self.set_compared(point.overrides);
        }

        if is_same_script && was_sending && self.is_live() {
            // The restored script may be from before the traffic extended itself.
            self.extend_traffic_beyond(playhead.at);
        }
        // A playhead at the end does not skip restored traffic, so that Play continues with it.
        if is_same_script && self.result.traffic.running_at(playhead.at).is_some() {
            self.playhead = playhead;
        }
    }

    /// Replaces run A with the run of `script`, and reruns B. A playhead that the user placed stays
    /// where it is, if that is still within the run. One at the end moves to the new end.
    pub(super) fn run_script(&mut self, script: Script) {
        let was_at_end = self.playhead >= self.end();
        let overrides = self
            .compared()
            .map(|b| b.overrides_keeping_toggles(&self.result.script, &script));

        self.result = self.cache.get_or_run(&script);
        self.scenario = Arc::new(script.into());
        match (self.player.mode, self.player.playing) {
            (Mode::Live, _) | (Mode::Paced, true) if self.plays_live() => {
                self.player.mode = Mode::Live;
            }
            (Mode::Paced, true) => {}
            _ => self.player.stop(self.player.positioned),
        }
        if let Some(matrix) = &mut self.matrix {
            matrix.reset_if_script_changed(&self.result.script);
        }
        self.set_compared(overrides.map(Arc::new));

        if was_at_end {
            self.playhead = self.last();
        }
        self.selected = self.selected.filter(|record| self.has_record(*record));
    }
}
