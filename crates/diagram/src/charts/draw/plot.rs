//! Draws a chart as a plot with a y axis.

use std::fmt::Write;

use super::placement::{LabelArea, PlacedLabel, Rect, Side};
use super::{ChartWriter, LINE_HEIGHT, TextKind, broken_line, text_width, tick_step, time_tick};
use crate::charts::drawing::TEXT_HEIGHT;
use crate::charts::notes::LegendEntry;
use crate::charts::series::{Chart, Series, SeriesStyle};
use crate::view::Panel;

const MAX_Y_INTERVALS: i32 = 4;
/// The room above the y axis, for the label of the highest peak.
const HEADROOM: i32 = LINE_HEIGHT + 2;
/// The vertical offset between the followers' lines, so that equal values do not cover each other.
const LINE_SHIFT: i32 = 2;
/// The distance that a label keeps from the centre of a dot, a symbol or a line.
const MARK_RADIUS: i32 = 5;

/// A y axis, which goes from 0 at `bottom` to `maximum`.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    pub maximum: u64,
    pub height: i32,
    pub bottom: i32,
}

impl Scale {
    fn y(self, value: u64) -> i32 {
        self.bottom - (value as f64 / self.maximum as f64 * f64::from(self.height)).round() as i32
    }

    /// Followers often have the same lag. A small shift keeps each of their lines visible.
    fn shifted_for(mut self, series: &Series) -> Scale {
        if let SeriesStyle::Line(place) = series.style {
            self.bottom -= (place % 3) as i32 * LINE_SHIFT;
        }
        self
    }
}

/// The distance between the ticks of a y axis, which has at least one tick above zero.
fn y_tick_step(scale: Scale) -> u64 {
    let intervals = (scale.height / TEXT_HEIGHT).clamp(1, MAX_Y_INTERVALS);
    let step = tick_step(scale.maximum, intervals.unsigned_abs().into());
    let second_digit = 10_u64.pow(scale.maximum.ilog10().saturating_sub(1));
    step.min(scale.maximum / second_digit * second_digit)
}

/// Formats a count for the y axis. From a million on, it keeps two digits and an exponent:
/// 1,250,000 becomes "12e5".
fn count_tick(count: u64) -> String {
    match count.checked_ilog10() {
        Some(digits @ 6..) => format!("{}e{}", count / 10_u64.pow(digits - 1), digits - 1),
        _ => count.to_string(),
    }
}

impl ChartWriter<'_> {
    /// Draws a chart as a plot and returns its bottom edge. `peers` holds the same chart of each
    /// compared run, so that they share a layout.
    pub(super) fn draw_as_plot(&mut self, peers: &[&Chart], top: i32) -> i32 {
        let chart = peers[self.side];
        let height = self.charts.y_axis_height(self.size);
        let mut scale = Scale {
            maximum: self.charts.y_axes().top(chart.panel),
            height,
            bottom: HEADROOM + height,
        };

        // The notes come first, because those without a place make the heading taller.
        let layouts = peers.iter().map(|peer| self.place_notes(peer, scale));
        let (labels, legends): (Vec<_>, Vec<_>) = layouts.unzip();
        let top = self.draw_heading(&chart.title, &chart.unit, legends, top);
        scale.bottom += top;

        self.register_and_shade_plot(chart, top..scale.bottom);
        self.draw_y_axis(chart.panel, scale, &labels[self.side], top);
        let bottom = self.draw_time_axis(scale.bottom);
        for series in &chart.series {
            self.draw_series(series, scale);
        }
        self.draw_labels(&labels[self.side], top);
        bottom
    }

    /// Places a chart's notes in a plot whose top is at 0. Also returns its legend.
    fn place_notes<'c>(
        &self,
        chart: &'c Chart,
        scale: Scale,
    ) -> (Vec<PlacedLabel<'c>>, Vec<LegendEntry>) {
        let mut area = LabelArea::new(Rect {
            x: self.drawing.axis.start..self.width,
            y: 1..scale.bottom,
        });
        for series in &chart.series {
            let scale = scale.shifted_for(series);
            for point in &series.points {
                let x = self.x(point.from) - MARK_RADIUS..self.x(point.to) + MARK_RADIUS;
                area.fill_below(x, scale.y(point.value) - MARK_RADIUS);
            }
        }

        let mut labels = Vec::new();
        let mut legend = Vec::new();
        if self.charts.form.is_lanes() {
            legend = self.band_legend(chart);
        }
        for note in chart.notes_by_importance() {
            if note.is_off_plot {
                legend.extend(note.legend_entry());
                continue;
            }

            let mut subject = Rect {
                x: self.x(note.interval.0)..self.x(note.interval.1),
                y: match note.value.map(|value| scale.y(value)) {
                    Some(y) => y - MARK_RADIUS..y,
                    None => HEADROOM..scale.bottom,
                },
            };
            if note.must_fit && text_width(&note.wordings[0]) > subject.x.end - subject.x.start {
                continue;
            }

            let side = match self.charts.present() {
                // The middle of a growing period moves, so label its start.
                Some(now) if note.is_of_period() && note.interval.1 >= now => {
                    subject.x.end = subject.x.start;
                    subject.y.start -= TEXT_HEIGHT;
                    Side::Right
                }
                // After the peak, another follower's rising line would push the label along.
                Some(_) if !note.is_of_period() && chart.panel == Panel::Lag => Side::AboveLeft,
                _ => Side::Above,
            };
            match area.place(&note.wordings, &note.class, &subject, side) {
                Some(label) => labels.push(label),
                None if self.names_bands(chart) => legend.extend(note.legend_entry()),
                None => {}
            }
        }
        legend.extend_from_slice(&chart.legend);
        (labels, legend)
    }

    /// Draws the grid lines and their values. The lines break at `labels`, whose origin is at `top`.
    pub(super) fn draw_y_axis(
        &mut self,
        panel: Panel,
        scale: Scale,
        labels: &[PlacedLabel<'_>],
        top: i32,
    ) {
        let step = y_tick_step(scale);
        let axis = self.drawing.axis.clone();
        for value in (0..=scale.maximum / step).map(|index| index * step) {
            let y = scale.y(value);
            let rects = labels.iter().map(|label| &label.rect);
            let crossed = rects.filter(|rect| rect.y.contains(&(y - top)));
            self.write_path(
                "chart-grid",
                "",
                &broken_line(&axis, y, crossed.map(|rect| rect.x.clone()).collect()),
            );

            let label = if panel == Panel::Lag {
                count_tick(value)
            } else {
                time_tick(value)
            };
            // On the flattest axis, the upper label would touch the zero.
            let y = if value == 0 {
                y
            } else {
                y.min(scale.bottom - TEXT_HEIGHT)
            };
            let right = (axis.start - 6).max(text_width(&label));
            self.write_text(TextKind::Value, right, y + 3, &label);
        }
    }

    pub(super) fn draw_series(&mut self, series: &Series, scale: Scale) {
        let scale = scale.shifted_for(series);
        let mut stems = String::new();
        let mut path = String::new();
        let mut previous_end = None;
        for point in &series.points {
            let (x, y) = (self.x(point.from), scale.y(point.value));
            let _ = match series.style {
                SeriesStyle::Dots => write!(path, "M{x} {y}h.1"),
                SeriesStyle::Symbols(symbol) => write!(path, "M{x} {y}{symbol}"),
                SeriesStyle::Line(_) if previous_end == Some(point.from) => {
                    write!(path, "V{y}H{}", self.x(point.to))
                }
                SeriesStyle::Line(_) => write!(path, "M{x} {y}H{}", self.x(point.to)),
            };
            if y < scale.bottom && !matches!(series.style, SeriesStyle::Line(_)) {
                let _ = write!(stems, "M{x} {}V{y}", scale.bottom);
            }
            previous_end = Some(point.to);
        }

        let class = match series.style {
            SeriesStyle::Dots => "chart-dots",
            SeriesStyle::Symbols(_) => "chart-line chart-symbols",
            SeriesStyle::Line(_) => "chart-line",
        };
        self.write_path("chart-stems", &series.class, &stems);
        self.write_path(class, &series.class, &path);
    }
}
