//! The settings that were read or assumed, each with its origin and a field to correct it.

use std::sync::Arc;

use highwater_i18n::mistake::expected;
use highwater_i18n::{kafka_names, say};
use highwater_import::{Edit, ImportReport, SettingRow, Target, text as words};
use leptos::prelude::*;

use crate::i18n::use_text;

#[component]
pub fn SettingsPanel(
    report: Signal<Arc<ImportReport>>,
    edits: RwSignal<Vec<Edit>>,
) -> impl IntoView {
    let text = use_text();
    let rows = move || report.read().settings.clone();
    view! {
        <section class="import-settings" aria-labelledby="import-settings">
            <h2 id="import-settings">{say!(text, ImportSettings)}</h2>
            <p class="quiet">{move || words::describe_recognized_formats(text, &report.get())}</p>
            <p class="quiet">{say!(text, ImportSettingsHelp)}</p>
            <ul>
                <For each=rows key=row_key let:initial>
                    <Setting initial report edits />
                </For>
            </ul>
            <Show when=move || !edits.read().is_empty()>
                <button class="btn" on:click=move |_| edits.write().clear()>
                    {say!(text, ImportReset)}
                </button>
            </Show>
            <p class="quiet">{move || words::describe_epochs(text, &report.get())}</p>
            <p class="quiet">
                {move || report.get().has_partitions().then(|| say!(text, ImportLagAssumption))}
            </p>
        </section>
    }
}

/// Identifies a row across reports. Corrected topics and later ones with the same value in the input
/// have a row each.
fn row_key(row: &SettingRow) -> (String, Target, Option<String>) {
    (
        row.name.clone(),
        row.target.clone(),
        row.topics.first().cloned(),
    )
}

/// One setting's row. It stays mounted when a new report arrives, so that its field keeps the
/// focus.
#[component]
fn Setting(
    initial: SettingRow,
    report: Signal<Arc<ImportReport>>,
    edits: RwSignal<Vec<Edit>>,
) -> impl IntoView {
    let text = use_text();
    let name = kafka_names::label(text, &initial.name);
    let row = Memo::new(move |_| {
        let report = report.get();
        let key = row_key(&initial);
        let current = report.settings.iter().find(|row| row_key(row) == key);
        current.unwrap_or(&initial).clone()
    });

    let error = RwSignal::new(None::<String>);
    Effect::watch(move || row.track(), move |(), _, _| error.set(None), false);
    let change = move |event| {
        let edit = row.read().correction(event_target_value(&event).trim());
        match edit.validate() {
            Ok(()) => {
                error.set(None);
                edits.write().push(edit);
            }
            Err(invalid) => {
                let wanted = expected(text, &invalid.expected);
                error.set(Some(say!(
                    text,
                    CheckerInvalid,
                    name = kafka_names::label(text, &edit.name),
                    found = invalid.found,
                    expected = wanted
                )));
            }
        }
    };

    // The replica lists in the input fix the replication factor, so it is editable only for made-up
    // example partitions.
    let is_fixed = move || {
        row.read().name.ends_with("replication.factor")
            && !report.get().findings.iter().any(|it| it.is_example())
    };
    let source = move || {
        let row = row.read();
        let origin = words::describe_origin(text, &report.get(), &row.name, row.origin);
        match words::some_names(text, row.topics.iter().cloned()).as_str() {
            "" => origin,
            topics => format!("{topics} · {origin}"),
        }
    };

    view! {
        <li class:import-assumed=move || row.read().is_assumed()>
            <label>
                <code>{name}</code>
                <span class="quiet">{source}</span>
                <input
                    class="field mono"
                    autocapitalize="off"
                    spellcheck="false"
                    readonly=is_fixed
                    aria-invalid=move || error.read().is_some().to_string()
                    placeholder="?"
                    prop:value=move || row.read().known_value().unwrap_or_default().to_owned()
                    on:change=change
                />
            </label>
            {move || error.get().map(|error| view! {
                <p class="tool-error" role="alert">{error}</p>
            })}
        </li>
    }
}
