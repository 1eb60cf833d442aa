//! One node of the cluster.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::Replica;
use highwater_diagram::cluster::labels::{self, Label};
use highwater_lab::controls::Controls;
use leptos::prelude::*;

use super::ClusterOverrides;
use super::actions::ActionBar;
use super::board::Board;
use super::log::ReplicaLog;
use super::timer::TimeoutCountdown;
use crate::i18n::use_text;

#[component]
pub fn Card(board: Board, node: Node) -> impl IntoView {
    let text = use_text();
    let roles =
        board.select(move |snapshot, parts| labels::role_labels(text, snapshot, node, parts));
    let status =
        board.select(move |snapshot, parts| labels::status_labels(text, snapshot, node, parts));
    let offer =
        board.select(move |snapshot, _| board.controls.get().node_controls(text, snapshot, node));
    let is_broker = matches!(node, Node::Broker(_));
    let overrides = use_context::<ClusterOverrides>().unwrap_or_default();
    let has_added_button = overrides.buttons.iter().any(|(owner, _)| *owner == node);
    let name = (overrides.producer_name)
        .filter(|_| node == Node::Producer)
        .unwrap_or_else(|| labels::name(text, node));
    let has_status_line = move || match node {
        Node::Controller => true,
        Node::Consumer => false,
        _ => board.controls.get() != Controls::NONE || (is_broker && has_added_button),
    };
    let is_leader =
        board.select(move |snapshot, _| snapshot.partition.leader.map(Node::Broker) == Some(node));
    // Take the followers' role badges out of the tab order, because they would repeat the same glossary terms.
    let focusable = Signal::derive(move || is_leader.get() || !is_broker);
    view! {
        <div
            class="cl-card"
            class:cl-broker=is_broker
            class:cl-tall=has_status_line
            class:cl-down=move || board.replica(node, Replica::is_up) == Some(false)
            class:cl-leading=move || board.replica(node, |replica| replica.leading.is_some()) == Some(true)
            role="group"
            aria-label=name.clone()
        >
            <div class="cl-head">
                <b data-term=(node == Node::Controller).then_some("controller")>{name.clone()}</b>
                <Badges labels=roles focusable />
            </div>
            {is_broker.then(|| view! { <div class="cl-body"><ReplicaLog board node is_leader /><Show when=move || !has_status_line()><TimeoutCountdown board node /></Show></div> })}
            <div class="cl-status">
                <Badges labels=status focusable=is_broker />
                <Show when=has_status_line><TimeoutCountdown board node /></Show>
            </div>
            <ActionBar offer name=labels::name(text, node) node />
        </div>
    }
}

#[component]
pub fn Badges(
    labels: Memo<Vec<Label>>,
    /// Whether the Tab key stops at the badges that name a glossary term.
    #[prop(optional, into)]
    focusable: Signal<bool>,
) -> impl IntoView {
    let badge = move |label: Label| {
        let tabindex = (label.term.is_some() && focusable.get()).then_some("0");
        view! { <span class=format!("cl-badge {}", label.tone.class()) data-term=label.term tabindex=tabindex>{label.text}</span>" " }
    };
    move || labels.get().into_iter().map(badge).collect_view()
}
