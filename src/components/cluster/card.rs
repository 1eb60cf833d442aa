//! One node of the cluster.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::Sent;
use highwater_diagram::cluster::labels::{self, Label};
use highwater_diagram::part::Mask;
use highwater_lab::controls::Controls;
use leptos::html;
use leptos::prelude::*;

use super::ClusterOverrides;
use super::actions::ActionBar;
use super::board::Board;
use super::icon::NodeIcon;
use super::log::ReplicaLog;
use super::node::NodeState;
use super::record_row::RecordRow;
use super::timer::TimeoutCountdown;
use crate::i18n::use_text;

/// A node's name, roles, status and buttons, with its log if it has one.
#[component]
pub fn Card(board: Board, node: Node) -> impl IntoView {
    let text = use_text();
    let NodeState {
        name,
        kind,
        controls,
        is_leader,
        has_log,
        has_record_row,
    } = NodeState::new(board, node);
    let roles =
        board.select(move |snapshot, parts| labels::role_labels(text, snapshot, node, parts));

    let detail = move |sent: &Sent| board.extra(|extras| extras.send_detail(sent)).flatten();
    let status = board.select(move |snapshot, parts| match node {
        Node::Producer if !snapshot.has_record_row(node) => {
            labels::send_labels(text, snapshot, parts, &detail)
        }
        Node::Controller if board.extra(|extras| extras.explains(board, node)) == Some(true) => {
            let parts = parts.with_masks(&[Mask::ControllerReasons]);
            labels::status_labels(text, snapshot, node, parts)
        }
        _ => labels::status_labels(text, snapshot, node, parts),
    });

    let is_broker = matches!(node, Node::Broker(_));
    let name_class = board.select(move |snapshot, _| labels::name_class(snapshot, node));

    let overrides = use_context::<ClusterOverrides>().unwrap_or_default();
    let has_added_button = overrides.buttons.iter().any(|(owner, _)| *owner == node);
    // Whether the status gets a line of its own, instead of the space between name and buttons.
    let has_status_line = move || match node {
        Node::Controller => true,
        Node::Consumer => false,
        _ => board.controls.get() != Controls::None || has_added_button,
    };

    // Take the followers' role badges out of the tab order, because they would repeat the same
    // glossary terms.
    let focusable = Signal::derive(move || is_leader.get() || !is_broker);

    let class = board.select(move |snapshot, parts| {
        let state = labels::card_class(snapshot, node, parts);
        if has_record_row.get() {
            return format!("{state} rec-row");
        }
        let log = if has_log.get() { " cl-broker" } else { "" };
        let tall = if has_status_line() { " cl-tall" } else { "" };
        format!("{state}{log}{tall}")
    });
    let is_subject = move || board.extra(|extras| extras.is_subject(board, node)) == Some(true);

    let cells_and_status = move || {
        view! {
            <Show when=move || has_log.get()>
                <div class="cl-body">
                    <ReplicaLog board node is_leader />
                    <Show when=move || !has_status_line()><TimeoutCountdown board node /></Show>
                </div>
            </Show>
            <div class="cl-status">
                <Badges labels=status focusable=is_broker />
                <Show when=move || has_status_line() || !has_log.get()>
                    <TimeoutCountdown board node />
                </Show>
            </div>
        }
    };

    view! {
        <div class=class data-node=kind data-subject=is_subject role="group" aria-label=name.clone()>
            <div class="cl-head">
                <b class=move || name_class.get() data-term=(node == Node::Controller).then_some("controller")>
                    <NodeIcon node />{name.clone()}
                </b>
                <Badges labels=roles focusable />
            </div>
            <Show when=move || has_record_row.get() fallback=cells_and_status>
                <RecordRow board node status is_leader />
            </Show>
            <ActionBar board controls name=labels::name(text, node) node />
            {board.extra(|extras| extras.card_footer(board, node))}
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
        // An error name such as NOT_ENOUGH_REPLICAS may wrap between its words.
        let word = |word: &str| (word.to_owned(), word.ends_with('_').then(html::wbr));
        let words = label.text.split_inclusive('_').map(word).collect_view();
        view! {
            <span
                class=format!("cl-badge {}", label.tone.class())
                data-term=label.term
                tabindex=tabindex
            >
                {words}
            </span>" "
        }
    };
    move || labels.get().into_iter().map(badge).collect_view()
}
