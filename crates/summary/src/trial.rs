//! Reruns a script with changed settings, and ranks a value of one run against the other's.

mod change;
pub mod config_steps;

use std::cmp::Ordering;

use highwater_core::kafka::ids::Millis;
use highwater_core::scenario::Script;
use highwater_core::sim::{Impact, Verdict};

pub use change::{InvalidSetting, SettingsChange};

use crate::answer::Answer;
use crate::{Analysis, Summary};

/// A script and the [`Analysis`] of its run: one side of a comparison.
#[derive(Clone, Copy, Debug)]
pub struct AnalyzedRun<'a> {
    pub script: &'a Script,
    pub verdict: &'a Verdict,
    pub impact: &'a Impact,
    pub summary: &'a Summary,
}

impl<'a> AnalyzedRun<'a> {
    pub fn new(script: &'a Script, analysis: &'a Analysis) -> AnalyzedRun<'a> {
        AnalyzedRun {
            script,
            verdict: &analysis.verdict,
            impact: &analysis.impact,
            summary: &analysis.summary,
        }
    }

    pub fn answer(self) -> &'a Answer {
        &self.summary.answer
    }
}

/// Whether `after` exceeds `before` by more than a tenth of `after`.
pub(crate) fn grows(before: Millis, after: Millis) -> bool {
    RelativeOutcome::compare_durations(before, after) == RelativeOutcome::Worse
}

/// How one result of a run, such as a delay, compares with the same result of another run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RelativeOutcome {
    Better,
    /// The result is unchanged. Two durations count as equal if they differ by at most 10 % of the
    /// longer.
    Same,
    Worse,
}

impl RelativeOutcome {
    /// Compares two values, where greater is worse.
    pub(crate) fn of<T: Ord>(before: T, after: T) -> RelativeOutcome {
        match after.cmp(&before) {
            Ordering::Less => RelativeOutcome::Better,
            Ordering::Equal => RelativeOutcome::Same,
            Ordering::Greater => RelativeOutcome::Worse,
        }
    }

    /// Compares two durations, where longer is worse. They count as equal if they differ by at most
    /// 10 % of the longer.
    pub fn compare_durations(before: Millis, after: Millis) -> RelativeOutcome {
        if before.0.abs_diff(after.0) > before.max(after).0 / 10 {
            RelativeOutcome::of(before, after)
        } else {
            RelativeOutcome::Same
        }
    }
}
