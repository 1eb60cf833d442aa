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

pub fn draw_outcome_table(table: &OutcomeTable, width: u32) -> Figure {
    let shares = || table.columns.iter().map(|(_, share)| share);
    let total: u32 = shares().sum();
    let label_percent = (100 * HEADING_COLUMN_WEIGHT / (HEADING_COLUMN_WEIGHT + total)).max(30);
    let left = if width >= MIN_WIDTH_FOR_HEADING_COLUMN {
        width * label_percent / 100
    } else {
        0
    };
    let available = width + GAP - left - table.columns.len() as u32 * GAP;
    let widths: Vec<u32> = shares().map(|share| available * share / total).collect();
    // Lays out one table row. Each cell is a pair of its background's CSS class, if any, and its content.
    let line = |label: Figure, cells: Vec<(Option<&str>, Figure)>| {
        let (top, beside) = if left > 0 {
            (0, label.height)
        } else {
            (label.height, 0)
        };
        let heights = cells.iter().map(|(_, cell)| cell.height);
        let height = heights.fold(beside, u32::max) + 2 * PADDING;
        let (mut line, mut x) = (Figure::default(), left);
        line.place(&label, 0, if left > 0 { PADDING } else { 0 });
        for ((class, cell), &width) in cells.iter().zip(&widths) {
            if let Some(class) = class {
                line.rect(class, [x, top, width, height], 5);
            }
            line.place(cell, x + PADDING, top + PADDING);
            x += width + GAP;
        }
        Figure {
            width,
            height: top + height,
            ..line
        }
    };
    let inner = || widths.iter().map(|width| width - 2 * PADDING);
    let style = if table.is_grid {
        TextStyle::STRONG
    } else {
        TextStyle::BODY
    };
    let head = (table.columns.iter().zip(inner()))
        .map(|((words, _), width)| (None, draw_heading(style, words, width)));
    let rows = table.rows.iter().map(|(words, cells)| {
        let width = if left > 0 { left - 2 * PADDING } else { width };
        let cells = cells
            .iter()
            .zip(inner())
            .map(cell_class_and_content)
            .collect();
        line(draw_heading(TextStyle::STRONG, words, width), cells)
    });
    let gap = if left > 0 { GAP } else { 2 * GAP };
    Figure::column(
        gap,
        [line(Figure::default(), head.collect())]
            .into_iter()
            .chain(rows),
    )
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

fn cell_class_and_content((cell, width): (&OutcomeCell, u32)) -> (Option<&'static str>, Figure) {
    let (ground, ink) = severity_classes(cell.severity);
    let value = Figure::paragraph(TextStyle::new(ink, 12, true), &cell.value, width);
    let notes = (cell.notes.iter())
        .map(|note| Figure::paragraph(TextStyle::BODY, &with_unbroken_sets(note), width));
    let lines = [value].into_iter().chain(notes);
    (Some(ground), Figure::column(0, lines))
}

fn with_unbroken_sets(words: &str) -> String {
    let pieces = split_at_sets(words);
    (pieces.map(|(text, set)| text.to_owned() + &set.replace(' ', "\u{a0}"))).collect()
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
