//! The Steps view: its sections and their headings.
//!
//! A lane is the column of one client or broker. A side is the part of a row that shows one run.

use std::sync::Arc;

use highwater_diagram::side::Side;
use highwater_diagram::steps::{StepsHeading, StepsRow, StepsSection};
use highwater_diagram::view::TimelineOptions;
use highwater_i18n::arg::millis;
use highwater_i18n::say;
use leptos::prelude::*;

use super::RunTimelines;
use super::row::StepsRowView;
use super::run_choice::RunChoice;
use super::table::{ROW_HEIGHT, StepsState};
use crate::components::legend::Legend;
use crate::i18n::use_text;

/// With more lanes than this, the brokers' lanes scroll between those of the clients.
const MAX_UNSCROLLED_LANES: usize = 5;

#[component]
pub fn StepsView(
    timelines: RunTimelines,
    options: Memo<TimelineOptions>,
    /// Whether this Steps view is inside a row of the Story view. Its legend entries then appear in
    /// the Story view's legend.
    #[prop(optional)]
    is_nested: bool,
) -> impl IntoView {
    let text = use_text();
    let table = StepsState::new(timelines, options);
    table.follow_playhead();

    let announcement = RwSignal::new(String::new());
    let keydown = move |event| {
        if let Some(row) = table.handle_key(&event) {
            let sides: Vec<_> = row.sides.iter().map(|side| side.describe(text)).collect();
            announcement.set(say!(
                text,
                TimelineDetail,
                a = millis(row.at),
                b = sides.join(" / B: ")
            ));
        }
    };

    let lane_count = Memo::new(move |_| {
        table
            .steps
            .get()
            .rows()
            .next()
            .map_or(0, |row| row.sides[0].cells.len())
    });
    // A section is identified by the number of runs that it shows side by side.
    let sections = move || {
        table
            .steps
            .get()
            .sections
            .iter()
            .map(|section| section.headings.len())
            .collect::<Vec<_>>()
    };

    view! {
        <div
            class="timelines-scroll tl-steps"
            class:tl-long=move || table.is_virtualized()
            class:tl-many={move || lane_count.get() > MAX_UNSCROLLED_LANES}
            class:tl-single=move || lane_count.get() == 1
            style=move || format!("--lanes:{}", lane_count.get())
            node_ref=table.scroller
            tabindex="0"
            role="group"
            aria-label=say!(text, TabTimelines)
            on:keydown=keydown
            on:blur=move |_| table.lab.hovered.set(None)
            on:scroll=move |_| { table.fill_viewport(); }
        >
            <p class="unseen">{say!(text, TimelineKeys)}</p>
            <For each=sections key=|sides| *sides let:sides><StepsSectionView table sides /></For>
            <Show when=move || timelines.read().iter().all(|timeline| timeline.sends.is_empty())>
                <p class="tl-note">{say!(text, TimelineNoSends)}</p>
            </Show>
        </div>
        <Legend entries=Memo::new(move |_| table.steps.read().legend(text)) is_main=!is_nested />
        <p class="unseen" aria-live="polite">{announcement}</p>
    }
}

/// The rows of a section that are in the DOM. Spacers take the place of the others.
#[derive(PartialEq)]
struct RenderedRows {
    omitted_above: usize,
    rows: Vec<Arc<StepsRow>>,
    omitted_below: usize,
}

impl RenderedRows {
    /// Selects those of a section's `rows` that are in the table's window. Reactive.
    fn select(table: StepsState, rows: &[Arc<StepsRow>]) -> RenderedRows {
        let offset = rows.first().map_or(0, |row| table.row_index_at(row.at));
        let (from, to) = if table.is_virtualized() {
            table.window.get()
        } else {
            (0, usize::MAX)
        };

        // The window counts rows from the top of the table, and not of the section.
        let [from, to] = [from, to].map(|index| index.saturating_sub(offset).min(rows.len()));
        RenderedRows {
            omitted_above: from,
            rows: rows[from..to].to_vec(),
            omitted_below: rows.len() - to,
        }
    }
}

/// Renders one section of the Steps view. `sides` is 1 for a single run or for the rows that runs A
/// and B have in common, and 2 for the rows from their first difference on, where A and B appear
/// side by side.
#[component]
fn StepsSectionView(table: StepsState, sides: usize) -> impl IntoView {
    let text = use_text();
    let is_this_section = move |section: &&StepsSection| section.headings.len() == sides;
    let headings = Memo::new(move |_| {
        table
            .steps
            .get()
            .sections
            .iter()
            .find(is_this_section)
            .map(|section| section.headings.clone())
            .unwrap_or_default()
    });

    let rendered = Memo::new(move |_| {
        let steps = table.steps.get();
        let rows = steps
            .sections
            .iter()
            .find(is_this_section)
            .map_or(&[][..], |section| &section.rows);
        RenderedRows::select(table, rows)
    });

    let height = |rows: usize| format!("{}px", rows * ROW_HEIGHT);
    let shown_side = RwSignal::new(Side::A);
    let run_choice = (sides > 1).then(|| view! { <RunChoice shown=shown_side /> });

    view! {
        <div
            class="tl-section"
            class:tl-pair={sides > 1}
            class:tl-shows-b=move || shown_side.get() == Side::B
            role="table"
            aria-label=say!(text, TimelineSteps)
        >
            <div class="tl-head" role="row">
                <div class="tl-time" role="columnheader">
                    <span class="unseen">{say!(text, TimelineTime)}</span>{run_choice}
                </div>
                {move || headings.get().into_iter().map(|heading| view! {
                    <ColumnHeadings heading />
                }).collect_view()}
            </div>
            <div class="tl-spacer" style:height=move || height(rendered.read().omitted_above) />
            <For each=move || rendered.read().rows.clone() key=Arc::clone let:row>
                <StepsRowView table row />
            </For>
            <div class="tl-spacer" style:height=move || height(rendered.read().omitted_below) />
        </div>
    }
}

#[component]
fn ColumnHeadings(heading: StepsHeading) -> impl IntoView {
    let mut columns = Vec::new();
    for panel in heading.panels {
        let count = panel.lanes.len();
        for (index, lane) in panel.lanes.into_iter().enumerate() {
            columns.push(view! {
                <div class=super::row::panel_class(panel.panel) role="columnheader">
                    <b class:unseen={index > 0} style=format!("--span:{count}")>
                        {panel.title.clone()}
                    </b>" "
                    <span>{lane}</span>
                </div>
            });
        }
    }

    view! {
        <div class="tl-side">
            <div class="tl-story" role="columnheader">
                <b class="tl-run">{heading.run}</b>" "
                <b class="tl-title">{say!(use_text(), TimelineStory)}</b>
            </div>
            <div class="tl-lanes">{columns}</div>
        </div>
    }
}
