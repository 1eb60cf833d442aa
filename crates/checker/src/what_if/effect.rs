//! Compares the What if table before and after a change of settings.

use highwater_core::kafka::ids::Millis;
use highwater_summary::Part;
use highwater_summary::trial::RelativeOutcome;
use serde::{Deserialize, Serialize};

use super::{Incident, LaggingOutcome, SimulatedRun, WhatIfReport, WhatIfRow};
use crate::ladder::LadderReport;
use crate::search::Outcome;

/// One way in which a change of settings alters a row of the What if table. Durations within 10 % count as equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RowChange {
    /// The failure no longer loses a record.
    PreventsLoss,
    /// The failure can now lose a record.
    AllowsLoss,
    /// Writes now resume after the failure.
    WritesResume,
    /// Writes no longer resume after the failure.
    WritesStayStopped,
    /// Writes stop for less time.
    WritesFaster,
    /// Writes stop for longer.
    WritesSlower,
    /// Reads are held up for less time.
    ReadsFaster,
    /// Reads are held up for longer.
    ReadsSlower,
}

impl RowChange {
    pub fn is_worse(self) -> bool {
        use RowChange::*;
        matches!(
            self,
            AllowsLoss | WritesStayStopped | WritesSlower | ReadsSlower
        )
    }
}

/// Lists how each row differs between `before` and `after`, sorted by [`RowChange`]. Skips rows that only one table has, and
/// ignores searches that are unfinished or inconclusive.
pub fn effects(before: &WhatIfReport, after: &WhatIfReport) -> Vec<(RowChange, Incident)> {
    let mut effects = Vec::new();
    for old in &before.rows {
        let Some(new) = after.rows.iter().find(|row| row.incident == old.incident) else {
            continue;
        };
        let of_data = match (
            can_lose_record(old, &before.ladder),
            can_lose_record(new, &after.ladder),
        ) {
            (Some(true), Some(false)) => Some(RowChange::PreventsLoss),
            (Some(false), Some(true)) => Some(RowChange::AllowsLoss),
            _ => None,
        };
        let all = of_data.into_iter().chain(write_and_read_changes(old, new));
        effects.extend(all.map(|effect| (effect, old.incident)));
    }
    effects.sort_by_key(|(effect, _)| *effect);
    effects
}

/// Whether a row's failure can lose a record, or `None` if no search or simulation has decided that.
fn can_lose_record(row: &WhatIfRow, ladder: &LadderReport) -> Option<bool> {
    if matches!(row.lagging, Some(LaggingOutcome::Lost(_))) {
        return Some(true);
    }
    let Some(rung) = row.incident.failure_deciding_loss(ladder) else {
        return row.incident.is_zone_failure().then_some(false);
    };
    match ladder.search_report(rung).outcome {
        Some(Outcome::Violated { .. }) => Some(true),
        Some(Outcome::Safe) => Some(false),
        _ => None,
    }
}

fn write_and_read_changes(old: &WhatIfRow, new: &WhatIfRow) -> Vec<RowChange> {
    let (Some([old_writes, old_reads]), Some([writes, reads])) =
        (write_and_read_delays(old), write_and_read_delays(new))
    else {
        return Vec::new();
    };
    let is_endless = |delay: Millis| delay.0 == u64::MAX;
    let of_writes = match RelativeOutcome::compare_durations(old_writes, writes) {
        RelativeOutcome::Same => None,
        RelativeOutcome::Better if is_endless(old_writes) => Some(RowChange::WritesResume),
        RelativeOutcome::Better => Some(RowChange::WritesFaster),
        RelativeOutcome::Worse if is_endless(writes) => Some(RowChange::WritesStayStopped),
        RelativeOutcome::Worse => Some(RowChange::WritesSlower),
    };
    let of_reads = match RelativeOutcome::compare_durations(old_reads, reads) {
        RelativeOutcome::Same => None,
        RelativeOutcome::Better => Some(RowChange::ReadsFaster),
        RelativeOutcome::Worse => Some(RowChange::ReadsSlower),
    };
    of_writes.into_iter().chain(of_reads).collect()
}

/// The row's worst [`SimulatedRun::delay`] of writes and of reads, in that order. `None` if the row's script is invalid.
fn write_and_read_delays(row: &WhatIfRow) -> Option<[Millis; 2]> {
    let run = SimulatedRun::of(&row.script)?;
    Some([Part::Writes, Part::Reads].map(|part| {
        let other = row.worst_script_for(part).and_then(SimulatedRun::of);
        other.as_ref().unwrap_or(&run).delay(part)
    }))
}
