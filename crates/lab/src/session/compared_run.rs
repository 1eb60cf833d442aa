//! Run B of a comparison: its settings, its result and its differences from run A.

use std::sync::Arc;

use highwater_core::scenario::Script;
use highwater_core::sim::compare::{Comparison, compare};
use highwater_summary::trial::SettingsChange;

use super::run_result::RunResult;
use crate::toggle::Toggle;

/// Run B and its differences from run A.
#[derive(Clone, Debug)]
pub struct ComparedRun {
    /// The settings that B overrides. It inherits the rest from A.
    pub overrides: Arc<SettingsChange>,

    /// The run of A's script with B's settings.
    pub result: Arc<RunResult>,
    /// The differences between the runs, in outcome and in timing.
    pub comparison: Comparison,
    /// The toggle in which the runs differ, if they differ in nothing else.
    pub(super) only_toggle: Option<Toggle>,
}

impl ComparedRun {
    /// Returns A's script with B's overrides. An override that an edit of A has made invalid is
    /// ignored.
    pub(super) fn script_with_overrides(a: &Script, overrides: &SettingsChange) -> Script {
        overrides.clone().apply_valid(a).0
    }

    pub(super) fn new(
        a: &RunResult,
        b: Arc<RunResult>,
        overrides: Arc<SettingsChange>,
    ) -> ComparedRun {
        let mut compared = ComparedRun {
            overrides,
            comparison: compare((&a.run, &a.verdict), (&b.run, &b.verdict)),
            result: b,
            only_toggle: None,
        };

        let [own, other] = [&compared.result.run.scenario, &a.run.scenario];
        if let [(name, ..)] = compared.changed_settings(&a.script)[..]
            && (&own.start, &own.steps) == (&other.start, &other.steps)
        {
            compared.only_toggle = Toggle::from_name(name);
        }
        compared
    }

    /// Lists the settings in which run B differs from run A, as `(name, A's value, B's value)`.
    pub fn changed_settings(&self, a: &Script) -> Vec<(&str, String, String)> {
        let get = |script: &Script, name| script.get(name).unwrap_or_default();
        self.overrides
            .pairs()
            .map(|(name, _)| (name, get(a, name), get(&self.result.script, name)))
            .filter(|(_, a, b)| a != b)
            .collect()
    }

    /// Returns the overrides for a link. Those that repeat A's value are left out, unless B would
    /// change without them.
    pub(super) fn shortest_overrides(&self, a: &Script) -> SettingsChange {
        let changed = self.changed_settings(a).into_iter();
        let short: SettingsChange = changed.map(|(name, _, value)| (name, value)).collect();
        if ComparedRun::script_with_overrides(a, &short).settings() == self.result.script.settings()
        {
            short
        } else {
            SettingsChange::clone(&self.overrides)
        }
    }

    /// Returns the overrides with which B keeps its four toggles when A changes from `old` to
    /// `new`.
    pub(super) fn overrides_keeping_toggles(&self, old: &Script, new: &Script) -> SettingsChange {
        let mut overrides = SettingsChange::clone(&self.overrides);
        for toggle in Toggle::ALL {
            if toggle.value(old.settings()) != toggle.value(new.settings()) {
                overrides.set(toggle.name(), toggle.value(self.result.script.settings()));
            }
        }
        overrides
    }
}
