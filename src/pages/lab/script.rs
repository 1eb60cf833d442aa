//! The script editor and its errors.

use highwater_core::scenario::ScriptError;
use highwater_i18n::mistake::mistake;
use highwater_i18n::say;
use highwater_lab::error_span::ErrorSpan;
use highwater_lab::session::Command;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlTextAreaElement, KeyboardEvent};

use super::files::{OpenButton, SaveScriptButton};
use super::keyboard::history_command;
use super::state::use_page;
use crate::browser::scroll;
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;

pub const EDITOR_ID: &str = "script-text";
const MAX_ERRORS: usize = 20;
/// A pause in typing of this many ms ends an undo step.
const TYPING_PAUSE_MS: f64 = 1_000.0;
/// The width of a monospaced character, relative to the font's size.
const CHARACTER_WIDTH: f64 = 0.6;

#[component]
pub fn ScriptView() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let script = Signal::derive(move || lab.script.get().to_string());

    view! {
        <div class="script-editor">
            <ScriptText script />
            <ScriptErrors />
            <p class="quiet">{say!(text, ScriptHint)}</p>
            <div class="lab-row">
                <CopyButton content=script /><SaveScriptButton /><OpenButton />
            </div>
        </div>
    }
}

/// The text area, with its line numbers.
#[component]
fn ScriptText(script: Signal<String>) -> impl IntoView {
    let lab = use_page().lab;
    let invalid = lab.select(|session| !session.errors().is_empty());

    let last_input = StoredValue::new(0.0);
    let edit = move |event| {
        let now = js_sys::Date::now();
        if now - last_input.get_value() >= TYPING_PAUSE_MS {
            lab.dispatch(Command::FinishTyping);
        }
        last_input.set_value(now);
        lab.dispatch(Command::EditText(event_target_value(&event)));
    };

    // The browser's own history knows nothing of the edits that toggles and buttons make.
    let undo_or_redo = move |event: KeyboardEvent| {
        let Some(command) = history_command(&event) else {
            return;
        };
        event.prevent_default();
        lab.dispatch(command);

        let editor: HtmlTextAreaElement = event_target(&event);
        let before = editor.value();
        let after = lab.peek(|session| session.text().clone());
        if before != *after {
            let caret = end_of_change(&before, &after);
            editor.set_value(&after);
            let _ = editor.set_selection_range(caret, caret);
        }
    };

    let line_count = Memo::new(move |_| lab.script.read().split('\n').count());
    let numbers = move || {
        let numbers: Vec<_> = (1..=line_count.get()).map(|it| it.to_string()).collect();
        numbers.join("\n")
    };
    let digits = move || format!("--digits:{}", line_count.get().max(10).ilog10() + 1);
    let scrolled = RwSignal::new(0);

    view! {
        <div class="script-text" style=digits>
            <textarea
                id=EDITOR_ID
                class="field"
                aria-label=say!(use_text(), ScriptAsText)
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                aria-invalid=move || invalid.get().to_string()
                aria-describedby=move || invalid.get().then_some("script-errors")
                prop:value=script
                on:input=edit
                on:keydown=undo_or_redo
                on:change=move |_| lab.dispatch(Command::FinishTyping)
                on:scroll=move |event| scrolled.set(event_target::<Element>(&event).scroll_top())
            />
            <div
                class="script-numbers"
                aria-hidden="true"
                data-numbers=numbers
                style=move || format!("--scrolled:{}", scrolled.get())
            />
        </div>
    }
}

/// The UTF-16 index in `after` at which its difference from `before` ends.
fn end_of_change(before: &str, after: &str) -> u32 {
    let is_same = |(a, b): &(char, char)| a == b;
    let length = |(same, _): (char, char)| same.len_utf8();
    let pairs = before.chars().zip(after.chars());
    let prefix: usize = pairs.take_while(is_same).map(length).sum();
    let from_end = before[prefix..]
        .chars()
        .rev()
        .zip(after[prefix..].chars().rev());
    let suffix: usize = from_end.take_while(is_same).map(length).sum();
    after[..after.len() - suffix].encode_utf16().count() as u32
}

/// Lists the script's first [`MAX_ERRORS`] errors. Clicking one opens the editor and selects the
/// invalid text.
#[component]
pub fn ScriptErrors() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    move || {
        let errors = lab.with_content(|session| session.errors().clone());
        if errors.is_empty() {
            return None;
        }

        let items = errors
            .iter()
            .take(MAX_ERRORS)
            .map(|error| view! { <ErrorItem error=error.clone() /> });
        let more = errors.len().saturating_sub(MAX_ERRORS);
        Some(view! {
            <div id="script-errors" class="lab-error" role="alert">
                <ul>{items.collect_view()}</ul>
                <p>
                    {(more > 0).then(|| say!(text, ErrorsMore, n = more))}" "
                    {say!(text, ScriptKept)}
                </p>
            </div>
        })
    }
}

#[component]
fn ErrorItem(error: ScriptError) -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let ErrorSpan {
        before,
        marked,
        after,
        selection,
    } = ErrorSpan::new(&page.lab.script.get_untracked(), &error);

    let place = (error.line, error.column);
    let select = move |_| {
        page.reveal_script();
        request_animation_frame(move || {
            reveal_selection(selection, place);
        });
    };

    view! {
        <li>
            <button type="button" class="link" on:click=select>{mistake(text, &error)}</button>
            <pre translate="no">{before}<u>{marked}</u>{after}</pre>
        </li>
    }
}

/// Selects a range in the editor, and scrolls its line and column to the middle. Browsers do not
/// scroll to a selection that a script sets.
fn reveal_selection((start, end): (u32, u32), (line, column): (u32, u32)) -> Option<()> {
    let editor: HtmlTextAreaElement = document().get_element_by_id(EDITOR_ID)?.unchecked_into();
    editor.set_selection_range(start, end).ok()?;
    editor.focus().ok()?;

    let style = window().get_computed_style(&editor).ok()??;
    let px = |name| -> Option<f64> {
        let value = style.get_property_value(name).ok()?;
        value.strip_suffix("px")?.parse().ok()
    };
    let x = f64::from(column) * px("font-size")? * CHARACTER_WIDTH;
    let y = f64::from(line) * px("line-height")?;
    editor.set_scroll_left(x as i32 - editor.client_width() / 2);
    editor.set_scroll_top(y as i32 - editor.client_height() / 2);

    scroll::bring_into_view(&editor);
    Some(())
}
