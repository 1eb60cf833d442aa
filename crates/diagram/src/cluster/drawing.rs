//! Serializes a [`ClusterSnapshot`] to SVG. Lengths are whole pixels; the classes are in `style/cluster-svg.css`.

mod tree;

use std::fmt::Write;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Script;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Text, say};

use super::labels::{self, Label};
use super::snapshot::{COLUMNS, ClusterSnapshot, Replica, Row};
use super::zones::Zone;
use crate::part::{FigurePart, Parts};
use crate::picture::{Figure, Font, draw_legend};
use crate::svg::escape;

const PADDING: i32 = 10;
const LINE_HEIGHT: i32 = 22;
const CELL_HEIGHT: i32 = 36;
/// The line height of the "HW 2" and "LEO 3" labels beside a log.
const OFFSET_LABEL_HEIGHT: i32 = 14;
/// The width of the margin beside the nodes, in which connections and in-flight messages are drawn.
const GUTTER_WIDTH: i32 = 72;
/// The maximum width of a log cell, including its margins.
const MAX_CELL_PITCH: i32 = 58;
/// The gap in px below each node's box, and between a zone's border and its brokers' boxes.
const BOX_GAP: i32 = 6;
/// The distance from the top of a node's box to the point where its connection lines attach.
const CONNECTION_Y_OFFSET: i32 = 18;

/// Draws the cluster at `instant`, and returns the figure and its description for screen readers. If `shows_messages` is
/// false, messages in transit are hidden, but messages that a fault holds back are still drawn.
pub fn draw_cluster(
    text: &Text,
    script: &Script,
    run: &Run,
    instant: Instant,
    parts: Parts,
    shows_messages: bool,
    width: u32,
) -> (Figure, String) {
    let width = width.clamp(280, 4000) as i32;
    let left = if parts.has(FigurePart::Messages) {
        GUTTER_WIDTH.min(width / 4)
    } else {
        0
    };
    let has_long_names = run.events.iter().any(
        |event| matches!(event.kind, EventKind::ProduceCalled { first_record, count, .. } if first_record + count > 10),
    );
    let narrowest = if parts.tree { width / 2 } else { width - left };
    let columns = COLUMNS.min(narrowest as u64 / if has_long_names { 44 } else { 38 });
    let mut snapshot = ClusterSnapshot::with_zones(script, run, instant, columns);
    if !shows_messages {
        snapshot.keep_only_held_messages();
    }
    let mut canvas = Canvas {
        text,
        snapshot: &snapshot,
        parts,
        left,
        width,
        out: String::new(),
    };
    let y = match parts.tree {
        true => canvas.draw_tree(1),
        false => canvas.draw_rows(1),
    };
    let mut figure = Figure {
        markup: canvas.out,
        width: width.unsigned_abs(),
        height: y.unsigned_abs(),
    };
    if parts.has(FigurePart::Legend) {
        let entries = labels::legend_entries(text, &snapshot, parts);
        figure.place(&draw_legend(&entries, figure.width), 0, figure.height);
    }
    (figure, labels::describe_cluster(text, &snapshot, parts))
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
    width: i32,
    out: String,
}

impl Canvas<'_> {
    /// Draws a row for each node, grouped by zone, and the connections if messages are shown. Returns the bottom edge.
    fn draw_rows(&mut self, mut y: i32) -> i32 {
        let (snapshot, mut ports) = (self.snapshot, Vec::new());
        let zone_of = |row: &Row| match *row {
            Row::Zone(index) => Some(index),
            Row::Node(node) => snapshot.zones.index_of(node),
        };
        let rows = snapshot.rows_grouped_by_zone(self.parts);
        for group in rows.chunk_by(|a, b| zone_of(a) == zone_of(b)) {
            let (start, top, is_zone) = (self.out.len(), y, zone_of(&group[0]).is_some());
            let inset = if is_zone { BOX_GAP } else { 0 };
            (self.left, self.width) = (self.left + inset, self.width - inset);
            for row in group {
                y = match *row {
                    Row::Zone(index) => {
                        self.draw_zone_heading(&snapshot.zones.all[index], y + inset)
                    }
                    Row::Node(node) => {
                        ports.push((node, y + CONNECTION_Y_OFFSET));
                        self.draw_node_card(node, y) + BOX_GAP
                    }
                };
            }
            (self.left, self.width) = (self.left - inset, self.width + inset);
            if is_zone {
                self.insert_background(start, "cl-zone", top, y);
                y += BOX_GAP;
            }
        }
        if self.parts.has(FigurePart::Messages) {
            self.draw_network(&ports);
        }
        y
    }

    /// Draws the heading of a zone and returns its bottom edge.
    fn draw_zone_heading(&mut self, zone: &Zone, top: i32) -> i32 {
        let name = say!(self.text, ClusterZone, name = zone.name);
        self.write_text("cl-name", self.left + 4, top + 14, &name);
        let after_name = self.left + PADDING + text_width(14, &name);
        let voters = (self.parts.has(FigurePart::Controller))
            .then(|| labels::zone_voter_labels(self.text, zone));
        self.draw_pills(&voters.unwrap_or_default(), after_name, top)
    }

    /// Draws a node's box, with its labels and log, and returns its bottom edge.
    fn draw_node_card(&mut self, node: Node, top: i32) -> i32 {
        let (text, snapshot, parts, left) = (self.text, self.snapshot, self.parts, self.left);
        let start = self.out.len();
        let name = labels::name(text, node);
        self.write_text(
            "cl-name",
            left + PADDING,
            top + CONNECTION_Y_OFFSET + 4,
            &name,
        );
        let after_name = left + 2 * PADDING + text_width(14, &name);
        let roles = labels::role_labels(text, snapshot, node, parts);
        let status = labels::status_and_timer_labels(text, snapshot, node, parts);
        let mut bottom = self.draw_pills(&[roles, status].concat(), after_name, top + 8) + 4;
        let replica = snapshot.replica(node);
        if let Some(replica) = replica {
            bottom = self.draw_log(replica, bottom) + 4;
        }
        let class = match replica {
            Some(replica) if !replica.is_up() => "cl-card cl-down",
            Some(replica) if replica.leading.is_some() => "cl-card cl-leading",
            _ => "cl-card",
        };
        self.insert_background(start, class, top, bottom);
        bottom
    }

    /// Draws a box behind everything written to `self.out` since byte `start`. The box cannot be written first, because its
    /// height depends on that content.
    fn insert_background(&mut self, start: usize, class: &str, top: i32, bottom: i32) {
        let content = self.out.split_off(start);
        self.rect(
            class,
            [self.left, top, self.width - self.left, bottom - top],
            8,
        );
        self.out.push_str(&content);
    }

    /// Draws a replica's log cells and its LSO, HW and LEO lines, with their values beside the log. Returns the bottom edge.
    fn draw_log(&mut self, replica: &Replica, top: i32) -> i32 {
        let (left, marks) = (
            self.left + PADDING,
            labels::offset_marks(replica, self.parts),
        );
        let longest = self.snapshot.brokers.iter().map(|other| other.leo).max();
        let marks_width = match marks.is_empty() {
            true => 0,
            false => text_width(12, &format!("LEO {}", longest.unwrap_or_default())) + PADDING,
        };
        let columns = replica.cells.len().max(1) as i32;
        let pitch = ((self.width - PADDING - marks_width - left) / columns).min(MAX_CELL_PITCH);
        let cells = labels::cell_labels(self.text, self.snapshot, replica, self.parts);
        for (column, cell) in (0..).zip(cells) {
            let (x, middle) = (left + column * pitch, left + column * pitch + pitch / 2);
            let detail = format!("{} {}", cell.offset, cell.epoch.unwrap_or_default());
            let name_y = if detail.trim().is_empty() { 23 } else { 17 };
            self.rect(cell.class, [x + 3, top, (pitch - 6).max(1), CELL_HEIGHT], 5);
            let class = |own: &str| format!("{} {own}", cell.class);
            self.write_text(&class("cl-record"), middle, top + name_y, &cell.name);
            self.write_text(&class("cl-offset"), middle, top + 31, detail.trim_end());
        }
        let names = left + columns * pitch + 5;
        let first = top + (CELL_HEIGHT - marks.len() as i32 * OFFSET_LABEL_HEIGHT) / 2;
        // Draw the LEO line first, so that the thicker HW and LSO lines cover it.
        for (row, mark) in marks.iter().enumerate().rev() {
            let (class, y) = (
                format!("cl-{}", mark.term),
                first + row as i32 * OFFSET_LABEL_HEIGHT,
            );
            let thickness = if mark.term == "leo" { 1 } else { 3 };
            let x = left + mark.column as i32 * pitch - thickness / 2;
            self.rect(&class, [x, top - 2, thickness, CELL_HEIGHT + 4], 0);
            self.rect(&class, [names - thickness / 2, y + 1, thickness, 12], 0);
            let name = format!("{} {}", mark.name, mark.offset);
            self.write_text(&class, names + 5, y + 11, &name);
        }
        top + CELL_HEIGHT + 5
    }

    /// Draws the connections and in-flight messages. `ports` holds the y at which lines attach to each node.
    fn draw_network(&mut self, ports: &[(Node, i32)]) {
        let (text, snapshot, left) = (self.text, self.snapshot, self.left);
        let port = |node| Some(ports.iter().find(|(other, _)| *other == node)?.1);
        for link in &snapshot.links {
            if let Some((from, to)) = port(link.from).zip(port(link.to)) {
                self.draw_connection(labels::link_class(link.state), from, to);
                let arrow = format!(r#"<path class="cl-arrow" d="M{left} {to}l-8 -5v10z"/>"#);
                self.out.push_str(&arrow);
                let y = if from < to { from - 5 } else { from + 14 };
                self.write_text("cl-flow", left / 2 + 5, y, &labels::link_label(text, link));
            }
        }
        for flight in &snapshot.flights {
            if let Some((from, to)) = port(flight.message.from).zip(port(flight.message.to)) {
                self.draw_connection("cl-open", from, to);
                let mut label = labels::in_flight_message_label(text, flight, self.parts);
                label.text = format!("{} {}", if from < to { '↓' } else { '↑' }, label.text);
                let y = from + (f64::from(to - from) * flight.progress(snapshot.at, None)) as i32;
                self.rect("cl-card", [0, y - 9, pill_width(&label), 18], 9);
                self.draw_pill(&label, 0, y - 9);
            }
        }
    }

    fn draw_connection(&mut self, class: &str, from: i32, to: i32) {
        let (top, bottom, left) = (from.min(to), from.max(to), self.left);
        let _ = write!(
            self.out,
            r#"<path class="cl-wire {class}" d="M{left} {top}H16q-12 0 -12 12V{}q0 12 12 12H{left}"/>"#,
            bottom - 12
        );
    }

    /// Draws labels in a row that wraps, and returns its bottom edge.
    fn draw_pills(&mut self, labels: &[Label], mut x: i32, mut y: i32) -> i32 {
        for label in labels {
            if x > self.left + PADDING && x + pill_width(label) > self.width - PADDING {
                (x, y) = (self.left + PADDING, y + LINE_HEIGHT);
            }
            self.draw_pill(label, x, y);
            x += pill_width(label) + 4;
        }
        y + LINE_HEIGHT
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
