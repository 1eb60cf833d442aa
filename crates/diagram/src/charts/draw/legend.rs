//! Draws legends: the one under the strips, and the one after each chart's title.

use super::placement::Rect;
use super::{ChartWriter, LINE_HEIGHT, TextKind, text_width, title_width};
use crate::charts::PlotSize;
use crate::charts::notes::{LegendEntry, Sample};

const SAMPLE_WIDTH: i32 = 20;

fn sample_width(sample: &Sample) -> i32 {
    if *sample == Sample::None {
        0
    } else {
        SAMPLE_WIDTH
    }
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
        let indent = title_width(title) + 8;
        let lines = |legends: &[Vec<LegendEntry>]| {
            let counts = legends.iter().map(|it| self.legend_lines(it, indent));
            counts.fold(1, i32::max)
        };

        let mut with_unit = legends.clone();
        for legend in &mut with_unit {
            legend.insert(0, Sample::None.named(unit));
        }
        let has_unit = self.size.plots < PlotSize::Tight || lines(&with_unit) == lines(&legends);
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

            let swatch = Rect {
                x: x + 2..x + 16,
                y: y - 10..y + 1,
            };
            match &entry.sample {
                Sample::None => {}
                Sample::Shape(shape, class) => self.draw_shape(shape, class, x + 10, y - 4),
                Sample::Band(class) => self.draw_band(class, &[swatch.x], swatch.y),
                Sample::State(state) => self.paint_states(&[*state], &swatch, 0),
            }
        }
    }

    /// The x and the line of each entry.
    fn layout_legend(&self, entries: &[LegendEntry], indent: i32) -> Vec<(i32, i32)> {
        let (mut x, mut line) = (indent, 0);
        let mut places = Vec::new();
        for entry in entries {
            let width = text_width(&entry.name) + sample_width(&entry.sample);
            if x > 0 && x + width > self.width {
                (x, line) = (0, line + 1);
            }
            places.push((x, line));
            x += width + 4;
        }
        places
    }
}
