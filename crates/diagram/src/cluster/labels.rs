//! The text and style classes of the cluster view, shared by the page and exported pictures.

mod log;
pub mod message;
mod status;

use highwater_core::kafka::ids::BrokerId;
use highwater_core::kafka::message::Node;
use highwater_i18n::arg::{broker_set, record_range};
use highwater_i18n::{Arg, Text, say};

use super::clients::Records;
use super::network::{Link, LinkState};
use super::parts::Parts;
use super::snapshot::ClusterSnapshot;

pub use log::{CellLabel, Mark, cells, describe_log, legend, marks};
pub use message::flight;
pub use status::{roles, status, topic, zone_voters};

/// The colour of a label, by meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tone {
    /// The colour for secondary information.
    Quiet,
    /// The colour for the leader, and for messages that carry records.
    Strong,
    /// The colour for in-sync replicas and committed records.
    Info,
    /// The colour for acknowledged writes.
    Good,
    /// The colour for a degraded state or an uncertain outcome.
    Warning,
    /// The colour for a failure or a loss.
    Bad,
}

impl Tone {
    /// The tone's CSS class.
    pub fn class(self) -> &'static str {
        match self {
            Tone::Quiet => "cl-quiet",
            Tone::Strong => "cl-strong",
            Tone::Info => "cl-info",
            Tone::Good => "cl-good",
            Tone::Warning => "cl-warning",
            Tone::Bad => "cl-bad",
        }
    }

    fn label(self, text: impl Into<String>) -> Label {
        Label {
            text: text.into(),
            tone: self,
            term: None,
        }
    }
}

/// A short piece of coloured text in the cluster view, such as a broker's role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Label {
    /// The text.
    pub text: String,
    /// The label's colour.
    pub tone: Tone,
    /// The glossary entry that explains the label.
    pub term: Option<&'static str>,
}

impl Label {
    fn term(self, id: &'static str) -> Label {
        Label {
            term: Some(id),
            ..self
        }
    }
}

/// The title of the box that represents a broker, the controller or a client.
pub fn name(text: &Text, node: Node) -> String {
    match node {
        Node::Producer => say!(text, ClusterProducer),
        Node::Consumer => say!(text, ClusterConsumer),
        Node::Controller => say!(text, ClusterController),
        Node::Broker(id) => say!(text, ClusterBroker, broker = id),
    }
}

/// The CSS class of a connection.
pub fn link_class(state: LinkState) -> &'static str {
    match state {
        LinkState::Open => "cl-open",
        LinkState::Paused => "cl-paused",
        LinkState::Broken => "cl-broken",
    }
}

/// What a connection does with records. It labels the connection while no message is drawn.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flow {
    /// The node at whose end of the connection the label is drawn.
    pub at: Node,
    /// The node that receives the records.
    pub to: Node,
    /// Such as "replicate".
    pub text: String,
}

/// The flow of records on each connection that is not broken. There is none while messages have their own arrows.
pub fn flows(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> Vec<Flow> {
    let rows = snapshot.rows(parts);
    let is_drawn = |link: &&Link| {
        snapshot.flights.is_empty()
            && link.state != LinkState::Broken
            && rows.contains(&link.from)
            && rows.contains(&link.to)
    };
    let flow = |link: &Link| {
        let (to, text) = match link.from {
            Node::Producer => (link.to, say!(text, ClusterWrite)),
            Node::Consumer => (link.from, say!(text, ClusterReadFlow)),
            _ => (link.from, say!(text, ClusterReplicate)),
        };
        Flow {
            at: link.from,
            to,
            text,
        }
    };
    snapshot.links.iter().filter(is_drawn).map(flow).collect()
}

/// Describes the whole cluster view for screen readers.
pub fn describe(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> String {
    let sentence = |name: String, labels: Vec<Label>, log: Option<String>| {
        let facts: Vec<_> = labels
            .into_iter()
            .map(|label| label.text)
            .chain(log)
            .collect();
        say!(
            text,
            FullStop,
            sentence = format!("{name}: {}", facts.join("; "))
        )
    };
    let of_topic = parts
        .tree
        .then(|| sentence(say!(text, ClusterTopic), topic(text, snapshot), None));
    let of_nodes = snapshot.rows(parts).into_iter().map(|node| {
        let labels = [roles, status].map(|labels| labels(text, snapshot, node, parts));
        let log = snapshot
            .replica(node)
            .map(|replica| describe_log(text, replica, parts));
        sentence(name(text, node), labels.concat(), log)
    });
    text.sentences(of_topic.into_iter().chain(of_nodes))
}

fn isr(text: &Text, members: impl Iterator<Item = BrokerId>) -> String {
    let mut members = members.peekable();
    match members.peek() {
        None => say!(text, ClusterIsrEmpty),
        Some(_) => format!("ISR {}", broker_set(members)),
    }
}

/// Formats the last four ranges of records, such as "m1–m3, m5".
fn records(text: &Text, ranges: &[Records]) -> String {
    let skipped = ranges.len().saturating_sub(4);
    let mut names = Vec::from_iter((skipped > 0).then(|| "…".to_owned()));
    names.extend(ranges[skipped..].iter().map(|range| match range.first {
        Some(first) => record_range(first, range.count),
        None => Arg::SomeRecords(range.count).write(text),
    }));
    names.join(", ")
}
