//! The commands that compare run A with run B, the same script under other settings.

use std::sync::Arc;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Script, names};
use highwater_core::sim::Instant;
use highwater_core::sim::compare::{Difference, Kind, Moment, Subject};
use highwater_core::sim::matrix::Toggles;
use highwater_diagram::clock::Clock;
use highwater_diagram::side::Side;
use highwater_summary::trial::SettingsChange;

use super::editing::{lines, rewrite};
use super::naming;
use super::run_result::RunResult;
use super::state::{CommandError, Session};
use crate::link::published;
use crate::puzzle::toggle_values;

pub use super::compared_run::ComparedRun;

/// Returns the name and value of each of the four toggles, in script syntax.
pub fn toggles_as_overrides(toggles: Toggles) -> SettingsChange {
    let mut settings = Settings::default();
    toggles.apply(&mut settings);
    toggle_values(&settings)
}

/// Finds the event in `result` that explains a difference between runs A and B. This is usually the
/// event at `moment`, where the difference appears. For a differing produce response, it is the
/// event that decided it, such as a refused append.
pub fn reason<'a>(
    result: &'a RunResult,
    of: Subject,
    moment: Option<&Moment>,
) -> Option<&'a Event> {
    let until = moment.map_or(result.run.end, |moment| moment.at);
    if let Subject::Answer { send, .. } = of {
        let decides_send = |event: &&Event| {
            let about = match event.kind {
                EventKind::ProduceCompleted { send, .. }
                | EventKind::ProduceParked { send, .. }
                | EventKind::AppendRefused { send, .. } => Some(send),
                EventKind::MessageLost { message, .. } => {
                    crate::messages::find(&result.run, message)
                        .and_then(|lost| lost.message.body.send())
                }
                _ => None,
            };
            event.at <= until && about == Some(send)
        };
        if let Some(event) = result.run.events.iter().rfind(decides_send) {
            return Some(event);
        }
    }

    result.event(moment?.event?)
}

fn setting_values<'a>(script: &Script, names: impl Iterator<Item = &'a str>) -> SettingsChange {
    names
        .filter_map(|name| Some((name, script.get(name)?)))
        .collect()
}

/// Returns the change that takes `changed` back to `original`, where `change` led from one to the
/// other.
fn reverse_change(change: &SettingsChange, original: &Script, changed: &Script) -> SettingsChange {
    let mut reverse = setting_values(original, change.pairs().map(|(name, _)| name));
    // A change of `defaults` or of the replicas also replaces other values.
    let restored = ComparedRun::script_with_overrides(changed, &reverse);
    for (name, value) in original.named_settings() {
        if restored.get(name).as_ref() != Some(&value) {
            reverse.set(name, value);
        }
    }
    reverse
}

impl Session {
    /// Runs `script` as run B, even if its steps differ from run A's. B reverts to A's steps when
    /// either run is recomputed.
    pub fn run_script_as_b(&mut self, script: Script) {
        let a = &self.result;
        let b = self.cache.get_or_run(&script);

        // B's overrides are the settings that either script sets, and in which the two differ.
        let differs = |name: &&str| a.script.get(name) != script.get(name);
        let set: Vec<_> = [&self.scenario.settings, script.settings()]
            .into_iter()
            .flat_map(names::entries)
            .collect();
        let explicit = names::ALL
            .iter()
            .map(|setting| setting.name)
            .filter(|name| set.iter().any(|(other, _)| other == name))
            .chain([names::VOTERS]);

        let overrides = Arc::new(setting_values(&script, explicit.filter(differs)));
        self.compared = Some(Arc::new(ComparedRun::new(a, b, overrides)));
        self.rebuild_clock();
    }

    /// Returns run B of the A/B comparison, or `None` if no comparison is open.
    pub fn compared(&self) -> Option<&Arc<ComparedRun>> {
        self.compared.as_ref()
    }

    pub(super) fn first_difference_instant(&self) -> Option<Instant> {
        Some(self.instant_of(self.compared()?.comparison.first()?))
    }

    /// The end of the run or, in an A/B comparison, of the longer run.
    pub(super) fn end(&self) -> Instant {
        self.runs().map(RunResult::end).max().unwrap_or_default()
    }

    /// The latest allowed playhead position: the end of the longer run, limited by the visible time
    /// range and any unanswered question.
    pub(super) fn last(&self) -> Instant {
        let to = self.window.to.map(Instant::end_of);
        let limits = [to, self.until()].into_iter().flatten();
        limits.fold(self.end(), Instant::min)
    }

    /// Rebuilds the playback slider's time scale, after a run has changed or an idle period was
    /// expanded.
    pub(super) fn rebuild_clock(&mut self) {
        let runs: Vec<_> = self.runs().map(|result| &result.run).collect();
        self.clock = Arc::new(Clock::new(&runs, &self.unfolded));
    }

    /// Reruns B with these overriding settings. `None` ends the comparison.
    pub(super) fn set_compared(&mut self, overrides: Option<Arc<SettingsChange>>) {
        self.compared = overrides.map(|overrides| {
            let script = ComparedRun::script_with_overrides(&self.result.script, &overrides);
            let b = self.cache.get_or_run(&script);
            Arc::new(ComparedRun::new(&self.result, b, overrides))
        });
        self.rebuild_clock();
        if self.shows_story() {
            self.reset_playhead_unless_placed();
        }
        self.playhead = self.clamp_to_playback_range(self.playhead);
    }

    /// The settings that run B overrides, or `None` outside a comparison.
    pub(super) fn overrides(&self) -> Option<Arc<SettingsChange>> {
        self.compared.as_ref().map(|b| b.overrides.clone())
    }

    /// Adds `change` to the settings that run B overrides. Starts a comparison if there is none.
    pub(super) fn change_run_b(&mut self, change: &SettingsChange) {
        self.compare_with(&self.overrides().unwrap_or_default().with(change));
    }

    /// Runs B as run A with `overrides`, unless it already is.
    pub(super) fn compare_with(&mut self, overrides: &SettingsChange) {
        let script = &self.result.script;
        if let Err(invalid) = overrides.try_apply(script) {
            return self.reject_settings(invalid);
        }

        let full_name = |name| names::find(name).map_or(name, |setting| setting.name);
        let mut next: SettingsChange = overrides
            .pairs()
            .map(|(name, value)| (full_name(name), value))
            .collect();
        if naming::unedited_library_entry(self).is_some() {
            next = published::with_kept_values(script, &next);
        }
        if self.compared.as_ref().is_some_and(|b| *b.overrides == next) {
            return;
        }

        self.begin_edit();
        self.set_compared(Some(Arc::new(next)));
        if self.first_difference_instant().is_some() && !self.is_live() {
            // The default playhead depends on the first difference. The user did not make this
            // move, so the reset marks the playhead as not placed.
            self.seek(self.default_playhead());
            self.player.reset(false);
        }
    }

    /// The editor's text with the settings of a run.
    pub fn script_of_run(&self, side: Side) -> String {
        match self.compared().filter(|_| side == Side::B) {
            None => self.text.to_string(),
            Some(b) if self.errors.is_empty() => {
                rewrite::with_settings(&self.text, &b.result.script)
            }
            // The run lacks the invalid lines, which the user still has to correct.
            Some(b) => lines::with_settings(&self.text, &b.overrides),
        }
    }

    /// Swaps the settings of runs A and B, and rewrites the script's text to match the new A.
    pub(super) fn swap_runs(&mut self) {
        let overrides = match self.overrides() {
            Some(overrides) if self.errors.is_empty() => overrides,
            _ => {
                self.error = Some(CommandError::InvalidScript);
                return;
            }
        };

        let script = ComparedRun::script_with_overrides(&self.result.script, &overrides);
        if self.result.is_run_of(&script) {
            return;
        }

        self.begin_edit();
        let before = reverse_change(&overrides, &self.result.script, &script);
        let text = rewrite::with_settings(&self.text, &script);
        self.load_script(script, text.into());
        self.set_compared(Some(Arc::new(before)));
    }

    /// Returns the instant just after a difference appears, in whichever run shows it first.
    fn instant_of(&self, difference: &Difference) -> Instant {
        let other = self.compared.as_ref().map(|b| &b.result);
        let moments = [
            difference.a.as_ref().zip(Some(&self.result)),
            difference.b.as_ref().zip(other),
        ];
        let instants = moments.into_iter().flatten().map(|(moment, result)| {
            moment
                .event
                .and_then(|id| result.after(id))
                .unwrap_or(Instant::end_of(moment.at))
        });
        instants.min().unwrap_or_default()
    }

    /// Moves the playhead to the next difference in outcome, wrapping around.
    pub(super) fn seek_next_difference(&mut self) {
        let Some(compared) = self.compared.clone() else {
            return;
        };

        let differences = compared.comparison.differences.iter();
        let instants: Vec<Instant> = differences
            .filter(|d| d.kind == Kind::Outcome)
            .map(|d| self.instant_of(d))
            .collect();
        let later = instants.iter().filter(|i| **i > self.playhead).min();
        if let Some(instant) = later.or(instants.iter().min()) {
            self.seek(*instant);
        }
    }
}
