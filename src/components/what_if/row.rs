//! The rows of the What if table, one for each kind of failure.

use highwater_checker::what_if::text::{self as words, CellText, NoteText, RowText};
use highwater_checker::what_if::{Incident, WhatIfReport};
use highwater_checker::{SettingOverrides, layout};
use highwater_core::scenario::Script;
use highwater_i18n::say;
use leptos::prelude::*;

use crate::components::script_link::ScriptLink;
use crate::components::verdict::tiles::severity_class;
use crate::i18n::use_text;

#[component]
pub fn FailureRow(
    incident: Incident,
    cluster: Memo<Script>,
    report: ReadSignal<WhatIfReport>,
    row_texts: ReadSignal<Vec<RowText>>,
) -> impl IntoView {
    let text = use_text();
    let row = Memo::new(move |_| {
        let rows = row_texts.read();
        rows.iter().find(|row| row.incident == incident).cloned()
    });
    let script = Memo::new(move |_| Some(report.read().row(incident)?.script.clone()));
    let data = Memo::new(move |_| Some(row.read().as_ref()?.data(text, &report.read())));
    let notes = Memo::new(move |_| {
        let row = row.get()?;
        let notes = row.notes(text, &report.read());
        (!row.timeouts.is_empty() || !notes.is_empty()).then_some((row.timeouts, notes))
    });

    let link = move |script, label| {
        view! {
            <ScriptLink script title=words::incident_name(text, incident) label plays=true />
        }
    };
    let cell = move |cell: Signal<Option<CellText>>, label: String| {
        let severity = move || {
            cell.get()
                .and_then(|cell| cell.severity)
                .map_or("pending", severity_class)
        };
        let content = move || {
            let cell = cell.get()?;
            let watch = cell.script.map(|script| link(script, label.clone()));
            Some(view! { <b>{cell.value}</b>" "<small>{cell.note}</small>{watch} })
        };
        view! { <td data-severity=severity>{content}</td> }
    };

    let notes_row = move || {
        let (timeouts, notes) = notes.get()?;
        let note = |note: NoteText| {
            view! {
                <p>
                    {note.text}" "{note.script.map(|script| link(script, say!(text, WhatIfWatch)))}
                </p>
            }
        };
        Some(view! {
            <tr class="what-if-notes">
                <td colspan="4">
                    <p class="quiet">{timeouts}</p>{notes.into_iter().map(note).collect_view()}
                </td>
            </tr>
        })
    };

    view! {
        <tbody>
            <tr>
                <th scope="row">
                    <b>{words::incident_name(text, incident)}</b>" "
                    {move || script.get().map(|script| link(script, say!(text, WhatIfWatch)))}
                    <small>{move || words::incident_help(text, &cluster.read(), incident)}</small>
                </th>
                {cell(data.into(), say!(text, WhatIfWatchLoss))}
                {cell(Signal::derive(move || Some(row.get()?.writes)), say!(text, WhatIfWatch))}
                {cell(Signal::derive(move || Some(row.get()?.reads)), say!(text, WhatIfWatch))}
            </tr>
            {notes_row}
        </tbody>
    }
}

/// The row of a zone failure in a cluster without racks. It offers to spread the brokers over
/// zones.
#[component]
pub fn AddZonesRow(
    incident: Incident,
    cluster: Memo<Script>,
    settings: Signal<SettingOverrides>,
    on_apply: Callback<SettingOverrides>,
) -> impl IntoView {
    let text = use_text();
    let button = move |(racks, label): (String, String)| {
        let apply = move |_| {
            let mut changed = settings.get_untracked();
            layout::set_zones(&mut changed, Some(&racks));
            on_apply.run(changed);
        };
        view! { <button class="btn" on:click=apply>{label}</button> }
    };
    let buttons = move || {
        layout::zone_choices(&cluster.read())
            .into_iter()
            .map(button)
            .collect_view()
    };

    view! {
        <tbody>
            <tr>
                <th scope="row">
                    <b>{words::incident_name(text, incident)}</b>
                    <small>{move || words::incident_help(text, &cluster.read(), incident)}</small>
                </th>
                <td colspan="3" class="what-if-zones">{say!(text, WhatIfZonesHint)}{buttons}</td>
            </tr>
        </tbody>
    }
}
