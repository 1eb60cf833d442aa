//! Connections and the messages that travel along them.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{Flight, FlightState, Row, labels, port_offset};
use highwater_i18n::{arg, say};
use leptos::prelude::*;

use super::board::Board;
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Network(board: Board) -> impl IntoView {
    let links = board.select(|snapshot, _| snapshot.links.clone());
    let flights = board.select(|snapshot, _| snapshot.flights.clone());
    let wires = move || {
        let wires = links.get().into_iter().filter_map(|link| {
            let style = route(board, link.from, link.to)?;
            Some(view! { <div class=format!("cl-wire {}", labels::link_class(link.state)) style=style /> })
        });
        wires.collect_view()
    };
    let messages = move || {
        let messages = flights.get().into_iter().filter_map(|flight| {
            let route = route(board, flight.message.from, flight.message.to)?;
            Some(view! { <Message board flight route /> })
        });
        messages.collect_view()
    };
    let text = use_text();
    let flows = board.select(move |snapshot, parts| labels::flows(text, snapshot, parts));
    let flow = move |flow: labels::Flow| {
        let lower = lower(flow.at, flow.to);
        let style = |node| Some(format!("grid-row:{};{lower}", board.row(Row::Node(node))?));
        view! {
            <span class="cl-flow" style=style(flow.at) aria-hidden="true">{flow.text}</span>
            <i class="cl-flow-arrow" style=style(flow.to) />
        }
    };
    let flows = move || flows.get().into_iter().map(flow).collect_view();
    (wires, flows, messages)
}

fn lower(from: Node, to: Node) -> String {
    format!("--lower:{}px", port_offset(from, to))
}

/// The style of a wire between two nodes, if both are shown.
fn route(board: Board, from: Node, to: Node) -> Option<String> {
    let lower = lower(from, to);
    let (from, to) = (board.row(Row::Node(from))?, board.row(Row::Node(to))?);
    let (span, upwards) = (from.abs_diff(to), u8::from(to < from));
    Some(format!(
        "grid-row:{}/span {span};--span:{span};--up:{upwards};{lower}",
        from.min(to)
    ))
}

#[component]
fn Message(board: Board, flight: Flight, route: String) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let label = labels::flight(text, &flight, board.parts.get_untracked());
    let endpoints = say!(
        text,
        ClusterRoute,
        from = flight.message.from,
        to = flight.message.to
    );
    let wire = match flight.state {
        FlightState::Lost => "cl-wire cl-broken",
        FlightState::Held => "cl-wire cl-paused",
        FlightState::Travelling { .. } => "cl-wire cl-active",
    };
    let position = move || {
        let now = lab.playhead.get().at;
        let (moving, still) = (
            flight.progress(now, lab.motion()),
            flight.progress(now, None),
        );
        format!("--moving:{moving:.3};--still:{still:.3}")
    };
    view! {
        <div class=wire style=route>
            <span class=format!("cl-message {}", label.tone.class()) style=position>
                <span class="unseen">{endpoints}" "</span>
                {arg::breakable(&label.text)}
            </span>
        </div>
    }
}
