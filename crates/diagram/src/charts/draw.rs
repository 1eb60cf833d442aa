//! Writes the charts of one run as SVG. All lengths are in px.
//!
//! A chart is drawn as labelled *bars* if it has few sends, and otherwise as a *plot*: a client's
//! counts, or the strips with their lags. Its *peers* are the same chart in each compared run,
//! including its own.
//!
//! The *strips* are the rows that show the HW's and each broker's state over time. A drawing has
//! them once: in the lag chart if that is a plot, and otherwise above all charts. For example, a
//! run with two sends is drawn as
//!
//! ```text
//! strips          Broker 1 [ leader  | crashed ]
//! acks as bars    m1       [==]
//!                 m2            [======]
//! ```
//!
//! whereas one with steady traffic has three plots, and nothing above them. A lesson's lanes have
//! only the incidents above them.

mod bars;
mod counts;
mod layout;
mod legend;
mod outline;
mod strip_words;
mod strips;
mod strips_above;
mod text;
mod time_axis;
mod upcoming;

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::chart::Chart;
use super::drawing::{ChartDrawing, Plot};
use super::incidents::LabelledBar;
use super::{Axes, ChartSize, Charts, Form, PlotSize, RunCharts};
use crate::side::Side;
use crate::view::Panel;
use layout::Height;
use text::TextKind;

/// The margin at the ends of a time axis.
const MARGIN: i32 = 10;
const LINE_HEIGHT: i32 = 16;
const ROW_HEIGHT: i32 = LINE_HEIGHT + 5;
/// The height of a time axis with its ticks and their labels.
const TIME_AXIS_HEIGHT: i32 = 22;
/// From this height on, the lab's charts explain their abbreviations.
const LEGEND_FROM_HEIGHT: u32 = 240;
const WIDTHS: std::ops::RangeInclusive<u32> = 140..=10_000;

struct ChartWriter<'a> {
    charts: &'a Charts,
    run: &'a RunCharts,
    /// The side of `run`.
    side: Side,
    width: i32,
    size: ChartSize,
    axes: Axes,
    /// The left and right edge of the chart being drawn.
    column: Range<i32>,
    /// The x at which its time axis begins, and the x at which it ends.
    axis: Range<i32>,
    /// Whether the clients' plots have a bar for each send, instead of counts.
    has_send_bars: bool,
    drawing: ChartDrawing,
}

impl Charts {
    /// Draws the charts of one run. Compared runs get the same layout and scales.
    pub fn svg(&self, side: Side, width: u32) -> ChartDrawing {
        self.svg_at_size(side, width, ChartSize::default())
    }

    /// Like [`Charts::svg`], at a size that is fitted to a view.
    pub fn svg_at_size(&self, side: Side, width: u32, size: ChartSize) -> ChartDrawing {
        let Some(mut writer) = ChartWriter::new(self, side, width, size) else {
            return ChartDrawing::default();
        };
        let has_bars = self.has_bars(size);
        let has_lag_plot = !has_bars && self.chart(side, Panel::Lag).is_some();
        let has_strips_above = !has_lag_plot && !self.form.is_lanes();
        writer.axis.start = writer.left_margin(has_strips_above || has_lag_plot, !has_bars);

        let top = if has_strips_above {
            writer.draw_strips_above()
        } else if self.form.is_lanes() {
            writer.draw_incidents(0)
        } else {
            0
        };
        let bottom = if has_bars {
            writer.draw_all_as_bars(top)
        } else {
            writer.draw_plots(top, Height::Natural)
        };
        writer.finish(bottom)
    }

    /// Draws the charts as plots that fill `height`, without anything above them. They are taller
    /// only if they cannot be that low. Only the lab's have a legend, if they are tall enough.
    pub fn svg_within(&self, side: Side, width: u32, height: u32) -> ChartDrawing {
        let plots = if self.is_in_lab && height >= LEGEND_FROM_HEIGHT {
            PlotSize::Compact
        } else {
            PlotSize::Tight
        };
        let Some(mut writer) = ChartWriter::new(self, side, width, plots.into()) else {
            return ChartDrawing::default();
        };
        writer.axis.start = writer.left_margin(self.chart(side, Panel::Lag).is_some(), true);
        let room = height.min(*WIDTHS.end()) as i32 - writer.most_terms_height();
        let bottom = writer.draw_plots(0, Height::Given(room));
        writer.finish(bottom)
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

/// The length of a range, which is negative if it ends before it starts.
fn length(range: &Range<i32>) -> i32 {
    range.end - range.start
}

impl<'a> ChartWriter<'a> {
    fn new(charts: &'a Charts, side: Side, width: u32, size: ChartSize) -> Option<Self> {
        let width = width.clamp(*WIDTHS.start(), *WIDTHS.end());
        Some(ChartWriter {
            charts,
            run: charts.sides.get(side.index())?,
            side,
            width: width as i32,
            size,
            axes: charts.axes(),
            column: 0..width as i32,
            axis: MARGIN..width as i32 - MARGIN,
            has_send_bars: false,
            drawing: ChartDrawing {
                width,
                ..ChartDrawing::default()
            },
        })
    }

    fn finish(self, bottom: i32) -> ChartDrawing {
        ChartDrawing {
            height: bottom.unsigned_abs(),
            ..self.drawing
        }
    }

    fn x(&self, at: Millis) -> i32 {
        self.axis.start + (self.charts.fraction(at) * f64::from(length(&self.axis))).round() as i32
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
            &rectangles_path(extents, y.start, length(&y)),
        );
        self.write_path("chart-bar", class, &rectangles_path(extents, y.start, edge));
    }

    /// Adds the chart's area to the drawing's plots, and shades `bands` in it.
    fn register_and_shade_plot(&mut self, chart: &Chart, bands: &[LabelledBar], y: Range<i32>) {
        for band in bands {
            self.draw_band(band.class, &self.extents(&band.intervals), y.clone());
        }
        self.drawing.plots.push(Plot {
            panel: chart.panel,
            x: self.axis.clone(),
            y,
        });
    }
}
