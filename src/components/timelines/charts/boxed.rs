//! The charts in a box whose size CSS gives them, as the lab and the one-screen figure have them.

use std::sync::Arc;

use highwater_diagram::charts::Charts;
use highwater_diagram::part::Parts;
use highwater_diagram::side::Side;
use highwater_i18n::say;
use highwater_lab::session::{Session, views};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::Element;

use super::input::{ChartInput, Pointer};
use super::slider::{ChartSlider, use_values};
use super::{VerticalLines, accessible_label, use_charts};
use crate::browser::observe::use_size;
use crate::components::timelines::{RunTimelines, use_timelines};
use crate::i18n::{use_run_text, use_text};
use crate::store::use_lab;

/// Draws `panels` for run A and any run B.
#[component]
pub fn BoxedCharts(
    #[prop(default = Parts::ALL)] panels: Parts,
    /// Fills the parent with the lab's form of the charts, as sliders that show their values.
    #[prop(optional)]
    is_in_lab: bool,
) -> impl IntoView {
    let lab = use_lab();
    let options = lab.select(move |session| views::timeline_options(session, panels));
    let holds_axes = Signal::derive(move || !is_in_lab || lab.is_live.get());
    let timelines = use_timelines(Session::until);
    let (timelines, charts) = use_charts(timelines, options, holds_axes, is_in_lab);
    let run_count = lab.select(|session| session.runs().count());
    let pointer = RwSignal::new(None);

    view! {
        <div
            class=if is_in_lab { "chart-panel" } else { "chart-boxes" }
            class:tl-live=lab.is_live
            role="group"
            aria-label=say!(use_text(), TabTimelines)
        >
            <For each={move || Side::of_runs(run_count.get())} key=|side| *side let:side>
                <ChartBox side charts timelines pointer is_in_lab />
            </For>
        </div>
    }
}

/// One run's charts.
#[component]
fn ChartBox(
    side: Side,
    charts: Memo<Arc<Charts>>,
    timelines: RunTimelines,
    /// Shared, so that the charts of both runs mark it.
    pointer: RwSignal<Option<Pointer>>,
    is_in_lab: bool,
) -> impl IntoView {
    let lab = use_lab();
    let frame = NodeRef::<Div>::new();
    let size = use_size(move || frame.get().map(Element::from));
    let drawing = Memo::new(move |_| {
        let (width, height) = size.get();
        charts.get().svg_within(side, width, height)
    });

    let input = ChartInput {
        lab,
        side,
        charts,
        timelines,
        drawing,
        plot: NodeRef::new(),
        pointer,
        is_still: Signal::stored(false),
    };
    let content = if is_in_lab {
        let values = use_values(input);
        let is_measured = Signal::derive(move || size.get().0 != 0);
        view! {
            <p class="chart-values" aria-hidden="true" hidden=move || values.read().is_empty()>
                {values}
            </p>
            <ChartSlider input values is_measured />
        }
        .into_any()
    } else {
        view! { <ChartImage input /> }.into_any()
    };

    // With many replicas, the charts can be taller than a published figure leaves them.
    let scrolls = Memo::new(move |_| drawing.read().height > size.get().1);

    view! {
        <div class="chart-box" node_ref=frame tabindex=move || scrolls.get().then_some("0")>
            {content}
        </div>
    }
}

/// The pointer moves the playhead on these charts; the keyboard has the playback bar's slider.
#[component]
fn ChartImage(input: ChartInput) -> impl IntoView {
    let ChartInput {
        lab,
        side,
        charts,
        drawing,
        pointer,
        ..
    } = input;
    let text = use_text();
    let run_text = use_run_text();
    let upper_labels = Memo::new(move |_| drawing.read().upper_labels());
    let time_labels = Memo::new(move |_| drawing.read().bottom_labels_beside(None));
    let playhead = Memo::new(move |_| charts.read().mark_at(lab.playhead.get().at));
    let label = Memo::new(move |_| accessible_label(text, &charts.get(), side, lab.playing.get()));
    let values = Memo::new(move |_| {
        pointer
            .get()
            .map(|pointer| input.values_at(pointer, &run_text.get()))
    });

    view! {
        <div
            class="tl-plot"
            node_ref=input.plot
            role="img"
            aria-label=label
            title=values
            on:pointerdown=move |event| input.capture_pointer(&event)
            on:pointermove=move |event| input.handle_pointer_move(&event)
            on:pointerleave=move |_| input.point_at(None)
            on:click=move |event| input.handle_click(&event)
        >
            <svg aria-hidden="true" width="100%" height=move || drawing.read().height>
                <g inner_html=move || drawing.read().shapes() />
                <g inner_html=move || upper_labels.get() />
                <g inner_html=move || time_labels.get() />
            </svg>
            <VerticalLines class="tl-pointer" fraction=input.marked_fraction() drawing />
            <VerticalLines class="tl-playhead" fraction=playhead drawing />
        </div>
    }
}
