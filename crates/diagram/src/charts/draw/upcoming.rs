//! Draws the upcoming steps of live play in the empty part of the strips.
//!
//! Each step is a dashed tick. Ticks that are too close for a label each form a *group*, which
//! shares one.

use std::fmt::Write;
use std::ops::Range;

use super::placement::gap;
use super::{ChartWriter, DESCENT, TextKind, text_width};
use crate::charts::upcoming::UpcomingStep;

/// The distance between a label and a tick or another text.
const LABEL_GAP: i32 = 4;

impl ChartWriter<'_> {
    /// Draws the steps of the strip in `row`. Call it after the strip's other texts.
    pub(super) fn draw_upcoming(&mut self, row: usize) {
        let Some(now) = self.charts.present() else {
            return;
        };
        let upcoming = self.charts.sides[self.side].upcoming.iter();
        let steps: Vec<_> = upcoming
            .filter(|step| step.strip == self.strips[row])
            .collect();
        let ticks: Vec<i32> = steps.iter().map(|step| self.x(step.at)).collect();

        let y = self.row(row);
        let mut path = String::new();
        for same in ticks.chunk_by(|a, b| a == b) {
            let _ = write!(path, "M{} {}V{}", same[0], y.start, y.end);
        }
        self.write_path("chart-tie", "chart-pending", &path);

        // A group grows until its label fits between its last tick and the next one.
        let mut first = 0;
        for last in 0..steps.len() {
            let next = ticks.get(last + 1).map_or(self.width, |x| x - LABEL_GAP);
            let room = ticks[last] + LABEL_GAP..next;
            if self.label_group(&steps[first..=last], row, &room, |_| room.start) {
                first = last + 1;
            }
        }

        // The last group may have room only on its left.
        if let Some(x) = ticks.get(first) {
            let previous = ticks[..first].last().copied().unwrap_or(self.x(now));
            let room = previous + LABEL_GAP..x - LABEL_GAP;
            self.label_group(&steps[first..], row, &room, |width| room.end - width);
        }
    }

    /// Writes the labels of `group`, or else its first label and "…", at the x that `left` gives for
    /// their width. Returns false if neither is within `room` and clear of other texts.
    fn label_group(
        &mut self,
        group: &[&UpcomingStep],
        row: usize,
        room: &Range<i32>,
        left: impl Fn(i32) -> i32,
    ) -> bool {
        if room.is_empty() {
            return false;
        }
        let mut labels: Vec<&str> = group.iter().map(|step| step.label.as_str()).collect();
        labels.dedup();
        let shortened = (labels.len() > 1).then(|| format!("{} …", labels[0]));

        let y = self.row_text(row);
        for label in [labels.join(" · ")].into_iter().chain(shortened) {
            let width = text_width(&label);
            let x = left(width)..left(width) + width;
            let mut texts = self.drawing.texts.iter();
            let is_clear = texts.all(|text| gap(&text.y, &y) >= 0 || gap(&text.x, &x) >= LABEL_GAP);
            if is_clear && room.start <= x.start && x.end <= room.end {
                self.write_text(TextKind::Plain, x.start, y.end - DESCENT, &label);
                return true;
            }
        }
        false
    }
}
