//! Formats the cells and notes of one row of the What if table.

use highwater_core::clients::Client;
use highwater_core::kafka::settings::Acks;
use highwater_core::scenario::Script;
use highwater_i18n::arg::either;
use highwater_i18n::impact::duration;
use highwater_i18n::{Text, other_clients, say};
use highwater_summary::trial::RelativeOutcome;
use highwater_summary::{LONG_WAIT, Part, Severity};

use super::availability::{availability_cell, frozen_hw_cell};
use crate::search::Outcome;
use crate::text as loss_text;
use crate::what_if::{
    DataProblem, Incident, Interruption, LaggingOutcome, SimulatedRun, WhatIfReport, WhatIfRow,
};

/// The translated content of one Data, Writes or Reads cell.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CellText {
    /// The cell's main text, such as "stopped for 9.6 s".
    pub value: String,
    /// A remark below the value. May be empty.
    pub note: String,
    /// The severity, which decides the cell's colour. `None` while the search that decides the cell
    /// is running.
    pub severity: Option<Severity>,
    /// The untitled script that demonstrates a loss, or a worse delay than [`WhatIfRow::script`]
    /// shows.
    pub script: Option<String>,
    /// Whether `value` says "a time that depends on" the client library instead of a duration,
    /// because only Java's is simulated.
    pub depends_on_client: bool,
}

impl CellText {
    pub(super) fn new(value: String, note: String, severity: Severity) -> CellText {
        CellText {
            value,
            note,
            severity: Some(severity),
            ..CellText::default()
        }
    }
}

/// A sentence under a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteText {
    pub text: String,
    /// The untitled script that demonstrates the sentence, if there is one.
    pub script: Option<String>,
}

/// The translated cells and notes of one row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowText {
    pub incident: Incident,
    /// The cell for how long writes stop.
    pub writes: CellText,
    /// The cell for how long reads stop.
    pub reads: CellText,
    /// Sentences that say which timeouts cause the durations in `writes` and `reads`. May be empty.
    pub timeouts: String,
    /// Sentences on how the cluster's client library would act differently from Java's in this run.
    pub(super) client: Vec<String>,
    /// The Data cell according to the simulated runs alone, without the searches.
    data: CellText,
    data_problem: DataProblem,
    notes: Vec<NoteText>,
    has_copies_in_two_zones: bool,
}

impl RowText {
    /// Runs a row's scripts and formats the results. Returns `None` if the row's script is invalid.
    pub fn new(text: &Text, cluster: &Script, row: &WhatIfRow) -> Option<RowText> {
        let run = SimulatedRun::of(&row.script)?;
        let client = cluster.client();
        let worst_writes = row.worst_writes.as_deref().and_then(SimulatedRun::of);
        let worst_reads = row.worst_reads.as_deref().and_then(SimulatedRun::of);

        let (mut writes, write_timeout) =
            worst_case_cell(text, client, row, Part::Writes, &run, worst_writes.as_ref());
        let (mut reads, read_timeout) =
            worst_case_cell(text, client, row, Part::Reads, &run, worst_reads.as_ref());

        // The model moves a leader within milliseconds, but recorded clusters take longer.
        if row.incident == Incident::Restart
            && row.problems.writes == Interruption::For(0)
            && !row.problems.sends_fail
        {
            writes.value = say!(text, WhatIfBriefPauses);
            writes.note = say!(text, WhatIfBriefPausesNote);
        }

        let mut shown = vec![&run];
        shown.extend(&worst_writes);
        shown.extend(&worst_reads);
        // The run with the longest interruption need not be the one that ends below min ISR.
        if let Interruption::For(millis) = row.problems.reads
            && shown.iter().any(|it| it.answer.reads.frozen_hw.is_some())
        {
            reads = frozen_hw_cell(text, reads, millis);
        }

        let differences = |client| other_clients::describe_differences(text, client, &run.run);
        Some(RowText {
            incident: row.incident,
            writes,
            reads,
            timeouts: describe_timeouts(text, write_timeout, read_timeout),
            client: client.map(differences).unwrap_or_default(),
            data: simulated_data_cell(text, row, &run),
            data_problem: row.problems.data,
            notes: simulated_notes(text, cluster, row, &shown),
            has_copies_in_two_zones: row.lagging == Some(LaggingOutcome::Spread),
        })
    }

    /// Returns the Data cell, which says whether this row's failure can lose a record. The model
    /// checker's search decides if one applies (see [`WhatIfReport::search_deciding_loss`]), unless
    /// a simulated run shows a loss or is worse than its result.
    pub fn data(&self, text: &Text, table: &WhatIfReport) -> CellText {
        if self.data.severity == Some(Severity::Loss) {
            return self.data.clone();
        }
        let Some(search) = table.search_deciding_loss(self.incident) else {
            return self.data.clone();
        };

        let plain = |value, severity| CellText::new(value, String::new(), severity);
        match search.outcome.as_ref() {
            None => CellText {
                value: say!(text, WhatIfSearching),
                ..CellText::default()
            },
            Some(Outcome::Safe) if self.data_problem != DataProblem::None => self.data.clone(),
            Some(Outcome::Safe) => plain(say!(text, AnswerNothingLost), Severity::Good),
            Some(Outcome::Violated { script, .. }) => CellText {
                note: loss_text::describe_condition(text, search).unwrap_or_default(),
                script: script.clone(),
                ..plain(say!(text, WhatIfCanLose), Severity::Loss)
            },
            other => plain(loss_text::outcome(text, other), Severity::Warning),
        }
    }

    /// Returns the notes under the row, except for `timeouts`. A finished search in `table` can add
    /// a note.
    pub fn notes(&self, text: &Text, table: &WhatIfReport) -> Vec<NoteText> {
        // "Every acknowledged record is in at least two zones" would mislead if one broker's
        // failure could lose a record, so wait until the search rules that out. For a zone failure,
        // `search_deciding_loss` then returns `None`.
        let has_copies_in_two_zones =
            self.has_copies_in_two_zones && table.search_deciding_loss(self.incident).is_none();
        let spread = has_copies_in_two_zones.then(|| say!(text, WhatIfSpread));

        let data = self.data(text, table);
        // A finished Data cell that shows something else leaves the duplicate to a note.
        let is_replaced = data != self.data || data.severity == Some(Severity::Loss);
        let omits_duplicate =
            self.data_problem == DataProblem::Duplicated && data.severity.is_some() && is_replaced;
        let duplicate = omits_duplicate.then(|| say!(text, WhatIfAlsoDuplicates));

        let added = spread.into_iter().chain(duplicate);
        let added = added.map(|text| NoteText { text, script: None });
        self.notes.iter().cloned().chain(added).collect()
    }
}

/// Builds the Writes or Reads cell from the `worse` run if there is one, or else from the row's
/// `main` run. Also describes the wait that explains the cell's duration, if it is known.
fn worst_case_cell(
    text: &Text,
    client: Option<Client>,
    row: &WhatIfRow,
    part: Part,
    main: &SimulatedRun,
    worse: Option<&SimulatedRun>,
) -> (CellText, Option<String>) {
    let interruption = if part == Part::Writes {
        row.problems.writes
    } else {
        row.problems.reads
    };
    let (mut cell, mut timeout) =
        availability_cell(text, client, worse.unwrap_or(main), part, interruption);
    cell.script = worse.map(|run| run.script.clone());

    let awaits_broker = row.incident == Incident::Restart
        && matches!(main.interruption(part), Interruption::For(time) if time >= LONG_WAIT.0);
    if timeout.is_none() && awaits_broker {
        timeout = Some(say!(text, WhatIfBrokerReturn));
    }
    (cell, timeout)
}

/// Names the timeouts behind the Writes and Reads cells, in one sentence if they are the same.
fn describe_timeouts(text: &Text, writes: Option<String>, reads: Option<String>) -> String {
    let sentence = |name, value| say!(text, WhatIfTimeout, name, value);
    match (writes, reads) {
        (Some(writes), Some(reads)) if writes == reads => {
            sentence(say!(text, WhatIfWritesAndReads), writes)
        }
        (writes, reads) => {
            let writes = writes.map(|timeout| sentence(say!(text, AnswerWrites), timeout));
            let reads = reads.map(|timeout| sentence(say!(text, AnswerReads), timeout));
            text.sentences(writes.into_iter().chain(reads))
        }
    }
}

/// Builds the Data cell from the simulated runs alone. The cell names no records, because the table
/// never introduces them.
fn simulated_data_cell(text: &Text, row: &WhatIfRow, run: &SimulatedRun) -> CellText {
    let loss = |note, script: &String| CellText {
        script: Some(script.clone()),
        ..CellText::new(say!(text, WhatIfCanLose), note, Severity::Loss)
    };
    let (value, severity) = match (row.problems.data, &row.lagging) {
        (DataProblem::Lost, _) => {
            let note = run.keeps_losing_for.map(|_| say!(text, WhatIfEverySend));
            return loss(note.unwrap_or_default(), &run.script);
        }
        (_, Some(LaggingOutcome::Lost(script))) => {
            return loss(say!(text, LossIfOtherZonesLag), script);
        }
        (DataProblem::Incomplete, _) => (say!(text, AnswerIncomplete), Severity::Warning),
        (DataProblem::Duplicated, _) => (say!(text, WhatIfCanDuplicate), Severity::Warning),
        (DataProblem::Reordered, _) => (say!(text, WhatIfCanReorder), Severity::Warning),
        (DataProblem::Skipped, _) => (say!(text, WhatIfCanSkip), Severity::Warning),
        (DataProblem::None, _) => (say!(text, AnswerNothingLost), Severity::Good),
    };

    match row.lagging {
        Some(LaggingOutcome::Offline(_)) => {
            CellText::new(value, say!(text, WhatIfInSync), Severity::Warning)
        }
        _ => CellText::new(value, say!(text, WhatIfOneRun), severity),
    }
}

/// Says that the sends after the failure keep being lost, if they do in `run`.
fn describe_continuing_loss(text: &Text, cluster: &Script, run: &SimulatedRun) -> Option<String> {
    let time = duration(run.keeps_losing_for?);
    let problem = match cluster.settings().acks {
        Acks::None => say!(text, WhatIfSendsVanish),
        _ => say!(text, WhatIfKeepsAcknowledging),
    };
    // Another client library may look for the new leader sooner.
    let is_java = cluster.client().is_none_or(|client| client == Client::Java);
    let extent = is_java.then(|| say!(text, WhatIfStillLost, time));
    Some(text.sentences([problem].into_iter().chain(extent)))
}

/// Describes the run in which a zone stops responding, if that is worse than the zone's `crash`.
fn describe_unreachable_zone(
    text: &Text,
    cluster: &Script,
    crash: &SimulatedRun,
    unreachable: &SimulatedRun,
) -> Option<String> {
    let parts = [Part::Writes, Part::Reads];
    let is_worse = |part| {
        crash
            .interruption(part)
            .compare(unreachable.interruption(part))
            == RelativeOutcome::Worse
    };
    if !parts.into_iter().any(is_worse) {
        return None;
    }

    let [writes, reads] = parts.map(|part| {
        let interruption = unreachable.interruption(part);
        let (cell, timeout) =
            availability_cell(text, cluster.client(), unreachable, part, interruption);
        match timeout {
            Some(note) => say!(text, AnswerWithNote, value = cell.value, note),
            None => cell.value,
        }
    });
    let is_hw_frozen = unreachable.answer.reads.frozen_hw.is_some();
    Some(match unreachable.interruption(Part::Reads) {
        Interruption::For(_) if is_hw_frozen => {
            say!(text, WhatIfIfUnreachableFrozen, writes, reads)
        }
        _ => say!(text, WhatIfIfUnreachable, writes, reads),
    })
}

/// The notes for the runs behind the row's cells. `shown` starts with the row's main run.
fn simulated_notes(
    text: &Text,
    cluster: &Script,
    row: &WhatIfRow,
    shown: &[&SimulatedRun],
) -> Vec<NoteText> {
    let mut notes = Vec::new();
    let mut add = |text, script: Option<&str>| {
        notes.push(NoteText {
            text,
            script: script.map(str::to_owned),
        });
    };

    if let Some(loss) = shown
        .iter()
        .find_map(|run| describe_continuing_loss(text, cluster, run))
    {
        add(loss, None);
    }
    if !row.critical_zones.is_empty() {
        let zones = either(text, row.critical_zones.clone());
        add(say!(text, WhatIfZoneStops, zones), None);
    }
    if shown.iter().any(|run| run.lacks_voter_majority()) {
        add(say!(text, WhatIfNoMajority), None);
    }
    if shown.iter().any(|run| run.is_below_min_isr())
        && cluster.settings().rules.hw_gated_by_min_isr
    {
        add(say!(text, WhatIfLatestHidden), None);
    }

    let main = shown[0];
    if let Some(unreachable) = row.unreachable.as_deref().and_then(SimulatedRun::of)
        && let Some(sentence) = describe_unreachable_zone(text, cluster, main, &unreachable)
    {
        add(sentence, Some(&unreachable.script));
    }

    match &row.lagging {
        Some(LaggingOutcome::Offline(script)) => {
            add(say!(text, WhatIfLaggingOffline), Some(script))
        }
        Some(LaggingOutcome::Lost(_)) => add(say!(text, WhatIfLaggingLost), None),
        _ => {}
    }
    notes
}
