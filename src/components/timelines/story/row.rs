//! The row of one scene in the Story view. Clicking it expands a Steps view of that scene.

use std::sync::Arc;

use highwater_diagram::story::{Role, SceneHeading, StoryRow};
use highwater_diagram::view::{Panel, TimelineOptions};
use highwater_i18n::{Text, say};
use highwater_lab::session::Command;
use highwater_lab::session::run_names::run_name;
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::StoryState;
use super::cells::{ClientCellView, ReplicaCellView};
use crate::components::timelines::steps::StepsView;
use crate::i18n::use_text;

/// The left padding of `.st-more`, in px.
const FOLD_INDENT: u32 = 30;

#[component]
pub(super) fn SceneRow(state: StoryState, index: usize) -> impl IntoView {
    let text = use_text();
    // Fall back to an empty row, because the story can shrink before `<For>` removes this
    // component.
    let row = Memo::new(move |_| {
        state
            .story
            .read()
            .rows
            .get(index)
            .cloned()
            .unwrap_or_default()
    });
    let heading = Memo::new(move |_| row.read().heading.clone());
    let is_open = Memo::new(move |_| state.opened.get() == Some(index));

    let is_later = move || {
        state
            .current
            .get()
            .is_some_and(|current| current < heading.read().number)
    };
    // The cells show the state at the end of the scene, so they are faint and inert until the
    // playhead gets there.
    let is_pending = Memo::new(move |_| {
        let is_playing = state.lab.playing.get() && !is_open.get();
        is_later() || (is_playing && state.lab.playhead.get() < row.read().end)
    });

    let class = move || {
        let heading = heading.get();
        let outcome = match heading.role {
            _ if is_later() => "st-pending st-later",
            _ if is_pending.get() => "st-pending",
            Role::Loss => "st-loss",
            _ if heading.is_cause => "st-cause",
            _ => "",
        };
        format!("st-row {outcome}")
    };
    let is_current = move || state.current.get() == Some(heading.read().number);

    let toggle = move |_| {
        state
            .opened
            .set((!is_open.get_untracked()).then_some(index));
        state.lab.dispatch(Command::Seek(row.read_untracked().end));
    };

    let title = move || {
        let heading = heading.get();
        let side = heading.side.filter(|_| state.names_runs);
        let run = side.map(|side| state.lab.with_content(|it| run_name(text, it, side)));
        scene_title(text, heading, run)
    };

    let log_count = Memo::new(move |_| {
        if state.shows(Panel::Lag) {
            row.read().replicas.len()
        } else {
            0
        }
    });
    let folded_role = move |column| {
        Memo::new(move |_| {
            let is_folded = |row| state.folding.is_folded(row);
            let story = state.story.get();
            story
                .role_named_in_fold(index, column, &is_folded)
                .map(str::to_owned)
        })
    };

    view! {
        <FoldedRowsLine state index />
        <div
            class=class
            role="row"
            data-later=say!(text, StoryLater)
            aria-current=move || is_current().then_some("step")
            data-deciding=move || state.deciding.get() == Some(index)
            hidden=move || state.folding.is_folded(index)
            on:click=toggle
        >
            <div class="st-title" role="rowheader">
                <button
                    type="button"
                    aria-expanded=move || is_open.get().to_string()
                    on:keydown=focus_adjacent_scene
                >
                    {title}
                </button>
            </div>
            <Show when=move || state.shows(Panel::Acks)>
                <ClientCellView
                    name=say!(text, ClusterProducer)
                    cell=Signal::derive(move || row.read().producer.clone())
                    is_pending
                />
            </Show>
            <For each=move || 0..log_count.get() key=|column| *column let:column>
                <ReplicaCellView
                    name=Signal::derive(move || state.log_names.read().get(column).cloned().unwrap_or_default())
                    cell=Signal::derive(move || row.read().replicas.get(column).cloned().unwrap_or_default())
                    folded_role=folded_role(column).into()
                    is_pending
                />
            </For>
            <Show when=move || state.shows(Panel::Visibility)>
                <ClientCellView
                    name=say!(text, ClusterConsumer)
                    cell=Signal::derive(move || row.read().consumer.clone())
                    is_pending
                />
            </Show>
        </div>
        <Show when=move || is_open.get()><SceneSteps state row /></Show>
    }
}

fn scene_title(text: &Text, heading: SceneHeading, run: Option<String>) -> impl IntoView + use<> {
    view! {
        <span class="st-number">{heading.number}{heading.letter()}</span>
        <span>
            {run.map(|run| view! { <small class="st-run">{run}</small>" " })}
            <time>{heading.pause}</time>" "
            <b>{heading.title}</b>" "
            <small class:st-harm=heading.shows_data_loss>{heading.consequences}</small>
            {(!heading.isr.is_empty()).then(|| view! {
                " "<small class="st-isr mark mark-info">{heading.isr}</small>
            })}
            <span class="unseen">
                {heading.is_cause.then(|| format!(" ({})", say!(text, StoryKeyCause)))}
            </span>
        </span>
    }
}

/// The line that names the scenes that are hidden just above the visible row at `index`, or after
/// the last one.
#[component]
pub(super) fn FoldedRowsLine(
    state: StoryState,
    #[prop(into)] index: Signal<usize>,
) -> impl IntoView {
    let text = use_text();
    let line = Memo::new(move |_| {
        let index = index.get();
        if state.folding.is_folded(index) {
            return None;
        }
        let width = state.width.get().saturating_sub(FOLD_INDENT);
        let is_folded = |row| state.folding.is_folded(row);
        state
            .story
            .read()
            .describe_fold(text, index, is_folded, width)
    });

    move || {
        let line = line.get()?;
        Some(view! { <div class="st-more" role="row"><div role="cell">{line}</div></div> })
    }
}

#[component]
fn SceneSteps(state: StoryState, row: Memo<Arc<StoryRow>>) -> impl IntoView {
    let options = Memo::new(move |_| TimelineOptions {
        range: Some((row.read().start.at, row.read().end.at)),
        ..state.options.get()
    });
    view! {
        <div class="st-steps" role="row">
            <div role="cell"><StepsView timelines=state.timelines options is_nested=true /></div>
        </div>
    }
}

/// Moves the focus to the button of the previous or next visible row when the user presses Up or
/// Down.
fn focus_adjacent_scene(event: KeyboardEvent) {
    let neighbour: fn(&Element) -> Option<Element> = match event.key().as_str() {
        "ArrowDown" => Element::next_element_sibling,
        "ArrowUp" => Element::previous_element_sibling,
        _ => return,
    };

    let row = event_target::<Element>(&event)
        .closest(".st-row")
        .ok()
        .flatten();
    let mut others = std::iter::successors(row, neighbour).skip(1);
    let button = others.find_map(|row| {
        row.query_selector(".st-row:not([hidden]) > .st-title > button")
            .ok()?
    });

    if let Some(button) = button {
        event.prevent_default();
        let _ = button.unchecked_ref::<HtmlElement>().focus();
    }
}
