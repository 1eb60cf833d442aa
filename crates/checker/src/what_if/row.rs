//! Simulates the variants of one failure, and keeps the worst for each cell.

use highwater_core::scenario::Script;
use highwater_summary::Part;
use highwater_summary::trial::RelativeOutcome;
use serde::{Deserialize, Serialize};

use super::{
    DataProblem, Incident, Interruption, LaggingOutcome, RowProblems, SimulatedRun, scripts,
};

/// The table's row for one failure. It holds scripts instead of their runs, to keep the worker's
/// message to the page small.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WhatIfRow {
    pub incident: Incident,
    /// The untitled script of the failure's worst run, ranked by its effect on data, then on
    /// writes, then on reads.
    pub script: String,
    /// The script that is worst for writes. `None` if it is at most 10 % worse for writes than
    /// `script`.
    pub worst_writes: Option<String>,
    /// The script that is worst for reads. `None` if it is at most 10 % worse for reads than
    /// `script`.
    pub worst_reads: Option<String>,
    /// The worst outcomes of those scripts.
    pub problems: RowProblems,
    /// For [`Incident::Zone`], the zones whose loss stops writes until it is repaired.
    pub critical_zones: Vec<String>,
    /// For [`Incident::Zone`], the script of the worst run in which the zone stops responding
    /// instead of crashing.
    pub unreachable: Option<String>,
    /// For [`Incident::Zone`] and [`Incident::Split`], what happens if the other zones' followers
    /// have already left the ISR.
    pub lagging: Option<LaggingOutcome>,
}

impl WhatIfRow {
    /// Runs the variants of a failure and keeps the worst. Returns `None` if the failure has no
    /// valid script for this cluster.
    pub fn new(incident: Incident, cluster: &Script) -> Option<WhatIfRow> {
        let variants = simulate(scripts::variant_scripts(incident, cluster));
        // These stop after the failure's first stage, such as one broker of a zone. They can be the
        // worst for writes or reads, but are never the main script.
        let partial = simulate(scripts::partial_scripts(incident, cluster));
        let unreachable = match incident {
            Incident::Zone => simulate(scripts::unreachable_zone_scripts(cluster)),
            _ => Vec::new(),
        };

        let main = worst(variants.iter(), Variant::rank)?;
        let worse_than_main = |part: fn(&RowProblems) -> Interruption| {
            let run = worst(variants.iter().chain(&partial), |run| {
                part(&run.problems).rounded()
            })?;
            let is_worse =
                part(&main.problems).compare(part(&run.problems)) == RelativeOutcome::Worse;
            is_worse.then_some(run)
        };
        let writes = worse_than_main(|problems| problems.writes);
        let reads = worse_than_main(|problems| problems.reads);

        let mut zones = cluster.placement().zones();
        zones.retain(|zone| variants.iter().any(|run| run.stops_writes_by_losing(zone)));

        Some(WhatIfRow {
            incident,
            script: main.script.clone(),
            worst_writes: writes.map(|run| run.script.clone()),
            worst_reads: reads.map(|run| run.script.clone()),
            problems: RowProblems {
                data: main.problems.data,
                reads: reads.unwrap_or(main).shown_reads(),
                ..writes.unwrap_or(main).problems
            },
            critical_zones: zones.into_iter().map(str::to_owned).collect(),
            unreachable: worst(unreachable.iter(), Variant::rank).map(|run| run.script.clone()),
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

    /// Whether one of the row's simulated runs loses a record, whatever the searches find.
    pub fn shows_loss(&self) -> bool {
        self.problems.data == DataProblem::Lost
            || matches!(self.lagging, Some(LaggingOutcome::Lost(_)))
    }
}

/// One simulated script of a row, and its problems.
struct Variant {
    script: String,
    problems: RowProblems,
    has_unreadable_record: bool,
}

impl Variant {
    /// The value of this run's Reads cell. If reads never stop, that is any record that stays
    /// hidden, even a rejected one.
    fn shown_reads(&self) -> Interruption {
        match self.problems.reads {
            Interruption::For(0) if self.has_unreadable_record => Interruption::Hidden,
            reads => reads,
        }
    }

    fn rank(&self) -> (DataProblem, Interruption, Interruption) {
        let problems = self.problems;
        (
            problems.data,
            problems.writes.rounded(),
            problems.reads.rounded(),
        )
    }

    fn stops_writes_by_losing(&self, zone: &str) -> bool {
        self.problems.writes == Interruption::Endless && scripts::loses_zone(&self.script, zone)
    }
}

/// Runs the scripts, and skips the invalid ones.
fn simulate(scripts: Vec<String>) -> Vec<Variant> {
    let runs = scripts.iter().filter_map(|script| SimulatedRun::of(script));
    runs.map(|run| Variant {
        problems: RowProblems {
            data: run.data_problem(),
            writes: run.interruption(Part::Writes),
            sends_fail: run.answer.failed > 0,
            reads: run.interruption(Part::Reads),
        },
        has_unreadable_record: run.has_unreadable_record(),
        script: run.script,
    })
    .collect()
}

/// The variant with the greatest key. A tie goes to the first, which is the simplest.
fn worst<'a, K: Ord>(
    variants: impl DoubleEndedIterator<Item = &'a Variant>,
    key: impl Fn(&Variant) -> K,
) -> Option<&'a Variant> {
    // `max_by_key` returns the last of equal elements.
    variants.rev().max_by_key(|variant| key(variant))
}
