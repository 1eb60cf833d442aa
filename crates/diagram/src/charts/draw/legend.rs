//! Draws legends: the one under the strips, and the one after the title of a chart of bars.

use super::{ChartWriter, LINE_HEIGHT, TextKind, rectangles_path};
use crate::charts::PlotSize;
use crate::charts::legend::{LegendEntry, Sample};

const SAMPLE_WIDTH: i32 = 20;

fn sample_width(sample: &Sample) -> i32 {
    if *sample == Sample::None {
        0
    } else {
        SAMPLE_WIDTH
    }
}

pub(super) fn entry_width(entry: &LegendEntry) -> i32 {
    sample_width(&entry.sample) + TextKind::Plain.width(&entry.name)
}

impl ChartWriter<'_> {
    /// Draws a chart's title, unit and legend, and returns the top of its plot. `legends` has the
    /// legend of each compared run, so that they get the same top.
    pub(super) fn draw_heading(
        &mut self,
        title: &str,
        unit: &str,
        legends: Vec<Vec<LegendEntry>>,
        top: i32,
    ) -> i32 {
        let indent = TextKind::Title.width(title) + 8;
        let lines = |legends: &[Vec<LegendEntry>]| {
            let counts = legends.iter().map(|it| self.legend_lines(it, indent));
            counts.fold(1, i32::max)
        };

        let mut with_unit = legends.clone();
        for legend in &mut with_unit {
            legend.insert(0, Sample::None.named(unit));
        }

        let may_wrap = self.size.plots < PlotSize::Tight;
        let has_unit = may_wrap || lines(&with_unit) == lines(&legends);
        let legends = if has_unit { with_unit } else { legends };
        let bottom = top + lines(&legends) * LINE_HEIGHT + 4;

        self.write_text(TextKind::Title, 0, top + 13, title);
        self.draw_legend(&legends[self.side], indent, top);
        bottom
    }

    pub(super) fn legend_lines(&self, entries: &[LegendEntry], indent: i32) -> i32 {
        let places = self.layout_legend(entries, indent);
        places.last().map_or(0, |(_, line)| line + 1)
    }

    /// Leaves out each entry that would make the legend longer than `lines`.
    pub(super) fn entries_within(
        &self,
        entries: Vec<LegendEntry>,
        indent: i32,
        lines: i32,
    ) -> Vec<LegendEntry> {
        let mut kept = Vec::new();
        for entry in entries {
            kept.push(entry);
            if self.legend_lines(&kept, indent) > lines {
                kept.pop();
            }
        }
        kept
    }

    /// Draws a legend whose first line begins at `indent`.
    pub(super) fn draw_legend(&mut self, entries: &[LegendEntry], indent: i32, top: i32) {
        for (entry, (x, line)) in entries.iter().zip(self.layout_legend(entries, indent)) {
            let y = top + line * LINE_HEIGHT + 13;
            self.write_text(
                TextKind::Plain,
                x + sample_width(&entry.sample),
                y,
                &entry.name,
            );

            let extent = x + 2..x + 16;
            let swatch = [extent];
            match entry.sample {
                Sample::None => {}
                Sample::Band(class) => self.draw_band(class, &swatch, y - 10..y + 1),
                Sample::Segment(class) => {
                    self.write_path(
                        "chart-segment",
                        class,
                        &rectangles_path(&swatch, y - 10, 11),
                    );
                }
            }
        }
    }

    /// The x and the line of each entry.
    fn layout_legend(&self, entries: &[LegendEntry], indent: i32) -> Vec<(i32, i32)> {
        let (mut x, mut line) = (indent, 0);
        let mut places = Vec::new();
        for entry in entries {
            let width = entry_width(entry);
            // Without a sample between them, two entries would read as one.
            if entry.sample == Sample::None && !places.is_empty() {
                x += SAMPLE_WIDTH / 2;
            }
            if x > 0 && x + width > self.width {
                (x, line) = (0, line + 1);
            }
            places.push((x, line));
            x += width + 4;
        }
        places
    }
}
