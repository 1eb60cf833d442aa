//! `highwater what-if`: what each failure does to data, writes and reads.

use highwater_checker::what_if::text::{self as words, CellText, RowText};
use highwater_checker::what_if::{
    self, Advice, AdviceGoal, LaggingOutcome, SimulatedRun, WhatIf, WhatIfReport, WhatIfRow,
};
use highwater_checker::{
    InvalidParameter, Outcome, SearchReport, SettingOverrides, text as loss_words,
};
use highwater_core::scenario::Script;
use highwater_i18n::{Text, say};
use highwater_summary::{AnswerJson, Part};
use serde_json::{Value, json};

use crate::error::{Error, Result};
use crate::overrides::Overrides;
use crate::terminal::{self, ProgressLine};

#[derive(clap::Args)]
pub struct Args {
    #[command(flatten)]
    overrides: Overrides,
    /// Give up a search of four or more replicas after this many states
    #[arg(long, value_name = "N", default_value_t = 300_000)]
    states: u64,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

/// The table of failures that the command prints, built after all model checker searches have
/// finished.
struct FinishedTable {
    text: Text,
    query: SettingOverrides,
    cluster: Script,
    report: WhatIfReport,
    rows: Vec<RowText>,
}

impl Args {
    pub fn execute(self) -> Result {
        // A later `--set` replaces an earlier one, so that the user can append a suggested setting
        // to the same command.
        let query: SettingOverrides = self.overrides.pairs.iter().cloned().collect();
        if query.is_custom() || query.cluster().is_err() {
            // Apply the pairs to a throwaway script, because that reports every invalid pair as the
            // user typed it.
            self.overrides
                .apply_to_script(&mut Script::default(), &"what-if")?;
        }

        let invalid = |error: InvalidParameter| Error::Input(format!("--set {error}"));
        let cluster = what_if::cluster(&query).map_err(invalid)?;
        let text = Text::english();
        for warning in words::warnings(&text, &cluster) {
            terminal::warn(&format!("warning: {warning}"));
        }

        let mut progress = ProgressLine::start();
        // Iterating runs the searches. Each item is the report so far, and the last is complete.
        let reports = WhatIf::new(query.clone(), self.states).map_err(invalid)?;
        let reports = reports.inspect(move |report| {
            let states: u64 = report
                .loss_report
                .checks
                .iter()
                .map(|check| check.states)
                .sum();
            progress.update(&format!("Searching: {states} states"));
        });
        let report = reports.last().unwrap_or_default();

        let rows = report
            .rows
            .iter()
            .filter_map(|row| RowText::new(&text, &cluster, row));
        let table = FinishedTable {
            rows: rows.collect(),
            text,
            query,
            cluster,
            report,
        };
        if self.json {
            terminal::print_json(&table.to_json())
        } else {
            terminal::print(&(table.text_lines().join("\n") + "\n"))
        }
    }
}

impl FinishedTable {
    fn text_lines(&self) -> Vec<String> {
        let text = &self.text;
        let mut lines = vec![text.sentences([
            say!(text, WhatIfCanItLose),
            words::headline(text, &self.cluster, &self.report),
        ])];
        lines.extend(words::describe_critical_zones(
            text,
            &self.cluster,
            &self.report,
        ));
        lines.extend([
            String::new(),
            words::describe_settings(text, &self.query, &self.cluster),
            words::describe_defaults(text, &self.query, &self.cluster),
            String::new(),
        ]);

        for row in &self.rows {
            lines.extend(self.row_lines(row));
            lines.push(String::new());
        }

        let advice = self.report.advice.iter();
        for advice in advice.filter_map(|advice| words::describe_advice(text, &self.query, advice))
        {
            lines.push(advice.goal);
            lines.extend(advice.states.iter().map(|state| format!("  - {state}")));
            lines.extend([advice.costs, advice.guidance, String::new()]);
        }
        lines.extend(words::describe_no_fix(text, &self.report));
        lines.extend(self.caveats());
        lines
    }

    fn row_lines(&self, row: &RowText) -> Vec<String> {
        let text = &self.text;
        let incident = words::incident_name(text, row.incident);
        let help = words::incident_help(text, &self.cluster, row.incident);
        let mut lines = vec![format!("{incident}. {help}")];

        for (name, cell) in [
            (say!(text, AnswerData), &row.data(text, &self.report)),
            (say!(text, AnswerWrites), &row.writes),
            (say!(text, AnswerReads), &row.reads),
        ] {
            lines.push(format!("  {name:<7} {}", format_cell(cell)));
        }
        lines.extend(self.row_notes(row).iter().map(|note| format!("  {note}")));
        lines
    }

    fn row_notes(&self, row: &RowText) -> Vec<String> {
        let timeouts = Some(row.timeouts.clone()).filter(|words| !words.is_empty());
        let notes = row.notes(&self.text, &self.report).into_iter();
        timeouts
            .into_iter()
            .chain(notes.map(|note| note.text))
            .collect()
    }

    fn caveats(&self) -> Vec<String> {
        let loss_report = &self.report.loss_report;
        let mut caveats = words::caveats(&self.text, &self.cluster, &self.rows, loss_report);
        if !loss_report.unacknowledged {
            caveats.push(loss_words::describe_bounds(&self.text));
        }
        caveats
    }

    fn to_json(&self) -> Value {
        let FinishedTable {
            text,
            query,
            cluster,
            ..
        } = self;
        let rows = self.report.rows.iter().zip(&self.rows);
        let failures: Vec<_> = rows
            .map(|(row, words)| self.failure_json(row, words))
            .collect();

        json!({
            "headline": words::headline(text, cluster, &self.report),
            "settings": text.sentences([
                words::describe_settings(text, query, cluster),
                words::describe_defaults(text, query, cluster),
            ]),
            "warnings": words::warnings(text, cluster),
            "failures": failures,
            "advice": self.advice_json(),
            "notes": self.caveats(),
        })
    }

    /// Programs look advice up by its `failure`, so a change with two goals is listed under each.
    fn advice_json(&self) -> Vec<Value> {
        let text = &self.text;
        let entry = |advice: &Advice, failure, problem| {
            let change: Value = advice.change.pairs().collect();
            let words = words::describe_advice(text, &self.query, advice);
            json!({
                "failure": failure,
                "problem": problem,
                "also_prevents_outage": advice.also_prevents_outage,
                "change": change,
                "text": words.map(|words| words.paragraph(text)),
            })
        };

        let mut entries = Vec::new();
        for advice in &self.report.advice {
            entries.push(entry(advice, advice.incident, advice.problem));
            if let Some(failure) = advice.also_prevents_outage {
                entries.push(entry(advice, failure, AdviceGoal::Outage));
            }
        }
        entries
    }

    fn failure_json(&self, row: &WhatIfRow, words: &RowText) -> Value {
        let search = self
            .report
            .search_deciding_loss(row.incident)
            .map(|search| search_json(&self.text, search));
        let lagging = row.lagging.as_ref().map(lagging_json);
        let answer = |script: &str| Some(AnswerJson::from(&SimulatedRun::of(script)?.answer));
        let run = |script: &str| json!({ "answer": answer(script), "scenario": script });
        let depends_on_client: Vec<_> = [("writes", &words.writes), ("reads", &words.reads)]
            .into_iter()
            .filter_map(|(name, cell)| cell.depends_on_client.then_some(name))
            .collect();

        json!({
            "failure": row.incident,
            "answer": answer(&row.script),
            "scenario": row.script,
            "worst_writes": row.worst_script_for(Part::Writes).map(run),
            "worst_reads": row.worst_script_for(Part::Reads).map(run),
            "depends_on_client": depends_on_client,
            "search": search,
            "lagging": lagging,
            "silent": row.unreachable.as_deref().map(run),
            "notes": self.row_notes(words),
        })
    }
}

fn search_json(text: &Text, search: &SearchReport) -> Value {
    let (result, scenario) = match &search.outcome {
        Some(Outcome::Safe) => ("holds", None),
        Some(Outcome::Violated { script, .. }) => ("violated", script.as_ref()),
        Some(Outcome::NothingAcknowledged) => ("nothing_acknowledged", None),
        _ => ("unknown", None),
    };
    let condition = loss_words::describe_condition(text, search);
    json!({ "result": result, "scenario": scenario, "condition": condition })
}

fn lagging_json(lagging: &LaggingOutcome) -> Value {
    let result = match lagging {
        LaggingOutcome::Spread => "two_zones",
        LaggingOutcome::Offline(_) => "offline",
        LaggingOutcome::Lost(_) => "lost",
    };
    json!({ "result": result, "scenario": lagging.script() })
}

fn format_cell(cell: &CellText) -> String {
    match cell.note.as_str() {
        "" => cell.value.clone(),
        note => format!("{} ({note})", cell.value),
    }
}
