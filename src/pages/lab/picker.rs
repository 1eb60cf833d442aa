//! The scenario picker. It lists the featured scenarios, and searches all scenarios, lessons and
//! recordings.

use std::sync::Arc;

use highwater_i18n::{Key, Locale, say};
use highwater_lab::link;
use highwater_lab::search::{self, DocumentKind, SearchIndex};
use highwater_lab::session::{Command, library, naming};
use leptos::prelude::*;
use leptos::task::spawn_local;

use super::dialog::Dialog;
use super::files::OpenButton;
use super::share;
use super::state::use_page;
use crate::browser::fetch;
use crate::i18n::use_text;
use crate::recordings::DataFileError;
use crate::route::Route;

#[derive(Clone, PartialEq)]
struct PickerItem {
    kind: DocumentKind,
    id: String,
    title: String,
    about: String,
}

#[derive(Clone, PartialEq)]
struct SearchResults {
    items: Vec<PickerItem>,
    /// Whether any item matches every word of the query.
    exact: bool,
}

impl SearchResults {
    /// A blank query finds everything.
    fn find(index: &SearchIndex, query: &str) -> SearchResults {
        let (documents, exact) = if query.trim().is_empty() {
            (index.documents().iter().collect(), true)
        } else {
            let results = index.find(query);
            (results.documents, results.exact)
        };

        let items = documents.into_iter().map(|document| PickerItem {
            kind: document.kind,
            id: document.id.clone(),
            title: document.title.clone(),
            about: document.about.clone(),
        });
        SearchResults {
            items: items.collect(),
            exact,
        }
    }
}

#[component]
pub fn PickerDialog() -> impl IntoView {
    let text = use_text();
    let query = RwSignal::new(String::new());
    let show_all = RwSignal::new(false);
    let is_blank = move || query.read().trim().is_empty();
    let expanded = move || show_all.get() || !is_blank();

    // The search index is requested once, when it is first needed.
    let index = RwSignal::new(None::<Result<Arc<SearchIndex>, String>>);
    Effect::new(move |requested: Option<bool>| {
        if requested != Some(true) && expanded() {
            spawn_local(async move {
                let loaded = load_search_index(text.locale()).await;
                index.try_set(Some(loaded.map_err(|error| error.to_string())));
            });
        }
        requested == Some(true) || expanded()
    });

    // `None` without a search or a loaded index.
    let found = Memo::new(move |_| {
        let index = index.get()?.ok()?;
        expanded().then(|| SearchResults::find(&index, &query.read()))
    });
    let status = move || match (&*index.read(), &*found.read()) {
        _ if !expanded() => String::new(),
        (Some(Err(reason)), _) => say!(text, MenuFailed, reason = *reason),
        (_, None) => say!(text, MenuLoading),
        (_, Some(found)) if found.items.is_empty() => say!(text, PickerNothing),
        (_, Some(found)) if found.exact => say!(text, PickerFound, n = found.items.len()),
        (_, Some(_)) => say!(text, PickerClosest),
    };
    let lists = move || match found.get() {
        Some(SearchResults { items, .. }) if !items.is_empty() => {
            view! { <SearchResultLists items /> }.into_any()
        }
        // Either there is no search (`None`), or it found nothing and gets example queries.
        nothing => {
            view! { {nothing.map(|_| view! { <ExampleQueries query /> })} <FeaturedScenarios /> }
                .into_any()
        }
    };

    view! {
        <Dialog title=say!(text, Scenarios) kind="picker">
            <input
                type="search"
                class="field"
                autofocus
                aria-label=say!(text, PickerSearch)
                placeholder=say!(text, PickerSearch)
                bind:value=query
            />
            <p class="quiet" role="status">{status}</p>
            {lists}
            <div class="lab-row">
                <button
                    type="button"
                    class="btn"
                    hidden=expanded
                    on:click=move |_| show_all.set(true)
                >
                    {say!(text, PickerAll)}
                </button>
                <OpenButton />
                <a href=Route::Lab.href(&Route::Evidence, text.locale())>
                    {say!(text, MenuChecked)}
                </a>
            </div>
        </Dialog>
    }
}

async fn load_search_index(locale: Locale) -> Result<Arc<SearchIndex>, DataFileError> {
    let file = fetch::text(&search::index_path(locale)).await?;
    Ok(Arc::new(SearchIndex::new(serde_json::from_str(&file)?)))
}

#[component]
fn FeaturedScenarios() -> impl IntoView {
    let text = use_text();
    let entries = library::FEATURED_IDS.into_iter().filter_map(library::find);
    let items = entries.map(|entry| PickerItem {
        kind: DocumentKind::Scenario,
        id: entry.id.to_owned(),
        title: text.fill(entry.name, &[]),
        about: text.fill(entry.about, &[]),
    });
    view! { <ul><NewCluster />{items.map(|item| view! { <PickerItemView item /> }).collect_view()}</ul> }
}

#[component]
fn NewCluster() -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let start = move |_| {
        page.lab.dispatch(Command::OpenTab(None));
        page.lab.dispatch(Command::New);
        share::discard_draft(page);
        page.modal.set(None);
    };
    view! {
        <li>
            <button type="button" on:click=start>
                <b>{say!(text, NewButton)}</b>" "<small>{say!(text, NewAbout)}</small>
            </button>
        </li>
    }
}

/// Example queries, for when a search finds nothing.
#[component]
fn ExampleQueries(query: RwSignal<String>) -> impl IntoView {
    let examples = say!(use_text(), PickerExamples);
    let buttons = examples.split(", ").map(|example| {
        let label = example.to_owned();
        let example = example.to_owned();
        view! {
            <button type="button" class="btn" on:click=move |_| query.set(example.clone())>
                {label}
            </button>
        }
    });
    view! { <div class="lab-row">{buttons.collect_view()}</div> }
}

/// Shows one list for each [`DocumentKind`]. Recordings come last, because their titles are in
/// English only.
#[component]
fn SearchResultLists(items: Vec<PickerItem>) -> impl IntoView {
    let text = use_text();
    let mut groups = [
        (DocumentKind::Scenario, Key::Scenarios),
        (DocumentKind::Lesson, Key::NavLessons),
        (DocumentKind::Recording, Key::PickerRecordings),
    ];
    // Lessons come before scenarios if the best match is a lesson.
    if items
        .first()
        .is_some_and(|best| best.kind == DocumentKind::Lesson)
    {
        groups.swap(0, 1);
    }

    let list = |(kind, heading): (DocumentKind, Key)| {
        let items = items.iter().filter(|item| item.kind == kind).cloned();
        let choices: Vec<_> = items
            .map(|item| view! { <PickerItemView item /> })
            .collect();
        let heading = text.fill(heading, &[]);
        if choices.is_empty() {
            return None;
        }
        Some(view! {
            <h3>{heading.clone()}</h3>
            <ul aria-label=heading lang=(kind == DocumentKind::Recording).then_some("en")>
                {choices}
            </ul>
        })
    };
    groups.map(list).collect_view()
}

#[component]
fn PickerItemView(item: PickerItem) -> impl IntoView {
    let page = use_page();
    let text = use_text();
    let content = view! { <b>{item.title}</b>" "<small>{item.about}</small> };
    let open_scenario = page.lab.peek(naming::library_entry);
    let current = item.kind == DocumentKind::Scenario
        && open_scenario.is_some_and(|entry| entry.id == item.id);

    let command = match item.kind {
        DocumentKind::Scenario => Command::LoadScenario(item.id),
        DocumentKind::Recording => Command::OpenLink(link::to_recording(&item.id)),
        DocumentKind::Lesson => {
            let href = Route::Lab.href(&Route::Lesson(item.id), text.locale());
            return view! { <li><a href=href>{content}</a></li> }.into_any();
        }
    };
    let open = move |_| {
        page.lab.dispatch(command.clone());
        page.modal.set(None);
    };

    view! {
        <li>
            <button type="button" aria-current=current.then_some("true") on:click=open>
                {content}
            </button>
        </li>
    }
    .into_any()
}
