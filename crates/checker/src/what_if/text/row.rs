//! Formats the cells and notes of one row of the What if table.

use highwater_core::clients::Client;
use highwater_core::scenario::{Action, Script};
use highwater_core::sim::QUORUM_FETCH_TIMEOUT;
use highwater_core::sim::verdict::Unavailable;
use highwater_i18n::answer;
use highwater_i18n::impact::duration;
use highwater_i18n::{Text, headline, other_clients, say};
use highwater_summary::answer::{Availability, Data};
use highwater_summary::trial::RelativeOutcome;
use highwater_summary::{LONG_WAIT, Limit, Part, Severity};

use crate::ladder::LadderReport;
use crate::search::Outcome;
use crate::text as ladder_text;
use crate::what_if::{Incident, LaggingOutcome, SimulatedRun, WhatIfRow};

/// Other client libraries handle these waits differently, so a simulated delay that one of them causes holds only for Java.
const JAVA_CLIENT_TIMEOUTS: [&str; 4] = [
    "request.timeout.ms",
    "consumer.request.timeout.ms",
    "metadata.max.age.ms",
    "socket.connection.setup.timeout.ms",
];

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CellText {
    /// The cell's main text, such as "stopped for 9.6 s".
    pub value: String,
    /// A remark below the value. May be empty.
    pub note: String,
    /// The severity, which decides the cell's colour. `None` while the search that decides the cell is running.
    pub severity: Option<Severity>,
    /// The untitled script that demonstrates a loss, or a worse delay than [`WhatIfRow::script`] shows.
    pub script: Option<String>,
    /// Whether `value` says "a time that depends on" the client library instead of a duration, because only Java's is simulated.
    pub depends_on_client: bool,
}

impl CellText {
    fn new(value: String, note: String, severity: Severity) -> CellText {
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
    notes: Vec<NoteText>,
    has_copies_in_two_zones: bool,
}

impl RowText {
    /// Runs a row's scripts and formats the results. Returns `None` if the row's script is invalid.
    pub fn new(text: &Text, cluster: &Script, row: &WhatIfRow) -> Option<RowText> {
        let (run, client) = (SimulatedRun::of(&row.script)?, cluster.client());
        let [(writes, write_timeout), (reads, read_timeout)] =
            [Part::Writes, Part::Reads].map(|part| {
                let other = row.worst_script_for(part).and_then(SimulatedRun::of);
                let (mut cell, timeout) =
                    availability_cell(text, client, other.as_ref().unwrap_or(&run), part);
                cell.script = other.map(|run| run.script);
                let awaits_broker =
                    row.incident == Incident::Restart && run.delay(part) >= LONG_WAIT;
                (
                    cell,
                    timeout.or(awaits_broker.then(|| say!(text, WhatIfBrokerReturn))),
                )
            });
        let line = |name, value| say!(text, WhatIfTimeout, name, value);
        let timeouts = match (write_timeout, read_timeout) {
            (Some(a), Some(b)) if a == b => line(say!(text, WhatIfWritesAndReads), a),
            (a, b) => text.sentences(
                (a.map(|a| line(say!(text, AnswerWrites), a)).into_iter())
                    .chain(b.map(|b| line(say!(text, AnswerReads), b))),
            ),
        };
        let differences = |client| other_clients::describe_differences(text, client, &run.run);
        Some(RowText {
            incident: row.incident,
            writes,
            reads,
            timeouts,
            client: client.map(differences).unwrap_or_default(),
            data: simulated_data_cell(text, row, &run),
            notes: simulated_notes(text, cluster, row, &run),
            has_copies_in_two_zones: row.lagging == Some(LaggingOutcome::Spread),
        })
    }

    /// Returns the Data cell, which says whether this row's failure can lose a record. The model checker's search decides if one
    /// applies (see [`Incident::failure_deciding_loss`]), but a simulated loss in a zone failure takes precedence.
    pub fn data(&self, text: &Text, ladder: &LadderReport) -> CellText {
        let shows_zone_loss = self.incident.is_zone_failure() && self.data.script.is_some();
        let Some(rung) = (self.incident.failure_deciding_loss(ladder)).filter(|_| !shows_zone_loss)
        else {
            return self.data.clone();
        };
        let plain = |value, severity| CellText::new(value, String::new(), severity);
        match ladder.search_report(rung).outcome.as_ref() {
            None => CellText {
                value: say!(text, WhatIfSearching),
                ..CellText::default()
            },
            Some(Outcome::Safe) => plain(say!(text, AnswerNothingLost), Severity::Good),
            Some(Outcome::Violated { script, .. }) => CellText {
                note: ladder_text::loss_condition(text, ladder, rung).unwrap_or_default(),
                script: script.clone(),
                ..plain(say!(text, WhatIfCanLose), Severity::Loss)
            },
            other => plain(ladder_text::outcome(text, other), Severity::Warning),
        }
    }

    /// Returns the notes under the row, except for `timeouts`. A finished search in `ladder` can add a note.
    pub fn notes(&self, text: &Text, ladder: &LadderReport) -> Vec<NoteText> {
        // "Every acknowledged record is in at least two zones" would mislead if one broker's failure could lose a record, so wait
        // until the search rules that out. For a zone failure, `failure_deciding_loss` then returns `None`.
        let has_copies_in_two_zones =
            self.has_copies_in_two_zones && self.incident.failure_deciding_loss(ladder).is_none();
        let spread = has_copies_in_two_zones.then(|| NoteText {
            text: say!(text, WhatIfSpread),
            script: None,
        });
        self.notes.iter().cloned().chain(spread).collect()
    }
}

/// Builds the Data cell from the simulated runs alone. The cell names no records, because the table never introduces them.
fn simulated_data_cell(text: &Text, row: &WhatIfRow, run: &SimulatedRun) -> CellText {
    let loss = |note, script: &String| CellText {
        script: Some(script.clone()),
        ..CellText::new(say!(text, WhatIfCanLose), note, Severity::Loss)
    };
    let (value, severity) = match (&run.answer.data, &row.lagging) {
        (Data::Lost { .. }, _) => return loss(String::new(), &run.script),
        (_, Some(LaggingOutcome::Lost(script))) => {
            return loss(say!(text, LossIfOtherZonesLag), script);
        }
        (Data::Incomplete, _) => (say!(text, AnswerIncomplete), Severity::Warning),
        (Data::Duplicated(..), _) => (say!(text, WhatIfCanDuplicate), Severity::Warning),
        (Data::Reordered(_), _) => (say!(text, WhatIfCanReorder), Severity::Warning),
        (Data::Skipped(_), _) => (say!(text, WhatIfCanSkip), Severity::Warning),
        _ => (say!(text, AnswerNothingLost), Severity::Good),
    };
    match row.lagging {
        Some(LaggingOutcome::Offline(_)) => {
            CellText::new(value, say!(text, WhatIfInSync), Severity::Warning)
        }
        _ => CellText::new(value, say!(text, WhatIfOneRun), severity),
    }
}

/// Returns the Writes or Reads cell and, if a known timeout explains the cell's duration, a description of that timeout.
fn availability_cell(
    text: &Text,
    client: Option<Client>,
    run: &SimulatedRun,
    part: Part,
) -> (CellText, Option<String>) {
    let is_writes = part == Part::Writes;
    let of: Availability = if is_writes {
        run.answer.writes
    } else {
        run.answer.reads
    };
    let is_below_min_isr = matches!(run.unavailable, Some(Unavailable::BelowMinIsr { .. }));
    let lasting = if of.endless {
        Some(match is_writes && is_below_min_isr {
            true => say!(text, WhatIfRejected),
            false => say!(text, WhatIfStopped),
        })
    } else {
        (!is_writes && run.leaves_records_unreadable()).then(|| say!(text, WhatIfHidden))
    };
    if let Some(value) = lasting {
        let note = match is_below_min_isr {
            true => say!(text, WhatIfBelowMinIsr),
            false => say!(text, WhatIfUntilRepair),
        };
        return (CellText::new(value, note, Severity::Loss), None);
    }
    let limit = of.limit;
    let is_client_timeout =
        limit.is_some_and(|limit| JAVA_CLIENT_TIMEOUTS.contains(&limit.setting));
    let mut answer = run.answer.clone();
    if run.has_ongoing_write_outage() {
        // Do not report the consumer's wait as a read delay, because it waits for a record that was never acknowledged.
        answer.reads.longest_wait = None;
    }
    let words = answer::format_part(text, &answer, part);
    let mut cell = CellText::new(words.value, words.note, words.severity);
    if is_writes && run.answer.failed > 0 {
        // Omit the number of failed sends, because it reflects the table's script and not an application's traffic.
        cell.note = say!(text, WhatIfSendsFail);
    }
    if let Some(client) = client.filter(|client| *client != Client::Java)
        && (is_client_timeout || is_writes && other_clients::would_use_up_retries(client, &run.run))
    {
        cell.value = say!(text, WhatIfDependsOnClient, name = client.name());
        (cell.severity, cell.depends_on_client) = (Some(Severity::Warning), true);
    }
    let limit = limit.filter(|_| !(is_client_timeout && cell.depends_on_client));
    (cell, limit.map(|limit| describe_timeout(text, run, limit)))
}

/// Describes the timeout that decides a duration. A newly elected controller restarts every broker's session, so after a
/// controller failover the text names the election as well as the session timeout.
fn describe_timeout(text: &Text, run: &SimulatedRun, limit: Limit) -> String {
    let words = headline::describe_limit(text, &limit);
    let mut steps = run.run.scenario.steps.iter();
    let has_election = steps.any(|step| step.action == Action::CONTROLLER_FAILOVER);
    match has_election && limit.setting == "broker.session.timeout.ms" {
        true => say!(
            text,
            WhatIfAfterElection,
            time = duration(QUORUM_FETCH_TIMEOUT),
            limit = words
        ),
        false => words,
    }
}

fn simulated_notes(
    text: &Text,
    cluster: &Script,
    row: &WhatIfRow,
    run: &SimulatedRun,
) -> Vec<NoteText> {
    let mut notes = Vec::new();
    let mut add = |text, script: Option<&str>| {
        notes.push(NoteText {
            text,
            script: script.map(str::to_owned),
        });
    };
    if run.lacks_voter_majority() {
        add(say!(text, WhatIfNoMajority), None);
    }
    if matches!(run.unavailable, Some(Unavailable::BelowMinIsr { .. }))
        && cluster.settings().rules.hw_gated_by_min_isr
    {
        add(say!(text, WhatIfLatestHidden), None);
    }
    if let Some(silent) = row.silent.as_deref().and_then(SimulatedRun::of) {
        let parts = [Part::Writes, Part::Reads];
        let is_worse = |part| {
            RelativeOutcome::compare_durations(run.delay(part), silent.delay(part))
                == RelativeOutcome::Worse
        };
        if parts.into_iter().any(is_worse) {
            let [writes, reads] = parts.map(|part| {
                let (cell, timeout) = availability_cell(text, cluster.client(), &silent, part);
                match timeout {
                    Some(note) => say!(text, AnswerWithNote, value = cell.value, note),
                    None => cell.value,
                }
            });
            let sentence = say!(text, WhatIfIfSilent, writes, reads);
            add(sentence, Some(&silent.script));
        }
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
