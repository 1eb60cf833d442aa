//! The arrow of one message, from its departure to its arrival.

use highwater_core::kafka::event::Loss;
use highwater_core::kafka::ids::{EventId, MessageId, Millis};
use highwater_core::kafka::message::Body;
use highwater_core::sim::{MessageRecord, Run};
use std::collections::BTreeMap;

use super::idle::loss;
use super::lanes::Lanes;
use crate::clock::Clock;
use crate::svg::{Point, Tenths, at, px};

/// How an arrow ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum End {
    /// The message arrived.
    Arrived,
    /// The message was lost.
    Lost,
    /// The message is in transit when the run ends.
    Open,
}

/// The arrow that represents a message in the sequence diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    /// The message.
    pub message: MessageId,
    /// Other messages that this arrow also represents, because they have the same path and timing.
    pub others: Vec<MessageId>,
    /// The event of the message's arrival or loss, or else of its departure.
    pub event: EventId,
    /// Where the arrow begins.
    pub from: Point,
    /// Where the arrow ends: at the receiver's vertical line, or where the message was lost.
    pub to: Point,
    /// Whether the message arrived, was lost or is still in transit.
    pub end: End,
    /// The CSS class of the sender's colour.
    pub colour: &'static str,
    /// Whether the message answers a request.
    pub is_response: bool,
    /// Whether the message is idle polling or a heartbeat.
    pub idle: bool,
    /// Whether the message carries the selected record.
    pub carries: bool,
}

/// The minimum height of an arrow, so that it slopes downwards at any time scale.
const FALL: Tenths = px(3);

impl Arrow {
    /// Lays out a message's arrow. Returns `None` if the sender or the receiver is not in the diagram.
    pub(super) fn new(
        run: &Run,
        message: &MessageRecord,
        clock: &Clock,
        lanes: &Lanes,
    ) -> Option<Arrow> {
        let (sent, towards) = (&message.message.from, &message.message.to);
        let (from_x, to_x) = (lanes.lane(*sent)?.x, lanes.lane(*towards)?.x);
        let why = loss(run, message);
        let end = match (message.arrived_at, why) {
            (Some(_), _) => End::Arrived,
            (None, Some(_)) => End::Lost,
            (None, None) => End::Open,
        };
        let until = ended(run, message);
        let from = at(from_x, clock.y(message.sent_at));
        // Draw the arrow all the way to a receiver that is down, but only part of the way across a broken link.
        let tenths = match (end, why) {
            (End::Arrived, _) | (End::Lost, Some(Loss::ReceiverDown)) => 10,
            (End::Lost, _) => 6,
            _ => 8,
        };
        let to = at(
            from_x + (to_x - from_x) / 10 * tenths,
            clock.y(until).max(from.y + FALL),
        );
        let short = if tenths == 10 { px(3) } else { 0 };
        let to = at(to.x - (to_x - from_x).signum() * short, to.y);
        let is_response = message.message.reply_to.is_some()
            || matches!(message.message.body, Body::Disconnected);
        Some(Arrow {
            message: message.id,
            others: Vec::new(),
            event: message.end_event.unwrap_or(message.sent_event),
            from,
            to,
            end,
            colour: lanes.lane(*sent)?.colour,
            is_response,
            idle: false,
            carries: false,
        })
    }
}

/// When a message arrived or was lost, or else the end of the run.
pub fn ended(run: &Run, message: &MessageRecord) -> Millis {
    let end = message
        .end_event
        .and_then(|id| run.events.get(id.0 as usize));
    let end = message.arrived_at.or(end.map(|event| event.at));
    end.unwrap_or(run.end)
}

/// Merges the arrows that have the same path and timing.
pub fn bundle(arrows: &mut Vec<Arrow>) {
    let mut places: BTreeMap<(Point, Point, End), usize> = BTreeMap::new();
    let mut list: Vec<Arrow> = Vec::with_capacity(arrows.len());
    for arrow in arrows.drain(..) {
        let way = (arrow.from, arrow.to, arrow.end);
        match places.get(&way).and_then(|place| list.get_mut(*place)) {
            // Prefer a significant message to an idle one as the merged arrow's main message.
            Some(first) if first.idle && !arrow.idle => {
                let mut others = std::mem::take(&mut first.others);
                others.insert(0, first.message);
                *first = Arrow { others, ..arrow };
            }
            Some(first) => {
                first.carries |= arrow.carries;
                first.others.push(arrow.message);
            }
            None => {
                places.insert(way, list.len());
                list.push(arrow);
            }
        }
    }
    *arrows = list;
}
