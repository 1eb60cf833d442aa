//! The cluster as a tree: the producer and the topic's settings above the leader, and the followers
//! below it.

use highwater_core::kafka::message::Node;
use highwater_i18n::{Text, say};

use super::{ClusterSnapshot, LinkState, labels};
use crate::part::{FigurePart, Parts};

/// A box in the cluster view's tree layout, with the arrow that connects it to the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeBox {
    /// The node in the box, or `None` for the box of the topic's settings.
    pub node: Option<Node>,
    /// The state and label of the arrow from this box to the leader. `None` if there is no such
    /// connection.
    pub arrow: Option<(LinkState, String)>,
}

/// Returns the tree's three levels: the boxes above the leader, the leader, and the followers.
/// Without a leader, the first replica takes the middle level and there are no arrows.
pub fn tree_levels(text: &Text, snapshot: &ClusterSnapshot, parts: Parts) -> [Vec<TreeBox>; 3] {
    let leader = snapshot.partition.leader.map(Node::Broker);
    let branch = |node: Node| {
        let mut links = snapshot.links.iter();
        let link = links.find(|link| link.from == node && Some(link.to) == leader);
        TreeBox {
            node: Some(node),
            arrow: link.map(|link| (link.state, labels::link_label(text, link))),
        }
    };

    let topic = TreeBox {
        node: None,
        arrow: leader.map(|_| (LinkState::Open, say!(text, ClusterApplies))),
    };
    let producer = parts
        .has(FigurePart::Producer)
        .then(|| branch(Node::Producer));

    let mut brokers = snapshot.rows(parts);
    brokers.retain(|node| matches!(node, Node::Broker(_)));
    brokers.sort_by_cached_key(|node| Some(*node) != leader);
    let mut brokers = brokers.into_iter().map(branch);

    [
        producer.into_iter().chain([topic]).collect(),
        brokers.next().into_iter().collect(),
        brokers.collect(),
    ]
}
