//! Draws labelled bars: the incidents above the charts, and the rows of a chart that has few sends.
//!
//! A bar has one *piece* for each of its time intervals.

use std::fmt::Write;
use std::ops::Range;

use super::{ChartWriter, LINE_HEIGHT, ROW_HEIGHT, TextKind, length, rectangles_path};
use crate::charts::chart::Chart;
use crate::charts::incidents::{INSTANT_CLASS, LabelledBar};
use crate::charts::legend::Sample;
use crate::charts::{PlotSize, RunCharts};
use crate::view::Panel;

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

/// The periods that a client's plot names below its bars: its outages, and the producer's duplicates.
fn notes<'a>(run: &'a RunCharts, chart: &'a Chart) -> impl Iterator<Item = &'a LabelledBar> {
    let incidents = (chart.panel == Panel::Acks).then_some(&run.incidents);
    chart.bands.iter().chain(incidents.into_iter().flatten())
}

impl ChartWriter<'_> {
    /// Draws the incidents below `top` and returns their bottom edge, which compared runs share.
    pub(super) fn draw_incidents(&mut self, top: i32) -> i32 {
        let sides = &self.charts.sides;
        let bars = &sides[self.side].incidents;
        for (bar, (x, row)) in bars.iter().zip(self.place_incidents(bars)) {
            let top = top + 2 + row * ROW_HEIGHT;
            self.write_text(TextKind::Plain, x, top + 12, &bar.label);
            self.draw_thin_bar(bar, top + LINE_HEIGHT);
        }

        let places = sides
            .iter()
            .flat_map(|side| self.place_incidents(&side.incidents));
        top + 2 + places.map(|(_, row)| row + 1).max().unwrap_or(0) * ROW_HEIGHT
    }

    /// An instant gets a triangle that points at its time, because its bar would be a speck.
    fn draw_thin_bar(&mut self, bar: &LabelledBar, top: i32) {
        let extents = self.extents(&bar.intervals);
        let mut path = String::new();
        if bar.class == INSTANT_CLASS {
            for x in extents {
                let _ = write!(path, "M{} {}h-5l5 5l5-5z", x.start, top + 2);
            }
        } else {
            path = rectangles_path(&extents, top, THIN_BAR);
        }
        self.write_path("chart-bar", bar.class, &path);
    }

    /// Places the incidents in rows so that their labels and bars do not overlap. Returns each
    /// label's x and row.
    fn place_incidents(&self, bars: &[LabelledBar]) -> Vec<(i32, i32)> {
        let mut placed: Vec<(Range<i32>, i32)> = Vec::new();
        for bar in bars {
            let width = TextKind::Plain.width(&bar.label);
            let start = bar.intervals.first().map_or(0, |(from, _)| self.x(*from));
            let end = bar.intervals.last().map_or(0, |(_, to)| self.x(*to));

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

    /// Draws every chart as labelled bars below `top`, and returns the drawing's bottom edge.
    pub(super) fn draw_all_as_bars(&mut self, mut top: i32) -> i32 {
        let spacing = if self.size.plots == PlotSize::Full {
            8
        } else {
            4
        };
        let count = self.run.charts.len();
        for index in 0..count {
            let sides = self.charts.sides.iter();
            let peers: Vec<&Chart> = sides.map(|side| &side.charts[index]).collect();
            let bottom = self.draw_as_bars(&peers, top + spacing);
            top = self.draw_time_axis(bottom, index + 1 == count);
        }
        top
    }

    /// Draws a chart as labelled bars and returns its bottom edge. `peers` holds the same chart of
    /// each compared run.
    fn draw_as_bars(&mut self, peers: &[&Chart], top: i32) -> i32 {
        let chart = peers[self.side];
        let legend = |peer: &&Chart| {
            let bands = peer.bands.iter();
            bands
                .map(|it| Sample::Band(it.class).named(&it.label))
                .collect()
        };
        let legends = peers.iter().map(legend).collect();
        let top = self.draw_heading(&chart.title, &chart.row_unit, legends, top);
        let count = peers.iter().map(|peer| peer.rows.len()).max().unwrap_or(0);
        let row_height = match self.size.plots {
            PlotSize::Tight => TIGHT_ROW_HEIGHT,
            _ => ROW_HEIGHT,
        };
        let bottom = top + count as i32 * row_height + 6;
        self.register_and_shade_plot(chart, &chart.bands, top..bottom);

        for (index, row) in (0..).zip(&chart.rows) {
            self.draw_row(row, top + 4 + index * row_height, row_height - ROW_GAP);
        }
        bottom
    }

    /// Whether the clients' plots of every run have room for [`ChartWriter::draw_send_bars`].
    pub(super) fn fits_send_bars(&self, width: i32, height: i32) -> bool {
        let fits = |run: &RunCharts, chart: &Chart| {
            let bars: Vec<_> = chart.rows.iter().chain(notes(run, chart)).collect();
            let is_narrow = |bar: &&LabelledBar| TextKind::Plain.width(&bar.label) <= width;
            bars.len() as i32 * TIGHT_ROW_HEIGHT + 4 <= height && bars.iter().all(is_narrow)
        };
        let mut runs = self.charts.sides.iter();
        self.charts.shows_each_send()
            && runs.all(|run| {
                let mut clients = run.charts.iter().filter(|it| it.panel != Panel::Lag);
                clients.all(|chart| fits(run, chart))
            })
    }

    /// Fills a client's plot with a bar for each send, and writes its [`notes`] at the foot.
    pub(super) fn draw_send_bars(&mut self, chart: &Chart, y: Range<i32>) {
        self.register_and_shade_plot(chart, &chart.bands, y.clone());
        let notes: Vec<_> = notes(self.run, chart).collect();
        let notes_height = notes.len() as i32 * TIGHT_ROW_HEIGHT;

        let room = length(&y) - notes_height - 4;
        let pitch = (room / chart.rows.len().max(1) as i32).min(ROW_HEIGHT + ROW_GAP);
        for (index, row) in (0..).zip(&chart.rows) {
            let height = pitch.min(ROW_HEIGHT) - ROW_GAP;
            self.draw_row(row, y.start + 4 + index * pitch, height);
        }

        for (index, note) in (0..).zip(notes) {
            let kind = TextKind::Label(note.class);
            let start = note.intervals.first().map_or(0, |(from, _)| self.x(*from));
            let x = (start + ROW_GAP).min(self.column.end - kind.width(&note.label));
            let baseline = y.end - notes_height + index * TIGHT_ROW_HEIGHT + 11;
            self.write_text(kind, x.max(self.column.start), baseline, &note.label);
        }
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
        let width = TextKind::Plain.width(&row.label);
        let axis_start = self.axis.start;
        let labelled = pieces
            .get(row.labelled)
            .cloned()
            .unwrap_or(axis_start..axis_start);

        let Some(x) = self.place_label(&pieces, &labelled, width) else {
            self.draw_thin_bar(row, top + height - THIN_BAR + 1);
            let Range { start, end } = self.column;
            let x = labelled.start.min(end - width).max(start);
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

        self.write_path("chart-bar chart-outlined", row.class, &outlined);
        self.write_path("chart-bar", row.class, &solid);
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
            self.column.start <= x && x + width <= self.column.end && !pieces.iter().any(touches)
        })
    }
}
