//! Draws a table of outcomes for an exported picture.

use highwater_diagram::figure::{self, Figure, Outcome, TextStyle};
use highwater_i18n::answer::{Part, Severity};
use highwater_i18n::{Text, say};

use crate::session::outcomes::{Row, Table};

/// Draws the rows. Also returns a sentence for each, for screen readers.
pub fn figure(text: &Text, rows: &[Row], hide: &[String], width: u32) -> (Figure, Vec<String>) {
    let table = Table::new(text, rows, hide);
    let outcome = |row: &Row| Outcome {
        label: row.label(text),
        isr: row.isr(text),
        cells: table.cells(text, row),
    };
    let outcomes: Vec<_> = rows.iter().map(outcome).collect();
    let blocks = [
        figure::outcomes(&table.columns, &outcomes, width),
        Figure::paragraph(TextStyle::BODY, &table.common, width),
    ];
    (
        Figure::column(4, blocks),
        rows.iter().map(|row| describe(text, row)).collect(),
    )
}

/// The row's label, its Data part, and each other part that is a warning.
fn describe(text: &Text, row: &Row) -> String {
    let [data, others @ ..] = Part::ALL.map(|part| row.cell(text, part));
    let warnings = others.iter().filter(|p| p.severity >= Severity::Warning);
    let lines = warnings.map(|part| say!(text, AnswerLine, name = part.name, value = part.value));
    let parts: Vec<String> = [data.value].into_iter().chain(lines).collect();
    let sentence = say!(
        text,
        AnswerLine,
        name = row.label(text),
        value = parts.join("; ")
    );
    say!(text, FullStop, sentence = sentence)
}
