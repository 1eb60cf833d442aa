//! Event captions: what happened and why, with the values involved and links to Kafka's source.
//!
//! Nothing is recomputed: every value is read from the event, its cause or the message it refers to.

mod clients;
mod cluster;
mod incident;
mod leader;
mod links;
mod message;
mod numbers;
#[cfg(test)]
mod runs;
#[cfg(test)]
mod samples;
#[cfg(test)]
mod tests;
mod what;
mod why;
mod zookeeper;

pub use links::Link;
pub use numbers::{NumberLine, label, value};

use std::cell::OnceCell;

use highwater_core::kafka::event::{Event, EventKind};
use highwater_core::kafka::ids::{MessageId, SendId};
use highwater_core::kafka::message::{Body, Message};
use highwater_core::kafka::settings::Settings;
use highwater_core::sim::Run;

use super::{Arg, Text};
use crate::say;

/// The explanation of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// A sentence that describes the event. A second sentence gives the reason, unless the first already does.
    pub text: String,
    /// Links to the Kafka method and the KIP behind the event.
    pub links: Vec<Link>,
}

/// Explains one event. To explain many events of a run, reuse a [`Narrator`].
pub fn because(text: &Text, run: &Run, event: &Event) -> Sentence {
    Narrator::new(text, run).because(event)
}

/// The record numbers that one produce call sends.
#[derive(Clone, Copy, Debug)]
struct SentRecords {
    first: u64,
    count: u64,
}

/// Collects the records of each produce call in a run, indexed by [`SendId`].
fn calls(run: &Run) -> Vec<Option<SentRecords>> {
    let mut calls: Vec<Option<SentRecords>> = Vec::new();
    for event in &run.events {
        if let EventKind::ProduceCalled {
            send,
            first_record,
            count,
            ..
        } = event.kind
        {
            let index = send.0 as usize;
            // Send ids are consecutive. The upper bound keeps a corrupt id from causing a huge allocation.
            if index >= calls.len() && index <= run.events.len() {
                calls.resize(index + 1, None);
            }
            if let Some(slot) = calls.get_mut(index) {
                *slot = Some(SentRecords {
                    first: first_record,
                    count,
                });
            }
        }
    }
    calls
}

/// Writes captions and explanations for the events of one run.
#[derive(Debug)]
pub struct Narrator<'a> {
    text: &'a Text,
    run: &'a Run,
    /// Indexed by [`SendId`]. Built lazily, because it takes a pass over all events and most captions do not need it.
    calls: OnceCell<Vec<Option<SentRecords>>>,
}

impl<'a> Narrator<'a> {
    /// Creates a narrator for a run.
    pub fn new(text: &'a Text, run: &'a Run) -> Narrator<'a> {
        let calls = OnceCell::new();
        Narrator { text, run, calls }
    }

    /// The language of the captions.
    pub fn text(&self) -> &'a Text {
        self.text
    }

    /// Describes an event and the rule that caused it.
    pub fn because(&self, event: &Event) -> Sentence {
        let what = self.caption(event);
        let text = match self.why(event) {
            Some(why) => say!(self.text, Sentences, a = what, b = why),
            None => what,
        };
        Sentence {
            text,
            links: links::of(event),
        }
    }

    fn settings(&self) -> &'a Settings {
        &self.run.scenario.settings
    }

    /// The records of a produce call.
    fn records(&self, send: SendId) -> Arg<'static> {
        match self.call(send) {
            Some(call) => Arg::Records {
                first: call.first,
                count: call.count,
            },
            None => Arg::Unnamed(u64::from(send.0)),
        }
    }

    fn call(&self, send: SendId) -> Option<SentRecords> {
        let calls = self.calls.get_or_init(|| calls(self.run));
        calls.get(send.0 as usize).copied().flatten()
    }

    fn message(&self, id: MessageId) -> Option<&'a Message> {
        Some(self.run.messages.get(id.0 as usize)?.message.as_ref())
    }

    fn body(&self, id: MessageId) -> Option<&'a Body> {
        self.message(id).map(|message| &message.body)
    }
}
