//! The commands that compare run A with run B, the same script under other settings.

use std::sync::Arc;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::{Script, names};
use highwater_core::sim::Instant;
use highwater_core::sim::compare::{Difference, Kind, Moment, Subject, compare};
use highwater_core::sim::matrix::Toggles;
use highwater_diagram::clock::Clock;

use super::run_result::RunResult;
use super::state::{CommandError, Session};
use super::{lines, rewrite};
use crate::explain::{ChangeRemark, same_outcome_remark};
use crate::toggle::Toggle;

pub use super::compared_run::{ComparedRun, Overrides};

/// Returns the name and value of each [`Toggle`] setting, in script syntax.
pub fn toggles_as_overrides(toggles: Toggles) -> Overrides {
    let mut settings = Settings::default();
    toggles.apply(&mut settings);
    Vec::from(Toggle::ALL.map(|toggle| (toggle.name().to_owned(), toggle.value(&settings))))
}

/// Finds the event in `result` that explains a difference between runs A and B. This is usually the event at `moment`, where
/// the difference appears. For a differing produce response, it is the event that decided it, such as a refused append.
pub fn reason<'a>(
    result: &'a RunResult,
    of: Subject,
    moment: Option<&Moment>,
) -> Option<&'a Event> {
    let until = moment.map_or(result.run.end, |moment| moment.at);
    let decided = result.run.events.iter().rev().find(|event| {
        let about = match event.kind {
            EventKind::ProduceCompleted { send, .. }
            | EventKind::ProduceParked { send, .. }
            | EventKind::AppendRefused { send, .. } => send,
            EventKind::MessageLost { message, .. } => {
                let lost = result.run.messages.get(message.0 as usize);
                match lost.and_then(|lost| lost.message.body.send()) {
                    Some(send) => send,
                    None => return false,
                }
            }
            _ => return false,
        };
        event.at <= until && matches!(of, Subject::Answer { send, .. } if send == about)
    });
    decided.or_else(|| result.event(moment?.event?))
}

fn setting_values(script: &Script, which: impl Iterator<Item = impl AsRef<str>>) -> Overrides {
    which
        .filter_map(|name| {
            let value = script.get(name.as_ref())?;
            Some((name.as_ref().to_owned(), value))
        })
        .collect()
}

impl Session {
    /// Runs `script` as run B, even if its steps differ from run A's. B reverts to A's steps when either run is recomputed.
    pub fn run_script_as_b(&mut self, script: Script) {
        let (a, b) = (&self.result, self.cache.get_or_run(&script));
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
        self.compared = Some(Arc::new(ComparedRun {
            overrides: Arc::new(setting_values(&script, explicit.filter(differs))),
            comparison: compare((&a.run, &a.verdict), (&b.run, &b.verdict)),
            result: b,
        }));
        self.rebuild_clock();
    }

    /// Returns run B of the A/B comparison, or `None` if no comparison is open.
    pub fn compared(&self) -> Option<&Arc<ComparedRun>> {
        self.compared.as_ref()
    }

    pub(super) fn first_difference_instant(&self) -> Option<Instant> {
        Some(self.instant_of(self.compared()?.comparison.first()?))
    }

    /// Returns a note for a user who changed a single [`Toggle`] in run B and got the same outcome as in the run `before`.
    fn unchanged_run_b_remark(&self, before: &RunResult) -> Option<ChangeRemark> {
        let b = self.compared()?;
        match b.changed_settings(&before.script).as_slice() {
            [(name, ..)] => same_outcome_remark(Toggle::from_name(name)?, before, &b.result),
            _ => None,
        }
    }

    /// The end of the run or, in an A/B comparison, of the longer run.
    pub(super) fn end(&self) -> Instant {
        self.runs().map(RunResult::end).max().unwrap_or_default()
    }

    /// The latest allowed playhead position: the end of the longer run, limited by the visible time range and any
    /// unanswered question.
    pub(super) fn last(&self) -> Instant {
        let to = self.window.to.map(Instant::end_of);
        let limits = [to, self.until()].into_iter().flatten();
        limits.fold(self.end(), Instant::min)
    }

    /// Rebuilds the playback slider's time scale, after a run has changed or an idle period was expanded.
    pub(super) fn rebuild_clock(&mut self) {
        let runs = Vec::from_iter(self.runs().map(|result| &result.run));
        self.clock = Arc::new(Clock::new(&runs, &self.unfolded));
    }

    /// Reruns B with these overriding settings. `None` ends the comparison.
    pub(super) fn set_compared(&mut self, overrides: Option<Arc<Overrides>>) {
        let compared = |overrides| ComparedRun::of(&self.result, overrides, &mut self.cache);
        self.compared = overrides.map(compared).map(Arc::new);
        self.rebuild_clock();
        if self.shows_story() {
            self.reset_playhead_unless_placed();
        }
        self.playhead = self.clamp_to_playback_range(self.playhead);
    }

    /// The settings that run B overrides, or `None` outside a comparison.
    pub(super) fn overrides(&self) -> Option<Arc<Overrides>> {
        self.compared.as_ref().map(|b| b.overrides.clone())
    }

    /// Applies `changes` to `overrides`, the settings that run B overrides, and reruns B if they changed. If
    /// `overrides` is `None`, starts from run A's values of the four main settings.
    pub(super) fn compare_with(&mut self, changes: Overrides, overrides: Option<Arc<Overrides>>) {
        let script = &self.result.script;
        let mut next = match overrides {
            Some(overrides) => Overrides::clone(&overrides),
            None => setting_values(script, Toggle::ALL.into_iter().map(Toggle::name)),
        };
        let mut tried = script.clone();
        for (name, value) in changes {
            if let Err(error) = tried.set(&name, &value) {
                self.error = Some(CommandError::Setting { name, value, error });
                return;
            }
            let name = names::find(&name).map_or(name, |setting| setting.name.to_owned());
            match next.iter_mut().find(|(of, _)| *of == name) {
                Some(entry) => entry.1 = value,
                None => next.push((name, value)),
            }
        }
        if self.compared.as_ref().is_none_or(|b| *b.overrides != next) {
            self.begin_edit();
            let before = self.compared().map_or(&self.result, |b| &b.result).clone();
            self.set_compared(Some(Arc::new(next)));
            self.remark = self.unchanged_run_b_remark(&before);
            if self.first_difference_instant().is_some() {
                self.seek(self.default_focus().1);
                self.player.reset(false);
            }
        }
    }

    /// Swaps the settings of runs A and B, and rewrites the script's text to match the new A.
    pub(super) fn swap_runs(&mut self) {
        let Some(overrides) = self.overrides().filter(|_| self.errors.is_empty()) else {
            self.error = Some(CommandError::InvalidScript);
            return;
        };
        let before = setting_values(&self.result.script, overrides.iter().map(|(name, _)| name));
        let script = ComparedRun::script_with_overrides(&self.result.script, &overrides);
        if self.result.is_run_of(&script) {
            return;
        }
        self.begin_edit();
        let mut text = rewrite::with_settings(&self.text, script.settings());
        if let Some((name, voters)) = overrides.iter().find(|(name, _)| name == names::VOTERS) {
            text = lines::with_setting(&text, name, voters);
        }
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
            (moment.event.and_then(|id| result.after(id))).unwrap_or(Instant::end_of(moment.at))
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
