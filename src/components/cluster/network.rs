//! Connections and the messages that travel along them.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{Flight, Link, Row, labels};
use highwater_i18n::{arg, say};
use leptos::prelude::*;

use super::board::Board;
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Network(board: Board) -> impl IntoView {
    let text = use_text();
    let links = board.select(|snapshot, _| snapshot.links.clone());
    let flights = board.select(|snapshot, _| snapshot.flights.clone());
    let wire = move |link: Link| {
        let style = connection_style(board, link.from, link.to)?;
        let class = format!("cl-wire cl-link {}", labels::link_class(link.state));
        Some(
            view! { <div class=class style=style aria-hidden="true"><span>{labels::link_label(text, &link)}</span></div> },
        )
    };
    let message = move |flight: Flight| {
        let connection_style = connection_style(board, flight.message.from, flight.message.to)?;
        Some(view! { <MessageInFlight board flight connection_style /> })
    };
    (
        move || flights.get().into_iter().filter_map(message).collect_view(),
        move || links.get().into_iter().filter_map(wire).collect_view(),
    )
}

/// The inline style that stretches a connection from one node's grid row to the other's. `None` if either is hidden.
fn connection_style(board: Board, from: Node, to: Node) -> Option<String> {
    let (from, to) = (
        board.grid_row(Row::Node(from))?,
        board.grid_row(Row::Node(to))?,
    );
    let (top, span, upwards) = (from.min(to), from.abs_diff(to), u8::from(to < from));
    Some(format!("grid-row:{top}/span {span};--up:{upwards}"))
}

#[component]
fn MessageInFlight(board: Board, flight: Flight, connection_style: String) -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let label = labels::in_flight_message_label(text, &flight, board.parts.get_untracked());
    let (from, to) = (flight.message.from, flight.message.to);
    let position = move || {
        let now = lab.playhead.get().at;
        let (moving, still) = (
            flight.progress(now, lab.motion()),
            flight.progress(now, None),
        );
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
