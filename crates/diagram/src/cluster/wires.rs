//! Lays out the connections in the gutter beside the nodes, so that no two of them share a line or
//! an arrowhead.

use std::cmp::Reverse;

use highwater_core::kafka::message::Node;

use super::network::Link;
use super::snapshot::Row;

/// The number of attachment points (ports) that a node reserves for the start and the label of its
/// own connection.
const OWN_PORTS: usize = 2;

/// A connection with its place in the gutter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wire {
    pub link: Link,
    /// The indices of the rows of the sender and of the receiver.
    pub rows: [usize; 2],
    /// The position of the vertical part, from 0 at the gutter's outer edge.
    pub track: usize,
    /// The number of tracks in use between this wire and the nodes.
    pub depth: usize,
    /// The position of the arrowhead on the receiver, from 0 at the top.
    pub port: usize,
}

impl Wire {
    pub fn points_up(&self) -> bool {
        self.receiver_row() < self.sender_row()
    }

    fn sender_row(&self) -> usize {
        self.rows[0]
    }

    fn receiver_row(&self) -> usize {
        self.rows[1]
    }

    /// Whether the wire joins the two nodes, in either direction.
    pub fn joins(&self, a: Node, b: Node) -> bool {
        [(a, b), (b, a)].contains(&(self.link.from, self.link.to))
    }

    /// The rows of the wire's ends, starting with that of `node`.
    pub fn rows_from(&self, node: Node) -> [usize; 2] {
        let [from, to] = self.rows;
        if node == self.link.from {
            [from, to]
        } else {
            [to, from]
        }
    }

    fn top_and_bottom(&self) -> (usize, usize) {
        let [from, to] = self.rows;
        (from.min(to), from.max(to))
    }

    /// Whether the two wires would overlap on one track. Wires that reach a node from opposite
    /// sides do not.
    fn overlaps(&self, other: &Wire) -> bool {
        let (top, bottom) = self.top_and_bottom();
        let (other_top, other_bottom) = other.top_and_bottom();
        let (start, end) = (top.max(other_top), bottom.min(other_bottom));
        start < end || (start == end && self.link.to != other.link.to)
    }
}

/// Returns a wire for each of `links` that joins two of `rows`. Shorter wires run nearer to the
/// nodes.
pub fn wires(links: &[Link], rows: &[Row]) -> Vec<Wire> {
    let row = |node: Node| rows.iter().position(|row| *row == Row::Node(node));
    let mut wires: Vec<_> = links
        .iter()
        .filter_map(|link| {
            Some(Wire {
                link: *link,
                rows: [row(link.from)?, row(link.to)?],
                track: 0,
                depth: 0,
                port: 0,
            })
        })
        .collect();

    // Each wire runs just outside all the shorter ones that it overlaps.
    wires.sort_by_cached_key(|wire| wire.sender_row().abs_diff(wire.receiver_row()));
    for index in 0..wires.len() {
        let inside = wires[..index].iter().filter(|w| w.overlaps(&wires[index]));
        wires[index].depth = inside.map(|wire| wire.depth + 1).max().unwrap_or(0);
    }
    let deepest = wires.iter().map(|wire| wire.depth).max().unwrap_or(0);

    // In this order of arrowheads, the wires into one node do not cross.
    let order = |wire: &Wire| (wire.points_up(), Reverse(wire.sender_row()));
    let place = |wire: &Wire| {
        let receiver = wire.link.to;
        let is_above = |other: &&Wire| other.link.to == receiver && order(other) < order(wire);
        let sends = wires.iter().any(|other| other.link.from == receiver);
        Wire {
            track: deepest - wire.depth,
            port: wires.iter().filter(is_above).count() + if sends { OWN_PORTS } else { 0 },
            ..*wire
        }
    };
    wires.iter().map(place).collect()
}
