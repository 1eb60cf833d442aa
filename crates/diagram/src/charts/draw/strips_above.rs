//! Draws the strips above charts that do not have them as their lag chart, and the strips' legend.
//!
//! In a very short view the strips above are *folded*: left out, with room for a button that shows
//! them.

use super::legend::entry_width;
use super::strips::{MIN_STRIP_HEIGHT, STRIP_GAP};
use super::{ChartWriter, LINE_HEIGHT, ROW_HEIGHT};
use crate::charts::PlotSize;
use crate::charts::legend::{LegendEntry, Sample};
use crate::charts::size::ShownStrips;

/// A legend of a fixed height has a second line in a drawing that is narrower than this.
const ONE_LINE_LEGEND_WIDTH: i32 = 560;
const MAX_LEGEND_LINES: i32 = 4;

impl ChartWriter<'_> {
    /// Draws everything above the charts, and returns its bottom edge, which compared runs share.
    pub(super) fn draw_strips_above(&mut self) -> i32 {
        if self.size.strips == ShownStrips::Folded {
            // The strips of a run without incidents are not worth a row for the button.
            let mut sides = self.charts.sides.iter();
            self.drawing.is_folded =
                self.charts.form.is_live() || sides.any(|it| !it.history.is_empty());
            return i32::from(self.drawing.is_folded) * ROW_HEIGHT;
        }
        let shown = self.charts.shown_strips(self.size);
        if shown.is_empty() {
            return self.draw_incidents(0);
        }

        let is_full = self.size.plots == PlotSize::Full;
        let (height, gap) = if is_full {
            (21, 3)
        } else {
            (MIN_STRIP_HEIGHT, STRIP_GAP)
        };
        self.drawing.strips_top = Some(0);
        let mut unnamed = Vec::new();
        let mut bottom = 0;
        for index in shown {
            unnamed.extend(self.draw_strip(index, bottom..bottom + height, false));
            bottom += height + gap;
        }

        bottom = self.draw_incidents(bottom - gap);
        if is_full {
            bottom = self.draw_time_axis(bottom, true);
        }
        self.draw_strip_legend(unnamed, bottom)
    }

    /// Draws the words that did not fit their segments, and then the key of terms if there is room.
    /// Returns the bottom edge.
    pub(super) fn draw_strip_legend(&mut self, mut entries: Vec<LegendEntry>, top: i32) -> i32 {
        // Frames of live play share their layout, and so do compared runs.
        let is_fixed = self.charts.form.is_live() || self.charts.sides.len() > 1;
        let most = if is_fixed {
            1 + i32::from(self.width < ONE_LINE_LEGEND_WIDTH)
        } else {
            let key_lines = i32::from(self.size.plots < PlotSize::Tight);
            (self.legend_lines(&entries, 0) + key_lines).min(MAX_LEGEND_LINES)
        };

        for (term, explanation) in &self.charts.words.terms {
            if self.drawing.markup.contains(term) || entries.iter().any(|it| it.name.contains(term))
            {
                entries.push(Sample::None.named(explanation));
            }
        }
        entries.retain(|entry| entry_width(entry) <= self.width);
        let entries = self.entries_within(entries, 0, most);
        self.draw_legend(&entries, 0, top);

        let lines = if is_fixed {
            most
        } else {
            self.legend_lines(&entries, 0)
        };
        top + lines * LINE_HEIGHT + i32::from(lines > 0) * 2
    }
}
