//! Opens chosen, dropped and pasted content and requested recordings, and saves the script.

use gloo_file::futures::{read_as_bytes, read_as_text};
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::figure::published;
use highwater_lab::link::Tab;
use highwater_lab::open_file::{self, MAX_FILE_BYTES, OpenError};
use highwater_lab::session::{Command, naming};
use leptos::ev;
use leptos::html::Input;
use leptos::prelude::*;
use leptos::task::spawn_local;
use web_sys::HtmlInputElement;

use super::keyboard::is_typing;
use super::script::EDITOR_ID;
use super::state::{Page, use_page};
use crate::browser::download;
use crate::browser::observe::on_window;
use crate::i18n::use_text;
use crate::lab_handover::{self, Transfer};
use crate::{import_handover, recordings};

pub fn accept_drop_and_paste(page: Page) {
    lab_handover::allow_file_drops();
    on_window(ev::drop, move |event| handle_drop(page, event));
    on_window(ev::paste, move |event| handle_paste(page, event));
}

/// Opens what was pasted or dropped on the front page, or asks for it again if it did not arrive.
pub fn open_handed_over(page: Page, transfer: Transfer) {
    page.is_entry_temporary.set_value(true);
    // Wait for the page's effects to start, so that they see the change.
    spawn_local(async move {
        if transfer.is_empty() {
            page.set_error(Some(say!(page.text(), LabHandoverFailed)));
        } else if !open_if_kafka_text(page, &transfer.text) {
            open_transfer(page, transfer);
        }
    });
}

fn handle_drop(page: Page, event: web_sys::DragEvent) {
    let transfer = Transfer::of(event.data_transfer());
    if redirect_if_kafka_text(page, &event, &transfer.text) {
        return;
    }
    if let Some(file) = transfer.file {
        event.prevent_default();
        open(page, file);
    }
}

fn handle_paste(page: Page, event: web_sys::ClipboardEvent) {
    let transfer = Transfer::of(event.clipboard_data());
    if redirect_if_kafka_text(page, &event, &transfer.text) {
        return;
    }

    let replaces_script = || {
        event_target::<web_sys::Element>(&event).id() == EDITOR_ID
            && open_file::replaces_script(&transfer.text)
    };
    if transfer.is_empty() || (is_typing(&event) && !replaces_script()) {
        return;
    }

    event.prevent_default();
    open_transfer(page, transfer);
}

/// Opens the file, or else the text.
fn open_transfer(page: Page, Transfer { text, file }: Transfer) {
    if let Some(file) = file {
        open(page, file);
    } else {
        let name = say!(page.text(), Pasted);
        open_or_show_error(page, &name, &text, open_file::pasted(&text));
    }
}

/// Downloads and opens each recording that a link or the picker asks for.
pub fn load_recordings(page: Page) {
    let requested = page
        .lab
        .select(|session| session.wanted_recording().map(str::to_owned));
    Effect::new(move || {
        if requested.read().is_some() {
            spawn_local(async move {
                if let Err(error) = recordings::open_requested_recording(page.lab).await {
                    page.lab.dispatch(Command::CloseLink);
                    page.set_error(Some(error.message(page.text())));
                }
            });
        }
    });
}

/// Opens pasted or dropped Kafka tool output or config text on the "My cluster" page, and returns
/// whether it did. A text field, such as the script editor, keeps its normal paste and drop.
fn redirect_if_kafka_text(page: Page, event: &web_sys::Event, text: &str) -> bool {
    let accepted = !is_typing(event) && open_if_kafka_text(page, text);
    if accepted {
        event.prevent_default();
    }
    accepted
}

/// A snippet stays in the lab, although its caption may quote Kafka's settings and errors.
fn open_if_kafka_text(page: Page, text: &str) -> bool {
    let replaces_entry = page.is_entry_temporary.get_value();
    published::lab_link(text).is_none()
        && import_handover::open_if_kafka_text(text, page.text().locale(), replaces_entry)
}

fn open(page: Page, file: gloo_file::File) {
    spawn_local(async move {
        let fail = |error| open_or_show_error(page, &file.name(), "", Err(error));
        if file.size() > MAX_FILE_BYTES as u64 {
            return fail(OpenError::TooLarge {
                max: MAX_FILE_BYTES,
            });
        }

        // A picture is read from its bytes, and any other file from its text.
        let (Ok(bytes), Ok(text)) = (read_as_bytes(&file).await, read_as_text(&file).await) else {
            return fail(OpenError::Unreadable);
        };
        open_or_show_error(page, &file.name(), &text, open_file::file(&bytes, &text));
    });
}

/// Applies `opened`, the result of reading `content`. Kafka text goes to "My cluster" instead.
fn open_or_show_error(page: Page, name: &str, content: &str, opened: Result<Command, OpenError>) {
    if open_if_kafka_text(page, content) {
        return;
    }

    page.modal.set(None);
    let command = match opened {
        Ok(command) => command,
        Err(error) => return page.set_error(Some(error.message(page.text(), name))),
    };

    let panel = page.panel.get_untracked();
    page.lab.dispatch(command.clone());
    if let Command::OpenLink(link) = command {
        // A snippet that is pasted into the editor leaves the editor open.
        if !panel.is_diagram() && matches!(page.panel.get_untracked(), Tab::Timeline(_)) {
            page.select(panel);
        }
        page.opened_link.set(Some(link));
    }

    page.set_error(open_file::warning(page.text(), content));
    if page.lab.peek(|session| !session.errors().is_empty()) {
        page.reveal_script();
    }
}

#[component]
pub fn OpenButton() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let input = NodeRef::<Input>::new();

    let choose = move |_| {
        if let Some(input) = input.get() {
            input.click();
        }
    };
    let chosen = move |event| {
        let input: HtmlInputElement = event_target(&event);
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            open(page, file.into());
        }
        // Lets the user choose the same file again.
        input.set_value("");
    };

    view! {
        <button type="button" class="btn" on:click=choose>{say!(text, OpenFile)}</button>
        <input type="file" hidden node_ref=input on:change=chosen />
    }
}

/// Saves the script as a file. A comparison has a button for each run.
#[component]
pub fn SaveScriptButton() -> impl IntoView {
    let lab = use_page().lab;
    let text = use_text();
    let is_comparing = lab.select(|session| session.compared().is_some());

    let button = move |side: Side, label: String| {
        let save = move |_| {
            let name = lab.peek(|session| naming::file_name(text, session, side));
            let script = lab.peek(|session| session.script_of_run(side));
            download::save(&name, "text/plain", script.as_bytes());
        };
        view! { <button type="button" class="btn" on:click=save>{label}</button> }
    };
    move || {
        if is_comparing.get() {
            Vec::from(Side::BOTH.map(|side| button(side, say!(text, SaveRun, run = side.letter()))))
        } else {
            vec![button(Side::A, say!(text, SaveScript))]
        }
    }
}
