//! A table of outcomes. Each row opens to the story of its run.

use highwater_diagram::figure::share;
use highwater_i18n::answer::{self, PartText};
use highwater_i18n::say;
use highwater_lab::export::common_settings;
use highwater_lab::session::outcomes::{self, Row};
use leptos::prelude::*;

use super::state::Widget;
use crate::components::timelines::Timelines;
use crate::components::verdict::tone_class;
use crate::i18n::use_text;

#[component]
pub fn Table(widget: Widget) -> impl IntoView {
    let (text, rows) = (use_text(), widget.rows.read_value());
    let table = outcomes::Table::new(text, &rows, &widget.options.read_value().hide);
    let heading = |(_, name)| view! { <div role="columnheader">{name}</div> };
    let row = |(index, row): (usize, Row)| {
        let cells = table.cells(text, &row);
        view! { <TableRow widget index row cells /> }
    };
    let shares = table
        .columns
        .iter()
        .map(|(part, _)| format!(" {}fr", share(*part)));
    view! {
        <div class="outcomes" style=format!("--columns:{}", shares.collect::<String>()) role="table" aria-label=say!(text, KindTable)>
            <div class="outcomes-head" role="row">
                <div role="columnheader"><span class="unseen">{say!(text, TableRun)}</span></div>
                {table.columns.iter().cloned().map(heading).collect_view()}
            </div>
            {rows.iter().cloned().enumerate().map(row).collect_view()}
        </div>
        <p class="outcomes-note">{table.common.clone()}" "{say!(text, TableHint)}" "<span>{common_settings(&rows).join(" · ")}</span></p>
    }
}

#[component]
fn TableRow(widget: Widget, index: usize, row: Row, cells: Vec<PartText>) -> impl IntoView {
    let text = use_text();
    let is_open = move || widget.open_row.get() == Some(index);
    let cause = answer::cause(text, row.session.result().answer());
    let columns = cells.len() + 1;
    let cell = |part: PartText| {
        // Lets Kafka's long error names wrap.
        let note = part.note.replace('_', "_\u{200b}");
        view! {
            <div role="cell" class=tone_class(part.severity)><strong>{part.value}</strong>" "<small>{note}</small></div>
        }
    };
    view! {
        <div role="row" on:click=move |_| widget.toggle_row(index)>
            <div role="rowheader">
                <button type="button" aria-expanded=move || is_open().to_string()>{row.label(text)}</button>
                " "<span>{row.isr(text)}</span>
            </div>
            {cells.into_iter().map(cell).collect_view()}
        </div>
        <Show when=is_open>
            <div class="outcomes-story" role="row">
                <div role="cell" aria-colspan=columns><p>{cause.clone()}</p><Timelines has_switch=false /></div>
            </div>
        </Show>
    }
}
