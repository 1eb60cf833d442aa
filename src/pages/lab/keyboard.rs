//! Page-wide keyboard shortcuts.

use highwater_lab::session::{Command, Session};
use leptos::ev;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};

use super::state::Page;
use crate::browser::observe::on_window;

/// Matches a popover menu, or the button of an open popover menu.
const OPEN_MENU_SELECTOR: &str = "[popover], [popovertarget]:has(+ :popover-open)";

pub fn is_within(event: &Event, selector: &str) -> bool {
    let target = event
        .target()
        .and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}

/// Whether an event belongs to a text field, which has its own undo and paste.
pub fn is_typing(event: &Event) -> bool {
    is_within(
        event,
        "textarea, input:not([type=radio], [type=range], [type=checkbox])",
    )
}

/// The Undo or Redo that a key press asks for.
pub fn history_command(event: &KeyboardEvent) -> Option<Command> {
    let control = event.ctrl_key() || event.meta_key();
    match event.key().as_str() {
        // AltGr types letters, and reports Ctrl with Alt.
        _ if event.alt_key() => None,
        "z" | "Z" if control && event.shift_key() => Some(Command::Redo),
        "z" | "Z" if control => Some(Command::Undo),
        "y" if event.ctrl_key() => Some(Command::Redo),
        _ => None,
    }
}

pub fn handle_shortcuts(page: Page) {
    // A clicked button keeps the focus, but Space should then play the run instead of pressing that
    // button again.
    let clicked = StoredValue::new(false);
    on_window(ev::pointerdown, move |_| clicked.set_value(true));

    on_window(ev::keydown, move |event| {
        if event.key() == "Tab" || event.key() == "Enter" {
            clicked.set_value(false);
        }

        let has_dialog = matches!(document().query_selector("dialog[open]"), Ok(Some(_)));
        if event.default_prevented() || event.alt_key() || is_typing(&event) || has_dialog {
            return;
        }

        let control = event.ctrl_key() || event.meta_key();
        let command = match event.key().as_str() {
            _ if let Some(command) = history_command(&event) => command,
            // Fields and scrolling regions use the arrow keys and Space themselves.
            _ if control || is_within(&event, "input, select, pre, [role=region]") => return,
            "ArrowLeft" => Command::Seek(page.lab.peek(Session::previous_button_target)),
            "ArrowRight" => Command::Seek(page.lab.peek(Session::next_button_target)),
            " " if is_within(&event, OPEN_MENU_SELECTOR) => return,
            " " if clicked.get_value() => Command::PlayPause,
            " " if !is_within(&event, "button, summary, [role=button]") => Command::PlayPause,
            _ => return,
        };

        event.prevent_default();
        page.lab.dispatch(command);
    });
}
