//! The table of what happened to each record.

use std::sync::Arc;

use highwater_diagram::side::Side;
use highwater_i18n::arg::millis;
use highwater_i18n::say;
use highwater_lab::record_table::{COLUMNS, cells, remarks};
use highwater_lab::session::{Command, RunResult};
use leptos::prelude::*;

use crate::i18n::{use_run_text, use_text};
use crate::store::use_lab;

const PAGE_SIZE: usize = 100;

/// Shows a table of record outcomes for each run. It is hidden during a prediction question and live
/// play, because it tells how the run ends.
#[component]
pub fn RecordsTable() -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let revealed = lab.select(|session| session.horizon().is_none());
    let limit = RwSignal::new(PAGE_SIZE);
    let remaining = move || {
        lab.run
            .read()
            .verdict
            .records
            .len()
            .saturating_sub(limit.get())
    };

    let tables = move || {
        let a = lab.run.get();
        let b = lab.run_b.get().map(|b| b.result.clone());
        let limit = limit.get();
        view! {
            <RunRecordsTable result=a.clone() other=b.clone() limit side=Side::A />
            {b.map(|b| view! { <RunRecordsTable result=b other=Some(a) limit side=Side::B /> })}
        }
    };

    view! {
        <Show when=move || revealed.get()>
            {tables}
            <Show when=move || remaining() != 0>
                <button type="button" class="btn" on:click=move |_| *limit.write() += PAGE_SIZE>
                    {move || say!(text, VerdictMore, n = remaining().min(PAGE_SIZE))}
                </button>
            </Show>
        </Show>
    }
}

#[component]
fn RunRecordsTable(
    result: Arc<RunResult>,
    /// The other run of a comparison. Cells that differ from it are marked.
    other: Option<Arc<RunResult>>,
    limit: usize,
    side: Side,
) -> impl IntoView {
    let text = use_text();
    let title = match other {
        Some(_) => say!(text, InRun, run = side.letter(), text = say!(text, Verdict)),
        None => say!(text, Verdict),
    };
    let rows = (0..result.verdict.records.len().min(limit))
        .map(|index| view! { <RecordRow result=result.clone() other=other.clone() index side /> });

    view! {
        <div class="data-table" tabindex="0" role="region" aria-label=title.clone()>
            <table>
                <caption>{title.clone()}</caption>
                <thead>
                    <tr>
                        <th scope="col">{say!(text, ColumnRecord)}</th>
                        <th scope="col">{say!(text, ColumnSent)}</th>
                        {COLUMNS.map(|key| view! { <th scope="col">{text.fill(key, &[])}</th> })}
                    </tr>
                </thead>
                <tbody>{rows.collect_view()}</tbody>
            </table>
        </div>
    }
}

#[component]
fn RecordRow(
    result: Arc<RunResult>,
    other: Option<Arc<RunResult>>,
    index: usize,
    side: Side,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let run_text = use_run_text();
    let record = result.verdict.records[index].clone();
    let number = record.record;
    let selected = move || lab.selected.get() == Some(number);

    // Both runs send the same records in the same order.
    let other = other
        .as_ref()
        .and_then(|other| Some((other.verdict.records.get(index)?, &other.impact)));
    let baseline = if side == Side::B {
        other.map(|(record, _)| record)
    } else {
        None
    };
    let other_cells = other.map(|(record, impact)| cells(text, record, impact, None));
    let cells = cells(text, &record, &result.impact, baseline)
        .into_iter()
        .enumerate()
        .map(|(column, cell)| {
            let differs = other_cells
                .as_ref()
                .is_some_and(|other| other[column].value != cell.value);
            view! {
                <td>
                    {differs.then(|| view! {
                        <b class="differs-mark" role="img" aria-label=say!(text, Differs)>"≠ "</b>
                    })}
                    <span class=cell.tone.class()>{cell.value}</span>" "<small>{cell.timing}</small>
                </td>
            }
        });

    view! {
        <tr
            class:selected=selected
            on:pointerenter=move |_| lab.hovered.set(Some(number))
            on:pointerleave=move |_| lab.hovered.set(None)
        >
            <th scope="row">
                <button
                    type="button"
                    aria-pressed=move || selected().to_string()
                    on:click=move |_| lab.dispatch(Command::Select((!selected()).then_some(number)))
                >
                    {move || run_text.get().record_name(number)}
                </button>
                // Repeat "lost" in the row's heading, because a narrow screen scrolls the Lost
                // column out of view.
                {record.lost.is_some().then(|| view! {
                    <small class="record-lost">{say!(text, ColumnLost)}</small>
                })}
                <small>{remarks(text, &record)}</small>
            </th>
            <td>{millis(record.sent.at)}</td>
            {cells.collect_view()}
        </tr>
    }
}
