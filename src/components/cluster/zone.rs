//! The heading of a zone.

use highwater_diagram::cluster::{Row, labels};
use highwater_i18n::say;
use leptos::prelude::*;

use super::actions::Actions;
use super::board::Board;
use super::card::Badges;
use crate::i18n::use_text;

/// The name of the zone with this index, its separate controllers, and the controls that fail it.
#[component]
pub fn ZoneHeading(board: Board, index: usize) -> impl IntoView {
    let text = use_text();
    let zone = board.select(move |snapshot, _| snapshot.zones.all.get(index).cloned());
    let name = Signal::derive(move || {
        let name = zone.get().map(|zone| zone.name).unwrap_or_default();
        say!(text, ClusterZone, name = name)
    });
    let voters = Memo::new(move |_| {
        let zone = zone.get().filter(|_| board.parts.get().controller);
        zone.map(|zone| labels::zone_voters(text, &zone))
            .unwrap_or_default()
    });
    let offer = board.select(move |snapshot, _| {
        let offer = |zone| board.controls.get().offer_for_zone(text, snapshot, zone);
        snapshot.zones.all.get(index).map(offer).unwrap_or_default()
    });
    let style = move || format!("grid-row:{}", board.row(Row::Zone(index)).unwrap_or(1));
    view! {
        <div class="cl-zone" style=style role="group" aria-label=name>
            <b>{name}</b>
            <span><Badges labels=voters /></span>
            <Actions offer name />
        </div>
    }
}
