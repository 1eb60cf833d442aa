//! The Charts view: the brokers' states, ack latency, follower lag and read latency on one linear
//! time axis.
//!
//! The page and export both show [`Charts::svg`], which `style/charts.css` styles.

mod draw;
mod drawing;
mod elections;
mod incidents;
mod lags;
mod lanes;
mod notes;
mod outages;
mod rows;
mod sends;
mod series;
mod size;
mod strips;
#[cfg(test)]
mod tests;
mod waits;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::arg::{millis, record_range};
use highwater_i18n::{Text, say};

use crate::steps::labels::{duration, of_broker};
use crate::timeline::{SendLatency, SpanKind, Timeline};
use crate::view::{Panel, Source, TimelineOptions, all_brokers};
pub use drawing::ChartDrawing;
use elections::{ElectionMark, election_marks};
pub use incidents::IncidentKind;
use incidents::{LabelledBar, incident_bars};
pub use lanes::Lanes;
use series::Chart;
pub use size::{ChartSize, PlotSize};
use strips::{Strip, strips};

/// The latency and lag charts of one run, or of two compared runs on the same scales.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Charts {
    /// The first and the last millisecond of the time axis.
    pub range: (Millis, Millis),
    form: Form,
    /// Whether the time axis has ticks and labels.
    has_scale: bool,
    /// Run A, then run B if there is one. Lanes may append further sides that only fix the layout.
    sides: Vec<RunCharts>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    /// The Charts view of the lab and of pictures.
    Full,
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
            Form::Full => source.timeline.end,
            Form::Lanes { now, .. } => now.min(source.run.end),
        }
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
    /// The incidents that no strip shows.
    incidents: Vec<LabelledBar>,
    /// The strips, elections and incidents as phrases, for screen readers.
    history: Vec<String>,
    charts: Vec<Chart>,
}

impl Charts {
    /// Builds the charts of one run, or of two compared runs.
    pub fn new(sources: &[Source<'_>], options: &TimelineOptions, text: &Text) -> Charts {
        let end = sources
            .iter()
            .map(|source| source.timeline.end)
            .max()
            .unwrap_or_default();
        let (from, to) = options.range.unwrap_or((Millis(0), end));
        // The axis is at least 1 ms long, because `fraction` divides by its length.
        let range = (from, to.max(from.plus(Millis(1))));

        let brokers = all_brokers(sources.iter().map(|source| source.timeline));
        let side = |source: &Source<'_>| {
            let strips = strips(source, &brokers, range, text);
            let elections = election_marks(source, range, text);

            let incidents = incident_bars(source, Form::Full, range, &|_| true, text);
            let mut history: Vec<String> = incidents.into_iter().map(|bar| bar.label).collect();
            history.extend(strips.iter().flat_map(|strip| strip.describe(text)));
            history.extend(elections.iter().map(|mark| mark.wordings[0].clone()));

            let has_no_strip = |kind| kind == IncidentKind::Duplicate;
            let panels = Panel::ALL
                .into_iter()
                .filter(|panel| options.panels.has(*panel));
            RunCharts {
                name: source.name.clone(),
                strips,
                elections,
                incidents: incident_bars(source, Form::Full, range, &has_no_strip, text),
                history,
                charts: panels
                    .map(|panel| Chart::new(panel, source, &brokers, range, Form::Full, text))
                    .collect(),
            }
        };

        Charts {
            range,
            form: Form::Full,
            has_scale: true,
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

    /// The time that the axis calls zero: the start of the run, or of a lesson's lanes.
    fn origin(&self) -> Millis {
        match self.form {
            Form::Full => Millis(0),
            Form::Lanes { .. } => self.range.0,
        }
    }

    /// Formats `at` as the time axis counts it. Lanes round it as they round the lengths of their
    /// bars.
    pub fn time_label(&self, at: Millis) -> String {
        let origin = self.origin();
        match self.form {
            Form::Full => millis(at),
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

/// The last send at or before a time.
pub fn send_at(timeline: &Timeline, at: Millis) -> Option<&SendLatency> {
    timeline.sends[..timeline.sends.partition_point(|send| send.at <= at)].last()
}

/// Describes the plotted values at time `at` as text.
pub fn values_at(timeline: &Timeline, at: Millis, text: &Text) -> String {
    let mut parts = Vec::new();
    if let Some(send) = send_at(timeline, at) {
        let missing_latency_label = |why| series::missing_latency_label(text, why);
        let mut values = vec![
            send.ack.map_or_else(missing_latency_label, |wait| {
                say!(text, ChartAckValue, wait = duration(wait))
            }),
            send.readable.map_or_else(missing_latency_label, |wait| {
                say!(text, ChartReadValue, wait = duration(wait))
            }),
        ];
        values.dedup();

        let records = record_range(send.records.first, send.records.count);
        parts.push(say!(
            text,
            TimelineDetail,
            a = records,
            b = values.join(", ")
        ));
        parts.extend(send.lost.then(|| say!(text, TimelineLost, records)));
    }

    for &broker in &timeline.brokers {
        parts.extend(describe_lags_at(timeline, broker, at, text));
    }
    parts.join(" · ")
}

/// Describes a broker's HW lag and LEO lag. Returns `None` unless it follows a leader at `at`.
fn describe_lags_at(
    timeline: &Timeline,
    broker: BrokerId,
    at: Millis,
    text: &Text,
) -> Option<String> {
    let (mut hw, mut leo) = (None, None);
    let spans = timeline.spans_of(broker);
    for span in spans.filter(|span| span.overlaps(at, at)) {
        match span.kind {
            SpanKind::HwLag(n) => hw = Some(n),
            SpanKind::LeoLag(n) => leo = Some(n),
            _ => {}
        }
    }

    let (hw, leo) = (hw?, leo?);
    Some(of_broker(
        text,
        broker,
        &say!(text, ChartLagValues, hw, leo),
    ))
}
