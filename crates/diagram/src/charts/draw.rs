//! Writes the charts of one run as SVG. All lengths are in px.
//!
//! A chart is drawn as labelled *bars* if it has few sends, and otherwise as a *plot* with a y
//! axis. Its *peers* are the same chart in each compared run, including its own.

mod bars;

use std::fmt::Write;
use std::ops::Range;

use highwater_core::kafka::ids::Millis;

use super::drawing::{ChartDrawing, TextBox};
use super::incidents::LabelledBar;
use super::series::{Chart, MAX_SENDS_DRAWN_AS_BARS, Point, Series, SeriesStyle};
use super::{ChartSize, Charts, PlotSize};
use crate::picture::{Font, TextStyle};
use crate::svg::escape;
use crate::view::Panel;

/// The margin left of the time axis if a chart is a plot. It holds the labels of the y axis.
const Y_AXIS_WIDTH: i32 = 50;
/// The margin at the ends of the time axis otherwise.
const MARGIN: i32 = 10;
const LINE_HEIGHT: i32 = 16;
const TITLE_FONT: Font = Font {
    size: 13,
    bold: true,
};
const PLOT_HEIGHT: i32 = 88;
/// A plot's height in a comparison of two runs, which has less room.
const COMPARED_PLOT_HEIGHT: i32 = 54;
/// The least distance between the labels of a y axis at which they do not overlap.
const MIN_Y_TICK_SPACING: i32 = 15;
const MAX_Y_INTERVALS: i32 = 4;
/// The heights that a run's plots divide equally at [`PlotSize::Compact`] and below it.
const COMPACT_TOTAL_PLOT_HEIGHT: i32 = 90;
const MINIMAL_TOTAL_PLOT_HEIGHT: i32 = 45;
/// The smaller limit that compact plots use instead of [`MAX_SENDS_DRAWN_AS_BARS`].
const COMPACT_MAX_SENDS_DRAWN_AS_BARS: usize = 3;
/// The height of one row of symbols above a plot, such as the crosses of lost records.
const SYMBOL_STRIP_HEIGHT: i32 = 9;
pub(super) const ROW_HEIGHT: i32 = LINE_HEIGHT + 5;
/// The vertical offset between the followers' lines, so that equal values do not cover each other.
const LINE_SHIFT: i32 = 2;
const LEGEND_SAMPLE_WIDTH: i32 = 20;
/// The least width of the drawing for each interval between ticks of the time axis.
const WIDTH_PER_TIME_TICK: u32 = 70;
const MAX_PEAK_LABELS: usize = 4;
/// The height of the solid edge above an outage's shading, which keeps a short outage visible.
const OUTAGE_EDGE_HEIGHT: i32 = 2;

/// The symbol before a name in a chart's legend.
#[derive(Clone, Copy)]
enum Sample<'a> {
    None,
    Series(&'a Series),
    /// The shading of an outage, with its CSS class.
    Outage(&'a str),
}

/// An entry of a chart's legend, with its position.
struct LegendItem<'a> {
    x: i32,
    /// The line of the heading, from 0 for the title's line.
    line: i32,
    name: &'a str,
    sample: Sample<'a>,
}

#[derive(Clone, Copy)]
enum TextKind {
    Plain,
    Title,
    /// The label of a bar in a chart.
    Row,
    /// A label of the y axis, which ends at its x.
    Value,
    /// A label of the time axis, which is centred on its x.
    Time,
    /// The label of a plot's peak, which is centred on its x.
    Peak,
}

struct ChartWriter<'a> {
    charts: &'a Charts,
    width: i32,
    plot_size: PlotSize,
    drawing: ChartDrawing,
    /// Whether the chart being drawn labels its time axis.
    has_time_labels: bool,
}

impl Charts {
    /// Draws the charts of run A (`side` 0) or B (1). Compared runs get the same layout and scales.
    pub fn svg(&self, side: usize, width: u32) -> ChartDrawing {
        self.svg_at_size(side, width, ChartSize::default())
    }

    /// Like [`Charts::svg`], at a size that may be reduced.
    pub fn svg_at_size(&self, side: usize, width: u32, size: ChartSize) -> ChartDrawing {
        let Some(own) = self.sides.get(side) else {
            return ChartDrawing::default();
        };

        let max_rows = match size.plots {
            PlotSize::Full => MAX_SENDS_DRAWN_AS_BARS,
            PlotSize::Compact | PlotSize::Tight => COMPACT_MAX_SENDS_DRAWN_AS_BARS,
            PlotSize::Minimal => 1,
        };
        let mut all_charts = self.sides.iter().flat_map(|side| &side.charts);
        let has_bars = all_charts.all(|chart| chart.send_count <= max_rows);

        let width = width.clamp(200, 10_000);
        let left = if has_bars { MARGIN } else { Y_AXIS_WIDTH };
        let mut writer = ChartWriter {
            charts: self,
            width: width as i32,
            plot_size: size.plots,
            drawing: ChartDrawing {
                width,
                axis: left..width as i32 - MARGIN,
                ..ChartDrawing::default()
            },
            has_time_labels: true,
        };

        let mut y = writer.draw_incidents(side, size);
        for (index, chart) in own.charts.iter().enumerate() {
            let peers: Vec<&Chart> = self.sides.iter().map(|side| &side.charts[index]).collect();
            writer.has_time_labels = size.plots == PlotSize::Full || index + 1 == own.charts.len();
            y = if has_bars {
                writer.draw_as_bars(chart, &peers, y + 4)
            } else {
                writer.draw_as_plot(chart, &peers, y + 4)
            };
        }

        ChartDrawing {
            height: y.unsigned_abs(),
            ..writer.drawing
        }
    }

    /// The top of a panel's y axis. All plots with the same unit share it, so that a 2 ms wait for
    /// an ack does not look as long as a 10 s wait for a read.
    fn y_axis_maximum(&self, panel: Panel) -> u64 {
        let counts_records = |panel| panel == Panel::Lag;
        self.sides
            .iter()
            .flat_map(|side| &side.charts)
            .filter(|chart| counts_records(chart.panel) == counts_records(panel))
            .map(Chart::maximum)
            .max()
            .unwrap_or(1)
    }
}

fn text_width(text: &str) -> i32 {
    TextStyle::BODY.font.width(text) as i32
}

fn bold_width(text: &str) -> i32 {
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

/// Formats a count for the y axis. From a million on, it keeps two digits and an exponent:
/// 1,250,000 becomes "12e5".
fn count_tick(count: u64) -> String {
    match count.checked_ilog10() {
        Some(digits @ 6..) => format!("{}e{}", count / 10_u64.pow(digits - 1), digits - 1),
        _ => count.to_string(),
    }
}

impl Sample<'_> {
    fn width(self) -> i32 {
        match self {
            Sample::None => 0,
            Sample::Series(_) | Sample::Outage(_) => LEGEND_SAMPLE_WIDTH,
        }
    }
}

impl ChartWriter<'_> {
    fn x(&self, at: Millis) -> i32 {
        self.drawing.x(self.charts.fraction(at))
    }

    /// Writes a text whose baseline is at `y`, and notes the area that it takes.
    fn write_text(&mut self, kind: TextKind, x: i32, y: i32, text: &str) {
        let width = match kind {
            TextKind::Title | TextKind::Peak => bold_width(text),
            _ => text_width(text),
        };
        let (class, left) = match kind {
            TextKind::Plain => ("", x),
            TextKind::Title => ("chart-title", x),
            TextKind::Row => ("chart-row", x),
            TextKind::Value => ("chart-value", x - width),
            TextKind::Time => ("chart-time", x - width / 2),
            TextKind::Peak => ("chart-peak", x - width / 2),
        };

        let out = &mut self.drawing.markup;
        let start = out.len();
        let _ = write!(out, r#"<text class="chart-text {class}" x="{x}" y="{y}">"#);
        escape(out, text);
        out.push_str("</text>");

        self.drawing.texts.push(TextBox {
            x: left..left + width,
            y: y - 12..y + 4,
            bytes: start..out.len(),
        });
    }

    fn write_path(&mut self, base_class: &str, class: &str, path: &str) {
        let _ = write!(
            self.drawing.markup,
            r#"<path class="{base_class} {class}" d="{path}"/>"#
        );
    }

    /// Returns SVG path data with one rectangle, at least 2 px wide, for each time interval.
    fn rectangles_path(&self, intervals: &[(Millis, Millis)], top: i32, height: i32) -> String {
        let mut path = String::new();
        for &(from, to) in intervals {
            let left = self.x(from);
            let width = (self.x(to) - self.x(from)).max(2);
            let _ = write!(path, "M{left} {top}h{width}v{height}h-{width}z");
        }
        path
    }

    /// Adds `plot` to the drawing's plots, and shades it during each of `outages`.
    fn register_and_shade_plot(&mut self, outages: &[LabelledBar], plot: Range<i32>) {
        for outage in outages {
            let band = self.rectangles_path(&outage.intervals, plot.start, plot.end - plot.start);
            let edge = self.rectangles_path(&outage.intervals, plot.start, OUTAGE_EDGE_HEIGHT);
            self.write_path("chart-band", outage.class, &band);
            self.write_path("chart-bar", outage.class, &edge);
        }
        self.drawing.plots.push(plot);
    }

    /// Draws a chart's title and legend, and returns the top of its plot. Compared runs get the
    /// same top.
    fn draw_heading(&mut self, chart: &Chart, peers: &[&Chart], is_plot: bool, top: i32) -> i32 {
        self.write_text(TextKind::Title, 0, top + 13, &chart.title);
        for item in self.layout_legend(chart, is_plot) {
            let y = top + item.line * LINE_HEIGHT + 13;
            self.write_text(TextKind::Plain, item.x + item.sample.width(), y, item.name);
            self.draw_sample(item.sample, item.x, y);
        }

        let last_lines = peers
            .iter()
            .filter_map(|peer| Some(self.layout_legend(peer, is_plot).last()?.line));
        top + (last_lines.max().unwrap_or(0) + 1) * LINE_HEIGHT + 4
    }

    /// Draws the symbol of a legend entry whose baseline is at `y`.
    fn draw_sample(&mut self, sample: Sample<'_>, x: i32, y: i32) {
        match sample {
            Sample::None => {}
            Sample::Series(series) => {
                let shape = match series.style {
                    SeriesStyle::Symbol(symbol) => symbol,
                    SeriesStyle::Stems | SeriesStyle::Line => "m-8 0h14",
                };
                self.write_path(
                    "chart-line",
                    &series.class,
                    &format!("M{} {}{shape}", x + 10, y - 4),
                );
            }
            Sample::Outage(class) => {
                for (base_class, height) in [("chart-band", 11), ("chart-bar", OUTAGE_EDGE_HEIGHT)]
                {
                    let path = format!("M{} {}h14v{height}h-14z", x + 2, y - 10);
                    self.write_path(base_class, class, &path);
                }
            }
        }
    }

    /// Draws a chart as a plot and returns its bottom edge. `peers` holds the same chart of each
    /// compared run, so that they share a layout.
    fn draw_as_plot(&mut self, chart: &Chart, peers: &[&Chart], top: i32) -> i32 {
        let top = self.draw_heading(chart, peers, true, top);
        let strips = peers
            .iter()
            .map(|peer| peer.symbols().count())
            .max()
            .unwrap_or(0) as i32;
        let chart_count = self.charts.sides[0].charts.len() as i32;
        let height = match self.plot_size {
            PlotSize::Full if peers.len() > 1 => COMPARED_PLOT_HEIGHT,
            PlotSize::Full => PLOT_HEIGHT,
            PlotSize::Compact => COMPACT_TOTAL_PLOT_HEIGHT / chart_count,
            PlotSize::Tight | PlotSize::Minimal => MINIMAL_TOTAL_PLOT_HEIGHT / chart_count,
        };
        // Reserve one line of text above the plot for the label of the highest peak.
        let bottom = top + strips * SYMBOL_STRIP_HEIGHT + LINE_HEIGHT + 2 + height;
        self.register_and_shade_plot(&chart.outages, top..bottom);

        let maximum = self.charts.y_axis_maximum(chart.panel);
        let y = move |value: u64| {
            bottom - (value as f64 / maximum as f64 * f64::from(height)).round() as i32
        };
        self.draw_y_axis(chart.panel, maximum, height, &y);
        self.draw_time_axis(bottom);
        self.draw_all_series(chart, &y, top);
        self.label_peaks(chart, &y);

        bottom + self.time_axis_height()
    }

    /// Draws the grid lines and their labels. `y` maps a value to its position.
    fn draw_y_axis(&mut self, panel: Panel, maximum: u64, height: i32, y: &dyn Fn(u64) -> i32) {
        let intervals = (height / MIN_Y_TICK_SPACING).clamp(1, MAX_Y_INTERVALS);
        let step = tick_step(maximum, intervals.unsigned_abs().into());
        for value in (0..=maximum / step).map(|index| index * step) {
            self.write_path(
                "chart-grid",
                "",
                &format!("M{Y_AXIS_WIDTH} {}H{}", y(value), self.width - MARGIN),
            );
            let label = if panel == Panel::Lag {
                count_tick(value)
            } else {
                time_tick(value)
            };
            self.write_text(TextKind::Value, Y_AXIS_WIDTH - 6, y(value) + 3, &label);
        }
    }

    /// Draws a chart's series. Each series of symbols gets its own strip, from `top` downwards.
    fn draw_all_series(&mut self, chart: &Chart, y: &dyn Fn(u64) -> i32, top: i32) {
        let mut strip_y = top + SYMBOL_STRIP_HEIGHT / 2;
        let mut lines = 0;
        for series in &chart.series {
            // Followers often have the same lag. A small shift keeps each of their lines visible.
            let shift = lines % 3 * LINE_SHIFT;
            self.draw_series(series, &|value| y(value) - shift, strip_y);

            // A follower has an unnamed LEO line and then a named HW line, which share a shift.
            if series.style == SeriesStyle::Line && !series.name.is_empty() {
                lines += 1;
            }
            if matches!(series.style, SeriesStyle::Symbol(_)) {
                strip_y += SYMBOL_STRIP_HEIGHT;
            }
        }
    }

    /// Lays out the chart's legend after its title: the unit, the outages and, for a plot, the name
    /// of each series.
    fn layout_legend<'c>(&self, chart: &'c Chart, is_plot: bool) -> Vec<LegendItem<'c>> {
        let unit = if is_plot {
            &chart.unit
        } else {
            &chart.row_unit
        };
        let outages = chart
            .outages
            .iter()
            .map(|outage| (&outage.label, Sample::Outage(outage.class)));
        let named = chart
            .series
            .iter()
            .filter(|series| is_plot && !series.name.is_empty());
        let entries = std::iter::once((unit, Sample::None))
            .chain(outages)
            .chain(named.map(|series| (&series.name, Sample::Series(series))));

        let (mut x, mut line) = (bold_width(&chart.title) + 8, 0);
        let mut placed = Vec::new();
        for (name, sample) in entries {
            let width = text_width(name) + sample.width();
            if x + width > self.width {
                (x, line) = (0, line + 1);
            }
            placed.push(LegendItem {
                x,
                line,
                name,
                sample,
            });
            x += width + 4;
        }
        placed
    }

    fn time_axis_height(&self) -> i32 {
        if self.has_time_labels {
            LINE_HEIGHT + 6
        } else {
            6
        }
    }

    fn draw_time_axis(&mut self, y: i32) {
        let (from, to) = self.charts.range;
        let origin = self.charts.origin();
        let intervals = self.width.unsigned_abs() / WIDTH_PER_TIME_TICK;
        let step = tick_step(to.since(from).0, u64::from(intervals));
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
    }

    /// `y` maps a value to its position. Symbols ignore their values and are drawn at `strip_y`.
    fn draw_series(&mut self, series: &Series, y: &dyn Fn(u64) -> i32, strip_y: i32) {
        let (mut path, mut dots) = (String::new(), String::new());
        let mut previous_end = None;
        for point in &series.points {
            let (x, top) = (self.x(point.from), y(point.value));
            let _ = match series.style {
                SeriesStyle::Symbol(symbol) => write!(path, "M{x} {strip_y}{symbol}"),
                SeriesStyle::Stems => {
                    write!(path, "M{x} {}V{top}", y(0)).and(write!(dots, "M{x} {top}h.1"))
                }
                SeriesStyle::Line if previous_end == Some(point.from) => {
                    write!(path, "V{top}H{}", self.x(point.to))
                }
                SeriesStyle::Line => write!(path, "M{x} {top}H{}", self.x(point.to)),
            };
            previous_end = Some(point.to);
        }

        if path.is_empty() {
            return;
        }
        if series.style == SeriesStyle::Stems {
            self.write_path("chart-stems", &series.class, &path);
            self.write_path("chart-dots", &series.class, &dots);
        } else {
            self.write_path("chart-line", &series.class, &path);
        }
    }

    /// Labels the highest peaks, highest first. Skips a peak that is at most a tenth of the
    /// highest, or whose label would repeat or touch an earlier label.
    fn label_peaks(&mut self, chart: &Chart, y: &dyn Fn(u64) -> i32) {
        let extent = |point: &Point, label: &str| {
            let half = bold_width(label) / 2;
            let middle = self
                .x(point.from)
                .min(self.width - half)
                .max(Y_AXIS_WIDTH + half);
            (middle - half, middle + half)
        };
        let mut candidates: Vec<_> = chart
            .peaks
            .iter()
            .map(|(point, label)| (point.value, label, extent(point, label)))
            .collect();

        for _ in 0..MAX_PEAK_LABELS {
            let Some(&(value, label, (left, right))) =
                candidates.iter().rev().max_by_key(|(value, ..)| *value)
            else {
                break;
            };
            self.write_text(TextKind::Peak, (left + right) / 2, y(value) - 6, label);
            candidates.retain(|(other, name, (from, to))| {
                *other > value / 10 && *name != label && (*to < left || *from > right)
            });
        }
    }
}
