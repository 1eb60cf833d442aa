//! The state that a node's card and its line on the stage share.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{Replica, labels};
use highwater_lab::controls::ControlSet;
use leptos::prelude::*;

use super::ClusterOverrides;
use super::board::Board;
use crate::i18n::use_text;

pub struct NodeState {
    pub name: String,
    /// The `data-node` of the node's element.
    pub kind: &'static str,
    pub controls: Memo<ControlSet>,
    pub is_leader: Memo<bool>,
    pub has_log: Memo<bool>,
    pub has_record_row: Memo<bool>,
}

impl NodeState {
    pub fn new(board: Board, node: Node) -> NodeState {
        let text = use_text();
        let overrides = use_context::<ClusterOverrides>().unwrap_or_default();
        NodeState {
            name: match overrides.producer_name {
                Some(name) if node == Node::Producer => name,
                _ => labels::name(text, node),
            },
            kind: match node {
                Node::Producer => "producer",
                Node::Broker(_) => "broker",
                Node::Consumer => "consumer",
                Node::Controller => "controller",
            },
            controls: board.select(move |it, _| board.controls.get().node_controls(text, it, node)),
            is_leader: board
                .select(move |it, _| it.partition.leader.map(Node::Broker) == Some(node)),
            has_log: board.select(move |it, _| it.replica(node).is_some_and(Replica::has_log)),
            has_record_row: board.select(move |it, _| it.has_record_row(node)),
        }
    }
}
