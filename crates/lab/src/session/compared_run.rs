//! Run B of a comparison: its settings, its result and its differences from run A.

use std::sync::Arc;

use highwater_core::scenario::Script;
use highwater_core::sim::compare::{Comparison, compare};

use super::run_cache::RunCache;
use super::run_result::RunResult;

/// Setting names and values, in script syntax.
pub type Overrides = Vec<(String, String)>;

/// Run B and its differences from run A.
#[derive(Clone, Debug)]
pub struct ComparedRun {
    /// The settings that B overrides. It inherits the rest from A.
    pub overrides: Arc<Overrides>,

    /// The run of A's script with B's settings.
    pub result: Arc<RunResult>,
    /// The differences between the runs, in outcome and in timing.
    pub comparison: Comparison,
}

impl ComparedRun {
    /// Returns a copy of A's script with B's overrides applied. An invalid override is ignored.
    pub(super) fn script_with_overrides(a: &Script, overrides: &Overrides) -> Script {
        let mut script = a.clone();
        for (name, value) in overrides {
            // Overrides are validated when they are added.
            let _ = script.set(name, value);
        }
        script
    }

    pub(super) fn of(
        result: &RunResult,
        overrides: Arc<Overrides>,
        cache: &mut RunCache,
    ) -> ComparedRun {
        let script = ComparedRun::script_with_overrides(&result.script, &overrides);
        let other = cache.get_or_run(&script);
        let comparison = compare((&result.run, &result.verdict), (&other.run, &other.verdict));
        ComparedRun {
            overrides,
            result: other,
            comparison,
        }
    }

    /// Lists the settings in which run B differs from run A, as `(name, A's value, B's value)`.
    pub fn changed_settings(&self, a: &Script) -> Vec<(&str, String, String)> {
        let get = |script: &Script, name| script.get(name).unwrap_or_default();
        self.overrides
            .iter()
            .map(|(name, _)| (name.as_str(), get(a, name), get(&self.result.script, name)))
            .filter(|(_, a, b)| a != b)
            .collect()
    }
}
