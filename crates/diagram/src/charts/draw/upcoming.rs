//! Draws the upcoming steps of live play in the empty part of the ribbons.
//!
//! Each step is a dashed tick. Ticks that are too close for a label each form a *group*, which
//! shares one.

use std::ops::Range;

use super::text::Style;
use super::{ChartWriter, baseline};
use crate::charts::upcoming::UpcomingStep;
use crate::charts::{Ribbon, Tracks};

/// The distance between a label and a tick or another text.
const LABEL_GAP: i32 = 4;
const STYLE: Style = Style::WORD;

impl ChartWriter<'_> {
    /// Draws the steps of the ribbon that is drawn in `y`. Call it after the ribbon's other texts.
    pub(super) fn draw_upcoming(&mut self, run: &Tracks, ribbon: &Ribbon, y: &Range<i32>) {
        let upcoming = run.upcoming.iter();
        let steps: Vec<_> = upcoming
            .filter(|step| step.broker == ribbon.broker && step.at <= self.charts.range.1)
            .collect();
        let ticks: Vec<i32> = steps.iter().map(|step| self.x(step.at)).collect();

        let distinct = ticks.chunk_by(|a, b| a == b);
        let path: String = distinct
            .map(|same| self.drawing.broken_line(same[0], y.clone()))
            .collect();
        self.write_path("chart-axis chart-dashed chart-upcoming", &path);

        // A group grows until its label fits between its last tick and the next one.
        let y = baseline(y);
        let mut first = 0;
        for last in 0..steps.len() {
            let next = ticks
                .get(last + 1)
                .map_or(self.layout.width, |x| x - LABEL_GAP);
            let room = ticks[last] + LABEL_GAP..next;
            if self.label_group(&steps[first..=last], y, &room, |_| room.start) {
                first = last + 1;
            }
        }

        // The last group may have room only on its left.
        if let Some(x) = ticks.get(first) {
            let previous = ticks[..first].last().copied().unwrap_or(self.x(run.end));
            let room = previous + LABEL_GAP..x - LABEL_GAP;
            self.label_group(&steps[first..], y, &room, |width| room.end - width);
        }
    }

    /// Writes the labels of `group`, or else its first label and "…", at the x that `left` gives for
    /// their width. Returns false if neither is within `room` and clear of other texts.
    fn label_group(
        &mut self,
        group: &[&UpcomingStep],
        y: i32,
        room: &Range<i32>,
        left: impl Fn(i32) -> i32,
    ) -> bool {
        if room.is_empty() {
            return false;
        }
        let mut labels: Vec<&str> = group.iter().map(|step| step.label.as_str()).collect();
        labels.dedup();
        let shortened = (labels.len() > 1).then(|| format!("{} …", labels[0]));

        for label in [labels.join(" · ")].into_iter().chain(shortened) {
            let width = STYLE.width(&label);
            let x = left(width)..left(width) + width;
            let is_clear = self.is_free(&(x.start - LABEL_GAP..x.end + LABEL_GAP), &STYLE.rows(y));
            if is_clear && room.start <= x.start && x.end <= room.end {
                self.write(STYLE, x.start, y, &label);
                return true;
            }
        }
        false
    }
}
