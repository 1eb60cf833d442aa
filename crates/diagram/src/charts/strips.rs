//! The strips: what the HW waits for, and each broker's role, fault and lag, over time.
//!
//! They are the lanes of the lag chart. A figure with bars, or without that chart, has them above
//! its charts, and without their lags.

mod broker;
mod hw;
mod lag_labels;
mod words;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};
use highwater_summary::Interval;

use super::lags::{Lags, terms};
use crate::timeline::Timeline;
use crate::view::Source;
pub use broker::{BrokerState, Lack, Trouble};
pub use hw::HwState;
pub use lag_labels::{LagLabel, LagPlace};
pub(super) use words::{Fact, Tone};

/// The number of colours for brokers, which are the CSS classes `chart-broker-N`.
pub const BROKER_COLOUR_COUNT: usize = 6;

/// The width of a narrow time axis. A line leaves out the values that last for less than a pixel.
const AXIS_PIXELS: u64 = 300;

/// The start of a period, and its end.
pub type Times = (Millis, Millis);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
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
    /// The periods in which the broker follows, and so has lags.
    pub following: Vec<Times>,
    pub lag_labels: Vec<LagLabel>,
}

/// A period in which a strip's state does not change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub from: Millis,
    pub to: Millis,
    pub state: State,
    /// The state in words, the most important first.
    pub(super) facts: Vec<Fact>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// With the size of the ISR, if the strip counts it.
    Hw(HwState, Option<usize>),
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
    /// An outline: the broker runs and delays nobody, although it is stalled or out of sync.
    Apart,
    /// Grey: the broker is down, and delays nobody.
    Down,
}

impl Fill {
    /// Whether it is a leader's, whose colour is a bar along the top of the segment.
    pub fn has_bar(self) -> bool {
        matches!(self, Fill::Leader | Fill::TroubledLeader)
    }

    pub fn class(self) -> &'static str {
        match self {
            Fill::None => "",
            Fill::Hw => "chart-hw",
            Fill::Leader => "chart-leader",
            Fill::TroubledLeader => "chart-troubled-leader",
            Fill::InSync => "chart-in-sync",
            Fill::Blocked => "chart-blocked",
            Fill::Apart => "chart-apart",
            Fill::Down => "chart-down",
        }
    }
}

impl State {
    pub(super) fn fill(&self) -> Fill {
        match self {
            State::Hw(HwState::Rising | HwState::Still, _) => Fill::Hw,
            State::Hw(..) => Fill::Blocked,
            State::Broker(state) => state.fill(),
        }
    }

    /// The fault that stops the broker's work, if it has one.
    pub(super) fn failure(&self) -> Option<Trouble> {
        match self {
            State::Hw(..) => None,
            State::Broker(state) => state.trouble.filter(|it| it.is_failure()),
        }
    }
}

impl Segment {
    fn new(from: Millis, to: Millis, state: State, text: &Text) -> Segment {
        let facts = words::facts(&state, text);
        Segment {
            from,
            to,
            state,
            facts,
        }
    }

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
    /// The highest value that either lag keeps for long enough to be seen on the time axis `shown`,
    /// whose whole length stands for `scale`.
    pub(super) fn peak_lag(&self, shown: Times, scale: Millis) -> u64 {
        let periods = intersection(&self.following, &[shown]);
        let visible = Millis(scale.0 / AXIS_PIXELS);
        let Lags { hw, leo } = &self.lags;
        hw.peak(&periods, visible).max(leo.peak(&periods, visible))
    }

    /// The unbroken periods in which `property` has one value.
    fn periods_of<T: PartialEq>(&self, property: impl Fn(&Segment) -> Option<T>) -> Vec<Times> {
        let all = joined(
            self.segments
                .iter()
                .map(|it| (it.from, it.to, property(it))),
        );
        let own = all.into_iter().filter(|(.., value)| value.is_some());
        own.map(|(from, to, _)| (from, to)).collect()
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

    /// Lists the numbers of the lags, for screen readers.
    pub(super) fn describe_lags(&self, text: &Text) -> Option<String> {
        let labels: Vec<&str> = self.lag_labels.iter().map(|it| &*it.text).collect();
        (!labels.is_empty())
            .then(|| say!(text, TimelineDetail, a = self.name, b = labels.join(", ")))
    }

    /// Computes [`Strip::following`].
    fn find_following(&self, timeline: &Timeline, broker: BrokerId) -> Vec<Times> {
        let mut between_terms = Vec::new();
        let mut start = Some(Millis(0));
        for term in terms(timeline, broker) {
            between_terms.extend(start.map(|from| (from, term.start)));
            start = term.end;
        }
        between_terms.extend(start.map(|from| (from, timeline.end)));

        let as_follower = self.periods_of(|segment| {
            let fill = segment.state.fill();
            (fill != Fill::None && !fill.has_bar()).then_some(())
        });
        intersection(&as_follower, &between_terms)
    }
}

/// Returns the HW's strip, and then one for each of `brokers`. The lags' labels are within `shown`.
pub(super) fn strips(
    source: &Source<'_>,
    brokers: &[BrokerId],
    shown: Times,
    text: &Text,
) -> Vec<Strip> {
    let timeline = source.timeline;
    let periods = hw::periods(source).into_iter();
    let mut strips = vec![Strip {
        name: "HW".to_owned(),
        short_name: "HW".to_owned(),
        class: "chart-readable".to_owned(),
        segments: periods
            .map(|(from, to, (state, isr))| Segment::new(from, to, State::Hw(state, isr), text))
            .collect(),
        ..Strip::default()
    }];

    for (index, &broker) in brokers.iter().enumerate() {
        let lags = Lags::levelled(timeline, broker);
        let periods = broker::periods(source, broker, &lags.leo).into_iter();
        let mut strip = Strip {
            broker: Some(broker),
            name: say!(text, TimelineBroker, broker),
            short_name: text.short_broker_name(broker),
            class: format!("chart-broker-{}", index % BROKER_COLOUR_COUNT + 1),
            segments: periods
                .map(|(from, to, state)| Segment::new(from, to, State::Broker(state), text))
                .collect(),
            lags,
            ..Strip::default()
        };
        strip.following = strip.find_following(timeline, broker);
        strip.lag_labels = lag_labels::labels(&strip, &strips[0], timeline, shown, text);
        strips.push(strip);
    }
    strips
}

/// The periods that are in both lists, each of which is in order and free of overlaps.
pub(super) fn intersection(a: &[Times], b: &[Times]) -> Vec<Times> {
    let pairs = a
        .iter()
        .flat_map(|a| b.iter().map(|b| (a.0.max(b.0), a.1.min(b.1))));
    pairs.filter(|(from, to)| from < to).collect()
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
