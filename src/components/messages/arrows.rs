//! The click targets, highlights and keyboard control over the arrows of one run.

use highwater_core::kafka::ids::MessageId;
use highwater_diagram::messages::{Diagram, MessageRow};
use highwater_i18n::say;
use highwater_lab::messages::{Move, counterpart};
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use super::diagram::DiagramOverlayInput;
use super::state::MessagesState;
use crate::i18n::use_text;
use crate::store::use_lab;

#[component]
pub fn Arrows(state: MessagesState, drawing: DiagramOverlayInput) -> impl IntoView {
    let DiagramOverlayInput {
        side,
        diagram,
        window,
    } = drawing;
    let lab = use_lab();
    let text = use_text();
    let messages = state.run_messages(side);

    let targets = move || {
        let diagram = diagram.get();
        let (top, bottom) = window.get();
        let rows = diagram.rows_between(top, bottom).iter();
        rows.filter_map(|row| Some((row.arrow()?.message, row_outline_path(&diagram, row))))
            .collect::<Vec<_>>()
    };

    let selected = move || {
        let id = state.selected.get()?;
        (state.side.get() == side).then_some(id)
    };
    let paired = move || counterpart(&messages.result.get().run, selected()?).map(|other| other.id);
    let highlight = move |id: Option<MessageId>| {
        let diagram = diagram.get();
        Some(row_outline_path(&diagram, diagram.row_of_message(id?)?))
    };

    let select = move |id| {
        state.side.set(side);
        state.select(id);
    };
    let navigate = move |event: KeyboardEvent| {
        let Some(step) = move_for(&event) else { return };
        event.prevent_default();
        event.stop_propagation();
        if let Some(id) = step.target(
            &messages.result.get().run,
            &diagram.get(),
            selected(),
            lab.playhead.get().at,
        ) {
            select(id);
        }
    };

    let label = move || {
        let diagram = diagram.get();
        say!(
            text,
            MessagesLabel,
            n = diagram.arrows().count(),
            lanes = diagram.node_names(text)
        )
    };

    view! {
        <g id=messages.id class="arrows" tabindex="0" role="group" aria-label=label on:keydown=navigate>
            <path class="arrow-paired" d=move || highlight(paired()) />
            <path class="arrow-selected" d=move || highlight(selected()) />
            <For each=targets key=Clone::clone let((id, path))>
                <path class="arrow-target" d=path on:click=move |_| select(id) />
            </For>
        </g>
    }
}

fn row_outline_path(diagram: &Diagram, row: &MessageRow) -> String {
    format!("M0 {}H{}V{}H0z", row.top + 1, diagram.width, row.bottom + 1)
}

fn move_for(event: &KeyboardEvent) -> Option<Move> {
    match event.key().as_str() {
        _ if event.alt_key() || event.ctrl_key() || event.meta_key() => None,
        "ArrowDown" => Some(Move::Next),
        "ArrowUp" => Some(Move::Previous),
        "ArrowLeft" | "ArrowRight" => Some(Move::Counterpart),
        "Home" => Some(Move::First),
        "End" => Some(Move::Last),
        _ => None,
    }
}
