//! The timelines as small charts, which CSS puts side by side or stacks.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::{Charts, ColumnSize};
use highwater_diagram::part::Parts;
use highwater_diagram::view::Panel;
use highwater_i18n::say;
use highwater_lab::session::{Session, views};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use super::input::ChartInput;
use super::{VerticalLine, use_charts};
use crate::browser::observe::use_size;
use crate::components::timelines::{RunTimelines, use_timelines};
use crate::i18n::use_text;
use crate::store::use_lab;

/// Draws each of `panels` in the size that CSS gives it, for run A and any run B.
#[component]
pub fn ChartColumns(panels: Parts) -> impl IntoView {
    let lab = use_lab();
    let options = lab.select(move |session| views::timeline_options(session, panels));
    let holds_y_axes = Signal::stored(true);
    let (timelines, charts) = use_charts(use_timelines(Session::until), options, holds_y_axes);
    let run_count = lab.select(|session| session.runs().count());
    let pointer = RwSignal::new(None);

    let columns = move |side: usize| {
        let shown = Panel::ALL.into_iter().filter(|panel| panels.has(*panel));
        let columns = shown.map(|panel| view! { <Column side panel charts timelines pointer /> });
        view! { <div>{columns.collect_view()}</div> }
    };
    view! {
        <div
            class="chart-columns"
            class:tl-live=lab.is_live
            role="group"
            aria-label=say!(use_text(), TabTimelines)
        >
            <For each={move || 0..run_count.get()} key=|side| *side children=columns />
        </div>
    }
}

/// One chart. The pointer moves the playhead on it; the keyboard has the playback bar's slider.
#[component]
fn Column(
    side: usize,
    panel: Panel,
    charts: Memo<Arc<Charts>>,
    timelines: RunTimelines,
    /// The simulated time at the pointer's position, which every column marks.
    pointer: RwSignal<Option<Millis>>,
) -> impl IntoView {
    let lab = use_lab();
    let text = use_text();
    let node = NodeRef::<Div>::new();
    let size = use_size(move || node.get().map(Element::from));
    let drawing = Memo::new(move |_| {
        let (width, height) = size.get();
        charts
            .get()
            .column(side, panel, ColumnSize { width, height })
    });
    let upper_labels = Memo::new(move |_| drawing.read().upper_labels());
    let time_labels = Memo::new(move |_| drawing.read().bottom_labels_beside(None));

    let input = ChartInput {
        lab,
        side,
        charts,
        timelines,
        drawing,
        plot: node,
        pointer,
        is_still: Signal::stored(false),
    };
    let x_of = move |at| drawing.read().x(charts.read().fraction(at));
    let playhead_x = Memo::new(move |_| Some(x_of(lab.playhead.get().at)));
    let pointer_x = Memo::new(move |_| {
        pointer
            .get()
            .or_else(|| input.highlighted_send_time())
            .map(x_of)
    });

    // Values that change ten times a second cannot be listened to.
    let label = Memo::new(move |_| {
        let charts = charts.get();
        let description = if lab.playing.get() {
            &panel.title(text)
        } else {
            charts.describe_panel(side, panel)
        };
        format!("{} {description}", charts.name(side))
            .trim_start()
            .to_owned()
    });

    view! {
        <div
            class="tl-plot"
            node_ref=node
            role="img"
            aria-label=label
            on:pointerdown=move |event| input.capture_pointer(&event)
            on:pointermove=move |event| input.handle_pointer_move(&event)
            on:pointerleave=move |_| input.point_at(None)
            on:click=move |event| input.handle_click(&event)
        >
            <svg aria-hidden="true">
                <g inner_html=move || drawing.read().shapes() />
                <g inner_html=move || upper_labels.get() />
                <g inner_html=move || time_labels.get() />
            </svg>
            <VerticalLine class="tl-pointer" x=pointer_x drawing />
            <VerticalLine class="tl-playhead" x=playhead_x drawing />
        </div>
    }
}
