//! The text of a table that compares the results of several runs. The page lays it out with CSS,
//! and export writes it as SVG.

use highwater_i18n::answer::Severity;

/// A table that compares the results of a few runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeTable {
    /// True if each cell is a separate run. False if each row is one run, with columns such as
    /// data, writes and reads.
    pub is_grid: bool,
    /// Each column's heading and relative width.
    pub columns: Vec<(OutcomeHeading, u32)>,
    pub rows: Vec<(OutcomeHeading, Vec<OutcomeCell>)>,
    /// A sentence below the table with the results that all runs share. Empty if they share none,
    /// or if no result differs.
    pub common: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OutcomeHeading {
    /// The author's label, or a description of the run or of the column's content.
    pub label: String,
    /// The settings in which the row or column differs from others, except those that `label`
    /// states.
    pub settings: String,
    /// The ISR history, such as "ISR {1, 2} → {1}". A table shows it in only one place: the row
    /// headings, the column headings or the cells. It is empty elsewhere.
    pub isr: String,
}

/// A cell of an [`OutcomeTable`], which shows one or more aspects of a run's result, such as data
/// loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeCell {
    /// The position of the cell's run among the table's runs, counted row by row.
    pub run: usize,
    /// The main text, such as "nothing lost".
    pub value: String,
    /// Smaller lines of text below the value.
    pub notes: Vec<String>,
    /// Determines the cell's colour.
    pub severity: Severity,
}

/// Splits `words` into pairs of ordinary text and the set after it, such as `{1, 2}`, which must
/// not be broken across lines. The last pair may have no set.
pub fn split_at_sets(words: &str) -> impl Iterator<Item = (&str, &str)> {
    let pieces = words.split_inclusive('}');
    pieces.map(|piece| piece.split_at(piece.find('{').unwrap_or(piece.len())))
}
