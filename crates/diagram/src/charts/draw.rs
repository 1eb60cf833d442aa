//! Writes the charts of one run as SVG. All lengths are in px.
//!
//! A chart is drawn as labelled *bars* if it has few sends, and otherwise as a *plot* with a y
//! axis. Its *peers* are the same chart in each compared run, including its own.

mod bars;
mod column;
mod legend;
mod placement;
mod plot;
mod states;
mod strips;
mod upcoming;

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::drawing::{ChartDrawing, TEXT_HEIGHT, TextBox};
use super::notes::{LegendEntry, Sample};
use super::series::Chart;
use super::size::ShownStrips;
use super::{ChartSize, Charts, Form, PlotSize};
use crate::picture::{Font, TextStyle};
use crate::svg::escape;
use crate::view::Panel;
pub use column::ColumnSize;
use placement::{PlacedLabel, Side};

/// The margin left of the time axis if a chart is a plot. It holds the labels of the y axis.
const Y_AXIS_WIDTH: i32 = 50;
/// The margin at the ends of the time axis otherwise.
const MARGIN: i32 = 10;
const LINE_HEIGHT: i32 = 16;
const TITLE_FONT: Font = Font {
    size: 13,
    bold: true,
};
const NOTE_FONT: Font = Font {
    size: 12,
    bold: true,
};
/// The distance from a text's baseline to its bottom.
const DESCENT: i32 = 4;
const ROW_HEIGHT: i32 = LINE_HEIGHT + 5;
/// The least width of the drawing for each interval between ticks of the time axis.
const WIDTH_PER_TIME_TICK: u32 = 70;

#[derive(Clone, Copy)]
enum TextKind<'a> {
    Plain,
    Title,
    /// The label of a bar in a chart.
    Row,
    /// A label of the y axis, which ends at its x.
    Value,
    /// A label of the time axis, which is centred on its x.
    Time,
    /// A label beside its subject, with its CSS class. It is centred on its x.
    Note(&'a str),
    /// The name of a strip or the label of an election, with its CSS class.
    Name(&'a str),
    /// The words in a segment of a strip, with the CSS class of its fill.
    Word(&'a str),
}

struct ChartWriter<'a> {
    charts: &'a Charts,
    width: i32,
    /// The index of the run being drawn.
    side: usize,
    size: ChartSize,
    /// The index of the strip in each row.
    strips: Vec<usize>,
    drawing: ChartDrawing,
    /// Whether the chart being drawn labels its time axis.
    has_time_labels: bool,
}

impl Charts {
    /// Draws the charts of run A (`side` 0) or B (1). Compared runs get the same layout and scales.
    pub fn svg(&self, side: usize, width: u32) -> ChartDrawing {
        self.svg_at_size(side, width, ChartSize::default())
    }

    /// Like [`Charts::svg`], at a size that is fitted to a view.
    pub fn svg_at_size(&self, side: usize, width: u32, size: ChartSize) -> ChartDrawing {
        let Some(own) = self.sides.get(side) else {
            return ChartDrawing::default();
        };

        let has_bars = self.has_bars(size);
        let width = width.clamp(200, 10_000);
        let strips = self.shown_strips(size);
        let names = strips
            .iter()
            .map(|index| note_width(&own.strips[*index].name) + 5);
        let left = names.fold(if has_bars { MARGIN } else { Y_AXIS_WIDTH }, i32::max);
        let mut writer = ChartWriter {
            charts: self,
            width: width as i32,
            side,
            size,
            strips,
            drawing: ChartDrawing {
                width,
                axis: left..width as i32 - MARGIN,
                ..ChartDrawing::default()
            },
            has_time_labels: true,
        };

        let mut y = match self.form {
            Form::Full | Form::Live { .. } => writer.draw_strips(),
            Form::Lanes { .. } => writer.draw_incidents(0),
        };
        let spacing = if size.plots == PlotSize::Full { 8 } else { 4 };
        for index in 0..own.charts.len() {
            let peers: Vec<&Chart> = self.sides.iter().map(|side| &side.charts[index]).collect();
            writer.has_time_labels = index + 1 == own.charts.len();
            y = if has_bars {
                writer.draw_as_bars(&peers, y + spacing)
            } else {
                writer.draw_as_plot(&peers, y + spacing)
            };
        }

        ChartDrawing {
            height: y.unsigned_abs(),
            ..writer.drawing
        }
    }
}

fn text_width(text: &str) -> i32 {
    TextStyle::BODY.font.width(text) as i32
}

fn note_width(text: &str) -> i32 {
    NOTE_FONT.width(text) as i32
}

fn title_width(text: &str) -> i32 {
    TITLE_FONT.width(text) as i32
}

/// The smallest of 1, 2, 5, 10, 20 … that divides `range` into at most `count` parts.
fn tick_step(range: u64, count: u64) -> u64 {
    let mut steps = (0..19).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    steps
        .find(|step| range.div_ceil(*step) <= count)
        .unwrap_or(range)
}

fn time_tick(ms: u64) -> String {
    match (ms / 1000, ms % 1000) {
        (0, 0) => "0".to_owned(),
        (0, _) => format!("{ms} ms"),
        (seconds, 0) => format!("{seconds} s"),
        (seconds, rest) => format!("{seconds}.{} s", format!("{rest:03}").trim_end_matches('0')),
    }
}

/// Returns SVG path data with one rectangle for each of `extents`.
fn rectangles_path(extents: &[Range<i32>], top: i32, height: i32) -> String {
    let mut path = String::new();
    for x in extents {
        let (left, width) = (x.start, x.len());
        let _ = write!(path, "M{left} {top}h{width}v{height}h-{width}z");
    }
    path
}

/// Returns SVG path data for a horizontal line over `x` that leaves out `gaps`.
fn broken_line(x: &Range<i32>, y: i32, mut gaps: Vec<Range<i32>>) -> String {
    gaps.push(x.end..x.end);
    gaps.sort_by_key(|gap| gap.start);

    let mut path = String::new();
    let mut reached = x.start;
    for gap in gaps {
        if reached < gap.start.min(x.end) {
            let _ = write!(path, "M{reached} {y}H{}", gap.start);
        }
        reached = reached.max(gap.end);
    }
    path
}

impl ChartWriter<'_> {
    fn x(&self, at: Millis) -> i32 {
        self.drawing.x(self.charts.fraction(at))
    }

    /// Writes a text whose baseline is at `y`, and notes the area that it takes.
    fn write_text(&mut self, kind: TextKind<'_>, x: i32, y: i32, text: &str) {
        let width = match kind {
            TextKind::Title => title_width(text),
            TextKind::Note(_) | TextKind::Name(_) => note_width(text),
            _ => text_width(text),
        };
        let (class, colour, left) = match kind {
            TextKind::Plain => ("", "", x),
            TextKind::Title => ("chart-title", "", x),
            TextKind::Row => ("chart-row", "", x),
            TextKind::Value => ("chart-value", "", x - width),
            TextKind::Time => ("chart-time", "", x - width / 2),
            TextKind::Note(colour) => ("chart-label chart-note ", colour, x - width / 2),
            TextKind::Name(colour) => ("chart-label ", colour, x),
            TextKind::Word(fill) => ("chart-word ", fill, x),
        };

        let out = &mut self.drawing.markup;
        let start = out.len();
        let _ = write!(
            out,
            r#"<text class="chart-text {class}{colour}" x="{x}" y="{y}">"#
        );
        escape(out, text);
        out.push_str("</text>");

        self.drawing.texts.push(TextBox {
            x: left..left + width,
            y: y + DESCENT - TEXT_HEIGHT..y + DESCENT,
            bytes: start..out.len(),
        });
    }

    fn write_path(&mut self, base_class: &str, class: &str, path: &str) {
        if path.is_empty() {
            return;
        }
        let _ = write!(
            self.drawing.markup,
            r#"<path class="{base_class} {class}" d="{path}"/>"#
        );
    }

    /// Draws SVG path data that is relative to its centre.
    fn draw_shape(&mut self, shape: &str, class: &str, x: i32, y: i32) {
        self.write_path("chart-line", class, &format!("M{x} {y}{shape}"));
    }

    /// Draws labels that were placed in an area whose origin is at `top`.
    fn draw_labels(&mut self, labels: &[PlacedLabel<'_>], top: i32) {
        for label in labels {
            // Most fonts are narrower than the estimate, so anchor the text at its subject.
            let x = &label.rect.x;
            let (kind, x) = match label.side {
                Side::Above | Side::AboveLeft => {
                    (TextKind::Note(label.class), (x.start + x.end) / 2)
                }
                Side::Right => (TextKind::Name(label.class), x.start),
            };
            self.write_text(kind, x, top + label.rect.y.end - DESCENT, label.text);
        }
    }

    /// The left and right edge of each time interval, at least 2 px apart.
    fn extents(&self, intervals: &[(Millis, Millis)]) -> Vec<Range<i32>> {
        let extent = |&(from, to): &_| self.x(from)..self.x(to).max(self.x(from) + 2);
        intervals.iter().map(extent).collect()
    }

    /// Shades each of `extents`. A solid edge on top keeps a narrow one visible.
    fn draw_band(&mut self, class: &str, extents: &[Range<i32>], y: Range<i32>) {
        let (base_class, edge) = match self.charts.form {
            Form::Full | Form::Live { .. } => ("chart-band chart-ground", 1),
            Form::Lanes { .. } => ("chart-band", 2),
        };
        self.write_path(
            base_class,
            class,
            &rectangles_path(extents, y.start, y.end - y.start),
        );
        self.write_path("chart-bar", class, &rectangles_path(extents, y.start, edge));
    }

    /// Adds `plot` to the drawing's plots, and shades the chart's bands in it.
    fn register_and_shade_plot(&mut self, chart: &Chart, plot: Range<i32>) {
        for band in &chart.bands {
            self.draw_band(band.class, &self.extents(&band.intervals), plot.clone());
        }
        self.drawing.plots.push(plot);
    }

    /// Whether the chart's legend may name its bands. Those of the lag chart are about brokers,
    /// so their names are folded with the strips.
    fn names_bands(&self, chart: &Chart) -> bool {
        chart.panel != Panel::Lag || self.size.strips != ShownStrips::Folded
    }

    fn band_legend(&self, chart: &Chart) -> Vec<LegendEntry> {
        if !self.names_bands(chart) {
            return Vec::new();
        }
        let bands = chart.bands.iter();
        bands
            .map(|band| Sample::Band(band.class).named(&band.label))
            .collect()
    }

    /// Draws a time axis at `y`, and returns its bottom edge.
    fn draw_time_axis(&mut self, y: i32) -> i32 {
        let (from, to) = self.charts.range;
        let intervals = self.width.unsigned_abs() / WIDTH_PER_TIME_TICK;
        self.draw_time_ticks(y, tick_step(to.since(from).0, u64::from(intervals)))
    }

    /// Like [`ChartWriter::draw_time_axis`], with a tick every `step` ms.
    fn draw_time_ticks(&mut self, y: i32, step: u64) -> i32 {
        let (from, to) = self.charts.range;
        let origin = self.charts.origin();
        let mut path = format!("M{} {y}H{}", self.drawing.axis.start, self.drawing.axis.end);

        if self.charts.has_scale {
            let ticks = from.since(origin).0.div_ceil(step)..=to.since(origin).0 / step;
            for ms in ticks.map(|index| index * step) {
                let x = self.x(origin.plus(Millis(ms)));
                let label = time_tick(ms);
                let _ = write!(path, "M{x} {y}v4");
                if self.has_time_labels {
                    let half = text_width(&label) / 2;
                    let x = x.min(self.width - half).max(half);
                    self.write_text(TextKind::Time, x, y + LINE_HEIGHT + 1, &label);
                }
            }
        }
        self.write_path("chart-axis", "", &path);
        y + 6 + i32::from(self.has_time_labels) * LINE_HEIGHT
    }
}
