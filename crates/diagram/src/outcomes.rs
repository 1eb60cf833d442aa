//! A table of outcomes as text. The page lays it out with CSS, and export writes it as SVG.

use highwater_i18n::answer::Severity;

/// The answers of a few runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// Whether each cell is a run. Otherwise each row is, with a column for each part of its answer.
    pub is_grid: bool,
    /// Each column's heading and relative width.
    pub columns: Vec<(Heading, u32)>,
    /// Each row's heading and cells.
    pub rows: Vec<(Heading, Vec<Cell>)>,
    /// A sentence with the parts of the answer that are alike in every run. May be empty.
    pub common: String,
}

/// The heading of a row or column.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Heading {
    /// Its name.
    pub label: String,
    /// Its settings, if the name does not give them. May be empty.
    pub settings: String,
    /// The ISR that all its runs have, such as "ISR {1, 2}". May be empty.
    pub isr: String,
}

/// One or more parts of a run's answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cell {
    /// The index of the run.
    pub run: usize,
    /// The result.
    pub value: String,
    /// Further lines.
    pub notes: Vec<String>,
    /// The severity that colours the cell.
    pub severity: Severity,
}
