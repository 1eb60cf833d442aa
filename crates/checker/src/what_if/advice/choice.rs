//! Tries changes of settings in order, and keeps the one that reaches its goals at the least cost.

use highwater_summary::setting_names::VERSION;

use super::candidates::Candidate;
use super::trial::{Baseline, Costs, Goal, Progress, Trial};
use crate::query::SettingOverrides;
use crate::what_if::RowChange;

/// How many working changes are compared, unless the best one allows a loss. Later ones are larger,
/// and each costs a table.
const MAX_COMPARED: usize = 5;

/// How bad a change's costs are. The fields are in order of importance.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Weight {
    losses: usize,
    lasting_outages: usize,
    has_costs: bool,
}

impl Weight {
    fn of(costs: &Costs) -> Weight {
        use RowChange::*;
        let count = |kinds: &[RowChange]| {
            costs
                .iter()
                .filter(|(kind, _)| kinds.contains(kind))
                .count()
        };
        Weight {
            losses: count(&[AllowsLoss, WritesKeepBeingLost]),
            lasting_outages: count(&[WritesStayStopped, ReadsStayStopped, RecordsStayHidden]),
            has_costs: !costs.is_empty(),
        }
    }
}

/// The comparison of several candidates, one [`Trial`] at a time.
pub(super) struct Choice {
    goals: Vec<Goal>,
    candidates: std::vec::IntoIter<Candidate>,
    trial: Option<(SettingOverrides, Trial)>,
    compared: usize,
    /// The best change so far, and its costs. A tie goes to the earlier candidate.
    pub best: Option<(SettingOverrides, Costs)>,
    /// Whether a candidate was left unproved, because its search hit the state limit.
    pub has_unfinished_search: bool,
}

impl Choice {
    pub fn new(goals: Vec<Goal>, candidates: Vec<Candidate>) -> Choice {
        Choice {
            goals,
            candidates: candidates.into_iter(),
            trial: None,
            compared: 0,
            best: None,
            has_unfinished_search: false,
        }
    }

    /// Does a slice of the work. Returns whether there is more.
    pub fn advance(&mut self, baseline: &Baseline) -> bool {
        let Some((change, mut trial)) = self.trial.take().or_else(|| self.next_trial(baseline))
        else {
            return false;
        };

        match trial.advance(baseline) {
            Progress::Missed => {}
            Progress::Unproved => self.has_unfinished_search = true,
            // Costs only grow during a trial, so it can end as soon as it cannot win.
            Progress::Running(costs) | Progress::Reached(costs) if !self.would_prefer(&costs) => {
                self.compared += 1;
            }
            Progress::Running(_) => self.trial = Some((change, trial)),
            Progress::Reached(costs) => {
                self.compared += 1;
                self.best = Some((change, costs));
            }
        }
        true
    }

    fn would_prefer(&self, costs: &Costs) -> bool {
        let best = self.best.as_ref();
        best.is_none_or(|(_, best)| Weight::of(costs) < Weight::of(best))
    }

    /// Starts the next candidate's trial. `None` if no other candidate is worth trying.
    fn next_trial(&mut self, baseline: &Baseline) -> Option<(SettingOverrides, Trial)> {
        let (change, cluster) = self.candidates.next()?;
        if let Some((best, costs)) = &self.best {
            // An upgrade is the last resort, so lower costs do not justify it.
            let adds_upgrade = change.has(VERSION) && !best.has(VERSION);
            let has_seen_enough = self.compared >= MAX_COMPARED && Weight::of(costs).losses == 0;
            if costs.is_empty() || adds_upgrade || has_seen_enough {
                return None;
            }
        }
        Some((change, Trial::new(cluster, &self.goals, baseline)))
    }
}
