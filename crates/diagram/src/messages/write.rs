//! Writes the sequence diagram as SVG.

use core::fmt::Write;

use highwater_core::kafka::message::Node;
use highwater_i18n::arg::millis;

use super::changes::BrokerRoles;
use super::layout::{BOLD_FONT, Diagram, FONT, LINE_HEIGHT, PADDING};
use super::rows::{Arrow, ArrowEnd, MessageRow, RowKind};
use crate::cluster::labels::Tone;
use crate::picture::{Figure, Font};
use crate::svg::escape;

/// The distance from the top of a line of text to its baseline.
const BASELINE: u32 = 12;

/// A node's name in the diagram's heading.
struct PlacedName<'a> {
    name: &'a str,
    /// The x of the name's centre.
    x: u32,
    half_width: u32,
    /// The line of the heading, from 0 at the bottom.
    line: u32,
}

impl Diagram {
    /// Draws each node's name above its lifeline. Names that would overlap are stacked, with the
    /// brokers' names lowest.
    pub fn draw_heading(&self) -> Figure {
        let names = self.place_names();
        let highest = names.iter().map(|name| name.line).max().unwrap_or(0);

        let mut markup = String::new();
        for PlacedName { name, x, line, .. } in names {
            write_text(
                &mut markup,
                "seq-name",
                x,
                2 + (highest - line) * LINE_HEIGHT,
                name,
            );
        }
        Figure {
            markup,
            width: self.width,
            height: (highest + 1) * LINE_HEIGHT + 6,
        }
    }

    fn place_names(&self) -> Vec<PlacedName<'_>> {
        let is_broker = |node| matches!(node, Node::Broker(_));
        let brokers = self.lanes.iter().filter(|lane| is_broker(lane.node));
        let others = self.lanes.iter().filter(|lane| !is_broker(lane.node));

        let mut names: Vec<PlacedName<'_>> = Vec::new();
        for lane in brokers.chain(others) {
            let half_width = BOLD_FONT.width(&lane.name).div_ceil(2);
            let x = lane.x.min(self.width - half_width).max(half_width);
            let touching = names
                .iter()
                .filter(|other| other.x.abs_diff(x) < other.half_width + half_width);
            let line = touching.map(|other| other.line + 1).max().unwrap_or(0);
            names.push(PlacedName {
                name: &lane.name,
                x,
                half_width,
                line,
            });
        }
        names
    }

    /// Returns the SVG of the rows that overlap the y range from `top` to `bottom`, with their
    /// lifelines. The strip that shows the brokers' initial roles is always included.
    pub fn markup(&self, top: u32, bottom: u32) -> String {
        let mut out = String::new();
        let rows = self.rows_between(top, bottom);
        let roles = &self.initial_roles;
        self.write_lifelines(&mut out, roles, 0, Diagram::ROLE_STRIP_HEIGHT);
        for alike in rows.chunk_by(|a, b| a.roles == b.roles) {
            self.write_lifelines(
                &mut out,
                &alike[0].roles,
                alike[0].top,
                alike[alike.len() - 1].bottom,
            );
        }

        for (broker, word) in &self.role_labels {
            let class = if roles.leaders.contains(*broker) {
                "seq-leader"
            } else {
                "seq-note"
            };
            self.write_label(
                &mut out,
                class,
                FONT,
                (self.lifeline_x(Node::Broker(*broker)), 5),
                &[word],
            );
        }

        // Of the rows with the same time, only the first shows it.
        let mut time = None;
        for row in rows {
            let y = self.write_row(&mut out, row);
            if !matches!(row.kind, RowKind::Pause(_)) && time.replace(row.at) != Some(row.at) {
                write_text(
                    &mut out,
                    "seq-time",
                    self.time_width - PADDING,
                    y,
                    &millis(row.at),
                );
            }
        }
        out
    }

    fn write_lifelines(&self, out: &mut String, roles: &BrokerRoles, top: u32, bottom: u32) {
        for lane in &self.lanes {
            let class = match lane.node {
                Node::Broker(id) if roles.down.contains(id) => "seq-lane seq-down",
                Node::Broker(id) if roles.leaders.contains(id) => "seq-lane seq-leads",
                _ => "seq-lane",
            };
            let _ = write!(
                out,
                r#"<path class="{class}" d="M{} {top}V{bottom}"/>"#,
                lane.x
            );
        }
    }

    /// Writes a row's arrow or box and its label. Returns the label's top y, so that the caller can
    /// align the row's time.
    fn write_row(&self, out: &mut String, row: &MessageRow) -> u32 {
        let lines = self.label_lines(row);
        let (class, x, y) = match row.kind {
            RowKind::Message(arrow) => {
                self.write_message(out, row, arrow, &lines);
                return row.top + 4;
            }
            RowKind::Note(broker) => (
                "seq-note",
                self.lifeline_x(Node::Broker(broker)),
                row.top + 3,
            ),
            RowKind::Step | RowKind::Pause(_) => {
                let class = if row.kind == RowKind::Step {
                    "seq-step"
                } else {
                    "seq-pause"
                };
                let left = self.time_width;
                let right = self.width;
                let top = row.top + 4;
                let bottom = row.bottom - 3;
                let _ = write!(
                    out,
                    r#"<path class="{class}" d="M{left} {top}H{right}V{bottom}H{left}z"/>"#
                );
                (class, (left + right) / 2, row.top + 8)
            }
        };
        self.write_label(out, class, row.font(), (x, y), &lines);
        y
    }

    fn write_message(&self, out: &mut String, row: &MessageRow, arrow: Arrow, lines: &[&str]) {
        let from = self.lifeline_x(arrow.from);
        let to = self.lifeline_x(arrow.to);
        let y = row.bottom - 5;
        let span = from.abs_diff(to);
        let along = |distance: u32| {
            if from < to {
                from + distance
            } else {
                from - distance
            }
        };

        let tone = match arrow.tone {
            _ if arrow.idle => "seq-idle",
            _ if arrow.end != ArrowEnd::Arrived => "seq-lost",
            Tone::Good => "seq-good",
            Tone::Bad | Tone::Warning => "seq-warning",
            Tone::Strong => "seq-records",
            _ => "seq-plain",
        };
        let response = if arrow.is_response {
            " seq-response"
        } else {
            ""
        };
        let carries = if arrow.carries { " carries" } else { "" };
        let _ = write!(out, r#"<g class="msg {tone}{response}{carries}">"#);

        // Place the label near the sender, at the start of the arrow.
        let offset = (max_line_width(BOLD_FONT, lines) / 2 + 2 * PADDING)
            .max(self.lane_spacing / 2)
            .min(span / 2);
        self.write_label(
            out,
            "seq-label",
            BOLD_FONT,
            (along(offset), row.top + 4),
            lines,
        );

        let gap_to_receiver = if arrow.end == ArrowEnd::Arrived {
            2
        } else {
            12
        };
        let tip = along(span.saturating_sub(gap_to_receiver));
        // An arrowhead to the right or left, a cross, or a vertical bar.
        let shape = match (arrow.end, from < to) {
            (ArrowEnd::Arrived, true) => "l-7-4v8z",
            (ArrowEnd::Arrived, false) => "l7-4v8z",
            (ArrowEnd::Lost, _) => "m-4-4l8 8m0-8l-8 8",
            (ArrowEnd::Open, _) => "m0-4v8",
        };
        let _ = write!(
            out,
            r#"<circle class="seq-sender" cx="{from}" cy="{y}" r="3.5"/><path class="seq-wire" d="M{from} {y}H{tip}"/><path class="seq-tip" d="M{tip} {y}{shape}"/></g>"#
        );
    }

    /// Writes `lines` in a box centred on `x`, starting at `y`. Shifts the box sideways if it would
    /// cover the time column or cross the right edge.
    fn write_label(
        &self,
        out: &mut String,
        class: &str,
        font: Font,
        (x, y): (u32, u32),
        lines: &[&str],
    ) {
        let half = max_line_width(font, lines) / 2 + PADDING;
        let x = x.min(self.width - half).max(self.time_width + half);

        let left = x - half;
        let top = y - 1;
        let width = 2 * half;
        let height = lines.len() as u32 * LINE_HEIGHT + 2;
        let _ = write!(
            out,
            r#"<rect class="{class}" x="{left}" y="{top}" width="{width}" height="{height}" rx="4"/>"#
        );
        for (line, place) in lines.iter().zip(0..) {
            write_text(out, class, x, y + place * LINE_HEIGHT, line);
        }
    }
}

fn max_line_width(font: Font, lines: &[&str]) -> u32 {
    lines.iter().map(|line| font.width(line)).max().unwrap_or(0)
}

fn write_text(out: &mut String, class: &str, x: u32, top: u32, text: &str) {
    let _ = write!(
        out,
        r#"<text class="seq-text {class}" x="{x}" y="{}">"#,
        top + BASELINE
    );
    escape(out, text);
    out.push_str("</text>");
}
