//! The tables of internal state and the latest messages. Both are keyed, so open details stay open
//! during playback.

use std::sync::Arc;

use highwater_core::kafka::ids::MessageId;
use highwater_core::sim::Instant;
use highwater_i18n::say;
use highwater_lab::inspector::{self, InspectorTable, RecentMessage};
use highwater_lab::session::RunResult;
use leptos::prelude::*;

use crate::components::field_list::FieldList;
use crate::i18n::use_text;

#[component]
pub fn InternalState(result: Memo<Arc<RunResult>>, instant: ReadSignal<Instant>) -> impl IntoView {
    let text = use_text();
    let tables = Memo::new(move |_| inspector::tables(text, &result.get().run, instant.get()));
    let messages = Memo::new(move |_| inspector::recent_messages(&result.get().run, instant.get()));

    view! {
        <For each=move || tables.get() key=|table| table.name.clone() let:table>
            <StateTable table tables />
        </For>
        <section class="inspector-messages">
            <h3>{say!(text, InspectorMessages)}</h3>
            <For each=move || messages.get() key=|message| message.id let:message>
                <MessageEntry id=message.id messages />
            </For>
        </section>
    }
}

#[component]
fn StateTable(table: InspectorTable, tables: Memo<Vec<InspectorTable>>) -> impl IntoView {
    let text = use_text();
    let name = table.name.clone();
    let rows = Memo::new(move |_| {
        let tables = tables.read();
        tables
            .iter()
            .find(|table| table.name == name)
            .map(|table| table.rows.clone())
            .unwrap_or_default()
    });

    let row = |cells: Vec<String>| {
        let mut cells = cells.into_iter();
        let first = cells.next();
        view! {
            <tr>
                <th scope="row">{first}</th>
                {cells.map(|cell| view! { <td>{cell}</td> }).collect_view()}
            </tr>
        }
    };
    let columns = table
        .columns
        .into_iter()
        .map(|name| view! { <th scope="col">{name}</th> });
    let legend = table.legend.into_iter().map(|(name, meaning)| {
        view! { <div><dt translate="no">{name}</dt><dd>{text.fill(meaning, &[])}</dd></div> }
    });
    let is_empty = move || rows.read().is_empty();

    view! {
        <section>
            <h3 translate="no">{table.name.clone()}</h3>
            <p class="quiet">
                {text.fill(table.description, &[])}" "
                {move || is_empty().then(|| say!(text, InspectorEmpty))}
            </p>
            <div class="data-table" tabindex="0" hidden=is_empty>
                <table translate="no" aria-label=table.name.clone()>
                    <thead><tr>{columns.collect_view()}</tr></thead>
                    <tbody>{move || rows.get().into_iter().map(row).collect_view()}</tbody>
                </table>
            </div>
            <details hidden=is_empty>
                <summary>{say!(text, InspectorLegend)}</summary>
                <dl class="field-list">{legend.collect_view()}</dl>
            </details>
        </section>
    }
}

#[component]
fn MessageEntry(id: MessageId, messages: Memo<Vec<RecentMessage>>) -> impl IntoView {
    let message = Memo::new(move |_| {
        messages
            .read()
            .iter()
            .find(|message| message.id == id)
            .cloned()
    });
    view! {
        <details>
            <summary translate="no">{move || message.get().map(|message| message.summary)}</summary>
            {move || message.get().map(|message| view! { <FieldList fields=message.fields /> })}
        </details>
    }
}
