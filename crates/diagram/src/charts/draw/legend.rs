//! Draws legends: the key of the lanes, the terms under them, and the one after the title of a
//! chart of bars.

use std::ops::Range;
use std::slice;

use super::{ChartWriter, LINE_HEIGHT, TextKind, length};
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

fn entry_width(entry: &LegendEntry) -> i32 {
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

    /// Explains the abbreviations that the drawing has so far. Returns the bottom edge.
    pub(super) fn draw_terms(&mut self, top: i32) -> i32 {
        if self.size.plots >= PlotSize::Tight {
            return top;
        }
        let used = self.terms(&|term| self.drawing.markup.contains(term));

        // Frames of live play share their layout, and so do compared runs.
        let is_fixed = self.charts.form.is_live() || self.charts.sides.len() > 1;
        let lines = if is_fixed {
            self.legend_lines(&self.terms(&|_| true), 0)
        } else {
            self.legend_lines(&used, 0)
        };
        self.draw_legend(&used, 0, top);
        top + lines * LINE_HEIGHT + i32::from(lines > 0) * 2
    }

    /// The height that the explanations of all abbreviations add below the plots.
    pub(super) fn most_terms_height(&self) -> i32 {
        if self.size.plots >= PlotSize::Tight {
            return 0;
        }
        self.legend_lines(&self.terms(&|_| true), 0) * LINE_HEIGHT + 4
    }

    fn terms(&self, is_wanted: &dyn Fn(&str) -> bool) -> Vec<LegendEntry> {
        let terms = self.charts.words.terms.iter();
        let wanted = terms.filter(|(term, _)| is_wanted(term));
        let entries = wanted.map(|(_, explanation)| Sample::None.named(explanation));
        entries.filter(|it| entry_width(it) <= self.width).collect()
    }

    fn legend_lines(&self, entries: &[LegendEntry], indent: i32) -> i32 {
        let places = self.layout_legend(entries, indent);
        places.last().map_or(0, |(_, line)| line + 1)
    }

    /// Draws a legend whose first line begins at `indent`.
    fn draw_legend(&mut self, entries: &[LegendEntry], indent: i32, top: i32) {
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
            if let Sample::Band(class) = entry.sample {
                self.draw_band(class, &swatch, y - 10..y + 1);
            }
        }
    }

    /// Draws the longest key of the lanes' line and area that fits in `x`, on the baseline `y`.
    /// The lanes' scale follows it, unless that would leave no room for a key.
    pub(super) fn draw_lag_key(&mut self, x: Range<i32>, y: i32) {
        const SWATCH: i32 = 12;
        const ENTRY_INDENT: i32 = SWATCH + 3;
        const ENTRY_GAP: i32 = 8;
        let kind = TextKind::Word("chart-subtitle");
        let room = length(&x) - 2 * ENTRY_INDENT - ENTRY_GAP;
        let words = &self.charts.words;
        let key_within = |room: i32| {
            words.keys.iter().find_map(|[line, area]| {
                // Both names are narrowed alike.
                let [own, other] = [line, area].map(|name| kind.width(name));
                let share = room * own / (own + other);
                let line = kind.fit(slice::from_ref(line), share)?;
                Some((line, kind.fit(slice::from_ref(area), room - share)?))
            })
        };
        let scale = words.lane_height.replace("{n}", &self.axes.lag.to_string());
        let beside_scale = key_within(room - kind.width(&scale) - 2 * ENTRY_GAP);
        let Some((line, area)) = beside_scale.or_else(|| key_within(room)) else {
            return;
        };

        let left = x.start;
        self.write_path("chart-lag-line", "", &format!("M{left} {}h{SWATCH}", y - 4));
        self.write_fitted(kind, left + ENTRY_INDENT, y, line);

        let left = left + ENTRY_INDENT + line.width + ENTRY_GAP;
        let triangle = format!("M{left} {y}h{SWATCH}v-9z");
        self.write_path("chart-lag", "chart-key", &triangle);
        self.write_fitted(kind, left + ENTRY_INDENT, y, area);

        if beside_scale.is_some() {
            let left = left + ENTRY_INDENT + area.width + 2 * ENTRY_GAP;
            self.write_text(kind, left, y, &scale);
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
