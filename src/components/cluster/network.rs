//! Connections and the messages that travel along them.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{Flight, FlightState, LinkState, Row, Wire, labels};
use highwater_i18n::{arg, say};
use leptos::prelude::*;

use super::board::Board;
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Network(board: Board) -> impl IntoView {
    let text = use_text();
    let flights = select_flights(board, |flight| flight.state != FlightState::Held);

    let wire = move |wire: Wire| {
        let class = format!("cl-wire cl-link {}", labels::link_class(wire.link.state));
        let style = connection_style(wire.rows, Some(&wire));
        let flow = move || board.record_flow(wire.link.from);
        let has_word = !board.is_stage || wire.link.state != LinkState::Open;
        let word = has_word.then(|| view! { <span>{labels::link_label(text, &wire.link)}</span> });
        view! {
            <div class=class style=style data-flow=flow aria-hidden="true">
                {word}
            </div>
        }
    };
    let message = move |flight: Flight| {
        let connection_style = board.connection_style(flight.message.from, flight.message.to)?;
        Some(view! { <MessageInFlight board flight connection_style /> })
    };

    (
        move || flights.get().into_iter().filter_map(message).collect_view(),
        move || board.wires.get().into_iter().map(wire).collect_view(),
    )
}

/// The messages that a fault holds back, in a row under the nodes.
#[component]
pub fn HeldMessages(board: Board) -> impl IntoView {
    let text = use_text();
    let flights = select_flights(board, |flight| flight.state == FlightState::Held);

    let line = move |flight: Flight| {
        let label = labels::in_flight_message_label(text, &flight, board.parts.get());
        let route = say!(
            text,
            ClusterRoute,
            from = flight.message.from,
            to = flight.message.to
        );
        view! {
            <p class="cl-held">
                {route}" "<span class=format!("cl-badge {}", label.tone.class())>{label.text}</span>
            </p>
        }
    };
    move || flights.get().into_iter().map(line).collect_view()
}

fn select_flights(board: Board, keep: fn(&Flight) -> bool) -> Memo<Vec<Flight>> {
    board.select(move |snapshot, parts| {
        let mut flights = snapshot.shown_flights(parts);
        flights.retain(keep);
        flights
    })
}

impl Board {
    /// The `data-flow` of the connection that starts at `node`: the messages in which its records
    /// travel. `None` while it carries none. Reactive.
    pub fn record_flow(self, node: Node) -> Option<&'static str> {
        let is_busy = self.busy_links.read().iter().any(|link| link.from == node);
        is_busy.then_some(match node {
            Node::Producer => "requests",
            _ => "responses",
        })
    }

    /// The inline style of a `.cl-wire` from one node to another. `None` unless both are drawn.
    /// Reactive.
    pub fn connection_style(self, from: Node, to: Node) -> Option<String> {
        let rows = self.rows.get();
        let wires = self.wires.get();
        let row = |node| rows.iter().position(|row| *row == Row::Node(node));
        let wire = wires.iter().find(|wire| wire.joins(from, to));
        Some(connection_style([row(from)?, row(to)?], wire))
    }
}

/// The inline style that stretches a connection from one row to another, along `wire` if the two
/// nodes have one.
fn connection_style([from, to]: [usize; 2], wire: Option<&Wire>) -> String {
    let top = from.min(to) + 1;
    let span = from.abs_diff(to);
    let upwards = u8::from(to < from);

    let place = wire.map(|wire| {
        let Wire {
            track, depth, port, ..
        } = wire;
        let head_up = u8::from(wire.points_up());
        format!(";--track:{track};--depth:{depth};--head:{port};--head-up:{head_up}")
    });
    format!(
        "grid-row:{top}/span {span};--up:{upwards}{}",
        place.unwrap_or_default()
    )
}

#[component]
fn MessageInFlight(board: Board, flight: Flight, connection_style: String) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let label = labels::in_flight_message_label(text, &flight, board.parts.get_untracked());
    let (from, to) = (flight.message.from, flight.message.to);

    let position = move || {
        let now = lab.playhead.get().at;
        let moving = flight.progress(now, lab.motion());
        // The style sheet uses this position instead if the user prefers reduced motion.
        let still = flight.progress(now, None);
        // Progress runs from 0 at the sender to 1 at the receiver. Above 1 the message has arrived.
        let visibility = if moving > 1.0 { "hidden" } else { "inherit" };
        format!(
            "{connection_style};--moving:{:.3};--still:{still:.3};visibility:{visibility}",
            moving.min(1.0)
        )
    };

    view! {
        <div class="cl-wire cl-route" style=position>
            <div class="cl-carrier">
                <span class=format!("cl-message {}", label.tone.class())>
                    <span class="unseen">{say!(text, ClusterRoute, from, to)}" "</span>
                    {arg::with_break_opportunities(&label.text)}
                </span>
            </div>
        </div>
    }
}
