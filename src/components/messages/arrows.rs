//! The arrows of one run: a static SVG layer under the click targets and the highlights.

use std::sync::Arc;

use highwater_core::kafka::ids::MessageId;
use highwater_diagram::messages::arrow::Arrow;
use highwater_diagram::messages::{Diagram, Marks, Room};
use highwater_diagram::svg;
use highwater_i18n::say;
use highwater_lab::export::messages::{lanes, names};
use highwater_lab::messages::{Move, counterpart};
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;

use super::state::MessagesState;
use crate::components::timelines::Layer;
use crate::i18n::use_text;
use crate::store::{shared_memo, use_lab};

#[component]
pub fn Arrows(layer: Layer, state: MessagesState) -> impl IntoView {
    let (lab, text, side) = (use_lab(), use_text(), state.side(layer.is_b));
    let diagram = use_diagram(layer, state);
    let drawing = Memo::new(move |_| {
        let window = layer.window.get();
        let holds = |n: usize| say!(text, FoldHolds, n = n);
        diagram.get().markup(
            window.top,
            window.bottom,
            &Marks {
                holds: Some(&holds),
                still: false,
            },
        )
    });
    Effect::new(move || side.lane_names.set(svg::markup(diagram.get().heads())));
    Effect::new(move || side.omitted.set(drawing.read().1));

    let targets = move || {
        let (diagram, window) = (diagram.get(), layer.window.get());
        let (arrows, _) = diagram.visible_arrows(window.top, window.bottom);
        arrows
            .into_iter()
            .map(|arrow| (arrow.message, path(arrow)))
            .collect::<Vec<_>>()
    };
    let selected = move || {
        state
            .selected
            .get()
            .filter(|_| state.in_b.get() == layer.is_b)
    };
    let paired = move || counterpart(&side.result.get().run, selected()?).map(|other| other.id);
    let highlight = move |id: Option<MessageId>| diagram.get().arrow(id?).map(path);
    let select = move |id| {
        state.in_b.set(layer.is_b);
        state.select(id);
    };
    let navigate = move |event: KeyboardEvent| {
        let Some(step) = move_for(&event) else { return };
        event.prevent_default();
        event.stop_propagation();
        if let Some(id) = step.target(
            &side.result.get().run,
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
            n = diagram.arrows.len(),
            lanes = lanes(text, &diagram)
        )
    };
    view! {
        <g id=side.id class="arrows" tabindex="0" role="group" aria-label=label on:keydown=navigate>
            <g aria-hidden="true" inner_html=move || drawing.read().0.clone() />
            <g transform="scale(0.1)">
                <path class="arrow-paired" d=move || highlight(paired()) />
                <path class="arrow-selected" d=move || highlight(selected()) />
                <For each=targets key=Clone::clone let((id, path))>
                    <path class="arrow-target" d=path on:click=move |_| select(id) />
                </For>
            </g>
        </g>
    }
}

/// The lane names above the arrows, and a note if some arrows are left out.
#[component]
pub fn Heading(layer: Layer, state: MessagesState) -> impl IntoView {
    let (text, side) = (use_text(), state.side(layer.is_b));
    let note = move || {
        Some(side.omitted.get())
            .filter(|n| *n > 0)
            .map(|n| say!(text, NotDrawn, n = n))
    };
    view! {
        <g inner_html=move || side.lane_names.get() />
        <text class="notelost" x=move || layer.picture.read().beside_strip().0 / 10 y="14">{note}</text>
    }
}

fn use_diagram(layer: Layer, state: MessagesState) -> Memo<Arc<Diagram>> {
    let (lab, text, side) = (use_lab(), use_text(), state.side(layer.is_b));
    shared_memo(move || {
        let picture = layer.picture.get();
        let (left, right) = picture.beside_strip();
        let room = Room {
            left,
            right,
            top: picture.head,
            fold: picture.fold,
            // The picture changes whenever the folds do.
            unfolded: lab.peek(|session| session.unfolded().clone()),
            idle: state.show_idle.get(),
            record: lab.selected.get(),
        };
        let (own, other) = (side.result.get(), state.side(!layer.is_b).result.get());
        let mut runs = vec![&own.run];
        runs.extend(lab.run_b.get().map(|_| &other.run));
        Arc::new(Diagram::new(
            &runs,
            &side.reading.get(),
            &room,
            &names(text),
        ))
    })
}

/// The line of an arrow, in tenths of a px.
fn path(Arrow { from, to, .. }: &Arrow) -> String {
    format!("M{} {}L{} {}", from.x, from.y, to.x, to.y)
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
