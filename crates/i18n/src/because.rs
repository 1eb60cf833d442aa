//! Event captions: what happened and why, with the values involved and links to Kafka's source.
//!
//! Nothing is recomputed: every value is read from the event, its cause or the message it refers
//! to.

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

pub use links::SourceLink;
pub use message::message_ends;
pub use numbers::{NumberLine, label, value};

use std::cell::OnceCell;

use highwater_core::kafka::event::Event;
use highwater_core::kafka::ids::{EventId, MessageId, SendId};
use highwater_core::kafka::message::{Body, Message};
use highwater_core::kafka::record::{Batch, Payload};
use highwater_core::kafka::settings::Settings;
use highwater_core::sim::Run;

use super::{Arg, Key, Text};
use crate::say;

/// The explanation of an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// A sentence that describes the event. A second sentence gives the reason, unless the first
    /// already does.
    pub text: String,
    /// Links to the Kafka method and the KIP behind the event.
    pub links: Vec<SourceLink>,
}

/// Describes an event of `run` and why it happened. Shorthand for [`Narrator::because`].
pub fn because(text: &Text, run: &Run, event: &Event) -> Sentence {
    Narrator::new(text, run).because(event)
}

/// Names the records of `send`, such as `m5–m9`, for use as a `say!` argument.
pub(crate) fn sent_records(run: &Run, send: SendId) -> Arg<'static> {
    match run.last().cluster().producer.calls.get(send.0 as usize) {
        Some(call) => payload_arg(&call.batch),
        None => Arg::Unnamed(u64::from(send.0)),
    }
}

/// Converts a batch's content (records or a transaction marker) to an argument for a translated
/// message.
fn payload_arg(batch: &Batch) -> Arg<'static> {
    match batch.payload {
        Payload::Records { first } => Arg::Records {
            first,
            count: batch.count,
        },
        Payload::Marker { commit: true } => Arg::Said(Key::MarkerCommit),
        Payload::Marker { commit: false } => Arg::Said(Key::MarkerAbort),
        Payload::Before => Arg::SomeRecords(batch.count),
    }
}

/// Writes captions and explanations for the events of one run.
#[derive(Debug)]
pub struct Narrator<'a> {
    text: &'a Text,
    run: &'a Run,
    /// Each change of `min.insync.replicas`. A caption of every append may need them, so they are
    /// collected once.
    min_isr_changes: OnceCell<Vec<(EventId, u64)>>,
}

impl<'a> Narrator<'a> {
    pub fn new(text: &'a Text, run: &'a Run) -> Narrator<'a> {
        Narrator {
            text,
            run,
            min_isr_changes: OnceCell::new(),
        }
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
            links: links::for_event(event),
        }
    }

    fn settings(&self) -> &'a Settings {
        &self.run.scenario.settings
    }

    fn sent_records(&self, send: SendId) -> Arg<'static> {
        sent_records(self.run, send)
    }

    fn message(&self, id: MessageId) -> Option<&'a Message> {
        Some(self.run.messages.get(id.0 as usize)?.message.as_ref())
    }

    fn body(&self, id: MessageId) -> Option<&'a Body> {
        self.message(id).map(|message| &message.body)
    }
}
