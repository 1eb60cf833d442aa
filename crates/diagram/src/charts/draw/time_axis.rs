//! Draws the time axis, with its ticks and any fold.

use std::fmt::Write;

use highwater_core::kafka::ids::Millis;
use highwater_summary::LONG_WAIT;

use super::text::Style;
use super::{ChartWriter, length};
use crate::charts::Form;
use crate::charts::fold::Fold;
use crate::steps::labels::duration;

/// The least width of the axis for each interval between its ticks.
const WIDTH_PER_TICK: i32 = 64;
/// The distance from the axis to the baseline of its labels.
const LABEL_DEPTH: i32 = 17;
const LABEL: Style = Style::WORD.coloured("chart-time");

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

impl ChartWriter<'_> {
    pub(super) fn draw_time_axis(&mut self) {
        let charts = self.charts;
        let y = self.drawing.axis_y();
        let (from, to) = charts.range;
        let origin = charts.origin();
        let intervals = (length(&self.layout.axis) / WIDTH_PER_TICK).max(1);
        let step = tick_step(
            charts.scale_length() as u64,
            intervals.unsigned_abs().into(),
        );

        self.draw_run_end(y);
        let to_scale = match &charts.fold {
            Some(fold) => {
                self.draw_fold(fold, y);
                vec![(from, fold.times.0), (fold.times.1, to)]
            }
            None => vec![(from, to)],
        };

        let mut path = String::new();
        for (from, to) in to_scale {
            let _ = write!(path, "M{} {y}.5H{}", self.x(from), self.x(to));
            if !charts.has_scale {
                continue;
            }
            let ticks = from.since(origin).0.div_ceil(step)..=to.since(origin).0 / step;
            for ms in ticks.map(|index| index * step) {
                let x = self.x(origin.plus(Millis(ms)));
                let _ = write!(path, "M{x} {y}v4");
                self.write_time(x, y, &time_tick(ms));
            }
        }
        self.write_path("chart-axis", &path);
    }

    /// Says so if a finished run goes on after the axis.
    fn draw_run_end(&mut self, y: i32) {
        let charts = self.charts;
        let ends = self
            .layout
            .sides
            .iter()
            .map(|side| charts.tracks(*side).end);
        let end = ends.max().unwrap_or_default();
        if charts.form != Form::Full || end.since(charts.range.1) < LONG_WAIT {
            return;
        }

        // In the line of the terms, the playhead's handle never hides it.
        let label = charts.words.run_ends.replace("{time}", &duration(end));
        let width = self.layout.width;
        let below = self.terms_baseline();
        if !below.is_some_and(|y| self.write_right_aligned(LABEL, &(0..width), y, &[&label])) {
            self.write_time(width, y, &label);
        }
    }

    /// Draws the folded part of the axis dashed, between two break marks and above its duration.
    fn draw_fold(&mut self, fold: &Fold, y: i32) {
        let (left, right) = (self.x(fold.times.0), self.x(fold.times.1));
        self.write_path("chart-axis chart-dashed", &format!("M{left} {y}.5H{right}"));
        let marks = [left, right - 8].map(|x| format!("M{x} {}l4-9m0 9l4-9", y + 5));
        self.write_path("chart-axis chart-break", &marks.concat());

        let mut labels = fold.labels.iter();
        if let Some(label) = labels.find(|it| LABEL.width(it) <= right - left) {
            self.write_time((left + right) / 2, y, label);
        }
    }

    /// Centres a label below the axis and inside the drawing, unless it would touch another.
    fn write_time(&mut self, x: i32, axis_y: i32, label: &str) {
        let width = LABEL.width(label);
        let left = (x - width / 2).min(self.layout.width - width);
        let (left, y) = (left.max(0), axis_y + LABEL_DEPTH);
        if self.is_free(&(left - 4..left + width + 4), &LABEL.rows(y)) {
            self.write(LABEL, left, y, label);
        }
    }
}
