//! Draws one chart as a *column*: a small plot of a given size, without strips and with one label
//! at most. The columns of a run share their layout, so that they line up.

use highwater_core::kafka::ids::Millis;

use super::legend::entry_width;
use super::plot::Scale;
use super::{
    ChartWriter, LINE_HEIGHT, MARGIN, TextKind, Y_AXIS_WIDTH, text_width, tick_step, title_width,
};
use crate::charts::drawing::TEXT_HEIGHT;
use crate::charts::elections::DIAMOND;
use crate::charts::lags::LEO_LINE_CLASS;
use crate::charts::notes::{LegendEntry, Note, Sample};
use crate::charts::series::Chart;
use crate::charts::{ChartDrawing, ChartSize, Charts};
use crate::view::Panel;

const HANDOVER_CLASS: &str = "chart-marker chart-readable";
const MIN_WIDTH: u32 = 140;
/// The gap between a title and what follows it on its line.
const TITLE_GAP: i32 = 8;
/// The room above the y axis, for the upper half of its highest label.
const HEADROOM: i32 = 12;
/// The room below the time axis, for its ticks.
const TICK_ROOM: i32 = 7;
/// The least distance between two ticks of the time axis.
const MIN_TICK_DISTANCE: u64 = 46;
/// A heading takes a further line only if the y axis keeps this height.
const READABLE_HEIGHT: i32 = 40;

/// The size of a column in px.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ColumnSize {
    pub width: u32,
    pub height: u32,
}

impl Charts {
    /// Draws one chart of run A (`side` 0) or B (1) as a column. The labels of its time axis are
    /// below `size`, so that stacked columns can leave them out.
    pub fn column(&self, side: usize, panel: Panel, size: ColumnSize) -> ChartDrawing {
        let Some(chart) = self.chart(side, panel) else {
            return ChartDrawing::default();
        };
        let width = size.width.clamp(MIN_WIDTH, 10_000);
        let mut writer = ChartWriter {
            charts: self,
            width: width as i32,
            side,
            size: ChartSize::default(),
            strips: Vec::new(),
            drawing: ChartDrawing {
                width,
                axis: Y_AXIS_WIDTH..width as i32 - MARGIN,
                ..ChartDrawing::default()
            },
            has_time_labels: true,
        };

        let room = size.height.min(10_000) as i32 - HEADROOM - TICK_ROOM;
        let heading = writer.draw_column_heading(chart, (room - READABLE_HEIGHT) / LINE_HEIGHT);
        let top = heading + HEADROOM;
        let height = (room - heading).max(TEXT_HEIGHT);
        let scale = Scale {
            maximum: self.y_axes().top(panel),
            height,
            bottom: top + height,
        };

        writer.register_and_shade_plot(chart, top..scale.bottom);
        writer.draw_y_axis(panel, scale, &[], top);
        let axis_width = writer.drawing.axis.len() as u64;
        let least_step = self.range.1.since(self.range.0).0 * MIN_TICK_DISTANCE / axis_width;
        let bottom = writer.draw_time_ticks(scale.bottom, tick_step(least_step, 1));

        // The LEO lag would need a legend.
        for series in chart
            .series
            .iter()
            .filter(|it| !it.class.contains(LEO_LINE_CLASS))
        {
            writer.draw_series(series, scale);
        }
        if panel == Panel::Acks {
            for &at in &self.sides[side].handovers {
                writer.draw_shape(DIAMOND, HANDOVER_CLASS, writer.x(at), scale.bottom);
            }
        }

        ChartDrawing {
            height: bottom.unsigned_abs(),
            ..writer.drawing
        }
    }
}

impl ChartWriter<'_> {
    /// Draws the title, the unit and the label, and returns their bottom edge. If `max_lines` leaves
    /// the label no line of its own, it replaces the unit.
    fn draw_column_heading(&mut self, chart: &Chart, max_lines: i32) -> i32 {
        let charts = self.charts;
        let side = self.side;
        let title = |chart: &Chart| match charts.sides.len() {
            1 => chart.title.clone(),
            _ => format!("{} {}", ["A", "B"][side], chart.title),
        };
        let indent = |chart: &Chart| title_width(&title(chart)) + TITLE_GAP;
        self.write_text(TextKind::Title, 0, 12, &title(chart));

        let mut all = charts.sides[side].charts.iter();
        let units_fit = all.all(|it| indent(it) + text_width(&it.short_unit) <= self.width);
        let (unit_x, unit_line) = if units_fit || max_lines < 2 {
            (indent(chart), 0)
        } else {
            (0, 1)
        };

        let unit = Sample::None.named(&chart.short_unit);
        let mut labels = column_labels(chart, charts.present());
        let run = &charts.sides[side];
        if chart.panel == Panel::Acks && !run.handovers.is_empty() {
            let sample = Sample::Shape(DIAMOND, HANDOVER_CLASS.to_owned());
            labels.push(sample.named(&run.handover_label));
        }

        let last_line = if unit_line + 1 < max_lines {
            self.draw_first_that_fits(vec![unit], unit_x, unit_line);
            self.draw_first_that_fits(labels, 0, unit_line + 1);
            unit_line + 1
        } else {
            labels.push(unit);
            self.draw_first_that_fits(labels, unit_x, unit_line);
            unit_line
        };
        (last_line + 1) * LINE_HEIGHT
    }

    fn draw_first_that_fits(&mut self, entries: Vec<LegendEntry>, x: i32, line: i32) {
        let fits = |entry: &LegendEntry| x + entry_width(entry) <= self.width;
        if let Some(entry) = entries.into_iter().find(fits) {
            self.draw_legend(&[entry], x, line * LINE_HEIGHT - 1);
        }
    }
}

/// The labels that a column could have, most important first.
fn column_labels(chart: &Chart, now: Option<Millis>) -> Vec<LegendEntry> {
    if chart.panel != Panel::Lag {
        let notes = chart.notes.iter().filter_map(Note::legend_entry);
        let entries: Vec<_> = notes.chain(chart.legend.iter().cloned()).collect();
        let entry = |name: &String| entries.iter().find(|entry| entry.name == *name).cloned();
        return chart.failures.iter().filter_map(entry).collect();
    }

    // A follower that holds the HW has a flat line, which would look healthy.
    let holds = chart.bands.iter().map(Note::of_band);
    let (current, past): (Vec<_>, Vec<_>) = holds.partition(|hold| Some(hold.interval.1) == now);
    let peak = chart
        .peaks
        .iter()
        .filter(|peak| peak.value > Some(1) && (!peak.is_off_plot || peak.sample.is_some()))
        .max_by_key(|peak| peak.value)
        .map(|peak| match peak.class.as_str() {
            "" => Sample::None.named(&peak.wordings[0]),
            colour => Sample::line(colour).named(&peak.wordings[0]),
        });

    let current = current.iter().filter_map(Note::legend_entry);
    current
        .chain(peak)
        .chain(past.iter().filter_map(Note::legend_entry))
        .collect()
}
