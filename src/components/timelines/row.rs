//! One row of the Steps view. Its content never changes: a row that differs has another key.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::marks::{Fill, Line};
use highwater_diagram::steps::{IdleGap, Label, RunCells, StepsCell, StepsRow, Tone};
use highwater_diagram::view::Panel;
use highwater_lab::session::Command;
use leptos::ev::MouseEvent;
use leptos::prelude::*;

use super::explanation::RowExplanation;
use super::table::StepsState;

#[component]
pub fn StepsRowView(table: StepsState, row: Arc<StepsRow>) -> impl IntoView {
    let at = row.at;
    let time = row.time();
    let toggle = move |_| {
        if table.explained.get_untracked() == Some(at) {
            table.close()
        } else {
            table.explain(at)
        }
    };

    let gap = row
        .gap
        .clone()
        .map(|gap| view! { <GapRow table gap to=at /> });
    let sides = row
        .sides
        .iter()
        .map(|side| run_cells_view(table, side))
        .collect_view();

    view! {
        {gap}
        <div
            class="tl-row"
            class:tl-explained=move || table.explained.get() == Some(at)
            class:tl-current=move || table.current.get() == Some(at)
            role="row"
            on:click=toggle
        >
            <div class="tl-time" role="rowheader">{time}</div>
            {sides}
        </div>
        {move || (table.explained.get() == Some(at)).then(|| view! {
            <RowExplanation table row=row.clone() />
        }.into_any())}
    }
}

#[component]
fn GapRow(table: StepsState, gap: IdleGap, to: Millis) -> impl IntoView {
    let IdleGap { from, text, open } = gap;
    let toggle = move |_| {
        // Expanding or collapsing the idle period replaces this button, so first let `close` move
        // the focus to the table.
        table.close();
        table.lab.dispatch(Command::ExpandPause(from..to, !open));
    };
    view! {
        <div class="tl-gap" role="row">
            <div role="cell">
                <button type="button" aria-expanded=open.to_string() on:click=toggle>{text}</button>
            </div>
        </div>
    }
}

fn run_cells_view(table: StepsState, side: &RunCells) -> impl IntoView + use<> {
    let labels = |labels: &[Label]| {
        labels
            .iter()
            .map(|label| label_view(table, label.clone()))
            .collect_view()
    };
    let cell = |cell: &StepsCell| {
        let panel = Panel::of(cell.lane).map_or("", panel_class);
        let spills = if cell.spills { "tl-spills" } else { "" };
        let class = format!("{} {panel} {spills}", cell_class(cell.line, cell.fill));
        let content = (!cell.labels.is_empty()).then(|| view! { <p>{labels(&cell.labels)}</p> });
        view! { <div class=class role="cell">{content}</div> }
    };

    view! {
        <div class="tl-side">
            <div class="tl-story" role="cell">{labels(&side.story)}</div>
            <div class="tl-lanes">{side.cells.iter().map(cell).collect_view()}</div>
        </div>
    }
}

fn label_view(table: StepsState, label: Label) -> AnyView {
    let lab = table.lab;
    let content = (
        (!label.strong.is_empty())
            .then(|| view! { <span class=tone_class(label.tone)>{label.strong}</span> }),
        format!(" {} ", label.rest),
    );

    let Some(records) = label.records else {
        return view! { <span class="tl-label">{content}</span> }.into_any();
    };
    view! {
        <span
            class="tl-label"
            class:tl-highlighted=move || table.highlighted.get().is_some_and(|record| records.contains(record))
            on:pointerenter=move |_| lab.hovered.set(Some(records.first))
            on:pointerleave=move |_| lab.hovered.set(None)
            on:click=move |_: MouseEvent| lab.dispatch(Command::Select(Some(records.first)))
        >
            {content}
        </span>
    }
    .into_any()
}

pub fn panel_class(panel: Panel) -> &'static str {
    match panel {
        Panel::Acks => "tl-producer",
        Panel::Lag => "tl-broker",
        Panel::Visibility => "tl-consumer",
    }
}

pub fn cell_class(line: Option<Line>, fill: Option<Fill>) -> String {
    let (line, fill) = (line.map_or("", Line::class), fill.map_or("", Fill::class));
    format!("tl-cell {line} {fill}")
}

pub fn tone_class(tone: Tone) -> String {
    let text_class = match tone {
        Tone::Quiet => "tl-quiet",
        Tone::Wait => "tl-warning",
        Tone::Error => "tl-error",
        Tone::Severe => "tl-harm",
        _ => "tl-strong",
    };
    match tone.box_class() {
        Some(class) => format!("tl-chip {class}"),
        None => text_class.to_owned(),
    }
}
