//! Writes the decision line of an event, from the event, its cause and the state then.
//!
//! The result in a line is always the engine's. The tests check that it follows from the values
//! beside it.
//!
//! A decision line shows the values that a node compared and what it did, such as "acks=all: in
//! sync 1 < min ISR 2 → reject m3".

mod controller;
pub mod placement;
mod replication;
#[cfg(test)]
mod tests;
mod truncation;
mod writes;

use highwater_core::kafka::cause::{Cause, Rule};
use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{BrokerId, Millis, Offset};
use highwater_core::kafka::rules::Rules;
use highwater_core::sim::{Run, State};
use highwater_diagram::part::Mask;
use highwater_i18n::{Text, arg, impact};

use crate::decision::Emphasis;

/// Encloses a deciding value in a line.
const DECIDING: char = '*';
/// Starts the result of a line.
const ARROW: char = '→';

/// Which decision is meant, where one event has several. A change of leader may also change the ISR
/// and the ELR.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Aspect {
    Main,
    Isr,
    Elr,
    Sequence,
    Lso,
}

impl Aspect {
    fn of_event_name(name: &str) -> Aspect {
        match name.split_whitespace().next() {
            Some("isr") => Aspect::Isr,
            Some("elr") => Aspect::Elr,
            Some("sequence") => Aspect::Sequence,
            Some("lso") => Aspect::Lso,
            _ => Aspect::Main,
        }
    }
}

struct Decision {
    /// The broker that decides. `None` for the controller.
    broker: Option<BrokerId>,
    /// The values that the line would give away while a question hides them.
    reveals: &'static [Mask],
    line: String,
}

impl Decision {
    fn of_broker(broker: BrokerId, reveals: &'static [Mask], line: String) -> Decision {
        Decision {
            broker: Some(broker),
            reveals,
            line,
        }
    }

    /// Splits the line by emphasis. Before the arrow, each [`DECIDING`] switches it on or off.
    fn spans(&self) -> Vec<(Emphasis, String)> {
        let arrow = self.line.find(ARROW).unwrap_or(self.line.len());
        let (values, result) = self.line.split_at(arrow);

        [Emphasis::Plain, Emphasis::Deciding]
            .into_iter()
            .cycle()
            .zip(values.split(DECIDING))
            .chain([(Emphasis::Result, result)])
            .filter(|(_, words)| !words.is_empty())
            .map(|(emphasis, words)| (emphasis, words.to_owned()))
            .collect()
    }
}

/// Writes the line of one event in one language.
#[derive(Clone, Copy)]
struct LineWriter<'a> {
    run: &'a Run,
    event: &'a Event,
    text: &'a Text,
}

impl<'a> LineWriter<'a> {
    /// Returns `None` if no template fits the event.
    fn write(self, aspect: Aspect) -> Option<Decision> {
        match aspect {
            Aspect::Main => self.main_decision(),
            Aspect::Isr => self.isr_removal(),
            Aspect::Elr => self.elr_change(),
            Aspect::Sequence => self.sequence_check(),
            Aspect::Lso => self.lso(),
        }
    }

    fn main_decision(self) -> Option<Decision> {
        match self.event.kind {
            EventKind::Appended { broker, send, .. } => self.acceptance(broker, send?),
            EventKind::AppendRefused { broker, send, .. }
            | EventKind::ProduceParked { broker, send, .. }
            | EventKind::ProduceCompleted { broker, send, .. } => self.response(broker, send),
            EventKind::HwChanged { broker, to, .. } => self.hw(broker, to),
            EventKind::HwHeld { broker, at, .. } => self.hw(broker, at),
            EventKind::IsrProposed {
                leader,
                ref members,
                ..
            } => match self.cause().rule {
                Rule::IsrShrink => self.isr_shrink(leader, members),
                Rule::IsrExpand => self.isr_expansion(leader, members.iter().next()?),
                _ => None,
            },
            EventKind::BrokerFenced { broker, .. } => self.session_expiry(broker),
            EventKind::BrokerRegistered { broker, clean, .. } => self.registration(broker, clean),
            EventKind::BrokerUnfenced {
                skipped_for_new_disk: false,
                ..
            } => self.still_no_leader(),
            EventKind::PartitionChanged { ref after, .. } => self.election(after),
            EventKind::Diverged { broker, cut, .. } => self.divergence(broker, cut),
            EventKind::Truncated { broker, to, .. } => self.truncation(broker, to),
            EventKind::BecameFollower {
                broker,
                leader: Some(_),
                ..
            } => self.nothing_above_hw(broker),
            _ => None,
        }
    }

    fn cause(self) -> &'a Cause {
        &self.event.cause
    }

    /// The rules of the run's Kafka release.
    fn rules(self) -> &'a Rules {
        &self.run.scenario.settings.rules
    }

    /// The state after the whole transition that the event is part of.
    fn state(self) -> State {
        self.run.at(self.run.after(self.event.id))
    }

    /// The events before this one, latest first.
    fn earlier(self) -> impl Iterator<Item = &'a Event> {
        self.run.events[..self.event.id.0 as usize].iter().rev()
    }
}

fn marked_if(is_deciding: bool, offset: Offset) -> String {
    if is_deciding {
        format!("{DECIDING}{offset}{DECIDING}")
    } else {
        offset.to_string()
    }
}

/// Formats two offsets of which the lower decides. In a tie, the first is marked.
fn with_lower_marked(a: Offset, b: Offset) -> [String; 2] {
    [marked_if(a <= b, a), marked_if(b < a, b)]
}

/// Formats a time and the limit that it exceeds. They are rounded as in the prose, unless that
/// would make them equal.
fn time_and_limit(time: Millis, limit: Millis) -> [String; 2] {
    let format = if impact::duration(time) == impact::duration(limit) {
        arg::millis
    } else {
        impact::duration
    };
    [time, limit].map(|duration| format(duration).replace(' ', "\u{a0}"))
}
