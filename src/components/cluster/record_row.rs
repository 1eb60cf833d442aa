//! The record row of a client or a broker.

use highwater_core::kafka::message::Node;
use highwater_diagram::cluster::labels::{self, Label, OffsetMark};
use highwater_diagram::cluster::records::RowStrip;
use highwater_diagram::cluster::records::words::{self, Count};
use leptos::ev::{self, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;

use super::board::Board;
use super::card::Badges;
use super::timer::TimeoutCountdown;
use crate::browser::observe::{on_window, use_width};
use crate::components::legend::row_mark_sample;
use crate::i18n::use_text;
use crate::store::{Lab, use_lab};

/// The width of a row in static HTML, where it cannot be measured. The browser stretches it.
const UNMEASURED_WIDTH: u32 = 370;

/// Clears the pointed column on a tap outside the rows, while `has_rows` is true. One listener
/// serves all rows of a view.
pub fn clear_column_on_outside_tap(has_rows: Memo<bool>) {
    let lab = use_lab();
    Effect::new(move |_| {
        if has_rows.get() {
            on_window(ev::pointerdown, move |_| point_at(lab, None));
        }
    });
}

pub fn point_at(lab: Lab, record: Option<u64>) {
    if lab.hovered.get_untracked() != record {
        lab.hovered.set(record);
    }
}

/// A node's status and counts, and under them a mark for each of its records.
#[component]
pub fn RecordRow(
    board: Board,
    node: Node,
    status: Memo<Vec<Label>>,
    is_leader: Memo<bool>,
) -> impl IntoView {
    let (strip, drawing) = strip_view(board, node);
    view! {
        <div class="rec-words">
            <span class="rec-state">
                <Badges labels=status focusable=true />
                <TimeoutCountdown board node />
            </span>
            {move || drawing.read().counts.iter().map(count_view).collect_view()}
            <Offsets board node is_leader />
        </div>
        {strip}
    }
}

/// A mark for each of a node's records, without words.
#[component]
pub fn RecordStrip(board: Board, node: Node) -> impl IntoView {
    strip_view(board, node).0
}

/// A broker's LSO, HW and LEO in words.
#[component]
pub fn Offsets(board: Board, node: Node, is_leader: Memo<bool>) -> impl IntoView {
    move || {
        let marks = board.replica(node, |it| labels::offset_marks(it, board.parts.get()))?;
        let marks = marks.iter().map(|mark| offset_view(mark, is_leader.get()));
        Some(view! { <span class="rec-offsets">{marks.collect_view()}</span> })
    }
}

/// Returns the strip and its drawing, whose counts depend on the strip's width.
fn strip_view(board: Board, node: Node) -> (impl IntoView, Memo<Drawing>) {
    let lab = use_lab();
    let text = use_text();
    let element = NodeRef::<Div>::new();
    let measured = use_width(element);
    let width = move || match measured.get() {
        0 => UNMEASURED_WIDTH,
        width => width,
    };

    let drawing = board.select(move |snapshot, parts| {
        let strip = RowStrip::new(text, snapshot, node, parts, width());
        strip.map_or_else(Drawing::default, |strip| Drawing {
            markup: strip.markup(),
            height: strip.height(),
            counts: strip.counts(),
        })
    });

    let point = move |event: PointerEvent| {
        event.stop_propagation();
        let snapshot = board.snapshot.read();
        let strip = RowStrip::new(text, &snapshot, node, board.parts.get(), width());
        let x = f64::from(event.offset_x());
        point_at(lab, strip.and_then(|strip| strip.record_at(x)));
    };
    // A finger leaves as soon as it lifts, so a tapped column stays until a tap elsewhere.
    let leave = move |event: PointerEvent| {
        if event.pointer_type() != "touch" {
            point_at(lab, None);
        }
    };

    let pointed_column = move || {
        let record = lab.hovered.get()?;
        let snapshot = board.snapshot.read();
        let strip = RowStrip::new(text, &snapshot, node, board.parts.get(), width())?;
        let x = strip.centre_of(record);
        let place = words::locate(text, &snapshot, node, strip.record_at(x)?);
        let style = format!("--at:{:.2}%", 100.0 * x / f64::from(width()));
        Some(view! {
            <span class="rec-pointer" style=style>{place.map(|place| view! { <b>{place}</b> })}</span>
        })
    };

    let strip = view! {
        <div
            class="rec-strip"
            node_ref=element
            on:pointerdown=point
            on:pointermove=point
            on:pointerleave=leave
        >
            <svg
                role="img"
                aria-label=move || words::describe(text, &board.snapshot.read(), node, board.parts.get())
                viewBox=move || format!("0 0 {} {}", width(), drawing.read().height)
                height=move || drawing.read().height
                preserveAspectRatio="none"
            >
                <g inner_html=move || drawing.read().markup.clone() />
            </svg>
            {pointed_column}
        </div>
    };
    (strip, drawing)
}

#[derive(Default, PartialEq)]
struct Drawing {
    markup: String,
    height: u32,
    counts: Vec<Count>,
}

/// Screen readers skip a count, because the row's sentence has it.
fn count_view(count: &Count) -> impl IntoView + use<> {
    let Count { mark, text } = count.clone();
    view! {
        <span class=format!("rec-count {}", mark.class()) aria-hidden="true">
            {row_mark_sample(mark)}{text}" "
        </span>
    }
}

fn offset_view(mark: &OffsetMark, focusable: bool) -> impl IntoView + use<> {
    let OffsetMark { term, .. } = *mark;
    let label = mark.label();
    view! {
        <span class=format!("cl-{term}") data-term=term tabindex=focusable.then_some("0")>
            {label}
        </span>" "
    }
}
