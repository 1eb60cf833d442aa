//! Writes the visible part of the message diagram as SVG.

use core::fmt::Write;

use highwater_core::kafka::map::Set;

use super::arrow::{Arrow, End};
use super::labels::Label;
use super::layout::Diagram;
use crate::svg::{Px, Tenths, at, escape, px};

/// The most arrows drawn at once. Beyond this they overlap, so only every nth one is drawn.
const MAX_ARROWS: usize = 320;
const CROSS: &str = "m-4-4l8 8m0-8l-8 8";

impl Diagram {
    /// Returns the SVG for the node names above the diagram, with the origin at their top left corner.
    pub fn heading(&self) -> String {
        let mut out = String::new();
        self.names
            .iter()
            .for_each(|name| write_label(&mut out, name));
        out
    }

    /// The arrows drawn between `top` and `bottom`, and the number left out because they are too dense.
    pub fn visible_arrows(&self, top: Tenths, bottom: Tenths) -> (Vec<&Arrow>, usize) {
        let begun = self
            .arrows
            .iter()
            .enumerate()
            .take_while(|(_, arrow)| arrow.from.y <= bottom);
        let inside: Vec<_> = begun.filter(|(_, arrow)| arrow.to.y >= top).collect();
        // Keep every nth arrow, counted from the start of the diagram. With n a power of two, the same arrows tend to
        // stay visible during scrolling.
        let every = inside.len().div_ceil(MAX_ARROWS).next_power_of_two();
        let drawn = inside.iter().filter(|(index, arrow)| {
            index % every == 0 || arrow.carries || arrow.end != End::Arrived
        });
        let drawn: Vec<&Arrow> = drawn.map(|(_, arrow)| *arrow).collect();
        let omitted = inside.len() - drawn.len();
        (drawn, omitted)
    }

    /// The lanes, [`Diagram::visible_arrows`] and labels as SVG, and the number of arrows left out.
    pub fn markup(&self, top: Tenths, bottom: Tenths) -> (String, usize) {
        let mut out = String::new();
        let segments = self.pauses.iter().map(|pause| pause.segment);
        for segment in segments.filter(|segment| segment.top <= bottom && segment.bottom >= top) {
            let (corner, right, bottom) =
                (at(0, segment.top), Px(self.lanes.right), Px(segment.bottom));
            let _ = write!(
                out,
                r#"<path class="msg-pause" d="M{corner}H{right}V{bottom}H0z"/>"#
            );
        }
        self.write_lanes(&mut out);
        let (arrows, omitted) = self.visible_arrows(top, bottom);
        let mut written = Set::new();
        for arrow in arrows {
            write_arrow(&mut out, arrow);
            written.insert(arrow.message);
        }
        for label in self
            .labels
            .iter()
            .filter(|label| (top..=bottom).contains(&label.start.y))
        {
            if label
                .message
                .is_none_or(|message| written.contains(&message))
            {
                write_label(&mut out, label);
            }
        }
        (out, omitted)
    }

    fn write_lanes(&self, out: &mut String) {
        let (top, bottom) = self.extent;
        for lane in &self.lanes.list {
            let mut line = |class: &str, colour: &str, from: Tenths, to: Tenths| {
                let (from, to) = (from.max(top), to.min(bottom));
                if from < to {
                    let _ = write!(
                        out,
                        r#"<path class="{class} {colour}" d="M{}V{}"/>"#,
                        at(lane.x, from),
                        Px(to)
                    );
                }
            };
            let mut up_since = top;
            for &(from, to) in &lane.down {
                line("lane-on", lane.colour, up_since, from);
                line("lane-off", "bare", from, to);
                up_since = to;
            }
            line("lane-on", lane.colour, up_since, bottom);
            for &(from, to) in &lane.leads {
                line("lane-leads", "", from, to);
            }
            for (from, _) in lane
                .down
                .iter()
                .filter(|(from, _)| (top..bottom).contains(from))
            {
                let _ = write!(
                    out,
                    r#"<path class="lane-stop" d="M{}{CROSS}"/>"#,
                    at(lane.x, *from)
                );
            }
        }
    }
}

fn write_label(out: &mut String, label: &Label) {
    let (class, x, y) = (label.class, Px(label.start.x), Px(label.start.y));
    let _ = write!(out, r#"<text class="msg-text {class}" x="{x}" y="{y}">"#);
    escape(out, &label.text);
    out.push_str("</text>");
}

fn write_arrow(out: &mut String, arrow: &Arrow) {
    let Arrow {
        from, to, colour, ..
    } = *arrow;
    let classes = [
        (arrow.is_response, " answer"),
        (arrow.idle, " idle"),
        (arrow.end == End::Lost, " lost"),
        (arrow.carries, " carries"),
    ];
    let classes: String = classes
        .into_iter()
        .filter_map(|(applies, class)| applies.then_some(class))
        .collect();
    let _ = write!(
        out,
        r#"<g class="msg{classes}"><path class="wire {colour}" d="M{from}L{to}"/>"#
    );
    let _ = match arrow.end {
        End::Arrived => {
            let (dx, dy) = (i64::from(to.x - from.x), i64::from(to.y - from.y));
            let (length, back) = ((dx * dx + dy * dy).isqrt().max(1), i64::from(px(7)));
            let [a, b] = [back / 2, -back / 2].map(|aside| {
                let (x, y) = (
                    (dx * back + dy * aside) / length,
                    (dy * back - dx * aside) / length,
                );
                at(to.x - x as Tenths, to.y - y as Tenths)
            });
            write!(out, r#"<path class="tip {colour}" d="M{a}L{to}L{b}"/>"#)
        }
        End::Lost => write!(out, r#"<path class="msg-cross" d="M{to}{CROSS}"/>"#),
        End::Open => write!(
            out,
            r#"<circle class="open" cx="{}" cy="{}" r="3"/>"#,
            Px(to.x),
            Px(to.y)
        ),
    };
    out.push_str("</g>");
}
