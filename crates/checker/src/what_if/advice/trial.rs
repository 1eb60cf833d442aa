//! Computes the table for one changed cluster, to learn whether the change reaches its goals and
//! what it costs.

use std::collections::VecDeque;

use highwater_core::check::Budget;
use highwater_core::kafka::settings::Settings;
use highwater_core::scenario::Script;

use super::AdviceGoal;
use crate::failure::Failure;
use crate::loss_checks::search_for_loss;
use crate::search::{Outcome, Search, SearchReport};
use crate::shared::SharedSearches;
use crate::what_if::lagging::zones_that_can_ack_alone;
use crate::what_if::{
    Incident, RowChange, SimulatedRun, WhatIfReport, WhatIfRow, effects, restart, scripts,
};

/// A problem to prevent, and the failure that causes it.
pub(super) type Goal = (AdviceGoal, Incident);
/// The rows that a change makes worse, and how.
pub(super) type Costs = Vec<(RowChange, Incident)>;

/// The table for the user's settings, and the results of all searches so far.
pub(super) struct Baseline {
    table: WhatIfReport,
    searches: SharedSearches,
    max_states: u64,
}

impl Baseline {
    pub fn new(table: WhatIfReport, cluster: &Script, max_states: u64) -> Baseline {
        let searches = SharedSearches::default();
        for failure in Failure::ALL {
            let slot = searches.slot(failure.budget(), None, cluster.settings());
            slot.get_or_init(|| table.loss_report.search_report(failure).clone());
        }
        Baseline {
            table,
            searches,
            max_states,
        }
    }
}

pub(super) enum Progress {
    /// The trial goes on. It has found these costs so far.
    Running(Costs),
    /// The change reaches every goal, at these costs.
    Reached(Costs),
    /// The change misses a goal.
    Missed,
    /// The search for a goal hit the state limit.
    Unproved,
}

/// One piece of a trial's work.
#[derive(Clone, Copy)]
enum Check {
    /// Tests a goal against an outage, with [`withstands_failure`].
    Withstands(Incident),
    Search(Failure),
    RestartSearch,
    Row(Incident),
}

/// The test of one candidate, which ends as soon as a goal is missed.
pub(super) struct Trial {
    cluster: Script,
    /// The failures that must not lose a record.
    lossless: Vec<Incident>,
    /// The remaining work: the goals, then the rows, then the other searches, which are the
    /// slowest.
    checks: VecDeque<Check>,
    /// The unfinished search of the first of `checks`, which is put back after each slice.
    search: Option<Search>,
    /// The new table. It has the baseline's result for each search that has not been repeated.
    table: WhatIfReport,
}

impl Trial {
    pub fn new(cluster: Script, goals: &[Goal], baseline: &Baseline) -> Trial {
        let mut checks = VecDeque::new();
        let mut lossless = Vec::new();
        let loss_report = baseline.table.loss_report.clone();
        for &(problem, incident) in goals {
            if problem == AdviceGoal::Outage {
                checks.push_back(Check::Withstands(incident));
            } else {
                checks.extend(
                    incident
                        .failure_deciding_loss(&loss_report)
                        .map(Check::Search),
                );
                lossless.push(incident);
            }
        }

        for row in &baseline.table.rows {
            checks.push_back(Check::Row(row.incident));
        }

        // A failure that already loses a record cannot get worse.
        let others = Failure::ALL
            .into_iter()
            .filter(|failure| !loss_report.search_report(*failure).is_violated());
        checks.extend(others.map(Check::Search));
        let restart = baseline.table.restart.clone();
        if !restart.is_violated() {
            checks.push_back(Check::RestartSearch);
        }

        Trial {
            cluster,
            lossless,
            checks,
            search: None,
            table: WhatIfReport {
                loss_report,
                restart,
                ..WhatIfReport::default()
            },
        }
    }

    /// Computes one row, or one slice of a search.
    pub fn advance(&mut self, baseline: &Baseline) -> Progress {
        match self.checks.pop_front() {
            None => return Progress::Reached(self.costs(baseline)),
            Some(Check::Withstands(incident)) => {
                if !withstands_failure(&self.cluster, incident) {
                    return Progress::Missed;
                }
            }
            Some(Check::Row(incident)) => {
                let row = WhatIfRow::new(incident, &self.cluster);
                if self.lossless.contains(&incident)
                    && row.as_ref().is_none_or(WhatIfRow::shows_loss)
                {
                    return Progress::Missed;
                }
                self.table.rows.extend(row);
            }
            Some(check @ Check::RestartSearch) => {
                let report = self.advance_search(restart::faults(), baseline, restart::search);
                match report.outcome {
                    None => self.checks.push_front(check),
                    Some(_) => self.table.restart = report,
                }
            }
            Some(check @ Check::Search(failure)) => {
                let start = |settings: &Settings, max_states| {
                    search_for_loss(failure, settings.clone(), max_states)
                };
                let report = self.advance_search(failure.budget(), baseline, start);

                let is_goal = self.lossless.contains(&failure.into());
                match &report.outcome {
                    None => self.checks.push_front(check),
                    Some(outcome) if !is_goal || *outcome == Outcome::Safe => {
                        self.table.loss_report.checks[failure as usize] = report;
                    }
                    Some(Outcome::Unknown(_)) => return Progress::Unproved,
                    Some(_) => return Progress::Missed,
                }
            }
        }

        Progress::Running(self.costs(baseline))
    }

    /// Returns the shared result of the search, or else runs its next slice. `start` creates it.
    fn advance_search(
        &mut self,
        faults: Budget,
        baseline: &Baseline,
        start: impl FnOnce(&Settings, u64) -> Search,
    ) -> SearchReport {
        let settings = self.cluster.settings();
        let slot = baseline.searches.slot(faults, None, settings);
        if let Some(known) = slot.get() {
            return known.clone();
        }

        let mut search = self
            .search
            .take()
            .unwrap_or_else(|| start(settings, baseline.max_states).without_script());
        let report = search.next().unwrap_or_default();
        if report.outcome.is_some() {
            slot.get_or_init(|| report.clone());
        } else {
            self.search = Some(search);
        }
        report
    }

    fn costs(&self, baseline: &Baseline) -> Costs {
        let mut costs = effects(&baseline.table, &self.table);
        costs.retain(|(effect, _)| effect.is_cost());
        costs
    }
}

/// Whether writes resume in every variant of the failure. To withstand the loss of a zone, the
/// cluster must also keep every acknowledged record in at least two zones.
pub(super) fn withstands_failure(cluster: &Script, incident: Incident) -> bool {
    if incident == Incident::Zone && !zones_that_can_ack_alone(cluster).is_empty() {
        return false;
    }

    let mut all = scripts::variant_scripts(incident, cluster);
    all.extend(scripts::partial_scripts(incident, cluster));
    all.iter()
        .all(|script| SimulatedRun::of(script).is_some_and(|run| !run.has_ongoing_write_outage()))
}
