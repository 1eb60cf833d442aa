//! Draws the Steps view (a table of a run's changes) as SVG, for an exported picture.
//!
//! A *lane* is the column of the producer, a broker or the consumer. The *story* is the "What
//! happens" column. A *side* is one of the compared runs.

use std::fmt::Write;

use highwater_core::kafka::ids::Millis;
use highwater_i18n::{Text, say};

use super::flow::{LINE_HEIGHT, TextFlow, TextStyle};
use super::{Figure, draw_legend};
use crate::marks::{Fill, Line};
use crate::side::Side;
use crate::steps::{Label, RunCells, Steps, StepsHeading, StepsRow, StepsSection, Tone};
use crate::view::Panel;

const TIME_COLUMN_WIDTH: u32 = 72;
/// If the columns do not fit at this width, the picture is widened.
const MIN_BROKER_COLUMN_WIDTH: u32 = 64;
/// The width needed by each broker's column before the table gets a separate "What happens" column
/// or shows runs A and B side by side.
const PREFERRED_BROKER_COLUMN_WIDTH: u32 = 96;
/// Columns divide the table's width in proportion to their weights.
const BROKER_COLUMN_WEIGHT: u32 = 4;
const CLIENT_COLUMN_WEIGHT: u32 = 5;
const STORY_COLUMN_WEIGHT: u32 = 6;
/// The space reserved for the vertical status line at the left edge of a table column.
const INDENT: u32 = 12;
const GAP: u32 = 4;
const PANEL_CORNER_RADIUS: u32 = 6;
const LABEL_CORNER_RADIUS: u32 = 4;

/// The SVG definition of the hatching for [`Fill::Stalled`] and [`Fill::StalledLag`] cells.
pub(super) const HATCH_PATTERN: &str = r#"<defs><pattern id="hw-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="x-hatch" d="M3 0V6"/></pattern></defs>"#;

/// The row and the record that a picture of the Steps view emphasizes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Highlight {
    /// The playhead's time. The picture highlights the timestamp of the last row at or before this
    /// time.
    pub playhead: Option<Millis>,
    /// The number of the record (1 for m1) whose labels get a coloured background.
    pub record: Option<u64>,
}

/// Draws `steps` with its legend. The figure is wider than `width` only if the lanes cannot fit.
pub fn draw_steps(text: &Text, steps: &Steps, highlight: Highlight, width: u32) -> Figure {
    let current = highlight.playhead.and_then(|at| steps.row_at(at));
    let highlight = Highlight {
        playhead: current.map(|row| row.at),
        ..highlight
    };

    let mut tables = Vec::new();
    for section in &steps.sections {
        let sides: Vec<Side> = Side::of_runs(section.headings.len()).collect();
        let total_weight: u32 = section.headings.iter().flat_map(column_weights).sum();
        let widest = section
            .headings
            .iter()
            .map(|heading| column_weights(heading).sum::<u32>())
            .max();

        // If the picture is too narrow for a column of times, each time goes on a line above its
        // row.
        let has_times = TIME_COLUMN_WIDTH
            + widest.unwrap_or(0) * MIN_BROKER_COLUMN_WIDTH / BROKER_COLUMN_WEIGHT
            <= width;
        let left = if has_times { TIME_COLUMN_WIDTH } else { 0 };

        let available = width - left;
        // Whether a broker's share of `available` reaches its preferred width, cross-multiplied.
        let side_by_side =
            available * BROKER_COLUMN_WEIGHT >= total_weight * PREFERRED_BROKER_COLUMN_WIDTH;
        for sides in sides.chunks(if side_by_side { 2 } else { 1 }) {
            tables.push(TableLayout::new(section, sides, left, available, highlight).draw(text));
        }
    }
    tables.push(draw_legend(&steps.legend(text), width));

    let mut figure = Figure::column(3 * GAP, tables);
    figure.markup.push_str(HATCH_PATTERN);
    figure.width = figure.width.max(width);
    figure
}

fn column_weights(heading: &StepsHeading) -> impl Iterator<Item = u32> {
    heading.panels.iter().flat_map(|panel| {
        // The lanes of the `Lag` panel are the brokers.
        let weight = if panel.panel == Panel::Lag {
            BROKER_COLUMN_WEIGHT
        } else {
            CLIENT_COLUMN_WEIGHT
        };
        std::iter::repeat_n(weight, panel.lanes.len())
    })
}

/// The column positions of one run's part of the table.
struct Columns {
    side: Side,
    left: u32,
    /// The left edge of each producer, broker or consumer column, then the right edge of the last.
    edges: Vec<u32>,
}

impl Columns {
    fn new(heading: &StepsHeading, side: Side, left: u32, width: u32) -> Columns {
        let lanes_weight: u32 = column_weights(heading).sum();
        // Whether the brokers keep their preferred width beside a story column.
        let has_story = width * BROKER_COLUMN_WEIGHT
            >= (lanes_weight + STORY_COLUMN_WEIGHT) * PREFERRED_BROKER_COLUMN_WIDTH;
        let story_weight = if has_story { STORY_COLUMN_WEIGHT } else { 0 };
        let width = width.max(lanes_weight * MIN_BROKER_COLUMN_WIDTH / BROKER_COLUMN_WEIGHT);

        let mut used = 0;
        let edges = [story_weight]
            .into_iter()
            .chain(column_weights(heading))
            .map(|weight| {
                used += weight;
                left + width * used / (lanes_weight + story_weight).max(1)
            });
        Columns {
            side,
            left,
            edges: edges.collect(),
        }
    }

    fn right(&self) -> u32 {
        self.edges.last().copied().unwrap_or(self.left)
    }

    /// The text width of the "What happens" column, if there is one.
    fn story_width(&self) -> Option<u32> {
        (self.edges[0] - self.left).checked_sub(GAP)
    }

    /// The left edge and the width of each producer, broker or consumer column.
    fn lanes(&self) -> impl Iterator<Item = (u32, u32)> {
        self.edges
            .windows(2)
            .map(|edges| (edges[0], edges[1] - edges[0] - GAP))
    }
}

/// The table being drawn, with the rows of one run or of two runs side by side.
struct TableLayout<'a> {
    section: &'a StepsSection,
    runs: Vec<Columns>,
    width: u32,
    highlight: Highlight,
}

impl<'a> TableLayout<'a> {
    fn new(
        section: &'a StepsSection,
        sides: &[Side],
        left: u32,
        available: u32,
        highlight: Highlight,
    ) -> Self {
        let mut runs = Vec::new();
        let mut width = left;
        for &side in sides {
            let columns = Columns::new(
                &section.headings[side],
                side,
                width,
                available / sides.len() as u32,
            );
            width = columns.right();
            runs.push(columns);
        }
        TableLayout {
            section,
            runs,
            width,
            highlight,
        }
    }

    fn draw(&self, text: &Text) -> Figure {
        let (mut names, mut titles, mut subtitles) = <(Figure, Figure, Figure)>::default();
        // The x and width of each timeline's background, whose height is not known yet.
        let mut panels = Vec::new();
        for columns in &self.runs {
            let (heading, left) = (&self.section.headings[columns.side], columns.left);
            names.place(
                &Figure::paragraph(TextStyle::TITLE, &heading.run, columns.right() - left),
                left,
                0,
            );
            if let Some(width) = columns.story_width() {
                titles.place(
                    &Figure::paragraph(TextStyle::STRONG, &say!(text, TimelineStory), width),
                    left,
                    GAP,
                );
            }

            let mut first = 0;
            for panel in &heading.panels {
                let x = columns.edges[first];
                first += panel.lanes.len();
                let width = columns.edges[first] - x - GAP;
                titles.place(
                    &Figure::paragraph(TextStyle::STRONG, &panel.title, width - GAP),
                    x + GAP,
                    GAP,
                );
                panels.push((x, width));
            }

            let lanes = heading.panels.iter().flat_map(|panel| &panel.lanes);
            for (name, (x, width)) in lanes.zip(columns.lanes()) {
                subtitles.place(
                    &Figure::paragraph(TextStyle::NOTE, name, width - GAP),
                    x + GAP,
                    0,
                );
            }
        }
        subtitles.height += GAP;

        let rows = self
            .section
            .rows
            .iter()
            .flat_map(|row| [self.draw_idle_gap(row), self.draw_row(row)]);
        let content = Figure::column(0, [titles, subtitles].into_iter().chain(rows));

        let mut table = Figure::blank(self.width, content.height + GAP);
        for (x, width) in panels {
            table.rect("x-panel", [x, 0, width, table.height], PANEL_CORNER_RADIUS);
        }
        table.place(&content, 0, 0);
        Figure::column(GAP, [names, table])
    }

    /// Draws the label of the long idle period before `row`. Returns an empty figure if there is
    /// none.
    fn draw_idle_gap(&self, row: &StepsRow) -> Figure {
        let mut figure = Figure::default();
        if let Some(gap) = &row.gap {
            let label = Figure::paragraph(
                TextStyle::NOTE,
                &gap.text,
                self.width - TIME_COLUMN_WIDTH - GAP,
            );
            figure.rect(
                "x-gap",
                [0, 1, self.width - GAP, label.height],
                LABEL_CORNER_RADIUS,
            );
            figure.place(&label, TIME_COLUMN_WIDTH, 1);
            figure.height += 2;
        }
        figure
    }

    fn draw_row(&self, row: &StepsRow) -> Figure {
        // If there is no room for a "What happens" column, draw its text above the row's cells.
        let (mut above, mut content) = <(Figure, Figure)>::default();
        for columns in &self.runs {
            let RunCells { story, cells } = &row.sides[columns.side];
            match columns.story_width() {
                Some(width) => content.place(&self.draw_labels(story, width), columns.left, 0),
                None => {
                    let left = columns.left.max(TIME_COLUMN_WIDTH);
                    above.place(
                        &self.draw_labels(story, columns.right().saturating_sub(left + GAP)),
                        left,
                        0,
                    );
                }
            }
            for (cell, (x, width)) in cells.iter().zip(columns.lanes()) {
                content.place(
                    &self.draw_labels(&cell.labels, width - INDENT),
                    x + INDENT,
                    0,
                );
            }
        }
        // Without a column of times, the row's time needs a line above the cells.
        if self
            .runs
            .iter()
            .any(|columns| columns.left < TIME_COLUMN_WIDTH)
        {
            above.height = above.height.max(LINE_HEIGHT);
        }

        let top = above.height;
        let bottom = (above.height + content.height).max(LINE_HEIGHT) + 2;
        let mut figure = Figure::blank(0, bottom);
        if top > 0 {
            figure.rect("x-paper", [0, 0, self.width, top], 0);
        }
        self.draw_cell_backgrounds(&mut figure, row, top, bottom);

        let is_current = self.highlight.playhead == Some(row.at);
        let style = if is_current {
            TextStyle::chip("mark mark-strong")
        } else {
            TextStyle::NOTE
        };
        figure.place(
            &Figure::paragraph(style, &row.time(), TIME_COLUMN_WIDTH - 2),
            0,
            0,
        );
        figure.place(&above, 0, 0);
        figure.place(&content, 0, top);
        figure
    }

    fn draw_cell_backgrounds(&self, figure: &mut Figure, row: &StepsRow, top: u32, bottom: u32) {
        for columns in &self.runs {
            for (cell, (x, width)) in row.sides[columns.side].cells.iter().zip(columns.lanes()) {
                draw_cell_background(figure, cell.line, cell.fill, [x, top, width, bottom - top]);
            }
        }
    }

    fn draw_labels(&self, labels: &[Label], width: u32) -> Figure {
        let draw = |label: &Label| {
            let mut flow = TextFlow::new(width);
            flow.push(tone_style(label.tone), &label.strong);
            flow.push(TextStyle::BODY, &label.rest);

            let content = flow.finish();
            let mut figure = Figure::default();
            if let (Some(records), Some(selected)) = (label.records, self.highlight.record)
                && records.contains(selected)
            {
                figure.rect(
                    "x-selected",
                    [0, 0, width, content.height],
                    LABEL_CORNER_RADIUS,
                );
            }
            figure.place(&content, 0, 0);
            figure
        };
        Figure::column(0, labels.iter().map(draw))
    }
}

pub(super) fn tone_style(tone: Tone) -> TextStyle {
    match (tone.box_class(), tone) {
        (Some(class), _) => TextStyle::chip(class),
        (None, Tone::Quiet) => TextStyle::NOTE,
        (None, Tone::Wait | Tone::Error) => TextStyle::new("x-amber", 12, false),
        (None, Tone::Severe) => TextStyle::new("x-bad", 12, true),
        (None, _) => TextStyle::STRONG,
    }
}

/// Draws the fill and the vertical line of a cell.
pub(super) fn draw_cell_background(
    figure: &mut Figure,
    line: Option<Line>,
    fill: Option<Fill>,
    [x, y, width, height]: [u32; 4],
) {
    let fills: &[&str] = match fill {
        None => &[],
        Some(Fill::Lag) => &["x-lag"],
        Some(Fill::Down) => &["x-down"],
        Some(Fill::Stalled) => &["x-stalled"],
        Some(Fill::StalledLag) => &["x-lag", "x-stalled"],
    };
    for class in fills {
        figure.rect(class, [x + GAP, y, width - GAP, height], 0);
    }

    let (class, top, bottom) = match line {
        None => return,
        Some(Line::Leader) => ("x-leads", 0, height),
        Some(Line::InSync) => ("x-in-sync", 0, height),
        Some(Line::OutOfSync) => ("x-out-of-sync", 0, height),
        Some(Line::Outage) => ("x-stopped", 0, height),
        Some(Line::WaitStart) => ("x-wait", GAP.min(height), height),
        Some(Line::Wait) => ("x-wait", 0, height),
        Some(Line::WaitEnd) => ("x-wait", 0, (LINE_HEIGHT - GAP).min(height)),
    };
    let _ = write!(
        figure.markup,
        r#"<path class="{class}" d="M{} {}V{}"/>"#,
        x + GAP + 1,
        y + top,
        y + bottom
    );
}
