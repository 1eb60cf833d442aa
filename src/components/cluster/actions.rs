//! The buttons and the menu with which the user acts on a node or a zone.

use std::sync::atomic::{AtomicUsize, Ordering};

use highwater_core::kafka::message::Node;
use highwater_i18n::say;
use highwater_lab::controls::{Control, ControlSet};
use highwater_lab::session::{Command, Session};
use leptos::prelude::*;
use leptos::{ev, html};

use super::{Board, ClusterOverrides};
use crate::browser::{click, focus, popover};
use crate::i18n::use_text;
use crate::store::use_lab;

const MENU_WIDTH: f64 = 290.0;

/// The action buttons, such as Crash, and the "⋯" menu of the node or zone called `name`.
#[component]
pub fn ActionBar(
    board: Board,
    controls: Memo<ControlSet>,
    #[prop(into)] name: Signal<String>,
    #[prop(optional)] node: Option<Node>,
) -> impl IntoView {
    let lab = use_lab();
    let is_producer = node == Some(Node::Producer);

    // Half a stage has no room for buttons, and steady traffic needs no Send.
    let is_halved = Memo::new(move |_| board.is_stage && lab.run_b.read().is_some());
    let is_sending = lab.select(move |it| board.is_stage && is_producer && Session::is_sending(it));
    let controls = Memo::new(move |_| {
        let mut controls = controls.get();
        if is_halved.get() || is_sending.get() {
            controls.move_buttons_to_menu();
        }
        controls
    });

    // Buttons are keyed by position from the right, so that the Crash button keeps the focus when
    // it turns into Restart.
    let button = move |slot: usize| {
        let control = move || controls.read().buttons.iter().nth_back(slot).cloned();
        let act = move |event| {
            // A second Send is another record, but a second Crash would be a Restart.
            if let Some(control) = control()
                && (is_producer || !click::is_second(&event))
            {
                lab.dispatch(control.command);
            }
        };
        view! {
            <button type="button" class="btn" class:main=is_producer && !board.is_stage on:click=act>
                {move || control().map(|control| control.label)}
            </button>
        }
    };

    let slots = move || {
        focus::keep_in(".cl-actions", &["button"]);
        (0..controls.read().buttons.len()).rev()
    };

    let page_buttons = use_context::<ClusterOverrides>()
        .unwrap_or_default()
        .buttons;
    let page_button = page_buttons
        .into_iter()
        .find(|(owner, _)| Some(*owner) == node);
    let page_button = StoredValue::new(page_button.map(|(_, button)| button));
    let page_button_if =
        move |is_here: bool| Some(page_button.get_value().filter(|_| is_here)?.run());

    // On the stage, the page's button follows Send, so that it stays in place when Send goes.
    view! {
        <div class="cl-actions" tabindex="-1">
            {page_button_if(!board.is_stage)}
            <For each=slots key=|slot| *slot children=button />
            {move || page_button_if(board.is_stage && !is_halved.get())}
            <Show when=move || !controls.read().menu.is_empty()>
                <ActionMenu controls name first_item=move || page_button_if(is_halved.get()) />
            </Show>
        </div>
    }
}

#[component]
fn ActionMenu(
    controls: Memo<ControlSet>,
    name: Signal<String>,
    #[prop(into)] first_item: ViewFn,
) -> impl IntoView {
    static NEXT_ID: AtomicUsize = AtomicUsize::new(0);
    let lab = use_lab();
    let text = use_text();
    let id = format!("cluster-menu-{}", NEXT_ID.fetch_add(1, Ordering::Relaxed));
    let menu = NodeRef::<html::Div>::new();
    let position = RwSignal::new(String::new());
    let is_open = RwSignal::new(false);

    let open = move |event: ev::MouseEvent| {
        // Playback without traffic skips ahead, so the moment would pass while the user chooses.
        if !lab.is_live.get_untracked() {
            lab.dispatch(Command::Pause);
        }
        is_open.set(true);
        position.set(popover::style_near(&event_target(&event), MENU_WIDTH));
    };
    let on_toggle = move |_| {
        is_open.set(
            menu.get()
                .is_some_and(|menu| menu.matches(":popover-open") == Ok(true)),
        )
    };

    // The items keep their places while the menu is open. One that no longer applies is dimmed.
    let item = move |listed: Control| {
        let label = listed.label.clone();
        let current = Signal::derive(move || controls.read().current_menu_item(&listed).cloned());
        let act = move |_| {
            if let (Some(control), Some(menu)) = (current.get(), menu.get()) {
                let _ = menu.hide_popover();
                lab.dispatch(control.command);
            }
        };
        let is_disabled = move || current.get().is_none().to_string();
        view! {
            <button type="button" aria-disabled=is_disabled on:click=act>
                {move || current.get().map_or_else(|| label.clone(), |control| control.label)}
            </button>
        }
    };

    // Listen on the wrapper `<div>`, because the "⋯" button keeps the focus on opening, so its keys
    // never reach the menu.
    let keydown = move |event: ev::KeyboardEvent| {
        if let Some(menu) = menu.get()
            && is_open.get()
            && focus::move_with_arrow_keys(&menu, &event.key())
        {
            event.prevent_default();
        }
    };

    let label = move || say!(text, ControlMore, node = name.get());
    view! {
        <div class="contents" on:keydown=keydown>
            <button
                type="button"
                class="btn"
                popovertarget=id.clone()
                aria-label=label
                on:click=open
            >
                "⋯"
            </button>
            <div
                class="cl-menu"
                id=id
                popover="auto"
                node_ref=menu
                style=move || position.get()
                on:toggle=on_toggle
            >
                {move || {
                    is_open.get().then(|| view! {
                        <p>{name}</p>
                        {first_item.run()}
                        {controls.get_untracked().menu.into_iter().map(item).collect_view()}
                    })
                }}
            </div>
        </div>
    }
}
