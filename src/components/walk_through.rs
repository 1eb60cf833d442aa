//! Steps through the causes of the verdict.

use highwater_i18n::say;
use highwater_lab::session::{Command, Session};
use leptos::prelude::*;
use leptos::{ev, html};
use wasm_bindgen::JsCast;

use crate::i18n::use_text;
use crate::store::use_lab;

/// The button that starts the walk-through. Its steps appear in the playback bar.
#[component]
pub fn WalkThrough() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let empty = move || lab.with_content(|session| session.walk_steps().is_empty());
    view! {
        <button type="button" class="btn walk-start" hidden=empty on:click=move |_| lab.dispatch(Command::Walk(Some(0)))>
            {say!(text, WalkStart)}
        </button>
    }
}

/// Back, Next and Close. Takes the focus when it appears and returns it when the user closes it.
#[component]
pub(super) fn WalkControls() -> impl IntoView {
    let (lab, text) = (use_lab(), use_text());
    let step = lab.select(|session| session.walk_step().unwrap_or(0));
    let total = lab.peek(Session::walk_steps).len();
    let next = NodeRef::<html::Button>::new();
    let opener = StoredValue::new_local(document().active_element());
    next.on_load(|button| {
        let _ = button.focus();
    });

    let close = move || {
        if let Some(opener) = opener.get_value() {
            let _ = opener.unchecked_ref::<web_sys::HtmlElement>().focus();
        }
        lab.dispatch(Command::Walk(None));
    };
    let go = move |by: isize| match step.get_untracked().saturating_add_signed(by) {
        step if step < total => lab.dispatch(Command::Walk(Some(step))),
        _ => close(),
    };
    let on_key = move |event: ev::KeyboardEvent| {
        match event.key().as_str() {
            "ArrowLeft" => go(-1),
            "ArrowRight" => go(1),
            "Escape" => close(),
            _ => return,
        }
        event.stop_propagation();
    };
    view! {
        <div class="player-controls" on:keydown=on_key>
            <button type="button" class="btn" aria-disabled=move || (step.get() == 0).to_string() on:click=move |_| go(-1)>
                {say!(text, WalkBack)}
            </button>
            <button type="button" class="btn main player-toggle" node_ref=next on:click=move |_| go(1)>
                {move || if step.get() + 1 == total { say!(text, WalkDone) } else { say!(text, WalkNext) }}
            </button>
            <span class="walk-position">{move || say!(text, WalkPosition, n = step.get() + 1, total = total)}</span>
            <button type="button" class="btn player-step" aria-label=say!(text, WalkClose) on:click=move |_| close()>
                "×"
            </button>
        </div>
    }
}
