//! Draws an [`OutcomeTable`], which compares the results of several runs, for an exported picture.

use super::answer::severity_classes;
use super::flow::TextFlow;
use super::{Figure, TextStyle};
use crate::outcomes::{OutcomeCell, OutcomeHeading, OutcomeTable, split_at_sets};

const GAP: u32 = 3;
const PADDING: u32 = 5;
/// In a narrower table, a row's heading goes above its cells instead of beside them.
const MIN_WIDTH_FOR_HEADING_COLUMN: u32 = 560;
/// The width of the column of row headings, relative to the widths in `OutcomeTable::columns`.
const HEADING_COLUMN_WEIGHT: u32 = 38;
/// The least share of the table's width that the column of row headings takes.
const MIN_HEADING_COLUMN_PERCENT: u32 = 30;

pub fn draw_outcome_table(table: &OutcomeTable, width: u32) -> Figure {
    let columns = Columns::new(table, width);

    let style = if table.is_grid {
        TextStyle::STRONG
    } else {
        TextStyle::BODY
    };
    let headings =
        table
            .columns
            .iter()
            .zip(columns.content_widths())
            .map(|((heading, _), width)| Cell {
                background: None,
                content: draw_heading(style, heading, width),
            });
    let mut rows = vec![columns.draw_row(Figure::default(), headings.collect())];

    let (heading_width, gap) = if columns.has_heading_column() {
        (columns.left - 2 * PADDING, GAP)
    } else {
        (width, 2 * GAP)
    };
    for (heading, cells) in &table.rows {
        let heading = draw_heading(TextStyle::STRONG, heading, heading_width);
        let cells = cells
            .iter()
            .zip(columns.content_widths())
            .map(|(cell, width)| draw_cell(cell, width));
        rows.push(columns.draw_row(heading, cells.collect()));
    }
    Figure::column(gap, rows)
}

struct Cell {
    /// The CSS class of the background.
    background: Option<&'static str>,
    content: Figure,
}

/// The horizontal layout of a table, in px.
struct Columns {
    table_width: u32,
    /// The width of the column of row headings, or zero if they go above the cells.
    left: u32,
    widths: Vec<u32>,
}

impl Columns {
    fn new(table: &OutcomeTable, width: u32) -> Columns {
        let weights = || table.columns.iter().map(|(_, weight)| weight);
        let total: u32 = weights().sum();
        let left = if width >= MIN_WIDTH_FOR_HEADING_COLUMN {
            let percent = 100 * HEADING_COLUMN_WEIGHT / (HEADING_COLUMN_WEIGHT + total);
            width * percent.max(MIN_HEADING_COLUMN_PERCENT) / 100
        } else {
            0
        };

        let available = width + GAP - left - table.columns.len() as u32 * GAP;
        Columns {
            table_width: width,
            left,
            widths: weights().map(|weight| available * weight / total).collect(),
        }
    }

    fn has_heading_column(&self) -> bool {
        self.left > 0
    }

    fn content_widths(&self) -> impl Iterator<Item = u32> {
        self.widths.iter().map(|width| width - 2 * PADDING)
    }

    fn draw_row(&self, heading: Figure, cells: Vec<Cell>) -> Figure {
        let mut row = Figure::default();
        let (top, min_height) = if self.has_heading_column() {
            row.place(&heading, 0, PADDING);
            (0, heading.height)
        } else {
            row.place(&heading, 0, 0);
            (heading.height, 0)
        };
        let heights = cells.iter().map(|cell| cell.content.height);
        let height = heights.fold(min_height, u32::max) + 2 * PADDING;

        let mut x = self.left;
        for (cell, &width) in cells.iter().zip(&self.widths) {
            if let Some(class) = cell.background {
                row.rect(class, [x, top, width, height], 5);
            }
            row.place(&cell.content, x + PADDING, top + PADDING);
            x += width + GAP;
        }
        Figure {
            width: self.table_width,
            height: top + height,
            ..row
        }
    }
}

fn draw_heading(style: TextStyle, heading: &OutcomeHeading, width: u32) -> Figure {
    let mut flow = TextFlow::new(width);
    let words: Vec<_> = heading.label.split_ascii_whitespace().collect();
    flow.push(style, &words.join(" "));
    flow.push(
        TextStyle::chip("mark mark-info"),
        &with_unbroken_sets(&heading.isr),
    );

    let settings = Figure::paragraph(TextStyle::new("x-ink", 12, false), &heading.settings, width);
    Figure::column(0, [flow.finish(), settings])
}

fn draw_cell(cell: &OutcomeCell, width: u32) -> Cell {
    let classes = severity_classes(cell.severity);
    let value = Figure::paragraph(TextStyle::new(classes.value, 12, true), &cell.value, width);
    let notes = cell
        .notes
        .iter()
        .map(|note| Figure::paragraph(TextStyle::BODY, &with_unbroken_sets(note), width));
    let lines = [value].into_iter().chain(notes);
    Cell {
        background: Some(classes.background),
        content: Figure::column(0, lines),
    }
}

fn with_unbroken_sets(words: &str) -> String {
    let pieces = split_at_sets(words);
    pieces
        .map(|(text, set)| text.to_owned() + &set.replace(' ', "\u{a0}"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_isr_wraps_only_between_its_sets() {
        let heading = OutcomeHeading {
            isr: "ISR {1, 2, 3} → {1} → {1, 2} (down)".to_owned(),
            ..OutcomeHeading::default()
        };
        for width in 80..300 {
            let markup = draw_heading(TextStyle::STRONG, &heading, width).markup;
            for line in markup.split("</text>") {
                assert_eq!(
                    line.matches('{').count(),
                    line.matches('}').count(),
                    "{line}"
                );
            }
        }
    }
}
