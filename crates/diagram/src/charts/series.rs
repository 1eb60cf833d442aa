//! The data of one chart: its series, and the words that explain them.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};

use super::incidents::LabelledBar;
use super::notes::{LegendEntry, Note};
use super::waits::Wait;
use super::{Form, outages, rows};
use crate::timeline::NoLatency;
use crate::view::{Panel, Source};

const MAX_PEAK_LABELS: usize = 4;
/// The lag chart's y axis extends to at least this many records, so that a normal lag of one record
/// looks small.
const MIN_LAG_AXIS: u64 = 4;
/// Up to this many sends, a chart gives each send a labelled bar; with more, it is a plot. In a
/// comparison, the run with more sends decides.
pub const MAX_SENDS_DRAWN_AS_BARS: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chart {
    pub panel: Panel,
    pub title: String,
    /// What the plot's y axis measures.
    pub unit: String,
    /// The same in a few words, for a column.
    pub short_unit: String,
    /// What the lengths of [`Chart::rows`] measure.
    pub row_unit: String,
    /// The shaded periods: outages of writes or reads, or a follower's holds of the HW.
    pub bands: Vec<LabelledBar>,
    pub series: Vec<Series>,
    /// The highest point of each spike in the plotted values, with its label.
    pub peaks: Vec<Note>,
    /// The plot's other labels, most important first.
    pub notes: Vec<Note>,
    /// The entries that the plot's legend has at any size.
    pub legend: Vec<LegendEntry>,
    /// The number of records with each kind of failure, such as "rejected: 2 records".
    pub failures: Vec<String>,
    /// The chart's highest peak, failure counts and outages as text, for screen readers.
    pub summary: String,
    pub send_count: usize,
    /// The chart's data as labelled bars. Empty if there are more than [`MAX_SENDS_DRAWN_AS_BARS`]
    /// sends.
    pub rows: Vec<LabelledBar>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series {
    pub style: SeriesStyle,
    pub class: String,
    pub points: Vec<Point>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeriesStyle {
    /// Draws each send as a vertical line topped by a dot.
    Dots,
    /// The same with a symbol, given as SVG path data.
    Symbols(&'static str),
    /// A step line, interrupted where there is no value. Holds its place among the followers.
    Line(usize),
}

/// A plotted value and the time interval to which it applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    pub from: Millis,
    pub to: Millis,
    pub value: u64,
}

/// Returns a short label that says why a latency could not be measured.
pub fn missing_latency_label(text: &Text, why: NoLatency) -> String {
    match why {
        NoLatency::Pending => say!(text, ChartPending),
        NoLatency::NotRequested => say!(text, TimelineNoAck),
        NoLatency::NotDelivered => say!(text, ChartNotDelivered),
        NoLatency::Rejected => say!(text, ChartRejected),
        NoLatency::Unknown => say!(text, ChartUnknown),
        NoLatency::NeverReadable => say!(text, TimelineNeverReadable),
    }
}

impl Chart {
    pub(super) fn new(
        panel: Panel,
        source: &Source<'_>,
        brokers: &[BrokerId],
        range: (Millis, Millis),
        form: Form,
        text: &Text,
    ) -> Chart {
        let timeline = source.timeline;
        let (unit, short_unit) = match panel {
            Panel::Acks => (say!(text, ChartAckUnit), say!(text, ChartAckUnitShort)),
            Panel::Lag => (say!(text, ChartLagUnit), say!(text, ChartLagUnitShort)),
            Panel::Visibility => (say!(text, ChartReadUnit), say!(text, ChartReadUnitShort)),
        };
        let mut chart = Chart {
            panel,
            title: panel.title(text),
            row_unit: if panel == Panel::Lag {
                say!(text, TimelineKeyLag)
            } else {
                unit.clone()
            },
            unit,
            short_unit,
            bands: outages::outage_bars(source, panel, range, form, text),
            series: Vec::new(),
            peaks: Vec::new(),
            notes: Vec::new(),
            legend: Vec::new(),
            failures: Vec::new(),
            summary: String::new(),
            send_count: 0,
            rows: Vec::new(),
        };

        let sends: Vec<_> = timeline
            .sends
            .iter()
            .filter(|send| (range.0..=range.1).contains(&send.at))
            .collect();
        let waits = || {
            let wait = |send| (send, Wait::of(send, panel, source, form));
            sends.iter().copied().map(wait)
        };
        if panel == Panel::Lag {
            chart.add_lags(timeline, brokers, range, form, text);
            if !form.is_lanes() {
                chart.add_holds(timeline, range, text);
                chart.add_gaps(timeline, range, text);
            }
        } else {
            chart.add_sends(waits().collect(), timeline, form, text);
        }

        chart.send_count = sends.len();
        if sends.len() <= MAX_SENDS_DRAWN_AS_BARS && !form.is_live() {
            chart.rows = match panel {
                Panel::Lag => rows::lag_rows(source, range, form, text),
                Panel::Acks | Panel::Visibility => waits()
                    .map(|(send, wait)| rows::send_row(send, &wait, panel, form, text))
                    .collect(),
            };
            if chart.rows.is_empty() {
                chart.rows.push(rows::placeholder_row(panel, form, text));
            }
        }

        chart.summary = chart.describe(text);
        chart
    }

    fn describe(&self, text: &Text) -> String {
        let highest = self.peaks.iter().max_by_key(|peak| peak.value);
        let peak = match highest.and_then(|peak| peak.wordings.last()) {
            Some(label) => say!(text, ChartPeak, value = label.clone()),
            None => say!(text, ChartNoPeak),
        };

        let mut facts = vec![peak];
        facts.extend_from_slice(&self.failures);
        facts.extend(self.bands.iter().map(|band| band.label.clone()));
        say!(text, TimelineDetail, a = self.title, b = facts.join(", "))
    }

    /// The labels in the order in which they choose their places: the highest peak, the notes and
    /// a few lower peaks. A peak is skipped if it repeats a higher one, or is a tenth of it.
    pub fn notes_by_importance(&self) -> Vec<&Note> {
        let mut candidates: Vec<&Note> = self.peaks.iter().collect();
        let mut peaks = Vec::new();
        while peaks.len() < MAX_PEAK_LABELS
            && let Some(&peak) = candidates.iter().rev().max_by_key(|peak| peak.value)
        {
            let floor = peak.value.map(|value| value / 10);
            candidates.retain(|other| other.value > floor && other.wordings != peak.wordings);
            peaks.push(peak);
        }

        let mut peaks = peaks.into_iter();
        // A held HW distorts the lags, so its note matters more than their peak.
        let highest = if self.panel == Panel::Lag {
            None
        } else {
            peaks.next()
        };
        highest
            .into_iter()
            .chain(&self.notes)
            .chain(peaks)
            .collect()
    }

    /// The highest value that the y axis must reach.
    pub fn maximum(&self) -> u64 {
        let points = self.series.iter().flat_map(|series| &series.points);
        let least = if self.panel == Panel::Lag {
            MIN_LAG_AXIS
        } else {
            1
        };
        points.map(|point| point.value).fold(least, u64::max)
    }
}

/// Returns the highest point of each spike, or the earliest on a tie. A spike is a sequence of
/// consecutive points above a tenth of the overall maximum.
pub fn peaks(points: &[Point]) -> impl Iterator<Item = Point> {
    let floor = points.iter().map(|point| point.value).max().unwrap_or(0) / 10;
    let stretches = points.split(move |point| point.value <= floor);
    stretches.filter_map(|stretch| {
        stretch
            .iter()
            .rev()
            .max_by_key(|point| point.value)
            .copied()
    })
}
