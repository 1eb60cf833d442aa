//! The strips: what the HW waits for, and each broker's role, fault and lag, over time.
//!
//! They are the lanes of the lag chart. A figure with bars, or without that chart, has them above
//! its charts, and without their lags.

mod broker;
mod hw;
mod words;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};
use highwater_summary::Interval;

use super::lags::{Lag, Lags};
use crate::view::Source;
pub use broker::{BrokerState, Lack, Trouble};
pub use hw::HwState;
pub(super) use words::{Fact, Tone};

/// The number of colours for brokers, which are the CSS classes `chart-broker-N`.
pub const BROKER_COLOUR_COUNT: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    /// `None` for the HW's strip.
    pub broker: Option<BrokerId>,
    pub(super) name: String,
    pub(super) short_name: String,
    /// The CSS class of the name's colour.
    pub(super) class: String,
    /// Adjacent periods, from the start of the run to the end of its timeline.
    pub segments: Vec<Segment>,
    pub lags: Lags,
}

/// A period in which a strip's state does not change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub from: Millis,
    pub to: Millis,
    pub state: State,
    /// The state in words, the most important first.
    pub(super) facts: Vec<Fact>,
    /// The highest value of [`Strip::lag_in`], and its label. `None` if that is zero.
    pub(super) lag: Option<(u64, String)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    Hw(HwState),
    Broker(BrokerState),
}

/// The colour of a segment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fill {
    None,
    Hw,
    Leader,
    /// Amber: a leader that is stale, frozen or cut off.
    TroubledLeader,
    InSync,
    /// Amber: the HW stands still for a reason, or this follower is that reason.
    Blocked,
    /// Grey: the broker delays nobody, although it is down, stalled or out of sync.
    Absent,
}

impl Fill {
    pub fn class(self) -> &'static str {
        match self {
            Fill::None => "",
            Fill::Hw => "chart-hw",
            Fill::Leader => "chart-leader",
            Fill::TroubledLeader => "chart-troubled-leader",
            Fill::InSync => "chart-in-sync",
            Fill::Blocked => "chart-blocked",
            Fill::Absent => "chart-absent",
        }
    }
}

impl State {
    pub(super) fn fill(&self) -> Fill {
        match self {
            State::Hw(HwState::Rising | HwState::Still) => Fill::Hw,
            State::Hw(_) => Fill::Blocked,
            State::Broker(state) => state.fill(),
        }
    }

    /// The fault that stops the broker's work, if it has one.
    pub(super) fn failure(&self) -> Option<Trouble> {
        match self {
            State::Hw(_) => None,
            State::Broker(state) => state.trouble.filter(|it| it.is_failure()),
        }
    }
}

impl Segment {
    /// Whether something begins in it that must be seen however brief it is: a failure, or the term
    /// of a leader that came from outside the ISR or lacks records.
    pub(super) fn must_show_after(&self, previous: Option<&Segment>) -> bool {
        let failure = self.state.failure();
        let fails = failure.is_some() && failure != previous.and_then(|it| it.state.failure());
        let is_notable = self.facts.iter().any(|fact| fact.tone != Tone::Usual);
        let is_elected = |it: &Segment| it.state.fill() == Fill::Leader;
        fails || (is_notable && is_elected(self) && !previous.is_some_and(is_elected))
    }
}

impl Strip {
    /// The lag that is drawn in a segment. The HW of a follower that blocks the leader's is not
    /// behind, so its LEO lag is drawn instead. A leader has none.
    pub fn lag_in(&self, segment: &Segment) -> Option<&Lag> {
        match segment.state.fill() {
            Fill::Blocked => Some(&self.lags.leo),
            Fill::InSync | Fill::Absent => Some(&self.lags.hw),
            Fill::None | Fill::Hw | Fill::Leader | Fill::TroubledLeader => None,
        }
    }

    /// The segment after all events of the millisecond `at`.
    pub fn segment_at(&self, at: Millis) -> Option<&Segment> {
        self.segments.iter().rfind(|segment| segment.from <= at)
    }

    /// Whether the strip shows more than one healthy state.
    pub(super) fn is_eventful(&self) -> bool {
        let facts = self.segments.iter().flat_map(|segment| &segment.facts);
        let leads = |segment: &Segment| segment.state.fill() == Fill::Leader;
        let changes_role = self
            .segments
            .windows(2)
            .any(|it| leads(&it[0]) != leads(&it[1]));
        changes_role || facts.into_iter().any(|fact| fact.tone != Tone::Usual)
    }

    /// Lists what is unusual between `from` and `to`, for screen readers.
    pub(super) fn describe(&self, (from, to): (Millis, Millis), text: &Text) -> Option<String> {
        let segments = self.segments.iter();
        let shown = segments.filter(|it| it.from <= to && (from < it.to || from <= it.from));
        let mut words: Vec<&str> = Vec::new();
        for fact in shown.flat_map(|segment| &segment.facts) {
            if fact.tone != Tone::Usual && !words.contains(&fact.in_full()) {
                words.push(fact.in_full());
            }
        }
        (!words.is_empty()).then(|| say!(text, TimelineDetail, a = self.name, b = words.join(", ")))
    }

    /// Names the highest lag, for screen readers.
    pub(super) fn describe_lag(&self, text: &Text) -> Option<String> {
        let (_, label) = self
            .segments
            .iter()
            .filter_map(|it| it.lag.as_ref())
            .max()?;
        Some(say!(text, TimelineDetail, a = self.name, b = label))
    }

    fn add_segments(
        &mut self,
        periods: Vec<(Millis, Millis, State)>,
        shown: (Millis, Millis),
        text: &Text,
    ) {
        for (from, to, state) in periods {
            let mut segment = Segment {
                from,
                to,
                facts: words::facts(&state, text),
                state,
                lag: None,
            };
            let lag = self
                .lag_in(&segment)
                .filter(|_| from <= shown.1 && shown.0 < to);
            let highest = lag.and_then(|lag| lag.during(from.max(shown.0), to.min(shown.1)).max());
            segment.lag = highest
                .filter(|n| *n > 0)
                .map(|n| match segment.state.fill() {
                    Fill::Blocked => (n, say!(text, ChartNotCopied, n)),
                    _ => (n, say!(text, ChartBehind, n)),
                });
            self.segments.push(segment);
        }
    }
}

/// Returns the HW's strip, and then one for each of `brokers`. The lags' labels are those of the
/// time from `shown.0` to `shown.1`.
pub(super) fn strips(
    source: &Source<'_>,
    brokers: &[BrokerId],
    shown: (Millis, Millis),
    text: &Text,
) -> Vec<Strip> {
    let mut hw = Strip {
        broker: None,
        name: "HW".to_owned(),
        short_name: "HW".to_owned(),
        class: "chart-readable".to_owned(),
        segments: Vec::new(),
        lags: Lags::default(),
    };
    let periods = hw::periods(source).into_iter();
    hw.add_segments(
        periods
            .map(|(from, to, it)| (from, to, State::Hw(it)))
            .collect(),
        shown,
        text,
    );

    let mut strips = vec![hw];
    for (index, &broker) in brokers.iter().enumerate() {
        let mut strip = Strip {
            broker: Some(broker),
            name: say!(text, TimelineBroker, broker),
            short_name: format!("B{broker}"),
            class: format!("chart-broker-{}", index % BROKER_COLOUR_COUNT + 1),
            segments: Vec::new(),
            lags: Lags::levelled(source.timeline, broker),
        };
        let periods = broker::periods(source, broker).into_iter();
        let periods = periods.map(|(from, to, it)| (from, to, State::Broker(it)));
        strip.add_segments(periods.collect(), shown, text);
        strips.push(strip);
    }
    strips
}

/// Divides the time up to `end` at `changes`, and joins neighbours that have the same state.
fn divide<T: PartialEq>(
    changes: impl Iterator<Item = Millis>,
    end: Millis,
    mut state_in: impl FnMut(Millis, Millis) -> T,
) -> Vec<(Millis, Millis, T)> {
    let mut starts: Vec<Millis> = changes.filter(|at| *at <= end).chain([Millis(0)]).collect();
    starts.sort_unstable();
    starts.dedup();

    let ends = starts.iter().skip(1).chain([&end]);
    let periods = starts.iter().zip(ends);
    joined(periods.map(|(&from, &to)| (from, to, state_in(from, to))))
}

fn joined<T: PartialEq>(
    periods: impl Iterator<Item = (Millis, Millis, T)>,
) -> Vec<(Millis, Millis, T)> {
    let mut joined: Vec<(Millis, Millis, T)> = Vec::new();
    for (from, to, state) in periods {
        let earlier = joined.pop_if(|last| last.2 == state);
        joined.push((earlier.map_or(from, |it| it.0), to, state));
    }
    joined
}

/// The value at `at` of adjacent `intervals`, the first of which begins with the run.
fn value_at<T>(intervals: &[Interval<T>], at: Millis) -> &T {
    &intervals[intervals.partition_point(|it| it.start <= at) - 1].by
}
