//! The cells of a scene. Each is updated in place, and flashes when its content changes.

use highwater_diagram::steps::Label;
use highwater_diagram::story::{Block, BlockKind, ClientCell, ReplicaCell};
use leptos::prelude::*;

use crate::components::timelines::row::{cell_class, tone_class};
use crate::i18n::use_text;

/// Remembers a value, and a class that alternates with each change so that its animation restarts.
fn with_flash<T: Clone + PartialEq + Send + Sync + 'static>(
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
pub fn ClientView(class: &'static str, name: String, cell: Signal<ClientCell>) -> impl IntoView {
    let cell = with_flash(cell);
    move || {
        let (ClientCell { labels, is_offline }, flash) = cell.get();
        let label = |Label {
                         tone, strong, rest, ..
                     }| {
            view! { <p>{(!strong.is_empty()).then(|| view! { <b class=tone_class(tone)>{strong}</b>" " })}<span>{rest}</span></p> }
        };
        let offline = if is_offline { "st-offline" } else { "" };
        view! { <div class=format!("{class} {offline} {flash}") data-name=name.clone() role="cell">{labels.into_iter().map(label).collect_view()}</div> }
    }
}

#[component]
pub fn ReplicaView(name: Signal<Option<String>>, cell: Signal<ReplicaCell>) -> impl IntoView {
    let (cell, text) = (with_flash(cell), use_text());
    move || {
        let (cell, flash) = cell.get();
        let description = cell.describe(text);
        let lag = cell.lag.map(|lag| view! { <p class="st-lag" style=format!("--lag:{}%", lag.percent)>{lag.text}</p> });
        let blocks = cell
            .blocks
            .into_iter()
            .map(|Block { name, kind, .. }| block(kind, name));
        view! {
            <div class=format!("st-log {} {flash}", cell_class(cell.line, cell.fill)) role="cell" aria-label=description>
                {name.get().map(|name| view! { <p class="st-name">{name}</p> })}
                <p class="st-blocks">{blocks.collect_view()}</p>
                {(!cell.offsets.is_empty()).then(|| view! { <p class="st-role st-offsets">{cell.offsets}</p> })}
                {(!cell.role.is_empty()).then(|| view! { <p class="st-role">{cell.role}</p> })}
                {lag}
            </div>
        }
    }
}

pub fn block(kind: BlockKind, name: String) -> impl IntoView {
    view! { <i class=format!("st-block st-{}", kind.class())>{name}</i> }
}
