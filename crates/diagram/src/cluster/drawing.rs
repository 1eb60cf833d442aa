//! Serializes a [`ClusterSnapshot`] to SVG. Lengths are whole pixels; the classes are in `style/cluster-svg.css`.

mod tree;

use std::fmt::Write;

use highwater_core::kafka::event::EventKind;
use highwater_core::kafka::message::Node;
use highwater_core::scenario::Script;
use highwater_core::sim::{Instant, Run};
use highwater_i18n::{Text, say};

use super::labels::{self, Label, Mark};
use super::network::port_offset;
use super::parts::Parts;
use super::snapshot::{COLUMNS, ClusterSnapshot, Replica, Row};
use super::zones::Zone;
use crate::figure::{Figure, Font};
use crate::svg::escape;

const PADDING: i32 = 10;
const LINE: i32 = 22;
const CELL_HEIGHT: i32 = 36;
const MARK_GAP: i32 = 2;
/// The width of the margin beside the nodes, in which connections and in-flight messages are drawn.
const GUTTER: i32 = 104;
/// The distance from the top of a node's box to the point where its connection lines attach.
const PORT: i32 = 18;

/// Draws the cluster at `instant`. Returns the figure and its description for screen readers.
pub fn figure(
    text: &Text,
    script: &Script,
    run: &Run,
    instant: Instant,
    parts: Parts,
    width: u32,
) -> (Figure, String) {
    let width = width.clamp(280, 4000) as i32;
    let left = if parts.messages {
        GUTTER.min(width / 4)
    } else {
        0
    };
    let has_long_names = run.events.iter().any(
        |event| matches!(event.kind, EventKind::ProduceCalled { first_record, count, .. } if first_record + count > 10),
    );
    let narrowest = if parts.tree { width / 2 } else { width - left };
    let columns = COLUMNS.min(narrowest as u64 / if has_long_names { 44 } else { 38 });
    let snapshot = ClusterSnapshot::with_zones(script, run, instant, columns);
    let mut canvas = Canvas {
        text,
        snapshot: &snapshot,
        parts,
        left,
        width,
        out: String::new(),
    };
    let mut y = match parts.tree {
        true => canvas.tree(1),
        false => canvas.rows(1),
    };
    if parts.legend {
        y = canvas.legend(y);
    }
    let figure = Figure {
        markup: canvas.out,
        width: width.unsigned_abs(),
        height: y.unsigned_abs(),
    };
    (figure, labels::describe(text, &snapshot, parts))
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
    /// Draws a row for each node, with the connections beside them. Returns the bottom edge.
    fn rows(&mut self, mut y: i32) -> i32 {
        let (snapshot, mut ports) = (self.snapshot, Vec::new());
        for row in snapshot.grouped_rows(self.parts) {
            y = match row {
                Row::Zone(index) => self.zone(&snapshot.zones.all[index], y),
                Row::Node(node) => {
                    ports.push((node, y + PORT));
                    self.card(node, y) + PADDING
                }
            };
        }
        if self.parts.messages {
            self.network(&ports);
        }
        y
    }

    /// Draws the heading of a zone and returns its bottom edge.
    fn zone(&mut self, zone: &Zone, top: i32) -> i32 {
        let name = say!(self.text, ClusterZone, name = zone.name);
        self.write("cl-name", self.left, top + 14, &name);
        let after_name = self.left + PADDING + text_width(14, &name);
        let voters = (self.parts.controller).then(|| labels::zone_voters(self.text, zone));
        self.pills(&voters.unwrap_or_default(), after_name, top)
    }

    /// Draws a node and returns its bottom edge.
    fn card(&mut self, node: Node, top: i32) -> i32 {
        let Canvas {
            text,
            snapshot,
            parts,
            left,
            ..
        } = *self;
        let start = self.out.len();
        let name = labels::name(text, node);
        self.write("cl-name", left + PADDING, top + PORT + 4, &name);
        let after_name = left + 2 * PADDING + text_width(14, &name);
        let roles = labels::roles(text, snapshot, node, parts);
        let status = labels::status(text, snapshot, node, parts);
        let replica = snapshot.replica(node);
        let bottom = 4 + match replica {
            Some(replica) => {
                let y = self.pills(&roles, after_name, top + 8);
                let y = self.log(replica, y + 4);
                self.pills(&status, left + PADDING, y)
            }
            None => self.pills(&[roles, status].concat(), after_name, top + 8),
        };

        let class = if replica.is_none_or(Replica::is_up) {
            "cl-card"
        } else {
            "cl-card cl-down"
        };
        self.background(start, class, top, bottom);
        if let Some(replica) = replica {
            self.rect(
                &format!("cl-hue-{}", replica.hue),
                [left, top + 4, 4, bottom - top - 8],
                2,
            );
        }
        bottom
    }

    /// Inserts a box behind the markup from `start` on, whose height was unknown until it was written.
    fn background(&mut self, start: usize, class: &str, top: i32, bottom: i32) {
        let content = self.out.split_off(start);
        self.rect(
            class,
            [self.left, top, self.width - self.left, bottom - top],
            8,
        );
        self.out.push_str(&content);
    }

    fn log(&mut self, replica: &Replica, top: i32) -> i32 {
        let left = self.left + PADDING;
        let pitch = (self.width - PADDING - left) / replica.cells.len().max(1) as i32;
        for (column, cell) in
            (0..).zip(labels::cells(self.text, self.snapshot, replica, self.parts))
        {
            let x = left + column * pitch;
            let detail = format!("{} {}", cell.offset, cell.epoch.unwrap_or_default());
            let name_y = if detail.trim().is_empty() { 23 } else { 17 };
            self.group(cell.class, |canvas| {
                canvas.rect("cl-box", [x + 3, top, (pitch - 6).max(1), CELL_HEIGHT], 5);
                canvas.write("cl-record", x + pitch / 2, top + name_y, &cell.name);
                canvas.write("cl-offset", x + pitch / 2, top + 31, detail.trim_end());
            });
        }
        let baseline = top + CELL_HEIGHT + 15;
        let marks = labels::marks(replica, self.parts);
        if marks.is_empty() {
            return top + CELL_HEIGHT + 4;
        }
        let label = |mark: &Mark| match mark.is_shared {
            true => format!("{} =", mark.name),
            false => format!("{} {}", mark.name, mark.offset),
        };
        let room = |mark: &Mark| text_width(12, &label(mark)) + MARK_GAP;
        // A label starts at its line, unless the one before it or the card's edge is in the way.
        let (mut free, mut needed) = (left, marks.iter().map(room).sum::<i32>());
        for mark in &marks {
            let (line, class) = (
                left + mark.column as i32 * pitch,
                format!("cl-{}", mark.term),
            );
            let is_covered = marks
                .iter()
                .any(|other| other.is_shared && other.column == mark.column);
            match mark.term {
                "leo" if is_covered => {}
                "leo" => self.rect(&class, [line, top - 3, 1, CELL_HEIGHT + 7], 0),
                _ => self.rect(&class, [line - 1, top - 3, 3, CELL_HEIGHT + 7], 1),
            }
            let x = line.min(self.width - needed).max(free);
            // Text is measured in the widest font, so "HW =" is set against the label that it continues in.
            match mark.is_shared {
                true => self.write(
                    &format!("{class} cl-shared"),
                    x + room(mark) - 4,
                    baseline,
                    &label(mark),
                ),
                false => self.write(&class, x, baseline, &label(mark)),
            }
            (free, needed) = (x + room(mark), needed - room(mark));
        }
        baseline + 6
    }

    fn network(&mut self, ports: &[(Node, i32)]) {
        let Canvas { snapshot, left, .. } = *self;
        let route = |from: Node, to: Node| {
            let row = |node| ports.iter().position(|(other, _)| *other == node);
            let lower = port_offset(from, to);
            let (from, to) = (row(from)?, row(to)?);
            let x = left - left * (62 + 8 * from.abs_diff(to) as i32).min(96) / 100;
            Some((x, ports[from].1 + lower, ports[to].1 + lower))
        };
        for link in &snapshot.links {
            if let Some(route) = route(link.from, link.to) {
                self.wire(labels::link_class(link.state), route);
            }
        }
        for flow in labels::flows(self.text, snapshot, self.parts) {
            let port = |node| {
                let (_, y) = ports.iter().find(|(other, _)| *other == node)?;
                Some(y + port_offset(flow.at, flow.to))
            };
            let (Some(y), Some(to)) = (port(flow.at), port(flow.to)) else {
                continue;
            };
            let width = text_width(11, &flow.text) + 2;
            let x = (left - 4 - width).max(0);
            self.rect("x-paper", [x, y + 3, width, 15], 0);
            self.write("cl-flow", x + width / 2, y + 15, &flow.text);
            self.arrow(to);
        }
        let flights = snapshot
            .flights
            .iter()
            .filter_map(|flight| Some((flight, route(flight.message.from, flight.message.to)?)));
        for (flight, route @ (_, _, to)) in flights.clone() {
            if flight.state == super::FlightState::Lost {
                self.wire("cl-broken", route);
                continue;
            }
            self.wire("cl-active", route);
            self.arrow(to);
        }
        for (flight, (x, from, to)) in flights {
            let label = labels::flight(self.text, flight, self.parts);
            let y = from + (f64::from(to - from) * flight.progress(snapshot.at, None)) as i32;
            let width = pill_width(&label);
            self.pill(&label, (x - width / 2).min(left - width - 2).max(0), y - 9);
        }
    }

    fn arrow(&mut self, y: i32) {
        let left = self.left;
        let _ = write!(
            self.out,
            r#"<path class="cl-arrow" d="M{left} {y}l-8 -5v10z"/>"#
        );
    }

    fn wire(&mut self, class: &str, (x, from, to): (i32, i32, i32)) {
        let (top, bottom, left) = (from.min(to), from.max(to), self.left);
        let _ = write!(
            self.out,
            r#"<path class="cl-wire {class}" d="M{left} {top}H{}q-12 0 -12 12V{}q0 12 12 12H{left}"/>"#,
            x + 12,
            bottom - 12
        );
    }

    fn legend(&mut self, mut y: i32) -> i32 {
        let mut x = self.left;
        for (class, meaning) in labels::legend(self.text, self.snapshot, self.parts) {
            let indent = if class.is_some() { 24 } else { 0 };
            let width = indent + text_width(11, &meaning);
            if x > self.left && x + width > self.width {
                (x, y) = (self.left, y + LINE);
            }
            if let Some(class) = class {
                self.group(class, |canvas| canvas.rect("cl-box", [x, y + 2, 18, 12], 3));
            }
            self.write("cl-key", x + indent, y + 12, &meaning);
            x += width + PADDING;
        }
        y + LINE
    }

    /// Draws labels in a row that wraps, and returns its bottom edge.
    fn pills(&mut self, labels: &[Label], mut x: i32, mut y: i32) -> i32 {
        for label in labels {
            if x > self.left + PADDING && x + pill_width(label) > self.width - PADDING {
                (x, y) = (self.left + PADDING, y + LINE);
            }
            self.pill(label, x, y);
            x += pill_width(label) + 4;
        }
        y + LINE
    }

    fn pill(&mut self, label: &Label, x: i32, y: i32) {
        let width = pill_width(label);
        self.group(label.tone.class(), |canvas| {
            canvas.rect("cl-pill", [x, y, width, 18], 9);
            canvas.write("cl-label", x + width / 2, y + 13, &label.text);
        });
    }

    fn group(&mut self, class: &str, draw: impl FnOnce(&mut Self)) {
        let _ = write!(self.out, r#"<g class="{class}">"#);
        draw(self);
        self.out.push_str("</g>");
    }

    fn rect(&mut self, class: &str, [x, y, width, height]: [i32; 4], radius: i32) {
        let _ = write!(
            self.out,
            r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}"/>"#
        );
    }

    fn write(&mut self, class: &str, x: i32, y: i32, words: &str) {
        let _ = write!(self.out, r#"<text class="{class}" x="{x}" y="{y}">"#);
        escape(&mut self.out, words);
        self.out.push_str("</text>");
    }
}
