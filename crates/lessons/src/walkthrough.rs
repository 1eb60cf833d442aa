//! Walkthroughs: a few sentences of a step, each tied to a moment of its run.

mod cursor;
mod message;

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_core::sim::{Instant, Run};
use highwater_diagram::cluster::ClusterSnapshot;
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use serde::{Deserialize, Serialize};

pub use cursor::{Cursor, MESSAGE_TRAVEL_MS, Phase};
pub use message::SubjectMessage;
pub(crate) use message::is_same_kind;

/// The most sentences that a step may have, before and after its question together.
pub const MAX_SENTENCES: usize = 5;

/// The moments of a step's sentences. They are the same in every language.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Walkthrough {
    /// The instant shown before the first sentence.
    pub opening: Instant,
    /// One for each sentence, in order; at least one.
    pub moments: Vec<Moment>,
    /// The number of sentences that lead up to the step's question.
    pub lead_up: usize,
    /// The index of the sentence whose picture shows the answer to that question.
    pub answer: Option<usize>,
}

impl Walkthrough {
    /// Whether sentences tell the step's outcome. Otherwise they all precede its question, whose
    /// answer plays in one go.
    pub fn tells_outcome(&self) -> bool {
        self.lead_up < self.moments.len()
    }

    pub fn has_message(&self) -> bool {
        self.moments.iter().any(|moment| moment.message().is_some())
    }
}

/// The instant that a sentence describes, and what it is about.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Moment {
    pub at: Instant,
    /// The subject's run. `None` if the sentence is about all runs of the step.
    pub side: Option<Side>,
    pub subject: Subject,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Subject {
    /// One or more nodes or records.
    Items(Vec<Item>),
    /// An index into [`Run::messages`].
    Message(usize),
}

/// A node or a record of the cluster view.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub enum Item {
    Producer,
    Consumer,
    Controller,
    Broker(BrokerId),
    /// A record by its number, and the broker whose copy is meant. Without one, it is every copy.
    Record(u64, Option<BrokerId>),
}

impl Item {
    fn node(self) -> Option<Node> {
        match self {
            Item::Producer => Some(Node::Producer),
            Item::Consumer => Some(Node::Consumer),
            Item::Controller => Some(Node::Controller),
            Item::Broker(id) => Some(Node::Broker(id)),
            Item::Record(..) => None,
        }
    }

    /// The number of the record, if this is one and the copy on `node` is meant.
    fn record_on(self, node: Node) -> Option<u64> {
        let Item::Record(number, broker) = self else {
            return None;
        };
        let is_meant = broker.is_none_or(|id| node == Node::Broker(id));
        is_meant.then_some(number)
    }

    fn is_drawn(self, snapshot: &ClusterSnapshot, parts: Parts) -> bool {
        snapshot.rows(parts).into_iter().any(|node| {
            match (self.record_on(node), snapshot.replica(node)) {
                (Some(number), Some(replica)) => replica
                    .cells
                    .iter()
                    .any(|cell| cell.record() == Some(number)),
                _ => self.node() == Some(node),
            }
        })
    }
}

impl Moment {
    /// Whether the subject is in the step's run `side`.
    pub fn is_in(&self, side: Side) -> bool {
        self.side.is_none_or(|own| own == side)
    }

    pub fn message(&self) -> Option<usize> {
        match self.subject {
            Subject::Items(_) => None,
            Subject::Message(index) => Some(index),
        }
    }

    fn items(&self) -> &[Item] {
        match &self.subject {
            Subject::Items(items) => items,
            Subject::Message(_) => &[],
        }
    }

    pub fn is_about_node(&self, node: Node) -> bool {
        self.items().iter().any(|item| item.node() == Some(node))
    }

    /// The records in the log of `node` that the sentence is about.
    pub fn records_on(&self, node: Node) -> Vec<u64> {
        self.items()
            .iter()
            .filter_map(|item| item.record_on(node))
            .collect()
    }

    /// Whether a cluster view of `run` with these `parts` shows the whole subject.
    pub fn is_drawn(&self, run: &Run, snapshot: &ClusterSnapshot, parts: Parts) -> bool {
        match &self.subject {
            Subject::Items(items) => items.iter().all(|item| item.is_drawn(snapshot, parts)),
            Subject::Message(index) => SubjectMessage::new(run, *index).is_drawn(snapshot, parts),
        }
    }
}
