//! Serializes a [`ClusterSnapshot`] to SVG. Lengths are whole pixels; the classes are in
//! `style/cluster-svg.css`.
//!
//! Each node is a box (a *card*) with labels in rounded *pills*. Connections are *wires* in the
//! *gutter* left of the cards, and attach to a card at its *port*. A *pitch* is the distance from
//! the start of one repeated element to the start of the next.

mod log;
mod records;
mod tree;

use std::fmt::Write;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Script;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Text, say};
use highwater_summary::RunIndex;

use super::labels::{self, Label, Tone};
use super::network::FlightState;
use super::snapshot::{COLUMNS, ClusterSnapshot, LogStyle, Replica, Row};
use super::wires::wires;
use crate::part::{FigurePart, Parts};
use crate::picture::{Figure, Font, draw_legend};
use crate::svg::escape;

const PADDING: i32 = 10;
const LINE_HEIGHT: i32 = 22;
/// The width of the margin beside the nodes, in which connections and in-flight messages are drawn.
const GUTTER_WIDTH: i32 = 80;
/// The gap in px below each node's box, and between a zone's border and its brokers' boxes.
const BOX_GAP: i32 = 6;
/// The distance from the top of a node's box to the point where its connection lines attach.
const CONNECTION_Y_OFFSET: i32 = 18;
/// The distance between neighbouring wires in the gutter, and between neighbouring arrowheads.
const WIRE_PITCH: i32 = 9;
/// The fill of an unresponsive broker's box.
const HATCH_PATTERN: &str = r#"<defs><pattern id="hw-hatch-silent" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="cl-hatch" d="M0 0h3v9h-3z"/></pattern></defs>"#;

/// Draws the cluster at `instant`, and returns the figure and its description for screen readers.
/// If `shows_messages` is false, messages in transit are hidden, but messages that a fault holds
/// back are still drawn.
pub fn draw_cluster(
    text: &Text,
    script: &Script,
    run: &Run,
    instant: Instant,
    parts: Parts,
    shows_messages: bool,
    width: u32,
) -> (Figure, String) {
    let (left, right) = card_edges(parts, width);
    let narrowest_card = if parts.tree { right / 2 } else { right - left };
    let columns = COLUMNS.min(narrowest_card as u64 / min_cell_pitch(run));
    let style = LogStyle::Cells(columns);
    let snapshot = ClusterSnapshot::with_zones(script, run, &RunIndex::new(run), instant, style);
    draw_snapshot(text, snapshot, parts, shows_messages, width)
}

/// Like [`draw_cluster`], for any snapshot, such as one with record rows.
pub fn draw_snapshot(
    text: &Text,
    mut snapshot: ClusterSnapshot,
    parts: Parts,
    shows_messages: bool,
    width: u32,
) -> (Figure, String) {
    let (left, right) = card_edges(parts, width);
    if !shows_messages {
        snapshot.keep_only_held_messages();
    }

    let mut canvas = Canvas {
        text,
        snapshot: &snapshot,
        parts,
        left,
        right,
        out: String::new(),
    };
    if snapshot.brokers.iter().any(Replica::is_unresponsive) {
        canvas.out.push_str(HATCH_PATTERN);
    }
    let y = if parts.tree {
        canvas.draw_tree(1)
    } else {
        canvas.draw_rows(1)
    };

    let mut figure = Figure {
        markup: canvas.out,
        width: right.unsigned_abs(),
        height: y.unsigned_abs(),
    };
    if parts.has(FigurePart::Legend) {
        let entries = labels::legend_entries(text, &snapshot, parts);
        figure.place(&draw_legend(&entries, figure.width), 0, figure.height);
    }
    (figure, labels::describe_cluster(text, &snapshot, parts))
}

/// The x coordinates of the cards' left and right edges.
fn card_edges(parts: Parts, width: u32) -> (i32, i32) {
    let right = width.clamp(280, 4000) as i32;
    if parts.has(FigurePart::Messages) {
        (GUTTER_WIDTH.min(right / 4), right)
    } else {
        (0, right)
    }
}

/// The least width of a log cell, which is greater if the run has names from "m10" on.
fn min_cell_pitch(run: &Run) -> u64 {
    let has_long_names = run.events.iter().any(|event| match event.kind {
        EventKind::ProduceCalled {
            first_record,
            count,
            ..
        } => first_record + count > 10,
        _ => false,
    });
    if has_long_names { 44 } else { 38 }
}

fn text_width(size: u32, words: &str) -> i32 {
    Font { size, bold: true }.width(words) as i32
}

fn pill_width(label: &Label) -> i32 {
    text_width(11, &label.text) + 14
}

struct Canvas<'a> {
    text: &'a Text,
    snapshot: &'a ClusterSnapshot,
    parts: Parts,
    /// The x coordinate of the left edge of the nodes' boxes.
    left: i32,
    /// The x coordinate of their right edge.
    right: i32,
    out: String,
}

impl Canvas<'_> {
    /// Draws a row for each node, grouped by zone, and the connections if messages are shown.
    /// Returns the bottom edge.
    fn draw_rows(&mut self, mut y: i32) -> i32 {
        let snapshot = self.snapshot;
        let mut ports = Vec::new();
        let zone_of = |row: &Row| match *row {
            Row::Zone(index) => Some(index),
            Row::Node(node) => snapshot.zones.index_of(node),
        };
        let rows = snapshot.rows_grouped_by_zone(self.parts);

        for group in rows.chunk_by(|a, b| zone_of(a) == zone_of(b)) {
            let start = self.out.len();
            let top = y;
            let is_zone = zone_of(&group[0]).is_some();
            let inset = if is_zone { BOX_GAP } else { 0 };

            (self.left, self.right) = (self.left + inset, self.right - inset);
            for row in group {
                ports.push(y + CONNECTION_Y_OFFSET);
                y = match *row {
                    Row::Zone(index) => self.draw_zone_heading(index, y + inset),
                    Row::Node(node) => self.draw_node_card(node, y) + BOX_GAP,
                };
            }
            (self.left, self.right) = (self.left - inset, self.right + inset);

            if is_zone {
                self.insert_background(start, "cl-zone", top, y);
                y += BOX_GAP;
            }
        }

        if self.parts.has(FigurePart::Messages) {
            self.draw_wires(&rows, &ports);
            y = self.draw_messages(&rows, &ports, y);
        }
        y
    }

    /// Draws the heading of a zone and returns its bottom edge.
    fn draw_zone_heading(&mut self, index: usize, top: i32) -> i32 {
        let name = labels::zone_name(self.text, self.snapshot, index);
        self.write_text("cl-name", self.left + 4, top + 14, &name);
        let after_name = self.left + PADDING + text_width(14, &name);
        let zone = &self.snapshot.zones.all[index];
        let voters = labels::zone_voter_labels(self.text, zone, self.parts);
        self.draw_pills(&voters, after_name, top)
    }

    /// Draws a node's box, with its labels and log, and returns its bottom edge.
    fn draw_node_card(&mut self, node: Node, top: i32) -> i32 {
        let Canvas {
            text,
            snapshot,
            parts,
            left,
            ..
        } = *self;
        let start = self.out.len();
        let name = labels::name(text, node);
        let class = match labels::name_class(snapshot, node) {
            Some(colour) => format!("cl-name {colour}"),
            None => "cl-name".to_owned(),
        };
        self.write_text(&class, left + PADDING, top + CONNECTION_Y_OFFSET + 4, &name);

        let after_name = left + 2 * PADDING + text_width(14, &name);
        let roles = labels::role_labels(text, snapshot, node, parts);
        let status = labels::status_and_timer_labels(text, snapshot, node, parts);
        let (x, line_bottom) = self.flow_pills(&[roles, status].concat(), after_name, top + 8);
        let mut bottom = line_bottom + 4;
        if let Some(row_bottom) = self.draw_record_row(node, x + 4, line_bottom) {
            bottom = row_bottom + 4;
        } else if let Some(replica) = snapshot.replica(node).filter(|replica| replica.has_log()) {
            bottom = self.draw_log(replica, bottom) + 4;
        }

        self.insert_background(
            start,
            labels::card_class(snapshot, node, self.parts),
            top,
            bottom,
        );
        bottom
    }

    /// Draws a box behind everything written to `self.out` since byte `start`. The box cannot be
    /// written first, because its height depends on that content.
    fn insert_background(&mut self, start: usize, class: &str, top: i32, bottom: i32) {
        let content = self.out.split_off(start);
        self.rect(
            class,
            [self.left, top, self.right - self.left, bottom - top],
            8,
        );
        self.out.push_str(&content);
    }

    /// Draws the connections. `ports` holds the y at which the first wire attaches to each of
    /// `rows`.
    fn draw_wires(&mut self, rows: &[Row], ports: &[i32]) {
        let left = self.left;
        for wire in wires(&self.snapshot.links, rows) {
            let [sender_row, receiver_row] = wire.rows;
            let from = ports[sender_row];
            let to = ports[receiver_row] + wire.port as i32 * WIRE_PITCH;
            let (top, bottom) = (from.min(to), from.max(to));
            let corner = 12 + wire.track as i32 * WIRE_PITCH;
            let _ = write!(
                self.out,
                r#"<path class="cl-wire {}" d="M{left} {top}H{corner}q-8 0 -8 8V{}q0 8 8 8H{left}"/><path class="cl-arrow" d="M{left} {to}l-8 -4v8z"/>"#,
                labels::link_class(wire.link.state),
                bottom - 8
            );

            let label = labels::link_label(self.text, &wire.link);
            let y = if from < to { from - 5 } else { from + 14 };
            self.write_text("cl-flow", left - 3 - text_width(11, &label) / 2, y, &label);
        }
    }

    /// Draws each message in a row of its own from `y` on, and one that travels also as a dot on
    /// its wire. Returns the bottom edge.
    fn draw_messages(&mut self, rows: &[Row], ports: &[i32], mut y: i32) -> i32 {
        let Canvas { text, snapshot, .. } = *self;
        let wires = wires(&snapshot.links, rows);
        for flight in snapshot.shown_flights(self.parts) {
            let (from, to) = (flight.message.from, flight.message.to);
            if let Some(wire) = wires.iter().find(|wire| wire.joins(from, to))
                && flight.state != FlightState::Held
            {
                let [start, end] = wire.rows_from(from).map(|row| ports[row]);
                let along = f64::from(end - start) * flight.progress(snapshot.at, None);
                let x = wire.track as i32 * WIRE_PITCH;
                self.rect("mark mark-strong", [x, start + along as i32 - 4, 8, 8], 4);
            }

            let route = Tone::Quiet.label(say!(text, ClusterRoute, from, to));
            let message = labels::in_flight_message_label(text, &flight, self.parts);
            y = self.draw_pills(&[route, message], self.left, y);
        }
        y
    }

    /// Draws labels in a row that wraps, and returns its bottom edge.
    fn draw_pills(&mut self, labels: &[Label], x: i32, y: i32) -> i32 {
        self.flow_pills(labels, x, y).1
    }

    /// Like [`Canvas::draw_pills`], but first returns the x at which the last line can continue.
    fn flow_pills(&mut self, labels: &[Label], mut x: i32, mut y: i32) -> (i32, i32) {
        for label in labels {
            if x > self.left + PADDING && x + pill_width(label) > self.right - PADDING {
                (x, y) = (self.left + PADDING, y + LINE_HEIGHT);
            }
            self.draw_pill(label, x, y);
            x += pill_width(label) + 4;
        }
        (x, y + LINE_HEIGHT)
    }

    fn draw_pill(&mut self, label: &Label, x: i32, y: i32) {
        let width = pill_width(label);
        let class = label.tone.class();
        self.rect(class, [x, y, width, 18], 9);
        self.write_text(
            &format!("{class} cl-label"),
            x + width / 2,
            y + 13,
            &label.text,
        );
    }

    fn rect(&mut self, class: &str, [x, y, width, height]: [i32; 4], radius: i32) {
        let _ = write!(
            self.out,
            r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}"/>"#
        );
    }

    fn write_text(&mut self, class: &str, x: i32, y: i32, words: &str) {
        let _ = write!(self.out, r#"<text class="{class}" x="{x}" y="{y}">"#);
        escape(&mut self.out, words);
        self.out.push_str("</text>");
    }
}
