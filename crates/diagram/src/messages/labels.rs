//! Positions the node names and arrow labels of the sequence diagram. An arrow with no room for a label is named only
//! in the message list.

use std::collections::BTreeSet;

use highwater_core::kafka::ids::MessageId;
use highwater_core::kafka::message::{Body, Node};
use highwater_core::sim::Run;
use highwater_i18n::{Text, say};

use super::arrow::{Arrow, End};
use super::lanes::{HEADING_HEIGHT, Lane, Lanes};
use super::summary::summary;
use crate::figure::Font;
use crate::svg::{Point, Tenths, at, px};

pub const FONT: Font = Font {
    size: 11,
    bold: false,
};
pub const LINE: Tenths = px(13);

/// One line of text.
#[derive(Clone, Debug)]
pub struct Label {
    pub class: &'static str,
    pub text: String,
    /// The position of the text: the left end of its baseline.
    pub start: Point,
    pub width: Tenths,
    /// The message whose arrow has this label, if any.
    pub message: Option<MessageId>,
}

impl Label {
    pub fn new(class: &'static str, text: String) -> Label {
        Label {
            class,
            width: px(FONT.width(&text) as i32),
            text,
            start: at(0, 0),
            message: None,
        }
    }

    /// Centres the label on a point, then shifts it sideways if needed to keep it within the lanes.
    pub fn centred(self, middle: Point, lanes: &Lanes) -> Label {
        let x = (middle.x - self.width / 2)
            .max(lanes.left)
            .min(lanes.right - self.width);
        Label {
            start: at(x, middle.y),
            ..self
        }
    }
}

/// The node names above the lanes. If the lanes are narrow, brokers show only their ids, and the names of the producer
/// and consumer move up one line.
pub fn for_lanes(lanes: &Lanes, text: &Text) -> Vec<Label> {
    let narrow = lanes.right - lanes.left < px(70) * lanes.list.len() as i32;
    let name = |lane: &Lane| {
        let name = match lane.node {
            Node::Broker(broker) if narrow => broker.to_string(),
            Node::Broker(broker) => say!(text, TimelineBroker, broker = broker),
            Node::Producer => say!(text, NameProducer),
            Node::Consumer => say!(text, NameConsumer),
            Node::Controller => say!(text, NameController),
        };
        let raised = narrow && matches!(lane.node, Node::Producer | Node::Consumer);
        let y = HEADING_HEIGHT - px(5) - if raised { LINE } else { 0 };
        Label::new("msg-strong", name).centred(at(lane.x, y), lanes)
    };
    lanes.list.iter().map(name).collect()
}

/// The priority of an arrow's label, highest first. Labels with a higher priority are placed first.
#[derive(Clone, Copy, PartialEq)]
enum Priority {
    Failure,
    Write,
    Other,
    Poll,
}

fn style(arrow: &Arrow, body: &Body) -> (Priority, &'static str) {
    let refused = match body {
        Body::ProduceResponse(response) => response.result.is_err(),
        Body::FetchResponse(response) => response.error.is_some() || response.diverging.is_some(),
        Body::AlterPartitionResponse(response) => response.error.is_some(),
        _ => false,
    };
    match body {
        _ if arrow.end == End::Lost => (Priority::Failure, "msg-lost"),
        _ if refused => (Priority::Failure, "msg-refused"),
        Body::ProduceResponse(_) => (Priority::Write, "msg-ok"),
        Body::ProduceRequest(_) => (Priority::Write, "msg-strong"),
        _ if arrow.carries => (Priority::Write, "msg-strong"),
        Body::FetchRequest(_) => (Priority::Poll, "msg-note"),
        _ => (Priority::Other, "msg-note"),
    }
}

/// Adds the arrows' labels where they cover no other label.
pub fn add_for_arrows(labels: &mut Vec<Label>, run: &Run, arrows: &[Arrow], lanes: &Lanes) {
    let area = |label: &Label| (label.start.y, label.start.x, label.start.x + label.width);
    let mut taken = BTreeSet::new();
    taken.extend(labels.iter().map(area));
    for turn in [
        Priority::Failure,
        Priority::Write,
        Priority::Other,
        Priority::Poll,
    ] {
        for arrow in arrows.iter().filter(|arrow| !arrow.idle) {
            let body = &run.messages[arrow.message.0 as usize].message.body;
            let (priority, class) = style(arrow, body);
            if priority != turn {
                continue;
            }
            let (long, short) = summary(body);
            let room = (arrow.to.x - arrow.from.x).abs() - px(4);
            let label = match [long, short].map(|text| Label::new(class, text)) {
                [long, _] if long.width <= room => long,
                [_, short] if short.width <= room || priority == Priority::Failure => short,
                _ => continue,
            };
            let mut candidates = positions(arrow, lanes, label.width)
                .map(|middle| label.clone().centred(middle, lanes));
            let free = candidates.find(|candidate| {
                let (y, left, right) = area(candidate);
                let mut nearby =
                    taken.range((y - LINE + 1, Tenths::MIN, 0)..(y + LINE, Tenths::MIN, 0));
                nearby.all(|(_, from, to)| *to < left || *from > right)
            });
            if let Some(label) = free {
                taken.insert(area(&label));
                labels.push(Label {
                    message: Some(arrow.message),
                    ..label
                });
            }
        }
    }
}

/// The candidate positions for an arrow's label, best first. Tries the gaps between the lanes that the arrow crosses,
/// then the arrow's midpoint. All positions above the arrow come before those below it.
fn positions(arrow: &Arrow, lanes: &Lanes, width: Tenths) -> impl Iterator<Item = Point> {
    let (from, to) = (arrow.from, arrow.to);
    let wide_enough = lanes
        .list
        .windows(2)
        .filter(|pair| pair[1].x - pair[0].x >= width + px(6));
    let middles = wide_enough.map(|pair| (pair[0].x + pair[1].x) / 2);
    let mut xs: Vec<Tenths> = middles
        .filter(|x| (from.x.min(to.x)..from.x.max(to.x)).contains(x))
        .collect();
    if from.x > to.x {
        xs.reverse();
    }
    xs.push((from.x + to.x) / 2);
    let y = move |x: Tenths| {
        let fall = (i64::from(to.y - from.y) * i64::from(x - from.x))
            .checked_div(i64::from(to.x - from.x));
        from.y + fall.unwrap_or(0) as Tenths
    };
    [-px(4), px(12)]
        .into_iter()
        .flat_map(move |offset| xs.clone().into_iter().map(move |x| at(x, y(x) + offset)))
}
