//! The vertical lines (lanes) of the sequence diagram, one for each node. A broker's line is thick while the broker is
//! the leader, and dotted while it is down.

use highwater_core::kafka::map::Set;
use highwater_core::kafka::message::Node;

use crate::clock::Clock;
use crate::svg::{Tenths, px};
use crate::timeline::{self, Fault, SpanKind};
use crate::view::Source;

/// The height of the row of node names above the sequence diagram.
pub const HEADING_HEIGHT: Tenths = px(32);
const REPLICA_COLOURS: [&str; 5] = ["r1", "r2", "r3", "r4", "r5"];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lane {
    pub node: Node,
    pub x: Tenths,
    /// The CSS class of the lane's colour.
    pub colour: &'static str,
    /// The y ranges of the periods in which the broker is down.
    pub down: Vec<(Tenths, Tenths)>,
    /// The y ranges of the periods in which the broker is the leader.
    pub leads: Vec<(Tenths, Tenths)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lanes {
    /// The vertical line of each node, from left to right.
    pub list: Vec<Lane>,
    pub left: Tenths,
    pub right: Tenths,
}

impl Lanes {
    /// Lays out a vertical line for each replica, and for every other node that sends or receives a message.
    pub fn new(source: &Source<'_>, clock: &Clock, left: Tenths, right: Tenths) -> Lanes {
        let ends = source
            .run
            .messages
            .iter()
            .flat_map(|record| [record.message.from, record.message.to]);
        let mut active = Set::new();
        active.extend(ends);
        let replicas: Vec<Node> = source
            .timeline
            .brokers
            .iter()
            .copied()
            .map(Node::Broker)
            .collect();
        let mut nodes = vec![Node::Producer];
        nodes.extend(&replicas);
        nodes.extend(
            active
                .iter()
                .filter(|node| matches!(node, Node::Broker(_)) && !replicas.contains(node)),
        );
        nodes.extend([Node::Consumer, Node::Controller]);
        nodes.retain(|node| active.contains(node) || replicas.contains(node));

        let width = (right - left) / nodes.len().max(1) as i32;
        let lane = |(node, index): (Node, i32)| {
            let ranges = |kind| {
                let spans = source.timeline.spans.iter();
                spans
                    .filter(|span| span.kind == kind && matches!(span.lane, timeline::Lane::Broker(id) if Node::Broker(id) == node))
                    .map(|span| (clock.y(span.start), span.end.map_or(Tenths::MAX, |end| clock.y(end))))
                    .collect()
            };
            let replica = replicas.iter().position(|replica| *replica == node);
            Lane {
                node,
                x: left + width * index + width / 2,
                colour: replica.map_or("bare", |index| {
                    REPLICA_COLOURS[index % REPLICA_COLOURS.len()]
                }),
                down: ranges(SpanKind::Fault(Fault::Down)),
                leads: ranges(SpanKind::Leader),
            }
        };
        Lanes {
            list: nodes.into_iter().zip(0..).map(lane).collect(),
            left,
            right,
        }
    }

    pub fn lane(&self, node: Node) -> Option<&Lane> {
        self.list.iter().find(|lane| lane.node == node)
    }
}
