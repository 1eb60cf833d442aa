//! Applies commands to a session.

use std::sync::Arc;

use highwater_core::clients::Client;
use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::scenario::value::{Action, Scenario};
use highwater_core::scenario::{names, normalize, parse};
use highwater_core::sim::Instant;

use super::command::Command;
use super::history::{Group, Snapshot};
use super::lines;
use super::matrix::Matrix;
use super::run_result::RunResult;
use super::state::{CommandError, Origin, Session, clock_of};
use super::{library, query, rewrite, script};
use crate::explain::no_effect;
use crate::recording::Recording;
use crate::toggle::Toggle;

impl Session {
    /// Applies a command. If it is rejected, [`Session::error`] says why.
    pub fn apply(&mut self, command: Command) {
        match command {
            Command::OpenLink(link) => self.open_link(&link),
            Command::OpenText(text) => self.open_text(text),
            Command::CloseLink => self.opened = None,
            Command::LoadScenario(id) => self.load_scenario(&id),
            Command::LoadTrace { id, file } => self.load_trace(&id, &file),
            Command::SetSetting { name, value } => self.set_setting(name, value),
            Command::SetClient(client) => self.set_client(client),
            Command::EditText(text) => self.edit_text(&text),
            Command::AddStep(action) => self.add_step(action),
            Command::New => self.new_cluster(),
            Command::Act(action) => self.act(action),
            Command::MoveStep { step, at } => self.move_step(step, at),
            Command::DropStep => self.history.close_group(),
            Command::EditStep { step, action } => self.edit_step(step, action),
            Command::RemoveStep(step) => self.remove_step(step),
            Command::Undo => {
                let now = self.snapshot();
                if let Some(before) = self.history.undo(now) {
                    self.restore(before);
                }
            }
            Command::Redo => {
                let now = self.snapshot();
                if let Some(after) = self.history.redo(now) {
                    self.restore(after);
                }
            }
            Command::Compare(_)
            | Command::CopyToB
            | Command::CopyToA
            | Command::Swap
            | Command::CloseB
            | Command::FirstDifference
            | Command::NextDifference => self.compare(command),
            other => self.apply_to_view(other),
        }
    }

    /// Applies a command that leaves the runs unchanged.
    fn apply_to_view(&mut self, command: Command) {
        match command {
            Command::Seek(instant) => self.seek(instant),
            Command::SeekEvent(event) => {
                if let Some(instant) = self.result.after(event) {
                    self.seek(instant);
                }
            }
            Command::NextEvent => {
                let next = self.next_moment(self.playhead);
                self.seek(next.unwrap_or_else(|| self.last()));
            }
            Command::PreviousEvent => {
                let runs = self.runs();
                let before = runs.filter_map(|result| result.moments.previous(self.playhead));
                let previous = before.map(|(instant, _)| instant).max();
                self.seek(previous.unwrap_or_default());
            }
            Command::First => self.seek(self.begin()),
            Command::Last => self.seek(self.last()),
            Command::PlayPause => self.play_pause(),
            Command::Play { from, to } => self.play(from, to),
            Command::Pause => self.player.playing = false,
            Command::Tick(elapsed) => self.tick(elapsed),
            Command::ShowMessages(shown) => self.messages = shown,
            Command::SetSpeed(speed) => self.set_speed(speed),
            Command::Walk(step) => self.walk(step),
            Command::Select(record) => self.selected = record.filter(|r| self.has_record(*r)),
            Command::ToggleFold(at) => {
                if !self.unfolded.remove(&at) {
                    self.unfolded.insert(at);
                }
                self.remake_clock();
            }
            Command::ShowMatrix(shown) => {
                self.matrix = shown.then(|| Matrix::new(&self.scenario));
            }
            Command::MatrixStep => {
                if let Some(matrix) = &mut self.matrix {
                    matrix.step();
                }
            }
            // The commands that edit are handled above.
            _ => {}
        }
    }

    /// Run A, then run B if there is one.
    pub(super) fn runs(&self) -> impl Iterator<Item = &RunResult> {
        let other = self.compared.as_ref().map(|b| &*b.result);
        std::iter::once(&*self.result).chain(other)
    }

    fn next_moment(&self, from: Instant) -> Option<Instant> {
        let next = self.runs().filter_map(|result| result.moments.next(from));
        next.map(|(instant, _)| instant).min()
    }

    pub(super) fn seek(&mut self, instant: Instant) {
        let moved = instant != self.playhead;
        self.player.reset(self.player.positioned || moved);
        self.playhead = instant.min(self.last()).max(self.begin());
    }

    /// Expands or folds the pause in a time range.
    pub fn expand_pause(&mut self, range: std::ops::Range<Millis>, expanded: bool) {
        let first = self
            .clock
            .folds()
            .map(|pause| pause.from)
            .find(|at| range.contains(at));
        // Retries can fill a gap between two rows, and leave the clock no pause there.
        let start = first.unwrap_or(range.start);
        let others = self
            .unfolded
            .iter()
            .copied()
            .filter(|at| !range.contains(at));
        let mut unfolded = Set::new();
        unfolded.extend(others.chain(expanded.then_some(start)));
        self.unfolded = unfolded;
        self.remake_clock();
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
        self.edit(None);
        self.opened = None;
        self.origin = Origin::Library(entry.id);
        self.open(Arc::from(entry.text));
    }

    fn load_trace(&mut self, id: &str, file: &str) {
        match Recording::read(id, file) {
            Ok(recorded) => {
                self.edit(None);
                let text = recorded.text.clone();
                self.origin = Origin::Recording(Arc::new(recorded));
                self.open(text);
                self.finish_link(id);
            }
            Err(reason) => self.error = Some(CommandError::Recording(reason.to_string())),
        }
    }

    /// Replaces the scenario and resets the view.
    pub(super) fn open(&mut self, text: Arc<str>) {
        self.compared = None;
        self.unfolded = Set::default();
        self.style = None;
        self.take_text(text);
        self.clock = clock_of(&self.result, None, &self.unfolded);
        self.player.reset(false);
        self.focus_on_outcome();
    }

    fn set_setting(&mut self, name: String, value: String) {
        let mut scenario = Scenario::clone(&self.scenario);
        if let Err(error) = names::set(&mut scenario.settings, &name, &value) {
            self.error = Some(CommandError::Setting { name, value, error });
            return;
        }
        if scenario == *self.scenario && self.errors.is_empty() {
            self.error = None;
            return;
        }
        self.edit(None);
        if self.errors.is_empty() {
            let unedited = query::library_entry(self)
                .filter(|entry| entry.script(&self.scenario.settings) == *self.text);
            let text = Arc::<str>::from(match unedited {
                Some(entry) => entry.script(&scenario.settings),
                // A client's defaults depend on the release, so they must not be written out.
                None if name == "kafka.version" && lines::sets(&self.text, names::CLIENT) => {
                    lines::with_setting(&self.text, &name, &value)
                }
                None => rewrite::with_settings(&self.text, &scenario.settings),
            });
            // With fewer brokers, for example, some steps are no longer valid.
            let Ok(scenario) = parse(&text) else {
                self.take_text(text);
                return self.run_valid_lines();
            };
            let before = self.result.clone();
            self.take_scenario(scenario, text);
            self.no_effect = Toggle::from_name(&name)
                .and_then(|toggle| no_effect(toggle, &before, &self.result));
            return;
        }
        // The script is invalid, so apply the setting both to its text and to the last valid scenario.
        let text: Arc<str> = lines::with_setting(&self.text, &name, &value).into();
        match parse(&text) {
            Ok(scenario) => self.take_scenario(scenario, text),
            Err(errors) => {
                self.errors = Arc::new(errors);
                self.text = text;
                self.run(Arc::new(scenario));
            }
        }
    }

    fn set_client(&mut self, client: Client) {
        if !self.errors.is_empty() {
            self.error = Some(CommandError::InvalidScript);
            return;
        }
        let mut settings = self.scenario.settings.clone();
        client.apply(&mut settings);
        let implicit = lines::without_setting(&self.text, "enable.idempotence");
        let named = lines::with_setting(&implicit, names::CLIENT, client.id());
        let text = if parse(&named).is_ok() {
            &*named
        } else {
            &*self.text
        };
        // This removes the script's own producer settings, which would override the client's.
        let text = rewrite::with_settings(text, &settings);
        self.edit(None);
        self.take_text(text.into());
    }

    fn edit_text(&mut self, text: &str) {
        if *self.text == *text {
            return;
        }
        self.edit(Some(Group::Text));
        self.take_text(Arc::from(text));
    }

    pub(super) fn add_step(&mut self, action: Action) {
        let at = self.playhead.at;
        self.edit_steps(None, |scenario, times| {
            Some(script::add(scenario, times, action, at))
        });
    }

    fn move_step(&mut self, step: usize, at: Millis) {
        if self.result.times.get(step) == Some(&at) {
            return;
        }
        self.edit_steps(Some(Group::Drag), |scenario, times| {
            script::move_to(scenario, times, step, at)
        });
    }

    fn remove_step(&mut self, step: usize) {
        self.edit_steps(None, |scenario, times| {
            script::remove(scenario, times, step).then_some(step)
        });
    }

    fn edit_step(&mut self, step: usize, action: String) {
        if !self.errors.is_empty() {
            self.error = Some(CommandError::InvalidScript);
            return;
        }
        let isolated = rewrite::isolate_step(&self.text, step);
        let when = self.scenario.steps.get(step).map(|step| step.when);
        let (Some((text, line)), Some(when)) = (isolated, when) else {
            return;
        };
        let Some(text) = lines::with_action(&text, line, when, &action) else {
            return;
        };
        match parse(&text) {
            Ok(scenario) if scenario == *self.scenario => self.error = None,
            Ok(scenario) => {
                self.edit(None);
                self.touched = Some(step);
                self.take_scenario(scenario, text.into());
            }
            Err(errors) => {
                self.error = errors.into_iter().next().map(|error| CommandError::Step {
                    step,
                    action,
                    error,
                });
            }
        }
    }

    pub(super) fn edit_steps(
        &mut self,
        group: Option<Group>,
        change: impl FnOnce(&mut Scenario, &[Millis]) -> Option<usize>,
    ) {
        if !self.errors.is_empty() {
            self.error = Some(CommandError::InvalidScript);
            return;
        }
        let mut scenario = Scenario::clone(&self.scenario);
        let Some(place) = change(&mut scenario, &self.result.times) else {
            return;
        };
        let mut text = rewrite::with_steps(&self.text, &scenario.steps);
        if query::title_source(self).is_some() {
            text = lines::without_title(&text);
        }
        // An edit can make the script invalid, for example by moving a retry before its first attempt.
        match parse(&text) {
            Ok(scenario) => {
                self.edit(group);
                self.touched = Some(place);
                self.take_scenario(scenario, text.into());
            }
            Err(errors) => {
                self.error = errors.into_iter().next().map(|error| CommandError::Step {
                    step: place,
                    action: String::new(),
                    error,
                });
            }
        }
    }

    /// Records an undo point. Call it before the change.
    pub(super) fn edit(&mut self, group: Option<Group>) {
        let before = self.snapshot();
        self.history.record(before, group);
        self.no_effect = None;
        self.error = None;
        self.touched = None;
    }

    fn take_text(&mut self, text: Arc<str>) {
        let text: Arc<str> = normalize::line_ends(&text).into();
        match parse(&text) {
            Ok(scenario) => self.take_scenario(scenario, text),
            Err(errors) => {
                self.errors = Arc::new(errors);
                self.text = text;
            }
        }
    }

    pub(super) fn take_scenario(&mut self, scenario: Scenario, text: Arc<str>) {
        self.text = text;
        self.errors = Arc::new(Vec::new());
        if scenario != *self.scenario {
            self.run(Arc::new(scenario));
        }
    }

    fn restore(&mut self, snapshot: Snapshot) {
        self.no_effect = None;
        self.error = None;
        self.touched = None;
        self.origin = snapshot.origin;
        self.errors = Arc::new(parse(&snapshot.text).err().unwrap_or_default());
        self.text = snapshot.text;
        let overrides = self.compared.as_ref().map(|b| b.overrides.clone());
        if snapshot.scenario != self.scenario {
            self.compared = None;
            self.run(snapshot.scenario);
            self.set_compared(snapshot.overrides);
        } else if snapshot.overrides != overrides {
            self.set_compared(snapshot.overrides);
        }
    }

    /// Runs a scenario. The playhead keeps its position unless the new run is shorter.
    pub(super) fn run(&mut self, scenario: Arc<Scenario>) {
        self.result = self.cache.result(&scenario);
        self.scenario = scenario;
        if !self.player.playing {
            self.player.reset(self.player.positioned);
        }
        if let Some(matrix) = &mut self.matrix {
            matrix.follow(&self.scenario);
        }
        self.set_compared(self.compared.as_ref().map(|b| b.overrides.clone()));
        self.selected = self.selected.filter(|record| self.has_record(*record));
    }
}
