//! The producer's and the consumer's plot: a stem for each send, topped by the sign of its result.

use highwater_core::kafka::ids::Millis;
use highwater_i18n::arg::record_range;
use highwater_i18n::{Arg, Text, say};
use highwater_summary::{LONG_WAIT, NOTICEABLE};

use super::Form;
use super::notes::{Note, Sample};
use super::series::{Chart, Point, Series, SeriesStyle, missing_latency_label, peaks};
use super::waits::Wait;
use crate::steps::labels::duration;
use crate::timeline::{NoLatency, SendLatency, Timeline};
use crate::view::Panel;

pub const CROSS: &str = "m-3-3l6 6m0-6l-6 6";
const SQUARE: &str = "m-2.5-2.5h5v5h-5z";
const TRIANGLE: &str = "m0-3l3 5.5h-6z";
const DIAMOND: &str = "m0-3l3 3l-3 3l-3-3z";
const TICK: &str = "m0-3v6";

type SendWait<'a> = (&'a SendLatency, Wait);

/// What became of a send, as one plot shows it.
#[derive(Clone, Copy, PartialEq)]
enum Fate {
    Kept,
    Lost,
    Failed(NoLatency),
}

/// The symbol and the CSS class of each bad fate.
const SYMBOLS: [(Fate, &str, &str); 7] = [
    (Fate::Lost, CROSS, "chart-lost"),
    (
        Fate::Failed(NoLatency::NotDelivered),
        TRIANGLE,
        "chart-rejected",
    ),
    (Fate::Failed(NoLatency::Rejected), SQUARE, "chart-rejected"),
    (
        Fate::Failed(NoLatency::NeverReadable),
        SQUARE,
        "chart-rejected",
    ),
    (Fate::Failed(NoLatency::Unknown), DIAMOND, "chart-unknown"),
    (Fate::Failed(NoLatency::Pending), TICK, "chart-pending"),
    (Fate::Failed(NoLatency::NotRequested), TICK, "chart-pending"),
];

impl Fate {
    fn of((send, wait): &SendWait<'_>) -> Fate {
        match (wait.failure, send.loss.is_some()) {
            (None, false) => Fate::Kept,
            (_, true) => Fate::Lost,
            (Some(why), false) => Fate::Failed(why),
        }
    }
}

fn point((send, wait): &SendWait<'_>) -> Point {
    Point {
        from: send.at,
        to: send.at,
        value: wait.length.unwrap_or_default().0,
    }
}

impl Chart {
    pub(super) fn add_sends(
        &mut self,
        mut waits: Vec<SendWait<'_>>,
        timeline: &Timeline,
        form: Form,
        text: &Text,
    ) {
        // A healthy send would flash as waiting in any frame that catches it on its way.
        let is_stuck =
            |(_, wait): &SendWait<'_>| wait.is_pending() && wait.length >= Some(NOTICEABLE);
        if form.is_live() && !waits.iter().any(is_stuck) {
            waits.retain(|(send, wait)| !wait.is_pending() || send.loss.is_some());
        }
        let waits = &waits[..];

        let measured = || waits.iter().filter(|(_, wait)| wait.length.is_some());
        let points: Vec<Point> = measured().map(point).collect();
        let label = |peak| {
            let (_, wait) = measured().find(|wait| point(wait) == peak)?;
            Some(Note {
                is_off_plot: form.is_live() && wait.is_pending(),
                ..Note::at(peak, wait.label(self.panel, form, text), "")
            })
        };
        self.peaks = peaks(&points).filter_map(label).collect();

        let is_ack = self.panel == Panel::Acks;
        let kept = waits.iter().filter(|wait| Fate::of(wait) == Fate::Kept);
        self.series.push(Series {
            style: SeriesStyle::Dots,
            class: if is_ack { "chart-ack" } else { "chart-read" }.to_owned(),
            points: kept.map(point).collect(),
        });
        self.add_failures(waits, form, text);

        if !form.is_lanes() {
            self.notes.extend(self.bands.iter().map(Note::of_band));
            if is_ack {
                let outages = self.bands.iter().map(|band| band.intervals[band.labelled]);
                self.notes
                    .extend(outages.filter_map(|outage| late_acks_note(waits, outage, text)));
            } else {
                self.notes.extend(late_writes_note(waits, timeline, text));
            }
        }
    }

    /// Adds a series of symbols, and its count of records, for each bad fate in `waits`.
    fn add_failures(&mut self, waits: &[SendWait<'_>], form: Form, text: &Text) {
        for (fate, symbol, class) in SYMBOLS {
            let own = waits.iter().filter(|wait| Fate::of(wait) == fate);
            let points: Vec<Point> = own.clone().map(point).collect();
            if points.is_empty() {
                continue;
            }

            let had_succeeded = own.clone().all(|(_, wait)| wait.failure.is_none());
            let n: u64 = own.map(|(send, _)| send.records.count).sum();
            let counted = |a: String| say!(text, TimelineDetail, a, b = Arg::SomeRecords(n));
            let name = match (fate, self.panel) {
                // A count would leave out the lost records, which asked for no ack either.
                (Fate::Failed(why @ NoLatency::NotRequested), _) => {
                    missing_latency_label(text, why)
                }
                (Fate::Failed(why), _) => counted(missing_latency_label(text, why)),
                (_, Panel::Acks) if had_succeeded => say!(text, ChartAckedThenLost, n),
                _ if had_succeeded => say!(text, ChartReadableThenLost, n),
                _ => counted(say!(text, ChartLost)),
            };

            // Beside one of several groups, the total would read as that group's count.
            let mut groups = waits.split(|wait| Fate::of(wait) != fate);
            let only_group = groups.find(|group| group.len() == points.len());
            let sample = Sample::Shape(symbol, class.to_owned());
            if let Some(group) = only_group
                && !form.is_lanes()
            {
                let mut note = Note::at(points[(points.len() - 1) / 2], name.clone(), class);
                if fate == Fate::Lost && had_succeeded && self.panel == Panel::Acks {
                    // The answer names the same records.
                    let records = record_range(group[0].0.records.first, n);
                    note.wordings
                        .insert(0, say!(text, ChartRecordsAckedThenLost, records));
                }

                // The group can grow until a later send has another result.
                let mut later = waits.iter().rev().take_while(|wait| Fate::of(wait) != fate);
                note.is_off_plot = form.is_live() && later.all(|(_, wait)| wait.is_pending());
                // Over a slow link, a count of waiting sends would blink with each of them.
                let is_brief = group[0].1.is_pending() && points[0].value < LONG_WAIT.0;
                note.sample = (!(note.is_off_plot && is_brief)).then_some(sample);
                self.notes.push(note);
            } else {
                self.legend.push(sample.named(&name));
            }

            self.failures.push(name);
            self.series.push(Series {
                style: SeriesStyle::Symbols(symbol),
                class: class.to_owned(),
                points,
            });
        }
    }
}

/// Explains the dots inside an outage, which are drawn where they were sent, not acknowledged.
fn late_acks_note(
    waits: &[SendWait<'_>],
    (from, to): (Millis, Millis),
    text: &Text,
) -> Option<Note> {
    let kept = waits.iter().filter(|wait| Fate::of(wait) == Fate::Kept);
    let late: Vec<Point> = kept
        .map(point)
        .filter(|point| (from..to).contains(&point.from) && point.value >= LONG_WAIT.0)
        .collect();

    let acks = late
        .iter()
        .map(|point| point.from.plus(Millis(point.value)));
    let time = duration(acks.clone().max()?);
    let label = if duration(acks.min()?) == time {
        say!(text, ChartAckedAt, time)
    } else {
        say!(text, ChartAckedBy, time)
    };
    Some(Note::at(late[late.len() / 2], label, "chart-acked"))
}

/// Explains waits to become readable that exceed every outage of reads, if the records spent them
/// unwritten in an outage of writes.
fn late_writes_note(waits: &[SendWait<'_>], timeline: &Timeline, text: &Text) -> Option<Note> {
    let kept = waits.iter().filter(|wait| Fate::of(wait) == Fate::Kept);
    let (longest, wait) = kept.clone().max_by_key(|(_, wait)| wait.length)?;
    let mut read_outages = timeline
        .outages
        .reads
        .iter()
        .filter_map(|it| it.period.duration());
    if read_outages.any(|length| Some(length.plus(LONG_WAIT)) > wait.length) {
        return None;
    }

    let mut outages = timeline
        .outages
        .writes
        .iter()
        .map(|it| it.period.start..it.period.end.unwrap_or(timeline.end));
    let outage = outages.find(|outage| outage.contains(&longest.at))?;

    let late: Vec<_> = kept
        .filter(|(send, wait)| outage.contains(&send.at) && wait.length >= Some(LONG_WAIT))
        .collect();
    let was_readable_once_written = late.iter().all(|(send, wait)| {
        let readable = send.at.plus(wait.length.unwrap_or_default());
        send.appended
            .is_some_and(|at| readable.since(at) < NOTICEABLE)
    });
    let middle = point(late.get(late.len() / 2)?);
    was_readable_once_written
        .then(|| Note::at(middle, say!(text, ChartWaitedForWrites), "chart-readable"))
}
