//! Lane headings, on two rows when one is too narrow.

use highwater_core::kafka::message::Node;

use super::super::class::{Class, Look};
use super::super::measure;
use super::super::shape::{Anchor, Shape, px};
use super::super::sheet::{id, text};
use super::lanes::Lanes;
use super::{Names, Room};

/// The name of the view and what it shows, for a file: the page writes them itself. What has no room is left out.
pub fn title(room: &Room, title: &str, about: &str) -> Vec<Shape> {
    let wide = room.right.saturating_sub(room.left);
    let lines = [
        (Look::Title, title, px(14)),
        (Look::Subtitle, about, px(32)),
    ];
    // The names over the lanes stand in up to two rows.
    let foot = room.top - px(40);
    let fits = |(look, words, y): &(Look, &str, i32)| {
        *y <= foot && !words.is_empty() && measure::widest(*look, words) <= wide
    };
    lines
        .into_iter()
        .filter(fits)
        .map(|(look, words, y)| {
            let name = id("messages", u64::from(y.unsigned_abs()), 0);
            text(name, look, (room.left, y), Anchor::Start, words)
        })
        .collect()
}

/// The names over the lanes.
pub fn over(lanes: &Lanes, room: &Room, names: &Names) -> Vec<Shape> {
    let list: Vec<(Class, String)> = lanes
        .list
        .iter()
        .map(|lane| match lane.node {
            Node::Broker(broker) => (Class::hued(Look::LaneNumber, lane.hue), broker.to_string()),
            Node::Producer => (Look::Key.into(), names.producer.clone()),
            Node::Consumer => (Look::Key.into(), names.consumer.clone()),
            Node::Controller => (Look::Key.into(), names.controller.clone()),
        })
        .collect();
    let crowded = list
        .iter()
        .any(|(class, name)| measure::width(class.look, name) + px(4) > lanes.width);
    let mut shapes = Vec::new();
    for (place, ((class, name), lane)) in list.into_iter().zip(&lanes.list).enumerate() {
        let up = crowded && !matches!(lane.node, Node::Broker(_)) && place % 2 == 0;
        // A name at the edge stays inside.
        let half = measure::width(class.look, &name) / 2;
        let x = lane.x.max(room.left + half).min(room.right - half);
        let y = room.top - px(if up { 27 } else { 14 });
        let own = id("lane", place as u64, 0);
        shapes.push(text(own, class, (x, y), Anchor::Middle, &name));
    }
    shapes
}
