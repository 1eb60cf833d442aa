//! The icon of each kind of node.

use highwater_core::kafka::message::Node;
use leptos::prelude::*;

const PAPER_PLANE: &str = "M13 1 1 6l5 2 2 5zM13 1 6 8";
const DISKS: &str = "M2 3a5 2 0 0 0 10 0A5 2 0 0 0 2 3v8a5 2 0 0 0 10 0V3M2 7a5 2 0 0 0 10 0";
const INBOX: &str = "M7 1v8M4 6l3 3 3-3M1 9v4h12V9";
const STEERING_WHEEL: &str = "M1 7a6 6 0 0 0 12 0A6 6 0 0 0 1 7l4-1h4l4 1M5 6l2 3 2-3M7 9v4";

#[component]
pub fn NodeIcon(node: Node) -> impl IntoView {
    let outline = match node {
        Node::Producer => PAPER_PLANE,
        Node::Broker(_) => DISKS,
        Node::Consumer => INBOX,
        Node::Controller => STEERING_WHEEL,
    };
    view! { <svg class="cl-icon" viewBox="0 0 14 14" aria-hidden="true"><path d=outline /></svg> }
}
