//! One node as a line of the stage.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels;
use highwater_diagram::cluster::labels::stage::{self, Note};
use leptos::prelude::*;

use super::actions::ActionBar;
use super::board::Board;
use super::card::Badges;
use super::log::ReplicaLog;
use super::node::NodeState;
use super::record_row::{Offsets, RecordStrip};
use super::timer::TimeoutCountdown;
use crate::i18n::use_text;

/// A node's name above its state, its records, its label above its offsets, and its buttons.
#[component]
pub fn StageLine(board: Board, node: Node) -> impl IntoView {
    let text = use_text();
    let NodeState {
        name,
        kind,
        controls,
        is_leader,
        has_log,
        has_record_row,
    } = NodeState::new(board, node);

    let class = board.select(move |snapshot, parts| labels::card_class(snapshot, node, parts));
    let state =
        board.select(move |snapshot, parts| stage::state_labels(text, snapshot, node, parts));
    let notes = board.select(move |snapshot, parts| stage::notes(text, snapshot, node, parts));
    let reported_leo = board.select(move |snapshot, parts| {
        let replica = snapshot.replica(node);
        let label = replica.and_then(|it| labels::reported_leo_label(text, snapshot, it, parts));
        label.into_iter().collect()
    });

    let records = move || match node {
        _ if has_record_row.get() => Some(view! { <RecordStrip board node /> }.into_any()),
        Node::Producer | Node::Consumer => Some(view! { <ClientBadges board node /> }.into_any()),
        _ => has_log
            .get()
            .then(|| view! { <ReplicaLog board node is_leader /> }.into_any()),
    };
    let note = |note: Note| view! { <span class=note.topic.class()>{note.text}</span>" " };

    view! {
        <div class=class data-node=kind role="group" aria-label=name.clone()>
            <div class="cl-head">
                <b data-term=(node == Node::Controller).then_some("controller")>{name.clone()}</b>" "
                <span class="cl-state"><Badges labels=state focusable=true /></span>
            </div>
            {records}
            <div class="cl-notes">
                {move || notes.get().into_iter().map(note).collect_view()}
                <TimeoutCountdown board node />
                <Show when=move || has_log.get()>
                    <span class="cl-offsets">
                        <Offsets board node is_leader />
                        <Badges labels=reported_leo focusable=true />
                    </span>
                </Show>
            </div>
            <ActionBar board controls name=labels::name(text, node) node />
        </div>
    }
}

/// The producer's sends or the consumer's reads, beside logs that have cells.
#[component]
fn ClientBadges(board: Board, node: Node) -> impl IntoView {
    let text = use_text();
    let labels =
        board.select(move |snapshot, parts| labels::status_labels(text, snapshot, node, parts));
    view! { <div class="cl-status"><Badges labels /></div> }
}
