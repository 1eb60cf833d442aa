//! The text box, file picker and examples.

use highwater_i18n::say;
use highwater_import::samples;
use leptos::prelude::*;
use leptos::{ev, html, task};

use super::draft::{Draft, MAX_BOX_BYTES};
use crate::browser::observe::on_window;
use crate::i18n::use_text;

const PLACEHOLDER: &str = "$ kafka-topics.sh --describe …\nTopic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2";

#[component]
pub fn InputPanel(draft: Draft) -> impl IntoView {
    let text = use_text();
    accept_paste_and_drop(draft);

    // Beside a large paste, the box may be empty. Then only the keys show that all was selected.
    let select_all = move |event: ev::KeyboardEvent| {
        let is_shortcut = event.ctrl_key() || event.meta_key();
        if is_shortcut && event.key().eq_ignore_ascii_case("a") {
            draft.is_all_selected.set_value(true);
        }
    };

    let before_input = move |event: web_sys::InputEvent| {
        // A phone's keyboard inserts the clipboard's lines without a `paste` event.
        let lines = event.data().filter(|data| data.trim().contains('\n'));
        match lines {
            Some(lines) if draft.has_example() => {
                event.prevent_default();
                draft.paste(&lines);
            }
            _ => discard_if_all_selected(draft, &event_target(&event)),
        }
    };

    let examples = [
        (say!(text, ImportExampleDegraded), samples::LAGGING_BROKER),
        (say!(text, ImportExampleSpring), samples::SPRING_AND_STRIMZI),
        (say!(text, ImportExampleOutage), samples::OUTAGE),
    ]
    .map(|(label, content)| {
        view! {
            <button class="btn" on:click=move |_| draft.replace(content)>{label}</button>
        }
    });

    view! {
        <div class="import-input">
            <div class="import-buttons" role="group" aria-labelledby="import-examples">
                <span id="import-examples" class="h">{say!(text, ImportExamples)}</span>
                {examples}
            </div>
            <label class="h" for="import-text">{say!(text, ImportBox)}</label>
            <textarea
                id="import-text"
                class="field mono"
                wrap="off"
                spellcheck="false"
                autocapitalize="off"
                autocomplete="off"
                placeholder=PLACEHOLDER
                // Text typed into the static page would be lost when the app replaces it.
                disabled=cfg!(not(target_arch = "wasm32"))
                prop:value=move || draft.content.get()
                on:keydown=select_all
                on:pointerdown=move |_| draft.is_all_selected.set_value(false)
                on:beforeinput=before_input
                on:input=move |event| draft.type_text(event_target_value(&event))
            ></textarea>
            {move || draft.error.get().map(|error| view! {
                <p class="tool-error" role="alert">{error}</p>
            })}
            <div role="status">
                {move || draft.notice.get().map(|notice| view! { <p class="well">{notice}</p> })}
            </div>
            <Attachments draft />
            <div class="import-buttons">
                <FilePicker draft />
                <button class="btn plain" on:click=move |_| draft.replace("")>
                    {say!(text, ImportClear)}
                </button>
                <Show when=move || draft.backup.read().is_some()>
                    <button class="btn plain" on:click=move |_| draft.restore_backup()>
                        {say!(text, ImportRestore)}
                    </button>
                </Show>
            </div>
        </div>
    }
}

#[component]
fn FilePicker(draft: Draft) -> impl IntoView {
    let text = use_text();
    let picker = NodeRef::<html::Input>::new();

    let open = move |_| {
        if let Some(picker) = picker.get() {
            // Clear the previous choice, so that choosing the same file again still fires `change`.
            picker.set_value("");
            picker.click();
        }
    };
    let add = move |_| {
        if let Some(files) = picker.get().and_then(|picker| picker.files()) {
            task::spawn_local(draft.add_files(files.into()));
        }
    };

    view! {
        <button class="btn" on:click=open>{say!(text, ImportFiles)}</button>
        <input
            type="file"
            multiple
            hidden
            aria-label=say!(text, ImportFiles)
            node_ref=picker
            on:change=add
        />
    }
}

#[component]
fn Attachments(draft: Draft) -> impl IntoView {
    let text = use_text();
    move || {
        let attachments = draft.attachments.get().into_iter().enumerate();
        let rows = attachments.map(|(index, source)| {
            let label = say!(text, CheckerRemove, name = source.name);
            view! {
                <p class="import-attachment well">
                    {format!("{} ({} kB)", source.name, source.text.len().div_ceil(1000))}
                    <button
                        class="btn plain"
                        aria-label=label
                        on:click=move |_| draft.remove_attachment(index)
                    >
                        "×"
                    </button>
                </p>
            }
        });
        rows.collect_view()
    }
}

/// Call this before text is entered in the box, where it replaces the selection.
fn discard_if_all_selected(draft: Draft, field: &web_sys::HtmlTextAreaElement) {
    let was_requested = std::mem::take(&mut *draft.is_all_selected.write_value());
    let content: Vec<u16> = field.value().encode_utf16().collect();
    let (Ok(Some(start)), Ok(Some(end))) = (field.selection_start(), field.selection_end()) else {
        return;
    };

    // A selection with the mouse may miss a blank line at either end.
    let is_blank = |part: &[u16]| String::from_utf16_lossy(part).trim().is_empty();
    let leaves_nothing = is_blank(&content[..start as usize]) && is_blank(&content[end as usize..]);
    if leaves_nothing && (was_requested || !is_blank(&content)) {
        draft.discard_text();
    }
}

/// Text and files are accepted anywhere on the page. Fields keep their own behaviour for short
/// text, unless the box holds an example.
fn accept_paste_and_drop(draft: Draft) {
    on_window(ev::paste, move |event| {
        receive(draft, &event, event.clipboard_data())
    });
    on_window(ev::drop, move |event| {
        receive(draft, &event, event.data_transfer())
    });
    on_window(ev::dragover, |event| event.prevent_default());
}

/// Adds the files or the text of a paste or a drop to the draft.
fn receive(draft: Draft, event: &web_sys::Event, data: Option<web_sys::DataTransfer>) {
    let Some(data) = data else { return };
    let content = data.get_data("text/plain").unwrap_or_default();
    let target = event_target::<web_sys::Node>(event).node_name();
    let is_in_field = ["TEXTAREA", "INPUT"].contains(&target.as_str());

    // Office programs copy a picture along with the text.
    let files = data.files().filter(|files| {
        files
            .get(0)
            .is_some_and(|file| !file.type_().starts_with("image/") || content.is_empty())
    });

    if let Some(files) = files {
        event.prevent_default();
        task::spawn_local(draft.add_files(files.into()));
    } else if target == "TEXTAREA" && draft.has_example() {
        event.prevent_default();
        draft.paste(&content);
    } else if content.len() > MAX_BOX_BYTES || !is_in_field {
        event.prevent_default();
        // A paste replaces the selection.
        if target == "TEXTAREA" {
            let field = event_target::<web_sys::HtmlTextAreaElement>(event);
            discard_if_all_selected(draft, &field);
            if field.set_range_text("").is_ok() {
                draft.content.set(field.value());
            }
        }
        draft.paste(&content);
    } else if target == "TEXTAREA" {
        // A second description replaces a large one, also where nothing can be selected.
        if content.contains("PartitionCount") && draft.content.read_untracked().trim().is_empty() {
            draft.is_all_selected.set_value(true);
        }
        draft.request_scroll();
    }
}
