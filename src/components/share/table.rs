//! Edits the rows of a table figure. The author's rows and title are saved in browser storage, so
//! that a table can collect runs from several visits to the dialog. Choosing a suggested table
//! deletes the rows from storage. A table that a link or a picture reopened is another table, so it
//! leaves the storage alone.
//!
//! Rows are in three places: `shown` in the figure, the author's `own` in memory, and a copy of
//! those in storage. Every edit sets all three, while choosing a suggested table keeps `own`.

use highwater_i18n::say;
use highwater_lab::figure::TableEntry;
use highwater_lab::link::widget;
use highwater_lab::session::outcomes::validate_table_row;
use highwater_lab::snippet::kind;
use leptos::ev::SubmitEvent;
use leptos::prelude::*;

use super::fields::Dropdown;
use super::{ShareState, use_share};
use crate::browser::{focus, storage};
use crate::i18n::use_text;

const ROWS_STORAGE_KEY: &str = "highwater.table";
const TITLE_STORAGE_KEY: &str = "highwater.table.title";
/// The menu index of the first suggested table. Index 0 is the author's own.
const FIRST_SUGGESTED: usize = 1;
const ADD_RUN_BUTTON_ID: &str = "share-add-row";

#[derive(Clone, Copy)]
struct TableDraft {
    /// The rows that the figure shows: those of a suggested table, or the author's own.
    shown: RwSignal<Vec<TableEntry>>,
    /// The rows of the author's own table. They are kept here while a suggested table is shown.
    own: StoredValue<Vec<TableEntry>>,
    /// The table row for the run that the Share dialog was opened with.
    this_run: StoredValue<TableEntry>,
    /// Whether a link or a picture brought the table, which then never touches storage.
    is_reopened: bool,
}

impl TableDraft {
    /// Starts with the author's own rows if there are any, and otherwise with the figure's.
    /// Rows that are restored from storage bring their title, unless the figure has one.
    fn restore(share: ShareState, suggested: &[Vec<TableEntry>]) -> TableDraft {
        let this_run = TableEntry::of_session(&share.session.read_value());
        let of_figure = TableEntry::parse_all(&share.form.read_untracked().figure.rows);

        // Rows that came with the figure take precedence over the rows in storage. A suggested
        // table is only a default, so it does not, unless a link or a picture brought it.
        let has_custom_rows = !suggested.contains(&of_figure);
        let own = if has_custom_rows {
            of_figure.clone()
        } else if share.is_reopened {
            Vec::new()
        } else {
            let stored = storage::read(ROWS_STORAGE_KEY).unwrap_or_default();
            TableEntry::restore(&stored, &this_run)
        };

        let is_from_storage = !own.is_empty() && own != of_figure;
        if is_from_storage && share.form.read_untracked().figure.heading.is_empty() {
            share.form.write().figure.heading =
                storage::read(TITLE_STORAGE_KEY).unwrap_or_default();
        }

        let shown = if own.is_empty() {
            of_figure
        } else {
            own.clone()
        };
        TableDraft {
            shown: RwSignal::new(shown),
            own: StoredValue::new(own),
            this_run: StoredValue::new(this_run),
            is_reopened: share.is_reopened,
        }
    }

    fn store(self, key: &str, value: Option<&str>) {
        if !self.is_reopened {
            storage::write(key, value);
        }
    }

    fn save_as_own_rows(self, rows: Vec<TableEntry>) {
        let saved = TableEntry::save(&rows, &self.this_run.read_value());
        self.store(
            ROWS_STORAGE_KEY,
            (!rows.is_empty()).then_some(saved.as_str()),
        );
        self.own.set_value(rows.clone());
        self.shown.set(rows);
    }

    fn edit_and_save(self, change: impl FnOnce(&mut Vec<TableEntry>)) {
        let mut rows = self.shown.get_untracked();
        change(&mut rows);
        self.save_as_own_rows(rows);
    }

    /// Adds a row to the author's own table. A row without a scenario, such as `acks=1`, is a
    /// variation of the figure's run, so it extends the table on screen instead, even a suggested
    /// one. That table then becomes the author's own.
    fn add_and_save(self, row: TableEntry) {
        let mut rows = if row.has_own_scenario() {
            self.own.get_value()
        } else {
            self.shown.get_untracked()
        };
        rows.push(row);
        self.save_as_own_rows(rows);
    }
}

#[component]
pub fn TableRowsEditor() -> impl IntoView {
    let share = use_share();
    let text = use_text();

    // The menu lists the author's own table first, and then the suggested ones.
    let mut suggested = Vec::new();
    let mut options = vec![say!(text, TableOwnRows)];
    for (rows, name) in kind::suggested_tables(text, &share.session.read_value()) {
        suggested.push(TableEntry::parse_all(&rows));
        options.push(name);
    }

    let draft = TableDraft::restore(share, &suggested);
    let title = Memo::new(move |_| share.form.read().figure.heading.clone());
    Effect::new(move || draft.store(TITLE_STORAGE_KEY, Some(&title.get())));
    Effect::new(move || {
        let rows = TableEntry::format_all(&draft.shown.read());
        share.form.write().figure.rows = rows;
    });

    let suggested = StoredValue::new(suggested);
    let selected = Signal::derive(move || {
        let shown = draft.shown.get();
        let place = suggested
            .read_value()
            .iter()
            .position(|rows| *rows == shown);
        Some(place.map_or(0, |place| place + FIRST_SUGGESTED))
    });
    let on_change = move |index: usize| match index.checked_sub(FIRST_SUGGESTED) {
        Some(place) => {
            draft.store(ROWS_STORAGE_KEY, None);
            draft.shown.set(suggested.read_value()[place].clone());
        }
        None => draft.save_as_own_rows(draft.own.get_value()),
    };

    let indexes = move || 0..draft.shown.read().len();
    view! {
        <Dropdown label=say!(text, EmbedCompare) options selected on_change />
        <div class="share-rows" role="group" aria-label=say!(text, EmbedRows)>
            <For each=indexes key=|index| *index let:index><TableRowInput draft index /></For>
            <AddRowControls draft />
        </div>
    }
}

#[component]
fn TableRowInput(draft: TableDraft, index: usize) -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let n = index + 1;

    let row = move || draft.shown.read().get(index).cloned().unwrap_or_default();
    let run = Memo::new(move |_| row().run);
    let default_label = Memo::new(move |_| {
        let checked = validate_table_row(
            share.text.get(),
            &share.session.read_value(),
            "",
            &run.get(),
        );
        checked.map_or_else(|_| run.get(), |(_, label)| label)
    });

    let rename =
        move |event| draft.edit_and_save(|rows| rows[index].label = event_target_value(&event));
    let remove = move |_| {
        draft.edit_and_save(|rows| drop(rows.remove(index)));
        if index == draft.shown.read_untracked().len() {
            focus::after_render(ADD_RUN_BUTTON_ID);
        }
    };

    view! {
        <div class="share-row">
            <span class="quiet" aria-hidden="true">{n}</span>
            <input
                class="field"
                autocomplete="off"
                aria-label=say!(text, TableRowLabel, n)
                title=default_label
                placeholder=default_label
                prop:value=move || row().label
                on:input=rename
            />
            <button
                type="button"
                class="btn plain"
                aria-label=say!(text, TableRemoveRow, n)
                on:click=remove
            >
                "✕"
            </button>
        </div>
    }
}

/// The controls that add a row. The row can come from the current run, a pasted link or typed
/// settings.
#[component]
fn AddRowControls(draft: TableDraft) -> impl IntoView {
    let share = use_share();
    let text = use_text();
    let typed = RwSignal::new(String::new());
    let error = RwSignal::new(None::<String>);

    let add = move |written: &str| {
        let row_name = say!(text, TableNewRow);
        let check = |one| validate_table_row(text, &share.session.read_value(), &row_name, one);
        let written = written.split('|').filter(|one| !one.trim().is_empty());
        match written.map(check).collect::<Result<Vec<_>, _>>() {
            Ok(rows) => {
                for (row, _) in rows {
                    draft.add_and_save(row);
                }
                typed.set(String::new());
                error.set(None);
            }
            Err(mistake) => error.set(widget::error_messages(text, &[mistake]).pop()),
        }
    };
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        add(&typed.get_untracked());
    };

    view! {
        <button
            type="button"
            class="btn"
            id=ADD_RUN_BUTTON_ID
            on:click=move |_| add(&draft.this_run.get_value().run)
        >
            {say!(text, TableAddRun)}
        </button>
        <form class="share-row" on:submit=submit>
            <input
                class="field"
                autocomplete="off"
                aria-label=say!(text, TablePaste)
                placeholder=say!(text, TablePaste)
                bind:value=typed
            />
            <button class="btn">{say!(text, TableAdd)}</button>
        </form>
        {move || error.get().map(|message| view! {
            <p class="share-error" role="alert">{message}</p>
        })}
        <p class="quiet">{say!(text, TableRowsKept)}</p>
    }
}
