//! The strips above the charts: the states of each broker, and of the partition, over time.

use highwater_core::kafka::event::{EventKind, LinkState};
use highwater_core::kafka::ids::{BrokerId, BrokerSet, Millis};
use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Action;
use highwater_core::scenario::value::StepOutcome;
use highwater_core::sim::Run;
use highwater_i18n::{Text, say};
use highwater_summary::{BrokerFault, ClusterStatus, ReplicaRole};

use super::lags::broker_class;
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
    /// Down since before the run.
    Down,
    ShutDown,
    Crashed,
    Frozen,
    Isolated,
    CutFrom(Node),
    Paused,
    ShuttingDown,
    Slow,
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
            State::Down => say!(text, TimelineDown),
            State::ShutDown => say!(text, ClusterShutDown),
            State::Crashed => say!(text, ClusterCrashed),
            State::Frozen => say!(text, TimelineFrozen),
            State::Isolated => say!(text, TimelineIsolated),
            State::CutFrom(node) => say!(text, TimelineCutFrom, node),
            State::Paused => say!(text, TimelinePaused),
            State::ShuttingDown => say!(text, TimelineShuttingDown),
            State::Slow => say!(text, ClusterSlowFlow),
            State::InElr => say!(text, StoryInElr),
            State::BelowMinIsr => say!(text, TimelineBelowMinIsr),
            State::NoLeader => say!(text, ChartNoWorkingLeader),
        }
    }

    /// Whether the state stops a broker's work. The others also occur for a moment in an ordinary
    /// change of leader.
    pub fn is_failure(self) -> bool {
        use State::*;
        matches!(
            self,
            Down | ShutDown | Crashed | Frozen | Isolated | CutFrom(_) | Paused
        )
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
        [State::Slow, State::InElr]
            .into_iter()
            .filter(|state| self.shows(*state))
            .map(|state| say!(text, TimelineDetail, a = self.name, b = state.word(text)))
    }
}

/// Returns a strip for each of `brokers`, and last the partition's.
pub fn strips(
    source: &Source<'_>,
    brokers: &[BrokerId],
    (from, to): (Millis, Millis),
    text: &Text,
) -> Vec<Strip> {
    let moments = moments(source);
    let broker_strip = |(index, &broker)| Strip {
        name: say!(text, TimelineBroker, broker),
        class: broker_class(index),
        segments: broker_segments(&moments, source.timeline.end, broker, text),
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

/// The state of the cluster after the events of one millisecond.
struct Moment<'a> {
    at: Millis,
    status: &'a ClusterStatus,
    history: History,
}

/// The initial state, and each later one that may differ from the one before it.
fn moments<'a>(source: &Source<'a>) -> Vec<Moment<'a>> {
    let mut history = History::default();
    let mut moments = vec![Moment {
        at: Millis(0),
        status: source.index.status_after_events(0),
        history: History::default(),
    }];

    let events = &source.run.events[..source.timeline.event_count];
    for events in events.chunk_by(|a, b| a.at == b.at) {
        for event in events {
            history.apply(&event.kind, source.run);
        }
        let last = &events[events.len() - 1];
        let status = source.index.status_after_events(last.id.0 + 1);

        // The index stores a status once for as long as it holds.
        let is_same = |it: &Moment<'_>| std::ptr::eq(it.status, status) && it.history == history;
        if !moments.last().is_some_and(is_same) {
            moments.pop_if(|moment| moment.at == last.at);
            moments.push(Moment {
                at: last.at,
                status,
                history: history.clone(),
            });
        }
    }
    moments
}

fn broker_segments(
    moments: &[Moment<'_>],
    end: Millis,
    broker: BrokerId,
    text: &Text,
) -> Vec<Segment> {
    let mut changes: Vec<_> = moments
        .iter()
        .map(|moment| (moment.at, moment.history.states(moment.status, broker)))
        .collect();
    changes.dedup_by_key(|(_, states)| *states);

    let ends = changes.iter().skip(1).map(|(at, _)| *at);
    let periods = changes.iter().zip(ends.chain([end]));
    periods
        .map(|((from, states), to)| {
            let states: Vec<State> = states.iter().flatten().copied().collect();
            Segment::new(*from, to, &states, text)
        })
        .filter(|segment| !segment.states.is_empty())
        .collect()
}

/// The facts about brokers that a [`ClusterStatus`] lacks.
#[derive(Clone, Default, PartialEq)]
struct History {
    ever_stopped: BrokerSet,
    slow_fetchers: BrokerSet,
    /// The sender and the receiver of each link whose latency is above the usual one.
    slow_links: Set<(Node, Node)>,
}

impl History {
    fn apply(&mut self, event: &EventKind, run: &Run) {
        match *event {
            EventKind::BrokerStopped { broker, .. } => {
                self.ever_stopped.insert(broker);
            }
            EventKind::LinkChanged {
                from,
                to,
                state: LinkState::Slow(latency),
            } => {
                if latency > run.scenario.settings.link_latency {
                    self.slow_links.insert((from, to));
                } else {
                    self.slow_links.remove(&(from, to));
                }
            }
            EventKind::Step { step } => {
                let step = step as usize;
                if let Action::SlowFetch { broker, delay } = run.scenario.steps[step].action
                    && run.steps[step].outcome == StepOutcome::Done
                {
                    if delay > Millis(0) {
                        self.slow_fetchers.insert(broker);
                    } else {
                        self.slow_fetchers.remove(broker);
                    }
                }
            }
            _ => {}
        }
    }

    /// The broker's role, its worst fault and its place in the ELR, each if it has one.
    fn states(&self, status: &ClusterStatus, broker: BrokerId) -> [Option<State>; 3] {
        let role = match status.role_of(broker) {
            ReplicaRole::Leader => Some(State::Leader),
            ReplicaRole::StaleLeader => Some(State::StaleLeader),
            ReplicaRole::InSync => Some(State::InSync),
            ReplicaRole::OutOfSync => Some(State::OutOfSync),
            ReplicaRole::Down | ReplicaRole::Unassigned => None,
        };
        let fault = match status.fault_of(broker) {
            Some(BrokerFault::Down) if status.crashed.contains(broker) => Some(State::Crashed),
            Some(BrokerFault::Down) if self.ever_stopped.contains(broker) => Some(State::ShutDown),
            Some(BrokerFault::Down) => Some(State::Down),
            Some(BrokerFault::Frozen) => Some(State::Frozen),
            Some(BrokerFault::Isolated) => Some(State::Isolated),
            Some(BrokerFault::CutFrom(node)) => Some(State::CutFrom(node)),
            Some(BrokerFault::Paused) => Some(State::Paused),
            None if status.stopping.contains(broker) => Some(State::ShuttingDown),
            None => self.is_slow(status, broker).then_some(State::Slow),
        };
        let is_in_elr = status.partition.elr.contains(broker);
        [role, fault, is_in_elr.then_some(State::InElr)]
    }

    /// A slow link between two brokers matters only if one leads, and then slows the follower.
    fn is_slow(&self, status: &ClusterStatus, broker: BrokerId) -> bool {
        let slows = |own, peer| {
            own == Node::Broker(broker)
                && !matches!(peer, Node::Broker(id) if status.partition.leader != Some(id))
        };
        let mut links = self.slow_links.iter();
        links.any(|&(a, b)| slows(a, b) || slows(b, a))
            || (self.slow_fetchers.contains(broker) && !status.leaders.contains(broker))
    }
}
