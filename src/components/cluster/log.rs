//! A replica's log with its HW, LSO and LEO markers.

use std::ops::Range;

use highwater_core::kafka::ids::Offset;
use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels::{self, Band, CellLabel, OffsetMark};
use highwater_i18n::say;
use highwater_lab::session::Command;
use leptos::prelude::*;
use web_sys::{Element, MouseEvent};

use super::board::Board;
use super::record_row::point_at;
use crate::i18n::use_text;
use crate::store::use_lab;

const MAX_SLOTS_BESIDE_MARKS: usize = 8;

/// Renders the HW, LSO and LEO lines and their labels, unless the stage has those. Each line reuses its element, so that CSS
/// can animate its move.
fn offset_marks_view(marks: Vec<OffsetMark>, focusable: bool, is_stage: bool) -> impl IntoView {
    let line = |term| {
        let column = marks.iter().find(|mark| mark.term == term)?.column?;
        let style = format!("--at:{column}");
        Some(view! { <i class=format!("cl-line cl-{term}") style=style /> })
    };

    let label = |mark: &OffsetMark| {
        view! {
            <span
                class=format!("cl-{}", mark.term)
                data-term=mark.term
                tabindex=focusable.then_some("0")
            >
                {mark.label()}
            </span>
        }
    };
    let labels = (!marks.is_empty() && !is_stage).then(|| {
        view! {
            <div class="cl-marks" aria-hidden=(!focusable).then_some("true")>
                {marks.iter().map(label).collect_view()}
            </div>
        }
    });

    view! { <div class="cl-lines">{line("leo")}{line("lso")}{line("hw")}</div>{labels} }
}

#[component]
pub fn ReplicaLog(board: Board, node: Node, is_leader: Memo<bool>) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();

    let cells = board.select(move |snapshot, parts| {
        snapshot.replica(node).map_or_else(Vec::new, |replica| {
            labels::cell_labels(text, replica, parts)
        })
    });
    // The log's grid has a column for each slot, so lines and bands are placed by slots.
    let marks = board.select(move |snapshot, parts| {
        let replica = snapshot.replica(node)?;
        let mut marks = labels::offset_marks(replica, parts);
        for mark in &mut marks {
            mark.column = mark.column.map(|column| replica.slots_before(column));
        }
        Some(marks)
    });
    let bands = board.select(move |snapshot, parts| {
        snapshot.replica(node).map_or_else(Vec::new, |replica| {
            let mut rows = labels::band_rows(text, snapshot, replica, parts);
            rows.extend(board.extra(|extras| extras.bands(board, replica)).flatten());
            for (columns, _) in rows.iter_mut().flatten() {
                *columns = replica.slots_before(columns.start)..replica.slots_before(columns.end);
            }
            rows
        })
    });

    let style = move || {
        let snapshot = board.snapshot.read();
        let highest_leo = snapshot.brokers.iter().map(|replica| replica.leo).max();
        let digits = highest_leo.unwrap_or_default().to_string().len();
        let columns: usize = cells.read().iter().map(|cell| cell.slots).sum();
        let bands = bands.read().len();
        format!("--columns:{columns};--digits:{digits};--bands:{bands}")
    };
    let is_wide = move || needs_full_width(&cells.read());
    let description = move || {
        board.replica(node, |replica| {
            labels::describe_log(text, replica, board.parts.get())
        })
    };

    // One effect for the whole row is much cheaper than several for each cell.
    let row = move || {
        let highlighted = lab.hovered.get().or(lab.selected.get());
        let subjects = board
            .extra(|extras| extras.subject_records(board, node))
            .unwrap_or_default();
        cells
            .get()
            .into_iter()
            .map(|cell| cell_view(cell, highlighted, &subjects))
            .collect_view()
    };

    let select = move |event| {
        let record = record_at(&event).filter(|record| lab.selected.get() != Some(*record));
        lab.dispatch(Command::Select(record));
    };

    view! {
        <div
            class="cl-log"
            class:cl-banded=move || !bands.read().is_empty()
            class:cl-wide=is_wide
            style=style
        >
            <div class="cl-row">
                <div
                    class="cl-cells"
                    role="img"
                    aria-label=description
                    on:click=select
                    on:pointerover=move |event| point_at(lab, record_at(&event))
                    on:pointerleave=move |_| point_at(lab, None)
                >
                    {row}
                </div>
                {move || marks.get().map(|marks| offset_marks_view(marks, is_leader.get(), board.is_stage))}
                {move || bands.get().into_iter().map(bands_view).collect_view()}
            </div>
            {board.hw_guess.map(|on_guess| view! {
                <Show when=move || is_leader.get()><HwGuess board node on_guess /></Show>
            })}
        </div>
    }
}

/// Whether long offsets leave no room for the names of the marks beside a log. A card is taller
/// with the names below, so a few cells of two slots keep them beside.
fn needs_full_width(cells: &[CellLabel]) -> bool {
    let total: usize = cells.iter().map(|cell| cell.slots).sum();
    match cells.iter().map(|cell| cell.slots).max() {
        Some(3..) => true,
        Some(2) => total > MAX_SLOTS_BESIDE_MARKS,
        _ => false,
    }
}

/// The record in the cell under the pointer.
fn record_at(event: &MouseEvent) -> Option<u64> {
    let cell = event_target::<Element>(event).closest(".cl-cell").ok()??;
    cell.get_attribute("data-record")?.parse().ok()
}

fn cell_view(cell: CellLabel, highlighted: Option<u64>, subjects: &[u64]) -> impl IntoView + use<> {
    let is_subject = cell.record.is_some_and(|record| subjects.contains(&record));
    let selected = highlighted.is_some() && cell.record == highlighted;
    let needs_small_font = cell.name.chars().count() > 3;
    let style = (cell.slots > 1).then(|| format!("grid-column:span {}", cell.slots));
    let is_two_lines = cell.offset.contains('\n');
    view! {
        <span
            class=format!("cl-cell {}", cell.class)
            style=style
            title=cell.tooltip
            data-record=cell.record
            data-selected=selected
            data-subject=is_subject
        >
            <b data-long=needs_small_font>{cell.name}</b>
            {(!cell.offset.is_empty()).then(|| view! {
                <small data-two-lines=is_two_lines>{cell.offset}</small>
            })}
        </span>
    }
}

/// Renders one row of bands. The style sheet picks the longest text that fits.
fn bands_view(row: Vec<(Range<usize>, Band)>) -> impl IntoView {
    let band = |(columns, band): (Range<usize>, Band)| {
        let style = format!("grid-column:{}/span {}", columns.start + 1, columns.len());
        let shortest = band.shortest().to_owned();
        view! {
            <span class=format!("cl-band {}", band.class) style=style data-term=band.term>
                <span>{band.text}</span>
                <span aria-hidden="true">{band.short}</span>
                <span aria-hidden="true">{shortest}</span>
            </span>
        }
    };
    view! { <div class="cl-bands">{row.into_iter().map(band).collect_view()}</div> }
}

/// A slider over the cells, for predicting the HW.
#[component]
fn HwGuess(board: Board, node: Node, on_guess: Callback<Offset>) -> impl IntoView {
    let text = use_text();
    let guess = RwSignal::new(None);
    let offset = move || {
        guess
            .get()
            .or_else(|| board.replica(node, |replica| replica.hw))
            .unwrap_or_default()
    };

    let on_input = move |event| {
        let column: usize = event_target_value(&event).parse().unwrap_or(0);
        let cell_offset = board.replica(node, |replica| {
            Some(replica.cells.get(column)?.offsets.start)
        });
        if let Some(offset) = cell_offset.flatten() {
            guess.set(Some(offset));
            on_guess.run(offset);
        }
    };
    let column = move || board.replica(node, |replica| replica.column(offset()));

    view! {
        <input
            type="range"
            class="cl-guess"
            max=move || board.replica(node, |replica| replica.cells.len() - 1)
            value=column
            aria-label=say!(text, ClusterGuessHw)
            aria-valuetext=move || offset().to_string()
            on:input=on_input
        />
    }
}
