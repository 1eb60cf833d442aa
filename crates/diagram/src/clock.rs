//! The time axis of the playback slider, which gives little room to long idle periods.
//!
//! The axis is a sequence of [`Segment`]s. Those with events are linear and share one scale. An
//! idle period between them is a *fold*, and has a fixed length: a short one while it is *folded*,
//! and a longer one once the user has *opened* it. The Messages view uses the same folds. An idle
//! period becomes a fold if it lasts more than 20 ms and folding would more than halve its length.
//!
//! A position on the axis is called `y`, and grows from the `top` (time 0) to the `bottom`. It is
//! not a screen coordinate: the slider scales it to its own range.

#[cfg(test)]
mod tests;

use highwater_core::kafka::ids::Millis;
use highwater_core::kafka::map::Set;
use highwater_core::sim::Run;
use highwater_summary::Prominence;

use crate::svg::{Tenths, px};

/// The available scales of the time axis, as the length of 1 ms. The largest that fits in
/// [`MAX_LENGTH`] is used.
const RATES: [Tenths; 8] = [74, 52, 37, 24, 15, 10, 6, 3];
const MAX_LENGTH: Tenths = px(12_000);
/// An idle period of up to this many ms is never folded.
const MAX_LINEAR_IDLE_MS: u64 = 20;
/// The margin before the first event of a linear part of the time axis, in ms.
const MARGIN_BEFORE_EVENTS_MS: u64 = 2;
/// The margin after the last event of a linear part of the time axis, in ms.
const MARGIN_AFTER_EVENTS_MS: u64 = 3;
/// The length of a folded idle period on the time axis.
const FOLDED_LENGTH: Tenths = px(30);
/// The length on the time axis of an idle period that the user has opened.
const OPENED_LENGTH: Tenths = px(240);
/// The maximum y coordinate on the time axis. The limit keeps callers' arithmetic from overflowing.
const MAX_Y: Tenths = Tenths::MAX / 4;

/// Decides the scale at which a [`Segment`] is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SegmentKind {
    /// A period with events, drawn at the normal scale of the time axis.
    Span,
    /// An idle period that is folded to a fixed length.
    Folded,
    /// An idle period that the user has opened. It has its own scale.
    Opened,
}

/// A time range that maps linearly to a range of positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Segment {
    pub from: Millis,
    /// The segment's end, which is the start of the next segment.
    pub to: Millis,
    /// The y of the segment's start.
    pub top: Tenths,
    /// The y of the segment's end.
    pub bottom: Tenths,
    pub kind: SegmentKind,
}

/// A time axis, which converts between simulated time and y coordinates. Time 0 is at y = 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Clock {
    segments: Vec<Segment>,
}

impl Clock {
    /// Builds the time axis of one run, or of two compared runs. A period is folded only if every
    /// run is idle during it. `opened` holds the start times of the idle periods that the user has
    /// opened.
    pub fn new(runs: &[&Run], opened: &Set<Millis>) -> Clock {
        let mut times = Vec::new();
        for run in runs {
            times.extend(
                run.events
                    .iter()
                    .filter(|event| Prominence::Activity.is_reached_by(event))
                    .map(|event| event.at.0),
            );
            times.extend([0, run.end.0]);
        }
        times.sort();
        times.dedup();

        let mut clock = Clock::default();
        for rate in RATES {
            clock.segments = segments(&times, rate, opened);
            if clock.bottom() <= MAX_LENGTH {
                break;
            }
        }
        clock
    }

    /// The idle periods, whether folded or opened, from top to bottom.
    pub fn folds(&self) -> impl Iterator<Item = &Segment> {
        self.segments.iter().filter(|s| s.kind != SegmentKind::Span)
    }

    /// The y coordinate of the end of the time axis.
    pub fn bottom(&self) -> Tenths {
        self.segments.last().map_or(0, |s| s.bottom)
    }

    pub fn end(&self) -> Millis {
        self.segments.last().map_or(Millis(0), |s| s.to)
    }

    /// The y coordinate of time `t`. A time after the end maps to the bottom.
    pub fn y(&self, t: Millis) -> Tenths {
        let index = self.segments.partition_point(|s| s.to < t);
        self.segments.get(index).map_or(self.bottom(), |s| s.y(t))
    }

    /// The time at `y`, rounded to a whole ms. A `y` outside the axis is clamped to the nearer end.
    pub fn time_at(&self, y: Tenths) -> Millis {
        let index = self.segments.partition_point(|s| s.bottom < y);
        self.segments.get(index).map_or(self.end(), |s| s.at(y))
    }
}

impl Segment {
    fn y(&self, t: Millis) -> Tenths {
        let span = i128::from(self.to.since(self.from).0);
        let elapsed = i128::from(t.since(self.from).0).min(span);
        let distance = elapsed * i128::from(self.bottom - self.top) / span.max(1);
        self.top + Tenths::try_from(distance).unwrap_or(0)
    }

    /// The time at `y`, rounded to the nearest ms. If one unit of `y` covers a ms or more, rounds
    /// up instead, so that `y(at(y)) == y`.
    fn at(&self, y: Tenths) -> Millis {
        let span = i128::from(self.to.since(self.from).0);
        let length = i128::from(self.bottom) - i128::from(self.top);
        if length <= 0 {
            return self.from;
        }

        let distance = (i128::from(y) - i128::from(self.top)).clamp(0, length);
        let round = if length <= span {
            length - 1
        } else {
            length / 2
        };
        let elapsed = (distance * span + round) / length;
        self.from.plus(Millis(u64::try_from(elapsed).unwrap_or(0)))
    }
}

/// Divides the axis at the long pauses between the sorted `times`. `rate` is the length of 1 ms.
fn segments(times: &[u64], rate: Tenths, opened: &Set<Millis>) -> Vec<Segment> {
    let ms_in_two_folded_lengths = (2 * FOLDED_LENGTH / rate.max(1)).unsigned_abs();
    let longest_linear = MAX_LINEAR_IDLE_MS.max(u64::from(ms_in_two_folded_lengths));

    let mut segments = Vec::new();
    for [before, after] in times.array_windows() {
        if after.saturating_sub(*before) <= longest_linear {
            continue;
        }

        let idle_start = Millis(before.saturating_add(MARGIN_AFTER_EVENTS_MS));
        let idle_end = Millis(after.saturating_sub(MARGIN_BEFORE_EVENTS_MS));
        let idle_kind = if opened.contains(&idle_start) {
            SegmentKind::Opened
        } else {
            SegmentKind::Folded
        };
        push_segment(&mut segments, idle_start, SegmentKind::Span, rate);
        push_segment(&mut segments, idle_end, idle_kind, rate);
    }

    let last_time = times.last().copied().unwrap_or(0);
    let end = Millis(last_time.saturating_add(MARGIN_AFTER_EVENTS_MS));
    push_segment(&mut segments, end, SegmentKind::Span, rate);
    segments
}

/// Appends a segment that reaches from the end of the previous one to `to`.
fn push_segment(segments: &mut Vec<Segment>, to: Millis, kind: SegmentKind, rate: Tenths) {
    let from = segments.last().map_or(Millis(0), |last| last.to);
    let top = segments.last().map_or(0, |last| last.bottom);
    let length = match kind {
        SegmentKind::Span => rate.saturating_mul(to.since(from).0.try_into().unwrap_or(MAX_Y)),
        SegmentKind::Folded => FOLDED_LENGTH,
        SegmentKind::Opened => OPENED_LENGTH,
    };

    segments.push(Segment {
        from,
        to,
        top,
        bottom: top.saturating_add(length).min(MAX_Y),
        kind,
    });
}
