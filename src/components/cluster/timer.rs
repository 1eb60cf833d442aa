//! A countdown of the time left until a timeout expires.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels;
use leptos::prelude::*;

use super::board::Board;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Shows the time left until a broker's session timeout or a follower's replica lag timeout
/// expires, on the card of `node`.
#[component]
pub fn TimeoutCountdown(board: Board, node: Node) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let timer = board.select(move |snapshot, parts| snapshot.timer_shown_on(node, parts));

    move || {
        let timer = timer.get()?;
        Some(view! {
            <span
                class="cl-timer"
                role="timer"
                style=move || format!("--left:{:.3}", timer.fraction_left(lab.animated_time()))
            >
                {move || labels::timer_label(text, timer, node, lab.animated_time()).text}
            </span>
        })
    }
}
