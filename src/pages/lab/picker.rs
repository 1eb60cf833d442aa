//! The scenario picker: featured scenarios first, everything else by search.

use highwater_i18n::say;
use highwater_lab::link;
use highwater_lab::recording::IndexEntry;
use highwater_lab::session::library::{self, Entry, matches_search};
use highwater_lab::session::{Command, naming};
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::dialog::Dialog;
use super::files::OpenButton;
use super::state::use_page;
use crate::i18n::use_text;
use crate::recordings::{self, FileError};
use crate::route::Route;

#[component]
pub fn PickerDialog() -> impl IntoView {
    let (page, text) = (use_page(), use_text());
    let search = RwSignal::new(String::new());
    let show_all = RwSignal::new(false);
    let expanded = move || show_all.get() || !search.read().trim().is_empty();
    let current = page.lab.peek(naming::library_entry).map(|entry| entry.id);
    let scenarios = move || {
        let others =
            library::entries().filter(|entry| expanded() && !library::FEATURED.contains(&entry.id));
        let all = library::FEATURED
            .into_iter()
            .filter_map(library::find)
            .chain(others);
        all.filter(|entry| entry.matches(text, &search.read()))
            .collect::<Vec<_>>()
    };
    let scenario = move |entry: &'static Entry| {
        let (title, about) = (text.fill(entry.name, &[]), text.fill(entry.about, &[]));
        let command = Command::LoadScenario(entry.id.to_owned());
        view! { <Choice title about command current={current == Some(entry.id)} /> }
    };
    view! {
        <Dialog title=say!(text, Scenarios) kind="picker">
            <input
                type="search"
                class="field"
                aria-label=say!(text, PickerSearch)
                placeholder=say!(text, PickerSearch)
                bind:value=search
            />
            <ul><For each=scenarios key=|entry| entry.id children=scenario /></ul>
            <Show when=expanded><Recordings search /></Show>
            <div class="lab-row">
                <button type="button" class="btn" hidden=expanded on:click=move |_| show_all.set(true)>
                    {say!(text, PickerAll)}
                </button>
                <OpenButton />
                <a href=Route::Lab.href(&Route::Evidence, text.locale())>{say!(text, MenuChecked)}</a>
            </div>
        </Dialog>
    }
}

#[component]
fn Recordings(search: RwSignal<String>) -> impl IntoView {
    let text = use_text();
    let index = RwSignal::new_local(None::<Result<Vec<IndexEntry>, FileError>>);
    spawn_local(async move {
        index.try_set(Some(recordings::index().await));
    });
    let found = Memo::new(move |_| {
        let index = index.read();
        let all = index.iter().flatten().flatten();
        let found = all.filter(|entry| {
            matches_search(
                &search.read(),
                &[&entry.title, &entry.id, "Kafka", &entry.kafka],
            )
        });
        found.cloned().collect::<Vec<_>>()
    });
    let status = move || match &*index.read() {
        None => say!(text, MenuLoading),
        Some(Err(error)) => say!(text, MenuFailed, reason = error.to_string()),
        Some(Ok(_)) => say!(text, PickerRecordings, n = found.read().len()),
    };
    let recording = move |entry: IndexEntry| {
        let command = Command::OpenLink(link::to_recording(&entry.id));
        view! { <Choice title=entry.title about=format!("Kafka {} · {}", entry.kafka, entry.id) command /> }
    };
    view! {
        <p class="strong" role="status">{status}</p>
        <ul lang="en"><For each=move || found.get() key=|entry| entry.id.clone() children=recording /></ul>
    }
}

#[component]
fn Choice(
    title: String,
    about: String,
    command: Command,
    #[prop(optional)] current: bool,
) -> impl IntoView {
    let page = use_page();
    let open = move |_| {
        page.lab.dispatch(command.clone());
        page.modal.set(None);
    };
    view! {
        <li>
            <button type="button" aria-current=current.then_some("true") on:click=open>
                <b>{title}</b>" "<small>{about}</small>
            </button>
        </li>
    }
}
