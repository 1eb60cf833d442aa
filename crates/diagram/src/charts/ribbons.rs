//! The ribbons: each broker's role and fault over time, and what the leader's HW waits for.

mod broker;
mod hw;
mod words;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};

use super::lags::Lag;
use super::periods::{Times, joined};
use crate::view::Source;
pub use broker::{BrokerState, Lack, Trouble};
pub use hw::HwState;
pub(super) use words::{Fact, short_names};

/// The number of colours for brokers, which are the CSS classes `chart-broker-N`.
pub const BROKER_COLOUR_COUNT: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ribbon {
    /// `None` for the HW's ribbon.
    pub broker: Option<BrokerId>,
    /// Adjacent periods, from the start of the run to the end of its timeline.
    pub segments: Vec<Segment>,
    /// When the broker truncated records that are lost, and how many.
    pub truncations: Vec<(Millis, u64)>,
    /// The words in red: what it lacked as a new leader, and what it dropped.
    pub(super) losses: Vec<(Millis, Fact)>,
    pub(super) name: String,
    pub(super) short_name: String,
    /// The index of the broker's colour.
    pub colour: Option<usize>,
}

/// A period in which a ribbon's state does not change.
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
    /// With the size of the ISR, if the ribbon counts it.
    Hw(HwState, Option<usize>),
    Broker(BrokerState),
}

/// The colour of a segment, from the faintest to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fill {
    /// A broker that has no replica.
    None,
    /// A broker that is down or out of sync, and delays nobody.
    Apart,
    /// A follower in sync, or a HW that nothing holds back.
    InSync,
    /// A HW that is held back, a follower that does that, or a leader in trouble.
    Blocked,
    Leader,
}

impl State {
    pub fn broker(&self) -> Option<BrokerState> {
        match self {
            State::Hw(..) => None,
            State::Broker(state) => Some(*state),
        }
    }

    pub(super) fn fill(&self) -> Fill {
        match self {
            State::Hw(HwState::Rising | HwState::Still, _) => Fill::InSync,
            State::Hw(..) => Fill::Blocked,
            State::Broker(state) => state.fill(),
        }
    }

    /// The fault that stops the broker's work, if it has one.
    pub(super) fn failure(&self) -> Option<Trouble> {
        self.broker()?.trouble.filter(|it| it.is_failure())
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

    pub(super) fn is_usual(&self) -> bool {
        self.facts.iter().all(|fact| fact.is_usual)
    }

    /// Whether something begins in it that must be seen however brief it is: a failure, or the term
    /// of a leader that came from outside the ISR or lacks records.
    pub(super) fn must_show_after(&self, previous: Option<&Segment>) -> bool {
        let failure = self.state.failure();
        let fails = failure.is_some() && failure != previous.and_then(|it| it.state.failure());
        let is_notable =
            !self.is_usual() || self.state.broker().is_some_and(|it| it.lack.is_some());
        let is_elected = |it: &Segment| it.state.fill() == Fill::Leader;
        fails || (is_notable && is_elected(self) && !previous.is_some_and(is_elected))
    }
}

impl Ribbon {
    pub(super) fn of_hw(source: &Source<'_>, text: &Text) -> Ribbon {
        let periods = hw::periods(source).into_iter();
        Ribbon {
            broker: None,
            segments: periods
                .map(|(from, to, (state, isr))| Segment::new(from, to, State::Hw(state, isr), text))
                .collect(),
            truncations: Vec::new(),
            losses: Vec::new(),
            name: say!(text, ChartLeadersHw),
            short_name: "HW".to_owned(),
            colour: None,
        }
    }

    /// `place` is the broker's index among the replicas, and `not_copied` its LEO lag.
    pub(super) fn of_broker(
        source: &Source<'_>,
        broker: BrokerId,
        place: usize,
        not_copied: &Lag,
        text: &Text,
    ) -> Ribbon {
        let periods = broker::periods(source, broker, not_copied);
        let truncations = broker::truncations(source.timeline, broker);

        let terms = joined(periods.iter().map(|(from, to, it)| (*from, *to, it.lack)));
        let lacks = terms
            .into_iter()
            .filter_map(|(from, _, lack)| Some((from, words::lack_fact(lack?, text))));
        let drops = truncations
            .iter()
            .map(|&(at, records)| (at, words::drop_fact(records, text)));

        Ribbon {
            broker: Some(broker),
            losses: lacks.chain(drops).collect(),
            truncations,
            segments: periods
                .into_iter()
                .map(|(from, to, state)| Segment::new(from, to, State::Broker(state), text))
                .collect(),
            name: say!(text, TimelineBroker, broker),
            short_name: text.short_broker_name(broker),
            colour: Some(place % BROKER_COLOUR_COUNT),
        }
    }

    /// The segment after all events of the millisecond `at`.
    pub fn segment_at(&self, at: Millis) -> Option<&Segment> {
        self.segments.iter().rfind(|segment| segment.from <= at)
    }

    /// The unbroken periods in which `property` has one value.
    pub(super) fn periods_of<T: PartialEq>(
        &self,
        property: impl Fn(&Segment) -> Option<T>,
    ) -> Vec<Times> {
        let all = self.segments.iter();
        let all = joined(all.map(|it| (it.from, it.to, property(it))));
        let own = all.into_iter().filter(|(.., value)| value.is_some());
        own.map(|(from, to, _)| (from, to)).collect()
    }

    pub(super) fn periods_with(&self, applies: impl Fn(&Segment) -> bool) -> Vec<Times> {
        self.periods_of(|segment| applies(segment).then_some(()))
    }

    /// When the broker got a fault, was elected or was removed from the ISR.
    pub(super) fn turning_points(&self) -> impl Iterator<Item = Millis> {
        self.segments.array_windows().filter_map(|[a, b]| {
            let is_turning = b.state.broker()?.is_turning_from(a.state.broker()?);
            is_turning.then_some(b.from)
        })
    }

    /// Lists what is unusual between `from` and `to`, for screen readers.
    pub(super) fn describe(&self, (from, to): Times, text: &Text) -> Option<String> {
        let segments = self.segments.iter();
        let shown = segments.filter(|it| it.from <= to && (from < it.to || from <= it.from));
        let losses = self.losses.iter().filter(|it| (from..=to).contains(&it.0));
        let facts = shown.flat_map(|segment| &segment.facts);

        let mut words: Vec<&str> = Vec::new();
        for fact in facts.chain(losses.map(|(_, fact)| fact)) {
            if !fact.is_usual && !words.contains(&fact.in_full()) {
                words.push(fact.in_full());
            }
        }
        (!words.is_empty()).then(|| say!(text, TimelineDetail, a = self.name, b = words.join(", ")))
    }
}
