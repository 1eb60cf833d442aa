//! Draws the cluster as a tree: the producer and the topic at the top, then the leader, then the
//! followers.

use highwater_diagram::cluster::{TreeBox, labels, tree_levels};
use highwater_i18n::say;
use leptos::prelude::*;

use super::board::Board;
use super::card::{Badges, Card};
use crate::i18n::use_text;

#[component]
pub fn ClusterTree(board: Board) -> impl IntoView {
    let text = use_text();
    let levels = board.select(move |snapshot, parts| tree_levels(text, snapshot, parts));

    let branch = move |TreeBox { node, arrow }| {
        let card = match node {
            Some(node) => view! { <Card board node /> }.into_any(),
            None => view! { <TopicCard board /> }.into_any(),
        };
        let flow = move || board.record_flow(node?);
        let arrow = arrow.map(|(state, label)| {
            view! { <span class=labels::link_class(state) data-flow=flow>{label}</span> }
        });
        view! { <div>{card}<p class="cl-branch" aria-hidden="true">{arrow}</p></div> }
    };
    let level = move |branches: Vec<TreeBox>| {
        view! {
            <div>{branches.into_iter().map(branch).collect_view()}</div>
        }
    };

    view! { <div class="cl-tree">{move || levels.get().map(level)}</div> }
}

#[component]
fn TopicCard(board: Board) -> impl IntoView {
    let text = use_text();
    let labels = board.select(move |snapshot, _| labels::topic_labels(text, snapshot));
    view! {
        <div class="cl-card" role="group" aria-label=say!(text, ClusterTopic)>
            <div class="cl-head"><b>{say!(text, ClusterTopic)}</b></div>
            <div class="cl-status"><Badges labels /></div>
        </div>
    }
}
