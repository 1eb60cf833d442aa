//! A replica's log with its HW, LSO and LEO markers.

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels::{self, CellLabel};
use highwater_i18n::say;
use highwater_lab::session::Command;
use leptos::prelude::*;

use super::board::Board;
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Log(board: Board, node: Node) -> impl IntoView {
    let text = use_text();
    let cells = board.select(move |snapshot, parts| {
        snapshot
            .replica(node)
            .map_or_else(Vec::new, |replica| labels::cells(snapshot, replica, parts))
    });
    let style = move || {
        board.replica(node, |replica| {
            let [hw, lso, leo] =
                [replica.hw, replica.lso, replica.leo].map(|offset| replica.column(offset));
            let (columns, digits) = (replica.cells.len(), replica.hw.to_string().len());
            format!(
                "--columns:{columns};--hw-at:{hw};--lso-at:{lso};--leo-at:{leo};--digits:{digits}"
            )
        })
    };
    let hide_hw = move || !board.parts.get().hw;
    let leads = move || board.snapshot.read().partition.leader.map(Node::Broker) == Some(node);
    view! {
        <div class="cl-log" style=style>
            <div role="img" aria-label=move || board.replica(node, |replica| labels::describe_log(text, replica))>
                <div class="cl-cells">
                    <For each=move || 0..cells.read().len() key=|column| *column let:column>
                        <LogCell cell=Memo::new(move |_| cells.read().get(column).cloned().unwrap_or_default()) />
                    </For>
                    <i class="cl-lso-line" hidden=hide_hw />
                    <i class="cl-hw-line" hidden=hide_hw />
                </div>
                <div class="cl-marks">
                    <div class="cl-before-leo">
                        <div class="cl-hw-mark" hidden=hide_hw>
                            <span data-term="hw">"HW "{move || board.replica(node, |replica| replica.hw.0)}</span>
                        </div>
                    </div>
                    <span data-term="leo" hidden=move || !board.parts.get().leo>
                        "LEO "{move || board.replica(node, |replica| replica.leo.0)}
                    </span>
                </div>
            </div>
            {board.hw_guess.map(|on_guess| view! { <Show when=leads><HwGuess board node on_guess /></Show> })}
        </div>
    }
}

#[component]
fn LogCell(cell: Memo<CellLabel>) -> impl IntoView {
    let lab = use_lab();
    let selected = move || {
        cell.read()
            .record
            .is_some_and(|record| lab.selected.get() == Some(record))
    };
    let toggle = move |_| {
        let record = cell.get().record.filter(|_| !selected());
        lab.dispatch(Command::Select(record));
    };
    view! {
        <span class=move || format!("cl-cell {}", cell.read().class) data-selected=selected on:click=toggle>
            <b>{move || cell.get().name}</b>
            <small>
                <span class="cl-offset">{move || cell.get().offset}</span>
                {move || cell.get().epoch.map(|epoch| view! { <span class="cl-epoch" data-term="epoch">{epoch}</span> })}
            </small>
        </span>
    }
}

/// A slider over the cells, for predicting the HW.
#[component]
fn HwGuess(board: Board, node: Node, on_guess: Callback<Offset>) -> impl IntoView {
    let text = use_text();
    let guess = RwSignal::new(None);
    let offset = move || {
        guess
            .get()
            .or_else(|| board.replica(node, |replica| replica.hw))
            .unwrap_or_default()
    };
    let on_input = move |event| {
        let column: usize = event_target_value(&event).parse().unwrap_or(0);
        if let Some(offset) = board
            .replica(node, |replica| {
                Some(replica.cells.get(column)?.offsets.start)
            })
            .flatten()
        {
            guess.set(Some(offset));
            on_guess.run(offset);
        }
    };
    let column = move || board.replica(node, |replica| replica.column(offset()));
    view! {
        <input
            type="range"
            class="cl-guess"
            max=move || board.replica(node, |replica| replica.cells.len() - 1)
            value=column
            aria-label=say!(text, ClusterGuessHw)
            aria-valuetext=move || offset().to_string()
            on:input=on_input
        />
    }
}
