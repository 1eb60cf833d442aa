//! The cluster at the playhead.
//!
//! Each node is one row of a CSS grid, and connections span the rows of their endpoints. No position
//! is measured, so the static HTML has the same layout as the live view.

mod actions;
mod board;
mod card;
mod extras;
mod icon;
mod log;
mod network;
mod node;
mod record_row;
mod stage;
mod timer;
mod tree;
mod zone;

use std::sync::Arc;

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::{Row, busy_links, labels, wires};
use highwater_diagram::marks::LegendEntry;
use highwater_diagram::part::{FigurePart, Parts};
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::controls::Controls;
use highwater_lab::session::Session;
use highwater_lab::session::run_names::differing_settings;
use leptos::prelude::*;

pub use self::board::Board;
use self::card::Card;
pub use self::extras::ClusterExtras;
use self::network::{HeldMessages, Network};
use self::stage::StageLine;
use self::tree::ClusterTree;
use self::zone::ZoneBox;
use super::legend::{Legend, legend_list};
use crate::i18n::use_text;
use crate::store::use_lab;

/// Replacement names and extra buttons for a [`ClusterView`]. A page provides this as context.
#[derive(Clone, Default)]
pub struct ClusterOverrides {
    /// Labels to show instead of the default names of runs A and B.
    pub run_names: Option<[String; 2]>,
    /// A line under the name of each of runs A and B.
    pub run_notes: Option<[ViewFn; 2]>,
    /// A label to show instead of the producer's default name.
    pub producer_name: Option<String>,
    /// Whether to keep the wires' room while they are hidden, so that the logs stay in place.
    pub keeps_gutter: bool,
    /// Extra buttons, each shown on the card of its node. Only the first entry for a node is used.
    pub buttons: Vec<(Node, ViewFn)>,
}

/// The producer, the brokers' logs, the consumer and the controller. During a comparison it shows A
/// beside B, except as a stage.
#[component]
pub fn ClusterView(
    /// The buttons that the nodes show, such as Crash and Send. None by default.
    #[prop(optional, into)]
    controls: Signal<Controls>,
    /// The parts to show; by default all.
    #[prop(optional, into)]
    parts: Signal<Parts>,
    /// Adds a draggable HW marker to the leader's log, and receives the offset it is moved to.
    #[prop(optional_no_strip)]
    hw_guess: Option<Callback<Offset>>,
    /// The marks that the page adds.
    #[prop(optional)]
    extras: Option<Arc<dyn ClusterExtras>>,
    /// Draws one run with a line for each node, and fills the height of its parent.
    #[prop(optional)]
    is_stage: bool,
    /// The run that the stage shows.
    #[prop(optional)]
    side: Side,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let is_comparing = Memo::new(move |_| lab.run_b.read().is_some());
    let shows_messages = lab.select(Session::shows_messages_in_transit);
    let has_record_rows =
        Memo::new(move |_| lab.with_content(|it| it.has_record_rows(parts.get())));
    record_row::clear_column_on_outside_tap(has_record_rows);
    let extras = StoredValue::new(extras);

    let board = move |side: Side, hw_guess| {
        // Most ticks of live play pass no event, and a snapshot replays part of the run.
        let instant = Memo::new(move |_| {
            let now = lab.playhead.get();
            if lab.is_playing_live() {
                lab.result(side).last_cluster_change(now)
            } else {
                now
            }
        });
        let context = lab.select(move |it| {
            if is_stage {
                Some(it.stage_context(&lab.result(side)))
            } else {
                it.row_context(&lab.result(side), parts.get())
            }
        });
        let snapshot = Memo::new(move |_| {
            let result = lab.result(side);
            let is_half_width = is_comparing.get() || parts.get().tree;
            let mut snapshot = match context.get() {
                Some(context) if is_stage => {
                    let cells = (!has_record_rows.get()).then(|| result.log_cells(is_half_width));
                    result.stage_snapshot(instant.get(), &context, cells)
                }
                Some(context) => result.record_snapshot(instant.get(), &context),
                None => result.cluster_snapshot(instant.get(), is_half_width),
            };
            if !shows_messages.get() {
                snapshot.keep_only_held_messages();
            }
            snapshot
        });
        let rows = Memo::new(move |_| snapshot.read().rows_grouped_by_zone(parts.get()));
        let busy_links = Memo::new(move |_| match lab.present.get() {
            Some(now) => busy_links(&lab.result(side).run, now, &snapshot.read().links),
            None => Vec::new(),
        });

        Board {
            side,
            is_stage,
            snapshot,
            rows,
            wires: Memo::new(move |_| wires(&snapshot.read().links, &rows.read())),
            busy_links,
            parts,
            controls,
            hw_guess,
            extras,
        }
    };
    let first = board(side, hw_guess);
    let second = board(Side::B, None);
    let has_second = move || is_comparing.get() && !is_stage;

    // During playback, legend entries are added but never removed, so that the legend does not
    // flicker.
    let entries = Memo::new(move |previous: Option<&Vec<LegendEntry>>| {
        let kept = if lab.playing.get() {
            previous.cloned().unwrap_or_default()
        } else {
            Vec::new()
        };
        let boards = std::iter::once(first).chain(has_second().then_some(second));
        let legend = |board: Board| {
            let own = if is_stage {
                labels::stage::key_entries(text, &board.snapshot.read(), parts.get())
            } else {
                labels::legend_entries(text, &board.snapshot.read(), parts.get())
            };
            own.into_iter()
                .chain(board.extra(|extras| extras.legend_entry(board)).flatten())
        };
        LegendEntry::merge(kept.into_iter().chain(boards.flat_map(legend)))
    });

    // The stage's key is its own, because a shared legend would make it grow with the other views.
    let legend = move || {
        if is_stage {
            view! { <div class="cl-key">{move || legend_list(text, entries.get())}</div> }
                .into_any()
        } else {
            view! { <Legend entries /> }.into_any()
        }
    };

    view! {
        <div
            class="cluster-view"
            class:cl-playing=lab.playing
            class:rec-rows=move || has_record_rows.get() && !is_stage
            class:cl-stage=is_stage
            class:cl-stage-rows=move || is_stage && has_record_rows.get()
            class:cl-stage-compared=move || is_stage && is_comparing.get()
            role="group"
            aria-label=say!(text, ClusterName)
        >
            <div class="cl-boards">
                <Show
                    when=move || !parts.get().tree
                    fallback=move || view! { <ClusterTree board=first /> }
                >
                    <Nodes board=first />
                </Show>
                <Show when=has_second><Nodes board=second /></Show>
            </div>
            <Show when=move || parts.get().has(FigurePart::Legend)>{legend}</Show>
        </div>
    }
}

fn node_view(board: Board, node: Node) -> AnyView {
    if board.is_stage {
        view! { <StageLine board node /> }.into_any()
    } else {
        view! { <Card board node /> }.into_any()
    }
}

/// The cluster of one run.
#[component]
fn Nodes(board: Board) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let side = board.side;
    let overrides = use_context::<ClusterOverrides>().unwrap_or_default();
    let keeps_gutter = overrides.keeps_gutter;
    let name = overrides.run_names.map(|names| names[side].clone());
    let note = overrides.run_notes.map(|notes| notes[side].clone());
    let letter = side.letter();

    let heading = move || {
        let differing = lab.with_content(|session| differing_settings(text, session))?;
        let settings = name.as_ref().unwrap_or(&differing[side]).clone();
        Some(view! {
            <p class="cl-run" title=settings.clone()>
                <b>{letter}</b>" "{settings.clone()}{note.as_ref().map(ViewFn::run)}
            </p>
        })
    };

    let row = move |row| match row {
        Row::Node(node) => node_view(board, node),
        Row::Zone(index) => view! { <ZoneBox board index /> }.into_any(),
    };
    // On the stage, the brokers share the spare height.
    let heights = move || {
        let height = |row: &Row| match row {
            Row::Node(Node::Broker(_)) => " 1fr",
            _ => " auto",
        };
        let heights: String = board.rows.read().iter().map(height).collect();
        format!("grid-template-rows:{heights}")
    };
    let shows_network = move || board.parts.get().has(FigurePart::Messages);

    view! {
        <div
            class="cl-board"
            role="group"
            aria-label=move || lab.run_b.read().is_some().then_some(letter)
        >
            {(!board.is_stage).then_some(heading)}
            <div
                class="cl-grid"
                class:cl-wired=move || keeps_gutter || shows_network()
                style=move || board.is_stage.then(heights)
            >
                <For each=move || board.rows_in_zone(None) key=|row| *row children=row />
                <HeldMessages board />
                {board.extra(|extras| extras.row(board))}
                <Show when=shows_network><Network board /></Show>
            </div>
        </div>
    }
}
