//! The cells of a scene. Each is updated in place, and flashes when its content changes.

use highwater_diagram::marks::RecordMark;
use highwater_diagram::steps::Label;
use highwater_diagram::story::{ClientCell, LogBlock, ReplicaCell};
use leptos::prelude::*;

use crate::components::timelines::row::{cell_class, tone_class};
use crate::i18n::use_text;

/// Pairs a cell's value with a CSS class that flashes the cell when the value changes. Two classes
/// alternate, because setting the same class again would not restart the animation.
fn with_flash_class<T: Clone + PartialEq + Send + Sync + 'static>(
    value: Signal<T>,
) -> Memo<(T, &'static str)> {
    Memo::new(move |previous: Option<&(T, &'static str)>| {
        let value = value.get();
        let class = match previous {
            None => "",
            Some((old, class)) if *old == value => class,
            Some((_, "st-flash")) => "st-flash-again",
            Some(_) => "st-flash",
        };
        (value, class)
    })
}

#[component]
pub fn ClientCellView(
    name: String,
    cell: Signal<ClientCell>,
    is_pending: Memo<bool>,
) -> impl IntoView {
    let cell = with_flash_class(cell);
    move || {
        let (cell, flash) = cell.get();
        let empty = if cell.labels.is_empty() {
            "st-empty"
        } else {
            ""
        };
        let class = format!(
            "st-client {} {empty} {flash}",
            cell_class(cell.line, cell.fill())
        );

        let label = |(index, label): (usize, Label)| {
            let Label {
                tone, strong, rest, ..
            } = label;
            view! {
                <p>
                    {(index == 0).then(|| column_label_view(name.clone()))}
                    {(!strong.is_empty()).then(|| view! {
                        <span class=tone_class(tone)>{strong}</span>" "
                    })}
                    <span>{rest}</span>
                </p>
            }
        };
        let labels = cell
            .labels
            .into_iter()
            .enumerate()
            .map(label)
            .collect_view();

        view! { <div class=class role="cell" inert=is_pending>{labels}</div> }
    }
}

#[component]
pub fn ReplicaCellView(
    name: Signal<String>,
    cell: Signal<ReplicaCell>,
    /// The broker's role, if only a folded row names it. It is not part of `cell`, so that folding
    /// makes nothing flash.
    folded_role: Signal<Option<String>>,
    is_pending: Memo<bool>,
) -> impl IntoView {
    let cell = with_flash_class(cell);
    let text = use_text();
    move || {
        let (mut cell, flash) = cell.get();
        if let Some(role) = folded_role.get() {
            cell.role = role;
        }

        let description = cell.describe(text);
        let lag = cell.lag.map(|lag| {
            view! {
                <p
                    class="st-lag"
                    class:st-lag-matters=lag.contributes_to_loss
                    style=format!("--lag:{}%", lag.percent)
                >
                    {lag.text}
                </p>
            }
        });
        let offsets = [cell.offsets, cell.reported_leo]
            .into_iter()
            .filter(|words| !words.is_empty())
            .map(|words| view! { <p class="st-role st-offsets">{words}</p> });
        let blocks = cell.blocks.into_iter().map(
            |LogBlock { name, mark, .. }| view! { <i class=mark.map(RecordMark::class)>{name}</i> },
        );

        view! {
            <div
                class=format!("st-log {} {flash}", cell_class(cell.line, cell.fill))
                role="cell"
                aria-label=description
                inert=is_pending
            >
                {column_label_view(name.get())}
                <p class="st-blocks">{blocks.collect_view()}</p>
                {offsets.collect_view()}
                {(!cell.role.is_empty()).then(|| view! { <p class="st-role">{cell.role}</p> })}
                {lag}
            </div>
        }
    }
}

/// Renders the column's name inside a cell, for the phone layout. Screen readers use the column's
/// heading instead.
fn column_label_view(name: String) -> impl IntoView {
    view! { <span class="st-name" data-name=name /> }
}
