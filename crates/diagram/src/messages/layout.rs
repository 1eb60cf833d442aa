//! Positions the rows and the nodes' vertical lines (lanes).

use highwater_core::kafka::ids::{BrokerId, MessageId, Millis};
use highwater_core::kafka::message::Node;
use highwater_core::sim::Instant;
use highwater_i18n::{Arg, Text, arg, say};

use super::changes::Roles;
use super::idle::MessageIndex;
use super::rows::{Arrow, Kind, Row, rows};
use crate::clock::Clock;
use crate::cluster::labels;
use crate::figure::{Font, wrap};
use crate::part::Parts;
use crate::view::Source;

/// The font of notes and times. At 12 px, it stays legible when a phone scales the picture down.
pub(super) const FONT: Font = Font {
    size: 12,
    bold: false,
};
/// The font of messages and headings.
pub(super) const BOLD: Font = Font { bold: true, ..FONT };
pub(super) const LINE: u32 = 15;
/// The space to the left and to the right of a label.
pub(super) const PADDING: u32 = 5;
/// The number of messages that the description for screen readers lists.
const DESCRIBED: usize = 20;

/// The options that decide which messages a sequence diagram draws, and how wide it is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The available width in px. The diagram is at least 240 px wide.
    pub width: u32,
    /// Whether idle polling, heartbeats and repeated failures are drawn too.
    pub idle: bool,
    /// The selected record. Messages that carry it are emphasized.
    pub record: Option<u64>,
    /// The time range to draw (inclusive), or `None` for the whole run.
    pub range: Option<(Millis, Millis)>,
    /// Messages that arrive or are lost after this instant are not drawn.
    pub until: Option<Instant>,
    /// The visible parts. A hidden producer, consumer or controller also hides its messages.
    pub parts: Parts,
}

#[derive(Clone, Debug)]
pub(super) struct Lane {
    pub node: Node,
    pub name: String,
    pub x: u32,
}

/// The laid-out sequence diagram of a run's messages.
#[derive(Clone, Debug)]
pub struct Diagram {
    /// The rows, from top to bottom.
    pub rows: Vec<Row>,
    /// The width of the whole diagram in px, including the column of times.
    pub width: u32,
    /// Whether any idle message in the range is left out.
    pub omits_idle: bool,
    pub(super) lanes: Vec<Lane>,
    /// The distance in px between the vertical lines of two neighbouring nodes.
    pub(super) pitch: u32,
    /// The width of the column of times.
    pub(super) gutter: u32,
    /// The brokers' roles before the first row, and the label of each, such as "leader".
    pub(super) start: (Roles, Vec<(BrokerId, String)>),
}

impl Diagram {
    /// The height of the replicas' initial roles, above the first row.
    pub(super) const TOP: u32 = 26;

    /// Lays out a run's messages. `clock` tells which idle periods the user has expanded.
    pub fn new(
        text: &Text,
        source: &Source<'_>,
        index: &MessageIndex,
        clock: &Clock,
        layout: Layout,
    ) -> Diagram {
        let (roles, rows, omits_idle) = rows(text, source, index, clock, layout);
        let width = layout.width.clamp(240, 10_000);
        let times = rows.iter().map(|row| FONT.width(&arg::millis(row.at)));
        let gutter = times.max().unwrap_or(0) + PADDING;
        let replicas = &source.timeline.brokers;
        let nodes = nodes(replicas, &rows);
        let pitch = (width - gutter) / nodes.len().max(1) as u32;
        let lanes = nodes.into_iter().zip(0..).map(|(node, place)| {
            let name = labels::name(text, node);
            let name = match node {
                Node::Broker(id) if BOLD.width(&name) > pitch => id.to_string(),
                _ => name,
            };
            Lane {
                node,
                name,
                x: gutter + pitch * place + pitch / 2,
            }
        });
        let follower = Some(say!(text, MessagesFollower))
            .filter(|word| FONT.width(word) + 2 * PADDING < pitch);
        let role = |&id: &BrokerId| match roles.leaders.contains(id) {
            true => Some((id, say!(text, ClusterLeader))),
            false => follower
                .clone()
                .filter(|_| !roles.down.contains(id))
                .map(|word| (id, word)),
        };
        let words = replicas.iter().filter_map(role).collect();
        let start = (roles, words);
        let mut diagram = Diagram {
            rows: Vec::new(),
            width,
            omits_idle,
            lanes: lanes.collect(),
            pitch,
            gutter,
            start,
        };
        for row in rows {
            let spacing = match row.kind {
                Kind::Message(_) => 12,
                Kind::Note(_) => 7,
                Kind::Step | Kind::Pause(_) => 15,
            };
            let top = diagram.height();
            let bottom = top + diagram.lines(&row).len() as u32 * LINE + spacing;
            diagram.rows.push(Row { top, bottom, ..row });
        }
        diagram
    }

    /// The height of the rows, without the heading.
    pub fn height(&self) -> u32 {
        self.rows.last().map_or(Diagram::TOP, |row| row.bottom)
    }

    /// The rows that reach into the range from `top` to `bottom`.
    pub fn visible(&self, top: u32, bottom: u32) -> &[Row] {
        let rest = &self.rows[self.rows.partition_point(|row| row.bottom <= top)..];
        &rest[..rest.partition_point(|row| row.top < bottom)]
    }

    /// The y at which the playhead is drawn once `events` events have happened.
    pub fn y_after(&self, events: usize) -> u32 {
        let past = self
            .rows
            .partition_point(|row| (row.event.0 as usize) < events);
        self.rows.get(past).map_or(self.height(), |row| row.top)
    }

    /// The arrows, from top to bottom.
    pub fn arrows(&self) -> impl DoubleEndedIterator<Item = &Arrow> + Clone {
        self.rows.iter().filter_map(Row::arrow)
    }

    /// The row of a message, if it is drawn.
    pub fn row(&self, id: MessageId) -> Option<&Row> {
        self.rows
            .iter()
            .find(|row| row.arrow().is_some_and(|arrow| arrow.message == id))
    }

    /// Lists the names of the diagram's nodes.
    pub fn nodes(&self, text: &Text) -> String {
        let names = self
            .lanes
            .iter()
            .map(|lane| Arg::from(&lane.node).write(text));
        arg::list(text, names.collect())
    }

    /// Describes the diagram and its first messages for screen readers.
    pub fn describe(&self, text: &Text) -> String {
        let about = say!(
            text,
            MessagesInWords,
            n = self.arrows().count(),
            lanes = self.nodes(text)
        );
        let messages = self.rows.iter().filter_map(|row| {
            let arrow = row.arrow()?;
            let route = say!(text, MessageRoute, from = arrow.from, to = arrow.to);
            let sentence = say!(text, TimelineDetail, a = route, b = row.label.as_str());
            Some(say!(text, FullStop, sentence))
        });
        text.sentences([about].into_iter().chain(messages.take(DESCRIBED)))
    }

    pub(super) fn x(&self, node: Node) -> u32 {
        let lane = self.lanes.iter().find(|lane| lane.node == node);
        lane.map_or(self.gutter, |lane| lane.x)
    }

    /// Breaks a row's label into lines.
    pub(super) fn lines<'a>(&self, row: &'a Row) -> Vec<&'a str> {
        let room = self.width - self.gutter - 2 * PADDING;
        // Wrap only a label that does not fit. Wrapping every label of a long run would be slow.
        match row.font().width(&row.label) <= room {
            true => vec![&row.label],
            false => wrap(&row.label, row.font(), 0, room),
        }
    }
}

impl Row {
    pub(super) fn font(&self) -> Font {
        match self.kind {
            Kind::Message(_) | Kind::Step => BOLD,
            Kind::Note(_) | Kind::Pause(_) => FONT,
        }
    }
}

/// Returns the nodes that get a vertical line, from left to right: every replica, and any other node that appears in a
/// row.
fn nodes(replicas: &[BrokerId], rows: &[Row]) -> Vec<Node> {
    let mut nodes: Vec<Node> = replicas.iter().copied().map(Node::Broker).collect();
    for row in rows {
        let involved = match row.kind {
            Kind::Message(arrow) => [arrow.from, arrow.to],
            Kind::Note(broker) => [Node::Broker(broker); 2],
            Kind::Step | Kind::Pause(_) => continue,
        };
        for node in involved {
            let order = |node: &Node| match node {
                Node::Producer => 0,
                Node::Broker(_) => 1,
                Node::Consumer => 2,
                Node::Controller => 3,
            };
            if !nodes.contains(&node) {
                nodes.insert(
                    nodes.partition_point(|other| order(other) <= order(&node)),
                    node,
                );
            }
        }
    }
    nodes
}
