//! The Charts view: the brokers' states, ack latency, follower lag and read latency on one linear
//! time axis.
//!
//! The page and export both show [`Charts::svg`], which `style/charts.css` styles.

mod draw;
mod drawing;
mod elections;
mod incidents;
mod key;
mod lags;
mod lanes;
mod notes;
mod outages;
mod rows;
mod sends;
mod series;
mod size;
mod strips;
mod terms;
#[cfg(test)]
mod tests;
mod upcoming;
mod values;
mod waits;
mod y_axes;

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::millis;
use highwater_i18n::{Text, say};

use crate::steps::labels::{clock_time, duration};
use crate::view::{Panel, Source, TimelineOptions, all_brokers};
pub use draw::ColumnSize;
pub use drawing::ChartDrawing;
use elections::{ElectionMark, election_marks, handover_times};
pub use incidents::IncidentKind;
use incidents::{LabelledBar, incident_bars};
pub(crate) use lags::BROKER_COLOUR_COUNT;
pub use lanes::Lanes;
use notes::LegendEntry;
use series::Chart;
pub use size::{ChartSize, LiveLayout, PlotSize};
use strips::{Strip, strips};
use upcoming::UpcomingStep;
pub use values::{send_at, values_at};
pub use y_axes::{Growth, YAxes};

/// The latency and lag charts of one run, or of two compared runs on the same scales.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charts {
    /// The first and the last millisecond of the time axis.
    pub range: (Millis, Millis),
    form: Form,
    /// Whether the time axis has ticks and labels.
    has_scale: bool,
    /// See [`Charts::hold_y_axes`].
    held_y_axes: Option<YAxes>,
    /// Run A, then run B if there is one. Lanes may append further sides that only fix the layout.
    sides: Vec<RunCharts>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    /// The Charts view of the lab and of pictures.
    Full,
    /// The same during live play, drawn up to `now`. Its layout does not depend on what happens.
    Live { now: Millis },
    /// A lesson's [`Lanes`]. A wait that has not ended reaches to `now`.
    Lanes {
        now: Millis,
        /// Whether `now` is before the end of the time axis.
        is_growing: bool,
    },
}

impl Form {
    /// The time up to which a wait that has not ended is drawn.
    fn now(self, source: &Source<'_>) -> Millis {
        match self {
            Form::Full | Form::Live { .. } => source.timeline.end,
            Form::Lanes { now, .. } => now.min(source.run.end),
        }
    }

    fn is_lanes(self) -> bool {
        matches!(self, Form::Lanes { .. })
    }

    fn is_live(self) -> bool {
        matches!(self, Form::Live { .. })
    }

    fn is_growing(self) -> bool {
        matches!(self, Form::Lanes { is_growing, .. } if is_growing)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct RunCharts {
    name: String,
    /// The brokers' strips, then the partition's. Lanes have none.
    strips: Vec<Strip>,
    elections: Vec<ElectionMark>,
    /// The clean handovers and their name. Only columns mark them, because they have no strips.
    handovers: Vec<Millis>,
    handover_label: String,
    upcoming: Vec<UpcomingStep>,
    /// Explains the terms in the strips and elections, where their legend has room.
    key: Vec<LegendEntry>,
    /// The incidents that no strip shows.
    incidents: Vec<LabelledBar>,
    /// The strips, elections and incidents as phrases, for screen readers.
    history: Vec<String>,
    charts: Vec<Chart>,
}

impl Charts {
    /// Builds the charts of one run, or of two compared runs.
    pub fn new(sources: &[Source<'_>], options: &TimelineOptions, text: &Text) -> Charts {
        Charts::with_strips(sources, options, Form::Full, last_end(sources), text)
    }

    /// Builds a frame of live play, on a time axis that reaches to `end`. The timelines of `sources`
    /// come from [`Timeline::up_to`](crate::timeline::Timeline::up_to).
    pub fn live(
        sources: &[Source<'_>],
        options: &TimelineOptions,
        end: Millis,
        text: &Text,
    ) -> Charts {
        let now = last_end(sources);
        Charts::with_strips(sources, options, Form::Live { now }, end, text)
    }

    fn with_strips(
        sources: &[Source<'_>],
        options: &TimelineOptions,
        form: Form,
        end: Millis,
        text: &Text,
    ) -> Charts {
        let (from, to) = options.range.unwrap_or((Millis(0), end));
        // The axis is at least 1 ms long, because `fraction` divides by its length.
        let range = (from, to.max(from.plus(Millis(1))));

        let brokers = all_brokers(sources.iter().map(|source| source.timeline));
        let side = |source: &Source<'_>| {
            let strips = strips(source, &brokers, range, text);
            let elections = election_marks(source, range, text);

            let incidents = incident_bars(source, form, range, &|_| true, text);
            let mut history: Vec<String> = incidents.into_iter().map(|bar| bar.label).collect();
            history.extend(strips.iter().flat_map(|strip| strip.describe(text)));
            history.extend(elections.iter().map(|mark| mark.wordings[0].clone()));

            let has_no_strip = |kind| kind == IncidentKind::Duplicate;
            let panels = Panel::ALL
                .into_iter()
                .filter(|panel| options.panels.has(*panel));
            RunCharts {
                name: source.name.clone(),
                key: key::entries(&strips, &elections, text),
                strips,
                elections,
                handovers: handover_times(source),
                handover_label: say!(text, ChartHandover),
                upcoming: Vec::new(),
                incidents: incident_bars(source, form, range, &has_no_strip, text),
                history,
                charts: panels
                    .map(|panel| Chart::new(panel, source, &brokers, range, form, text))
                    .collect(),
            }
        };

        Charts {
            range,
            form,
            has_scale: true,
            held_y_axes: None,
            sides: sources.iter().map(side).collect(),
        }
    }

    /// The name of run A (0) or B (1). It is empty outside a comparison.
    pub fn name(&self, side: usize) -> &str {
        self.sides.get(side).map_or("", |side| &side.name)
    }

    /// Describes the charts of run A (`side` 0) or B (1) for screen readers: the incidents, peaks
    /// and failures.
    pub fn describe(&self, side: usize) -> String {
        let parts = self.sides.get(side).into_iter().flat_map(|side| {
            let history = side.history.iter().map(String::as_str);
            history.chain(side.charts.iter().map(|chart| chart.summary.as_str()))
        });
        parts.collect::<Vec<_>>().join("; ")
    }

    /// Like [`Charts::describe`], without the figures that change in every frame of live play.
    pub fn describe_incidents(&self, side: usize) -> String {
        self.sides
            .get(side)
            .map_or_else(String::new, |side| side.history.join("; "))
    }

    /// Like [`Charts::describe`], for one chart and without the incidents.
    pub fn describe_panel(&self, side: usize, panel: Panel) -> &str {
        self.chart(side, panel).map_or("", |chart| &chart.summary)
    }

    fn chart(&self, side: usize, panel: Panel) -> Option<&Chart> {
        let charts = &self.sides.get(side)?.charts;
        charts.iter().find(|chart| chart.panel == panel)
    }

    /// The time up to which a frame of live play is drawn. `None` for other charts.
    pub fn present(&self) -> Option<Millis> {
        match self.form {
            Form::Live { now } => Some(now),
            Form::Full | Form::Lanes { .. } => None,
        }
    }

    /// The time that the axis calls zero: the start of the run, or of a lesson's lanes.
    fn origin(&self) -> Millis {
        match self.form {
            Form::Full | Form::Live { .. } => Millis(0),
            Form::Lanes { .. } => self.range.0,
        }
    }

    /// Formats `at` as the time axis counts it. Lanes round it as they round the lengths of their
    /// bars.
    pub fn time_label(&self, at: Millis) -> String {
        let origin = self.origin();
        match self.form {
            Form::Full => millis(at),
            Form::Live { .. } => clock_time(at),
            Form::Lanes { .. } if at < origin => format!("−{}", duration(origin.since(at))),
            Form::Lanes { .. } => duration(at.since(origin)),
        }
    }

    /// The position of `at` on the time axis, from 0 (start) to 1 (end). A time outside the axis is
    /// clamped.
    pub fn fraction(&self, at: Millis) -> f64 {
        let (from, to) = self.range;
        at.min(to).since(from).0 as f64 / to.since(from).0 as f64
    }

    /// The inverse of [`Charts::fraction`].
    pub fn time(&self, fraction: f64) -> Millis {
        let (from, to) = self.range;
        from.plus(Millis(
            (fraction.clamp(0.0, 1.0) * to.since(from).0 as f64).round() as u64,
        ))
    }
}

fn last_end(sources: &[Source<'_>]) -> Millis {
    let ends = sources.iter().map(|source| source.timeline.end);
    ends.max().unwrap_or_default()
}
