//! The strips above the charts: the states of each broker, and of the partition, over time.

use std::collections::BTreeSet;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_i18n::{Text, say};
use highwater_summary::{BrokerFault, ClusterStatus, Interval, ReplicaRole};

use super::lags::broker_class;
use crate::steps::labels::fault_label;
use crate::timeline::SpanKind;
use crate::view::Source;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Strip {
    pub name: String,
    /// The CSS class of the name, which has the colour of the broker's line in the lag plot.
    pub class: String,
    pub segments: Vec<Segment>,
}

/// A period in which a strip does not change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub from: Millis,
    pub to: Millis,
    /// The states with their words, in the order in which they are painted.
    pub states: Vec<(State, String)>,
}

/// A fact about a broker or the partition, which has its own word and its own look.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Leader,
    StaleLeader,
    InSync,
    OutOfSync,
    Starting,
    ShutDown,
    Crashed,
    /// Any other fault. A broker that is `Down` has been so since before the run.
    Fault(BrokerFault),
    ShuttingDown,
    InElr,
    BelowMinIsr,
    NoLeader,
}

impl State {
    fn word(self, text: &Text) -> String {
        match self {
            State::Leader => say!(text, TimelineLeader),
            State::StaleLeader => say!(text, StoryStaleLeader),
            State::InSync => say!(text, StoryInSync),
            State::OutOfSync => say!(text, StoryOutOfSync),
            State::Starting => say!(text, ClusterStarting),
            State::ShutDown => say!(text, ClusterShutDown),
            State::Crashed => say!(text, ClusterCrashed),
            State::Fault(fault) => fault_label(text, fault),
            State::ShuttingDown => say!(text, TimelineShuttingDown),
            State::InElr => say!(text, StoryInElr),
            State::BelowMinIsr => say!(text, TimelineBelowMinIsr),
            State::NoLeader => say!(text, ChartNoWorkingLeader),
        }
    }

    /// Whether the state stops a broker's work. The others also occur for a moment in an ordinary
    /// change of leader.
    pub fn is_failure(self) -> bool {
        match self {
            State::ShutDown | State::Crashed => true,
            State::Fault(fault) => !fault.is_slowdown(),
            _ => false,
        }
    }
}

impl Segment {
    fn new(from: Millis, to: Millis, states: &[State], text: &Text) -> Segment {
        let states = states.iter().map(|state| (*state, state.word(text)));
        Segment {
            from,
            to,
            states: states.collect(),
        }
    }

    pub fn has(&self, is_wanted: impl Fn(State) -> bool) -> bool {
        self.states.iter().any(|(state, _)| is_wanted(*state))
    }
}

impl Strip {
    pub fn shows(&self, state: State) -> bool {
        self.segments.iter().any(|it| it.has(|own| own == state))
    }

    /// Whether the strip shows more than one healthy role.
    pub fn is_eventful(&self) -> bool {
        let is_unusual = |state| !matches!(state, State::Leader | State::InSync);
        self.segments.len() > 1 || self.segments.iter().any(|it| it.has(is_unusual))
    }

    /// Describes the states that no incident reports, for screen readers.
    pub fn describe(&self, text: &Text) -> impl Iterator<Item = String> {
        let is_unreported = |state| match state {
            State::Fault(fault) => fault.is_slowdown(),
            _ => state == State::InElr,
        };
        let states = self.segments.iter().flat_map(|segment| &segment.states);
        let words: BTreeSet<&String> = states
            .filter(|(state, _)| is_unreported(*state))
            .map(|(_, word)| word)
            .collect();
        words
            .into_iter()
            .map(|word| say!(text, TimelineDetail, a = self.name, b = *word))
    }
}

/// Returns a strip for each of `brokers`, and last the partition's.
pub fn strips(
    source: &Source<'_>,
    brokers: &[BrokerId],
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<Strip> {
    let broker_strip = |(index, &broker)| Strip {
        name: say!(text, TimelineBroker, broker),
        class: broker_class(index),
        segments: broker_segments(source, broker, text),
    };
    let mut strips: Vec<Strip> = brokers.iter().enumerate().map(broker_strip).collect();
    strips.push(Strip {
        name: say!(text, ChartPartition),
        class: String::new(),
        segments: partition_segments(source, text),
    });

    for Strip { segments, .. } in &mut strips {
        segments.retain(|it| (from..=to).contains(&it.from) || (it.from..it.to).contains(&from));
    }
    strips
}

fn partition_segments(source: &Source<'_>, text: &Text) -> Vec<Segment> {
    let spans = source.timeline.spans.iter();
    spans
        .filter_map(|span| {
            let state = match span.kind {
                SpanKind::NoLeader => State::NoLeader,
                SpanKind::BelowMinIsr => State::BelowMinIsr,
                _ => return None,
            };
            let end = span.end.unwrap_or(source.timeline.end);
            Some(Segment::new(span.start, end, &[state], text))
        })
        .collect()
}

fn broker_segments(source: &Source<'_>, broker: BrokerId, text: &Text) -> Vec<Segment> {
    let shown = source.timeline.event_count as u32;
    let spans = source.index.spans_until(shown, |status| {
        Some(states_of(status, broker)).filter(|states| !states.is_empty())
    });
    let segment = |span: Interval<Vec<State>>| {
        let end = span.end.unwrap_or(source.timeline.end);
        Segment::new(span.start, end, &span.by, text)
    };
    spans.into_iter().map(segment).collect()
}

/// The broker's role, its worst fault and its place in the ELR, each if it has one.
fn states_of(status: &ClusterStatus, broker: BrokerId) -> Vec<State> {
    let role = match status.role_of(broker) {
        ReplicaRole::Leader => Some(State::Leader),
        ReplicaRole::StaleLeader => Some(State::StaleLeader),
        ReplicaRole::InSync => Some(State::InSync),
        ReplicaRole::Starting => Some(State::Starting),
        ReplicaRole::OutOfSync => Some(State::OutOfSync),
        ReplicaRole::Down | ReplicaRole::Unassigned => None,
    };
    let fault = match status.fault_of(broker) {
        _ if status.crashed.contains(broker) => Some(State::Crashed),
        _ if status.shut_down.contains(broker) => Some(State::ShutDown),
        Some(fault) if !fault.is_slowdown() => Some(State::Fault(fault)),
        _ if status.stopping.contains(broker) => Some(State::ShuttingDown),
        slowdown => slowdown.map(State::Fault),
    };
    // A release without ELR never clears the ELR of a script's initial state.
    let is_in_elr = status.partition.elr.contains(broker) && !status.partition.isr.contains(broker);
    let elr = is_in_elr.then_some(State::InElr);
    [role, fault, elr].into_iter().flatten().collect()
}
