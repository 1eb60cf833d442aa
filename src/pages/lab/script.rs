//! The script editor and its errors.

use highwater_core::scenario::ScriptError;
use highwater_i18n::mistake::mistake;
use highwater_i18n::say;
use highwater_lab::error_span::ErrorSpan;
use highwater_lab::session::Command;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;

use super::files::{OpenButton, SaveScriptButton};
use super::state::use_page;
use crate::browser::focus;
use crate::components::copy_button::CopyButton;
use crate::i18n::use_text;

pub const EDITOR_ID: &str = "script-text";
const MAX_ERRORS: usize = 20;

#[component]
pub fn ScriptView() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let script = Signal::derive(move || lab.script.get().to_string());
    let invalid = lab.select(|session| !session.errors().is_empty());

    view! {
        <div class="lab-editor">
            <textarea
                id=EDITOR_ID
                class="field"
                aria-label=say!(text, ScriptAsText)
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                aria-invalid=move || invalid.get().to_string()
                aria-describedby=move || invalid.get().then_some("script-errors")
                prop:value=script
                on:input=move |event| lab.dispatch(Command::EditText(event_target_value(&event)))
                on:change=move |_| lab.dispatch(Command::FinishTyping)
            />
            <ScriptErrors />
            <p class="quiet">{say!(text, ScriptHint)}</p>
            <div class="lab-row">
                <CopyButton content=script /><SaveScriptButton /><OpenButton />
            </div>
        </div>
    }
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

    let select = move |_| {
        page.reveal_script();
        request_animation_frame(move || {
            if let Some(editor) = document().get_element_by_id(EDITOR_ID) {
                // A text area clamps the range instead of failing.
                let _ = editor
                    .unchecked_ref::<HtmlTextAreaElement>()
                    .set_selection_range(selection.0, selection.1);
            }
        });
        focus::after_render(EDITOR_ID);
    };

    view! {
        <li>
            <button type="button" class="link" on:click=select>{mistake(text, &error)}</button>
            <pre translate="no">{before}<u>{marked}</u>{after}</pre>
        </li>
    }
}
