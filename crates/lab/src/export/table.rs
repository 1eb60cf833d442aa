//! Draws a table of outcomes for an exported picture.

use highwater_diagram::part::Parts;
use highwater_diagram::picture::{self, Figure, TextStyle};
use highwater_i18n::answer::{self, Part, Severity};
use highwater_i18n::{Text, say};

use crate::session::Session;
use crate::session::outcomes::Outcomes;

/// Draws a table of outcomes. Also returns a sentence for each run, for screen readers.
pub fn draw(text: &Text, outcomes: &Outcomes, parts: Parts, width: u32) -> (Figure, Vec<String>) {
    let table = outcomes.table(text, parts);
    let blocks = [
        picture::draw_outcome_table(&table, width),
        Figure::paragraph(TextStyle::BODY, &table.common, width),
    ];
    let runs = outcomes.labels(text).into_iter().zip(&outcomes.runs);
    let sentences = runs.map(|(label, run)| describe_run(text, &label, run));
    (Figure::column(4, blocks), sentences.collect())
}

/// Describes one run for screen readers, as "{label}: {what happened to the data}; {any other
/// problems}."
fn describe_run(text: &Text, label: &str, run: &Session) -> String {
    let [data, others @ ..] =
        Part::ALL.map(|part| answer::format_table_cell(text, run.result().answer(), part));
    let warnings = others.iter().filter(|p| p.severity >= Severity::Warning);
    let lines = warnings.map(|part| part.line(text));
    let parts: Vec<String> = [data.value].into_iter().chain(lines).collect();
    let sentence = say!(text, AnswerLine, name = label, value = parts.join("; "));
    say!(text, FullStop, sentence)
}
