//! The labels for a node's roles and current state.

mod broker;
mod clients;
mod controller;

use highwater_core::kafka::message::Node;
use highwater_i18n::{Text, say};

use self::broker::{broker_role_labels, broker_status_labels};
use self::clients::{consumer_status_labels, is_consumer_masked};
use self::controller::{controller_status_labels, isr_and_elr_labels};
use super::{Label, MASKED, Tone};
use crate::cluster::ClusterSnapshot;
use crate::part::{Mask, Parts};

pub use broker::reported_leo_label;
pub use clients::send_labels;
pub use controller::zone_voter_labels;

/// The labels next to a node's name: a broker's roles, the controller's ISR and ELR, or the
/// consumer's settings.
pub fn role_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Vec<Label> {
    match node {
        Node::Broker(id) => broker_role_labels(text, snapshot, id, parts),
        Node::Controller => isr_and_elr_labels(text, snapshot, parts),
        Node::Consumer => {
            let mut labels = Vec::new();
            let name = &snapshot.consumer.rack;
            if !name.is_empty() {
                labels.push(Tone::Quiet.label(say!(text, ClusterRack, name)));
            }
            if snapshot.reads_committed {
                labels.push(Tone::Quiet.label("read_committed").term("lso"));
            }
            labels
        }
        Node::Producer => Vec::new(),
    }
}

/// Labels for a node's current state, such as a broker's faults, the producer's sends or the
/// consumer's reads.
pub fn status_labels(
    text: &Text,
    snapshot: &ClusterSnapshot,
    node: Node,
    parts: Parts,
) -> Vec<Label> {
    match node {
        Node::Producer | Node::Consumer if snapshot.has_record_row(node) => Vec::new(),
        Node::Producer => send_labels(text, snapshot, parts, &|_| None),
        Node::Consumer if is_consumer_masked(snapshot, parts) => vec![Tone::Quiet.label(MASKED)],
        Node::Controller if parts.masks(Mask::Controller) => {
            vec![masked(Tone::Quiet, &say!(text, ClusterLeader), "leader")]
        }
        Node::Consumer => consumer_status_labels(text, snapshot, parts),
        Node::Controller => controller_status_labels(text, snapshot, parts),
        Node::Broker(_) => snapshot.replica(node).map_or_else(Vec::new, |replica| {
            broker_status_labels(text, snapshot, replica, parts)
        }),
    }
}

/// Labels for the topic's replication factor and `min.insync.replicas`.
pub fn topic_labels(text: &Text, snapshot: &ClusterSnapshot) -> Vec<Label> {
    let replicas = say!(text, ClusterReplicas, n = snapshot.partition.replicas.len());
    let min_isr = say!(text, ClusterMinIsr, n = snapshot.min_isr);
    vec![
        Tone::Info.label(replicas).term("replica"),
        Tone::Info.label(min_isr),
    ]
}

/// A label such as "ISR ?".
fn masked(tone: Tone, name: &str, term: &'static str) -> Label {
    tone.label(format!("{name} {MASKED}")).term(term)
}
