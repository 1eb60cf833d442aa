//! Draws labelled bars: the incidents above a lesson's lanes, and the rows of a track with few sends.
//!
//! A bar has one *piece* for each of its time intervals.

use std::fmt::Write;
use std::ops::Range;

use super::layout::{INCIDENT_HEIGHT, Layout};
use super::text::{LINE_HEIGHT, Style};
use super::{ChartWriter, baseline, length, rectangle};
use crate::charts::Tracks;
use crate::charts::incidents::{INSTANT_CLASS, LabelledBar};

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

impl Layout<'_> {
    /// Places the incidents in rows so that their labels and bars do not overlap. Returns each
    /// label's x and row.
    pub(super) fn place_incidents(&self, bars: &[LabelledBar]) -> Vec<(i32, i32)> {
        let x = |at| self.axis.start + (self.charts.fraction(at) * self.axis.len() as f64) as i32;
        let mut placed: Vec<(Range<i32>, i32)> = Vec::new();
        for bar in bars {
            let width = Style::ROW.width(&bar.label);
            let start = bar.intervals.first().map_or(0, |(from, _)| x(*from));
            let end = bar.intervals.last().map_or(0, |(_, to)| x(*to));

            let left = start.min(self.width - width).max(0);
            let right = end.max(left + width) + 8;
            let mut row = 0;
            while placed
                .iter()
                .any(|(other, line)| *line == row && other.start < right && left < other.end)
            {
                row += 1;
            }
            placed.push((left..right, row));
        }

        placed.into_iter().map(|(x, row)| (x.start, row)).collect()
    }
}

impl ChartWriter<'_> {
    pub(super) fn draw_incidents(&mut self, run: &Tracks) {
        let places = self.layout.place_incidents(&run.incidents);
        for (bar, (x, row)) in run.incidents.iter().zip(places) {
            let top = 2 + row * INCIDENT_HEIGHT;
            self.write(Style::ROW, x, top + 12, &bar.label);
            self.draw_thin_bar(bar, top + LINE_HEIGHT + 1);
        }
    }

    /// An instant gets a triangle that points at its time, because its bar would be a speck.
    fn draw_thin_bar(&mut self, bar: &LabelledBar, top: i32) {
        let extents = bar.intervals.iter().map(|times| self.extent(*times));
        let shape = |x: Range<i32>| match bar.class {
            INSTANT_CLASS => format!("M{} {}h-5l5 5l5-5z", x.start, top + 2),
            _ => rectangle(&x, &(top..top + THIN_BAR)),
        };
        let path: String = extents.map(shape).collect();
        self.write_path(&format!("chart-bar {}", bar.class), &path);
    }

    pub(super) fn draw_rows(&mut self, rows: &[LabelledBar], top: i32) {
        let pitch = self.layout.sizes.row;
        for (index, row) in (0..).zip(rows) {
            let top = top + index * pitch + 1;
            self.draw_row(row, top..top + pitch - ROW_GAP);
        }
    }

    /// Draws a bar with its label inside or beside it or, without room there, a thin bar under its
    /// label.
    fn draw_row(&mut self, row: &LabelledBar, y: Range<i32>) {
        let pieces: Vec<_> = row
            .intervals
            .iter()
            .map(|&(from, to)| {
                let left = self.x(from);
                left..self.x(to).max(left + MIN_BAR_WIDTH)
            })
            .collect();
        let label = &row.label;
        let width = Style::ROW.width(label);
        let axis_start = self.layout.axis.start;
        let labelled = pieces
            .get(row.labelled)
            .cloned()
            .unwrap_or(axis_start..axis_start);

        let Some(x) = self.place_label(&pieces, &labelled, width) else {
            self.draw_thin_bar(row, y.end - THIN_BAR + 2);
            let x = labelled.start.min(self.layout.width - width).max(0);
            return self.write(Style::ROW, x, y.end - 6, label);
        };

        self.draw_pieces(row, &pieces, y.start, length(&y));
        self.write(Style::ROW, x, baseline(&y) + 1, label);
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

        self.write_path(&format!("chart-outlined {}", row.class), &outlined);
        self.write_path(&format!("chart-bar {}", row.class), &solid);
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
            self.layout.axis.start <= x
                && x + width <= self.layout.width
                && !pieces.iter().any(touches)
        })
    }
}
