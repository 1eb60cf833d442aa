//! Draws a time axis, with its ticks and any fold.

use std::fmt::Write;

use highwater_core::kafka::ids::Millis;

use super::{ChartWriter, LINE_HEIGHT, TIME_AXIS_HEIGHT, TextKind, length};
use crate::charts::fold::Fold;

/// The least width of a chart for each interval between ticks of its time axis: if it has the
/// drawing's whole width, and if it has a column of it.
const WIDTH_PER_TIME_TICK: i32 = 70;
const COLUMN_WIDTH_PER_TIME_TICK: i32 = 46;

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
    /// Draws a time axis at `y`, and returns its bottom edge.
    pub(super) fn draw_time_axis(&mut self, y: i32, has_labels: bool) -> i32 {
        let charts = self.charts;
        let (from, to) = charts.range;
        let origin = charts.origin();
        let intervals = if length(&self.column) < self.width {
            length(&self.column) / COLUMN_WIDTH_PER_TIME_TICK
        } else {
            self.width / WIDTH_PER_TIME_TICK
        };
        let intervals = intervals.max(1).unsigned_abs().into();
        let step = tick_step(charts.scale_length() as u64, intervals);
        let baseline = has_labels.then_some(y + LINE_HEIGHT + 1);

        let to_scale = match &charts.fold {
            Some(fold) => {
                self.draw_fold(fold, y, baseline);
                vec![(from, fold.times.0), (fold.times.1, to)]
            }
            None => vec![(from, to)],
        };

        let mut path = String::new();
        for (from, to) in to_scale {
            let _ = write!(path, "M{} {y}H{}", self.x(from), self.x(to));
            if !charts.has_scale {
                continue;
            }
            let ticks = from.since(origin).0.div_ceil(step)..=to.since(origin).0 / step;
            for ms in ticks.map(|index| index * step) {
                let x = self.x(origin.plus(Millis(ms)));
                let _ = write!(path, "M{x} {y}v4");
                if let Some(baseline) = baseline {
                    self.write_time(x, baseline, &time_tick(ms));
                }
            }
        }
        self.write_path("chart-axis", "", &path);
        y + TIME_AXIS_HEIGHT - i32::from(!has_labels) * LINE_HEIGHT
    }

    /// Draws the folded part of the axis dashed, between two break marks and above its duration.
    fn draw_fold(&mut self, fold: &Fold, y: i32, baseline: Option<i32>) {
        let (left, right) = (self.x(fold.times.0), self.x(fold.times.1));
        self.write_path("chart-axis", "chart-fold", &format!("M{left} {y}H{right}"));
        let marks = [left, right - 8].map(|x| format!("M{x} {}l4-9m0 9l4-9", y + 5));
        self.write_path("chart-axis", "chart-break", &marks.concat());

        if let Some(baseline) = baseline
            && let Some(label) = TextKind::Time.fit(&fold.labels, right - left)
        {
            self.write_fitted(TextKind::Time, (left + right) / 2, baseline, label);
        }
    }

    /// Writes the label of a tick inside the drawing, unless it would touch another.
    fn write_time(&mut self, x: i32, y: i32, label: &str) {
        let half = TextKind::Time.width(label) / 2 + 1;
        let x = x.min(self.width - half).max(half);
        if self.is_free(&(x - half..x + half), &TextKind::Time.rows(y)) {
            self.write_text(TextKind::Time, x, y, label);
        }
    }
}
