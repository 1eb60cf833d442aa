//! Draws an availability zone as a box around its brokers.

use highwater_diagram::cluster::{Row, labels};
use leptos::prelude::*;

use super::actions::ActionBar;
use super::board::Board;
use super::card::Badges;
use super::node_view;
use crate::i18n::use_text;

/// Renders the zone at `index`: its dedicated controllers, the controls that fail or restore it,
/// and its brokers.
#[component]
pub fn ZoneBox(board: Board, index: usize) -> impl IntoView {
    let text = use_text();
    let name = board.select(move |snapshot, _| labels::zone_name(text, snapshot, index));
    let voters = board.select(move |snapshot, parts| {
        let zone = snapshot.zones.all.get(index);
        zone.map_or_else(Vec::new, |zone| {
            labels::zone_voter_labels(text, zone, parts)
        })
    });
    let controls = board.select(move |snapshot, _| {
        let controls_of = |zone| board.controls.get().zone_controls(text, snapshot, zone);
        snapshot
            .zones
            .all
            .get(index)
            .map(controls_of)
            .unwrap_or_default()
    });

    let rows = Memo::new(move |_| board.rows_in_zone(Some(index)));
    let card = move |row| match row {
        Row::Node(node) => Some(node_view(board, node)),
        Row::Zone(_) => None,
    };
    let style = move || format!("grid-row:span {}", rows.read().len() + 1);

    view! {
        <div class="cl-zone" style=style role="group" aria-label=name>
            <div class="cl-zone-head">
                <b>{name}</b>
                <span><Badges labels=voters /></span>
                <ActionBar board controls name />
            </div>
            <For each=move || rows.get() key=|row| *row children=card />
        </div>
    }
}
