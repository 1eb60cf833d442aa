//! Draws a table of runs, with parts of each answer.

use highwater_i18n::answer::{Part, PartText};

use super::answer::classes;
use super::flow::Flow;
use super::{Figure, TextStyle};

const GAP: u32 = 3;
const PADDING: u32 = 5;
/// Below this width, a run's label is above its cells.
const LABEL_BESIDE: u32 = 560;
const LABEL_SHARE: u32 = 38;
const SMALL: TextStyle = TextStyle::new("x-text", 11, false);

/// One run of a table.
pub struct Outcome {
    /// The run's name.
    pub label: String,
    /// Its ISR, such as "ISR {1, 2}".
    pub isr: String,
    /// A cell for each column.
    pub cells: Vec<PartText>,
}

/// The relative width of a part's column, on the page and in pictures.
pub fn share(part: Part) -> u32 {
    match part {
        Part::Data => 28,
        Part::Copies => 17,
        Part::Writes => 34,
        Part::Reads => 21,
    }
}

/// Draws a row for each run, under the headings of the columns.
pub fn outcomes(columns: &[(Part, String)], runs: &[Outcome], width: u32) -> Figure {
    let shares = || columns.iter().map(|(part, _)| share(*part));
    let label_percent = (100 * LABEL_SHARE / (LABEL_SHARE + shares().sum::<u32>())).max(30);
    let left = if width >= LABEL_BESIDE {
        width * label_percent / 100
    } else {
        0
    };
    let available = width + GAP - left - columns.len() as u32 * GAP;
    let widths: Vec<u32> = shares()
        .map(|share| available * share / shares().sum::<u32>())
        .collect();
    // Puts the label and the cells on one line, or on two. Each cell has a background class or none.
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
    let head = (columns.iter().zip(inner()))
        .map(|((_, name), width)| (None, Figure::paragraph(SMALL, name, width)));
    let rows = runs.iter().map(|run| {
        let label = label(run, if left > 0 { left - 2 * PADDING } else { width });
        line(label, run.cells.iter().zip(inner()).map(cell).collect())
    });
    let gap = if left > 0 { GAP } else { 2 * GAP };
    Figure::column(
        gap,
        [line(Figure::default(), head.collect())]
            .into_iter()
            .chain(rows),
    )
}

fn label(run: &Outcome, width: u32) -> Figure {
    let mut flow = Flow::new(width);
    let words: Vec<_> = run.label.split_ascii_whitespace().collect();
    flow.push(TextStyle::new("x-ink", 12, true), &words.join(" "));
    flow.push(TextStyle::chip("x-hw"), &run.isr);
    flow.finish()
}

fn cell((part, width): (&PartText, u32)) -> (Option<&'static str>, Figure) {
    let (ground, ink) = classes(part.severity);
    let lines = [
        Figure::paragraph(TextStyle::new(ink, 12, true), &part.value, width),
        Figure::paragraph(SMALL, &part.note, width),
    ];
    (Some(ground), Figure::column(0, lines))
}
