//! Compares the What if table before and after a change of settings.

use highwater_core::scenario::Script;
use highwater_summary::trial::RelativeOutcome::{Better, Same, Worse};
use serde::{Deserialize, Serialize};

use super::{
    DataProblem, Incident, Interruption, LaggingOutcome, RowProblems, WhatIfReport, WhatIfRow,
};
use crate::search::Outcome;

/// One way in which a change of settings alters a row of the What if table. Durations within 10 %
/// count as equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RowChange {
    /// The failure no longer loses a record.
    PreventsLoss,
    /// The failure can now lose a record.
    AllowsLoss,
    /// A search or run that found no loss is now unfinished.
    Unfinished,
    /// The failure can now duplicate a record.
    AllowsDuplicate,
    /// The consumer can now miss a record, or read records out of order.
    AllowsDisorder,
    /// The failed zone can now hold every copy of a record.
    AllowsOfflineRecord,
    /// Writes now resume after the failure.
    WritesResume,
    /// Writes now seem to succeed, but keep being lost.
    WritesKeepBeingLost,
    /// Writes no longer resume after the failure.
    WritesStayStopped,
    /// Writes that kept being lost now stop for a while.
    WritesStopInstead,
    /// Writes stop for less time.
    WritesFaster,
    /// Writes stop for longer.
    WritesSlower,
    /// Writes resume, but sends can now fail.
    SendsFail,
    /// Reads that stayed stopped, or never returned the newest records, now resume.
    ReadsResume,
    /// Reads no longer resume after the failure.
    ReadsStayStopped,
    /// Reads go on, but now never return the newest records.
    RecordsStayHidden,
    /// Reads are held up for less time.
    ReadsFaster,
    /// Reads are held up for longer.
    ReadsSlower,
}

impl RowChange {
    /// Whether advice must mention this as a drawback.
    pub fn is_cost(self) -> bool {
        use RowChange::*;
        !matches!(
            self,
            PreventsLoss | WritesResume | WritesFaster | ReadsResume | ReadsFaster
        )
    }
}

/// Whether a failure can lose a record.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LossRisk {
    NoneFound,
    Undecided,
    Found,
}

impl LossRisk {
    fn of(row: &WhatIfRow, table: &WhatIfReport) -> LossRisk {
        if row.shows_loss() {
            return LossRisk::Found;
        }

        let search = table.search_deciding_loss(row.incident);
        // The outer `None` means that no search applies, and the inner that it is still running.
        match search.map(|search| &search.outcome) {
            Some(Some(Outcome::Violated { .. })) => LossRisk::Found,
            _ if row.problems.data == DataProblem::Incomplete => LossRisk::Undecided,
            None | Some(Some(Outcome::Safe | Outcome::NothingAcknowledged)) => LossRisk::NoneFound,
            Some(_) => LossRisk::Undecided,
        }
    }
}

/// Lists how each row differs between `before` and `after`, sorted by [`RowChange`]. Skips rows
/// that only one table has, and the crash of two brokers if either has a single replica.
pub fn effects(before: &WhatIfReport, after: &WhatIfReport) -> Vec<(RowChange, Incident)> {
    let mut effects = Vec::new();
    for new in &after.rows {
        let Some(old) = before.row(new.incident) else {
            continue;
        };
        if new.incident == Incident::Two && (has_one_replica(old) || has_one_replica(new)) {
            continue;
        }

        let changes = [
            loss_change(LossRisk::of(old, before), LossRisk::of(new, after)),
            delivery_change(old.problems.data, new.problems.data),
            lagging_change(old, new),
            write_change(old.problems.writes, new.problems.writes),
            failed_send_change(old.problems, new.problems),
            read_change(old.problems.reads, new.problems),
        ];
        for change in changes.into_iter().flatten() {
            effects.push((change, new.incident));
        }
    }

    effects.sort_by_key(|(effect, _)| *effect);
    effects
}

/// Such a row cannot crash two replicas, so it is not comparable with one that does.
fn has_one_replica(row: &WhatIfRow) -> bool {
    Script::parse(&row.script).is_ok_and(|script| script.settings().replicas.len() == 1)
}

fn loss_change(old: LossRisk, new: LossRisk) -> Option<RowChange> {
    match (old, new) {
        (LossRisk::Found, LossRisk::NoneFound) => Some(RowChange::PreventsLoss),
        (LossRisk::NoneFound, LossRisk::Undecided) => Some(RowChange::Unfinished),
        (LossRisk::NoneFound | LossRisk::Undecided, LossRisk::Found) => Some(RowChange::AllowsLoss),
        _ => None,
    }
}

fn delivery_change(old: DataProblem, new: DataProblem) -> Option<RowChange> {
    match new {
        _ if new == old => None,
        DataProblem::Duplicated => Some(RowChange::AllowsDuplicate),
        DataProblem::Reordered | DataProblem::Skipped => Some(RowChange::AllowsDisorder),
        _ => None,
    }
}

fn lagging_change(old: &WhatIfRow, new: &WhatIfRow) -> Option<RowChange> {
    let was_spread = matches!(old.lagging, None | Some(LaggingOutcome::Spread));
    let is_offline = matches!(new.lagging, Some(LaggingOutcome::Offline(_)));
    (was_spread && is_offline).then_some(RowChange::AllowsOfflineRecord)
}

fn write_change(old: Interruption, new: Interruption) -> Option<RowChange> {
    use Interruption::*;
    Some(match (old.compare(new), old, new) {
        // If writes are no longer lost and never stop, only the data changes: see `loss_change`.
        (Same, ..) | (_, Lost, For(0)) => return None,
        (_, _, Endless) => RowChange::WritesStayStopped,
        (_, _, Lost) => RowChange::WritesKeepBeingLost,
        (_, Endless, _) => RowChange::WritesResume,
        (_, Lost, _) => RowChange::WritesStopInstead,
        (Better, ..) => RowChange::WritesFaster,
        (Worse, ..) => RowChange::WritesSlower,
    })
}

fn failed_send_change(old: RowProblems, new: RowProblems) -> Option<RowChange> {
    let resumes = matches!(new.writes, Interruption::For(_));
    (resumes && new.sends_fail && !old.sends_fail).then_some(RowChange::SendsFail)
}

fn read_change(old: Interruption, new: RowProblems) -> Option<RowChange> {
    use Interruption::*;
    Some(match (old.compare(new.reads), old, new.reads) {
        // No record is hidden only because none is written.
        (Better, Hidden, _) if new.writes == Endless => return None,
        (Same, ..) => return None,
        (_, _, Endless) => RowChange::ReadsStayStopped,
        (Worse, _, Hidden) => RowChange::RecordsStayHidden,
        (_, Endless | Hidden, _) => RowChange::ReadsResume,
        (Better, ..) => RowChange::ReadsFaster,
        (Worse, ..) => RowChange::ReadsSlower,
    })
}
