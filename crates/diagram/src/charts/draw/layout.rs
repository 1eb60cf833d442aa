//! Arranges the plots: side by side, or stacked on one time axis.

use std::ops::Range;
use std::slice;

use super::strips::{MIN_STRIP_HEIGHT, STRIP_GAP};
use super::{ChartWriter, LINE_HEIGHT, MARGIN, TIME_AXIS_HEIGHT, TextKind, length};
use crate::charts::PlotSize;
use crate::charts::chart::Chart;
use crate::charts::strips::Strip;
use crate::view::Panel;

/// From this width on, the charts of one run stand side by side.
const SIDE_BY_SIDE_WIDTH: i32 = 640;
/// The same for a given height in which they cannot be stacked.
const LOW_SIDE_BY_SIDE_WIDTH: i32 = 480;
/// The lab's charts are stacked if they are narrower and no lower than this, as its style sheet
/// makes them in a narrow window.
const LAB_STACKED_BOX: (i32, i32) = (1_000, 380);
const COLUMN_GAP: i32 = 8;
/// The height of a heading of one line, with the room below it.
const HEADING_HEIGHT: i32 = 20;
/// Side by side, a subtitle has its own line if the plots keep this height.
const TALL_PLOT: i32 = 124;
/// The room between two stacked plots, for the ticks of the upper one.
const STACK_GAP: i32 = 5;
/// From this width of a chart on, strips have their full names.
const FULL_NAMES_WIDTH: i32 = 400;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Height {
    /// The height that goes with the drawing's size.
    Natural,
    Given(i32),
}

/// The heights of a client's plot.
struct PlotHeights {
    least: i32,
    natural: i32,
    most: i32,
}

impl ChartWriter<'_> {
    /// Draws every chart as a plot below `top`, and returns the drawing's bottom edge.
    pub(super) fn draw_plots(&mut self, top: i32, height: Height) -> i32 {
        // The lab gives each compared run the whole width.
        let is_in_lab = self.charts.is_in_lab;
        let is_alone = is_in_lab || (self.charts.sides.len() == 1 && !self.charts.form.is_lanes());
        let is_wide = match height {
            Height::Given(height) if is_in_lab && height >= LAB_STACKED_BOX.1 => {
                self.width >= LAB_STACKED_BOX.0
            }
            Height::Given(height) if height < self.least_stacked_height() => {
                self.width >= LOW_SIDE_BY_SIDE_WIDTH
            }
            _ => self.width >= SIDE_BY_SIDE_WIDTH,
        };
        let has_strips_above = self.drawing.strips_top.is_some() || self.drawing.is_folded;

        let first_text = self.drawing.texts.len();
        let bottom = if is_alone && is_wide && !has_strips_above {
            self.draw_side_by_side(height)
        } else {
            self.draw_stacked(top, height)
        };
        self.drawing.raise_texts(first_text);

        let has_lag_plot = self.charts.chart(self.side, Panel::Lag).is_some();
        if has_lag_plot && self.size.plots < PlotSize::Tight && !self.charts.form.is_lanes() {
            return self.draw_terms(bottom + 2);
        }
        bottom
    }

    /// The width left of the time axis, for the strips' names and the labels of a y axis.
    pub(super) fn left_margin(&self, has_names: bool, has_values: bool) -> i32 {
        let strips = self.run.strips.iter().filter(|_| has_names);
        let names = strips.map(|strip| TextKind::Name("").width(self.name_of(strip)) + 5);
        // Room for three digits keeps the axis in place during live play.
        let highest = self
            .charts
            .first_count()
            .saturating_add(self.axes.records)
            .max(100);
        let values =
            has_values.then(|| TextKind::Value.width(&super::counts::count_tick(highest)) + 5);
        names.chain(values).fold(MARGIN, i32::max)
    }

    pub(super) fn name_of<'s>(&self, strip: &'s Strip) -> &'s str {
        if length(&self.column) >= FULL_NAMES_WIDTH {
            &strip.name
        } else {
            &strip.short_name
        }
    }

    /// Returns the bottom edge.
    fn draw_side_by_side(&mut self, height: Height) -> i32 {
        let heights = match self.size.plots {
            PlotSize::Full => PlotHeights {
                least: 110,
                natural: (self.width / 5).min(240),
                most: self.width * 2 / 5,
            },
            _ => PlotHeights {
                least: 60,
                natural: 110,
                most: self.width * 2 / 5,
            },
        };
        let one_line = HEADING_HEIGHT + TIME_AXIS_HEIGHT;
        let room = match height {
            Height::Natural => {
                let wanted = (heights.natural + LINE_HEIGHT).saturating_add(self.size.stretch);
                wanted.min(heights.most)
            }
            Height::Given(height) => height - one_line,
        };
        let room = room.max(heights.least).max(self.least_lag_height());
        let has_subtitle_line = room - LINE_HEIGHT >= TALL_PLOT.max(self.least_lag_height());
        let y = HEADING_HEIGHT + i32::from(has_subtitle_line) * LINE_HEIGHT..HEADING_HEIGHT + room;

        let charts = &self.run.charts;
        let weight = |chart: &Chart| if chart.panel == Panel::Lag { 8 } else { 5 };
        let total: i32 = charts.iter().map(weight).sum();
        let narrowest = (self.width + COLUMN_GAP) * 5 / total.max(1) - COLUMN_GAP;
        self.has_send_bars = self.fits_send_bars(narrowest, length(&y));
        let mut reached = 0;
        for chart in charts {
            let edge = |weights: i32| (self.width + COLUMN_GAP) * weights / total;
            self.column = edge(reached)..edge(reached + weight(chart)) - COLUMN_GAP;
            reached += weight(chart);
            let is_lag = chart.panel == Panel::Lag;
            let left = self.column.start + self.left_margin(is_lag, !is_lag);
            self.axis = left..self.column.end - MARGIN;

            self.draw_plot_heading(chart, self.title_prefix(height), 0, has_subtitle_line);
            self.draw_plot(chart, y.clone());
            self.draw_time_axis(y.end, true);
        }
        y.end + TIME_AXIS_HEIGHT
    }

    /// Like [`ChartWriter::draw_side_by_side`].
    fn draw_stacked(&mut self, mut top: i32, height: Height) -> i32 {
        let heights = self.stacked_heights();
        let room = match height {
            Height::Natural => self
                .stacked_room(heights.natural)
                .saturating_add(self.size.stretch),
            Height::Given(height) => height - self.stacked_overhead(),
        };
        let most = if height == Height::Natural {
            heights.most
        } else {
            room
        };
        let mut fitting = (heights.least..=most.min(room)).rev();
        let plot = fitting
            .find(|plot| self.stacked_room(*plot) <= room)
            .unwrap_or(heights.least);

        if plot < most {
            // The px that cannot be shared equally keep the total exact.
            top += (room - self.stacked_room(plot)).max(0);
        }

        let prefix = self.title_prefix(height);
        self.has_send_bars = self.fits_send_bars(self.width, plot);
        let charts = &self.run.charts;
        for (index, chart) in charts.iter().enumerate() {
            self.draw_plot_heading(chart, prefix, top, false);
            let start = top + HEADING_HEIGHT;
            let y = start..start + self.stacked_height(chart, plot);
            self.draw_plot(chart, y.clone());

            let is_last = index + 1 == charts.len();
            let bottom = self.draw_time_axis(y.end, is_last);
            top = if is_last { bottom } else { y.end + STACK_GAP };
        }
        top
    }

    /// Without the runs' names above them, the titles tell A from B.
    fn title_prefix(&self, height: Height) -> &'static str {
        match (height, self.charts.sides.len()) {
            (Height::Given(_), 2) => ["A ", "B "][self.side],
            _ => "",
        }
    }

    fn stacked_heights(&self) -> PlotHeights {
        let (least, natural) = match self.size.plots {
            PlotSize::Full => (64, 96),
            PlotSize::Compact => (44, 52),
            PlotSize::Tight | PlotSize::Minimal => (20, 32),
        };
        PlotHeights {
            least,
            natural,
            most: 280,
        }
    }

    /// The height of a chart's plot if that of a client is `plot`.
    fn stacked_height(&self, chart: &Chart, plot: i32) -> i32 {
        if chart.panel != Panel::Lag {
            return plot;
        }
        let strips = self.run.strips.len() as i32;
        (plot * strips * 8 / 25).max(self.least_lag_height())
    }

    fn stacked_room(&self, plot: i32) -> i32 {
        let charts = self.run.charts.iter();
        charts.map(|chart| self.stacked_height(chart, plot)).sum()
    }

    fn stacked_overhead(&self) -> i32 {
        self.run.charts.len() as i32 * (HEADING_HEIGHT + STACK_GAP) - STACK_GAP + TIME_AXIS_HEIGHT
    }

    fn least_stacked_height(&self) -> i32 {
        self.stacked_overhead() + self.stacked_room(self.stacked_heights().natural)
    }

    fn least_lag_height(&self) -> i32 {
        let has_strips = self.charts.chart(self.side, Panel::Lag).is_some();
        i32::from(has_strips) * self.run.strips.len() as i32 * (MIN_STRIP_HEIGHT + STRIP_GAP)
    }

    fn draw_plot_heading(&mut self, chart: &Chart, prefix: &str, top: i32, has_two_lines: bool) {
        let Range {
            start: left,
            end: right,
        } = self.column;
        let title = [format!("{prefix}{}", chart.title)];
        let Some(title) = TextKind::Title.fit(&title, right - left) else {
            return;
        };
        self.write_fitted(TextKind::Title, left, top + 12, title);

        let (x, y) = if has_two_lines {
            (left, top + 12 + LINE_HEIGHT)
        } else {
            (left + title.width + 5, top + 12)
        };
        let kind = TextKind::Word("chart-subtitle");
        let subtitles = if self.has_send_bars {
            slice::from_ref(&chart.row_unit)
        } else {
            &chart.subtitles
        };
        if chart.panel == Panel::Lag {
            self.draw_lag_key(x..right, y);
        } else if let Some(subtitle) = kind.fit(subtitles, right - x) {
            self.write_fitted(kind, x, y, subtitle);
        }
    }

    fn draw_plot(&mut self, chart: &Chart, y: Range<i32>) {
        if self.has_send_bars && chart.panel != Panel::Lag {
            return self.draw_send_bars(chart, y);
        }

        self.register_and_shade_plot(chart, &chart.shaded, y.clone());
        if chart.panel == Panel::Lag {
            self.draw_lag_plot(y);
        } else {
            self.draw_counts(chart, y);
        }
    }
}
