//! The widget's table of outcomes. Clicking a run expands its timelines.
//!
//! In a plain table each row is one run, and its heading is the button that expands it. In a grid
//! each cell is a run with its own button. A `run` here is an index into the table's runs.

use highwater_diagram::outcomes::{OutcomeCell, OutcomeHeading, split_at_sets};
use highwater_diagram::part::FigurePart;
use highwater_diagram::with_non_breaking_durations;
use highwater_i18n::answer::{self, Severity};
use highwater_i18n::{arg, say};
use highwater_lab::export::{shared_settings_for_display, start_warnings};
use leptos::prelude::*;

use super::state::Widget;
use crate::components::timelines::Timelines;
use crate::components::verdict::tiles::severity_class;
use crate::i18n::use_text;

#[component]
pub fn OutcomeTableView(widget: Widget) -> impl IntoView {
    let text = use_text();
    let outcomes = widget.outcomes.read_value();
    let outcomes = outcomes.as_ref()?;
    let parts = widget.options.read_value().figure.parts;
    let table = outcomes.table(text, parts);
    let settings = shared_settings_for_display(text, &outcomes.results(), parts);

    let warnings = start_warnings(text, &outcomes.results());

    let is_grid = table.is_grid;
    let shares: String = table
        .columns
        .iter()
        .map(|(_, share)| format!(" {share}fr"))
        .collect();
    let column = |(heading, _)| {
        view! {
            <div role="columnheader"><OutcomeHeadingView widget heading run=None /></div>
        }
    };
    let row = |(heading, cells)| view! { <OutcomeRowView widget heading cells is_grid /> };
    let hint = if is_grid {
        say!(text, TableHintCell)
    } else {
        say!(text, TableHint)
    };

    Some(view! {
        <p class="outcomes-common" hidden=settings.is_empty()>{settings.join(" · ")}</p>
        {(!warnings.is_empty()).then(|| view! { <p class="lab-warning">{warnings}</p> })}
        <div
            class="outcomes"
            class:outcomes-grid=is_grid
            style=format!("--columns:{shares}")
            role="table"
            aria-label=say!(text, KindTable)
        >
            <div class="outcomes-head" role="row">
                <div role="columnheader"><span class="unseen">{say!(text, TableRun)}</span></div>
                {table.columns.into_iter().map(column).collect_view()}
            </div>
            {table.rows.into_iter().map(row).collect_view()}
        </div>
        <p class="outcomes-note">{table.common}" "{hint}</p>
    })
}

#[component]
fn OutcomeRowView(
    widget: Widget,
    heading: OutcomeHeading,
    cells: Vec<OutcomeCell>,
    is_grid: bool,
) -> impl IntoView {
    let columns = cells.len() + 1;
    let runs = cells[0].run..=cells[cells.len() - 1].run;
    let run = (!is_grid).then_some(*runs.start());
    let is_open = move || {
        widget
            .open_run_index
            .get()
            .is_some_and(|open| runs.contains(&open))
    };

    let cell = |cell: OutcomeCell| {
        let OutcomeCell {
            run,
            value,
            notes,
            severity,
        } = cell;
        let class = severity_class(severity);
        let note = |note: String| {
            view! {
                " "<small>{with_unbroken_sets(&arg::with_break_opportunities(&note))}</small>
            }
        };
        view! {
            <div
                role="cell"
                class=class
                class:outcomes-open=move || is_grid && widget.open_run_index.get() == Some(run)
                on:click=move |_| widget.toggle_open_run(run)
            >
                <LabelOrRunButton widget words=value run=is_grid.then_some(run) />
                {notes.into_iter().map(note).collect_view()}
            </div>
        }
    };

    view! {
        <div role="row">
            <div
                role="rowheader"
                on:click=move |_| if let Some(run) = run { widget.toggle_open_run(run) }
            >
                <OutcomeHeadingView widget heading run />
            </div>
            {cells.into_iter().map(cell).collect_view()}
        </div>
        <Show when=is_open>
            <div class="outcomes-story" role="row">
                <div role="cell" aria-colspan=columns>
                    <OpenRunCause widget /><Timelines has_switch=false />
                </div>
            </div>
        </Show>
    }
}

/// Explains the result of the expanded run, unless that is only a wait and the table leaves out
/// writes and reads.
#[component]
fn OpenRunCause(widget: Widget) -> impl IntoView {
    let text = use_text();
    let parts = widget.options.read_value().figure.parts;
    let shows_waits = parts.has(FigurePart::Writes) || parts.has(FigurePart::Reads);

    move || {
        let run = widget.lab.run.get();
        if !shows_waits && run.answer().data.severity() < Severity::Warning {
            return None;
        }

        let cause = answer::short_cause(text, run.answer());
        Some(view! { <p>{with_non_breaking_durations(&cause)}</p> })
    }
}

#[component]
fn OutcomeHeadingView(
    widget: Widget,
    heading: OutcomeHeading,
    run: Option<usize>,
) -> impl IntoView {
    let isr = (!heading.isr.is_empty())
        .then(|| view! { <span class="outcomes-isr">{with_unbroken_sets(&heading.isr)}</span> });
    view! {
        <LabelOrRunButton widget words=heading.label run />
        " "{isr}
        " "<span class="outcomes-settings">{heading.settings}</span>
    }
}

/// With a `run`, this is the button that expands the run's timelines. The enclosing cell handles
/// the click.
#[component]
fn LabelOrRunButton(widget: Widget, words: String, run: Option<usize>) -> impl IntoView {
    let is_open = move || (widget.open_run_index.get() == run).to_string();
    match run {
        Some(_) => {
            view! { <button type="button" aria-expanded=is_open>{words}</button> }.into_any()
        }
        None => view! { <strong>{words}</strong> }.into_any(),
    }
}

/// Keeps each set of brokers, such as an ISR, on one line.
fn with_unbroken_sets(words: &str) -> impl IntoView + use<> {
    let piece = |(text, set): (&str, &str)| {
        (
            text.to_owned(),
            view! { <span class="outcomes-set">{set.to_owned()}</span> },
        )
    };
    split_at_sets(words).map(piece).collect_view()
}
