//! Draws labelled bars: the incidents above the charts, and the rows of a chart that has few sends.
//!
//! Incidents that do not fit the height are *folded*: left out, with a button that shows them. A
//! bar has one *piece* for each of its time intervals.

use std::fmt::Write;
use std::ops::Range;

use super::{ChartWriter, LINE_HEIGHT, ROW_HEIGHT, TextKind, text_width};
use crate::charts::incidents::LabelledBar;
use crate::charts::series::Chart;
use crate::charts::{ChartSize, PlotSize};

/// The height of a chart's row at [`PlotSize::Tight`].
const TIGHT_ROW_HEIGHT: i32 = 17;
/// The distance between the bars of two rows.
const ROW_GAP: i32 = 3;
/// The height of a bar that has its label above it.
const THIN_BAR: i32 = 4;
/// The least width of a row's bar, which keeps a very short wait visible.
const MIN_BAR_WIDTH: i32 = 4;
/// The width of the pointed tip at the end of a wait that has not ended.
const TIP_WIDTH: i32 = 6;
/// The distance between a label and the edge of its bar.
const LABEL_GAP: i32 = 6;
/// The room for the button that shows the folded incidents.
const FOLD_BUTTON_WIDTH: i32 = 108;

impl ChartWriter<'_> {
    /// Draws the incidents of run `side` and returns their bottom edge, which compared runs share.
    pub(super) fn draw_incidents(&mut self, side: usize, size: ChartSize) -> i32 {
        let sides = self.charts.sides.iter();
        let bars: Vec<_> = sides
            .map(|side| size.order_incidents(&side.incidents))
            .collect();
        let unfolded = bars
            .iter()
            .flat_map(|bars| self.place_incidents(bars, None));
        let all_rows = unfolded.map(|(_, row)| row + 1).max().unwrap_or(0);
        // The first row is never folded.
        let rows = (all_rows - size.folded_rows as i32).max(all_rows.min(1));

        let mut places = self.place_incidents(&bars[side], None);
        if places.iter().any(|(_, row)| *row >= rows) {
            // Some incidents are folded, so the last row must leave room for the button.
            places = self.place_incidents(&bars[side], Some(rows - 1));
        }

        for (bar, &(x, row)) in bars[side].iter().zip(&places) {
            let top = 2 + row * ROW_HEIGHT;
            self.write_text(TextKind::Plain, x, top + 12, &bar.label);
            let path = self.rectangles_path(&bar.intervals, top + LINE_HEIGHT, THIN_BAR);
            self.write_path("chart-bar", bar.class, &path);
        }

        self.drawing.folded_incidents = bars[side].len() - places.len();
        self.drawing.fold_top = (rows - 1).max(0) * ROW_HEIGHT;
        2 + rows * ROW_HEIGHT
    }

    /// Places the incidents in rows so that their labels and bars do not overlap. Returns each
    /// label's x and row. With a `last_row`, which also has the fold's button, it stops at the
    /// first incident that finds no place.
    fn place_incidents(&self, bars: &[&LabelledBar], last_row: Option<i32>) -> Vec<(i32, i32)> {
        let mut placed: Vec<(Range<i32>, i32)> = Vec::new();
        for bar in bars {
            let width = text_width(&bar.label);
            let start = bar.intervals.first().map_or(0, |(from, _)| self.x(*from));
            let end = bar.intervals.last().map_or(0, |(_, to)| self.x(*to));

            let place_in = |row| {
                let has_button = Some(row) == last_row;
                let room = self.width - i32::from(has_button) * FOLD_BUTTON_WIDTH;
                let left = start.min(room - width).max(0);
                let right = end.max(left + width) + 8;
                let is_taken = placed
                    .iter()
                    .any(|(other, line)| *line == row && other.start < right && left < other.end);
                (!is_taken && (width <= room || !has_button)).then_some((left..right, row))
            };
            match (0..=last_row.unwrap_or(i32::MAX)).find_map(place_in) {
                Some(place) => placed.push(place),
                None => break,
            }
        }

        placed.into_iter().map(|(x, row)| (x.start, row)).collect()
    }

    /// Draws a chart as labelled bars and returns its bottom edge. `peers` holds the same chart of
    /// each compared run.
    pub(super) fn draw_as_bars(&mut self, chart: &Chart, peers: &[&Chart], top: i32) -> i32 {
        let top = self.draw_heading(chart, peers, false, top);
        let count = peers.iter().map(|peer| peer.rows.len()).max().unwrap_or(0);
        let row_height = match self.plot_size {
            PlotSize::Tight => TIGHT_ROW_HEIGHT,
            _ => ROW_HEIGHT,
        };
        let bottom = top + count as i32 * row_height + 6;
        self.register_and_shade_plot(&chart.outages, top..bottom);

        for (index, row) in (0..).zip(&chart.rows) {
            self.draw_row(row, top + 4 + index * row_height, row_height - ROW_GAP);
        }
        self.draw_time_axis(bottom);
        bottom + self.time_axis_height()
    }

    /// Draws a bar with its label inside or beside it or, without room there, a thin bar under its
    /// label.
    fn draw_row(&mut self, row: &LabelledBar, top: i32, height: i32) {
        let pieces: Vec<_> = row
            .intervals
            .iter()
            .map(|&(from, to)| {
                let left = self.x(from);
                left..self.x(to).max(left + MIN_BAR_WIDTH)
            })
            .collect();
        let width = text_width(&row.label);
        let axis_start = self.drawing.axis.start;
        let labelled = pieces
            .get(row.labelled)
            .cloned()
            .unwrap_or(axis_start..axis_start);

        let Some(x) = self.place_label(&pieces, &labelled, width) else {
            let path = self.rectangles_path(&row.intervals, top + height - THIN_BAR + 1, THIN_BAR);
            self.write_path("chart-bar", row.class, &path);
            let x = labelled.start.min(self.width - width).max(0);
            return self.write_text(TextKind::Row, x, top + height - 7, &row.label);
        };

        self.draw_pieces(row, &pieces, top, height);
        self.write_text(TextKind::Row, x, top + height / 2 + 4, &row.label);
    }

    /// Draws the pieces of a row's bar: solid if narrow, and otherwise outlined.
    fn draw_pieces(&mut self, row: &LabelledBar, pieces: &[Range<i32>], top: i32, height: i32) {
        let (mut solid, mut outlined) = (String::new(), String::new());
        for piece in pieces {
            let (left, width) = (piece.start, piece.end - piece.start);
            let _ = if width <= TIP_WIDTH {
                write!(solid, "M{left} {top}h{width}v{height}h-{width}z")
            } else if row.is_open {
                let (side, half) = (width - TIP_WIDTH, height / 2);
                let tip = format!("l{TIP_WIDTH} {half}l-{TIP_WIDTH} {half}");
                write!(outlined, "M{left} {top}h{side}{tip}h-{side}z")
            } else {
                write!(outlined, "M{left} {top}h{width}v{height}h-{width}z")
            };
        }

        for (base_class, path) in [("chart-bar chart-outlined", outlined), ("chart-bar", solid)] {
            if !path.is_empty() {
                self.write_path(base_class, row.class, &path);
            }
        }
    }

    /// Finds the x of a label that is `width` wide: inside the piece that it describes
    /// (`labelled`), or else as close as possible after or before it. Returns `None` if the pieces
    /// leave no room.
    fn place_label(&self, pieces: &[Range<i32>], labelled: &Range<i32>, width: i32) -> Option<i32> {
        if labelled.start + width + 2 * LABEL_GAP <= labelled.end {
            return Some(labelled.start + LABEL_GAP);
        }

        let later = pieces.iter().filter(|piece| piece.start > labelled.start);
        let after = std::iter::once(labelled)
            .chain(later)
            .map(|piece| piece.end + LABEL_GAP);
        let earlier = pieces
            .iter()
            .rev()
            .filter(|piece| piece.start <= labelled.start);
        let before = earlier.map(|piece| piece.start - LABEL_GAP - width);

        after.chain(before).find(|&x| {
            let touches = |piece: &Range<i32>| piece.start <= x + width && x <= piece.end;
            0 <= x && x + width <= self.width && !pieces.iter().any(touches)
        })
    }
}
