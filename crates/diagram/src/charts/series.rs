//! The data of one chart: its series, its peaks, and symbols for records that were lost or whose
//! wait did not end well.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Arg, Text, say};

use super::incidents::LabelledBar;
use super::waits::Wait;
use super::{Form, outages, rows};
use crate::steps::labels::of_broker;
use crate::timeline::{NoLatency, SendLatency, SpanKind, Timeline};
use crate::view::{Panel, Source};

/// The number of line colours for brokers, which are the CSS classes `chart-broker-N`.
const BROKER_COLOUR_COUNT: usize = 6;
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
    /// What the lengths of [`Chart::rows`] measure.
    pub row_unit: String,
    /// The outages of writes or reads.
    pub outages: Vec<LabelledBar>,
    pub series: Vec<Series>,
    /// The highest point of each spike in the plotted values, with its label.
    pub peaks: Vec<(Point, String)>,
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
    /// The series' name in the legend, or empty if the legend omits the series.
    pub name: String,
    pub points: Vec<Point>,
}

impl Series {
    /// Whether this series equals `point.value` at any time in the point's time interval.
    fn has_value(&self, point: Point) -> bool {
        let later = &self.points[self.points.partition_point(|own| own.to <= point.from)..];
        later
            .iter()
            .take_while(|own| own.from < point.to)
            .any(|own| own.value == point.value)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeriesStyle {
    /// Draws each send as a vertical line topped by a dot.
    Stems,
    /// A step line, interrupted where there is no value.
    Line,
    /// A symbol, given as SVG path data, at the time of each point, in a strip above the plot.
    Symbol(&'static str),
}

/// A plotted value and the time interval to which it applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    pub from: Millis,
    pub to: Millis,
    pub value: u64,
}

impl Point {
    fn of_wait((send, wait): &(&SendLatency, Wait)) -> Point {
        Point {
            from: send.at,
            to: send.at,
            value: wait.length.unwrap_or_default().0,
        }
    }
}

const CROSS: &str = "m-3-3l6 6m0-6l-6 6";
const SQUARE: &str = "m-2.5-2.5h5v5h-5z";
const TRIANGLE: &str = "m0-3l3 5.5h-6z";
const DIAMOND: &str = "m0-3l3 3l-3 3l-3-3z";
const TICK: &str = "m0-3v6";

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
        range: (Millis, Millis),
        form: Form,
        text: &Text,
    ) -> Chart {
        let timeline = source.timeline;
        let unit = match panel {
            Panel::Acks => say!(text, ChartAckUnit),
            Panel::Lag => say!(text, ChartLagUnit),
            Panel::Visibility => say!(text, ChartReadUnit),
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
            outages: outages::outage_bars(source, panel, range, text),
            series: Vec::new(),
            peaks: Vec::new(),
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
            let wait = |send| (send, Wait::of(send, panel, source, form, text));
            sends.iter().copied().map(wait)
        };
        match panel {
            Panel::Acks => chart.add_waits(&waits().collect::<Vec<_>>(), "chart-ack", text),
            Panel::Lag => chart.add_lags(timeline, range, text),
            Panel::Visibility => chart.add_waits(&waits().collect::<Vec<_>>(), "chart-read", text),
        }

        chart.send_count = sends.len();
        if sends.len() <= MAX_SENDS_DRAWN_AS_BARS {
            chart.rows = match panel {
                Panel::Lag => rows::lag_rows(source, range, form, text),
                Panel::Acks | Panel::Visibility => waits()
                    .map(|(send, wait)| rows::send_row(send, &wait, panel, text))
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
        let peak = match self.peaks.iter().max_by_key(|(point, _)| point.value) {
            Some((_, label)) => say!(text, ChartPeak, value = *label),
            None => say!(text, ChartNoPeak),
        };

        let mut facts = vec![peak];
        facts.extend(self.symbols().map(|series| series.name.clone()));
        facts.extend(self.outages.iter().map(|outage| outage.label.clone()));
        say!(text, TimelineDetail, a = self.title, b = facts.join(", "))
    }

    /// The series drawn as symbols: records that were lost or whose wait did not end well.
    pub fn symbols(&self) -> impl Iterator<Item = &Series> {
        self.series
            .iter()
            .filter(|series| matches!(series.style, SeriesStyle::Symbol(_)))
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

    /// Plots each wait that has a length. `class` styles those that ended well.
    fn add_waits(&mut self, waits: &[(&SendLatency, Wait)], class: &str, text: &Text) {
        let measured = || waits.iter().filter(|(_, wait)| wait.length.is_some());
        let points: Vec<Point> = measured().map(Point::of_wait).collect();

        let label = |peak| {
            let (_, wait) = measured().find(|wait| Point::of_wait(wait) == peak)?;
            Some((peak, wait.label.clone()))
        };
        self.peaks = peaks(&points).filter_map(label).collect();

        for (has_failed, class) in [(false, class), (true, "chart-rejected")] {
            let own = measured().filter(|(_, wait)| wait.failure.is_some() == has_failed);
            self.series.push(Series {
                style: SeriesStyle::Stems,
                class: class.to_owned(),
                name: String::new(),
                points: own.map(Point::of_wait).collect(),
            });
        }

        self.add_failure_symbols(waits, text);
    }

    /// Adds a series of symbols for each kind of failure that occurs in `waits`.
    fn add_failure_symbols(&mut self, waits: &[(&SendLatency, Wait)], text: &Text) {
        // `None` is for records that were lost although their wait ended well.
        let failures = [
            (None, CROSS, "chart-lost"),
            (Some(NoLatency::NotDelivered), TRIANGLE, "chart-rejected"),
            (Some(NoLatency::Rejected), SQUARE, "chart-rejected"),
            (Some(NoLatency::NeverReadable), SQUARE, "chart-rejected"),
            (Some(NoLatency::Unknown), DIAMOND, "chart-unknown"),
            (Some(NoLatency::Pending), TICK, "chart-pending"),
            (Some(NoLatency::NotRequested), TICK, "chart-pending"),
        ];
        for (why, symbol, class) in failures {
            let failed = waits
                .iter()
                .filter(|(send, wait)| wait.failure == why && (why.is_some() || send.lost));
            let count = failed.clone().map(|(send, _)| send.records.count).sum();
            if count > 0 {
                let name = why.map_or_else(
                    || say!(text, ChartLost),
                    |why| missing_latency_label(text, why),
                );
                self.series.push(Series {
                    style: SeriesStyle::Symbol(symbol),
                    class: class.to_owned(),
                    name: say!(text, TimelineDetail, a = name, b = Arg::SomeRecords(count)),
                    points: failed.map(Point::of_wait).collect(),
                });
            }
        }
    }

    /// Adds two lines for each follower: a thin one for its LEO lag, then a named one for its HW
    /// lag.
    fn add_lags(&mut self, timeline: &Timeline, (from, to): (Millis, Millis), text: &Text) {
        let line = |class, name, points| Series {
            style: SeriesStyle::Line,
            class,
            name,
            points,
        };

        let mut lag_peaks = Vec::new();
        for (index, &broker) in timeline.brokers.iter().enumerate() {
            let (mut hw, mut leo) = (Vec::new(), Vec::new());
            for span in timeline
                .spans_of(broker)
                .filter(|span| span.overlaps(from, to))
            {
                let point = |value| Point {
                    from: span.start,
                    to: span.end.unwrap_or(timeline.end),
                    value,
                };
                match span.kind {
                    SpanKind::HwLag(n) => hw.push(point(n)),
                    SpanKind::LeoLag(n) => leo.push(point(n)),
                    _ => {}
                }
            }
            if hw.is_empty() {
                continue;
            }

            lag_peaks.extend(peaks(&hw).map(|peak| (broker, peak)));
            let colour = format!("chart-broker-{}", index % BROKER_COLOUR_COUNT + 1);
            self.series
                .push(line(format!("chart-thin {colour}"), String::new(), leo));
            self.series
                .push(line(colour, say!(text, TimelineBroker, broker), hw));
        }

        for &(broker, peak) in &lag_peaks {
            let label = self.lag_peak_label(broker, peak, text);
            self.peaks.push((peak, label));
        }

        // A series without points gives the thin LEO lines one shared legend entry.
        if !self.series.is_empty() {
            let class = "chart-thin chart-pending".to_owned();
            self.series
                .push(line(class, say!(text, ChartLeoLag), Vec::new()));
        }
    }

    fn lag_peak_label(&self, broker: BrokerId, peak: Point, text: &Text) -> String {
        let value = say!(text, SomeRecords, n = peak.value);
        // Only the HW lines have names so far: the LEO lines' legend entry is added after the
        // peaks.
        let hw_lines = self.series.iter().filter(|series| !series.name.is_empty());

        // If several followers reach this lag, naming one would suggest that the others have none.
        if hw_lines.filter(|series| series.has_value(peak)).count() > 1 {
            value
        } else {
            of_broker(text, broker, &value)
        }
    }
}

/// Returns the highest point of each spike, or the earliest on a tie. A spike is a sequence of
/// consecutive points above a tenth of the overall maximum.
fn peaks(points: &[Point]) -> impl Iterator<Item = Point> {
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
