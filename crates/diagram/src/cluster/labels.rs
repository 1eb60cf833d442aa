//! The text and style classes of the cluster view, shared by the page and exported pictures.

mod bands;
mod log;
pub mod message;
pub mod stage;
mod status;

use highwater_core::kafka::ids::{BrokerId, Millis};
use highwater_core::kafka::message::Node;
use highwater_i18n::arg::{broker_set, record_range};
use highwater_i18n::{Text, say};

use super::clients::Records;
use super::network::{Link, LinkState};
use super::records::words;
use super::snapshot::ClusterSnapshot;
use super::timer::{Timer, TimerKind};
use crate::charts::BROKER_COLOUR_COUNT;
use crate::part::{Mask, Parts};
use crate::steps::labels::offset_names;

pub use bands::{Band, band_rows, bands};
pub use log::{CellLabel, OffsetMark, cell_labels, describe_log, legend_entries, offset_marks};
pub use message::in_flight_message_label;
pub use status::{
    reported_leo_label, role_labels, send_labels, status_labels, topic_labels, zone_voter_labels,
};

/// The text in place of a value that an open question asks for.
pub const MASKED: &str = "?";

/// The colour of a label, by meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Tone {
    /// Plain text, for secondary information.
    Quiet,
    /// The main text colour, for emphasis, such as the leader or a message that carries records.
    Strong,
    /// Blue, for normal information, such as the ISR, the HW or a setting.
    Info,
    /// An outline without colour, for the ELR, which must not look like the ISR.
    Outline,
    /// Green, for acknowledged writes.
    Good,
    /// Grey, for a fault inside the cluster, such as a broker that is down, and for a timeout's
    /// countdown.
    Offline,
    /// Amber, for a delay, failure or risk that affects the producer or the consumer.
    Warning,
    /// Red, for a lost write. A message that reports a failure also has this tone, but the views
    /// recolour it amber or grey.
    Bad,
}

impl Tone {
    pub fn class(self) -> &'static str {
        match self {
            Tone::Quiet => "cl-quiet",
            Tone::Strong => "mark mark-strong",
            Tone::Info => "mark mark-info",
            Tone::Outline => "mark mark-outline",
            Tone::Good => "mark mark-acked",
            Tone::Offline => "mark mark-offline",
            Tone::Warning => "mark mark-warning",
            Tone::Bad => "mark mark-lost",
        }
    }

    pub fn label(self, text: impl Into<String>) -> Label {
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
    pub text: String,
    pub tone: Tone,
    /// The id of the glossary entry that explains the label.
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

/// The heading of the zone at `index`.
pub fn zone_name(text: &Text, snapshot: &ClusterSnapshot, index: usize) -> String {
    match snapshot.zones.all.get(index) {
        Some(zone) if snapshot.zones.has_racks() => say!(text, ClusterZone, name = zone.name),
        Some(zone) => say!(text, ClusterSeparateNode, name = zone.name),
        None => String::new(),
    }
}

/// The classes of a node's box. Only a leader that is both elected and heard from has the leader's
/// border.
pub fn card_class(snapshot: &ClusterSnapshot, node: Node, parts: Parts) -> &'static str {
    let is_controller_down = !snapshot.controller_up && !parts.masks(Mask::Controller);
    let is_elected = snapshot.partition.leader.map(Node::Broker) == Some(node);
    let is_blamed = |id| {
        snapshot
            .records
            .iter()
            .any(|it| it.context.wait_for(id).is_some())
    };
    match snapshot.replica(node) {
        None if node == Node::Controller && is_controller_down => "cl-card cl-down",
        Some(replica) if !replica.is_up() => "cl-card cl-down",
        Some(replica) if is_blamed(replica.id) => "cl-card rec-blamed",
        Some(replica) if replica.is_unresponsive() => "cl-card cl-silent",
        Some(replica) if replica.leading.is_some() && is_elected => "cl-card cl-leading",
        _ => "cl-card",
    }
}

/// The class that colours a broker's name in its record row, as the key to the chart of HW lag.
pub fn name_class(snapshot: &ClusterSnapshot, node: Node) -> Option<String> {
    let mut brokers = snapshot.brokers.iter();
    let colour = brokers.position(|it| Node::Broker(it.id) == node)? % BROKER_COLOUR_COUNT + 1;
    snapshot
        .has_record_row(node)
        .then(|| format!("rec-broker-{colour}"))
}

pub fn link_class(state: LinkState) -> &'static str {
    match state {
        LinkState::Open | LinkState::Unresponsive => "cl-open",
        LinkState::Slow => "cl-slow",
        LinkState::Paused => "cl-paused",
        LinkState::Broken => "cl-broken",
    }
}

/// The label of a connection, such as "fetch", "✕ fetch" (broken) or "stalled".
pub fn link_label(text: &Text, link: &Link) -> String {
    let request = match link.from {
        Node::Producer => say!(text, ClusterWrite),
        Node::Consumer => say!(text, ClusterReadFlow),
        _ => say!(text, ClusterFetchFlow),
    };
    match link.state {
        LinkState::Open => request,
        LinkState::Slow => say!(text, ClusterSlowFlow),
        LinkState::Paused => say!(text, ClusterPausedFlow),
        LinkState::Unresponsive => say!(text, ClusterUnresponsiveFlow),
        LinkState::Broken => format!("✕ {request}"),
    }
}

/// The countdown drawn on `node`, such as "session expires in 4.5 s". An overdue one names the
/// periodic check that it waits for. On the controller, the label also names the broker.
pub fn timer_label(text: &Text, timer: Timer, node: Node, now: Millis) -> Label {
    // Always show one decimal, so that the label's width does not change on every tick of the
    // countdown.
    let tenths = timer.deadline.since(now).0.div_ceil(100);
    let time = format!("{}.{}\u{a0}s", tenths / 10, tenths % 10);

    let state = match (timer.kind, tenths) {
        (TimerKind::Session, 0) => say!(text, ClusterSessionExpired),
        (TimerKind::Session, _) => say!(text, ClusterSessionLeft, time),
        (TimerKind::Lag, 0) => say!(text, ClusterLagExpired),
        (TimerKind::Lag, _) => say!(text, ClusterLagLeft, time),
    };
    Tone::Offline.label(match node {
        Node::Controller => say!(text, ClusterOfBroker, broker = timer.broker, state),
        _ => state,
    })
}

pub fn status_and_timer_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Vec<Label> {
    let mut labels = status_labels(text, snapshot, node, parts);
    let running = snapshot.timer_shown_on(node, parts);
    labels.extend(running.map(|running| timer_label(text, running, node, snapshot.at)));
    labels
}

/// Describes the whole cluster view for screen readers.
pub fn describe_cluster(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> String {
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

    let mut sentences = Vec::new();
    if parts.tree {
        let labels = topic_labels(text, snapshot);
        sentences.push(sentence(say!(text, ClusterTopic), labels, None));
    }
    for node in snapshot.rows(parts) {
        let mut labels = role_labels(text, snapshot, node, parts);
        labels.extend(status_and_timer_labels(text, snapshot, node, parts));
        let log = words::describe(text, snapshot, node, parts).or_else(|| {
            let replica = snapshot.replica(node).filter(|replica| replica.has_log())?;
            Some(describe_log(text, replica, parts))
        });
        sentences.push(sentence(name(text, node), labels, log));
    }
    text.sentences(sentences)
}

fn isr(text: &Text, members: impl Iterator<Item = BrokerId>) -> String {
    let mut members = members.peekable();
    match members.peek() {
        None => say!(text, ClusterIsrEmpty),
        Some(_) => format!("ISR {}", broker_set(text, members)),
    }
}

/// Formats the last four ranges of records, such as "m1–m3, m5".
fn records(text: &Text, ranges: &[Records]) -> String {
    let skipped = ranges.len().saturating_sub(4);
    let mut names = Vec::new();
    if skipped > 0 {
        names.push("…".to_owned());
    }
    names.extend(ranges[skipped..].iter().map(|range| match range.first {
        Some(first) => record_range(first, range.count),
        None => {
            let from = range.offset.unwrap_or_default();
            offset_names(text, from..from.plus(range.count))
        }
    }));
    names.join(", ")
}
