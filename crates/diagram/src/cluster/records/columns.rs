//! Gives each record its place in a row. The stage folds old records that are alike, so that the
//! newest keep a mark each.

use std::ops::Range;

use super::RecordRows;

/// The number of columns that a folded block takes.
const BLOCK_COLUMNS: u64 = 3;

/// The blocks of folded records, oldest first. Every other record takes one column.
#[derive(Default)]
pub(super) struct Columns(Vec<Range<u64>>);

impl Columns {
    /// Folds the oldest neighbours that look the same in every row, until `rows` fit their columns
    /// or nothing is left to fold.
    pub fn folded(rows: &RecordRows) -> Columns {
        let mut edges = vec![1, rows.sent + 1];
        for (_, row) in &rows.rows {
            let spans = row.spans.iter().chain(&row.extra_marks);
            let ranges = spans.map(|span| &span.records).chain(&row.lacked);
            edges.extend(ranges.flat_map(|range| [range.start, range.end]));
            edges.extend(row.hw_column.map(|column| column + 1));
        }
        edges.sort_unstable();

        let mut excess = rows.sent.saturating_sub(rows.context.columns);
        let mut blocks = Vec::new();
        for [start, end] in edges.array_windows() {
            let saved = (end - start).saturating_sub(BLOCK_COLUMNS).min(excess);
            if saved > 0 {
                blocks.push(*start..start + BLOCK_COLUMNS + saved);
                excess -= saved;
            }
        }
        Columns(blocks)
    }

    /// The number of columns to the left of `record`.
    pub fn before(&self, record: u64) -> f64 {
        let saved = self.0.iter().map(|block| {
            let length = (block.end - block.start) as f64;
            let passed = (record.clamp(block.start, block.end) - block.start) as f64;
            passed * (1.0 - BLOCK_COLUMNS as f64 / length)
        });
        record.saturating_sub(1) as f64 - saved.sum::<f64>()
    }

    /// Splits `records` into what gets one mark each: a block, or a single record.
    pub fn pieces(&self, records: &Range<u64>) -> impl Iterator<Item = Range<u64>> {
        let (mut next, end) = (records.start, records.end);
        std::iter::from_fn(move || {
            let block = self.0.iter().find(|block| block.contains(&next));
            let piece = next..block.map_or(next + 1, |block| block.end).min(end);
            next = piece.end;
            (!piece.is_empty()).then_some(piece)
        })
    }
}
