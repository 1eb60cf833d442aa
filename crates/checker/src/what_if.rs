//! The What if table: what each failure does to data, writes and reads.
//!
//! The durations come from the worst of a few simulated runs, and the [`Ladder`] decides what can be lost.

mod advice;
mod defaults;
mod effect;
mod incident;
mod lagging;
mod scripts;
mod simulated;
pub mod text;

use highwater_core::scenario::Script;
use highwater_summary::Part;
use serde::{Deserialize, Serialize};

pub use advice::{Advice, AdviceGoal};
pub use defaults::cluster;
pub use effect::{RowChange, effects};
pub use incident::Incident;
pub use lagging::LaggingOutcome;
pub use simulated::SimulatedRun;

use crate::ladder::{Ladder, LadderReport};
use crate::query::{InvalidParameter, Query};
use crate::retell::simplify_replay;
use crate::search::Outcome;

/// The table's row for one failure. It holds scripts instead of their runs, to keep the worker's message to the page small.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfRow {
    pub incident: Incident,
    /// The untitled script of the failure's worst run, ranked by loss, then by write delay, then by read delay.
    pub script: String,
    /// The script that delays writes longest. `None` if it is at most 10 % worse for writes than `script`.
    pub worst_writes: Option<String>,
    /// The script that delays reads longest. `None` if it is at most 10 % worse for reads than `script`.
    pub worst_reads: Option<String>,
    /// For [`Incident::Zone`], the script of the worst run in which the zone stops responding instead of crashing.
    pub silent: Option<String>,
    /// For [`Incident::Zone`] and [`Incident::Split`], what happens if the other zones' followers have already left the ISR.
    pub lagging: Option<LaggingOutcome>,
}

impl WhatIfRow {
    /// Runs the variants of a failure and keeps the worst. Returns `None` if the failure has no valid script for this
    /// cluster.
    pub fn new(incident: Incident, cluster: &Script) -> Option<WhatIfRow> {
        let (script, [worst_writes, worst_reads]) =
            simulated::worst_scripts(scripts::variant_scripts(incident, cluster))?;
        let silent = (incident == Incident::Zone)
            .then(|| simulated::worst_scripts(scripts::silent_zone_scripts(cluster)))
            .flatten();
        Some(WhatIfRow {
            incident,
            script,
            worst_writes,
            worst_reads,
            silent: silent.map(|(script, _)| script),
            lagging: LaggingOutcome::new(incident, cluster),
        })
    }

    /// The script that is worse for `part` than the row's main `script`, if there is one.
    pub fn worst_script_for(&self, part: Part) -> Option<&str> {
        match part {
            Part::Writes => self.worst_writes.as_deref(),
            Part::Reads => self.worst_reads.as_deref(),
            _ => None,
        }
    }
}

/// A snapshot of the What if table, which is incomplete until `done` is set.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfReport {
    /// The finished rows, in the order of [`Incident::ALL`].
    pub rows: Vec<WhatIfRow>,
    /// The results of the searches for a lost record.
    pub ladder: LadderReport,
    /// The suggested changes of settings: at most one for [`AdviceGoal::Loss`], then at most one for [`AdviceGoal::Outage`].
    pub advice: Vec<Advice>,
    /// Whether this is the last report.
    pub done: bool,
}

/// Computes the What if table in small steps (rows, then searches, then advice), and yields a [`WhatIfReport`] after each.
pub struct WhatIf {
    query: Query,
    cluster: Script,
    incidents: std::vec::IntoIter<Incident>,
    ladder: Ladder,
    report: WhatIfReport,
}

impl WhatIf {
    /// Prepares the table without running anything. A search gives up after `max_states` if the partition has four or
    /// more replicas, and has no limit otherwise. See [`cluster`] for the default settings.
    pub fn new(query: Query, max_states: u64) -> Result<WhatIf, InvalidParameter> {
        let cluster = cluster(&query)?;
        let ladder = Ladder::new(cluster.settings().clone(), max_states);
        Ok(WhatIf {
            incidents: Incident::possible_in(&cluster).into_iter(),
            ladder: ladder.with_fix_candidates(advice::loss_fix_candidates(&query, &cluster)),
            report: WhatIfReport::default(),
            cluster,
            query,
        })
    }

    /// Stores the results of the searches so far, and simplifies the script of each new counterexample where possible.
    fn store_ladder_report(&mut self, mut ladder: LadderReport) {
        for (new, old) in ladder.rungs.iter_mut().zip(&self.report.ladder.rungs) {
            if old.outcome.is_some() {
                *new = old.clone();
            } else if let Some(Outcome::Violated {
                script: Some(script),
                ..
            }) = &mut new.outcome
                && let Some(simplified) = simplify_replay(script, self.cluster.settings())
            {
                *script = simplified;
            }
        }
        self.report.ladder = ladder;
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
        } else if let Some(ladder) = self.ladder.next() {
            self.store_ladder_report(ladder);
        } else {
            self.report.advice = advice::find_advice(&self.query, &self.cluster, &self.report);
            self.report.done = true;
        }
        Some(self.report.clone())
    }
}
