//! The lag chart: each follower's lines, and notes on the periods in which they say little.

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};
use highwater_summary::{LONG_WAIT, NOTICEABLE};

use super::Form;
use super::incidents::{LabelledBar, WARNING_CLASS};
use super::notes::{Note, Sample};
use super::series::{Chart, Point, Series, SeriesStyle, peaks};
use crate::steps::labels::of_broker;
use crate::timeline::{Span, SpanKind, Timeline};

/// The number of colours for brokers, which are the CSS classes `chart-broker-N`.
pub const BROKER_COLOUR_COUNT: usize = 6;
pub const LEO_LINE_CLASS: &str = "chart-thin";
/// A period is brief if the time axis is more than this many times as long.
const BRIEF_PERIODS_PER_AXIS: u64 = 30;
/// A healthy follower fetches a record within this time: a few round trips.
const USUAL_FETCH: Millis = Millis(10);

/// The CSS class with the colour of the broker at `index`.
pub fn broker_class(index: usize) -> String {
    format!("chart-broker-{}", index % BROKER_COLOUR_COUNT + 1)
}

/// One follower's lags in records, each in order of time.
#[derive(Default)]
struct Lags {
    leo: Vec<Point>,
    hw: Vec<Point>,
    hw_while_down: Vec<Point>,
    /// The HW lags while it runs and while it is down.
    all_hw: Vec<Point>,
}

impl Lags {
    fn of(timeline: &Timeline, broker: BrokerId, (from, to): (Millis, Millis), form: Form) -> Lags {
        let mut lags = Lags::default();
        let spans = timeline.spans_of(broker);
        for span in spans.filter(|span| span.overlaps(from, to)) {
            let (from, to) = interval(span, timeline);
            // Only the next moments tell whether a step is one that every send causes.
            if form.is_live() && timeline.end.since(from) < USUAL_FETCH {
                continue;
            }
            let point = |value| Point { from, to, value };
            match span.kind {
                SpanKind::LeoLag(n) => lags.leo.push(point(n)),
                SpanKind::HwLag(n) => {
                    lags.hw.push(point(n));
                    lags.all_hw.push(point(n));
                }
                SpanKind::HwLagWhileDown(n) if !form.is_lanes() => {
                    lags.hw_while_down.push(point(n));
                    lags.all_hw.push(point(n));
                }
                _ => {}
            }
        }
        lags
    }

    /// Whether the HW lag equals `point.value` at any time in the point's interval.
    fn reaches(&self, point: Point) -> bool {
        during(&self.all_hw, point).any(|value| value == point.value)
    }

    /// Whether the follower has every record of `peak`, and only waits for the fetch response with
    /// the new HW, as after any burst of writes.
    fn is_burst(&self, peak: Point) -> bool {
        peak.value > 1
            && peak.to.since(peak.from) < LONG_WAIT
            && during(&self.leo, peak).any(|lag| lag == 0)
    }
}

/// Labels a peak of the HW lag with the `brokers` that reach it.
fn peak_note(peak: Point, brokers: Vec<BrokerId>, colour: &str, text: &Text) -> Note {
    let value = say!(text, SomeRecords, n = peak.value);
    if let [broker] = brokers[..] {
        let mut note = Note::at(peak, of_broker(text, broker, &value), colour);
        // A bare number of records could be taken for a count of lost ones.
        let behind = say!(text, ChartPeakBehind, n = peak.value);
        note.wordings.insert(0, of_broker(text, broker, &behind));
        return note;
    }

    let mut note = Note::at(peak, value.clone(), "");
    if peak.value > 1 {
        note.wordings
            .insert(0, say!(text, ChartSharedPeak, brokers, value));
    }
    note
}

/// The values that a line has in the interval of `point`.
fn during(line: &[Point], point: Point) -> impl Iterator<Item = u64> {
    let later = &line[line.partition_point(|own| own.to <= point.from)..];
    let overlapping = later.iter().take_while(move |own| own.from < point.to);
    overlapping.map(|own| own.value)
}

fn interval(span: &Span, timeline: &Timeline) -> (Millis, Millis) {
    (span.start, span.end.unwrap_or(timeline.end))
}

fn brief_period((from, to): (Millis, Millis)) -> Millis {
    Millis(to.since(from).0 / BRIEF_PERIODS_PER_AXIS)
}

impl Chart {
    /// Adds each follower's lines: its HW lag, which is dashed while it is down, and a thin one
    /// for its LEO lag.
    pub(super) fn add_lags(
        &mut self,
        timeline: &Timeline,
        brokers: &[BrokerId],
        range: (Millis, Millis),
        form: Form,
        text: &Text,
    ) {
        let lags_of = |broker: &BrokerId| Lags::of(timeline, *broker, range, form);
        let all: Vec<Lags> = brokers.iter().map(lags_of).collect();
        let line = |points: &[Point]| match form {
            Form::Full | Form::Live { .. } => without_flicker(points, brief_period(range)),
            Form::Lanes { .. } => points.to_vec(),
        };

        let mut has_leo_line = false;
        let followers = (0..brokers.len()).filter(|index| !all[*index].all_hw.is_empty());
        for (place, index) in followers.enumerate() {
            let (broker, lags) = (brokers[index], &all[index]);
            let colour = broker_class(index);
            // Steady traffic has a peak of one record after each send.
            for peak in peaks(&lags.all_hw).filter(|peak| peak.value > 1 || !form.is_live()) {
                let sharing =
                    (0..all.len()).filter(|&other| other == index || all[other].reaches(peak));
                let sharing = sharing.map(|other| brokers[other]).collect();
                let mut note = peak_note(peak, sharing, &colour, text);
                if !form.is_lanes() && lags.is_burst(peak) {
                    // A count would suggest that the follower lacks those records.
                    note.is_off_plot = true;
                } else if form.is_live() && timeline.end.since(peak.to) < NOTICEABLE {
                    note.is_off_plot = true;
                    note.sample = Some(Sample::None);
                }
                self.peaks.push(note);
            }

            let mut leo = line(&lags.leo);
            if form.is_lanes() {
                // Lanes have no strips, whose names give the colours.
                let name = say!(text, TimelineBroker, broker);
                self.legend.push(Sample::line(&colour).named(&name));
            } else if leo.iter().all(|point| point.value == 0) {
                leo.clear();
            }
            has_leo_line |= !leo.is_empty();

            let lines = [
                (LEO_LINE_CLASS, leo),
                ("chart-dashed", lags.hw_while_down.clone()),
                ("", line(&lags.hw)),
            ];
            self.series.extend(lines.map(|(class, points)| Series {
                style: SeriesStyle::Line(place),
                class: format!("{class} {colour}"),
                points,
            }));
        }

        if all.iter().any(|lags| !lags.hw_while_down.is_empty()) {
            let sample = Sample::line("chart-dashed chart-pending");
            self.legend.push(sample.named(&say!(text, TimelineDown)));
        }
        if has_leo_line {
            let sample = Sample::line("chart-thin chart-pending");
            self.legend.push(sample.named(&say!(text, ChartLeoLag)));
        }
    }

    /// Shades the periods in which a follower holds the leader's HW back. Its line is flat then,
    /// which would look healthy.
    pub(super) fn add_holds(&mut self, timeline: &Timeline, range: (Millis, Millis), text: &Text) {
        for &broker in &timeline.brokers {
            let holds = timeline
                .spans_of(broker)
                .filter(|span| span.kind == SpanKind::HoldsHw && span.overlaps(range.0, range.1));
            let intervals: Vec<_> = holds.map(|span| interval(span, timeline)).collect();
            let length = |index: &usize| intervals[*index].1.since(intervals[*index].0);
            let Some(labelled) = (0..intervals.len()).max_by_key(length) else {
                continue;
            };

            let brokers = vec![broker];
            let band = LabelledBar {
                label: if intervals[labelled].1 < timeline.end {
                    say!(text, ChartHwWaited, brokers)
                } else {
                    say!(text, TimelineHwWaits, brokers)
                },
                class: WARNING_CLASS,
                intervals,
                labelled,
                is_open: false,
            };
            self.notes.push(Note::of_band(&band));
            self.bands.push(band);
        }
    }

    /// Explains the gaps in the lines: without a leader, there is no HW to be behind.
    pub(super) fn add_gaps(&mut self, timeline: &Timeline, range: (Millis, Millis), text: &Text) {
        let spans = timeline.spans.iter();
        for span in spans.filter(|span| span.kind == SpanKind::NoLeader) {
            let (from, to) = interval(span, timeline);
            let (from, to) = (from.max(range.0), to.min(range.1));
            if to.since(from) > brief_period(range) {
                let gap = Point { from, to, value: 0 };
                let label = say!(text, ChartNoWorkingLeader);
                self.notes.push(Note {
                    must_fit: true,
                    ..Note::at(gap, label, "chart-aside")
                });
            }
        }
    }
}

/// Levels the steps of one record that every send causes, which would be drawn as a comb: a rise
/// that the next fetch ends, and then any `brief` dip.
fn without_flicker(points: &[Point], brief: Millis) -> Vec<Point> {
    level(&level(points, 1, brief.min(USUAL_FETCH)), -1, brief)
}

/// Removes each excursion by `step` that returns to the same value within `longest`.
fn level(points: &[Point], step: i64, longest: Millis) -> Vec<Point> {
    let mut levelled: Vec<Point> = Vec::new();
    for &next in points {
        if let [.., before, middle] = &mut levelled[..]
            && (before.to, middle.to) == (middle.from, next.from)
            && before.value == next.value
            && before.value.checked_add_signed(step) == Some(middle.value)
            && middle.to.since(middle.from) <= longest
        {
            before.to = next.to;
            levelled.pop();
        } else {
            levelled.push(next);
        }
    }
    levelled
}
