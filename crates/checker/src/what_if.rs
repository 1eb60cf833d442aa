//! The What if table: what each failure does to data, writes and reads.
//!
//! The durations come from the worst of a few simulated runs, and the [`LossChecks`] decide what
//! can be lost.
//!
//! `scripts` defines the failures, and `advice` tries other settings against them.

mod advice;
mod defaults;
mod effect;
mod incident;
mod lagging;
mod problem;
mod restart;
mod row;
mod scripts;
mod simulated;
pub mod text;

use highwater_core::scenario::Script;
use serde::{Deserialize, Serialize};

pub use advice::{Advice, AdviceGoal};
pub use defaults::cluster;
pub use effect::{RowChange, effects};
pub use incident::Incident;
pub use lagging::LaggingOutcome;
pub use problem::{DataProblem, Interruption, RowProblems};
pub use row::WhatIfRow;
pub use simulated::SimulatedRun;

use advice::AdviceSearch;

use crate::loss_checks::{LossChecks, LossReport};
use crate::query::{InvalidParameter, SettingOverrides};
use crate::retell::{KillKind, simplify_replay};
use crate::search::{Outcome, Search, SearchReport};

/// A snapshot of the What if table, which is incomplete until `done` is set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfReport {
    /// The finished rows, in the order of [`Incident::ALL`].
    pub rows: Vec<WhatIfRow>,
    /// The results of the searches for a lost record.
    pub loss_report: LossReport,
    /// The search for a record that one controlled shutdown loses.
    pub restart: SearchReport,
    /// The suggested changes of settings: at most one for [`AdviceGoal::Loss`], then at most one
    /// for [`AdviceGoal::Outage`]. Each works alone, and they work together.
    pub advice: Vec<Advice>,
    /// Whether this is the last report.
    pub done: bool,
}

impl WhatIfReport {
    /// The row of `incident`, if it is finished.
    pub fn row(&self, incident: Incident) -> Option<&WhatIfRow> {
        self.rows.iter().find(|row| row.incident == incident)
    }

    /// The search that tells whether `incident` can lose a record, if one does. See
    /// [`Incident::failure_deciding_loss`].
    ///
    /// A rolling restart stops every broker and its search only one, so a finished search decides
    /// only if it finds a loss.
    pub fn search_deciding_loss(&self, incident: Incident) -> Option<&SearchReport> {
        if incident == Incident::Restart {
            let decides = self.restart.outcome.is_none() || self.restart.is_violated();
            return decides.then_some(&self.restart);
        }
        let failure = incident.failure_deciding_loss(&self.loss_report)?;
        Some(self.loss_report.search_report(failure))
    }
}

/// Computes the What if table in small steps (rows, then searches, then advice), and yields a
/// [`WhatIfReport`] after each.
pub struct WhatIf {
    query: SettingOverrides,
    cluster: Script,
    incidents: std::vec::IntoIter<Incident>,
    restart: Search,
    loss_checks: LossChecks,
    max_states: u64,
    advice: Option<AdviceSearch>,
    report: WhatIfReport,
}

impl WhatIf {
    /// Prepares the table without running anything. A search gives up after `max_states` if the
    /// partition has four or more replicas, and has no limit otherwise. See [`cluster`] for the
    /// default settings.
    pub fn new(query: SettingOverrides, max_states: u64) -> Result<WhatIf, InvalidParameter> {
        let cluster = cluster(&query)?;
        let loss_checks = LossChecks::new(cluster.clone(), max_states);
        Ok(WhatIf {
            incidents: Incident::possible_in(&cluster).into_iter(),
            restart: restart::search(cluster.settings(), max_states),
            loss_checks: loss_checks.without_fix(),
            max_states,
            advice: None,
            report: WhatIfReport::default(),
            cluster,
            query,
        })
    }

    /// Stores the results of the searches so far, and simplifies the script of each new
    /// counterexample where possible.
    fn store_loss_report(&mut self, mut loss_report: LossReport) {
        for (new, old) in loss_report
            .checks
            .iter_mut()
            .zip(&self.report.loss_report.checks)
        {
            if old.outcome.is_some() {
                // Keep the script that was already simplified.
                *new = old.clone();
            } else {
                self.simplify_counterexample(new, KillKind::Crash);
            }
        }
        self.report.loss_report = loss_report;
    }

    fn simplify_counterexample(&self, search: &mut SearchReport, kills: KillKind) {
        if let Some(Outcome::Violated {
            script: Some(script),
            ..
        }) = &mut search.outcome
            && let Some(simplified) = simplify_replay(script, self.cluster.settings(), kills)
        {
            *script = simplified;
        }
    }
}

impl Iterator for WhatIf {
    type Item = WhatIfReport;

    fn next(&mut self) -> Option<WhatIfReport> {
        if self.report.done {
            return None;
        }

        if let Some(incident) = self.incidents.next() {
            self.report
                .rows
                .extend(WhatIfRow::new(incident, &self.cluster));
        } else if let Some(mut restart) = self.restart.next() {
            self.simplify_counterexample(&mut restart, KillKind::ControlledShutdown);
            self.report.restart = restart;
        } else if let Some(loss_report) = self.loss_checks.next() {
            self.store_loss_report(loss_report);
        } else {
            let search = self.advice.get_or_insert_with(|| {
                AdviceSearch::new(&self.query, &self.cluster, &self.report, self.max_states)
            });
            if let Some(advice) = search.advance() {
                self.report.loss_report.fix_unfinished = search.has_unfinished_search();
                self.report.advice = advice;
                self.report.done = true;
            }
        }

        Some(self.report.clone())
    }
}
